"""Counts the AZs of a design, and those of them that have nodes."""

from __future__ import annotations

from typing import Final

from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind

FEWEST_ZONES_FOR_EKS: Final = 2


def count_zones(design: Design) -> int:
    """Return the number of different AZs that the design uses."""
    return len(set(design.placement.zones))


def find_only_node_zone(design: Design) -> str | None:
    """Return the AZ of all node groups, if the design has a second AZ without nodes."""
    pinned = {pool.zones for pool in list_movable_groups(design)}
    if count_zones(design) != FEWEST_ZONES_FOR_EKS:
        return None
    return next((zone for zone in design.placement.zones if pinned == {(zone,)}), None)


def count_node_zones(design: Design) -> int:
    """Return the number of AZs with nodes. An AZ that only has subnets for EKS does not count."""
    if design.control_plane.managed and find_only_node_zone(design):
        return 1
    return count_zones(design)


def list_movable_groups(design: Design) -> list[NodePool]:
    """EFA needs one AZ whatever the answer is, and Fargate has no nodes."""
    return [p for p in design.nodes.pools if not p.efa and p.kind is not PoolKind.FARGATE]
