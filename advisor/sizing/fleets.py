"""Counts the nodes of a design for the chosen instance types, On-Demand and with Spot."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.decisions.needs.disruption import choose_disruption
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.values.labels import SYSTEM_LABEL
from advisor.model.vocabulary import NODE_POOL_KINDS, Purchase
from advisor.plan.capacity.required_sizes import must_keep_spare_nodes, must_survive_zone_outage
from advisor.scheduling import count_pods_per_node, is_eligible
from advisor.sizing.cheapest_types import MOST_FOR_SPOT, choose_cheapest_types
from advisor.sizing.counts import (
    SCREENING_ORDERS,
    count_nodes,
    price_node_groups,
    price_purchased_nodes,
    with_node_groups,
)
from advisor.sizing.group_layout import (
    MAX_NODE_GROUPS,
    CountedGroups,
    GroupLayout,
    Member,
    NodeTypes,
    can_host_addons,
    enable_prefixes,
    has_plain_nodes,
)
from advisor.sizing.group_roles import FEWEST_NODES
from advisor.sizing.pod_groups import GENERAL_GROUP, drop_addons, find_unused_name
from advisor.sizing.standard_addons import apply_standard_addons
from advisor.sizing.steady_types import TypeLimits, choose_steady_types
from advisor.sizing.unschedulable import UnschedulableWorkloadError

__all__ = ["MAX_NODE_GROUPS", "Fleets", "Pools", "TypeRule", "plan_fleets", "with_node_groups"]

Pools = tuple[NodePool, ...]

_PREFIXES: Final = "network.prefix_delegation"
_SPOT_PERCENTAGES: Final = (50, 70)
_FALLBACK_TYPES_FROM_NODES: Final = 50
"""EC2 can run out of one instance type in an AZ, which a large On-Demand group meets first."""


class TypeRule(NamedTuple):
    """How the instance types are chosen. By default, they follow the ladder."""

    for_spot: bool = False
    """Whether the caller takes a fleet with Spot, so that Spot prices may decide."""
    cheapest: bool = False
    """Whether to take the cheapest types at exactly this size."""
    held: NodeTypes | None = None
    """The types to keep, as far as they can run the pods."""
    least_vcpus: int = 0
    """The smallest node of the main node group, if its pods can run on such a type."""


@dataclass(frozen=True, slots=True)
class Fleets:
    """A design with the On-Demand node groups for its platform, and their variants with Spot."""

    design: Design
    _planner: _FleetPlanner = field(repr=False, compare=False)

    @property
    def on_demand(self) -> tuple[Pools, ...]:
        """The fleets without optional Spot nodes. There is one: that of ``design``."""
        return (self.design.nodes.pools,)

    @property
    def with_spot(self) -> tuple[Pools, ...]:
        """The fleets with Spot nodes, smallest share first. They are counted on first use."""
        return self._planner.spot_fleets

    @property
    def saves_with_spot(self) -> bool:
        """Whether the most Spot costs less than On-Demand nodes do, whatever the add-ons are."""
        return self._planner.saves_with_spot

    @property
    def usual_type(self) -> str:
        """The ladder's type for the general workers, if they got one that fits much better."""
        return self._planner.counter.types.usual_type


def plan_fleets(
    design: Design,
    catalog: Catalog,
    *,
    keep: Collection[str] = (),
    orders: int = SCREENING_ORDERS,
    rule: TypeRule | None = None,
) -> Fleets:
    """Replace the node groups of ``design`` with groups that run its workload and meet its goals.

    The existing groups supply only settings, such as the AMI and the commitment.

    Args:
        keep: The fields that must not change, such as ``network.prefix_delegation``.
        orders: The most random arrival orders that pod shapes must pass.

    Raises:
        UnschedulableWorkloadError: This platform cannot run one of the workloads.
    """
    layout, rule = GroupLayout(design, catalog, orders=orders), rule or TypeRule()
    if layout.needs_windows:  # the Pod Identity agent does not run on Windows
        design = paths.replace(design, {"identity.irsa": True})
        layout = GroupLayout(design, catalog, orders=orders)
    rule = rule._replace(for_spot=rule.for_spot and layout.runs_mostly_on_spot)
    planner = _get_planner(layout, rule, layout.can_add_prefixes and _PREFIXES not in keep)
    counter = planner.counter
    design = enable_prefixes(design) if counter.types.adds_prefixes else design
    return Fleets(with_node_groups(design, counter.on_demand_fleet), planner)


