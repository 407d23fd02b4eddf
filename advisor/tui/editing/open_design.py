"""Opens a design in the wizard, and joins its edits with its files."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any

from advisor import recommend
from advisor.actions.company_defaults import (
    DefaultsByEnvironment,
    apply_defaults,
)
from advisor.actions.loading.cluster import LoadedCluster
from advisor.errors import AdvisorError
from advisor.inputs import InputKind, LoadedDesign
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design, cluster_exists, is_imported
from advisor.store.origins import load_original_file
from advisor.store.recovery import RecoveredDesign
from advisor.tui.editing.design_edits import DesignEdits, changes_settings
from advisor.tui.editing.design_storage import DesignStorage
from advisor.tui.editing.original_files import OriginalFiles

if TYPE_CHECKING:
    from textual.dom import DOMNode

    from advisor.actions.linked_folder import LinkedFolder
    from advisor.actions.opened.reading import Reading
    from advisor.decisions import Decision
    from advisor.evaluate import Evaluation
    from advisor.recommend.edit_result import Edit
    from advisor.tui import WizardContext


class OpenDesign(DesignEdits):
    """A design that ``storage`` saves, and that may have ``original`` files of another tool."""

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
        super().__init__(
            owner,
            opening,
            design,
            origin=origin,
            made_from=made_from,
            saved=saved,
            is_recovered=recovered is not None,
            loaded=loaded,
            reading=reading,
            defaults=defaults,
        )
        self.storage: DesignStorage = DesignStorage(
            self, opening, digest, recovered, lambda: self.original.source
        )
        self.original = OriginalFiles(self, opening, self.storage)
        self.ask_whether_created: Callable[[LinkedFolder], Awaitable[bool]] | None = None
        """Set by the app that shows the design. It raises ``AdvisorError`` if cancelled."""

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
        from advisor.model.documents.baseline import read_baseline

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

    @property
    def evaluation(self) -> Evaluation:
        """The evaluation of the design, or of an opened cluster as it would be written."""
        if self.cluster:
            return self.cluster.evaluation
        return self.original.add_file_findings(self.session.evaluation)

    @property
    def quick_evaluation(self) -> Evaluation:
        """``evaluation``, or a stand-in until ``is_evaluated``, for what a key press draws."""
        return self.cluster.quick_evaluation if self.cluster else self.evaluation

    @property
    def is_evaluated(self) -> bool:
        """Whether ``evaluation`` needs no edit of the files."""
        return self.cluster is None or self.cluster.has_preview

    @property
    def needs_name(self) -> bool:
        """Whether the cluster has a default name that is neither confirmed nor exported."""
        return not (self.is_named or self.storage.export_folder or cluster_exists(self.design))

    @property
    def is_name_fixed(self) -> bool:
        """Whether the design is known to be that of a running cluster. Another tool's is not."""
        is_open = self.storage.has_left_folder_tool or self.find_unsettled_folder() is not None
        return cluster_exists(self.design) and not is_open

    def find_unsettled_folder(self) -> LinkedFolder | None:
        """Return the design's exported folder, if its cluster may or may not have been created."""
        storage = self.storage
        if is_imported(self.design):
            return None
        if not self.design.origin.exists:
            return None if storage.uncreated_folder else storage.find_folder()
        # The design of every folder counts as created until the user has been asked.
        folder = storage.own_folder
        return None if folder is None or storage.is_known_as_created(folder) else folder

    async def answer(
        self, decision: Decision, value: Any, pool: str | None = None, preview: Edit | None = None
    ) -> bool:
        """In a folder, the question whether the cluster exists also withdraws a remembered yes."""
        if decision.path == "origin.exists" and (folder := self.storage.own_folder):
            self.storage.note_creation(folder, is_created=value)
        return await super().answer(decision, value, pool, preview)

    def can_commit(self, edit: Edit) -> bool:
        """An edit that was previewed for a planned cluster does not hold for one that exists."""
        if self.find_unsettled_folder() and changes_settings(edit):
            return False
        return super().can_commit(edit)

    async def settle_folder(self) -> bool:
        """Ask whether an exported cluster was created, and return whether ``design`` changed.

        If it was, the session continues on its folder's design. If not, its name and its nodes are
        free until the next export. ``edit`` and ``answer`` call this. Await it before a ``commit``,
        ``apply`` or ``replace``.

        Raises:
            AdvisorError: The user has cancelled, or the folder's design cannot be evaluated.
        """
        folder, before = self.find_unsettled_folder(), self.design
        if folder is None or self.ask_whether_created is None:
            return False
        is_created = await self.ask_whether_created(folder)
        self.storage.note_creation(folder, is_created=is_created)
        if is_created and not before.origin.exists:
            self.continue_in_folder(folder)
            self.session.amend(update_origin(self.design, exists=True))
        elif before.origin.exists and not is_created:
            self.session.rebase(partial(update_origin, exists=False))
            self.changed.publish(self)
        return self.design is not before

    def continue_in_folder(self, folder: LinkedFolder) -> None:
        """Go on as if ``folder`` had been opened. Raises ``AdvisorError``."""
        self.session.continue_with(folder.design)
        self.storage.move_to(folder.file)
        self.opened, self.made_from = folder.design, "imported"
        self.is_new = self._inherits_description = False
        self.changed.publish(self)
        self._owner.app.notify(f"You are now editing the design in {folder.label}", markup=False)
