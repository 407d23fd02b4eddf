"""Render the prose and calls of a step as the body of a shell function.

``set -e`` has no effect within a condition, so each command is followed by ``|| return``.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from textwrap import wrap
from typing import Final

from advisor.formats.steps.blocks import list_definitions
from advisor.formats.steps.calls import Call, call_program
from advisor.formats.steps.step import (
    Consent,
    Mode,
    Procedure,
    Prose,
    Step,
    find_consent,
    split_parts,
)
from advisor.model.text import printable

MAX_PROSE_LENGTH: Final = 4000
_TEXT_WIDTH: Final = 80
_QUESTIONS: Final = {
    Consent.NONE: [],
    Consent.REVIEW: ["ask_review 'Continue?'"],
    Consent.PERSON: ["ask_person 'Continue?'"],
}


def define_function(name: str, body: Iterable[str]) -> str:
    """Return the definition of a shell function."""
    return "\n".join((f"{name}() {{", *indent_lines(list(body) or [":"]), "}"))


def render_step_body(step: Step) -> list[str]:
    """Return the lines that run ``step``, with its questions."""
    if step.mode is Mode.AUTOMATIC:
        return render_parts(step.parts)
    if step.mode is Mode.MANUAL:
        return [*_show_manual_step(step), "ask_person 'Have you done that?'"]
    # The step's own question follows the prose that introduces it.
    introduction = split_parts(step.parts)[0][0]
    body = render_parts(step.parts[len(introduction) :])
    return [*_show_prose(introduction), *_add_question(step, body)]


def render_parts(parts: Iterable[Call | Prose]) -> list[str]:
    """Return the lines that run the calls, and that show and ask about the prose between them."""
    lines: list[str] = []
    for prose, calls in split_parts(parts):
        lines += [*_show_prose(prose), *_QUESTIONS[find_consent(prose)]]
        for call in calls:
            lines += call.wrap(suffix=" || return")
    return lines


def wrap_prose(prose: Prose) -> list[str]:
    """Return the lines that a terminal shows."""
    safe = printable(prose.text, MAX_PROSE_LENGTH)
    return wrap(safe, _TEXT_WIDTH, break_long_words=False, break_on_hyphens=False)


def indent_lines(lines: Iterable[str]) -> list[str]:
    """Return ``lines`` one level deeper."""
    return [f"  {line}" for line in lines]


def _add_question(step: Step, body: list[str]) -> list[str]:
    if step.mode in (Mode.OPTIONAL, Mode.DEFERRABLE):
        who = "person" if step.consent is Consent.PERSON else "review"
        offer = "offer_step" if step.mode is Mode.OPTIONAL else "offer_or_defer_step"
        return [f"{offer} {who} || return 0", *body]
    if step.mode is Mode.UNTIL_CONFIRMED:
        return ["while true; do", *indent_lines(body), "  is_confirmed && break", "done"]
    questions = " && ".join(f"ask_for {name}" for name in step.variables)
    return [f"while {questions}; do", *indent_lines(body), "done"]


def _show_manual_step(step: Step) -> list[str]:
    """The other host lacks our library, so each block defines the functions that it calls."""
    lines: list[str] = []
    for prose, calls in split_parts(step.parts):
        commands = [*list_definitions(Procedure(), calls), *("\n".join(c.wrap()) for c in calls)]
        lines += _show_prose(prose)
        lines += _show_lines(indent_lines(" &&\n".join(commands).splitlines()))
    return lines


def _show_prose(prose: Sequence[Prose]) -> list[str]:
    return _show_lines(line for each in prose for line in wrap_prose(each))


def _show_lines(lines: Iterable[str]) -> list[str]:
    return [call_program("say", line).format() for line in lines]
