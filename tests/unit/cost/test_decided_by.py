"""The question behind each line of a bill."""

from __future__ import annotations

import pytest

from advisor import decisions, presets
from advisor.cost.charges import Charge
from advisor.cost.cost_drivers import find_cost_driver_field
from tests.unit.evaluations import judged


def test_every_line_of_every_preset_leads_to_a_question() -> None:
    lost = [
        (name, line.description, path)
        for name in presets.names()
        for line in judged(name).bill.lines
        if decisions.find_decision_by_path(path := find_cost_driver_field(line)) is None
    ]
    assert not lost


def test_machines_lead_to_the_pool_they_are_of() -> None:
    lines = judged("eks-standard").bill.lines
    machines = next(line for line in lines if line.description.startswith("m6i.2xlarge"))
    assert find_cost_driver_field(machines) == "nodes.pools[workers].instance_types"


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("resource", "charge", "path"),
    [
        ("services", Charge.BALANCER_HOURS, "load_balancing.kind"),
        ("zone-services", Charge.HOSTED_ZONE, "load_balancing.dns"),
        ("prometheus-volume", Charge.VOLUME_STORAGE, "observability.metrics"),
        ("api", Charge.PUBLIC_IPV4_HOURS, "control_plane.api_scheme"),
        ("logs-control-plane", Charge.LOG_INGESTION, "control_plane.logs"),
        ("logs-control-plane", Charge.LOG_STORAGE, "observability.log_retention_days"),
        ("logs-workload", Charge.LOG_INGESTION, "workload.log_gb_month"),
        ("cross-zone-east-west", Charge.CROSS_ZONE_DATA, "workload.east_west_gb_month"),
        ("cross-zone-etcd", Charge.CROSS_ZONE_DATA, "control_plane.count"),
        ("cross-zone-node-ports", Charge.CROSS_ZONE_DATA, "load_balancing.target_type"),
    ],
)
def test_a_line_leads_to_its_own_question(resource: str, charge: Charge, path: str) -> None:
    found = {
        find_cost_driver_field(line)
        for name in presets.names()
        for line in judged(name).bill.lines
        if line.resource.partition("/")[0] == resource and line.charge is charge
    }
    assert found == {path}


def test_an_unlisted_charge_leads_to_no_question_of_its_category() -> None:
    lines = judged("eks-standard").bill.lines
    balancer = next(line for line in lines if line.charge is Charge.BALANCER_HOURS)
    assert find_cost_driver_field(balancer._replace(charge=Charge.KMS_KEY)) == ""
