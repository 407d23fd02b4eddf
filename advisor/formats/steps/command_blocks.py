"""Print commands as blocks that stop at the first failure when pasted into bash or zsh.

The commands are joined with ``&&``. ``set -e`` would close the user's shell, and a subshell would
lose the variables that later blocks need. A block has no comments, because an interactive zsh
passes them to the command as arguments.

Each command must itself fail if any part of it does.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from itertools import groupby
from typing import Final

from advisor.formats.steps.lines import Command, group_command
from advisor.formats.steps.summary import ListedStep

CONTINUE_ON_SUCCESS: Final = "Continue only if that block succeeded."
_MAIN_COMMAND_INDENT: Final = " " * 5


def format_block(commands: Iterable[str], indent: str = "") -> list[str]:
    """Return the lines of one block."""
    text = " &&\n".join(map(group_command, commands))
    return [indent + line for line in text.split("\n")] if text else []


def separate_blocks(steps: Iterable[str]) -> Iterator[str]:
    """Yield prose and ``Command`` lines, with a reminder after each block that another follows."""
    runs = _split_runs(steps)
    for number, (is_block, lines) in enumerate(runs):
        yield from lines
        if is_block and runs[number + 2 :]:
            yield CONTINUE_ON_SUCCESS


def format_steps(
    steps: Iterable[str], wrap: Callable[[str], Iterable[str]], indent: str = "  "
) -> list[str]:
    """Return prose and ``Command`` lines for a terminal. Blank lines set each block apart."""
    found: list[str] = []
    for is_block, lines in _split_runs(separate_blocks(steps)):
        found += [""] if found else []
        if is_block:
            found += format_block(lines, indent)
        else:
            found += (wrapped for line in lines for wrapped in _format_prose(line, wrap))
    return found


def _format_prose(line: str, wrap: Callable[[str], Iterable[str]]) -> Iterator[str]:
    yield from wrap(line)
    if isinstance(line, ListedStep) and line.command:
        yield f"{_MAIN_COMMAND_INDENT}{line.summary}"


def _split_runs(steps: Iterable[str]) -> list[tuple[bool, list[str]]]:
    runs = groupby(steps, lambda line: isinstance(line, Command))
    return [(is_block, list(lines)) for is_block, lines in runs]
