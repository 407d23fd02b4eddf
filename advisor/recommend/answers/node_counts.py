"""Adjusts the node counts to an answer, so that each option has the nodes that it needs."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from advisor.catalog import Catalog
from advisor.decisions import Decision, Step
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.sizing.counts import resize_node_groups

COUNT_QUESTIONS: Final = frozenset({"pool-min", "pool-desired", "pool-max"})
_SIZING_QUESTIONS: Final = frozenset({"pool-types", "zone-loss-capacity"})


def adjust_node_counts(
    before: Design, after: Design, decision: Decision, catalog: Catalog, keep: Collection[str]
) -> Design:
    """Return ``after`` with new counts for the node groups whose need the answer changed.

    A new workload, instance type or capacity level sets the counts. After any other answer, a group
    with more nodes than it needed only grows, or the resizing would pass for the option's saving.
    """
    if decision.id in COUNT_QUESTIONS:
        return after
    sets_counts = decision.step is Step.WHAT_FOR or decision.id in _SIZING_QUESTIONS
    return _follow_need(before, after, catalog, keep, sets_counts=sets_counts)


def follow_changes(
    before: Design, after: Design, catalog: Catalog, keep: Collection[str]
) -> Design:
    """Adjust the counts to a fix or a saving as to an answer, unless it sets them itself."""
    old = _index_groups(before)
    resized = [
        group.name
        for group in after.nodes.pools
        if group.name in old and _get_counts(group) != _get_counts(old[group.name])
    ]
    return _follow_need(before, after, catalog, {*keep, *resized}, sets_counts=False)


def _follow_need(
    before: Design, after: Design, catalog: Catalog, keep: Collection[str], *, sets_counts: bool
) -> Design:
    needed = resize_node_groups(after, catalog, keep=keep)
    if needed is after:
        return after
    needed_before = _index_groups(resize_node_groups(before, catalog, keep=keep))
    groups_before = _index_groups(before)
    changes: dict[str, int] = {}
    for index, (group, need) in enumerate(zip(after.nodes.pools, needed.nodes.pools, strict=True)):
        old, old_need = groups_before.get(group.name), needed_before.get(group.name)
        if old is None or old_need is None:
            continue
        if need.placeholder_pods and not old_need.placeholder_pods:
            changes[f"nodes.pools[{index}].placeholder_pods"] = True
        has_new_type = old.instance_types[0] != group.instance_types[0]
        if _get_counts(need) == _get_counts(old_need) and not (sets_counts and has_new_type):
            continue
        counts = _get_counts(need)
        if not sets_counts:
            counts = _keep_spare_nodes(counts, _get_counts(old), _get_counts(old_need))
        changes |= {f"nodes.pools[{index}].{field}": count for field, count in counts.items()}
        if group.on_demand_base > counts["max"]:
            changes[f"nodes.pools[{index}].on_demand_base"] = counts["max"]
    return paths.replace(after, changes) if changes else after


def copy_node_counts(source: Design, target: Design, groups: Collection[str]) -> Design:
    """Return ``target`` with the counts that ``groups`` have in ``source``."""
    originals = _index_groups(source)
    changes = {
        f"nodes.pools[{index}].{field}": count
        for index, group in enumerate(target.nodes.pools)
        if group.name in groups and group.name in originals
        for field, count in _get_counts(originals[group.name]).items()
        if count != getattr(group, field)
    }
    return paths.replace(target, changes) if changes else target


def _keep_spare_nodes(
    need: dict[str, int], old: dict[str, int], old_need: dict[str, int]
) -> dict[str, int]:
    counts = {
        field: max(count, old[field]) if old[field] > old_need[field] else count
        for field, count in need.items()
    }
    counts["desired"] = max(counts["min"], counts["desired"])
    counts["max"] = max(counts["desired"], counts["max"])
    return counts


def _index_groups(design: Design) -> dict[str, NodePool]:
    return {group.name: group for group in design.nodes.pools}


def _get_counts(group: NodePool) -> dict[str, int]:
    return {"min": group.min, "desired": group.desired, "max": group.max}
