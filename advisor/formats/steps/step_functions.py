"""Render the prose and calls of a step as the body of a shell function.

``set -e`` has no effect within a condition, so each command is followed by ``|| return``.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import groupby, takewhile
from textwrap import wrap
from typing import Final

from advisor.formats.steps.calls import Call, call_program
from advisor.formats.steps.step import Consent, Mode, Prose, Step, find_consent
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
        return [*_show_parts(step.parts), "ask_person 'Have you done that?'"]
    # The step's own question follows the prose that introduces it.
    introduction = list(takewhile(lambda part: isinstance(part, Prose), step.parts))
    body = render_parts(step.parts[len(introduction) :])
    return [*_show_parts(introduction), *_add_question(step, body)]


def render_parts(parts: Iterable[Call | Prose]) -> list[str]:
    """Return the lines that run the calls, and that show and ask about the prose between them."""
    lines: list[str] = []
    for _, group in groupby(parts, type):
        run = list(group)
        prose = [part for part in run if isinstance(part, Prose)]
        lines += [*_show_parts(prose), *_QUESTIONS[find_consent(prose)]]
        for call in (part for part in run if isinstance(part, Call)):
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
    if step.mode is Mode.OPTIONAL:
        who = "person" if step.consent is Consent.PERSON else "review"
        return [f"offer_step {who} || return 0", *body]
    if step.mode is Mode.UNTIL_CONFIRMED:
        return ["while true; do", *indent_lines(body), "  is_confirmed && break", "done"]
    questions = " && ".join(f"ask_for {name}" for name in step.variables)
    return [f"while {questions}; do", *indent_lines(body), "done"]


def _show_parts(parts: Sequence[Call | Prose]) -> list[str]:
    shown: list[str] = []
    for part, following in zip(parts, (*parts[1:], None), strict=False):
        if isinstance(part, Prose):
            shown += wrap_prose(part)
        else:
            shown += part.wrap("  ", " &&" if isinstance(following, Call) else "")
    return [call_program("say", line).format() for line in shown]
