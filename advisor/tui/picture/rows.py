"""Turns an architecture into the rows of a picture, with what it adds to a baseline or removes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from enum import Enum, auto
from typing import Final, NamedTuple

from advisor.model.vocabulary import SubnetRole
from advisor.report.architecture import model
from advisor.report.architecture.model import Architecture, Area, Member, Part
from advisor.text import subtract_rounded

_LABELS: Final = {
    model.INGRESS_BALANCER: "Ingress",
    model.INTERNAL_BALANCER: "Internal ingress",
    model.API_BALANCER: "API endpoint",
    model.NAT: "NAT",
    model.EKS: "Control plane",
    model.VOLUMES: "Volumes",
    model.INTERFACE_ENDPOINTS: "VPC endpoints",
}
_PLACES: Final = (
    Area.MANAGED,
    SubnetRole.PUBLIC,
    Area.VPC_EGRESS,
    *(role for role in SubnetRole if role is not SubnetRole.PUBLIC),
    Area.OTHER_CLUSTER,
    Area.OTHER_BACKUPS,
    Area.VPC,
    Area.SERVICES,
)
"""The places that are drawn, from top to bottom. Clients and the internet gateway are free."""
_OUTSIDE_ZONES: Final = frozenset(_PLACES[_PLACES.index(Area.OTHER_CLUSTER) :])


class Change(Enum):
    """How an element differs from the baseline."""

    NONE = auto()
    ADDED = auto()
    REMOVED = auto()
    MODIFIED = auto()


class Column(NamedTuple):
    """An Availability Zone."""

    name: str
    change: Change
    is_down: bool
    is_assumed: bool = False


class Cell(NamedTuple):
    """The instances of a part in one AZ. ``before`` is their number in the baseline."""

    member: Member
    before: int


class Row(NamedTuple):
    """A part of the architecture. A removed part is that of the baseline."""

    part: Part
    label: str
    change: Change
    cells: Mapping[str, Cell]
    """By AZ. Empty for a part that spans its AZs, such as a load balancer."""
    usd: Decimal
    change_usd: Decimal

    @property
    def is_zonal(self) -> bool:
        """Whether the row is drawn within the AZ columns."""
        return self.part.place not in _OUTSIDE_ZONES


class Dollars(NamedTuple):
    """A monthly cost and its change from the baseline, as they are shown."""

    cost: int
    change: int


class Picture(NamedTuple):
    """What the picture shows, independent of its size."""

    architecture: Architecture
    columns: tuple[Column, ...]
    rows: tuple[Row, ...]
    software: tuple[tuple[str, Change], ...] = ()
    """The main components that run in the cluster, such as the CNI."""
    subject: str = ""
    """The key of the part that stays in the picture however low it is."""
    is_detailed: bool = False
    """Whether spare room shows the VPC, the subnets and the regional services."""


def build_picture(architecture: Architecture, baseline: Architecture | None = None) -> Picture:
    """Build the picture of ``architecture``, and mark its differences from ``baseline``."""
    baseline = baseline or architecture
    after, before = _index_parts(architecture), _index_parts(baseline)
    # AZs of another Region are not additions, so they are compared by position.
    renamed = {}
    if architecture.region != baseline.region:
        pairs = zip(baseline.zones, architecture.zones, strict=False)
        renamed = {old.name: new.name for old, new in pairs}
    rows = [_build_row(after.get(key), before.get(key), renamed) for key in after | before]
    rows.sort(key=lambda row: _PLACES.index(row.part.place))
    zones = {zone.name: zone for zone in architecture.zones}
    old_zones = [renamed.get(zone.name, zone.name) for zone in baseline.zones]
    columns = tuple(
        Column(
            name,
            _classify_presence(name in zones, name in old_zones),
            name in zones and zones[name].status.lost,
            name in zones and zones[name].is_assumed,
        )
        for name in sorted({*zones, *old_zones})
    )
    software = tuple(
        (name, _classify_presence(name in architecture.software, name in baseline.software))
        for name in dict.fromkeys((*architecture.software, *baseline.software))
    )
    return Picture(architecture, columns, tuple(rows), software)


def round_cost(rows: Sequence[Row]) -> Dollars:
    """Round the sum of ``rows``. A row alone so has the same amount in every picture."""
    after = sum((row.usd for row in rows), Decimal(0))
    before = after - sum(row.change_usd for row in rows)
    return Dollars(round(after), subtract_rounded(after, before))


def compute_remainder(picture: Picture, shown: Sequence[Row]) -> Dollars:
    """Return what the total has beyond the ``shown`` rows: the other rows, and the rounding."""
    total, parts = round_cost(picture.rows), [round_cost([row]) for row in shown]
    return Dollars(
        total.cost - sum(part.cost for part in parts),
        total.change - sum(part.change for part in parts),
    )


def _index_parts(architecture: Architecture) -> dict[str, Part]:
    """Return the drawn parts by key. EKS takes the row of a self-managed control plane."""
    return {
        model.CONTROL_PLANE if part.key == model.EKS else part.key: part
        for part in architecture.parts
        if part.place in _PLACES
    }


def _classify_presence(is_present: bool, was_present: bool) -> Change:
    if is_present == was_present:
        return Change.NONE
    return Change.ADDED if is_present else Change.REMOVED


def _build_row(after: Part | None, before: Part | None, renamed: Mapping[str, str]) -> Row:
    part = after or before
    assert part is not None
    members = {member.zone: member for member in after.members} if after else {}
    counts = {renamed.get(m.zone, m.zone): m.count for m in before.members} if before else {}
    cells = {
        zone: Cell(members.get(zone, Member(zone, 0, "")), counts.get(zone, 0))
        for zone in members | counts
        if part.members
    }
    change = _classify_presence(after is not None, before is not None)
    if after and before:
        resized = any(cell.member.count != cell.before for cell in cells.values())
        if resized or (after.brief, after.place) != (before.brief, before.place):
            change = Change.MODIFIED
    short = _LABELS.get(part.key)
    label = model.mark_if_assumed(short, part.is_assumed) if short else part.title
    return Row(part, label, change, cells, _get_usd(after), _get_usd(after) - _get_usd(before))


def _get_usd(part: Part | None) -> Decimal:
    return part.cost.usd if part and part.cost else Decimal(0)