class _FleetPlanner:
    """Chooses the instance types by one rule, and keeps the fleets that were counted for them."""

    def __init__(self, layout: GroupLayout, rule: TypeRule, may_add_prefixes: bool) -> None:
        self._layout, self._rule = layout, rule
        self._limits = TypeLimits(may_add_prefixes, rule.for_spot, rule.least_vcpus)

    @cached_property
    def counter(self) -> _FleetCounter:
        """The fleets of the first types that can run the pods."""
        counters = (_get_counter(self._layout, types) for types in self._iter_types())
        return next(counter for counter in counters if counter is not None)

    def _iter_types(self) -> Iterator[NodeTypes]:
        layout, rule, limits = self._layout, self._rule, self._limits
        if rule.held and not rule.least_vcpus:
            adds_prefixes = rule.held.adds_prefixes and limits.may_add_prefixes
            yield replace(rule.held, adds_prefixes=adds_prefixes)
        if rule.cheapest and (cheapest := self._choose_cheapest(smaller=False)):
            yield cheapest
        with suppress(UnschedulableWorkloadError):
            yield choose_steady_types(self._standard_layout, limits)
        # The design's own DaemonSets leave another space than the allowance does.
        yield choose_steady_types(layout, limits)

    @cached_property
    def _standard_layout(self) -> GroupLayout:
        design = apply_standard_addons(self._layout.original)
        return GroupLayout(design, self._layout.catalog, orders=self._layout.orders)

    def _choose_cheapest(self, *, smaller: bool) -> NodeTypes | None:
        return choose_cheapest_types(
            self._layout,
            may_add_prefixes=self._limits.may_add_prefixes,
            least_vcpus=self._limits.least_vcpus,
            smaller=smaller,
        )

    @cached_property
    def spot_fleets(self) -> tuple[Pools, ...]:
        """The same types with each Spot share that the goals allow, or else smaller ones."""
        layout = self._layout
        if not layout.design.goals.allow_spot:
            return ()
        fleets = self.counter.spot_fleets
        if fleets or not layout.needs_resilience or not can_host_addons(layout.first):
            return fleets
        # A small cluster gets more nodes only to leave some of them to Spot.
        types = self._choose_smaller_types()
        smaller = types and _get_counter(layout, types)
        if smaller and smaller.usd < self.counter.usd * MOST_FOR_SPOT:
            return smaller.spot_fleets
        return ()

    @cached_property
    def saves_with_spot(self) -> bool:
        """Whether Spot pays with the standard add-ons. Each side has its own instance types."""
        layout, may_add_prefixes = self._standard_layout, self._limits.may_add_prefixes
        with_spot = _get_planner(layout, self._rule, may_add_prefixes).spot_fleets
        on_demand = _get_planner(layout, self._rule._replace(for_spot=False), may_add_prefixes)
        if not with_spot:
            return False
        spot_usd, usd = (
            price_purchased_nodes(with_node_groups(layout.design, pools), layout.catalog)
            for pools in (with_spot[-1], on_demand.counter.on_demand_fleet)
        )
        return spot_usd < usd

    def _choose_smaller_types(self) -> NodeTypes | None:
        if self._rule.cheapest:
            return self._choose_cheapest(smaller=True)
        if self._rule.for_spot:  # the ladder has weighed Spot already
            return None
        own = self.counter.types
        name = dict(own.by_group)[self._layout.first.name]
        kind = self._layout.catalog.require_instance_type(name)
        layout = self._standard_layout.vary(adds_prefixes=own.adds_prefixes)
        limits = self._limits._replace(may_add_prefixes=False, below_vcpus=kind.vcpus)
        return replace(choose_steady_types(layout, limits), adds_prefixes=own.adds_prefixes)


_get_planner = lru_cache(maxsize=64)(_FleetPlanner)


@lru_cache(maxsize=64)
def _get_counter(layout: GroupLayout, types: NodeTypes) -> _FleetCounter | None:
    counted = layout.count_members(types)
    return None if counted is None else _FleetCounter(counted, types)


