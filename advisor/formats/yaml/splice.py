"""Apply edits to YAML text without changing unrelated lines.

Even comment-preserving YAML writers change indentation and line endings. This module replaces text
ranges instead, and accepts the result only if it parses to the expected documents.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import product
from typing import Any, Final

import yaml

from advisor.errors import AdvisorError
from advisor.formats.import_result import FileFinding, Place
from advisor.formats.yaml.comments import list_commented_items, skip_nested_comments
from advisor.formats.yaml.documents import intrinsic_function_name, normalize_key, parse_documents
from advisor.formats.yaml.expression_masking import mask_expressions, unmask_expressions
from advisor.formats.yaml.merge import DocumentEdit, EditOperation, apply_edits
from advisor.model.documents.document import emit_yaml
from advisor.model.text import format_yaml_scalar, quote

# Flow-style values


def render_flow_style(value: Any) -> str:
    """Render ``value`` as single-line flow-style YAML."""
    if isinstance(value, dict):
        inner = ", ".join(
            f"{format_yaml_scalar(str(k))}: {render_flow_style(v)}" for k, v in value.items()
        )
        return f"{{{inner}}}"
    if isinstance(value, list):
        return f"[{', '.join(render_flow_style(each) for each in value)}]"
    if isinstance(value, str):
        return quote(value) if "\n" in value else format_yaml_scalar(value)
    return emit_yaml({"k": value}).removeprefix("k: ").rstrip("\n")


def quote_in_style(style: str, value: str) -> str:
    """Quote ``value`` in the existing quote ``style``, if that style can represent it."""
    if style == "'" and value.isprintable():
        return "'" + value.replace("'", "''") + "'"
    return quote(value)


# Nodes, with their positions in the text

LOADER: Final = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


def compose_documents(text: str) -> tuple[list[Any], Any]:
    """Return the document nodes of ``text``, and the sequence that holds them if there is one."""
    documents: list[Any] = []
    listed: Any = None
    roots = [node for node in yaml.compose_all(text, Loader=LOADER) if _is_nonempty_document(node)]
    for root in roots:
        found = _find_object_list_node(root)
        documents += found.value if found else [root]
        listed = found if len(roots) == 1 else None
    return documents, listed


def is_inline(node: Any) -> bool:
    """Return whether a node is a scalar or a flow-style collection."""
    return isinstance(node, yaml.ScalarNode) or bool(node.flow_style)


def find_child_nodes(node: Any, part: str | int) -> tuple[Any, Any] | None:
    """Return the key and value nodes of a child, or None. A list element's key is None."""
    if isinstance(part, str) and intrinsic_function_name(node.tag) == part:
        return None, node  # a short-form function's argument is the tagged node itself
    if isinstance(node, yaml.SequenceNode) and isinstance(part, int):
        return (None, node.value[part]) if part < len(node.value) else None
    if isinstance(node, yaml.MappingNode):
        # The last of several duplicate keys wins.
        for key, value in reversed(node.value):
            if get_key_text(key) == part:
                return key, value
    return None


def require_child_nodes(node: Any, part: str | int) -> tuple[Any, Any]:
    """Return the key and value nodes of a child, or raise ``LookupError``."""
    found = find_child_nodes(node, part)
    if found is None:
        raise LookupError(part)
    return found


def get_key_text(node: Any) -> str:
    """Return a key node's text as it appears in the parsed documents."""
    return normalize_key(node.value) if node.style is None else str(node.value)


def as_document_index(part: str | int) -> int:
    """Return ``part`` as a document index, or raise ``TypeError`` if it is a key."""
    if not isinstance(part, int):
        raise TypeError("not the number of a document")
    return part


def list_node_offsets(documents: Sequence[Any]) -> Iterator[tuple[int, Place]]:
    """Yield each node's text offset and location. An aliased node is yielded only once."""
    seen: set[int] = set()
    waiting: list[tuple[Any, Place]] = [(node, (i,)) for i, node in enumerate(documents)]
    while waiting:
        node, place = waiting.pop()
        if id(node) in seen:
            continue
        seen.add(id(node))
        yield node.start_mark.index, place
        if isinstance(node, yaml.MappingNode):
            waiting += [(value, (*place, get_key_text(key))) for key, value in reversed(node.value)]
        elif isinstance(node, yaml.SequenceNode):
            waiting += [(value, (*place, i)) for i, value in enumerate(node.value)]


