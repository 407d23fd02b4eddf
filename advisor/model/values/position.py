"""Where a Kubernetes object is defined."""

from __future__ import annotations

from typing import NamedTuple


class Position(NamedTuple):
    """The file and line of an object or of one of its fields."""

    file: str
    line: int = 1
    within: str = ""
    """A label to show instead of the line, such as a resource address in a plan."""
