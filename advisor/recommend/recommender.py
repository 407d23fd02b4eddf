"""Compares the options of a question for one design, and recommends one."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace
from typing import Final

from advisor import decisions
from advisor.catalog import Catalog
from advisor.changes import describe_losses, list_losses
from advisor.decisions import Decision, Input, Option, Step
from advisor.decisions.decision import Value
from advisor.decisions.offers import name_tool
from advisor.decisions.questions.ingress_traffic import TRAFFIC_QUESTIONS
from advisor.decisions.questions.zone_count import choose_zones
from advisor.decisions.registry import are_values_equal, find_node_group
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.model.derived_fields import has_derived_architecture
from advisor.model.design import Design, cluster_exists, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.recommend.acceptance import derive_recommended, list_net_changes
from advisor.recommend.answers.applying import (
    Answer,
    AnswerContext,
    QuestionKey,
    forget_answer,
)
from advisor.recommend.answers.given import MANAGED, Holder, follows_from_answers
from advisor.recommend.answers.node_counts import COUNT_QUESTIONS
from advisor.recommend.answers.provisioners import CONTROL_PLANE_FIELDS
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.etcd_size import DATABASE_SIZE
from advisor.recommend.derivation.stored_nodes import (
    hold_stored_nodes,
    release_holds,
)
from advisor.recommend.derivation.type_advice import choose_instance_types
from advisor.recommend.edit_result import Answers, Edit
from advisor.recommend.edits.answered_fields import list_fields_of_question
from advisor.recommend.edits.edit import edit, may_change_nodes
from advisor.recommend.options import node_options
from advisor.recommend.options.advice import Accepted, Advice, Departure, Recommendation
from advisor.recommend.options.capacity_level import advise_on_capacity_level
from advisor.recommend.options.objections import (
    find_objection,
    find_unknown_risk,
    object_to_setup,
)
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.options.selection import describe_remaining_problem, select_option
from advisor.recommend.options.setup import SetupAssessor, add_setup, is_platform_question
from advisor.recommend.options.stars import recommend_choice
from advisor.recommend.ranking.ordering import (
    Candidate,
    Criterion,
    Scope,
    build_scope,
)
from advisor.recommend.stages import STAGED_QUESTIONS, Choice
from advisor.recommend.stages.cidrs import CIDR_FIELDS
from advisor.recommend.stages.subnets import CUSTOM_NETWORKING
from advisor.rules import RuleBook
from advisor.sizing.unschedulable import UnschedulableWorkloadError

_MOST_ROWS: Final = 20
"""Longer lists, such as Regions, are previewed one option at a time."""
_SELF_MANAGED_FIELDS: Final = ("etcd.topology", "etcd.members", "control_plane.count")
_COUNT_QUESTIONS: Final = ("pool-min", "pool-max")


class Recommender:
    """Recommends answers, given a way to evaluate designs.

    Args:
        evaluate: Called for every option, so it should cache if questions are revisited.
        context: The answers of this run. No recommendation for one question undoes another.
        rules: The rules of ``evaluate``, whose fixes a derivation applies.
        assess_setup: Says who sets up each option of a platform question.
        running: What an existing cluster runs, if the design may have been edited since.
    """

    def __init__(
        self,
        evaluate: Callable[[Design], Evaluation],
        catalog: Catalog,
        *,
        context: AnswerContext | None = None,
        rules: RuleBook | None = None,
        assess_setup: SetupAssessor | None = None,
        running: Design | None = None,
    ) -> None:
        self._assess_setup, self._running = assess_setup, running
        self._evaluate = evaluate
        self._catalog = catalog
        self.derivation_context = DerivationContext(evaluate, catalog, rules)
        self._context = context or AnswerContext()
        self._design: Design | None = None
        self._baseline: Evaluation | None = None
        self._choices: Mapping[str, Choice] | None = None
        self._held: tuple[Design, Design] | None = None
        self._options: dict[QuestionKey, tuple[Option, ...]] = {}
        self._rows: dict[tuple[QuestionKey, str], OptionRow] = {}
        self._advice: dict[QuestionKey, Advice] = {}

    def evaluate_baseline(self, design: Design) -> Evaluation:
        """Return the evaluation of ``design``, and drop the cached results of any other."""
        if design is not self._design or self._baseline is None:
            self._baseline = self._evaluate(design)
            self._design, self._options, self._rows, self._advice = design, {}, {}, {}
            self._choices = None
        return self._baseline

    def apply(
        self, design: Design, decision: Decision, value: Value, pool: str | None = None
    ) -> Design:
        """Return ``design`` with an answer. Raises ``DesignError`` if that is not possible."""
        return self.edit(design, [Answer(decision, value, pool)]).design

    def edit(
        self, design: Design, answers: Answers, release: Collection[str | Holder] = ()
    ) -> Edit:
        """Return the result of ``edit`` for this run. Raises ``AdvisorError``."""
        run = self._context
        start = (
            self._hold_stored_nodes(design) if may_change_nodes(design, answers, run) else design
        )
        result = edit(start, answers, self.derivation_context, release=release, answer_context=run)
        return replace(result, before=design)

    def _hold_stored_nodes(self, design: Design) -> Design:
        """Every option of a question starts from the same design, so the result is kept."""
        if self._held is None or self._held[0] is not design:
            self._held = design, hold_stored_nodes(design, self.derivation_context)
        return self._held[1]

    def hand_back(self, design: Design, decision: Decision, pool: str | None) -> Edit:
        """Take the recommendation. In a derived design, it then follows later answers again."""
        advice, context = (
            self.advise(design, decision, pool).recommendation,
            self.derivation_context,
        )
        taken = Edit(design, design, context)
        if advice is not None and not advice.is_current:  # it removes the answers that it excludes
            taken = self.edit(design, [Answer(decision, advice.value, pool)])
        if not has_derived_architecture(design):
            return taken
        after = derive_without_answer(taken.design, decision, pool, context)
        if advice and not overrules_advice(design, decision, advice):
            answer = Answer(decision, advice.value, pool)
            if not answer.is_set_in(after):  # no derivation would keep it
                return self.edit(design, [answer])
        return Edit(design, after, context, run=forget_answer(self._context, after, decision, pool))

    def accept_all(
        self, design: Design, *, keep_answers: bool = False, since: Design | None = None
    ) -> Accepted:
        """Return the design with every recommendation, the net changes, and what is left.

        Args:
            keep_answers: Whether the architecture answers of earlier runs stay.
            since: The design to list the changes from, by default ``design``.
        """
        context = self.derivation_context
        # Accepting overrules this run's answers, but never moves a CIDR that was given, and it
        # sizes etcd for a database that was.
        answers = self._context.answers.items()
        fields = (*CIDR_FIELDS, DATABASE_SIZE)
        kept = {key: answer for key, answer in answers if answer.decision.path in fields}
        run = replace(self._context, answers=kept)
        derivation = derive_recommended(design, run, context, keep_answers=keep_answers)
        after = Recommender(self._evaluate, self._catalog, context=run, rules=context.rules)
        if not (keep_answers or has_derived_architecture(design)):
            resized = after.follow_node_group_advice(derivation.design)
            if resized is not derivation.design:  # other nodes can lift an objection to a choice
                second = derive_recommended(resized, run, context, keep_answers=False)
                resized = after.follow_node_group_advice(second.design)
                derivation = replace(
                    second,
                    design=resized,
                    evaluation=self._evaluate(resized),
                    fixes=(*derivation.fixes, *second.fixes),
                )
        changes = list_net_changes(since or design, derivation, run, self.preview, context)
        left = () if keep_answers else after.list_departures(derivation.design)
        return Accepted(derivation.design, changes, left)

    def follow_node_group_advice(self, design: Design) -> Design:
        """Follow the advice on the user's own node groups once. A running group keeps its types."""
        for decision, pool in list_architecture_questions(design):
            if pool is None or (decision.id == "pool-types" and cluster_exists(design)):
                continue
            if departure := self.find_departure(design, decision, pool):
                design = self.apply(design, decision, departure.recommendation.value, pool)
        return design

    def _is_fixed(self, decision: Decision) -> bool:
        """Return whether this run has fixed the answer to a question about the whole cluster."""
        return (decision.id, None) in self._context.fixed

    def list_options(
        self, design: Design, decision: Decision, pool: str | None = None
    ) -> tuple[Option, ...]:
        """Return the options that ``advise`` compares, without evaluating them."""
        self.evaluate_baseline(design)
        if (decision.id, pool) not in self._options:
            self._options[decision.id, pool] = self._build_options(design, decision, pool)
        return self._options[decision.id, pool]

    def _build_options(
        self, design: Design, decision: Decision, pool: str | None
    ) -> tuple[Option, ...]:
        if pool is not None and decision.id == "pool-types":
            kept = self._context.kept_groups
            options = node_options.list_instance_type_options(design, pool, self._catalog, kept)
            planned = choose_instance_types(design, pool, self._catalog)
            if planned is None or any(option.value == planned.value for option in options):
                return options
            return (
                *options,
                node_options.describe_instance_types(planned.value, design, self._catalog),
            )
        if pool is not None and decision.id in _COUNT_QUESTIONS:
            return node_options.list_node_count_options(decision, design, pool, self._catalog)
        if decision.input not in (Input.CHOICE, Input.SWITCH):
            return ()
        options = decisions.list_offered_options(decision, design, self._catalog, pool)
        return options if len(options) <= _MOST_ROWS else ()

    def preview(
        self, design: Design, decision: Decision, value: Value, pool: str | None = None
    ) -> OptionRow:
        """Return what any one answer would change."""
        baseline = self.evaluate_baseline(design)
        key = ((decision.id, pool), repr(value))
        if key not in self._rows:
            row = self._build_row(baseline, design, Answer(decision, value, pool))
            if self._assess_setup and row.design and is_platform_question(decision, design):
                row = add_setup(row, self._assess_setup(row.design, row.path, self._catalog))
            self._rows[key] = row
        return self._rows[key]

    def _build_row(self, baseline: Evaluation, design: Design, answer: Answer) -> OptionRow:
        # Imported lazily: a search uses the recommender, but builds no rows.
        from advisor.recommend.options.previews import assume_shared_gateway, price_on_same_nodes

        decision, _, pool = answer
        option = self._find_option(design, answer)
        path = decision.path.replace("[]", f"[{pool}]")
        running = (self._running or design) if cluster_exists(design) else None
        if answer.is_set_in(design):
            return OptionRow(
                option, path, True, baseline, baseline, design, decision=decision, running=running
            )
        try:
            edited = self.edit(design, [answer])
            result, evaluation = edited.design, edited.evaluation
        except AdvisorError as error:
            option = replace(option, switches_to="")
            return OptionRow(option, path, False, baseline, None, None, error.message)
        option = replace(option, switches_to=_name_switch(decision, design, result))
        row = OptionRow(option, path, False, baseline, evaluation, result, decision=decision)
        row = replace(row, edit=edited, running=running if cluster_exists(result) else None)
        return price_on_same_nodes(assume_shared_gateway(row, self._evaluate))

    def _find_option(self, design: Design, answer: Answer) -> Option:
        decision, value, pool = answer
        for option in self.list_options(design, decision, pool):
            if are_values_equal(option.value, value):
                return option
        if decision.id == "pool-types" and value:
            return node_options.describe_instance_types(value, design, self._catalog)
        return Option(value, decisions.label(decision.path, value), "")

    def advise(self, design: Design, decision: Decision, pool: str | None = None) -> Advice:
        """Compare the options of a question, and recommend one unless it is a preference."""
        self.evaluate_baseline(design)
        if (decision.id, pool) not in self._advice:
            self._advice[decision.id, pool] = self._build_advice(design, decision, pool)
        return self._advice[decision.id, pool]

    def _build_advice(self, design: Design, decision: Decision, pool: str | None) -> Advice:
        if decision.id == "zones":
            return self._advise_on_zones(design, decision)
        options = self.list_options(design, decision, pool)
        rows = tuple(self.preview(design, decision, option.value, pool) for option in options)
        if decision.path == CAPACITY_FIELD:
            return advise_on_capacity_level(decision, rows)
        if _is_requirement(decision) or not any(row.evaluation for row in rows):
            return Advice(decision, pool, rows, None, _explain_no_recommendation(decision))
        if is_assumed(design.origin.assumed, rows[0].path):
            return Advice(decision, pool, rows, None, _explain_assumed_answer(rows[0]))
        is_staged = decision.id in STAGED_QUESTIONS or decision.path == CUSTOM_NETWORKING
        # These stages choose only if a goal or the subnets leave no other answer.
        is_optional = decision.id in ("region-mode", "api-scheme", "metrics", "logging")
        if is_staged and not (is_optional and self._find_choice(design, decision) is None):
            return self._advise_by_stage(design, decision, rows)
        if pool is not None and (advice := self._advise_by_sizer(design, decision, pool, rows)):
            return advice
        always = decisions.is_architecture_question(decision, design)
        scope = self._build_scope(design, decision, always=always)
        candidates = {
            self._build_candidate(design, decision, row, scope): row
            for row in rows
            if row.evaluation
        }
        recommendation, note = select_option(decision, candidates, always=always)
        advice = Advice(decision, pool, rows, recommendation, note)
        if recommendation is None:
            return advice
        return replace(advice, recommendation=self._complete(design, advice, recommendation))

    def _advise_by_stage(
        self, design: Design, decision: Decision, rows: tuple[OptionRow, ...]
    ) -> Advice:
        choice: Choice | None = Choice(decisions.get_answer(decision, design), "")
        if not self._is_fixed(decision):
            choice = self._find_choice(design, decision)
        if choice and choice.is_forced:
            return Advice(decision, None, rows, None, choice.reason)
        recommendation = recommend_choice(decision, choice, rows) if choice else None
        if recommendation is None:
            is_open = is_assumed(design.origin.assumed, "goals.environment")
            note = "Set the environment to get a recommendation." if is_open else ""
            return Advice(decision, None, rows, None, note)
        advice = Advice(decision, None, rows, recommendation)
        row = advice.recommended_row
        assert row is not None
        assert row.evaluation is not None
        note = describe_remaining_problem(decision, Candidate("", row.evaluation), rows)
        return Advice(decision, None, rows, self._complete(design, advice, recommendation), note)

    def _find_choice(self, design: Design, decision: Decision) -> Choice | None:
        """Return what the derivation chooses for a question, if it were not answered."""
        run = self._context
        if not has_derived_architecture(design):  # its record does not hold this run's answers
            held = {key: a.value for key, a in run.answers.items() if a.is_set_in(design)}
            run = replace(run, fixed={**held, **run.fixed})
            if design.goals.monthly_budget_usd is None:  # the choices are for its present nodes
                run = replace(run, sized_groups=frozenset(p.name for p in design.nodes.pools))
        fixed = {key: value for key, value in run.fixed.items() if key[0] != decision.id}
        is_given = decision.path in design.origin.given or len(fixed) < len(run.fixed)
        try:
            if self._choices is None:
                self._choices = self._derive_choices(design, run)
            choice = self._choices.get(decision.id)
            is_kept = choice is not None and choice.criterion is Criterion.KEEP
            if not is_given or is_kept or decision.path in CONTROL_PLANE_FIELDS:
                return choice
            # A given answer also constrains the other stages and the concessions.
            free = self._derive_choices(design, replace(run, fixed=fixed), decision.path)
            return free.get(decision.id)
        except UnschedulableWorkloadError:
            return None

    def _derive_choices(
        self, design: Design, run: AnswerContext, *free: str
    ) -> Mapping[str, Choice]:
        keeps = has_derived_architecture(design)
        # What the design holds from earlier rules is not what is recommended.
        design = release_holds(self._hold_stored_nodes(design), (Holder.RULES, *free))
        return derive_recommended(design, run, self.derivation_context, keep_answers=keeps).choices

    def _advise_by_sizer(
        self, design: Design, decision: Decision, pool: str, rows: tuple[OptionRow, ...]
    ) -> Advice | None:
        """Recommend the instance types that the sizer plans; None for a group of the user's."""
        if decision.id != "pool-types":
            return None
        choice = choose_instance_types(design, pool, self._catalog)
        recommendation = recommend_choice(decision, choice, rows) if choice else None
        if recommendation is None:
            return None
        advice = Advice(decision, pool, rows, recommendation)
        return replace(advice, recommendation=self._complete(design, advice, recommendation))

    def _build_scope(self, design: Design, decision: Decision, *, always: bool) -> Scope:
        topics = ("nodes.pools",) if always else ()
        return build_scope(self.evaluate_baseline(design), *topics)._replace(question=decision.id)

    def _advise_on_zones(self, design: Design, decision: Decision) -> Advice:
        """Return the advice on the number of AZs, as a list of particular AZs."""
        advice = self.advise(design, decisions.ZONE_COUNT)
        recommendation = advice.recommendation
        if recommendation is not None:
            zones = choose_zones(design, recommendation.value)
            recommendation = replace(recommendation, value=zones)
        return Advice(decision, None, (), recommendation, advice.note)

    def _build_candidate(
        self, design: Design, decision: Decision, row: OptionRow, scope: Scope
    ) -> Candidate:
        assert row.evaluation is not None
        assert row.design is not None
        objection = None
        if not row.is_current:
            objection = find_objection(decision, design, row.design, self._catalog, self._context)
            if objection is None or not objection.is_final:
                objection = object_to_setup(row) or find_unknown_risk(row) or objection
        return Candidate(row.name, row.priced_alone, objection, scope)

    def _complete(
        self, design: Design, advice: Advice, recommendation: Recommendation
    ) -> Recommendation:
        """Add what the comparison of the options cannot say."""
        decision, pool, row = advice.decision, advice.pool, advice.recommended_row
        reason = recommendation.reason
        if (decision.id, pool) in self._context.fixed and recommendation.is_current:
            return replace(
                recommendation, reason="You fixed this answer.", criterion=Criterion.KEEP
            )
        is_tie = recommendation.criterion is Criterion.EQUIVALENT
        if pool is not None and decision.id in _COUNT_QUESTIONS and is_tie:
            reason = node_options.explain_node_count(decision, design, pool, self._catalog)
        elif pool is not None and decision.id == "pool-types" and not reason:
            from advisor.sizing.shortlist import explain_fixed_instance_types  # it loads the sizer

            group = find_node_group(design, pool)
            reason = explain_fixed_instance_types(group, self._catalog)
        reason = reason or "No other option suits this design."
        recommendation = replace(recommendation, reason=reason)
        if row is None or row.design is None or row.is_current:
            return recommendation
        losses = list_losses(design, row.design, self._catalog) if is_imported(design) else ()
        caution = f"Caution: {describe_losses(losses)}." if losses else ""
        return replace(recommendation, caution=caution, needs_new_cluster=row.replaces_cluster)

    def iter_advice(self, design: Design, *, known_only: bool = False) -> Iterator[Advice]:
        """Yield the advice on each architecture question, in wizard order.

        ``known_only`` skips those that an import does not answer, which have no recommendation.
        """
        for decision, pool in list_architecture_questions(design):
            if not (known_only and _is_unanswered(design, decision, pool)):
                yield self.advise(design, decision, pool)

    def list_departures(self, design: Design) -> tuple[Departure, ...]:
        """Return the architecture questions whose answer is neither fixed nor recommended."""
        questions = list_architecture_questions(design)
        return tuple(filter(None, (self.find_departure(design, *q) for q in questions)))

    def find_departure(
        self, design: Design, decision: Decision, pool: str | None
    ) -> Departure | None:
        """Return how the answer to one question differs from the recommendation, if it does."""
        if (decision.id, pool) in self._context.fixed or _is_unanswered(design, decision, pool):
            return None
        self.evaluate_baseline(design)
        if decision.id in STAGED_QUESTIONS:  # comparing the options is only needed for a departure
            choice = self._find_choice(design, decision)
            if choice is None or Answer(decision, choice.value).is_set_in(design):
                return None
        advice = self.advise(design, decision, pool)
        recommendation, row, current = (
            advice.recommendation,
            advice.recommended_row,
            advice.current_row,
        )
        if recommendation is None or row is None or current is None or row is current:
            return None
        usd = row.cost_change.shown_usd
        return Departure(decision, pool, current.option.label, recommendation, usd)


