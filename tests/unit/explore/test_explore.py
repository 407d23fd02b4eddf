"""The search against going through every design, and its tables against the whole evaluation."""

from __future__ import annotations

import random
from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from itertools import product
from math import prod
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pydantic import ValidationError

from advisor import plan, presets
from advisor.availability import Parameters
from advisor.catalog import bundled
from advisor.cost import bill
from advisor.errors import AdvisorError, NotFoundError
from advisor.evaluate import Evaluation, evaluate
from advisor.explore import (
    DesignSearch,
    SearchContext,
    VariableSetting,
    compute_objectives,
    find_platform_fronts,
    list_variable_settings,
)
from advisor.explore.pareto import ObjectivePoint, keep_non_dominated
from advisor.explore.search import list_error_and_warning_rules
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import NatMode
from advisor.plan.regions.other_regions import plan_all_regions
from advisor.plan.resources import ResourceKind
from advisor.rules import RuleBook
from advisor.rules.packs import read_pack
from tests.support.dates import TODAY
from tests.unit.random_designs import designs
from tests.unit.rules.engine_fixtures import write_rule

pytestmark = pytest.mark.slow

Figures = tuple[int, int, int]


@cache
def by(*packs: Path) -> SearchContext:
    """The usual judgement, with rules of one's own where ``packs`` hold some."""
    catalog, parameters = bundled(), Parameters.bundled()
    rules = RuleBook.bundled(catalog, packs=[read_pack(each) for each in packs])
    return SearchContext(
        catalog, rules, parameters, lambda design: evaluate(design, catalog, rules, TODAY)
    )


def search(now: Evaluation, knobs: tuple[VariableSetting, ...], its: SearchContext) -> DesignSearch:
    return DesignSearch(now, its.evaluate, its.catalog, its.rules, its.parameters, knobs)


def every_design(
    now: Evaluation, knobs: tuple[VariableSetting, ...], its: SearchContext
) -> Iterator[Figures]:
    """The figures of each fully priced design that has no new error or warning."""
    allowed = list_error_and_warning_rules(now)
    for options in product(*(knob.options for knob in knobs)):
        changes = {field: v for option in options for field, v in option.changes.items()}
        try:
            found = its.evaluate(paths.replace(now.design, changes))
        except ValidationError:
            continue
        if list_error_and_warning_rules(found) <= allowed and not found.bill.is_lower_bound:
            yield compute_objectives(found)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(15))
def test_no_design_beats_the_front(seed: int) -> None:
    chance = random.Random(seed)
    names = ("eks-standard", "eks-auto", "ha-kops", "dev", "spot-saver")
    now = by().evaluate(presets.load(names[seed % 5]))
    its = search(now, some_knobs(now, chance, most=150), by())
    assert best_of_all(its) == [found.figures for found in its.front()]
    assert its.exact
    held = its.holding({chance.choice(its.knobs).id, chance.choice(its.knobs).id})
    assert held.designs < its.designs
    assert best_of_all(held) == [found.figures for found in held.front()]


def some_knobs(now: Evaluation, chance: random.Random, most: int) -> tuple[VariableSetting, ...]:
    """Knobs with some of their options, that together make up to ``most`` designs."""
    free = ("pool-purchase", "pool-root", "control-plane-machine", "logging", "node-subnets")
    known = list(list_variable_settings(now.design, by().catalog, free))
    chosen, number = [], 1
    for knob in chance.sample(known, len(known)):
        first, *others = knob.options
        some = tuple(chance.sample(others, min(len(others), chance.randint(1, 4))))
        if number * (1 + len(some)) <= most:
            number *= 1 + len(some)
            chosen.append(VariableSetting(knob.id, knob.title, (first, *some)))
    return tuple(chosen)


def best_of_all(its: DesignSearch, judgement: SearchContext | None = None) -> list[Figures]:
    """The front by going through every design."""
    every = every_design(its.now, its.free, judgement or by())
    return [point.figures for point in keep_non_dominated(ObjectivePoint(*each) for each in every)]


