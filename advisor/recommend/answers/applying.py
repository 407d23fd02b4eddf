"""Applies an answer to a design, with everything that follows from it.

That is: dependent changes, the recommended settings of a new platform, the node counts, the fixed
answers, and withdrawing what an earlier answer to the same question changed.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Final, NamedTuple

from pydantic import ValidationError

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions import Decision, Step
from advisor.decisions.decision import Value
from advisor.decisions.lookup.question_names import find_question
from advisor.decisions.lookup.typed_values import format_answer
from advisor.decisions.offers import (
    build_cloudformation_patch,
    is_option_possible,
    requires_self_managed,
)
from advisor.decisions.registry import are_values_equal
from advisor.errors import AdvisorError, DesignError, NotFoundError
from advisor.evaluate import Evaluation
from advisor.model.changes import apply_changes
from advisor.model.derived_fields import (
    COUNT_FIELDS,
    format_group_path,
    has_derived_architecture,
    list_given_fields,
)
from advisor.model.design import Design, cluster_exists
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.model.text import printable
from advisor.model.vocabulary import Cni, Tool
from advisor.recommend.answers.estimates import (
    estimate_workload,
    get_estimate_basis,
    list_estimates,
)
from advisor.recommend.answers.given import follows_from_answers
from advisor.recommend.answers.node_counts import (
    COUNT_QUESTIONS,
    adjust_node_counts,
    copy_node_counts,
)
from advisor.recommend.answers.patches import complete_settings
from advisor.recommend.answers.provisioners import CONTROL_PLANE_FIELDS
from advisor.recommend.ranking.platform_names import get_platform_name
from advisor.rules import Severity

QuestionKey = tuple[str, str | None]
"""A decision ID and, for a question about a node group, the group's name."""

_ALSO_RESTORED_BY: Final = ("control-plane", "tool", "load-balancer", "ingress")
"""Questions that other answers change, and whose earlier answer then withdraws those too."""
Tree = Any
"""A design, or a part of one, as plain JSON values."""


class Withdrawal(NamedTuple):
    """How to return to an earlier answer: every difference from ``after`` back to ``before``."""

    answer: Any
    before: Design
    after: Design

    def apply(self, design: Design, on_edit: Design | None = None) -> Design | None:
        """Return ``design`` without the answer's changes, or None if that is not a valid design.

        A field that was edited since keeps its value, or takes that of ``on_edit``.
        """
        if design == self.after:
            return self.before
        trees = (design, self.after, self.before, on_edit or design)
        try:
            return Design.model_validate(_merge(*(tree.model_dump(mode="json") for tree in trees)))
        except ValidationError:
            return None


def _merge(now: Tree, after: Tree, before: Tree, on_edit: Tree) -> Tree:
    """Merge three ways. None stands for a key or a named item that is absent."""
    if now == after:
        return before
    trees = (now, after, before, on_edit)
    if all(isinstance(tree, dict) for tree in trees):
        return _merge_mappings(*trees)
    if all(map(_is_named_list, trees)):
        by_name = ({item["name"]: item for item in tree} for tree in trees)
        return list(_merge_mappings(*by_name).values())
    return on_edit


def _merge_mappings(
    now: dict[str, Tree], after: dict[str, Tree], before: dict[str, Tree], on_edit: dict[str, Tree]
) -> dict[str, Tree]:
    merged = {}
    for key in {**before, **now}:
        value = _merge(now.get(key), after.get(key), before.get(key), on_edit.get(key))
        if value is not None or (key in before and key in now):
            merged[key] = value
    return merged


def _is_named_list(tree: Tree) -> bool:
    return isinstance(tree, list) and all(isinstance(i, dict) and "name" in i for i in tree)


@dataclass(frozen=True, slots=True)
class AnswerContext:
    """What one run of the wizard or ``ask`` knows about a design, beyond the design itself."""

    fixed: Mapping[QuestionKey, Value] = field(default_factory=dict)
    """The answers that no other answer may change."""
    sized_groups: frozenset[str] = frozenset()
    """The node groups whose counts the user set."""
    edited_groups: frozenset[str] = frozenset()
    """The node groups in which an answer changed anything."""
    follows_workload: bool = True
    """Whether a new workload resizes the nodes. In a stored design, it does not."""
    withdrawals: Mapping[QuestionKey, tuple[Withdrawal, ...]] = field(default_factory=dict)
    """The way back to each earlier answer, oldest first."""
    answers: Mapping[QuestionKey, Answer] = field(default_factory=dict)
    """The latest answer to each question."""
    chooses_tool_last: bool = False
    """Whether the architecture picks the tool, and choosing a tool keeps the control plane type."""
    keeps_answers: bool = False
    """Whether earlier answers stay and the rest is derived after each answer, as in the wizard."""
    recommends: bool = False
    """Whether the recommendations are accepted after the answers."""
    is_preset: bool = False
    """Whether the design is a preset, whose estimates are marked once the workload is answered."""

    @property
    def has_own_nodes(self) -> bool:
        """Whether the user set something in a node group, which planning again would lose."""
        return bool(self.kept_groups or self.edited_groups) or any(pool for _, pool in self.fixed)

    @property
    def kept_groups(self) -> frozenset[str]:
        """The node groups that must not be resized."""
        fixed = {pool for question, pool in self.fixed if pool and question in COUNT_QUESTIONS}
        return self.sized_groups | fixed


