"""A fix is the cheapest change that works, and its price is what the estimate changes by."""

from __future__ import annotations

import pytest

from advisor import api
from advisor.model import paths
from advisor.scenarios import Outcome, ScenarioId
from advisor.whatif import find_cheapest_fix
from tests.unit.scenarios.designs import NIGHT_SIZE, change, sized

CONTEXT = api.Context.create().without_rules()


def find_fix(evaluation, scenario):
    result = evaluation.scenarios[ScenarioId(scenario)]
    return find_cheapest_fix(evaluation, result, CONTEXT.catalog, CONTEXT.evaluate)


@pytest.mark.slow
@pytest.mark.parametrize("preset", ["dev", "spot-saver", "2016-single-master"])
def test_every_fix_has_the_stated_outcome_and_price(preset):
    before = CONTEXT.evaluate(change(preset))
    fixes = {
        result.scenario.id: find_fix(before, result.scenario.id) for result in before.scenarios
    }
    assert any(fixes.values())
    for scenario, fix in fixes.items():
        if fix is not None:
            after = CONTEXT.evaluate(paths.replace(before.design, fix.changes))
            assert not before.scenarios[scenario].survived
            assert after.scenarios[scenario].outcome is fix.outcome
            assert after.bill.total - before.bill.total == fix.usd


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "changes", "scenario", "title"),
    [
        ("eks-standard", NIGHT_SIZE, "no-launches", "a minimum of 9 nodes in workers"),
        ("eks-standard", sized(4, 12), "zone", "a minimum of 6 nodes in workers"),
        ("eks-standard", {"network.nat.mode": "single"}, "zone", "a NAT gateway in each AZ"),
        ("eks-standard", {"control_plane.zonal_shift": False}, "zone-degraded", "zonal shift"),
        (
            "eks-standard",
            {"nodes.pools[0].spot_percent": 100},
            "spot",
            "4 instance types in workers",
        ),
        (
            "eks-auto",
            {},
            "no-launches",
            "placeholder pods that keep 4 nodes in NodePool general-purpose",
        ),
        ("dev", {}, "control-plane-node", "three control plane nodes"),
        (
            "dev",
            {},
            "zone",
            "three control plane nodes in three AZs and a minimum of 6 nodes in workers",
        ),
    ],
)
def test_cheapest_fix(preset, changes, scenario, title):
    fix = find_fix(CONTEXT.evaluate(change(preset, changes)), scenario)
    assert (fix.title, fix.outcome) == (title, Outcome.UNAFFECTED)


def test_no_fix_is_invented():
    assert find_fix(CONTEXT.evaluate(change("eks-standard")), "sts") is None
