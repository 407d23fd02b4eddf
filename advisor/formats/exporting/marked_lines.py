"""Accept marked lines from the planners that do not return typed steps yet."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import groupby
from typing import Any

from advisor.formats.exporting.steps import needs_answer, outline_steps
from advisor.formats.steps.calls import Call, Expansion, call_function, call_program
from advisor.formats.steps.library import BASICS
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Consent, Mode, Notice, Procedure, Prose, Step


def adapt_parts(lines: Iterable[Any]) -> list[Call | Prose]:
    """Return the typed form of each line."""
    return [_adapt_line(line) if isinstance(line, str) else line for line in lines]


def _adapt_line(line: str) -> Any:
    if isinstance(line, Command):
        return call_program(Expansion(line))
    return Prose(line, Consent.PERSON if needs_answer(line) else Consent.NONE)


def adapt_notices(lines: Iterable[Any]) -> list[Notice]:
    """Return the typed form of each note."""
    return [Notice(_adapt_line(line)) if isinstance(line, str) else line for line in lines]


def adapt_steps(items: Iterable[Any]) -> Procedure:
    """Return the procedure for a mix of lines and steps."""
    steps: list[Step] = []
    notices: list[Notice] = []
    for is_typed, group in groupby(items, lambda item: isinstance(item, Step)):
        if is_typed:
            steps += group
            continue
        notes, planned = outline_steps(group)
        if notes and (steps or any(isinstance(line, Command) for line in notes)):
            steps.append(Step("", adapt_parts(notes)))
        else:
            notices += adapt_notices(notes)
        for old, setup, lines in planned:
            steps += [Step("", adapt_parts(setup))] if setup else []
            check = None
            if old.done_if:
                lookup, value = old.done_if
                check = call_function(BASICS, "has_value", value, Expansion(lookup))
            mode = Mode.__members__.get(old.mode.name, Mode.AUTOMATIC)
            steps.append(
                Step(
                    old.title,
                    adapt_parts(lines),
                    old.command,
                    check=check,
                    mode=mode,
                    variables=old.variables,
                )
            )
    return Procedure(steps, notices)
