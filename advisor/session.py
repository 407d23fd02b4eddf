"""An editing session for one design, with undo and previews of changes.

This module has no user interface code. The wizard, the ``ask`` command and tests all use it.
"""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Callable
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import TYPE_CHECKING, Final, NamedTuple

from advisor import recommend
from advisor.catalog import Catalog, bundled
from advisor.decisions import Decision, Option, get_answer
from advisor.decisions.decision import Value
from advisor.decisions.registry import find_node_group
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.model.changes import Changes, apply_changes
from advisor.model.derived_fields import (
    format_group_path,
    has_derived_architecture,
    is_derived,
    is_field,
    list_given_fields,
)
from advisor.model.design import Design, cluster_exists, is_imported
from advisor.model.setup import AnswerSetup
from advisor.recommend.answers.applying import Answer, AnswerContext, record_answer
from advisor.recommend.answers.given import Holder, follows_from_answers
from advisor.recommend.ranking.cost_change import CostChange, compute_cost_change
from advisor.rules import Finding, RuleBook, Severity
from advisor.scenarios import ScenarioChange, list_differences
from advisor.sizing.counts import resize_node_groups

if TYPE_CHECKING:
    from advisor.recommend import Accepted, Advice, Departure, OptionRow, Recommender
    from advisor.recommend.edit_result import Edit
    from advisor.recommend.proposals.budget_offers import Offer

__all__ = [
    "ChangeEffect",
    "Changes",
    "DesignEvaluator",
    "EditedQuestion",
    "Session",
    "UndoEntry",
    "apply_changes",
    "compute_effect",
]

DesignEvaluator = Callable[[Design], Evaluation]
"""A function that evaluates a design with a fixed catalog, rule set and date."""

_EVALUATION_CACHE_SIZE: Final = 128
"""Entries are about 100 kB, and this many cover every architecture option."""
_UNDO_STEPS: Final = 200
_RESIZE_LABEL: Final = "Resize the nodes for the workload"


@dataclass(frozen=True, slots=True)
class ChangeEffect:
    """The effect of a change on cost, downtime and findings.

    Costs are in USD per month and downtime is in minutes per year (base case). Negative values are
    decreases. If the change is invalid, ``refused`` gives the reason and all other fields keep
    their defaults.
    """

    usd: Decimal = Decimal(0)
    usd_at_maximum: Decimal = Decimal(0)
    """Cost change with every node group at maximum size. Set only for fixes to node groups."""
    api_minutes: float = 0.0
    serving_minutes: float = 0.0
    appears: tuple[str, ...] = ()
    """IDs of rules that would start reporting a finding."""
    clears: tuple[str, ...] = ()
    """IDs of rules that would stop reporting a finding."""
    errors: int = 0
    """Change in the number of errors."""
    unpriced: int = 0
    """Change in the number of unpriced line items, which ``usd`` excludes."""
    unchanged: bool = False
    """Whether the design already has the requested values."""
    refused: str = ""
    usd_known: bool = True
    """False if the change affects lines that have no price."""
    evaluations: tuple[Evaluation, Evaluation] | None = field(
        default=None, compare=False, repr=False
    )
    """The design before and after the change, from which the properties are computed on request."""
    price: CostChange | None = None
    """For an option of a question: the change of the total, with the part of the nodes."""

    @property
    def cost_change(self) -> CostChange:
        """``usd``, with the usage charges that begin and end."""
        if self.price is not None:
            return self.price
        if self.evaluations is None:
            return CostChange(self.usd, (), ())
        return compute_cost_change(*self.evaluations)

    @property
    def scenario_changes(self) -> tuple[ScenarioChange, ...]:
        """The failure scenarios whose outcome changes."""
        if self.evaluations is None:
            return ()
        before, after = self.evaluations
        return tuple(list_differences(before.scenarios, after.scenarios))

    @property
    def new_findings(self) -> tuple[Finding, ...]:
        """The findings of the rules in ``appears``, worst first."""
        findings = recommend.list_new_findings(*self.evaluations) if self.evaluations else ()
        return tuple(finding for finding in findings if finding.rule in self.appears)

    @property
    def resolved_findings(self) -> tuple[Finding, ...]:
        """The findings of the rules in ``clears``, worst first."""
        findings = recommend.list_new_findings(*self.evaluations[::-1]) if self.evaluations else ()
        return tuple(finding for finding in findings if finding.rule in self.clears)


