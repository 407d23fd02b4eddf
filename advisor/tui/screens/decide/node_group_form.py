"""The form for one node group."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from difflib import get_close_matches
from functools import partial
from math import inf
from typing import Any, ClassVar, Final

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import VerticalScroll
from textual.widgets import Input

from advisor.catalog import Catalog
from advisor.decisions.lookup.typed_values import split_list
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, PoolKind
from advisor.recommend.group_edits import get_group_question
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.questions.question import WizardQuestion, build_question
from advisor.tui.rendering.theme import ERROR, MUTED
from advisor.tui.screens.dialogs import CANCEL_BINDING, Dialog
from advisor.tui.widgets.form import FormRow, ListField, TextField

_LABELS: Final = {
    "pool-name": "Name",
    "pool-types": "Instance types",
    "pool-min": "Minimum nodes",
    "pool-max": "Maximum nodes",
    "pool-purchase": "Purchase",
    "pool-spot": "Spot percent",
    "pool-on-demand-base": "On-Demand base",
    "pool-labels": "Labels",
    "pool-taints": "Taints",
}
_NODE_POOL_NOTES: Final = {
    "pool-types": "Separate types with commas. Editing the list restricts the NodePool to it.",
    "pool-min": "A NodePool has no minimum size. Only placeholder pods keep spare nodes running.",
}


class NodeGroupForm(Dialog[None]):
    """Passes the changed answers, by question ID, to ``apply``, which may reject them."""

    AUTO_FOCUS = "Input"
    DEFAULT_CSS = """
    NodeGroupForm VerticalScroll { height: auto; max-height: 50vh; margin: 0 0 1 0; }
    NodeGroupForm FormRow { height: 1; }
    NodeGroupForm .form-label { width: 16; }
    NodeGroupForm FormRow:focus-within .form-label { text-style: bold; }
    NodeGroupForm .dialog-note { min-height: 4; }
    """
    BINDINGS: ClassVar[list[BindingType]] = [
        CANCEL_BINDING,
        Binding("enter", "apply", show=False),
    ]

    def __init__(
        self,
        title: str,
        design: Design,
        group: NodePool,
        catalog: Catalog,
        apply: Callable[[dict[str, Any]], Awaitable[None]],
    ) -> None:
        super().__init__(title, keys={"Enter": "apply", "↑↓": "move", "Esc": "cancel"})
        self._design, self._group, self._catalog, self._apply = design, group, catalog, apply
        asked = ("pool-name",) if group.kind == PoolKind.FARGATE else _LABELS
        self._questions = {
            key: build_question(get_group_question(key), design, catalog, group.name)
            for key in asked
        }
        self._fields = {key: self._build_field(key, q) for key, q in self._questions.items()}

    def _build_field(self, key: str, question: WizardQuestion) -> ListField | TextField:
        if key == "pool-purchase":
            others = {c.label: c.label for c in question.choices if c.label != question.answer}
            return ListField(key, {question.answer: question.answer, **others}, question.answer)
        parse: Callable[[str], Any]
        if key == "pool-types":  # here, the group's CPU architecture follows the types
            parse = split_list
        else:
            parse = partial(question.parse, design=self._design, catalog=self._catalog)
        if question.assumed:
            return TextField(key, parse, placeholder="not set")
        return TextField(key, parse, question.text, "" if question.text else "none")

    def compose_body(self) -> ComposeResult:
        """Create a row for each answer."""
        rows = (FormRow(_LABELS[key], "", field) for key, field in self._fields.items())
        yield _Rows(*rows)

    def on_descendant_focus(self, event: events.DescendantFocus) -> None:
        """Explain the row that has the focus."""
        if (key := event.widget.name) in self._questions:
            notes = _NODE_POOL_NOTES if self._group.kind in NODE_POOL_KINDS else {}
            self.show_note(notes.get(key, self._questions[key].why), MUTED)

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Apply the form."""
        event.stop()
        self.action_apply()

    def action_apply(self) -> None:
        """Apply all rows and close, or say what is wrong and keep them."""
        self.submit(lambda: self._apply(self._read_answers()))

    def show_problem(self, problem: AdvisorError) -> None:
        """Say why the answers were rejected."""
        self.show_note(f"✖ {describe_rejection(problem)}", ERROR)

    def _read_answers(self) -> dict[str, Any]:
        answers = {}
        for key, field in self._fields.items():
            question = self._questions[key]
            if isinstance(field, ListField):
                if field.value != question.answer:
                    answers[key] = next(c.value for c in question.choices if c.label == field.value)
            elif field.value != ("" if question.assumed else question.text):
                try:
                    answers[key] = field.read()
                except AdvisorError as problem:
                    raise AdvisorError(f"{_LABELS[key]}: {problem.message}") from problem
        self._check_answers(answers)
        return answers

    def _check_answers(self, answers: dict[str, Any]) -> None:
        # If only one of them changes, the other follows.
        if answers.get("pool-min", 0) > answers.get("pool-max", inf):
            raise AdvisorError("The minimum is above the maximum. Change one of them.")
        for name in answers.get("pool-types", ()):
            if self._catalog.instance_type(name) is None and name not in self._group.instance_types:
                known = (choice.value for choice in self._questions["pool-types"].choices)
                hint = "".join(f" Did you mean {n}?" for n in get_close_matches(name, known, n=1))
                raise AdvisorError(f'Unknown instance type "{name}".{hint}')


class _Rows(VerticalScroll, can_focus=False):
    """Up and Down move between the rows instead of scrolling."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("down", "app.focus_next", show=False),
        Binding("up", "app.focus_previous", show=False),
    ]
