"""Render HCL with safely quoted values and the alignment of ``terraform fmt``."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from textwrap import wrap
from typing import Any, Final

from advisor.formats.exporting.comments import (
    CommentedValue,
    collapse_to_one_line,
    render_comment_lines,
    split_value_and_comment,
)

_WIDTH: Final = 100
_NAME: Final = re.compile(r"[A-Za-z_][A-Za-z0-9_-]*")
_TEMPLATE: Final = re.compile(r"([$%])(?=\{)")
_BEFORE_TEMPLATE: Final = re.compile(r"\$(?=\$\{)|%(?=%\{)")


class HclExpression(str):
    """An HCL expression, such as a reference, that is written without quoting."""

    __slots__ = ()


class NestedBlock(dict[str, Any]):
    """A nested block: ``vpc_config { ... }``, not ``vpc_config = { ... }``."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class HclFunctionCall:
    """A function call. ``argument`` may span lines, and the optional ``first`` precedes it."""

    function: str
    argument: Any
    first: Any = None


@dataclass(frozen=True, slots=True)
class TopLevelBlock:
    """A top-level block, such as a resource. ``why`` is the comment above it."""

    kind: str
    labels: tuple[str, ...]
    body: Mapping[str, Any]
    why: str = ""
    path: str = ""
    """The design field that determined this block."""


def resource_block(
    kind: str, name: str, body: Mapping[str, Any], why: CommentedValue | str = ""
) -> TopLevelBlock:
    """Build a resource block with an optional comment."""
    if isinstance(why, CommentedValue):
        return TopLevelBlock("resource", (kind, name), body, why.why, why.path)
    return TopLevelBlock("resource", (kind, name), body, why)


def quote_string(text: str) -> str:
    """Quote ``text`` as an HCL string literal, escaping template sequences."""
    inner = "".join(
        char if char.isprintable() else _escape_control_character(char)
        for char in _escape_quotes_and_backslashes(text)
    )
    # Terraform reads `%%%{` as `%%{`, but tree-sitter and editors do not, so escape the first sign.
    inner = _BEFORE_TEMPLATE.sub(lambda found: f"\\u{ord(found[0]):04x}", inner)
    return '"' + _TEMPLATE.sub(r"\1\1", inner) + '"'


def _escape_quotes_and_backslashes(text: str) -> str:
    return text.replace("\\", "\\\\").replace('"', '\\"')


def _escape_control_character(char: str) -> str:
    known = {"\n": "\\n", "\r": "\\r", "\t": "\\t"}
    code = ord(char)
    return known.get(char) or (f"\\u{code:04x}" if code <= 0xFFFF else f"\\U{code:08x}")


def interpolated_string(*parts: str) -> HclExpression:
    """Build an interpolated string: ``template("workers-", Code("each.key"))``."""
    inner = (
        f"${{{part}}}" if isinstance(part, HclExpression) else quote_string(part)[1:-1]
        for part in parts
    )
    return HclExpression(f'"{"".join(inner)}"')


def to_identifier(text: str) -> str:
    """Convert ``text`` to a Terraform identifier: ``web-1`` becomes ``web_1``."""
    found = re.sub(r"[^A-Za-z0-9]+", "_", text).strip("_").lower()
    return found if found[:1].isalpha() else f"n_{found}"


def reserve_identifier(text: str, taken: set[str]) -> str:
    """Return a unique identifier for ``text`` and add it to ``taken``."""
    wanted = to_identifier(text)
    name, number = wanted, 1
    while name in taken:
        number += 1
        name = f"{wanted}_{number}"
    taken.add(name)
    return name


def render_file(blocks: Iterable[TopLevelBlock], header: Sequence[str] = ()) -> str:
    """Render blocks as a file, below an optional header comment."""
    parts = ["\n".join(render_comment_lines(header))] if header else []
    parts += ["\n".join(_render_top_level_block(block)) for block in blocks]
    return "\n\n".join(parts) + "\n"


def _render_top_level_block(block: TopLevelBlock) -> Iterator[str]:
    yield from _wrap_comment(block.why)
    labels = "".join(f" {quote_string(label)}" for label in block.labels)
    body = _align_lines(_render_block_body(block.body, 1))
    yield from (f"{block.kind}{labels} {{", *body, "}") if body else (f"{block.kind}{labels} {{}}",)


# Lines


@dataclass(slots=True)
class _Line:
    """The parts of a line that are aligned. ``value`` is empty if the line is not an assignment."""

    lead: str
    value: str = ""
    remark: str = ""


def _align_lines(lines: Iterable[_Line]) -> list[str]:
    """Render lines, aligning the equals signs and trailing comments of consecutive lines."""
    listed = list(lines)
    for group in _group_consecutive_lines(listed, lambda line: bool(line.value)):
        width = max(len(line.lead) for line in group)
        for line in group:
            line.lead = f"{line.lead:<{width}} = {line.value}"
    for group in _group_consecutive_lines(listed, lambda line: bool(line.remark)):
        width = max(len(line.lead) for line in group)
        for line in group:
            line.lead = f"{line.lead:<{width}} # {line.remark}"
    return [line.lead for line in listed]


def _group_consecutive_lines(lines: Sequence[_Line], wanted: Any) -> Iterator[list[_Line]]:
    run: list[_Line] = []
    for line in lines:
        if wanted(line):
            run.append(line)
        elif run:
            yield run
            run = []
    if run:
        yield run


