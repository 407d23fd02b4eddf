"""The details of findings and imports, without the command that prints them."""

from advisor.formats.import_result import ImportResult
from advisor.report.import_report import format_import_details
from advisor.report.layout.screen import Screen, join_blocks
from advisor.report.summary.check_details import format_finding_details, format_skipped_rules
from advisor.report.summary.finding_list import FindingList, ListedFinding
from advisor.rules import Findings


def render_findings(findings: Findings) -> str:
    """What ``check -v`` appends if the first screen only names the findings."""
    listed = FindingList([], [], [ListedFinding(finding) for finding in findings.fired], [])
    return join_blocks(
        *format_finding_details(listed, Screen()), *format_skipped_rules(findings, Screen())
    )


def render_import_details(imported: ImportResult) -> str:
    return join_blocks(*format_import_details(imported, Screen()))
