"""Leads from a source of VPCs to one VPC and its confirmed subnets."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import Any, ClassVar, Final, NamedTuple

from rich.text import Text
from textual.app import App, ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import VerticalScroll
from textual.content import Content
from textual.coordinate import Coordinate
from textual.widgets import DataTable, Input, OptionList, Static

from advisor.actions.existing_vpc import label_vpc
from advisor.actions.new_design import parse_vpc
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.formats.vpc.inventory import ExistingSubnet, ExistingVpc, SubnetPurpose
from advisor.formats.vpc.preselection import explain_unused, preselect_subnets
from advisor.formats.vpc.selection import VpcSelection
from advisor.report.existing_vpc import (
    FREE_COLUMN,
    SUBNET_HEADER,
    describe_owner,
    describe_routed_networks,
    list_subnet_cells,
)
from advisor.text import format_count
from advisor.tui import is_served_to_browser
from advisor.tui.rendering.theme import ERROR, MUTED, TICKED, UNTICKED, WARNING
from advisor.tui.screens.dialogs import (
    CANCEL_BINDING,
    Ask,
    AskLine,
    Dialog,
    DialogChoice,
    FilterDialog,
)
from advisor.tui.screens.vpc_sources import VpcFiles, VpcLookup, VpcPaste, Vpcs

_PASTE: Final = DialogChoice("paste", "p", "Paste AWS CLI output")
_SOURCES: Final = (
    DialogChoice("files", "f", "Read saved AWS CLI output from files"),
    _PASTE,
    DialogChoice("account", "a", "Look up the VPCs in my AWS account (read-only)"),
)
_NAME_WIDTH: Final = 20
_WIDE_FROM: Final = 116
"""From this terminal width, the table also shows each subnet's ID and why it is not suggested."""


class TypedVpc(NamedTuple):
    """A way to type a VPC, which is offered before the ways to read one."""

    title: str
    label: str
    ask: Callable[[], Awaitable[bool]]
    """Returns False if the user goes back."""
    vpc_id: str = ""
    """If this is among the VPCs that are read, the user need not choose it again."""


async def prompt_for_vpc(
    app: App[Any],
    region: str,
    catalog: Catalog,
    accept: Callable[[VpcSelection], Awaitable[object]],
    typed: TypedVpc | None = None,
) -> bool:
    """Pass the VPC that was read to ``accept``, which can reject it. Return whether it took one.

    With ``typed``, the user can type the values instead.
    """
    vpcs = await _read_vpcs(app, region, catalog, typed)
    vpcs = tuple(vpc for vpc in vpcs if typed and vpc.id == typed.vpc_id) or vpcs
    if len(vpcs) == 1:
        return await app.push_screen_wait(SubnetChoice(vpcs[0], catalog, accept)) is True
    while vpcs and (vpc := await app.push_screen_wait(VpcChoice(vpcs))):
        if await app.push_screen_wait(SubnetChoice(vpc, catalog, accept)):
            return True
    return False


async def _read_vpcs(app: App[Any], region: str, catalog: Catalog, typed: TypedVpc | None) -> Vpcs:
    # In a browser, the files and the credentials would be the server's.
    sources = [_PASTE] if is_served_to_browser() else [*_SOURCES]
    if typed:
        sources.insert(0, DialogChoice("type", "t", typed.label))
    if sources == [_PASTE]:
        return await app.push_screen_wait(VpcPaste()) or ()
    dialogs: dict[str, Callable[[], Dialog[Vpcs]]] = {
        "files": VpcFiles,
        "paste": VpcPaste,
        "account": lambda: VpcLookup(region, catalog),
    }
    title = typed.title if typed else "Read an existing VPC"
    text = "If you use an existing VPC, the design adopts its Region, CIDRs and routes."
    while source := await app.push_screen_wait(Ask(title, text, sources)):
        if source in dialogs:
            if vpcs := await app.push_screen_wait(dialogs[source]()):
                return vpcs
        elif typed and await typed.ask():
            break
    return ()


def build_cidr_dialog(value: str) -> AskLine:
    """Build the dialog that takes the CIDR or the ID of a VPC."""
    text = (
        "Enter the CIDR that you were allocated, such as 10.42.0.0/20. The export creates a VPC "
        "with it. For an existing VPC, enter its ID, or its CIDR and ID with a space between them."
    )
    return AskLine("VPC CIDR or ID", text, value, parse_vpc)


class VpcChoice(FilterDialog[ExistingVpc]):
    """Lists several VPCs, and returns the chosen one."""

    def __init__(self, vpcs: Vpcs) -> None:
        entry = Input(placeholder="Type to filter", compact=True)
        super().__init__("Choose the VPC", entry, {"Enter": "choose"})
        self._vpcs, self._listed = vpcs, list(vpcs)

    def on_mount(self) -> None:
        """List all VPCs."""
        self.fill("")

    def fill(self, text: str) -> None:
        """List the VPCs whose ID, name or CIDRs contain ``text``."""
        self._listed = [vpc for vpc in self._vpcs if text.lower() in label_vpc(vpc).lower()]
        self.list.set_options(
            Content.assemble(
                label_vpc(vpc), (f"  {format_count(len(vpc.subnets), 'subnet')}", MUTED)
            )
            for vpc in self._listed
        )
        self.list.highlighted = 0 if self._listed else None

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Choose the highlighted VPC."""
        event.stop()
        self.list.action_select()

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Return the chosen VPC."""
        event.stop()
        if self.is_active:
            self.dismiss(self._listed[event.option_index])


