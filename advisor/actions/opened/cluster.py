"""An opened cluster is its files plus pending edits.

The design of the session, and each design in its undo history, differs from the last reading of the
files only by the user's edits. Each new reading therefore moves all of them onto itself.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.actions.editing.file_edits import save_file_edits
from advisor.actions.editing.write_back import ConflictingEditsError, WriteBack, plan_write_back
from advisor.actions.opened import disk
from advisor.actions.opened.pending_edits import (
    carry_edits,
    is_environment,
    list_edited_paths,
    list_outside_changes,
    overlaps,
    rename_group_in_path,
    rename_groups,
    rename_groups_in_changes,
    reverse_edits,
)
from advisor.actions.opened.reading import Reading, WritePreview
from advisor.actions.opened.waivers import BaselineFile, locate_baseline
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.formats.editing.concurrent_edits import is_in_files
from advisor.formats.import_result import with_file_findings
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.shell import quote_shell_word
from advisor.model.text import printable
from advisor.rules import Finding
from advisor.session import Changes, Session, apply_changes
from advisor.store.designs import DesignStore, SavedDesignFile

_IDENTITY: Final = ("name", "placement.region", "provisioner.tool")
"""Files in which one of these changes may define another cluster, for which no edit was meant."""


class FilesChangedError(AdvisorError):
    """The files have changed since the edits were planned."""

    def __init__(self, name: str) -> None:
        super().__init__(f"{printable(name, 300)} has changed, so nothing was written.")


class _Dispute(NamedTuple):
    """The fields that were changed both in the files and in the session."""

    paths: tuple[str, ...]
    base: Design
    """The design of the files before that."""
    text: str


class OpenedCluster:
    """Keeps an editing session and the files of its cluster together."""

    def __init__(self, reading: Reading, session: Session) -> None:
        """``session`` edits the design of ``reading``."""
        self.reading, self._session = reading, session
        self.baseline = BaselineFile(locate_baseline(reading.cluster))
        self.fault: AdvisorError | None = None
        """Why ``reading`` is out of date."""
        self._dispute: _Dispute | None = None
        self._misfit: Design | None = None
        self._shown: tuple[Design, WritePreview | None, Evaluation] | None = None
        self._stamps = self._stamp_files()
        if disk.differs_from_disk(reading.cluster):  # it may have been loaded long ago, for a list
            self._stamps = ()

    # --- the files as they would be written ------------------------------------------------------

    @property
    def preview(self) -> WritePreview:
        """The files with the pending edits."""
        return self._find_preview() or self.reading.preview(self._session.design)

    @property
    def has_preview(self) -> bool:
        """Whether ``preview`` and ``evaluation`` are known, and so take no time."""
        return self._find_preview() is not None

    def _find_preview(self) -> WritePreview | None:
        design, shown = self._session.design, self._shown
        return (shown[1] if shown and shown[0] is design else None) or self.reading.find_preview(
            design
        )

    @property
    def evaluation(self) -> Evaluation:
        """What ``cost`` and ``check --baseline`` report for the files with the pending edits."""
        return self._evaluate(self.preview)

    @property
    def quick_evaluation(self) -> Evaluation:
        """``evaluation`` if it is known. Until then, the files are taken to hold every edit."""
        return self._evaluate(self._find_preview())

    def _evaluate(self, preview: WritePreview | None) -> Evaluation:
        design, cluster = self._session.design, self.reading.cluster
        if self._shown is None or self._shown[0] is not design or self._shown[1] is not preview:
            if preview is None:
                assert cluster.imported is not None, "the files belong to another tool"
                evaluation = with_file_findings(self._session.evaluation, cluster.imported)
            else:
                cluster, evaluation = preview.cluster, preview.evaluation
            self._shown = design, preview, self.baseline.mark_waived(cluster, evaluation)
        return self._shown[2]

    def translate_changes(self, changes: Changes) -> Changes:
        """Spell changes to ``evaluation`` for the session, which has renamed no node group."""
        old_names = {new: old for old, new in self.preview.new_names.items()}
        return rename_groups_in_changes(changes, old_names)

    def apply_new_names(self, evaluation: Evaluation) -> Evaluation:
        """Return an evaluation of the session with the node group names that the files get."""
        preview = self._find_preview()
        if preview is None or not preview.new_names:
            return evaluation
        return self._session.evaluate(rename_groups(evaluation.design, preview.new_names))

    def is_pending(self, changes: Changes) -> bool:
        """Return whether these changes to ``evaluation`` were made, but the files lack them."""
        design, own = self._session.design, self.translate_changes(changes)
        if any(overlaps(path, self.preview.unwritten) for path in own):
            with suppress(AdvisorError):
                return not list_edited_paths(design, apply_changes(design, own))
        return False

    def set_catalog(self, catalog: Catalog) -> None:
        """Use refreshed prices."""
        cluster = self.reading.cluster
        context = replace(cluster.context, catalog=catalog)
        self.reading, self._shown = Reading(replace(cluster, context=context)), None

    # --- outside edits ---------------------------------------------------------------------------

    @property
    def is_stale(self) -> bool:
        """Whether ``refresh`` may find something new. It reads no file."""
        has_other_edits = self._misfit is not None and self._misfit is not self._session.design
        return has_other_edits or self._stamp_files() != self._stamps

    def _stamp_files(self) -> disk.Stamps:
        return disk.stamp_files(self.reading.cluster, self.baseline.path)

    def refresh(self) -> bool:
        """Read the files again, and return whether they have changed.

        If they cannot be read, or the pending edits do not fit them, only ``fault`` changes.
        """
        self._stamps, self.fault, self._misfit = self._stamp_files(), None, None
        if self.baseline.read():
            self._shown = None
        old = self.reading
        try:
            if (cluster := disk.read_again(old.cluster)) is old.cluster:
                return False
            self._misfit = self._session.design
            self._move_edits(old.design, old.loaded.text, Reading(cluster))
        except AdvisorError as error:
            self.fault = error
            return False
        self._misfit = None
        return True

    def resume(self, base: Design, text: str) -> None:
        """Take over a session that was recovered: its edits are those since ``base``.

        ``base`` is the record in its origin, and ``text`` the file of that time.
        Raises ``AdvisorError`` if the edits do not fit the files.
        """
        now, own = self.reading.design, self._session.design.origin
        # The record has only values, so today's reading tells which of them were stand-ins.
        changed = list_edited_paths(base, now)
        items = [path for path in changed if not is_assumed(now.origin.assumed, path)]
        assumed = {p: value for p, value in now.origin.assumed.items() if not overlaps(p, items)}
        origin = own.model_copy(update={"assumed": assumed})
        self._move_edits(base.model_copy(update={"origin": origin}), text, self.reading)
        self._session.mark_saved(carry_edits(self._session.design, now, now, is_environment))

    def _move_edits(self, base: Design, text: str, reading: Reading) -> None:
        outside, disputed = list_outside_changes(base, reading.design), list[str]()
        is_other_cluster = any(path in outside for path in _IDENTITY)

        def move(design: Design) -> Design:
            edited = filter(is_in_files, list_edited_paths(base, design))
            disputed.extend(p for p in edited if is_other_cluster or overlaps(p, outside))
            return carry_edits(design, base, reading.design)

        earlier = self._dispute if self.conflicts else None
        self._session.rebase(move)
        self.reading, self._shown = reading, None
        if disputed:
            paths = (*self._dispute.paths, *disputed) if self._dispute else tuple(disputed)
            self._dispute = (
                earlier._replace(paths=paths) if earlier else _Dispute(paths, base, text)
            )

    @property
    def conflicts(self) -> tuple[str, ...]:
        """The pending edits of fields that have since been changed in the files too."""
        if self._dispute is None:
            return ()
        edited = list_edited_paths(self.reading.design, self._session.design)
        return tuple(path for path in edited if overlaps(path, self._dispute.paths))

    def describe_conflicts(self) -> str:
        """Name the fields of ``conflicts`` in a sentence; empty if there are none."""
        fields = printable(", ".join(self.conflicts), 400)
        return fields and f"Both you and {self.name} have changed {fields}."

    def resolve_conflicts(self, *, keep_own: bool) -> None:
        """Keep the pending values, or take those of the files. Raises ``AdvisorError``."""
        if not keep_own:
            base, conflicts = self.reading.design, self.conflicts
            design = carry_edits(self._session.design, base, base, lambda p: p not in conflicts)
            self._session.replace(design, "Take the values of the files")
        self._dispute = None

    def prepare_for_storage(self, design: Design) -> tuple[Design, str]:
        """Return ``design`` as it must be stored, and the text of the file that it is based on.

        With an open conflict, that is the earlier text, so that its next reader finds it too.
        """
        if self._dispute is not None and self.conflicts:
            with suppress(AdvisorError):  # a later edit needs the files as they are now
                _, base, text = self._dispute
                return carry_edits(design, self.reading.design, base), text
        return design, self.reading.loaded.text

    # --- writing ---------------------------------------------------------------------------------

    def plan_write(self) -> WriteBack:
        """Return the edits of the files as they are on disk now.

        Raises:
            ConflictingEditsError: There are ``conflicts``.
            AdvisorError: The files cannot be read or edited.
        """
        self.refresh()
        if self.fault is not None:
            raise AdvisorError(
                self.fault.message, hint=f"{self.fault.hint} Your changes stay pending.".lstrip()
            )
        if conflicts := self.describe_conflicts():
            raise ConflictingEditsError(conflicts)
        return self.preview_write_back(self._session.design)

    def preview_write_back(self, design: Design) -> WriteBack:
        """Return the edits for ``design`` of the files as last read. Raises ``AdvisorError``."""
        reading = self.reading
        preview = self.preview if design is self._session.design else reading.preview(design)
        if preview.obstacle is not None:
            raise preview.obstacle
        return preview.write_back or plan_write_back(design, reading.source, reading.files)

    def write(self, planned: WriteBack, store: DesignStore) -> list[SavedDesignFile]:
        """Write the result of ``plan_write``, and read the files again.

        Raises:
            FilesChangedError: The edits must be planned and confirmed again.
            AdvisorError: The files cannot be written.
        """
        if self.refresh() or self.fault or planned.edit.before is not self.reading.files:
            raise FilesChangedError(self.name)
        preview = self.preview
        saved = save_file_edits(planned.edits, store)
        if saved:
            self._drop_written_edits(preview)
            self.refresh()
        return saved

    def _drop_written_edits(self, preview: WritePreview) -> None:
        """Undoing a written edit then leaves its reversal pending."""
        reading, names = Reading(preview.cluster), preview.new_names
        base, last = (rename_groups(d, names) for d in (self.reading.design, preview.design))
        written = [rename_group_in_path(path, names) for path in preview.written]

        def keep_unwritten(design: Design) -> Design:
            own = rename_groups(design, names)
            try:
                return carry_edits(own, base, reading.design, lambda p: not overlaps(p, written))
            except AdvisorError:  # they contradict what the files now say
                return carry_edits(own, base, reading.design, is_environment)

        def move(design: Design) -> Design:
            own = rename_groups(design, names)
            return reverse_edits(own, last, keep_unwritten(design), lambda p: overlaps(p, written))

        self._session.rebase(move, move_saved=keep_unwritten)
        self.reading, self._shown, self._dispute = reading, None, None

    @property
    def name(self) -> str:
        """The file or folder, for messages."""
        return printable(self.reading.cluster.input.name, 300)

    # --- waivers ---------------------------------------------------------------------------------

    def set_waived(self, findings: Sequence[Finding], *, is_waived: bool) -> None:
        """Add ``findings`` to the baseline file, or remove them. Raises ``AdvisorError``."""
        self.baseline.set_waived(self.preview.cluster, findings, is_waived=is_waived)
        self._shown = None

    @property
    def check_command(self) -> str:
        """The command that reports the findings that are not waived."""
        cluster = self.reading.cluster
        words = ["k8s-advisor", "check", *disk.list_check_arguments(cluster)]
        design = cluster.context.apply_environment(self._session.design)
        if not is_assumed(design.origin.assumed, "goals.environment"):
            words += ["--environment", design.goals.environment.value]
        return " ".join(map(quote_shell_word, (*words, "--baseline", str(self.baseline.path))))
