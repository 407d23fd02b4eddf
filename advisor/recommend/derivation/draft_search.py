"""Tries drafts of a design for one set of answers, and keeps the best.

The first draft takes the stages' own choices. Each further draft overrides some of them, to repair
an error or a missed goal, or to save money.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final, NamedTuple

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
"""The answers to try while a goal is missed or an error remains, least intrusive first."""
_HEAVY_EGRESS_GB: Final = 1_000
"""Below this, cross-AZ traffic costs well under one NAT gateway, so no prices are compared."""
_NODE_PLATFORMS: Final = {
    "cluster-autoscaler": "You need a node group to run {}.",
    "karpenter": "Node groups cannot run {}, but Karpenter can.",
    "auto-mode": "Only EKS Auto Mode can run {}.",
}
"""The node platforms to fall back on, in order, each with the reason that the user sees."""


class DraftSearch:
    """Searches for the best draft, and caches the drafts that it tries.

    Args:
        from_scratch: False to change only the architecture and nodes of ``given.design``, in place.
        spot_share: The share of Spot to hold, in place of the one that would be derived.
    """

    def __init__(
        self,
        given: Given,
        context: DerivationContext,
        *,
        from_scratch: bool,
        spot_share: float | None,
    ) -> None:
        self._given = given
        self._context = context
        self._from_scratch = from_scratch
        self._spot_share = spot_share
        self._drafts: dict[str, Draft | None] = {}

    def find_best_draft(self) -> Draft:
        """Return the draft with the recorded concessions, needed repairs and safe savings.

        Raises:
            UnschedulableWorkloadError: No possible node platform can run one of the workloads.
        """
        draft = self._build_first_draft(self._build_initial_overrides())
        draft = self._try_external_etcd(draft)
        draft = self._try_overlay_network(draft)
        draft = self._repair_faults(draft)
        if prefers_spot(draft.design):
            draft = self._try_spot(draft)
        if has_heavy_egress(draft.design):
            reason = (
                "At this traffic, crossing AZs to one gateway costs more than a gateway in each."
            )
            draft = self._try_saving(draft, Adjustment({"nat": "per-zone"}), reason)
        return draft

    def _build_initial_overrides(self) -> Overrides:
        """Return the overrides for the held Spot share and the design's recorded concessions."""
        given = self._given
        overrides = Overrides(spot_share=self._spot_share or 0)
        if not given.design.origin.conceded:
            return overrides
        design = given.design
        if self._from_scratch:
            design = build_starting_design(given, self._context.catalog).design
        reason = "This option lowers the cost for your budget."
        for concession in list_allowed_concessions(design):
            if concession.path != MANAGED or not self._needs_eks(design):
                overrides = self._add_override(design, overrides, concession.adjustment, reason)
        return overrides

    def _needs_eks(self, design: Design) -> bool:
        """Return whether the design uses EKS, and would lose a held value without it."""
        if not design.control_plane.managed:
            return False
        held_values = self._given.values
        provisioner, excluded_answers = choose_provisioner({MANAGED: False, **held_values}, design)
        if provisioner.managed or excluded_answers:
            return True
        return loses_answer(held_values, design, sketch_switched_design(design, provisioner))

    def adjust_draft(self, draft: Draft, adjustment: Adjustment, reason: str) -> Draft | None:
        """Build ``draft`` again with ``adjustment``; None if it then cannot run a workload.

        Return ``draft`` itself if the adjustment changes nothing, or only values that are held.
        """
        design = draft.design
        changed_answers = {}
        for question_id, value in adjustment.answers.items():
            question = get_question(question_id)
            if question.applies(design) and decisions.get_answer(question, design) != value:
                changed_answers[question_id] = value
        effective_adjustment = replace(adjustment, answers=changed_answers)
        overrides = self._add_override(design, draft.overrides, effective_adjustment, reason)
        return draft if overrides == draft.overrides else self._try_building_draft(overrides)

    def _add_override(
        self, design: Design, overrides: Overrides, adjustment: Adjustment, reason: str
    ) -> Overrides:
        """Return ``overrides`` with the parts of ``adjustment`` that change no held value."""
        given = self._given
        choices = {}
        for question_id, value in adjustment.answers.items():
            question = get_question(question_id)
            is_fixed_by_subnets = question_id in DECIDED_BY_SUBNETS and list_fixed_subnets(design)
            if question.path not in given.values and not is_fixed_by_subnets:
                current_answer = decisions.get_answer(question, design)
                choices[question_id] = Choice(value, reason, rival=current_answer)
        may_change_spot = not given.holds_groups and self._spot_share is None
        if adjustment.spot_share is not None and may_change_spot:
            return replace(overrides, spot_share=adjustment.spot_share)
        if adjustment.takes_cheapest_type and not (given.holds_groups or given.holds_types):
            return replace(overrides, takes_cheapest_type=True)
        if not (choices or adjustment.settings):
            return overrides
        return replace(
            overrides,
            choices={**overrides.choices, **choices},
            settings={**overrides.settings, **adjustment.settings},
            accepted_rules=overrides.accepted_rules | adjustment.accepted_rules,
        )

    def _build_draft(self, overrides: Overrides) -> Draft:
        return DraftBuilder(
            self._given, overrides, self._context, from_scratch=self._from_scratch
        ).build()

    def _try_building_draft(self, overrides: Overrides) -> Draft | None:
        """Return the draft for ``overrides``, or None if its nodes cannot run a workload."""
        key = repr(overrides)
        if key not in self._drafts:
            try:
                self._drafts[key] = self._build_draft(overrides)
            except UnschedulableWorkloadError:
                self._drafts[key] = None
        return self._drafts[key]

    def _build_first_draft(self, overrides: Overrides) -> Draft:
        """Build a draft on the preferred node platform, or on another if a workload needs it."""
        try:
            return self._build_draft(overrides)
        except UnschedulableWorkloadError as error:
            if AUTOSCALER in self._given.values:
                raise
            return self._build_on_other_platform(overrides, error)

    def _build_on_other_platform(
        self, overrides: Overrides, error: UnschedulableWorkloadError
    ) -> Draft:
        """Return a draft on the first node platform that can run every workload."""
        errors = [error]
        failed_workload = error.workload
        for engine, reason in _NODE_PLATFORMS.items():
            choice = Choice(engine, reason.format(failed_workload))
            choices = {**overrides.choices, "autoscaler": choice}
            try:
                return self._build_draft(replace(overrides, choices=choices))
            except UnschedulableWorkloadError as platform_error:
                errors.append(platform_error)
                failed_workload = platform_error.workload
        # Prefer an error that says what is missing to one that only rejects the platform.
        specific_errors = (each for each in errors if not isinstance(each, UnsuitablePlatformError))
        raise next(specific_errors, error) from None

    def _try_external_etcd(self, draft: Draft) -> Draft:
        """Build the draft again with external etcd, if its stage recommends that.

        The stage needs the node count, and by then it is too late to change the draft's tool.
        """
        question = get_question("etcd-topology")
        choice = draft.choices.get("etcd-topology")
        is_held = TOOL in self._given.values or question.path in self._given.values
        if choice is None or is_held or Answer(question, choice.value).is_set_in(draft.design):
            return draft
        choices = {**draft.overrides.choices, question.id: choice}
        return self._try_building_draft(replace(draft.overrides, choices=choices)) or draft

    def _try_overlay_network(self, draft: Draft) -> Draft:
        """Switch Cilium from ENI mode to an overlay, if the VPC has too few IP addresses."""
        if draft.design.network.cni is not Cni.CILIUM_ENI:
            return draft
        addresses = plan_addresses(draft.design, self._context.catalog)
        if addresses is None or addresses.has_reserve:
            return draft
        reason = "The VPC has too few addresses for the pods, so Cilium puts them in an overlay."
        return self.adjust_draft(draft, Adjustment({"cni": Cni.CILIUM.value}), reason) or draft

    def _repair_faults(self, draft: Draft) -> Draft:
        """Try the repairs in order, and keep each one that reduces errors or missed goals."""
        for repair in _REPAIRS:
            if not has_faults(draft.candidate):
                break
            if "autoscaler" in repair.answers and not self._from_scratch:
                continue  # the user's own node groups are repaired where they are
            repaired = self.adjust_draft(draft, repair, _explain_repair(draft.candidate))
            if repaired and _measure_faults(repaired.candidate) < _measure_faults(draft.candidate):
                draft = repaired
        return draft

    def _try_spot(self, draft: Draft) -> Draft:
        """Return the draft with Spot Instances, if they cost less and break no goal.

        The sizing code compares the prices, so that the pods of an add-on do not tip the result.
        """
        if self._given.holds_groups or self._spot_share is not None:
            return draft
        with_spot = self._try_building_draft(
            replace(draft.overrides, spot_share=MOST_SPOT, spot_only_if_cheaper=True)
        )
        if with_spot and uses_spot(with_spot.design) and is_as_sound(with_spot, draft):
            return with_spot
        return draft

    def _try_saving(self, draft: Draft, saving: Adjustment, reason: str) -> Draft:
        """Return the draft with ``saving`` if that costs less and breaks no goal."""
        with_saving = self.adjust_draft(draft, saving, reason)
        if with_saving and is_as_sound(with_saving, draft) and with_saving.total < draft.total:
            return with_saving
        return draft


