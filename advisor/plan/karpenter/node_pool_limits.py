"""Describes the NodePools that an export writes, with their limits.

The manifests, the quota checks and the cost at maximum size all follow this description.
"""

from __future__ import annotations

from enum import Enum, auto
from math import ceil
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.catalog.instance_types import LARGEST_VCPUS
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.capacity.instance_ranges import find_instance_range
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.network.pod_subnets import uses_pod_node_class
from advisor.plan.nodes.node_groups import expand_pool

FALLBACK_VCPUS: Final = LARGEST_VCPUS
"""The limit of the NodePool that replaces the built-in ones of Auto Mode."""
FALLBACK_TYPE: Final = "m6i.4xlarge"
"""Stands for the instances of that NodePool, which may launch any C, M or R type."""


class NodePoolRole(Enum):
    """Why a node group has a NodePool."""

    ON_DEMAND = auto()
    """Karpenter has no Spot percentage, so the On-Demand share has a preferred NodePool."""
    MAIN = auto()
    LARGE = auto()
    """For pods that the others cannot take, by their size or their limits."""


class NodePoolLimit(NamedTuple):
    """How far one NodePool can grow."""

    role: NodePoolRole
    nodes: int
    """Counted in the instance type that is priced."""
    vcpus: int | None
    """None if an instance type is unknown."""
    prefers_spot: bool
    limits_nodes: bool = True
    """False if only the vCPUs are limited, because small nodes would reach the count too early."""


def list_node_pool_limits(pool: NodePool, design: Design, catalog: Catalog) -> list[NodePoolLimit]:
    """Return the NodePools of a node group of Karpenter or Auto Mode.

    Karpenter does not count the node limit down within one batch of pods, and AWS documents it only
    for the static NodePools of Auto Mode, so the vCPUs are limited too. The On-Demand share counts
    the nodes that are priced, and the maximum allows for the largest instance type.
    """
    (group,) = expand_pool(pool, design)
    base = group.on_demand_base if group.spot_percent else 0
    rest, is_spot = group.max - base, bool(pool.spot_percent)
    sizes = find_instance_range(pool, design, catalog)
    limits = []
    if base:
        template = build_node_template(pool, design, catalog)
        vcpus = _count_vcpus(base, (template.instance_type,), catalog) if template else None
        limits.append(NodePoolLimit(NodePoolRole.ON_DEMAND, base, vcpus, prefers_spot=False))
    if rest:
        largest = pool.instance_types[:1] if sizes else pool.instance_types
        vcpus = _count_vcpus(rest, largest, catalog)
        limits.append(NodePoolLimit(NodePoolRole.MAIN, rest, vcpus, is_spot, sizes is None))
    if sizes and group.max:
        vcpus = max(LARGEST_VCPUS, sizes.max_vcpus)
        nodes = ceil(vcpus / sizes.max_vcpus)
        limits.append(NodePoolLimit(NodePoolRole.LARGE, nodes, vcpus, is_spot, limits_nodes=False))
    return limits


def count_fallback_vcpus(design: Design) -> int:
    """Return the On-Demand vCPUs of the fallback NodePool, which only Auto Mode can have."""
    return FALLBACK_VCPUS if uses_pod_node_class(design) else 0


def _count_vcpus(nodes: int, names: tuple[str, ...], catalog: Catalog) -> int | None:
    kinds = list(filter(None, map(catalog.instance_type, names)))
    return nodes * max(kind.vcpus for kind in kinds) if len(kinds) == len(names) else None
