"""Fits titles and sentences into other sentences."""

from __future__ import annotations

from typing import Final

_NAMES: Final = ("Cluster Autoscaler ", "Karpenter ", "Kubernetes ", "Session Manager ", "Spot ")


def lower_first_word(text: str) -> str:
    """Return a title for use inside a sentence. Names such as STS and Spot keep their case."""
    first = text.partition(" ")[0]
    is_name = f"{text} ".startswith(_NAMES) or first[1:] != first[1:].lower()
    return text if is_name else text[:1].lower() + text[1:]
