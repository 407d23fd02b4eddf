"""What the placeholders of an earlier export say about whether it was deployed."""

from __future__ import annotations

from advisor.actions.export_history.changes import ExportChanges
from advisor.actions.export_history.earlier_export import EarlierExport, read_folder_files
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.formats.exporting.result import Export
from advisor.formats.writing import export
from advisor.model.design import Design


def had_placeholders(target: str, earlier: Design | None, catalog: Catalog) -> bool:
    """Return whether the export of ``earlier`` is known to have had values to fill in."""
    exported = _export_again(target, earlier, catalog) if earlier else None
    return bool(exported and exported.placeholders)


def was_never_created(earlier: EarlierExport, changes: ExportChanges, catalog: Catalog) -> bool:
    """Return whether ``changes`` fill in a placeholder with which no cluster can be created.

    An example is the kops state store. If it was replaced in the files, a cluster may exist.
    """
    record, fixed = earlier.record, {change.path for change in changes.fixed_fields}
    if record is None or not fixed:
        return False
    if (exported := _export_again(record.target, record.design, catalog)) is None:
        return False
    main = read_folder_files(earlier.folder, [exported.file]).get(exported.file, b"")
    filled = (each.text for each in exported.placeholders if each.text and each.field in fixed)
    return any(text.encode() in main for text in filled)


def _export_again(target: str, design: Design, catalog: Catalog) -> Export | None:
    try:
        return export(target, design, catalog)
    except AdvisorError:  # an earlier release or a plug-in wrote it
        return None
