"""Repair a folder in which git has merged two exports.

The record then has a conflict, and a generated file can match neither side. Both sides are
generated again, in order to tell their lines from those that someone wrote.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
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
"""A digest that matches nothing, so that the resource counts as changed."""
_WORD: Final = re.compile(r"[^\W_]+")
_STEP_DIGEST: Final = re.compile(r"(?:REVISION=|notice-)[0-9a-f]+|(?:EXPORT_ID|EARLIER_IDS)=.*")
_PADDING: Final = re.compile(r"""[ \t"']""")


def join_export_records(ours: ExportRecord, theirs: ExportRecord, merged: Design) -> ExportRecord:
    """Combine the records of two branches, whose design file git has ``merged``.

    Either branch may have been deployed. So a field must count as changed if ``merged`` differs
    from either one in it.
    """
    regions = {**theirs.regions, **ours.regions}
    for name in ours.regions.keys() & theirs.regions.keys():
        our_region, their_region = ours.regions[name], theirs.regions[name]
        regions[name] = replace(
            our_region, history=_join_histories(our_region.history, their_region.history)
        )
    return replace(
        ours,
        # Where the merge took a value from one side, the other still has the earlier one.
        design=merge_designs(merged, ours.restore_design(merged), theirs.restore_design(merged)),
        history=_join_histories(ours.history, theirs.history),
        regions=regions,
        edited_fields=tuple(sorted({*ours.edited_fields, *theirs.edited_fields})),
        before=None,
        has_shapes=True,
    )


def _join_histories(
    ours: Sequence[HistoryEntry], theirs: Sequence[HistoryEntry]
) -> tuple[HistoryEntry, ...]:
    """Return the entries of both branches. One that differs between them counts as changed."""
    our_entries = {(entry.kind, entry.name): entry for entry in ours}
    their_entries = {(entry.kind, entry.name): entry for entry in theirs}
    entries = []
    for key, entry in (their_entries | our_entries).items():
        other = their_entries.get(key)
        if key not in our_entries or other is None:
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
    """Combine the file digests of two branches. Where they differ, keep the one that matches."""
    ours, theirs = records
    side_by_file = dict.fromkeys(theirs.digests.get(kind, {}), theirs)
    side_by_file |= dict.fromkeys(ours.digests.get(kind, {}), ours)
    for name, data in contents.items():
        if theirs.has_content(kind, name, data):
            side_by_file[name] = theirs
    digests, content_digests = {}, {}
    for name, side in side_by_file.items():
        digests[name] = side.digests[kind][name]
        if content_digest := side.get_content_digest(kind, name):
            content_digests[name] = content_digest
    return FolderRecord(
        {**theirs.digests, **ours.digests, kind: digests},
        contents={**theirs.contents, **ours.contents, kind: content_digests},
    )


def choose_replacement(file: OutputFile, found: bytes, sides: Sequence[str]) -> Replace:
    """Decide whether ``file`` may replace its merged version, which has the content ``found``.

    Args:
        sides: The file as each side generated it; empty for a side without it.
    """
    merged_text = found.decode(errors="replace")
    conflict_sides = split_conflict_sides(merged_text)
    merged_texts = conflict_sides or (merged_text,)
    generated_texts = (*sides, file.data.decode(errors="replace"))

    # A file without edits is replaced.
    if _has_only_generated(_count_lines, merged_texts, generated_texts):
        return Replace.ALWAYS
    has_steps = any(PurePosixPath(file.name).match(script) for script in STEP_SCRIPTS)
    if has_steps and _has_generated_steps(merged_texts, generated_texts):
        return Replace.ALWAYS
    if any(has_same_content(file.name, found, text.encode()) for text in generated_texts if text):
        return Replace.ALWAYS

    # An edited file stays if git has already made every change that this export would.
    may_be_reformatted = file.name.endswith(FORMATTED_SUFFIXES)
    count_lines = _count_unpadded_lines if may_be_reformatted else _count_lines
    generated_lines = [count_lines(text) for text in generated_texts]
    if not conflict_sides and _has_all_changes(count_lines(merged_text), generated_lines):
        return Replace.NEVER

    # A formatter also moves line breaks. Words alone can hide an edit, so the file is copied.
    if may_be_reformatted and _has_only_generated(_count_words, merged_texts, generated_texts):
        return Replace.WITH_COPY
    return Replace.IF_UNEDITED


def _has_only_generated(
    count: Callable[[str], Counter[str]],
    merged_texts: Sequence[str],
    generated_texts: Sequence[str],
) -> bool:
    """Return whether the merged texts have only generated lines or words, and lack none."""
    versions = [count(text) for text in generated_texts]
    return all(_is_generated(count(text), versions) for text in merged_texts)


def _has_generated_steps(merged_texts: Sequence[str], generated_texts: Sequence[str]) -> bool:
    """Return whether a merged script has no edits, apart from its digests and warnings.

    Those cannot be generated again exactly, because git has also merged the recorded warnings.
    """
    lines = Counter[str]()
    for text in merged_texts:
        lines |= _count_lines(_STEP_DIGEST.sub("", text))
    *sides, new_version = (_count_lines(_STEP_DIGEST.sub("", text)) for text in generated_texts)
    # Both sides can add the same line of a step, in different places.
    both_sides = sum(sides, Counter[str]())
    return _is_generated(lines, [*sides, new_version, both_sides])


def _count_words(text: str) -> Counter[str]:
    """Count each word, without punctuation."""
    return Counter(_WORD.findall(text))


def _count_unpadded_lines(text: str) -> Counter[str]:
    """Count each line, without the spaces and quotes that a formatter changes."""
    return _count_lines(_PADDING.sub("", text))


def _count_lines(text: str) -> Counter[str]:
    return Counter(text.splitlines())


def _is_generated(lines: Counter[str], versions: Sequence[Counter[str]]) -> bool:
    """Return whether no line was added that the versions lack, or removed that they all have."""
    for line in set(lines).union(*versions):
        counts = [version[line] for version in versions]
        if not min(counts) <= lines[line] <= max(counts):
            return False
    return True


def _has_all_changes(lines: Counter[str], versions: Sequence[Counter[str]]) -> bool:
    """Return whether each line in which the versions differ is already as in the last one."""
    new_version = versions[-1]
    for line in set[str]().union(*versions):
        counts = [version[line] for version in versions]
        is_changed = min(counts) != max(counts)
        if is_changed and lines[line] != new_version[line]:
            return False
    return True
