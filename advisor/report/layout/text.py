"""Word counts, lists and labels."""

from __future__ import annotations

from advisor.model.sentences import format_count as format_count
from advisor.model.sentences import join_words as join_words


def label_with_colon(label: str) -> str:
    """Return `label` ready to precede its value: with a colon, unless it is a question."""
    return label if label.endswith(("?", ":")) else f"{label}:"


def capitalize_first(text: str) -> str:
    """Capitalize the first letter and leave the rest unchanged."""
    return text[:1].upper() + text[1:]


def lowercase_first(text: str) -> str:
    """Lowercase the first letter, unless it starts an acronym."""
    return text if text[1:2].isupper() else text[:1].lower() + text[1:]