class EditedQuestion(NamedTuple):
    """The question that an edit answered, by its ID and its node group."""

    id: str
    pool: str | None = None


class UndoEntry(NamedTuple):
    """One entry of the undo history."""

    design: Design
    label: str
    context: AnswerContext
    question: EditedQuestion | None = None


class Session:
    """The current design and its edit history, with evaluations cached by design content."""

    def __init__(
        self,
        design: Design,
        evaluator: DesignEvaluator,
        *,
        saved: bool = True,
        catalog: Catalog | None = None,
        stored: bool = False,
        rules: RuleBook | None = None,
        chooses_tool_last: bool = False,
        keeps_answers: bool = False,
        is_preset: bool = False,
        recommends: bool = False,
        exported: Design | None = None,
    ) -> None:
        """Start a session.

        Args:
            saved: Whether ``design`` is already stored unchanged.
            catalog: The catalog that ``evaluator`` uses. The default is the bundled one.
            stored: Whether the design comes from a file, so that a new workload only offers to
                resize its nodes.
            rules: The rules that ``evaluator`` uses, whose fixes can repair a candidate design.
            chooses_tool_last: Whether the architecture picks the tool until one is chosen.
            keeps_answers: Whether each answer derives the rest of a design again, around the
                answers that the design records.
            is_preset: Whether the requests and the traffic of ``design`` are estimates.
            recommends: Whether the recommendations are accepted after the answers.
            exported: The last export of the folder whose design this is.
        """
        self._catalog = catalog or bundled()
        self._context = AnswerContext(
            follows_workload=not stored,
            chooses_tool_last=chooses_tool_last,
            keeps_answers=keeps_answers,
            is_preset=is_preset,
            recommends=recommends,
        )
        self._opened, self._exported = design, exported
        self._rules = rules
        self._recommender: Recommender | None = None
        self._judge = evaluator
        self._design = design
        self._saved: Design | None = design if saved else None
        self._undo: list[UndoEntry] = []
        self._redo: list[UndoEntry] = []
        self._known: OrderedDict[str, Evaluation] = OrderedDict()
        self._latest: tuple[Design, Evaluation] | None = None

    @property
    def design(self) -> Design:
        """The current design."""
        return self._design

    @property
    def evaluation(self) -> Evaluation:
        """The cost, availability and findings of the current design."""
        # The wizard asks on every key, and the key of the other cache takes a dump of the design.
        if self._latest is None or self._latest[0] is not self._design:
            self._latest = self._design, self.evaluate(self._design)
        return self._latest[1]

    @property
    def is_saved(self) -> bool:
        """Whether the current design equals what was last saved or opened."""
        return self._saved == self._design

    @property
    def undo_label(self) -> str:
        """The label of the edit that undo would revert, or an empty string."""
        return self._undo[-1].label if self._undo else ""

    @property
    def redo_label(self) -> str:
        """The label of the edit that redo would reapply, or an empty string."""
        return self._redo[-1].label if self._redo else ""

    @property
    def undo_question(self) -> EditedQuestion | None:
        """The question whose answer undo would revert, if that edit was an answer."""
        return self._undo[-1].question if self._undo else None

    @property
    def redo_question(self) -> EditedQuestion | None:
        """The question whose answer redo would give again, if that edit was an answer."""
        return self._redo[-1].question if self._redo else None

    def mark_saved(self, design: Design | None = None) -> None:
        """Record that ``design``, by default the current one, has been saved."""
        self._saved = design or self._design

    def mark_unsaved(self) -> None:
        """Record that what was saved is out of date."""
        self._saved = None

    def evaluate(self, design: Design) -> Evaluation:
        """Evaluate ``design``, reusing the cached result for identical content."""
        key = design.model_dump_json()
        return self._remember(key, self._known.get(key) or self._judge(design))

    def _remember(self, key: str, evaluation: Evaluation) -> Evaluation:
        self._known[key] = evaluation
        self._known.move_to_end(key)
        if len(self._known) > _EVALUATION_CACHE_SIZE:
            self._known.popitem(last=False)
        return evaluation

    @property
    def catalog(self) -> Catalog:
        """The catalog that the evaluator uses."""
        return self._catalog

    @property
    def rules(self) -> RuleBook | None:
        """The rules that the evaluator uses, if the session was given them."""
        return self._rules

    def set_evaluator(self, evaluator: DesignEvaluator, catalog: Catalog | None = None) -> None:
        """Replace the evaluation function, for example after a price refresh."""
        self._judge = evaluator
        self._catalog = catalog or self._catalog
        self._known.clear()
        self._latest = None
        self._recommender = None

    @property
    def running_design(self) -> Design | None:
        """What the cluster runs, without the edits since. None unless it is known to exist."""
        design = self._design
        if not cluster_exists(design):
            return None
        if self._exported is None and is_imported(design):
            from advisor.model.documents.baseline import read_baseline  # only an import has one

            if baseline := read_baseline(design):
                return baseline.model_copy(update={"origin": design.origin})
        return self._exported or (self._opened if cluster_exists(self._opened) else design)

    def note_export(self, exported: Design | None) -> None:
        """Record the last export of the folder that holds the design; None if it has left that."""
        self._exported, self._recommender = exported, None

    @property
    def recommender(self) -> Recommender:
        """The recommender for the session's current state."""
        if self._recommender is None:
            self._recommender = recommend.Recommender(
                self.evaluate,
                self._catalog,
                context=self._context,
                rules=self._rules,
                assess_setup=_assess_setup,
                running=self.running_design,
            )
        return self._recommender

    def list_options(self, decision: Decision, pool: str | None = None) -> tuple[Option, ...]:
        """Return the options that ``advise`` compares, without evaluating them."""
        return self.recommender.list_options(self._design, decision, pool)

    def advise(self, decision: Decision, pool: str | None = None) -> Advice:
        """Compare the options of a question, and recommend one."""
        return self.recommender.advise(self._design, decision, pool)

    def preview(self, decision: Decision, value: Value, pool: str | None = None) -> OptionRow:
        """Return what ``answer`` would change."""
        return self.recommender.preview(self._design, decision, value, pool)

    def answer(
        self, decision: Decision, value: Value, pool: str | None = None, *, fix: bool = False
    ) -> bool:
        """Answer a question as one undoable edit, and return whether the design changed.

        Giving an earlier answer again withdraws what the later ones changed. With ``fix``, no other
        answer can change this one. Raises ``DesignError`` if the answer is not possible.
        """
        edit = self.prepare_answer(decision, value, pool)
        changed = self.commit(edit, decision.title, EditedQuestion(decision.id, pool))
        if fix:
            held = value if decision.id == "pool-name" else get_answer(decision, edit.design, pool)
            group = value if decision.id == "pool-name" else pool
            fixed = {**self._context.fixed, (decision.id, group): held}
            self._set_context(replace(self._context, fixed=fixed))
        return changed

    def prepare_answer(self, decision: Decision, value: Value, pool: str | None = None) -> Edit:
        """Return the edit for an answer. Like each ``prepare_`` method, raises ``AdvisorError``."""
        return _evaluate(self.recommender.edit(self._design, [Answer(decision, value, pool)]))

    def prepare_changes(self, changes: Changes) -> Edit:
        """Return the edit for a fix or a saving, which is that of the answers it stands for."""
        from advisor.recommend.edits.fix_answers import (
            convert_to_answers,  # not for the first paint
        )

        design = self._design
        if not self.resizes_after_edits:
            return self.prepare_replacement(apply_changes(design, changes))
        return _evaluate(self.recommender.edit(design, convert_to_answers(design, changes)))

    def prepare_hand_back(self, decision: Decision, pool: str | None = None) -> Edit:
        """Return the edit that takes the recommendation, and lets it follow later answers."""
        return _evaluate(self.recommender.hand_back(self._design, decision, pool))

    def prepare_vpc(self, answers: Changes) -> Edit:
        """Return the edit that gives all answers of an existing VPC."""
        from advisor.recommend.edits.existing_vpc import move_into_vpc  # slow to import

        self._catalog.region(answers["placement.region"])  # rejects an unknown region
        context = self.recommender.derivation_context if self._context.keeps_answers else None
        return self.prepare_replacement(move_into_vpc(self._design, answers, context))

    @property
    def can_fit_budget(self) -> bool:
        """Whether the design has a budget, and follows its answers as a new cluster."""
        has_budget = self._design.goals.monthly_budget_usd is not None
        return has_budget and self._context.keeps_answers and follows_from_answers(self._design)

    def prepare_fit(self) -> Edit:
        """Return the edit that chooses the concessions for the budget again."""
        return _evaluate(self.recommender.edit(self._design, (), [Holder.BUDGET]))

    def prepare_confirmation(self) -> Edit:
        """Return the edit that adds what all arrival orders need. A stored design gets a note."""
        from advisor.recommend.proposals.confirmation import confirm_nodes  # slow to import

        context, is_stored = self.recommender.derivation_context, not self._context.follows_workload
        return _evaluate(confirm_nodes(self._design, context, is_stored=is_stored))

    def prepare_replacement(self, design: Design) -> Edit:
        """Return the edit that makes ``design`` the current one as it is."""
        from advisor.recommend.edit_result import Edit  # slow to import

        return _evaluate(Edit(self._design, design, self.recommender.derivation_context))

    def commit(self, edit: Edit, label: str, question: EditedQuestion | None = None) -> bool:
        """Make a prepared edit, and return whether the design changed. This derives nothing."""
        context = edit.run or self._context
        for answer in edit.answers:
            if isinstance(answer, Answer):
                context = record_answer(context, answer, edit.before, edit.design)
        self._remember(edit.design.model_dump_json(), edit.evaluation)
        changed = self._commit_edit(edit.design, label, question)
        self._set_context(context)
        return changed

    def is_answered(self, decision: Decision, pool: str | None = None) -> bool:
        """Return whether the design has an answer to the question that was given in this run."""
        answer = self._context.answers.get((decision.id, pool))
        return answer is not None and answer.is_set_in(self._design)

    def move_into_vpc(self, answers: Changes) -> bool:
        """Give all answers of an existing VPC as one undoable edit. Raises ``AdvisorError``."""
        return self.commit(self.prepare_vpc(answers), "Existing VPC", EditedQuestion("vpc"))

    def is_fixed(self, decision: Decision, pool: str | None = None) -> bool:
        """Return whether the question was answered with ``fix``."""
        return (decision.id, pool) in self._context.fixed

    def keep_node_counts(self, *names: str) -> None:
        """Treat the counts of these node groups, or of all, as set by the user."""
        groups = self._context.sized_groups.union(
            names or (p.name for p in self._design.nodes.pools)
        )
        self._set_context(replace(self._context, sized_groups=groups))

    def list_departures(self) -> tuple[Departure, ...]:
        """Return the architecture questions whose answer is not the recommended one."""
        return self.recommender.list_departures(self._design)

    def find_best_design(
        self, *, keep_answers: bool = False, since: Design | None = None
    ) -> Accepted:
        """Return what accepting every recommendation would lead to.

        Args:
            keep_answers: Whether the architecture answers of earlier runs stay.
            since: The design to list the changes from, by default the current one.
        """
        return self.recommender.accept_all(self._design, keep_answers=keep_answers, since=since)

    def find_newer_choice(self) -> Accepted | None:
        """Return what today's rules make of the answers, if the design holds earlier choices."""
        from advisor.recommend.derivation.stored_nodes import hold_stored_nodes  # slow to import

        held = hold_stored_nodes(self._design, self.recommender.derivation_context)
        if not held.origin.held:
            return None
        holders = [Holder.RULES, Holder.BUDGET] if follows_from_answers(held) else [Holder.RULES]
        released = self.recommender.edit(held, (), holders).design
        return self.recommender.accept_all(released, keep_answers=True, since=self._design)

    def accept_recommendations(self) -> tuple[Departure, ...]:
        """Accept every recommendation as one undoable edit, and return those that changed it."""
        accepted = self.find_best_design()
        self._commit_edit(accepted.design, "Accept all recommendations")
        return accepted.applied

    def is_derived(self, decision: Decision, pool: str | None = None) -> bool:
        """Return whether the answer to a question follows from the other answers."""
        if not has_derived_architecture(self._design):
            return False
        path = decision.path
        if is_field(path):
            return is_derived(self._design, path)
        if pool is not None:
            name = find_node_group(self._design, pool).name
            path = format_group_path(name, decision.path.rpartition("[].")[2])
        return path not in list_given_fields(self._design)

    @property
    def resize_offer(self) -> OptionRow | None:
        """The node counts for the new workload, if it changed and the nodes did not follow."""
        design, opened = self._design, self._opened
        if self._context.keeps_answers and has_derived_architecture(design):
            return None
        if (design.workload, design.goals) == (opened.workload, opened.goals):
            return None
        keep = self._context.kept_groups
        resized = resize_node_groups(design, self._catalog, keep=keep)
        as_opened = design.model_copy(update={"workload": opened.workload, "goals": opened.goals})
        needed_before = resize_node_groups(as_opened, self._catalog, keep=keep)
        if resized is design or resized.nodes == needed_before.nodes:
            return None
        option = Option(None, _RESIZE_LABEL, "")
        return recommend.OptionRow(
            option, "", False, self.evaluation, self.evaluate(resized), resized
        )

    def accept_resize(self) -> bool:
        """Apply ``resize_offer``, and return whether there was one."""
        offer = self.resize_offer
        return bool(offer and offer.design and self._commit_edit(offer.design, _RESIZE_LABEL))

    def _set_context(self, context: AnswerContext) -> None:
        self._context, self._recommender = context, None

    def apply(self, changes: Changes, label: str = "") -> bool:
        """Apply ``changes`` and return whether the design changed.

        Raises ``DesignError`` and keeps the current design if the result is invalid.
        """
        return self._commit_edit(apply_changes(self._design, changes), label or ", ".join(changes))

    @property
    def resizes_after_edits(self) -> bool:
        """Whether a fix or a saving gets the nodes that it needs. A file asks before resizing."""
        context = self._context
        is_new = has_derived_architecture(self._design) or context.follows_workload
        return context.keeps_answers and is_new

    def preview_edit(self, changes: Changes) -> Design:
        """Return the design of ``prepare_changes``."""
        return self.prepare_changes(changes).design

    def list_budget_offers(self) -> list[Offer]:
        """Return the changes of answers that would bring a derived design within its budget."""
        from advisor.recommend.proposals.budget_offers import (
            list_offers_for_design,  # slow to import
        )

        context = self.recommender.derivation_context
        return list_offers_for_design(self._design, context)

    def copy(self) -> Session:
        """Return a session for another thread, which shares no cache or history with this one.

        Call this in the thread that owns the session.
        """
        other = copy(self)
        other._undo, other._redo = list(self._undo), list(self._redo)
        other._known, other._recommender = self._known.copy(), None
        return other

    def start_variant(self, design: Design) -> Session:
        """Return a session for another stored design, as ``ask --keep-answers`` edits it."""
        return Session(
            design,
            self._judge,
            catalog=self._catalog,
            stored=True,
            rules=self._rules,
            keeps_answers=True,
        )

    def replace(self, design: Design, label: str, question: EditedQuestion | None = None) -> bool:
        """Replace the whole design as a single undoable edit."""
        return self._commit_edit(design, label, question)

    def amend(self, design: Design) -> None:
        """Make ``design`` the result of the last edit, without a new undo step."""
        self._design = design

    def continue_with(self, design: Design) -> None:
        """Go on with another stored design of the cluster. No undo leads back to this one.

        Raises ``AdvisorError`` and changes nothing if ``design`` cannot be evaluated.
        """
        self.evaluate(design)
        self._design = self._saved = self._opened = design
        self._undo, self._redo = [], []
        context = _forget_answers(self._context)
        self._set_context(replace(context, follows_workload=False, is_preset=False))

    def rebase(
        self,
        move: Callable[[Design], Design],
        move_saved: Callable[[Design], Design] | None = None,
    ) -> None:
        """Pass the design and its whole history through ``move``, without a new undo step.

        If ``move`` raises ``AdvisorError`` for the current design, nothing changes. Another step
        for which it does is dropped. ``move_saved`` replaces it for the design that was saved.
        """
        design = move(self._design)
        self.evaluate(design)
        self._undo, self._redo = (_rebase_steps(s, move, design) for s in (self._undo, self._redo))
        saved, self._saved = self._saved, None
        with suppress(AdvisorError):
            self._saved = saved and (move_saved or move)(saved)
            self._opened = (move_saved or move)(self._opened)
        self._design = design
        self._set_context(_forget_answers(self._context))

    def _commit_edit(
        self, design: Design, label: str, question: EditedQuestion | None = None
    ) -> bool:
        if design == self._design:
            return False
        # An unknown region or parameter must fail here, before the design becomes current.
        self.evaluate(design)
        self._undo.append(UndoEntry(self._design, label, self._context, question))
        del self._undo[:-_UNDO_STEPS]
        self._redo.clear()
        self._design = design
        return True

    def undo(self) -> str:
        """Revert the last edit and return its label, or an empty string if there is none."""
        return self._move_through_history(self._undo, self._redo)

    def redo(self) -> str:
        """Reapply the last undone edit and return its label, or an empty string."""
        return self._move_through_history(self._redo, self._undo)

    def _move_through_history(self, source: list[UndoEntry], target: list[UndoEntry]) -> str:
        if not source:
            return ""
        step = source.pop()
        target.append(step._replace(design=self._design, context=self._context))
        self._design = step.design
        self._set_context(step.context)
        return step.label

    def what_if(self, changes: Changes) -> ChangeEffect:
        """Return the effect that ``changes`` would have, without applying them."""
        try:
            design = apply_changes(self._design, changes)
            if design == self._design:
                return ChangeEffect(unchanged=True)
            return compute_effect(self.evaluation, self.evaluate(design))
        except AdvisorError as problem:
            return ChangeEffect(refused=problem.message)


