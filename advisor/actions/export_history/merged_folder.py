"""Repair a folder in which git has merged two exports.

The record then has a conflict, and a generated file can match neither side. Both sides are
generated again, in order to tell their lines from those that someone wrote.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import PurePosixPath
from typing import Final

from advisor.actions.export_history.record import ExportRecord
from advisor.formats.exporting.folder_scripts import STEP_SCRIPTS
from advisor.formats.exporting.history import HistoryEntry
from advisor.model.design import Design
from advisor.model.documents.design_merge import merge_designs
from advisor.store.content_digests import FORMATTED_SUFFIXES, has_same_content
from advisor.store.merge_conflicts import split_conflict_sides
from advisor.store.output_folder import FolderRecord, OutputFile, Replace

_NO_DIGEST: Final = "merged"
"""Equals the digest of no settings, so that the resource counts as changed."""
_WORD: Final = re.compile(r"[^\W_]+")
_STEP_DIGEST: Final = re.compile(r"(?:REVISION=|notice-)[0-9a-f]+|(?:EXPORT_ID|EARLIER_IDS)=.*")
_PADDING: Final = re.compile(r"""[ \t"']""")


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
    sides = {name: side for side in (theirs, ours) for name in side.digests.get(kind, {})}
    sides |= {
        name: theirs for name, data in contents.items() if theirs.has_content(kind, name, data)
    }
    digests = {name: side.digests[kind][name] for name, side in sides.items()}
    known = {
        name: digest
        for name, side in sides.items()
        if (digest := side.get_content_digest(kind, name))
    }
    return FolderRecord(
        {**theirs.digests, **ours.digests, kind: digests},
        contents={**theirs.contents, **ours.contents, kind: known},
    )


def choose_replacement(file: OutputFile, found: bytes, sides: Sequence[str]) -> Replace:
    """Decide about a merged file that has the content ``found``.

    Args:
        sides: The file as each side generated it; empty for a side without it.
    """
    text = found.decode(errors="replace")
    texts = (*sides, file.data.decode(errors="replace"))
    versions = [_count_lines(side) for side in texts]
    conflict = split_conflict_sides(text)
    if all(_is_generated(_count_lines(side), versions) for side in conflict or (text,)):
        return Replace.ALWAYS
    has_steps = any(PurePosixPath(file.name).match(script) for script in STEP_SCRIPTS)
    if has_steps and _has_generated_steps(conflict or (text,), texts):
        return Replace.ALWAYS
    if any(has_same_content(file.name, found, each.encode()) for each in texts if each):
        return Replace.ALWAYS
    is_formatted = file.name.endswith(FORMATTED_SUFFIXES)
    count = _count_unpadded_lines if is_formatted else _count_lines
    if not conflict and _has_all_changes(count(text), list(map(count, texts))):
        return Replace.NEVER
    # A formatter also moves line breaks. Words alone can hide an edit, so the file is copied.
    words = list(map(_count_words, texts))
    if is_formatted and all(_has_generated_words(each, words) for each in conflict or (text,)):
        return Replace.WITH_COPY
    return Replace.IF_UNEDITED


def _has_generated_steps(found: Sequence[str], texts: Sequence[str]) -> bool:
    """git also merges the lines of the record, so both sides are generated with one's warnings.

    That changes their digests, and adds lines that only the other side of a conflict has.
    """
    lines = Counter[str]()
    for text in found:
        lines |= _count_lines(_STEP_DIGEST.sub("", text))
    *sides, merged = (_count_lines(_STEP_DIGEST.sub("", text)) for text in texts)
    # Both sides can add the same line of a step, in different places.
    return _is_generated(lines, [*sides, merged, sum(sides, Counter[str]())])


def _has_generated_words(text: str, versions: Sequence[Counter[str]]) -> bool:
    return _is_generated(_count_words(text), versions)


def _count_words(text: str) -> Counter[str]:
    return Counter(_WORD.findall(text))


def _count_unpadded_lines(text: str) -> Counter[str]:
    return _count_lines(_PADDING.sub("", text))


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
