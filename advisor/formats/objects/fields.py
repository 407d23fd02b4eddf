"""Reads the fields of Kubernetes objects, whatever type they turn out to have."""

from __future__ import annotations

import json
import re
from decimal import Decimal, DecimalException
from functools import lru_cache
from typing import Any, Final

from advisor.errors import DocumentError
from advisor.model.sections.shapes import MAX_TEXT_LENGTH
from advisor.model.text import printable

Object = dict[str, Any]

MAX_REPLICAS: Final = 1_000_000
GIB: Final = 2**30
MIB: Final = 2**20

_QUANTITY: Final = re.compile(r"([+-]?[0-9.]+(?:[eE][+-]?\d+)?)([numkMGTPE]|[KMGTPE]i)?")
_SUFFIXES: Final = {
    **{name: Decimal(1000) ** power for power, name in enumerate("num kMGTPE", start=-3)},
    **{f"{name}i": Decimal(1024) ** power for power, name in enumerate("KMGTPE", start=1)},
}
"""Multipliers of quantity suffixes (Kubernetes API reference, Quantity)."""
_CONTROL_CHARACTERS: Final = re.compile(r"[\x00-\x1f\x7f-\x9f\ud800-\udfff]")
_PLACEHOLDER: Final = re.compile(
    r"\$[{(A-Za-z_]|\[[A-Z][a-z]+ [\w ]+\]|\{\{|<[\w -]+>|__[A-Z]\w*__|%[A-Z_]+%"
    r"|PLACEHOLDER|(?:CHANGE|REPLACE)_?(?:ME|WITH)|YOUR[-_]"
)
"""What Terraform, envsubst, Flux, a template engine or a person replaces before an apply."""
UNKNOWN: Final = "$(unknown)"
"""Stands for a value that is unknown, or that is not kept because it may be secret."""


class InvalidFieldError(DocumentError):
    """A field has a value that the API server would reject."""


def as_mapping(value: Any) -> Object:
    """Return ``value`` if it is a mapping, otherwise an empty one."""
    return value if type(value) is dict else {}


def get_mapping(value: Any, *keys: str) -> Object:
    """Return the mapping that is nested at ``keys``, or an empty one."""
    for key in keys:
        value = as_mapping(value).get(key)
    return as_mapping(value)


def get_list(whole: Object, key: str) -> list[Any]:
    """Return the list at ``key``, or an empty one."""
    found = whole.get(key)
    return found if type(found) is list else []


def get_mappings(whole: Object, key: str) -> list[Object]:
    """Return the mappings in the list at ``key``."""
    return [each for each in get_list(whole, key) if type(each) is dict]


def as_text(value: Any) -> str:
    """Return a scalar as text that a design can store; empty for anything else."""
    if value is None or isinstance(value, dict | list):
        return ""
    text = str(value).lower() if isinstance(value, bool) else str(value)
    return _CONTROL_CHARACTERS.sub("?", text[:MAX_TEXT_LENGTH])


def is_unknown(value: Any) -> bool:
    """Return whether a value, or a part of its text, is replaced before it is applied."""
    return type(value) is str and _PLACEHOLDER.search(value) is not None


def has_unknown(value: Any) -> bool:
    """Return whether a value or anything nested in it is unknown."""
    if type(value) is dict:
        return any(is_unknown(key) or has_unknown(each) for key, each in value.items())
    return any(map(has_unknown, value)) if type(value) is list else is_unknown(value)


def is_non_string(value: Any) -> bool:
    """Return whether a value is known to have a type that a field of text does not accept."""
    return isinstance(value, bool | int | list | dict) and not has_unknown(value)


def is_json(text: str) -> bool:
    """Return whether text is valid JSON."""
    try:
        json.loads(text)
    except (ValueError, RecursionError):
        return False
    return True


def as_known_text(value: Any) -> str:
    """Return a scalar as text; empty if it is unknown or not a scalar."""
    return "" if is_unknown(value) else as_text(value)


def get_labels(whole: Object, key: str = "labels") -> dict[str, str]:
    """Return the mapping of text at ``key``."""
    return {as_text(name): as_text(value) for name, value in as_mapping(whole.get(key)).items()}


def get_count(whole: Object, key: str) -> int | None:
    """Return the number of pods at ``key``, or None if it is not set."""
    value = whole.get(key)
    if value is None or (type(value) is int and 0 <= value <= MAX_REPLICAS):
        return value
    raise InvalidFieldError(
        f'invalid {key} "{printable(as_text(value), 40)}"',
        hint=f"Use a whole number from 0 to {MAX_REPLICAS:,}.",
    )


def parse_quantity(value: Any) -> Decimal:
    """Return the amount of a Kubernetes quantity."""
    return _parse_quantity_text(value if type(value) is str else as_text(value))


@lru_cache(maxsize=4_096)
def _parse_quantity_text(text: str) -> Decimal:
    found = _QUANTITY.fullmatch(text)
    try:
        amount = Decimal(found[1]) * _SUFFIXES[found[2] or " "] if found else Decimal(-1)
    except DecimalException:
        amount = Decimal(-1)
    if not 0 <= amount < Decimal("1e24"):
        raise InvalidFieldError(
            f"invalid resource quantity {text[:40]!r}",
            hint="Use a Kubernetes quantity, such as 250m or 512Mi.",
        )
    return amount
