"""Decide whether a folder's earlier export was never deployed, from its placeholders.

A placeholder is an example value that the user must replace. An export that has any is a draft.
"""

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
    """Return whether this export counts as the folder's first, which has no earlier history.

    That is the case if ``changes`` need a new cluster, but no earlier cluster exists.

    Args:
        draft: The last export to ``folder``, if it had values to fill in.
        is_uncreated: Whether the user has said that the cluster was not created. For a complete
            folder, that counts only if the name changes, because owners of running clusters also
            give this answer to have their nodes chosen again.
    """
    fixed_paths = {change.path for change in changes.fixed_fields}
    if is_uncreated and "name" in fixed_paths:
        return True
    if draft is None or not fixed_paths:
        return False
    filled_placeholders = [
        placeholder
        for placeholder in draft.placeholders
        if any(path.startswith(placeholder.field) for path in fixed_paths)
    ]
    if is_uncreated:
        return bool(filled_placeholders) or any(
            placeholder.stops_scripts for placeholder in draft.placeholders
        )
    # No cluster runs with an example such as the kops state store, unless its files were edited.
    main_file = read_folder_files(folder, [draft.file]).get(draft.file, b"")
    return any(
        placeholder.text and placeholder.text.encode() in main_file
        for placeholder in filled_placeholders
    )
