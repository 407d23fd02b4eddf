"""What Terraform does to a running cluster when an argument changes.

The facts are in ``data/terraform_changes.json``. An argument without a row has an unknown effect.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from enum import StrEnum
from functools import cache
from typing import Final, NamedTuple

from advisor.resources import find_bundled_directory
from advisor.update_behavior import UpdateBehavior


class Effect(StrEnum):
    """The outcome of applying a changed argument."""

    IN_PLACE = "in-place"
    ROLLING_UPDATE = "rolling-update"
    LAUNCH_TEMPLATE = "launch-template"
    REPLACES_NODE_GROUP = "replaces-node-group"
    REPLACES_CLUSTER = "replaces-cluster"
    REPLACES_NETWORK = "replaces-network"
    CREATES = "creates"
    IGNORED = "ignored"
    UNKNOWN = "unknown"

    @property
    def description(self) -> str:
        """The effect as a lowercase sentence."""
        return _DESCRIPTIONS[self]

    @property
    def behavior(self) -> UpdateBehavior | None:
        """The tool-independent equivalent, if there is one."""
        return _BEHAVIORS.get(self)


_DESCRIPTIONS: Final = {
    Effect.IN_PLACE: "the change is applied in place",
    Effect.ROLLING_UPDATE: "the change triggers a rolling update of the nodes",
    Effect.LAUNCH_TEMPLATE: (
        "the change creates a launch template version, which applies as the nodes are replaced"
    ),
    Effect.REPLACES_NODE_GROUP: (
        "the change replaces the node group and reschedules its pods, so first set desired_size "
        "to the number of nodes that it has now"
    ),
    Effect.REPLACES_CLUSTER: "the change replaces the cluster",
    Effect.REPLACES_NETWORK: "the change replaces the VPC or its subnets",
    Effect.CREATES: "the change creates resources",
    Effect.IGNORED: (
        "Terraform ignores the change (ignore_changes), so also make it on the running cluster"
    ),
    Effect.UNKNOWN: "review its effect on a running cluster in the plan",
}
_BEHAVIORS: Final = {
    Effect.IN_PLACE: UpdateBehavior.IN_PLACE,
    Effect.ROLLING_UPDATE: UpdateBehavior.ROLLS,
    Effect.LAUNCH_TEMPLATE: UpdateBehavior.ROLLS,
    Effect.REPLACES_NODE_GROUP: UpdateBehavior.NEW_GROUP,
    Effect.REPLACES_CLUSTER: UpdateBehavior.NEW_CLUSTER,
    Effect.REPLACES_NETWORK: UpdateBehavior.NEW_CLUSTER,
}


class ArgumentFacts(NamedTuple):
    """The effect of changing an argument, and the provider version that it needs, if recent."""

    effect: Effect
    provider: str = ""


@cache
def load_argument_facts() -> Mapping[tuple[str, str], ArgumentFacts]:
    """Return the facts by resource type and dotted argument path."""
    text = (find_bundled_directory("data") / "terraform_changes.json").read_text("utf-8")
    return {
        (row["type"], row["argument"]): ArgumentFacts(
            Effect(row["effect"]), row.get("provider", "")
        )
        for row in json.loads(text)["rows"]
    }


def find_argument_facts(resource_type: str, keys: Sequence[str | int]) -> ArgumentFacts:
    """Return the facts about the argument at ``keys``, in which list indexes are ignored."""
    argument = ".".join(key for key in keys if isinstance(key, str))
    return load_argument_facts().get((resource_type, argument), ArgumentFacts(Effect.UNKNOWN))
