"""A fix has a price at maximum size only if the further nodes change that price."""

from advisor.actions.fix.repair import assess_changes, build_repair
from advisor.report.wording.effects import describe_effect
from tests.support.tables import named_cases
from tests.unit.recommend.sessions import open_session

PURCHASE = "nodes.pools[0].purchase"


@named_cases(
    "changes, has_price",
    {
        "a commitment": ({PURCHASE: {"on-demand": 50, "savings-plan-1y": 50}}, False),
        "smaller volumes": ({"nodes.pools[0].root.size_gib": 30}, True),
        "a larger maximum": ({"nodes.pools[0].max": 40}, True),
    },
)
def test_the_price_at_maximum_size_is_shown_only_if_it_differs(changes, has_price):
    session = open_session("eks-standard", {PURCHASE: "on-demand"})
    assessment = assess_changes(session, changes, running=False)
    repair = build_repair(session, session.evaluation.findings.fired[0], changes, assessment)
    assert repair.effect.usd_at_maximum
    assert ("at maximum size" in describe_effect(repair.effect)) is has_price
