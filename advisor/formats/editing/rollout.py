"""What a tool's planner gets and returns for an edit of the user's files."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from advisor.changes.transition import Transition
from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
from advisor.formats.import_result import ImportResult
from advisor.formats.importing.placeholders import find_placeholders, iter_scalars
from advisor.formats.input_files import InputFile
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.calls import Expansion, Word
from advisor.formats.steps.lines import Command
from advisor.formats.steps.plugin_lines import convert_lines
from advisor.formats.steps.step import Consent, Notice, Procedure, Prose
from advisor.formats.steps.summary import list_notice_texts
from advisor.formats.yaml.documents import Tree, parse_documents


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

    @property
    def changed(self) -> list[str]:
        """The paths of the edited files."""
        return [path for path, text in self.after.items() if self.before.get(path) != text]

    def get_path_word(self, path: str) -> Word:
        """Return the argument for a file. One that came from a pipe has no path."""
        if any(file.is_stream and file.name == path for file in self.inputs):
            return Expansion('"${FILE:?set FILE to the edited file}"')
        return path

    def parse_documents(self) -> tuple[list[Tree], list[Tree]]:
        """Return the YAML documents of all files, before and after."""
        old, new = (
            [
                document
                for path, text in texts.items()
                for document in parse_documents(text, name=path).documents
            ]
            for texts in (self.before, self.after)
        )
        return old, new

    @property
    def region(self) -> str:
        """The cluster's Region; empty if the files do not set it."""
        is_known = self.transition.is_known("placement.region")
        return self.transition.before.placement.region if is_known else ""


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
    texts: tuple[tuple[str, str], ...] = ()
    """The path and the new text of each edited file that the commands read."""
    planned: Procedure | None = None
    """The typed steps behind ``commands``. A plug-in can leave it out."""
    undrained_groups: tuple[str, ...] = ()
    """A warning for each node group that the tool deletes before its successor exists."""
    asks_before_erasing: bool = False
    """Whether node groups with local volumes are replaced one at a time, each after a question."""

    @classmethod
    def from_procedure(cls, procedure: Procedure) -> Rollout:
        """Return the rollout for typed steps. Their notices become its notes."""
        rollout = cls.from_steps(list_pasted_lines(procedure))
        return rollout._replace(planned=procedure, notes=tuple(list_notice_texts(procedure)))

    @property
    def procedure(self) -> Procedure:
        """The steps, with a notice for each note."""
        procedure = self.planned or convert_lines(self.steps)
        known = list_notice_texts(procedure)
        added = [Notice(Prose(note, Consent.PERSON)) for note in self.notes if note not in known]
        return replace(procedure, notices=[*added, *procedure.notices])

    @classmethod
    def from_steps(cls, steps: Iterable[str]) -> Rollout:
        """Return the rollout for lines of prose and ``Command``."""
        commands: list[str] = []
        pauses = []
        for line in steps:
            if isinstance(line, Command):
                commands.append(line)
            else:
                pauses.append((len(commands), line))
        return cls(tuple(commands), pauses=tuple(pauses))

    @property
    def steps(self) -> list[str]:
        """The commands with the prose between them. Print these, so that a preview stands alone."""
        steps: list[str] = [c if isinstance(c, Command) else Command(c) for c in self.commands]
        for position, text in reversed(self.pauses):
            steps.insert(position, text)
        return steps


def reject_templates(documents: Sequence[Tree]) -> Rollout | None:
    """Return a rollout without commands if ``documents`` must be rendered before they are used."""
    # Scripts and cloud-init templates have their own variables.
    values = (each for each in iter_scalars(documents) if "\n" not in each.text)
    if any("ds.meta_data" not in found for each in values for found in find_placeholders(each)):
        return Rollout(obstacle="the files have placeholders. Render and apply them as usual")
    return None
