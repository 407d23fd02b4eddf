"""Builds the drafts of one derivation: the first, its repairs, and its variants."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor import decisions
from advisor.decisions.offers import sketch_switched_design
from advisor.model.design import Design
from advisor.model.queries.existing_egress import list_fixed_subnets
from advisor.model.queries.workload_kinds import is_harmed_by_spot
from advisor.model.vocabulary import Cni, Environment, NatMode
from advisor.plan.addresses.address_plan import plan_addresses
from advisor.recommend.answers.applying import Answer, get_question
from advisor.recommend.answers.given import AUTOSCALER, MANAGED, TOOL, Given
from advisor.recommend.answers.provisioners import choose_provisioner, loses_answer
from advisor.recommend.concessions import (
    MOST_SPOT,
    Adjustment,
    list_allowed_concessions,
)
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.draft import Draft, DraftBuilder, Overrides
from advisor.recommend.derivation.starting_design import build_starting_design
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.layouts import uses_spot
from advisor.recommend.ranking.ordering import Candidate
from advisor.recommend.stages import Choice
from advisor.recommend.stages.network import DECIDED_BY_SUBNETS
from advisor.rules import Severity
from advisor.sizing.unschedulable import UnschedulableWorkloadError, UnsuitablePlatformError

_REPAIRS: Final = (
    Adjustment({"zonal-shift": True}),
    Adjustment({"karpenter-zonal-shift": True}),
    Adjustment({"cross-zone": True}),
    Adjustment({"nat": "per-zone"}),
    Adjustment({"zone-count": 3}),
    Adjustment({"zone-count": 3, "nat": "per-zone", "control-plane-count": 3}),
    Adjustment({"autoscaler": "cluster-autoscaler"}),
    Adjustment({"autoscaler": "karpenter"}),
    Adjustment({"region-mode": "warm-standby"}),
)
"""Tried while a goal is missed or an error remains, from the least to the most intrusive."""
_HEAVY_EGRESS_GB: Final = 1_000
"""Below this, cross-AZ traffic costs well under one NAT gateway, so no prices are compared."""
_NODE_PLATFORMS: Final = {
    "cluster-autoscaler": "You need a node group to run {}.",
    "karpenter": "Node groups cannot run {}, but Karpenter can.",
    "auto-mode": "Only EKS Auto Mode can run {}.",
}
"""In the order in which they are tried, so that each reason can rule out the earlier ones."""


class Deriver:
    """Builds drafts for one set of given answers. Each is built at most once.

    Args:
        is_new: False to change ``given.design`` in place, and only in its architecture and nodes.
        spot_share: The share of Spot to hold, in place of the one that would be derived.
    """

    def __init__(
        self, given: Given, context: DerivationContext, *, is_new: bool, spot_share: float | None
    ) -> None:
        self._given, self._context, self._is_new = given, context, is_new
        self._spot_share = spot_share
        self._drafts: dict[str, Draft | None] = {}

    def build_ideal(self) -> Draft:
        """Return the design with its recorded concessions, and with the repairs that it needs.

        Raises:
            UnschedulableWorkloadError: No possible node platform can run one of the workloads.
        """
        draft = self._build_first_draft(self._make_concessions())
        draft = self._repair(self._save_addresses(self._move_etcd_out(draft)))
        if prefers_spot(draft.design):
            draft = self._try_spot(draft)
        if has_heavy_egress(draft.design):
            reason = (
                "At this traffic, crossing AZs to one gateway costs more than a gateway in each."
            )
            draft = self._try_saving(draft, Adjustment({"nat": "per-zone"}), reason)
        return draft

    def _make_concessions(self) -> Overrides:
        given, overrides = self._given, Overrides(spot_share=self._spot_share or 0)
        if not given.design.origin.conceded:
            return overrides
        design = given.design
        if self._is_new:
            design = build_starting_design(given, self._context.catalog).design
        reason = "This option lowers the cost for your budget."
        for concession in list_allowed_concessions(design):
            if concession.path != MANAGED or not self._needs_eks(design):
                overrides = self._add_override(design, overrides, concession.adjustment, reason)
        return overrides

    def _needs_eks(self, design: Design) -> bool:
        if not design.control_plane.managed:
            return False
        values = self._given.values
        other, excluded = choose_provisioner({MANAGED: False, **values}, design)
        if other.managed or excluded:
            return True
        return loses_answer(values, design, sketch_switched_design(design, other))

    def adjust(self, draft: Draft, adjustment: Adjustment, reason: str) -> Draft | None:
        """Run the stages with ``adjustment``; None if the nodes then cannot run a workload.

        Whatever the given answers leave no effect is left out, so the result may be ``draft``.
        """
        design, answers = draft.design, {}
        for question_id, value in adjustment.answers.items():
            question = get_question(question_id)
            if question.applies(design) and decisions.get_answer(question, design) != value:
                answers[question_id] = value
        changing = replace(adjustment, answers=answers)
        overrides = self._add_override(design, draft.overrides, changing, reason)
        return draft if overrides == draft.overrides else self._try_building(overrides)

    def _add_override(
        self, design: Design, old: Overrides, adjustment: Adjustment, reason: str
    ) -> Overrides:
        choices, given = {}, self._given
        for question_id, value in adjustment.answers.items():
            question = get_question(question_id)
            is_fact = question_id in DECIDED_BY_SUBNETS and list_fixed_subnets(design)
            if question.path not in given.values and not is_fact:
                rival = decisions.get_answer(question, design)
                choices[question_id] = Choice(value, reason, rival=rival)
        plans_spot = not given.holds_groups and self._spot_share is None
        if adjustment.spot_share is not None and plans_spot:
            return replace(old, spot_share=adjustment.spot_share)
        if adjustment.takes_cheapest_type and not (given.holds_groups or given.holds_types):
            return replace(old, takes_cheapest_type=True)
        if not (choices or adjustment.settings):
            return old
        return replace(
            old,
            choices={**old.choices, **choices},
            settings={**old.settings, **adjustment.settings},
            accepted_rules=old.accepted_rules | adjustment.accepted_rules,
        )

    def _build(self, overrides: Overrides) -> Draft:
        return DraftBuilder(self._given, overrides, self._context, is_new=self._is_new).build()

    def _try_building(self, overrides: Overrides) -> Draft | None:
        key = repr(overrides)
        if key not in self._drafts:
            try:
                self._drafts[key] = self._build(overrides)
            except UnschedulableWorkloadError:
                self._drafts[key] = None
        return self._drafts[key]

    def _build_first_draft(self, overrides: Overrides) -> Draft:
        """Use another node platform if the preferred one cannot run a workload."""
        try:
            return self._build(overrides)
        except UnschedulableWorkloadError as error:
            if AUTOSCALER in self._given.values:
                raise
            errors = [error]
            for engine, reason in _NODE_PLATFORMS.items():
                choice = Choice(engine, reason.format(errors[-1].workload))
                choices = {**overrides.choices, "autoscaler": choice}
                try:
                    return self._build(replace(overrides, choices=choices))
                except UnschedulableWorkloadError as other:
                    errors.append(other)
            # The platform that has the selected labels knows best what is missing.
            raise min(errors, key=lambda each: isinstance(each, UnsuitablePlatformError)) from None

    def _move_etcd_out(self, draft: Draft) -> Draft:
        """External etcd changes the tool, and only the sized nodes show that it is needed."""
        question, choice = get_question("etcd-topology"), draft.choices.get("etcd-topology")
        is_free = self._given.values.keys().isdisjoint((TOOL, question.path))
        if choice is None or not is_free or Answer(question, choice.value).holds_in(draft.design):
            return draft
        choices = {**draft.overrides.choices, question.id: choice}
        return self._try_building(replace(draft.overrides, choices=choices)) or draft

    def _save_addresses(self, draft: Draft) -> Draft:
        """Only the sized nodes show that the VPC has too few addresses for Cilium's ENI mode."""
        if draft.design.network.cni is not Cni.CILIUM_ENI:
            return draft
        addresses = plan_addresses(draft.design, self._context.catalog)
        if addresses is None or addresses.has_reserve:
            return draft
        reason = "The VPC has too few addresses for the pods, so Cilium puts them in an overlay."
        return self.adjust(draft, Adjustment({"cni": Cni.CILIUM.value}), reason) or draft

    def _repair(self, draft: Draft) -> Draft:
        """Keep each repair that meets a goal or resolves an error."""
        for repair in _REPAIRS:
            if not has_faults(draft.candidate):
                break
            if "autoscaler" in repair.answers and not self._is_new:
                continue  # the user's own node groups are repaired where they are
            repaired = self.adjust(draft, repair, _explain_repair(draft.candidate))
            if repaired and measure_faults(repaired.candidate) < measure_faults(draft.candidate):
                draft = repaired
        return draft

    def _try_spot(self, draft: Draft) -> Draft:
        """The sizer compares the prices, because an add-on's pods must not decide this."""
        if self._given.holds_groups or self._spot_share is not None:
            return draft
        other = self._try_building(
            replace(draft.overrides, spot_share=MOST_SPOT, spot_must_pay=True)
        )
        return other if other and uses_spot(other.design) and is_as_sound(other, draft) else draft

    def _try_saving(self, draft: Draft, saving: Adjustment, reason: str) -> Draft:
        """Return the draft with ``saving`` if that costs less and breaks no goal."""
        other = self.adjust(draft, saving, reason)
        return other if other and is_as_sound(other, draft) and other.total < draft.total else draft


