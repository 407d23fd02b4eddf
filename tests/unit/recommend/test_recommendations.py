"""Each criterion decides where it should, and gives its figure in the reason."""

import re
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from advisor import api, decisions, presets
from advisor.catalog import bundled
from advisor.decisions.options import describe_on_all_platforms
from advisor.model import paths
from advisor.recommend import Criterion, choose_design, list_requirements
from advisor.recommend.answers.applying import get_question
from advisor.recommend.ranking import preferences
from advisor.recommend.ranking.ordering import COST_TEST, Candidate
from advisor.recommend.ranking.reasons import explain_choice
from advisor.resources import find_bundled_directory
from tests.unit.recommend.sessions import advise, answer, get_context, open_session, preview


def test_the_reason_names_the_required_scenario_and_the_difference_from_the_runner_up():
    session = open_session("ha-kops")
    recommendation = advise(session, "control-plane-count").recommendation
    dearer = preview(session, "control-plane-count", 5)
    difference = round(dearer.change_usd)
    assert (recommendation.value, recommendation.runner_up_value) == (3, 5)
    assert recommendation.reason.startswith("The API must survive an AZ outage")
    assert recommendation.runner_up.startswith(f"Choose 5 nodes (+${difference}/month) if ")


def test_an_answer_does_not_change_the_recommendation_for_its_own_question():
    session = open_session("ha-kops")
    before = advise(session, "control-plane-count").recommendation
    answer(session, "control-plane-count", 1)
    after = advise(session, "control-plane-count").recommendation
    assert (after.value, after.reason, after.is_current) == (3, before.reason, False)


def test_only_the_need_for_its_control_plane_keeps_kops():
    recommendation = advise(open_session("ha-kops"), "control-plane").recommendation
    assert (recommendation.value, recommendation.criterion) == (False, Criterion.REQUIREMENTS)
    assert recommendation.reason.startswith("You need API server flags or access to etcd")
    assert re.match(r"Choose Amazon EKS \(-\$\d+/month\)", recommendation.runner_up)
    without_need = open_session("ha-kops", {"goals.needs_control_plane_access": False})
    assert advise(without_need, "control-plane").recommendation.value is True


def test_choosing_eks_clears_the_need_for_the_control_plane():
    session = open_session("ha-kops")
    answer(session, "control-plane", True)
    assert not session.design.goals.needs_control_plane_access
    assert "GOAL-009" not in {finding.rule for finding in session.evaluation.findings.fired}


def test_one_az_is_no_alternative_for_eks():
    session = open_session("dev")
    answer(session, "control-plane", True)
    recommendation = advise(session, "zone-count").recommendation
    assert (recommendation.value, recommendation.runner_up_value) == (2, 3)
    assert "1 AZ" not in recommendation.reason + recommendation.runner_up


def test_a_recommendation_does_not_undo_an_answer_of_this_run():
    session = open_session("eks-standard")
    answer(session, "load-balancer", "nlb")
    row = advise(session, "ingress").recommended_row
    assert row.design.load_balancing.kind == "nlb"


@pytest.mark.slow
@pytest.mark.parametrize(("environment", "level"), [("production", "normal"), ("staging", "wait")])
def test_the_capacity_level_of_the_environment_is_recommended_but_never_forced(environment, level):
    session = open_session("eks-standard", {"goals.environment": environment})
    assert advise(session, "zone-loss-capacity").recommendation.value == level
    session.accept_recommendations()
    assert session.design.goals.capacity_after_zone_loss == "peak"


def test_the_tool_of_the_opened_design_stays_recommended_after_trying_another():
    session = open_session("eks-standard")
    answer(session, "control-plane", False)
    assert advise(session, "control-plane").recommendation.value is True


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("question", "value", "removed"),
    [
        ("load-balancer", "none", "ingress"),
        ("ingress", "none", "ingress"),
        ("nat", "none", "egress"),
        ("autoscaler", "none", "autoscaling"),
        ("node-subnets", "public", "privacy"),
    ],
)
def test_losing_a_capability_is_never_a_saving(question, value, removed):
    session = open_session("dev", {"goals.monthly_budget_usd": 300})
    assert removed in preview(session, question, value).removes
    assert advise(session, question).recommendation.value != value


def test_the_budget_does_not_override_a_required_scenario():
    session = open_session("ha-kops")
    answer(session, "control-plane-count", 1)
    answer(session, "budget", round(session.evaluation.bill.total) + 1)
    assert advise(session, "control-plane-count").recommendation.value == 3
    assert [(r.id, r.met) for r in list_requirements(session.evaluation)] == [
        ("budget", True),
        ("zone", False),
        ("control-plane-access", True),
    ]


