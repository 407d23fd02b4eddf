"""Find out what applying an edit of a cluster's files would do, before the edit is chosen."""

from __future__ import annotations

from functools import cache

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.shared_edits import find_other_roots, verify_shared_edits
from advisor.actions.editing.verified_edit import write_changes
from advisor.changes import EditInspector
from advisor.errors import AdvisorError
from advisor.formats.registry import get_reader
from advisor.model.changes import Changes


def open_edit_inspector(files: ClusterFiles) -> EditInspector | None:
    """Return the inspector for ``files``, or None for a design file."""
    imported, resolved = files.imported, files.input
    if imported is None:
        return None

    @cache
    def shares_files() -> bool:
        names = [file.name for file in resolved.files if file.editable]
        return bool(resolved.cluster or find_other_roots(files, names))

    def find_other_clusters(values: Changes) -> tuple[str, ...]:
        if get_reader(imported.source).merges_exports or not shares_files():
            return ()
        try:
            edit = write_changes(files, values)
        except AdvisorError:
            return ()
        # A generated name replaces the node group of every reader, and no design field shows it.
        renames = any(each.facts and each.facts.renamed_groups for each in edit.field_edits)
        others = verify_shared_edits(files, edit.texts)
        return tuple(other.name for other in others if other.changes or renames)

    return EditInspector(files.inspect_edit, find_other_clusters)
