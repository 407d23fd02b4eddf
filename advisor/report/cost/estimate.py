"""Render a design's cost estimate as text, JSON, CSV or Markdown."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any, Final

from advisor.catalog import PriceLayer, Provenance, ProvenanceKind
from advisor.catalog.freshness import is_stale, max_age_days, summarize_freshness
from advisor.cost import Bill, Line
from advisor.cost.assumed_usage import AssumedUsage
from advisor.cost.charges import Charge
from advisor.cost.lines import format_plain_number
from advisor.cost.omissions import list_gaps
from advisor.cost.views import CostGrouping, Period, get_component_name, group_cost_lines
from advisor.evaluate import Evaluation
from advisor.model.imported.assumed_fields import mark_assumed
from advisor.model.markdown import (
    escape_literal,
    format_markdown_rows,
)
from advisor.model.text import printable
from advisor.report.cost.prices import label_price_kind
from advisor.report.import_report import format_assumed_values, get_assumed_values
from advisor.report.layout.columns import GAP, measure_columns
from advisor.report.layout.screen import DEFAULT_SCREEN, Cell, Screen, Style, join_blocks
from advisor.report.wording.findings import format_design_header
from advisor.report.wording.gaps import describe_design_gaps
from advisor.report.wording.totals import (
    describe_assumed_usage,
    describe_total,
    total_data,
)
from advisor.text import format_unit_price, format_usd

_UNVERIFIED_SOURCE: Final = "not checked against an AWS source; verify before use"


def number_price_sources(lines: Iterable[Line]) -> dict[Provenance, int]:
    """Number the distinct price sources in ``lines``, in order of first use."""
    named = (line.provenance for line in lines if line.provenance)
    return {origin: number for number, origin in enumerate(dict.fromkeys(named), start=1)}


def list_stale_lines(bill: Bill, today: date) -> list[Line]:
    """Return the nonzero lines whose price is past the age limit for its kind."""
    priced = (line for line in bill.lines if line.amount)
    return [line for line in priced if line.provenance and is_stale(line.provenance, today)]


def describe_price_basis(bill: Bill) -> str:
    """Say whether the estimate uses list prices or negotiated discounts."""
    agreed = any(x.provenance.kind is ProvenanceKind.AGREED for x in bill.lines if x.provenance)
    return (
        "prices before tax, with your negotiated discounts" if agreed else "list prices before tax"
    )


def format_source_tag(line: Line, numbers: Mapping[Provenance, int]) -> str:
    """Return a line's source tag: ``[3]`` for a list price, otherwise like ``[4 unverified]``.

    If the source is not in ``numbers``, the tag has only the price kind.
    """
    origin = line.provenance
    if origin is None:
        return f"[{line.reason}]"
    if origin not in numbers:
        return "" if origin.kind is ProvenanceKind.LIST else f"[{label_price_kind(origin.kind)}]"
    kind = "" if origin.kind is ProvenanceKind.LIST else f" {label_price_kind(origin.kind)}"
    return f"[{numbers[origin]}{kind}]"


def describe_price_source(origin: Provenance, today: date) -> str:
    """Describe a price's kind, date, layer (unless bundled) and source."""
    parts = [label_price_kind(origin.kind), origin.as_of or "undated"]
    if origin.layer is not PriceLayer.BUNDLED:
        parts.append(origin.layer.value)
    old = f", older than {max_age_days(origin.kind)} days" if is_stale(origin, today) else ""
    if origin.kind is ProvenanceKind.RECALLED:
        source = _UNVERIFIED_SOURCE
    else:
        # Only bundled prices need a link; refreshed prices came directly from AWS.
        unseen = origin.layer is PriceLayer.BUNDLED and origin.link is None
        source = f"{origin.source} (no link)" if unseen else origin.source
    return f"{', '.join(parts)}{old}: {source}"


def list_sources(numbers: Mapping[Provenance, int], today: date, screen: Screen) -> Iterator[str]:
    """Yield the numbered price sources as lines of text."""
    for origin, number in numbers.items():
        yield from screen.wrap_after(f"[{number}] ", describe_price_source(origin, today))


