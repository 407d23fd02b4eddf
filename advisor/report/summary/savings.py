"""Summarize the list of savings as a table, with notes and the next command."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import PurePath
from typing import Final

from advisor.actions.loading.cluster import Cluster
from advisor.actions.savings import SAFE, ClusterSavings
from advisor.evaluate import Evaluation
from advisor.model.text import printable
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.report.layout.screen import Cell, Row, Screen, Style
from advisor.report.search.savings import format_location, summarize_nodes, summarize_risk
from advisor.savings import Saving, SavingKind, SavingsList
from advisor.savings.saving import Risk
from advisor.text import format_count, format_dollars, join_words

_MAX_SUMMARY_ROWS: Final = 14
_MAX_ROWS_WITH_DESIGNS: Final = 8
_MAX_CONDITIONS: Final = 4
_LOCATION_COLUMN_WIDTH: Final = 100
"""On a narrower screen, the table has only the line number."""


def format_savings_table(
    savings: ClusterSavings, design_rows: Sequence[Row], screen: Screen
) -> list[str]:
    """Render the largest savings in the order of their numbers, and then ``design_rows``."""
    ranked = savings.ranked
    files = {place.file for place in savings.places.values() if place.file}
    names_file = len(files) > 1 or screen.width >= _LOCATION_COLUMN_WIDTH
    header = ("N", "Saves", "Change", "Risk", "Nodes", "File" if names_file else "Line")
    limit = _MAX_ROWS_WITH_DESIGNS if design_rows else _MAX_SUMMARY_ROWS
    rows: list[Row] = []
    for risk in Risk:
        section = [saving for saving in ranked.rows if saving.risk is risk]
        shown = _select_shown(ranked, limit, risk)
        rows += (_build_row(savings, saving, names_file=names_file) for saving in shown)
        if hidden := section[len(shown) :]:
            rows.append(_build_hidden_row(ranked, hidden))
    rows += ((*row, *[""] * (len(header) - len(row))) for row in design_rows)
    if not rows:
        return []
    if files:
        columns = len(header)
    elif ranked.rows:
        columns = len(header) - 1
    else:
        columns = len(header) - 2
    return screen.format_table(header[:columns], [row[:columns] for row in rows], (0, 1))


def _select_shown(ranked: SavingsList, limit: int, risk: Risk) -> list[Saving]:
    """Return the rows with this risk among the largest, and at least one if there is any."""
    count = sum(saving.risk is risk for saving in ranked.rows[:limit])
    section = [saving for saving in ranked.rows if saving.risk is risk]
    # A line about one hidden row would be as long as the row.
    return section if len(section) <= count + 1 else section[: max(1, count)]


def _build_row(savings: ClusterSavings, saving: Saving, *, names_file: bool) -> Row:
    source = savings.places[saving.id]
    short = source._replace(file=PurePath(source.file).name)
    return (
        str(savings.ranked.get_number(saving)),
        Cell(format_dollars(saving.monthly_usd), Style.GOOD if saving.is_safe else Style.PLAIN),
        printable(saving.candidate.title, 200),
        Cell(summarize_risk(saving), Style.GOOD if saving.is_safe else Style.WARNING),
        summarize_nodes(saving),
        format_location(short) if names_file else str(source.line or ""),
    )


def _build_hidden_row(ranked: SavingsList, hidden: Sequence[Saving]) -> Row:
    numbers = dict.fromkeys(str(ranked.get_number(saving)) for saving in (hidden[0], hidden[-1]))
    noun = "smaller safe saving" if hidden[0].is_safe else "smaller saving"
    text = format_count(len(hidden), noun)
    return ("-".join(numbers), "", Cell(text, Style.DIM), "", "", "")


def describe_conditions(ranked: SavingsList) -> str:
    """Say what must be true for the rows without a trade-off, each text once."""
    numbers: dict[str, list[str]] = {}
    # The safe total and its diff include the hidden rows, so their conditions count too.
    for saving in ranked.listed:
        if saving.risk is Risk.TRADE_OFF:
            continue
        for text in saving.confirm:
            numbers.setdefault(text, []).append(str(ranked.get_number(saving)))
    conditions: dict[str, list[str]] = {}
    for text, same in list(numbers.items())[:_MAX_CONDITIONS]:
        conditions.setdefault(", ".join(same), []).append(printable(text, 300))
    sentences = [f"Confirm for {rows}: {' '.join(texts)}" for rows, texts in conditions.items()]
    if (hidden := len(numbers) - _MAX_CONDITIONS) > 0:
        sentences.append(f"-v lists {format_count(hidden, 'more condition')}.")
    return " ".join(sentences)


def format_next_commands(
    cluster: Cluster, savings: ClusterSavings, screen: Screen, *, is_filtered: bool
) -> list[str]:
    """Render the commands that apply the savings, and that plan an upgrade."""
    lines = _format_safe_command(cluster, savings, screen, is_filtered=is_filtered)
    if first := _find_next_diff(savings, Risk.ROLLOUT if lines else Risk.TRADE_OFF):
        arguments = (*cluster.arguments, *cluster.load_arguments, "--saving", first.id)
        label = f"Diff for {savings.ranked.get_number(first)}"
        lines += screen.format_command(label, "fix", *arguments)
    for row in savings.ranked.rows:
        if row.candidate.kind is SavingKind.EXTENDED_SUPPORT:
            arguments = (*cluster.arguments, "--to", row.evaluation.design.kubernetes.version)
            label = f"Upgrade plan for {savings.ranked.get_number(row)}"
            lines += screen.format_command(label, "upgrade", *arguments)
    return lines


def _format_safe_command(
    cluster: Cluster, savings: ClusterSavings, screen: Screen, *, is_filtered: bool
) -> list[str]:
    ranked, safe = savings.ranked, savings.list_writable_safe_ids()
    if not safe:
        return []
    manual = [
        str(ranked.get_number(row))
        for row in ranked.rows
        if row.id in ranked.combined_ids and row.id not in safe
    ]
    label = "Diff for the safe changes" + (f", except {join_words(manual)}" if manual else "")
    # Numbers and "safe" refer to the list without --free and --hold.
    selector = ",".join(safe) if is_filtered else SAFE
    arguments = (*cluster.arguments, *cluster.load_arguments, "--saving", selector)
    return screen.format_command(label, "fix", *arguments)


def _find_next_diff(savings: ClusterSavings, highest_risk: Risk) -> Saving | None:
    """Return the first row outside the safe total that has a diff and needs no consent."""
    rows = (
        row
        for row in savings.ranked.listed
        if row.id not in savings.ranked.combined_ids
        and row.risk <= highest_risk
        and not any(loss.needs_consent for loss in row.losses)
        and savings.sources[row.id].has_diff
    )
    return next(rows, None)


def describe_how_to_save(savings: ClusterSavings) -> str:
    """Say how to keep the result as a design, unless a diff makes the safe savings."""
    ranked = savings.ranked
    if savings.list_writable_safe_ids():
        return ""
    if ranked.safe_total is None:
        has_files = any(place.file for place in savings.places.values())
        return "" if has_files else "To save a row as a design, add --take N --name NAME."
    number = ranked.get_number(ranked.safe_total)
    return f"To save the safe changes as a design, add --take {number} --name NAME."


def describe_missing_workload(now: Evaluation) -> str:
    """Say that node counts were not checked; empty if they were."""
    if not is_workload_assumed(now.design):
        return ""
    return "Node counts are not checked, because the pods are unknown. Add --load MANIFESTS."
