"""Shows prose and commands, and hands the commands out one block at a time.

The prose between two blocks can ask for a review, so they are never copied together.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import groupby
from typing import TYPE_CHECKING, Any, NamedTuple

from advisor.formats.steps.command_blocks import format_block, separate_blocks
from advisor.formats.steps.lines import Command, Heading

if TYPE_CHECKING:
    from textual.app import App


class CommandBlock(NamedTuple):
    """Commands to paste together, and what to read first."""

    prose: tuple[str, ...]
    text: str
    """Empty for the prose after the last block."""


def split_blocks(steps: Iterable[str]) -> list[CommandBlock]:
    """Split prose and ``Command`` lines into blocks."""
    blocks: list[CommandBlock] = []
    prose: tuple[str, ...] = ()
    for is_block, run in groupby(separate_blocks(steps), lambda line: isinstance(line, Command)):
        lines = tuple(run)
        if is_block:
            blocks.append(CommandBlock(prose, "\n".join(format_block(lines))))
        prose = () if is_block else lines
    return [*blocks, CommandBlock(prose, "")] if prose else blocks


def list_block_titles(blocks: Iterable[CommandBlock]) -> list[str]:
    """Return the step that each block starts, or its part of it. Empty before any step."""
    titles, step, count = [], "", 0
    for block in blocks:
        if headings := [line for line in block.prose if isinstance(line, Heading)]:
            step, count = headings[-1], 0
        count += 1
        titles.append(f"{step} (part {count})" if step and count > 1 else step)
    return titles


def name_block(position: int, count: int) -> str:
    """Return what a key or a row calls the block at ``position``."""
    return "the commands" if count == 1 else f"block {position + 1} of {count}"


def copy_block(app: App[Any], text: str, name: str) -> None:
    """Put a block on the clipboard, without the line breaks of the screen."""
    app.copy_to_clipboard(text)
    app.notify(f"Copied {name}, if your terminal allows it.", timeout=4)
