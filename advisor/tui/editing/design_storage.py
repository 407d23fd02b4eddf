"""Saves the open design, and keeps its unsaved changes in a recovery file."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from advisor import presets
from advisor.actions.linked_folder import (
    LinkedFolder,
    find_linked_folder,
    is_known_as_created,
    mark_outdated,
    read_linked_folder,
    remember_creation,
)
from advisor.decisions.patches.suggested_buckets import build_rename_patch
from advisor.errors import AdvisorError, StorageError
from advisor.formats.input_files import DESIGN_FILE
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design
from advisor.model.documents.folder_design import is_same_cluster
from advisor.model.imported.unknown_inputs import qualify_name
from advisor.recommend.answers.estimates import mark_default_estimates
from advisor.session import apply_changes
from advisor.store.designs import SavedDesignFile
from advisor.store.files import compute_digest, is_path, slugify_design_name
from advisor.store.origins import find_design_folder, make_relative, save_original_file
from advisor.store.recovery import Autosave, RecoveredDesign
from advisor.tui import is_served_to_browser
from advisor.tui.rendering.header_line import SaveAlert

if TYPE_CHECKING:
    from collections.abc import Callable

    from advisor.actions.editing.design_source import DesignSource
    from advisor.actions.loading.folder_design import FolderDesign
    from advisor.tui import WizardContext
    from advisor.tui.editing.design_edits import DesignEdits


class _WrittenDesign(NamedTuple):
    """A design that went into a folder, and the design file that this gave."""

    folder: Path
    design: Design
    data: bytes


class DesignStorage:
    """Where an open design is kept: its own file, an exported folder and the recovery file."""

    def __init__(
        self,
        work: DesignEdits,
        opening: WizardContext,
        digest: str | None,
        recovered: RecoveredDesign | None,
        get_source: Callable[[], DesignSource | None],
    ) -> None:
        """``digest`` is that of the design's file, and ``recovered`` the work that is resumed."""
        self._work, self._digest, self._recovered = work, digest, recovered
        self._get_source = get_source
        self._store, self._recoveries = opening.store, opening.recoveries
        self._catalog, self._read_only = opening.catalog, opening.read_only
        self._autosave: Autosave = opening.recoveries.begin()
        self._given_up = self._is_written = False
        self._next_steps: tuple[Design | None, tuple[str, ...]] = None, ()
        self._written_folder = ("", "")
        """The target and the folder of the last export."""
        self._written_design: _WrittenDesign | None = None
        self.uncreated_folder: Path | None = None
        """The folder whose cluster was not created, if the user has said so since its export."""
        self.may_overwrite = False
        """Whether the user has chosen the design's file in this session, or agreed to change it."""
        self._own_export: FolderDesign | None = None
        self._created_folder: Path | None = None
        self._read_own_export()

    def _read_own_export(self) -> None:
        """Read the last export of the folder that holds the design, which is what runs."""
        file, self._own_export = self.design_file, None
        if file and file.name == DESIGN_FILE:
            from advisor.actions.loading.folder_design import read_folder_of  # slow to import

            self._own_export = read_folder_of(file)
        self._work.session.note_export(self._own_export.exported if self._own_export else None)

    @property
    def own_folder(self) -> LinkedFolder | None:
        """The exported folder that holds the design, with the design of its last export."""
        file, export = self.saved_file, self._own_export
        return LinkedFolder(file, export.exported) if file and export else None

    @property
    def has_left_folder_tool(self) -> bool:
        """Whether the design is now for another tool than the files beside it."""
        folder, tool = self.own_folder, self._work.design.provisioner.tool
        return folder is not None and folder.design.provisioner.tool is not tool

    @property
    def has_outdated_files(self) -> bool:
        """Whether the files of the design's folder were generated from an earlier version."""
        return bool(self._own_export and self._own_export.list_pending_fields(self._work.design))

    def is_known_as_created(self, folder: LinkedFolder) -> bool:
        """Return whether the user has said that the cluster of ``folder`` exists."""
        return folder.file.path == self._created_folder or is_known_as_created(folder, self._store)

    def note_creation(self, folder: LinkedFolder, *, is_created: bool) -> None:
        """Take the user's answer. A read-only session remembers a yes only until it ends."""
        remember_creation(folder, self._store, is_created=is_created)
        self._created_folder = folder.file.path if is_created else None
        self.uncreated_folder = None if is_created else folder.file.path.parent

    @property
    def design_file(self) -> Path | None:
        """The file that the design is saved in, if it has one."""
        return self._locate(self._work.origin) if self._work.origin else None

    @property
    def position_key(self) -> Path:
        """The path by which the place in the wizard is remembered, even before saving."""
        return self.design_file or self._store.folder / f"{self._work.design.name}.unsaved"

    @property
    def is_resumed(self) -> bool:
        """Whether the design was saved or recovered, so that it may have a remembered place."""
        return bool(self._work.origin) or self._recovered is not None

    def resumes(self, recovery: RecoveredDesign) -> bool:
        """Return whether the design is that unsaved work."""
        return self._recovered is not None and self._recovered.id == recovery.id

    def _locate(self, reference: str) -> Path:
        if is_path(reference):
            return Path(reference).expanduser()
        return self._store.folder / f"{reference}.yaml"

    @property
    def save_status(self) -> str:
        """The status for the header while ``is_saved`` is true."""
        if self._work.origin:
            return "saved"
        return "written" if self._is_written else self._work.made_from

    @property
    def alert(self) -> SaveAlert | None:
        """What the header warns of instead of ``save_status``, if anything."""
        if self._work.cluster and self._work.cluster.fault:
            return SaveAlert.UNREADABLE
        if self._work.cluster and self._work.cluster.conflicts:
            return SaveAlert.CONFLICT
        if self._work.is_saved:
            return SaveAlert.OUTDATED_FILES if self.has_outdated_files else None
        if self._work.cluster is None or self._work.origin:
            return SaveAlert.NOT_SAVED
        if self._work.cluster.has_preview:
            preview = self._work.cluster.preview
            if preview.unwritten and not (preview.written or preview.obstacle):
                return SaveAlert.UNWRITABLE
        return SaveAlert.PENDING

    def suggested_name(self) -> str:
        """Return the design's saved name, or suggest an unused one."""
        if self.has_left_folder_tool:
            return self.suggest_copy_name()
        if self._work.origin:
            return self._work.origin
        name = slugify_design_name(self._work.design.name)
        if name in presets.names():
            name = f"my-{name}"
        stem, number, taken = name, 2, self._store.names()
        while name in taken:
            name, number = f"{stem}-{number}", number + 1
        return name

    def suggest_copy_name(self) -> str:
        """Return a name for a copy that no design has, not even a deleted one."""
        from advisor.actions.saved_designs import SavedDesigns  # not for the first paint

        design, name = self._work.design, slugify_design_name(Path(self.label).stem)
        suffix = design.provisioner.tool.value if self.has_left_folder_tool else "copy"
        return SavedDesigns(self._store).suggest_name(name, suffix)

    @property
    def label(self) -> str:
        """The design's name in the wizard. A folder's design has that of its cluster."""
        origin = self._work.origin
        if origin and Path(origin).name != DESIGN_FILE:
            return origin
        return qualify_name(self._work.design, "(name unknown)")

    @property
    def can_save_under_own_name(self) -> bool:
        """Whether the user has named a new cluster, and a design can be saved under that name."""
        is_free = self.suggested_name() == self._work.design.name
        return self._work.is_new and self._work.is_named and is_free and not self._read_only

    @property
    def is_named_after_file(self) -> bool:
        """Whether Save As renames the cluster. An imported cluster exists and keeps its name."""
        return self._work.design.origin.tool is None and self._work.loaded is None

    def save(self, reference: str, *, overwrite: bool = False) -> SavedDesignFile:
        """Save under ``reference``; raises ``NameTaken``, ``StorageError`` and the like."""
        folder = Path(reference).parent if is_path(reference) else self._store.folder
        expected = self._digest if reference == self._work.origin else None
        design = self._rename_for(reference)
        located = self._locate_source_from(self._store_source_copy(design, folder), reference)
        if (
            self.own_folder
            and self._locate(reference).resolve() == self.own_folder.file.path.resolve()
        ):
            located = self._prepare_for_own_folder(located)
        content = self._keep_comments(located)
        saved = self._store.save(reference, content, expected=expected, overwrite=overwrite)
        self._work.session.replace(design, "Rename the cluster")
        if saved.name != self._work.origin:
            self._link_to_written_folder(saved)
            self._work.origin = saved.name
            self._read_own_export()
        self.may_overwrite = True
        self.mark_saved(saved)
        self.delete_recovery_file()
        self._work.changed.publish(self._work)
        return saved

    def _prepare_for_own_folder(self, design: Design) -> Design:
        """A folder keeps its tool."""
        if self.has_left_folder_tool:
            raise StorageError(
                "The files in this folder are for another tool.",
                hint="Save the design under a new name, or export it to its own folder.",
            )
        return self._restore_existence(design)

    def _restore_existence(self, design: Design) -> Design:
        """A folder's design counts as created whenever it is stored, so that no "not yet" lasts."""
        is_created = self._own_export is not None and self._own_export.current.origin.exists
        return update_origin(design, exists=True) if is_created else design

    def _link_to_written_folder(self, saved: SavedDesignFile) -> None:
        """Let a later session find the folder that was written before the design had a file."""
        written = self._written_design
        if written and is_same_cluster(written.design, self._work.design):
            from advisor.actions.export.design_file import DesignPlace  # not for the first paint

            DesignPlace(saved.path, self._store).remember(written.folder, written.data)

    def _keep_comments(self, design: Design) -> Design | str:
        from advisor.model.documents.comments import write_keeping_comments  # only saving needs it

        with suppress(AdvisorError):  # its file may be gone or damaged by now
            if self.design_file is not None and self.design_file.is_file():
                return write_keeping_comments(design, self._store.text(self._work.origin))
        return design

    def _rename_for(self, reference: str) -> Design:
        """Return the design to save as ``reference``, so that no two share a cluster name."""
        design = self._work.design
        if self._work.made_from == "preset":
            design = mark_default_estimates(
                self._work.drop_inherited_description(design), self._catalog
            )
        if reference == self._work.origin or not self.is_named_after_file:
            return design
        if is_path(reference) and not (self._work.origin or design.name in presets.names()):
            return design  # the first file of a design that already has a unique name
        from advisor.actions.designs import release_renamed_copy  # not for the first paint

        name = slugify_design_name(Path(reference).stem) if is_path(reference) else reference
        return release_renamed_copy(design, apply_changes(design, build_rename_patch(design, name)))

    def _locate_source_from(self, design: Design, reference: str) -> Design:
        """Return ``design`` with the location of its files as seen from ``reference``."""
        source = self._get_source()
        if source is None or (location := source.location) is None:
            return design
        if is_path(reference):
            location = make_relative(location, find_design_folder(design, self._locate(reference)))
        origin = design.origin.model_copy(update={"location": location})
        return design.model_copy(update={"origin": origin})

    def _store_source_copy(self, design: Design, folder: Path) -> Design:
        """Store the source file's text for later exports. Return the design that belongs to it."""
        loaded = self._work.loaded
        text = loaded.text if loaded else ""
        if self._work.cluster:
            design, text = self._work.cluster.prepare_for_storage(design)
        if loaded is not None and text and not self._read_only:
            data = text.encode("utf-8", errors="surrogateescape")
            save_original_file(data, loaded.name, folder, self._store.folder)
        return design

    @property
    def export_folder(self) -> str:
        """The folder that holds the design or got its last export, if that has the same target."""
        file, (target, folder) = self.design_file, self._written_folder
        if file and file.name == DESIGN_FILE:
            own_target = self._own_export.record.target if self._own_export else None
            if own_target in (None, self._work.export_target):
                return str(file.parent)
        return folder if target == self._work.export_target else ""

    def note_next_steps(self, steps: Sequence[str]) -> None:
        """Record what follows the folder that was just written."""
        self._next_steps = self._work.design, tuple(steps)

    def describe_written_folder(self) -> tuple[str, ...]:
        """Return the folder and its next steps; nothing if none was written for the target."""
        (target, folder), (design, steps) = self._written_folder, self._next_steps
        if target != self._work.export_target:
            return ()
        if design != self._work.design:
            return (f"The export in {folder} lacks the edits that you made after writing it.",)
        return f"Wrote {folder}/.", *steps

    def note_folder_export(self, folder: Path, design_data: bytes | None) -> None:
        """Record that ``folder`` was written, with ``design_data`` as its design file."""
        self._written_folder = self._work.export_target, str(folder)
        if design_data is None:
            return
        self._written_design = _WrittenDesign(folder, self._work.design, design_data)
        self.uncreated_folder = None
        file = folder / DESIGN_FILE
        if self.design_file and self.design_file.resolve() == file.resolve():
            self._digest = compute_digest(design_data)
            self._read_own_export()
        elif self.own_folder:  # the earlier folder stays as it is
            name = str(file) if file.parent != Path() else f"./{file}"
            self._work.session.continue_with(self._work.design)  # no undo leads back to that one
            self._work.opened = self._work.design
            self.move_to(SavedDesignFile(name, file, compute_digest(design_data)))
        elif self._work.origin or self._get_source():
            if self.saved_file and not self._work.is_saved:
                mark_outdated(self.saved_file, self._store)
            return  # its own file does not have the changes
        self._is_written = True
        self._work.session.mark_saved()
        self.delete_recovery_file()
        self._work.changed.publish(self._work)

    @property
    def is_exported(self) -> bool:
        """Whether the design is as it was last written to a folder."""
        return self._written_design is not None and self._written_design.design == self._work.design

    def find_folder(self) -> LinkedFolder | None:
        """Return the folder that the design was exported to, in this session or an earlier one."""
        if is_served_to_browser():  # its user has no access to the server's folders
            return None
        if self._written_design:
            return read_linked_folder(self._written_design.folder, self._work.design, self._store)
        if saved := self.saved_file:
            return find_linked_folder(saved, self._work.design, self._store)
        return None

    def move_to(self, file: SavedDesignFile) -> None:
        """Keep the design in ``file`` from now on. Its earlier file stays as it is."""
        self._work.origin, self._digest = file.name, file.digest
        self._given_up = self.may_overwrite = False
        self.delete_recovery_file()
        self._read_own_export()

    @property
    def saved_file(self) -> SavedDesignFile | None:
        """The design's file as it was last read or written, if it has one."""
        path = self.design_file
        return SavedDesignFile(self._work.origin, path, self._digest or "") if path else None

    def mark_saved(self, file: SavedDesignFile) -> None:
        """Record that ``file`` now holds the design."""
        self._digest = file.digest
        self._work.session.mark_saved()

    def mark_written(self) -> None:
        """Record that the cluster's own files have taken the edits."""
        self._is_written = True

    def renew_recovery_file(self) -> None:
        """Replace the recovered work, which is older than the files, with the current design."""
        with suppress(StorageError):  # the next autosave reports it
            self.write_recovery_file()
            self._discard_recovered()

    def write_recovery_file(self) -> None:
        """Write unsaved work to the recovery file. Raises ``StorageError``."""
        if self._work.is_saved or self._given_up:
            self._autosave.discard()
        else:
            design = self._store_source_copy(self._work.design, self._store.folder)
            design = self._restore_existence(self._locate_source_from(design, self._work.origin))
            self._autosave.write(design, origin=self._work.origin, digest=self._digest or "")

    def delete_recovery_file(self) -> None:
        """Delete the recovery file after the work was saved or discarded."""
        self._autosave.discard()
        self._discard_recovered()

    def _discard_recovered(self) -> None:
        if self._recovered is not None:
            with suppress(StorageError):  # at worst, recovery is offered again
                self._recoveries.discard(self._recovered)
            self._recovered = None

    def discard_changes(self) -> None:
        """Discard the unsaved changes and stop writing the recovery file."""
        self._given_up = True
        self.delete_recovery_file()

    def close_keeping_recovery(self) -> None:
        """Write any unsaved work to the recovery file and close it."""
        with suppress(StorageError):
            self.write_recovery_file()
        self._autosave.close()
