"""A Spot percentage names its base, and a budget that depends on Spot prices says so."""

from math import ceil, floor
from types import SimpleNamespace as Stub

import pytest

from advisor import presets
from advisor.model import paths
from advisor.report.problems import name_problem
from advisor.report.summary.comparison_decisions import _describe_node_groups
from advisor.savings import SavingKind
from advisor.tui.rendering.summary import render_requirements, render_summary_line


def test_the_percentage_of_a_node_group_names_its_base():
    changes = {"nodes.pools[0].spot_percent": 70, "nodes.pools[0].on_demand_base": 3}
    design = paths.replace(presets.load("ha-kops"), changes)
    assert "70% Spot in this group above 3 On-Demand" in _describe_node_groups(design)


@pytest.mark.parametrize(
    ("kind", "percent", "title"),
    [
        (SavingKind.SPOT, 70, "workers: 6 of 9 nodes on Spot"),
        (SavingKind.SPOT, 100, "its title"),
        (SavingKind.GRAVITON, 70, "its title"),
    ],
)
def test_a_saving_counts_the_nodes_that_its_percentage_puts_on_spot(kind, percent, title):
    changes = {"nodes.pools[0].spot_percent": percent, "nodes.pools[0].desired": 9}
    after = Stub(design=paths.replace(presets.load("ha-kops"), changes))
    problem = Stub(
        fix=Stub(title="", effect=Stub(evaluations=(None, after))),
        saving=Stub(candidate=Stub(kind=kind, subject="workers", title="its title")),
        failure=None,
        findings=(),
        outages=(),
    )
    assert name_problem(problem) == title


@pytest.mark.parametrize(
    ("choose_budget", "has_caveat"),
    [
        (lambda bill: floor(bill.total) - 1, False),
        (lambda bill: ceil(bill.total), True),
        (lambda bill: ceil(bill.spot_range.high), False),
        (lambda bill: None, False),
    ],
    ids=["missed", "met at typical prices", "met at high prices", "no budget"],
)
def test_a_budget_that_high_spot_prices_would_break_has_a_caveat(judge, choose_budget, has_caveat):
    design = presets.load("spot-saver")
    budget = choose_budget(judge(design).bill)
    evaluation = judge(paths.replace(design, {"goals.monthly_budget_usd": budget}))
    line = render_summary_line(evaluation, 120).plain
    pane = " ".join(each.plain for each in render_requirements(evaluation, 40))
    assert ("met at typical Spot prices" in line) is has_caveat
    assert pane.count("at typical Spot prices") == has_caveat
    assert "Spot" not in render_summary_line(evaluation, 60).plain


def test_the_caveat_appears_as_soon_as_the_line_has_room(judge):
    design = paths.replace(presets.load("spot-saver"), {"goals.survive_zone_loss": False})
    budget = ceil(judge(design).bill.total)
    evaluation = judge(paths.replace(design, {"goals.monthly_budget_usd": budget}))
    lines = {width: render_summary_line(evaluation, width).plain for width in range(30, 120)}
    narrowest = min(width for width, line in lines.items() if "Spot prices" in line)
    assert len(lines[narrowest]) == narrowest
