"""Applies answers, fixes and savings to a design.

A derived design is built again around its held values. Any other design is changed in place.

An answer can contradict an earlier one, which is then *set aside*, and restored if the later answer
changes again. An answer that takes back the previous edit is a *withdrawal*.

External etcd is the one answer that forces another tool: kops cannot build it, so the design moves
to CloudFormation. ``_releases_forced_tool`` recognizes the way back, on which kops is restored.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Final

from advisor.changes.update_behavior import keep_control_plane_zones
from advisor.decisions.needs.stated_pods import STATED_POD_FIELDS
from advisor.decisions.offers import is_option_possible
from advisor.model.changes import Changes, apply_changes
from advisor.model.derived_fields import (
    has_derived_architecture,
    is_derived,
    is_field,
    list_given_fields,
)
from advisor.model.design import Design, cluster_exists
from advisor.model.needs.frameworks import FRAMEWORKS_FIELD
from advisor.model.queries.ingress_traffic import retire_unused_defaults
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.model.sections.company import COMPANY_FIELDS
from advisor.model.vocabulary import EtcdTopology, Tool
from advisor.plan.capacity.required_sizes import must_keep_spare_nodes, must_survive_zone_outage
from advisor.recommend.answers.applying import Answer, AnswerApplier, AnswerContext, get_question
from advisor.recommend.answers.estimates import mark_default_estimates
from advisor.recommend.answers.given import (
    BUDGET,
    TOOL,
    Given,
    Holder,
    follows_from_answers,
    read_given,
)
from advisor.recommend.answers.node_counts import follow_changes
from advisor.recommend.answers.provisioners import ETCD_TOPOLOGY
from advisor.recommend.concessions import (
    describe_changed_concessions,
)
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.budget import fit_budget
from advisor.recommend.derivation.derive import derive_design
from advisor.recommend.derivation.stored_nodes import (
    hold_stored_nodes,
    release_for_answer,
    release_holds,
)
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edit_result import Answers, Edit
from advisor.recommend.edits.answered_fields import (
    read_given_with_answer,
    read_given_with_changes,
    record_answer_in_design,
    replace_unusable_karpenter,
)
from advisor.recommend.edits.fix_answers import has_counts, list_remaining_changes, sets_only_counts
from advisor.recommend.edits.regulated_baseline import update_baseline_answers
from advisor.recommend.edits.set_aside import (
    LOCATION_QUESTIONS,
    restore_answers,
    restore_vpc,
    set_answers_aside,
)
from advisor.recommend.layouts import describe_instances
from advisor.recommend.ranking.ordering import Candidate

_DERIVE_AFTER_EACH_ANSWER: Final = AnswerContext(keeps_answers=True)
_WORKLOAD_PATHS: Final = ("workload.", *STATED_POD_FIELDS)


def edit(
    design: Design,
    answers: Answers,
    context: DerivationContext,
    *,
    release: Collection[str | Holder] = (),
    answer_context: AnswerContext = _DERIVE_AFTER_EACH_ANSWER,
) -> Edit:
    """Apply ``answers`` in order, and return the design before and after them.

    Args:
        answers: Answers to questions, or field changes. If empty, the design is only derived again.
        release: What to stop holding first. An item is a field, ``Holder.RULES`` for all choices of
            an earlier k8s-advisor, or ``Holder.BUDGET`` to choose the concessions again.
        answer_context: The state of the wizard or ``ask``. With its ``keeps_answers``, the design
            is derived again after each answer. Without it, most answers are applied in place.

    Raises:
        AdvisorError: An answer is not possible, or no node platform can then run the workload.
    """
    if restored := _find_design_before_last_edit(design, answers, context, answer_context):
        return Edit(design, restored, context, answers)
    with_holds = design
    if may_change_nodes(design, answers, answer_context):
        with_holds = hold_stored_nodes(design, context)
    editor = _Editor(release_holds(with_holds, release), context, answer_context)
    must_fit = Holder.BUDGET in release or _needs_budget_fit(
        with_holds, answers, context, answer_context
    )
    editor.apply_answers(answers, must_fit_budget=must_fit)

    edited = retire_unused_defaults(design, editor.design)
    if cluster_exists(design):
        edited = keep_control_plane_zones(design, edited, design.provisioner.tool)
    if editor.derivation is None:
        return Edit(design, edited, context, answers)
    notes = describe_changed_concessions(with_holds, edited)
    return Edit(design, edited, context, answers, notes, replace(editor.derivation, design=edited))


def _get_only_answer(answers: Answers) -> Answer | None:
    """Return the answer if the edit consists of exactly one answer to a question."""
    if len(answers) == 1 and isinstance(answers[0], Answer):
        return answers[0]
    return None


def _find_design_before_last_edit(
    design: Design, answers: Answers, context: DerivationContext, answer_context: AnswerContext
) -> Design | None:
    """Return the previous design of a running cluster, if the answer takes back the last edit.

    Deriving again would not undo that edit, because a running cluster holds the values that it set.
    """
    if not (has_derived_architecture(design) and cluster_exists(design)):
        return None
    answer = _get_only_answer(answers)
    if answer is None or answer_context.fixed:
        return None
    applier = AnswerApplier(context.evaluate, context.catalog, answer_context)
    last_edit = applier.find_withdrawal(answer)
    if last_edit is None or last_edit.after != design:
        return None
    return _mark_as_given(last_edit.before, answer)


def _mark_as_given(design: Design, answer: Answer) -> Design:
    """Record an answer that ``design`` already has, without any dependent change."""
    return record_answer_in_design(before=design, after=design, answer=answer)


def may_change_nodes(design: Design, answers: Answers, answer_context: AnswerContext) -> bool:
    """Return whether the edit can change the nodes.

    A description or a company setting cannot. Neither can an unchanged answer, unless the design is
    derived again after it.
    """
    answer = _get_only_answer(answers)
    if answer is None:
        return True
    path = answer.decision.path
    if path in COMPANY_FIELDS or not (answer.pool or is_field(path)):
        return False
    return answer_context.keeps_answers or not answer.is_set_in(design)


def _needs_budget_fit(
    design: Design, answers: Answers, context: DerivationContext, answer_context: AnswerContext
) -> bool:
    """Return whether the concessions for the budget must be chosen again.

    They must if the amount has changed, or if the user repeats an amount that the design exceeds.
    This never applies to a running cluster.
    """
    is_new_derived_design = follows_from_answers(design)
    if not (answer_context.keeps_answers and is_new_derived_design):
        return False
    last_fitted_usd = design.origin.fitted_usd
    for answer in answers:
        if isinstance(answer, Answer) and answer.decision.path == BUDGET:
            is_over_budget = Candidate("", context.evaluate(design)).exceeds_budget
            return is_over_budget or answer.value != last_fitted_usd
    # The budget may have changed in the file, or by an answer that was applied in place.
    return not answers and design.goals.monthly_budget_usd != last_fitted_usd


class _Editor:
    """Applies the answers of one edit.

    Attributes:
        design: The design after the answers so far.
        derivation: The latest derivation, or None if every answer was applied in place.
    """

    def __init__(
        self, design: Design, context: DerivationContext, answer_context: AnswerContext
    ) -> None:
        self.design = design
        self.derivation: Derivation | None = None
        self._must_fit_budget = False
        self._context = context
        self._catalog = context.catalog
        self._answer_context = answer_context
        self._derives_after_each_answer = answer_context.keeps_answers
        self._applier = AnswerApplier(context.evaluate, context.catalog, answer_context)

    def apply_answers(self, answers: Answers, *, must_fit_budget: bool) -> None:
        """Apply each answer or set of field changes. Only the last one is fitted to the budget."""
        if not answers:
            self._must_fit_budget = must_fit_budget
            self._derive_again()
        for position, answer in enumerate(answers):
            is_last = position == len(answers) - 1
            self._must_fit_budget = must_fit_budget and is_last
            if isinstance(answer, Answer):
                self.design = self._answer_question(self.design, answer)
            elif position == 0:
                self._change_fields(answer)
            # The derivation after an earlier fix may have made a part of this one already.
            elif remaining_changes := list_remaining_changes(self.design, answer):
                self._change_fields(remaining_changes)

    def _derive_again(self) -> None:
        """Build a derived design again from the answers that it has."""
        if has_derived_architecture(self.design):
            given = read_given(self.design, list_given_fields(self.design))
            groups_with_given_counts = given.sized_groups | self._answer_context.kept_groups
            self.design = self._derive(replace(given, sized_groups=groups_with_given_counts))

    def _change_fields(self, changes: Changes) -> None:
        """Apply the field changes of a fix or a saving, and update what depends on them."""
        before = self.design
        if not has_derived_architecture(before):
            edited = apply_changes(before, changes)
            self.design = follow_changes(
                before, edited, self._catalog, self._answer_context.kept_groups
            )
            return
        for path in changes:
            before = release_for_answer(before, path)
        self.design = self._derive(read_given_with_changes(before, changes))
        if sets_only_counts(changes) and not has_counts(self.design, changes, before):
            self._set_node_counts(before, changes)

    def _set_node_counts(self, before: Design, counts: Changes) -> None:
        """Set node counts that the derivation did not reach by itself.

        Given counts no longer follow the workload. So if asking for spare capacity for an AZ outage
        leads to the same nodes, that becomes the answer instead.
        """
        if must_survive_zone_outage(before) and not must_keep_spare_nodes(before):
            self.design = self._derive(read_given_with_changes(before, {CAPACITY_FIELD: "normal"}))
            wanted_instances = describe_instances(apply_changes(before, counts))
            has_same_instances = describe_instances(self.design) == wanted_instances
            if has_same_instances and has_counts(self.design, counts, before):
                return
        self.design = apply_changes(before, counts)
        self._derive_again()

    def _answer_question(self, design: Design, answer: Answer) -> Design:
        """Return ``design`` with the answer to one question, and all that follows from it."""
        path = answer.decision.path
        if path in COMPANY_FIELDS:  # nothing is derived from a company setting
            return apply_changes(design, {path: answer.value})
        is_changed = not answer.is_set_in(design)
        if self._answer_context.is_preset and is_changed and path.startswith(_WORKLOAD_PATHS):
            design = mark_default_estimates(design, self._catalog)
        releases_tool = _releases_forced_tool(design, answer)
        if has_derived_architecture(design) and is_field(path):
            if is_changed:
                design = release_for_answer(design, path, answer.value)
            return self._replace_earlier_answer(design, answer, releases_tool=releases_tool)
        answered = self._apply_answer(design, answer)
        if releases_tool and is_self_managed_stack(answered):
            return self._apply_answer(answered, Answer(get_question("tool"), Tool.KOPS))
        return answered

    def _replace_earlier_answer(
        self, design: Design, answer: Answer, *, releases_tool: bool
    ) -> Design:
        """Apply an answer to a derived design, and keep track of the answers that it displaces.

        The answers that the question's earlier answer had displaced are restored first.
        """
        before = restore_vpc(design, answer)
        if self._derives_after_each_answer or releases_tool:
            before = restore_answers(before, answer, self._derive)
        after = self._apply_answer(before, answer)
        if self._derives_after_each_answer or answer.decision.id in (
            *LOCATION_QUESTIONS,
            "etcd-topology",
        ):
            return set_answers_aside(before, after, answer, self._catalog)
        if answer.decision.path == FRAMEWORKS_FIELD:
            return update_baseline_answers(before, after, answer, self._catalog)
        return after

    def _apply_answer(self, design: Design, answer: Answer) -> Design:
        """Return ``design`` with the answer, either derived again or changed in place."""
        if not self._needs_derivation(design, answer):
            return self._apply_in_place(design, answer)
        patched = design
        if not answer.is_set_in(design):
            patched = self._applier.apply(design, answer, resize=answer.pool is not None)
        if not (answer.decision.pool or is_field(answer.decision.path)):
            return patched  # nothing is derived from a name or a description
        given = read_given_with_answer(design, patched, answer, self._answer_context, self._catalog)
        return self._derive(given)

    def _apply_in_place(self, design: Design, answer: Answer) -> Design:
        """Return ``design`` with only the answer and its dependent changes."""
        answered = self._applier.apply(design, answer)
        # "fixed" has the answers that no other may change, by question ID and node group.
        is_autoscaler_fixed = ("autoscaler", None) in self._answer_context.fixed
        is_autoscaler_chosen = is_autoscaler_fixed or answer.decision.id == "autoscaler"
        if follows_from_answers(design) and not is_autoscaler_chosen:
            answered = replace_unusable_karpenter(design, answered, self._catalog)
        undone_edit = self._applier.find_withdrawal(answer)
        if answer.decision.path == ETCD_TOPOLOGY and undone_edit and answered == undone_edit.before:
            # The earlier tool is back, which must not be recorded as a switch of tools.
            return _mark_as_given(answered, answer)
        return record_answer_in_design(design, answered, answer)

    def _needs_derivation(self, design: Design, answer: Answer) -> bool:
        """Return whether the design must be derived again after the answer."""
        if not has_derived_architecture(design):
            return False
        if self._derives_after_each_answer or _releases_forced_tool(design, answer):
            return True
        # Another node platform needs newly planned node groups.
        is_switch = answer.decision.id == "autoscaler" and not answer.is_set_in(design)
        return is_switch and is_option_possible(answer.decision, answer.value, design)

    def _derive(self, given: Given) -> Design:
        """Return the design that follows from ``given``, and remember its derivation."""
        if self._must_fit_budget:
            self.derivation = fit_budget(given.release_for_budget(), self._context)
        else:
            self.derivation = derive_design(given, self._context)
        return self.derivation.design


def _releases_forced_tool(design: Design, answer: Answer) -> bool:
    """Return whether the answer gives up external etcd, which was the only reason for the tool."""
    if answer.decision.path != ETCD_TOPOLOGY or answer.is_set_in(design):
        return False
    is_external = design.etcd.topology is EtcdTopology.DEDICATED
    return is_external and is_derived(design, TOOL) and not cluster_exists(design)
