"""What Terraform does to a running cluster when an argument changes.

The facts are in ``data/terraform_changes.json``. An argument without a row has an unknown effect.
They decide which edits are written. The class of a change comes from
``advisor.changes.update_behavior``.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from enum import StrEnum
from functools import cache
from typing import Final, NamedTuple

from advisor.changes.update_behavior import UpdateBehavior
from advisor.resources import find_bundled_directory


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


_SEE_PLAN: Final = "review its effect on a running cluster in the plan"
_DESCRIPTIONS: Final = {
    UpdateBehavior.IN_PLACE: "the change is applied in place",
    UpdateBehavior.ROLLS: "the change takes effect only on new nodes",
    UpdateBehavior.NEW_GROUP: "the change takes effect only in new node groups",
    UpdateBehavior.UNKNOWN: _SEE_PLAN,
    UpdateBehavior.MANUAL: "Terraform does not apply the change to a running cluster",
    UpdateBehavior.NEW_CLUSTER: "the change needs a new cluster",
}
_PRECISE_DESCRIPTIONS: Final = {
    (UpdateBehavior.IN_PLACE, Effect.CREATES): "the change creates resources",
    (UpdateBehavior.IN_PLACE, Effect.UNKNOWN): _SEE_PLAN,
    (UpdateBehavior.ROLLS, Effect.LAUNCH_TEMPLATE): (
        "the change creates a launch template version, which applies as the nodes are replaced"
    ),
    (UpdateBehavior.ROLLS, Effect.ROLLING_UPDATE): (
        "the change triggers a rolling update of the nodes"
    ),
    (UpdateBehavior.NEW_GROUP, Effect.REPLACES_NODE_GROUP): (
        "the change replaces the node group and reschedules its pods, so first set desired_size "
        "to the number of nodes that it has now"
    ),
    (UpdateBehavior.MANUAL, Effect.IGNORED): (
        "Terraform ignores the change (ignore_changes), so also make it on the running cluster"
    ),
    (UpdateBehavior.UNKNOWN, Effect.REPLACES_CLUSTER): "the change can replace the cluster",
    (UpdateBehavior.NEW_CLUSTER, Effect.REPLACES_CLUSTER): "the change replaces the cluster",
    (UpdateBehavior.NEW_CLUSTER, Effect.REPLACES_NETWORK): (
        "the change replaces the VPC or its subnets"
    ),
}


def describe_update(behavior: UpdateBehavior, effect: Effect) -> str:
    """Return the class of a change as a lowercase sentence, in Terraform's terms."""
    return _PRECISE_DESCRIPTIONS.get((behavior, effect), _DESCRIPTIONS[behavior])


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