class SubnetChoice(Dialog[bool]):
    """A table of a VPC's subnets, with the suggested ones ticked and listed first."""

    AUTO_FOCUS = "DataTable"
    BINDINGS: ClassVar[list[BindingType]] = [
        CANCEL_BINDING,
        Binding("enter", "confirm", "Use the ticked subnets", priority=True, id="vpc.confirm"),
        Binding("space", "tick", "Tick a subnet", id="vpc.tick"),
        Binding("right", "change_role", "Change a subnet's role", priority=True, id="vpc.role"),
    ]

    def __init__(
        self,
        vpc: ExistingVpc,
        catalog: Catalog,
        accept: Callable[[VpcSelection], Awaitable[object]],
    ) -> None:
        keys = {"Enter": "use these", "Space": "tick", "→": "role", "Tab": "notes", "Esc": "cancel"}
        super().__init__(f"{label_vpc(vpc)} in {vpc.region}", keys=keys)
        self._vpc, self._catalog, self._accept = vpc, catalog, accept
        self._ticked = {subnet.id for subnet in preselect_subnets(vpc, catalog)}
        self._subnets = sorted(vpc.subnets, key=lambda subnet: subnet.id not in self._ticked)
        self._table: DataTable[Text] = DataTable(cursor_type="row")
        self._current, self._notes = Static(id="current-subnet"), Static()
        self._is_wide = False

    def compose_body(self) -> ComposeResult:
        """Create the table, the line about the highlighted subnet, and the notes."""
        yield from (self._table, self._current, VerticalScroll(self._notes))

    def on_mount(self) -> None:
        """Fill the table."""
        self._is_wide = self.app.size.width >= _WIDE_FROM
        header = (*SUBNET_HEADER, "ID", "Left out") if self._is_wide else SUBNET_HEADER
        self._table.add_columns(*header)
        self._table.add_rows(map(self._build_row, self._subnets))
        self._show_notes()

    def _build_row(self, subnet: ExistingSubnet) -> list[Text]:
        is_ticked, name = subnet.id in self._ticked, subnet.reply.name or subnet.id
        if len(name) > _NAME_WIDTH:  # the names of one VPC differ at their end
            name = f"…{name[1 - _NAME_WIDTH :]}"
        cells = [f"{TICKED if is_ticked else UNTICKED} {name}", *list_subnet_cells(subnet)[1:]]
        if self._is_wide:
            cells += [subnet.id, "" if is_ticked else explain_unused(subnet, self._catalog)]
        row = [Text(cell) for cell in cells]
        row[FREE_COLUMN].justify = "right"
        return row

    def _select(self) -> VpcSelection:
        return VpcSelection(self._vpc, tuple(s for s in self._subnets if s.id in self._ticked))

    def _show_notes(self) -> None:
        try:
            notes = [Content.styled(f"▲ {note}", WARNING) for note in self._select().list_notes()]
        except AdvisorError as problem:
            self.show_problem(problem)
            return
        if networks := describe_routed_networks(self._vpc):
            notes.append(Content(networks))
        if owner := describe_owner(self._vpc):
            notes.append(Content(owner))
        self._notes.update(Content("\n").join(notes))

    def show_problem(self, problem: AdvisorError) -> None:
        """Show the error in place of the notes."""
        self._notes.update(Content.styled(f"✖ {problem.message} {problem.hint}", ERROR))

    def on_data_table_row_highlighted(self, event: DataTable.RowHighlighted) -> None:
        """Show what the table has no space for."""
        event.stop()
        subnet = self._subnets[event.cursor_row]
        reason = explain_unused(subnet, self._catalog)
        parts = (subnet.id, reason and f"not suggested: {reason}", subnet.reply.name)
        self._current.update(Content.styled(" · ".join(filter(None, parts)), MUTED))

    def on_data_table_row_selected(self, event: DataTable.RowSelected) -> None:
        """Tick the clicked subnet."""
        event.stop()
        self.action_tick()

    def action_tick(self) -> None:
        """Add or remove the highlighted subnet."""
        self._ticked ^= {self._subnets[self._table.cursor_row].id}
        self._redraw_row()

    def action_change_role(self) -> None:
        """Give the highlighted subnet the next role."""
        row, roles = self._table.cursor_row, list(SubnetPurpose)
        following = roles[(roles.index(self._subnets[row].purpose) + 1) % len(roles)]
        self._subnets[row] = replace(self._subnets[row], purpose=following)
        self._redraw_row()

    def _redraw_row(self) -> None:
        row = self._table.cursor_row
        for column, cell in enumerate(self._build_row(self._subnets[row])):
            self._table.update_cell_at(Coordinate(row, column), cell, update_width=True)
        self._show_notes()

    def action_confirm(self) -> None:
        """Use the ticked subnets, or show why that is not possible."""

        async def accept() -> bool:
            await self._accept(self._select())
            return True

        self.submit(accept)