def summarize_price_freshness(bill: Bill, today: date) -> str:
    """Summarize the kinds and age of the prices, weighted by cost."""
    paid = [(x.provenance, x.amount) for x in bill.lines if x.provenance and x.amount]
    return summarize_freshness(paid, today)


_MARGIN: Final = "  "


@dataclass(frozen=True, slots=True)
class CostViewOptions:
    """Display options for a cost estimate: grouping, period and price sources."""

    by: CostGrouping = CostGrouping.CATEGORY
    per: Period = Period.MONTH
    sources: bool = False
    """Whether the text lists the source of every price."""

    def amount(self, line: Line, bill: Bill) -> Decimal | None:
        """Return a line's amount for the period, or ``None`` if it has no price."""
        return None if line.amount is None else self.per.amount(line.amount, bill.hours_per_month)

    def total(self, lines: Iterable[Line], bill: Bill) -> Decimal:
        """Return the sum of the displayed amounts."""
        return sum((self.amount(line, bill) or Decimal(0) for line in lines), Decimal("0.00"))

    def format_amount(self, usd: Decimal | None) -> str:
        """Format an amount. Hourly amounts get five decimals so that small ones stay visible."""
        if usd is None or self.per is not Period.HOUR:
            return format_usd(usd)
        return format_usd(usd, places=5)


def bill_text(
    evaluation: Evaluation,
    reference: str = "",
    view: CostViewOptions | None = None,
    remarks: Sequence[str] = (),
    screen: Screen = DEFAULT_SCREEN,
) -> str:
    """Render the total and the line items, for ``--by`` and ``--sources``."""
    bill, view = evaluation.bill, view or CostViewOptions()
    lines = format_design_header(evaluation, reference, screen)
    lines += ["", *format_exact_total(bill, view, screen)]
    lines += screen.wrap_each(describe_total(bill, names_gaps=False))
    return join_blocks(lines, format_cost_details(evaluation, view, remarks, screen))


def format_cost_details(
    evaluation: Evaluation, view: CostViewOptions, remarks: Sequence[str], screen: Screen
) -> list[str]:
    """Format the line items with their formulas, then ``remarks`` and notes on the prices."""
    bill = evaluation.bill
    total, parts = view.total(bill.lines, bill), group_cost_lines(bill, view.by)
    numbers = (
        number_price_sources(line for part in parts.values() for line in part)
        if view.sources
        else {}
    )
    lines = format_assumed_values(evaluation.design, screen)
    for name, section in parts.items():
        amount = view.total(section, bill)
        sums = view.format_amount(amount) + _format_share_of_total(amount, total)
        lines += ["", *screen.format_title(str(name), sums)] if name else [""]
        rows = [
            _format_line_item_row(same, bill, view, numbers)
            for same in group_lines_across_zones(section, view.by)
        ]
        lines += _format_line_items(rows, screen)
    for remark in remarks:
        lines += ["", *screen.wrap(remark)]
    if view.per is not Period.MONTH:
        lines += [
            "",
            *screen.wrap(
                f"Formulas show monthly values. Amounts and totals are converted to cost per "
                f"{view.per}."
            ),
        ]
    if numbers:
        lines += ["", screen.paint("Price sources:", Style.BOLD)]
        lines += list_sources(numbers, evaluation.today, screen)
    if bill.total:
        lines += ["", *screen.wrap(summarize_price_freshness(bill, evaluation.today))]
        if list_stale_lines(bill, evaluation.today):
            lines += screen.wrap(
                f"To update the prices, run: k8s-advisor prices refresh --region {bill.region}"
            )
        if not view.sources:
            lines += screen.wrap("Add --sources to list the source and date of every price.")
    return lines[1:]  # each part starts with a blank line


