"""Proposes designs for a workload and its requirements, and recommends one of them."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import cached_property, partial
from typing import Final

from advisor.catalog import Catalog
from advisor.decisions.patches.region_changes import describe_zone_limit
from advisor.decisions.wording.eviction_wording import (
    describe_spot_interruption,
    describe_spot_selection,
    explain_eviction_settings,
)
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.vocabulary import NodeAutoscaler, ScenarioId
from advisor.plan.addresses.address_plan import plan_addresses
from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.plan.kubernetes_version import describe_expired_version
from advisor.plan.pods.workloads import get_default_pod_requests
from advisor.recommend.answers.estimates import find_closest_workload_profile
from advisor.recommend.answers.given import TOOL, Holder
from advisor.recommend.concessions import NO_SPARE_NODES
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits.edit import edit
from advisor.recommend.layouts import uses_spot
from advisor.recommend.needs import (
    DesignRequirements,
    PodRequests,
    convert_to_given,
    reject_contradictions,
)
from advisor.recommend.proposals.alternatives import Alternatives
from advisor.recommend.proposals.budget_offers import (
    SAVINGS_PLAN,
    Offer,
    Wish,
    find_size_offer,
    iter_offers_for_same_pods,
    pays_on_demand,
)
from advisor.recommend.proposals.confirmation import ADDED_NODES_NOTE, confirm_scheduling
from advisor.recommend.proposals.pod_sizes import PodSizeTotal, price_pod_sizes
from advisor.recommend.proposals.titles import LEAN, Proposal, assign_titles
from advisor.recommend.ranking.ordering import Candidate
from advisor.recommend.ranking.platform_names import (
    AUTO_MODE,
    label_platform,
    name_proposal_platform,
)
from advisor.recommend.ranking.price_gap import explain_price_gap
from advisor.recommend.stages.control_plane import needs_redundant_control_plane
from advisor.recommend.stages.subnets import summarize_addresses
from advisor.rules import Severity
from advisor.sizing.unschedulable import UnschedulableWorkloadError
from advisor.text import format_whole_dollars, join_sentences, join_words, lower_first_word

__all__ = [
    "Compromise",
    "DesignRequirements",
    "Proposal",
    "Proposals",
    "propose",
]

_NAMES_OF_GOALS: Final[dict[str, str]] = {
    "availability-target": Wish.AVAILABILITY.value,
    "network-access": Wish.NETWORK.value,
    "spot": Wish.ON_DEMAND.value,
    **dict.fromkeys(ScenarioId, Wish.SCENARIOS.value),
    ScenarioId.ZONE: Wish.ZONE.value,
}
"""The names under which JSON reports a goal that is given up."""
_NEVER_STATED: Final = (
    Wish.X86,
    Wish.SIZE,
    Wish.COMMITMENT,
    Wish.LEAN,
    Wish.THIRD_ZONE,
    Wish.EKS,
    Wish.INTERRUPTIONS,
    Wish.PRODUCTION,
)
_NOTABLY_CHEAPER: Final = Decimal("0.99")
_SELF_MANAGED_MAY_PAY_FROM_VCPUS: Final = 40
_ENGINE_PLATFORMS: Final = {
    "cluster-autoscaler": "EKS with node groups",
    "karpenter": "EKS with Karpenter",
    "auto-mode": AUTO_MODE,
}


@dataclass(frozen=True, slots=True)
class Compromise:
    """The closest design after relaxing one or two constraints."""

    wishes: tuple[str, ...]
    proposal: Proposal
    cause: str = ""
    """Why the closest design misses the first of them; empty for one with other requirements."""
    offer: Offer | None = None
    """For one with other requirements: what changes."""

    @property
    def wish(self) -> str:
        """The relaxed constraints as text."""
        return " and ".join(self.wishes)


@dataclass(frozen=True)
class Proposals:
    """The designs that meet all goals or, if none does, the compromises, closest first."""

    fitting: tuple[Proposal, ...]
    compromises: tuple[Compromise, ...]
    profile: str
    """The workload profile that supplied traffic, log volume and similar values."""
    per_pod: tuple[float, float]
    """The default vCPUs and GiB per pod."""
    exact: bool
    """Always False: node groups come from a heuristic, so cheaper ones may exist."""
    addresses: float | None = None
    """The lowest ratio of free to needed IP addresses, at maximum size with one AZ down."""
    notes: tuple[str, ...] = ()
    """Whether the data is too old, what the region changed, and which platforms were skipped."""
    list_platforms: Callable[[], tuple[Proposal, ...]] = field(
        default=tuple, repr=False, compare=False
    )
    max_pod: PodRequests | None = None
    """The largest pod that fits on a node of every proposal."""
    graviton_saving_usd: Decimal | None = None
    """What the recommended proposal would save per month on arm64, if that was not chosen."""
    list_best_by_platform: Callable[[], tuple[Proposal, ...]] = field(
        default=tuple, repr=False, compare=False
    )
    reasons: tuple[str, ...] = ()
    """The ``reason`` of the recommended design, topic by topic."""
    trade_offs: tuple[str, ...] = ()
    """What the recommended design gives up for the budget, or why it is not the cheapest."""
    lean: Proposal | None = None
    """For a small production workload: a design that gives up goals which were only assumed."""
    list_pod_size_totals: Callable[[], tuple[PodSizeTotal, ...]] = field(
        default=tuple, repr=False, compare=False
    )
    development_usd: Decimal | None = None
    """The lowest price of a development cluster, if one was tried and misses the budget too."""

    @property
    def trade_off(self) -> str:
        """The ``trade_offs`` as one paragraph."""
        return join_sentences(*self.trade_offs)

    @property
    def confirmed(self) -> Proposals:
        """The same proposals. An export warns if an alternative lacks a node."""
        return self

    @cached_property
    def by_platform(self) -> tuple[Proposal, ...]:
        """The cheapest design of each platform, whatever the budget. Derived on first use."""
        return self.list_platforms()

    @cached_property
    def best_by_platform(self) -> tuple[Proposal, ...]:
        """The design to choose on each platform, whatever the budget. Derived on first use."""
        return self.list_best_by_platform()

    @cached_property
    def pod_size_totals(self) -> tuple[PodSizeTotal, ...]:
        """The first design's total for other pod sizes than the guess. Derived on first use."""
        return self.list_pod_size_totals()

    @property
    def recommended(self) -> Proposal | None:
        """The one of ``fitting`` to choose, whose ``reason`` says why; None if none fits."""
        return next((each for each in self.fitting if each.reason), None)

    @property
    def closest(self) -> Proposal | None:
        """If only the budget is missed: the cheapest design that meets all other requirements."""
        return next((c.proposal for c in self.compromises if c.wishes == (Wish.BUDGET,)), None)

    @property
    def first(self) -> Proposal:
        """The recommended design or, if none fits, the one that comes closest."""
        return self.recommended or self.compromises[0].proposal

    @property
    def affordable_pods(self) -> int | None:
        """If the budget is missed: the most pods that it is enough for. None if not known."""
        sizes = (c.proposal for c in self.compromises if c.wishes == (Wish.SIZE,))
        return next((each.design.workload.pods for each in sizes), None)

    @property
    def contradiction(self) -> tuple[str, ...]:
        """The constraints that conflict with each other. Relaxing any one resolves the conflict."""
        alone = [each.wishes[0] for each in self.compromises if len(each.wishes) == 1]
        if Wish.SPARE_CAPACITY in alone:  # every goal can be met within the budget
            return ()
        stated = tuple(wish for wish in alone if wish not in _NEVER_STATED)
        return stated if len(stated) > 1 else ()


