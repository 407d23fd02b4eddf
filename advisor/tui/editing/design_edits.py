"""The edits of the design in the wizard, with undo and redo."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, Final, TypeVar

from textual.signal import Signal

from advisor import presets
from advisor.actions.company_defaults import (
    CompanyDefaults,
    DefaultsByEnvironment,
    replace_defaults,
)
from advisor.errors import AdvisorError
from advisor.inputs import LoadedDesign
from advisor.model.derived_fields import (
    has_derived_architecture,
    has_given_tool,
    list_given_fields,
    record_given_fields,
)
from advisor.model.design import Design, is_imported
from advisor.model.documents.folder_design import list_different_fields
from advisor.model.vocabulary import Tool
from advisor.session import Changes, DesignEvaluator, EditedQuestion, Session, apply_changes
from advisor.tui.base_app import BaseApp
from advisor.tui.threads.background import run_in_thread
from advisor.tui.threads.preview_thread import ThreadSession, simulate_scenarios

if TYPE_CHECKING:
    from textual.dom import DOMNode

    from advisor.actions.opened.cluster import OpenedCluster
    from advisor.actions.opened.reading import Reading
    from advisor.catalog import Catalog
    from advisor.decisions import Decision
    from advisor.formats.vpc.selection import VpcSelection
    from advisor.recommend.edit_result import Edit
    from advisor.tui import WizardContext

_T = TypeVar("_T")

_CHANGED_BY_SAVING: Final = ("name", "title", "story", "sources", "origin")
_NOTE_SECONDS: Final = 15


class DesignEdits:
    """One design and its history. All edits go through it, and publish ``changed``."""

    def __init__(
        self,
        owner: DOMNode,
        opening: WizardContext,
        design: Design,
        *,
        origin: str,
        made_from: str,
        saved: bool,
        is_recovered: bool,
        loaded: LoadedDesign | None,
        reading: Reading | None,
        defaults: DefaultsByEnvironment | None,
    ) -> None:
        self.opened = design = _give_tool(design, opening.export_tool)
        """The design as it was opened."""
        self.changed: Signal[DesignEdits] = Signal(owner, "design changed")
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
            saved=saved and not is_recovered,
            catalog=opening.catalog,
            stored=not self.is_new,
            rules=opening.rules,
            chooses_tool_last=not is_imported(design),
            keeps_answers=True,
            is_preset=made_from == "preset",
        )
        self.thread_session = ThreadSession(self.session)
        self._confirmation: Edit | None = None
        self._inherits_description = self.is_new and not is_recovered
        self._owner, self._defaults = owner, defaults
        self.loaded = loaded if loaded and loaded.imported else None
        """The input that the design was just imported from."""
        self.cluster: OpenedCluster | None = None
        """Set if the cluster's own files are open, as opposed to a design."""
        if reading is None:
            _ = self.session.evaluation
        else:
            from advisor.actions.opened import cluster

            self.cluster = cluster.OpenedCluster(reading, self.session)

    @property
    def design(self) -> Design:
        """The current design."""
        return self.session.design

    @property
    def is_saved(self) -> bool:
        """Whether the design has no unsaved changes."""
        return self.session.is_saved

    @property
    def is_named(self) -> bool:
        """Whether the user has named the cluster, or confirmed a preset's or the default name."""
        from advisor.actions.new_design import DEFAULT_NAME  # not for the first paint

        return self.is_name_confirmed or self.design.name not in (DEFAULT_NAME, *presets.names())

    @property
    def export_target(self) -> str:
        """The one target that the Export view and ``--export`` write for."""
        from advisor.formats.writing import targets  # not for the first paint

        own = self.design.provisioner.tool.value
        return self.other_target or (own if own in targets() else Tool.CLOUDFORMATION.value)

    @property
    def given_tool(self) -> Tool | None:
        """The design's tool, if the user asked for it."""
        tool = self.design.provisioner.tool
        return tool if tool is self._asked_tool or has_given_tool(self.design) else None

    def leaves_given_tool(self, after: Design) -> bool:
        """Return whether ``after`` has another tool than the one that the user asked for."""
        return self.given_tool not in (None, after.provisioner.tool)

    @property
    def defaults(self) -> CompanyDefaults | None:
        """The defaults for the environment of a design that is new and has no file yet."""
        return self._get_defaults(self.design)

    def _get_defaults(self, design: Design) -> CompanyDefaults | None:
        if self._defaults is None or self.origin:
            return None
        return self._defaults[design.goals.environment]

    def announce_defaults(self) -> None:
        """Show which answers come from which file, since a file can grant admin access."""
        if not self.defaults:
            return
        for note in self.defaults.list_notes(self.design):
            self._owner.app.notify(note, timeout=_NOTE_SECONDS, markup=False)

    def translate_changes(self, changes: Changes) -> Changes:
        """Return changes to the design of ``evaluation`` as changes to ``design``."""
        return self.cluster.translate_changes(changes) if self.cluster else changes

    def apply(self, changes: Changes, label: str) -> bool:
        """Apply ``changes`` and return whether the design changed. Raises ``DesignError``."""
        return self.replace(apply_changes(self.design, changes), label)

    async def compute(self, derive: Callable[[Session], _T]) -> _T:
        """Run ``derive`` in a thread while input waits, and return its result for ``design``.

        Await this in a worker. ``derive`` gets a copy of the session, which it must not edit.
        """
        app, shared = self._owner.app, self.thread_session
        assert isinstance(app, BaseApp)
        async with app.hold_input():
            while True:
                session = shared.get_copy()
                result = await run_in_thread(partial(shared.run_in_turn, partial(derive, session)))
                if session.design is self.design:  # a cluster's files can change at any time
                    return result

    async def edit(
        self,
        prepare: Callable[[Session], Edit],
        label: str,
        question: EditedQuestion | None = None,
    ) -> bool:
        """Compute an edit and commit it. Raises ``AdvisorError``."""

        def derive(session: Session) -> Edit:
            edit = self._follow_defaults(prepare(session), session)
            simulate_scenarios(edit.evaluation)
            return edit

        edit = await self.compute(derive)
        # Going on past a question only confirms its answer, which no folder needs to hear of.
        if changes_settings(edit) and await self.settle_folder():
            edit = await self.compute(derive)
        return self.commit(edit, label, question)

    async def settle_folder(self) -> bool:
        """Return whether another design has taken the place of this one, just before an edit."""
        return False

    def _follow_defaults(self, edit: Edit, session: Session) -> Edit:
        before, after = self._get_defaults(edit.before), self._get_defaults(edit.design)
        if before is None or after is None or after == before:
            return edit
        session = session.copy()
        session.commit(edit, "")
        design = replace_defaults(edit.design, before, after, session.recommender)
        return replace(edit, design=design)

    def commit(self, edit: Edit, label: str, question: EditedQuestion | None = None) -> bool:
        """Take an edit of ``design``, show its notes, and return whether the design changed."""
        from advisor.tui.questions import changed_answers  # not for the first paint

        assert edit.before == self.design, "the edit would undo a later one"
        defaults = self.defaults
        changed = self.session.commit(edit, label, question)
        if self.defaults != defaults:
            self.announce_defaults()
        safeguards = changed_answers.describe_side_effects(edit)
        if text := "\n".join(filter(None, (*edit.notes, safeguards))):
            self._owner.app.notify(text, timeout=_NOTE_SECONDS, markup=False)
        return self._finish_edit(changed=changed)

    async def answer(
        self, decision: Decision, value: Any, pool: str | None = None, preview: Edit | None = None
    ) -> bool:
        """Answer a question, with its ``preview`` if that still holds. Raises ``AdvisorError``."""
        question = EditedQuestion(decision.id, pool)
        if preview and self.can_commit(preview):
            return self.commit(preview, decision.title, question)
        return await self.edit(
            lambda session: session.prepare_answer(decision, value, pool), decision.title, question
        )

    def can_commit(self, edit: Edit) -> bool:
        """Return whether ``edit`` starts from ``design``, and needs no other company defaults."""
        return edit.before == self.design and self._get_defaults(edit.design) == self.defaults

    async def hand_back(self, decision: Decision, pool: str | None = None) -> bool:
        """Let an answer follow the recommendation again. Raises ``AdvisorError``."""
        question = EditedQuestion(decision.id, pool)
        return await self.edit(
            lambda session: session.prepare_hand_back(decision, pool), decision.title, question
        )

    async def move_into_vpc(self, selection: VpcSelection) -> bool:
        """Use an existing VPC and return whether the design changed. Raises ``AdvisorError``."""
        answers = selection.build_answers()
        return await self.edit(
            lambda session: session.prepare_vpc(answers), "Existing VPC", EditedQuestion("vpc")
        )

    async def confirm_nodes(self) -> Sequence[str]:
        """Schedule the pods in all arrival orders, once for each design. Return the notes."""
        edit = self._confirmation
        saved = {field: getattr(self.design, field) for field in _CHANGED_BY_SAVING}
        if edit and edit.design.model_copy(update=saved) == self.design:
            return edit.notes
        try:
            edit = await self.compute(Session.prepare_confirmation)
        except AdvisorError as problem:  # it must not keep the user from saving
            text = f"Cannot check that the pods fit the nodes. {problem.message}"
            self._owner.app.notify(text, severity="warning", timeout=_NOTE_SECONDS, markup=False)
            return (text,)
        self.commit(edit, "Add a missing node")
        self._confirmation = replace(edit, design=self.design)
        return edit.notes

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
            self.session.amend(self.drop_inherited_description(self.design))
            self.changed.publish(self)
        return changed

    def replace(self, design: Design, label: str, question: EditedQuestion | None = None) -> bool:
        """Replace the whole design as a single undoable edit, and return whether it changed."""
        if design == self.design:
            return False
        self.session.replace(self.drop_inherited_description(design), label, question)
        self.changed.publish(self)
        return True

    def drop_inherited_description(self, design: Design) -> Design:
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

    def refresh_files(self) -> bool:
        """Read the files of an opened cluster again, and return whether they have changed."""
        has_changed = self.cluster is not None and self.cluster.refresh()
        self.changed.publish(self)
        return has_changed


def changes_settings(edit: Edit) -> bool:
    """Return whether ``edit`` changes more than the record of what was answered."""
    return bool(list_different_fields(edit.before, edit.design))


def _give_tool(design: Design, tool: Tool | None) -> Design:
    """Record the tool of ``--export`` as an answer, so that no budget replaces it."""
    if design.provisioner.tool is not tool or not has_derived_architecture(design):
        return design
    return record_given_fields(design, list_given_fields(design) | {"provisioner.tool"})
