"""What the estimate takes from a design: volumes, quorum, Spot types and the minimum size."""

from __future__ import annotations

import pytest

from tests.unit.evaluations import judged
from tests.unit.scenarios.designs import NIGHT_SIZE, WEB, A, sized

AZ_MINUTES = 0.068 * 3.3 * 60


def minutes(changes, cause=None):
    serving = judged("eks-standard", changes).availability.serving
    if cause is None:
        return serving.estimate.base
    term = serving.term(cause)
    return term.minutes.base if term else 0


@pytest.mark.parametrize(("replicas", "exposed_zones"), [(1, 1), (2, 2), (3, 0), (4, 1), (5, 0)])
def test_volumes_and_quorum_decide_which_az_outages_count(replicas, exposed_zones):
    database = WEB | {"name": "db", "replicas": replicas, "volume": "ebs", "replicated": True}
    lost = minutes({"workload.applications": [database]}, "zone_loss")
    assert lost == pytest.approx(exposed_zones * AZ_MINUTES, abs=0.4)


def test_loaded_volume_counts():
    shapes = [{"name": "shop/db", "kind": "StatefulSet", "volumes": 1}]
    assert minutes({"workload.shapes": shapes}, "zone_loss") == pytest.approx(AZ_MINUTES, abs=0.4)


def test_spot_diversification_helps():
    types = ["m6i.2xlarge", "m6a.2xlarge", "m5.2xlarge"]
    spot = {"nodes.pools[0].spot_percent": 100}
    lost = [minutes(spot | {"nodes.pools[0].instance_types": types[:n]}) for n in (1, 2, 3)]
    assert lost[0] > lost[1] > lost[2]


def test_no_delivery_tool_makes_up_for_a_missing_az():
    one_az = {"nodes.pools[0].zones": [A]}
    assert minutes(one_az | {"platform.delivery": "argo-rollouts"}) == minutes(one_az) > minutes({})


def test_launch_outages_count_only_below_the_peak():
    assert minutes(NIGHT_SIZE, "launch_outage") == pytest.approx(0.42 * 127 * 0.62, rel=0.02)
    assert minutes(NIGHT_SIZE | sized(8, 15), "launch_outage") == 0