def _find_object_list_node(root: Any) -> Any:
    """Return the sequence of objects in a top-level array or a ``List`` document, or None."""
    if isinstance(root, yaml.MappingNode):
        kind, items = find_child_nodes(root, "kind"), find_child_nodes(root, "items")
        if kind is None or items is None or kind[1].value != "List":
            return None
        root = items[1]
    if isinstance(root, yaml.SequenceNode) and root.value:
        return root if all(isinstance(each, yaml.MappingNode) for each in root.value) else None
    return None


def _is_nonempty_document(node: Any) -> bool:
    """Return whether a document has any content."""
    return not (isinstance(node, yaml.ScalarNode) and not node.value and node.style is None)


def expand_aliases(text: str) -> str:
    """Return ``text`` with every alias replaced by its value."""
    found = list(_find_aliases(text))
    for start, end, value in reversed(found):
        text = text[:start] + value + text[end:]
    return text


def _find_aliases(text: str) -> Iterator[tuple[int, int, str]]:
    """Yield the start, end and flow-style value of each alias."""
    parsed = parse_documents(text, name="the file")
    places = dict(list_node_offsets(compose_documents(text)[0]))
    anchors: dict[str, Any] = {}
    for event in yaml.parse(text, Loader=LOADER):
        anchor = getattr(event, "anchor", None)
        if anchor is None or event.start_mark is None or event.end_mark is None:
            continue
        if isinstance(event, yaml.AliasEvent):
            yield event.start_mark.index, event.end_mark.index, render_flow_style(anchors[anchor])
        else:
            anchors[anchor] = parsed.value(places[event.start_mark.index])


# JSON

_OPENING: Final = ("{", "[")


def is_json(text: str) -> bool:
    """Return whether ``text`` is a single JSON document, as opposed to flow-style YAML."""
    if not text.lstrip().startswith(_OPENING):
        return False
    try:
        json.loads(text)
    except (ValueError, RecursionError):
        return False
    return True


def render_json(value: Any, step: str = "", margin: str = "") -> str:
    """Render ``value`` as JSON indented by ``step``, or on one line if ``step`` is empty.

    Lines after the first are prefixed with ``margin``.
    """
    if not step:
        return json.dumps(value, ensure_ascii=False)
    return json.dumps(value, ensure_ascii=False, indent=step).replace("\n", f"\n{margin}")


# Edits

_BYTE_ORDER_MARK: Final = "\ufeff"
_QUOTED_PLACEHOLDER: Final = re.compile(r'(?m)(?<=[:-] )"(.*(?:\$|\{\{|<).*)"(?=\r?$)')


class NotMergedError(AdvisorError):
    """The edits cannot be applied to the file's text."""


@dataclass(frozen=True, slots=True)
class _TextReplacement:
    """A replacement for the text between two offsets."""

    start: int
    end: int
    text: str


def apply_edits_to_text(text: str, edits: Sequence[DocumentEdit]) -> str:
    """Return ``text`` with the edits applied.

    Raises:
        NotMergedError: the file's layout does not allow the edits.
    """
    if not edits:
        return text
    before = parse_documents(text, name="the file").documents
    wanted = apply_edits(before, edits)
    for source, expands in product(dict.fromkeys((text, mask_expressions(text))), (False, True)):
        try:
            attempt = expand_aliases(source) if expands else source
            result = unmask_expressions(_apply_replacements(attempt, edits))
            if is_json(text) and not is_json(result):
                continue
            if list(parse_documents(result, name="the file").documents) == wanted:
                return result
        except (AdvisorError, yaml.YAMLError, LookupError, ValueError, TypeError):
            continue
    alone = is_json(text) and any(not _edited_collection_path(edit) for edit in edits)
    raise NotMergedError(
        "Cannot apply the changes: they add a document, but the file is a single JSON object. "
        "Export the design to a new file instead."
        if alone
        else "Cannot apply the changes: the file's layout does not allow in-place edits.",
        hint=(
            "Export the design to a new file, then copy over the settings that exist only in the "
            "original."
        ),
    )


