"""Searches for the cheapest design change that improves the result of a failure.

Each remedy is tried alone. If none is enough, all are applied together, and those that make no
difference are taken out again. Every result comes from ``advisor.scenarios``.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from math import ceil
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.changes import Change, Loss, assess
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.sections.shapes import PodShape
from advisor.plan.capacity.sizing import find_smallest_satisfying
from advisor.plan.placement.simulation import count_growth_step
from advisor.scenarios import Outcome, ScenarioResult, ScenarioResults, evaluate_scenarios
from advisor.scenarios.assessment import Assessment
from advisor.text import join_words, subtract_rounded
from advisor.whatif.remedies import Remedy, build_minimum_size_remedy, iter_remedies

Evaluator = Callable[[Design], Evaluation]
Trial = Callable[[ScenarioResults], ScenarioResult | Assessment]
"""Applies the failure in question to a changed design."""

_MAX_GROUPS: Final = 6
_MAX_REMEDIES: Final = 20


@dataclass(frozen=True, slots=True)
class OutageMitigation:
    """A design change that improves the result of a failure, and its monthly cost."""

    title: str
    changes: Mapping[str, Any]
    keeps: tuple[str, ...]
    """What improves: ``api``, ``serving`` or ``data``."""
    usd: Decimal
    usd_known: bool = True
    """False if the change also has costs that are not priced."""
    workloads: tuple[str, ...] = ()
    """The workloads whose Pending pods the change lets run."""
    outcome: Outcome | None = None
    """The outcome after the change; None if the change is in the manifests."""
    meets: bool = False
    """Whether the failure is then survived, apart from the workloads that no nodes protect."""
    losses: tuple[Loss, ...] = ()
    """What the change gives up or risks, most serious first."""
    whole_dollars: int = 0
    """``usd`` as the difference of the totals in whole dollars."""

    @property
    def rank(self) -> tuple[bool, bool, Decimal]:
        """Orders changes with the same result: harmless ones first, then by cost."""
        return any(loss.needs_consent for loss in self.losses), not self.usd_known, self.usd


def assess_mitigation(
    change: Change, before: Evaluation, after: Evaluation, catalog: Catalog
) -> OutageMitigation:
    """Return ``change`` with its cost and losses. The caller adds what it helps."""
    assessment = assess(before, after, catalog)
    is_priced = after.bill.omits_same_items(before.bill)
    return OutageMitigation(
        change.title,
        change.values,
        (),
        assessment.added_usd,
        is_priced,
        losses=assessment.losses,
        whole_dollars=subtract_rounded(after.bill.total, before.bill.total),
    )


class _Ranks(NamedTuple):
    """How bad a result is. Lower is better."""

    workloads: int
    protectable: int
    api: int

    def improves_on(self, other: _Ranks) -> bool:
        return self != other and self.is_as_good_as(other)

    def is_as_good_as(self, other: _Ranks) -> bool:
        return all(mine <= theirs for mine, theirs in zip(self, other, strict=True))


class _Plan(NamedTuple):
    """Remedies, and the minimum sizes of node groups by name."""

    remedies: tuple[Remedy, ...] = ()
    sizes: tuple[tuple[str, int], ...] = ()

    def resize(self, name: str, count: int) -> _Plan:
        return self._replace(sizes=tuple((dict(self.sizes) | {name: count}).items()))


def find_cheapest_fix(
    evaluation: Evaluation, result: ScenarioResult, catalog: Catalog, evaluator: Evaluator
) -> OutageMitigation | None:
    """Return the cheapest change with the best result for a scenario; None if nothing helps."""
    fixes = find_fixes(evaluation, lambda results: results[result.scenario.id], catalog, evaluator)
    return fixes[0] if fixes else None


def find_fixes(
    evaluation: Evaluation,
    trial: Trial,
    catalog: Catalog,
    evaluator: Evaluator,
    *,
    add_nodes: bool = True,
) -> list[OutageMitigation]:
    """Return the changes that improve a result, most effective and then cheapest first."""
    search = _Search(evaluation, trial, catalog)
    if max(search.before) <= Outcome.UNKNOWN.rank:  # a value is missing, not a change
        return []
    priced = [
        (sum(ranks), search.price(plan, ranks, evaluator))
        for plan, ranks in search.run(add_nodes=add_nodes)
    ]
    priced.sort(key=lambda pair: (pair[0], pair[1].rank))
    return [fix for _, fix in priced]


class _Search:
    def __init__(self, evaluation: Evaluation, trial: Trial, catalog: Catalog) -> None:
        self._evaluation = evaluation
        self._design = evaluation.design
        self._trial = trial
        self._catalog = catalog
        result = trial(evaluation.scenarios)
        # What the capacity level requires comes first. After that, a fix ends the wait for nodes.
        self._aims_at_level = any(_rank(result.for_goal))
        self.before = self._rank(result)

    def _rank(self, result: ScenarioResult | Assessment) -> _Ranks:
        return _rank(result.for_goal if self._aims_at_level else result)

    def run(self, *, add_nodes: bool) -> Iterator[tuple[_Plan, _Ranks]]:
        """Yield each single change that helps, and a combination if that achieves more."""
        remedies = tuple(iter_remedies(self._design, self._catalog))[:_MAX_REMEDIES]
        sizes = self._list_ample_sizes() if add_nodes else ()
        everything = _Plan(remedies, sizes)
        best = self._try(everything)
        if best == self.before:
            return
        reached = []
        # A group of a fixed size serves a special purpose, so it grows only if it must.
        scaling = {pool.name for pool in self._design.nodes.pools if pool.max > pool.min}
        growing = [size for size in sizes if size[0] in scaling] or sizes
        alone = [*(_Plan((each,)) for each in remedies), *(_Plan((), (each,)) for each in growing)]
        for plan in alone:
            ranks = self._try(plan)
            if ranks is not None and ranks.improves_on(self.before):
                reached.append(ranks)
                yield self._size_groups(plan, ranks), ranks
        if (
            best
            and best.improves_on(self.before)
            and not any(r.is_as_good_as(best) for r in reached)
        ):
            yield self._size_groups(self._prune(everything, best), best), best

    def price(self, plan: _Plan, ranks: _Ranks, evaluator: Evaluator) -> OutageMitigation:
        """Return ``plan`` as a mitigation with its change in monthly cost."""
        remedies = self._list_remedies(plan)
        changes = _merge_changes(remedies)
        kept = {
            "api": ranks.api < self.before.api,
            "serving": ranks[:2] != self.before[:2],
            "data": any(path.endswith(".replicated") for path in changes),
        }
        titles = [remedy.title for remedy in remedies]
        change = Change(join_words(titles), changes)
        after = evaluator(self._apply(changes))
        mitigation = assess_mitigation(change, self._evaluation, after, self._catalog)
        worst = max(_rank(self._trial(after.scenarios)))
        return replace(
            mitigation,
            keeps=tuple(name for name, improved in kept.items() if improved),
            usd_known=mitigation.usd_known and all(remedy.priced for remedy in remedies),
            outcome=next(each for each in Outcome if each.rank == worst),
            meets=not ranks.protectable and not ranks.api,
        )

    def _try(self, plan: _Plan, *, simulate: bool = True) -> _Ranks | None:
        """Return the result with ``plan``, or None if the changed design is not valid."""
        try:
            design = self._apply(_merge_changes(self._list_remedies(plan)))
        except ValueError:
            return None
        results = evaluate_scenarios(design, self._catalog, simulate_pods=simulate)
        return self._rank(self._trial(results))

    def _apply(self, changes: Mapping[str, Any]) -> Design:
        """Return the changed design. No remedy touches the pod shapes, which are slow to copy."""
        shapes = self._design.workload.shapes
        return _set_shapes(paths.replace(_set_shapes(self._design, ()), changes), shapes)

    def _achieves(self, plan: _Plan, goal: _Ranks, *, simulate: bool = True) -> bool:
        ranks = self._try(plan, simulate=simulate)
        return ranks is not None and ranks.is_as_good_as(goal)

    def _list_remedies(self, plan: _Plan) -> list[Remedy]:
        pools = {pool.name: pool for pool in self._design.nodes.pools}
        grown = (build_minimum_size_remedy(pools[n], size, self._design) for n, size in plan.sizes)
        return [*plan.remedies, *grown]

    def _list_ample_sizes(self) -> tuple[tuple[str, int], ...]:
        """Return sizes with which each group alone holds the peak, even without half its nodes."""
        workers = self._evaluation.scenarios.cluster.workers
        # Without known demands, more nodes can still keep a group from losing its last one.
        demands = () if workers.unknown_capacity else workers.list_demands(zone_lost=False)
        sizes = []
        for index, group in enumerate(workers.groups):
            needed = (d.amount / d.per_node[index] for d in demands if d.per_node[index])
            nodes = max(ceil(max(needed, default=0)), sum(group.nodes.values()))
            if nodes and not group.is_fargate:
                sizes.append((group.pool.max > group.pool.min, group.pool.name, 3 * nodes + 3))
        # Groups of a fixed size come last, so they are the first to be taken out again.
        sizes.sort(key=lambda row: not row[0])
        return tuple((name, size) for _, name, size in sizes[:_MAX_GROUPS])

    def _prune(self, plan: _Plan, goal: _Ranks) -> _Plan:
        for remedy in reversed(plan.remedies):
            fewer = plan._replace(remedies=tuple(r for r in plan.remedies if r is not remedy))
            plan = fewer if self._achieves(fewer, goal) else plan
        for size in reversed(plan.sizes):
            fewer = plan._replace(sizes=tuple(each for each in plan.sizes if each != size))
            plan = fewer if self._achieves(fewer, goal) else plan
        return plan

    def _size_groups(self, plan: _Plan, goal: _Ranks) -> _Plan:
        """Replace each ample node count with the smallest that achieves ``goal``."""
        for name, _ in plan.sizes:
            plan = plan.resize(name, self._count_nodes(plan, name, goal))
        return plan

    def _count_nodes(self, plan: _Plan, name: str, goal: _Ranks) -> int:
        """Count as the sizer does: exactly by the bounds, and then in steps by simulation."""
        ample = dict(plan.sizes)[name]

        def find_fewest(start: int, step: int, *, simulate: bool) -> int | None:
            def is_enough(steps: int) -> bool:
                resized = plan.resize(name, start + steps * step)
                return self._achieves(resized, goal, simulate=simulate)

            steps = find_smallest_satisfying(is_enough, max(0, ample - start) // step)
            return None if steps is None else start + steps * step

        minimum = next(pool.min for pool in self._design.nodes.pools if pool.name == name)
        count = find_fewest(minimum, 1, simulate=False)
        if self._design.workload.shapes:
            start = minimum if count is None else count
            count = find_fewest(start, count_growth_step(start), simulate=True)
        return ample if count is None else count


def _set_shapes(design: Design, shapes: tuple[PodShape, ...]) -> Design:
    workload = design.workload.model_copy(update={"shapes": shapes})
    return design.model_copy(update={"workload": workload})


def _rank(result: ScenarioResult | Assessment) -> _Ranks:
    impacts = (result.workloads, result.protectable, result.api)
    return _Ranks(*(impact.outcome.rank for impact in impacts))


def _merge_changes(remedies: Sequence[Remedy]) -> dict[str, Any]:
    return {path: value for remedy in remedies for path, value in remedy.values.items()}
