"""The order and the length of the wizard's route."""

import pytest

from advisor import decisions, presets
from advisor.decisions import Step
from advisor.decisions.route import ROUTE, get_screen_title, is_on_route
from advisor.model import paths


def test_each_screen_is_in_one_step_and_the_steps_are_in_order():
    steps = {each.id: each.wizard_step for each in (*decisions.registry(), decisions.ZONE_COUNT)}
    steps["pools"] = Step.NODES
    order = []
    for screen in ROUTE:
        (step,) = {steps[question] for question in screen.questions}
        order.append(list(Step).index(step))
    assert order == sorted(order)


@pytest.mark.parametrize("preset", ["ha-kops", "eks-standard", "eks-auto", "dev"])
def test_follow_up_questions_keep_the_route_within_its_limit(preset):
    changes = {
        "network.vpc_id": "vpc-0123456789abcdef0",
        "workload.protocols": ["grpc", "tcp"],
        "workload.east_west_gb_month": 100_000,
    }
    design = paths.replace(presets.load(preset), changes)
    offered = decisions.list_wizard_decisions(design)
    asked = {each.id for each in offered if is_on_route(each, design)}
    assert {"pods", "zone-count", "vpc-range", "subnets", "api-ranges", "protocols"} <= asked
    screens = set(map(get_screen_title, (*asked, "pools")))
    assert len(screens) <= (15 if design.control_plane.managed else 17)


@pytest.mark.parametrize(
    ("preset", "question", "is_asked"),
    [
        ("ha-kops", "etcd-topology", True),
        ("eks-standard", "etcd-topology", False),
        ("eks-standard", "cni", True),
        ("eks-auto", "cni", False),
        ("eks-auto", "ingress", True),
    ],
)
def test_the_route_skips_what_the_platform_decides(preset, question, is_asked):
    assert is_on_route(decisions.find_decision_by_id(question), presets.load(preset)) == is_asked
