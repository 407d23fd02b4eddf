"""Files of shell functions, reduced to those that a script needs."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from importlib.resources import files
from typing import Final

COMMENT_LINE: Final = re.compile(r"^ *#.*", re.MULTILINE)
_FUNCTION: Final = re.compile(
    r"^(?:#.*\n)*(\w+)\(\) \{(?:.*\}\n|\n(?:.*\n)*?\}\n)\n*", re.MULTILINE
)


@dataclass(frozen=True, slots=True)
class Library:
    """A ``.sh`` file in a package. Only its functions are used, each with the comment above it."""

    package: str
    path: str
    uses: tuple[Library, ...] = ()
    """The libraries whose functions it calls."""


BASICS: Final = Library("advisor.formats.steps", "shell/basics.sh")
"""Every other library can call these."""


@cache
def read_functions(library: Library) -> Mapping[str, str]:
    """Return the definitions of ``library`` by name."""
    return _index_functions((files(library.package) / library.path).read_text(encoding="utf-8"))


def merge_functions(libraries: Iterable[Library]) -> dict[str, str]:
    """Return the definitions of ``libraries`` and of those that they use.

    Raises:
        ValueError: two of them define the same name, so that one would replace the other.
    """
    merged: dict[str, str] = {}
    for library in dict.fromkeys(_include_used((BASICS, *libraries))):
        functions = read_functions(library)
        if repeated := merged.keys() & functions.keys():
            raise ValueError(f"{library.path} redefines {', '.join(sorted(repeated))}")
        merged |= functions
    return merged


def select_functions(definitions: Mapping[str, str], callers: str) -> dict[str, str]:
    """Keep what ``callers`` calls directly or indirectly, so that a reader has less to review."""
    used, pending = set[str](), [callers]
    while pending:
        called = definitions.keys() & list_names(pending.pop()) - used
        used |= called
        pending += [definitions[name] for name in called]
    return {name: text for name, text in definitions.items() if name in used}


def drop_unused_functions(library: str, body: str) -> str:
    """Like ``select_functions``, for a text that also has commands outside its functions."""
    used = select_functions(_index_functions(library), f"{body}\n{_FUNCTION.sub('', library)}")
    return _FUNCTION.sub(lambda found: found[0] if found[1] in used else "", library)


def list_names(code: str) -> set[str]:
    """Return the words of shell code that could name a function or a variable."""
    return set(re.findall(r"\w+", COMMENT_LINE.sub("", code)))


def _index_functions(text: str) -> dict[str, str]:
    return {found[1]: found[0].strip() for found in _FUNCTION.finditer(text)}


def _include_used(libraries: Iterable[Library]) -> Iterator[Library]:
    for library in libraries:
        yield from _include_used(library.uses)
        yield library
