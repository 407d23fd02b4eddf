"""What a folder records about its export, in order to treat the next one as an edit of it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from advisor.actions.export_history.target_design import convert_to_target
from advisor.errors import AdvisorError
from advisor.formats.exporting.history import HistoryEntry
from advisor.model.derived_fields import RECORD_FIELDS, update_origin
from advisor.model.design import Design, Origin, is_imported
from advisor.model.documents.document import read_design, write_design
from advisor.model.sections.shapes import PodShape
from advisor.store.output_folder import DamagedRecordError


@dataclass(frozen=True, slots=True)
class ExportRecord:
    """The latest export of one cluster, with the history of all its exports."""

    target: str
    design: Design
    history: tuple[HistoryEntry, ...]
    regions: Mapping[str, ExportRecord]
    holds_design: bool = False
    """Whether the folder's design file belongs to the export."""
    edited_fields: tuple[str, ...] = ()
    """The fields that were changed in that file since a design from elsewhere was exported."""
    retired_files: tuple[str, ...] = ()
    """The files of earlier exports that this one does not have."""
    warnings: tuple[str, ...] = ()
    """What the README says that this export does to nodes and data."""
    before: ExportRecord | None = field(default=None, compare=False)
    """The record that this export was an edit of. With it, the export can be repeated exactly."""
    has_shapes: bool = True
    """Whether ``design`` has its pod shapes. Earlier releases left them out."""
    version_warning: str = ""
    """The README's warning of an expired Kubernetes version, which depends on the export's date."""
    estimate: str = ""
    """The README's sentence on cost, which depends on the prices at the time."""
    kops_release: str = ""
    """The kops release that the files are for, which the design need not name."""

    def restore_design(self, present: Design) -> Design:
        """Return the exported design, with the pod shapes of ``present`` if none were recorded."""
        if self.has_shapes:
            return self.design
        return _replace_shapes(self.design, present.workload.shapes)


def serialize_record(record: ExportRecord) -> dict[str, Any]:
    """Return ``record`` as JSON data.

    The design takes one line, so that git never merges two of them into one that was not exported.
    """
    # Only a folder with a design file has the loaded pods anyway. They can be large.
    has_shapes = record.has_shapes and record.holds_design
    design = record.design if has_shapes else _replace_shapes(record.design, ())
    data: dict[str, Any] = {
        "target": record.target,
        "design": [write_design(_reduce_design(design))],
        "history": "\n".join(map(_format_entry, record.history)),
        "regions": {name: serialize_record(region) for name, region in record.regions.items()},
        "holds_design": record.holds_design,
        "has_shapes": has_shapes,
    }
    for name in ("edited_fields", "retired_files", "warnings"):
        if lines := getattr(record, name):
            data[name] = "\n".join(lines)
    if record.version_warning:
        data["version_warning"] = record.version_warning
    if record.estimate:
        data["estimate"] = record.estimate
    if record.kops_release:
        data["kops_release"] = record.kops_release
    if record.before:
        data["before"] = serialize_record(replace(record.before, before=None))
    return data


def _replace_shapes(design: Design, shapes: tuple[PodShape, ...]) -> Design:
    """Return ``design`` with other pod shapes, the summaries of its loaded manifests."""
    workload = design.workload.model_copy(update={"shapes": shapes})
    return design.model_copy(update={"workload": workload})


def _reduce_design(design: Design) -> Design:
    """Remove what the record does not need: links to imported files, and how it was answered."""
    # The imported file can be large, and a local path does not belong in Git.
    links = ("baseline", "location", "written", "file", "sha256")
    answers = ("exists", *RECORD_FIELDS)
    blank = Origin()
    return update_origin(design, **{name: getattr(blank, name) for name in (*links, *answers)})


def parse_record(data: Any, folder: Path) -> ExportRecord:
    """Read the result of ``serialize_record``.

    Raises:
        DamagedRecordError: ``data`` is something else, or its design cannot be read.
    """
    try:
        design = read_design("\n".join(data["design"]), "design")
        target = str(data["target"])
        return ExportRecord(
            target=target,
            design=design if is_imported(design) else convert_to_target(design, target),
            history=tuple(map(_parse_entry, data["history"].splitlines())),
            regions={name: parse_record(each, folder) for name, each in data["regions"].items()},
            # An earlier release did not record whether it had edited an imported file.
            holds_design=bool(data.get("holds_design", not is_imported(design))),
            edited_fields=tuple(data.get("edited_fields", "").splitlines()),
            retired_files=tuple(data.get("retired_files", "").splitlines()),
            warnings=tuple(data.get("warnings", "").splitlines()),
            before=parse_record(data["before"], folder) if "before" in data else None,
            has_shapes=bool(data.get("has_shapes")),
            version_warning=str(data.get("version_warning", "")),
            estimate=str(data.get("estimate", "")),
            kops_release=str(data.get("kops_release", "")),
        )
    except (AdvisorError, AttributeError, KeyError, RecursionError, TypeError, ValueError):
        problem = "its design is damaged, or was written by a newer release"
        raise DamagedRecordError(folder, problem) from None


def _format_entry(entry: HistoryEntry) -> str:
    """Format a history entry as ``kind|digest|changed|retired|name``, with unset flags empty."""
    changed = "changed" if entry.has_changed else ""
    retired = "" if entry.is_current else "retired"
    return "|".join((entry.kind, entry.digest, changed, retired, entry.name))


def _parse_entry(line: str) -> HistoryEntry:
    """Read a line of ``_format_entry``."""
    kind, digest, changed, retired, name = line.split("|", 4)
    return HistoryEntry(kind, name, digest, bool(changed), not retired)
