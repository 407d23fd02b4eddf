"""Replace literals, and add or remove arguments, without touching the rest of an HCL file.

Added lines are laid out as ``terraform fmt`` would, and leave the alignment of other lines valid.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.formats.terraform.editing.hcl_lists import rewrite_list
from advisor.formats.terraform.hcl.parser import (
    get_source_range,
    get_source_text,
    parse_source,
)
from advisor.formats.terraform.hcl.values import SourceRange
from advisor.formats.terraform.hcl.writer import HclExpression, quote_string
from advisor.model.values.lists import wrap_in_list

if TYPE_CHECKING:
    from tree_sitter import Node

_INDENT: Final = "  "
_WRAPPERS: Final = frozenset({"expression", "literal_value", "collection_value"})
_SCALARS: Final = frozenset({"string_lit", "numeric_lit", "bool_lit", "null_lit"})
_CONVERSIONS: Final = frozenset({"tolist", "toset", "tomap"})
_EMPTY_VALUES: Final = ("{}", "[]", "null")
_INDENTATION: Final = re.compile(rb"[ \t]*")
_REST_OF_LINE: Final = re.compile(rb"[ \t]*,?[ \t]*(?P<end>(?:(?:#|//)[^\n]*)?\r?\n)?")


class NotEditableError(Exception):
    """A change must be made manually. The message says why, as a lowercase clause."""


@dataclass(frozen=True, slots=True)
class TextEdit:
    """A replacement for a byte range of a file."""

    spot: SourceRange
    text: str


class Conditional(NamedTuple):
    """The parts of ``condition ? then : otherwise``."""

    condition: HclSource
    then: HclSource
    otherwise: HclSource


class HclSource:
    """A literal, block or other expression in a file."""

    def __init__(self, file: str, data: bytes, node: Node) -> None:
        while node.type in _WRAPPERS and node.named_child_count == 1:
            node = node.named_children[0]
        self._file, self._data, self._node = file, data, node
        self.spot = get_source_range(node, file)

    @classmethod
    def at(cls, spot: SourceRange, data: bytes) -> HclSource:
        """Return the outermost expression or the block that spans ``spot``."""
        node = parse_source(data).descendant_for_byte_range(spot.start, spot.end)
        while node is not None and node.type not in ("expression", "block"):
            node = node.parent
        if node is None or (node.start_byte, node.end_byte) != (spot.start, spot.end):
            raise NotEditableError("the value is not a literal")
        return cls(spot.file, data, node)

    @classmethod
    def find_block(cls, file: str, data: bytes, header: bytes) -> HclSource | None:
        """Return the first top-level block that starts with the pattern ``header``."""
        match = re.search(rb"(?m)^" + header, data)
        node = match and parse_source(data).descendant_for_byte_range(*match.span())
        return cls(file, data, node) if node and node.type == "block" else None

    @property
    def text(self) -> str:
        """The source text."""
        return get_source_text(self._node)

    @property
    def is_block(self) -> bool:
        """Whether this is a block rather than an expression."""
        return self._node.type == "block"

    @property
    def is_null(self) -> bool:
        """Whether this is the literal ``null``."""
        return self._node.type == "null_lit"

    def _wrap(self, node: Node) -> HclSource:
        return HclSource(self._file, self._data, node)

    def _list_elements(self) -> list[HclSource]:
        return [self._wrap(e) for e in self._node.named_children if e.type == "expression"]

    def _is_literal(self) -> bool:
        if self._node.type == "tuple":
            return all(each._is_literal() for each in self._list_elements())
        return self._node.type in _SCALARS or self.text == '""'

    def _list_operands(self, *functions: str) -> list[HclSource]:
        """Return the arguments, if this is a call of one of ``functions``."""
        parts = self._node.named_children
        if self._node.type != "function_call" or get_source_text(parts[0]) not in functions:
            return []
        return self._wrap(parts[-1])._list_elements()

    def _list_words(self) -> list[str]:
        if self._node.type == "tuple":
            return [word for each in self._list_elements() for word in each._list_words()]
        return [self.text.strip('"')]

    def split_conditional(self) -> Conditional | None:
        """Return the parts of this expression, if it is a conditional."""
        if self._node.type != "conditional":
            return None
        return Conditional(*self._list_elements())

    def find_conditional(self) -> Conditional | None:
        """Return the conditional that chooses between this value and another.

        One that only includes or omits a whole object does not count for the object's entries.
        """
        node, is_in_object = self._node, False
        while (parent := node.parent) is not None:
            is_in_object |= node.type == "object"
            if parent.type == "conditional" and (parts := self._wrap(parent).split_conditional()):
                is_first = node.start_byte < parts.then.spot.end
                other = parts.otherwise if is_first else parts.then
                if not (is_in_object and other.text in _EMPTY_VALUES):
                    return parts
            node = parent
        return None

    def replace(self, old: Any, value: Any, *, is_ordered: bool = True) -> TextEdit:
        """Return the edit that gives this literal a new value.

        Unless the order of a list has a meaning, its elements keep their places.
        """
        if operands := self._list_operands(*_CONVERSIONS):
            return operands[0].replace(old, value, is_ordered=is_ordered)
        # A function's result has the position of its first argument, which may differ from it.
        elements = wrap_in_list(old)
        words = {"null" if e is None else _render_inline_value(e).strip('"') for e in elements}
        if not self._is_literal() or set(self._list_words()) != words:
            raise NotEditableError("the value is not a literal")
        if self._node.type == "string_lit" and isinstance(value, int):
            value = str(value).lower()  # the variable may be declared as a string
        if self._node.type == "tuple" and isinstance(value, list | tuple):
            return self._replace_elements(list(map(_render_inline_value, value)), is_ordered)
        return self._edit(self.spot.start, self.spot.end, "\n".join(_render_value(value)))

    def _replace_elements(self, wanted: list[str], is_ordered: bool) -> TextEdit:
        def read_up_to(end: int) -> str:
            data = self._data[self.spot.start : end].replace(b"\r\n", b"\n")
            return data.decode("utf-8", "surrogateescape")

        elements = self._list_elements()
        if not is_ordered:
            kept = [element.text for element in elements if element.text in wanted]
            wanted = kept + [text for text in wanted if text not in kept]
        spans = [(len(read_up_to(e.spot.start)), len(read_up_to(e.spot.end))) for e in elements]
        text = rewrite_list(read_up_to(self.spot.end), spans, wanted)
        if text is None:
            raise NotEditableError("an edit would lose the comments in the list")
        return self._edit(self.spot.start, self.spot.end, text)

    def find_container(self) -> HclSource:
        """Return the block or object literal that new entries of this value belong in."""
        if self._node.type in ("block", "object"):
            return self
        # Later arguments of merge() override earlier ones.
        for each in reversed(self._list_operands("merge", *_CONVERSIONS)):
            if each._node.type == "object":
                return each
        raise NotEditableError("the enclosing value is not a literal")

    def _list_entries(self, name: str) -> Iterator[Node]:
        bodies = [each for each in self._node.named_children if each.type == "body"]
        for each in (bodies[0] if bodies else self._node).named_children:
            if each.type in ("attribute", "object_elem", "block"):
                words = [get_source_text(part).strip('"') for part in each.named_children[:2]]
                if name == words[each.type == "block" and words[0] == "dynamic"]:
                    yield each

    def get(self, name: str) -> HclSource | None:
        """Return the value or nested block that this block or object has under ``name``."""
        entry = next(self._list_entries(name), None)
        if entry is None or entry.type == "block":
            return entry and self._wrap(entry)
        return self._wrap([e for e in entry.named_children if e.type == "expression"][-1])

    def remove(self, name: str) -> list[TextEdit]:
        """Return the edits that remove an argument, or all nested blocks of one kind."""
        edits = []
        for entry in self._list_entries(name):
            start, before = entry.start_byte, self._read_line_up_to(entry.start_byte)
            rest = _REST_OF_LINE.match(self._data, entry.end_byte)
            assert rest is not None  # every part of the pattern is optional
            if not rest["end"]:
                edits.append(self._edit(start, rest.end(), ""))
            elif before.strip():
                edits.append(self._edit(start, rest.start("end"), ""))
            else:
                edits.append(self._edit(start - len(before), rest.end(), ""))
        if not edits:
            raise NotEditableError("the value is set elsewhere")
        return edits

    def add(self, entries: Mapping[str, Any], *, blocks: bool) -> TextEdit:
        """Return the edit that adds entries. With ``blocks``, mappings become nested blocks."""
        parts = self._node.children
        opening = next(e for e in parts if e.type in ("block_start", "object_start")).end_byte
        closing = parts[-1].start_byte
        content = self._data[opening:closing].decode("utf-8", "surrogateescape")
        margin = _INDENTATION.match(self._read_line_up_to(self.spot.start))
        outer = margin[0].decode() if margin else ""
        lines = "".join(
            f"{outer}{_INDENT}{line}\n" if line else "\n"
            for line in _render_entries(entries, blocks=blocks)
        )
        if not (last_line := self._read_line_up_to(closing)).strip():
            # The blank line separates the new lines from those that are aligned with each other.
            is_separated = not content.strip() or not content.split("\n")[-2].strip()
            at = closing - len(last_line)
            return self._edit(at, at, lines if is_separated else f"\n{lines}")
        if not content.strip():
            return self._edit(opening, closing, f"\n{lines}{outer}")
        if self.is_block:  # a one-line block can hold only one argument
            kept = f"\n{outer}{_INDENT}{content.strip()}\n"
            return self._edit(opening, closing, f"{kept}\n{lines}{outer}")
        at = [each for each in parts if each.type == "object_elem"][-1].end_byte
        return self._edit(at, at, f", {_render_inline_entries(entries)}")

    def rename(self, name: str, new_name: str) -> list[TextEdit]:
        """Return the edits that rename an argument of this block, and realign its neighbors."""
        body = next(each for each in self._node.named_children if each.type == "body")
        entry = next(self._list_entries(name))
        run = _list_aligned_arguments(body, entry)
        names = {each: get_source_text(each.children[0]) for each in run} | {entry: new_name}
        is_aligned = len({each.children[1].start_point.column for each in run}) == 1
        width = max(map(len, names.values())) if is_aligned else 0
        realigned = run if is_aligned else [entry]
        edits = (
            self._edit(each.start_byte, each.children[1].start_byte, f"{names[each]:<{width}} ")
            for each in realigned
        )
        return [e for e in edits if e.text.encode() != self._data[e.spot.start : e.spot.end]]

    def append_text(self, suffix: str) -> TextEdit:
        """Return the edit that appends plain text to the value of this string expression."""
        is_quoted = self._node.type in ("string_lit", "template_expr") and self.text[-1] == '"'
        start = self.text[:-1] if is_quoted else f'"${{{self.text}}}'
        return self._edit(self.spot.start, self.spot.end, f'{start}{suffix}"')

    def prepend(self, expression: str) -> TextEdit:
        """Return the edit that adds a first element to this list."""
        if self._node.type != "tuple":
            raise NotEditableError("the enclosing value is not a literal")
        if not (elements := self._list_elements()):
            return self._edit(self.spot.start, self.spot.end, f"[{expression}]")
        at = elements[0].spot.start
        before = self._read_line_up_to(at)
        gap = " " if before.strip() else f"\n{before.decode()}"
        return self._edit(at, at, f"{expression},{gap}")

    def list_elements(self) -> list[HclSource]:
        """Return the elements, if this is a list in brackets."""
        return self._list_elements() if self._node.type == "tuple" else []

    def append(self, expressions: Sequence[str]) -> TextEdit:
        """Return the edit that adds last elements to this list."""
        wanted = [*(element.text for element in self.list_elements()), *expressions]
        return self._replace_elements(wanted, is_ordered=True)

    def append_block(self, header: str, arguments: Mapping[str, str]) -> TextEdit:
        """Return the edit that adds a top-level block below this one. Arguments are expressions."""
        width = max(map(len, arguments))
        body = "".join(f"{_INDENT}{name:<{width}} = {text}\n" for name, text in arguments.items())
        return self._edit(self.spot.end, self.spot.end, f"\n\n{header} {{\n{body}}}")

    def _read_line_up_to(self, offset: int) -> bytes:
        return self._data[self._data.rfind(b"\n", 0, offset) + 1 : offset]

    def _edit(self, start: int, end: int, text: str) -> TextEdit:
        if b"\r\n" in self._data:
            text = text.replace("\n", "\r\n")
        return TextEdit(self.spot._replace(start=start, end=end), text)


def append_variable(file: str, data: bytes, name: str, value: Any) -> TextEdit:
    """Return the edit that sets a variable at the end of a variables file."""
    # The blank line separates the new line from those that are aligned with each other.
    gap = ""
    if data:
        gap = "\n" if data.endswith(b"\n") else "\n\n"
    text = gap + "\n".join(_render_entries({name: value}, blocks=False)) + "\n"
    spot = SourceRange(file, data.count(b"\n") + len(gap) + 1, 1, len(data), len(data))
    return TextEdit(spot, text.replace("\n", "\r\n") if b"\r\n" in data else text)


def _list_aligned_arguments(body: Node, entry: Node) -> list[Node]:
    """Return the one-line arguments on the lines around ``entry``, which are aligned together."""
    by_line = {
        each.start_point.row: each
        for each in body.named_children
        if each.type == "attribute" and each.start_point.row == each.end_point.row
    }
    first = last = entry.start_point.row
    while first - 1 in by_line:
        first -= 1
    while last + 1 in by_line:
        last += 1
    return [by_line.get(row, entry) for row in range(first, last + 1)]


def _render_value(value: Any) -> list[str]:
    if isinstance(value, Mapping) and value:
        return ["{", *(_INDENT + line for line in _render_entries(value, blocks=False)), "}"]
    return [_render_inline_value(value)]


def _render_inline_value(value: Any) -> str:
    if isinstance(value, Mapping):
        return f"{{ {_render_inline_entries(value)} }}" if value else "{}"
    if isinstance(value, HclExpression):
        return value
    if isinstance(value, list | tuple):
        return f"[{', '.join(map(_render_inline_value, value))}]"
    return quote_string(value) if isinstance(value, str) else str(value).lower()


def _render_inline_entries(entries: Mapping[str, Any]) -> str:
    return ", ".join(f"{name} = {_render_inline_value(each)}" for name, each in entries.items())


def _render_entries(entries: Mapping[str, Any], *, blocks: bool) -> list[str]:
    """Render one-line arguments, aligned with each other, and then nested blocks or objects."""
    nested = {name: each for name, each in entries.items() if isinstance(each, Mapping) and each}
    plain = {name: each for name, each in entries.items() if name not in nested}
    width = max(map(len, plain), default=0)
    lines = [f"{name:<{width}} = {_render_inline_value(each)}" for name, each in plain.items()]
    for name, each in nested.items():
        lines += [""] if lines else []
        lines.append(f"{name} {{" if blocks else f"{name} = {{")
        lines += [line and _INDENT + line for line in _render_entries(each, blocks=blocks)]
        lines.append("}")
    return lines
