"""The Cost page: the line items under the parts of the architecture picture."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from functools import partial
from typing import TYPE_CHECKING, Final

from textual.app import ComposeResult
from textual.containers import Vertical
from textual.content import Content

from advisor.catalog import ProvenanceKind
from advisor.catalog.freshness import is_stale, max_age_days
from advisor.cost.cost_drivers import find_cost_driver_field
from advisor.cost.lines import Line
from advisor.cost.views import CostGrouping
from advisor.report.architecture.regional_parts import RESOURCE_PURPOSES
from advisor.report.cost.estimate import (
    describe_line,
    describe_price_basis,
    group_lines_across_zones,
    list_stale_lines,
)
from advisor.report.cost.outlook import describe_undersizing
from advisor.report.cost.prices import label_price_kind
from advisor.report.wording.totals import describe_total, format_total
from advisor.sizing.counts import add_missing_nodes
from advisor.text import capitalize_first, format_dollars
from advisor.tui.messages import JumpWanted
from advisor.tui.picture import build_picture
from advisor.tui.picture.layout import format_cost
from advisor.tui.picture.rows import Row
from advisor.tui.rendering.summary import align_right, misses_budget_at_high_spot_prices
from advisor.tui.rendering.theme import CURSOR, MUTED, WARNING
from advisor.tui.rendering.wrapping import wrap_text
from advisor.tui.widgets.architecture import ArchitecturePicture, describe_for_pane
from advisor.tui.widgets.row_page import PageRow, RowPage, build_heading
from advisor.tui.widgets.summary import SummaryPane

if TYPE_CHECKING:
    from advisor.tui import WizardContext
    from advisor.tui.displayed import Evaluation

Jump = Callable[[str], None]
"""Opens the question for a field."""

_MAX_LARGEST: Final = 3
_MAX_LINES: Final = 8
_INDENT: Final = 4
_BAR_CELLS: Final = 20
"""The bar length for a part that makes up 100% of the cost."""


class CostView(RowPage):
    """The picture's parts with its figures, largest first. Enter opens a line item's question."""

    SCOPED_CSS = False
    DEFAULT_CSS = """
    #bill .page-rows { width: 50%; }
    #bill .page-results #requirements { display: none; height: 10; }
    #bill ArchitecturePicture { height: 1fr; }
    #bill .page-about { height: 9; }
    .-high #bill .page-about { height: 11; }
    /* The picture repeats the figures, so the names of the line items get its room. */
    .-narrow #bill .page-rows, .-wide #bill .page-rows { width: 62%; }
    .-narrow #bill .page-results, .-wide #bill .page-results { display: none; }
    .-narrow #bill .page-about, .-wide #bill .page-about { height: 100%; }
    """

    def __init__(self, evaluation: Evaluation, opening: WizardContext) -> None:
        super().__init__("bill")
        self._picture = ArchitecturePicture(classes="pane", is_detailed=True)
        self._picture.border_title = "Architecture"
        self._summary = SummaryPane(evaluation, with_exclusions=False)
        self._opening = opening

    def compose_below_text(self) -> ComposeResult:
        """Create the picture and the requirements."""
        yield Vertical(self._picture, self._summary, classes="page-results")

    def show(self, evaluation: Evaluation) -> None:
        """List the cost of ``evaluation``."""
        rows = [*self._iter_total_rows(evaluation), *iter_cost_rows(evaluation, self._jump)]
        self.show_rows(Content.assemble("Cost", (" · $/month", f"not bold {MUTED}")), rows)
        self._picture.show(evaluation)
        self._summary.show(evaluation)

    def _iter_total_rows(self, evaluation: Evaluation) -> Iterator[PageRow]:
        bill, opening = evaluation.bill, self._opening
        caveats = [f"{len(bill.unpriced)} unpriced"] if bill.unpriced else []
        notes = [f"{capitalize_first(describe_price_basis(bill))}.", *describe_total(bill)]
        if misses_budget_at_high_spot_prices(evaluation):
            notes.append("The budget is met at typical Spot prices, but not at high ones.")
        notes += _iter_old_price_notes(evaluation)
        if largest := _list_parts(evaluation)[:_MAX_LARGEST]:
            shares = (f"{part.label} {part.usd / (bill.total or 1):.0%}" for part in largest)
            notes.append(f"Largest parts: {', '.join(shares)}.")
        qualifier = "≥" if bill.is_lower_bound else ""
        yield PageRow(
            "total",
            Content.assemble(("Total", "bold"), *((f" · {text}", WARNING) for text in caveats)),
            Content.styled(f"{qualifier}{round(bill.total):,}   ", "bold"),
            title=f"{capitalize_first(format_total(bill))}/month",
            about=Content("\n".join(notes)),
        )
        grown = add_missing_nodes(evaluation.design, opening.catalog, simulate=False)
        if grown is not evaluation.design:
            larger = opening.evaluator(grown)
            yield PageRow(
                "too-small",
                Content.styled("▲ Too few nodes for the workload", WARNING),
                title="Too few nodes",
                about=Content(describe_undersizing(evaluation, larger)),
                action=("change the node count", partial(self._jump, "nodes.pools[0].desired")),
            )

    def _render_row(self, position: int) -> Content:
        """Wrap a line item's name and formula. Other pages cut the name and drop the note."""
        row = self.rows[position]
        if not row.note:
            return super()._render_row(position)
        width = max(20, self._list.scrollable_content_region.width - 1)
        marker = f"{CURSOR} " if position == self._cursor else "  "
        return render_line_item(row, Content.styled(marker, "bold $text-primary"), width)

    def _jump(self, path: str) -> None:
        self.post_message(JumpWanted(path))


