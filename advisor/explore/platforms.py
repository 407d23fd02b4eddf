"""Converts a design to the other platforms: EKS, EKS Auto Mode and kops."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Final

from pydantic import ValidationError

from advisor import decisions
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.vocabulary import NodeAutoscaler
from advisor.plan.needs import list_internet_exposures, list_needs
from advisor.recommend.answers.applying import AnswerContext, get_question
from advisor.recommend.answers.given import follows_from_answers
from advisor.recommend.derivation.automatic_fixes import fix_new_problems
from advisor.recommend.ranking.platform_names import AUTO_MODE, EKS, KOPS, get_platform_name
from advisor.recommend.recommender import Recommender
from advisor.recommend.stages.node_platform import choose_by_demand
from advisor.rules import RuleBook

PLATFORMS: Final = (EKS, AUTO_MODE, KOPS)


def convert_to_other_platforms(
    now: Evaluation, evaluator: Callable[[Design], Evaluation], rules: RuleBook
) -> Iterator[tuple[str, Evaluation]]:
    """Yield the design converted to each other platform, with automatic rule fixes applied."""
    own = get_platform_name(now.design)
    for platform in PLATFORMS:
        if platform == own or (platform == KOPS and not now.design.control_plane.managed):
            continue
        try:
            if follows_from_answers(now.design):
                yield platform, _derive_on_platform(now, platform, evaluator, rules)
                continue
            moved = evaluator(_convert_to_platform(now.design, platform))
        except (ValidationError, AdvisorError):
            continue  # the platform does not support this design
        known = {finding.rule for finding in now.findings.fired}
        yield platform, fix_new_problems(moved, known, evaluator, rules).evaluation


def convert_within_goals(
    now: Evaluation, evaluator: Callable[[Design], Evaluation], rules: RuleBook
) -> Iterator[tuple[str, Evaluation]]:
    """Like ``convert_to_other_platforms``, without those that miss a need or lose privacy."""
    design, catalog = now.design, now.scenarios.cluster.catalog
    missed = {need.id for need in list_needs(design, catalog) if not need.met}
    for platform, moved in convert_to_other_platforms(now, evaluator, rules):
        if moved.loses_control(now):
            continue
        needs = list_needs(moved.design, catalog, design.goals)
        exposures = list_internet_exposures(moved.design).keys()
        if exposures <= list_internet_exposures(design).keys() and all(
            need.met or need.id in missed for need in needs
        ):
            yield platform, moved


def _derive_on_platform(
    now: Evaluation, platform: str, evaluator: Callable[[Design], Evaluation], rules: RuleBook
) -> Evaluation:
    design = now.design
    answer: tuple[str, object] = ("control-plane", platform != KOPS)
    if platform == AUTO_MODE:
        answer = ("autoscaler", NodeAutoscaler.AUTO_MODE.value)
    elif platform == EKS and design.control_plane.managed:
        answer = ("autoscaler", choose_by_demand(design).value)
    return derive_with_answer(now, *answer, evaluator, rules)


def derive_with_answer(
    now: Evaluation,
    question_id: str,
    value: object,
    evaluator: Callable[[Design], Evaluation],
    rules: RuleBook,
) -> Evaluation:
    """Give an answer as the wizard does, so that the result has the same price there."""
    context = AnswerContext(keeps_answers=True)
    recommender = Recommender(evaluator, now.scenarios.catalog, context=context, rules=rules)
    return evaluator(recommender.apply(now.design, get_question(question_id), value))


def _convert_to_platform(design: Design, platform: str) -> Design:
    managed = platform != KOPS
    if design.control_plane.managed != managed:
        design = apply_decision(design, "control-plane", managed)
    if platform == AUTO_MODE:
        return apply_decision(design, "autoscaler", NodeAutoscaler.AUTO_MODE.value)
    if uses_auto_mode(design):
        return apply_decision(design, "autoscaler", NodeAutoscaler.CLUSTER_AUTOSCALER.value)
    return design


def apply_decision(design: Design, decision_id: str, value: object) -> Design:
    """Return ``design`` with one decision set to ``value``, including all implied changes."""
    decision = decisions.find_decision_by_id(decision_id)
    assert decision is not None, "the registry asks for it"
    return paths.replace(design, decisions.build_answer_patch(decision, value, design))
