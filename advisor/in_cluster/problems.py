"""What a check reports about an object."""

from __future__ import annotations

from typing import Any, NamedTuple

from advisor.formats.objects.fields import as_text
from advisor.formats.objects.inventory import KubernetesObject
from advisor.model.text import printable
from advisor.model.values.position import Position


class Problem(NamedTuple):
    """One fault. ``check`` is an ID in ``data/checks/objects.yaml``, or that of a design rule."""

    check: str
    position: Position | None
    subject: str
    """The object and its field, which identify the problem in a baseline."""
    message: str
    remedy: str
    is_proven: bool = True
    """False if something outside the input can make it harmless. It is then not an error."""
    covered_by: str = ""
    """A design rule that reports the same fault if the design has taken in the object."""
    is_evaluated: bool = True
    """False if the check lacks a value. ``message`` then names that value instead of a fault."""
    name: str = ""
    """The name of the object, with its namespace if it sets one."""


def report(
    check: str,
    one: KubernetesObject,
    field: tuple[str | int, ...],
    fault: str,
    remedy: str,
    *,
    is_proven: bool = True,
) -> Problem:
    """Return a problem at ``field`` of an object. ``fault`` continues the object's name."""
    steps = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in field)
    is_proven = is_proven and not one.chart  # its templates can add to the values
    subject = f"{one.kind}[{one.chart or one.qualified_name}]{steps}"
    message, name = f"{one.label} {fault}", one.chart or one.qualified_name
    return Problem(check, one.locate(*field), subject, message, remedy, is_proven, name=name)


def quote(value: Any) -> str:
    """Return a user's value for a message."""
    return f'"{printable(as_text(value), 120)}"'


def annotation_path(key: str) -> tuple[str, ...]:
    """Return the field of an annotation."""
    return "metadata", "annotations", key
