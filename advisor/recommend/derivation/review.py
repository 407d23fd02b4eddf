"""Decides whether a preset or an imported design should take the choice of a stage.

Its cluster may be running, so the design is evaluated with and without the choice. The current
answer stays if it has fewer errors or meets more goals, or if there is an objection to the change,
such as replacing running nodes, that no benefit outweighs.
"""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor import decisions
from advisor.errors import AdvisorError
from advisor.model.design import Design, cluster_exists
from advisor.model.imported.assumed_fields import is_assumed
from advisor.recommend.answers.applying import Answer, AnswerApplier, AnswerContext, label_answer
from advisor.recommend.context import DerivationContext
from advisor.recommend.layouts import has_plain_node_groups
from advisor.recommend.options.objections import find_objection
from advisor.recommend.ranking.ordering import (
    ERROR_TEST,
    GOAL_TEST,
    NEW_ERROR_TEST,
    OBJECTION_TEST,
    WARNING_TEST,
    Candidate,
    Objection,
    Test,
    build_scope,
    find_deciding_test,
)
from advisor.recommend.ranking.reasons import explain_choice
from advisor.recommend.stages import Choice

_DECIDED_BY_GOALS: Final = frozenset(
    {"zone-count", "nat", "control-plane-count", "etcd-members", "region-mode"}
)
_COUNT_QUESTIONS: Final = frozenset({"zone-count", "control-plane-count", "etcd-members"})


class Review(NamedTuple):
    """The outcome of reviewing one choice."""

    choice: Choice | None
    """What to recommend; None if the design does not show enough to recommend anything."""
    is_accepted: bool = False
    """Whether the design should change to the stage's choice."""


def review_choice(
    design: Design, answer: Answer, choice: Choice, context: DerivationContext
) -> Review:
    """Accept the stage's ``choice``, or recommend the current answer and say why.

    ``answer`` is the question with the value of ``choice``.
    """
    decision = answer.decision
    if _depends_on_assumed_values(design, decision):
        return Review(None)
    current_value = decisions.get_answer(decision, design)
    applier = AnswerApplier(context.evaluate, context.catalog, AnswerContext())
    try:
        changed = applier.apply(design, answer)
    except AdvisorError:
        return Review(None)
    evaluation = context.evaluate(design)
    scope = build_scope(evaluation, decision.path)
    objection = find_objection(decision, design, changed, context.catalog, AnswerContext())
    objection = objection or _find_running_cluster_objection(design, changed, answer)
    current = Candidate(label_answer(decision, current_value), evaluation, scope=scope)
    proposed_label = label_answer(decision, choice.value)
    proposed = Candidate(proposed_label, context.evaluate(changed), objection, scope)
    # The first of these comparisons in which the two designs differ decides.
    tests: list[Test] = [OBJECTION_TEST, NEW_ERROR_TEST, ERROR_TEST, GOAL_TEST]
    # The user's own node groups are not planned again, so nothing would resolve their warnings.
    converts_own_groups = decision.id == "autoscaler" and not has_plain_node_groups(design)
    if objection is not None or converts_own_groups:
        tests.append(WARNING_TEST)
    winner, deciding_test = find_deciding_test(current, proposed, tests)
    if winner is proposed or (winner is None and objection is None):
        return Review(choice, is_accepted=True)
    deciding_test = deciding_test or OBJECTION_TEST
    reason = explain_choice(current, proposed, deciding_test, "It")
    return Review(Choice(current_value, reason, deciding_test.criterion, rival=choice.value))


def _depends_on_assumed_values(design: Design, decision: decisions.Decision) -> bool:
    """Return whether the current answer, or the goals that would decide it, are only assumed."""
    assumed = design.origin.assumed
    if is_assumed(assumed, decision.path):
        return True
    goals = ("goals.environment", "goals.survive_zone_loss")
    return decision.id in _DECIDED_BY_GOALS and all(is_assumed(assumed, goal) for goal in goals)


def _find_running_cluster_objection(
    before: Design, after: Design, answer: Answer
) -> Objection | None:
    """Return an objection if a running cluster would lose its nodes or some redundancy.

    Less redundancy counts only if it is not known whether the cluster must survive an AZ outage.
    ``explain_choice`` fills in the placeholders of the text.
    """
    if not cluster_exists(before):
        return None
    question = answer.decision.id
    kinds_before = {pool.kind for pool in before.nodes.pools}
    kinds_after = {pool.kind for pool in after.nodes.pools}
    if question == "autoscaler" and kinds_before != kinds_after:
        return Objection("{name} would {cost}, but replace the running nodes.", is_final=False)
    current_value = decisions.get_answer(answer.decision, before)
    is_zone_goal_assumed = is_assumed(before.origin.assumed, "goals.survive_zone_loss")
    if question in _COUNT_QUESTIONS:
        is_less_redundant = answer.value < current_value
    else:
        is_less_redundant = answer.value == "single"  # one NAT gateway or one Region
    if is_zone_goal_assumed and is_less_redundant:
        return Objection(
            "{name} would {cost}, but does worse in an AZ outage, which you may need to survive."
        )
    return None