def derive_without_answer(
    design: Design, decision: Decision, pool: str | None, context: DerivationContext
) -> Design:
    """Derive ``design`` again as if the question had never been answered."""
    design = hold_stored_nodes(design, context)
    released = release_holds(design, list_fields_of_question(design, decision, pool))
    if released == design:
        return design
    # The answer may have been all that ruled out EKS.
    stays = decision.path in _SELF_MANAGED_FIELDS and not design.control_plane.managed
    return edit(released, [{MANAGED: False}] if stays else (), context).design


def overrules_advice(design: Design, decision: Decision, advice: Recommendation) -> bool:
    """Return whether the derived answer wins over a recommendation that differs from it."""
    if decision.id in COUNT_QUESTIONS:  # their advice accepts any count that is large enough
        return True
    # A stage recommends IPv6 or Auto Mode only because the user chose it.
    return advice.is_current and decision.id in STAGED_QUESTIONS and follows_from_answers(design)


def list_architecture_questions(design: Design) -> list[tuple[Decision, str | None]]:
    """Return the questions that always have a recommendation, once for each node group."""
    questions: list[tuple[Decision, str | None]] = []
    for decision in decisions.list_wizard_decisions(design):
        if decision.id == "zones" or not decisions.is_architecture_question(decision, design):
            continue
        if not decision.pool:
            questions.append((decision, None))
            continue
        # A field path reads a numeric name as a position.
        names = (str(i) if p.name.isdecimal() else p.name for i, p in enumerate(design.nodes.pools))
        questions += [(decision, n) for n in names if decisions.applies_to(decision, design, n)]
    return questions