def propose(
    wishes: DesignRequirements,
    context: DerivationContext,
    *,
    compare_graviton: bool = True,
    progress: Callable[[int, int], None] = lambda *_: None,
    show_first: Callable[[Proposals], object] | None = None,
    stop_if_cancelled: Callable[[], object] = lambda: None,
) -> Proposals:
    """Return designs that fit the workload, survive the required scenarios and have no errors.

    ``compare_graviton`` derives one more design. ``show_first`` gets the recommended or closest
    design alone, before any other is derived. For a missed budget, it is called again with the
    size that fits.

    Raises:
        UnschedulableWorkloadError: No platform can run one of the workloads.
        AdvisorError: Two goals contradict each other, or the Region has no prices.
    """
    reject_contradictions(wishes)
    catalog = context.catalog
    _require_instance_prices(wishes.region, catalog)
    progress(0, 2)
    given = convert_to_given(wishes, catalog)
    alternatives = Alternatives(given, context, stop_if_cancelled=stop_if_cancelled)
    best = alternatives.recommended
    _require_every_price(best)
    alone = _propose_alone(wishes, best, catalog) if show_first else None
    if show_first and alone:
        show_first(alone)
    progress(1, 2)
    stop_if_cancelled()
    size_offer = find_size_offer(best, context)
    smaller = (_build_compromise(size_offer, catalog),) if size_offer else ()
    if show_first and alone and smaller:
        show_first(replace(alone, compromises=(*alone.compromises, *smaller)))
    fitting = _select_proposals(alternatives, catalog)
    compromises = () if fitting else (*_iter_compromises(alternatives, context), *smaller)
    has_graviton_saving = fitting and compare_graviton
    proposals = _assemble_proposals(wishes, best, fitting, compromises, catalog)
    notes = proposals.notes
    if fitting:
        notes += tuple(_describe_skipped_platforms(alternatives))
    return replace(
        proposals,
        notes=notes,
        list_best_by_platform=partial(_list_best_by_platform, alternatives, fitting),
        list_platforms=partial(_list_cheapest_by_platform, alternatives),
        list_pod_size_totals=partial(price_pod_sizes, alternatives, catalog),
        graviton_saving_usd=_compute_graviton_saving(alternatives) if has_graviton_saving else None,
        trade_offs=(*proposals.trade_offs, *filter(None, [_offer_savings_plan(best, context)])),
        lean=_propose_lean(alternatives, catalog) if fitting else None,
    )


