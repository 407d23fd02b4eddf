"""Summarize the results of ``explore``."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Final

from advisor.actions.explore import ExplorationResult
from advisor.actions.loading.cluster import Cluster
from advisor.changes import LossKind
from advisor.evaluate import Evaluation
from advisor.explore import PlatformFront, SearchResult, find_cheapest_without_regression
from advisor.explore.best_design import choose_result
from advisor.explore.by_platform import list_distinct_points
from advisor.explore.search import uses_more_spot
from advisor.model.text import printable
from advisor.recommend.layouts import describe_nodes
from advisor.recommend.ranking.platform_names import label_platform
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.search.results import (
    INTERRUPTED,
    describe_scheduling_check,
)
from advisor.report.search.savings import describe_budget, describe_safe_total
from advisor.report.search.scenario_matrix import describe_budget_fit, describe_scenario_changes
from advisor.report.summary.savings import (
    describe_conditions,
    describe_how_to_save,
    describe_missing_workload,
    format_next_commands,
    format_savings_table,
)
from advisor.report.summary.total_caveats import describe_incomplete_prices
from advisor.report.wording.gaps import summarize_design_gaps
from advisor.report.wording.totals import (
    append_exclusions,
    explain_unknown_difference,
    format_monthly_total,
    format_total,
)
from advisor.rules.rule import PLACEHOLDER_RULES
from advisor.savings import Saving
from advisor.scenarios import list_regressions
from advisor.text import capitalize_first, format_dollars, join_sentences, join_words, pluralize

_MAX_TRADE_OFFS: Final = 5
_MAX_LOSS_LABELS: Final = 2
_MAX_SETTINGS: Final = 2
_IMPLIED_LOSSES: Final = (LossKind.INTERRUPTION, LossKind.CAPACITY)
"""A row says "more Spot" itself, and the nodes of every design are sized from requests."""
_INCOMPLETE: Final = "The search stopped early. Better designs may exist."


def summarize_exploration(
    cluster: Cluster, result: ExplorationResult, screen: Screen, *, is_filtered: bool = False
) -> str:
    """Render the savings, then the extremes of each platform, numbered for ``--take``.

    ``is_filtered`` says that ``--free`` or ``--hold`` has changed the list of savings.
    """
    now, ranked = cluster.design_evaluation, result.savings.ranked
    major_gaps, minor_gaps = summarize_design_gaps(now.design, screen.width)
    headline = describe_safe_total(now, ranked, format_dollars)
    if not (result.complete or ranked.rows):
        headline = "No saving was found before the interruption."
    total = append_exclusions(format_monthly_total(now.bill, format_dollars), now.bill)
    warnings = [*major_gaps, *describe_incomplete_prices([now]), *_list_search_warnings(result)]
    header = [
        *screen.wrap(
            join_sentences(headline, describe_budget(now, ranked, format_dollars)), Style.BOLD
        ),
        *screen.wrap(f"{printable(cluster.name)} now costs {total}."),
        *screen.wrap_each(warnings, Style.WARNING),
    ]
    rows, about_designs = _summarize_designs(now, result)
    designs = "all designs" if result.platforms is None else "other designs"
    details = "the details of every row, and for " if rows or ranked.rows else ""
    about_workload = describe_missing_workload(now)
    if rows and not about_workload:
        about_workload = describe_scheduling_check(now.design)
    hints = join_sentences(
        about_workload,
        minor_gaps,
        describe_how_to_save(result.savings) if result.designs else "",
        f"Add -v for {details}{designs}.",
    )
    return join_blocks(
        header,
        format_savings_table(result.savings, rows, screen),
        screen.format_notes([Cell(describe_conditions(ranked)), Cell(about_designs), hints])
        + format_next_commands(cluster, result.savings, screen, is_filtered=is_filtered),
    )


def _summarize_designs(now: Evaluation, result: ExplorationResult) -> tuple[list[Row], str]:
    """Return the table rows of the other designs that are worth showing, and a note on them."""
    if result.platforms is not None:
        return [], _describe_platforms(result.platforms, bool(result.savings.ranked.rows))
    fronts, designs = result.fronts, result.designs
    numbers = {id(design): str(number) for number, design in enumerate(designs, 1)}
    best = find_cheapest_without_regression(now, fronts)
    points = {f"design {numbers[id(point)]}": point for front in fronts for point in front.points}
    winner, _ = choose_result(now, points) or (None, "")
    saved_totals = {row.evaluation.bill.total for row in result.savings.ranked.rows}
    trade_offs = [
        (front, point)
        for front, point in _select_trade_offs(fronts, [winner, best])
        if front.now is not now or not _is_beaten(point, result.savings.ranked.safe_total)
        # A derived share of Spot can be the very change that a saving lists.
        if not (front.is_derived and point.evaluation.bill.total in saved_totals)
    ]
    shown = {numbers[id(point)]: point for _, point in trade_offs}
    note = join_sentences(
        _describe_choice(now, shown),
        describe_budget_fit(now, [design.evaluation for design in designs]),
        *_describe_cautions(shown, best),
    )
    if not trade_offs:
        return [], note
    count = f" ({len(shown)} of {len(points)})" if len(shown) < len(points) else ""
    heading: Row = ("", "", Cell(f"Other designs{count}:", Style.DIM))
    rows = [
        _build_trade_off_row(front, point, numbers[id(point)], now, shown.values())
        for front, point in trade_offs
    ]
    return [heading, *rows], note


def _describe_choice(now: Evaluation, shown: Mapping[str, SearchResult]) -> str:
    """Name the best of the designs in the table, if it is better than the current one."""
    choice = choose_result(now, {f"design {number}": point for number, point in shown.items()})
    if choice is None:
        return ""
    number = next(number for number, point in shown.items() if point is choice[0])
    return f"Design {number} is the best of these. {capitalize_first(choice[1])}"


def _describe_platforms(platforms: Sequence[tuple[str, SearchResult]], has_savings: bool) -> str:
    """Give the price of the same cluster on each other platform, with its most serious loss."""
    prices = [
        f"{format_total(moved.evaluation.bill, format_dollars)}/month on {platform}"
        + next((f" ({loss.label})" for loss in moved.losses if loss.needs_consent), "")
        for platform, moved in platforms
    ]
    subject = "Without these changes, the same cluster" if has_savings else "The same cluster"
    return f"{subject} would cost {join_words(prices)}." if prices else ""


def _describe_cautions(
    designs: Mapping[str, SearchResult], best: SearchResult | None
) -> Iterator[str]:
    """Spell out the losses of ``best`` and the serious ones of the others, each once."""
    numbers: dict[str, list[str]] = {}
    for number, design in designs.items():
        shown = [loss for loss in design.losses if loss.needs_consent or design is best]
        # The table has the label of each loss, so a large cluster needs only an example.
        for loss in {loss.label: loss for loss in reversed(shown)}.values():
            numbers.setdefault(printable(loss.message, 300), []).append(number)
    for message, same in numbers.items():
        yield f"{pluralize('Design', len(same))} {join_words(same)}: {message}."


def _select_trade_offs(
    fronts: Sequence[PlatformFront], leading: Sequence[SearchResult | None]
) -> list[tuple[PlatformFront, SearchResult]]:
    """Select ``leading``, then each platform's cheapest and most resilient design."""
    ranked = sorted((each for each in fronts if each.points), key=_get_lowest_cost)
    candidates = [
        point for front in ranked for point in front.points if any(point is p for p in leading)
    ]
    candidates += [min(front.points, key=lambda each: each.figures[0]) for front in ranked]
    for front in ranked:
        candidates += front.points if front.is_derived else list_distinct_points(front)[-1:]
    chosen = list(dict.fromkeys(map(id, candidates)))[:_MAX_TRADE_OFFS]
    return [(front, point) for front in fronts for point in front.points if id(point) in chosen]


