"""The rows of the Export page that follow a write: the numbered steps and their commands."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final

from textual.content import Content

from advisor.formats.steps.command_blocks import CONTINUE_ON_SUCCESS
from advisor.formats.steps.summary import ListedStep
from advisor.tui.rendering.command_steps import (
    CommandBlock,
    list_block_titles,
    name_block,
    split_blocks,
)
from advisor.tui.rendering.theme import MUTED
from advisor.tui.screens.export.rows import add_heading, join_lines
from advisor.tui.screens.files.export_writing import WriteOutcome
from advisor.tui.widgets.row_page import PageRow, Source

_RUN_SCRIPT: Final = "Run the script for these steps"
_AFTER_SUCCESS: Final = "Continue only if the previous commands succeeded."
_NOT_DEPLOYED: Final = "k8s-advisor deploys nothing. Run these commands yourself."


def list_step_rows(
    outcome: WriteOutcome | None,
    rollouts: Sequence[Sequence[str]],
    copy: Callable[[str, str], object],
) -> list[PageRow]:
    """List the steps of each write. Those of an edit stay, because the next starts from them."""
    writes = {}
    for number, steps in enumerate(rollouts, 1):
        writes[f" of write {number}" if len(rollouts) > 1 else ""] = steps
    if outcome is not None and outcome.steps not in rollouts:
        writes[" of the export" if rollouts else ""] = outcome.steps
    listed = []
    for suffix, steps in writes.items():
        listed += add_heading(f"Next steps{suffix}", iter_step_rows(steps, suffix, copy))
    return listed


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
            source=Source("Commands", block.text, "shell"),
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
