"""Carries out the actions of the Nodes screen, each as one undoable edit."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import TYPE_CHECKING, Any, Final

from textual.widget import Widget

from advisor.decisions.route import POOLS
from advisor.errors import AdvisorError
from advisor.model.derived_fields import has_derived_architecture
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.recommend import group_edits
from advisor.recommend.answers.node_counts import COUNT_QUESTIONS
from advisor.recommend.edit_result import Edit
from advisor.recommend.type_comparison import TypeOption, compare_instance_types
from advisor.session import EditedQuestion, Session
from advisor.sizing.added_groups import GroupPurpose, build_node_group
from advisor.sizing.group_roles import list_workers_first
from advisor.tui.nodes.question import build_derivation_context, derive_with_type
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.questions.node_groups import INSTANCE_TYPES, get_selected_node_group
from advisor.tui.questions.question import build_question
from advisor.tui.screens.decide.node_group_form import NodeGroupForm
from advisor.tui.screens.decide.option_picker import OptionPicker
from advisor.tui.screens.dialogs import Ask, DialogChoice

if TYPE_CHECKING:
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.questions.navigation import NavigationState

_PURPOSES: Final = (
    DialogChoice(GroupPurpose.GENERAL, "w", "Workers: for any pod, with one node in each AZ"),
    DialogChoice(GroupPurpose.SPOT, "s", "Spot: tainted, for pods that tolerate interruptions"),
    DialogChoice(GroupPurpose.GPU, "g", "GPU: one NVIDIA node, tainted for GPU pods"),
)
_TYPES_LABEL: Final = "Instance types"
_DUPLICATE: Final = "duplicate"
_COPY: Final = DialogChoice(_DUPLICATE, "d", "Duplicate: the settings of the selected group")


class NodeGroupEditor:
    """Edits the selected node group. ``redraw`` is called when another one is selected."""

    def __init__(
        self, owner: Widget, work: OpenDesign, look: NavigationState, redraw: Callable[[], None]
    ) -> None:
        self._owner, self._work, self._look, self._redraw = owner, work, look, redraw
        self._session = work.session
        self._group = get_selected_node_group(work.design, look.sight.pool)

    def run_action(self, action: str) -> None:
        """Carry out ``add``, ``next`` or one of ``WizardQuestion.group_actions``."""
        group, design, catalog = self._group, self._work.design, self._session.catalog
        with self._report_rejection():
            if action == "add":
                choices = (*_PURPOSES, _COPY) if group else _PURPOSES
                self._owner.app.push_screen(Ask("Add a node group", "", choices), self._add_for)
            elif group is None:
                return
            elif action == "edit":
                self._open_form(f"Edit {group.name}", group, is_new=False)
            elif action == "types":
                self._search_types(group)
            elif action == _DUPLICATE:
                copy = group_edits.copy_node_group(group, design)
                self._open_form(f"Duplicate {group.name}", copy, is_new=True)
            elif action == "next":
                groups = list_workers_first(design, catalog)
                self._show_group(groups[(groups.index(group) + 1) % len(groups)].name)
            elif group_edits.can_remove_node_group(design, group, catalog):
                self._start(partial(self._remove_group, group))
            else:
                raise AdvisorError(
                    f'Cannot remove "{group.name}": no other group can run its pods.'
                )

    def select_row(
        self, value: TypeOption | str | None, preview: Edit | None, go_on: Callable[[], None]
    ) -> None:
        """Act on a row, and call ``go_on`` if it changed the instance type. None adds a group."""
        if isinstance(value, TypeOption):
            self._start(partial(self._choose_type, value, preview, go_on))
        elif value is None:
            self.run_action("add")
        elif self._group is not None and value == self._group.name:
            self.run_action("edit")
        else:
            self._show_group(value)

    async def _choose_type(
        self, option: TypeOption, preview: Edit | None, go_on: Callable[[], None]
    ) -> None:
        before = self._work.design
        if preview and self._work.can_commit(preview):
            self._work.commit(preview, _TYPES_LABEL, EditedQuestion(POOLS))
            self._show_group(option.group.name)
        else:
            await self._edit(partial(derive_with_type, option), _TYPES_LABEL, option.group.name)
        if self._work.design is not before:
            go_on()

    def take_recommendation(self) -> None:
        """Choose the recommended instance type, and let it and the counts follow later answers."""
        if (group := self._group) is None:
            return

        def derive(session: Session) -> Design:
            for option in compare_instance_types(session.design, group, session.catalog).options:
                if option.is_recommended:
                    design = derive_with_type(option, session)
                    context = build_derivation_context(session)
                    return group_edits.release_node_counts(design, group.name, context)
            return session.design

        self._start(partial(self._edit, derive, _TYPES_LABEL, group.name))

    def _search_types(self, group: NodePool) -> None:
        decision, catalog = group_edits.get_group_question(INSTANCE_TYPES), self._session.catalog

        def select(types: list[Any] | None) -> None:
            if types is not None:
                self._start(partial(self._work.answer, decision, types, group.name))

        question = build_question(decision, self._work.design, catalog, group.name)
        self._owner.app.push_screen(OptionPicker(question, self._work.thread_session), select)

    def _add_for(self, purpose: str | None) -> None:
        if purpose == _DUPLICATE:
            self.run_action(_DUPLICATE)
        elif purpose is not None:
            with self._report_rejection():
                group = build_node_group(
                    GroupPurpose(purpose), self._work.design, self._session.catalog
                )
                self._open_form("Add a node group", group, is_new=True)

    def _open_form(self, title: str, group: NodePool, *, is_new: bool) -> None:
        def build_start(design: Design) -> Design:  # the files can change while the form is open
            groups = (*design.nodes.pools, group)
            return group_edits.replace_node_groups(design, groups) if is_new else design

        def derive(answers: dict[str, Any], session: Session) -> Design:
            start, context = build_start(session.design), build_derivation_context(session)
            design = group_edits.answer_group_questions(
                start, group.name, answers, session.recommender, session.catalog
            )
            return group_edits.derive_around_groups(design, context) if is_new else design

        async def apply(answers: dict[str, Any]) -> None:
            session, name = self._session, answers.get("pool-name", group.name)
            if is_new:
                session.keep_node_counts(group.name)
            await self._edit(partial(derive, answers), title, name)
            has_own_counts = is_new or not COUNT_QUESTIONS.isdisjoint(answers)
            if has_own_counts and not has_derived_architecture(session.design):  # it records them
                session.keep_node_counts(name)

        start = build_start(self._work.design)
        self._owner.app.push_screen(
            NodeGroupForm(title, start, group, self._session.catalog, apply)
        )

    async def _remove_group(self, group: NodePool) -> None:
        def derive(session: Session) -> Design:
            others = (each for each in session.design.nodes.pools if each.name != group.name)
            design = group_edits.replace_node_groups(session.design, others)
            return group_edits.derive_around_groups(design, build_derivation_context(session))

        await self._edit(derive, f"Remove {group.name}", None)
        self._owner.notify(f"Removed {group.name}. Press u to undo.", markup=False)

    def _start(self, edit: Callable[[], Awaitable[object]]) -> None:
        async def run() -> None:
            with self._report_rejection():
                await edit()

        self._owner.run_worker(run())

    async def _edit(
        self, derive: Callable[[Session], Design], label: str, shown: str | None
    ) -> None:
        await self._work.edit(
            lambda session: session.prepare_replacement(derive(session)),
            label,
            EditedQuestion(POOLS),
        )
        self._show_group(shown)

    def _show_group(self, name: str | None) -> None:
        self._look.sight = self._look.sight._replace(pool=name)
        self._redraw()

    @contextmanager
    def _report_rejection(self) -> Iterator[None]:
        try:
            yield
        except AdvisorError as problem:
            self._owner.notify(describe_rejection(problem), severity="warning", markup=False)
