"""Finds the node groups whose replacement nodes can start in another AZ than an EBS volume."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS
from advisor.plan.capacity.node_templates import build_node_templates
from advisor.plan.layout import pool_zones
from advisor.plan.provisioning import uses_auto_scaling_groups
from advisor.scheduling import is_eligible


def list_groups_that_strand_volumes(design: Design, catalog: Catalog) -> list[str]:
    """Return the groups that run pods with EBS volumes on fewer nodes than AZs.

    Such a group replaces a node in any AZ that has none. That does no harm if the same pods can
    use other node groups in all of its AZs.
    """
    hosts = [pool for pool in design.nodes.pools if pool.hosts_zonal_volumes]
    short = [pool for pool in hosts if _has_fewer_nodes_than_zones(pool, design)]
    if not short:
        return []
    exposed = set()
    for usable in _iter_usable_groups(hosts, design, catalog):
        kept = {zone for p in usable if p not in short for zone in _list_kept_zones(p, design)}
        exposed |= {pool.name for pool in usable if not kept.issuperset(pool_zones(pool, design))}
    return [pool.name for pool in short if pool.name in exposed]


def _has_fewer_nodes_than_zones(pool: NodePool, design: Design) -> bool:
    is_one_group = uses_auto_scaling_groups(pool, design) and not pool.group_per_zone
    return is_one_group and 0 < pool.desired < len(pool_zones(pool, design))


def _list_kept_zones(pool: NodePool, design: Design) -> Sequence[str]:
    """Return the AZs in which a group replaces its nodes, or launches one for a Pending pod."""
    zones = pool_zones(pool, design)
    return zones if pool.kind in NODE_POOL_KINDS else zones[: pool.desired]


def _iter_usable_groups(
    hosts: Sequence[NodePool], design: Design, catalog: Catalog
) -> Iterator[Sequence[NodePool]]:
    """Yield the ``hosts`` that each workload with volumes can use; all of them if it is unknown."""
    shapes = [shape for shape in design.workload.shapes if shape.ebs_volumes]
    templates = build_node_templates(design, catalog) if shapes else None
    if not templates:
        yield hosts
        return
    for shape in shapes:
        names = {template.group for template in templates if is_eligible(shape, template)}
        yield [pool for pool in hosts if pool.name in names]


def build_volume_zone_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the rule facts about the AZs of EBS volumes."""
    return {"groups_that_strand_volumes": list_groups_that_strand_volumes(design, catalog)}
