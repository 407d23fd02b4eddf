"""Turn the lines of prose and ``Command`` that a plug-in returns into a procedure."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from advisor.formats.steps.calls import Call, Expansion, call_program
from advisor.formats.steps.lines import Command, group_command
from advisor.formats.steps.step import Consent, Notice, Procedure, Prose, Step


def convert_lines(lines: Sequence[str]) -> Procedure:
    """Return one step. A script asks at all prose, because that may call for manual work."""
    opening = takewhile(lambda line: not isinstance(line, Command), lines)
    notices = [Notice(Prose(line, Consent.PERSON)) for line in opening]
    parts = [_convert_line(line) for line in lines[len(notices) :]]
    return Procedure([Step("Run the commands of the tool", parts)] if parts else [], notices)


def _convert_line(line: str) -> Call | Prose:
    if isinstance(line, Command):
        return call_program(Expansion(group_command(line)))
    return Prose(line, Consent.PERSON)
