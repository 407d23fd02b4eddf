"""The screen that compares designs side by side, and the dialog that selects them."""

from __future__ import annotations

import textwrap
from collections.abc import Callable, Iterator, Sequence
from decimal import Decimal
from typing import TYPE_CHECKING, Any, ClassVar, Final

from textual.app import App, ComposeResult
from textual.binding import Binding, BindingType
from textual.content import Content
from textual.screen import Screen
from textual.widgets import Static

from advisor import presets
from advisor.availability import DowntimeRange, Estimate
from advisor.compare import (
    Comparison,
    ComparisonRow,
    DecisionDifferenceRow,
    DesignTransition,
    compare,
    pick_best_design,
)
from advisor.decisions import STEPS
from advisor.errors import AdvisorError
from advisor.report import downtime
from advisor.report.text import capitalize_first, format_count
from advisor.rules import Finding
from advisor.tui.messages import DesignWanted
from advisor.tui.screens.dialogs import show_error_dialog
from advisor.tui.screens.picker import Picker, PickerItem
from advisor.tui.small_terminal import TooSmall, update_focus_after_resize
from advisor.tui.theme import ONE_WAY, SEVERITY_SYMBOLS
from advisor.tui.widgets.detail_list import (
    Detailed,
    DetailRow,
    build_heading_row,
    pad_or_truncate,
    truncate_text,
)
from advisor.tui.widgets.footer import Footer

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.rules import RuleBook
    from advisor.tui import WizardContext
    from advisor.tui.open_design import OpenDesign


# --- table rows ----------------------------------------------------------------------------------

_MUTED: Final = "$foreground-muted"
_BETTER: Final = "$text-success"
_STEP_TITLES: Final = {info.step: info.title for info in STEPS}


