"""Turn the settings that are too invalid to read into gaps, so that no default passes for them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final

from advisor.formats.import_result import FileFinding, ImportedField, Place, ValueOrigin
from advisor.model.gaps import Gap, GapKind

_PRICED_FIELDS: Final = {
    "instance_types": re.compile(r"(instance|machine)_?types?", re.IGNORECASE),
    "desired": re.compile(r"desired_?(capacity|size)|min_?size|replicas", re.IGNORECASE),
    "root.size_gib": re.compile(r"(root)?(volume|disk)_?size", re.IGNORECASE),
}
"""The node group fields that decide the cost, each with its spellings in the supported tools."""
_NODE_GROUP: Final = re.compile(r"nodes\.pools\[[^\]]+\]")


def iter_invalid_settings(
    findings: Iterable[FileFinding],
    readings: Sequence[ImportedField],
    describe_place: Callable[[Place], str],
) -> Iterator[Gap]:
    """Yield a gap for each misspelled key, and for each rejected value that decides the cost."""
    read_places = {reading.place for reading in readings if reading.how is ValueOrigin.READ}
    read_paths = {reading.path for reading in readings if reading.how is ValueOrigin.READ}
    for problem in findings:
        key = problem.rename or (problem.place[-1] if problem.place else "")
        field = next(
            (name for name, keys in _PRICED_FIELDS.items() if keys.fullmatch(str(key))), ""
        )
        # A key that the tool ignores has no effect on the real cluster either.
        if problem.finding.refused_by and (field or problem.rename):
            if problem.place in read_places:
                continue
            path = _find_field_path(field, problem.place, readings)
            # A list of instance types, such as a mixed instances policy, overrides the single type.
            if field == "instance_types" and path in read_paths and not problem.rename:
                continue
            yield Gap(
                GapKind.VALUE,
                describe_place(problem.place),
                "the key is misspelled" if problem.rename else "the value is invalid",
                "Correct it; k8s-advisor check says how.",
                problem.mark.file,
                problem.mark.line,
                fields=(path,) if path and path not in read_paths else (),
            )


def _find_field_path(field: str, place: Place, readings: Sequence[ImportedField]) -> str | None:
    """Return the path of ``field`` in the node group around ``place``, if there is just one."""
    section = place[:-1]
    groups = {
        group[0]
        for reading in readings
        if reading.place and reading.place[: len(section)] == section
        if (group := _NODE_GROUP.match(reading.path))
    }
    return f"{groups.pop()}.{field}" if field and len(groups) == 1 else None
