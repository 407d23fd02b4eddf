"""The title, main command and mode of a step that changes a running cluster."""

from __future__ import annotations

from enum import Enum
from typing import NamedTuple


class Mode(Enum):
    """How a script runs a step. The value follows the title in the list."""

    AUTOMATIC = ""
    IF_NEEDED = "asks before updating"
    """Automatic, for a step whose ``done_if`` is expected to hold."""
    OPTIONAL = "you can skip it"
    MANUAL = "manual"
    """The commands are only shown, because they run on another host."""
    FOR_EACH = "asks for each one"
    UNTIL_CONFIRMED = "repeats until you confirm"


class Step(NamedTuple):
    """What some commands achieve. Adjacent lines with equal steps are one step."""

    title: str
    command: str = ""
    """The main command, without the options that only select the cluster."""
    mode: Mode = Mode.AUTOMATIC
    variables: tuple[str, ...] = ()
    """The shell variables that ``Mode.FOR_EACH`` asks for in each round."""
    done_if: tuple[str, str] | None = None
    """For commands that fail when repeated: a lookup, and what it prints once they have run."""
