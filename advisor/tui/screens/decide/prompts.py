"""Dialogs that answer one question without leaving the current view."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

from textual.app import App
from textual.widgets import Input

from advisor.decisions.lookup.question_names import get_question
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
from advisor.tui.screens.vpc_choice import TypedVpc, prompt_for_vpc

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


async def prompt_for_subnets(app: App[Any], work: OpenDesign) -> None:
    """Read the subnets of the design's VPC, or ask for its CIDR and then for them."""
    design, catalog = work.design, work.session.catalog
    vpc_id = design.network.vpc_id or ""

    async def ask_in_forms() -> bool:
        for name in ("vpc-range", "subnets"):
            question = build_question(get_question(name), work.design, catalog, None)
            if name == "vpc-range":  # Enter must not confirm a CIDR that is only assumed
                is_known = design.network.subnets or "network.vpc_cidr" in design.origin.given
                why = f"Enter the primary CIDR of {vpc_id}, such as 10.42.0.0/16."
                question = replace(question, why=why, text=question.text if is_known else "")
            if not await prompt_for_answer(app, work, question):
                return False
        return True

    typed = TypedVpc(
        f"Which subnets of {vpc_id}?", "Type its CIDR and subnets", ask_in_forms, vpc_id
    )
    await prompt_for_vpc(app, design.placement.region, catalog, work.move_into_vpc, typed)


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
