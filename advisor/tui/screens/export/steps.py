"""The rows of the Export page that follow a write: the numbered steps and their commands."""

from __future__ import annotations

import textwrap
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import dropwhile
from pathlib import PurePath
from typing import Final

from textual.content import Content

from advisor.formats.steps.command_blocks import CONTINUE_ON_SUCCESS, format_steps
from advisor.formats.steps.lines import Command
from advisor.formats.steps.summary import ListedStep
from advisor.report.changes.export_changes import ApplyCommand
from advisor.tui.rendering.command_steps import (
    CommandBlock,
    list_block_titles,
    name_block,
    split_blocks,
)
from advisor.tui.rendering.theme import MUTED
from advisor.tui.screens.export.rows import join_lines
from advisor.tui.widgets.row_page import PageRow, Source

_COMMENT_WIDTH: Final = 64
_RUN_SCRIPT: Final = "Run the script for these steps"
_AFTER_SUCCESS: Final = "Continue only if the previous commands succeeded."
_NOT_DEPLOYED: Final = "k8s-advisor deploys nothing. Run these commands yourself."


def preview_steps(steps: Sequence[str], guide: str) -> Source:
    """Return all steps as one text. ``guide`` is the file that explains them."""
    title = f"Next commands (see {PurePath(guide).name})" if guide else "Next commands"
    return Source(title, "\n".join(format_steps(steps, _wrap_as_comment, indent="")), "shell")


def find_apply_command(steps: Sequence[str]) -> str:
    """Return the call of ``apply.sh`` with which ``steps`` start; empty if they have others."""
    first = next((line for line in steps if isinstance(line, Command)), None)
    return first if isinstance(first, ApplyCommand) else ""


def describe_script(steps: Sequence[str]) -> str:
    """Name the script that runs ``steps``; empty if they are commands to paste."""
    if command := find_apply_command(steps):
        return f"Next, run {command}"
    listed = dropwhile(lambda line: not isinstance(line, ListedStep), steps)
    script = next((line for line in listed if isinstance(line, Command)), None)
    return f"To change the running cluster, run {script}" if script else ""


def _wrap_as_comment(prose: str) -> list[str]:
    return textwrap.wrap(prose, _COMMENT_WIDTH, initial_indent="# ", subsequent_indent="# ")


def iter_step_rows(
    steps: Sequence[str], suffix: str, copy: Callable[[str, str], object]
) -> Iterator[PageRow]:
    """Yield a row for each step. ``suffix`` names the write, and ``copy`` takes text and name."""
    blocks = [block for block in split_blocks(steps) if block.text]
    for position, (block, title) in enumerate(zip(blocks, list_block_titles(blocks), strict=True)):
        name = name_block(position, len(blocks)) + suffix
        command = block.text.partition("\n")[0].removesuffix(" &&")
        row = PageRow(
            f"copy {name}",
            Content(title or f"{position + 1}. {command}"),
            title=title or f"Step {position + 1}",
            about=_describe_block(block, title),
            action=("copy the commands", partial(copy, block.text, name)),
            source=partial(Source, "Commands", block.text, "shell"),
        )
        if any(isinstance(line, ListedStep) for line in block.prose):
            yield from _iter_script_rows(block, row, title or _RUN_SCRIPT)
        else:
            yield row


def _describe_block(block: CommandBlock, title: str) -> Content:
    """The pane shows neither the previous block, to which the prose refers, nor a second title."""
    prose = [line for line in block.prose if line != CONTINUE_ON_SUCCESS]
    if prose[:1] == [title]:  # after other prose, it marks where this step starts
        del prose[0]
    return join_lines(
        _AFTER_SUCCESS if CONTINUE_ON_SUCCESS in block.prose else _NOT_DEPLOYED, *prose
    )


def _iter_script_rows(block: CommandBlock, row: PageRow, title: str) -> Iterator[PageRow]:
    """One command runs all of these steps, so each of their rows copies it."""
    assert row.action is not None
    row = row._replace(action=("copy the command", row.action[1]))
    yield row._replace(label=Content(f"→ {title}"), title=title)
    for step in (line for line in block.prose if isinstance(line, ListedStep)):
        yield row._replace(
            id=f"{row.id}: {step}",
            label=Content(f"  {step}"),
            title="A step of the script",
            about=join_lines(step, Content.styled(step.summary, MUTED)),
        )