class Answer(NamedTuple):
    """A value for one question."""

    decision: Decision
    value: Value
    pool: str | None = None

    def is_set_in(self, design: Design) -> bool:
        """Return whether ``design`` has this answer."""
        try:
            return are_values_equal(
                decisions.get_answer(self.decision, design, self.pool), self.value
            )
        except NotFoundError:
            return False


class AnswerApplier(NamedTuple):
    """Computes the design that an answer leads to."""

    evaluate: Callable[[Design], Evaluation]
    catalog: Catalog
    context: AnswerContext

    def apply(self, design: Design, answer: Answer, *, resize: bool = True) -> Design:
        """Return ``design`` with the answer. Raises ``DesignError`` if that is not possible.

        Args:
            resize: False if the caller replaces the node groups anyway.
        """
        decision, value, pool = answer
        if not resize:
            return self._hold_fixed_answers(self._set_fields(design, answer), answer)
        if answer.is_set_in(design):
            is_implied = (
                decision.path == CAPACITY_FIELD and not design.goals.capacity_after_zone_loss
            )
            if not (design.origin.assumed or is_implied):
                return design
            if decision is decisions.ZONE_COUNT:
                value = list(design.placement.zones)
            # Confirming an implied level or an import's placeholder makes it a known value.
            return apply_changes(design, {decision.path.replace("[]", f"[{pool}]"): value})
        if decision.id == "tool" and (
            self.context.chooses_tool_last or self._asks_for_self_managed_stack(design, answer)
        ):
            # An earlier design with this tool may have had another architecture.
            return self.repeat(design, answer)
        same = self.find_withdrawal(answer)
        if same is not None and design == same.after:
            return self._hold_fixed_answers(same.before, answer)
        plain = self._apply_forward(design, answer)
        result = self._withdraw(design, answer, plain) or plain
        if result is not plain and decision.id not in COUNT_QUESTIONS:
            # A count that the user set may equal the one that the withdrawn answer had set.
            result = copy_node_counts(design, result, self.context.sized_groups)
        return self._hold_fixed_answers(result, answer)

    def repeat(self, design: Design, answer: Answer) -> Design:
        """Make the dependent changes of an answer that ``design`` already has."""
        return self._hold_fixed_answers(self._apply_forward(design, answer), answer)

    def _apply_forward(self, design: Design, answer: Answer) -> Design:
        result = self._set_fields(design, answer)
        if answer.pool in self.context.kept_groups:  # the other groups do not make up for it
            return result
        return self._adjust_node_counts(design, result, answer.decision)

    def _set_fields(self, design: Design, answer: Answer) -> Design:
        decision, value, pool = answer
        if self._asks_for_self_managed_stack(design, answer):
            patch = build_cloudformation_patch(design)
        else:
            patch = decisions.build_offered_answer_patch(decision, value, design, pool)
        result = self._prefer_cloudformation(design, apply_changes(design, patch), answer)
        if decision.path == "placement.region":
            result = _keep_zones_assumed(design, result)
        leaves_eks = design.control_plane.managed and not result.control_plane.managed
        is_cni = decision.id == "cni"
        is_derived_later = self.context.recommends and has_derived_architecture(design)
        would_replace_cluster = is_cni and is_derived_later and cluster_exists(design)
        keeps_eks = self.context.keeps_answers or would_replace_cluster
        if leaves_eks and keeps_eks and decision.path not in CONTROL_PLANE_FIELDS:
            hint = "Choose another option, or first change the control plane or the autoscaler."
            if is_cni and is_option_possible(decision, Cni.CILIUM, design):
                hint = (
                    "Choose Cilium as an overlay (cni=cilium), or first change the control plane."
                )
            raise DesignError(
                f"k8s-advisor cannot export {decisions.label(decision.path, value)} for "
                f"{get_platform_name(design)}.",
                hint=hint,
            )
        result = complete_settings(design, result, keep=(decision.path,))
        if get_estimate_basis(result) == get_estimate_basis(design):
            return result
        estimates = [path for path in list_estimates(design) if path != decision.path]
        return estimate_workload(result, estimates, self.catalog)

    def _asks_for_self_managed_stack(self, design: Design, answer: Answer) -> bool:
        """CloudFormation alone means EKS, but not beside an answer that EKS would undo."""
        is_cloudformation = (answer.decision.id, answer.value) == ("tool", Tool.CLOUDFORMATION)
        if not is_cloudformation or design.control_plane.managed:
            return False
        return self.context.chooses_tool_last or any(
            other.is_set_in(design) and requires_self_managed(other.decision, other.value, design)
            for other in (*self._list_fixed_answers(), *self.context.answers.values())
        )

    def _prefer_cloudformation(self, before: Design, after: Design, answer: Answer) -> Design:
        """Use CloudFormation for an answer that needs another tool, if it is wanted and can."""
        tool, key = after.provisioner.tool, ("tool", None)
        if answer.decision.id == "tool" or tool in (before.provisioner.tool, Tool.CLOUDFORMATION):
            return after
        earlier = self.context.answers.get(key)
        is_chosen = self.context.fixed.get(key, earlier and earlier.value) == Tool.CLOUDFORMATION
        is_recommended = self.context.chooses_tool_last and tool is Tool.EKSCTL
        if not (is_chosen or is_recommended):
            return after
        result = apply_changes(after, build_cloudformation_patch(after))
        is_possible = is_option_possible(answer.decision, answer.value, result)
        return result if is_possible and answer.is_set_in(result) else after

    def _adjust_node_counts(self, before: Design, after: Design, decision: Decision) -> Design:
        if decision.step is Step.WHAT_FOR and not self.context.follows_workload:
            return after
        return adjust_node_counts(before, after, decision, self.catalog, self.context.kept_groups)

    def find_withdrawal(self, answer: Answer) -> Withdrawal | None:
        """Return the way back to ``answer``, if the question had it earlier in this run."""
        earlier = self.context.withdrawals.get((answer.decision.id, answer.pool), ())
        return next((w for w in earlier if are_values_equal(w.answer, answer.value)), None)

    def _withdraw(self, design: Design, answer: Answer, plain: Design) -> Design | None:
        """Return the result without what earlier answers to the question changed, if it is sound.

        ``plain`` is the result if nothing is withdrawn.
        """
        earlier = self.context.withdrawals.get((answer.decision.id, answer.pool), ())
        same = self.find_withdrawal(answer)
        if same is None:
            return self._start_over(design, answer, plain, earlier[0]) if earlier else None
        # An edit made since may not suit the earlier answer, such as kubeadm on EKS.
        for on_edit in (None, plain):
            restored = same.apply(design, on_edit)
            if restored is not None and answer.is_set_in(restored):
                restored = self._refit(design, restored, answer, same)
                if not self._adds_errors(restored, plain, same.before):
                    return restored
        return None

    def _start_over(
        self, design: Design, answer: Answer, plain: Design, first: Withdrawal
    ) -> Design | None:
        """Apply a third answer to the design as it was before the question was first answered."""
        original = first.apply(design)
        if original is None:
            return None
        try:
            result = self._refit(design, self._apply_forward(original, answer), answer, first)
        except AdvisorError:
            return None
        # The option's label has told the user which tool to expect.
        if _get_platform(result) != _get_platform(plain):
            return None
        if design != first.after and self._adds_errors(result, plain):
            return None
        return result

    def _refit(self, design: Design, result: Design, answer: Answer, undone: Withdrawal) -> Design:
        """Adjust the restored node counts if the workload or the nodes were edited since."""
        if _get_sizing_inputs(design) == _get_sizing_inputs(undone.after):
            return result
        return self._adjust_node_counts(design, result, answer.decision)

    def _adds_errors(self, design: Design, *others: Design) -> bool:
        return bool(self._list_errors(design).difference(*map(self._list_errors, others)))

    def _list_errors(self, design: Design) -> set[str]:
        fired = self.evaluate(design).findings.fired
        return {finding.rule for finding in fired if finding.severity is Severity.ERROR}

    def _hold_fixed_answers(self, design: Design, answer: Answer) -> Design:
        """Set the fixed answers that ``answer`` changed again. Raises if they exclude it."""
        changed = [fixed for fixed in self._list_fixed_answers() if not _is_met(fixed, design)]
        if not changed:
            return design
        if answer.decision.id != "pool-name":  # the design may spell the value out further
            answer = answer._replace(
                value=decisions.get_answer(answer.decision, design, answer.pool)
            )
        for fixed in changed:
            if _is_asked(fixed, design):
                design = self._apply_forward(design, fixed)
        broken = [fixed for fixed in self._list_fixed_answers() if not _is_met(fixed, design)]
        if broken or not answer.is_set_in(design):
            decision, value, _ = (broken or changed)[0]
            raise DesignError(
                f"It conflicts with the fixed answer {decision.id}={format_answer(value)}."
            )
        return design

    def _list_fixed_answers(self) -> list[Answer]:
        return [
            Answer(get_question(question), value, pool)
            for (question, pool), value in self.context.fixed.items()
        ]


