"""Selects the few designs that a user chooses from: one per platform, and another use of Spot."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.recommend.layouts import uses_spot
from advisor.recommend.proposals.budget_offers import Offer
from advisor.recommend.proposals.proposing import Proposal, Proposals
from advisor.recommend.ranking.ordering import Candidate

MAX_DESIGNS: Final = 5
"""The most designs that meet the same goals. The lean one follows them."""


class ListedDesign(NamedTuple):
    """A design on the shortlist."""

    proposal: Proposal
    relaxed: tuple[str, ...] = ()
    """The requirements that the design gives up, if no design meets them all."""
    offer: Offer | None = None


def select_shortlist(proposals: Proposals) -> list[ListedDesign]:
    """Return the recommended or the closest design, and then those that differ most from it."""
    if proposals.recommended is None:
        return _select_compromises(proposals)
    # Each has only the concessions of the first design, so one over the budget may fit with more.
    return [ListedDesign(each) for each in _select_designs(proposals) if not _exceeds_budget(each)]


def list_omitted_platforms(proposals: Proposals) -> list[Proposal]:
    """Return a design for each platform that the shortlist leaves out because of the budget."""
    selected = _select_designs(proposals)
    listed = {each.platform for each in selected if not _exceeds_budget(each)}
    return [each for each in selected if each.platform not in listed]


def _select_designs(proposals: Proposals) -> list[Proposal]:
    first = proposals.recommended
    if first is None:
        return []
    variants = sorted(proposals.fitting, key=lambda other: _rank_variant(other, first))
    distinct: dict[tuple[str, bool], Proposal] = {}
    for proposal in (first, *proposals.best_by_platform, *variants):
        distinct.setdefault((proposal.platform, uses_spot(proposal.design)), proposal)
    selected = list(distinct.values())[:MAX_DESIGNS]
    platforms = [proposal.platform for proposal in selected]
    selected.sort(key=lambda proposal: platforms.index(proposal.platform))
    return [*selected, proposals.lean] if proposals.lean else selected


def _exceeds_budget(proposal: Proposal) -> bool:
    return Candidate("", proposal.evaluation).exceeds_budget


def _rank_variant(variant: Proposal, first: Proposal) -> tuple[bool, bool]:
    """Prefer the other use of Spot, on the same type of control plane."""
    return (
        uses_spot(variant.design) == uses_spot(first.design),
        variant.design.control_plane.managed != first.design.control_plane.managed,
    )


def _select_compromises(proposals: Proposals) -> list[ListedDesign]:
    """List the closest design, the offers that fit, and then the other platforms that have room."""
    listed = [ListedDesign(c.proposal, c.wishes, c.offer) for c in proposals.compromises]
    platforms = {listed[0].proposal.platform}
    # In production, a budget never leaves EKS, so another platform can undercut the closest.
    lowest_usd = proposals.closest.evaluation.bill.total if proposals.closest else 0
    others = []
    for proposal in sorted(proposals.best_by_platform, key=lambda p: p.evaluation.bill.total):
        if proposal.platform not in platforms and proposal.evaluation.bill.total >= lowest_usd:
            platforms.add(proposal.platform)
            others.append(ListedDesign(proposal))
    # A choice of control plane matters more than one of node platform.
    is_eks = listed[0].proposal.design.control_plane.managed
    others.sort(key=lambda other: other.proposal.design.control_plane.managed == is_eks)
    return listed + others[: max(1, MAX_DESIGNS - len(listed))]
