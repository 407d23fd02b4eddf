"""Decides whether a design that was not derived should take the choice of a stage.

Its values are all given, and its cluster may be running, so a preference alone is not enough.
"""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor import decisions
from advisor.errors import AdvisorError
from advisor.model.design import Design, cluster_exists
from advisor.model.imported.assumed_fields import is_assumed
from advisor.recommend.answers.applying import Answer, AnswerApplier, AnswerContext, label_answer
from advisor.recommend.context import DerivationContext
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
_SIZED_BY_GOALS: Final = frozenset({"zone-count", "control-plane-count", "etcd-members"})


class Review(NamedTuple):
    """The outcome of reviewing one choice."""

    choice: Choice | None
    """What to recommend instead; None if the design does not show enough to recommend anything."""
    is_accepted: bool = False


def review_choice(
    design: Design, answer: Answer, choice: Choice, context: DerivationContext
) -> Review:
    """Accept ``choice``, or say why the design's own answer stays."""
    decision, assumed = answer.decision, design.origin.assumed
    goals = ("goals.environment", "goals.survive_zone_loss")
    has_unknown_goals = all(is_assumed(assumed, goal) for goal in goals)
    if is_assumed(assumed, decision.path) or (
        has_unknown_goals and decision.id in _DECIDED_BY_GOALS
    ):
        return Review(None)
    own = decisions.get_answer(decision, design)
    applier = AnswerApplier(context.evaluate, context.catalog, AnswerContext())
    try:
        changed = applier.apply(design, answer)
    except AdvisorError:
        return Review(None)
    before = context.evaluate(design)
    scope = build_scope(before, decision.path)
    objection = find_objection(decision, design, changed, context.catalog, AnswerContext())
    objection = objection or _object_to_disruption(design, changed, answer)
    current = Candidate(label_answer(decision, own), before, scope=scope)
    name = label_answer(decision, choice.value)
    option = Candidate(name, context.evaluate(changed), objection, scope)
    tests: list[Test] = [OBJECTION_TEST, NEW_ERROR_TEST, ERROR_TEST, GOAL_TEST]
    if objection is not None:
        tests.append(WARNING_TEST)
    winner, test = find_deciding_test(current, option, tests)
    if winner is option or (winner is None and objection is None):
        return Review(choice, is_accepted=True)
    test = test or OBJECTION_TEST
    reason = explain_choice(current, option, test, "It")
    return Review(Choice(own, reason, test.criterion, rival=choice.value))


def _object_to_disruption(before: Design, after: Design, answer: Answer) -> Objection | None:
    if not cluster_exists(before):
        return None
    question = answer.decision.id
    kinds_before, kinds_after = ({pool.kind for pool in d.nodes.pools} for d in (before, after))
    if question == "autoscaler" and kinds_before != kinds_after:
        return Objection("{name} would {cost}, but replace the running nodes.", is_final=False)
    own = decisions.get_answer(answer.decision, before)
    is_unknown = is_assumed(before.origin.assumed, "goals.survive_zone_loss")
    is_weaker = answer.value < own if question in _SIZED_BY_GOALS else answer.value == "single"
    if is_unknown and is_weaker:
        return Objection(
            "{name} would {cost}, but does worse in an AZ outage, which you may need to survive."
        )
    return None
