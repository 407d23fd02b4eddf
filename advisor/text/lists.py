"""Joins lists, and shortens long ones."""

from __future__ import annotations

from collections.abc import Sequence


def join_words(words: Sequence[str], conjunction: str = "and", *, limit: int | None = None) -> str:
    """Join words as in a sentence: ``a, b and c``, or beyond ``limit``, ``a, b and 3 more``."""
    if limit is not None and len(words) > limit:
        return join_first(words, limit)
    return f" {conjunction} ".join(filter(None, (", ".join(words[:-1]), *words[-1:])))


def join_first(items: Sequence[str], limit: int) -> str:
    """Join at most ``limit`` items with commas: ``a, b``, or ``a, b and 3 more``."""
    return ", ".join(items[:limit]) + format_remainder(len(items) - limit)


def shorten_list(items: Sequence[str], limit: int) -> list[str]:
    """Return at most ``limit`` items, and then ``and 3 more`` as an item if there are others."""
    if remainder := format_remainder(len(items) - limit):
        return [*items[:limit], remainder.lstrip()]
    return list(items)


def format_remainder(hidden: int) -> str:
    """Return `` and 3 more`` to append to a list, or "" unless ``hidden`` is positive."""
    if hidden <= 0:
        return ""
    return f" and {hidden:,} more"
