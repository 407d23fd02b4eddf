"""Lists the changes of the answers that would bring a design within its budget."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from decimal import Decimal
from enum import StrEnum
from typing import Final, NamedTuple

from advisor.decisions.offers import Provisioner, sketch_switched_design
from advisor.decisions.questions.zone_count import choose_zones
from advisor.decisions.wording.eviction_wording import describe_spot_interruption
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.changes import Changes
from advisor.model.derived_fields import (
    SPOT_SHARE,
    has_derived_architecture,
    list_given_fields,
    update_origin,
)
from advisor.model.design import Design
from advisor.model.queries.workload_kinds import has_databases
from advisor.model.queries.zone_goals import CAPACITY_FIELD, has_zone_outage_goal
from advisor.model.sections.shapes import has_only_totals
from advisor.model.vocabulary import Environment, Purchase, Tool, ZoneLossCapacity
from advisor.plan.capacity.required_sizes import must_keep_spare_nodes
from advisor.plan.nodes.zone_capacity import get_zone_loss_capacity
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.recommend.answers.estimates import CPU_REQUESTS, MEMORY_REQUESTS
from advisor.recommend.answers.given import (
    AUTOSCALER,
    COMMITMENT,
    MANAGED,
    TOOL,
    Given,
    Holder,
    read_given,
)
from advisor.recommend.answers.provisioners import CONTROL_PLANE_FIELDS, loses_answer
from advisor.recommend.concessions import MOST_SPOT, SOME_SPOT, tolerates_spot
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits.edit import edit
from advisor.recommend.needs import is_raised_target
from advisor.recommend.proposals.lean import list_lean_answers
from advisor.text import pluralize

SAVINGS_PLAN: Final = {COMMITMENT: Purchase.COMPUTE_SAVINGS_PLAN_1Y.value}
_PODS: Final = "workload.pods"
_ZONES: Final = "placement.zones"
_MOST_FURTHER_SHARE: Final = Decimal("0.1")
_MOST_FURTHER_USD: Final = 100
"""About the most that fitting again saves after a change which allows no further Spot nodes."""


class Wish(StrEnum):
    """What a compromise gives up. The values are part of the JSON output."""

    BUDGET = "the budget"
    SPARE_CAPACITY = "the spare capacity"
    ON_DEMAND = "On-Demand nodes only"
    INTERRUPTIONS = "protection from Spot interruptions"
    COMMITMENT = "paying without a commitment"
    LEAN = "the production defaults"
    THIRD_ZONE = "the third AZ"
    EKS = "EKS"
    X86 = "x86 nodes"
    AVAILABILITY = "the availability"
    ZONE = "surviving the loss of a zone"
    SCENARIOS = "the required scenarios"
    TOOL = "the tool"
    NETWORK = "the network access"
    SIZE = "the size"
    PRODUCTION = "the production environment"


_PRICED_FIRST: Final = (Wish.COMMITMENT, Wish.X86, Wish.ZONE, Wish.THIRD_ZONE, Wish.LEAN, Wish.EKS)
"""These leave the concessions about as they are, so one derivation shows that they fall short."""


class Offer(NamedTuple):
    """A design that meets every requirement but one."""

    wish: Wish
    title: str
    """What changes, as in "Less spare capacity"."""
    explanation: str
    derivation: Derivation


class _Relaxation(NamedTuple):
    wish: Wish
    title: str
    explanation: str
    answers: Changes
    release: tuple[str, ...] = ()


def list_offers_for_design(design: Design, context: DerivationContext) -> list[Offer]:
    """Return the offers for a design that is being edited; none unless it was derived."""
    if not has_derived_architecture(design):
        return []
    try:
        fitted = edit(design, (), context, release=[Holder.BUDGET])
    except AdvisorError:
        return []
    closest = fitted.require_derivation()
    if closest.exceeds_budget:
        return list(iter_offers(closest, context))
    return [Offer(Wish.BUDGET, "Fit the budget again", " ".join(fitted.notes), closest)]


def iter_offers(closest: Derivation, context: DerivationContext) -> Iterator[Offer]:
    """Yield the offers that fit: cheaper capacity, then each goal, then a smaller workload."""
    yield from iter_offers_for_same_pods(closest, context)
    if smaller := find_size_offer(closest, context):
        yield smaller


def iter_offers_for_same_pods(closest: Derivation, context: DerivationContext) -> Iterator[Offer]:
    """Yield the offers that fit with cheaper capacity, or without one goal."""
    design = closest.design
    given = read_given(design, list_given_fields(design))
    relaxations = list(_iter_goal_relaxations(given, design))
    if closest.exceeds_budget:
        relaxations[:0] = _iter_capacity_relaxations(given, design)
        relaxations += _iter_other_designs(given, closest.without_budget.design)
    totals: dict[Wish, Decimal] = {}
    for wish, title, explanation, answers, release in relaxations:
        if wish in totals or (wish in _PRICED_FIRST and _is_out_of_reach(design, answers, context)):
            continue
        derivation = _fit(design, answers, context, release)
        if derivation is None:
            continue
        total = derivation.total
        if wish is Wish.ZONE and total >= totals.get(Wish.SPARE_CAPACITY, total + 1):
            continue  # giving up the goal would save nothing more
        totals[wish] = total
        yield Offer(wish, title, explanation, derivation)


def find_size_offer(closest: Derivation, context: DerivationContext) -> Offer | None:
    """Return the offer with the most pods that a missed budget is enough for, if there is one."""
    workload = closest.design.workload
    can_shrink = closest.exceeds_budget and has_only_totals(workload.shapes)
    smaller = _find_fitting_size(closest.design, context) if can_shrink else None
    if smaller is None:
        return None
    pods, vcpus = smaller.design.workload.pods, smaller.design.workload.cpu_requests_vcpus
    title = f"{pods:,} {pluralize('pod', pods)} instead of {workload.pods:,}"
    explanation = f"The budget is enough for pods that request {vcpus:,g} vCPUs in total."
    return Offer(Wish.SIZE, title, explanation, smaller)


def _iter_capacity_relaxations(given: Given, design: Design) -> Iterator[_Relaxation]:
    if must_keep_spare_nodes(design):
        if get_zone_loss_capacity(design) is ZoneLossCapacity.PEAK:
            yield _Relaxation(
                Wish.SPARE_CAPACITY,
                "Less spare capacity",
                "After an AZ outage, the nodes hold the normal load. A peak needs new nodes.",
                {CAPACITY_FIELD: ZoneLossCapacity.NORMAL.value},
            )
        yield _Relaxation(
            Wish.SPARE_CAPACITY,
            "No spare capacity",
            "The cluster still survives an AZ outage, but some pods wait for new nodes.",
            {CAPACITY_FIELD: ZoneLossCapacity.WAIT.value},
        )
    if not design.goals.allow_spot or SPOT_SHARE in given.fields:
        yield _Relaxation(
            Wish.ON_DEMAND,
            "Spot Instances",
            describe_spot_interruption(design)
            or "Stateless pods run on Spot nodes, which EC2 can reclaim at 2 minutes' notice.",
            {"goals.allow_spot": True},
            (SPOT_SHARE,),
        )
    if pays_on_demand(design):
        yield _Relaxation(
            Wish.COMMITMENT,
            "Compute Savings Plan",
            "You pay for the On-Demand nodes for one year, whether or not they run.",
            SAVINGS_PLAN,
        )
    if not design.goals.allow_graviton:
        yield _Relaxation(
            Wish.X86,
            "Graviton nodes",
            "Every container image must support arm64.",
            {"goals.allow_graviton": True},
        )


def _iter_goal_relaxations(given: Given, design: Design) -> Iterator[_Relaxation]:
    goals = design.goals
    if is_raised_target(goals.availability_percent, goals.environment):
        yield _Relaxation(
            Wish.AVAILABILITY,
            "Without the availability target",
            f"This design meets every requirement but the {goals.availability_percent:g}% target.",
            {"goals.availability_percent": 90.0},
        )
    if goals.survive_zone_loss:
        yield _Relaxation(
            Wish.ZONE,
            "Without AZ failure tolerance",
            "An AZ outage can take the workloads down.",
            {"goals.survive_zone_loss": False},
            (CAPACITY_FIELD,),
        )
    if goals.required_scenarios:
        yield _Relaxation(
            Wish.SCENARIOS,
            "Without the required scenarios",
            "This design meets every requirement except the further failure scenarios.",
            {},
            ("goals.required_scenarios",),
        )
    if TOOL in given.fields:
        yield _Relaxation(
            Wish.TOOL,
            "Without the tool choice",
            "This design meets every requirement with another provisioning tool.",
            {},
            (TOOL,),
        )


def _iter_other_designs(given: Given, ideal: Design) -> Iterator[_Relaxation]:
    """Yield what is the user's decision, so that no budget makes it."""
    if _keeps_third_zone_for_databases(given, ideal):
        explanation = "In 2 AZs, a replicated database can lose its quorum when one fails."
        zones = {_ZONES: choose_zones(ideal, 2)}
        yield _Relaxation(Wish.THIRD_ZONE, "2 AZs, at the risk of quorum", explanation, zones)
    if lean := list_lean_answers(ideal, given):
        explanation = "An AZ outage can take the workloads down, and less is monitored."
        yield _Relaxation(Wish.LEAN, "Lean production", explanation, lean)
    is_open = given.values.keys().isdisjoint((*CONTROL_PLANE_FIELDS, AUTOSCALER))
    is_development = ideal.goals.environment is Environment.DEVELOPMENT
    on_kops = sketch_switched_design(ideal, Provisioner(Tool.KOPS, managed=False))
    if is_open and not is_development and not loses_answer(given.values, ideal, on_kops):
        explanation = "You operate, upgrade and back up the control plane and etcd yourself."
        yield _Relaxation(Wish.EKS, "Self-managed control plane", explanation, {MANAGED: False})
    if ideal.goals.allow_spot and not (tolerates_spot(ideal) or given.holds_groups):
        for share in (SOME_SPOT, MOST_SPOT):
            yield _Relaxation(
                Wish.INTERRUPTIONS,
                "Spot despite interruptions",
                describe_spot_interruption(ideal),
                {SPOT_SHARE: share},
            )


