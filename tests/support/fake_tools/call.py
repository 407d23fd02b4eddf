"""One call of a fake tool, and the flag parser that kubectl and Helm share."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path


class ToolError(Exception):
    """The tool prints the message to stderr and exits with ``code``."""

    def __init__(self, message: str, code: int = 1) -> None:
        super().__init__(message)
        self.code = code


@dataclass(frozen=True)
class Call:
    """The arguments after the tool's name, and what else the process was given."""

    arguments: Sequence[str]
    directory: Path
    region: str
    input: str
    settings: Mapping[str, str]
    """The ``FAKE_*`` variables with which a test describes the account and the cluster."""
    environment: Mapping[str, str] = field(default_factory=dict)
    """The variables that kubectl, kops and Terraform read."""

    def read_file(self, name: str) -> str:
        """Return the text of a file argument, where ``-`` is stdin, or of a directory's files."""
        if name in ("-", "/dev/stdin"):
            return self.input
        path = self.directory / name
        try:
            if path.is_dir():
                return "\n---\n".join(file.read_text() for file in sorted(path.glob("*.yaml")))
            return path.read_text()
        except OSError:
            raise ToolError(f'error: the path "{name}" does not exist') from None


def parse_flags(arguments: Sequence[str], known: str) -> tuple[list[str], dict[str, list[str]]]:
    """Return the positional arguments and the values of each flag, as Go's pflag reads them.

    ``known`` has words such as ``--all`` for a switch and ``-n,--namespace=`` for a value.
    """
    spellings = {
        spelling: (entry.rstrip("=").split(",")[-1], entry.endswith("="))
        for entry in known.split()
        for spelling in entry.rstrip("=").split(",")
    }
    positional: list[str] = []
    flags: dict[str, list[str]] = {}
    rest = list(arguments)
    while rest:
        word = rest.pop(0)
        if word == "--":
            return positional + rest, flags
        if word == "-" or not word.startswith("-"):
            positional.append(word)
            continue
        spelling, equals, value = word.partition("=")
        if spelling not in spellings:
            raise ToolError(f"error: unknown flag: {spelling}")
        name, takes_value = spellings[spelling]
        if takes_value and not equals:
            if not rest:
                raise ToolError(f"error: flag needs an argument: {spelling}")
            value = rest.pop(0)
        flags.setdefault(name, []).append(value)
    return positional, flags
