"""Builds the drafts of one derivation: the first, its repairs, and its variants."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from advisor import decisions
from advisor.model.existing_egress import list_fixed_subnets
from advisor.model.vocabulary import Cni
from advisor.plan.addresses import plan_addresses
from advisor.recommend.answers import Answer, get_question
from advisor.recommend.concessions import (
    MOST_SPOT,
    REPAIRS,
    Adjustment,
    has_heavy_egress,
    prefers_spot,
)
from advisor.recommend.context import DerivationContext
from advisor.recommend.draft import Draft, DraftBuilder, Overrides
from advisor.recommend.given import AUTOSCALER, TOOL, Given
from advisor.recommend.layouts import uses_spot
from advisor.recommend.nodes import needs_confirmation
from advisor.recommend.ordering import Candidate
from advisor.recommend.provisioners import loses_answer
from advisor.recommend.stages import Choice
from advisor.recommend.stages.network import DECIDED_BY_SUBNETS
from advisor.rules import Severity
from advisor.sizing.unschedulable import UnschedulableWorkloadError, UnsuitablePlatformError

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
        """Return the design without regard to its budget.

        Raises:
            UnschedulableWorkloadError: No possible node platform can run one of the workloads.
        """
        draft = self._build_first_draft(Overrides(spot_share=self._spot_share or 0))
        draft = self._repair(self._save_addresses(self._move_etcd_out(draft)))
        if prefers_spot(draft.design):
            draft = self._try_spot(draft)
        if has_heavy_egress(draft.design):
            reason = (
                "At this traffic, crossing AZs to one gateway costs more than a gateway in each."
            )
            draft = self._try_saving(draft, Adjustment({"nat": "per-zone"}), reason)
        return draft

    def confirm(self, draft: Draft) -> Draft:
        """Return the draft with the nodes that the full number of arrival orders needs."""
        if not needs_confirmation(draft.design):
            return draft
        return self._try_building(replace(draft.overrides, is_confirmed=True)) or draft

    def adjust(self, draft: Draft, adjustments: Iterable[Adjustment], reason: str) -> Draft | None:
        """Run the stages with ``adjustments``; None if the nodes then cannot run a workload.

        Whatever the given answers leave no effect is left out, so the result may be ``draft``.
        """
        overrides = draft.overrides
        for adjustment in adjustments:
            overrides = self._add_override(draft, overrides, adjustment, reason)
        return draft if overrides == draft.overrides else self._try_building(overrides)

    def gives_up_needed_eks(self, before: Draft, after: Draft) -> bool:
        """Return whether ``after`` leaves EKS, although an answer or a stored design needs it."""
        if not before.design.control_plane.managed or after.design.control_plane.managed:
            return False
        is_held = self._given.holds_types and self._given.design.control_plane.managed
        return is_held or loses_answer(self._given.values, before.design, after.design)

    def _add_override(
        self, draft: Draft, old: Overrides, adjustment: Adjustment, reason: str
    ) -> Overrides:
        choices, given = {}, self._given
        for question_id, value in adjustment.answers.items():
            if question_id in DECIDED_BY_SUBNETS and list_fixed_subnets(draft.design):
                continue
            question = get_question(question_id)
            is_open = question.path not in given.values and question.applies(draft.design)
            own = decisions.get_answer(question, draft.design)
            if is_open and own != value:
                choices[question_id] = Choice(value, reason, rival=own)
        spot_share, spot_must_pay = old.spot_share, old.spot_must_pay
        plans_nodes = not given.holds_groups
        if adjustment.spot_share is not None and plans_nodes and self._spot_share is None:
            spot_share, spot_must_pay = adjustment.spot_share, False
        is_cheapest = adjustment.takes_cheapest_type and plans_nodes and not given.holds_types
        has_effect = bool(choices) or (
            adjustment.settings and not draft.design.control_plane.managed
        )
        return Overrides(
            {**old.choices, **choices},
            spot_share,
            {**old.settings, **adjustment.settings} if has_effect else old.settings,
            old.accepted_rules | adjustment.accepted_rules if has_effect else old.accepted_rules,
            old.takes_cheapest_type or is_cheapest,
            spot_must_pay,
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
                choices = {"autoscaler": Choice(engine, reason.format(errors[-1].workload))}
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
        return self.adjust(draft, [Adjustment({"cni": Cni.CILIUM.value})], reason) or draft

    def _repair(self, draft: Draft) -> Draft:
        """Keep each repair that meets a goal or resolves an error."""
        for repair in REPAIRS:
            if not has_faults(draft.candidate):
                break
            if "autoscaler" in repair.answers and not self._is_new:
                continue  # the user's own node groups are repaired where they are
            repaired = self.adjust(draft, [repair], _explain_repair(draft.candidate))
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
        other = self.adjust(draft, [saving], reason)
        return other if other and is_as_sound(other, draft) and other.total < draft.total else draft


def is_as_sound(draft: Draft, original: Draft) -> bool:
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
