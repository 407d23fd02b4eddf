"""Lists the changes of the answers that would bring a design within its budget."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from enum import StrEnum
from typing import NamedTuple

from advisor.decisions.eviction_wording import describe_spot_interruption
from advisor.errors import AdvisorError
from advisor.model.derived_fields import SPOT_SHARE, list_given_fields
from advisor.model.design import Design
from advisor.model.shapes import has_only_totals
from advisor.model.vocabulary import ZoneLossCapacity
from advisor.model.zone_goals import CAPACITY_FIELD
from advisor.plan.required_sizes import must_keep_spare_nodes
from advisor.plan.zone_capacity import get_zone_loss_capacity
from advisor.recommend.concessions import Concessions
from advisor.recommend.context import DerivationContext
from advisor.recommend.derive import Derivation, derive_design, derive_with_concessions
from advisor.recommend.estimates import CPU_REQUESTS, MEMORY_REQUESTS
from advisor.recommend.given import TOOL, Given, follows_from_answers, read_given
from advisor.recommend.needs import is_raised_target
from advisor.recommend.ordering import Candidate
from advisor.recommend.stored_nodes import hold_stored_nodes

_PODS = "workload.pods"


class Wish(StrEnum):
    """What a compromise gives up. The values are part of the JSON output."""

    BUDGET = "the budget"
    SPARE_CAPACITY = "the spare capacity"
    ON_DEMAND = "On-Demand nodes only"
    X86 = "x86 nodes"
    AVAILABILITY = "the availability"
    ZONE = "surviving the loss of a zone"
    SCENARIOS = "the required scenarios"
    TOOL = "the tool"
    NETWORK = "the network access"
    SIZE = "the size"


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
    given: Given


def list_offers_for_design(design: Design, context: DerivationContext) -> list[Offer]:
    """Return the offers for a design that is being edited; none unless it follows its answers."""
    if not follows_from_answers(design):
        return []
    held = hold_stored_nodes(design, context)
    given = read_given(held, list_given_fields(held))
    try:
        closest = derive_design(given, context)
    except AdvisorError:
        return []
    if closest.exceeds_budget:
        return list(iter_offers(given, closest, context))
    explanation = "The design was not derived again after its last change."
    return [Offer(Wish.BUDGET, "Follow the recommendations", explanation, closest)]


def iter_offers(given: Given, closest: Derivation, context: DerivationContext) -> Iterator[Offer]:
    """Yield the offers that fit: cheaper capacity, then each goal, then a smaller workload."""
    yield from iter_offers_for_same_pods(given, closest, context)
    if smaller := find_size_offer(given, closest, context):
        yield smaller


def iter_offers_for_same_pods(
    given: Given, closest: Derivation, context: DerivationContext
) -> Iterator[Offer]:
    """Yield the offers that fit with cheaper capacity, or without one goal."""
    design = closest.design
    relaxations = list(_iter_goal_relaxations(given, design))
    if closest.exceeds_budget:
        relaxations[:0] = _iter_capacity_relaxations(given, design)
    totals: dict[Wish, Decimal] = {}
    for wish, title, explanation, relaxed in relaxations:
        derivation = None if wish in totals else _derive_if_fitting(relaxed, context)
        if derivation is None:
            continue
        total = derivation.evaluation.bill.total
        if wish is Wish.ZONE and total >= totals.get(Wish.SPARE_CAPACITY, total + 1):
            continue  # giving up the goal would save nothing more
        totals[wish] = total
        yield Offer(wish, title, explanation, derivation)


def find_size_offer(given: Given, closest: Derivation, context: DerivationContext) -> Offer | None:
    """Return the offer with the most pods that a missed budget is enough for, if there is one."""
    workload = closest.design.workload
    can_shrink = closest.exceeds_budget and has_only_totals(workload.shapes)
    smaller = _find_fitting_size(given, closest, context) if can_shrink else None
    if smaller is None:
        return None
    pods, vcpus = smaller.design.workload.pods, smaller.design.workload.cpu_requests_vcpus
    title = f"{pods:,} pod{'s' * (pods != 1)} instead of {workload.pods:,}"
    explanation = f"The budget is enough for pods that request {vcpus:,g} vCPUs in total."
    return Offer(Wish.SIZE, title, explanation, smaller)


def _iter_capacity_relaxations(given: Given, design: Design) -> Iterator[_Relaxation]:
    if must_keep_spare_nodes(design):
        if get_zone_loss_capacity(design) is ZoneLossCapacity.PEAK:
            yield _Relaxation(
                Wish.SPARE_CAPACITY,
                "Less spare capacity",
                "After an AZ outage, the nodes hold the normal load. A peak needs new nodes.",
                given.add({CAPACITY_FIELD: ZoneLossCapacity.NORMAL.value}),
            )
        yield _Relaxation(
            Wish.SPARE_CAPACITY,
            "No spare capacity",
            "The cluster still survives an AZ outage, but some pods wait for new nodes.",
            given.add({CAPACITY_FIELD: ZoneLossCapacity.WAIT.value}),
        )
    if not design.goals.allow_spot or SPOT_SHARE in given.fields:
        allowed = given.add({"goals.allow_spot": True})
        yield _Relaxation(
            Wish.ON_DEMAND,
            "Spot Instances",
            describe_spot_interruption(design)
            or "Stateless pods run on Spot nodes, which EC2 can reclaim at 2 minutes' notice.",
            replace(allowed, fields=allowed.fields - {SPOT_SHARE}),
        )
    if not design.goals.allow_graviton:
        yield _Relaxation(
            Wish.X86,
            "Graviton nodes",
            "Every container image must support arm64.",
            given.add({"goals.allow_graviton": True}),
        )


def _iter_goal_relaxations(given: Given, design: Design) -> Iterator[_Relaxation]:
    goals = design.goals
    if is_raised_target(goals.availability_percent, goals.environment):
        yield _Relaxation(
            Wish.AVAILABILITY,
            "Without the availability target",
            f"This design meets every requirement but the {goals.availability_percent:g}% target.",
            given.add({"goals.availability_percent": 90.0}),
        )
    if goals.survive_zone_loss:
        yield _Relaxation(
            Wish.ZONE,
            "Without AZ failure tolerance",
            "An AZ outage can take the workloads down.",
            given.add({"goals.survive_zone_loss": False}).remove([CAPACITY_FIELD]),
        )
    if goals.required_scenarios:
        yield _Relaxation(
            Wish.SCENARIOS,
            "Without the required scenarios",
            "This design meets every requirement except the further failure scenarios.",
            given.remove(["goals.required_scenarios"]),
        )
    if TOOL in given.fields:
        yield _Relaxation(
            Wish.TOOL,
            "Without the tool choice",
            "This design meets every requirement with another provisioning tool.",
            given.remove([TOOL]),
        )


def _derive_if_fitting(given: Given, context: DerivationContext) -> Derivation | None:
    try:
        derivation = derive_design(given, context)
    except AdvisorError:
        return None
    is_priced = not derivation.evaluation.bill.unpriced
    return derivation if is_priced and Candidate("", derivation.evaluation).meets_goals else None


def _find_fitting_size(
    given: Given, closest: Derivation, context: DerivationContext
) -> Derivation | None:
    """Return the design for the most pods of the same size that the budget is enough for."""
    best, pods, concessions = None, 0, closest.adjustments
    # The search tries one design of the list, and starts again if another takes a further pod.
    while True:
        pods = _bisect_pods(given, closest.design, pods, concessions, context)
        larger = _derive_if_fitting(_scale_pods(given, closest.design, pods + 1), context)
        if larger is None or pods + 1 >= closest.design.workload.pods:
            break
        best, pods, concessions = larger, pods + 1, larger.adjustments
    if not pods:
        return None
    return _derive_if_fitting(_scale_pods(given, closest.design, pods), context) or best


def _bisect_pods(
    given: Given, design: Design, fitting: int, concessions: Concessions, context: DerivationContext
) -> int:
    too_many, budget = design.workload.pods, design.goals.monthly_budget_usd or 0
    while too_many - fitting > 1:
        middle = (fitting + too_many) // 2
        try:
            result = derive_with_concessions(
                _scale_pods(given, design, middle), concessions, context
            )
        except AdvisorError:  # fewer pods request less than the largest one does
            result = None
        if result is not None and result.bill.total <= budget:
            fitting = middle
        else:
            too_many = middle
    return fitting


def _scale_pods(given: Given, design: Design, pods: int) -> Given:
    """Requests that the user gave shrink in proportion. Estimated ones follow by themselves."""
    share = pods / design.workload.pods
    requests = {
        path: round(given.values[path] * share, 3)
        for path in (CPU_REQUESTS, MEMORY_REQUESTS)
        if path in given.values
    }
    return given.add({_PODS: pods, **requests})
