"""Group a planner's prose and commands into the numbered steps that people read.

A planner yields lines of prose and ``Command``, and marks them with ``as_step``. The same lines can
be pasted as blocks (``command_blocks``) or run as a script (``step_script``). The script stops and
asks at any prose, unless that is a ``Note`` or a ``Connector``.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile
from typing import Final, NamedTuple

from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.formats.steps.lines import Command
from advisor.formats.steps.summary import ListedStep
from advisor.model.text import printable

MAX_PASTED_COMMANDS: Final = 6
_COMPOUND: Final = re.compile(r"\$\(|[;|\n]")
_MAX_LINE_LENGTH: Final = 200

SETUP: Final = Step("")
"""Commands that only prepare the shell. They run even if the next step is skipped."""
UNTITLED: Final = Step("Run the commands of the tool")
"""The commands of a plug-in that names no steps."""


class Prose(str):
    """Text that asks for a review or a manual action."""

    step: Step | None = None


class Note(Prose):
    """Text that only informs."""


class Connector(Prose):
    """Text that only leads from one pasted block to the next. A script leaves it out."""


class PlannedStep(NamedTuple):
    """A step with its prose and commands."""

    step: Step
    setup: list[str]
    """The commands of ``SETUP`` before it, with the prose that leads to them."""
    lines: list[str]


class Outline(NamedTuple):
    """What to know first, and the steps."""

    notes: list[str]
    steps: list[PlannedStep]


def as_step(step: Step, lines: Iterable[str]) -> list[str]:
    """Return ``lines`` as parts of ``step``, apart from those that already have a step."""
    return [line if get_step(line) else _copy_with_step(line, step) for line in lines]


def name_command(title: str, main: str, command: str) -> Command:
    """Return ``command`` as a step, or as a part of it if its neighbors have the same names."""
    named = Command(command)
    named.step = Step(title, main)
    return named


def as_setup(command: str) -> Command:
    """Return ``command`` as one that only prepares the shell, and is not listed."""
    return name_command(SETUP.title, SETUP.command, command)


def _copy_with_step(line: str, step: Step) -> str:
    copy = type(line)(line) if isinstance(line, Command | Prose) else Prose(line)
    copy.step = step
    return copy


def get_step(line: str) -> Step | None:
    """Return the step that a line is marked with."""
    return line.step if isinstance(line, Command | Prose) else None


def needs_answer(line: str) -> bool:
    """Return whether a script stops at ``line``."""
    return not isinstance(line, Command | Note | Connector)


def needs_script(lines: Iterable[str]) -> bool:
    """Return whether the commands that a script could run are more than a few plain ones."""
    commands = [
        line
        for line in lines
        if isinstance(line, Command) and (line.step or UNTITLED).mode is not Mode.MANUAL
    ]
    return len(commands) > MAX_PASTED_COMMANDS or any(map(_COMPOUND.search, commands))


def insert_first_steps(first: Iterable[str], lines: Sequence[str]) -> list[str]:
    """Return ``first`` and then ``lines``, whose opening prose stays before every step."""
    notes = list(takewhile(lambda line: not (isinstance(line, Command) or get_step(line)), lines))
    return [*notes, *first, *lines[len(notes) :]]


def outline_steps(lines: Iterable[str]) -> Outline:
    """Group ``lines``. Setup, and prose without a step, go with the step that follows them."""
    notes: list[str] = []
    steps: list[PlannedStep] = []
    pending: list[str] = []
    for line in (each for each in lines if not isinstance(each, Connector)):
        step = get_step(line) or (UNTITLED if isinstance(line, Command) else SETUP)
        if step == SETUP:
            is_note = not (steps or pending or isinstance(line, Command))
            (notes if is_note else pending).append(line)
            continue
        if not steps or steps[-1].step != step:
            end = max((n for n, c in enumerate(pending, 1) if isinstance(c, Command)), default=0)
            steps.append(PlannedStep(step, pending[:end], []))
            del pending[:end]
        steps[-1].lines.extend((*pending, line))
        pending = []
    (steps[-1].lines if steps else notes).extend(pending)
    return Outline(notes, steps)


def list_numbered_steps(steps: Sequence[PlannedStep]) -> Iterator[ListedStep]:
    """Yield the list that people read."""
    for number, (step, setup, lines) in enumerate(steps, 1):
        hint = step.mode.value or ("asks you" if any(map(needs_answer, setup + lines)) else "")
        title = printable(step.title, _MAX_LINE_LENGTH)
        listed = ListedStep(f"{number}. {title} ({hint})" if hint else f"{number}. {title}")
        listed.command = printable(step.command, _MAX_LINE_LENGTH)
        listed.is_abridged = bool(step.command) and listed.command not in lines
        yield listed


def summarize_steps(lines: Iterable[str], script: str = "") -> list[str]:
    """Return the notes, the numbered list, and the command that runs ``script``, a shell word."""
    notes, steps = outline_steps(lines)
    how = "This script runs the full commands, with checks and waits. Add --list to only list them:"
    return [*notes, *list_numbered_steps(steps), *([how, Command(script)] if script else [])]
