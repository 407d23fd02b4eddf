"""A budget selects from one list of designs, and says what would reach it."""

import random
from functools import cache
from itertools import pairwise

import pytest

from advisor.actions.new_design import NewDesignAnswers, suggest_designs
from advisor.actions.problems import iter_problem_lists
from advisor.model.derived_fields import remove_record
from advisor.model.vocabulary import Environment, NetworkAccess
from advisor.recommend.answers.applying import get_question
from advisor.recommend.layouts import uses_spot
from advisor.report.new_design import describe_shortfall, explain_suggestion, label_suggestion
from advisor.report.problems import format_price, name_fix, name_problem
from advisor.report.search.proposal_notes import describe_omitted_platforms
from advisor.savings import SavingsList
from advisor.session import Session
from advisor.tui.problems.details import render_warnings
from tests.support.new_design import build_answers
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import propose

TOO_DEAR = {"pods": 30, "region": "us-east-1", "budget_usd": 500, "zone_capacity": "normal"}


@cache
def suggest(environment, pods, budget, region="us-east-1", **more):
    answers = build_answers(
        Environment(environment), pods, budget, region, NetworkAccess.PUBLIC, **more
    )
    return suggest_designs(answers, get_context().judgement)


def open_wizard(design):
    context = get_context()
    return Session(
        design, context.evaluate, rules=context.rules, keeps_answers=True, chooses_tool_last=True
    )


def get_total(row):
    return row.evaluation.bill.total


@pytest.mark.long
@pytest.mark.parametrize("seed", range(4))
def test_a_higher_budget_is_met_if_a_lower_one_is_and_the_closest_is_the_cheapest_row(seed):
    luck = random.Random(seed)
    environment = ("production", "development", "production", "staging")[seed]
    pods, region = round(10 * 30 ** luck.random()), luck.choice(["us-east-1", "eu-west-1"])
    free = suggest(environment, pods, None, region)
    ideal, cheapest_listed = get_total(free.designs[0]), min(map(get_total, free.designs))
    budgets = {round(float(ideal) * luck.uniform(0.5, 1.05)) for _ in range(3)}
    is_met = []
    for budget in sorted({*budgets, int(cheapest_listed) + 1}):
        first, *others = rows = suggest(environment, pods, budget, region).designs
        is_met.append(get_total(first) <= budget)
        assert is_met[-1] or budget < cheapest_listed, "a listed design meets this budget"
        designs = [remove_record(row.evaluation.design) for row in rows]
        assert all(designs.count(design) == 1 for design in designs)
        if not is_met[-1]:
            assert all(get_total(row) >= get_total(first) for row in others if not row.offer)
            assert all(get_total(row) <= budget for row in others if row.offer)
    assert all(lower <= higher for lower, higher in pairwise(is_met))


@pytest.mark.long
def test_node_groups_come_before_spot_in_production():
    design = propose({"pods": 400, "region": "us-east-1", "budget_usd": 4_900}).recommended
    assert (design.autoscaling.engine, uses_spot(design)) == ("cluster-autoscaler", False)


@pytest.mark.long
def test_assumed_spare_nodes_go_before_spot_and_the_reason_says_so_first():
    found = propose({"pods": 700, "region": "us-east-1", "budget_usd": 6_000}).proposals
    design, reason = found.recommended.design, found.recommended.reason
    assert (design.control_plane.managed, uses_spot(design)) == (True, False)
    assert "gives up the spare nodes for an AZ outage" in reason.partition(". ")[0]
    assert "if EC2 lacks capacity" in reason


@pytest.mark.long
@pytest.mark.parametrize(
    ("needs", "wish"),
    [
        ({"pods": 700, "budget_usd": 6_300, "compliance": ["pci"]}, "EKS"),
        (
            {"pods": 60, "budget_usd": 950, "runs": ["databases"]},
            "protection from Spot interruptions",
        ),
    ],
)
def test_what_a_budget_may_not_take_is_offered(needs, wish):
    result = propose(needs | {"region": "us-east-1", "zone_capacity": "normal"})
    assert result.recommended is None
    assert {wish, "the spare capacity", "paying without a commitment"} <= result.compromises.keys()


