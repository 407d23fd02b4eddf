"""Dialogs that answer one question without leaving the current view."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any, ClassVar, Final

from textual.app import App, ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal, Vertical, VerticalScroll
from textual.content import Content
from textual.screen import ModalScreen
from textual.widgets import Input, Static

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions.notation import parse_subnet_address
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.vocabulary import SubnetRole
from advisor.plan.layout import zones_in_use
from advisor.session import Changes, apply_changes
from advisor.tui.answers import build_answer_changes, describe_rejection, parse_typed_answer
from advisor.tui.questions import QuestionKind, WizardQuestion, build_question
from advisor.tui.screens.dialogs import AskLine
from advisor.tui.widgets.footer import KeyHints

if TYPE_CHECKING:
    from advisor.tui.open_design import OpenDesign


_ASKED_TOGETHER: Final = {
    "network.vpc_id": ("network.vpc_id", "network.vpc_cidr", "network.subnets"),
    "network.subnets": ("network.vpc_cidr", "network.subnets"),
}
"""An existing VPC is described by its ID, its CIDR and its subnets."""


async def prompt_for_fields(
    app: App[Any], work: OpenDesign, catalog: Catalog, paths: Sequence[str]
) -> None:
    """Prompt for each field in turn, until the user cancels. Each must have a question."""
    for path in (each for first in paths for each in _ASKED_TOGETHER.get(first, (first,))):
        decision = decisions.find_decision_by_path(path)
        assert decision is not None, path
        question = build_question(decision, work.design, catalog, None, None)
        if not await prompt_for_answer(app, work, question):
            return


async def prompt_for_answer(app: App[Any], work: OpenDesign, question: WizardQuestion) -> bool:
    """Prompt for a typed answer to ``question`` and apply it. Return False if cancelled."""

    def build_changes(text: str) -> Changes:
        value = parse_typed_answer(question, text, work.design)
        return build_answer_changes(question, value, work.design)

    def check(text: str) -> None:
        try:
            work.session.evaluate(apply_changes(work.design, build_changes(text)))
        except AdvisorError as problem:
            raise AdvisorError(describe_rejection(problem)) from None

    text = await app.push_screen_wait(
        SubnetForm(work.design, check)
        if question.kind is QuestionKind.SUBNETS
        else AskLine(question.title, question.why, question.text, check)
    )
    if text is not None:
        work.apply(build_changes(text), question.title)
    return text is not None


class SubnetForm(ModalScreen[str | None]):
    """A form with a row per AZ and subnet role. Returns the subnets in their one-line notation."""

    CSS_PATH = "dialogs.tcss"
    ALLOW_SELECT = False
    AUTO_FOCUS = "Input"
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("escape", "dismiss(None)", "Cancel", id="subnets.cancel"),
        Binding("down", "app.focus_next", show=False, priority=True, id="subnets.down"),
        Binding("up", "app.focus_previous", show=False, priority=True, id="subnets.up"),
    ]

    def __init__(self, design: Design, check: Callable[[str], object]) -> None:
        super().__init__()
        self._check, self._network = check, design.network
        roles = (SubnetRole.PRIVATE, SubnetRole.PUBLIC)
        listed: dict[str, list[str]] = {
            f"{zone} {role}": [] for role in roles for zone in zones_in_use(design)
        }
        for subnet in design.network.subnets:
            address = f"{subnet.id or ''} {subnet.cidr}".strip()
            listed.setdefault(f"{subnet.zone} {subnet.role}", []).append(address)
        self._inputs = {
            place: Input(", ".join(addresses), "none", compact=True)
            for place, addresses in listed.items()
        }

    def compose(self) -> ComposeResult:
        """Create the instructions, the rows and the error line."""
        title = f"Subnets of {self._network.vpc_id or 'the new VPC'} ({self._network.vpc_cidr})"
        text = (
            "Enter each subnet's ID and CIDR, such as subnet-0abc123 10.0.32.0/19. A CIDR without "
            "an ID is a subnet to create. Leave unused rows empty."
        )
        with Vertical(classes="dialog"):
            yield Static(Content.styled(title, "bold"), classes="dialog-title")
            yield Static(Content.styled(text, "$foreground-muted"), classes="dialog-text")
            with VerticalScroll(classes="subnet-rows", can_focus=False):
                for place, entry in self._inputs.items():
                    yield Horizontal(Static(Content(place)), entry, classes="subnet-row")
            yield Static("", classes="dialog-problem")
            yield KeyHints("Enter: next row, then apply   ↑↓: move   Esc: cancel")

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Check the row and go to the next one. After the last row, return all subnets."""
        event.stop()
        entries = list(self._inputs.values())
        done = entries.index(event.input) + 1
        text = ", ".join(
            f"{place} {address}"
            for place, entry in self._inputs.items()
            for address in _split_addresses(entry)
        )
        try:
            for entry in entries[:done]:
                self.set_focus(entry)  # an error leaves the focus on its row
                for address in _split_addresses(entry):
                    parse_subnet_address(address)
            if done == len(entries):
                self._check(text)
        except AdvisorError as problem:
            self._show_problem(f"✖ {problem.message}")
            return
        self._show_problem("")
        if done == len(entries):
            self.dismiss(text)
        else:
            self.set_focus(entries[done])

    def _show_problem(self, text: str) -> None:
        self.query_one(".dialog-problem", Static).update(Content.styled(text, "$text-error"))


def _split_addresses(entry: Input) -> list[str]:
    return [each.strip() for each in entry.value.split(",") if each.strip()]
