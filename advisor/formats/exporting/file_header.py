"""The short comment at the top of a main file that is exported without its folder."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from textwrap import shorten
from typing import Final, NamedTuple

from advisor.formats.coverage import Coverage, State
from advisor.formats.exporting.comments import collapse_to_one_line, render_comment_lines
from advisor.formats.exporting.result import Placeholder
from advisor.text import join_first

MAX_LINES: Final = 20
SEE_FOLDER: Final = (
    "For the other files and a README with all steps, run k8s-advisor export -o DIR."
)

_LINE_LENGTH: Final = 94
_MAX_FIELDS: Final = 4
_TOO_MANY_STEPS: Final = "Deploying this file takes more steps than fit here."


class Instructions(NamedTuple):
    """How to deploy an export. The lines are prose, ``Heading``, ``Command`` and ``Detail``."""

    title: Sequence[str]
    readme: Sequence[str]
    """All steps for a folder, starting with the title."""
    file_steps: Sequence[str]
    """The prerequisites and the tool's commands for the main file alone."""
    placeholders: Sequence[Placeholder] = ()


def build_file_header(
    instructions: Instructions, body: str, coverage: Sequence[Coverage]
) -> list[str]:
    """Return the header for ``body``. As a comment, it has at most ``MAX_LINES`` lines."""
    title, *subtitle = instructions.title[:2]
    steps = instructions.file_steps
    about = [shorten(collapse_to_one_line(line), _LINE_LENGTH) for line in subtitle if line]
    to_fill = list(_name_placeholders(instructions.placeholders, "\n".join((body, *steps))))
    start = [title, *about, *to_fill]
    end = [*_name_unexported_fields(coverage), SEE_FOLDER]
    # The commands matter more than blank lines and the design's title.
    for lines in ([*start, "", *steps, ""], [*start, *steps], [title, *to_fill, *steps]):
        if len(render_comment_lines([*lines, *end])) <= MAX_LINES:
            return [*lines, *end]
    return [*start, _TOO_MANY_STEPS, *end]


def _name_placeholders(placeholders: Sequence[Placeholder], text: str) -> Iterator[str]:
    names = [
        f"{each.field} ({each.text})" if each.field and each.text else each.field or each.text
        for each in placeholders
        if each.text in text
    ]
    if names:
        yield f"Fill in first: {', '.join(names)}."


def _name_unexported_fields(coverage: Sequence[Coverage]) -> Iterator[str]:
    if paths := [each.path for each in coverage if each.state is State.NOT_EXPRESSIBLE]:
        yield f"Not exported: {join_first(paths, _MAX_FIELDS)}."