def _render_block_body(body: Mapping[str, Any], depth: int) -> Iterator[_Line]:
    """Yield a block's body in order, with blank lines around nested blocks and meta-arguments."""
    before = ""
    for key, value in body.items():
        value, why = split_value_and_comment(value)
        if value is None:
            continue
        items = value if isinstance(value, list) and _are_all_blocks(value) else [value]
        for each in items:
            if isinstance(each, NestedBlock):
                kind = "block"
            else:
                kind = key if key in _META_ARGUMENTS else "argument"
            if before and (before, kind) != ("argument", "argument"):
                yield _Line("")
            yield from _render_argument_or_block(key, each, why, depth)
            before, why = kind, ""


_META_ARGUMENTS: Final = frozenset({"for_each", "depends_on"})


def _are_all_blocks(values: Sequence[Any]) -> bool:
    return bool(values) and all(isinstance(each, NestedBlock) for each in values)


def _render_argument_or_block(key: str, value: Any, why: str, depth: int) -> Iterator[_Line]:
    indent = "  " * depth
    if isinstance(value, NestedBlock):
        yield from _render_indented_comment(why, indent)
        yield _Line(f"{indent}{key} {{")
        yield from _render_block_body(value, depth + 1)
        yield _Line(f"{indent}}}")
        return
    first, *rest = _render_expression(value, depth)
    if isinstance(key, HclExpression):
        name = key if key.startswith('"') else f"({key})"
    elif _NAME.fullmatch(key) and key != "for":  # a leading for would start a for expression
        name = key
    else:
        name = quote_string(key)
    short = (
        not rest
        and len(indent) + len(name) + len(first.lead) + len(collapse_to_one_line(why)) < _WIDTH - 6
    )
    if not short:
        yield from _render_indented_comment(why, indent)
    if rest:
        yield _Line(f"{indent}{name} = {first.lead}")
        yield from rest
    else:
        yield _Line(f"{indent}{name}", first.lead, collapse_to_one_line(why) if short else "")


def _render_indented_comment(why: str, indent: str) -> Iterator[_Line]:
    yield from (_Line(indent + line) for line in _wrap_comment(why, _WIDTH - len(indent)))


def _wrap_comment(why: str, width: int = _WIDTH) -> Iterator[str]:
    """Yield ``why`` as wrapped comment lines; nothing if it is empty."""
    yield from (f"# {part}" for part in wrap(collapse_to_one_line(why), width - 2))


# Expressions


def _render_expression(value: Any, depth: int) -> list[_Line]:
    """Render a value as lines. The first is not indented, because it follows an equals sign."""
    value, _ = split_value_and_comment(value)
    if isinstance(value, HclFunctionCall):
        first, *rest = _render_expression(value.argument, depth)
        before = "" if value.first is None else f"{_render_scalar(value.first)}, "
        lines = [_Line(f"{value.function}({before}{first.lead}"), *rest]
        lines[-1] = _Line(f"{lines[-1].lead})")
        return lines
    if isinstance(value, dict):
        return _render_object(value, depth)
    if isinstance(value, list | tuple):
        return _render_list(list(value), depth)
    return [_Line(_render_scalar(value))]


def _render_scalar(value: Any) -> str:
    if isinstance(value, HclExpression):
        return str(value)
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int | float):
        return str(value)
    return "null" if value is None else quote_string(str(value))


def _render_list(values: list[Any], depth: int) -> list[_Line]:
    parts = [_render_expression(each, depth + 1) for each in values]
    if len(parts) == 1 and len(parts[0]) > 1 and isinstance(values[0], dict):
        first, *rest = _render_expression(values[0], depth)  # a single object: [{ ... }]
        rest[-1] = _Line(f"{rest[-1].lead}]")
        return [_Line(f"[{first.lead}"), *rest]
    flat = ", ".join(part[0].lead for part in parts)
    if all(len(part) == 1 for part in parts) and len(flat) + 2 * depth < _WIDTH - 25:
        return [_Line(f"[{flat}]")]
    indent = "  " * (depth + 1)
    lines = [_Line("[")]
    for part in parts:
        part[0] = _Line(indent + part[0].lead)
        part[-1] = _Line(f"{part[-1].lead},")
        lines += part
    return [*lines, _Line(f"{'  ' * depth}]")]


def _render_object(tree: Mapping[str, Any], depth: int) -> list[_Line]:
    if not tree:
        return [_Line("{}")]
    inner = [
        line
        for key, each in tree.items()
        for line in _render_argument_or_block(key, *split_value_and_comment(each), depth + 1)
    ]
    plain = all(line.value and not line.remark for line in inner)
    flat = ", ".join(f"{line.lead.strip()} = {line.value}" for line in inner)
    if plain and len(inner) <= 3 and len(flat) + 2 * depth < _WIDTH - 45:
        return [_Line(f"{{ {flat} }}")]
    return [_Line("{"), *(_Line(line) for line in _align_lines(inner)), _Line(f"{'  ' * depth}}}")]


def list_commented_fields(blocks: Iterable[TopLevelBlock]) -> Iterator[str]:
    """Yield the design field paths of the comments in ``blocks``."""
    for block in blocks:
        if block.path:
            yield block.path
        yield from _list_commented_paths(block.body)


def _list_commented_paths(value: Any) -> Iterator[str]:
    if isinstance(value, CommentedValue):
        if value.path:
            yield value.path
        yield from _list_commented_paths(value.value)
    elif isinstance(value, HclFunctionCall):
        yield from _list_commented_paths(value.argument)
    elif isinstance(value, Mapping):
        for each in value.values():
            yield from _list_commented_paths(each)
    elif isinstance(value, list | tuple):
        for each in value:
            yield from _list_commented_paths(each)
