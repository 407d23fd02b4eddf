"""Find the changed fields that leave a target's files as they were, and so replace no node."""

from __future__ import annotations

import re
from typing import Final

from advisor.changes.transition import Transition
from advisor.changes.update_behavior import FieldUpdate, UpdateBehavior
from advisor.errors import AdvisorError
from advisor.formats import writing
from advisor.formats.coverage import State
from advisor.formats.exporting.change_steps import get_own_files
from advisor.formats.exporting.result import Export
from advisor.model import paths
from advisor.model.changes import apply_changes

_COMMENT: Final = re.compile(r"^ *#.*\n| {2,}# .*", re.MULTILINE)


def find_unwritten_fields(transition: Transition, export: Export) -> tuple[str, ...]:
    """Return the changed fields that make no difference to the target's files.

    Each candidate is tested by exporting the design again with the field's old value.
    """
    design = export.design
    unwritten_paths = []
    assert design is not None, "only the export of a design is compared with an earlier one"
    candidates = {field.path for field in export.coverage if field.state is not State.EXPRESSED}
    # An export converts each node group to its own kind, so a changed kind may have no effect.
    candidates.update(f"nodes.pools[{pool.name}].kind" for pool in design.nodes.pools)
    # Another release of the tool replaces nodes even if the files stay the same.
    candidates.discard("provisioner.version")
    for update in transition.updates:
        if update.path not in candidates or not _needs_changed_file(update, export.target):
            continue
        old_value = paths.get_plain(transition.before, update.path)
        try:
            reverted = apply_changes(design, {update.path: old_value})
            without_change = writing.export(export.target, reverted, transition.catalog)
        except AdvisorError:
            continue  # the old value does not fit the other changes, so the warning stays
        if _read_settings(without_change) == _read_settings(export):
            unwritten_paths.append(update.path)
            design = reverted
    return tuple(unwritten_paths)


def _needs_changed_file(update: FieldUpdate, target: str) -> bool:
    """Return whether a field replaces nodes, but only if it changes one of the target's files."""
    if update.behavior not in (UpdateBehavior.ROLLS, UpdateBehavior.NEW_GROUP):
        return False
    # The other targets have a step that replaces nodes for the pod network, whatever the files say.
    is_pod_network_change = update.replaces_workers and not update.replaces_control_plane
    return target == "eksctl" or not is_pod_network_change


def _read_settings(export: Export) -> dict[str, str]:
    """Return the text of the target's own files without their comments."""
    return {name: _COMMENT.sub("", text) for name, text in get_own_files(export).items()}
