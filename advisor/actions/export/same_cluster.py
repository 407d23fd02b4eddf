"""Find out whether the destination of an export holds the cluster of an imported design.

If it does, the export edits those files in place. An earlier export is replaced instead.

The *recorded* files are those that the design was imported from. The destination can be those
files, the same files in another clone, or a copy. Only a write to the first two updates the design.
Below, ``path`` is the destination, and ``location`` is the file or folder that must be read to get
the whole cluster.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import dropwhile
from pathlib import Path
from typing import Final, NamedTuple

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.design_source import DesignSource, Relation
from advisor.actions.editing.rewrite import open_original_file
from advisor.actions.export.folder import holds_export
from advisor.actions.export.request import ExportRequest
from advisor.errors import AdvisorError
from advisor.formats.editing.concurrent_edits import list_changed_values
from advisor.formats.exporting.header import has_title_line
from advisor.formats.importing.terraform_detection import SUFFIXES, TERRAGRUNT_FILE
from advisor.formats.registry import get_reader
from advisor.formats.yaml.documents import parse_documents
from advisor.inputs.access import DiskAccess
from advisor.model.vocabulary import Tool
from advisor.store.files import read_destination
from advisor.store.origins import find_design_folder, read_original_files
from advisor.store.user_files import holds_imports, is_own_output

_MAX_DEPTH: Final = 3
"""How far below its root module a variables file or the file of a local module may lie."""


class LocatedFiles(NamedTuple):
    """Files of the design's cluster, and the source that reads them."""

    source: DesignSource
    files: ClusterFiles


def find_files_to_edit(
    request: ExportRequest, source: DesignSource, path: Path
) -> LocatedFiles | None:
    """Return the cluster's files that ``path`` names; None for other files or an earlier export.

    Raises:
        AdvisorError: ``path`` names the recorded files, and they no longer define the cluster.
    """
    if path.is_dir():
        if source.format == Tool.TERRAFORM and _get_recorded_path(source).suffix in SUFFIXES:
            path /= _get_recorded_path(source).name
        elif not _may_edit_folder(source, path):
            return None
    if not (path.is_dir() or read_destination(path)):
        return None
    if located := _read_recorded_files(request, source, path):
        return located
    for location in dict.fromkeys(_list_locations(source, path)):
        with suppress(AdvisorError):  # the caller rejects the destination, with the reason
            files = request.read_files(source.at(location))
            if _includes_path(files, path):
                relation = _classify_files(request, source, location, files, path)
                return LocatedFiles(source.at(location, relation), files) if relation else None
    return None


def _may_edit_folder(source: DesignSource, folder: Path) -> bool:
    """Return whether ``folder`` can hold the imported files, as opposed to a YAML export.

    A YAML export has add-ons and scripts, which only another export brings up to date.
    """
    if source.format == Tool.TERRAFORM:
        return _is_root_module(folder)
    was_folder = source.location is not None and not _get_recorded_path(source).suffix
    return was_folder and not holds_export(folder)


def _read_recorded_files(
    request: ExportRequest, source: DesignSource, path: Path
) -> LocatedFiles | None:
    """Return the recorded files, if ``path`` is one of them or their folder."""
    files = request.loaded
    if files is None and source.is_located:
        recorded = _get_recorded_path(source).resolve()
        if recorded in (path.resolve(), path.resolve().parent):
            files = request.read_files(source)
        elif recorded.is_dir() or source.format == Tool.TERRAFORM:
            with suppress(AdvisorError):
                files = request.read_files(source)
    return LocatedFiles(source, files) if files and _includes_path(files, path) else None


def _includes_path(files: ClusterFiles, path: Path) -> bool:
    """Return whether ``path`` is one of ``files``, or the folder of one."""
    file_paths = (Path(file.name) for file in files.input.files if Path(file.name).is_file())
    return any(path.resolve() in (file.resolve(), file.parent.resolve()) for file in file_paths)


def _list_locations(source: DesignSource, path: Path) -> Iterator[Path]:
    """Yield the places from which ``path`` may be read as a file of the cluster."""
    path = Path(os.path.normpath(path.absolute()))
    place_in_clone = _find_place_in_clone(source, path)
    if place_in_clone is not None and place_in_clone.is_dir():
        yield place_in_clone
    if path.is_dir():
        yield path
    elif get_reader(source.format).detect(DiskAccess().read(path)):
        if source.format != Tool.TERRAFORM:
            if _may_be_part_of_folder(source, path):
                yield path.parent
            yield path
        elif _get_recorded_path(source).suffix in SUFFIXES:
            yield from (path, path.parent)
        else:
            yield from filter(_is_root_module, path.parents[:_MAX_DEPTH])


