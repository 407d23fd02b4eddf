"""Proposals survive the required scenarios, and a safe saving makes no scenario worse."""

from __future__ import annotations

from dataclasses import replace

import pytest

from advisor import presets
from advisor.explore import SearchResult, find_cheapest_without_regression
from advisor.explore.by_platform import PlatformFront
from advisor.explore.search import is_safe_saving
from advisor.model import paths
from advisor.model.sections.shapes import PodShape
from advisor.model.vocabulary import ScenarioId, Tool
from advisor.recommend.proposals.proposing import propose
from advisor.report.search.proposals import describe_outcome
from advisor.report.search.scenario_matrix import build_scenario_matrix, format_outcome
from advisor.scenarios import list_regressions
from advisor.sizing.counts import resize_node_groups
from tests.unit.explore.test_explore import by
from tests.unit.recommend.proposals.test_proposals import wishes

pytestmark = pytest.mark.slow

NO_LAUNCHES = {"goals.required_scenarios": ["no-launches"], "goals.survive_zone_loss": False}


def propose_quickly(requirements, **options):
    return propose(requirements, by(), compare_graviton=False, **options)


@pytest.mark.long
def test_every_platform_keeps_the_peak_running_if_launches_may_fail():
    required = wishes(100, survive_zone=False, required_scenarios=(ScenarioId.NO_LAUNCHES,))
    found = propose_quickly(required)
    assert len(found.best_by_platform) >= 4
    for proposal in (*found.fitting, *found.best_by_platform):
        assert by().evaluate(proposal.design).scenarios[ScenarioId.NO_LAUNCHES].survived
        pools = proposal.design.nodes.pools
        assert any(pool.placeholder_pods for pool in pools) != proposal.has_fixed_nodes


@pytest.mark.parametrize("preset", ["eks-standard", "eks-auto", "spot-saver"])
def test_resizing_meets_a_required_launch_outage(preset):
    larger = paths.replace(presets.load(preset), NO_LAUNCHES | {"workload.peak_factor": 3})
    assert by().evaluate(larger).scenarios.missed
    assert not by().evaluate(resize_node_groups(larger, by().catalog)).scenarios.missed


@pytest.mark.long
def test_a_scenario_that_no_design_survives_is_named():
    required = wishes(20, tool=Tool.KOPS, required_scenarios=(ScenarioId.DNS,))
    found = propose_quickly(required)
    assert found.fitting == ()
    assert [each.wish for each in found.compromises] == ["the required scenarios"]
    assert describe_outcome(required, found)[0] == (
        "No design meets all requirements. The closest design misses the required scenarios: pods "
        "cannot resolve names outside the cluster."
    )


@pytest.mark.long
def test_the_closest_design_is_shown_if_none_fits_the_budget():
    required = wishes(20, tool=Tool.CAPA, survive_zone=False, budget_usd=100)
    found = propose_quickly(required)
    total = found.closest.evaluation.bill.total
    assert (found.recommended, total) == (None, found.by_platform[0].evaluation.bill.total)
    assert describe_outcome(required, found)[0] == (
        f"No design fits the budget of $100/month. As specified, the cheapest design is "
        f"${total - 100:,.0f} over it, at ${total:,.0f}/month, excluding monitoring and pod logs."
    )


@pytest.mark.long
def test_a_workload_that_no_nodes_protect_is_named_and_does_not_block():
    ledger = PodShape(name="ledger", kind="StatefulSet", cpu_millicores=200, volumes=1)
    required = replace(wishes(1, tool=Tool.CAPA), shapes=(ledger,))
    matrix = build_scenario_matrix([propose_quickly(required).recommended.evaluation])
    assert format_outcome(matrix.rows[0].results[0]) == "down*"
    assert "ledger has one replica on an EBS volume" in matrix.notes[0]


def test_a_saving_that_only_a_scenario_shows_is_not_safe():
    design = paths.replace(presets.load("eks-standard"), {"goals.survive_zone_loss": False})
    now = by().evaluate(design)
    smaller = by().evaluate(
        paths.replace(design, {f"nodes.pools[0].{k}": 3 for k in ("min", "desired")})
    )
    variant = SearchResult({}, (), replace(smaller, availability=now.availability))
    front = PlatformFront("EKS", "eu-central-1", now, (variant,), (), (), 1, True)
    assert not is_safe_saving(now, variant)
    assert find_cheapest_without_regression(now, [front]) is None


@pytest.mark.long
def test_no_alternative_misses_a_required_scenario_and_no_saving_worsens_one():
    now = by().evaluate(paths.replace(presets.load("eks-standard"), NO_LAUNCHES))
    search = by().search(now)
    points, savings = search.front(), search.savings()
    assert points
    assert savings
    assert all(not point.evaluation.scenarios.missed for point in points)
    assert all(not list_regressions(now.scenarios, s.evaluation.scenarios) for s in savings)
