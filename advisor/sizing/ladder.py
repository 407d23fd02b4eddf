"""Chooses the instance type of the general workers, so that it rarely changes as pods are added.

The cheapest type after rounding to whole nodes alternates with the pod count. A ladder instead has
one type for each range of pod counts, and depends only on the mix of the pods. All counts here are
closed forms. See docs/methods/sizing.md.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from typing import Final, NamedTuple

MAX_SMALL_NODES: Final = 12
"""Beyond this many 2-vCPU nodes, DaemonSets and per-node fees favor fewer, larger nodes."""
SMALL_NODE_VCPUS: Final = 2
_LARGE_NODE_VCPUS: Final = 8
_FEWEST_LARGE_NODES: Final = 4
"""The EKS Best Practices Guide weighs node size against availability. The figure is our own."""
_WORTH_FEW_LARGE_NODES: Final = 0.8

_TOLERANCE: Final = 1.03
"""A larger type, or prefix delegation, must lower the price per pod by more than this factor."""
_TOP_NODES: Final = 20
"""From this many nodes, rounding changes the cost too little to favor another type."""
_MOST_WASTE: Final = 0.1
_LOOKAHEAD: Final = 1.5
"""Beyond this many times the pods, no type costs less than the present one."""
_MOST_DROP: Final = 0.04
_REST_OF_CLUSTER_USD: Final = 230 / 730
"""Roughly the hourly cost of the control plane and the network, whatever the add-ons are."""

# A ladder's penalty is its waste, as a share of the cost, over the logarithm of the pod count.
_STEP_PENALTY: Final = 0.03
"""A step must save about 4% while the pods double."""
_EXACT_FIT_WASTE: Final = 0.8
"""Where another type fits much better, the type changes twice in a short range."""
_UNSUITABLE_WASTE: Final = 10
_PREFIX_WASTE: Final = 0.01
_GRID_STEP: Final = 0.03
_ROUNDING_ERROR: Final = 1e-6


class Demand(NamedTuple):
    """One resource that the nodes must supply."""

    per_pod: float
    fixed: float
    """What the add-ons take, less what the system nodes supply."""
    per_node: float


@dataclass(frozen=True)
class Rung:
    """An instance type, with what decides the number of its nodes and their cost."""

    name: str
    vcpus: int
    node_usd: float
    """The hourly price of a node."""
    demands: tuple[Demand, ...]
    outage_demands: tuple[Demand, ...] = ()
    """What the nodes that remain after an AZ outage must supply."""
    zones: int = 1
    fewest_nodes: int = 1
    is_spot: bool = False
    fixed_usd: float = 0
    """The hourly price of the system nodes, or what On-Demand workers for the add-ons add."""
    usage_usd_per_pod: float = 0
    """Roughly the hourly price of a pod's traffic and logs."""
    uses_prefixes: bool = False
    adds_system_group: bool = False

    @cached_property
    def nodes_per_pod(self) -> float:
        """The share of a full node that a pod takes."""
        return max([per_pod / per_node for per_pod, _, per_node in self.demands])

    def count_nodes(self, pods: int) -> int:
        """Return the nodes for ``pods`` pods, with the spare ones for an AZ outage."""
        count = max(self.fewest_nodes, _count_for_demands(self.demands, pods))
        if not self.outage_demands:
            return count
        return max(count, self._add_spare_nodes(_count_for_demands(self.outage_demands, pods)))

    def _add_spare_nodes(self, remaining: int) -> int:
        return math.ceil(remaining * self.zones / (self.zones - 1))

    def drop_addons(self) -> Rung:
        """Return the rung as it would be if the add-ons ran on other nodes, at no cost."""
        demands, outage_demands = (
            tuple(demand._replace(fixed=0) for demand in each)
            for each in (self.demands, self.outage_demands)
        )
        return replace(self, demands=demands, outage_demands=outage_demands)

    def price_nodes(self, nodes: int) -> float:
        """Return the hourly price of so many nodes."""
        return nodes * self.node_usd + self.fixed_usd

    def fit(self, pods: int, nodes: int | None = None) -> Fit:
        """Return how the type suits ``pods`` pods, which take ``nodes`` nodes if that is known."""
        nodes = self.count_nodes(pods) if nodes is None else nodes
        is_too_large = self._is_too_large(nodes)
        # No Spot price, which can change tomorrow, is worth losing half of the nodes at once.
        is_ruled_out = self._is_too_small(pods) or (is_too_large and self.is_spot)
        rest_usd = _REST_OF_CLUSTER_USD + pods * self.usage_usd_per_pod
        usd = self.price_nodes(nodes)
        return Fit(usd, self.uses_prefixes, nodes, is_too_large, is_ruled_out, rest_usd)

    def _is_too_large(self, nodes: int) -> bool:
        if self.vcpus > _LARGE_NODE_VCPUS:
            return nodes < _FEWEST_LARGE_NODES
        return self.vcpus == _LARGE_NODE_VCPUS and nodes < self.zones

    def _is_too_small(self, pods: int) -> bool:
        """The limit is on the nodes that the workload takes, without the add-ons."""
        if self.vcpus > SMALL_NODE_VCPUS:
            return False
        nodes = math.ceil(pods * self.nodes_per_pod - _ROUNDING_ERROR)
        return (self._add_spare_nodes(nodes) if self.outage_demands else nodes) > MAX_SMALL_NODES


