"""A row holds what its option does, and nothing that merely comes along."""

import re

import pytest

from advisor.recommend.answers.estimates import mark_default_estimates
from advisor.report.wording.effects import describe_option
from advisor.scenarios import Outcome, ScenarioId
from advisor.session import Session
from tests.unit.recommend.sessions import get_context, open_session, preview


def list_rules(findings):
    return {finding.rule for finding in findings}


def test_a_cni_has_no_findings_of_the_platform_that_it_switches_to():
    row = preview(open_session("eks-standard"), "cni", "kindnet")
    assert row.new_problems
    assert row.caused_problems == row.solved_problems == ()
    assert "includes the switch to kops" in describe_option(row)


def test_a_placeholder_is_neither_caused_nor_fixed():
    row = preview(open_session("eks-standard"), "endpoint-public", False)
    assert "CP-035" in list_rules(row.new_problems)
    assert row.caused_problems == row.solved_problems == ()


def test_a_missing_restore_test_is_no_drawback_of_backups():
    changes = {"etcd.backup.enabled": False, "etcd.backup.restore_drill_days": None}
    changes |= {"provisioner.tool": "cloudformation", "provisioner.version": None}
    row = preview(open_session("ha-kops", changes), "etcd-backup", True)
    assert list_rules(row.new_problems) - list_rules(row.caused_problems) == {"ETCD-005"}
    assert "ETCD-002" in list_rules(row.solved_problems)


def test_a_single_nat_gateway_on_kops_previews_its_saving_and_its_outage():
    row = preview(open_session("ha-kops"), "nat", "single")
    two_gateways_with_addresses = 2 * 730 * (0.052 + 0.005)
    saved = row.baseline.bill.total - row.with_prerequisite.bill.total
    assert float(saved) == pytest.approx(two_gateways_with_addresses, abs=10)
    assert row.change_usd == 0  # until then, kops creates a gateway in each AZ
    assert row.evaluation.scenarios[ScenarioId.ZONE].outcome is Outcome.DOWN
    assert list_rules(row.caused_problems) == {"NET-021", "NET-033"}
    assert f"-${saved:.0f}/month once it has an existing NAT gateway" in describe_option(row)
    assert row.design.network.nat.gateway_id is None
    assert row.dependent_changes == ()


def test_rounding_to_whole_nodes_is_in_the_change_but_not_in_the_own_price():
    session = open_session("eks-standard")
    tipping = preview(session, "ingress", "gateway-api-envoy")
    fitting = preview(session, "ingress", "traefik")
    assert tipping.node_count > fitting.node_count
    assert tipping.change_usd == tipping.monthly_usd - session.evaluation.bill.total
    assert tipping.compare_cost_with(fitting).usd == 0  # both replace the ALB with an NLB
    assert (tipping.change_text, fitting.change_text, fitting.price_note) == ("+$607", "+$3", "")
    assert tipping.price_note == "+$3 for the option and +$604 for the workers"
    assert re.findall(r"[+-]\$[\d,]+", describe_option(tipping)) == ["+$607", "+$3", "+$604"]


@pytest.mark.parametrize(
    ("memory_gib", "vcpus", "note"),
    [(400, 4, "same nodes, which run out of memory first"), (400, 13, ""), (1, 11, "")],
)
def test_lower_requests_say_why_they_free_no_node(memory_gib, vcpus, note):
    workload = {"pods": 10, "cpu_requests_vcpus": 12, "memory_requests_gib": memory_gib}
    session = open_session("eks-standard", {f"workload.{k}": v for k, v in workload.items()})
    assert preview(session, "cpu-requests", vcpus).price_note == note


def test_a_saving_on_the_same_nodes_names_its_cause():
    context = get_context()
    design = mark_default_estimates(open_session("eks-standard").design, context.catalog)
    row = preview(Session(design, context.evaluate), "cpu-requests", 10)
    assert row.change_usd < 0
    assert row.price_note == "same nodes, but lower traffic and log estimates"
