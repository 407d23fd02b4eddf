"""Turn steps into prose and self-contained commands, for pasting and for JSON.

They need no file of ours and keep no receipts. The first commands define what the others call.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from advisor.formats.steps.calls import Call
from advisor.formats.steps.definitions import assign_variables, list_libraries
from advisor.formats.steps.library import COMMENT_LINE, merge_functions, select_functions
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Mode, Phase, Procedure, Step, list_calls, split_parts


def list_pasted_lines(procedure: Procedure, phase: Phase = Phase.CHANGE) -> list[str]:
    """Return the steps of ``phase`` as lines of prose and ``Command``, without the notices."""
    steps = procedure.select_steps(phase)
    local_steps = [step for step in steps if step.mode is not Mode.MANUAL]
    definitions = list_definitions(procedure, list(list_calls(local_steps)))
    lines: list[str] = []
    for step in steps:
        for line in list_step_lines(step):
            if isinstance(line, Command) and step.mode is not Mode.MANUAL:
                lines += definitions
                definitions = []
            lines.append(line)
    return lines


def list_definitions(procedure: Procedure, calls: Sequence[Call]) -> list[Command]:
    """Return the commands that set the variables and define the functions that ``calls`` need."""
    code = "\n".join(call.format() for call in calls)
    callers = "\n".join(call.format() for call in calls if call.library)
    used = select_functions(merge_functions(list_libraries(calls)), callers)
    functions = [_strip_comments(text) for text in used.values()]
    variables = assign_variables(procedure, "\n".join((code, *functions)))
    return [Command(text) for text in (*variables, *functions)]


def _make_command(step: Step, text: str) -> Command:
    command = Command(text)
    command.step = step
    return command


def list_step_lines(step: Step) -> Iterator[str]:
    """Yield the prose and the commands of one step."""
    if step.check:
        yield from _list_checked_lines(step, step.check)
        return
    for prose, calls in split_parts(step.parts):
        yield from (each.text for each in prose)
        if step.mode is Mode.MANUAL:  # each block can be for another host
            yield from list_definitions(Procedure(), calls)
        yield from (_make_command(step, call.format()) for call in calls)


def _list_checked_lines(step: Step, check: Call) -> Iterator[str]:
    # Prose ends a block. The later blocks go by the answer that the first one got.
    lookup = f"is_present=$({check.format()}) && "
    pending = "yes" if step.deletes else "no"
    for prose, calls in split_parts(step.parts):
        yield from (each.text for each in prose)
        if body := " &&\n  ".join(call.format() for call in calls):
            yield _make_command(
                step, f'{lookup}if [ "$is_present" = {pending} ]; then\n  {body}\nfi'
            )
            lookup = ""


def _strip_comments(definition: str) -> str:
    """An interactive zsh takes a comment for a command."""
    return "\n".join(filter(None, COMMENT_LINE.sub("", definition).split("\n")))
