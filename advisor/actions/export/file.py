"""Decide whether an export may go to its destination, and write the export of a single file.

1. A device, a pipe or an empty file is written without inspection.
2. An import is edited into files of the same cluster: ``plan_export_write_back``.
3. An import needs consent to replace or join another cluster's files: ``check_destination``.
4. Anything else is replaced, after a copy of what the user wrote: ``write_export_file``.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from advisor.actions.export.design import rename_main_file_in_commands
from advisor.actions.export.joined_templates import reject_joined_templates
from advisor.actions.export.request import ExportRequest
from advisor.actions.export_history.changes import plan_export_update
from advisor.actions.export_history.earlier_export import read_earlier_export
from advisor.errors import StorageError
from advisor.formats.exporting.result import Export
from advisor.model import paths
from advisor.model.shell import quote_shell_word
from advisor.model.text import printable
from advisor.store.files import format_path, read_destination
from advisor.store.user_files import describe_copy, reject_input, replace_file

if TYPE_CHECKING:
    from advisor.actions.editing.write_back import WriteBack


class OccupiedDestinationError(StorageError):
    """The destination holds a cluster into which the design cannot be edited."""

    def __init__(self, path: Path, reason: str) -> None:
        super().__init__(
            f"Nothing was written to {format_path(path)}. {reason}",
            hint="Correct the files, or choose another path. --overwrite writes a full export "
            "there, and keeps a copy of what it replaces.",
        )
        self.path, self.reason = path, reason


def plan_export_write_back(
    request: ExportRequest,
    target: str,
    path: Path,
    *,
    tool_version: str = "",
    overwrite: bool = False,
) -> WriteBack | None:
    """Return the edits if ``path`` holds the cluster of an import; None if it holds anything else.

    Raises:
        AdvisorError: It holds that cluster, but the changes cannot be written to it.
    """
    design, source = request.design, request.source
    if source is None or source.format != target:
        return None
    from advisor.actions.editing.write_back import plan_write_back  # slow to import
    from advisor.actions.export.same_cluster import find_files_to_edit

    if (located := find_files_to_edit(request, source, path)) is None:
        return None
    source, files = located
    if not tool_version or request.loaded is not None:
        return plan_write_back(design, source, files, overwrite=overwrite, as_export=True)
    with_version = paths.replace(design, {"provisioner.version": tool_version})
    planned = plan_write_back(with_version, source, files, overwrite=overwrite, as_export=True)
    # The option applies to this export, and is not saved with the design.
    merged = planned.merged.model_copy(update={"provisioner": design.provisioner})
    return replace(planned, design=design, merged=merged)


def check_destination(
    request: ExportRequest, export: Export, path: Path, *, is_folder: bool, overwrite: bool = False
) -> None:
    """Verify that generated files may go to ``path``.

    Raises:
        OccupiedDestinationError: It has another cluster's files, and ``overwrite`` is not set.
        AdvisorError: The export cannot go there, even with ``overwrite``.
    """
    reject_joined_templates(export.target, export.text)
    if not is_folder:
        content = read_destination(path)
        if path.exists() and content in (b"", render_file(export, path).encode(errors="replace")):
            return
        reject_input(path, [request.design_file] if request.design_file else [])
        reject_outdated_names(request, export, path)
    if overwrite or not request.is_import:
        return
    from advisor.actions.export.other_clusters import (
        explain_lost_resources,
        explain_occupied_file,
        explain_occupied_folder,
    )

    explain = explain_occupied_folder if is_folder else explain_occupied_file
    if reason := explain(request, export.target, path):
        raise OccupiedDestinationError(path, reason)
    if not is_folder and (reason := explain_lost_resources(request, export, path)):
        raise OccupiedDestinationError(path, reason)


def reject_outdated_names(request: ExportRequest, export: Export, path: Path) -> None:
    """Raise ``StorageError`` if the export in the folder of ``path`` has other node group names.

    Only an export to the whole folder records the names of the node groups that it replaces.
    """
    earlier = read_earlier_export(path.parent)
    if earlier is None:
        return
    update = plan_export_update(export, earlier, request.catalog, is_first=False)
    if update.export.text != export.text:
        folder = f"{format_path(path.parent)}/"
        raise StorageError(
            f"Cannot write {format_path(path)} alone: it would have the old names of node groups "
            f"that the export in {folder} replaces.",
            hint=f"Nothing was written. Export the whole folder with -o {quote_shell_word(folder)}",
        )


def write_export_file(request: ExportRequest, export: Export, path: Path) -> list[str]:
    """Write the main file after ``check_destination``. Return notes on what it replaced."""
    replaced_fields: list[str] = []
    if request.source is not None:
        from advisor.actions.export.same_cluster import list_replaced_fields

        replaced_fields = list_replaced_fields(request, export.target, path)
    copy = replace_file(path, render_file(export, path), request.store)
    if copy is None:
        return []
    notes = [describe_copy(copy)]
    if replaced_fields:
        names = printable(", ".join(replaced_fields), 400)
        notes.append(f"The design replaced what the file had for {names}.")
    return notes


def render_file(export: Export, path: Path) -> str:
    """Return the main file as it is written to ``path``."""
    return rename_main_file_in_commands(export, path.name).text
