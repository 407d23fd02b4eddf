"""Fits a picture to a pane. A low pane drops details first, and then the least important rows."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from enum import Enum, auto
from typing import Final

from textual.content import Content

from advisor.model.vocabulary import SubnetRole
from advisor.report.architecture import model
from advisor.report.architecture.model import Area
from advisor.scenarios import Outcome
from advisor.tui.outcomes import OUTCOME_SYMBOLS
from advisor.tui.picture.cells import CHANGED, COUNT, SPOT_NODE, ZoneColumns
from advisor.tui.picture.rows import Change, Picture, Row
from advisor.tui.picture.targets import SOFTWARE_PREFIX, VPC, ZONES, mark_target
from advisor.tui.theme import ERROR, FAINT, MUTED
from advisor.tui.wrapping import cut_text, join_whole_names

_COST_WIDTH: Final = 7
_CHANGE_WIDTH: Final = 6
_WIDTH_WITH_CHANGES: Final = 58
_MAX_ZONE_WIDTH: Final = 24
_LABEL_WIDTHS: Final = (15, 27)
_CORE_PARTS: Final = (
    model.CONTROL_PLANE,
    model.EKS,
    model.NAT,
    model.INGRESS_BALANCER,
    model.ETCD,
    model.INTERNAL_BALANCER,
    model.API_SERVERS,
    model.API_BALANCER,
)
"""The parts that a low pane keeps besides the node groups, most important first."""


class _Detail(Enum):
    """Optional lines, in the order in which a growing pane adds them."""

    BOTTOM = auto()
    TOTAL = auto()
    SOFTWARE = auto()
    MINOR_PARTS = auto()
    SUBNETS = auto()
    NETWORK = auto()
    SERVICES = auto()
    SPACING = auto()
    MARGINS = auto()


def render_picture(picture: Picture, width: int, height: int | None = None) -> list[Content]:
    """Return the lines of ``picture``, with as much detail as fits ``height`` lines.

    Without a height, the picture has every main component but no subnets or regional services.
    """
    details = list(_Detail)
    if height is None:
        chosen = set(details[: details.index(_Detail.SUBNETS)])
        return _Layout(picture, width).draw(_select_rows(picture, chosen), chosen)
    chosen = set()
    for detail in details:
        if _count_lines(picture, chosen | {detail}) <= height:
            chosen.add(detail)
        elif detail in (_Detail.BOTTOM, _Detail.TOTAL):
            break
    rows = _select_rows(picture, chosen)
    if (excess := _count_lines(picture, chosen) - height) > 0:
        dropped = sorted(rows, key=lambda row: (row.part.key != picture.subject, _rank_row(row)))[
            -excess:
        ]
        rows = [row for row in rows if row not in dropped]
    return _Layout(picture, width).draw(rows, chosen)[:height]


def _is_core(row: Row) -> bool:
    part = row.part
    return bool(part.key in _CORE_PARTS or part.node_groups or part.place is Area.OTHER_CLUSTER)


def _rank_row(row: Row) -> tuple[bool, int]:
    key = row.part.key
    rank = _CORE_PARTS.index(key) if key in _CORE_PARTS else len(_CORE_PARTS)
    return row.change is Change.NONE, 1 if row.part.node_groups else rank


def _select_rows(picture: Picture, details: set[_Detail]) -> list[Row]:
    def is_shown(row: Row) -> bool:
        if _is_core(row) or (row.is_zonal and row.change is not Change.NONE):
            return True
        return (_Detail.MINOR_PARTS if row.is_zonal else _Detail.SERVICES) in details

    return [row for row in picture.rows if is_shown(row)]


def _count_lines(picture: Picture, details: set[_Detail]) -> int:
    """Return the height of the picture without drawing it."""
    rows = _select_rows(picture, details)
    places = {row.part.place for row in rows if row.is_zonal}
    heights = {
        _Detail.BOTTOM: 1,
        _Detail.TOTAL: 1
        + any(row.usd or row.change_usd for row in picture.rows if row not in rows),
        _Detail.SOFTWARE: bool(picture.software),
        _Detail.SUBNETS: sum(subnet.role in places for subnet in picture.architecture.subnets),
        _Detail.NETWORK: 1,
        _Detail.SPACING: max(0, sum(row.is_zonal for row in rows) - 1),
        _Detail.MARGINS: 2,
    }
    optional = sum(heights.get(detail, 0) for detail in details)
    return len(picture.architecture.outcomes) + 1 + len(rows) + optional


class _Layout:
    """The columns of a picture at one width: label, AZs, change and cost."""

    def __init__(self, picture: Picture, width: int) -> None:
        self._picture, self._width = picture, width
        changes = [row.change_dollars for row in picture.rows]
        widest_change = len(f"{sum(map(abs, changes)):+,}")
        has_changes = width >= _WIDTH_WITH_CHANGES
        self._change_width = max(_CHANGE_WIDTH, widest_change) if has_changes else 0
        total = format_cost(picture.rows, is_partial=picture.architecture.is_lower_bound)
        self._cost_width = max(_COST_WIDTH, len(total) + 1)
        room = width - self._cost_width - self._change_width
        count = max(1, len(picture.columns))
        narrowest, widest = _LABEL_WIDTHS
        label = min(widest, max(min(narrowest, room - 5 * count), room - 12 * max(3, count)))
        self._zones = ZoneColumns(picture.columns, min(room - label, count * _MAX_ZONE_WIDTH))
        self._label_width, self._middle_width = max(1, label), room - label

    def draw(self, rows: Sequence[Row], details: set[_Detail]) -> list[Content]:
        """Draw ``rows`` with the optional lines in ``details``."""
        architecture = self._picture.architecture
        lines = [_draw_outcome(outcome) for outcome in architecture.outcomes]
        if _Detail.NETWORK in details:
            vpc = mark_target(Content(architecture.vpc), VPC)
            place = mark_target(Content(architecture.region), model.REGION) + " · " + vpc
            lines.append((place if len(place) <= self._width else vpc).stylize(MUTED))
        if _Detail.MARGINS in details:
            lines.append(Content())
        heading = Content.styled("$/month".rjust(self._cost_width + self._change_width), MUTED)
        zones = mark_target(self._zones.draw_top(), ZONES)
        lines.append(self._align(self._explain_mark(), zones) + heading)
        lines += self._draw_zonal_rows([row for row in rows if row.is_zonal], details)
        if _Detail.BOTTOM in details:
            lines.append(self._align(self._draw_legend(), self._zones.draw_bottom()))
        if _Detail.SOFTWARE in details and self._picture.software:
            lines.append(self._draw_software())
        for row in (row for row in rows if not row.is_zonal):
            text = Content.styled(f" {row.part.region or row.part.detail}", FAINT)
            lines.append(self._draw_line(row, text))
        if _Detail.MARGINS in details:
            lines.append(Content())
        if _Detail.TOTAL in details:
            lines += self._draw_totals([row for row in self._picture.rows if row not in rows])
        return [cut_text(line, self._width, whole=COUNT) for line in lines]

    def _draw_zonal_rows(self, rows: Sequence[Row], details: set[_Detail]) -> Iterator[Content]:
        subnets = {subnet.role: subnet for subnet in self._picture.architecture.subnets}
        place: Area | SubnetRole | None = None
        for row in rows:
            if _Detail.SUBNETS in details and place is not row.part.place:
                place = row.part.place
                if isinstance(place, SubnetRole) and place in subnets:
                    title = mark_target(
                        Content.styled(subnets[place].title, f"italic {FAINT}"), VPC
                    )
                    yield self._align(title, self._zones.draw_texts(subnets[place].addresses))
            yield self._draw_line(row, self._zones.draw_row(row))
            if _Detail.SPACING in details and row is not rows[-1]:
                yield self._align(Content(), self._zones.draw_texts({}))

    def _draw_line(self, row: Row, middle: Content) -> Content:
        part, is_removed = row.part, row.change is Change.REMOVED
        sign = {Change.ADDED: "+ ", Change.REMOVED: "- "}.get(row.change, "")
        style = ERROR if part.status.lost else "" if row.change is Change.NONE else CHANGED
        label = Content.styled(f"{'' if row.is_zonal else sign}{row.label}", style)
        is_public = part.node_groups and part.place is SubnetRole.PUBLIC
        for fact in (part.brief if row.cells else "", "public" if is_public else ""):
            if fact and len(label) + len(fact) + 2 <= self._label_width:
                label += Content.styled(f" {fact}", FAINT if is_removed else MUTED)
        cost = "" if is_removed or part.cost is None else format_cost([row])
        line = self._align(label, middle) + self._draw_cost(row.change_dollars, cost)
        return mark_target(line, part.key)

    def _explain_mark(self) -> Content:
        picture = self._picture
        is_used = any(column.is_assumed for column in picture.columns) or any(
            part.is_assumed or (part.cost and part.cost.is_assumed)
            for part in picture.architecture.parts
        )
        return Content.styled(f"{model.ASSUMED} assumed", MUTED) if is_used else Content()

    def _draw_legend(self) -> Content:
        cells = (cell for row in self._picture.rows for cell in row.cells.values())
        has_spot = any(cell.member.spot for cell in cells)
        return Content.styled(f"{SPOT_NODE} Spot" if has_spot else "", FAINT)

    def _draw_software(self) -> Content:
        styles = {Change.ADDED: ("+ ", CHANGED), Change.REMOVED: ("- ", f"strike {FAINT}")}
        names = []
        for name, change in sorted(self._picture.software, key=lambda s: s[1] is Change.NONE):
            sign, style = styles.get(change, ("", MUTED))
            text = Content.styled(f"{sign}{name}", style)
            names.append(mark_target(text, f"{SOFTWARE_PREFIX}{name}"))
        label, separator = Content("In the cluster  "), Content.styled(" · ", FAINT)
        while names[1:] and separator.join(names).cell_length > self._width:
            names.pop()  # a name is whole or absent
        software = separator.join(names)
        indent = min(self._label_width + 1, self._width - software.cell_length)
        if indent < len(label):  # the names say more than their label
            return software
        return label.pad_right(indent - len(label)) + software

    def _draw_totals(self, hidden: Sequence[Row]) -> Iterator[Content]:
        rows = self._picture.rows
        if any(row.usd or row.change_usd for row in hidden):
            largest = sorted((row for row in hidden if row.usd), key=lambda row: -row.usd)
            listed = join_whole_names([row.label for row in largest], self._middle_width - 1)
            names = Content.styled(f" {listed}", FAINT)
            yield self._align(Content("Other"), names) + self._draw_sum(hidden)
        unseen = ", ".join(self._picture.architecture.unseen)
        note = Content.styled(f" excludes {unseen}", MUTED) if unseen else Content()
        total = self._draw_sum(rows, is_partial=self._picture.architecture.is_lower_bound)
        yield (self._align(Content("Total"), note) + total).stylize("bold")

    def _draw_sum(self, rows: Sequence[Row], *, is_partial: bool = False) -> Content:
        change = sum(row.change_dollars for row in rows)
        return self._draw_cost(change, format_cost(rows, is_partial=is_partial))

    def _draw_cost(self, dollars: int, cost: str) -> Content:
        change = f"{dollars:+,}" if dollars and self._change_width else ""
        return Content.assemble(
            (change.rjust(self._change_width), CHANGED), cost.rjust(self._cost_width)
        )

    def _align(self, label: Content, middle: Content) -> Content:
        """A long label may take room from a text, but not from the AZ columns."""
        room = self._label_width - 1
        if middle.plain.startswith(" "):
            room = max(room, label.cell_length)
        line = cut_text(label, room, pad=True) + " " + middle
        return cut_text(line, self._label_width + self._middle_width, pad=True, whole=COUNT)


def format_cost(rows: Sequence[Row], *, is_partial: bool = False) -> str:
    """Return the cost of ``rows`` in whole dollars, marked if it is assumed or incomplete."""
    usd = sum(row.dollars for row in rows)
    costs = [row.part.cost for row in rows if row.change is not Change.REMOVED]
    if not is_partial and all(cost is None or cost.complete for cost in costs):
        is_assumed = any(cost and cost.is_assumed for cost in costs)
        return f"{model.ASSUMED * is_assumed}{usd:,}"
    return f"≥{usd:,}" if usd else "?"


def _draw_outcome(outcome: model.Outcome) -> Content:
    symbol, style = OUTCOME_SYMBOLS[Outcome.UNAFFECTED if outcome.works else outcome.result]
    return Content.assemble((f"{symbol} {outcome.title}", f"bold {style}"), f"  {outcome.detail}")