def record_answer(
    context: AnswerContext, answer: Answer, before: Design, after: Design
) -> AnswerContext:
    """Return ``context`` with the way back from ``after`` to ``before``."""
    decision, _, pool = answer
    sized = context.sized_groups
    if pool is not None and decision.id == "pool-name":
        renamed = frozenset(answer.value if name == pool else name for name in sized)
        return replace(context, sized_groups=renamed)
    if pool is not None and decision.id in COUNT_QUESTIONS:
        sized |= {pool}
    withdrawals = dict(context.withdrawals)
    others = [(get_question(name), None) for name in _ALSO_RESTORED_BY if name != decision.id]
    is_derived = context.keeps_answers and follows_from_answers(before)
    for question, group in ((decision, pool), *others):
        if is_derived and group is None:  # an earlier answer is derived again, and not restored
            continue
        old = decisions.get_answer(question, before, group)
        if Answer(question, old, group).is_set_in(after):
            continue
        earlier = withdrawals.get((question.id, group), ())
        by_answer = {repr(w.answer): _extend_withdrawal(w, before, after) for w in earlier}
        by_answer[repr(old)] = Withdrawal(old, before, after)
        withdrawals[question.id, group] = tuple(filter(None, by_answer.values()))
    answers = {**context.answers, (decision.id, pool): answer}
    edited = context.edited_groups.union([pool] if pool and before != after else [])
    return replace(
        context, sized_groups=sized, edited_groups=edited, withdrawals=withdrawals, answers=answers
    )


