"""For each check of eksctl configs: an edit of a shape that it objects to, and one it lets pass."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

import yaml

from tests.support.declared_checks import Edits, examples
from tests.support.declared_checks import edited as with_edits
from tests.support.eksctl_shapes import shape

GONE: Final = None
"""Takes a key away."""

CASES: Final[Mapping[int, tuple[str, Edits, Edits]]] = {
    int(check.removeprefix("EKSCTL-")): (name, fires, quiet)
    for check, name, fires, quiet in examples("eksctl")
}
"""By number: the shape, the edit it objects to, the edit it lets pass."""


def edited(name: str, edit: Edits) -> dict[str, Any]:
    """The shape ``name`` with an edit made."""
    config: dict[str, Any] = with_edits(yaml.load(shape(name), yaml.CSafeLoader), edit, _dotted)
    return config


def _dotted(path: str) -> str:
    return path.replace("[", ".").replace("]", "")