class Fit(NamedTuple):
    """The nodes of one type for a number of pods. The lesser of two fits is the better one."""

    usd: float
    uses_prefixes: bool
    nodes: int
    is_too_large: bool
    """Whether there are so few nodes that each matters too much."""
    is_ruled_out: bool
    """Whether no saving makes it an exact fit."""
    rest_usd: float
    """What the cluster costs besides its nodes."""

    @property
    def is_suitable(self) -> bool:
        """Whether the nodes are neither too few nor too many."""
        return not (self.is_too_large or self.is_ruled_out)

    def add_cost(self, usd: float) -> Fit:
        """Return the fit with the hourly price of further nodes."""
        return self._replace(usd=self.usd + usd)


class Step(NamedTuple):
    """A rung, and the fewest pods for which the ladder has it."""

    rung: Rung
    from_pods: int


class RungChoice(NamedTuple):
    """The instance type for a number of pods."""

    rung: Rung
    usual: Rung
    """The ladder's own rung. It differs if ``rung`` fits exactly this number much better."""


class _Route(NamedTuple):
    """A ladder up to some number of pods."""

    penalty: float
    steps: tuple[Step, ...]


def choose_rung(rungs: Sequence[Rung], pods: int) -> RungChoice:
    """Return the ladder's rung for ``pods`` pods, or a type that costs over 10% less there."""
    ladder = build_ladder(tuple(rungs))
    usual = get_rung(ladder, pods)
    rung = find_exact_fit(rungs, usual, pods) or usual
    # An exact fit starts early enough that more pods never cost much less.
    fit = rung.fit(pods)
    for more in _iter_pod_counts(pods + 1, math.ceil(pods * _LOOKAHEAD)):
        later = get_rung(ladder, more)
        later = find_exact_fit(rungs, later, more) or later
        if _measure_waste(fit, later.fit(more).usd) > _MOST_DROP:
            return RungChoice(later, usual)
    return RungChoice(rung, usual)


def get_rung(ladder: Sequence[Step], pods: int) -> Rung:
    """Return the rung of the last step that ``pods`` pods reach."""
    return [step.rung for step in ladder if step.from_pods <= pods][-1]


def find_exact_fit(rungs: Sequence[Rung], usual: Rung, pods: int) -> Rung | None:
    """Return the type that makes the cluster over 10% cheaper than ``usual`` does, if any."""
    fits, usual_fit = [rung.fit(pods) for rung in rungs], usual.fit(pods)
    if _measure_waste(usual_fit, min(fits).usd) <= _MOST_WASTE:
        return None
    return select_exact_fit(dict(zip(rungs, fits, strict=True)), usual_fit)


def select_exact_fit(fits: Mapping[Rung, Fit], usual: Fit) -> Rung | None:
    """Return the cheapest of ``fits`` that saves over 10% of the cluster's cost, if any.

    Too few large nodes must also cost 20% less than any others.
    """
    lowest = min([usual.usd, *(fit.usd for fit in fits.values() if fit.is_suitable)])
    better = [
        rung
        for rung, fit in fits.items()
        if may_fit_much_better(fit, usual)
        and (fit.is_suitable or fit.usd < lowest * _WORTH_FEW_LARGE_NODES)
    ]
    return min(better, key=fits.__getitem__, default=None)


def may_fit_much_better(fit: Fit, usual: Fit) -> bool:
    """Return whether ``fit`` could be an exact fit, whatever the other types cost."""
    if fit.is_ruled_out or _measure_waste(usual, fit.usd) <= _MOST_WASTE:
        return False
    return not fit.is_too_large or fit.usd < usual.usd * _WORTH_FEW_LARGE_NODES


def find_top_rung(rungs: Sequence[Rung]) -> Rung:
    """Return the smallest size whose price per pod is within 3% of the lowest."""

    def price_pod(rung: Rung) -> float:
        return rung.node_usd * rung.nodes_per_pod * (_TOLERANCE if rung.uses_prefixes else 1)

    eligible = [rung for rung in rungs if rung.vcpus > SMALL_NODE_VCPUS] or rungs
    limit = min(map(price_pod, eligible)) * _TOLERANCE
    similar = [rung for rung in eligible if price_pod(rung) <= limit]
    return min(similar, key=lambda rung: (rung.vcpus, price_pod(rung), rung.fixed_usd))


