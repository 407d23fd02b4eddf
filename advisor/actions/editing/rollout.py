"""Ask the planner of a cluster's tool for the commands that apply an edit."""

from __future__ import annotations

from pathlib import PurePath

from advisor.actions.editing.verified_edit import VerifiedEdit
from advisor.changes.transition import Transition
from advisor.formats.editing.rollout import EditedFiles, Rollout
from advisor.formats.exporting.erased_volumes import track_local_volumes
from advisor.formats.exporting.guards import add_guards
from advisor.formats.exporting.history import History
from advisor.formats.exporting.node_pools import track_designed_node_pools
from advisor.formats.registry import get_reader


def plan_rollout(edit: VerifiedEdit, file: str = "") -> Rollout:
    """Return how ``edit`` is applied. ``file`` is the path under which a single file is saved."""
    imported = edit.after.imported
    if imported is None or not edit.texts:
        return Rollout()
    before, after = edit.before.texts, edit.after.texts
    if file and len(after) == 1:
        before, after = {file: edit.before.text}, {file: edit.after.text}
    source = edit.before.input
    folder = source.name if source.is_folder else str(PurePath(source.name).parent)
    files = EditedFiles(
        edit.transition, before, after, imported, edit.replaced_groups, source.files, folder
    )
    rollout = get_reader(imported.source).plan_rollout(files)
    rollout = guard_rollout(rollout, edit.transition)
    streams = {each.name for each in source.files if each.is_stream}
    texts = tuple((path, after[path]) for path in files.changed if path not in streams)
    return rollout._replace(texts=texts)


def guard_rollout(rollout: Rollout, transition: Transition) -> Rollout:
    """Return ``rollout`` with the guards of a folder whose only export had the earlier design."""
    if not rollout.commands:
        return rollout
    earlier = History()
    track_designed_node_pools(transition.before, earlier)
    history = History(earlier.entries, transition.before)
    track_designed_node_pools(transition.after, history)
    track_local_volumes(transition, history)
    procedure = add_guards(
        rollout.procedure,
        transition.after,
        history,
        rollout.undrained_groups,
        # A planner that reports groups with data leaves their deletion to the user.
        asks_before_erasing=rollout.asks_before_erasing or bool(rollout.groups_with_data),
    )
    return Rollout.from_procedure(procedure)._replace(
        obstacle=rollout.obstacle, groups_with_data=rollout.groups_with_data
    )