def render_line_item(row: PageRow, marker: Content, width: int) -> Content:
    """Render the name, the amount and the formula, which goes below if the line is too short."""
    name, formula = marker + row.label, Content.styled(row.note, MUTED)
    room = width - row.value.cell_length - 1
    if name.cell_length + 2 + formula.cell_length <= room:
        return align_right(name, formula + " " + row.value, width)
    first, *rest = wrap_text(name, room, _MAX_LINES, indent=_INDENT)
    rest += wrap_text(formula.pad_left(_INDENT), width, _MAX_LINES, indent=_INDENT)
    return Content("\n").join([align_right(first, row.value, width), *rest])


def _iter_old_price_notes(evaluation: Evaluation) -> Iterator[str]:
    if old := list_stale_lines(evaluation.bill, evaluation.today):
        usd = format_dollars(sum((line.amount for line in old if line.amount), Decimal(0)))
        largest = max(old, key=lambda line: line.amount or 0)
        assert largest.provenance is not None, "only a dated price can be stale"
        as_of = largest.provenance.as_of
        since = f" That price is from {as_of}." if as_of else ""
        yield f"{usd} of the total uses outdated prices."
        yield f'The largest share of that is "{largest.description}".{since}'


def _list_parts(evaluation: Evaluation) -> Sequence[Row]:
    return sorted(build_picture(describe_for_pane(evaluation)).rows, key=lambda part: -part.usd)


def iter_cost_rows(evaluation: Evaluation, jump: Jump | None = None) -> Iterator[PageRow]:
    """Yield a heading for each part of the picture, followed by its line items."""
    bill, listed = evaluation.bill, set[int]()
    for row in _list_parts(evaluation):
        if (cost := row.part.cost) is None:
            continue
        bar = "━" * round(_BAR_CELLS * row.usd / (bill.total or 1))
        figure = Content.assemble((bar, "$primary"), (f" {format_cost([row]):>6}   ", "bold"))
        yield build_heading(row.label, figure)
        yield from _iter_line_rows(row.part.key, cost.lines, evaluation.today, jump)
        listed.update(map(id, cost.lines))
    if others := [line for line in bill.lines if id(line) not in listed]:
        yield build_heading("Not in the picture")
        yield from _iter_line_rows("other", others, evaluation.today, jump)


def _distinguish_lines(lines: Sequence[Line]) -> str:
    """Return what sets lines apart from others with their description: a purpose, or their AZs."""
    first = lines[0]
    if purpose := RESOURCE_PURPOSES.get(first.resource):
        return purpose
    spot = ["Spot"] if "spot" in first.resource.split("/")[1:] else []
    zones = dict.fromkeys(line.zone for line in lines if line.zone)
    return ", ".join((*spot, *zones)) or first.group or first.resource


def _iter_line_rows(
    part: str, lines: Sequence[Line], today: date, jump: Jump | None
) -> Iterator[PageRow]:
    groups = group_lines_across_zones(lines, CostGrouping.COMPONENT)
    groups = sorted(groups, key=lambda group: -(group[0].amount or 0) * len(group))
    uses = Counter(group[0].description for group in groups)
    for position, group in enumerate(groups):
        line, path = group[0], find_cost_driver_field(group[0])
        name = describe_line(line, _distinguish_lines(group) if uses[line.description] > 1 else "")
        figure = "unpriced" if line.amount is None else f"{line.amount * len(group):,.2f}"
        formula = f"{len(group)} x {line.formula}" if group[1:] else line.formula
        yield PageRow(
            f"{part}-{position}",
            Content.assemble(name, (f" {_get_non_list_price_label(line)}".rstrip(), WARNING)),
            Content.styled(f"{figure:>9}", WARNING if line.amount is None else ""),
            formula,
            name,
            _render_line_item_detail(group, formula, today),
            ("go to the question", partial(jump, path)) if path and jump else None,
        )


def _get_non_list_price_label(line: Line) -> str:
    """Return the label for a price that is not a list price, or an empty string."""
    origin = line.provenance
    if origin is None or origin.kind in (ProvenanceKind.LIST, ProvenanceKind.SPOT):
        return ""  # the description of a line already says that it is Spot
    return label_price_kind(origin.kind)


def _render_line_item_detail(group: Sequence[Line], formula: str, today: date) -> Content:
    line = group[0]
    zones = sorted({each.zone for each in group if each.zone})
    where = f" in {', '.join(zones)}" if zones else ""
    parts: list[str | tuple[str, str]] = [f"{formula} per {line.unit}{where}\n"]
    if line.note:
        parts.append(f"{line.note}\n")
    if line.reason:
        parts.append((f"▲ No price: {line.reason}\n", "$text-warning"))
    if line.provenance is not None:
        origin = line.provenance
        known = (
            f"{label_price_kind(origin.kind)}, {origin.as_of or 'undated'}, {origin.layer.value}"
        )
        parts += [("Price: ", MUTED), known]
        if is_stale(origin, today):
            parts.append((f", older than {max_age_days(origin.kind)} days", "$text-warning"))
        parts.append((f"\n{origin.source}", MUTED))
    return Content.assemble(*parts)