def _is_beaten(point: SearchResult, safe_total: Saving | None) -> bool:
    """Whether the safe savings cost no more than ``point`` and are worse in no scenario."""
    if safe_total is None:
        return False
    ours, theirs = safe_total.evaluation, point.evaluation
    is_cheaper = ours.bill.total <= theirs.bill.total
    return is_cheaper and not list_regressions(theirs.scenarios, ours.scenarios)


def _get_lowest_cost(front: PlatformFront) -> int:
    return min(point.figures[0] for point in front.points)


def _build_trade_off_row(
    front: PlatformFront,
    point: SearchResult,
    number: str,
    now: Evaluation,
    shown: Collection[SearchResult],
) -> Row:
    other = point.evaluation
    saved = now.bill.total - other.bill.total
    return (
        number,
        "unknown" if explain_unknown_difference(now.bill, other.bill) else format_dollars(saved),
        _name_design(front, point, now, shown),
        _describe_design_risk(front, point, now),
    )


def _name_design(
    front: PlatformFront, point: SearchResult, now: Evaluation, shown: Collection[SearchResult]
) -> str:
    other = point.evaluation
    if front.is_derived:
        nodes = describe_nodes(other.design, other.scenarios.catalog)
        return f"{label_platform(other.design)}, {nodes}"
    moved = [front.region] if front.region != now.design.placement.region else []
    spot = ["more Spot"] if uses_more_spot(now.design, other.design) else []
    # Only the changed settings tell a design from the current one, or from another on its platform.
    rivals = [
        rival for rival in front.points if rival is not point and any(rival is s for s in shown)
    ]
    turns = [
        turn
        for turn in point.turned
        if turn.knob != "pool-spot"
        and (any(turn not in rival.turned for rival in rivals) if rivals else front.now is now)
    ]
    settings = [printable(turn.short.partition(" (")[0], 60) for turn in turns[:_MAX_SETTINGS]]
    return ", ".join([front.platform, *moved, *settings, *spot])


def _describe_design_risk(front: PlatformFront, point: SearchResult, now: Evaluation) -> Cell:
    """Name the serious losses, the scenarios that change, and what else the platform brings."""
    losses = (loss for loss in point.losses if loss.kind not in _IMPLIED_LOSSES)
    risks = list(dict.fromkeys(loss.label for loss in losses))[:_MAX_LOSS_LABELS]
    if (changes := describe_scenario_changes(now, point.evaluation)) != "same":
        risks.append(changes.removeprefix("same, but "))
    if len(point.evaluation.own_work) > len(now.own_work):
        risks.append("more to operate")
    if rules := [rule for rule in front.brings if rule not in PLACEHOLDER_RULES]:
        risks.append(f"adds {', '.join(rules)}")
    if point.evaluation.bill.estimated and not now.bill.estimated:
        risks.append("estimated rates")
    if point.evaluation.bill.commitments and not now.bill.commitments:
        risks.append("needs a commitment")
    return Cell("; ".join(risks), Style.WARNING) if risks else Cell("same scenarios")


def _list_search_warnings(result: ExplorationResult) -> Iterator[str]:
    if not result.complete:
        yield INTERRUPTED
    if result.unpriced_regions:
        yield f"Skipped, with no instance prices: {', '.join(result.unpriced_regions)}."
    if not all(front.exact for front in result.fronts):
        yield _INCOMPLETE
