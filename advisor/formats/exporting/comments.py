"""Write YAML with a comment that explains each decision.

``model.emit`` writes the values, so that YAML 1.1 and 1.2 parsers agree on every string. This
module adds the comments and ensures that text from the user's notes cannot escape them.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from textwrap import wrap
from typing import Any

from advisor.model.documents.document import emit_yaml
from advisor.model.text import format_yaml_scalar, printable

Documents = Sequence[Mapping[str, Any]]

_WIDTH = 98
_LONGEST_NOTE = 500


@dataclass(frozen=True, slots=True)
class CommentedValue:
    """A value with its comment and the path of the design field that determined it."""

    value: Any
    why: str
    path: str = ""


def render_yaml_stream(documents: Documents, header: Sequence[str]) -> str:
    """Render documents as one YAML stream below a header comment, ending in a newline.

    The first document has no ``---`` marker, because kops would treat the header comment as an
    empty document and reject it.
    """
    blocks = ["\n".join(_render_mapping(document)) for document in documents]
    return "\n".join((*render_comment_lines(header), "\n---\n".join(blocks))) + "\n"


def render_comment(lines: Sequence[str]) -> str:
    """Render header lines as one comment that ends in a newline."""
    return "".join(f"{line}\n" for line in render_comment_lines(lines))


def render_comment_lines(lines: Sequence[str], width: int = _WIDTH) -> list[str]:
    """Render header lines as wrapped comments, keeping list items indented."""
    from advisor.formats.steps.command_blocks import format_block  # `check` exports nothing
    from advisor.formats.steps.lines import Command, Detail, Heading

    found: list[str] = []
    for kind, group in groupby(lines, type):
        if kind is Command:
            first, *rest = format_block(group)
            found += [f"#   $ {first}", *(f"#     {line}" for line in rest)]
            continue
        for text in map(collapse_to_one_line, group):
            if kind is Heading:
                found += ["#", f"# {text}:"]
                continue
            indent = "  " if kind is Detail else ""
            first, *rest = wrap(text, width - len(indent) - 4) or [""]
            found.append(f"# {indent}{first}".rstrip())
            found += [f"# {indent}  {part}" for part in rest]
    return found


def collapse_to_one_line(text: str, limit: int = _LONGEST_NOTE) -> str:
    """Collapse ``text`` to one line without control characters, for use in a comment."""
    return printable(" ".join(text.split()), limit)


def strip_comments(value: Any) -> Any:
    """Return ``value`` with all comments removed."""
    if isinstance(value, CommentedValue):
        return strip_comments(value.value)
    if isinstance(value, Mapping):
        return {key: strip_comments(item) for key, item in value.items()}
    if isinstance(value, Sequence) and not isinstance(value, str):
        return [strip_comments(item) for item in value]
    return value


def list_commented_paths(value: Any) -> Iterator[str]:
    """Yield the design field paths of the comments in ``value``."""
    if isinstance(value, CommentedValue):
        if value.path:
            yield value.path
        yield from list_commented_paths(value.value)
    elif isinstance(value, Mapping):
        for item in value.values():
            yield from list_commented_paths(item)
    elif isinstance(value, Sequence) and not isinstance(value, str):
        for item in value:
            yield from list_commented_paths(item)


def _render_mapping(tree: Mapping[str, Any], depth: int = 0) -> Iterator[str]:
    for key, value in tree.items():
        value, reason = split_value_and_comment(value)
        yield from _render_value_comment(reason, depth)
        if _has_comments(value):
            opened = _render_mapping if isinstance(value, Mapping) else _render_sequence
            yield f"{format_yaml_scalar(key)}:"
            yield from map(_indent_line, opened(value, depth + 2))
        else:
            yield from emit_yaml({key: value}).splitlines()


def _render_sequence(values: Sequence[Any], depth: int) -> Iterator[str]:
    for value in values:
        value, reason = split_value_and_comment(value)
        yield from _render_value_comment(reason, depth)
        if _has_comments(value):
            opened = _render_mapping if isinstance(value, Mapping) else _render_sequence
            lines = list(opened(value, depth + 2))
            # A comment cannot follow the dash, so it goes above it.
            start = next(i for i, line in enumerate(lines) if not line.startswith("#"))
            yield from lines[:start]
            yield f"- {lines[start]}"
            yield from map(_indent_line, lines[start + 1 :])
        else:
            # The emitter indents list items below their key, so remove the dummy key and its
            # indent.
            yield from (line[2:] for line in emit_yaml({"list": [value]}).splitlines()[1:])


def split_value_and_comment(value: Any) -> tuple[Any, str]:
    """Return the value without its comments, and the comments as one text."""
    reasons = []
    while isinstance(value, CommentedValue):
        reasons.append(value.why)
        value = value.value
    return value, " ".join(reasons)


def _render_value_comment(text: str, depth: int) -> list[str]:
    return render_comment_lines([text], _WIDTH - depth) if collapse_to_one_line(text) else []


def _has_comments(value: Any) -> bool:
    """Return whether ``value`` has a comment at any depth."""
    if isinstance(value, str):
        return False
    if isinstance(value, CommentedValue):
        return True
    if isinstance(value, Mapping):
        return any(map(_has_comments, value.values()))
    return isinstance(value, Sequence) and any(map(_has_comments, value))


def _indent_line(line: str) -> str:
    return f"  {line}" if line else ""
