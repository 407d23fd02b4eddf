"""Expands each node pool of a design into the node groups that are deployed.

A pool states totals, but AWS applies sizes and the Spot percentage to each Auto Scaling group
separately. The cost estimate, the availability model and the exporters all take their counts from
here. The counts do not depend on the export target: a tool that needs smaller groups splits these
with `NodeGroup.split_by_capacity_type` or `NodeGroup.split_by_zone`.
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final, NamedTuple

from advisor.model.design import Design, is_imported
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.values.labels import SYSTEM_LABEL, SYSTEM_TAINT
from advisor.model.vocabulary import PoolKind, Tool
from advisor.plan.layout import count_per_zone, pool_zones
from advisor.plan.nodes.zone_capacity import needs_spare_nodes

_GENERIC_NAME_PART: Final = re.compile(
    r"system|kube|k8s|eks|cluster|core|critical|addons?|infra|platform|default"
    r"|m?ng\d*|nodes?|nodegroups?|nodepools?|groups?|pools?|managed|workers?"
    r"|od|on|demand|ondemand|spot|arm|arm64|amd64|x86|graviton|al2|al2023|bottlerocket|linux"
    r"|dev|staging|prod|production|blue|green|private|public"
    r"|us|eu|ap|ca|sa|me|af|il|mx|central|(north|south)?(east|west)|north|south"
    r"|(v|az)?\d+[a-z]?|az|[a-z]"
)
"""What names a kind of node, an environment, a place or a revision, and no application."""


def count_spot_instances(size: int, on_demand_base: int, spot_percent: int) -> int:
    """How many of the ``size`` instances of one Auto Scaling group are Spot Instances.

    A fraction is rounded in favour of On-Demand (Amazon EC2 Auto Scaling User Guide, "Setup
    overview for creating a mixed instances group").
    """
    return max(0, size - on_demand_base) * spot_percent // 100


class ZoneNodes(NamedTuple):
    """The nodes of one node group in one Availability Zone, by capacity type."""

    zone: str
    on_demand: int
    spot: int


class NodeGroup(NamedTuple):
    """Nodes that scale together, such as one Auto Scaling group."""

    pool: str
    zones: tuple[str, ...]
    min: int
    desired: int
    max: int
    on_demand_base: int = 0
    spot_percent: int = 0
    """The Spot share of the nodes above ``on_demand_base``."""

    def count_spot(self, size: int) -> int:
        """The number of Spot nodes when the group has ``size`` nodes."""
        return count_spot_instances(size, self.on_demand_base, self.spot_percent)

    def place_nodes(self, size: int) -> tuple[ZoneNodes, ...]:
        """Balance ``size`` nodes across the group's zones, On-Demand nodes first."""
        on_demand = count_per_zone(size - self.count_spot(size), self.zones)
        return tuple(
            ZoneNodes(zone, on_demand[zone], count - on_demand[zone])
            for zone, count in count_per_zone(size, self.zones).items()
        )

    def split_by_capacity_type(self) -> tuple[NodeGroup, NodeGroup]:
        """An On-Demand group and a Spot group that add up to this one; either may be empty."""
        least, desired, most = map(self.count_spot, (self.min, self.desired, self.max))
        return (
            NodeGroup(
                self.pool, self.zones, self.min - least, self.desired - desired, self.max - most
            ),
            NodeGroup(self.pool, self.zones, least, desired, most, spot_percent=100),
        )

    def split_by_zone(self) -> tuple[NodeGroup, ...]:
        """An On-Demand group and a Spot group for each zone; any of them may be empty."""
        groups = []
        placed = map(self.place_nodes, (self.min, self.desired, self.max))
        for least, desired, most in zip(*placed, strict=True):
            zones = (desired.zone,)
            groups += [
                NodeGroup(self.pool, zones, least.on_demand, desired.on_demand, most.on_demand),
                # A zone's Spot count can drop as the group grows, so the limits are widened.
                NodeGroup(
                    self.pool,
                    zones,
                    min=min(least.spot, desired.spot),
                    desired=desired.spot,
                    max=max(most.spot, desired.spot),
                    spot_percent=100,
                ),
            ]
        return tuple(groups)


def expand_pool(pool: NodePool, design: Design) -> tuple[NodeGroup, ...]:
    """The node groups of ``pool`` in zone order, including any whose maximum size is zero."""
    totals = NodeGroup(
        pool=pool.name,
        zones=pool_zones(pool, design),
        min=pool.min,
        desired=pool.desired,
        max=pool.max,
        on_demand_base=min(pool.on_demand_base, pool.max),
        spot_percent=pool.spot_percent,
    )
    if uses_node_pools(pool, design):
        return (_cap_on_demand_nodes(totals),)
    return _divide_among_zones(totals) if pool.group_per_zone else (totals,)


def place_desired_nodes(pool: NodePool, design: Design) -> list[ZoneNodes]:
    """The On-Demand and Spot nodes of ``pool`` in each zone at its desired size."""
    groups = expand_pool(pool, design)
    return [nodes for group in groups for nodes in group.place_nodes(group.desired)]


def count_reclaimed_nodes(pool: NodePool, size: int, design: Design) -> int:
    """How many of ``size`` nodes go when EC2 reclaims the Spot capacity of one instance type."""
    if not pool.spot_percent:
        return 0
    resized = pool.model_copy(update={"desired": size, "max": max(size, pool.max)})
    spot = sum(nodes.spot for nodes in place_desired_nodes(resized, design))
    return -(-spot // len(set(pool.instance_types)))


def hosts_addons(pool: NodePool) -> bool:
    """Return whether the add-ons rely on a node group, which may run the workload too."""
    return pool.always_on or _has_system_label(pool) or _has_system_name_or_taint(pool)


def is_reserved_for_addons(pool: NodePool, design: Design) -> bool:
    """Return whether this is a system node group, so that the workload is meant for the others."""
    # On-Demand workers beside a Spot group have the system label too, but they scale.
    is_fixed = pool.min == pool.max and _has_system_label(pool)
    return len(design.nodes.pools) > 1 and (is_fixed or _has_system_name_or_taint(pool))


def _has_system_label(pool: NodePool) -> bool:
    return SYSTEM_LABEL.items() <= pool.labels.items()


def _has_system_name_or_taint(pool: NodePool) -> bool:
    return _is_system_name(pool.name) or any(taint.key == SYSTEM_TAINT for taint in pool.taints)


def _is_system_name(name: str) -> bool:
    """``ng-system-a`` runs the add-ons, but ``billing-system`` runs an application."""
    parts = name.split("-")
    return "system" in parts and all(map(_GENERIC_NAME_PART.fullmatch, parts))


def uses_node_pools(pool: NodePool, design: Design) -> bool:
    """Whether ``pool`` is deployed on EKS as NodePool objects of Karpenter or Auto Mode."""
    if pool.kind == PoolKind.KARPENTER:
        return design.control_plane.managed and uses_karpenter(design)
    return pool.kind == PoolKind.AUTO_MODE


def launches_for_pods(pool: NodePool, design: Design) -> bool:
    """Whether ``pool`` is a NodePool without a minimum size, on EKS or generated by kops."""
    return uses_node_pools(pool, design) or (
        pool.kind == PoolKind.KARPENTER
        and uses_karpenter(design)
        and design.provisioner.tool == Tool.KOPS
    )


def follows_pods(pool: NodePool, design: Design) -> bool:
    """Whether ``pool`` has only the nodes that its pods need, whatever its minimum size."""
    return launches_for_pods(pool, design) and not has_placeholder_pods(pool, design)


def has_placeholder_pods(pool: NodePool, design: Design) -> bool:
    """Whether ``pool`` is a NodePool whose minimum size placeholder pods keep running.

    A goal that needs spare nodes implies them, except in a cluster that already exists.
    """
    return launches_for_pods(pool, design) and (
        pool.placeholder_pods or (needs_spare_nodes(pool, design) and not is_imported(design))
    )


def spot_rounds_to_zero(pool: NodePool, design: Design) -> bool:
    """Whether rounding leaves ``pool`` without a Spot node although it has a Spot share."""
    if not pool.spot_percent or pool.desired <= pool.on_demand_base:
        return False
    karpenter_on_kops = pool.kind == PoolKind.KARPENTER and not design.control_plane.managed
    if pool.kind == PoolKind.FARGATE or karpenter_on_kops:  # neither applies a percentage
        return False
    return not any(group.count_spot(group.desired) for group in expand_pool(pool, design))


@lru_cache(maxsize=1024)
def _divide_among_zones(totals: NodeGroup) -> tuple[NodeGroup, ...]:
    sizes = (totals.min, totals.desired, totals.max, totals.on_demand_base)
    least, desired, most, base = (count_per_zone(size, totals.zones) for size in sizes)
    return tuple(
        totals._replace(
            zones=(zone,),
            min=least[zone],
            desired=desired[zone],
            max=most[zone],
            on_demand_base=base[zone],
        )
        for zone in totals.zones
    )


def _cap_on_demand_nodes(group: NodeGroup) -> NodeGroup:
    """Turn a Spot percentage into a fixed number of On-Demand nodes, with Spot above it.

    Karpenter has no percentage and chooses Spot whenever it may. The share is therefore met at the
    desired size, or at the maximum size if the pool is normally empty.
    """
    if not group.spot_percent:
        return group
    size = group.desired or group.max
    on_demand = max(group.on_demand_base, size - group.count_spot(size))
    return group._replace(on_demand_base=min(on_demand, group.max), spot_percent=100)
