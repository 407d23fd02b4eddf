"""An answer that is handed back leaves the design that the other answers lead to."""

import pytest

from advisor.recommend.answers.applying import get_question
from tests.unit.recommend.sessions import hand_back
from tests.unit.recommend.test_zones_and_traffic import open_design, recommend

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("question", "value", "pool"),
    [
        ("zone-count", 2, None),
        ("control-plane", False, None),
        ("nat", "single", None),
        ("nat", "per-zone", None),
        ("vpc-range", "10.20.30.0/24", None),
        ("cpu-requests", 200, None),
        ("pool-types", ["m5.4xlarge"], "workers"),
        ("pool-max", 40, "workers"),
        ("ip-family", "ipv6", None),
        ("autoscaler", "auto-mode", None),
        ("nat", "none", None),
        ("nat", "regional", None),
        ("load-balancer", "none", None),
        ("ingress", "none", None),
    ],
)
def test_handing_back_the_only_answer_restores_the_design(question, value, pool):
    original = recommend()
    session, decision = open_design(original), get_question(question)
    session.answer(decision, value, pool)
    answered = session.design
    assert hand_back(session, decision, pool)
    assert session.design == original
    assert not hand_back(session, decision, pool)
    session.undo()
    assert session.design == answered


def test_handing_back_external_etcd_keeps_the_control_plane_self_managed():
    session, topology = open_design(recommend()), get_question("etcd-topology")
    session.answer(topology, "dedicated")
    hand_back(session, topology)
    assert session.design.etcd.topology == "stacked"
    assert session.is_derived(topology)
