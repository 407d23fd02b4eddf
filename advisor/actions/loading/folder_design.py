"""Read the design of an exported folder, and say where its files differ from it."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from advisor.actions.export_history.record import ExportRecord, parse_record
from advisor.actions.export_history.target_design import (
    convert_node_groups_to_tool,
    convert_to_target,
)
from advisor.errors import AdvisorError
from advisor.formats.input_files import DESIGN_FILE, InputFile, Role
from advisor.inputs import InputKind, ResolvedInput
from advisor.inputs.access import DiskAccess
from advisor.inputs.exported_folder import ExportedFolder, read_exported_folder
from advisor.model.derived_fields import RECORD_FIELDS, update_origin
from advisor.model.design import Design
from advisor.model.documents.document import read_design, write_design
from advisor.model.documents.folder_design import (
    NOT_DEPLOYED,
    convert_to_folder_design,
    list_different_fields,
)
from advisor.model.shell import quote_shell_word
from advisor.model.text import convert_to_utf8, printable
from advisor.store.designs import SavedDesignFile
from advisor.store.files import compute_digest, format_path
from advisor.text import join_first

_MAX_NAMED: Final = 5


@dataclass(frozen=True, slots=True)
class FolderDesign:
    """The design of an exported folder, as it was exported and as it is now."""

    folder: ExportedFolder
    record: ExportRecord
    current: Design
    """That of the record, if the design file is missing or invalid."""
    error: AdvisorError | None = None
    """Why the design file is invalid."""

    @property
    def exported(self) -> Design:
        """The design that the files were generated from."""
        return self.record.restore_design(self.current)

    @property
    def deployed(self) -> Design:
        """``exported`` with today's version of what no file states, such as the goals."""
        stated = {name: getattr(self.current, name) for name in (*NOT_DEPLOYED, "profile")}
        design = convert_to_target(self.exported.model_copy(update=stated), self.record.target)
        design = convert_node_groups_to_tool(design)
        # Some rules are silent about a value that was answered or derived.
        answers = {name: getattr(self.current.origin, name) for name in RECORD_FIELDS}
        return convert_to_folder_design(update_origin(design, **answers))

    def list_pending_fields(self, design: Design) -> list[str]:
        """Return the fields in which ``design`` differs from what the files were generated from."""
        return list_different_fields(self.record.restore_design(design), design)

    @property
    def export_command(self) -> str:
        """The command that brings the files up to date."""
        return self.format_update_command(self.current)

    def format_update_command(self, design: Design) -> str:
        """Return the command that exports the folder's ``design``. Another tool gets its own."""
        path, tool = self.folder.path, design.provisioner.tool
        if tool is self.record.design.provisioner.tool:
            return format_export_command(self.record.target, path)
        beside = Path(os.path.normpath(path / os.pardir / f"{design.name}-{tool}"))
        return f"k8s-advisor export {tool} {_quote_folder(path)} -o {_quote_folder(beside)}"

    def describe_editing_in_place(self) -> str:
        """Tell someone who has taken a copy of the design where the original is."""
        command = format_ask_command(self.folder.path)
        return f"That is a copy. To change the folder's own design, run: {command}"

    def describe_generated_edit(self) -> str:
        """Tell someone who has changed the files, or a copy of the design, what else that takes."""
        file = format_path(self.folder.design_file)
        return (
            f"The files are generated from {file}. Make the same change there and export again, or "
            f"a later export undoes it: {self.export_command}"
        )

    def describe_pending_changes(self) -> Iterator[str]:
        """Yield a warning if the files lag behind the design file, or that cannot be read."""
        name = format_path(self.folder.design_file)
        if self.error is not None:
            yield f"{self.error.message.rstrip('.')}. Using the design as it was last exported."
        elif self.folder.is_merged:
            yield f"The export in this folder has merge conflicts. Run: {self.export_command}"
        elif fields := self.list_pending_fields(self.current):
            yield (
                f"{name} has changed since the export, in {_join_first(fields)}. To update the "
                f"files, run: {self.export_command}"
            )

    def describe_hand_edits(self, fields: Sequence[str] = ()) -> Iterator[str]:
        """Yield a warning if generated files were edited. ``fields`` is what that changes."""
        names = [name for name in self.folder.edited_files if not name.endswith(".md")]
        if not (names or fields):
            return
        edited = f"Edited manually: {_join_first(names)}. " if names else ""
        where = f" in {_join_first(fields)}" if fields else ""
        yield f"{edited}The files differ from {format_path(self.folder.design_file)}{where}."

    def as_input(self, reference: str) -> ResolvedInput:
        """Return the design file as an input, also in a folder that does not have it yet."""
        path, data = self.folder.design_file, self.folder.design_data
        text = write_design(self.current).encode() if data is None else convert_to_utf8(data)
        name = str(path) if path.parent != Path() else f"./{path}"
        saved = SavedDesignFile(name, path, "" if data is None else compute_digest(data))
        file = InputFile(str(path), text, Role.DESIGN)
        resolved = ResolvedInput(InputKind.FILE, reference, str(path), (file,), saved)
        return replace(resolved, exported=self.folder)


def read_folder_design(folder: ExportedFolder | None) -> FolderDesign | None:
    """Return the design of ``folder``; None if its files are all that it has."""
    if folder is None:
        return None
    try:
        record = parse_record(folder.record.export, folder.path)
    except AdvisorError:
        return None  # the next export reports it
    if not record.holds_design:
        return None
    recorded = FolderDesign(folder, record, convert_to_folder_design(record.design))
    if folder.design_data is None:
        return recorded
    try:
        current = read_design(folder.design_data, format_path(folder.design_file))
    except AdvisorError as error:
        return replace(recorded, error=error)
    return replace(recorded, current=current)


def read_folder_of(design_file: Path) -> FolderDesign | None:
    """Return the export whose design is in ``design_file``; None for any other file."""
    if design_file.name != DESIGN_FILE:
        return None
    try:
        return read_folder_design(read_exported_folder(design_file.parent, DiskAccess()))
    except AdvisorError:
        return None  # the next export reports it


def format_export_command(target: str, folder: Path) -> str:
    """Return the command that exports the design of ``folder`` to it."""
    place = _quote_folder(folder)
    return f"k8s-advisor export {printable(target)} {place} -o {place}"


def format_ask_command(folder: Path) -> str:
    """Return the command that edits the design of ``folder``."""
    return f"k8s-advisor ask {_quote_folder(folder)} --in-place"


def _quote_folder(folder: Path) -> str:
    return quote_shell_word(f"{format_path(folder)}/")


def _join_first(names: Sequence[str]) -> str:
    return printable(join_first(names, _MAX_NAMED), 600)
