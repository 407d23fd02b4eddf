"""What to know about a bill beside its lines: time, commitments, unit costs."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.cost.charges import Charge
from advisor.cost.outlook import CostOutlook, build_cost_outlook
from advisor.report.cost.outlook import list_outlook_notes, outlook_data
from tests.unit.evaluations import judged

TODAY = date(2026, 11, 22)
"""Shortly before EKS ends extended support for 1.31, and standard support for 1.34."""
SUPPORT = "control_plane.support_type"
VERSION = "kubernetes.version"


def ahead(preset: str, changes: dict[str, Any] | None = None, today: date = TODAY) -> CostOutlook:
    found = judged(preset, changes, today)
    prices = bundled().region(found.bill.region)
    return build_cost_outlook(
        found.design, found.plan.resources, found.bill, prices, bundled(), today
    )


def said(preset: str, changes: dict[str, Any] | None = None, today: date = TODAY) -> str:
    found = judged(preset, changes, today)
    return "\n".join(list_outlook_notes(found, ahead(preset, changes, today)))


def test_extended_support_ahead_is_named_with_its_day_and_price() -> None:
    changes = {VERSION: "1.34", SUPPORT: "extended"}
    assert "This design costs $365.00/month more from 2026-12-02" in said("eks-standard", changes)


def test_the_step_is_what_the_bill_does_on_that_day() -> None:
    changes = {VERSION: "1.34", SUPPORT: "extended"}
    (step,) = ahead("eks-standard", changes).steps
    before = judged("eks-standard", changes, date.fromordinal(step.day.toordinal() - 1))
    after = judged("eks-standard", changes, step.day)
    assert after.bill.total - before.bill.total == step.usd == Decimal("365.00")


def test_the_clusters_of_two_regions_share_one_step() -> None:
    regions = {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]}
    (step,) = ahead("eks-standard", {VERSION: "1.34", SUPPORT: "extended"} | regions).steps
    assert step.usd == step.extended_usd == Decimal("730.00")


def test_with_standard_support_aws_upgrades_instead() -> None:
    shown = said("eks-standard", {VERSION: "1.34", SUPPORT: "standard"})
    assert "upgrades the control plane automatically, because the support type is standard" in shown


def test_with_standard_support_the_bill_stays_and_says_so() -> None:
    changes = {VERSION: "1.34", SUPPORT: "standard"}
    (step,) = ahead("eks-standard", changes).steps
    before, after = (judged("eks-standard", changes, day) for day in (TODAY, step.day))
    assert after.bill.total == before.bill.total
    assert (step.usd, step.extended_usd) == (Decimal(0), Decimal("365.00"))
    shown = said("eks-standard", changes, step.day)
    assert "support for 1.34 ended on 2026-12-02, so AWS upgrades the cluster" in shown


def test_a_version_eks_does_not_run_is_no_silent_standard_fee() -> None:
    assert "standard support for 1.10 ended, so AWS upgrades" in said("2018-eks")
    found = judged("2018-eks").bill
    (fee,) = [line for line in found.lines if line.charge is Charge.EKS_HOURS]
    assert "standard support for 1.10 ended" in fee.note
    assert "support_note" in outlook_data(ahead("2018-eks"))
    assert "EKS fee:" not in said("eks-standard")


def test_the_end_of_extended_support_costs_nothing_and_upgrades() -> None:
    changes = {VERSION: "1.31", SUPPORT: "extended"}
    shown = said("eks-standard", changes)
    assert "EKS support for Kubernetes 1.31 ends on 2026-11-26" in shown
    (step,) = ahead("eks-standard", changes).steps
    assert (step.usd, step.upgraded) == (Decimal(0), True)


@pytest.mark.slow
def test_what_is_more_than_a_year_ahead_or_over_is_not_named() -> None:
    assert ahead("eks-standard", {VERSION: "1.36"}, date(2026, 7, 1)).steps == ()
    after = {VERSION: "1.34", SUPPORT: "extended"}
    (step,) = ahead("eks-standard", after, date(2026, 12, 4)).steps
    assert (step.upgraded, step.day) == (True, date(2027, 12, 2))
    assert ahead("eks-standard", {VERSION: "1.34"}, date(2026, 12, 4)).steps == ()
    assert ahead("ha-kops").steps == (), "a self-run control plane pays AWS no fee"


def test_a_commitment_pays_from_its_break_even_month() -> None:
    for each in ahead("ha-kops", {"nodes.pools[workers].purchase": "on-demand"}).commitments:
        owed = each.monthly_usd * 12 * each.years
        month = each.break_even_month
        assert month is not None
        assert (month - 1) * each.on_demand_monthly_usd < owed <= month * each.on_demand_monthly_usd
        assert each.taken is False


def test_machines_bought_with_a_commitment_say_what_it_saves() -> None:
    changes = {"nodes.pools[workers].purchase": "committed-1y"}
    taken = next(each for each in ahead("ha-kops", changes).commitments if each.taken)
    assert (taken.years, taken.machines) == (1, Decimal(8))
    assert "The 1-year commitment for 8 instances saves" in said("ha-kops", changes)


def test_unit_costs_are_the_whole_bill() -> None:
    units = ahead("ha-kops").units
    assert units.per_pod_usd == Decimal("29.52")  # 2952.09 over 100 pods
    assert units.per_requested_vcpu_usd == Decimal("147.60")  # over 20 vCPUs
    assert units.unused_usd == Decimal("1480.98")  # 65% of the 2279.81 for the nodes
    assert "$29.52 per pod" in said("ha-kops")


def test_gpu_nodes_are_not_called_idle_for_their_cpus() -> None:
    assert "Unrequested capacity" in said("eks-standard")
    training = {"nodes.pools[0].instance_types": ["g5.2xlarge"]}
    assert "Unrequested capacity" not in said("eks-standard", training)


@pytest.mark.slow
def test_clusters_in_other_regions_are_in_the_bill() -> None:
    regions = {"mode": "independent", "additional": ["eu-west-1", "eu-north-1"]}
    shown = said("eks-standard", {"regions": regions})
    assert "includes the clusters in eu-central-1, eu-west-1, eu-north-1" in shown
    assert "includes the clusters" not in said("eks-standard")


def test_machines_without_a_price_make_no_unit_costs_and_no_range() -> None:
    there = {"placement.region": "ap-south-1", "placement.zones": ["ap-south-1a"]}
    committed = {"nodes.pools[0].purchase": "committed-3y"}
    machine = {"nodes.pools[0].instance_types": ["m9g.2xlarge"]}
    assert " per pod" in said("eks-standard", there)
    shown = said("eks-standard", there | committed | machine)
    for part in (" per pod", "Unrequested capacity", "Scaling range"):
        assert part not in shown


def test_pools_too_small_for_the_peak_are_named() -> None:
    shown = said("ha-kops", {"workload.cpu_requests_vcpus": 120})
    assert "more CPU than is available" in shown
    assert "The node groups scale to at most 16, which is too few." in shown
    assert "Unrequested capacity" not in shown


def test_a_design_without_work_divides_by_nothing() -> None:
    changes = {
        "workload.pods": 0,
        "workload.cpu_requests_vcpus": 0,
        "workload.memory_requests_gib": 0,
    }
    assert " per pod" not in said("ha-kops", changes)


@pytest.mark.long
def test_plain_values_of_every_preset_are_plain() -> None:
    for name in presets.names():
        data = outlook_data(ahead(name))
        assert {"fleet", "support_steps", "commitments", "capacity", "unit_costs"} <= set(data)
        assert Decimal(data["fleet"]["at_minimum"]) <= Decimal(data["fleet"]["at_maximum"])


@pytest.mark.slow
def test_what_is_paid_without_a_line_is_named() -> None:
    usual = said("eks-standard")
    assert "ECR image storage ($0.10 per GB-month)" in usual
    assert "AWS Support plan." in usual, "what has no known rate is named all the same"
    assert "surplus CPU credits" not in usual
    for created in (
        "snapshots of the Prometheus volume ($",
        "Velero backups in S3 ($",
        "heartbeat alarm",
    ):
        assert created in usual
    assert "noncurrent" not in said("ha-kops"), "the export's lifecycle rule bounds them"
    imported = said("ha-kops", {"origin.assumed": {"goals": None}})
    assert "growing by 1168 GB/month without a lifecycle rule ($0.0245 per" in imported
    assert "surplus CPU credits of burstable instances ($0.05 per vCPU-hour" in said("dev")
    chosen = {
        "observability.metrics": "managed-prometheus",
        "observability.logging": "opensearch",
        "mesh.kind": "vpc-lattice",
        "nodes.pools[0].warm_pool": 2,
    }
    shown = said("eks-standard", chosen)
    assert (
        "; external secrets store ($0.40 per secret-month); EBS volumes of warm pool instances ("
        in shown
    )
    assert "this estimate: OpenSearch; " in shown
    assert "storage and queries of Managed Prometheus" in shown
    assert "; VPC Lattice; " in shown
