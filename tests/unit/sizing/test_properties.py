"""What holds for every planned fleet, over seeded random needs."""

from __future__ import annotations

import random
from itertools import pairwise

import pytest

from advisor import decisions, presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.sections.shapes import PodShape
from advisor.scenarios import evaluate_scenarios
from advisor.sizing.counts import compute_resize_changes, count_nodes, price_node_groups
from advisor.sizing.fleets import TypeRule, plan_fleets, with_node_groups
from advisor.sizing.shortlist import list_instance_type_candidates
from advisor.sizing.type_ranking import RankedType, count_crowded_pods

PLATFORMS = ("eks-standard", "spot-saver", "eks-auto", "ha-kops")
LEVELS = ("wait", "normal", "peak")
SEEDS = (*range(14), 45, 47, 56, 58)
"""The last ones have a single node at the level "wait", or limits that depend on a split."""


def draw_needs(seed, *, scale=1.0):
    """Return the goals and the workload as field values. Every fifth seed has pod shapes."""
    luck = random.Random(seed)
    environment = luck.choice(["production", "production", "staging", "development"])
    needs = {
        "goals.environment": environment,
        "goals.survive_zone_loss": environment != "development",
        "goals.capacity_after_zone_loss": luck.choice(LEVELS),
        "goals.allow_graviton": luck.random() < 0.3,
        "goals.required_scenarios": ["no-launches"] if luck.random() < 0.15 else [],
        "workload.peak_factor": luck.choice([1, 1.5, 3]),
        "workload.hours_per_week": 50 if environment == "development" and seed % 2 else 168,
        "workload.applications": [],
        "workload.stateful_volumes": 0,
    }
    if seed % 5 == 4:
        shapes = [
            PodShape(
                name=f"app-{index}",
                replicas=round(luck.randint(2, 6) * scale),
                cpu_millicores=luck.choice([100, 250, 500, 1500]),
                memory_mib=luck.choice([256, 1024, 3072]),
            )
            for index in range(3)
        ]
        needs["workload.shapes"] = [shape.model_dump(mode="json") for shape in shapes]
        pods = sum(shape.replicas for shape in shapes)
        vcpus = sum(shape.replicas * shape.cpu_millicores for shape in shapes) / 1000
        gib = sum(shape.replicas * shape.memory_mib for shape in shapes) / 1024
    else:
        pods = round(10 ** luck.uniform(0.7, 3.3) * scale)
        vcpus = pods * luck.choice([0.05, 0.25, 1])
        gib = vcpus * luck.choice([1, 1.5, 3, 7])
    totals = {"pods": pods, "cpu_requests_vcpus": vcpus, "memory_requests_gib": gib}
    return needs | {f"workload.{field}": value for field, value in totals.items()}


def draw_design(seed, changes=None, **options):
    preset = presets.load(PLATFORMS[seed % len(PLATFORMS)])
    return paths.replace(preset, draw_needs(seed, **options) | (changes or {}))


def price_cheapest(design, rule=None):
    return float(price_node_groups(plan_fleets(design, bundled(), rule=rule).design, bundled()))


def describe(pools):
    return [(p.name, p.kind, p.instance_types, p.min, p.desired, p.max) for p in pools]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("seed", SEEDS)
def test_every_fleet_is_valid_needs_no_resizing_and_passes_the_required_scenarios(seed):
    fleets = plan_fleets(draw_design(seed), bundled())
    for pools in (*fleets.on_demand, *fleets.with_spot):
        design = paths.replace(with_node_groups(fleets.design, pools), {})
        assert compute_resize_changes(design, bundled()) == {}
        assert evaluate_scenarios(design, bundled()).missed == ()


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("seed", SEEDS)
def test_planning_again_from_any_fleet_gives_the_same_fleets(seed):
    fleets = plan_fleets(draw_design(seed), bundled())
    last = (*fleets.on_demand, *fleets.with_spot)[-1]
    assert plan_fleets(with_node_groups(fleets.design, last), bundled()) == fleets


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_more_load_or_a_higher_level_never_costs_much_less(seed):
    by_load = [draw_design(seed, scale=scale) for scale in (1, 1.1, 1.4)]
    by_level = [draw_design(seed, {"goals.capacity_after_zone_loss": level}) for level in LEVELS]
    for designs in (by_load, by_level):
        for less, more in pairwise(map(price_cheapest, designs)):
            assert more >= less * 0.95


@pytest.mark.long
def test_more_cpu_for_the_same_memory_never_costs_much_less():
    base = draw_design(0, {"workload.pods": 300, "workload.memory_requests_gib": 300})
    designs = [paths.replace(base, {"workload.cpu_requests_vcpus": n}) for n in range(90, 260, 10)]
    for less, more in pairwise(price_cheapest(each, TypeRule(cheapest=True)) for each in designs):
        assert more >= less * 0.95
    # Another pod size has another ladder, and each stays within 10% of the cheapest type.
    for less, more in pairwise(map(price_cheapest, designs)):
        assert more >= less * 0.9


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("engine", ["cluster-autoscaler", "karpenter", "auto-mode"])
@pytest.mark.parametrize("seed", range(4))
def test_the_fleet_does_not_depend_on_the_groups_before_a_switch_of_autoscaler(seed, engine):
    question = decisions.find_decision_by_id("autoscaler")
    standard = paths.replace(presets.load("eks-standard"), draw_needs(seed))
    standard = paths.replace(standard, decisions.build_answer_patch(question, engine, standard))
    results = []
    for name in PLATFORMS[:3]:
        other = presets.load(name)
        other = paths.replace(other, decisions.build_answer_patch(question, engine, other))
        fleets = plan_fleets(with_node_groups(standard, other.nodes.pools), bundled())
        results.append([describe(pools) for pools in (*fleets.on_demand, *fleets.with_spot)])
    assert results[0] == results[1] == results[2]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("seed", [seed for seed in SEEDS if seed % 4 in (0, 3)])
def test_no_shortlisted_instance_type_saves_over_10_percent_of_the_cluster(seed):
    design = plan_fleets(draw_design(seed), bundled()).design
    *others, workers = design.nodes.pools
    current, *alternatives = list_instance_type_candidates(design, workers, bundled())
    assert current == workers.instance_types
    assert alternatives
    for types in alternatives:
        pools = (*others, workers.model_copy(update={"instance_types": types}))
        resized = count_nodes(with_node_groups(design, pools), bundled())
        planned = price_node_groups(design, bundled())
        ranked = RankedType(price_node_groups(resized, bundled()), resized, resized.nodes.pools[-1])
        is_crowded = count_crowded_pods(ranked, bundled()) > 110
        rest = 250 / 730
        share = (float(ranked.usd) + rest) / (float(planned) + rest)
        assert share > (0.8 if is_crowded else 0.9)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("level", LEVELS)
@pytest.mark.parametrize("preset", PLATFORMS)
def test_totals_with_2_gib_for_each_vcpu_get_general_purpose_instances_everywhere(preset, level):
    load = {"pods": 200, "cpu_requests_vcpus": 40, "memory_requests_gib": 80}
    changes = {f"workload.{field}": value for field, value in load.items()}
    design = paths.replace(
        presets.load(preset), changes | {"goals.capacity_after_zone_loss": level}
    )
    assert plan_fleets(design, bundled()).design.nodes.pools[-1].instance_types[0].startswith("m")
