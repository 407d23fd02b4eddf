"""Render a design's findings as text and JSON."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_zones import count_node_zones, count_zones
from advisor.model.queries.zone_goals import get_zone_loss_capacity
from advisor.model.text import printable
from advisor.report.layout.screen import DEFAULT_SCREEN, Cell, Screen, Style
from advisor.report.wording.gaps import describe_design_gaps
from advisor.report.wording.rules import source_data
from advisor.rules import (
    Finding,
    Findings,
    Refusal,
    Severity,
    State,
    select_findings_with_questions,
)
from advisor.text import format_count

if TYPE_CHECKING:
    from advisor.formats.import_result import FilePosition, FindingLocator
    from advisor.model.parse import SourcePosition

_MARGIN: Final = "  "
_INDENT: Final = " " * 6
_LONGEST_MESSAGE: Final = 2000

SEVERITY_HEADINGS: Final[dict[str, str]] = {
    Severity.ERROR: "Errors",
    Severity.WARNING: "Warnings",
    Severity.ADVICE: "Advice",
}
"""Section heading for each severity."""

SEVERITY_STYLES: Final = {
    Severity.ERROR: Style.BAD,
    Severity.WARNING: Style.WARNING,
    Severity.ADVICE: Style.INFO,
}

QUESTIONS_HEADING: Final = "Questions to review manually"
"""Heading for the questions about an imported design, which are not findings."""


def summarize_finding_counts(findings: Findings) -> str:
    """Count the results: ``1 error, 3 warnings, 2 advice items; 50 rules passed``."""
    fired = ", ".join(
        (
            format_count(findings.count(Severity.ERROR), "error"),
            format_count(findings.count(Severity.WARNING), "warning"),
            format_count(findings.count(Severity.ADVICE), "advice item"),
        )
    )
    passed = f"{format_count(len(findings.passed), 'rule')} passed"
    left = f", {len(findings.not_evaluated)} not evaluated" if findings.not_evaluated else ""
    waived = f", {len(findings.waived)} waived" if findings.waived else ""
    out = f", {len(findings.left_out)} excluded" if findings.left_out else ""
    return f"{fired}{waived}; {passed}{left}{out}"


def format_design_header(
    evaluation: Evaluation, reference: str = "", screen: Screen = DEFAULT_SCREEN
) -> list[str]:
    """Return the report header: design name, source, title, platform and evaluation date."""
    design = evaluation.design
    name = printable(design.name)
    if reference not in ("", design.name):
        name += f" ({printable(reference, 200)})"
    title = f": {printable(design.title, 200)}" if design.title else ""
    about = f"{describe_platform(design)}; evaluated as of {evaluation.today.isoformat()}"
    return [
        *screen.wrap(f"{name}{title}", Style.BOLD),
        *screen.wrap(about, Style.DIM),
        *screen.wrap_each(describe_design_gaps(design), Style.WARNING),
    ]


def describe_platform(design: Design) -> str:
    """Describe the platform: ``Kubernetes 1.36 with kops, eu-central-1, 3 AZs``.

    Values that an import only assumed are shown as unknown.
    """
    placement, assumed = design.placement, design.origin.assumed
    version = f"Kubernetes {design.kubernetes.version} with {design.provisioner.tool.value}"
    if is_assumed(assumed, "kubernetes.version"):
        version = f"Kubernetes (version unknown) with {design.provisioner.tool.value}"
    region = "Region unknown" if is_assumed(assumed, "placement.region") else placement.region
    zones = format_count(len(placement.zones), "AZ")
    if count_node_zones(design) < count_zones(design):
        zones = f"nodes in 1 of {zones}"
    if is_assumed(assumed, "placement.zones"):
        zones = "AZs unknown"
    return f"{version}, {region}, {zones}"


def format_position(mark: SourcePosition, file: str = "") -> str:
    """Return ``file:line``, or the resource address in a plan. ``file`` is for a bare position."""
    name = printable(getattr(mark, "file", "") or file, 200)
    within = getattr(mark, "within", "")
    return f"{name}, {printable(within, 300)}" if within else f"{name}:{mark.line}"


def finding_lines(
    finding: Finding,
    *,
    place: str = "",
    screen: Screen = DEFAULT_SCREEN,
) -> list[str]:
    """Render one finding: rule ID, title, message, file location (``place``) and remediation."""
    # The path of a design field means nothing to the reader of another tool's file.
    lines = _format_finding_title(finding, screen, with_path=finding.about_file or not place)
    lines += screen.wrap(printable(finding.message, _LONGEST_MESSAGE), indent=_INDENT)
    if place:
        lines += screen.wrap(place, Style.DIM, _INDENT)
    if finding.waiver:
        lines += screen.wrap(waiver_text(finding), indent=_INDENT)
    if finding.refused_by:
        lines += screen.wrap(f"Rejected by: {describe_rejecting_tools(finding)}", indent=_INDENT)
    lines += screen.wrap(f"Remediation: {finding.remedy}", indent=_INDENT)
    return lines


def _format_finding_title(finding: Finding, screen: Screen, *, with_path: bool = True) -> list[str]:
    """Render the rule ID and title, with the field path right-aligned."""
    label = Cell(f"{finding.rule}  ", SEVERITY_STYLES[finding.severity])
    title = printable(finding.title, 200)
    lines = screen.wrap_after(label, title, Style.BOLD, _MARGIN)
    if not (with_path and finding.path):
        return lines
    used = len(Screen(screen.width).wrap_after(label, title, indent=_MARGIN)[-1])
    if used + 2 + len(finding.path) > screen.width:
        lines, used = [*lines, ""], 0
    padding = " " * (screen.width - used - len(finding.path))
    return [*lines[:-1], lines[-1] + padding + screen.paint(finding.path, Style.DIM)]


def waiver_text(finding: Finding) -> str:
    """Describe a finding's waiver (owner, expiry and reason); empty if it has none."""
    waiver = finding.waiver
    if waiver is None:
        return ""
    said = f"{printable(waiver.who, 200)}: {printable(waiver.reason, 1000)}"
    if finding.state is State.WAIVED:
        return f"Waived until {waiver.until} by {said}"
    return f"Waiver expired on {waiver.until}. Granted by {said}"