@pytest.mark.parametrize(
    ("preset", "question", "reason"),
    [
        ("ha-kops", "nat", r"^Egress must survive an AZ outage[.] "),
        ("ha-kops", "tool", r"^kops creates the instances "),
        ("ha-kops", "etcd-topology", r"^Stacked etcd is enough for .* scales to 16 nodes"),
        ("eks-standard", "etcd-topology", r"^EKS runs and backs up etcd"),
        ("dev", "nat", r"^In 1 AZ, "),
        ("dev", "load-balancer", r"^An ALB needs 2 AZs"),
        ("eks-private", "nat", r"^You require a network without internet egress"),
    ],
)
def test_the_reason_names_what_really_differs(preset, question, reason):
    assert re.search(reason, advise(open_session(preset), question).recommendation.reason)


def test_a_node_count_is_not_blamed_for_another_setting_of_the_group():
    session = open_session("eks-standard")
    answer(session, "pool-image", "al2")
    assert any(f.path.startswith("nodes.pools") for f in session.evaluation.findings.refused)
    assert advise(session, "pool-min").note == ""


def test_a_requirement_that_no_option_meets_is_named_where_the_options_affect_it():
    session = open_session("ha-kops")
    answer(session, "control-plane-count", 1)
    assert "when an AZ is down" in advise(session, "nat").note
    assert advise(session, "cni").note == ""


def test_an_option_without_a_price_shows_no_saving():
    row = preview(open_session("eks-standard"), "nat", "external")
    assert row.monthly_usd < row.baseline.bill.total
    assert (row.change_usd, row.change_text) == (None, "usage charges")
    assert row.cost_text.endswith("+ usage")


@pytest.mark.parametrize("preset", ["eks-standard", "ha-kops"])
def test_a_load_balancer_per_service_is_not_free(preset):
    row = preview(open_session(preset), "ingress", "none")
    assert row.unpriced == ("a load balancer for each further Service",)
    assert (row.change_usd, row.change_text) == (None, "usage charges")


def test_assumed_goals_are_not_called_your_requirements():
    cluster = api.load(Path(__file__).parents[2] / "corpus/manifests/eksctl-by-hand.yaml")
    design = cluster.design
    winner = Candidate("a", get_context().evaluate(design))
    rival = Candidate("b", evaluate("eks-standard"))
    reason = explain_choice(winner, rival, COST_TEST, "It")
    assert reason.startswith("It meets the assumed requirements as well as any option. It costs $")
    assert "meets your requirements" in explain_choice(rival, winner, COST_TEST, "It")


def test_the_verdict_on_cluster_files_names_the_workload_before_goals_that_they_cannot_state():
    design = api.load(Path(__file__).parents[2] / "corpus/manifests/eksctl-by-hand.yaml").design
    verdict = choose_design([get_context().evaluate(design), evaluate("eks-standard")], ["a", "b"])
    assert verdict.reason == "The workload of a is unknown, so none is the best."


def test_the_verdict_names_the_requirement_that_differs():
    stricter = evaluate("ha-kops", {"goals.rpo_minutes": 15})
    verdict = choose_design([stricter, evaluate("eks-standard")])
    assert "recovery point objectives (15 vs 60)" in verdict.reason


@pytest.mark.parametrize(
    ("other", "condition"),
    [
        ("ha-kops", "you need API server flags or access to etcd"),
        ("eks-auto", "pods may wait for new nodes after an AZ outage"),
        ("spot-saver", "pods may wait for new nodes after an AZ outage"),
    ],
)
def test_the_production_presets_have_a_verdict_that_says_when_to_choose_the_other(other, condition):
    verdict = choose_design([evaluate(other), evaluate("eks-standard")])
    assert verdict.winner == 1
    assert verdict.reason.endswith(f"Choose {other} if {condition}.")


def test_a_question_of_preference_says_so():
    advice = advise(open_session("eks-standard"), "gitops")
    assert advice.recommendation is None
    assert advice.note.startswith("This is your choice")


def test_requirements_decide_a_question_outside_the_short_path():
    stack = {"provisioner.tool": "cloudformation", "provisioner.version": None}
    session = open_session("ha-kops", stack | {"etcd.backup.enabled": False})
    question = decisions.find_decision_by_path("etcd.backup.enabled")
    assert session.advise(question).recommendation.value is True


def test_too_few_nodes_get_more_nodes_and_not_another_type():
    session = open_session("eks-standard", {"nodes.pools[0].min": 3, "nodes.pools[0].desired": 3})
    assert advise(session, "pool-min").recommendation.value == 6


def test_instance_types_come_with_their_size_price_and_node_count():
    rows = advise(open_session("eks-standard"), "pool-types").rows
    assert len({row.node_count for row in rows}) > 2
    assert all(
        re.fullmatch(r"\d+ vCPUs, \d+ GiB, \$[\d.]+/hour\.", r.option.tradeoff) for r in rows
    )


