"""The question "one, two or three AZs?", which sets the same field as the list of AZs.

It is not in the registry, because a new question would shift the answers that scripts pipe to
``ask``.
"""

from __future__ import annotations

from typing import Final

from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.patches.dependent_changes import Patch, get_node_group_field_path
from advisor.decisions.patches.region_changes import default_zones
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.queries.node_zones import (
    FEWEST_ZONES_FOR_EKS,
    count_zones,
    find_only_node_zone,
    list_movable_groups,
)


def has_third_zone(design: Design) -> bool:
    """Return whether the design uses a third AZ, or every account has one in its Region."""
    return max(count_zones(design), len(default_zones(design.placement.region, 3))) >= 3


ZONE_COUNT: Final = Decision(
    id="zone-count",
    path="placement.zones",
    step=Step.WHERE,
    in_dialogue=True,
    keywords=keywords.HIGH_AVAILABILITY,
    title="Number of Availability Zones",
    why=(
        "To survive an AZ outage, the other AZs must take over its pods. Without new nodes, "
        "that takes 100% spare capacity with two AZs, and 50% with three. Self-managed etcd "
        "needs three to keep quorum if one fails. Each option includes the nodes that it needs."
    ),
    input=Input.CHOICE,
    one_way=(
        "EKS keeps its control plane network interfaces in the AZs chosen at creation, and "
        "self-managed etcd volumes cannot change AZ."
    ),
    source="EKS best practices reliability/dataplane; kops docs operations/high_availability",
    compared=False,
    options=(
        Option(1, "1 AZ"),
        Option(2, "2 AZs"),
        Option(3, "3 AZs", applies=has_third_zone),
    ),
)


def choose_zones(design: Design, count: int) -> list[str]:
    """Return the AZs for nodes in ``count`` of them, starting with those that are in use."""
    if design.control_plane.managed and design.placement.outpost is None:
        count = max(count, FEWEST_ZONES_FOR_EKS)
    candidates = (*design.placement.zones, *default_zones(design.placement.region, count))
    return list(dict.fromkeys(candidates))[:count]


def build_node_zones_patch(design: Design, count: int) -> Patch:
    """Build the patch that keeps the nodes out of the second AZ that EKS needs, or ends that."""
    zones = choose_zones(design, count)
    if len(zones) > count:
        return pin_node_groups(design, zones[:count])
    return pin_node_groups(design, []) if find_only_node_zone(design) else {}


def pin_node_groups(design: Design, zones: list[str]) -> Patch:
    """Build the patch that limits the node groups to ``zones``, or to no AZ in particular."""
    pools = list_movable_groups(design)
    if zones:
        pools += [pool for pool in design.nodes.pools if pool.efa]
    return {get_node_group_field_path(design, pool, "zones"): zones for pool in pools}
