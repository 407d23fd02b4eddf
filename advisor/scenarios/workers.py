"""The worker nodes that are running at normal load, and how much of the peak nodes can serve."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cached_property
from math import inf
from operator import mul
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed, is_stand_in
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NodeAutoscaler, PoolKind
from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.plan.capacity.sizing import Demand
from advisor.plan.layout import count_per_zone, deduplicate, pool_zones
from advisor.plan.node_facts import lacks_karpenter_node_pools, list_unknown_pool_fields
from advisor.plan.nodes.group_scaling import GroupScaling, list_unscaled_groups
from advisor.plan.nodes.node_groups import NodeGroup, expand_pool, uses_node_pools
from advisor.plan.placement.autoscaling import SettledCluster, settle_cluster
from advisor.plan.placement.prerequisites import list_missing_plugins
from advisor.plan.placement.verdict_conditions import MissingPlugin
from advisor.plan.pods.applications import ApplicationModel
from advisor.plan.provisioning import uses_auto_scaling_groups
from advisor.scheduling import list_eligible_zones

_WORKLOAD_SIZE: Final = ("cpu_requests_vcpus", "memory_requests_gib", "pods")
_BUILT_IN_NODE_POOLS: Final = ("general-purpose", "system")
_PLACEHOLDER_TYPES: Final = ("m6i.large",)


class RunningGroup(NamedTuple):
    """The running nodes of one node group. Fargate counts as one node in each AZ."""

    pool: NodePool
    nodes: Mapping[str, int]
    """The number of nodes in each AZ."""
    spot: Mapping[str, int]
    deployed: tuple[NodeGroup, ...]
    scales: bool
    """Whether an autoscaler adds nodes up to the maximum."""
    is_node_pool: bool
    """Whether Karpenter or Auto Mode launches the nodes, in whichever AZ works."""
    rebalances: bool
    """Whether a group in several AZs can move its whole size to the healthy ones."""

    @property
    def is_fargate(self) -> bool:
        """Whether the group is a Fargate profile."""
        return self.pool.kind == PoolKind.FARGATE

    @property
    def uses_spot(self) -> bool:
        """Whether the group has Spot nodes, or launches them as it grows."""
        return bool(self.pool.spot_percent) and not self.is_fargate

    @property
    def is_diversified(self) -> bool:
        """Whether another instance type can replace reclaimed Spot nodes."""
        return len(set(self.pool.instance_types)) > 1

    def count_reclaimed(self) -> dict[str, int]:
        """Return the nodes in each AZ that go when EC2 reclaims one of the instance types."""
        left = -(-sum(self.spot.values()) // len(set(self.pool.instance_types)))
        reclaimed = dict.fromkeys(self.spot, 0)
        while left:
            zones = [zone for zone, count in self.spot.items() if count > reclaimed[zone]]
            for zone, share in count_per_zone(left, zones).items():
                taken = min(share, self.spot[zone] - reclaimed[zone])
                reclaimed[zone] += taken
                left -= taken
        return reclaimed

    def count_reachable(self, lost_zones: Collection[str]) -> int:
        """Return the most nodes that the group can run outside ``lost_zones``."""
        nodes = 0
        for group in self.deployed:
            limit = max(group.min, group.desired, group.max) if self.scales else group.desired
            per_zone = count_per_zone(limit, group.zones)
            healthy = [count for zone, count in per_zone.items() if zone not in lost_zones]
            nodes += limit if healthy and self.rebalances else sum(healthy)
        return nodes


class Workers:
    """The node groups of a design, with the fewest nodes that its autoscaler keeps."""

    def __init__(self, design: Design, catalog: Catalog, *, simulate_pods: bool = True) -> None:
        self._simulate_pods = simulate_pods
        self._design = design
        self._catalog = catalog
        self._capacity = compute_cluster_capacity(design, catalog)
        self._hosts: dict[str, tuple[int, ...]] = {}
        self._zones: dict[str, tuple[str, ...]] = {}
        self._demands: dict[tuple[bool, bool], tuple[Demand, ...]] = {}

    @cached_property
    def settled(self) -> SettledCluster | str | None:
        """The simulated cluster at normal load, why there is none, or None without pod shapes."""
        if not self._design.workload.shapes:
            return None
        if not self._simulate_pods:
            return "the workload is too large to simulate for every candidate"
        return settle_cluster(self._design, self._catalog, peak=False)

    @cached_property
    def settled_at_peak(self) -> SettledCluster | None:
        """The simulated cluster at peak load, if that needs no nodes beyond the running ones."""
        if not isinstance(self.settled, SettledCluster):
            return None
        peak = settle_cluster(self._design, self._catalog, peak=True)
        if isinstance(peak, SettledCluster) and peak.sizes == self.settled.sizes:
            return peak
        return None

    @cached_property
    def lacks_nodes_at_normal_load(self) -> bool:
        """Whether simulated workload pods wait for nodes that no autoscaler can add."""
        if not isinstance(self.settled, SettledCluster):
            return False
        workloads, pending = self.settled.model.workloads, self.settled.placements[0].pending
        return any(each.cause.needs_nodes and each.pods in workloads for each in pending)

    @cached_property
    def missing_plugins(self) -> tuple[MissingPlugin, ...]:
        """The device plugins that the simulated pods need, and the input may lack."""
        if not isinstance(self.settled, SettledCluster):
            return ()
        return list_missing_plugins(self.settled.model, self._design)

    @cached_property
    def unscaled(self) -> Mapping[str, GroupScaling]:
        """The groups that have a larger maximum, but no autoscaler in the input."""
        return list_unscaled_groups(self._design)

    @cached_property
    def groups(self) -> tuple[RunningGroup, ...]:
        """The node groups in design order."""
        sizes = self._compute_running_sizes()
        return tuple(self._build_group(pool, sizes) for pool in self._design.nodes.pools)

    @cached_property
    def general(self) -> tuple[int, ...]:
        """The indexes of the groups without taints, or of all groups if every one has taints."""
        untainted = tuple(i for i, group in enumerate(self.groups) if not group.pool.taints)
        return untainted or tuple(range(len(self.groups)))

    @cached_property
    def unknown_nodes(self) -> str:
        """The field without which the running nodes are not known, or ""."""
        design = self._design
        if not design.origin.assumed:
            return ""
        if lacks_karpenter_node_pools(design) or is_assumed(design.origin.assumed, "nodes.pools"):
            return "nodes.pools"
        is_fixed = design.autoscaling.engine == NodeAutoscaler.NONE
        size = "desired" if is_fixed or is_stand_in(design, "autoscaling.engine") else "min"
        fields = list_unknown_pool_fields(design, size)
        if design.workload.shapes:
            pools = filter(_is_auto_mode_placeholder, design.nodes.pools)
            fields += [f"nodes.pools[{pool.name}].max" for pool in pools]
        return next(iter(fields), "")

    @cached_property
    def unknown_capacity(self) -> str:
        """The field without which the served share of the peak is not known, or ""."""
        return self.unknown_nodes or next(self._iter_unknown_capacity_fields(), "")

    def compute_served_share(
        self, counts: Sequence[int], *, zone_lost: bool, peak: bool = True
    ) -> float:
        """Return the share of the peak, or of normal load, that ``counts`` nodes can hold."""
        demands = self.list_demands(zone_lost=zone_lost, peak=peak)
        shares = (sum(map(mul, counts, demand.per_node)) / demand.amount for demand in demands)
        return min(shares, default=inf)

    def list_demands(self, *, zone_lost: bool, peak: bool = True) -> tuple[Demand, ...]:
        """Return what the nodes must hold, with one node's part for each of ``groups``."""
        key = zone_lost, peak
        if key not in self._demands:
            self._demands[key] = self._align_demands(zone_lost=zone_lost, peak=peak)
        return self._demands[key]

    def list_hosts(self, application: ApplicationModel) -> tuple[int, ...]:
        """Return the indexes of the groups that ``application`` can run in."""
        if application.name not in self._hosts:
            self._hosts[application.name] = self._find_hosts(application) or self.general
        return self._hosts[application.name]

    def list_occupied_zones(self, application: ApplicationModel) -> tuple[str, ...]:
        """Return the AZs across which the pods of ``application`` are spread."""
        if application.name not in self._zones:
            hosts = [self.groups[index] for index in self.list_hosts(application)]
            selected = self._list_selected_zones(application)
            usable = [(g, z) for g in hosts for z in g.nodes if not selected or z in selected]
            # A NodePool launches nodes in each AZ that a spread constraint asks for.
            spreads = application.zone_spread
            zones = [z for g, z in usable if g.nodes[z] or (g.is_node_pool and spreads)]
            self._zones[application.name] = deduplicate(zones or [zone for _, zone in usable])
        return self._zones[application.name]

    def _list_selected_zones(self, application: ApplicationModel) -> set[str] | None:
        """Return the AZs that the pods' node selection allows, or None if it is not known."""
        bounds, shape = self._capacity and self._capacity.bounds, application.shape
        if not bounds or shape is None or not (shape.node_selector or shape.node_affinity):
            return None
        return {zone for each in bounds.templates for zone in list_eligible_zones(shape, each)}

    def _find_hosts(self, application: ApplicationModel) -> tuple[int, ...]:
        names = [application.runs_on]
        if application.shape and self._capacity and self._capacity.bounds:
            templates = self._capacity.bounds.templates
            names = [t.group for t in templates if list_eligible_zones(application.shape, t)]
        return tuple(i for i, group in enumerate(self.groups) if group.pool.name in names)

    def _align_demands(self, *, zone_lost: bool, peak: bool) -> tuple[Demand, ...]:
        if self._capacity is None:
            return ()
        names = [pool.name for pool in self._capacity.pools]
        aligned = []
        for demand in self._capacity.list_demands(peak=peak, zone_outage=zone_lost):
            provided = dict(zip(names, demand.per_node, strict=True))
            per_node = tuple(provided.get(group.pool.name, 0) for group in self.groups)
            aligned.append(demand._replace(per_node=per_node))
        return tuple(demand for demand in aligned if demand.amount)

    def _iter_unknown_capacity_fields(self) -> Iterator[str]:
        design, assumed = self._design, self._design.origin.assumed
        if assumed:
            paths = (f"workload.{name}" for name in _WORKLOAD_SIZE)
            yield from (path for path in paths if is_assumed(assumed, path))
            yield from list_unknown_pool_fields(design, "instance_types")
        if self._capacity is not None:
            return
        for pool in design.nodes.pools:
            known = all(map(self._catalog.instance_type, pool.instance_types))
            if pool.kind != PoolKind.FARGATE and not known:
                yield f"nodes.pools[{pool.name}].instance_types"

    def _compute_running_sizes(self) -> Mapping[str, int]:
        pools = self._design.nodes.pools
        if isinstance(self.settled, SettledCluster):
            return self.settled.sizes
        if self._capacity is None or self.unknown_capacity:
            return {pool.name: pool.desired for pool in pools}
        autoscaled = self._design.autoscaling.engine != NodeAutoscaler.NONE
        return self._capacity.count_running_nodes(autoscaled=autoscaled)

    def _build_group(self, pool: NodePool, sizes: Mapping[str, int]) -> RunningGroup:
        design = self._design
        zones = pool_zones(pool, design)
        if pool.kind == PoolKind.FARGATE:
            return RunningGroup(pool, dict.fromkeys(zones, 1), {}, (), True, True, True)
        nodes = count_per_zone(sizes[pool.name], zones)
        deployed = expand_pool(pool, design)
        spot = {}
        if pool.spot_percent:
            spot = {
                placed.zone: placed.spot
                for group in deployed
                for placed in group.place_nodes(sum(nodes[zone] for zone in group.zones))
                if placed.spot
            }
        is_node_pool = uses_node_pools(pool, design) or pool.kind == PoolKind.KARPENTER
        return RunningGroup(
            pool,
            nodes,
            spot,
            deployed,
            scales=design.autoscaling.engine != NodeAutoscaler.NONE,
            is_node_pool=is_node_pool,
            rebalances=is_node_pool or uses_auto_scaling_groups(pool, design),
        )


def _is_auto_mode_placeholder(pool: NodePool) -> bool:
    """Return whether an import made up the size of a built-in NodePool, which has no limit."""
    is_built_in = pool.kind == PoolKind.AUTO_MODE and pool.name in _BUILT_IN_NODE_POOLS
    return is_built_in and pool.min == pool.max and pool.instance_types == _PLACEHOLDER_TYPES
