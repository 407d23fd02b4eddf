"""The lines of instructions that are not prose. They are only displayed, and never planned with."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from advisor.formats.steps.step import Step


class Command(str):
    """A shell command in an export header. It is never wrapped or escaped, so it can be copied."""

    step: Step | None = None
    """The step that it was made from, if any."""


class Detail(str):
    """A list item in an export header, nested under the preceding line."""

    __slots__ = ()


class Heading(str):
    """The title of a section in an export header."""

    __slots__ = ()


def group_command(command: str) -> str:
    """Return ``command`` so that no part of it runs after a failure earlier in an ``&&`` list.

    A plug-in's command can be a list. One that was made from a step or a library never is.
    """
    is_from_step = isinstance(command, Command) and command.step is not None
    is_definition = command.partition(" ")[0].endswith("()")
    if is_from_step or is_definition or "\n" in command:
        return command
    return f"{{ {command}; }}" if ";" in command or "||" in command else command
