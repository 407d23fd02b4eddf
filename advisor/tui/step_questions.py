"""Selects the steps and questions that the wizard shows for a design."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions import Decision, Step
from advisor.model.design import Design
from advisor.rules import Finding, Severity
from advisor.tui.node_groups import build_node_group_selector, get_selected_node_group
from advisor.tui.questions import QuestionKind, WizardQuestion, build_question

MORE: Final = "more"
STEP_TITLES: Final = {info.step: info.title for info in decisions.STEPS} | {Step.REVIEW: "Export"}


@dataclass(frozen=True, slots=True)
class QuestionFilter:
    """The selected node group, and which questions are shown."""

    pool: str | None = None
    everything: bool = False
    short_path: bool = False
    """Whether only the questions that shape the architecture are shown, unless ``everything``."""
    pinned: str = ""
    """The ID of a question that the user jumped to, which is shown regardless."""

    @property
    def is_short(self) -> bool:
        """Whether the short path is in effect."""
        return self.short_path and not self.everything


def _list_asked_decisions(design: Design) -> list[Decision]:
    """The tool is chosen in Export, among those that can build the finished design."""
    return [each for each in decisions.list_wizard_decisions(design) if each.id != "tool"]


def map_severity_by_decision(findings: Sequence[Finding]) -> dict[str, Severity]:
    """Map each decision ID to the highest severity among its findings."""
    return {
        decision.id: severity
        for severity in reversed(Severity)
        for finding in findings
        if finding.severity is severity and finding.path
        if (decision := decisions.find_decision_by_path(finding.path))
    }


def list_main_answers(design: Design, pool: str | None) -> dict[Step, list[str]]:
    """Return the answers that shape the architecture, by step. Each must be clear by itself."""
    group = get_selected_node_group(design, pool)
    answers: dict[Step, list[str]] = {}
    for decision in _list_asked_decisions(design):
        is_main = decisions.is_architecture_question(decision, design) or decision.id == "region"
        is_main = is_main and decisions.is_on_short_path(decision, design) and not decision.unit
        if is_main and (group or not decision.pool):
            name = group.name if group and decision.pool else None
            value = decisions.get_answer(decision, design, name)
            labels = (option.label for option in decision.options if option.value == value)
            label = next(labels, None) or decisions.label(decision.path, value)
            answers.setdefault(decision.wizard_step, []).append(label)
    return answers


def list_route_steps(design: Design, sight: QuestionFilter) -> tuple[Step, ...]:
    """Return the steps that Enter and Tab lead through, in order."""
    steps = {Step.REVIEW}
    for each in decisions.registry():
        wanted = not sight.is_short or decisions.is_on_short_path(each, design)
        if wanted and each.wizard_step not in steps and decisions.is_offered(each, design):
            steps.add(each.wizard_step)
    return tuple(step for step in Step if step in steps)


def _filter_questions(
    asked: Sequence[Decision], design: Design, sight: QuestionFilter, marked: Mapping[str, Severity]
) -> Sequence[Decision]:
    """Select a step's visible questions. A step off the short path shows its main questions."""
    if sight.everything:
        return asked
    if sight.short_path and any(decisions.is_on_short_path(each, design) for each in asked):
        is_shown = decisions.is_on_short_path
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
    asked = [each for each in _list_asked_decisions(design) if each.wizard_step == step]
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
    more = (
        [_build_advanced_toggle([each for each in asked if each not in shown])]
        if len(asked) > len(shown) or sight.everything
        else []
    )
    # Node group questions come first because they are the main subject of their step.
    return (*pool_questions, *own, *more)


def _build_advanced_toggle(hidden: Sequence[Decision]) -> WizardQuestion:
    if not hidden:
        why = "Hide the advanced questions again."
        return WizardQuestion(MORE, QuestionKind.MORE, "Show fewer questions (m)", why)
    title = f"Show {len(hidden)} more question{'' if len(hidden) == 1 else 's'} (m)"
    return WizardQuestion(MORE, QuestionKind.MORE, title, " · ".join(d.title for d in hidden))
