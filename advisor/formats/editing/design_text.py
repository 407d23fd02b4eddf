"""Change a design file to hold another design, and keep its comments and layout."""

from __future__ import annotations

from contextlib import suppress
from itertools import pairwise, takewhile
from typing import Any, Final

from advisor.errors import AdvisorError
from advisor.formats.editing.user_edits import ABSENT, pair_children, rebuild_container
from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.merge import DocumentEdit, EditOperation, Tree, compute_three_way_edits
from advisor.formats.yaml.splice import apply_edits_to_text, compose_documents, require_child_nodes
from advisor.model.design import Design
from advisor.model.documents.document import read_design, write_design
from advisor.model.parse import parse_yaml

_NAME: Final = "the design"
_GROUPS: Final = ("nodes", "pools")


def edit_design_text(text: str, design: Design) -> str | None:
    """Return ``text`` edited to load as ``design``; None if its layout does not allow that."""
    generated = write_design(design)
    old, new = read_design(text, _NAME), read_design(generated, _NAME)
    if old == new:
        return text
    with suppress(AdvisorError, LookupError):
        renamed = _rename_groups(text, old, new)
        text, old = renamed, read_design(renamed, _NAME)
    stated = parse_documents(text, name=_NAME).documents[0]
    # This parser keeps the spelling of a fraction, by which a stand-in is recognized.
    needed = parse_yaml(generated, name=_NAME).tree
    values = (each.model_dump(mode="json") for each in (old, new))
    # A line with a default value may have a comment. It goes only if it would read as an answer.
    for tree in (_keep_stated_fields(stated, needed, *values), needed):
        with suppress(AdvisorError, LookupError):
            edited = apply_edits_to_text(text, _list_edits(stated, tree))
            edited = _sort_groups(edited, _list_names(new))
            if read_design(edited, _NAME) == new:
                return edited
    return None


def _list_edits(stated: Tree, wanted: Tree) -> list[DocumentEdit]:
    """The lists in ``origin`` are replaced whole, because their names repeat and have an order."""
    old, new = [stated], [wanted]
    by_name = compute_three_way_edits(old, old, new)
    whole = compute_three_way_edits(old, old, new, called=lambda _: None)
    return [
        *(edit for edit in by_name if edit.place[1:2] != ("origin",)),
        *(edit for edit in whole if edit.place[1:2] == ("origin",)),
    ]


def _list_names(design: Design) -> list[str]:
    return [pool.name for pool in design.nodes.pools]


def _rename_groups(text: str, old: Design, new: Design) -> str:
    """A node group that replaces another takes over its lines."""
    before, after = _list_names(old), _list_names(new)
    edits = [
        DocumentEdit(EditOperation.SET, (0, *_GROUPS, position, "name"), name)
        for position, (former, name) in enumerate(zip(before, after, strict=False))
        if former not in after and name not in before
    ]
    return apply_edits_to_text(text, edits)


def _sort_groups(text: str, names: list[str]) -> str:
    """Move the lines of each node group, with the comments above it. Edits can only append."""
    present = _list_names(read_design(text, _NAME))
    if present == names:
        return text
    groups, lines = compose_documents(text)[0][0], text.splitlines(keepends=True)
    for key in _GROUPS:
        groups = require_child_nodes(groups, key)[1]
    starts = []
    for line in (*(group.start_mark.line for group in groups.value), groups.end_mark.line):
        above = takewhile(lambda each: each.lstrip().startswith("#"), reversed(lines[:line]))
        starts.append(line - len(list(above)))
    blocks = {name: lines[a:b] for name, (a, b) in zip(present, pairwise(starts), strict=True)}
    moved = (line for name in names for line in blocks[name])
    return "".join((*lines[: starts[0]], *moved, *lines[starts[-1] :]))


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
