"""What a tool's planner gets and returns for an edit of the user's files."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from advisor.changes.transition import Transition
from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
from advisor.formats.import_result import ImportResult


class EditedFiles(NamedTuple):
    """A cluster's files before and after an edit."""

    transition: Transition
    before: Mapping[str, str]
    """The text of each file, by the path that commands must use."""
    after: Mapping[str, str]
    imported: ImportResult
    """What was read from ``after``."""
    replaced_groups: tuple[NodeGroupReplacement, ...] = ()


class Rollout(NamedTuple):
    """How an edit reaches the running cluster."""

    commands: tuple[str, ...] = ()
    """Shell commands, in the order in which to run them."""
    obstacle: str = ""
    """Why there are no commands, if the edit needs some."""
    groups_with_data: tuple[str, ...] = ()
    """The replaced node groups that have local disks, and so get no delete command."""
    notes: tuple[str, ...] = ()
    """What to know before running the commands, such as the order in which nodes are replaced."""
