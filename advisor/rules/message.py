"""Rule message templates: parsing ``{expression}`` placeholders and formatting their values."""

from __future__ import annotations

import re
from collections.abc import Sequence, Sized

from advisor.errors import RuleError
from advisor.text import join_first, pluralize

_SENTENCE_END = re.compile(r"(?<=[.?])\s+")
_MAX_LISTED = 10


def parse_template(template: str) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Split ``template`` into literal texts and expressions. There is always one more text.

    ``{{`` and ``}}`` are literal braces. Braces and quotes inside an expression are CEL syntax.
    Raises ``RuleError`` for an empty or unclosed placeholder.
    """
    texts, expressions, text, at = [], [], "", 0
    while at < len(template):
        character = template[at]
        if character in "{}" and template[at + 1 : at + 2] == character:
            text += character
            at += 2
        elif character == "{":
            end = _find_closing_brace(template, at + 1)
            expression = template[at + 1 : end].strip()
            if not expression:
                raise RuleError("message: the placeholder {} is empty")
            expressions.append(expression)
            texts.append(text)
            text, at = "", end + 1
        elif character == "}":
            raise RuleError("message: unmatched }; write }} for a literal brace")
        else:
            text += character
            at += 1
    return (*texts, text), tuple(expressions)


def _find_closing_brace(template: str, start: int) -> int:
    depth, quote, at = 1, "", start
    while at < len(template):
        character = template[at]
        if quote:
            if character == "\\":
                at += 1
            elif character == quote:
                quote = ""
        elif character in "\"'":
            quote = character
        elif character in "{}":
            depth += 1 if character == "{" else -1
            if not depth:
                return at
        at += 1
    raise RuleError(
        f"message: the placeholder {{{template[start : start + 40]} has no closing brace"
    )


def render_template(texts: Sequence[str], values: Sequence[str | None], title: str = "") -> str:
    """Interleave ``texts`` with the formatted ``values`` and normalize whitespace.

    A sentence that needs an unavailable value (None) is omitted. The first sentence states the
    problem, so ``title`` takes its place.
    """
    sentences: list[list[str | None]] = [[]]
    for text, value in zip(texts, (*values, ""), strict=True):
        first, *others = _SENTENCE_END.split(text)
        sentences[-1].append(first)
        sentences += ([other] for other in others)
        sentences[-1].append(value)
    if None in sentences[0]:
        sentences[0] = [f"{title}."]
    complete = ("".join(filter(None, parts)) for parts in sentences if None not in parts)
    return " ".join(" ".join(complete).split())


def format_value(value: object) -> str:
    """Format a value for a message, such as ``12,500``, ``0.25``, ``yes`` or ``a, b and c``."""
    if isinstance(value, str):
        return value
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, int):
        # Four digits read well without a separator, and may be a port or an MTU.
        return f"{value:,}" if abs(value) >= 10_000 else str(value)
    if isinstance(value, float):
        return _format_decimal(value)
    if isinstance(value, list | tuple):
        shown = [format_value(each) for each in value]
        if len(shown) > _MAX_LISTED + 1:
            return join_first(shown, _MAX_LISTED)
        *first, last = shown or ["none"]
        return f"{', '.join(first)} and {last}" if first else last
    return str(value)


def choose_singular_or_plural(count: float | Sized, singular: str, plural: str) -> str:
    """Return ``singular`` if ``count`` is 1 or a list of one item, otherwise ``plural``."""
    return singular if _count_items(count) == 1 else plural


def format_counted_noun(count: float | Sized, noun: str) -> str:
    """Implement ``counted``: ``1 node``, ``0 nodes`` or ``0.25 nodes``, from a number or a list."""
    number = _count_items(count)
    return f"{format_value(number)} {pluralize(noun, number)}"


def format_names(noun: str, names: Sequence[object]) -> str:
    """Return a noun followed by quoted names, such as ``node groups "a" and "b"``."""
    quoted = [f'"{name}"' for name in names]
    return f"{pluralize(noun, len(names))} {format_value(quoted)}"


def parse_names(text: str) -> tuple[str, ...]:
    """Return the names in a text that ``format_names`` produced."""
    return tuple(re.findall(r'"([^"]*)"', text))


def _count_items(count: float | Sized) -> float:
    return len(count) if isinstance(count, Sized) else count


def _format_decimal(value: float) -> str:
    if value == int(value) if abs(value) < 1e15 else False:
        return format_value(int(value))
    places = 2 if abs(value) >= 0.01 else 4
    text = f"{value:,.{places}f}" if abs(value) >= 10_000 else f"{value:.{places}f}"
    return text.rstrip("0").rstrip(".") if "." in text else text
