"""An enumeration finds no clearly better design than the recommended one.

It tries every autoscaler, number of AZs, NAT mode, instance type, node count and Spot share on the
recommended design's other settings. It shares the evaluation, the preferences' conditions and the
scheduling simulation with the product, so it cannot find a fault in those.
"""

import random
from decimal import Decimal
from itertools import product

import pytest

from advisor import decisions
from advisor.decisions.questions.zone_count import choose_zones
from advisor.model import paths
from advisor.plan.placement.simulation import (
    CONFIRMING_ORDERS,
    grow_until_scheduled,
    list_size_checks,
    simulate_design,
)
from advisor.recommend.ranking.preferences import build_preference_facts, list_preferences
from advisor.rules import Severity
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import propose, write_manifests

pytestmark = pytest.mark.long

SIZES = ("large", "xlarge", "2xlarge", "4xlarge")
FAMILIES = {
    "c": ("c6a", "c6i", "c5a", "c5"),
    "m": ("m6a", "m6i", "m5a", "m5"),
    "r": ("r6a", "r6i", "r5a", "r5"),
}
ENGINES = {
    "cluster-autoscaler": "managed-node-group",
    "karpenter": "karpenter",
    "auto-mode": "auto-mode",
}
MOST_NODES = 24


def pytest_generate_tests(metafunc):
    seeds = range(30 if metafunc.config.getoption("exhaustive") else 2)
    metafunc.parametrize("seed", seeds)


def test_no_design_with_the_same_merits_costs_five_percent_less(seed, tmp_path):
    luck = random.Random(seed)
    answers = {
        "manifests": [write_manifests(luck, tmp_path / "pods.yaml")],
        "environment": ("production", "staging", "development")[seed % 3],
        "spot": seed % 2 == 0,
        "peak_factor": luck.choice([1.2, 1.5, 2]),
    }
    chosen = propose(answers).proposals.recommended.evaluation
    assert is_as_good(chosen, chosen)
    limit = chosen.bill.total * Decimal("0.95")

    tried = 0
    for design in iter_platforms(chosen.design):
        for family, size, spot in product(FAMILIES, SIZES, (False, True)[: 1 + answers["spot"]]):
            types = [f"{name}.{size}" for name in FAMILIES[family]]
            for count in range(2, MOST_NODES):
                other = get_context().evaluate(with_workers(design, types, count, spot=spot))
                tried += 1
                if other.bill.total > limit:
                    break
                assert not is_as_good(other, chosen), (other.bill.total, other.design.nodes)
    assert tried > 30


def iter_platforms(design):
    can_shrink = not design.goals.survive_zone_loss
    for engine, zones, nat in product(ENGINES, (2, 3), ("per-zone", "single")[: 1 + can_shrink]):
        changed = design
        for question, value in (
            ("autoscaler", engine),
            ("zones", choose_zones(design, zones)),
            ("nat", nat),
        ):
            decision = decisions.find_decision_by_id(question)
            changed = paths.replace(changed, decisions.build_answer_patch(decision, value, changed))
        yield changed


def with_workers(design, types, count, *, spot):
    """One node stays On-Demand, as in every proposal, so that the add-ons outlast a reclaim."""
    engine = design.autoscaling.engine
    template = design.nodes.pools[-1].model_dump(mode="json") | {"labels": {}, "max_pods": None}
    workers = template | {
        "name": "workers", "kind": ENGINES[engine], "instance_types": types,
        "min": count, "desired": count, "max": 4 * MOST_NODES,
        "spot_percent": 0, "on_demand_base": 0,
        "group_per_zone": engine == "cluster-autoscaler",
    }  # fmt: skip
    pools = [workers]
    if spot and engine == "cluster-autoscaler":
        on_spot = {"name": "spot", "spot_percent": 100, "min": count - 1, "desired": count - 1}
        pools = [workers | {"min": 1, "desired": 1}, workers | on_spot]
    elif spot:
        pools = [workers | {"spot_percent": 100, "on_demand_base": int(engine == "auto-mode")}]
    if engine == "karpenter":
        hosts = len(design.placement.zones) if design.goals.survive_zone_loss else 2
        system = {"name": "system", "kind": "managed-node-group", "instance_types": ["c6a.large"]}
        sizes = dict.fromkeys(("min", "desired", "max"), hosts)
        pools.insert(0, workers | system | sizes | {"image_family": "al2023"})
    return paths.replace(design, {"nodes.pools": pools})


def is_as_good(other, chosen):
    """Return whether ``other`` meets the goals and preferences, and has no more warnings."""
    if other.findings.count(Severity.ERROR) or other.scenarios.missed:
        return False
    if other.findings.count(Severity.WARNING) > chosen.findings.count(Severity.WARNING):
        return False
    ours, theirs = build_preference_facts(chosen), build_preference_facts(other)
    for preference in list_preferences():
        is_met = preference.applies_to(ours) and preference.is_met_by(ours)
        if is_met and not preference.is_minor and not preference.is_met_by(theirs):
            return False
    checks = list_size_checks(other.design)
    return all(runs_every_pod(other.design, *check) for check in checks) and has_margin(
        other.design
    )


def has_margin(design):
    """A real scheduler leaves pods Pending on nodes that fit only to the millicore."""
    grown = grow_until_scheduled(design, get_context().catalog, with_margin=True)
    pairs = zip(design.nodes.pools, grown.nodes.pools, strict=True)
    return all(new.min == old.min for old, new in pairs if old.kind == "managed-node-group")


def runs_every_pod(design, size, peak, lose_zone):
    if size == "desired" and design.autoscaling.engine != "cluster-autoscaler":
        return True  # a NodePool launches what its Pending pods need, and is priced for that
    orders = CONFIRMING_ORDERS if size != "max" else 0
    catalog = get_context().catalog
    options = {"size": size, "peak": peak, "lose_zone": lose_zone, "orders": orders}
    return simulate_design(design, catalog, **options).fits
