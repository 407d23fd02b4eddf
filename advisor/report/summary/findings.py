"""Summarize one finding: the problem, its location and source line, then what to do."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.actions.check.cluster import CheckResult
from advisor.inputs import InputKind
from advisor.model.text import printable
from advisor.report.layout.screen import Cell, Screen, Style, clip_text
from advisor.report.wording.findings import SEVERITY_STYLES, format_position
from advisor.report.wording.outages import OUTAGE_RISK
from advisor.rules import Finding, Severity
from advisor.text import format_count

FIXABLE_MARK: Final = "[*]"
DETAIL_INDENT: Final = " " * 6

_SEVERITY_TAGS: Final = {Severity.ERROR: "ERROR", Severity.WARNING: "WARN", Severity.ADVICE: "INFO"}
_SOURCE_SEPARATOR: Final = " | "
_MIN_SOURCE_LENGTH: Final = 24
_MAX_REMEDY_LENGTH: Final = 2_000
_MAX_TEXT_LENGTH: Final = 2_000


def describe_severity_counts(findings: Sequence[Finding], outages: int = 0) -> str:
    """Return ``1 outage risk; no errors, 7 warnings, 2 advice items``."""
    nouns = {Severity.ERROR: "error", Severity.WARNING: "warning", Severity.ADVICE: "advice item"}
    counts = ", ".join(
        format_count(sum(each.severity is severity for each in findings), noun)
        for severity, noun in nouns.items()
    )
    return f"{format_count(outages, OUTAGE_RISK)}; {counts}" if outages else counts


def format_location(result: CheckResult, finding: Finding) -> str:
    """Return ``file:line``. It is empty for a preset or a saved design, which are used by name."""
    resolved = result.cluster.input
    mark = result.find_mark(finding) if resolved.kind is InputKind.FILE else None
    return format_position(mark, resolved.name) if mark else ""


def describe_problem(finding: Finding) -> str:
    """Return what was found. A title has to cover every case of its rule, so it says less."""
    return printable(finding.message, _MAX_TEXT_LENGTH)


def format_finding(
    finding: Finding, screen: Screen, location: str = "", *, source: str = "", fixable: bool = False
) -> list[str]:
    """Format a finding: its problem, its location with the ``source`` line, and its remediation."""
    problem = describe_problem(finding)
    return [
        *format_problem(finding, problem, screen, Style.BOLD, fixable=fixable),
        *_format_source(location, source, screen),
        *format_remedy(finding.remedy, screen),
    ]


def format_problem(
    finding: Finding,
    text: str,
    screen: Screen,
    style: Style = Style.PLAIN,
    *,
    fixable: bool = False,
) -> list[str]:
    """Format ``text`` after the severity and the ID of a finding."""
    tag = label_severity(finding.severity)
    rule = f"{finding.rule:<8} {FIXABLE_MARK} " if fixable else f"{finding.rule:<8} "
    first, *rest = screen.wrap_after(tag.text + rule, text, style)
    name = tag.text.rstrip()
    return [screen.paint(name, tag.style) + first.removeprefix(name), *rest]


def label_severity(severity: Severity) -> Cell:
    """Return the tag that starts the line of a finding, as wide as ``DETAIL_INDENT``."""
    return Cell(_SEVERITY_TAGS[severity].ljust(len(DETAIL_INDENT)), SEVERITY_STYLES[severity])


def format_remedy(remedy: str, screen: Screen) -> list[str]:
    """Format a remediation below its finding."""
    lines = screen.wrap(
        printable(" ".join(remedy.split()), _MAX_REMEDY_LENGTH), indent=DETAIL_INDENT
    )
    # The backticks stay until the text is wrapped, because they keep a command on one line.
    return [line.replace("`", "") for line in lines]


def _format_source(location: str, source: str, screen: Screen) -> list[str]:
    start = DETAIL_INDENT + location + _SOURCE_SEPARATOR
    if not (location and source):
        return screen.wrap(location, Style.DIM, DETAIL_INDENT)
    lines = []
    if len(start) + min(len(source), _MIN_SOURCE_LENGTH) > screen.width:
        lines = screen.wrap(location, Style.DIM, DETAIL_INDENT)
        start = DETAIL_INDENT + _SOURCE_SEPARATOR.lstrip()
    quoted = clip_text(source, screen.width - len(start))
    return [*lines, screen.paint(start, Style.DIM) + screen.paint(quoted, Style.INFO)]