def _apply_replacements(text: str, edits: Sequence[DocumentEdit]) -> str:
    mark = _BYTE_ORDER_MARK if text.startswith(_BYTE_ORDER_MARK) else ""
    body = text.removeprefix(mark)
    page = _YamlTextEditor(body)
    pieces: list[str] = []
    at = 0
    # Apply in text order. At the same offset, the deepest insertion comes first because it belongs
    # to the value that ends there. Other ties keep the order of the edits.
    for cut, _ in sorted(
        ((page.to_replacement(e), _edit_depth(e)) for e in page.combine_collection_edits(edits)),
        key=_replacement_sort_key,
    ):
        if cut.start < at:
            raise ValueError("two edits of the same lines")
        pieces += [body[at : cut.start], _unquote_placeholders(cut.text, body)]
        at = cut.end
    return mark + "".join(pieces) + body[at:]


def _unquote_placeholders(new: str, text: str) -> str:
    """Write a placeholder without quotes if ``text`` does, because it may stand for a number."""

    def unquote(match: re.Match[str]) -> str:
        bare = match[1].replace('\\"', '"')
        is_bare = re.search(rf"(?m)[:-] +{re.escape(bare)}[ \t\r]*(#|$)", unmask_expressions(text))
        return bare if is_bare else match[0]

    return _QUOTED_PLACEHOLDER.sub(unquote, new)


def _replacement_sort_key(of: tuple[_TextReplacement, int]) -> tuple[int, int, int]:
    cut, depth = of
    return cut.start, cut.end, -depth


def _edit_depth(edit: DocumentEdit) -> int:
    return len(edit.place) + (edit.kind is EditOperation.APPEND)


