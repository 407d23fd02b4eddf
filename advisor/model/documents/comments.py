"""Write a design as an edit of its earlier file, so that the comments in that file stay."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, Final

from pydantic import BaseModel

from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.documents.damaged_entries import forget_damaged_entries
from advisor.model.documents.document import (
    edit_document,
    read_design,
    reads_as,
    to_unvalidated_value,
    write_design,
)

_COMMENT: Final = re.compile(r"(^|\s)#")
_COMMENT_LINE: Final = re.compile(r"^ *#.*\n", re.MULTILINE)


def write_keeping_comments(design: Design, earlier_text: str) -> str:
    """Return ``design`` as YAML. A comment goes only with the field that it describes."""
    if not _COMMENT.search(earlier_text):
        return write_design(design)
    try:
        earlier = forget_damaged_entries(read_design(earlier_text, design.name))
    except AdvisorError:
        return write_design(design)
    changes = dict(_iter_changes(earlier, forget_damaged_entries(design), ""))
    if not changes:
        return earlier_text
    if _COMMENT_LINE.sub("", earlier_text) == write_design(earlier):
        # An edit appends new keys, so two clones would conflict at the end of the same section.
        ordered = _restore_comments(earlier_text, write_design(design), design)
        if _COMMENT_LINE.findall(ordered) == _COMMENT_LINE.findall(earlier_text):
            return ordered
    return _restore_comments(earlier_text, edit_document(earlier_text, changes, design), design)


def _restore_comments(earlier_text: str, text: str, design: Design) -> str:
    # Imported lazily: few designs have comments.
    from yaml import YAMLError

    from advisor.model.documents.comment_anchors import restore_comments

    with suppress(YAMLError):
        restored = restore_comments(earlier_text, text)
        if reads_as(restored, design):
            return restored
    return text


def _iter_changes(old: Any, new: Any, path: str) -> Iterator[tuple[str, Any]]:
    if old == new:
        return
    if isinstance(new, BaseModel) and type(old) is type(new):
        for name in type(new).model_fields:
            field = f"{path}.{name}" if path else name
            yield from _iter_changes(getattr(old, name), getattr(new, name), field)
    elif path == "nodes.pools" and len(old) == len(new):
        for position, (before, after) in enumerate(zip(old, new, strict=True)):
            yield from _iter_changes(before, after, f"{path}[{position}]")
    else:
        yield path, to_unvalidated_value(new)
