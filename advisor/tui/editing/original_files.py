"""Reads the files that the open design was imported from, and writes its edits back to them."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.store.designs import SavedDesignFile
from advisor.store.files import is_path
from advisor.store.origins import (
    OriginalFileText,
    find_design_folder,
    load_original_file,
)
from advisor.tui import is_served_to_browser

if TYPE_CHECKING:
    from advisor.actions.editing.cluster_files import ClusterFiles
    from advisor.actions.editing.design_source import DesignSource
    from advisor.actions.editing.write_back import WriteBack
    from advisor.actions.export.request import ExportRequest
    from advisor.evaluate import Evaluation
    from advisor.formats.import_result import ImportResult
    from advisor.tui import WizardContext
    from advisor.tui.editing.design_edits import DesignEdits
    from advisor.tui.editing.design_storage import DesignStorage


class OriginalFiles:
    """The files of another tool behind an open design. A new design has none."""

    def __init__(self, work: DesignEdits, opening: WizardContext, storage: DesignStorage) -> None:
        loaded = work.loaded
        self.imported: ImportResult | None = loaded.imported if loaded else None
        """The reading of the files as they were opened; None for a saved design or a preset."""
        self.rollouts: list[tuple[str, ...]] = []
        """For each write to the cluster's files, the steps that apply it."""
        self._work, self._storage, self._store = work, storage, opening.store
        self._catalog, self._environment = opening.catalog, opening.environment
        self._complete_findings = loaded.complete_findings if loaded else None
        self._planned: tuple[Design, WriteBack] | None = None
        self._judged: tuple[Evaluation, Evaluation] | None = None

    @property
    def source(self) -> DesignSource | None:
        """What is known about the files that the design was imported from; None if it has none."""
        return self._work.cluster.reading.source if self._work.cluster else self._source

    @cached_property
    def _source(self) -> DesignSource | None:
        origin = self._work.design.origin
        if not (origin.tool or origin.location or (origin.assumed and self._work.loaded is None)):
            return None
        from advisor.actions.editing.design_source import (  # not needed for a preset
            find_design_source,
        )

        text = self.imported_text().text
        return find_design_source(self._work.design, text, self._storage.design_file, self._store)

    @property
    def files(self) -> ClusterFiles | None:
        """The files of ``source`` as they were last read, for previews; None if unavailable."""
        return self._work.cluster.reading.files if self._work.cluster else self._files

    @cached_property
    def _files(self) -> ClusterFiles | None:
        if (source := self.source) is None:
            return None
        from advisor.actions.editing.cluster_files import ClusterFiles
        from advisor.actions.editing.design_source import shorten_path

        loaded, evaluate = self._work.loaded, self._work.session.evaluate
        with suppress(AdvisorError):
            if source.text is not None:
                name = loaded.name if loaded else Path(self._work.design.origin.file).name
                name = shorten_path(source.location.path) if source.location else name
                return ClusterFiles.from_text(name, source.text, None, self._catalog, evaluate)
            if source.is_located and not is_served_to_browser():
                return self.read_files(source)
        return None

    def imported_text(self) -> OriginalFileText:
        """Return the original source text, which an export can patch."""
        if self._work.cluster:
            return OriginalFileText(self._work.cluster.reading.source.text)
        if self._work.loaded is not None and self._work.loaded.text:
            return OriginalFileText(self._work.loaded.text)
        folder = (
            find_design_folder(self._work.design, Path(self._work.origin))
            if is_path(self._work.origin)
            else None
        )
        return load_original_file(self._work.design, folder, self._store.folder)

    def read_files(self, source: DesignSource) -> ClusterFiles:
        """Read the files of ``source`` from disk. Raises ``AdvisorError``."""
        evaluate = self._work.session.evaluate
        return source.read_files(self._work.design, self._catalog, evaluate, self._environment)

    def add_file_findings(self, evaluation: Evaluation) -> Evaluation:
        """Return ``evaluation`` with the findings about the imported file, as it is edited."""
        if self.imported is None:
            return evaluation
        if self._judged is None or self._judged[0] is not evaluation:
            from advisor.formats.import_result import with_file_findings

            checked = with_file_findings(evaluation, self._read_edited_file() or self.imported)
            complete_findings = self._complete_findings or (lambda found: found)
            self._judged = evaluation, complete_findings(checked)
        return self._judged[1]

    def _read_edited_file(self) -> ImportResult | None:
        """A file that came from a pipe can still be edited in memory."""
        if self._work.loaded is None or self.imported is None or not self._work.loaded.text:
            return None
        from advisor.actions.editing.rewrite import open_original_file

        try:
            file = open_original_file(self._work.loaded.text, self.imported.source, self._catalog)
            return file.read_edited(self._work.session.evaluation.design, self._work.loaded.name)
        except AdvisorError:
            return None

    def build_export_request(self) -> ExportRequest:
        """Return what decides how an export of the design reaches a path."""
        from advisor.actions.export.request import ExportRequest

        services = self._catalog, self._work.session.evaluate, self._environment, self._store
        saved = self._storage.saved_file
        return ExportRequest(
            self._work.design,
            self.source,
            self._storage.design_file,
            *services,
            opened=self._work.opened,
            digest=saved.digest if saved else None,
            uncreated_folder=self._storage.uncreated_folder,
        )

    def preview_write_back(self, design: Design) -> WriteBack | None:
        """Return the edits of ``files`` for ``design``; None without files. Raises on failure."""
        if self._work.cluster:
            return self._work.cluster.preview_write_back(design)
        if self.source is None or self.files is None:
            return None
        if self._planned is not None and self._planned[0] is design:
            return self._planned[1]
        from advisor.actions.editing.write_back import plan_write_back

        planned = plan_write_back(design, self.source, self.files)
        if design is self._work.design:
            self._planned = design, planned
        return planned

    def plan_write(self, source: DesignSource | None = None) -> WriteBack:
        """Return the edits of the files as they are on disk now. Raises ``AdvisorError``.

        ``source`` says where the files of a design are, if they have moved.
        """
        from advisor.actions.editing.write_back import plan_write_back

        if self._work.cluster:
            try:
                return self._work.cluster.plan_write()
            finally:
                self._work.changed.publish(self._work)
        source = source or self.source
        assert source is not None, "the design was imported"
        return plan_write_back(self._work.design, source, self.read_files(source))

    def save_write_back(self, write_back: WriteBack) -> list[SavedDesignFile]:
        """Write the result of ``plan_write``.

        Raises:
            FilesChangedError: The edits must be planned again.
            AdvisorError: The files cannot be written.
        """
        from advisor.actions.editing.rollout_script import list_steps_with_notes

        if self._work.cluster is None:
            saved = self._write_design_to_files(write_back)
        else:
            saved = self._work.cluster.write(write_back, self._store)
            self._storage.mark_written()
            if self._work.origin:
                self._work.session.mark_unsaved()  # its file has the base from before this write
                with suppress(AdvisorError):  # the title then says that it is not saved
                    self._storage.save(self._work.origin)
        steps = list_steps_with_notes(write_back.effects, self._store)
        self.rollouts += [steps] if steps else []
        self._storage.renew_recovery_file()
        self._work.changed.publish(self._work)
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
        is_whole = not (
            write_back.unwritten or differs_outside_files(self._work.opened, self._work.design)
        )
        updated = update_design(write_back)
        saved = save_write_back(write_back, updated, self._storage.saved_file, self._store)
        self._source, self._files, self._planned = updated.source, write_back.edit.after, None
        # An undo must bring back neither the earlier base, nor what the files have changed since.
        names = list_new_names(write_back.renames)
        last = rename_groups(self._work.design, names)
        self._work.session.rebase(
            lambda step: reverse_edits(rename_groups(step, names), last, updated.design)
        )
        if self._work.loaded is not None:
            self._work.loaded = replace(self._work.loaded, text=updated.source.text or "")
        if saved.design_file is not None:
            self._storage.mark_saved(saved.design_file)
        elif is_whole and self._work.loaded is not None and not self._work.origin:
            # The design lives in the cluster's files, so nothing is left to save.
            self._work.opened = self._work.design
            self._storage.mark_written()
            self._work.session.mark_saved()
        return saved.files
