"""The header's name, total and goals at each width."""

import re

import pytest

from advisor import presets
from advisor.model import paths
from advisor.tui.rendering.header_line import (
    DesignStatus,
    HeaderFigures,
    SaveAlert,
    render_figures,
    render_status,
)
from tests.tui.test_layout import require_zone_with_lone_databases

TABS = 38
UNSAVED = DesignStatus("my-cluster", "saved", SaveAlert.NOT_SAVED)
CONFLICT = DesignStatus("my-cluster", "imported", SaveAlert.CONFLICT)


def read_figures(evaluation, width, platform="", **fields):
    line = render_figures(HeaderFigures(evaluation, **fields), platform, width).plain
    assert len(line) == width
    return re.sub(r"\$[\d,]+/", "$N/", " ".join(line.split()))


@pytest.fixture(scope="module")
def over_budget(judge):
    return judge(paths.replace(presets.load("ha-kops"), {"goals.monthly_budget_usd": 900}))


@pytest.mark.parametrize(
    ("status", "width", "expected"),
    [
        (UNSAVED, 110, " my-cluster  ● not saved "),
        (UNSAVED._replace(alert=None), 110, " my-cluster  saved       "),
        (UNSAVED._replace(alert=SaveAlert.PENDING), 100, " my-cluster ● "),
        (UNSAVED, 109, " my-cluster ● "),
        (UNSAVED._replace(alert=None), 80, " my-cluster   "),
        (UNSAVED, 61, " my-… ● "),
        (UNSAVED, 60, " ● "),
        (DesignStatus("dev", "preset"), 60, " dev   "),
        (CONFLICT, 100, " my-cluster ● conflict with the files "),
        (CONFLICT, 80, " ● conflict with the files "),
        (CONFLICT, 79, " my-cluster ● "),
    ],
)
def test_the_name_and_the_status(status, width, expected):
    assert render_status(status, width, TABS).plain == expected


@pytest.mark.parametrize(
    ("width", "expected"),
    [
        (54, "$N/month ✖ Budget $900 ✓ AZ outage ✓ 1 more"),
        (47, "$N/month ✖ Budget ✓ AZ outage ✓ 1 more"),
        (46, "$N/month ✖ Budget $900 ✓ 2 more"),
        (38, "$N/month ✖ Budget ✓ 2 more"),
        (33, "$N/month ✖ Budget"),
        (23, "$N/mo ✖ Budget"),
        (20, "$N/mo ✖ Goals"),
        (19, "$N/mo ✖"),
    ],
)
def test_a_missed_goal_is_the_last_to_go(over_budget, width, expected):
    assert read_figures(over_budget, width) == expected


def test_a_second_missed_goal_is_never_hidden_behind_the_first(judge):
    changes = {"goals.monthly_budget_usd": 900, "goals.required_scenarios": ["dns"]}
    evaluation = judge(paths.replace(presets.load("ha-kops"), changes))
    for width in range(20, 120):
        line = read_figures(evaluation, width)
        assert line.count("✖") == 2 or line.endswith("✖ Goals"), line


def test_a_preview_is_named_even_in_a_narrow_header(over_budget):
    assert read_figures(over_budget, 40, is_preview=True) == "Preview: $N/month ✖ Budget"
    assert read_figures(over_budget, 30, is_preview=True) == "Preview: $N/mo ✖ Budget"


@pytest.mark.parametrize(
    ("width", "change", "expected"),
    [
        (40, ("+$5", "1 new warning"), "+$5 · 1 new warning $N/month"),
        (33, ("+$5", "1 new warning"), "+$5 $N/month"),
        (18, (), "EKS $N/month"),
        (17, (), "$N/month"),
    ],
)
def test_the_last_change_or_else_the_platform_fills_the_gap(judge, width, change, expected):
    assert read_figures(judge(presets.load("dev")), width, "EKS", change=change) == expected


def test_a_goal_with_an_exception_is_never_shown_as_simply_met(judge):
    evaluation = require_zone_with_lone_databases(judge, "db")
    assert "▲ AZ outage, except for db ✓ Budget $9,000" in read_figures(evaluation, 70)
    for width in range(15, 70):
        assert re.search("[▲✓]", read_figures(evaluation, width))[0] == "▲"
