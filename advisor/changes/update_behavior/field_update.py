"""The ways in which a change reaches a running cluster."""

from __future__ import annotations

from enum import StrEnum
from typing import NamedTuple


class UpdateBehavior(StrEnum):
    """How a tool applies a change to a running cluster, least disruptive first."""

    IN_PLACE = "in place"
    ROLLS = "rolls the machines"
    NEW_GROUP = "needs a new group of machines beside the old one"
    UNKNOWN = "unknown"
    MANUAL = "manual"
    """The cluster can take the change, but no command of the tool makes it."""
    NEW_CLUSTER = "needs a new cluster"

    @property
    def replaces_nodes(self) -> bool:
        """Whether applying the change is known to terminate running instances."""
        return self in (UpdateBehavior.ROLLS, UpdateBehavior.NEW_GROUP, UpdateBehavior.NEW_CLUSTER)

    @property
    def is_never_applied(self) -> bool:
        """Whether the running cluster is known to stay as it is after the tool's commands."""
        return self in (UpdateBehavior.MANUAL, UpdateBehavior.NEW_CLUSTER)


class FieldUpdate(NamedTuple):
    """How one changed field reaches a running cluster."""

    path: str
    behavior: UpdateBehavior
    instruction: str = ""
    """What the change takes if the tool never applies it, in full sentences."""
    replaces_workers: bool = False
    """Whether a field outside the node groups replaces their nodes."""
    replaces_control_plane: bool = False
    """Whether it replaces control plane or etcd instances."""


def choose_most_disruptive(*behaviors: UpdateBehavior) -> UpdateBehavior:
    """Return the last of ``behaviors`` in the order of the class. No change disrupts nothing."""
    return max(behaviors, key=list(UpdateBehavior).index, default=UpdateBehavior.IN_PLACE)
