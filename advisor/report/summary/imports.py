"""Summarize an import: what was found, what is still unknown, and the problems in the file."""

from __future__ import annotations

from typing import Final

from advisor.formats.import_result import ImportResult, ValueOrigin, name_imported_field
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.model.vocabulary import Tool
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.summary.findings import format_finding
from advisor.report.wording.findings import describe_platform, format_position
from advisor.report.wording.gaps import summarize_design_gaps
from advisor.text import format_count, join_first

_MAX_NAMED: Final = 6
_COUNTED: Final = {
    ValueOrigin.READ: "Read",
    ValueOrigin.INFERRED: "Inferred",
    ValueOrigin.DEFAULTED: "Tool defaults",
}
_NAMED: Final = {
    ValueOrigin.ASSUMED: "Assumed",
    ValueOrigin.NOT_UNDERSTOOD: "Not modeled",
}


def summarize_import(imported: ImportResult, name: str, screen: Screen, design: Design) -> str:
    """Count the values by origin, name the uncertain ones, and list the file's findings.

    ``design`` is the one that is saved, which includes the Kubernetes objects.
    """
    source = "running cluster" if imported.running else imported.source
    header = [
        *screen.wrap(
            f'Imported "{design.name}" from {printable(name, 200)} ({source}).', Style.BOLD
        ),
        *screen.wrap(describe_platform(design), Style.DIM),
    ]
    pools = [printable(pool.name) for pool in design.nodes.pools]
    rows: list[Row] = [("Node groups", str(len(pools)), join_first(pools, _MAX_NAMED))]
    rows += [(label, str(len([*imported.of(how)])), "") for how, label in _COUNTED.items()]
    for how, label in _NAMED.items():
        if fields := [printable(name_imported_field(each), 120) for each in imported.of(how)]:
            rows.append((label, str(len(fields)), join_first(fields, _MAX_NAMED)))
    subject = "cluster" if imported.running else "file"
    findings = screen.wrap(f"{format_count(len(imported.findings), 'finding')} in the {subject}:")
    for each in imported.findings:
        findings += format_finding(each.finding, screen, format_position(each.mark))
    plan = ", and a migration plan" if design.provisioner.tool is Tool.KUBE_AWS else ""
    hint = f"Rules ignore assumed values until you set them. Add -v for every value{plan}."
    gaps = summarize_design_gaps(design, screen.width)
    return join_blocks(
        header,
        screen.format_table((), rows, (1,)),
        findings if imported.findings else [],
        screen.format_notes(Cell(text, Style.WARNING) for text in gaps.major),
        screen.format_notes([gaps.minor, hint]),
    )
