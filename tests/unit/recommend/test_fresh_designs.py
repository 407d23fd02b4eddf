"""The wizard's recommendations agree with the designs that its five questions lead to."""

from __future__ import annotations

from dataclasses import replace

import pytest

from advisor.actions.new_design import suggest_designs
from advisor.model.sections.shapes import LabelRequirement, PodShape
from advisor.model.vocabulary import Environment, NetworkAccess, ScenarioId, Tool
from advisor.recommend.needs import DesignRequirements
from advisor.recommend.stages.placement import choose_zone_count
from advisor.session import Session
from tests.support.new_design import build_answers
from tests.unit.recommend.proposals.test_typical_requests import get_context
from tests.unit.recommend.start_answers import build_start

pytestmark = pytest.mark.slow

DEVELOPMENT = DesignRequirements(
    pods=20,
    vcpus=4,
    memory_gib=8,
    region="us-east-1",
    availability_percent=99,
    survive_zone=False,
    environment=Environment.DEVELOPMENT,
)
IN_THIRD_ZONE = LabelRequirement(key="topology.kubernetes.io/zone", values=("us-east-1c",))


@pytest.mark.long
@pytest.mark.parametrize(
    ("environment", "pods"),
    [(Environment.DEVELOPMENT, 20), (Environment.DEVELOPMENT, 100), (Environment.PRODUCTION, 100)],
)
def test_the_recommended_and_the_kops_design_follow_every_recommendation(environment, pods):
    context = get_context()
    answers = build_answers(environment, pods, None, "us-east-1", NetworkAccess.PUBLIC)
    recommended, *others = suggest_designs(answers, context.judgement).designs
    kops = next(other for other in others if other.proposal.platform.startswith("kops"))
    for suggestion in (recommended, kops):
        departures = Session(suggestion.evaluation.design, context.evaluate).list_departures()
        expected = [("control-plane", "Amazon EKS")] * (suggestion is kops)
        assert [(d.decision.id, d.recommendation.label) for d in departures] == expected


@pytest.mark.parametrize(
    ("changes", "zones"),
    [
        ({}, 2),
        ({"shapes": (PodShape(name="shop/cart", replicas=3),)}, 2),
        ({"environment": Environment.PRODUCTION}, 2),
        ({"survive_zone": True}, 3),
        ({"required_scenarios": (ScenarioId.CONTROL_PLANE_NODE,)}, 2),
        ({"required_scenarios": (ScenarioId.CONTROL_PLANE_NODE,), "tool": Tool.KOPS}, 3),
        ({"required_scenarios": (ScenarioId.ZONE_DEGRADED,)}, 3),
        ({"shapes": (PodShape(name="shop/db", replicas=3, one_per_zone=True),)}, 3),
        ({"shapes": (PodShape(name="shop/db", zone_max_skew=1, zone_min_domains=3),)}, 3),
        ({"shapes": (PodShape(name="shop/db", node_selector=(IN_THIRD_ZONE,)),)}, 3),
    ],
)
def test_development_uses_two_zones_unless_something_needs_a_third(changes, zones):
    assert next(choose_zone_count(build_start(replace(DEVELOPMENT, **changes)))).value == zones
