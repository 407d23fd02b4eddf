"""Resolves user input to component names. An AZ can be given by name, letter or AZ ID."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from difflib import get_close_matches

from advisor.errors import AdvisorError
from advisor.text import join_first
from advisor.topology.graph import FailureGraph

_SHOWN = 12
_DIRECTLY_FAILABLE_GATES = frozenset({"api"})
"""Gates that users can fail directly, without naming a cause."""


class UnknownComponentError(AdvisorError):
    """A component name is unknown or was given twice."""


def resolve_component_names(
    words: Sequence[str], graph: FailureGraph, zone_ids: Mapping[str, str] | None = None
) -> tuple[str, ...]:
    """Return the component names for ``words``. ``zone_ids`` maps AZ names to AZ IDs.

    Raises:
        AdvisorError: A component is unknown, or two words refer to the same one.
    """
    known = _index_component_spellings(graph, zone_ids or {})
    found: dict[str, str] = {}
    for word in words:
        name = known.get(word.strip().lower())
        if name is None:
            raise _unknown_component_error(word, graph, known)
        if name in found:
            same = found[name]
            said = (
                f'"{word}" is listed twice'
                if same == word
                else f'"{same}" and "{word}" are the same component'
            )
            raise UnknownComponentError(
                f"{said} ({graph.parts[name].title}).", hint="List each component once."
            )
        found[name] = word
    return tuple(found)


def _index_component_spellings(graph: FailureGraph, zone_ids: Mapping[str, str]) -> dict[str, str]:
    """Map every unambiguous spelling to its component name."""
    found: dict[str, str] = {}
    doubtful = set()
    for part in graph.parts.values():
        if not part.can_be_lost and part.name not in _DIRECTLY_FAILABLE_GATES:
            continue
        spellings = {part.name}
        if part.zone:
            short = (part.zone[-1:], zone_ids.get(part.zone, part.zone))
            spellings |= {part.name.replace(part.zone, other) for other in short}
        for spelling in {each.lower() for each in spellings}:
            if found.setdefault(spelling, part.name) != part.name:
                doubtful.add(spelling)
    return {spelling: name for spelling, name in found.items() if spelling not in doubtful}


def _unknown_component_error(
    word: str, graph: FailureGraph, known: Mapping[str, str]
) -> UnknownComponentError:
    parts = [part for part in graph.parts.values() if part.can_be_lost]
    kind = word.partition(":")[0].lower()
    alike = [part.name for part in parts if part.name.partition(":")[0] == kind]
    close = [known[match] for match in get_close_matches(word.lower(), known, n=1, cutoff=0.8)]
    if alike:
        hint = f"Components of this type: {join_first(alike, _SHOWN)}."
    else:
        first: dict[str, str] = {}
        for part in parts:
            first.setdefault(part.name.partition(":")[0], part.name)
        hint = f"Examples of components that can fail: {', '.join(first.values())}."
    if close:
        hint = f"Did you mean {close[0]}? {hint}"
    return UnknownComponentError(f'This design has no component "{word}".', hint=hint)
