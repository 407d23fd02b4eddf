"""The numbered list that stands for a script."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import PurePath
from typing import Final

from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Mode, Phase, Procedure, Step, list_calls
from advisor.model.shell import quote_shell_word
from advisor.model.text import printable

MAX_PASTED_COMMANDS: Final = 6
_MAX_LINE_LENGTH: Final = 200


class ListedStep(str):
    """The number and title of a step, in a list of steps."""

    command: str = ""
    is_abridged: bool = False
    """Whether the step runs ``command`` with further arguments."""

    @property
    def summary(self) -> str:
        """The main command, marked if it cannot be run as it stands."""
        return f"{self.command} ..." if self.is_abridged else self.command


def needs_script(procedure: Procedure) -> bool:
    """Return whether the commands that a script could run are more than a few plain ones."""
    steps = [step for step in procedure.select_steps(Phase.CHANGE) if step.mode is not Mode.MANUAL]
    calls = list(list_calls(steps))
    has_logic = any(step.check for step in steps) or any(c.library or c.into for c in calls)
    return has_logic or len(calls) > MAX_PASTED_COMMANDS


def list_numbered_steps(steps: Sequence[Step]) -> Iterator[ListedStep]:
    """Yield the steps that have a title."""
    for number, step in enumerate((step for step in steps if step.title), 1):
        listed = ListedStep(f"{number}. {printable(step.label, _MAX_LINE_LENGTH)}")
        listed.command = printable(step.command, _MAX_LINE_LENGTH)
        commands = [call.format() for call in step.calls]
        is_complete = listed.command in (*commands, " && ".join(commands))
        listed.is_abridged = bool(step.command) and not is_complete
        yield listed


def summarize_steps(procedure: Procedure, script: str = "") -> list[str]:
    """Return the steps of a change without its notices, and then ``script``, a shell command."""
    steps = list_numbered_steps(procedure.select_steps(Phase.CHANGE))
    how = "This script runs the full commands, with checks and waits. Add --list to only list them:"
    return [*steps, how, Command(script)] if script else [*steps]


def list_notice_texts(procedure: Procedure) -> list[str]:
    """Return what to know before the first step."""
    return [notice.prose.text for notice in procedure.notices]


def quote_script_path(path: PurePath) -> str:
    """Return the shell word that runs a script. The shell would search PATH for a bare name."""
    return quote_shell_word(str(path) if path.is_absolute() else f"./{path}")