@pytest.mark.long
def test_less_spare_capacity_is_offered_before_a_goal_is_given_up():
    found = propose(TOO_DEAR).proposals
    assert [each.wish for each in found.compromises][:2] == ["the budget", "the spare capacity"]
    assert found.contradiction == ()
    assert found.compromises[1].proposal.evaluation.scenarios.missed == ()


@pytest.mark.long
def test_the_size_that_is_offered_is_the_largest_that_fits():
    suggestions = suggest("development", 20, 200, "eu-central-1")
    (row,) = (row for row in suggestions.designs if row.relaxed == ("the size",))
    pods = row.evaluation.design.workload.pods
    assert label_suggestion(row, suggestions)[1] == f"{pods} pods instead of 20"
    assert suggest("development", pods, 200, "eu-central-1").proposals.fitting
    assert not suggest("development", pods + 1, 200, "eu-central-1").proposals.fitting


@pytest.mark.long
def test_problems_lists_what_reaches_the_budget_first_and_each_fix_does():
    wizard = open_wizard(propose(TOO_DEAR).proposals.closest.design)
    first, *_, problems = iter_problem_lists(wizard, wizard.evaluation.findings, None, SavingsList)
    assert first[0].id == problems[0].id, "the cursor stays on the budget while the fixes arrive"
    offers = [problem for problem in problems if problem.id.startswith("GOAL-001")]
    assert name_fix(offers[0]) == "No spare capacity"
    assert name_problem(offers[0]) == "To meet the budget: no spare capacity"
    assert offers[0] is next(problem for problem in problems if problem.kind == offers[0].kind)
    for problem in offers:
        total = wizard.evaluate(problem.fix.result).bill.total
        assert total <= 500
        assert format_price(problem) == f"-${round(wizard.evaluation.bill.total) - round(total):,}"


@pytest.mark.slow
def test_a_platform_that_was_picked_over_the_closest_design_stays():
    first, *others = suggest("development", 20, 200, "eu-central-1").designs
    picked = next(row for row in others if row.evaluation.design.control_plane.managed)
    assert not first.evaluation.design.control_plane.managed
    wizard = open_wizard(picked.evaluation.design)
    wizard.answer(get_question("zone-count"), 3)
    assert wizard.design.control_plane.managed


@pytest.mark.long
def test_a_typed_cidr_enters_the_derivation_that_the_reason_describes():
    suggestions = suggest("production", 400, 5_800, "eu-central-1", vpc_cidr="10.20.0.0/24")
    first = suggestions.designs[0]
    assert first.proposal.design.network.vpc_cidr == "10.20.0.0/24"
    assert first.proposal.design.nodes == first.evaluation.design.nodes
    assert ("Spot" in explain_suggestion(first, suggestions)) == uses_spot(first.evaluation.design)


@pytest.mark.long
@pytest.mark.parametrize("order", [1, -1])
def test_no_budget_leaves_eks_if_an_answer_needs_it(order):
    wizard = open_wizard(propose({"pods": 100}).recommended)
    for question, value in [("control-plane-tier", "xl"), ("budget", 1_850)][::order]:
        wizard.answer(get_question(question), value)
    assert wizard.design.control_plane.managed


@pytest.mark.long
def test_an_answer_or_a_fix_about_a_conceded_control_plane_keeps_it():
    design = propose({"pods": 20, "environment": "development", "budget_usd": 230}).recommended
    wizard = open_wizard(design)
    fixed = wizard.preview_edit({"control_plane.instance_type": "m6i.large"}).control_plane
    assert (fixed.managed, fixed.instance_type) == (False, "m6i.large")
    wizard.answer(get_question("log-retention"), 14)
    assert "control_plane.managed" not in wizard.design.origin.given
    wizard.answer(get_question("etcd-backup"), False)
    assert not wizard.design.control_plane.managed