def _format_line_items(rows: Sequence[tuple[str, str, str]], screen: Screen) -> list[str]:
    """Format the rows as a table or, if that is too wide, with each formula below its item."""
    widths = measure_columns(rows)
    if len(_MARGIN) + sum(widths) + 2 * len(GAP) <= screen.width:
        cells = [(amount, label, Cell(formula, Style.DIM)) for amount, label, formula in rows]
        return screen.format_table((), cells, (0,), _MARGIN)
    lines = []
    for amount, label, formula in rows:
        margin = _MARGIN + amount.rjust(widths[0]) + GAP
        lines += screen.wrap_after(margin, label)
        lines += screen.wrap(formula, Style.DIM, " " * len(margin + GAP))
    return lines


def format_exact_total(bill: Bill, view: CostViewOptions, screen: Screen) -> list[str]:
    """Format the sum of the line items, which is a lower bound if one has no price."""
    bound = "at least " if bill.is_lower_bound else ""
    total = f"{bound}{view.format_amount(view.total(bill.lines, bill))}/{view.per}"
    return screen.wrap(
        f"Estimated cost: {total} in {bill.region} ({describe_price_basis(bill)}).", Style.BOLD
    )


def group_lines_across_zones(section: Sequence[Line], by: CostGrouping) -> list[list[Line]]:
    """Group the lines that differ only in their AZ."""
    if by is CostGrouping.LINE:
        return [[line] for line in section]
    found: dict[tuple[object, ...], list[Line]] = {}
    for line in section:
        what = (
            line.description, line.formula, line.amount, line.group, line.role, line.reason,
            line.provenance,
        )  # fmt: skip
        found.setdefault(what, []).append(line)
    return list(found.values())


def _format_share_of_total(amount: Decimal, total: Decimal) -> str:
    if not total:
        return ""
    share = amount / total
    return " (under 1%)" if 0 < share < Decimal("0.005") else f" ({share:.0%})"


def _format_line_item_row(
    lines: Sequence[Line], bill: Bill, view: CostViewOptions, numbers: Mapping[Provenance, int]
) -> tuple[str, str, str]:
    first = lines[0]
    each = view.amount(first, bill)
    amount = None if each is None else each * len(lines)
    formula = f"{len(lines)} x {first.formula}" if len(lines) > 1 else first.formula
    tag = format_source_tag(first, numbers)
    return (
        view.format_amount(amount),
        label_line_group(lines, bill, view.by),
        f"{formula} {tag}".rstrip(),
    )


def label_line_group(lines: Sequence[Line], bill: Bill, by: CostGrouping) -> str:
    """Return the label for a group of lines in a table that is grouped by ``by``."""
    first = lines[0]
    match by:
        case CostGrouping.LINE:
            return f"{first.resource}: {describe_line(first)}{_format_zone_list(lines)}"
        case CostGrouping.ZONE:
            return f"{get_component_name(first, bill)}: {describe_line(first)}"
        case _:
            return f"{label_line_item(first)}{_format_zone_list(lines)}"


def label_line_item(line: Line) -> str:
    """Return a line's description. Log charges also say which logs they are for."""
    if line.charge not in (Charge.LOG_INGESTION, Charge.LOG_STORAGE):
        return describe_line(line)
    source = line.resource.partition("/")[0].removeprefix("logs-").replace("-", " ")
    return describe_line(line, f"{source} logs")


def describe_line(line: Line, detail: str = "") -> str:
    """Return a line's description with ``detail``, marked if the line rests on a stand-in."""
    label = f"{line.description} ({detail})" if detail else line.description
    return mark_assumed(label) if line.is_assumed else label


def _format_zone_list(lines: Sequence[Line]) -> str:
    """Abbreviate the AZs of the lines, such as ``in eu-central-1a, b, c``."""
    zones = list(dict.fromkeys(line.zone for line in lines if line.zone))
    if not zones:
        return ""
    same_region = all(zone[:-1] == zones[0][:-1] for zone in zones)
    rest = [zone[-1] if same_region else zone for zone in zones[1:]]
    names = ", ".join((zones[0], *rest))
    return f" ({names})" if lines[0].region else f" in {names}"  # it already names its Region


