"""Divides the pods of a design into node groups, and sizes those that are not general workers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property, lru_cache, partial
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.values.labels import SYSTEM_LABEL
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    Architecture,
    Environment,
    InstanceStore,
    KarpenterHost,
    OperatingSystem,
    PoolKind,
)
from advisor.plan.addresses.cluster_cidrs import POD_ADDRESSES_FROM_VPC
from advisor.plan.capacity.required_sizes import must_survive_zone_outage
from advisor.plan.facts import uses_prefix_delegation
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.scheduling import count_pods_per_node
from advisor.sizing.allowances import is_sampled
from advisor.sizing.cluster_services import count_least_system_vcpus
from advisor.sizing.counts import (
    SCREENING_ORDERS,
    Effort,
    count_nodes,
    grow_node_groups,
    with_node_groups,
)
from advisor.sizing.group_roles import FEWEST_NODES, SYSTEM_GROUP_FROM_VCPUS
from advisor.sizing.group_sizing import GroupSizer, SizedGroup
from advisor.sizing.group_templates import derive_group_templates
from advisor.sizing.inputs import collect_sizing_inputs
from advisor.sizing.pod_groups import (
    NodeNeeds,
    PodGroup,
    drop_addons,
    find_unused_name,
    group_pods,
    split_off_large_pods,
    split_off_stateful_pods,
)
from advisor.sizing.type_ranking import SIZABLE_VCPUS

MAX_NODE_GROUPS: Final = 30
"""The default EKS quota for managed node groups in a cluster."""
WORTHWHILE: Final = Decimal("0.97")
"""A more complex layout must cost at most this fraction of the other. The cost can fall by the
difference when the workload grows, so it is small."""
_MOST_FOR_ISOLATION: Final = Decimal("1.04")
"""Dedicated nodes for large stateful pods may cost this much of a shared node group."""
_SMALLEST_VCPUS: Final = 2
_AUTO_MODE_GROUP: Final = "general-purpose"
"""The name of the built-in NodePool."""


@dataclass(frozen=True, slots=True)
class NodeTypes:
    """What is chosen about the nodes before they are counted."""

    by_group: tuple[tuple[str, str], ...]
    """The name of each node group, with its instance type."""
    adds_prefixes: bool = False
    adds_system_group: bool = False
    """Whether the add-ons get a system group although the platform needs none."""
    usual_type: str = ""
    """The ladder's type for the general workers, if they got one that fits much better."""


class Member(NamedTuple):
    """A node group, with the pods that it was sized for."""

    group: PodGroup
    pool: NodePool


class Split(NamedTuple):
    """The first group's pods, with the large ones apart."""

    rest: PodGroup
    apart: PodGroup
    most_cost: Decimal
    """What it may cost, as a fraction of keeping the pods together."""


class CountedGroups(NamedTuple):
    """The node groups of a layout, with their nodes counted together."""

    layout: GroupLayout
    members: tuple[Member, ...]