class _FleetCounter:
    """Adds Spot nodes and fallback types to node groups that have one instance type each."""

    def __init__(self, counted: CountedGroups, types: NodeTypes) -> None:
        self._layout, self._members = counted
        self._design, self.types = self._layout.design, types
        self._sizer, self._catalog = self._layout.sizer, self._layout.catalog
        self.usd = price_node_groups(self._layout.build_design(self._members), self._catalog)

    @cached_property
    def on_demand_fleet(self) -> Pools:
        """The node groups that run the workload without optional Spot nodes."""
        return self._finish(0)

    @cached_property
    def spot_fleets(self) -> tuple[Pools, ...]:
        """The same node groups with each Spot share."""
        fleets: list[Pools] = []
        percentages = [*_SPOT_PERCENTAGES] if self._layout.is_production else []
        if self._layout.runs_mostly_on_spot:
            percentages.append(100)
        for percent in percentages:
            with suppress(UnschedulableWorkloadError):
                pools = self._finish(percent)
                is_new = pools != self.on_demand_fleet and pools not in fleets
                if is_new and any(pool.spot_percent for pool in pools):
                    fleets.append(pools)
        return tuple(fleets)

    def _finish(self, spot_percent: int) -> Pools:
        """Give the groups their Spot nodes and fallback types, and count the nodes again."""
        pools: list[NodePool] = []
        kept = self._layout.templates.kept
        names = {pool.name for pool in (*(member.pool for member in self._members), *kept)}
        for member in self._members:
            built = self._build_pools(member, spot_percent, names, hosts_addons=not pools)
            names.update(pool.name for pool in built)
            pools += built
        design = with_node_groups(self._design, (*pools, *kept))
        if pools == [member.pool for member in self._members]:
            return design.nodes.pools
        return (
            count_nodes(design, self._catalog, orders=self._layout.orders) or design
        ).nodes.pools

    def _build_pools(
        self, member: Member, spot_percent: int, names: set[str], *, hosts_addons: bool
    ) -> list[NodePool]:
        """Return a member's node group or, with Spot, its On-Demand and Spot node groups."""
        group, pool = member
        is_system = group is self._layout.system
        if not is_system:
            pool = self._set_disruption(member)
        spot = 0 if is_system else self._count_spot_nodes(member, spot_percent, hosts_addons)
        flexible = pool.kind in NODE_POOL_KINDS
        if not (spot or flexible or group.needs.spot or self._needs_fallback_types(member)):
            return [pool]
        types = self._sizer.diversify(pool, group)
        categories = self._sizer.choose_categories(pool, group)
        choices = {"instance_types": types, "instance_categories": categories}
        diverse = pool.model_copy(update=choices)
        if not spot:
            return [diverse]
        on_demand = pool.desired - spot
        if flexible or not on_demand:
            return [diverse.model_copy(update={"spot_percent": 100, "on_demand_base": on_demand})]
        if hosts_addons:
            pool = pool.model_copy(update={"labels": {**SYSTEM_LABEL, **pool.labels}})
        name = "spot" if group.name == GENERAL_GROUP else f"{group.name[:24]}-spot"
        fields = {"name": find_unused_name(name, names), "spot_percent": 100}
        spot_pool = diverse.model_copy(
            update={**fields, "purchase": Purchase.ON_DEMAND, "hosts_zonal_volumes": False}
        )
        return [self._layout.resize(pool, on_demand), self._layout.resize(spot_pool, spot)]

    def _set_disruption(self, member: Member) -> NodePool:
        group, pool = member
        shapes = [pods.shape for pods in drop_addons(group).now]
        fields = choose_disruption(pool, shapes, self._design.workload, self._catalog)
        return pool.model_copy(update=fields) if fields else pool

    def _needs_fallback_types(self, member: Member) -> bool:
        """A commitment may cover one family only, so its group keeps the one type."""
        group, pool = member
        is_large = pool.desired >= _FALLBACK_TYPES_FROM_NODES
        return is_large and pool.purchase == Purchase.ON_DEMAND and has_plain_nodes(group)

    def _count_spot_nodes(self, member: Member, percent: int, hosts_addons: bool) -> int:
        """Return how many of a group's nodes can be Spot: 0 if stateful pods may use them."""
        group, pool = member
        if not percent or not has_plain_nodes(group):
            return 0
        template = self._sizer.build_template(pool.model_copy(update={"spot_percent": 100}))
        if any(
            p.shape.stateful and count_pods_per_node(p, template) for p in self._layout.pods.peak
        ):
            return 0
        staying = tuple(pods for pods in group.peak if not is_eligible(pods.shape, template))
        on_demand = max(math.ceil(pool.desired * (100 - percent) / 100), int(hosts_addons))
        if staying:
            confined = replace(group, now=staying, peak=staying)
            needed = self._sizer.count_nodes(confined, self._sizer.build_template(pool))
            on_demand = max(on_demand, needed or 0)
        if must_survive_zone_outage(self._design) and pool.kind not in NODE_POOL_KINDS:
            on_demand = on_demand and max(on_demand, FEWEST_NODES)
        if must_keep_spare_nodes(self._design) and pool.kind not in NODE_POOL_KINDS:
            # Both groups start in the first AZ, so only whole rounds keep the AZs balanced.
            on_demand = math.ceil(on_demand / self._layout.zones) * self._layout.zones
        return max(0, pool.desired - on_demand)
