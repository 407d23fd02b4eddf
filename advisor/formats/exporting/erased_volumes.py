"""Finds the node groups whose local volumes a change erases."""

from __future__ import annotations

from advisor.changes.transition import GroupChange, Transition
from advisor.formats.exporting.history import History
from advisor.formats.exporting.local_volumes import (
    ERASING_EDIT,
    REPLACED,
    SCALED_IN,
    WITH_VOLUMES,
    list_erasing_edits,
    list_groups_with_volumes,
)
from advisor.formats.exporting.node_replacement import changes_pod_addresses
from advisor.formats.steps.step import compute_digest


def find_erased_groups(transition: Transition) -> dict[str, str]:
    """Return ``REPLACED`` or ``SCALED_IN`` for each node group that loses local volumes."""
    names = list_groups_with_volumes(transition.before)
    erased = dict.fromkeys(names, REPLACED) if names and changes_pod_addresses(transition) else {}
    for group in transition.groups:
        if group.name in names and (how := _classify_loss(group)):
            erased[group.name] = how
    return erased


def _classify_loss(group: GroupChange) -> str:
    if group.new is None:
        return REPLACED
    if group.new.desired < group.old.desired:  # no tool pauses between the nodes that this removes
        return SCALED_IN
    return REPLACED if group.replaces_nodes else ""


def track_local_volumes(transition: Transition | None, history: History) -> None:
    """Record what a change erases. The earlier changes count too, as they may not be applied."""
    for kind in (WITH_VOLUMES, REPLACED, SCALED_IN, ERASING_EDIT):
        for name in history.list_retired(kind):
            history.track(kind, name)
    if transition is not None:
        for name in list_groups_with_volumes(transition.before):
            history.track(WITH_VOLUMES, name)
        for name, kind in find_erased_groups(transition).items():
            history.track(kind, name)
            edit = [list_erasing_edits([name], history), sorted(transition.fields)]
            history.track(ERASING_EDIT, f"{name} {compute_digest(edit)}")