@pytest.mark.slow
@pytest.mark.parametrize(("memory_gib", "series"), [(16, "m"), (8, "c")])
def test_less_memory_per_vcpu_needs_a_workload_that_clearly_allows_it(memory_gib, series):
    session = open_session("eks-standard")
    answer(session, "cpu-requests", 8)
    answer(session, "memory-requests", memory_gib)
    assert advise(session, "pool-types").recommendation.value[0][0] == series


def test_a_node_group_with_a_numeric_name_gets_its_recommendations():
    session = open_session("eks-standard", {"nodes.pools[0].name": "2024"})
    assert "pool-types" in [departure.decision.id for departure in session.list_departures()]


def test_an_assumed_workload_is_no_reason_to_replace_the_nodes():
    cluster = api.load(Path(__file__).parents[2] / "corpus/manifests/eksctl-by-hand.yaml")
    advice = api.recommend(cluster).advise_on("autoscaler")
    assert advice.recommendation.value == "cluster-autoscaler"
    launching = [row for row in advice.rows if row.option.value in ("karpenter", "auto-mode")]
    assert [row.change_usd for row in launching] == [None, None]


def evaluate(preset, changes=None):
    return get_context().evaluate(paths.replace(presets.load(preset), changes or {}))


def test_no_design_wins_between_different_requirements_or_workloads():
    for other in (evaluate("dev"), evaluate("eks-standard", {"workload.pods": 10})):
        verdict = choose_design([evaluate("eks-standard"), other])
        assert (verdict.winner, verdict.comparable) == (None, False)


@pytest.mark.parametrize(
    ("question", "value", "winner", "reason"),
    [
        ("node-subnets", "public", 0, 'raise the warning "Nodes have public IP addresses"'),
        ("nat", "single", 0, "keeps working when an AZ is down"),
        ("control-plane", False, 0, "b would cost $"),
        ("load-balancer", "none", None, "different requirements"),
        ("tool", "terraform", None, "equivalent"),
        ("pool-spot", 100, 0, "b would save $"),
    ],
)
def test_the_verdict_on_a_variant(question, value, winner, reason):
    row = preview(open_session("eks-standard"), question, value)
    verdict = choose_design([row.baseline, row.evaluation], ["a", "b"])
    assert verdict.winner == winner
    assert reason in verdict.reason


def test_a_verdict_against_spot_says_that_it_is_about_spot():
    spot = open_session("spot-saver")
    on_demand = preview(spot, "pool-spot", 0).evaluation
    verdict = choose_design([on_demand, spot.evaluation], ["a", "b"])
    assert "it runs no Spot nodes, which EC2 can reclaim" in verdict.reason


def test_a_total_with_unpriced_lines_does_not_win():
    priced = evaluate("eks-standard")
    dearest = max(priced.bill.lines, key=lambda line: line.amount)
    lines = tuple(x._replace(amount=None) if x is dearest else x for x in priced.bill.lines)
    unpriced = replace(priced, bill=priced.bill._replace(lines=lines))
    assert choose_design([unpriced, priced], ["a", "b"]).winner is None


def test_preferences_name_real_questions_options_and_facts():
    document = yaml.safe_load((find_bundled_directory("data") / "preferences.yaml").read_bytes())
    facts = [preferences.build_preference_facts(evaluate(p)) for p in ("eks-standard", "ha-kops")]
    for entry in document["preferences"]:
        assert entry["source"].keys() == {"ref", "url", "seen"}
    # A misspelled field would otherwise count as unknown, and switch the preference off.
    for program in preferences._load().programs.values():
        for variables in facts:
            program.evaluate(variables)
    for question, conditions in document["choose_if"].items():
        values = {str(option.value).lower() for option in get_question(question).options}
        assert {value for key in conditions for value in key.split(" over ")} <= values


def test_explanations_take_every_price_from_the_catalog():
    design = presets.load("ha-kops")
    for decision in decisions.registry():
        for text in (
            decision.why,
            *(describe_on_all_platforms(decision, o) for o in decision.options),
        ):
            assert not re.search(r"\$\d|min/yr", text), decision.id
            assert not re.search(
                r"\{\w+\}|unknown amount", decisions.explain(text, design, bundled())
            )


def test_explanations_follow_the_region():
    session = open_session("ha-kops")
    answer(session, "region", "sa-east-1")
    assert "$68/month" in decisions.explain(get_question("nat").why, session.design, bundled())


def test_a_mixed_spot_group_keeps_its_upgrade_method_and_handler_on_eks():
    session = open_session("dev")
    answer(session, "control-plane", True)
    assert session.design.upgrades.nodes == "rolling-update"
    assert session.design.autoscaling.interruption == "node-termination-handler"
    assert "UPG-019" not in {finding.rule for finding in session.evaluation.findings.fired}
