"""Show the subnets of an existing VPC, and which of them a design uses."""

from __future__ import annotations

from typing import Final

from advisor.actions.existing_vpc import label_vpc
from advisor.catalog import Catalog
from advisor.formats.vpc.inventory import ExistingSubnet, ExistingVpc
from advisor.formats.vpc.preselection import explain_unused
from advisor.formats.vpc.selection import VpcSelection
from advisor.model.text import printable
from advisor.model.vocabulary import SubnetEgress
from advisor.report.layout.screen import Screen, Style, join_blocks
from advisor.text import join_first

SUBNET_HEADER: Final = ("Subnet", "AZ", "CIDR", "Free", "Role", "Egress")
FREE_COLUMN: Final = SUBNET_HEADER.index("Free")
_TARGET_NAMES: Final = {
    "igw": "internet",
    "nat": "NAT",
    "tgw": "transit",
    "vgw": "VPN",
    "vpce": "firewall",
    "pcx": "peering",
    "i": "instance",
    "eni": "ENI",
}
_MOST_LISTED: Final = 8


def list_subnet_cells(subnet: ExistingSubnet) -> tuple[str, ...]:
    """Return the cells below ``SUBNET_HEADER``."""
    free = subnet.free_ips
    return (
        subnet.id,
        subnet.zone.removeprefix(subnet.region).lstrip("-"),
        str(subnet.reply.cidr_block or "-"),
        "?" if free is None else f"{free:,}",
        subnet.purpose.value,
        _name_egress(subnet),
    )


def _name_egress(subnet: ExistingSubnet) -> str:
    route = subnet.route
    if subnet.is_blocked or subnet.has_blocked_nat:
        return "blocked"
    if route is None:
        return "not read"
    if route.egress is SubnetEgress.NONE:
        return "blackhole" if subnet.blackhole else "none"
    return _TARGET_NAMES.get((route.target or "").partition("-")[0], "external")


def describe_routed_networks(vpc: ExistingVpc) -> str:
    """Name the connected networks that the routes show; empty if there are none."""
    cidrs = list(vpc.routed_cidrs)
    return f"Connected networks: {join_first(cidrs, _MOST_LISTED)}." if cidrs else ""


def describe_owner(vpc: ExistingVpc) -> str:
    """Name the account that owns the VPC, and what that means; empty if it was not read."""
    if not vpc.owner:
        return ""
    return (
        f"Account {vpc.owner} owns the VPC. No other account can add subnets, routes, endpoints "
        "or flow logs."
    )


def format_selection(selection: VpcSelection, catalog: Catalog, screen: Screen) -> str:
    """Render the chosen subnets, the other ones, and what is assumed."""
    vpc = selection.vpc
    unused = [
        f"{s.id} ({explain_unused(s, catalog) or printable(s.reply.name, 40) or s.zone})"
        for s in _list_unused(selection)
    ]
    rows = list(map(list_subnet_cells, selection.subnets))
    notes = (
        describe_routed_networks(vpc),
        describe_owner(vpc),
        f"Not used: {join_first(unused, _MOST_LISTED)}." if unused else "",
        "To choose other subnets or roles, list them with --subnet ID[=ROLE].",
    )
    return join_blocks(
        screen.wrap(f"Using {label_vpc(vpc)} in {vpc.region}.", Style.BOLD)
        + screen.format_table(SUBNET_HEADER, rows, (FREE_COLUMN,))
        + screen.format_notes(notes)
        + screen.wrap_each(selection.list_notes(), Style.WARNING)
    )


def _list_unused(selection: VpcSelection) -> list[ExistingSubnet]:
    used = {subnet.id for subnet in selection.subnets}
    return [subnet for subnet in selection.vpc.subnets if subnet.id not in used]
