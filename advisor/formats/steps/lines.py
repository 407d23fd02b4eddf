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
