"""The one operation that changes a design: for answers, fixes, savings, offers and alternatives.

A derived design is built again from what is held. Any other design is changed in place.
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
from advisor.recommend.edits.fix_answers import has_counts, list_open_changes, sets_only_counts
from advisor.recommend.edits.regulated_baseline import follow_frameworks
from advisor.recommend.edits.set_aside import (
    MOVING_QUESTIONS,
    restore_answers,
    restore_vpc,
    set_answers_aside,
)
from advisor.recommend.layouts import describe_instances
from advisor.recommend.ranking.ordering import Candidate

_FOLLOW: Final = AnswerContext(keeps_answers=True)
_WORKLOAD: Final = ("workload.", *STATED_POD_FIELDS)


def edit(
    design: Design,
    answers: Answers,
    context: DerivationContext,
    *,
    release: Collection[str | Holder] = (),
    run: AnswerContext = _FOLLOW,
) -> Edit:
    """Release holds, set the answers, derive what is not held, and fit the budget if that is due.

    Args:
        answers: If empty, the design is only derived again.
        release: Fields, ``Holder.RULES`` for today's choices, and ``Holder.BUDGET`` to fit again.
        run: Says whether the rest of the design follows, and which answers are fixed.

    Raises:
        AdvisorError: An answer is not possible, or no node platform can then run the workload.
    """
    if restored := _find_way_back(design, answers, context, run):
        return Edit(design, restored, context, answers)
    start = hold_stored_nodes(design, context) if may_change_nodes(design, answers, run) else design
    editor = _Editor(release_holds(start, release), context, run)
    fits = Holder.BUDGET in release or _is_fit_due(start, answers, context, run)
    for position, answer in enumerate(answers):
        editor.fits = fits and position == len(answers) - 1
        if isinstance(answer, Answer):
            editor.set_answer(answer)
        else:
            editor.set_values(answer, follows_answer=position > 0)
    if not answers:
        editor.fits = fits
        editor.derive_again()
    after, derivation = retire_unused_defaults(design, editor.design), editor.derivation
    if cluster_exists(design):
        after = keep_control_plane_zones(design, after, design.provisioner.tool)
    if derivation is not None:
        derivation = replace(derivation, design=after)
    notes = describe_changed_concessions(start, after) if derivation else ()
    return Edit(design, after, context, answers, notes, derivation)


def _find_way_back(
    design: Design, answers: Answers, context: DerivationContext, run: AnswerContext
) -> Design | None:
    """A running cluster holds what the last edit left, so deriving it would not undo that edit."""
    is_held = has_derived_architecture(design) and cluster_exists(design)
    if not is_held or run.fixed or len(answers) != 1 or not isinstance(answers[0], Answer):
        return None
    earlier = AnswerApplier(context.evaluate, context.catalog, run).find_withdrawal(answers[0])
    if earlier is None or earlier.after != design:
        return None
    return record_answer_in_design(earlier.before, earlier.before, answers[0])


def may_change_nodes(design: Design, answers: Answers, run: AnswerContext) -> bool:
    """Return False for a description, a company's setting, and an answer that changes nothing."""
    if len(answers) != 1 or not isinstance(answer := answers[0], Answer):
        return True
    path = answer.decision.path
    if path in COMPANY_FIELDS or not (answer.pool or is_field(path)):
        return False
    return run.keeps_answers or not answer.holds_in(design)


def _is_fit_due(
    design: Design, answers: Answers, context: DerivationContext, run: AnswerContext
) -> bool:
    """Outside a running cluster, a budget selects when it changes, or is missed and repeated."""
    if not (run.keeps_answers and follows_from_answers(design)):
        return False
    fitted_usd = design.origin.fitted_usd
    for answer in answers:
        if isinstance(answer, Answer) and answer.decision.path == BUDGET:
            is_missed = Candidate("", context.evaluate(design)).exceeds_budget
            return is_missed or answer.value != fitted_usd
    # The budget may have changed in the file, or by a plain answer.
    return not answers and design.goals.monthly_budget_usd != fitted_usd


