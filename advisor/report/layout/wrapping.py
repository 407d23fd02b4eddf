"""Break a paragraph into lines, without breaking the commands and URLs in it."""

from __future__ import annotations

import re
import textwrap
from typing import Final

# Compiled on first use, which a cached result does not reach.
_COMMAND: Final = (
    r"`(?:k8s-advisor|kubectl|eksctl|kops|kubeadm|terraform|helm|aws|git) [^`]+`"
    r"|(?:(?<=run: )|(?<=prices: ))(?:k8s-advisor|kubectl) .+"
)
"""A command in backticks, or one that ends a paragraph."""
_UNBREAKABLE_SPACE: Final = "\0"


def wrap_paragraph(text: str, width: int, first: str = "", rest: str = "") -> list[str]:
    """Wrap ``text`` to ``width`` columns. ``first`` starts the first line, ``rest`` the others."""
    text = " ".join(text.split())
    if text and len(first + text) <= width:  # most text fits, and textwrap is slow
        return [first + text.replace(_UNBREAKABLE_SPACE, " ")]
    folded, commands = re.subn(_COMMAND, lambda m: m[0].replace(" ", _UNBREAKABLE_SPACE), text)
    lines = textwrap.wrap(
        folded,
        width,
        initial_indent=first,
        subsequent_indent=rest,
        break_on_hyphens=False,
        break_long_words=not commands and "://" not in folded,  # a split URL cannot be opened
    )
    return [line.replace(_UNBREAKABLE_SPACE, " ") for line in lines]