def _evaluate(edit: Edit) -> Edit:
    """Evaluate in the thread that prepares the edit, where an unknown Region must fail."""
    _ = edit.evaluation
    return edit


def _rebase_steps(
    steps: list[UndoEntry], move: Callable[[Design], Design], current: Design
) -> list[UndoEntry]:
    moved: list[UndoEntry] = []
    for step in reversed(steps):
        with suppress(AdvisorError):
            if (design := move(step.design)) != (moved[-1].design if moved else current):
                moved.append(step._replace(design=design, context=_forget_answers(step.context)))
    return moved[::-1]


def _forget_answers(context: AnswerContext) -> AnswerContext:
    """The way back to an earlier answer would restore values of the design before its rebase."""
    return replace(context, withdrawals={}, answers={})


def _assess_setup(design: Design, path: str, catalog: Catalog) -> AnswerSetup | None:
    from advisor.formats.answer_setup import assess_setup  # only platform questions need it

    return assess_setup(design, path, catalog)


def compute_effect(before: Evaluation, after: Evaluation) -> ChangeEffect:
    """Return the difference from ``before`` to ``after``."""
    fired_before = {finding.rule for finding in before.findings.fired}
    fired_after = {finding.rule for finding in after.findings.fired}
    api = after.availability.api.estimate.base - before.availability.api.estimate.base
    serving = after.availability.serving.estimate.base - before.availability.serving.estimate.base
    return ChangeEffect(
        usd=after.bill.total - before.bill.total,
        api_minutes=api,
        serving_minutes=serving,
        appears=tuple(sorted(fired_after - fired_before)),
        clears=tuple(sorted(fired_before - fired_after)),
        errors=after.findings.count(Severity.ERROR) - before.findings.count(Severity.ERROR),
        unpriced=len(after.bill.unpriced) - len(before.bill.unpriced),
        usd_known=after.bill.omits_same_items(before.bill),
        evaluations=(before, after),
    )
