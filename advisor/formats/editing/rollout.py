"""What a tool's planner gets and returns for an edit of the user's files."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from advisor.changes.transition import Transition
from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
from advisor.formats.exporting.result import Command
from advisor.formats.import_result import ImportResult
from advisor.formats.input_files import InputFile


class EditedFiles(NamedTuple):
    """A cluster's files before and after an edit."""

    transition: Transition
    before: Mapping[str, str]
    """The text of each file, by the path that commands must use."""
    after: Mapping[str, str]
    imported: ImportResult
    """What was read from ``after``."""
    replaced_groups: tuple[NodeGroupReplacement, ...] = ()
    inputs: tuple[InputFile, ...] = ()
    """The files with their roles."""
    folder: str = "."
    """The folder that the user named, or that of the file."""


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
    pauses: tuple[tuple[int, str], ...] = ()
    """Prose that ends a block, as after a preview, with the number of commands before it."""

    @classmethod
    def from_steps(cls, steps: Iterable[str]) -> Rollout:
        """Return the rollout for lines of prose and ``Command``."""
        commands: list[str] = []
        pauses = []
        for line in steps:
            if isinstance(line, Command):
                commands.append(str(line))
            else:
                pauses.append((len(commands), line))
        return cls(tuple(commands), pauses=tuple(pauses))

    @property
    def steps(self) -> list[str]:
        """The commands with the prose between them. Print these, so that a preview stands alone."""
        steps: list[str] = list(map(Command, self.commands))
        for position, text in reversed(self.pauses):
            steps.insert(position, text)
        return steps