def offer_development(
    found: Proposals, development: DesignRequirements, context: DerivationContext
) -> Proposals:
    """Add the design for ``development`` if it fits the missed budget, or else its price."""
    catalog = context.catalog
    try:
        best = Alternatives(convert_to_given(development, catalog), context).recommended
    except UnschedulableWorkloadError:
        return found
    if _explain_rejection(best) or best.total >= found.first.evaluation.bill.total:
        return found
    if best.exceeds_budget:
        return replace(found, development_usd=best.total)
    explanation = "It lacks the redundancy and the protections of a production cluster."
    offer = Offer(Wish.PRODUCTION, "As a development cluster", explanation, best)
    return replace(found, compromises=(*found.compromises, _build_compromise(offer, catalog)))


def _propose_alone(wishes: DesignRequirements, best: Derivation, catalog: Catalog) -> Proposals:
    winner = _measure(best)
    if not winner.meets_goals:
        return _assemble_proposals(wishes, best, (), (_build_closest(winner, catalog),), catalog)
    proposal = replace(
        _build_proposal(winner, catalog), reason=join_sentences(*_list_reasons(best))
    )
    return _assemble_proposals(wishes, best, (proposal,), (), catalog)


def _assemble_proposals(
    wishes: DesignRequirements,
    best: Derivation,
    fitting: tuple[Proposal, ...],
    compromises: tuple[Compromise, ...],
    catalog: Catalog,
) -> Proposals:
    """Return the given designs with all that needs no further derivation."""
    rooms = [plan.spare_ratio for p in fitting if (plan := plan_addresses(p.design, catalog))]
    notes = (
        describe_expired_version(best.design, catalog, best.evaluation.today),
        describe_zone_limit(wishes.region),
        ADDED_NODES_NOTE if best.design.origin.needs_all_orders else "",
        *summarize_addresses(best.design, catalog),
    )
    return Proposals(
        fitting=fitting,
        compromises=compromises,
        profile=find_closest_workload_profile(wishes.pods, catalog),
        per_pod=get_default_pod_requests(catalog),
        exact=False,
        addresses=min(rooms, default=None),
        notes=tuple(filter(None, notes)),
        max_pod=_find_max_pod(fitting, catalog),
        reasons=_list_reasons(best) if fitting else (),
        trade_offs=_list_trade_offs(best, fitting),
    )