class GroupLayout:
    """The node groups of one platform. Layouts with the same inputs are equal."""

    def __init__(
        self,
        design: Design,
        catalog: Catalog,
        *,
        orders: int = SCREENING_ORDERS,
        adds_system_group: bool = False,
    ) -> None:
        """Raises ``AdvisorError`` if the pods need too many node groups."""
        self.catalog, self.orders = catalog, orders
        self.original = design
        self.templates = templates = derive_group_templates(design, catalog)
        self.is_part_time = design.workload.hours_per_week < HOURS_PER_WEEK
        self.is_production = design.goals.environment == Environment.PRODUCTION
        self.needs_resilience = self.is_production or must_survive_zone_outage(design)
        self.zones = len(design.placement.zones)
        has_system = adds_system_group or self._needs_system_group(design)
        # The add-ons depend on the node groups, so the existing ones go first.
        blank = [templates.system, templates.workers] if has_system else [templates.workers]
        self.design = with_node_groups(design, blank)
        self.pods = collect_cluster_pods(self.design, catalog)
        self.sizer = GroupSizer(self.design, catalog, orders)
        self.system, groups = self._group_pods(has_system=has_system)
        self.first, *self.dedicated = groups
        self._sized: dict[tuple[str | None, ...], list[Member]] = {}
        self.needs_windows = any(group.needs.os == OperatingSystem.WINDOWS for group in groups)
        if len(groups) > MAX_NODE_GROUPS:
            raise AdvisorError(
                f"Cannot propose designs: the node selectors need {len(groups):,} different "
                f"node groups, and the limit is {MAX_NODE_GROUPS}.",
                hint="Remove the selectors that only name the nodes of the current cluster.",
            )

    def __eq__(self, other: object) -> bool:
        return isinstance(other, GroupLayout) and self._inputs == other._inputs

    def __hash__(self) -> int:
        return hash(self._inputs)

    @cached_property
    def _inputs(self) -> tuple[object, ...]:
        templates = (self.templates.system, *self.templates.kept)
        others = tuple(pool.model_dump_json() for pool in templates)
        return collect_sizing_inputs(self.design, self.catalog), self.orders, others

    def vary(self, *, adds_prefixes: bool = False, adds_system_group: bool = False) -> GroupLayout:
        """Return the layout of the same design with these changes."""
        if not (adds_prefixes or adds_system_group):
            return self
        return _vary_layout(self, adds_prefixes, adds_system_group)

    @property
    def can_add_prefixes(self) -> bool:
        """Whether prefix delegation is off, and would give the nodes more pod addresses."""
        network = self.design.network
        if network.cni not in POD_ADDRESSES_FROM_VPC or uses_prefix_delegation(network):
            return False
        return self.templates.workers.kind != PoolKind.AUTO_MODE and not self.needs_windows

    @property
    def runs_mostly_on_spot(self) -> bool:
        """Whether a layout with Spot keeps On-Demand nodes only for the add-ons."""
        return self.is_part_time or not self.is_production

    def is_limited_by_addresses(self, candidates: Sequence[SizedGroup]) -> bool:
        """Return whether one of the types runs out of pod addresses before CPU and memory."""
        pod_sets = self.first.peak
        pods = sum(each.replicas for each in pod_sets)
        cpu = sum(each.replicas * each.requests.cpu for each in pod_sets)
        memory = sum(each.replicas * each.requests.memory for each in pod_sets)
        return any(
            free.pods * cpu < pods * free.cpu and free.pods * memory < pods * free.memory
            for free in (each.template.free for each in candidates)
        )

    def _needs_system_group(self, design: Design) -> bool:
        """Karpenter cannot run on its own nodes, and add-ons must outlast a scale to zero."""
        kind = self.templates.workers.kind
        if self.is_part_time:
            return True
        if kind == PoolKind.KARPENTER:
            return design.autoscaling.karpenter.runs_on == KarpenterHost.NODE_GROUP
        is_large = design.workload.cpu_requests_vcpus >= SYSTEM_GROUP_FROM_VCPUS
        return is_large and kind != PoolKind.AUTO_MODE

    def _group_pods(self, *, has_system: bool) -> tuple[PodGroup | None, list[PodGroup]]:
        """Return the system group, if the add-ons get one, and the groups of the workload."""
        pods, kept = self.pods, [pool.name for pool in self.templates.kept]
        graviton = self.design.goals.allow_graviton
        pairs = list(zip(pods.now, pods.peak, strict=True))
        general, *special = group_pods(
            pairs[pods.addon_count :],
            self.design.placement.zones,
            Architecture.ARM64 if graviton else Architecture.AMD64,
            kept,
            partial(self.sizer.can_provide, kind=self.templates.workers.kind),
        )
        names = {*kept, general.name, *(group.name for group in special)}
        addons = pods.peak[: pods.addon_count]
        if self.templates.workers.kind == PoolKind.AUTO_MODE:
            general = replace(general, name=find_unused_name(_AUTO_MODE_GROUP, names))
        if has_system:
            system = PodGroup(find_unused_name("system", names), general.needs, addons, addons)
            system = replace(system, taints=self.templates.system.taints)
            return system, [general, *special] if general.peak or not special else special
        hosts = [general, *special] if general.peak else [*special, general]
        host = next(group for group in hosts if can_host_addons(group))
        groups = [replace(host, now=(*addons, *host.now), peak=(*addons, *host.peak))]
        return None, groups + [group for group in hosts if group is not host and group.peak]

    def iter_splits(self) -> Iterator[Split]:
        """Yield the ways to give the large pods of the first group nodes to themselves."""
        if is_sampled(self.design):
            return
        names = {group.name for group in (self.first, *self.dedicated, self.system) if group}
        for split, name, most_cost in (
            (split_off_large_pods, "large-pods", WORTHWHILE),
            (split_off_stateful_pods, "stateful", _MOST_FOR_ISOLATION),
        ):
            if parts := split(self.first, find_unused_name(name, names)):
                yield Split(*parts, most_cost)

    def size_others(self, types: Mapping[str, str]) -> list[Member]:
        """Size the system and dedicated groups, each on its type in ``types`` if that fits."""
        key = tuple(types.get(group.name) for group in (self.system, *self.dedicated) if group)
        if key not in self._sized:
            members = [self.size_dedicated(g, types.get(g.name)) for g in self.dedicated]
            if self.system is not None:
                members.insert(0, self._size_system(self.system, types.get(self.system.name)))
            self._sized[key] = members
        return self._sized[key]

    def _size_system(self, group: PodGroup, instance_type: str | None) -> Member:
        # During an AZ outage, add-ons can move to the other node groups.
        goals = {"survive_zone_loss": False, "required_scenarios": ()}
        relaxed = self.design.model_copy(
            update={"goals": self.design.goals.model_copy(update=goals)}
        )
        least = max(FEWEST_NODES, self.zones if self.needs_resilience else 1)
        sizer = GroupSizer(relaxed, self.catalog, self.orders)
        instance_type = instance_type or self._choose_larger_system_type(sizer, group, least)
        sized = sizer.size_group(group, self.templates.system, least=least, prefer=instance_type)
        # At a fixed size, it does not grow for the pods of other groups.
        fields = dict.fromkeys(("min", "desired", "max"), sized.count)
        labels = {} if sized.pool.kind in NODE_POOL_KINDS else dict(SYSTEM_LABEL)
        settings = {"always_on": self.is_part_time, "labels": labels}
        return Member(group, sized.pool.model_copy(update=fields | settings))

    def _choose_larger_system_type(
        self, sizer: GroupSizer, group: PodGroup, least: int
    ) -> str | None:
        """Return the cheapest type for the system nodes of a large cluster; None for others."""
        vcpus = count_least_system_vcpus(self.design, self.catalog)
        if vcpus <= _SMALLEST_VCPUS:
            return None
        pool = sizer.adapt_pool(self.templates.system, group)
        candidates = (each.pool for each in sizer.list_candidates(group, pool, least))
        return next((p.instance_types[0] for p in candidates if self.get_vcpus(p) >= vcpus), None)

    def size_dedicated(self, group: PodGroup, instance_type: str | None = None) -> Member:
        """Size a group on its own: on ``instance_type`` if that fits, else on the cheapest."""
        millicores = sum(pods.replicas * pods.requests.cpu for pods in group.now)
        is_sizable = has_plain_nodes(group) and millicores >= SIZABLE_VCPUS * 1000
        least = min(self.zones, sum(pods.replicas for pods in group.now)) if is_sizable else 1
        base = self._choose_template(group)
        sized = self.sizer.size_group(group, base, least=least, prefer=instance_type)
        return Member(group, self.resize(sized.pool, sized.count))

    def _choose_template(self, group: PodGroup) -> NodePool:
        """Only node groups get a placement group or local volumes. Karpenter scales none."""
        workers, system = self.templates.workers, self.templates.system
        has_volumes = group.needs.instance_store is InstanceStore.VOLUMES
        is_fixed = has_volumes or (group.needs.efa and group.now == group.peak)
        if workers.kind != PoolKind.KARPENTER or not is_fixed:
            return workers
        fields = ("kind", "group_per_zone", "az_rebalance", "auto_repair")
        return workers.model_copy(update={field: getattr(system, field) for field in fields})

    def resize(self, pool: NodePool, count: int) -> NodePool:
        """Return ``pool`` with ``count`` nodes, and limits to match."""
        if pool.instance_store is InstanceStore.VOLUMES:
            return pool.model_copy(update=dict.fromkeys(("min", "desired", "max"), count))
        counts = {"min": 0 if self.is_part_time else count, "desired": count, "max": 2 * count}
        return pool.model_copy(update=counts)

    def list_candidates(
        self, group: PodGroup, apart: PodGroup | None, least_vcpus: int, *, compact: bool
    ) -> list[SizedGroup]:
        """Return the types for the first group, cheapest first by their bounds.

        If possible, they have ``least_vcpus``, and are too small for the pods kept ``apart``.
        """
        sized_for, pool = self._get_sized(group), self._start_pool(group)
        candidates = self.sizer.list_candidates(sized_for, pool, 1, compact=compact)

        def is_large_enough(candidate: SizedGroup) -> bool:
            return self.get_vcpus(candidate.pool) >= least_vcpus

        def leaves_pods_apart(candidate: SizedGroup) -> bool:
            pod_sets = apart.peak if apart else ()
            return not any(count_pods_per_node(pods, candidate.template) for pods in pod_sets)

        candidates = list(filter(is_large_enough, candidates)) or candidates
        return list(filter(leaves_pods_apart, candidates)) or candidates

    def count_members(self, types: NodeTypes) -> CountedGroups | None:
        """Count the nodes of all groups; None if the first has no type that can run its pods.

        Raises:
            UnschedulableWorkloadError: No number of these nodes runs the pods.
        """
        layout = self.vary(
            adds_prefixes=types.adds_prefixes, adds_system_group=types.adds_system_group
        )
        members = layout._list_members(dict(types.by_group))
        if members is None:
            return None
        design, effort = layout.build_design(members), Effort.BOUNDS
        if design.workload.shapes:
            effort = Effort.FIXED_ORDERS if is_sampled(design) else Effort.RANDOM_ORDERS
        counted = count_nodes(design, self.catalog, effort=effort, orders=self.orders)
        pools = (counted or grow_node_groups(design, self.catalog)).nodes.pools
        groups = {member.group.name: member.group for member in members}
        sized = (Member(groups[pool.name], pool) for pool in pools if pool.name in groups)
        return CountedGroups(layout, tuple(sized))

    def _list_members(self, types: Mapping[str, str]) -> list[Member] | None:
        first, apart = self.first, []
        for split in self.iter_splits():
            if name := types.get(split.apart.name):
                first, apart = split.rest, [self.size_dedicated(split.apart, name)]
        if first.name not in types:
            return None
        pool = self._start_pool(first)
        sized = self.sizer.size_on_type(self._get_sized(first), pool, types[first.name])
        if sized is None:
            return None
        return [Member(first, sized.pool), *apart, *self.size_others(types)]

    def _get_sized(self, group: PodGroup) -> PodGroup:
        return group if self.design.workload.shapes else drop_addons(group)

    def _start_pool(self, group: PodGroup) -> NodePool:
        return self.resize(self.sizer.adapt_pool(self._choose_template(group), group), 1)

    def get_vcpus(self, pool: NodePool) -> int:
        """Return the size of a group's nodes."""
        return self.catalog.require_instance_type(pool.instance_types[0]).vcpus

    def build_design(self, members: Sequence[Member]) -> Design:
        """Return the design with these node groups, the system group first."""
        ordered = sorted(members, key=lambda member: member.group is not self.system)
        return with_node_groups(self.design, (*(m.pool for m in ordered), *self.templates.kept))


@lru_cache(maxsize=32)
def _vary_layout(layout: GroupLayout, adds_prefixes: bool, adds_system_group: bool) -> GroupLayout:
    return GroupLayout(
        enable_prefixes(layout.original) if adds_prefixes else layout.original,
        layout.catalog,
        orders=layout.orders,
        adds_system_group=adds_system_group or layout.system is not None,
    )


def enable_prefixes(design: Design) -> Design:
    """Return ``design`` with prefix delegation."""
    network = design.network.model_copy(update={"prefix_delegation": True})
    return design.model_copy(update={"network": network})


def list_types(members: Sequence[Member]) -> tuple[tuple[str, str], ...]:
    """Return the name and the instance type of each node group."""
    return tuple((member.pool.name, member.pool.instance_types[0]) for member in members)


def has_plain_nodes(group: PodGroup) -> bool:
    """Return whether the pods need no particular hardware, AZ or purchase option."""
    return group.needs == NodeNeeds(group.needs.architecture, labels=group.needs.labels)


def can_host_addons(group: PodGroup) -> bool:
    """Return whether any pod may run on the group's nodes."""
    return not group.taints and has_plain_nodes(group)
