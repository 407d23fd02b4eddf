"""What the models share: reading arguments, and running plain commands without a real shell."""

from __future__ import annotations

import re
import shlex
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

_VARIABLE = re.compile(r"\$\{([A-Z_]+):\?[^}]*\}|\$([A-Z_]+)")


class CommandError(AssertionError):
    """The tool would exit with an error, or the command would break the cluster."""


def require(condition: object, message: str) -> None:
    if not condition:
        raise CommandError(message)


def parse_minor(version: str) -> int:
    """Return 31 for ``1.31``, ``v1.31.2-eksbuild.3`` or ``/optimized-ami/1.31/image_id``."""
    found = re.search(r"(?<![\d.])1\.(\d\d)(?!\d)", str(version))
    assert found, version
    return int(found[1])


def parse_flags(words: Sequence[str], values: str = "", switches: str = "") -> dict[str, str]:
    """Parse the named flags. Other words are joined under the key ``""``."""
    found = {"": ""}
    rest = list(words)
    while rest:
        name, equals, value = rest.pop(0).partition("=")
        if name in values.split():
            found[name] = value if equals else rest.pop(0)
        elif name in switches.split():
            found[name] = "true"
        else:
            require(not name.startswith("-"), f"unknown flag {name}")
            found[""] = f"{found['']} {name}{equals}{value}".strip()
    return found


@dataclass
class Shell:
    """Runs command lines by passing each simple command's words to ``execute``."""

    execute: Callable[[list[str]], str | None]
    variables: dict[str, str] = field(default_factory=dict)

    def run(self, line: str) -> str:
        return self.execute(shlex.split(_VARIABLE.sub(self._expand, line))) or ""

    def _expand(self, found: re.Match[str]) -> str:
        name = found[1] or found[2]
        require(name in self.variables, f"{name} is not set")
        return self.variables[name]
