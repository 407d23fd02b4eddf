"""The rows of the Findings view: active, waived and unevaluated findings."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from textual.content import Content

from advisor import decisions
from advisor.model.design import Waiver
from advisor.rules import Finding, Findings, Severity, State
from advisor.tui.step_questions import STEP_TITLES
from advisor.tui.theme import MUTED, SEVERITY_SYMBOLS, WAIVED
from advisor.tui.widgets.detail_list import (
    DetailRow,
    build_heading_row,
    pad_or_truncate,
)

_TITLES = {
    Severity.ERROR: "Errors: rejected by AWS or the tool, or a requirement is not met",
    Severity.WARNING: "Warnings: works, but has a known failure mode",
    Severity.ADVICE: "Advice: trade-offs to consider",
}


UNUSED_WAIVER_PREFIX = "idle-"


def build_finding_rows(findings: Findings, waivers: Sequence[Waiver] = ()) -> list[DetailRow]:
    """Build the rows: active findings by severity, then waived, then not evaluated."""
    return list(_iter_finding_rows(findings, waivers))


def row_id(finding: Finding) -> str:
    """Return the unique row ID for a finding."""
    return f"{finding.state}-{finding.rule}-{finding.path}"


def _iter_finding_rows(findings: Findings, waivers: Sequence[Waiver]) -> Iterator[DetailRow]:
    for severity in Severity:
        each = [finding for finding in findings.fired if finding.severity is severity]
        if each:
            yield build_heading_row(severity, _TITLES[severity])
            yield from (_build_finding_row(finding) for finding in each)
    if findings.waived:
        yield build_heading_row("waived", f"Waived: {len(findings.waived)} temporarily accepted")
        yield from (_build_finding_row(finding) for finding in findings.waived)
    idle = [waiver for waiver in waivers if waiver.rule in findings.idle_waivers]
    if idle:
        yield build_heading_row("idle", "Unused waivers (press w to remove)")
        yield from (_build_unused_waiver_row(waiver) for waiver in idle)
    if findings.not_evaluated:
        yield build_heading_row("open", "Not evaluated: a required value is not set")
        yield from (_build_finding_row(finding) for finding in findings.not_evaluated)


def _build_finding_row(finding: Finding) -> DetailRow:
    glyph, style = _get_finding_symbol(finding)
    settled = finding.path and not finding.about_file
    step = STEP_TITLES[decisions.find_step_for_path(finding.path)] if settled else ""

    def draw(width: int) -> Content:
        right = _get_step_or_waiver_label(finding, step) if width >= 70 else ""
        room = width - 3 - max(8, len(finding.rule)) - len(right) - 1
        return Content.assemble(
            (f"{glyph} ", style),
            (f"{finding.rule:<8} ", MUTED),
            f"{pad_or_truncate(finding.title, room)} ",
            (right, MUTED),
        )

    return DetailRow(row_id(finding), draw, path=finding.path if settled else "")


def _get_finding_symbol(finding: Finding) -> tuple[str, str]:
    """Return the symbol and style for the state and severity of a finding."""
    if finding.state is State.NOT_EVALUATED:
        return "?", MUTED
    return (WAIVED, MUTED) if finding.state is State.WAIVED else SEVERITY_SYMBOLS[finding.severity]


def _get_step_or_waiver_label(finding: Finding, step: str) -> str:
    """Return the right-hand column: the waiver status if there is one, else the step."""
    if finding.waiver is None:
        return step
    if finding.state is State.WAIVED:
        return f"until {finding.waiver.until}"
    return f"waiver expired {finding.waiver.until}"


def _build_unused_waiver_row(waiver: Waiver) -> DetailRow:
    def draw(width: int) -> Content:
        right = f"until {waiver.until}" if width >= 70 else ""
        room = width - 3 - max(8, len(waiver.rule)) - len(right) - 1
        return Content.assemble(
            (f"{WAIVED} {waiver.rule:<8} ", MUTED),
            f"{pad_or_truncate(waiver.reason, room)} ",
            (right, MUTED),
        )

    detail = Content.assemble(
        (f"The waiver for {waiver.rule} matches no finding", "bold"),
        f"\nUntil {waiver.until}, by {waiver.who}: {waiver.reason}",
        ("\nPress w to remove the waiver.", MUTED),
    )
    return DetailRow(f"{UNUSED_WAIVER_PREFIX}{waiver.rule}", draw, detail)