def _require_instance_prices(region: str, catalog: Catalog) -> None:
    if not catalog.book(region).priced_instance_types():
        raise AdvisorError(
            f"Cannot propose designs: no EC2 prices are available for {region}.",
            hint=f"Run `k8s-advisor prices refresh --region {region}`, or choose another Region.",
        )


def _require_every_price(derivation: Derivation) -> None:
    for line in derivation.evaluation.bill.unpriced:
        raise AdvisorError(
            f"Cannot compare designs in {derivation.design.placement.region}: {line.reason}.",
            hint=f"Load the missing prices from AWS: {line.command}",
        )


def _measure(derivation: Derivation) -> Candidate:
    name = label_platform(derivation.design)
    return Candidate(name, derivation.evaluation)


def _select_proposals(alternatives: Alternatives, catalog: Catalog) -> tuple[Proposal, ...]:
    """Return the designs that meet the goals and have a title, cheapest first."""
    best = alternatives.recommended
    winner = _measure(best)
    if not winner.meets_goals:
        return ()
    others = [*alternatives.node_platforms.values(), *alternatives.spot_variants]
    if _may_be_cheaper_without_eks(best.design) and (own := alternatives.self_managed):
        others += filter(None, (own, alternatives.derive_with_spot(own.design)))
    priced = [_measure(other) for other in others if not other.evaluation.bill.unpriced]
    fitting = [other for other in priced if other.meets_goals]
    runner_up = _find_runner_up(winner, fitting)
    proposals = []
    for candidate, titles in assign_titles([winner, *fitting], winner, runner_up).items():
        is_full = candidate is winner
        proposal = _build_proposal(candidate, catalog, titles, is_full=is_full)
        reason = join_sentences(*_list_reasons(best)) if candidate is winner else ""
        proposals.append(replace(proposal, reason=reason))
    return tuple(proposals)


def _propose_lean(alternatives: Alternatives, catalog: Catalog) -> Proposal | None:
    lean = alternatives.lean
    if lean is None or lean.exceeds_budget or _explain_rejection(lean):
        return None
    return _build_proposal(_measure(lean), catalog, (LEAN,), is_full=False)


def _may_be_cheaper_without_eks(design: Design) -> bool:
    """Three control plane nodes cost more than EKS, until its charges per vCPU and pod add up."""
    is_large = design.workload.cpu_requests_vcpus >= _SELF_MANAGED_MAY_PAY_FROM_VCPUS
    return is_large or not needs_redundant_control_plane(design)


def _find_runner_up(winner: Candidate, others: Sequence[Candidate]) -> Candidate | None:
    """Return the other way to operate the nodes yourself, or else any other design."""
    design = winner.evaluation.design

    def rank(candidate: Candidate) -> tuple[bool, ...]:
        other = candidate.evaluation.design
        return (
            other.control_plane.managed != design.control_plane.managed,
            other.autoscaling.engine in (design.autoscaling.engine, NodeAutoscaler.AUTO_MODE),
            uses_spot(other) != uses_spot(design),
        )

    return min(others, key=rank, default=None)


def _list_reasons(derivation: Derivation) -> tuple[str, ...]:
    """Return what the budget gave up, the need that rules out EKS, and what decided the nodes."""
    design, choices = derivation.design, derivation.choices
    reasons = _explain_concessions(derivation)
    if design.goals.needs_control_plane_access:
        reasons.append(choices["control-plane"].full_reason)
    ideal = derivation.without_budget.design
    if design.autoscaling.engine is ideal.autoscaling.engine or not derivation.concessions:
        reasons += (choices["autoscaler"].reason, choices["autoscaler"].detail)
    else:
        reasons.append(explain_eviction_settings(design))
    return tuple(filter(None, reasons))