def forget_answer(
    run: AnswerContext, design: Design, decision: Decision, pool: str | None
) -> AnswerContext:
    """Return ``run`` without an answer that ``design`` no longer records."""
    answers = {key: answer for key, answer in run.answers.items() if key != (decision.id, pool)}
    sized = run.sized_groups
    if pool is not None:
        counts = (format_group_path(pool, count) for count in COUNT_FIELDS)
        if list_given_fields(design).isdisjoint(counts):
            sized -= {pool}
    return replace(run, answers=answers, sized_groups=sized)


def _extend_withdrawal(earlier: Withdrawal, before: Design, after: Design) -> Withdrawal | None:
    """Return a withdrawal that also covers the step from ``before`` to ``after``."""
    original = earlier.apply(before)
    return None if original is None else Withdrawal(earlier.answer, original, after)


def get_question(question_id: str) -> Decision:
    """Return the decision with this ID, or for this field path. Raises ``NotFoundError``."""
    decision = find_question(question_id)
    if decision is None:
        raise NotFoundError(f'Unknown question "{printable(question_id)}".')
    return decision


def _is_asked(answer: Answer, design: Design) -> bool:
    try:
        return decisions.is_offered(answer.decision, design, answer.pool)
    except NotFoundError:
        return False


def _is_met(answer: Answer, design: Design) -> bool:
    """Return whether the design has the answer and uses it, as EKS does not use a node count."""
    return answer.is_set_in(design) and (
        answer.decision.applies(design) or _is_asked(answer, design)
    )


def _get_platform(design: Design) -> tuple[str, bool]:
    return design.provisioner.tool, design.control_plane.managed


def _get_sizing_inputs(design: Design) -> tuple[object, ...]:
    goals = design.goals.model_dump(exclude={"monthly_budget_usd"})
    return design.workload, goals, design.nodes, design.placement.zones


def label_answer(question: Decision, value: object) -> str:
    """Return an answer as its option shows it."""
    if question is decisions.ZONE_COUNT:
        return "1 AZ" if value == 1 else f"{value} AZs"
    return decisions.label(question.path, value)


def _keep_zones_assumed(before: Design, after: Design) -> Design:
    """A Region renames the AZs that an import assumed, but does not say how many there are."""
    if "placement.zones" not in before.origin.assumed:
        return after
    assumed = {**after.origin.assumed, "placement.zones": list(after.placement.zones)}
    return apply_changes(after, {"origin.assumed": assumed})
