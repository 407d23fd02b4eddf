"""Fits titles, counts and lists into sentences."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

_NAMES: Final = ("Cluster Autoscaler ", "Karpenter ", "Kubernetes ", "Session Manager ", "Spot ")


def lower_first_word(text: str) -> str:
    """Return a title for use inside a sentence. Names such as STS and Spot keep their case."""
    first = text.partition(" ")[0]
    is_name = f"{text} ".startswith(_NAMES) or first[1:] != first[1:].lower()
    return text if is_name else text[:1].lower() + text[1:]


def format_count(number: int, noun: str, plural: str = "") -> str:
    """Format a count with its noun: ``no errors``, ``1 error`` or ``2 errors``."""
    return f"{number or 'no'} {noun if number == 1 else plural or noun + 's'}"


def join_words(words: Sequence[str]) -> str:
    """Join words as in a sentence: ``a, b and c``."""
    return " and ".join(filter(None, (", ".join(words[:-1]), *words[-1:])))