def prefers_spot(design: Design) -> bool:
    """Return whether to use Spot Instances whenever they cost less, even without a budget."""
    is_wanted = design.goals.allow_spot and design.goals.environment is not Environment.PRODUCTION
    return is_wanted and not is_harmed_by_spot(design.workload)


def has_heavy_egress(design: Design) -> bool:
    """Return whether the traffic to a single NAT gateway may cost more than further gateways."""
    traffic_gb = design.workload.outbound_gb_month + design.workload.image_pull_gb_month
    return design.network.nat.mode is NatMode.SINGLE and traffic_gb >= _HEAVY_EGRESS_GB


def is_as_sound(draft: Draft | Derivation, original: Draft | Derivation) -> bool:
    """Return whether ``draft`` is no worse than ``original``, apart from its cost.

    This compares compliance controls, items without a price, errors and missed goals.
    """
    if draft.evaluation.loses_control(original.evaluation):
        return False
    if len(draft.evaluation.bill.unpriced) > len(original.evaluation.bill.unpriced):
        return False
    return _measure_faults(draft.candidate) <= _measure_faults(original.candidate)


def has_faults(candidate: Candidate) -> bool:
    """Return whether a design has an error or misses a goal other than the budget."""
    return bool(candidate.count_problems(Severity.ERROR) or any(candidate.shortfall))


class _Faults(NamedTuple):
    """What is wrong with a design. It compares field by field, and less is better."""

    errors: int
    missed_goals: int
    scenario_severity: int
    """How bad the outcomes are in the required scenarios that the design fails."""


def _measure_faults(candidate: Candidate) -> _Faults:
    missed_goals, scenario_severity = candidate.shortfall
    return _Faults(candidate.count_problems(Severity.ERROR), missed_goals, scenario_severity)


def _explain_repair(candidate: Candidate) -> str:
    """Return the reason to show for a repair: the first missed goal or error without it."""
    if candidate.missed_goals:
        return f'Otherwise, the design misses your goal "{candidate.missed_goals[0].title}".'
    errors = [each for each in candidate.problems.values() if each.severity is Severity.ERROR]
    return f'Otherwise, the design has the error "{errors[0].title}".'
