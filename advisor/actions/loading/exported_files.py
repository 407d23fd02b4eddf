"""Complete what was read from an exported folder with what only its design states.

A reader loses some of a design: goals, add-on values, manual steps and the size of a NodePool. The
files are therefore compared with a reading of the same files as they were generated. Where the two
agree, the design stands. Where they differ, someone has edited the files, and the files count.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from advisor.actions.loading.folder_design import FolderDesign
from advisor.actions.loading.manifests import AttachedObjects
from advisor.catalog import Catalog
from advisor.formats.import_result import ImportResult
from advisor.formats.input_files import InputFile, Role
from advisor.in_cluster.cluster import JoinedCluster
from advisor.inputs import ResolvedInput
from advisor.inputs.exported_folder import KIND
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design
from advisor.model.design_gaps import add_gaps
from advisor.model.documents.design_merge import merge_designs
from advisor.model.documents.folder_design import list_different_fields
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.declarations import Declarations, DeclaredAccessEntry
from advisor.model.vocabulary import EksAuthMode

_generated_readings: dict[tuple[str, str], Design] = {}
"""The latest one, because a fix reads the files again after each edit that it tries."""


class FilesReading(NamedTuple):
    """What was read from the files of a folder."""

    design: Design
    input: ResolvedInput
    object_files: Sequence[str]
    catalog: Catalog


class CompletedDesign(NamedTuple):
    """The design that the files of a folder deploy."""

    design: Design
    edited_fields: list[str]
    """The fields in which the files differ from the exported design."""


def complete_from_design(
    read: FilesReading, folder: FolderDesign, read_generated: Callable[[Path], Design]
) -> CompletedDesign:
    """Return the design that the files of ``read`` deploy.

    Args:
        read_generated: Reads a folder in the way that ``read`` was.

    Raises:
        AdvisorError, OSError: The files were edited, and cannot be generated again.
    """
    origin = read.design.origin
    design = update_origin(folder.deployed, declared=_add_creator_entry(read.design))
    if _has_only_generated_files(read, folder):
        gaps = [gap for gap in origin.gaps if not gap.fields]  # the design has those fields
        return CompletedDesign(add_gaps(design, gaps), [])
    generated = _read_generated_files(read, folder, read_generated)
    generated = update_origin(generated, declared=origin.declared, gaps=origin.gaps)
    # A reader guesses the workload from the nodes, so a resized group would change it.
    found = read.design.model_copy(update={"workload": generated.workload})
    edited = _merge_edits(generated, found, design)
    # An edit of one resource among several can leave the field's one value as it was.
    mixed = [path for path in origin.nonuniform if path not in generated.origin.nonuniform]
    edited = update_origin(edited, nonuniform=tuple(mixed))
    return CompletedDesign(add_gaps(edited, origin.gaps), list_different_fields(design, edited))


def omit_reformatted_files(folder: FolderDesign, catalog: Catalog) -> FolderDesign:
    """Return the folder of an earlier release without the edits that are only formatting."""
    exported, found = folder.folder, folder.folder.edited_data
    if not found:
        return folder
    from advisor.actions.export_history import earlier_export  # slow to import

    record = earlier_export.recover_content_digests(
        exported.record, found, folder.record, folder.current, catalog
    )
    edited = {
        name: data for name, data in found.items() if not record.has_content(KIND, name, data)
    }
    exported = replace(exported, record=record, edited_files=tuple(edited), edited_data=edited)
    return replace(folder, folder=exported)


def omit_handled_findings(imported: ImportResult, folder: FolderDesign) -> ImportResult:
    """Drop the finding about a missing access entry that the folder's commands create."""
    design = folder.exported
    if not (uses_karpenter(design) and design.identity.eks_auth_mode is EksAuthMode.API):
        return imported
    kept = tuple(each for each in imported.findings if each.finding.rule != "EKSCTL-055")
    return replace(imported, findings=kept)


def join_with_design(objects: AttachedObjects, design: Design) -> AttachedObjects:
    """Return the objects of a folder with its design, which states what its scripts do."""
    joined = objects.joined
    return replace(objects, joined=JoinedCluster(design, joined.inventory, joined.catalog))


def _add_creator_entry(read: Design) -> Declarations:
    """EKS gives the creator an access entry that the files do not list.

    A design without that entry has a manual step that hands it to another role.
    """
    declared, identity = read.origin.declared, read.identity
    has_entries = identity.eks_auth_mode is not EksAuthMode.CONFIG_MAP
    if not (declared.imported and has_entries and identity.creator_admin):
        return declared
    entries = (*declared.access_entries, DeclaredAccessEntry(name="cluster creator"))
    return declared.model_copy(update={"access_entries": entries})


def _merge_edits(generated: Design, found: Design, design: Design) -> Design:
    """Return ``design`` with what differs between the two readings.

    The files can have node groups that the design lacks: a NodePool that the export adds, or the
    parts of a group that it has renamed. Only an edit makes those parts replace their group.
    """
    own, before, after = ({p.name: p for p in d.nodes.pools} for d in (design, generated, found))
    extra, replaced, edited_parts = before.keys() - own.keys(), set(), set()
    for name in own.keys() - before.keys():
        parts = {part for part in extra if part.startswith(f"{name}-")}
        if any(before[part] != after.get(part) for part in parts):
            replaced.add(name)
            edited_parts |= parts
    return merge_designs(
        _omit_groups(generated, extra),
        _omit_groups(found, extra - edited_parts),
        _omit_groups(design, replaced),
    )


def _omit_groups(design: Design, names: Collection[str]) -> Design:
    pools = tuple(pool for pool in design.nodes.pools if pool.name not in names)
    return design.model_copy(update={"nodes": design.nodes.model_copy(update={"pools": pools})})


def _has_only_generated_files(read: FilesReading, folder: FolderDesign) -> bool:
    exported = folder.folder
    names = {exported.path / name: name for name in exported.digests}
    unedited = {path for path, name in names.items() if name not in exported.edited_files}
    return unedited.issuperset(map(Path, read.object_files)) and all(
        exported.record.has_content(KIND, names.get(Path(file.name), ""), file.data)
        or _is_blank(file)
        for file in read.input.files
    )


def _is_blank(file: InputFile) -> bool:
    """The files that an export leaves to the user start with nothing but comments."""
    lines = (line.strip() for line in file.text.splitlines())
    return file.role is Role.CONTEXT or all(not line or line.startswith("#") for line in lines)


def _read_generated_files(
    read: FilesReading, folder: FolderDesign, read_generated: Callable[[Path], Design]
) -> Design:
    from advisor.actions.export_history.earlier_export import generate_again  # slow to import

    # A file that was named is read without the objects in its folder.
    named_file = "" if read.input.repository else Path(read.input.files[0].name).name
    key = (repr(folder.folder.cache_key()), named_file)
    if key not in _generated_readings:
        files = generate_again(folder.record, folder.current, read.catalog, ())
        with TemporaryDirectory() as temporary:
            for name, text in files.items():
                path = Path(temporary, name)
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text, encoding="utf-8")
            reading = read_generated(Path(temporary, named_file))
        _generated_readings.clear()
        _generated_readings[key] = reading
    return _generated_readings[key]
