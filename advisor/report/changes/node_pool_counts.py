"""Name the changed node counts of a NodePool, which has no minimum or desired size."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.actions.export_history.field_changes import FieldChange
from advisor.model.derived_fields import NODE_GROUPS
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.plan.nodes.node_groups import launches_for_pods
from advisor.report.wording.fields import name_setting

_TITLES: Final = {"desired": "Expected node count", "max": "Nodes within the CPU limit"}


def name_exported_setting(design: Design | None, path: str) -> str:
    """Like ``name_setting``, but a NodePool's counts are named for what they mean in the files."""
    for name in _list_node_pools(design):
        for field, title in _TITLES.items():
            if path == f"{NODE_GROUPS}[{name}].{field}":
                return printable(f"{title} ({name})", 300)
    return name_setting(path)


def omit_repeated_minimums(
    changes: Sequence[FieldChange], design: Design | None
) -> list[FieldChange]:
    """Leave out a NodePool's minimum if it only moves along with the expected node count."""
    values = {change.path: (change.old, change.new) for change in changes}
    groups = (f"{NODE_GROUPS}[{name}]" for name in _list_node_pools(design))
    repeated = {f"{g}.min" for g in groups if values.get(f"{g}.min") == values.get(f"{g}.desired")}
    return [change for change in changes if change.path not in repeated]


def _list_node_pools(design: Design | None) -> list[str]:
    if design is None:
        return []
    return [pool.name for pool in design.nodes.pools if launches_for_pods(pool, design)]