@pytest.mark.long
def test_the_reason_names_no_concession_that_an_answer_overrules():
    wizard = open_wizard(propose({"pods": 250}).recommended)
    wizard.answer(get_question("autoscaler"), "karpenter")
    concessions = wizard.prepare_answer(get_question("budget"), 2_400).derivation.concessions
    assert "uses Spot Instances" in concessions
    assert not any("node groups" in each for each in concessions)


@pytest.mark.long
def test_two_designs_with_the_same_nodes_say_why_one_holds_fewer_pods():
    needs = {"region": "eu-central-1", "environment": "development", "pods": 20, "budget_usd": 200}
    found = suggest_designs(NewDesignAnswers(needs), get_context().judgement)
    explained = [
        each.evaluation.design
        for each in found.designs
        if "the same nodes have" in explain_suggestion(each, found)
    ]
    assert [design.control_plane.managed for design in explained] == [False, True]
    assert explained[0].workload.pods < explained[1].workload.pods


@pytest.mark.long
def test_the_size_that_fits_is_shown_before_the_other_offers():
    answers, shown = NewDesignAnswers(TOO_DEAR), []
    found = suggest_designs(answers, get_context().judgement, show_first=shown.append)
    pods = found.proposals.affordable_pods
    assert [len(each.designs) for each in shown] == [1, 2]
    lead = describe_shortfall(shown[0])
    assert lead.startswith("As specified, 30 pods would cost $")
    assert lead.endswith("/month, over your budget of $500.")
    assert describe_shortfall(shown[1]) == describe_shortfall(found)
    assert describe_shortfall(found) == f"{lead} The budget is enough for {pods} pods."
    assert "To get closer to the budget" in explain_suggestion(found.designs[0], found)


@pytest.mark.long
@pytest.mark.parametrize("budget", [1150, 1300])
def test_the_saving_of_an_option_is_not_spent_on_other_nodes(budget):
    design = suggest("production", 100, budget).designs[0].evaluation.design
    row = open_wizard(design).preview(get_question("nat"), "single")
    assert row.change_usd < 0
    assert row.design.nodes == design.nodes


@pytest.mark.long
def test_problems_names_the_spot_nodes_that_fitting_again_takes():
    wizard = open_wizard(
        propose({"pods": 60, "region": "us-east-1", "budget_usd": 950}).recommended
    )
    wizard.answer(get_question("pods"), 100)
    *_, problems = iter_problem_lists(wizard, wizard.evaluation.findings, None, SavingsList)
    assert name_fix(problems[0]) == "Fit the budget again"
    assert "the design uses Spot Instances" in render_warnings(problems[0]).plain


@pytest.mark.slow
def test_databases_keep_three_azs_and_two_are_only_an_offer():
    databases = {"pods": 60, "runs": ["databases"], "region": "us-east-1"}
    assert len(propose(databases, budget_usd=780).recommended.placement.zones) == 3
    missed = propose(databases, budget_usd=740)
    assert missed.recommended is None
    assert len(missed.compromises["the budget"].placement.zones) == 3
    assert len(missed.compromises["the third AZ"].placement.zones) == 2
    assert "the third AZ" not in missed.proposals.contradiction


@pytest.mark.slow
def test_the_savings_plan_sentence_has_the_price_of_the_commitment():
    needs = {"pods": 450, "budget_usd": 4_200}
    covered = propose(needs, commitment="compute-savings-plan-1y").proposals.recommended
    assert not uses_spot(covered.design)
    assert propose(needs).proposals.trade_off.endswith(
        "a design that only gives up the spare nodes for an AZ outage costs "
        f"${get_total(covered):,.0f}/month, and also fits."
    )


def test_a_platform_that_was_not_fitted_is_named_instead_of_shown_over_budget():
    suggestions = suggest("development", 20, 250, "eu-central-1")
    assert max(map(get_total, suggestions.designs)) <= 250
    assert "kops with node groups" in describe_omitted_platforms(suggestions.proposals)


@pytest.mark.slow
def test_a_budget_is_met_if_a_larger_one_lists_a_design_for_it():
    cheapest = min(map(get_total, suggest("development", 98, 610, "us-east-2").designs))
    assert get_total(suggest("development", 98, 580, "us-east-2").designs[0]) == cheapest < 580