def bill_data(
    evaluation: Evaluation, reference: str = "", view: CostViewOptions | None = None
) -> dict[str, Any]:
    """Return the cost estimate for JSON. Amounts are strings to keep them exact."""
    bill, view = evaluation.bill, view or CostViewOptions()
    return {
        "design": evaluation.design.name,
        "source": reference or evaluation.design.name,
        "as_of": evaluation.today.isoformat(),
        "region": bill.region,
        "currency": "USD",
        "period": str(view.per),
        "total": _format_exact_decimal(view.total(bill.lines, bill)),
        "assumed": get_assumed_values(evaluation.design),
        **total_data(bill),
        "stale_lines": len(list_stale_lines(bill, evaluation.today)),
        "stale_after_days": max_age_days(ProvenanceKind.LIST),
        "stale_after_days_by_kind": {
            x.kind.value: max_age_days(x.kind) for x in number_price_sources(bill.lines)
        },
        **{
            f"by_{by}": _sum_by_section(bill, view, by)
            for by in CostGrouping
            if by is not CostGrouping.LINE
        },
        "lines": [_serialize_line_item(line, bill, view) for line in bill.lines],
    }


def _sum_by_section(bill: Bill, view: CostViewOptions, by: CostGrouping) -> dict[str, str]:
    parts = group_cost_lines(bill, by).items()
    return {name: _format_exact_decimal(view.total(lines, bill)) for name, lines in parts}


CSV_COLUMNS: Final = (
    "design", "category", "component", "resource", "description", "zone", "quantity", "unit",
    "unit_price", "amount", "period", "formula", "kind", "source", "as_of", "layer",
    "note",
)  # fmt: skip


def bill_csv(
    evaluation: Evaluation, reference: str = "", view: CostViewOptions | None = None
) -> str:
    """Render the line items as CSV rows in `CSV_COLUMNS` order, without a header.

    Each gap is a row without an amount.
    """
    import csv
    from io import StringIO

    bill, view = evaluation.bill, view or CostViewOptions()
    common = {"design": reference or evaluation.design.name, "period": str(view.per)}
    written = StringIO()
    table = csv.DictWriter(written, CSV_COLUMNS, lineterminator="\n", extrasaction="ignore")
    rows = [_serialize_line_item(line, bill, view) for line in bill.lines]
    rows += (
        {"category": "Not included", "resource": gap.subject, "note": gap.describe()}
        for gap in list_gaps(evaluation.design)
    )
    for row in rows:
        table.writerow({name: _escape_csv_formula(cell) for name, cell in (common | row).items()})
    return written.getvalue()


def _escape_csv_formula(value: object) -> object:
    """Escape a value that a spreadsheet would interpret as a formula."""
    return f"'{value}" if isinstance(value, str) and value.startswith(("=", "+", "@")) else value


def _serialize_line_item(line: Line, bill: Bill, view: CostViewOptions) -> dict[str, Any]:
    provenance, amount = line.provenance, view.amount(line, bill)
    return {
        "resource": line.resource,
        "description": line.description,
        "category": str(line.category),
        "component": get_component_name(line, bill),
        "zone": line.zone,
        "quantity": _format_exact_decimal(line.quantity),
        "unit": line.unit,
        "unit_price": _format_exact_decimal(line.unit_price.usd) if line.unit_price else None,
        "amount": _format_exact_decimal(amount) if amount is not None else None,
        "formula": line.formula,
        "kind": provenance.kind.value if provenance else None,
        "source": provenance.source if provenance else None,
        "as_of": provenance.as_of if provenance else None,
        "link": provenance.link if provenance else None,
        "layer": provenance.layer.value if provenance else None,
        "note": "; ".join(filter(None, (line.reason, line.note))),
    }


def _format_exact_decimal(number: Decimal) -> str:
    """Format a number without an exponent."""
    return f"{number:f}"


_COLUMNS: Final = ("Item", "AZ", "Calculation", "Unrounded", "USD", "Unit price and source")