def _is_root_module(folder: Path) -> bool:
    """Return whether ``folder`` has Terraform or Terragrunt files."""
    patterns = (TERRAGRUNT_FILE, *(f"*{suffix}" for suffix in SUFFIXES))
    return any(any(folder.glob(pattern)) for pattern in patterns)


def _may_be_part_of_folder(source: DesignSource, path: Path) -> bool:
    """Return whether the file lacks documents of the import, as one file of a folder does."""
    if (
        source.location is not None
        and not _get_recorded_path(source).is_dir()
        and _get_recorded_path(source).suffix
    ):
        return False
    if source.text is None:
        return True
    with suppress(AdvisorError):
        parsed = parse_documents(read_destination(path), name=str(path))
        return len(parsed.documents) < len(
            parse_documents(source.text, name="the import").documents
        )
    return False


def _classify_files(
    request: ExportRequest, source: DesignSource, location: Path, files: ClusterFiles, path: Path
) -> Relation | None:
    """Return how the ``files`` at ``location`` relate to the recorded ones.

    None stands for an earlier export of the design, which the next one replaces.
    """
    is_part = (
        location.is_file() and source.text is not None and _may_be_part_of_folder(source, location)
    )
    if is_part:  # read alone, it lacks the node groups of the other files
        return Relation.COPY
    if is_own_output(path, request.store):
        return None
    if not source.is_located:
        if path.is_dir() and holds_export(path):
            return None
        return (
            Relation.OWN if _has_moved_to(request, source, location, files, path) else Relation.COPY
        )
    if _is_clone(request, source, location, path):
        # A design inside a clone keeps describing the files of that clone.
        return (
            Relation.COPY if _is_design_beside_recorded_files(request, source) else Relation.CLONE
        )
    if source.text is not None:
        return None if _may_be_earlier_export(request, source, files) else Relation.COPY
    if _is_generated(path) and not _has_recorded_namesake(source, location, path):
        return None
    return Relation.COPY


def _may_be_earlier_export(
    request: ExportRequest, source: DesignSource, files: ClusterFiles
) -> bool:
    """Return whether ``files`` could be an export that this user has no record of.

    An export looks like a copy with edited values. A user who has imported clusters would have a
    record of the export. A pipeline starts without records, so there the content decides.
    """
    if files.text != source.text and holds_imports(request.store):
        return False
    if request.loaded is not None and len(files.input.files) == 1:
        return True  # a file has no earlier version from which an edit could be computed
    if _is_edited_import(request, source, files):
        return True
    earlier = _find_closest_import(request, files.text)
    return earlier != source.text and _is_edited_import(
        request, replace(source, text=earlier), files
    )


def _find_closest_import(request: ExportRequest, text: str) -> str | None:
    """Return the stored version of the imported file that differs least from ``text``.

    Each edit in place stores a new version, and the last export may stem from an older one.
    """
    if request.design_file is None:
        return None
    lines = set(text.splitlines())
    texts = read_original_files(find_design_folder(request.design, request.design_file))
    return min(texts, key=lambda each: len(lines ^ set(each.splitlines())), default=None)


def list_replaced_fields(request: ExportRequest, target: str, path: Path) -> list[str]:
    """Return the fields whose values in ``path`` come from neither the import nor the design."""
    source = request.source
    if source is None or source.text is None or source.format != target:
        return []
    if not read_destination(path) or is_own_output(path, request.store):
        return []
    try:
        file_design = request.read_files(source.at(path)).design
        imported_design = open_original_file(source.text, source.format, request.catalog).design
    except AdvisorError:  # not a file of this cluster
        return []
    edited = {change.path for change in list_changed_values(imported_design, file_design)}
    return [
        difference.path
        for difference in list_changed_values(file_design, request.design)
        if difference.path in edited
    ]