class _YamlTextEditor:
    """YAML text and its nodes. Converts edits to text replacements."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.newline = "\r\n" if "\r\n" in text else "\n"
        self.json = is_json(text)
        self.documents, self.listed = compose_documents(text)

    def combine_collection_edits(self, edits: Sequence[DocumentEdit]) -> list[DocumentEdit]:
        """Combine edits that empty a collection or fill an empty one into a single replacement.

        An emptied block collection would parse as null, and an empty collection has no entry to
        insert after.
        """
        removed: dict[Place, int] = {}
        for edit in edits:
            if edit.kind is EditOperation.REMOVE and len(edit.place) > 1:
                removed[edit.place[:-1]] = removed.get(edit.place[:-1], 0) + 1
        whole: dict[Place, Any] = {}
        for place, count in removed.items():
            node = self.node(place)
            if count == len(node.value):
                added = [edit for edit in edits if _adds_to_collection(edit, place)]
                if node.flow_style or not added:
                    whole[place] = _build_collection_from_edits(
                        isinstance(node, yaml.MappingNode), added
                    )
        for place in {
            _edited_collection_path(edit) for edit in edits if _edited_collection_path(edit)
        } - removed.keys():
            added = [edit for edit in edits if _adds_to_collection(edit, place)]
            if len(added) > 1 and not self.node(place).value:
                whole[place] = _build_collection_from_edits(
                    isinstance(self.node(place), yaml.MappingNode), added
                )
        found = [edit for edit in edits if _edited_collection_path(edit) not in whole]
        return found + [
            DocumentEdit(EditOperation.SET, place, value) for place, value in whole.items()
        ]

    def node(self, place: Place) -> Any:
        """Return the node at ``place``."""
        node: Any = self.documents[as_document_index(place[0])]
        for part in place[1:]:
            node = require_child_nodes(node, part)[1]
        return node

    def to_replacement(self, edit: DocumentEdit) -> _TextReplacement:
        """Convert ``edit`` to a text replacement."""
        if edit.kind is EditOperation.REMOVE:
            return self._remove_entry(edit.place)
        if edit.kind is EditOperation.APPEND:
            return self._append_list_item(edit.place, edit.value)
        parent = self.node(edit.place[:-1])
        found = find_child_nodes(parent, edit.place[-1])
        if found is not None and found[1] is parent:  # the argument of a short-form function
            text = f"{parent.tag} {render_flow_style(edit.value)}"
            return _TextReplacement(parent.start_mark.index, self._content_end_offset(parent), text)
        if found is not None:
            return self._replace_value(parent, *found, edit.value)
        return self._add_mapping_entry(parent, str(edit.place[-1]), edit.value)

    # Values

    def _replace_value(self, parent: Any, key: Any, node: Any, value: Any) -> _TextReplacement:
        if isinstance(node, yaml.ScalarNode) and not isinstance(value, dict | list):
            if node.style in ("|", ">"):
                end = self._line_end(self._content_end_offset(node))
                return _TextReplacement(node.start_mark.index, end, render_flow_style(value))
            text = self._render_inline(value)
            if not self.json and node.style in ('"', "'") and isinstance(value, str):
                text = quote_in_style(node.style, value)
            gap = " " if node.start_mark.index == node.end_mark.index else ""
            start, end = node.start_mark.index, node.end_mark.index
            if gap and key is not None:  # a key without a value
                start = end = self.text.index(":", key.end_mark.index) + 1
            return _TextReplacement(start, end, gap + text)
        # Empty brackets do not indicate a preference for flow style, except in a list item.
        written = isinstance(node, yaml.CollectionNode) and (bool(node.value) or key is None)
        inline = parent.flow_style or (written and node.flow_style)
        if inline or _is_empty(value) or not isinstance(value, dict | list):
            start = node.start_mark.index
            if key is not None and not is_inline(node):
                start = self.text.index(":", key.end_mark.index) + 1
                return _TextReplacement(
                    start, self._content_end_offset(node), f" {self._render_inline(value, parent)}"
                )
            if node.start_mark.index == node.end_mark.index and key is not None:
                start = self.text.index(":", key.end_mark.index) + 1
                return _TextReplacement(start, start, f" {self._render_inline(value, parent)}")
            return _TextReplacement(
                start, self._content_end_offset(node), self._render_inline(value, parent)
            )
        if key is None:
            raise ValueError("cannot replace a list element with a block collection")
        if isinstance(value, list) and (kept := self._replace_scalar_list(node, value)):
            return kept
        indent = self._indent_below(parent)
        lines = self._render_block(value, indent)
        start = self.text.index(":", key.end_mark.index) + 1
        return _TextReplacement(
            start, self._content_end_offset(node), self.newline + self.newline.join(lines)
        )

    def _add_mapping_entry(self, parent: Any, key: str, value: Any) -> _TextReplacement:
        """Insert a new entry at the end of a mapping."""
        if not isinstance(parent, yaml.MappingNode):
            raise TypeError("expected a mapping")
        if parent.flow_style or not parent.value:
            name = self._render_inline(key) if self.json else format_yaml_scalar(key)
            return self._add_flow_entry(parent, f"{name}: {self._render_inline(value, parent)}")
        column = parent.value[0][0].start_mark.column
        at = self._find_insertion_offset(parent, column)
        lines = self._render_block({key: value}, column)
        return _TextReplacement(at, at, self._join_lines_for_insertion(at, lines))

    def _append_list_item(self, place: Place, value: Any) -> _TextReplacement:
        node = self.node(place) if place else self.listed
        if node is None:
            return self._append_document(value)
        if not isinstance(node, yaml.SequenceNode):
            raise TypeError("expected a list")
        quoted = self._quote_like_last_item(node, value)
        if node.flow_style or not node.value:
            return self._add_flow_entry(node, quoted or self._render_inline(value, node))
        column = node.start_mark.column
        at = self._find_insertion_offset(node, column)
        lines = [f"{' ' * column}- {quoted}"] if quoted else self._render_list_item(value, column)
        return _TextReplacement(at, at, self._join_lines_for_insertion(at, lines))

    def _quote_like_last_item(self, node: Any, value: Any) -> str:
        """Return a string in the quotes of a list's last item; empty if that has none."""
        style = getattr(node.value[-1], "style", None) if node.value else None
        if self.json or style not in ('"', "'") or not isinstance(value, str):
            return ""
        return quote_in_style(style, value)

    def _find_insertion_offset(self, node: Any, column: int) -> int:
        """Return where a block collection, whose entries start at ``column``, gets another."""
        below = self._next_line(self._line_end(self._content_end_offset(node)))
        return skip_nested_comments(self.text, below, column)

    def _add_flow_entry(self, node: Any, text: str) -> _TextReplacement:
        close = node.end_mark.index - 1
        if self.text[close] not in "]}":
            raise ValueError("a collection without brackets")
        if not node.value:
            return _TextReplacement(close, close, text)
        end = self._content_end_offset(
            node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1]
        )
        margin = self._entry_indentation(node)
        gap = " " if margin is None or not self.json else self.newline + margin
        return _TextReplacement(end, end, f",{gap}{text}")

    def _remove_entry(self, place: Place) -> _TextReplacement:
        if len(place) == 1 and self.listed is None:
            return self._remove_document(as_document_index(place[0]))
        parent = self.node(place[:-1]) if len(place) > 1 else self.listed
        key, node = require_child_nodes(parent, place[-1])
        first = key or node
        if parent.flow_style:
            return self._remove_flow_entry(parent, place[-1])
        start = self._line_start(first.start_mark.index)
        before = self.text[start : first.start_mark.index]
        end = self._next_line(self._line_end(self._content_end_offset(node)))
        if before.strip() not in ("", "-"):
            raise ValueError("cannot remove an entry that shares its line")
        if before.strip() == "-" and key is not None:
            return self._remove_first_item_entry(parent, first)
        return _TextReplacement(start, end, "")

    def _remove_first_item_entry(self, parent: Any, first: Any) -> _TextReplacement:
        """Remove the first entry of a list item, moving the next entry up to the dash."""
        following = parent.value[1][0]
        return _TextReplacement(first.start_mark.index, following.start_mark.index, "")

    def _remove_flow_entry(self, parent: Any, part: str | int) -> _TextReplacement:
        entries = [
            (
                entry[0] if isinstance(entry, tuple) else entry,
                entry[1] if isinstance(entry, tuple) else entry,
            )
            for entry in parent.value
        ]
        position = next(
            i
            for i, entry in enumerate(parent.value)
            if (get_key_text(entry[0]) == part if isinstance(entry, tuple) else i == part)
        )
        if position + 1 < len(entries):
            start = entries[position][0].start_mark.index
            return _TextReplacement(start, entries[position + 1][0].start_mark.index, "")
        start = self._content_end_offset(entries[position - 1][1])
        return _TextReplacement(start, self._content_end_offset(entries[position][1]), "")

    # Documents

    def _append_document(self, value: Any) -> _TextReplacement:
        at = len(self.text)
        gap = "" if self.text.endswith("\n") else self.newline
        lines = emit_yaml(value).replace("\n", self.newline)
        return _TextReplacement(at, at, f"{gap}---{self.newline}{lines}")

    def _remove_document(self, number: int) -> _TextReplacement:
        node = self.documents[number]
        start = self._line_start(node.start_mark.index)
        end = self._next_line(self._line_end(self._content_end_offset(node)))
        above = self.text.rfind("\n---", 0, start)
        if above >= 0:
            start = above + 1
        elif number + 1 < len(self.documents):
            follows = self.text.index("\n---", end - 1) + 1
            end = self._next_line(self._line_end(follows))
        return _TextReplacement(start, end, "")

    def _replace_scalar_list(self, node: Any, values: list[Any]) -> _TextReplacement | None:
        """Replace a block list of one-line items. Those that stay keep their text and comments."""
        if not isinstance(node, yaml.SequenceNode) or node.flow_style or not node.value:
            return None
        if any(isinstance(value, dict | list) for value in values) or not all(
            isinstance(item, yaml.ScalarNode) and item.start_mark.line == item.end_mark.line
            for item in node.value
        ):
            return None
        start = end = self._line_start(node.value[0].start_mark.index)
        dash = self.text[start : node.value[0].start_mark.index]
        if dash.strip() != "-":
            return None
        old_lines: dict[str, str] = {}
        for item in node.value:  # the comment lines above an item belong to it
            first = self._next_line(end) if old_lines else start
            end = self._line_end(item.end_mark.index)
            old_lines.setdefault(item.value, self.text[first:end])
        lines = (
            (isinstance(value, str) and old_lines.get(value)) or dash + render_flow_style(value)
            for value in values
        )
        dropped = (text for item, text in old_lines.items() if item not in values)
        commented = (line for text in dropped for line in list_commented_items(text))
        return _TextReplacement(start, end, self.newline.join((*lines, *commented)))

    # Positions

    def _content_end_offset(self, node: Any) -> int:
        """Return where a node's content ends. A block's end mark would include comments."""
        while isinstance(node, yaml.CollectionNode) and not node.flow_style and node.value:
            last = node.value[-1]
            if isinstance(last, tuple):
                key, value = last
                node = value if value.start_mark.index >= key.end_mark.index else key
            else:
                node = last
        end: int = node.end_mark.index
        if isinstance(node, yaml.ScalarNode) and node.style in ("|", ">"):
            while end > node.start_mark.index and self.text[end - 1] in "\r\n ":
                end -= 1
        return end

    def _line_start(self, index: int) -> int:
        return self.text.rfind("\n", 0, index) + 1

    def _line_end(self, index: int) -> int:
        """Return the end of the line that contains ``index``, excluding the line break."""
        end = self.text.find("\n", index)
        if end < 0:
            return len(self.text)
        return end - 1 if end > index and self.text[end - 1] == "\r" else end

    def _next_line(self, line_end: int) -> int:
        if self.text.startswith("\r\n", line_end):
            return line_end + 2
        return min(line_end + 1, len(self.text))

    def _indent_below(self, parent: Any) -> int:
        """Return the column for values nested under an entry of ``parent``."""
        column: int = parent.value[0][0].start_mark.column
        return column + 2

    def _entry_indentation(self, node: Any) -> str | None:
        """Return the indent of a node's entries, or None if the first does not start a line."""
        if not isinstance(node, yaml.CollectionNode) or not node.value:
            return None
        first = node.value[0][0] if isinstance(node, yaml.MappingNode) else node.value[0]
        start: int = first.start_mark.index
        before = self.text[self._line_start(start) : start]
        return None if before.strip() else before

    def _indent(self, node: Any) -> str:
        """Return the indentation of the line on which ``node`` starts."""
        line = self.text[self._line_start(node.start_mark.index) :]
        return line[: len(line) - len(line.lstrip(" \t"))]

    # New text

    def _render_inline(self, value: Any, parent: Any = None) -> str:
        """Render ``value`` in flow style or as JSON, matching the layout of ``parent``."""
        if not self.json:
            return render_flow_style(value)
        around, margin = parent, self._entry_indentation(parent)
        if margin is None and isinstance(parent, yaml.SequenceNode) and parent.value:
            around = parent.value[0]  # kops writes "[{" on one line
        inner = self._entry_indentation(around)
        if inner is None:
            return render_json(value)
        outer = self._indent(around)
        text = render_json(value, inner.removeprefix(outer), outer if margin is None else margin)
        return text.replace("\n", self.newline)

    def _render_block(self, value: Any, column: int) -> list[str]:
        if isinstance(value, list):
            return [line for each in value for line in self._render_list_item(each, column)]
        return [f"{' ' * column}{line}" if line else "" for line in _render_yaml_lines(value)]

    def _render_list_item(self, value: Any, column: int) -> list[str]:
        if not isinstance(value, dict) or not value:
            return [f"{' ' * column}- {render_flow_style(value)}"]
        first, *rest = _render_yaml_lines(value)
        margin = " " * (column + 2)
        return [f"{' ' * column}- {first}", *(f"{margin}{line}" if line else "" for line in rest)]

    def _join_lines_for_insertion(self, at: int, lines: Sequence[str]) -> str:
        """Join ``lines`` for insertion at ``at``, adding a line break first if one is missing."""
        text = "".join(f"{line}{self.newline}" for line in lines)
        return text if at == 0 or self.text[at - 1] == "\n" else self.newline + text


