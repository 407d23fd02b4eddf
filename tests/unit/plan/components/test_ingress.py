"""Traffic that passes load balancers and NAT gateways, and the addresses they hold."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

import pytest

from advisor import plan, presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.plan.resources import Meter, ResourceKind, ResourceRole, Resources


def resources(preset: str, changes: dict[str, Any] | None = None) -> Resources:
    return plan.build(paths.replace(presets.load(preset), changes or {}), bundled()).resources


def to_the_internet(found: Resources) -> int:
    return sum(
        int(use.amount) for r in found for use in r.usage if use.meter is Meter.INTERNET_EGRESS_GB
    )


def test_clients_of_an_internal_load_balancer_are_not_on_the_internet() -> None:
    assert to_the_internet(resources("eks-standard")) == 300
    inside = {"load_balancing.scheme": "internal"}
    assert to_the_internet(resources("eks-standard", inside)) == 0


@pytest.mark.parametrize(
    ("preset", "role"), [("eks-standard", ResourceRole.INGRESS), ("ha-kops", ResourceRole.API)]
)
def test_public_load_balancers_hold_ipv4_addresses_with_ipv6_as_well(
    preset: str, role: ResourceRole
) -> None:
    found = resources(preset, {"network.ip_family": "ipv6"})
    assert found.count(ResourceKind.PUBLIC_IPV4, role) == 3


def test_a_network_load_balancer_that_ends_tls_holds_fewer_connections_a_unit() -> None:
    busy = {"workload.new_connections_per_second": 200, "workload.active_connections": 20_000}

    def units(tls: str) -> Decimal:
        found = resources("ha-kops", busy | {"load_balancing.tls": tls})
        (used,) = (use for r in found for use in r.usage if use.meter is Meter.LCU_HOURS)
        return (used.amount / 730).quantize(Decimal("0.001"))

    assert (units("acm"), units("cert-manager")) == (Decimal("6.667"), Decimal("0.548"))


def test_logs_to_a_vendor_leave_aws() -> None:
    vendor = {"observability.logging": "vendor"}
    assert to_the_internet(resources("eks-standard", vendor)) == 300 + 50


def test_logs_on_their_way_to_a_vendor_pass_nat_whatever_endpoints_there_are() -> None:
    inside = {"network.endpoints": ["s3", "logs"]}
    for logging, gb in (("cloudwatch", 100), ("opensearch", 100), ("vendor", 150)):
        found = resources("eks-standard", inside | {"observability.logging": logging})
        (through,) = (use for r in found for use in r.usage if use.meter is Meter.NAT_GB)
        assert through.amount == gb


def test_nodes_as_targets_send_on_to_pods_of_other_zones() -> None:
    def crossing(changes: dict[str, Any]) -> int:
        found = resources("eks-standard", changes)
        ports = (r for r in found if r.name == "cross-zone-node-ports")
        return sum(int(use.amount) for each in ports for use in each.usage)

    nodes = {"load_balancing.target_type": "instance"}
    assert crossing({}) == 0
    assert crossing(nodes) == 533  # 400 GB in and out, two thirds of it, paid on two sides
    assert crossing(nodes | {"placement.zones": ["eu-central-1a"]}) == 0
    assert crossing(nodes | {"network.zone_aware_routing": True}) == 106
