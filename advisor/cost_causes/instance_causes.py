"""Finds why the instances of two designs differ in cost.

Their cost is a product of vCPUs, running hours, the list price per vCPU, the Region's prices and
the purchase option. A factor is a cause only if it moves the cost far enough in the direction in
which the cost differs, so a difference that is merely present is never blamed.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from math import isclose, log, prod
from typing import Final

from advisor.cost.charges import Charge
from advisor.cost.lines import Line, MissingPrice
from advisor.cost.parts import sum_lines
from advisor.cost.rates import get_region_rates
from advisor.cost_causes.causes import (
    AddonRequests,
    Cause,
    Change,
    InstanceCount,
    InstancePrice,
    Instances,
    NodeShortfall,
    PeakCapacity,
    PurchaseMix,
    PurchaseOption,
    RegionPrices,
    Reserve,
    RunningHours,
    SpareNodes,
    WorkloadSize,
)
from advisor.evaluate import Evaluation
from advisor.model.vocabulary import NodeAutoscaler, Purchase
from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.plan.capacity.required_sizes import (
    is_workload_assumed,
    must_keep_spare_nodes,
    must_run_peak_capacity,
)
from advisor.plan.capacity.sizing import SizingResult
from advisor.plan.layout import pool_zones
from advisor.plan.nodes.node_groups import is_reserved_for_addons
from advisor.plan.resources import InstanceSize, Resource, ResourceKind

_MIN_SHARE: Final = 0.25
"""The share of a difference that a factor must account for."""
_MAX_MISMATCH: Final = 2
"""Nodes are whole, so they follow a need only roughly. Beyond this factor, they do not follow."""

_Factor = tuple[float, Cause]
"""By how much a cause multiplies the cost."""


class PricedInstances:
    """The instances behind some cost lines of a design's primary Region."""

    def __init__(self, evaluation: Evaluation, lines: Sequence[Line]) -> None:
        hourly = [line for line in lines if line.charge is Charge.INSTANCE_HOURS]
        names = {line.resource for line in hourly}
        self.evaluation, self.usd = evaluation, float(sum_lines(hourly))
        self._catalog = evaluation.scenarios.catalog
        self._sizes = [
            (resource, resource.size)
            for resource in evaluation.plan.resources.of(ResourceKind.INSTANCE)
            if resource.name in names and isinstance(resource.size, InstanceSize)
        ]
        counts: Counter[str] = Counter()
        for resource, size in self._sizes:
            counts[size.instance_type] += resource.quantity
        self.instances = Instances(dict(counts), sum(self._count_vcpus(*s) for s in self._sizes))

    def _count_vcpus(self, resource: Resource, size: InstanceSize) -> int:
        facts = self._catalog.instance_type(size.instance_type)
        return resource.quantity * facts.vcpus if facts else 0

    @property
    def resources(self) -> list[Resource]:
        """The instances by node group and AZ."""
        return [resource for resource, _ in self._sizes]

    @property
    def weekly_vcpu_hours(self) -> int:
        """The hours that all vCPUs together run in a week."""
        return sum(self._count_vcpus(r, size) * r.hours_per_week for r, size in self._sizes)

    @property
    def purchase_mix(self) -> PurchaseMix:
        """How the vCPUs are paid for."""
        spot, total = 0, self.instances.vcpus or 1
        committed: Counter[Purchase] = Counter()
        for resource, size in self._sizes:
            vcpus = self._count_vcpus(resource, size)
            if size.spot:
                spot += vcpus
                continue
            for purchase, percent in size.purchases:
                if purchase is not Purchase.ON_DEMAND:
                    committed[purchase] += vcpus * percent
        shares = ((purchase, round(part / total)) for purchase, part in committed.items())
        return PurchaseMix(round(100 * spot / total), tuple(sorted(shares)))

    def price_week_on_demand(self, region: str) -> float | None:
        """Return the On-Demand cost of a week in ``region``; None if a price is missing."""
        rates, usd = get_region_rates(self._catalog.book(region), self._catalog), 0.0
        for resource, size in self._sizes:
            quote = rates.machine(size.instance_type, Purchase.ON_DEMAND)
            if isinstance(quote, MissingPrice):
                return None
            usd += float(quote.usd) * resource.quantity * resource.hours_per_week
        return usd


