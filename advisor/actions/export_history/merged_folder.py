"""Repair a folder in which git has merged two exports.

The record then has a conflict, and a generated file can match neither side. Both sides are
generated again, in order to tell their lines from those that someone wrote.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import PurePosixPath
from typing import Final

from advisor.actions.export_history.record import ExportRecord
from advisor.formats.exporting.folder_scripts import CHANGE_SCRIPT
from advisor.formats.exporting.history import HistoryEntry
from advisor.model.design import Design
from advisor.model.design_merge import merge_designs
from advisor.store.merge_conflicts import split_conflict_sides
from advisor.store.output_folder import FolderRecord, OutputFile, Replace, hash_content

_NO_DIGEST: Final = "merged"
"""Equals the digest of no settings, so that the resource counts as changed."""


def join_export_records(ours: ExportRecord, theirs: ExportRecord, merged: Design) -> ExportRecord:
    """Return a record from which ``merged`` differs in all that it does from either side."""
    regions = {**theirs.regions, **ours.regions}
    for name in ours.regions.keys() & theirs.regions.keys():
        one, other = ours.regions[name], theirs.regions[name]
        regions[name] = replace(one, history=_join_histories(one.history, other.history))
    return replace(
        ours,
        # Where the merge took a value from one side, the other still has the earlier one.
        design=merge_designs(merged, *(r.restore_design(merged) for r in (ours, theirs))),
        history=_join_histories(ours.history, theirs.history),
        regions=regions,
        edited_fields=tuple(sorted({*ours.edited_fields, *theirs.edited_fields})),
        before=None,
        has_shapes=True,
    )


def _join_histories(
    ours: Sequence[HistoryEntry], theirs: Sequence[HistoryEntry]
) -> tuple[HistoryEntry, ...]:
    sides = [{(entry.kind, entry.name): entry for entry in side} for side in (ours, theirs)]
    entries = []
    for key, entry in (sides[1] | sides[0]).items():
        other = sides[1].get(key)
        if key not in sides[0] or other is None:
            entries.append(entry._replace(has_changed=True))
        elif entry.digest != other.digest:
            entries.append(HistoryEntry(*key, _NO_DIGEST, has_changed=True, is_current=True))
        else:
            has_changed = entry.has_changed or other.has_changed
            is_current = entry.is_current or other.is_current
            entries.append(entry._replace(has_changed=has_changed, is_current=is_current))
    return tuple(sorted(entries))


def join_folder_records(
    records: Sequence[FolderRecord], kind: str, contents: Mapping[str, bytes]
) -> FolderRecord:
    """Return the digests of both sides. If they differ, the one that the file has counts."""
    ours, theirs = records
    digests = {**theirs.digests.get(kind, {}), **ours.digests.get(kind, {})}
    found = {name: hash_content(content) for name, content in contents.items()}
    digests |= found.items() & theirs.digests.get(kind, {}).items()
    return FolderRecord({**theirs.digests, **ours.digests, kind: digests})


def choose_replacement(file: OutputFile, found: bytes, sides: Sequence[str]) -> Replace:
    """Decide about a merged file that has the content ``found``.

    Args:
        sides: The file as each side generated it; empty for a side without it.
    """
    text = found.decode(errors="replace")
    versions = [_count_lines(side) for side in (*sides, file.data.decode(errors="replace"))]
    conflict = split_conflict_sides(text)
    if PurePosixPath(file.name).name == CHANGE_SCRIPT:
        # Both sides can add the same line of a numbered step, in different places.
        generated = [*versions, sum(map(_count_lines, sides), Counter[str]())]
    else:
        generated = versions
    if all(_is_generated(_count_lines(side), generated) for side in conflict or (text,)):
        return Replace.ALWAYS
    if not conflict and _has_all_changes(_count_lines(text), versions):
        return Replace.NEVER
    return Replace.IF_UNEDITED


def _count_lines(text: str) -> Counter[str]:
    return Counter(text.splitlines())


def _is_generated(lines: Counter[str], versions: Sequence[Counter[str]]) -> bool:
    """Whether no line was added that the versions lack, and none removed that they all have."""
    for line in set(lines).union(*versions):
        counts = [version[line] for version in versions]
        if not min(counts) <= lines[line] <= max(counts):
            return False
    return True


def _has_all_changes(lines: Counter[str], versions: Sequence[Counter[str]]) -> bool:
    """Whether the lines in which the versions differ are already as in the last one."""
    for line in set[str]().union(*versions):
        counts = [version[line] for version in versions]
        if min(counts) != max(counts) and lines[line] != counts[-1]:
            return False
    return True
