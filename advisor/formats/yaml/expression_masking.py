"""Make a template parsable if its expressions only stand for values.

Without quotes, YAML takes ``{{ size }}`` for a mapping and rejects ``{size: ${SIZE}}``. Each
special character in an expression is replaced by one private-use character, which keeps positions.
"""

from __future__ import annotations

import re
from typing import Final

_EXPRESSION: Final = re.compile(r"\{\{[^{}\n]*\}\}|\$\{[^{}\n]*\}")
_NEEDS_RENDERING: Final = re.compile(
    r"\{%|%\{|\{\{-?\s*(?:(?:if|else|end|range|with|define|block)\b|[#/]|\$\w+\s*:=)"
    r"|\{\{[^{}\n]*\.(?:Values|Release)\."
)
"""Statements that decide which keys exist, and Helm values, which ``helm template`` can supply."""
_MASKS: Final = {ord(special): 0xF0000 + ord(special) for special in "{}[],:#\"'"}
_ORIGINALS: Final = {mask: special for special, mask in _MASKS.items()}


def mask_expressions(text: str) -> str:
    """Return ``text`` with each expression as plain text, or unchanged if that is not enough."""
    if _NEEDS_RENDERING.search(text):
        return text
    return _EXPRESSION.sub(lambda match: match[0].translate(_MASKS), text)


def unmask_expressions(text: str) -> str:
    """Restore the expressions in a masked text, or in a part of it."""
    return text.translate(_ORIGINALS)