def _has_moved_to(
    request: ExportRequest, source: DesignSource, location: Path, files: ClusterFiles, path: Path
) -> bool:
    """Return whether the recorded files, which are missing, have moved to ``location``.

    The files there could also be an export by another user or by a pipeline.
    """
    design_file = request.design_file
    if design_file is None or design_file.parent == request.store.folder:
        return True  # the user's own exports are on record, and this is none of them
    if source.location is None or _get_recorded_path(source).name == location.name:
        return True
    folder = design_file.absolute().parent
    top = DiskAccess().find_repository_top(folder) or folder
    is_near = location.resolve().is_relative_to(top.resolve())
    if source.text is None or location.is_dir():
        return is_near or not _is_generated(path)
    return is_near and (files.text == source.text or not _is_edited_import(request, source, files))


def _is_clone(request: ExportRequest, source: DesignSource, location: Path, path: Path) -> bool:
    """Return whether ``location`` has the recorded files in another checkout of their project."""
    recorded, access = _get_recorded_path(source), DiskAccess()
    if access.find_repository_top(recorded) or access.find_repository_top(location):
        return location == _find_place_in_clone(source, location)
    folder = recorded if recorded.is_dir() else recorded.parent
    if location.is_relative_to(folder) or not _has_recorded_namesake(source, location, path):
        return False
    if location.is_dir():
        return True
    # Without git, a file of the same name may also be an export that a pipeline wrote.
    design_file = request.design_file
    if design_file is None:
        return False
    if design_file.parent == request.store.folder:
        return True
    other_design = location.parent / os.path.relpath(design_file, folder)
    return other_design.exists() and not other_design.samefile(design_file)


def _has_recorded_namesake(source: DesignSource, location: Path, path: Path) -> bool:
    """Return whether the recorded files have one of the same name and kind as ``path``."""
    recorded = _get_recorded_path(source)
    namesake = recorded / os.path.relpath(path, location)
    is_named_alike = recorded.is_dir() if location.is_dir() else recorded.name == location.name
    return is_named_alike and namesake.exists() and _is_generated(namesake) == _is_generated(path)


def _is_generated(path: Path) -> bool:
    """Return whether k8s-advisor exported the file or folder."""
    return holds_export(path) if path.is_dir() else has_title_line(read_destination(path))


def _find_place_in_clone(source: DesignSource, path: Path) -> Path | None:
    """Return where the recorded files would be in the git repository that holds ``path``."""
    if not source.is_located:
        return None
    recorded = _get_recorded_path(source)
    recorded_top, other_top = map(DiskAccess().find_repository_top, (recorded, path))
    if recorded_top is None or other_top is None or recorded_top == other_top:
        return None
    return other_top / recorded.relative_to(recorded_top)


def _is_design_beside_recorded_files(request: ExportRequest, source: DesignSource) -> bool:
    """Return whether the design file is in the repository or folder of the recorded files."""
    recorded, design_file = _get_recorded_path(source), request.design_file
    if design_file is None or design_file.parent == request.store.folder:
        return False
    folder = recorded if recorded.is_dir() else recorded.parent
    top = DiskAccess().find_repository_top(recorded) or folder
    return design_file.resolve().is_relative_to(top.resolve())


def _is_edited_import(request: ExportRequest, source: DesignSource, files: ClusterFiles) -> bool:
    """Return whether an export of the imported text gives this file, with known node groups."""
    if source.text is None or files.input.is_split or files.input.unsplit_files:
        return False
    try:
        original = open_original_file(source.text, source.format, request.catalog)
        exported = original.edit_to_match(files.design)
    except AdvisorError:
        return False
    imported_groups = {pool.name for pool in original.design.nodes.pools}
    design_groups = {pool.name for pool in request.design.nodes.pools}
    file_groups = {pool.name for pool in files.design.nodes.pools}
    # A group that the design has renamed may have had yet another name in the last export.
    unknown_groups = file_groups - imported_groups - design_groups
    renamed_groups = imported_groups - file_groups - design_groups
    has_known_groups = len(unknown_groups) <= len(renamed_groups)
    return has_known_groups and _drop_header(exported) == _drop_header(files.text)


def _drop_header(text: str) -> list[str]:
    """Return the lines of a file without the opening comment of an export.

    The commands in that comment name the file, and so differ between equal exports.
    """
    lines = text.splitlines()
    if not has_title_line(text.encode(errors="replace")):
        return lines
    return list(dropwhile(lambda line: line.startswith("#"), lines))


def _get_recorded_path(source: DesignSource) -> Path:
    """Return the file or folder that the design was imported from."""
    return Path(source.location.path if source.location else "")