@lru_cache(maxsize=128)
def build_ladder(rungs: tuple[Rung, ...]) -> tuple[Step, ...]:
    """Return the steps up to the top rung with the lowest penalty. None leads to a smaller size."""
    top = find_top_rung(rungs)
    if not top.nodes_per_pod:  # there are only add-ons
        return (Step(min(rungs, key=lambda rung: rung.fit(0)), 0),)
    rivals = [rung for rung in rungs if rung is top or not _is_outclassed(rung, rungs)]
    rivals.sort(key=lambda rung: rung.vcpus)
    usable = [rung for rung in rivals if rung.vcpus <= top.vcpus]
    routes = [_Route(0, (Step(rung, 0),)) for rung in usable]
    fewer, simplified = 0, [_drop_covered_demands(rung) for rung in rivals]
    for pods in _iter_pod_counts(1, math.ceil(_TOP_NODES / top.nodes_per_pod)):
        fits = [rung.fit(pods) for rung in simplified]
        lowest = min([fit for fit in fits if fit.is_suitable] or fits).usd
        span = math.log((pods + 1) / (fewer + 1))
        routes = [
            _Route(route.penalty + span * _weigh_fit(fit, lowest), route.steps)
            for route, fit in zip(_add_steps(usable, routes, fewer + 1), fits, strict=False)
        ]
        fewer = pods
    return _add_steps(usable, routes, fewer + 1)[usable.index(top)].steps


def _drop_covered_demands(rung: Rung) -> Rung:
    """Return a rung that is quicker to count, without the demands that never decide."""

    def drop(demands: Sequence[Demand]) -> tuple[Demand, ...]:
        kept: list[Demand] = []
        for each in sorted(demands, key=lambda each: -each.per_pod / each.per_node):
            if not kept or each.fixed / each.per_node > kept[-1].fixed / kept[-1].per_node:
                kept.append(each)
        return tuple(kept)

    return replace(rung, demands=drop(rung.demands), outage_demands=drop(rung.outage_demands))


def _is_outclassed(rung: Rung, rungs: Sequence[Rung]) -> bool:
    """Return whether a cheaper type of the same size holds as many pods."""
    return any(
        (other.vcpus, other.adds_system_group) == (rung.vcpus, rung.adds_system_group)
        and (other.node_usd, other.uses_prefixes) < (rung.node_usd, rung.uses_prefixes)
        and other.nodes_per_pod <= rung.nodes_per_pod
        for other in rungs
    )


def _add_steps(rungs: Sequence[Rung], routes: Sequence[_Route], pods: int) -> list[_Route]:
    """Return the best route to each rung, if a step at ``pods`` may come from no larger size."""
    best, best_up_to = routes[0], {}
    for rung, route in zip(rungs, routes, strict=True):
        if route.penalty < best.penalty:
            best = route
        best_up_to[rung.vcpus] = best
    stepped = []
    for rung, route in zip(rungs, routes, strict=True):
        penalty, steps = best_up_to[rung.vcpus]
        if penalty + _STEP_PENALTY < route.penalty:
            stepped.append(_Route(penalty + _STEP_PENALTY, (*steps, Step(rung, pods))))
        else:
            stepped.append(route)
    return stepped


def _weigh_fit(fit: Fit, lowest_usd: float) -> float:
    if not fit.is_suitable:
        return _UNSUITABLE_WASTE
    waste = _measure_waste(fit, lowest_usd)
    if waste > _MOST_WASTE:
        waste = _EXACT_FIT_WASTE
    return waste + _PREFIX_WASTE if fit.uses_prefixes else waste


def _measure_waste(fit: Fit, lowest_usd: float) -> float:
    """Return the share of the cluster's cost that nodes for ``lowest_usd`` would save."""
    return (fit.usd - lowest_usd) / (fit.usd + fit.rest_usd)


def _count_for_demands(demands: Sequence[Demand], pods: int) -> int:
    most = 1.0
    for per_pod, fixed, per_node in demands:  # a ladder calls this too often for `max`
        nodes = (per_pod * pods + fixed) / per_node
        if nodes > most:
            most = nodes
    return math.ceil(most - _ROUNDING_ERROR)


def _iter_pod_counts(least: int, most: int) -> Iterator[int]:
    """Yield pod counts from ``least`` to ``most``, at most 3% or one pod apart."""
    pods = least
    while pods <= most:
        yield pods
        pods += max(1, int(pods * _GRID_STEP))
