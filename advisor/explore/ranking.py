"""Selects the proposals to show from the best trade-offs of all platforms."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from advisor.evaluate import Evaluation
from advisor.explore.requirements import DesignRequirements
from advisor.explore.search import SearchResult
from advisor.model.design import Design
from advisor.model.vocabulary import NodeAutoscaler
from advisor.plan.node_groups import place_desired_nodes
from advisor.plan.simulation import Method, Verdict
from advisor.recommend import choose_design
from advisor.rules import Severity
from advisor.scenarios import Outcome

CHEAPEST: Final = "cheapest"
SAFEST: Final = "safest"
RECOMMENDED: Final = "recommended"
"""The title of a recommended proposal that is the best in no other category."""
FIXED_NODES: Final = "fixed nodes"
NOT_CHECKED: Final = Verdict(Method.NOT_EVALUATED)
_KARPENTER_FROM_VCPUS: Final = 500
_FEW_NODES_UP_TO_VCPUS: Final = 8
"""The workload size from which the safest design should have several nodes in each AZ."""
_MAX_PODS_FOR_BALANCED: Final = 5_000
"""Beyond this, simulating one more proposal takes too long."""
_MIN_BALANCE_GAIN: Final = 0.1
"""How far below the cheapest-to-safest line a design must be to count as balanced."""


@dataclass(frozen=True, slots=True)
class Proposal:
    """A proposed design and the categories in which it is the best."""

    titles: tuple[str, ...]
    platform: str
    found: SearchResult
    scheduling: Verdict = NOT_CHECKED
    """How the nodes were checked against the pods. Set for the proposals that are shown."""
    reason: str = ""
    """Why this proposal is the recommended one; empty for all others."""

    @property
    def evaluation(self) -> Evaluation:
        """The evaluation of the proposed design."""
        return self.found.evaluation

    @property
    def design(self) -> Design:
        """The proposed design."""
        return self.found.evaluation.design

    @property
    def has_fixed_nodes(self) -> bool:
        """False if Karpenter or Auto Mode chooses the nodes, so that their count is an estimate."""
        engine = self.design.autoscaling.engine
        return engine not in (NodeAutoscaler.KARPENTER, NodeAutoscaler.AUTO_MODE)


class Choice(NamedTuple):
    """The proposal to choose, and why."""

    proposal: Proposal
    reason: str


def select_proposals(
    on_demand: Sequence[Proposal], with_spot: Sequence[Proposal], requirements: DesignRequirements
) -> tuple[Proposal, ...]:
    """Select the best candidate in each category, and recommend one. The cheapest comes first.

    One design can win several categories. The safest design is never one of those ``with_spot``.
    """
    candidates = [*on_demand, *with_spot]
    if not candidates:
        return ()
    cheapest = min(candidates, key=lambda each: each.found.figures)
    safest = _find_safest(_prefer_managed(on_demand), requirements) if on_demand else None
    winners = {
        CHEAPEST: cheapest,
        SAFEST: safest,
        "least work": min(candidates, key=lambda p: (p.found.figures[2], p.found.figures)),
    }
    if safest and not (requirements.shapes and requirements.pods > _MAX_PODS_FOR_BALANCED):
        winners["balanced"] = _find_balanced(_prefer_managed(candidates), cheapest, safest)
    chosen = {title: each for title, each in winners.items() if each is not None}
    recommended, reason = recommend_proposal(candidates, safest)
    if all(each is not recommended for each in chosen.values()):
        chosen[RECOMMENDED] = recommended
    fixed = [each for each in on_demand if each.has_fixed_nodes]
    if requirements.shapes and fixed and not any(p.has_fixed_nodes for p in chosen.values()):
        # Only for fixed instance types is the simulated cluster the one that gets deployed.
        chosen[FIXED_NODES] = min(fixed, key=lambda each: each.found.figures)
    return tuple(
        replace(
            proposal,
            titles=tuple(title for title, each in chosen.items() if each is proposal),
            reason=reason if proposal is recommended else "",
        )
        for proposal in {id(each): each for each in chosen.values()}.values()
    )


def recommend_proposal(candidates: Sequence[Proposal], safest: Proposal | None = None) -> Choice:
    """Choose among ``safest`` and each platform's cheapest candidates with and without Spot."""
    named: dict[str, Proposal] = {}
    for each in sorted(candidates, key=lambda proposal: proposal.found.figures):
        named.setdefault(_name_candidate(each), each)
    if safest is not None and all(each is not safest for each in named.values()):
        named[f"the most resilient {safest.platform} design"] = safest
    verdict = choose_design([each.evaluation for each in named.values()], [*named])
    # Among equivalent designs, the verdict names the cheapest first.
    return Choice([*named.values()][verdict.winner or 0], verdict.reason)


def _name_candidate(proposal: Proposal) -> str:
    design = proposal.design
    spot = any(n.spot for pool in design.nodes.pools for n in place_desired_nodes(pool, design))
    return f"{proposal.platform} on Spot" if spot else proposal.platform


def _prefer_managed(candidates: Sequence[Proposal]) -> Sequence[Proposal]:
    """Leave out self-managed control planes if possible: no scenario covers operator mistakes."""
    return [each for each in candidates if each.design.control_plane.managed] or candidates


def _is_less_suitable(proposal: Proposal, requirements: DesignRequirements) -> bool:
    """Large and part-time clusters gain from nodes that are launched for the Pending pods."""
    elastic = requirements.part_time or requirements.vcpus >= _KARPENTER_FROM_VCPUS
    return proposal.has_fixed_nodes == elastic


def _count_exposures(proposal: Proposal) -> tuple[int, int]:
    """Return in how many scenarios the design is down, and in how many it is affected at all."""
    results = [result for result in proposal.evaluation.scenarios if not result.met]
    outcomes = [(result.protectable.outcome, result.api.outcome) for result in results]
    return sum(Outcome.DOWN in pair for pair in outcomes), len(results)


def _find_safest(candidates: Sequence[Proposal], requirements: DesignRequirements) -> Proposal:
    """Return the design that is exposed to the fewest scenarios. Unmodeled risks break ties."""

    def rank(proposal: Proposal) -> tuple[int, ...]:
        design = proposal.design
        warnings = proposal.evaluation.findings.count(Severity.WARNING)
        # Karpenter and Auto Mode remove the spare nodes that an AZ outage needs.
        no_spare = requirements.survive_zone and not proposal.has_fixed_nodes
        nodes = sum(pool.desired for pool in design.nodes.pools)
        few_large = requirements.vcpus >= _FEW_NODES_UP_TO_VCPUS and nodes <= len(
            design.placement.zones
        )
        platform, cents = _is_less_suitable(proposal, requirements), proposal.found.figures[0]
        return *_count_exposures(proposal), warnings, no_spare, few_large, platform, cents

    return min(candidates, key=rank)


def _find_balanced(
    candidates: Sequence[Proposal], cheapest: Proposal, safest: Proposal
) -> Proposal | None:
    """Return the design that closes the most exposures for its price, on a log scale."""
    low_cents, high_cents = (max(1, each.found.figures[0]) for each in (cheapest, safest))
    most, fewest = (_count_exposures(each)[1] for each in (cheapest, safest))
    if high_cents <= low_cents or most <= fewest:
        return None

    def gain(proposal: Proposal) -> float:
        paid = math.log(max(1, proposal.found.figures[0]) / low_cents)
        closed = (most - _count_exposures(proposal)[1]) / (most - fewest)
        return closed - paid / math.log(high_cents / low_cents)

    best = max(candidates, key=gain)
    return best if gain(best) >= _MIN_BALANCE_GAIN else None
