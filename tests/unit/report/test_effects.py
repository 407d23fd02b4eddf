"""The phrases that say what an option or a fix does."""

from decimal import Decimal

import pytest

from advisor.recommend.answers.applying import get_question
from advisor.report.wording.effects import describe_option, list_effect_phrases
from advisor.session import ChangeEffect, Session, compute_effect
from tests.support.tables import named_cases
from tests.unit.report.test_comparison_explanation import EKS, KOPS, ONE_NAT, build, get_context


@named_cases(
    "usd, at_maximum, phrases",
    {
        "the same at any size": (20, 20, ["+$20/month"]),
        "a dollar more": (20, 21, ["+$20/month", "+$21/month at maximum size"]),
        "a saving that grows": (-20, -60, ["-$20/month", "-$60/month at maximum size"]),
        "not computed": (20, 0, ["+$20/month"]),
    },
)
def test_the_cost_at_maximum_size_is_named_only_if_it_differs(usd, at_maximum, phrases):
    assert list_effect_phrases(ChangeEffect(Decimal(usd), Decimal(at_maximum))) == phrases


LOSS = "AZ down: unaffected -> down · NAT gateway: degraded -> down"
GAIN = "AZ down: down -> unaffected · NAT gateway: down -> degraded"
MORE = "1 more scenario change"
WARNING = "new warning: Single NAT gateway serves multiple Availability Zones"


@named_cases(
    "before, after, phrases",
    {
        "a loss": ({}, ONE_NAT, f"-$81/month · {LOSS} · {MORE} · {WARNING}"),
        "a gain": (ONE_NAT, {}, f"+$81/month · {GAIN} · {MORE} · 1 resolved warning"),
    },
)
def test_the_phrases_of_a_change(before, after, phrases):
    effect = compute_effect(build(before), build(after))
    assert " · ".join(list_effect_phrases(effect, name_problems=True)) == phrases


@pytest.mark.slow(except_first=True)
@named_cases(
    "design, question, value, text",
    {
        "a loss": (EKS, "nat", "single", f"-$82/month · {LOSS} · {MORE} · 1 new warning"),
        "a gain": (
            EKS | ONE_NAT,
            "nat",
            "per-zone",
            f"+$82/month · {GAIN} · {MORE} · 1 resolved warning",
        ),
        "a prerequisite with a price": (
            KOPS,
            "nat",
            "single",
            (
                f"-$80/month once it has an existing NAT gateway · {LOSS} · "
                "1 new error · 1 new warning"
            ),
        ),
        "a prerequisite": (
            EKS,
            "nat",
            "external",
            (
                "usage charges for the existing egress route, such as a transit gateway · "
                "needs a VPC with that route · NAT gateway: degraded -> unknown · 1 new warning"
            ),
        ),
        "a platform": (
            KOPS,
            "control-plane",
            True,
            (
                "-$264/month · only the EKS price includes control plane logs ($22) · "
                "VPC DNS outage: API unaffected -> degraded · "
                "AZ impaired: degraded -> unaffected · 10 min/yr less API downtime"
            ),
        ),
    },
)
def test_the_line_of_an_option(design, question, value, text):
    session = Session(build(design).design, get_context().evaluate)
    assert describe_option(session.preview(get_question(question), value)) == text