def bill_markdown(
    evaluation: Evaluation,
    reference: str = "",
    usage: AssumedUsage | None = None,
    idle_usd: Decimal = Decimal(0),
) -> str:
    """Render the cost estimate as Markdown that a reader can verify with a calculator.

    Each line has its formula, unrounded and rounded amount, and price source. Each section ends
    with its sum.
    """
    bill = evaluation.bill
    called = printable(reference or evaluation.design.name, 200)
    about = (
        f"Monthly cost in USD for {bill.region} as of {evaluation.today.isoformat()} "
        f"({describe_price_basis(bill)}). Each amount is rounded half up to the nearest cent. "
        f"Totals are sums of "
        f"the rounded amounts."
    )
    shown = (x for category in bill.by_category() for x in bill.lines if x.category is category)
    numbers = number_price_sources(shown)
    lines = [f"# Cost estimate for {escape_literal(called)}", "", about]
    for paragraph in describe_design_gaps(evaluation.design):
        lines += ["", escape_literal(paragraph)]
    for category, amount in bill.by_category().items():
        section = [line for line in bill.lines if line.category is category]
        lines += ["", f"## {category}", "", *_format_markdown_table(section, numbers)]
        lines += ["", f"{_format_sum_expression(section)} = **{format_usd(amount)}**"]
    lines += ["", "## Total", "", *_format_markdown_totals(bill, usage, idle_usd)]
    lines += ["", "## Price sources", ""]
    lines += [
        f"{number}. {escape_literal(describe_price_source(origin, evaluation.today))}"
        for origin, number in numbers.items()
    ]
    lines += ["", escape_literal(summarize_price_freshness(bill, evaluation.today))]
    return "\n".join(lines) + "\n"


def _format_markdown_table(section: Sequence[Line], numbers: Mapping[Provenance, int]) -> list[str]:
    rows = [_markdown_row(line, numbers) for line in section]
    return format_markdown_rows(_COLUMNS, rows, right=(3, 4))


def _markdown_row(line: Line, numbers: Mapping[Provenance, int]) -> list[str]:
    what = f"{line.resource}: {describe_line(line)}"
    if line.unit_price is None:
        return [
            *map(escape_literal, (what, line.zone or "", line.formula)),
            "",
            "unpriced",
            line.reason,
        ]
    origin = line.unit_price.provenance
    note = f" ({line.note})" if line.note else ""
    dated = f"{label_price_kind(origin.kind)}, {origin.as_of or 'undated'}"
    return [
        *map(escape_literal, (what, line.zone or "", f"{line.formula}{note}")),
        format_plain_number(line.quantity * line.unit_price.usd),
        str(line.amount),
        f"{format_unit_price(line.unit_price.usd)} per {line.unit}: {dated} [{numbers[origin]}]",
    ]


def _format_sum_expression(section: Sequence[Line]) -> str:
    """Write out a section's sum, combining consecutive equal amounts: ``3 x 83.95 + 6.09``."""
    terms: list[tuple[Decimal, int]] = []
    for line in section:
        if line.amount is None:
            continue
        if terms and terms[-1][0] == line.amount:
            terms[-1] = (line.amount, terms[-1][1] + 1)
        else:
            terms.append((line.amount, 1))
    return " + ".join(f"{n} x {amount}" if n > 1 else str(amount) for amount, n in terms) or "0.00"


def _format_markdown_totals(bill: Bill, usage: AssumedUsage | None, idle_usd: Decimal) -> list[str]:
    rows = [(str(name), str(amount)) for name, amount in bill.by_category().items()]
    qualifier = "at least " if bill.is_lower_bound else ""
    rows.append(("**Total**", f"**{qualifier}{bill.total}**"))
    total = format_markdown_rows(("Category", "USD"), rows, right=(1,))
    assumed = usage and describe_assumed_usage(usage, idle_usd=idle_usd)
    for note in filter(None, (assumed, *describe_total(bill))):
        total += ["", escape_literal(note)]
    return total