@pytest.mark.long
@pytest.mark.parametrize("seed", range(3))
def test_a_rule_that_reads_everything_leaves_the_front_exact(tmp_path: Path, seed: int) -> None:
    design = presets.load(("eks-standard", "ha-kops")[seed % 2])
    odd = int(by().evaluate(design).bill.total) % 2
    write_rule(tmp_path, f"int(bill.monthly_usd) % 2 != {odd}", severity="warning")
    its = by(tmp_path / "rules")
    now = its.evaluate(design)
    plain, chance = by().evaluate(design), random.Random(seed)
    # The rule is only exercised if it rejects a design that would otherwise be on the front.
    knobs = next(
        sample
        for sample in (some_knobs(now, chance, most=100) for _ in range(20))
        if any(x.figures[0] // 100 % 2 != odd for x in search(plain, sample, by()).front())
    )
    some = search(now, knobs, its)
    assert best_of_all(some, its) == [found.figures for found in some.front()]
    assert (some.exact, some.untabled) == (True, ("rules/T-001",))


@pytest.mark.long
def test_a_single_nat_gateway_is_ruled_out_once_and_not_design_by_design() -> None:
    design = paths.replace(presets.load("eks-standard"), {"goals.survive_zone_loss": False})
    fired_rules = []

    def record(variant: Design) -> Evaluation:
        evaluation = by().evaluate(variant)
        fired_rules.extend(list_error_and_warning_rules(evaluation))
        return evaluation

    found = replace(by(), evaluate=record).search(by().evaluate(design))
    assert found.front()
    assert "NET-021" in fired_rules
    assert "NET-021" not in found.untabled


@pytest.mark.long
@given(designs())
def test_the_rules_count_the_nat_gateways_of_the_plan(design: Design) -> None:
    for mode in NatMode:
        planned = plan.build(paths.replace(design, {"network.nat.mode": mode.value}), bundled())
        assert planned.facts["nat_gateways"] == planned.resources.count(ResourceKind.NAT_GATEWAY)


@pytest.mark.long
@given(designs())
def test_the_parts_of_a_plan_add_up_to_its_bill(design: Design) -> None:
    catalog = bundled()
    prices = catalog.book(design.placement.region)
    whole = bill(plan.build(design, catalog).resources, prices, catalog, TODAY)
    parts = [
        plan_all_regions(design, catalog, lambda cluster, part=part: part(cluster, catalog))
        for part in plan.PARTS
    ]
    bills = [bill(part, prices, catalog, TODAY) for part in parts]
    assert sum(each.total for each in bills) == whole.total
    assert sum(len(each.unpriced) for each in bills) == len(whole.unpriced)


@pytest.mark.long
@pytest.mark.parametrize("preset", ["eks-standard", "ha-kops"])
def test_no_change_of_one_knob_saves_more(preset: str) -> None:
    now = by().evaluate(presets.load(preset))
    its = by().search(now)
    one = its.savings()[0]
    cents, tenths, parts = compute_objectives(now)
    assert one.figures[0] < cents
    assert (one.figures[1] <= tenths, one.figures[2] <= parts) == (True, True)
    for knob in its.knobs:
        if knob.id != "machines":
            for each in every_design(now, (knob,), by()):
                assert each[0] >= one.figures[0] or each[1] > tenths or each[2] > parts


@pytest.mark.long
def test_every_platform_has_its_front_and_keeps_what_a_person_decided() -> None:
    now = by().evaluate(presets.load("eks-standard"))
    found = {front.platform: front for front in find_platform_fronts(now, by())}
    assert [*found] == ["EKS", "EKS Auto Mode", "kops"]
    for front in found.values():
        assert front.exact
        assert front.points
        for point in front.points:
            design = point.evaluation.design
            assert design.nodes.pools[0].purchase == now.design.nodes.pools[0].purchase
            assert (design.workload, design.goals) == (now.design.workload, now.design.goals)
            assert design.observability == front.now.design.observability


@pytest.mark.long
def test_a_missing_price_never_looks_cheap() -> None:
    here = by().evaluate(presets.load("eks-standard"))
    missing = {line.charge for line in here.bill.unpriced}
    for point in by().search(here, free=("pool-purchase", "efs")).front():
        assert {line.charge for line in point.evaluation.bill.unpriced} <= missing


@pytest.mark.long
def test_a_budget_and_a_target_that_are_met_stay_so() -> None:
    goals = {"goals.monthly_budget_usd": 2_500, "goals.availability_percent": 99.95}
    now = by().evaluate(paths.replace(presets.load("eks-standard"), goals))
    assert not {"GOAL-001", "GOAL-002"} & list_error_and_warning_rules(now)
    own = next(iter(find_platform_fronts(now, by())))
    assert own.exact
    for point in own.points:
        assert not {"GOAL-001", "GOAL-002"} & list_error_and_warning_rules(point.evaluation)


def test_names_of_knobs() -> None:
    design = presets.load("eks-standard")
    freed = list_variable_settings(design, bundled(), free=["pool-purchase"], hold=["machines"])
    ids = {knob.id for knob in freed}
    assert "pool-purchase" in ids
    assert "machines" not in ids
    with pytest.raises(AdvisorError, match="Cannot use both --free nat and --hold nat"):
        list_variable_settings(design, bundled(), free=["nat"], hold=["nat"])
    only = list_variable_settings(design, bundled(), free=["nat"], hold=["all"])
    assert [knob.id for knob in only] == ["nat"]
    several = presets.load("spot-saver")
    knobs = {
        knob.id for knob in list_variable_settings(several, bundled(), hold=["machines:workers"])
    }
    assert {each for each in knobs if "machines" in each} == {"machines:system"}
    with pytest.raises(NotFoundError, match='Unknown setting "region"'):
        list_variable_settings(design, bundled(), free=["region"])


@pytest.mark.parametrize("preset", ["eks-standard", "ha-kops"])
def test_all_frees_many_knobs_and_leaves_nothing_out(preset: str) -> None:
    design = presets.load(preset)
    knobs = {knob.id: knob for knob in list_variable_settings(design, bundled(), free=["all"])}
    assert len(knobs) >= 40
    assert prod(len(knob.options) for knob in knobs.values()) >= 10**18
    logging = [option.changes["observability.logging"] for option in knobs["logging"].options]
    assert "none" not in logging
    freed = {knob.id: knob for knob in list_variable_settings(design, bundled(), free=["logging"])}
    by_name = {option.changes["observability.logging"] for option in freed["logging"].options}
    assert by_name - set(logging) == {"none", "team"}


_points = st.lists(
    st.tuples(*[st.integers(0, 4)] * 3).map(lambda each: ObjectivePoint(*each)), max_size=12
)


@given(_points)
def test_the_best_are_beaten_by_none_and_beat_the_rest(points: list[ObjectivePoint]) -> None:
    kept = keep_non_dominated(points)
    for point in points:
        assert any(all(a <= b for a, b in zip(k[:3], point[:3], strict=True)) for k in kept)
    for one in kept:
        for other in kept:
            assert one is other or any(a < b for a, b in zip(one[:3], other[:3], strict=True))


def test_many_node_groups_change_instance_types_together() -> None:
    design = presets.load("eks-standard")
    group = design.nodes.pools[0].model_dump(mode="json")
    many = paths.replace(design, {"nodes.pools": [{**group, "name": f"g{i}"} for i in range(12)]})
    knobs = list_variable_settings(many, bundled(), hold=["machines:g0"])
    (together,) = (knob for knob in knobs if "machines" in knob.id)
    changed = paths.replace(many, together.options[1].changes)
    types = [pool.instance_types for pool in changed.nodes.pools]
    assert types == [("m6i.2xlarge",), *[("m6a.2xlarge",)] * 11]
