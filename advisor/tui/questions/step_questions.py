"""Selects the steps and questions that the wizard shows for a design."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions import Decision, Step
from advisor.decisions.route import get_route_position, get_screen_title, is_on_route
from advisor.model.design import Design
from advisor.rules import Finding, Severity
from advisor.tui.questions.node_groups import (
    INSTANCE_TYPES,
    build_node_group_selector,
    get_selected_node_group,
)
from advisor.tui.questions.question import WizardQuestion, build_question

STEP_TITLES: Final = {info.step: info.title for info in decisions.STEPS} | {Step.REVIEW: "Export"}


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


def map_severity_by_decision(findings: Sequence[Finding]) -> dict[str, Severity]:
    """Map each decision ID to the highest severity among its findings."""
    return {
        decision.id: severity
        for severity in reversed(Severity)
        for finding in findings
        if finding.severity is severity and finding.path
        if (decision := decisions.find_decision_by_path(finding.path))
    }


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
    own = [
        build_question(each, design, catalog, None, marked.get(each.id))
        for each in shown
        if not each.pool
    ]
    pool_questions: list[WizardQuestion] = []
    if step is Step.NODES:
        pool = get_selected_node_group(design, sight.pool)
        pool_questions.append(build_node_group_selector(design, pool))
        pool_questions += [
            build_question(each, design, catalog, pool.name, marked.get(each.id))
            for each in shown
            if each.pool and pool and decisions.applies_to(each, design, pool.name)
        ]
    questions = sorted((*pool_questions, *own), key=lambda each: get_route_position(each.key))
    return tuple(replace(each, screen=get_screen_title(each.key)) for each in questions)
