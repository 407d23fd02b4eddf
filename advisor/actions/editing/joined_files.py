"""Edit a cluster that has a main file and others, such as a network stack or added node groups.

An export is merged into one file, so only the main file is edited.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.rewrite import OriginalFile
from advisor.actions.editing.verified_edit import (
    VerifiedEdit,
    rename_replaced_node_groups,
    verify_texts,
)
from advisor.formats.editing.concurrent_edits import ChangedValue, merge_concurrent_edits
from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
from advisor.formats.reader_context import slugify_name
from advisor.formats.registry import get_reader
from advisor.model.design import Design


def is_joined(files: ClusterFiles) -> bool:
    """Return whether these are the files of a folder that their format cannot edit together."""
    if files.imported is None or not files.input.is_split:
        return False
    reader = get_reader(files.imported.source)
    return reader.merges_exports and not reader.edits_folders


def list_other_files_fields(files: ClusterFiles, changes: Sequence[ChangedValue]) -> list[str]:
    """Return the paths of the changes whose field or node group is not in the main file."""
    main = _find_main_file(files)
    return [
        change.path
        for change in changes
        if _find_file(files, _get_deciding_path(change.path)) not in ("", main)
    ]


def write_main_file(files: ClusterFiles, design: Design, *, renames_groups: bool) -> VerifiedEdit:
    """Edit the main file to match ``design``, and verify it with the others.

    Raises:
        AdvisorError: The design cannot be written to that file.
    """
    assert files.imported is not None, "a design file is edited directly"
    main = _find_main_file(files)
    original = OriginalFile(files.texts[main], files.imported.source, files.catalog)
    wanted = merge_concurrent_edits(files.design, design, original.design).design
    text, replaced = original.edit_to_match(wanted), tuple[NodeGroupReplacement, ...]()
    if renames_groups:
        renamed, replaced = rename_replaced_node_groups(
            files.imported.source, files.texts[main], text
        )
        taken = {group.name for group in files.design.nodes.pools}
        if any(slugify_name(group.new) in taken for group in replaced):
            replaced = ()  # another file has that name, so the steps ask the user for one
        else:
            text = renamed
    return replace(verify_texts(files, {main: text}), replaced_groups=replaced)


def _get_deciding_path(path: str) -> str:
    group, bracket, _ = path.partition("]")
    return f"{group}]." if bracket else path


def _find_main_file(files: ClusterFiles) -> str:
    return _find_file(files, "name") or files.input.files[0].name


def _find_file(files: ClusterFiles, prefix: str) -> str:
    """Return the file of the first field that starts with ``prefix``; empty if none was read."""
    assert files.imported is not None, "a design has one file"
    positions = (r.mark for r in files.imported.readings if r.path.startswith(prefix))
    return next((position.file for position in positions if position), "")