def _explain_concessions(best: Derivation) -> list[str]:
    if not best.concessions:
        return []
    aim = "To get closer to the budget" if best.exceeds_budget else "To fit the budget"
    sentences = [f"{aim}, this design {join_words(best.concessions)}."]
    if NO_SPARE_NODES in best.design.origin.conceded:
        outage = best.evaluation.scenarios[ScenarioId.ZONE]
        sentences.append(f"In an AZ outage, {outage.cause}.")
    known = Candidate("", best.without_budget).problems
    for rule, finding in best.candidate.problems.items():
        if rule not in known:
            sentences.append(f'It then has the warning {rule}, "{finding.title}".')
    return sentences


def _offer_savings_plan(best: Derivation, context: DerivationContext) -> str:
    """Price the recommendation for a commitment, if that needs fewer concessions."""
    ideal = best.without_budget.design
    if not best.concessions or best.exceeds_budget or not pays_on_demand(ideal):
        return ""
    # With one concession, only a design without any is better, so nothing needs fitting.
    release = [Holder.BUDGET] if best.concessions[1:] else []
    covered = edit(ideal, [SAVINGS_PLAN], context, release=release).require_derivation()
    is_better = set(covered.concessions) < set(best.concessions) and not covered.exceeds_budget
    if not is_better or covered.evaluation.bill.unpriced:
        return ""
    design = "the design without concessions"
    if covered.concessions:
        design = f"a design that only {join_words(covered.concessions)}"
    return (
        f"With a one-year Compute Savings Plan, {design} costs "
        f"{format_whole_dollars(covered.total)}/month, and also fits."
    )


def _list_trade_offs(best: Derivation, fitting: Sequence[Proposal]) -> tuple[str, ...]:
    """Say what the design trades, and what an interruption costs if any design uses Spot."""
    has_spot = uses_spot(best.design) or any(uses_spot(each.design) for each in fitting)
    cost = describe_spot_interruption(best.design) if has_spot else ""
    if cost and best.concessions and not uses_spot(best.design):
        cost = f"The budget takes no Spot nodes. {cost}"
    selection = describe_spot_selection(best.design.workload)
    gap = explain_price_gap(best.evaluation, (each.evaluation for each in fitting))
    lead = [] if fitting else _explain_concessions(best)  # otherwise the reasons have them
    return tuple(filter(None, (gap, *lead, _describe_savings(best, fitting), selection, cost)))


def _describe_savings(best: Derivation, fitting: Sequence[Proposal]) -> str:
    """Say what the design does for its budget, or else why it uses Spot or does not."""
    if best.concessions:
        ideal = format_whole_dollars(best.without_budget.bill.total)
        platform = label_platform(best.without_budget.design)
        return f"Without a budget, the recommendation is {platform} for {ideal}/month."
    if uses_spot(best.design):
        if best.design.goals.environment == "production":
            return ""  # its pods select Spot
        return "Outside production, the lower price of Spot is worth the interruptions."
    if fitting and uses_spot(fitting[0].design):
        return "On-Demand nodes avoid Spot interruptions."
    return ""


def _build_proposal(
    candidate: Candidate, catalog: Catalog, titles: tuple[str, ...] = (), *, is_full: bool = True
) -> Proposal:
    design = candidate.evaluation.design
    scheduling = confirm_scheduling(design, catalog, is_full=is_full)
    return Proposal(titles, name_proposal_platform(design), candidate.evaluation, scheduling)


def _list_platforms(alternatives: Alternatives) -> list[Derivation]:
    """Return the design of each platform that meets every goal apart from the budget."""
    derivations = (
        alternatives.recommended,
        *alternatives.node_platforms.values(),
        alternatives.self_managed,
        alternatives.managed,
    )
    return [each for each in derivations if each is not None and not _explain_rejection(each)]


def _list_best_by_platform(
    alternatives: Alternatives, titled: Sequence[Proposal]
) -> tuple[Proposal, ...]:
    proposals = []
    for derivation in _list_platforms(alternatives):
        evaluation = derivation.evaluation
        untitled = Proposal((), name_proposal_platform(derivation.design), evaluation)
        proposals.append(next((p for p in titled if p.evaluation is evaluation), untitled))
    return tuple(proposals)


