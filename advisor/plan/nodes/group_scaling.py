"""Says whether an autoscaler grows a node group beyond its desired size."""

from __future__ import annotations

from enum import StrEnum
from typing import Final, NamedTuple

from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import Certainty, knowledge
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, NodeAutoscaler, PoolKind
from advisor.plan.presence import Presence, classify_missing_software

_ENGINE: Final = "autoscaling.engine"
_CUSTOM_DISCOVERY: Final = ("autoDiscovery.tags", "autoscalingGroups", "extraArgs.node")
"""Prefixes of the Helm values with which Cluster Autoscaler finds groups without its usual tags."""


class Obstacle(StrEnum):
    """Why a node group may stay at its desired size."""

    NO_AUTOSCALER = "no_autoscaler"
    ONLY_NODE_POOLS = "only_node_pools"
    """Karpenter and Auto Mode do not resize Auto Scaling groups."""
    NOT_DISCOVERED = "not_discovered"
    """The group lacks the tags of Cluster Autoscaler, or opts out."""


class GroupScaling(NamedTuple):
    """What the input shows of the autoscaler of one node group."""

    presence: Presence
    obstacle: Obstacle | None = None


_SCALED: Final = GroupScaling(Presence.INSTALLED)
_DOUBTS: Final = {
    Obstacle.NO_AUTOSCALER: (
        "these files install no autoscaler",
        "the input does not show an autoscaler",
    ),
    Obstacle.ONLY_NODE_POOLS: (
        "these files install an autoscaler only for NodePools",
        "the input shows an autoscaler only for NodePools",
    ),
    Obstacle.NOT_DISCOVERED: (
        'Cluster Autoscaler does not manage node group "{}"',
        'the input does not show that Cluster Autoscaler manages node group "{}"',
    ),
}
"""The words for an autoscaler that is not installed, and for one that is unknown."""


def has_fixed_sizes(design: Design) -> bool:
    """Return whether the design rules out an autoscaler. Cluster files alone rarely do."""
    is_none = design.autoscaling.engine == NodeAutoscaler.NONE
    return is_none and not knowledge(design, _ENGINE).is_stand_in


def find_group_scaling(pool: NodePool, design: Design) -> GroupScaling:
    """Return whether an autoscaler grows ``pool``, and why not."""
    if has_fixed_sizes(design) and pool.kind != PoolKind.FARGATE:
        return GroupScaling(Presence.NOT_INSTALLED, Obstacle.NO_AUTOSCALER)
    if pool.kind in (*NODE_POOL_KINDS, PoolKind.FARGATE):  # a NodePool needs its controller's CRD
        return _SCALED
    engine = design.autoscaling.engine
    is_known = knowledge(design, _ENGINE).certainty is Certainty.KNOWN
    has_chart = any(
        a.name == NodeAutoscaler.CLUSTER_AUTOSCALER for a in design.origin.declared.addons
    )
    if has_chart or (is_known and engine == NodeAutoscaler.CLUSTER_AUTOSCALER):
        presence = _find_discovery(pool, design)
        is_found = presence is Presence.INSTALLED
        return _SCALED if is_found else GroupScaling(presence, Obstacle.NOT_DISCOVERED)
    if engine == NodeAutoscaler.CLUSTER_AUTOSCALER and False in _list_tag_states(pool, design):
        return GroupScaling(Presence.UNKNOWN, Obstacle.NOT_DISCOVERED)  # only its role was read
    obstacle = Obstacle.ONLY_NODE_POOLS if is_known else Obstacle.NO_AUTOSCALER
    return GroupScaling(classify_missing_software(design), obstacle)


def _find_discovery(pool: NodePool, design: Design) -> Presence:
    """EKS tags managed node groups for Cluster Autoscaler, and kops lists its groups by name."""
    declared = design.origin.declared
    if pool.name in declared.groups_without_autoscaling:
        return Presence.NOT_INSTALLED
    if pool.kind != PoolKind.SELF_MANAGED:
        return Presence.INSTALLED
    tagged = _list_tag_states(pool, design)
    if False in tagged and _discovers_only_by_tag(design):
        return Presence.NOT_INSTALLED
    return Presence.INSTALLED if tagged == {True} or not is_imported(design) else Presence.UNKNOWN


def _list_tag_states(pool: NodePool, design: Design) -> set[bool | None]:
    # The groups of several AZs are merged under their common name.
    others = {each.name for each in design.nodes.pools} - {pool.name}
    return {
        group.has_autoscaler_tag
        for group in design.origin.declared.node_groups
        if f"{group.name}-".startswith(f"{pool.name}-") and group.name not in others
    }


def _discovers_only_by_tag(design: Design) -> bool:
    if not is_imported(design):
        return True
    return any(
        addon.name == NodeAutoscaler.CLUSTER_AUTOSCALER
        and "autoDiscovery.clusterName" in (addon.values or ())
        and not any(value.startswith(_CUSTOM_DISCOVERY) for value in addon.values or ())
        for addon in design.origin.declared.addons
    )


def list_unscaled_groups(design: Design) -> dict[str, GroupScaling]:
    """Return the node groups that have a larger maximum, but no autoscaler to reach it."""
    growable = (pool for pool in design.nodes.pools if pool.max > pool.desired)
    answers = {pool.name: find_group_scaling(pool, design) for pool in growable}
    return {name: each for name, each in answers.items() if each != _SCALED}


def count_reachable_nodes(design: Design) -> dict[str, int]:
    """Return the most nodes that each group reaches with the autoscalers that are installed."""
    unscaled = list_unscaled_groups(design)
    return {p.name: p.desired if p.name in unscaled else p.max for p in design.nodes.pools}


def describe_obstacle(group: str, scaling: GroupScaling) -> str:
    """Return why ``group`` may not grow, as a clause."""
    assert scaling.obstacle is not None
    not_installed, unknown = _DOUBTS[scaling.obstacle]
    return (unknown if scaling.presence is Presence.UNKNOWN else not_installed).format(group)