def _edited_collection_path(edit: DocumentEdit) -> Place:
    """Return the location of the collection that an edit changes."""
    return edit.place if edit.kind is EditOperation.APPEND else edit.place[:-1]


def _adds_to_collection(edit: DocumentEdit, place: Place) -> bool:
    return edit.kind is not EditOperation.REMOVE and _edited_collection_path(edit) == place


def _build_collection_from_edits(mapping: bool, added: Sequence[DocumentEdit]) -> Any:
    """Build a mapping or list that contains only the added entries."""
    if mapping:
        return {str(edit.place[-1]): edit.value for edit in added}
    return [edit.value for edit in added]


def _is_empty(value: Any) -> bool:
    return isinstance(value, dict | list) and not value


def _render_yaml_lines(tree: dict[str, Any]) -> list[str]:
    return emit_yaml(tree).splitlines()


# Misspelled keys

_QUOTES: Final = ("", '"', "'")


def fix_misspelled_keys(
    text: str, findings: Iterable[FileFinding]
) -> tuple[str, tuple[FileFinding, ...]]:
    """Correct misspelled keys. Return the new text and the findings that were fixed."""
    lines = text.splitlines(keepends=True)  # YAML also breaks lines at Unicode separators
    done = []
    for each in sorted(findings, key=lambda one: (one.mark.line, -one.mark.column)):
        key, line, start = str(each.place[-1]), each.mark.line - 1, each.mark.column - 1
        if not each.rename or line >= len(lines):
            continue
        for mark in _QUOTES:
            old, new = f"{mark}{key}{mark}", f"{mark}{each.rename}{mark}"
            if lines[line].startswith(old, start):
                lines[line] = lines[line][:start] + new + lines[line][start + len(old) :]
                done.append(each)
                break
    return "".join(lines), tuple(done)
