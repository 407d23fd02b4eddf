"""Selects the steps and questions that the wizard shows for a design."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions import Decision, Step
from advisor.decisions.route import get_route_position, get_screen_title, is_on_route
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.rules import Finding, Severity
from advisor.rules.rule import FILL_IN_RULES
from advisor.tui.finding_fields import find_finding_field
from advisor.tui.questions.node_groups import (
    INSTANCE_TYPES,
    build_node_group_selector,
    get_selected_node_group,
)
from advisor.tui.questions.question import WizardQuestion, build_question

STEP_TITLES: Final = {info.step: info.title for info in decisions.STEPS} | {Step.REVIEW: "Export"}
_LEFT_TO_EXPORT: Final = FILL_IN_RULES - {"CP-035"}
"""The rules that only ask for a value. CP-035 also shows that a VPN was assumed."""


class QuestionFilter(NamedTuple):
    """The selected node group, and which questions are shown."""

    pool: str | None = None
    everything: bool = False
    pinned: str = ""
    """The ID of a question that the user jumped to, which is shown regardless."""


def list_asked_decisions(design: Design) -> list[Decision]:
    """Return the Design view's questions. Export asks for the tool, and Nodes for the types."""
    return [
        each
        for each in decisions.list_wizard_decisions(design)
        if each.id not in ("tool", INSTANCE_TYPES)
    ]


def group_findings_by_decision(evaluation: Evaluation) -> dict[str, list[Finding]]:
    """Return the findings by the ID of the question that resolves them, worst first."""
    groups: dict[str, list[Finding]] = {}
    for finding in evaluation.findings.fired:
        path = find_finding_field(finding, evaluation.design)
        if path and (decision := decisions.find_decision_by_path(path)):
            groups.setdefault(decision.id, []).append(finding)
    return groups


def add_findings(
    question: WizardQuestion, findings: Mapping[str, Sequence[Finding]], known: Collection[str]
) -> WizardQuestion:
    """Return ``question`` with its errors and warnings. ``known`` has the earlier rule IDs."""
    own = tuple(
        finding
        for finding in findings.get(question.key.partition("@")[0], ())
        if finding.severity is not Severity.ADVICE and finding.rule not in _LEFT_TO_EXPORT
        if not finding.elements or question.pool in (None, *finding.elements)
    )
    is_new = any(finding.rule not in known for finding in own)
    return replace(question, findings=own, has_new_finding=is_new)


def list_route_steps(design: Design, sight: QuestionFilter) -> tuple[Step, ...]:
    """Return the steps that Enter and Tab lead through, in order."""
    steps = {Step.NODES, Step.REVIEW}
    for each in decisions.registry():
        wanted = sight.everything or is_on_route(each, design)
        if wanted and each.wizard_step not in steps and decisions.is_offered(each, design):
            steps.add(each.wizard_step)
    return tuple(step for step in Step if step in steps)


def _filter_questions(
    asked: Sequence[Decision], design: Design, sight: QuestionFilter, marked: Mapping[str, Severity]
) -> Sequence[Decision]:
    """Select a step's visible questions. A step off the route shows its main questions."""
    if sight.everything:
        return asked
    if any(is_on_route(each, design) for each in asked):
        is_shown = is_on_route
        flagged = {name for name, severity in marked.items() if severity is Severity.ERROR}
    else:
        is_shown, flagged = decisions.is_main_question, set(marked)
    flagged.add(sight.pinned)
    return [each for each in asked if each.id in flagged or is_shown(each, design)]


def build_step_questions(
    design: Design,
    catalog: Catalog,
    step: Step,
    sight: QuestionFilter,
    marked: Mapping[str, Severity],
) -> tuple[WizardQuestion, ...]:
    """Build the questions of ``step`` that apply to ``design``.

    Node group questions follow a node group selector.
    """
    asked = [each for each in list_asked_decisions(design) if each.wizard_step == step]
    shown = _filter_questions(asked, design, sight, marked)
    own = [build_question(each, design, catalog, None) for each in shown if not each.pool]
    pool_questions: list[WizardQuestion] = []
    if step is Step.NODES:
        pool = get_selected_node_group(design, sight.pool)
        pool_questions.append(build_node_group_selector(design, pool))
        pool_questions += [
            build_question(each, design, catalog, pool.name)
            for each in shown
            if each.pool and pool and decisions.applies_to(each, design, pool.name)
        ]
    questions = sorted((*pool_questions, *own), key=lambda each: get_route_position(each.key))
    return tuple(replace(each, screen=get_screen_title(each.key)) for each in questions)
