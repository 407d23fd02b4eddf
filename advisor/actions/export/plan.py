"""Decide what an export does at its destination. A front end shows the plan, and then writes it."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import Flag, auto
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor.actions.export.design import ExportResult, is_directory_output
from advisor.actions.export.request import ExportRequest
from advisor.errors import AdvisorError, ExportError

if TYPE_CHECKING:
    from advisor.actions.editing.write_back import WriteBack
    from advisor.actions.export.folder import PlannedFolder


class Override(Flag):
    """The safeguards that the user has turned off, as with ``--force`` or ``--overwrite``."""

    NOTHING = 0
    ERRORS = auto()
    """Export although the design has errors (``RejectedExport``)."""
    OTHER_CLUSTER = auto()
    """Replace another cluster's files (``OccupiedDestinationError``)."""
    FOLDER_EDITS = auto()
    """Replace edits in an exported folder (``FolderEditsError``, ``EditedFilesError``)."""
    SOURCE_EDITS = auto()
    """Replace edits made to the imported files since the import (``ConflictingEditsError``)."""


OVERWRITE: Final = Override.OTHER_CLUSTER | Override.FOLDER_EDITS | Override.SOURCE_EDITS


@dataclass(frozen=True, slots=True)
class RejectedExport:
    """Nothing is written, because of ``result.refused``."""

    result: ExportResult


@dataclass(frozen=True, slots=True)
class StreamExport:
    """There is no path, so the front end prints or sends the export."""

    result: ExportResult


@dataclass(frozen=True, slots=True)
class WriteBackExport:
    """The destination has the cluster of an import, and gets only the changes."""

    result: ExportResult | None
    """For its notes and further files. None if the edits need no export."""
    write_back: WriteBack
    is_refused: bool = False
    """Whether nothing may be written, because of ``write_back.edit.rejections``."""


@dataclass(frozen=True, slots=True)
class FileExport:
    """The main file alone goes to ``path``."""

    result: ExportResult
    path: Path


@dataclass(frozen=True, slots=True)
class FolderExport:
    """All files go to a folder, as an edit of any export in it."""

    result: ExportResult
    folder: PlannedFolder


ExportPlan = RejectedExport | StreamExport | WriteBackExport | FileExport | FolderExport


def plan_export(
    request: ExportRequest,
    target: str,
    output: str | None,
    generate: Callable[[], ExportResult],
    *,
    tool_version: str = "",
    overrides: Override = Override.NOTHING,
    is_preview: bool = False,
) -> ExportPlan:
    """Return what an export to ``output`` would write, with all that its notice needs.

    Args:
        generate: Exports the design for ``target``. Some edits of an import do without it.
        is_preview: Leaves even an interrupted write in the folder as it is.

    Raises:
        AdvisorError: The export is impossible, or needs one more of the ``overrides``.
    """
    write_back = _plan_write_back(request, target, output, tool_version, overrides)
    if write_back is not None:
        if write_back.edit.rejections and Override.ERRORS not in overrides:
            return WriteBackExport(None, write_back, is_refused=True)
        return WriteBackExport(_export_notes(request, write_back, output, generate), write_back)
    result = generate()
    if result.refused and Override.ERRORS not in overrides:
        return RejectedExport(result)
    if output is None:
        return StreamExport(result)
    from advisor.actions.export import file, folder  # slow to import
    from advisor.actions.export_history.kept_ingress import find_unsafe_defaults

    path = Path(output)
    export = result.export
    is_folder = is_directory_output(output)
    overwrite = Override.OTHER_CLUSTER in overrides
    file.check_destination(request, export, path, is_folder=is_folder, overwrite=overwrite)
    if not is_folder:
        return FileExport(result, path)
    planned = folder.plan_export_directory(
        export,
        path,
        request.catalog,
        overwrite=Override.FOLDER_EDITS in overrides,
        place=request.locate_design(),
        is_preview=is_preview,
    )
    unsafe = find_unsafe_defaults(planned.update.export.design, request.evaluator)
    update = planned.update._replace(unsafe_defaults=unsafe)
    return FolderExport(result, planned._replace(update=update))


def plan_new_base(request: ExportRequest, written: FileExport) -> WriteBack | None:
    """Return the write-back that links a design to the file just exported over its imported one.

    Saving it makes that file the base of later edits. None if the export went elsewhere.
    """
    location = request.source.location if request.source else None
    if location is None or Path(location.path).resolve() != written.path.resolve():
        return None
    with suppress(AdvisorError):  # the next export tries again, and reports the reason
        target = written.result.export.target
        write_back = _plan_write_back(request, target, str(written.path), "", Override.NOTHING)
        if write_back is not None and not write_back.edits:
            return write_back
    return None


def _plan_write_back(
    request: ExportRequest, target: str, output: str | None, version: str, overrides: Override
) -> WriteBack | None:
    """Return the edits in place, if ``output`` has the files of the imported cluster."""
    if output is None or request.source is None:
        return None
    from advisor.actions.export.file import plan_export_write_back  # slow to import

    overwrite = Override.SOURCE_EDITS in overrides
    return plan_export_write_back(
        request, target, Path(output), tool_version=version, overwrite=overwrite
    )


def _export_notes(
    request: ExportRequest,
    write_back: WriteBack,
    output: str | None,
    generate: Callable[[], ExportResult],
) -> ExportResult | None:
    """Return the export for its notes, without its verdicts: the edited files have their own.

    The files keep their own errors and add-ons, and a write-back describes its own risks.
    """
    from advisor.actions.export.file import reject_outdated_names  # slow to import

    if write_back.source.text is None:
        return None
    try:
        result = generate()
    except ExportError:  # it includes the changes that are left to the owner
        if write_back.unwritten:
            return None
        raise
    if write_back.source.is_copy and output:
        reject_outdated_names(request, result.export, Path(output))
    export = replace(result.export, unsupported_addons=())
    return replace(result, export=export, warning="", risks=(), refused=(), other_errors=())
