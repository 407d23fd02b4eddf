"""Read the blocks of commands that k8s-advisor prints."""

from __future__ import annotations

import re
from collections.abc import Iterable

from advisor.formats.exporting.command_blocks import format_block


def join_block(commands: Iterable[str]) -> str:
    """Return the text that is printed for ``commands``."""
    return "\n".join(format_block(commands))


def read_blocks(markdown: str) -> list[str]:
    """Return the shell blocks of a page."""
    return re.findall(r"```sh\n(.*?)\n```", markdown, re.DOTALL)
