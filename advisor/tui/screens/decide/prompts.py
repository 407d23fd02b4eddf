"""Dialogs that answer one question without leaving the current view."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial
from typing import TYPE_CHECKING, Any

from textual.app import App
from textual.widgets import Input

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions.notation import parse_subnet_address
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.vocabulary import SubnetRole
from advisor.plan.layout import zones_in_use
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.questions.question import QuestionKind, WizardQuestion, build_question
from advisor.tui.questions.subnet_needs import can_create_subnets, describe_subnet_needs
from advisor.tui.rendering.theme import ERROR
from advisor.tui.screens.dialogs import AskLine, FormDialog

if TYPE_CHECKING:
    from advisor.tui.editing.open_design import OpenDesign


class SubnetForm(FormDialog[str]):
    """A form with a row per AZ and subnet role. Returns the subnets in their one-line notation."""

    def __init__(self, design: Design, apply: Callable[[str], Awaitable[str]]) -> None:
        self._apply, network = apply, design.network
        roles = (SubnetRole.PRIVATE, SubnetRole.PUBLIC)
        listed: dict[str, list[str]] = {
            f"{zone} {role}": [] for role in roles for zone in zones_in_use(design)
        }
        for subnet in network.subnets:
            address = f"{subnet.id or ''} {subnet.cidr}".strip()
            listed.setdefault(f"{subnet.zone} {subnet.role}", []).append(address)
        self._rows = {
            place: Input(", ".join(addresses), "none", compact=True)
            for place, addresses in listed.items()
        }
        without_id = "A CIDR alone is a subnet to create. " if can_create_subnets(design) else ""
        super().__init__(
            f"Subnets of {network.vpc_id or 'the new VPC'} ({network.vpc_cidr})",
            "Enter each subnet's ID and CIDR, such as subnet-0abc123 10.0.32.0/19. "
            f"{without_id}Leave unused rows empty. {describe_subnet_needs(design)}",
            self._rows,
            {"Enter": "next row, then apply", "↑↓": "move", "Esc": "cancel"},
        )

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Check the row and go to the next one. After the last row, return all subnets."""
        event.stop()
        entries, done = self.inputs, self.inputs.index(event.input) + 1
        text = ", ".join(
            f"{place} {address}"
            for place, entry in self._rows.items()
            for address in _split_addresses(entry)
        )
        try:
            for entry in entries[:done]:
                self.set_focus(entry)  # an error leaves the focus on its row
                for address in _split_addresses(entry):
                    parse_subnet_address(address)
        except AdvisorError as problem:
            self.show_note(f"✖ {problem.message}", ERROR)
            return
        self.show_note("")
        if done == len(entries):
            self.submit(partial(self._apply, text))
        else:
            self.set_focus(entries[done])


def _split_addresses(entry: Input) -> list[str]:
    return [each.strip() for each in entry.value.split(",") if each.strip()]


async def prompt_for_subnets(app: App[Any], work: OpenDesign, catalog: Catalog) -> None:
    """Prompt for the CIDR of an existing VPC and then for its subnets, until the user cancels."""
    for path in ("network.vpc_cidr", "network.subnets"):
        decision = decisions.find_decision_by_path(path)
        assert decision is not None, path
        question = build_question(decision, work.design, catalog, None, None)
        if not await prompt_for_answer(app, work, question):
            return


async def prompt_for_answer(app: App[Any], work: OpenDesign, question: WizardQuestion) -> bool:
    """Prompt for a typed answer to ``question`` and apply it. Return False if cancelled."""
    decision = question.decision
    assert decision is not None, "only a decision has a typed answer"

    async def apply(text: str) -> str:
        try:
            value = question.parse(text, work.design, work.session.catalog)
            await work.answer(decision, value, question.pool)
        except AdvisorError as problem:
            raise AdvisorError(describe_rejection(problem)) from None
        return text

    text = await app.push_screen_wait(
        SubnetForm(work.design, apply)
        if question.kind is QuestionKind.SUBNETS
        else AskLine(question.title, question.why, question.text, apply)
    )
    return text is not None
