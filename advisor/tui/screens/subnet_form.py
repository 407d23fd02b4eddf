"""The form for the subnets of an existing VPC."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial

from textual.widgets import Input

from advisor.decisions.notation import parse_subnet_address
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.vocabulary import SubnetRole
from advisor.plan.layout import zones_in_use
from advisor.tui.questions.subnet_needs import can_create_subnets, describe_subnet_needs
from advisor.tui.rendering.theme import ERROR
from advisor.tui.screens.dialogs import FormDialog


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
