"""Finds the node counts that the user set, and that keep a derived design too small."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple

from advisor.catalog import Catalog
from advisor.model.derived_fields import (
    COUNT_FIELDS,
    format_group_path,
    has_derived_architecture,
    list_given_fields,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.sizing.counts import add_missing_nodes, resize_node_groups


class UndersizedGroup(NamedTuple):
    """A node group that no derivation resizes, with its counts by field."""

    name: str
    given: dict[str, int]
    needed: dict[str, int]
    """Only the counts that must rise."""


def list_undersized_groups(design: Design, catalog: Catalog) -> list[UndersizedGroup]:
    """Return the node groups that have a given count, and too few nodes for workload and goals."""
    if not has_derived_architecture(design):
        return []
    fields = list_given_fields(design)
    given = [_read_given_counts(pool, fields) for pool in design.nodes.pools]
    if not any(given) or (grown := add_missing_nodes(design, catalog)) is design:
        return []
    # The counts to offer are those of a derivation, which has margins.
    derived = resize_node_groups(design, catalog)
    groups = []
    for index, pool in enumerate(design.nodes.pools):
        least, usual = grown.nodes.pools[index], derived.nodes.pools[index]
        if given[index] and _list_increases(pool, least):
            needed = _list_increases(pool, least, usual)
            groups.append(UndersizedGroup(pool.name, given[index], needed))
    return groups


def _read_given_counts(pool: NodePool, fields: Collection[str]) -> dict[str, int]:
    given = (field for field in COUNT_FIELDS if format_group_path(pool.name, field) in fields)
    return {field: getattr(pool, field) for field in given}


def _list_increases(pool: NodePool, *others: NodePool) -> dict[str, int]:
    highest = {field: max(getattr(other, field) for other in others) for field in COUNT_FIELDS}
    return {field: count for field, count in highest.items() if count > getattr(pool, field)}
