"""Read ``data/update_behavior.yaml``, whose first lines describe its rows."""

from __future__ import annotations

import re
from functools import cache
from typing import Any, Final, NamedTuple

from advisor.resources import compute_with_disk_cache, find_bundled_directory

_LIST_INDEX: Final = re.compile(r"\[[^\]]*\]")


class UpdateRow(NamedTuple):
    """How some tools apply a change of some fields, and the source that says so."""

    fields: tuple[str, ...]
    tools: tuple[str, ...]
    conditions: tuple[str, ...]
    how: str
    instruction: str
    source: str


@cache
def load_rows() -> tuple[UpdateRow, ...]:
    """Return all rows in their order."""
    file = find_bundled_directory("data") / "update_behavior.yaml"

    def parse_file() -> Any:
        import yaml  # most runs read the cache

        return yaml.load(file.read_bytes(), getattr(yaml, "CSafeLoader", yaml.SafeLoader))

    table = compute_with_disk_cache("update-behavior", [file], parse_file)
    rows = []
    for row in table["rows"]:
        group_fields = [f"nodes.pools.{name}" for name in row.get("group_fields", ())]
        rows.append(
            UpdateRow(
                fields=(*row.get("fields", ()), *group_fields),
                tools=tuple(row.get("tools", ())),
                conditions=tuple(row.get("when", ())),
                how=row["how"],
                instruction=row.get("takes", ""),
                source=table["sources"][row["source"]],
            )
        )
    return tuple(rows)


def list_rows(path: str) -> tuple[UpdateRow, ...]:
    """Return the rows that name the field at ``path`` or a section around it."""
    return _select_rows(_LIST_INDEX.sub("", path))


@cache
def _select_rows(field: str) -> tuple[UpdateRow, ...]:
    steps = field.split(".")
    sections = {".".join(steps[: count + 1]) for count in range(len(steps))}
    return tuple(row for row in load_rows() if not sections.isdisjoint(row.fields))
