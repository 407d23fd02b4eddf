"""The variables and library functions that some commands need."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from advisor.formats.steps.calls import WIDTH, Call, Word, format_word
from advisor.formats.steps.library import Library, list_names
from advisor.formats.steps.step import Procedure


def list_libraries(calls: Iterable[Call]) -> list[Library]:
    """Return the libraries of ``calls``, in an order that does not depend on the steps."""
    libraries = {call.library for call in calls if call.library}
    return sorted(libraries, key=lambda library: (library.package, library.path))


def assign_variables(procedure: Procedure, readers: str) -> Iterator[str]:
    """Yield the environment, and the variables that the shell code ``readers`` names."""
    for name, word in procedure.environment.items():
        yield f"export {format_assignment(name, word)}"
    used = list_names(readers)
    for name, value in procedure.variables.items():
        if name in used:
            yield format_assignment(name, value)


def format_assignment(name: str, value: Word | tuple[Word, ...]) -> str:
    """Return the command that sets a variable. A tuple is an array."""
    if not isinstance(value, tuple):
        return f"{name}={format_word(value)}"
    items = [format_word(word) for word in value]
    line = f"{name}=({' '.join(items)})"
    if len(line) <= WIDTH:
        return line
    return "\n".join((f"{name}=(", *(f"  {item}" for item in items), ")"))