def _keeps_third_zone_for_databases(given: Given, design: Design) -> bool:
    is_open = design.control_plane.managed and _ZONES not in given.values
    needs_quorum = has_databases(design.workload) and has_zone_outage_goal(design)
    return is_open and needs_quorum


def pays_on_demand(design: Design) -> bool:
    """Return whether the nodes run all week without a commitment, so that one would save."""
    is_uncovered = all(pool.purchase is Purchase.ON_DEMAND for pool in design.nodes.pools)
    return is_uncovered and design.workload.hours_per_week == HOURS_PER_WEEK


def _try_edit(
    design: Design, answers: Changes, context: DerivationContext, *release: str | Holder
) -> Derivation | None:
    try:
        return edit(design, [answers], context, release=release).derivation
    except AdvisorError:  # as when fewer pods request less than the largest one does
        return None


def _is_out_of_reach(design: Design, answers: Changes, context: DerivationContext) -> bool:
    result, budget = _try_edit(design, answers, context), design.goals.monthly_budget_usd
    if result is None or budget is None:
        return False
    return result.total * (1 - _MOST_FURTHER_SHARE) - _MOST_FURTHER_USD > budget


def _fit(
    design: Design, answers: Changes, context: DerivationContext, release: Collection[str] = ()
) -> Derivation | None:
    """Return the design that a new start with ``answers`` gives, if it meets every goal."""
    result = _try_edit(design, answers, context, Holder.BUDGET, *release)
    is_met = result and result.candidate.meets_goals and not result.evaluation.bill.unpriced
    return result if is_met else None


