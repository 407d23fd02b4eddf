"""Say what a write-back did to the design, and where the design and its files still differ."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from advisor.actions.editing.saving import SavedWriteBack
from advisor.actions.editing.write_back import WriteBack
from advisor.formats.editing.concurrent_edits import ChangedValue
from advisor.model.text import printable
from advisor.report.wording.repairs import value_text
from advisor.store.files import format_path


def describe_no_edits(write_back: WriteBack) -> str:
    """Say that no file has changed. "No changes" is true only if no field differed."""
    differs = write_back.unwritten or write_back.outside
    return f"{'Nothing was written' if differs else 'No changes to write'} to {_name(write_back)}."


def describe_design_update(write_back: WriteBack, saved: SavedWriteBack) -> Iterator[str]:
    """Yield the lines that follow the list of written files."""
    name = _name(write_back)
    if write_back.overwritten:
        yield f"The design's values replaced these edits of {name}:"
        yield from map(_describe_change, write_back.overwritten)
    if saved.design_file is not None:
        yield f"Updated the design {printable(saved.design_file.name, 300)} to match {name}."
        if saved.is_reformatted:
            yield "Its layout allowed no edit, so only its previous version has your comments."
    elif saved.obstacle and (saved.files or write_back.outside):
        yield f"Note: The design was not updated, because {saved.obstacle}."
        yield f"Import {name} again before you change the same fields."
    elif saved.files and write_back.source.is_copy:
        yield "The design was not updated, because it was imported from other files."
    if write_back.outside:
        yield (
            "The design now has these edits of the files:"
            if saved.design_file
            else f"These fields still differ (design -> {name}):"
        )
        yield from map(_describe_change, write_back.outside)


def _describe_change(change: ChangedValue) -> str:
    path = printable(change.path, 200)
    if change.is_list_item:
        return f"  {path}: {'added' if change.old is None else 'removed'}"
    return f"  {path}: {value_text(change.old)} -> {value_text(change.new)}"


def _name(write_back: WriteBack) -> str:
    name = format_path(Path(write_back.edit.before.input.name))
    return "the current folder" if name == "." else name  # "." reads badly before a period