class _Editor:
    """Takes a design through the answers of one edit."""

    def __init__(self, design: Design, context: DerivationContext, run: AnswerContext) -> None:
        self.design, self.fits = design, False
        self.derivation: Derivation | None = None
        self._context, self._catalog, self._run = context, context.catalog, run
        self._applier = AnswerApplier(context.evaluate, context.catalog, run)

    def derive_again(self) -> None:
        if has_derived_architecture(self.design):
            given = read_given(self.design, list_given_fields(self.design))
            sized = given.sized_groups | self._run.kept_groups
            self.design = self._derive(replace(given, sized_groups=sized))

    def set_values(self, changes: Changes, *, follows_answer: bool) -> None:
        if follows_answer and not (changes := list_open_changes(self.design, changes)):
            return
        design = self.design
        if not has_derived_architecture(design):
            edited = apply_changes(design, changes)
            self.design = follow_changes(design, edited, self._catalog, self._run.kept_groups)
            return
        for path in changes:
            design = release_for_answer(design, path)
        self.design = self._derive(read_given_with_changes(design, changes))
        if sets_only_counts(changes) and not has_counts(self.design, changes, design):
            self._set_counts(design, changes)

    def _set_counts(self, design: Design, counts: Changes) -> None:
        """Counts are an answer only if no other answer leads to them."""
        if must_survive_zone_outage(design) and not must_keep_spare_nodes(design):
            self.design = self._derive(read_given_with_changes(design, {CAPACITY_FIELD: "normal"}))
            wanted = describe_instances(apply_changes(design, counts))
            if describe_instances(self.design) == wanted and has_counts(
                self.design, counts, design
            ):
                return
        self.design = apply_changes(design, counts)
        self.derive_again()

    def set_answer(self, answer: Answer) -> None:
        design, (decision, value, _) = self.design, answer
        if decision.path in COMPANY_FIELDS:  # nothing follows from it, so the nodes stay
            self.design = apply_changes(design, {decision.path: value})
            return
        is_new = not answer.holds_in(design)
        if self._run.is_preset and is_new and decision.path.startswith(_WORKLOAD):
            design = mark_default_estimates(design, self._catalog)
        releases_tool = self._releases_forced_tool(design, answer)
        if not (has_derived_architecture(design) and is_field(decision.path)):
            self.design = self._apply(design, answer)
            if releases_tool and is_self_managed_stack(self.design):
                self.design = self._apply(self.design, Answer(get_question("tool"), Tool.KOPS))
            return
        before = release_for_answer(design, decision.path, value) if is_new else design
        before = restore_vpc(before, answer)
        if self._run.keeps_answers or releases_tool:
            before = restore_answers(before, answer, self._derive)
        after = self._apply(before, answer)
        if self._run.keeps_answers or decision.id in (*MOVING_QUESTIONS, "etcd-topology"):
            after = set_answers_aside(before, after, answer, self._catalog)
        elif decision.path == FRAMEWORKS_FIELD:
            after = follow_frameworks(before, after, answer, self._catalog)
        self.design = after

    def _releases_forced_tool(self, design: Design, answer: Answer) -> bool:
        """Return whether the answer gives up the external etcd that alone chose the tool."""
        if answer.decision.path != ETCD_TOPOLOGY or answer.holds_in(design):
            return False
        is_external = design.etcd.topology is EtcdTopology.DEDICATED
        return is_external and is_derived(design, TOOL) and not cluster_exists(design)

    def _apply(self, design: Design, answer: Answer) -> Design:
        decision, _, pool = answer
        if not (has_derived_architecture(design) and self._derives_after(answer, design)):
            result = self._applier.apply(design, answer)
            is_chosen = decision.id == "autoscaler" or ("autoscaler", None) in self._run.fixed
            if follows_from_answers(design) and not is_chosen:
                result = replace_unusable_karpenter(design, result, self._catalog)
            earlier = self._applier.find_withdrawal(answer)
            if decision.path == ETCD_TOPOLOGY and earlier and result == earlier.before:
                design = result  # this brings back the earlier tool, and forces none
            return record_answer_in_design(design, result, answer)
        patched = design
        if not answer.holds_in(design):
            patched = self._applier.apply(design, answer, resize=pool is not None)
        if not (decision.pool or is_field(decision.path)):
            return patched
        given = read_given_with_answer(design, patched, answer, self._run, self._catalog)
        return self._derive(given)

    def _derives_after(self, answer: Answer, design: Design) -> bool:
        """Without ``keeps_answers``, only another platform has its nodes planned again."""
        if self._run.keeps_answers or self._releases_forced_tool(design, answer):
            return True
        is_switch = answer.decision.id == "autoscaler" and not answer.holds_in(design)
        return is_switch and is_option_possible(answer.decision, answer.value, design)

    def _derive(self, given: Given) -> Design:
        if self.fits:
            self.derivation = fit_budget(given.release_for_budget(), self._context)
        else:
            self.derivation = derive_design(given, self._context)
        return self.derivation.design
