"""What the placeholders of an earlier export say about whether it was deployed."""

from __future__ import annotations

from pathlib import Path

from advisor.actions.export_history.changes import ExportChanges
from advisor.actions.export_history.earlier_export import EarlierExport, read_folder_files
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.formats.exporting.result import Export
from advisor.formats.writing import export


def export_earlier_draft(earlier: EarlierExport, catalog: Catalog) -> Export | None:
    """Return the last export to a folder, if it is known to have had values to fill in."""
    if earlier.record is None:
        return None
    try:
        exported = export(earlier.record.target, earlier.record.design, catalog)
    except AdvisorError:  # an earlier release or a plug-in wrote it
        return None
    return exported if exported.placeholders else None


def is_first_cluster(
    folder: Path, draft: Export | None, changes: ExportChanges, *, is_uncreated: bool
) -> bool:
    """Return whether ``changes`` need a new cluster, and no earlier one needs protecting from them.

    Args:
        draft: The last export to ``folder``, if it had values to fill in.
        is_uncreated: Whether the user has said that the cluster was not created. For a complete
            folder, this frees only the name, since owners of running clusters also answer so to
            get other nodes.
    """
    fixed = {change.path for change in changes.fixed_fields}
    if is_uncreated and "name" in fixed:
        return True
    if draft is None or not fixed:
        return False
    filled = [
        each for each in draft.placeholders if any(path.startswith(each.field) for path in fixed)
    ]
    if is_uncreated:
        return bool(filled) or any(each.stops_scripts for each in draft.placeholders)
    # No cluster runs with an example such as the kops state store, unless its files were edited.
    main = read_folder_files(folder, [draft.file]).get(draft.file, b"")
    return any(each.text and each.text.encode() in main for each in filled)
