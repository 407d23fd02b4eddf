"""Fits a picture to a pane. A low pane drops details first, and then the least important rows."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from enum import Enum, auto
from typing import Final

from textual.content import Content

from advisor.model.vocabulary import SubnetRole
from advisor.report.architecture import model
from advisor.report.architecture.model import Area
from advisor.report.wording.scenarios import OUTCOME_LABELS
from advisor.scenarios import Outcome
from advisor.text import format_count
from advisor.tui.picture.cells import CHANGED, COUNT, SPOT_NODE, ZoneColumns
from advisor.tui.picture.rows import Change, Dollars, Picture, Row, compute_remainder, round_cost
from advisor.tui.picture.targets import SOFTWARE_PREFIX, ZONES, mark_target
from advisor.tui.rendering.outcomes import OUTCOME_SYMBOLS
from advisor.tui.rendering.theme import ERROR, FAINT, MUTED
from advisor.tui.rendering.wrapping import cut_text, join_whole_names, wrap_text

_COST_WIDTH: Final = 7
_CHANGE_WIDTH: Final = 6
_WIDTH_WITH_CHANGES: Final = 58
_BORDER_LINES: Final = 2
_WIDTH_WITH_CAUSES: Final = 58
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

    TOTAL = auto()
    OTHER = auto()
    """A separate line for the parts that are left out. Otherwise the bottom border has them."""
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
    details, outcomes = list(_Detail), _draw_outcomes(picture.architecture.outcomes, width)
    if height is None:
        chosen = set(details[: details.index(_Detail.SUBNETS)])
        return outcomes + _Layout(picture, width).draw(_select_rows(picture, chosen), chosen)
    room, chosen = height - len(outcomes), set()
    if not picture.is_detailed:
        details.remove(_Detail.NETWORK)
        details.remove(_Detail.SERVICES)
    if not (picture.is_detailed and _Layout(picture, width).has_room_for_subnets):
        details.remove(_Detail.SUBNETS)
    for detail in details:
        if _count_lines(picture, chosen | {detail}) <= room:
            chosen.add(detail)
        elif detail in (_Detail.TOTAL, _Detail.OTHER):
            break
    rows = _select_rows(picture, chosen)
    excess = _count_lines(picture, chosen) - room
    # Costs add up only with the bottom line, which a failure's outcomes need for a row.
    with_costs = excess <= 0 or (not outcomes and room > _BORDER_LINES)
    if excess > 0:
        ranked = sorted(rows, key=lambda row: (row.part.key != picture.subject, _rank_row(row)))
        kept = ranked[: max(0, room - _BORDER_LINES if with_costs else room - 1)]
        rows = [row for row in rows if row in kept]
    return (outcomes + _Layout(picture, width, with_costs=with_costs).draw(rows, chosen))[:height]


def _is_core(row: Row) -> bool:
    part = row.part
    return bool(part.key in _CORE_PARTS or part.node_groups or part.place is Area.OTHER_CLUSTER)


def _rank_row(row: Row) -> tuple[bool, int, Decimal]:
    key = row.part.key
    rank = _CORE_PARTS.index(key) if key in _CORE_PARTS else len(_CORE_PARTS)
    return row.change is Change.NONE, 1 if row.part.node_groups else rank, -row.usd


def _select_rows(picture: Picture, details: set[_Detail]) -> list[Row]:
    def is_shown(row: Row) -> bool:
        if _is_core(row) or (row.is_zonal and row.change is not Change.NONE):
            return True
        return (_Detail.MINOR_PARTS if row.is_zonal else _Detail.SERVICES) in details

    return [row for row in picture.rows if is_shown(row)]


def _list_other_rows(picture: Picture, shown: Sequence[Row]) -> list[Row]:
    """List the rows that are left out although they have a cost, the most expensive first."""
    others = (row for row in picture.rows if row not in shown and (row.usd or row.change_usd))
    return sorted(others, key=lambda row: -row.usd)


def _count_lines(picture: Picture, details: set[_Detail]) -> int:
    """Return the height of the picture below its outcomes, without drawing it."""
    rows = _select_rows(picture, details)
    places = {row.part.place for row in rows if row.is_zonal}
    heights = {
        _Detail.TOTAL: 1,
        _Detail.OTHER: bool(_list_other_rows(picture, rows)),
        _Detail.SOFTWARE: bool(picture.software),
        _Detail.SUBNETS: sum(subnet.role in places for subnet in picture.architecture.subnets),
        _Detail.NETWORK: 1,
        _Detail.SPACING: max(0, sum(row.is_zonal for row in rows) - 1),
        _Detail.MARGINS: 2,
    }
    optional = sum(heights.get(detail, 0) for detail in details)
    return _BORDER_LINES + len(rows) + optional


class _Layout:
    """The columns of a picture at one width: label, AZs, change and cost."""

    def __init__(self, picture: Picture, width: int, *, with_costs: bool = True) -> None:
        self._picture, self._width, self._with_costs = picture, width, with_costs
        changes = [round_cost([row]).change for row in picture.rows]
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

    @property
    def has_room_for_subnets(self) -> bool:
        """Whether the titles of the subnets fit whole."""
        subnets = self._picture.architecture.subnets
        return all(len(subnet.title) < self._label_width for subnet in subnets)

    def draw(self, rows: Sequence[Row], details: set[_Detail]) -> list[Content]:
        """Draw ``rows`` with the optional lines in ``details``."""
        architecture = self._picture.architecture
        lines, others = [], _list_other_rows(self._picture, rows)
        remainder = compute_remainder(self._picture, rows)
        rest = Dollars(max(0, remainder.cost), remainder.change) if others else Dollars(0, 0)
        if _Detail.NETWORK in details:
            vpc = Content(architecture.vpc)
            place = Content(architecture.region) + " · " + vpc
            lines.append((place if len(place) <= self._width else vpc).stylize(MUTED))
        if _Detail.MARGINS in details:
            lines.append(Content())
        heading = Content.styled("$/month".rjust(self._cost_width + self._change_width), MUTED)
        zones = mark_target(self._zones.draw_top(), ZONES)
        lines.append(
            self._align(self._explain_mark(), zones) + (heading if self._with_costs else "")
        )
        lines += self._draw_zonal_rows([row for row in rows if row.is_zonal], details)
        lines.append(self._draw_bottom(() if _Detail.OTHER in details else others, rest))
        if _Detail.SOFTWARE in details and self._picture.software:
            lines.append(self._draw_software())
        for row in (row for row in rows if not row.is_zonal):
            detail = row.part.region or row.part.detail
            whole = join_whole_names(detail.split(", "), self._middle_width - 1)
            text = Content.styled(f" {whole or detail}", FAINT)
            lines.append(self._draw_line(row, text))
        if _Detail.MARGINS in details:
            lines.append(Content())
        if _Detail.OTHER in details and others:
            lines.append(self._draw_others(others, rest))
        if _Detail.TOTAL in details:
            lines.append(self._draw_total())
        return [cut_text(line, self._width, whole=COUNT) for line in lines]

    def _draw_zonal_rows(self, rows: Sequence[Row], details: set[_Detail]) -> Iterator[Content]:
        subnets = {subnet.role: subnet for subnet in self._picture.architecture.subnets}
        place: Area | SubnetRole | None = None
        for row in rows:
            if _Detail.SUBNETS in details and place is not row.part.place:
                place = row.part.place
                if isinstance(place, SubnetRole) and place in subnets:
                    title = Content.styled(subnets[place].title, f"italic {FAINT}")
                    yield self._align(title, self._zones.draw_texts(subnets[place].addresses))
            yield self._draw_line(row, self._zones.draw_row(row))
            if _Detail.SPACING in details and row is not rows[-1]:
                yield self._align(Content(), self._zones.draw_texts({}))

    def _draw_line(self, row: Row, middle: Content) -> Content:
        part, is_removed = row.part, row.change is Change.REMOVED
        sign = {Change.ADDED: "+ ", Change.REMOVED: "- "}.get(row.change, "")
        if part.status.lost:
            style = ERROR
        else:
            style = "" if row.change is Change.NONE else CHANGED
        label = Content.styled(f"{'' if row.is_zonal else sign}{row.label}", style)
        is_public = part.node_groups and part.place is SubnetRole.PUBLIC
        for fact in (part.brief if row.cells else "", "public" if is_public else ""):
            if fact and len(label) + len(fact) + 2 <= self._label_width:
                label += Content.styled(f" {fact}", FAINT if is_removed else MUTED)
        cost = "" if is_removed or part.cost is None else format_cost([row])
        line = self._align(label, middle) + self._draw_cost(round_cost([row]).change, cost)
        return mark_target(line, part.key)

    def _explain_mark(self) -> Content:
        picture = self._picture
        is_used = any(column.is_assumed for column in picture.columns) or any(
            part.is_assumed or (part.cost and part.cost.is_assumed)
            for part in picture.architecture.parts
        )
        return Content.styled(f"{model.ASSUMED} assumed", MUTED) if is_used else Content()

    def _draw_bottom(self, others: Sequence[Row], rest: Dollars) -> Content:
        if others:
            line = self._align(Content(self._name_others(others)), self._zones.draw_bottom())
            return line + self._draw_rest(others, rest)
        cells = (cell for row in self._picture.rows for cell in row.cells.values())
        has_spot = any(cell.member.spot for cell in cells)
        legend = Content.styled(f"{SPOT_NODE} Spot" if has_spot else "", FAINT)
        return self._align(legend, self._zones.draw_bottom())

    def _name_others(self, others: Sequence[Row]) -> str:
        """Name the main parts that a low pane adds to Other, since they change its amount."""
        folded = [row.label for row in others if _is_core(row)]
        if not folded:
            return "Other"
        named = ", ".join((*folded, "other"))
        return named if len(named) < self._label_width else "All the rest"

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

    def _draw_others(self, others: Sequence[Row], rest: Dollars) -> Content:
        listed = join_whole_names([row.label for row in others if row.usd], self._middle_width - 1)
        names = Content.styled(f" {listed}", FAINT)
        return self._align(Content("Other"), names) + self._draw_rest(others, rest)

    def _draw_total(self) -> Content:
        architecture, line = self._picture.architecture, Content("Total")
        width = self._label_width + self._middle_width
        if unseen := architecture.unseen:
            prefix = " excludes "
            names = join_whole_names(unseen, width - len(line) - len(prefix))
            note = f"{prefix}{names or format_count(len(unseen), 'item')}"
            indent = min(self._label_width, width - len(note))
            line = line.pad_right(max(0, indent - len(line))) + Content.styled(note, MUTED)
        rows = self._picture.rows
        cost = format_cost(rows, is_partial=architecture.is_lower_bound)
        total = self._draw_cost(round_cost(rows).change, cost)
        return (cut_text(line, width, pad=True) + total).stylize("bold")

    def _draw_rest(self, others: Sequence[Row], rest: Dollars) -> Content:
        return self._draw_cost(rest.change, _mark_cost(rest.cost, others))

    def _draw_cost(self, dollars: int, cost: str) -> Content:
        if not self._with_costs:
            return Content()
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
    return _mark_cost(round_cost(rows).cost, rows, is_partial=is_partial)


def _mark_cost(usd: int, rows: Sequence[Row], *, is_partial: bool = False) -> str:
    costs = [row.part.cost for row in rows if row.change is not Change.REMOVED]
    if not is_partial and all(cost is None or cost.complete for cost in costs):
        is_assumed = any(cost and cost.is_assumed for cost in costs)
        return model.mark_if_assumed(f"{usd:,}", is_assumed)
    return f"≥{usd:,}" if usd else "?"


def _draw_outcomes(outcomes: Sequence[model.Outcome], width: int) -> list[Content]:
    """Draw each outcome with its cause. A narrow pane leaves out a cause that does not fit."""
    lines = []
    for outcome in outcomes:
        result = Outcome.UNAFFECTED if outcome.works else outcome.result
        symbol, style = OUTCOME_SYMBOLS[result]
        title = Content.styled(f"{symbol} {outcome.title}", f"bold {style}")
        line = title + f"  {outcome.detail}"
        is_cut = line.cell_length > width and width < _WIDTH_WITH_CAUSES
        if is_cut and result is not Outcome.UNKNOWN:  # "Unknown" alone tells nothing
            line = title + f"  {OUTCOME_LABELS[result]}"
        lines += wrap_text(line, width, 2, indent=2)
    return lines
