"""The form for the subnets of an existing VPC."""

from __future__ import annotations

from collections.abc import Callable
from typing import ClassVar

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal, Vertical, VerticalScroll
from textual.content import Content
from textual.screen import ModalScreen
from textual.widgets import Input, Static

from advisor.decisions.notation import parse_subnet_address
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.vocabulary import SubnetRole
from advisor.plan.layout import zones_in_use
from advisor.tui.widgets.key_hints import KeyHints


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
