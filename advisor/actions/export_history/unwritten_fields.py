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
    """Return the fields that the target lacks, or writes alike for their old and new values."""
    design, found = export.design, []
    assert design is not None, "only the export of a design is compared with an earlier one"
    doubtful = {field.path for field in export.coverage if field.state is not State.EXPRESSED}
    # The earlier kind may be that of another tool, which the export has replaced by the new one.
    doubtful.update(f"nodes.pools[{pool.name}].kind" for pool in design.nodes.pools)
    doubtful.discard("provisioner.version")  # another release makes other nodes of the same files
    for update in transition.updates:
        if update.path not in doubtful or not _needs_changed_file(update, export.target):
            continue
        old = paths.get_plain(transition.before, update.path)
        try:
            reverted = apply_changes(design, {update.path: old})
            without_change = writing.export(export.target, reverted, transition.catalog)
        except AdvisorError:
            continue  # the old value does not fit the other changes, so the warning stays
        if _read_settings(without_change) == _read_settings(export):
            found.append(update.path)
            design = reverted
    return tuple(found)


def _needs_changed_file(update: FieldUpdate, target: str) -> bool:
    if update.behavior not in (UpdateBehavior.ROLLS, UpdateBehavior.NEW_GROUP):
        return False
    # The other targets have a step that replaces nodes for the pod network, whatever the files say.
    is_of_network = update.replaces_workers and not update.replaces_control_plane
    return target == "eksctl" or not is_of_network


def _read_settings(export: Export) -> dict[str, str]:
    return {name: _COMMENT.sub("", text) for name, text in get_own_files(export).items()}