def describe_rejecting_tools(finding: Finding) -> str:
    """List the tools that would reject the design, with versions and reasons."""
    return "; ".join(_describe_rejecting_tool(each) for each in finding.refused_by)


def _describe_rejecting_tool(refusal: Refusal) -> str:
    tool = f"{refusal.tool} {refusal.since}+" if refusal.since else refusal.tool
    return f"{tool} ({refusal.note})" if refusal.note else tool


def findings_data(
    evaluation: Evaluation, reference: str = "", *, where: FindingLocator | None = None
) -> dict[str, Any]:
    """Return a design's findings for JSON. ``where`` locates them in an imported file."""
    findings = evaluation.findings
    return {
        "design": evaluation.design.name,
        "source": reference or evaluation.design.name,
        "as_of": evaluation.today.isoformat(),
        "capacity_after_zone_loss": get_zone_loss_capacity(evaluation.design).value,
        "errors": findings.count(Severity.ERROR),
        "warnings": findings.count(Severity.WARNING),
        "advice": findings.count(Severity.ADVICE),
        "passed": len(findings.passed),
        "not_evaluated": len(findings.not_evaluated),
        "waived": len(findings.waived),
        "left_out": list(findings.left_out),
        "idle_waivers": list(findings.idle_waivers),
        "findings": [
            finding_data(f) | _serialize_finding_location(f, where)
            for f in (*findings.fired, *findings.waived, *findings.not_evaluated)
        ],
        "questions": [
            {"rule": each.rule, "question": each.question, "path": each.missing}
            for each in select_findings_with_questions(findings.not_evaluated)
        ],
    }


def _serialize_finding_location(finding: Finding, where: FindingLocator | None) -> dict[str, Any]:
    mark = where(finding) if where else None
    return {} if mark is None else file_location_data(mark)


def file_location_data(mark: FilePosition) -> dict[str, Any]:
    """Return a file location for JSON, with the resource address if there is one."""
    found = {"file": mark.file, "line": mark.line, "column": mark.column}
    return found | ({"address": mark.within} if mark.within else {})


def finding_data(finding: Finding) -> dict[str, Any]:
    """Return one finding for JSON."""
    data: dict[str, Any] = {
        "rule": finding.rule,
        "severity": finding.severity.value,
        "title": finding.title,
        "message": finding.message,
        "path": finding.path,
        "refused_by": [refusal.tool for refusal in finding.refused_by],
        "blocks_startup": finding.blocks_startup,
        "inference": finding.inference,
        "state": finding.state.value,
        "missing": finding.missing,
        "waiver": _waiver_data(finding),
        "why": finding.why,
        "remedy": finding.remedy,
        "sources": [source_data(each) for each in finding.sources],
    }
    if finding.assumes_production:
        data["assumes_production"] = True
    if finding.shared_rule != finding.rule:
        data["alias_of"] = finding.shared_rule
    return data


def _waiver_data(finding: Finding) -> dict[str, str] | None:
    waiver = finding.waiver
    if waiver is None:
        return None
    return {"reason": waiver.reason, "who": waiver.who, "until": waiver.until}