def find_instance_causes(
    before: PricedInstances, after: PricedInstances, *, runs_workload: bool
) -> list[Cause]:
    """Return the causes, the largest first. There are none if a type or a price is unknown."""
    if not (before.instances.vcpus and after.instances.vcpus and before.usd and after.usd):
        return []
    growth = after.instances.vcpus / before.instances.vcpus
    count = InstanceCount(Change(before.instances, after.instances))
    factors = [(growth, count), *_iter_price_factors(before, after)]
    causes: list[Cause] = []
    for cause in _select_causes(factors, after.usd / before.usd):
        if cause is count and runs_workload:
            causes += _explain_growth(before, after, growth)
        causes.append(cause)
    return causes


def _select_causes(factors: Sequence[_Factor], ratio: float) -> list[Cause]:
    if ratio == 1:
        return []
    shares = [(log(factor) / log(ratio), cause) for factor, cause in factors]
    shares.sort(key=lambda each: -each[0])
    return [cause for share, cause in shares if share >= _MIN_SHARE]


def _iter_price_factors(before: PricedInstances, after: PricedInstances) -> Iterator[_Factor]:
    region = Change(before.evaluation.bill.region, after.evaluation.bill.region)
    old = before.price_week_on_demand(region.before)
    unmoved = after.price_week_on_demand(region.before)
    new = after.price_week_on_demand(region.after)
    if not (old and unmoved and new):
        return
    hours = Change(*(round(p.weekly_vcpu_hours / p.instances.vcpus) for p in (before, after)))
    yield hours.after / hours.before, RunningHours(hours)
    yield new / unmoved, RegionPrices(region, new / unmoved)
    per_vcpu = (unmoved / after.weekly_vcpu_hours) / (old / before.weekly_vcpu_hours)
    types = Change(tuple(before.instances.counts), tuple(after.instances.counts))
    yield per_vcpu, InstancePrice(types, per_vcpu)
    mix = Change(before.purchase_mix, after.purchase_mix)
    if mix.differs:
        yield (after.usd / new) / (before.usd / old), PurchaseOption(mix)


def _explain_growth(before: PricedInstances, after: PricedInstances, growth: float) -> list[Cause]:
    """Return the needs that the change in vCPUs follows; none if it follows something else."""
    if any(is_workload_assumed(each.evaluation.design) for each in (before, after)):
        return []
    factors = [
        *_iter_workload_factors(before.evaluation, after.evaluation),
        *_iter_reserve_factors(before, after),
    ]
    expected = log(prod(factor for factor, _ in factors)) / log(growth)
    is_followed = 1 / _MAX_MISMATCH <= expected <= _MAX_MISMATCH
    if is_followed:
        return _select_causes(factors, growth)
    needs = [cause for factor, cause in factors if log(factor) / log(growth) > 0]
    return _explain_shortfall(before, after, needs)


def _explain_shortfall(
    before: PricedInstances, after: PricedInstances, needs: Sequence[Cause]
) -> list[Cause]:
    """A small need can exceed what the nodes hold, and then costs whole nodes in several AZs."""
    if len({*before.instances.counts, *after.instances.counts}) != 1:
        return []
    smaller, larger = sorted((before, after), key=lambda each: each.instances.vcpus)
    nodes = smaller.instances.total
    needed = _grow_to_requirements(larger.evaluation, nodes)
    if needed is None or needed.node_count != larger.instances.total:
        return []
    shortfall = NodeShortfall(
        is_baseline=larger is before,
        nodes=nodes,
        resource=needed.limit,
        at_peak=_get_held_peak(larger.evaluation) > 1,
        after_zone_outage=must_keep_spare_nodes(larger.evaluation.design),
    )
    own = _grow_to_requirements(smaller.evaluation, nodes)
    if own is None or own.node_count > nodes:  # it is too small even without the other's needs
        return [shortfall]
    if needed.limit != "CPU":
        needs = [cause for cause in needs if not isinstance(cause, AddonRequests)]
    return [*needs, shortfall]


