"""Both sides of the limits that docs/methods/recommendations.md states."""

import pytest

from advisor import presets
from advisor.model import paths
from advisor.model.vocabulary import Environment, Tool
from advisor.recommend.answers.applying import Answer, AnswerContext, get_question, record_answer
from advisor.recommend.answers.estimates import CPU_REQUESTS, estimate_workload
from advisor.recommend.ranking.ordering import COST_TEST, Candidate, choose
from advisor.session import Session, apply_changes
from tests.support.tables import build_design, named_cases
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.stages.test_stages import DEVELOPMENT, derive

SMALL = {"pods": 10, "vcpus": 2, "memory_gib": 4}


@named_cases(
    "pods, largest, vcpus",
    {
        "ten pods of 0.2 vCPUs": (10, None, 2),
        "the largest is one of the ten": (10, 4, 5.8),
        "the largest is the only one": (1, 4, 4),
        "none exceeds the largest": (10, 0.1, 1),
    },
)
def test_estimated_requests(pods, largest, vcpus):
    design = build_design({"workload.pods": pods, "goals.largest_pod_vcpus": largest})
    estimated = estimate_workload(design, [CPU_REQUESTS], get_context().catalog)
    assert estimated.workload.cpu_requests_vcpus == pytest.approx(vcpus)


@named_cases(
    "environment, subnets",
    {
        "development": (Environment.DEVELOPMENT, "public"),
        "staging": (Environment.STAGING, "private"),
        "production": (Environment.PRODUCTION, "private"),
    },
)
def test_only_development_gets_public_nodes_for_a_budget(environment, subnets):
    needs = DEVELOPMENT | SMALL | {"environment": environment, "spot": False}
    assert derive(**needs, budget_usd=1).design.network.node_subnets == subnets


@pytest.mark.parametrize("instance_type", ["m6i.xlarge", "m7i.large"])
def test_given_control_plane_type_stays_although_another_is_cheaper(instance_type):
    context, design = get_context(), derive(**SMALL, tool=Tool.KOPS).design
    wizard = Session(design, context.evaluate, rules=context.rules, keeps_answers=True)
    wizard.answer(get_question("control-plane-machine"), instance_type)
    wizard.answer(get_question("pods"), 20)
    assert wizard.design.control_plane.instance_type == instance_type


@named_cases("share, decides", {"3% more": (0.03, False), "6% more": (0.06, True)})
def test_cost_outranks_operations_above_five_percent(share, decides):
    evaluate, design = get_context().evaluate, presets.load("eks-standard")
    cheaper = Candidate("cheaper", evaluate(design))
    fee = round(float(cheaper.total) * share / design.nodes.pools[0].desired)
    dearer = Candidate("dearer", evaluate(paths.replace(design, {"workload.node_fee_usd": fee})))
    assert (choose([cheaper, dearer]).failed[dearer] is COST_TEST) is decides


def test_derived_design_keeps_no_copy_of_itself_for_each_earlier_answer():
    before = derive(**SMALL).design
    after = apply_changes(before, {"workload.pods": 77})
    answer = Answer(get_question("pods"), 77)
    assert record_answer(AnswerContext(), answer, before, after).withdrawals
    assert not record_answer(AnswerContext(keeps_answers=True), answer, before, after).withdrawals
