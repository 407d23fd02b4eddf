"""Update the tables of prices and failures in the manual's guides.

    python -m tools.option_tables

A line ``<!-- options: NAME -->`` marks the place of a table from ``TABLES``. Its rows are the
options that the wizard shows for that question, for the design that it recommends for ``NEEDS``.
Prices are those of the bundled data on its own date, so the pages do not change from day to day.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from advisor import api
from advisor.catalog import bundled
from advisor.model.design import Design
from advisor.recommend import Advice, OptionRow
from advisor.recommend.answers.applying import get_question
from advisor.report.wording.scenarios import name_failure
from advisor.scenarios import ScenarioId
from advisor.session import Session
from advisor.tui.rendering.outcomes import describe_outcome

DOCS = Path(__file__).resolve().parents[1] / "docs"
NEEDS: dict[str, Any] = {"pods": 60, "region": "us-east-1"}
"""The example cluster. The guides name these values."""

_MARKED_TABLE = re.compile(r"^(<!-- options: ([\w-]+) -->\n)(?:\n(?:\|.*\n)+)?", re.MULTILINE)


class OptionTable(NamedTuple):
    question: str
    scenarios: tuple[ScenarioId, ...]
    is_self_managed: bool = False
    shows_use: bool = False
    """Whether to say what each option is good for, where prices and failures do not decide."""


class Column(NamedTuple):
    heading: str
    cells: list[str]
    is_numeric: bool = False


TABLES = {
    "zones-eks": OptionTable("zone-count", (ScenarioId.ZONE,)),
    "zones-self-managed": OptionTable("zone-count", (ScenarioId.ZONE,), is_self_managed=True),
    "regions": OptionTable("region-mode", (ScenarioId.REGION,)),
    "etcd-topology": OptionTable(
        "etcd-topology",
        (ScenarioId.CONTROL_PLANE_NODE, ScenarioId.ZONE, ScenarioId.ZONE_DEGRADED),
    ),
    "control-plane-nodes": OptionTable(
        "control-plane-count",
        (ScenarioId.CONTROL_PLANE_NODE, ScenarioId.ZONE),
        is_self_managed=True,
    ),
    "egress": OptionTable("nat", (ScenarioId.ZONE, ScenarioId.NAT_GATEWAY)),
    "ingress": OptionTable("ingress", (ScenarioId.LOAD_BALANCER_NODE,), shows_use=True),
}


def list_guides() -> list[Path]:
    """Return the pages that have a marked table."""
    pages = sorted(DOCS.glob("*.md"))
    return [path for path in pages if list_table_names(path.read_text("utf-8"))]


def list_table_names(page: str) -> list[str]:
    return [match[2] for match in _MARKED_TABLE.finditer(page)]


def update_tables(page: str) -> str:
    """Return the page with the current table below each marker."""
    return _MARKED_TABLE.sub(lambda match: f"{match[1]}\n{render_table(TABLES[match[2]])}", page)


def render_table(table: OptionTable) -> str:
    """Render the options as Markdown, without those that need something outside the design."""
    advice = _advise(table)
    rows = [row for row in advice.rows if row.evaluation and not row.needs]
    columns = [Column("Option", [_name_option(row, advice) for row in rows])]
    node_counts = [str(row.node_count) for row in rows]
    if len(set(node_counts)) > 1:
        columns.append(Column("Workers", node_counts, is_numeric=True))
    columns.append(Column("Monthly", [row.cost_text for row in rows], is_numeric=True))
    columns.append(Column("Change", [row.cost_change.describe() for row in rows], is_numeric=True))
    if any(row.tolerance for row in rows):
        columns.append(Column("May fail", [str(row.tolerance or "") for row in rows]))
    columns += [_build_scenario_column(scenario, rows) for scenario in table.scenarios]
    if table.shows_use:
        uses = [row.option.written.good_for if row.option.written else "" for row in rows]
        columns.append(Column("Good for", uses))
    return _render_columns(columns)


def _advise(table: OptionTable) -> Advice:
    context, design = _propose_example()
    session = Session(
        design,
        context.evaluate,
        catalog=context.catalog,
        rules=context.rules,
        chooses_tool_last=True,
        keeps_answers=True,
    )
    if table.is_self_managed:
        session.answer(get_question("control-plane"), False)
    return session.advise(get_question(table.question))


@cache
def _propose_example() -> tuple[api.Context, Design]:
    context = api.Context.create(at=bundled().as_of)
    return context, api.propose(context, **NEEDS).designs["recommended"]


def _name_option(row: OptionRow, advice: Advice) -> str:
    return f"**{row.option.label}** ★" if row is advice.recommended_row else row.option.label


def _build_scenario_column(scenario: ScenarioId, rows: Sequence[OptionRow]) -> Column:
    results = [row.evaluation.scenarios[scenario] for row in rows if row.evaluation]
    return Column(name_failure(results[0].scenario), [describe_outcome(each) for each in results])


def _render_columns(columns: Sequence[Column]) -> str:
    heading, *rows = zip(*([column.heading, *column.cells] for column in columns), strict=True)
    alignment = "|".join("--:" if column.is_numeric else "---" for column in columns)
    lines = [f"| {' | '.join(cells)} |" for cells in (heading, *rows)]
    return "\n".join((lines[0], f"|{alignment}|", *lines[1:], ""))


def main() -> None:
    for path in list_guides():
        path.write_text(update_tables(path.read_text("utf-8")), "utf-8", newline="\n")


if __name__ == "__main__":
    main()