def _list_cheapest_by_platform(alternatives: Alternatives) -> tuple[Proposal, ...]:
    proposals = []
    for derivation in _list_platforms(alternatives):
        with_spot = alternatives.derive_with_spot(derivation.design)
        platform = name_proposal_platform(derivation.design)
        variants = (derivation, with_spot, *alternatives.spot_variants)
        evaluations = [
            each.evaluation
            for each in variants
            if each and name_proposal_platform(each.design) == platform
            if not _explain_rejection(each)
        ]
        proposals.append(Proposal((), platform, min(evaluations, key=lambda e: e.bill.total)))
    return tuple(sorted(proposals, key=lambda proposal: proposal.evaluation.bill.total))


def _describe_skipped_platforms(alternatives: Alternatives) -> Iterator[str]:
    for derivation in alternatives.node_platforms.values():
        if reason := _explain_rejection(derivation):
            yield f"Skipped {label_platform(derivation.design)}: {reason}."
    is_eks = alternatives.recommended.design.control_plane.managed
    by_reason: dict[str, list[str]] = {}
    for engine, error in alternatives.unschedulable.items():
        platform = _ENGINE_PLATFORMS[engine] if is_eks else "Karpenter"
        by_reason.setdefault(error.reason, []).append(platform)
    for reason, platforms in by_reason.items():
        yield f"Skipped {' and '.join(platforms)}, which cannot run {reason}."


def _explain_rejection(derivation: Derivation) -> str:
    """Return why a design is not offered, as a clause; empty if it is."""
    candidate = _measure(derivation)
    if unpriced := candidate.evaluation.bill.unpriced:
        return unpriced[0].reason
    for finding in candidate.problems.values():
        if finding.severity is Severity.ERROR:
            return f"{finding.rule} {finding.title}"
    for goal in candidate.missed_goals:
        return f'"{goal.title}" is missed, because {lower_first_word(goal.detail)}'
    return ""


def _find_max_pod(proposals: Sequence[Proposal], catalog: Catalog) -> PodRequests | None:
    largest = [
        max((pool.node.available for pool in capacity.pools), key=lambda node: node.memory_gib)
        for each in proposals
        if (capacity := compute_cluster_capacity(each.design, catalog))
    ]
    if not largest:
        return None
    return PodRequests(
        float(min(node.vcpus for node in largest)), float(min(node.memory_gib for node in largest))
    )


def _compute_graviton_saving(alternatives: Alternatives) -> Decimal | None:
    """Return how much less the design costs with Graviton nodes; None if no less."""
    best = alternatives.recommended
    if best.design.goals.allow_graviton:
        return None
    on_arm = alternatives.derive({"goals.allow_graviton": True})
    if on_arm is None or on_arm.evaluation.bill.unpriced:
        return None
    total, arm_total = best.evaluation.bill.total, on_arm.evaluation.bill.total
    return total - arm_total if arm_total <= total * _NOTABLY_CHEAPER else None


def _build_closest(closest: Candidate, catalog: Catalog) -> Compromise:
    causes = {_NAMES_OF_GOALS.get(g.id, g.title): g.detail for g in closest.missed_goals}
    causes |= {Wish.BUDGET.value: ""} if closest.exceeds_budget else {}
    errors = [f for f in closest.problems.values() if f.severity is Severity.ERROR]
    causes = causes or {"a design without errors": f"{errors[0].rule} {errors[0].title}"}
    return Compromise(tuple(causes), _build_proposal(closest, catalog), next(iter(causes.values())))


def _iter_compromises(
    alternatives: Alternatives, context: DerivationContext
) -> Iterator[Compromise]:
    """Yield the closest design, and then those that fit with one of the other answers changed."""
    best, catalog = alternatives.recommended, context.catalog
    closest = _measure(best)
    first = _build_closest(closest, catalog)
    yield first
    if not closest.exceeds_budget and TOOL not in alternatives.given.fields:
        return  # only the price and the tool set one goal against another
    for offer in iter_offers_for_same_pods(best, context):
        if (offer.wish,) != first.wishes:
            yield _build_compromise(offer, catalog)


def _build_compromise(offer: Offer, catalog: Catalog) -> Compromise:
    proposal = _build_proposal(_measure(offer.derivation), catalog, is_full=False)
    return Compromise((offer.wish.value,), proposal, offer=offer)
