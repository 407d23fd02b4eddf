"""Change a design file to hold another design, and keep its comments and layout."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from advisor.errors import AdvisorError
from advisor.formats.editing.user_edits import ABSENT, pair_children, rebuild_container
from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.merge import compute_three_way_edits
from advisor.formats.yaml.splice import apply_edits_to_text
from advisor.model.design import Design
from advisor.model.document import read_design, write_design

_NAME = "the design"


def edit_design_text(text: str, design: Design) -> str | None:
    """Return ``text`` edited to load as ``design``; None if its layout does not allow that."""
    generated = write_design(design)
    old, new = read_design(text, _NAME), read_design(generated, _NAME)
    if old == new:
        return text
    stated, needed = (parse_documents(each, name=_NAME).documents[0] for each in (text, generated))
    values = (each.model_dump(mode="json") for each in (old, new))
    # A line with a default value may have a comment. It goes only if it would read as an answer.
    for tree in (_keep_stated_fields(stated, needed, *values), needed):
        with suppress(AdvisorError):
            edited = apply_edits_to_text(text, compute_three_way_edits([stated], [stated], [tree]))
            if read_design(edited, _NAME) == new:
                return edited
    return None


def _keep_stated_fields(stated: Any, needed: Any, old: Any, new: Any) -> Any:
    """Return the fields that the file states or needs, given all ``old`` and ``new`` values."""
    if old == new:
        return stated
    if stated is ABSENT or new is ABSENT:
        return needed
    is_omitted_section = needed is ABSENT and isinstance(new, dict)
    children = pair_children("", new, old, stated, {} if is_omitted_section else needed)
    if children is None:
        return new if needed is ABSENT else needed
    kept = {
        key: _keep_stated_fields(stated_child, needed_child, old_child, new_child)
        for _, key, (new_child, old_child, stated_child, needed_child) in children
    }
    return rebuild_container(new, kept)
