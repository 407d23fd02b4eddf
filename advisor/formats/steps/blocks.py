"""Turn steps into prose and self-contained commands, for pasting and for JSON.

They need no file of ours and keep no receipts. The first commands define what the others call.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from advisor.formats.steps.calls import Call
from advisor.formats.steps.definitions import assign_variables, list_libraries
from advisor.formats.steps.library import COMMENT_LINE, merge_functions, select_functions
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Phase, Procedure, Prose, Step, list_calls


def list_pasted_lines(procedure: Procedure, phase: Phase = Phase.CHANGE) -> list[str]:
    """Return the steps of ``phase`` as lines of prose and ``Command``, without the notices."""
    steps = procedure.select_steps(phase)
    lines = [line for step in steps for line in list_step_lines(step)]
    for position, line in enumerate(lines):
        if isinstance(line, Command):
            definitions = list_definitions(procedure, list(list_calls(steps)))
            return [*lines[:position], *definitions, *lines[position:]]
    return lines


def list_definitions(procedure: Procedure, calls: Sequence[Call]) -> list[Command]:
    """Return the commands that set the variables and define the functions that ``calls`` need."""
    code = "\n".join(call.format() for call in calls)
    callers = "\n".join(call.format() for call in calls if call.library)
    used = select_functions(merge_functions(list_libraries(calls)), callers)
    functions = [_strip_comments(text) for text in used.values()]
    variables = assign_variables(procedure, "\n".join((code, *functions)))
    return [Command(text) for text in (*variables, *functions)]


def list_step_lines(step: Step) -> Iterator[str]:
    """Yield the prose and the commands of one step."""
    if step.check is None:
        for part in step.parts:
            yield part.text if isinstance(part, Prose) else Command(part.format())
        return
    # Prose ends a block. The later blocks go by the answer that the first one got.
    lookup = f"is_present=$({step.check.format()}) && "
    pending = "yes" if step.deletes else "no"
    for _, group in groupby(step.parts, type):
        parts = list(group)
        yield from (part.text for part in parts if isinstance(part, Prose))
        if body := " &&\n  ".join(part.format() for part in parts if isinstance(part, Call)):
            yield Command(f'{lookup}if [ "$is_present" = {pending} ]; then\n  {body}\nfi')
            lookup = ""


def _strip_comments(definition: str) -> str:
    """An interactive zsh takes a comment for a command."""
    return "\n".join(filter(None, COMMENT_LINE.sub("", definition).split("\n")))