def prefers_spot(design: Design) -> bool:
    """Return whether the design takes Spot Instances for any saving, even without a budget."""
    is_wanted = design.goals.allow_spot and design.goals.environment is not Environment.PRODUCTION
    return is_wanted and not is_harmed_by_spot(design.workload)


def has_heavy_egress(design: Design) -> bool:
    """Return whether the traffic to a single NAT gateway may cost more than further gateways."""
    traffic_gb = design.workload.outbound_gb_month + design.workload.image_pull_gb_month
    return design.network.nat.mode is NatMode.SINGLE and traffic_gb >= _HEAVY_EGRESS_GB


def is_as_sound(draft: Draft | Derivation, original: Draft | Derivation) -> bool:
    """Return whether ``draft`` has no more errors, missed goals or controls, or unpriced items."""
    if draft.evaluation.loses_control(original.evaluation):
        return False
    if len(draft.evaluation.bill.unpriced) > len(original.evaluation.bill.unpriced):
        return False
    return measure_faults(draft.candidate) <= measure_faults(original.candidate)


def has_faults(candidate: Candidate) -> bool:
    """Return whether a design has an error or misses a goal other than the budget."""
    return bool(candidate.count_problems(Severity.ERROR) or any(candidate.shortfall))


def measure_faults(candidate: Candidate) -> tuple[int, tuple[int, int]]:
    """Return the errors and the missed goals, in a form in which less is better."""
    return candidate.count_problems(Severity.ERROR), candidate.shortfall


def _explain_repair(candidate: Candidate) -> str:
    if candidate.missed_goals:
        return f'Otherwise, the design misses your goal "{candidate.missed_goals[0].title}".'
    errors = [each for each in candidate.problems.values() if each.severity is Severity.ERROR]
    return f'Otherwise, the design has the error "{errors[0].title}".'