def _is_unanswered(design: Design, decision: Decision, pool: str | None) -> bool:
    path = decision.path.replace("[]", f"[{pool}]")
    return path != CAPACITY_FIELD and is_assumed(design.origin.assumed, path)


def _is_requirement(decision: Decision) -> bool:
    return decision.step is Step.WHAT_FOR or decision in TRAFFIC_QUESTIONS


def _explain_assumed_answer(row: OptionRow) -> str:
    """A rule can report that the files lack something, which the question must not contradict."""
    for finding in row.baseline.findings.fired:
        if finding.path == row.path:
            return f"{finding.title}, as far as the imported files show."
    return "The imported file does not show this setting. Set it to get a recommendation."


def _explain_no_recommendation(decision: Decision) -> str:
    if _is_requirement(decision) and decision.id != "name":
        return "This depends on your requirements, so no option is recommended."
    if decision.id == "region":
        return "Choose by your users' location and by data residency rules."
    if decision.input in (Input.CHOICE, Input.MANY, Input.NUMBER):
        return "This is your choice. If a value causes a problem, a finding says so."
    return ""


def _name_switch(decision: Decision, before: Design, after: Design) -> str:
    """Name the platform that an option leads to, which earlier answers also decide."""
    if decision.id == "control-plane":
        return ""
    was_eks, is_eks = before.control_plane.managed, after.control_plane.managed
    if decision.id != "tool" and after.provisioner.tool != before.provisioner.tool:
        tool = name_tool(after.provisioner.tool)
        return f"EKS with {tool}" if is_eks and not was_eks else tool
    if was_eks == is_eks:
        return ""
    return "EKS" if is_eks else "self-managed"
