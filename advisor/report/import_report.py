"""Render an import report: the values read, inferred, defaulted or not modeled, and findings."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any, Final

from advisor.formats.import_result import (
    ImportedField,
    ImportResult,
    ValueOrigin,
    name_imported_field,
)
from advisor.formats.registry import get_reader
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.report.layout.screen import DEFAULT_SCREEN, DEFAULT_WIDTH, Cell, Screen, Style
from advisor.report.wording.findings import (
    file_location_data,
    finding_data,
)
from advisor.text import join_first

_MAX_UNRESOLVED_SETTINGS: Final = 8
_LONGEST_VALUE: Final = 200
_LONGEST_REASON: Final = 500
_HIDDEN: Final = "(hidden)"
_MARGIN: Final = " " * 13
_RETIRED_FORMAT: Final = "kube-aws"
"""The source format whose import report includes a migration plan."""
_NARROW_MARGIN: Final = " " * 2
"""Indentation used instead of the margin when there are no line numbers."""
_HEADINGS: Final = {
    ValueOrigin.READ: "Read directly",
    ValueOrigin.INFERRED: "Inferred",
    ValueOrigin.DEFAULTED: "Not set (using the {source} default)",
    ValueOrigin.ASSUMED: "Assumed (not found in the input; ignored by rules)",
    ValueOrigin.NOT_UNDERSTOOD: "Not modeled (preserved and included in exports)",
    ValueOrigin.UNREADABLE: "Could not be read",
}
_READ_ONLY_FORMAT_HEADINGS: Final = {
    ValueOrigin.NOT_UNDERSTOOD: "Not modeled (remains only in the original file)"
}
"""Heading overrides for formats that are not written back."""
_LIVE_CLUSTER_HEADINGS: Final = {ValueOrigin.NOT_UNDERSTOOD: "Not modeled (remains only in AWS)"}
"""Heading overrides for an import from a running cluster."""


def format_import_details(imported: ImportResult, screen: Screen) -> Iterator[list[str]]:
    """Yield every value by its origin, and the migration plan of a retired format."""
    margin = _NARROW_MARGIN if imported.running else _MARGIN
    for how, heading in _HEADINGS.items():
        if readings := [*imported.of(how)]:
            words = _get_heading_overrides(imported).get(how, heading)
            yield screen.wrap(words.format(source=imported.source), Style.BOLD)
            yield [
                line for each in readings for line in _format_imported_field(each, margin, screen)
            ]
    if imported.source == _RETIRED_FORMAT:
        from advisor.formats.kube_aws.migration import build_migration_plan
        from advisor.report.wording.repairs import migration_lines

        yield list(migration_lines(build_migration_plan(imported), screen))


def _get_heading_overrides(imported: ImportResult) -> Mapping[ValueOrigin, str]:
    if imported.running:
        return _LIVE_CLUSTER_HEADINGS
    return (
        {}
        if get_reader(imported.source).keeps_source and imported.source != _RETIRED_FORMAT
        else _READ_ONLY_FORMAT_HEADINGS
    )


def _format_imported_field(reading: ImportedField, margin: str, screen: Screen) -> list[str]:
    """Render one imported value: line number, field and value, with the reason below."""
    within = reading.mark.within if reading.mark else ""
    line = f"line {reading.mark.line}" if reading.mark and not within else ""
    what = name_imported_field(reading)
    open_value = reading.how is ValueOrigin.ASSUMED and reading.value is None
    value = _format_imported_value(reading.value) if reading.path and not open_value else ""
    text = f"{printable(what, 120)} = {value}" if value else printable(what, 120)
    if screen.width < DEFAULT_WIDTH:
        margin = "  "
        lines = screen.wrap(f"{line}: {text}" if line else text, indent=margin, hanging="  ")
    else:
        label = Cell(f"  {line}".ljust(len(margin)), Style.DIM)
        lines = screen.wrap_after(label, text)
    reason = f"{reading.reason} ({within})" if within and reading.path else reading.reason
    reason = printable(reason, _LONGEST_REASON)
    return lines + screen.wrap(reason, Style.DIM, margin + "  ")


def _format_imported_value(value: Any) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list):
        names = [_get_entry_name(each) if isinstance(each, dict) else each for each in value]
        return printable(", ".join(str(each) for each in names), _LONGEST_VALUE) or "none"
    return "none" if value is None else printable(str(value), _LONGEST_VALUE)


def _get_entry_name(entry: dict[str, Any]) -> str:
    """Return the name, CIDR or ID that identifies a list entry."""
    return str(entry.get("name") or entry.get("cidr") or entry.get("id") or "...")


def _is_unmodeled(reading: ImportedField) -> bool:
    return reading.how is ValueOrigin.NOT_UNDERSTOOD


def _hide_text(value: Any) -> Any:
    """Hide the text in a setting that k8s-advisor does not know, because it may be a secret."""
    if isinstance(value, Mapping):
        return {key: _hide_text(inner) for key, inner in value.items()}
    if isinstance(value, list | tuple):
        return [_hide_text(inner) for inner in value]
    return value if value is None or isinstance(value, int | float) else _HIDDEN


def import_report_data(imported: ImportResult) -> dict[str, Any]:
    """Return the import report for JSON."""
    data: dict[str, Any] = {
        "source": imported.source,
        "design": imported.design.name,
        "readings": [
            {
                "path": each.path,
                "how": each.how.value,
                "value": _hide_text(each.value) if _is_unmodeled(each) else each.value,
                "reason": each.reason,
                "place": list(each.place or ()),
                "file": each.mark.file if each.mark else "",
                "line": each.mark.line if each.mark else None,
            }
            for each in imported.readings
        ],
        "findings": [
            finding_data(each.finding) | file_location_data(each.mark) for each in imported.findings
        ],
    }
    if imported.source == _RETIRED_FORMAT:
        from advisor.formats.kube_aws.migration import build_migration_plan
        from advisor.report.wording.repairs import migration_data

        data["migration"] = migration_data(build_migration_plan(imported))
    return data


_INFRASTRUCTURE_SECTIONS: Final = (
    "control_plane.",
    "kubernetes.",
    "network.",
    "nodes.",
    "placement.",
    "workload.",
)
"""Design sections that affect the cost and downtime figures."""
_LONGEST: Final = 60


def get_assumed_values(design: Design) -> dict[str, Any]:
    """Return the nonempty values that an import assumed, by field path."""
    found = design.origin.assumed
    return {path: value for path, value in found.items() if value not in (None, [])}


def format_assumed_values(design: Design, screen: Screen = DEFAULT_SCREEN) -> list[str]:
    """List the assumed values behind the figures; empty if the import assumed none."""
    assumed = design.origin.assumed
    if not assumed:
        return []
    values = get_assumed_values(design).items()
    shown = (
        f"{path} = {_format_assumed_value(value)}"
        for path, value in values
        if path.startswith(_INFRASTRUCTURE_SECTIONS)
    )
    listed = "; ".join([*shown, "default goals and traffic"])
    return [
        "",
        *screen.wrap(f"Assumed values (not found in the imported configuration): {listed}."),
    ]


def list_unresolved_settings(imported: ImportResult, *, with_resources: bool = True) -> list[str]:
    """List the settings in the file whose values could not be resolved, with their locations.

    ``with_resources`` includes whole Terraform resources, whose addresses tell a reader little.
    """
    places = {
        f"{printable(name, _LONGEST)} ({reading.mark.spot})": None
        for reading in imported.of(ValueOrigin.ASSUMED)
        if reading.place and reading.mark and isinstance(name := reading.place[-1], str)
        if with_resources or not (imported.source == "terraform" and len(reading.place) == 2)
    }
    return list(places)


def describe_unresolved_settings(imported: ImportResult) -> str:
    """Name the first of ``list_unresolved_settings``, and count the others."""
    return join_first(list_unresolved_settings(imported), _MAX_UNRESOLVED_SETTINGS)


def _format_assumed_value(value: Any) -> str:
    text = value if isinstance(value, str) else json.dumps(value)
    return printable(text, _LONGEST)
