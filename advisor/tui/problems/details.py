"""Renders what the list has no room to say about a row: its cause, its fix and its background."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from textual.content import Content

from advisor.actions.fix.finding_fix import NEEDS_MANUAL_DECISION
from advisor.actions.problems import Problem, ProblemFix
from advisor.changes.losses import Loss, describe_condition, describe_loss
from advisor.decisions.wording.field_titles import name_field
from advisor.model import paths
from advisor.model.text import printable
from advisor.report.problems import (
    describe_causes,
    describe_exceeded_budget,
    describe_remaining_outage,
    format_field_value,
)
from advisor.report.wording.scenarios import describe_evidence, describe_open_result, name_failure
from advisor.rules import Finding, State
from advisor.text import capitalize_first
from advisor.tui.problems.rows import ProblemRow, RowAction
from advisor.tui.problems.rule_text import render_rule_text
from advisor.tui.rendering.outcomes import describe_outcome, render_outcome
from advisor.tui.rendering.theme import ERROR, MUTED, SEVERITY_SYMBOLS, WARNING

_MAX_TEXT_LENGTH: Final = 2_000
_HEADING: Final = "bold $text-primary"
_UNEVALUATED: Final = (
    "A rule that needs a value which is not set does not run, so it has neither passed nor "
    "failed. Set a value to run the rules that need it."
)


def render_summary(row: ProblemRow) -> Content:
    """Render why a row is listed, as one paragraph."""
    if row.problem is not None:
        waivers = filter(None, map(_describe_waiver, row.problem.findings[:1]))
        sentences = [*map(Content, waivers), *map(render_rule_text, describe_causes(row.problem))]
        if excess := describe_exceeded_budget(row.problem):
            sentences.insert(0, Content.styled(f"▲ {excess}", WARNING))
        return Content(" ").join(sentences)
    if row.unevaluated or row.action is RowAction.FOLD:
        return Content(_UNEVALUATED)
    return Content()


def _describe_waiver(finding: Finding) -> str:
    if (waiver := finding.waiver) is None:
        return ""
    status = "Waived until" if finding.state is State.WAIVED else "The waiver expired on"
    return printable(f"{status} {waiver.until} ({waiver.who}: {waiver.reason}).", _MAX_TEXT_LENGTH)


def render_change(row: ProblemRow) -> Content:
    """Render what Enter would change, or else the instructions for a manual fix."""
    problem = row.problem
    if problem is None:
        titles = (Content.assemble((f"{f.rule} ", MUTED), f.title) for f in row.unevaluated)
        return Content("\n").join(titles)
    if problem.fix is None:
        return _join_paragraphs(_iter_instructions(row, problem))
    return _join_paragraphs(
        [Content("\n").join(_iter_field_changes(problem.fix)), render_effects(problem)]
    )


def render_remedy(problem: Problem) -> Content:
    """Render how to fix ``problem`` manually."""
    return render_rule_text(problem.findings[0].remedy if problem.findings else "")


def render_effects(problem: Problem) -> Content:
    """Render the scenarios and findings that the fix of ``problem`` changes."""
    if problem.fix is None:
        return Content()
    effect = problem.fix.effect
    lines = [
        Content.assemble(
            (f"{name_failure(change.scenario)}: {describe_outcome(change.before)} → ", MUTED),
            describe_open_result(change.after.impact) or render_outcome(change.after),
        )
        for change in effect.scenario_changes
        if describe_outcome(change.before) != describe_outcome(change.after)
    ]
    for finding in effect.new_findings:
        glyph, style = SEVERITY_SYMBOLS[finding.severity]
        lines.append(Content.assemble(("Adds ", MUTED), (f"{glyph} ", style), finding.title))
    if remaining := describe_remaining_outage(problem):
        lines.append(Content.styled(remaining, MUTED))
    return Content("\n").join(lines)


def _render_losses(fix: ProblemFix, file_losses: Sequence[Loss]) -> list[Content]:
    """Render what a fix gives up or risks. A loss that needs consent is an error."""
    losses: list[Loss] = []
    for own in fix.losses:
        losses += [loss for loss in file_losses if loss.label == own.label] or [own]
    return [
        Content.styled(
            describe_loss(loss)
            if _is_running(fix)
            else f"{capitalize_first(printable(loss.message, 500))}.",
            ERROR if loss.needs_consent else WARNING,
        )
        for loss in dict.fromkeys(losses)
    ]


def render_warnings(
    problem: Problem, notes: Sequence[str] = (), file_losses: Sequence[Loss] = ()
) -> Content:
    """Render what to know before the fix: its losses, its conditions and the files' ``notes``.

    Each of ``file_losses`` takes the place of the design's loss with the same label.
    """
    warnings = _render_losses(problem.fix, file_losses) if problem.fix else []
    if conditions := _list_other_conditions(problem):
        text = printable(" ".join(map(describe_condition, conditions)), _MAX_TEXT_LENGTH)
        warnings.append(Content.styled(text, WARNING))
    if problem.fix and problem.fix.edit:
        notes = (*problem.fix.edit.notes, *notes)
    said = " ".join(warning.plain for warning in warnings)
    warnings += (Content.styled(note, WARNING) for note in notes if note not in said)
    return Content("\n").join(warnings)


def needs_confirmation(problem: Problem) -> bool:
    """Return whether a fix to a running cluster has a condition that the user must confirm."""
    if problem.fix is None or not _is_running(problem.fix):
        return False
    has_condition = any(loss.confirm or loss.needs_consent for loss in problem.fix.losses)
    return has_condition or bool(_list_other_conditions(problem))


def _list_other_conditions(problem: Problem) -> list[str]:
    """List the conditions of a saving that its losses, as they are rendered, do not state."""
    losses = problem.fix.losses if problem.fix and _is_running(problem.fix) else ()
    stated = " ".join(loss.confirm for loss in losses)
    return [text for text in problem.saving.confirm if text not in stated] if problem.saving else []


def _is_running(fix: ProblemFix) -> bool:
    return bool(fix.effect.evaluations and fix.effect.evaluations[0].design.origin.tool)


def _iter_field_changes(fix: ProblemFix) -> Iterator[Content]:
    assert fix.effect.evaluations is not None, "a fix has been evaluated"
    before = fix.effect.evaluations[0].design
    for path, new in fix.values.items():
        old = paths.get_plain(before, path)
        if old != new:
            group = path.partition("[")[2].partition("]")[0]
            yield Content.assemble(
                (f"{name_field(path)}{f' of {printable(group)}' if group else ''}: ", MUTED),
                f"{format_field_value(path, old)} → ",
                (format_field_value(path, new), "bold"),
            )


def _iter_instructions(row: ProblemRow, problem: Problem) -> Iterator[Content]:
    if problem.manual_fix:
        yield from _iter_manual_fix(problem, problem.manual_fix)
        return
    for outage in problem.outages[:1]:
        if outage.mitigation:
            yield Content(f"{capitalize_first(printable(outage.mitigation.title, 500))}.")
    for finding in problem.findings[:1]:
        yield render_rule_text(finding.remedy)
        if finding.why not in " ".join(describe_causes(problem)):
            yield _render_section("Why it matters", finding.why)
    if row.action is RowAction.QUESTION:
        yield Content.styled(f'The question "{row.question}" decides this.', MUTED)
    is_said = row.action is RowAction.QUESTION and problem.no_fix_reason == NEEDS_MANUAL_DECISION
    if problem.no_fix_reason and not is_said:
        yield Content.styled(f"No automatic fix: {problem.no_fix_reason}.", MUTED)


def _iter_manual_fix(problem: Problem, fix: ProblemFix) -> Iterator[Content]:
    yield Content("\n").join(_iter_field_changes(fix))
    yield Content.styled(f"{capitalize_first(problem.no_fix_reason)}.", WARNING)


def render_background(row: ProblemRow) -> Content:
    """Render everything about a row, for the help dialog."""
    problem = row.problem
    if problem is None:
        return _join_paragraphs([render_summary(row), render_change(row)])
    summary = render_summary(row)
    paragraphs = [summary, render_warnings(problem)]
    paragraphs.append(render_change(row) if problem.fix or problem.manual_fix else Content())
    for outage in problem.outages:
        if result := outage.failure.scenario:
            scenario = result.scenario
            paragraphs.append(_render_section(scenario.title, describe_evidence(scenario)))
    for finding in {finding.rule: finding for finding in problem.findings}.values():
        tools = ", ".join(f"{r.tool} {r.since}".strip() for r in finding.refused_by)
        sources = "; ".join(f"{source.ref} ({source.seen})" for source in finding.sources)
        title = f"{finding.rule} {finding.title}"
        is_said = render_rule_text(finding.why).plain in summary.plain
        paragraphs += [
            Content.styled(title, _HEADING) if is_said else _render_section(title, finding.why),
            _render_section("Fix", finding.remedy),
            _render_section("Rejected by", tools),
            Content.styled(f"Source: {sources}" if sources else "", MUTED),
        ]
    return _join_paragraphs(paragraphs)


def _render_section(title: str, text: str) -> Content:
    if not text:
        return Content()
    return Content.assemble((title, _HEADING), "\n", render_rule_text(text))


def _join_paragraphs(paragraphs: Iterator[Content] | list[Content]) -> Content:
    return Content("\n\n").join(paragraph for paragraph in paragraphs if paragraph)