def _find_fitting_size(design: Design, context: DerivationContext) -> Derivation | None:
    """Return the design for the most pods of the same size that the budget is enough for."""
    best, pods, conceded = None, 0, design.origin.conceded
    # The search keeps the concessions, and starts again if others take a further pod.
    while True:
        pods = _bisect_pods(update_origin(design, conceded=conceded), pods, context)
        if pods + 1 >= design.workload.pods:
            break
        larger = _fit(design, _scale_pods(design, pods + 1), context)
        if larger is None:
            break
        best, pods, conceded = larger, pods + 1, larger.design.origin.conceded
    while pods > (best.design.workload.pods if best else 0):
        if fitted := _fit(design, _scale_pods(design, pods), context):
            return fitted
        pods = pods * 9 // 10  # at this size, the list skips one of those concessions
    return best


def _bisect_pods(design: Design, fitting: int, context: DerivationContext) -> int:
    too_many = design.workload.pods
    while too_many - fitting > 1:
        middle = (fitting + too_many) // 2
        result = _try_edit(design, _scale_pods(design, middle), context)
        if result is not None and not result.exceeds_budget:
            fitting = middle
        else:
            too_many = middle
    return fitting


def _scale_pods(design: Design, pods: int) -> Changes:
    """Requests that the user gave shrink in proportion. Estimated ones follow by themselves."""
    share = pods / design.workload.pods
    requests: Changes = {
        path: round(paths.get(design, path) * share, 3)
        for path in (CPU_REQUESTS, MEMORY_REQUESTS)
        if path in design.origin.given
    }
    return {_PODS: pods, **requests}
