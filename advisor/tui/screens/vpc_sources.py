"""The dialogs that read VPCs from files, from pasted text or from an AWS account."""

from __future__ import annotations

from collections.abc import Callable
from typing import ClassVar, Final

from textual.app import ComposeResult
from textual.binding import BindingType
from textual.widgets import Button, Input, TextArea

from advisor.actions.existing_vpc import fetch_vpcs, parse_vpcs, read_outputs
from advisor.catalog import Catalog
from advisor.decisions.lookup.typed_values import normalize_value
from advisor.formats.vpc.cli_output import CliOutput
from advisor.formats.vpc.inventory import ExistingVpc
from advisor.recommend.answers.applying import get_question
from advisor.tui.screens.dialogs import CANCEL_BINDING, Dialog, FormDialog
from advisor.tui.threads.background import BackgroundSearch, Finished, Result
from advisor.tui.widgets.requirement_rows import PathSuggester

Vpcs = tuple[ExistingVpc, ...]

_OUTPUT: Final = (
    "the output of aws ec2 describe-subnets. Add that of describe-route-tables and describe-vpcs, "
    "or egress and CIDRs are assumed."
)


class VpcSource(Dialog[Vpcs]):
    """Reads in the background, and stays open with its input if that fails."""

    _reading: BackgroundSearch | None = None

    def start_reading(self, read: Callable[[], Vpcs]) -> None:
        """Return the result of ``read``, or show its error."""
        self._stop_reading()
        self.show_note("Reading...")
        self._reading = BackgroundSearch(self.post_message, lambda: [read()])

    def _stop_reading(self) -> None:
        if self._reading is not None:
            self._reading.stop()

    def on_unmount(self) -> None:
        """Discard a reading that is still running."""
        self._stop_reading()

    def on_result(self, event: Result) -> None:
        """Return the VPCs."""
        event.stop()
        self.show_note("")
        if self.is_active:
            self.dismiss(event.value)

    def on_finished(self, event: Finished) -> None:
        """Show why the reading failed."""
        event.stop()
        if event.problem is not None:
            self.show_problem(event.problem)


class VpcFiles(FormDialog[Vpcs], VpcSource):
    """Asks for the saved output of each command."""

    def __init__(self) -> None:
        suggester = PathSuggester(use_cache=False, case_sensitive=True)
        hints = {"Subnets": "path to a file", "Route tables": "optional", "VPCs": "optional"}
        super().__init__(
            "Read a VPC from files",
            f"Enter the file with {_OUTPUT}",
            {
                row: Input("", hint, suggester=suggester, compact=True)
                for row, hint in hints.items()
            },
            {"Enter": "next row, then read", "→": "complete", "Esc": "back"},
        )

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Go to the next row, and read the files after the last one."""
        event.stop()
        names = [name for entry in self.inputs if (name := entry.value.strip())]
        if names and event.input is self.inputs[-1]:
            self.start_reading(lambda: parse_vpcs(read_outputs(names)))
        else:
            self.action_move(1)


class VpcPaste(VpcSource):
    """Takes the pasted output of the commands."""

    AUTO_FOCUS = "TextArea"
    BINDINGS: ClassVar[list[BindingType]] = [CANCEL_BINDING]

    def __init__(self) -> None:
        keys = {"Tab, then Enter": "read", "Esc": "back"}
        super().__init__("Paste a VPC", f"Paste {_OUTPUT}", keys)
        self._text = TextArea(soft_wrap=False, show_line_numbers=True, compact=True)

    def compose_body(self) -> ComposeResult:
        """Create the text area and its button. Some terminals send Enter for each pasted line."""
        yield self._text
        yield Button("Read", "primary", compact=True)

    def on_text_area_changed(self, event: TextArea.Changed) -> None:
        """Remove the error about the earlier text."""
        event.stop()
        self.show_note("")

    def on_button_pressed(self, event: Button.Pressed) -> None:
        """Read the pasted text."""
        event.stop()
        output = CliOutput("the pasted text", self._text.text.encode(errors="replace"))
        self.set_focus(self._text)
        self.start_reading(lambda: parse_vpcs([output]))


class VpcLookup(FormDialog[Vpcs], VpcSource):
    """Asks where to look, and calls AWS only after Enter."""

    def __init__(self, region: str, catalog: Catalog) -> None:
        self._catalog = catalog
        super().__init__(
            "Look up VPCs in your AWS account",
            "Calls ec2:DescribeVpcs, DescribeSubnets and DescribeRouteTables with your AWS "
            "credentials. Nothing in the account changes.",
            {
                "Region": Input(region, compact=True),
                "AWS profile": Input("", "default credentials", compact=True),
            },
            {"Enter": "look up", "↑↓": "move", "Esc": "back"},
        )

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Start the lookup."""
        event.stop()
        region, profile = (entry.value.strip() for entry in self.inputs)
        if region := normalize_value(get_question("region"), region):
            self.start_reading(lambda: fetch_vpcs(region, self._catalog, profile=profile or None))
        else:
            self.show_note("Enter a Region, such as eu-central-1.")
