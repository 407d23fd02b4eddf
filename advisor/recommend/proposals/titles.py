"""Names the designs that are shown beside the recommended one, by what each is best at."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.plan.nodes.node_repair import repairs_all_nodes
from advisor.plan.placement.simulation import Method, Verdict
from advisor.recommend.layouts import has_fixed_nodes, uses_spot
from advisor.recommend.ranking.ordering import Candidate, find_best
from advisor.scenarios import Outcome, list_regressions

CHEAPEST: Final = "cheapest"
SAFEST: Final = "safest"
LEAST_WORK: Final = "least work"
BALANCED: Final = "balanced"
RECOMMENDED: Final = "recommended"
"""The title of a recommended proposal that is the best in no other category."""
RUNNER_UP: Final = "runner-up"
FIXED_NODES: Final = "fixed nodes"
LEAN: Final = "lean"
NOT_CHECKED: Final = Verdict(Method.NOT_EVALUATED)

_MAX_PODS_FOR_BALANCED: Final = 5_000
"""Beyond this, simulating one more proposal takes too long."""


@dataclass(frozen=True, slots=True)
class Proposal:
    """A proposed design and the categories in which it is the best."""

    titles: tuple[str, ...]
    platform: str
    evaluation: Evaluation
    scheduling: Verdict = NOT_CHECKED
    """How the nodes were checked against the pods. Set for the proposals that are shown."""
    reason: str = ""
    """Why this proposal is the recommended one; empty for all others."""

    @property
    def design(self) -> Design:
        """The proposed design."""
        return self.evaluation.design

    @property
    def has_fixed_nodes(self) -> bool:
        """False if Karpenter or Auto Mode chooses the nodes, so that their count is an estimate."""
        return has_fixed_nodes(self.design)


def assign_titles(
    candidates: Sequence[Candidate], winner: Candidate, runner_up: Candidate | None
) -> dict[Candidate, tuple[str, ...]]:
    """Return the designs to show, cheapest first. One design can have several titles."""
    # The winner goes first, so that it takes a title for which another design is only as good.
    candidates = [winner, *(candidate for candidate in candidates if candidate is not winner)]
    on_demand = [c for c in candidates if not uses_spot(c.evaluation.design)]
    holders = {
        CHEAPEST: _find_lowest(candidates, lambda candidate: (round(candidate.total * 100),)),
        SAFEST: _find_safest(on_demand, winner),
        LEAST_WORK: _find_lowest(candidates, lambda c: (len(c.evaluation.own_work),)),
    }
    holders[BALANCED] = _find_balanced(candidates, holders[CHEAPEST], holders[SAFEST])
    if winner not in holders.values():
        holders[RECOMMENDED] = winner
    holders[RUNNER_UP] = runner_up
    shown = [candidate for candidate in holders.values() if candidate is not None]
    has_shapes = bool(winner.evaluation.design.workload.shapes)
    if has_shapes and not any(has_fixed_nodes(c.evaluation.design) for c in shown):
        # Only for fixed instance types is the simulated cluster the one that gets deployed.
        fixed = [c for c in on_demand if has_fixed_nodes(c.evaluation.design)]
        holders[FIXED_NODES] = find_best(fixed) if fixed else None
    return {
        candidate: tuple(title for title, holder in holders.items() if holder is candidate)
        for candidate in sorted(filter(None, holders.values()), key=lambda c: c.total)
    }


def _find_lowest(
    candidates: Sequence[Candidate], measure: Callable[[Candidate], tuple[int, ...]]
) -> Candidate | None:
    """Return the best of the candidates with the lowest measure, or the first if it has that."""
    measures = {candidate: measure(candidate) for candidate in candidates}
    least = min(measures.values(), default=())
    lowest = [candidate for candidate in candidates if measures[candidate] == least]
    if not lowest:
        return None
    return candidates[0] if lowest[0] is candidates[0] else find_best(lowest)


def _find_safest(on_demand: Sequence[Candidate], winner: Candidate) -> Candidate | None:
    """Prefer node auto repair, which no scenario covers, and then what is nowhere worse."""
    repaired = [c for c in on_demand if repairs_all_nodes(c.evaluation.design)] or on_demand
    scenarios = winner.evaluation.scenarios
    as_safe = [c for c in repaired if not list_regressions(scenarios, c.evaluation.scenarios)]
    return _find_lowest(as_safe or repaired, _measure_exposure)


def _measure_exposure(candidate: Candidate) -> tuple[int, ...]:
    """Count the scenarios in which the design is down, and those in which it is affected.

    A self-managed control plane comes last, because no scenario covers operator mistakes.
    """
    results = [result for result in candidate.evaluation.scenarios if not result.met]
    outcomes = [(result.protectable.outcome, result.api.outcome) for result in results]
    is_self_managed = not candidate.evaluation.design.control_plane.managed
    return is_self_managed, sum(Outcome.DOWN in pair for pair in outcomes), len(results)


def _find_balanced(
    candidates: Sequence[Candidate], cheapest: Candidate | None, safest: Candidate | None
) -> Candidate | None:
    """Return the safest platform with Spot nodes, at the price nearest the middle of the two."""
    if cheapest is None or safest is None:
        return None
    design = safest.evaluation.design
    if design.workload.shapes and design.workload.pods > _MAX_PODS_FOR_BALANCED:
        return None
    between = [
        candidate
        for candidate in candidates
        if cheapest.total < candidate.total < safest.total
        and uses_spot(other := candidate.evaluation.design)
        and other.control_plane.managed == design.control_plane.managed
        and other.autoscaling.engine == design.autoscaling.engine
    ]
    middle = (cheapest.total + safest.total) / 2
    return min(between, key=lambda candidate: abs(candidate.total - middle), default=None)