def _grow_to_requirements(evaluation: Evaluation, nodes: int) -> SizingResult | None:
    """Grow the only node group from ``nodes``. None if there are several, or no size is enough."""
    capacity = compute_cluster_capacity(evaluation.design, evaluation.scenarios.catalog)
    if capacity is None or len(capacity.pools) != 1:
        return None
    start, at_peak = {capacity.pools[0].name: nodes}, _get_held_peak(evaluation) > 1
    if must_keep_spare_nodes(evaluation.design):
        grown = capacity.size_for_zone_outage(peak=at_peak, start=start)
    else:
        grown = capacity.grow_to_fit(start, peak=at_peak)
    return grown if grown.enough else None


def _iter_workload_factors(before: Evaluation, after: Evaluation) -> Iterator[_Factor]:
    if change := _find_workload_change(before, after):
        yield _compute_ratio(change.size), change
        return
    old, new = _sum_requested_vcpus(before), _sum_requested_vcpus(after)
    own = before.design.workload.cpu_requests_vcpus
    if min(old, new) >= own > 0:
        yield new / old, AddonRequests(Change(old - own, new - own))


def _find_workload_change(before: Evaluation, after: Evaluation) -> WorkloadSize | None:
    """Return the change of the resource that limits the nodes, in pods if it follows those."""
    old, new = before.design.workload, after.design.workload
    pods = WorkloadSize("pods", Change(old.pods, new.pods))
    by_resource = {
        "pods": pods,
        "CPU": WorkloadSize("cpu", Change(old.cpu_requests_vcpus, new.cpu_requests_vcpus)),
        "memory": WorkloadSize("memory", Change(old.memory_requests_gib, new.memory_requests_gib)),
    }
    larger = max(before, after, key=lambda each: each.bill.total)
    capacity = compute_cluster_capacity(larger.design, larger.scenarios.catalog)
    change = by_resource.get(capacity.limiting_resource.name) if capacity else None
    if change is None or _compute_ratio(change.size) == 1:
        return None
    follows_pods = isclose(_compute_ratio(pods.size), _compute_ratio(change.size), rel_tol=0.05)
    return pods if follows_pods and pods.size.differs else change


def _compute_ratio(size: Change[float]) -> float:
    return size.after / size.before if size.before and size.after else 1


def _sum_requested_vcpus(evaluation: Evaluation) -> float:
    """Include add-ons and sidecars. Return 0 if it is not known what the workers hold of them."""
    design = evaluation.design
    capacity = compute_cluster_capacity(design, evaluation.scenarios.catalog)
    if capacity is None or any(is_reserved_for_addons(p, design) for p in design.nodes.pools):
        return 0
    return float(capacity.workload.vcpus)


def _iter_reserve_factors(before: PricedInstances, after: PricedInstances) -> Iterator[_Factor]:
    if not (_has_required_reserve(before) and _has_required_reserve(after)):
        return
    reserve = Change(_measure_reserve(before), _measure_reserve(after))
    old, new = (r.zones / (r.zones - 1) if r else 1 for r in (reserve.before, reserve.after))
    yield new / old, SpareNodes(reserve)
    old_peak, new_peak = _get_held_peak(before.evaluation), _get_held_peak(after.evaluation)
    if (old_peak > 1) != (new_peak > 1):
        yield new_peak / old_peak, PeakCapacity(holds_peak=new_peak > 1)


def _has_required_reserve(nodes: PricedInstances) -> bool:
    """A goal makes no node spare, unless all node groups share their AZs and survive losing one."""
    evaluation, design = nodes.evaluation, nodes.evaluation.design
    if not must_keep_spare_nodes(design):
        return True
    groups = {resource.group for resource in nodes.resources}
    spreads = {pool_zones(pool, design) for pool in design.nodes.pools if pool.name in groups}
    if len(spreads) != 1 or len({resource.zone for resource in nodes.resources}) < 2:
        return False
    return evaluation.plan.facts.get("zone_loss_share") == 1


def _measure_reserve(nodes: PricedInstances) -> Reserve | None:
    if not must_keep_spare_nodes(nodes.evaluation.design):
        return None
    per_zone: Counter[str | None] = Counter()
    for resource in nodes.resources:
        per_zone[resource.zone] += resource.quantity
    return Reserve(len(per_zone), max(per_zone.values()), per_zone.total())


def _get_held_peak(evaluation: Evaluation) -> float:
    """Return the multiple of the normal load that the running nodes are sized for."""
    design = evaluation.design
    is_held = must_run_peak_capacity(design) or design.autoscaling.engine == NodeAutoscaler.NONE
    return design.workload.peak_factor if is_held else 1
