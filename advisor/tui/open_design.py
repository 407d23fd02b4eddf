"""The design being edited in the wizard, with its save location and recovery file.

All edits go through ``OpenDesign``, which notifies views through its ``changed`` signal.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from textual.signal import Signal

from advisor import presets, recommend
from advisor.actions.company_defaults import (
    CompanyDefaults,
    DefaultsByEnvironment,
    apply_defaults,
    replace_defaults,
)
from advisor.actions.loading.cluster import LoadedCluster
from advisor.errors import AdvisorError, StorageError
from advisor.formats.input_files import DESIGN_FILE
from advisor.inputs import InputKind, LoadedDesign
from advisor.model.derived_fields import (
    has_derived_architecture,
    has_given_tool,
    list_given_fields,
    record_given_fields,
)
from advisor.model.design import Design, is_imported
from advisor.model.vocabulary import Tool
from advisor.recommend.estimates import mark_default_estimates
from advisor.session import Changes, DesignEvaluator, Session, apply_changes
from advisor.store.designs import SavedDesignFile
from advisor.store.files import compute_digest, is_path, read_destination, slugify_design_name
from advisor.store.origins import (
    OriginalFileText,
    find_design_folder,
    load_original_file,
    make_relative,
    save_original_file,
)
from advisor.store.recovery import Autosave, RecoveredDesign
from advisor.tui import is_served_to_browser

if TYPE_CHECKING:
    from textual.dom import DOMNode

    from advisor.actions.editing.cluster_files import ClusterFiles
    from advisor.actions.editing.design_source import DesignSource
    from advisor.actions.editing.write_back import WriteBack
    from advisor.actions.export.request import ExportRequest
    from advisor.actions.opened.cluster import OpenedCluster
    from advisor.actions.opened.reading import Reading
    from advisor.catalog import Catalog
    from advisor.decisions import Decision
    from advisor.evaluate import Evaluation
    from advisor.formats.import_result import ImportResult
    from advisor.formats.vpc.selection import VpcSelection
    from advisor.tui import WizardContext

_DEFAULTS_NOTE_SECONDS: Final = 15


class OpenDesign:
    """The editing, saving and recovery state of one design in the wizard."""

    _written_folder = ("", "")
    """The target and the folder of the last export."""

    def __init__(
        self,
        owner: DOMNode,
        opening: WizardContext,
        design: Design,
        *,
        origin: str = "",
        digest: str | None = None,
        recovered: RecoveredDesign | None = None,
        made_from: str = "",
        saved: bool = True,
        loaded: LoadedDesign | None = None,
        reading: Reading | None = None,
        defaults: DefaultsByEnvironment | None = None,
    ) -> None:
        """Open ``design``. Raises ``AdvisorError`` if it cannot be evaluated.

        ``origin`` is the name or path it is saved under, or empty if it was never saved. In that
        case, ``made_from`` says where it came from. ``loaded`` has the files that it was
        just imported from, and ``reading`` is set if they can be read again and edited. A new
        design has the ``defaults`` of its environment.
        """
        self.opened = design = _give_tool(design, opening.export_tool)
        """The design as it was opened."""
        self.changed: Signal[OpenDesign] = Signal(owner, "design changed")
        """Published after each edit, save and price refresh."""
        self.origin = origin
        self.made_from = made_from
        self.is_new = not origin and design.origin.tool is None and made_from != "imported"
        """Whether the design started from a preset or a proposal and has no file yet."""
        self.is_name_confirmed = False
        """Whether an export has asked for the name of the cluster."""
        self._asked_tool = opening.export_tool
        is_convertible = opening.export_tool is not None and not is_imported(design)
        self.other_target = None if is_convertible else opening.export_target
        """A target that is not the design's tool: a plug-in, or any for an existing cluster."""
        self.session = Session(
            design,
            opening.evaluator,
            saved=saved and recovered is None,
            catalog=opening.catalog,
            stored=not self.is_new,
            rules=opening.rules,
            chooses_tool_last=not is_imported(design),
            keeps_answers=True,
            is_preset=made_from == "preset",
        )
        self._inherits_description = self.is_new and recovered is None
        self._owner, self._defaults = owner, defaults
        self._digest = digest
        self._store = opening.store
        self._recoveries = opening.recoveries
        self._recovered = recovered
        self._given_up = self._is_written = False
        self._catalog = opening.catalog
        self._read_only, self._environment = opening.read_only, opening.environment
        self._loaded = loaded if loaded and loaded.imported else None
        self._imported = loaded.imported if loaded else None
        self._complete_findings = loaded.complete_findings if loaded else None
        self._planned: tuple[Design, WriteBack] | None = None
        self._judged: tuple[Evaluation, Evaluation] | None = None
        self._autosave: Autosave = opening.recoveries.begin()
        self.rollouts: list[tuple[str, ...]] = []
        """For each write to the cluster's files, the steps that apply it."""
        self.cluster: OpenedCluster | None = None
        """Set if the cluster's own files are open, as opposed to a design."""
        if reading is None:
            _ = self.session.evaluation
        else:
            from advisor.actions.opened import cluster

            self.cluster = cluster.OpenedCluster(reading, self.session)

    @classmethod
    def from_source(
        cls, owner: DOMNode, opening: WizardContext, source: LoadedDesign
    ) -> OpenDesign:
        """Open a saved design, file or preset. Raises ``AdvisorError``."""
        saved, design, reading = source.saved, source.design, None
        if source.imported is not None:
            from advisor.actions.opened.reading import Reading, record_origin

            if isinstance(source, LoadedCluster) and source.location:
                reading = Reading(source.cluster)
                design = reading.preview(reading.design).design
            else:
                design = record_origin(source)
        defaults = None
        if source.kind is InputKind.PRESET and opening.load_defaults:
            defaults = opening.load_defaults()
            if (own := defaults[design.goals.environment]).values:
                recommender = recommend.Recommender(opening.evaluator, opening.catalog)
                design = apply_defaults(design, own, recommender)
        return cls(
            owner,
            opening,
            design,
            origin=saved.name if saved else "",
            digest=saved.digest if saved and saved.digest else None,
            made_from="preset" if source.kind is InputKind.PRESET else "imported",
            loaded=source,
            reading=reading,
            defaults=defaults,
        )

    @classmethod
    def from_recovery(
        cls, owner: DOMNode, opening: WizardContext, recovery: RecoveredDesign
    ) -> OpenDesign:
        """Resume unsaved work from an earlier session. Raises ``AdvisorError``."""
        from advisor.model.baseline import read_baseline

        design = recovery.design()
        location, base = design.origin.location, read_baseline(design)
        if location and base and opening.load_located and not recovery.origin:
            from advisor.actions.opened.reading import Reading

            # Otherwise it opens as a design, whose edits are merged when they are written.
            with suppress(AdvisorError):
                reading = Reading(opening.load_located(location))
                work = cls(
                    owner,
                    opening,
                    design,
                    recovered=recovery,
                    made_from="imported",
                    loaded=reading.loaded,
                    reading=reading,
                )
                assert work.cluster is not None, "it has a reading"
                work.cluster.resume(
                    base, load_original_file(design, None, opening.store.folder).text or ""
                )
                return work
        return cls(
            owner,
            opening,
            design,
            origin=recovery.origin,
            digest=recovery.digest or None,
            recovered=recovery,
        )

    # --- edits ----------------------------------------------------------------------------------

    def apply(self, changes: Changes, label: str) -> bool:
        """Apply ``changes`` and return whether the design changed. Raises ``DesignError``."""
        return self.replace(apply_changes(self.design, changes), label)

    def answer(self, decision: Decision, value: Any, pool: str | None = None) -> bool:
        """Answer a question and return whether the design changed. Raises ``DesignError``."""
        before = self.defaults
        changed = self.session.answer(decision, value, pool)
        if before and (after := self.defaults) and after != before:
            self.session.amend(
                replace_defaults(self.design, before, after, self.session.recommender)
            )
            self.announce_defaults()
        return self._finish_edit(changed=changed)

    @property
    def defaults(self) -> CompanyDefaults | None:
        """The defaults for the environment of a design that is new and has no file yet."""
        if self._defaults is None or self.origin:
            return None
        return self._defaults[self.design.goals.environment]

    def announce_defaults(self) -> None:
        """Show which answers come from which file, since a file can grant admin access."""
        for note in self.defaults.list_notes(self.design) if self.defaults else ():
            self._owner.app.notify(note, timeout=_DEFAULTS_NOTE_SECONDS, markup=False)

    @property
    def export_target(self) -> str:
        """The one target that the Export view and ``--export`` write for."""
        from advisor.formats.writing import targets  # not for the first paint

        own = self.design.provisioner.tool.value
        return self.other_target or (own if own in targets() else Tool.CLOUDFORMATION.value)

    def leaves_given_tool(self, after: Design) -> bool:
        """Return whether ``after`` has another tool than the one that the user asked for."""
        tool = self.design.provisioner.tool
        is_given = tool is self._asked_tool or has_given_tool(self.design)
        return is_given and after.provisioner.tool is not tool

    def hand_back(self, decision: Decision, pool: str | None = None) -> bool:
        """Let an answer follow the recommendation again. Raises ``AdvisorError``."""
        return self._finish_edit(changed=self.session.hand_back(decision, pool))

    def move_into_vpc(self, selection: VpcSelection) -> bool:
        """Use an existing VPC and return whether the design changed. Raises ``AdvisorError``."""
        return self._finish_edit(changed=self.session.move_into_vpc(selection.build_answers()))

    def set_environment(self, environment: str) -> None:
        """Set what an opened cluster is used for. One key says it again, so it needs no saving."""
        was_saved = self.is_saved
        self.apply({"goals.environment": environment}, "Environment")
        if was_saved:
            self.opened = self.design
            self.session.mark_saved()

    def accept_resize(self) -> bool:
        """Resize the nodes for a changed workload, and return whether the design changed."""
        return self._finish_edit(changed=self.session.accept_resize())

    def _finish_edit(self, *, changed: bool) -> bool:
        if changed:
            self.session.amend(self._drop_inherited_description(self.design))
            self.changed.publish(self)
        return changed

    def replace(self, design: Design, label: str) -> bool:
        """Replace the whole design as a single undoable edit, and return whether it changed."""
        if design == self.design:
            return False
        self.session.replace(self._drop_inherited_description(design), label)
        self.changed.publish(self)
        return True

    def _drop_inherited_description(self, design: Design) -> Design:
        """Clear the title, story and sources of a preset or proposal, which edits make untrue."""
        if not self._inherits_description:
            return design
        inherited = {
            field: empty
            for field, empty in (("title", ""), ("story", ""), ("sources", ()))
            if getattr(design, field) == getattr(self.opened, field)
        }
        return design.model_copy(update=inherited)

    def undo(self) -> str:
        """Revert the last edit and return its label, or an empty string if there is none."""
        return self._publish_history_change(self.session.undo())

    def redo(self) -> str:
        """Reapply the last undone edit and return its label, or an empty string."""
        return self._publish_history_change(self.session.redo())

    def _publish_history_change(self, label: str) -> str:
        if label:
            self.changed.publish(self)
        return label

    def set_evaluator(self, evaluator: DesignEvaluator, catalog: Catalog | None = None) -> None:
        """Replace the evaluation function and notify the views."""
        self.session.set_evaluator(evaluator, catalog)
        if self.cluster and catalog:
            self.cluster.set_catalog(catalog)
        self.changed.publish(self)

    # --- files ----------------------------------------------------------------------------------

    @property
    def design(self) -> Design:
        """The current design."""
        return self.session.design

    @property
    def evaluation(self) -> Evaluation:
        """The evaluation of the design, or of an opened cluster as it would be written."""
        if self.cluster:
            return self.cluster.evaluation
        found = self.session.evaluation
        if self._imported is None:
            return found
        if self._judged is None or self._judged[0] is not found:
            from advisor.formats.import_result import with_file_findings

            checked = with_file_findings(found, self._read_edited_file() or self._imported)
            complete_findings = self._complete_findings or (lambda evaluation: evaluation)
            self._judged = found, complete_findings(checked)
        return self._judged[1]

    @property
    def quick_evaluation(self) -> Evaluation:
        """``evaluation``, or a stand-in until ``is_evaluated``, for what a key press draws."""
        return self.cluster.quick_evaluation if self.cluster else self.evaluation

    @property
    def is_evaluated(self) -> bool:
        """Whether ``evaluation`` needs no edit of the files."""
        return self.cluster is None or self.cluster.has_preview

    def translate_changes(self, changes: Changes) -> Changes:
        """Return changes to the design of ``evaluation`` as changes to ``design``."""
        return self.cluster.translate_changes(changes) if self.cluster else changes

    def refresh_files(self) -> bool:
        """Read the files of an opened cluster again, and return whether they have changed."""
        has_changed = self.cluster is not None and self.cluster.refresh()
        self.changed.publish(self)
        return has_changed

    @property
    def imported(self) -> ImportResult | None:
        """The reading of the files as they were opened; None for a saved design or a preset."""
        return self._imported

    def _read_edited_file(self) -> ImportResult | None:
        """A file that came from a pipe can still be edited in memory."""
        if self._loaded is None or self._imported is None or not self._loaded.text:
            return None
        from advisor.actions.editing.rewrite import open_original_file

        try:
            file = open_original_file(self._loaded.text, self._imported.source, self._catalog)
            return file.read_edited(self.session.evaluation.design, self._loaded.name)
        except AdvisorError:
            return None

    @property
    def source(self) -> DesignSource | None:
        """What is known about the files that the design was imported from; None if it has none."""
        return self.cluster.reading.source if self.cluster else self._source

    @cached_property
    def _source(self) -> DesignSource | None:
        origin = self.design.origin
        if not (origin.tool or origin.location or (origin.assumed and self._loaded is None)):
            return None
        from advisor.actions.editing.design_source import (  # not needed for a preset
            find_design_source,
        )

        text = self.imported_text().text
        return find_design_source(self.design, text, self._design_file, self._store)

    @property
    def files(self) -> ClusterFiles | None:
        """The files of ``source`` as they were last read, for previews; None if unavailable."""
        return self.cluster.reading.files if self.cluster else self._files

    @cached_property
    def _files(self) -> ClusterFiles | None:
        if (source := self.source) is None:
            return None
        from advisor.actions.editing.cluster_files import ClusterFiles
        from advisor.actions.editing.design_source import shorten_path

        loaded, evaluate = self._loaded, self.session.evaluate
        with suppress(AdvisorError):
            if source.text is not None:
                name = loaded.name if loaded else Path(self.design.origin.file).name
                name = shorten_path(source.location.path) if source.location else name
                return ClusterFiles.from_text(name, source.text, None, self._catalog, evaluate)
            if source.is_located and not is_served_to_browser():
                return self.read_files(source)
        return None

    def read_files(self, source: DesignSource) -> ClusterFiles:
        """Read the files of ``source`` from disk. Raises ``AdvisorError``."""
        evaluate = self.session.evaluate
        return source.read_files(self.design, self._catalog, evaluate, self._environment)

    def build_export_request(self) -> ExportRequest:
        """Return what decides how an export of the design reaches a path."""
        from advisor.actions.export.request import ExportRequest

        services = self._catalog, self.session.evaluate, self._environment, self._store
        return ExportRequest(self.design, self.source, self._design_file, *services)

    def preview_write_back(self, design: Design) -> WriteBack | None:
        """Return the edits of ``files`` for ``design``; None without files. Raises on failure."""
        if self.cluster:
            return self.cluster.preview_write_back(design)
        if self.source is None or self.files is None:
            return None
        if self._planned is not None and self._planned[0] is design:
            return self._planned[1]
        from advisor.actions.editing.write_back import plan_write_back

        planned = plan_write_back(design, self.source, self.files)
        if design is self.design:
            self._planned = design, planned
        return planned

    def plan_write(self, source: DesignSource | None = None) -> WriteBack:
        """Return the edits of the files as they are on disk now. Raises ``AdvisorError``.

        ``source`` says where the files of a design are, if they have moved.
        """
        from advisor.actions.editing.write_back import plan_write_back

        if self.cluster:
            try:
                return self.cluster.plan_write()
            finally:
                self.changed.publish(self)
        source = source or self.source
        assert source is not None, "the design was imported"
        return plan_write_back(self.design, source, self.read_files(source))

    def save_write_back(self, write_back: WriteBack) -> list[SavedDesignFile]:
        """Write the result of ``plan_write``.

        Raises:
            FilesChangedError: The edits must be planned again.
            AdvisorError: The files cannot be written.
        """
        from advisor.actions.editing.rollout_script import list_steps_with_notes

        if self.cluster is None:
            saved = self._write_design_to_files(write_back)
        else:
            saved, self._is_written = self.cluster.write(write_back, self._store), True
            if self.origin:
                self.session.mark_unsaved()  # its file has the base from before this write
                with suppress(AdvisorError):  # the title then says that it is not saved
                    self.save(self.origin)
        steps = list_steps_with_notes(write_back.effects, self._store)
        self.rollouts += [steps] if steps else []
        with suppress(StorageError):  # the next autosave reports it
            self.write_recovery_file()
            self._discard_recovered()
        self.changed.publish(self)
        return saved

    def _write_design_to_files(self, write_back: WriteBack) -> list[SavedDesignFile]:
        from advisor.actions.editing.saving import save_write_back
        from advisor.actions.editing.updated_design import update_design
        from advisor.actions.opened.cluster import FilesChangedError
        from advisor.actions.opened.pending_edits import (
            list_new_names,
            rename_groups,
            reverse_edits,
        )
        from advisor.formats.editing.concurrent_edits import differs_outside_files

        if self.read_files(write_back.source).texts != write_back.edit.before.texts:
            raise FilesChangedError(write_back.edit.before.input.name)
        is_whole = not (write_back.unwritten or differs_outside_files(self.opened, self.design))
        updated, path = update_design(write_back), self._design_file
        own = SavedDesignFile(self.origin, path, self._digest or "") if path else None
        saved = save_write_back(write_back, updated, own, self._store)
        self._source, self._files, self._planned = updated.source, write_back.edit.after, None
        # An undo must bring back neither the earlier base, nor what the files have changed since.
        names = list_new_names(write_back.renames)
        last = rename_groups(self.design, names)
        self.session.rebase(
            lambda step: reverse_edits(rename_groups(step, names), last, updated.design)
        )
        if self._loaded is not None:
            self._loaded = replace(self._loaded, text=updated.source.text or "")
        if saved.design_file is not None:
            self._digest = saved.design_file.digest
            self.session.mark_saved()
        elif is_whole and self._loaded is not None and not self.origin:  # it lives in its files
            self._is_written, self.opened = True, self.design
            self.session.mark_saved()
        return saved.files

    @property
    def _design_file(self) -> Path | None:
        return self._locate(self.origin) if self.origin else None

    @property
    def export_folder(self) -> str:
        """The folder that holds the design, or that it was last exported to; else empty."""
        file = self._design_file
        if file and file.name == DESIGN_FILE:
            return str(file.parent)
        target, folder = self._written_folder
        return folder if target == self.export_target else ""

    def note_folder_export(self, folder: Path, design_data: bytes | None) -> None:
        """Record that ``folder`` was written, with ``design_data`` as its design file."""
        self._written_folder = self.export_target, str(folder)
        if design_data is None:
            return
        if self._design_file and self._design_file.resolve() == (folder / DESIGN_FILE).resolve():
            self._digest = compute_digest(design_data)
        elif self.origin or self.source:
            return  # its own file does not have the changes
        self._is_written = True
        self.session.mark_saved()
        self.delete_recovery_file()
        self.changed.publish(self)

    def has_changed_on_disk(self) -> bool:
        """Return whether someone has changed the design's file since it was opened or saved."""
        file = self._design_file
        data = read_destination(file) if file else b""
        return bool(data) and compute_digest(data) != self._digest

    @property
    def position_key(self) -> Path:
        """The path by which the place in the wizard is remembered, even before saving."""
        return self._design_file or self._store.folder / f"{self.design.name}.unsaved"

    @property
    def is_resumed(self) -> bool:
        """Whether the design was saved or recovered, so that it may have a remembered place."""
        return bool(self.origin) or self._recovered is not None

    def _locate(self, reference: str) -> Path:
        if is_path(reference):
            return Path(reference).expanduser()
        return self._store.folder / f"{reference}.yaml"

    def _locate_source_from(self, design: Design, reference: str) -> Design:
        """Return ``design`` with the location of its files as seen from ``reference``."""
        if self.source is None or (location := self.source.location) is None:
            return design
        if is_path(reference):
            location = make_relative(location, find_design_folder(design, self._locate(reference)))
        return _update_origin(design, {"location": location})

    @property
    def save_status(self) -> str:
        """The status for the title bar while ``is_saved`` is true."""
        return "saved" if self.origin else "written" if self._is_written else self.made_from

    @property
    def alert(self) -> str:
        """What the title bar warns of instead of ``save_status``, if anything."""
        if self.cluster and self.cluster.fault:
            return "files changed, not read"
        if self.cluster and self.cluster.conflicts:
            return "conflict with the files"
        if self.is_saved:
            return ""
        if self.cluster is None or self.origin:
            return "not saved"
        if self.cluster.has_preview:
            preview = self.cluster.preview
            if preview.unwritten and not (preview.written or preview.obstacle):
                return "changes that the files cannot hold"
        return "pending changes"

    @property
    def is_saved(self) -> bool:
        """Whether the design has no unsaved changes."""
        return self.session.is_saved

    @property
    def needs_name(self) -> bool:
        """Whether the cluster has a default name that is neither confirmed nor exported."""
        from advisor.recommend.given import cluster_exists
        from advisor.tui.placeholders import has_default_name  # not for the first paint

        if self.is_name_confirmed or self.export_folder or cluster_exists(self.design):
            return False
        return has_default_name(self.design)

    @property
    def can_save_under_own_name(self) -> bool:
        """Whether the user has named a new cluster, and a design can be saved under that name."""
        from advisor.tui.placeholders import has_default_name  # not for the first paint

        is_named = self.is_name_confirmed or not has_default_name(self.design)
        is_free = self.suggested_name() == self.design.name
        return self.is_new and is_named and is_free and not self._read_only

    def suggested_name(self) -> str:
        """Return the design's saved name, or suggest an unused one."""
        if self.origin:
            return self.origin
        name = slugify_design_name(self.design.name)
        if name in presets.names():
            name = f"my-{name}"
        stem, number, taken = name, 2, self._store.names()
        while name in taken:
            name, number = f"{stem}-{number}", number + 1
        return name

    def imported_text(self) -> OriginalFileText:
        """Return the original source text, which an export can patch."""
        if self.cluster:
            return OriginalFileText(self.cluster.reading.source.text)
        if self._loaded is not None and self._loaded.text:
            return OriginalFileText(self._loaded.text)
        folder = (
            find_design_folder(self.design, Path(self.origin)) if is_path(self.origin) else None
        )
        return load_original_file(self.design, folder, self._store.folder)

    def write_recovery_file(self) -> None:
        """Write unsaved work to the recovery file. Raises ``StorageError``."""
        if self.is_saved or self._given_up:
            self._autosave.discard()
        else:
            design = self._store_source_copy(self.design, self._store.folder)
            design = self._locate_source_from(design, self.origin)
            self._autosave.write(design, origin=self.origin, digest=self._digest or "")

    def save(self, reference: str, *, overwrite: bool = False) -> SavedDesignFile:
        """Save under ``reference``; raises ``NameTaken``, ``StorageError`` and the like."""
        folder = Path(reference).parent if is_path(reference) else self._store.folder
        expected = self._digest if reference == self.origin else None
        design = self._rename_for(reference)
        located = self._locate_source_from(self._store_source_copy(design, folder), reference)
        content = self._keep_comments(located)
        saved = self._store.save(reference, content, expected=expected, overwrite=overwrite)
        self.session.replace(design, "Rename the cluster")
        self.origin, self._digest = saved.name, saved.digest
        self.session.mark_saved()
        self.delete_recovery_file()
        self.changed.publish(self)
        return saved

    def _keep_comments(self, design: Design) -> Design | str:
        from advisor.model.comments import write_keeping_comments  # only saving needs it

        with suppress(AdvisorError):  # its file may be gone or damaged by now
            if self._design_file is not None and self._design_file.is_file():
                return write_keeping_comments(design, self._store.text(self.origin))
        return design

    @property
    def is_named_after_file(self) -> bool:
        """Whether Save As renames the cluster. An imported cluster exists and keeps its name."""
        return self.design.origin.tool is None and self._imported is None

    def _rename_for(self, reference: str) -> Design:
        """Return the design to save as ``reference``, so that no two share a cluster name."""
        design = self.design
        if self.made_from == "preset":
            design = mark_default_estimates(self._drop_inherited_description(design), self._catalog)
        if reference == self.origin or not self.is_named_after_file:
            return design
        if not is_path(reference):
            return apply_changes(design, {"name": reference})
        if self.origin or design.name in presets.names():
            return apply_changes(design, {"name": slugify_design_name(Path(reference).stem)})
        return design  # the first file of a design that already has a unique name

    def _store_source_copy(self, design: Design, folder: Path) -> Design:
        """Store the source file's text for later exports. Return the design that belongs to it."""
        text = self._loaded.text if self._loaded else ""
        if self.cluster:
            design, text = self.cluster.prepare_for_storage(design)
        if self._loaded is not None and text and not self._read_only:
            save_original_file(_encode_text(text), self._loaded.name, folder, self._store.folder)
        return design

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


def _update_origin(design: Design, values: dict[str, Any]) -> Design:
    return design.model_copy(update={"origin": design.origin.model_copy(update=values)})


def _encode_text(text: str) -> bytes:
    return text.encode("utf-8", errors="surrogateescape")


def _give_tool(design: Design, tool: Tool | None) -> Design:
    """Record the tool of ``--export`` as an answer, so that no budget replaces it."""
    if design.provisioner.tool is not tool or not has_derived_architecture(design):
        return design
    return record_given_fields(design, list_given_fields(design) | {"provisioner.tool"})
