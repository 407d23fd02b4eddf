"""Fits titles and labels into sentences, and sentences into paragraphs."""

from __future__ import annotations

import unicodedata
from typing import Final

_NAMES: Final = ("Cluster Autoscaler ", "Karpenter ", "Kubernetes ", "Session Manager ", "Spot ")


def capitalize_first(text: str) -> str:
    """Capitalize the first letter and leave the rest unchanged."""
    return text[:1].upper() + text[1:]


def lowercase_first(text: str) -> str:
    """Lowercase the first letter, unless it starts an acronym."""
    return text if text[1:2].isupper() else text[:1].lower() + text[1:]


def lower_first_word(text: str) -> str:
    """Return a title for use inside a sentence. Names such as STS and Spot keep their case."""
    first = text.partition(" ")[0]
    is_name = f"{text} ".startswith(_NAMES) or first[1:] != first[1:].lower()
    return text if is_name else lowercase_first(text)


def label_with_colon(label: str) -> str:
    """Return `label` ready to precede its value: with a colon, unless it is a question."""
    return label if label.endswith(("?", ":")) else f"{label}:"


def join_sentences(*sentences: str) -> str:
    """Join sentences into one paragraph, skipping empty ones."""
    return " ".join(filter(None, sentences))


def fold_letters(text: str) -> str:
    """Return ``text`` in lowercase and without accents, to compare it with what a user types."""
    letters = unicodedata.normalize("NFD", text.lower())
    return "".join(letter for letter in letters if not unicodedata.combining(letter))
