"""The instance type changes rarely as pods are added, and never for an add-on."""

import random
from decimal import Decimal
from itertools import pairwise

import pytest

from advisor import decisions
from advisor.decisions import Input, Step
from advisor.model import paths
from advisor.model.derived_fields import update_origin
from advisor.model.vocabulary import ZoneLossCapacity
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.recommend.answers.applying import get_question
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.budget import fit_budget
from advisor.recommend.layouts import uses_spot
from advisor.recommend.needs import DesignRequirements, convert_to_given
from advisor.session import Session
from advisor.sizing import fleets, steady_types
from advisor.sizing.counts import price_node_groups
from advisor.sizing.fleets import TypeRule, plan_fleets
from advisor.sizing.standard_addons import apply_standard_addons
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import draw_answers, propose

SIZES = sorted({round(5 * 1.1**step) for step in range(68)})
ADDON_QUESTIONS = ("ingress", "load-balancer", "logging", "metrics", "mesh", "gitops")


def derive(pods, vcpus=0.2, gib=0.4, region="eu-central-1", **more):
    context = get_context()
    needs = DesignRequirements(pods, round(pods * vcpus, 3), round(pods * gib, 3), region, **more)
    given = convert_to_given(needs, context.catalog)
    return fit_budget(given, DerivationContext(context.evaluate, context.catalog, context.rules))


def open_wizard(design):
    context = get_context()
    return Session(design, context.evaluate, rules=context.rules, keeps_answers=True)


def list_types(design):
    return {pool.name: pool.instance_types[0] for pool in design.nodes.pools}


@pytest.mark.long
@pytest.mark.parametrize(
    ("vcpus", "gib", "region"),
    [(0.2, 0.4, "eu-central-1"), (0.5, 2, "us-west-2"), (0.1, 0.25, "ap-northeast-2")],
)
def test_from_5_to_3000_pods_the_type_changes_rarely_and_the_total_hardly_falls(vcpus, gib, region):
    series, catalog = [derive(pods, vcpus, gib, region) for pods in SIZES], get_context().catalog
    types = [each.design.nodes.pools[-1].instance_types[0] for each in series]
    assert sum(one != other for one, other in pairwise(types)) <= 8
    totals = [float(each.evaluation.bill.total) for each in series]
    assert all(more >= less * 0.95 for less, more in pairwise(totals))
    for derivation, total in zip(series, totals, strict=True):
        cheapest = plan_fleets(derivation.design, catalog, rule=TypeRule(cheapest=True)).design
        extra = price_node_groups(derivation.design, catalog) - price_node_groups(cheapest, catalog)
        assert total / (total - float(extra) * 730) <= 1.12, derivation.design.workload.pods


def test_neighboring_sizes_get_the_same_nodes():
    assert len({repr(list_types(derive(pods).design)) for pods in (390, 400, 410)}) == 1


def test_an_exact_fit_is_taken_and_says_so():
    wizard = open_wizard(derive(30).design)
    advice = wizard.advise(get_question("pool-types"), "workers").recommendation
    assert (advice.value, wizard.design.nodes.pools[0].desired) == (["m6a.xlarge"], 3)
    assert advice.reason.startswith("At exactly this size, it costs over 10% less than m6a.large")


@pytest.mark.long
@pytest.mark.parametrize("seed", range(8))
def test_no_add_on_answer_changes_a_type(seed, tmp_path):
    design = propose(draw_answers(seed, tmp_path, with_manifests=seed % 4 == 3)).recommended
    wizard = open_wizard(design)
    for question in map(get_question, ADDON_QUESTIONS):
        for option in wizard.list_options(question):
            row = wizard.preview(question, option.value)
            if row.design is not None and not row.option.switches_to:
                assert list_types(row.design) == list_types(design), (question.id, option.value)


@pytest.mark.long
@pytest.mark.parametrize("tool", [None, "kops"])
def test_the_pods_that_decide_the_type_are_the_same_after_every_add_on_answer(tool):
    design, catalog = propose({"pods": 60, "tool": tool}).recommended, get_context().catalog
    standard = collect_cluster_pods(apply_standard_addons(design), catalog)
    assert standard is collect_cluster_pods(design, catalog), "a new design is counted only once"
    about_nodes = (Step.WHAT_FOR, Step.WHERE, Step.NODES)
    platform = ("control-plane", "tool", "cni", "autoscaler")
    for question in decisions.list_offered_decisions(design):
        if question.step in about_nodes or question.id in platform or question.pool:
            continue
        if question.input in (Input.CHOICE, Input.SWITCH):
            for option in decisions.options(question, design, catalog):
                patch = decisions.build_answer_patch(question, option.value, design)
                changed = apply_standard_addons(paths.replace(design, patch))
                assert collect_cluster_pods(changed, catalog) is standard, (
                    question.id,
                    option.value,
                )


@pytest.mark.parametrize(
    ("pods", "groups"), [(140, ["workers"]), (150, ["system", "workers"]), (160, ["workers"])]
)
def test_the_add_ons_get_small_nodes_if_that_saves_two_large_ones(pods, groups):
    assert list(list_types(derive(pods).design)) == groups


def test_the_add_ons_stay_on_workers_that_have_room_for_them():
    design = derive(100, zone_capacity=ZoneLossCapacity.PEAK).design
    assert [(pool.name, pool.desired) for pool in design.nodes.pools] == [("workers", 6)]


def test_a_stored_design_keeps_the_add_ons_on_its_workers(monkeypatch):
    with monkeypatch.context() as earlier:
        earlier.setattr(steady_types, "_find_fit_beside_system_group", lambda *_: None)
        stored = update_origin(derive(149).design, rules_version=5)
    steady_types.choose_steady_types.cache_clear()
    fleets._get_planner.cache_clear()
    assert "system" in list_types(derive(149).design)
    edited = open_wizard(stored).preview(get_question("nat"), "regional").design
    assert edited.nodes == stored.nodes


def test_a_stored_design_that_misses_a_goal_and_its_budget_gets_no_spot_nodes():
    design = open_wizard(derive(100).design).preview(get_question("nat"), "single").design
    over_budget = paths.replace(design, {"goals.monthly_budget_usd": 1600})
    given = (*over_budget.origin.given, "goals.monthly_budget_usd")
    stored = update_origin(over_budget, rules_version=5, given=given)
    edited = open_wizard(stored).preview_edit({"load_balancing.domain": "shop.example.org"})
    assert edited.nodes == stored.nodes


@pytest.mark.long
@pytest.mark.parametrize("environment", ["production", "development"])
def test_the_reason_names_any_platform_that_clearly_costs_less(environment):
    totals = []
    for pods in sorted({150, 190, *random.Random(environment).sample(range(10, 601), 4)}):
        found = propose({"pods": pods, "environment": environment}).proposals
        best = found.recommended
        total, own = best.evaluation.bill.total, uses_spot(best.design)
        alike = [p for p in found.fitting if p.design.control_plane.managed]
        lowest = min(p.evaluation.bill.total for p in alike if uses_spot(p.design) == own)
        if lowest < total * Decimal("0.97"):
            assert f"${round(total) - round(lowest):,}/month" in found.trade_off, pods
        assert lowest > total * Decimal("0.85"), pods
        totals.append(total)
    assert all(more > less * Decimal("0.96") for less, more in pairwise(totals))