def compute_column_widths(width: int, number: int) -> tuple[int, int]:
    """Return the width of the label column and of each value column."""
    each = max(8, min(30, (width * 2 // 3) // number))
    return max(10, width - each * number - 2), each


def render_header(
    comparison: Comparison, names: Sequence[str], width: int, advice: str = ""
) -> Content:
    """Render the summary sentences, the downtime headline and the column headings."""
    said = [*_describe_steps(comparison, names), _describe_downtime(comparison, names)]
    sentences = [line for each in said for line in textwrap.wrap(each, width)]
    heads = [*names, "Difference"] if len(names) == 2 else names
    label, each = compute_column_widths(width, len(heads))
    cells = "".join(truncate_text(name, each - 1).rjust(each) for name in heads)
    lines = Content.assemble(
        "\n".join(sentences), "\n", (truncate_text(advice, width), _BETTER), "\n"
    )
    return Content.assemble(lines, (" " * (label + 2) + cells, "bold"))


def _describe_steps(comparison: Comparison, names: Sequence[str]) -> Iterator[str]:
    """Yield one sentence per design that compares it with the previous design."""
    for step in comparison.steps:
        before, after = (comparison.evaluations[i].availability for i in (step.to - 1, step.to))
        parts = [
            f"${_format_whole_dollars(abs(step.usd))}/month {'more' if step.usd > 0 else 'less'}"
        ]
        if not step.usd_known:
            parts = ["cost difference unknown"]
        elif not step.usd:
            parts = ["same cost"]
        parts += downtime.list_changes(before, after)
        if step.own_work:
            direction = "more" if step.own_work > 0 else "fewer"
            parts.append(format_count(abs(step.own_work), f"{direction} self-managed component"))
        yield f"{names[step.to]} vs. {names[step.to - 1]}: {', '.join(parts)}"


def _describe_downtime(comparison: Comparison, names: Sequence[str]) -> str:
    """Return the downtime headline of every design in one line."""
    return "Downtime: " + ", ".join(
        f"{name} {downtime.format_headline(each.availability)}"
        for name, each in zip(names, comparison.evaluations, strict=True)
    )


def build_comparison_rows(comparison: Comparison, names: Sequence[str]) -> list[DetailRow]:
    """Return all rows of the comparison table."""
    return list(_iter_comparison_rows(comparison, names))


def _iter_comparison_rows(comparison: Comparison, names: Sequence[str]) -> Iterator[DetailRow]:
    yield build_heading_row("usd", "Cost (USD/month, list price)")
    yield from _cost_rows(comparison, names)
    yield build_heading_row("minutes", "Estimated downtime")
    yield from _downtime_rows(comparison, names)
    yield build_heading_row("findings", "Findings")
    yield from _build_numeric_rows("findings", comparison.findings, names, str, int)
    yield build_heading_row("machines", "Instances")
    yield from _build_numeric_rows("machines", comparison.machines, names, str, None)
    for transition in comparison.transitions:
        yield from _build_transition_rows(transition, names)
    doors = len(comparison.one_way_doors)
    note = f"{ONE_WAY} {doors} irreversible on a running cluster" if doors else ""
    if not comparison.differences:
        yield build_heading_row("same", "All settings are the same")
    step = ""
    for each in comparison.differences:
        if each.step != step:
            step = each.step
            yield build_heading_row(f"step-{step}", _STEP_TITLES[each.step], note)
            note = ""
        yield _build_setting_row(each, names)


def _cost_rows(comparison: Comparison, names: Sequence[str]) -> Iterator[DetailRow]:
    """Yield the totals and categories. None is highlighted as cheapest if prices are missing."""
    bills = [each.bill for each in comparison.evaluations]
    *categories, total = comparison.costs
    totals = [total]
    if any(bill.commitments for bill in bills):
        amounts = tuple(bill.total_without_commitment for bill in bills)
        totals.append(ComparisonRow("No Savings Plan/RI", amounts))
    if not any(bill.is_lower_bound for bill in bills):
        yield from _build_numeric_rows(
            "usd", [*totals, *categories], names, _format_whole_dollars, _get_cost_sort_key
        )
        return
    signs = ["≥" if bill.is_lower_bound else "" for bill in bills]
    for line in totals:
        cells = tuple(
            sign + _format_whole_dollars(usd) for sign, usd in zip(signs, line.values, strict=True)
        )
        yield from _build_numeric_rows("usd", [ComparisonRow(line.label, cells)], names, str, None)
    yield from _build_numeric_rows("usd", categories, names, _format_whole_dollars, None)


def _downtime_rows(comparison: Comparison, names: Sequence[str]) -> Iterator[DetailRow]:
    """Yield workload downtime and its percentage, followed by the secondary figures."""
    results = [each.availability for each in comparison.evaluations]
    workload = tuple(each.serving.estimate if each.serving.applies else None for each in results)
    percentages = tuple(downtime.format_percent(each.base) if each else "-" for each in workload)
    secondary: dict[str, list[Estimate | None]] = {
        downtime.DESIGN_SHARE_LABEL: [
            r.serving.own if r.serving.applies else None for r in results
        ],
        downtime.API_LABEL: [r.api.estimate for r in results],
        downtime.DATA_LABEL: [r.state.estimate if r.state.applies else None for r in results],
    }
    yield from _build_numeric_rows(
        "minutes",
        [ComparisonRow(downtime.WORKLOAD_LABEL, workload)],
        names,
        _format_downtime_cell,
        _get_base_case_minutes,
    )
    yield from _build_numeric_rows(
        "minutes", [ComparisonRow("Workload availability", percentages)], names, str, None
    )
    lines = [ComparisonRow(label, tuple(values)) for label, values in secondary.items()]
    yield from _build_numeric_rows(
        "minutes", lines, names, _format_downtime_cell, _get_base_case_minutes
    )


def _build_numeric_rows(
    section: str,
    lines: Sequence[ComparisonRow],
    names: Sequence[str],
    show: Callable[[Any], str],
    weigh: Callable[[Any], Any] | None,
) -> Iterator[DetailRow]:
    """Yield numeric rows. If ``weigh`` is given, the lowest value in each is highlighted."""
    for line in lines:
        weights = [None if v is None else weigh(v) for v in line.values] if weigh else []
        known = [weight for weight in weights if weight is not None]
        least = min(known) if known and len(set(known)) > 1 else None
        best = [least is not None and weight == least for weight in weights]
        cells = [show(value) for value in line.values]
        if len(names) == 2:
            cells.append(_format_difference(*known) if len(known) == 2 else "")
        yield DetailRow(
            f"{section}-{line.label}",
            _make_row_renderer("  ", line.label, cells, best),
            _render_row_detail(
                capitalize_first(line.label),
                [_format_detail_value(value) for value in line.values],
                names,
            ),
        )


def _format_difference(one: Any, other: Any) -> str:
    """Format the second value minus the first. Empty if the difference is negligible."""
    more = other - one
    if isinstance(more, float):  # minutes of downtime
        return downtime.format_change(more, "") if abs(more) >= downtime.SMALLEST_SHOWN else ""
    return f"{more:+,.0f}" if abs(more) >= 0.5 else ""


def _make_row_renderer(
    mark: str, label: str, cells: Sequence[str], best: Sequence[bool] = ()
) -> Callable[[int], Content]:
    def draw(width: int) -> Content:
        label_width, each = compute_column_widths(width, len(cells))
        parts = [
            Content.styled(truncate_text(cell, each - 1).rjust(each), _BETTER if good else "")
            for cell, good in zip(cells, [*best, *[False] * (len(cells) - len(best))], strict=True)
        ]
        name = _prefix_severity_symbol(label)
        style = "$text-warning" if mark.strip() else ""
        return Content.assemble((mark, style), pad_or_truncate(name, label_width), *parts)

    return draw


def _prefix_severity_symbol(label: str) -> str:
    for severity, (glyph, _) in SEVERITY_SYMBOLS.items():
        if label == severity.value:
            return f"{glyph} {label}"
    return label


def _build_setting_row(difference: DecisionDifferenceRow, names: Sequence[str]) -> DetailRow:
    mark = f"{ONE_WAY} " if difference.one_way else "  "
    answers = [answer or "-" for answer in difference.answers]
    detail = _render_row_detail(difference.title, answers, names)
    if difference.one_way:
        detail = Content.assemble(
            detail, (f"\n{ONE_WAY} Irreversible: ", "$text-warning"), difference.one_way
        )
    return DetailRow(
        f"decision-{difference.path}",
        _make_row_renderer(
            mark, difference.title, [*answers, ""] if len(answers) == 2 else answers
        ),
        detail,
        path=difference.path,
    )


def _build_transition_rows(
    transition: DesignTransition, names: Sequence[str]
) -> Iterator[DetailRow]:
    """Yield the findings about changing the first design into another, if there are any."""
    if transition.findings:
        title = f"Changing a running cluster from {names[0]} to {names[transition.to]}"
        yield build_heading_row(f"transition-{transition.to}", title)
    for finding in transition.findings:
        glyph, style = SEVERITY_SYMBOLS[finding.severity]
        yield DetailRow(
            f"transition-{transition.to}-{finding.rule}-{finding.path}",
            _make_finding_renderer(finding, glyph, style),
            Content.assemble(
                (finding.title, "bold"),
                f"\n{finding.message}\n",
                ("Fix  ", "$text-success"),
                f"{finding.remedy}\n",
                ("Why  ", "$text-primary"),
                finding.why,
            ),
            path=finding.path,
        )


def _make_finding_renderer(finding: Finding, glyph: str, style: str) -> Callable[[int], Content]:
    def draw(width: int) -> Content:
        rule = f"{finding.rule:<9}"
        title = truncate_text(finding.title, width - 2 - len(rule))
        return Content.assemble((f"{glyph} ", style), (rule, _MUTED), title)

    return draw


def _render_row_detail(title: str, answers: Sequence[str], names: Sequence[str]) -> Content:
    width = max(len(name) for name in names) + 2
    lines = [Content.styled(title, "bold")]
    for name, answer in zip(names, answers, strict=True):
        lines.append(Content.assemble((name.ljust(width), _MUTED), answer))
    return Content("\n").join(lines)


def _format_whole_dollars(usd: Decimal) -> str:
    return f"{usd.quantize(Decimal(1)):,}"


def _get_cost_sort_key(usd: Decimal) -> Decimal:
    return usd


def _format_downtime_cell(estimate: DowntimeRange | None) -> str:
    return "-" if estimate is None else downtime.format_downtime(estimate.base)


def _get_base_case_minutes(estimate: DowntimeRange) -> float:
    return estimate.base


def _format_detail_value(value: Any) -> str:
    if value is None:
        return "not applicable"
    return f"${value:,.2f}" if isinstance(value, Decimal) else str(value)


class CompareScreen(Screen[None]):
    """Compares the cost, downtime, findings and settings of two or more designs."""

    CSS_PATH: ClassVar = ["design.tcss", "compare.tcss"]

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("escape,d", "app.pop_screen", "Back", key_display="Esc", id="compare.back"),
        Binding("o", "open", "Open best design", id="compare.open"),
        Binding("plus,c", "app.compare", "Select designs", key_display="c", id="compare.other"),
        Binding("question_mark,f1", "app.keys", "Help", key_display="?", id="compare.help"),
        Binding("q", "app.leave", "Quit", id="compare.quit"),
    ]

    def __init__(
        self,
        names: Sequence[str],
        evaluations: Sequence[Evaluation],
        rules: RuleBook | None = None,
        references: Sequence[str] = (),
    ) -> None:
        """Create the screen. With ``rules``, changes from the first design are also checked.

        ``references`` contains the name that opens each design, or an empty string for the open
        one.
        """
        super().__init__()
        self._references = tuple(references)
        self._better = pick_best_design(evaluations)
        self._names = tuple(names)
        self._comparison = compare(evaluations, rules)
        self._today = evaluations[0].today

    def compose(self) -> ComposeResult:
        """Create the banner, table and footer."""
        about = f"   {len(self._names)} designs, at list price, as of {self._today}"
        title = Content.assemble(
            (" k8s-advisor ", "bold $text-primary"),
            ("│ ", "$foreground-disabled"),
            ("Compare", "bold"),
            (about, "$foreground-muted"),
        )
        yield Static(title, id="banner")
        yield Detailed(id="comparison")
        yield Footer()
        yield TooSmall()

    def on_mount(self) -> None:
        """Show the rows."""
        view = self.query_one(Detailed)
        view.show(
            self._render_header,
            build_comparison_rows(self._comparison, self._names),
        )
        view.take_focus()

    def _render_header(self, width: int) -> Content:
        said = ""
        if self._references:
            name = self._names[self._better]
            said = f"Best by errors, availability target, then cost: {name} (o to open)"
        return render_header(self._comparison, self._names, width, said)

    def on_resize(self) -> None:
        """Update the focus when the terminal crosses the minimum size."""
        self.call_after_refresh(
            update_focus_after_resize, self, self.query_one(Detailed).take_focus
        )

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Disable the open action when comparing variants, which have no references."""
        return bool(self._references) if action == "open" else True

    def action_open(self) -> None:
        """Open the best-ranked design."""
        self.post_message(DesignWanted(self._references[self._better]))


# --- choosing the designs to compare -------------------------------------------------------------

_MAX_DESIGNS: Final = 4


async def choose_designs(
    app: App[Any], opening: WizardContext, work: OpenDesign | None
) -> CompareScreen | None:
    """Ask which designs to compare with the open one; None when it is cancelled."""
    least, most = (1, _MAX_DESIGNS - 1) if work else (2, _MAX_DESIGNS)
    title = f"Compare {work.design.name} with" if work else "Select designs to compare"
    items = [
        item
        for item in _list_comparable_designs(opening)
        if not _is_unchanged_open_design(item, work)
    ]
    chosen = await app.push_screen_wait(Picker(title, items, several=True, least=least))
    if chosen is None:
        return None
    if len(chosen) > most:
        app.notify(f"Choose at most {most} designs.", severity="warning")
        return None
    names, evaluated = [], []
    if work is not None:
        name = work.origin or work.design.name
        names.append(name if work.is_saved else f"{name} *")
        evaluated.append(work.evaluation)
    for name in chosen:
        try:
            evaluated.append(opening.evaluator(opening.load_listed(name).design))
        except AdvisorError as problem:
            await show_error_dialog(app, f"Cannot read {name}", problem)
            return None
        names.append(name)
    references = [*([""] if work is not None else []), *chosen]
    return CompareScreen(names, evaluated, opening.rules, references)


def _list_comparable_designs(opening: WizardContext) -> list[PickerItem]:
    saved = [PickerItem(name, name, "saved") for name in opening.store.names()]
    return saved + [PickerItem(name, name, presets.summary(name)[0]) for name in presets.names()]


def _is_unchanged_open_design(item: PickerItem, work: OpenDesign | None) -> bool:
    """Return whether ``item`` is the open design and has no unsaved changes."""
    if work is None or not work.is_saved:
        return False
    if work.origin:
        return bool(item.value == work.origin)
    return item.value == work.design.name and presets.load(item.value) == work.design
