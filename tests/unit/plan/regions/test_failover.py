"""How a second Region takes over, how large it is, and what it costs."""

from __future__ import annotations

import pytest

from advisor import plan, presets
from advisor.catalog import bundled
from advisor.cost.charges import Charge
from advisor.cost.scaling_range import estimate_bill_at_maximum
from advisor.formats.bundle.regions import derive_regional_designs
from advisor.model import paths
from advisor.plan.regions.failover import (
    checks_health_over_https,
    count_health_checks,
    plan_failover,
)
from advisor.plan.regions.standby import count_standby_nodes, size_additional_cluster
from advisor.plan.resources import ResourceKind, ResourceRole
from tests.support.dates import TODAY
from tests.support.second_regions import (
    ACTIVE,
    ROUTED,
    STANDBY,
    STORED_STANDBY,
    VOLUMES,
    build_stateless_design,
)
from tests.support.tables import named_cases
from tests.unit.recommend.sessions import get_context

INTERNAL = {"load_balancing.scheme": "internal"}


def with_shape(**fields):
    return {"workload.shapes": [{"name": "db", "cpu_millicores": 100, **fields}]}


def with_application(volume):
    return {"workload.applications": [{"name": "files", "volume": volume}]}


@named_cases(
    "changes, switch, obstacle, checks",
    {
        "a standby without volumes": (STANDBY, "health-checks", "", 1),
        "a check for each host": (STANDBY | {"regions.hosts": 4}, "health-checks", "", 4),
        "volumes": (STANDBY | VOLUMES | {"regions.hosts": 4}, "script", "has the data", 1),
        "an internal load balancer": (STANDBY | INTERNAL, "script", "internal", 1),
        "only TCP": (STANDBY | {"workload.protocols": ["tcp"]}, "script", "TCP and UDP", 1),
        "HTTP beside TCP": (
            STANDBY | {"workload.protocols": ["http", "tcp"]}, "health-checks", "", 1,
        ),
        "active-active": (ACTIVE | {"regions.hosts": 4}, "latency-records", "", 8),
        "active-active with volumes": (ACTIVE | VOLUMES, "latency-records", "", 2),
        "active-active, internal": (ACTIVE | INTERNAL, "manual", "internal", 0),
        "a stored standby": (STORED_STANDBY, "manual", "no Route 53 routing", 0),
        "manual records": (STANDBY | {"load_balancing.dns": "manual"}, "manual", "ExternalDNS", 0),
        "no load balancer": (STANDBY | {"load_balancing.count": 0}, "manual", "no load bal", 0),
        "federation": (ROUTED | {"regions.mode": "kubefed"}, "manual", "KubeFed", 0),
    },
)  # fmt: skip
def test_the_traffic_moves_automatically_only_where_that_is_safe(changes, switch, obstacle, checks):
    design = build_stateless_design(changes)
    failover = plan_failover(design)
    assert (failover.switch, count_health_checks(design)) == (switch, checks)
    assert obstacle in failover.obstacle
    assert bool(failover.obstacle) != failover.switch.is_automatic


@pytest.mark.parametrize("mode", ["single", "backup-copy"])
def test_one_cluster_has_no_failover(mode):
    design = build_stateless_design(STANDBY | {"regions.mode": mode})
    assert (plan_failover(design), count_health_checks(design)) == (None, 0)
    assert size_additional_cluster(design) is design


@named_cases(
    "changes, data, uncopied",
    {
        "none": ({}, "no-volumes", ""),
        "a size": ({"workload.stateful_gib": 10}, "snapshots", ""),
        "a count": ({"workload.stateful_volumes": 1}, "snapshots", ""),
        "loaded claims": (with_shape(volumes=1), "snapshots", ""),
        "loaded pods without claims": (with_shape(), "no-volumes", ""),
        "an application on EBS": (with_application("ebs"), "snapshots", ""),
        "an application without a volume": (with_application("none"), "no-volumes", ""),
        "databases": ({"workload.runs": ["databases"]}, "snapshots", ""),
        "no snapshots": (VOLUMES | {"storage.snapshots": False}, "missing", "the EBS volumes"),
        "copies elsewhere": (
            VOLUMES | {"regions.backup_regions": ["eu-north-1"]}, "missing", "the EBS volumes",
        ),
        "EFS": ({"storage.efs": True}, "missing", "the EFS file system"),
        "an application on EFS": (with_application("efs"), "missing", "the EFS file system"),
        "EFS beside EBS": (VOLUMES | {"storage.efs": True}, "missing", "the EFS file system"),
        "local volumes": (with_shape(volumes=1, local_volumes=1), "missing", "the local volumes"),
        "active-active": (VOLUMES | ACTIVE, "own-volumes", ""),
    },
)  # fmt: skip
def test_the_data_follows_the_copies(changes, data, uncopied):
    failover = plan_failover(build_stateless_design(STANDBY | changes))
    assert (failover.data, failover.uncopied) == (data, uncopied)


def size_workers(least, desired, most, **fields):
    values = {"min": least, "desired": desired, "max": most, **fields}
    return {f"nodes.pools[0].{name}": value for name, value in values.items()}


GPU_TAINT = [{"key": "nvidia.com/gpu", "effect": "NoSchedule"}]
LARGE = size_workers(18, 24, 48)


@named_cases(
    "changes, sizes",
    {
        "a quarter": (LARGE, (5, 6, 48)),
        "half": (LARGE | {"regions.standby_percent": 50}, (9, 12, 48)),
        "one node in each AZ": (size_workers(6, 6, 12), (3, 3, 12)),
        "never more than the primary": (size_workers(0, 2, 12), (0, 2, 12)),
        "one tainted node": (size_workers(3, 3, 12, taints=GPU_TAINT), (1, 1, 12)),
        "no autoscaler": (LARGE | {"autoscaling.engine": "none"}, (18, 24, 48)),
        "a fixed size": (size_workers(12, 12, 12), (12, 12, 12)),
        "100 percent": (LARGE | {"regions.standby_percent": 100}, (18, 24, 48)),
        "a stored standby": (LARGE | {"regions.standby_percent": None}, (18, 24, 48)),
        "active-active": (LARGE | ACTIVE, (18, 24, 48)),
    },
)
def test_a_standby_shrinks_only_where_it_can_grow_again(changes, sizes):
    pool = size_additional_cluster(build_stateless_design(STANDBY | changes)).nodes.pools[0]
    assert (pool.min, pool.desired, pool.max) == sizes


def test_a_system_group_keeps_its_size():
    pools = [
        {"name": "system", "kind": "managed-node-group", "min": 6, "desired": 6, "max": 9},
        {"name": "workers", "kind": "managed-node-group", "min": 24, "desired": 24, "max": 48},
    ]
    design = build_stateless_design(STANDBY | {"nodes.pools": pools})
    assert count_standby_nodes(design, bundled()) == (12, 30)


def test_a_standby_runs_a_share_of_the_pods_with_the_same_peak():
    changes = STANDBY | VOLUMES | with_shape(replicas=10) | {"workload.pods": 100}
    design = build_stateless_design(changes)
    full, small = design.workload, size_additional_cluster(design).workload
    assert (small.pods, small.shapes[0].replicas) == (25, 3)
    assert small.cpu_requests_vcpus == full.cpu_requests_vcpus / 4
    assert small.memory_requests_gib == full.memory_requests_gib / 4
    assert small.peak_factor == full.peak_factor * 4
    assert (small.stateful_gib, small.stateful_volumes, small.egress_gb_month) == (0, 0, 0)


@named_cases(
    "changes, has_clients, has_volumes",
    {
        "a stored standby": (STORED_STANDBY, True, True),
        "a standby of the same size": (STANDBY | {"regions.standby_percent": 100}, False, False),
        "active-active": (ACTIVE, False, True),
        "stored active-active": (ACTIVE | {"regions.dns_routing": None}, True, True),
        "federation": (STANDBY | {"regions.mode": "kubefed"}, True, True),
    },
)
def test_clients_are_priced_once_and_volumes_where_they_exist(changes, has_clients, has_volumes):
    workload = size_additional_cluster(build_stateless_design(changes | VOLUMES)).workload
    assert (bool(workload.egress_gb_month), bool(workload.stateful_gib)) == (
        has_clients,
        has_volumes,
    )


def count_instances(resources):
    instances = (each for each in resources if each.kind is ResourceKind.INSTANCE)
    return sorted((each.size.instance_type, each.zone, each.quantity) for each in instances)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("changes", [STANDBY, ACTIVE, STORED_STANDBY], ids=["new", "active", "old"])
@pytest.mark.parametrize("preset", ["eks-standard", "eks-auto", "spot-saver", "ha-kops"])
def test_the_other_region_is_priced_with_the_nodes_of_its_export(preset, changes):
    design = paths.replace(presets.load(preset), changes | {"regions.additional": ["us-east-2"]})
    (exported,) = derive_regional_designs(design, bundled())
    priced = get_context().evaluate(design).plan.resources.elsewhere
    assert count_instances(priced) == count_instances(
        get_context().evaluate(exported).plan.resources
    )


@named_cases(
    "changes",
    {
        "a standby": STANDBY,
        "a stored standby": STORED_STANDBY,
        "active-active": ACTIVE,
        "a shared gateway": STANDBY | {"network.nat.gateway_id": "nat-0123456789abcdef0"},
    },
)
def test_the_region_beside_an_existing_vpc_is_priced_with_its_new_nat_gateways(changes):
    subnets = [
        {
            "zone": f"eu-central-1{letter}",
            "role": "private",
            "id": f"subnet-0000000{letter}",
            "cidr": f"10.0.{16 * index}.0/20",
        }
        for index, letter in enumerate("abc")
    ]
    existing = {"network.vpc_id": "vpc-0123456789abcdef0", "network.subnets": subnets}
    design = build_stateless_design(changes | existing)
    (exported,) = derive_regional_designs(design, bundled())
    priced = plan.build(design, bundled()).resources.elsewhere
    gateways = sum(each.quantity for each in priced if each.kind is ResourceKind.NAT_GATEWAY)
    created = plan.build(exported, bundled()).resources.count(ResourceKind.NAT_GATEWAY)
    assert gateways == created == 3


def test_the_regions_share_the_hosted_zone_and_the_health_checks():
    resources = plan.build(build_stateless_design(ACTIVE), bundled()).resources
    assert resources.count(ResourceKind.HEALTH_CHECK, ResourceRole.INGRESS) == 2
    shared = (ResourceKind.HEALTH_CHECK, ResourceKind.HOSTED_ZONE)
    assert [each for each in resources.elsewhere if each.kind in shared] == []


@named_cases(
    "changes, usd",
    {
        "HTTPS": (STANDBY | {"regions.hosts": 4}, 6),
        "HTTP": (STANDBY | {"regions.hosts": 4, "load_balancing.tls": "none"}, 2),
        "a stored standby": (STORED_STANDBY, 0),
    },
)
def test_health_checks_are_priced(changes, usd):
    design = build_stateless_design(changes)
    lines = get_context().evaluate(design).bill.lines
    charges = (Charge.HEALTH_CHECK, Charge.HEALTH_CHECK_HTTPS)
    assert sum(line.amount for line in lines if line.charge in charges) == usd
    assert checks_health_over_https(design) == (usd == 6)


def test_the_highest_cost_has_the_standby_at_its_maximum_too():
    costs = estimate_bill_at_maximum(build_stateless_design(STANDBY | LARGE), bundled(), TODAY)
    hours = sum(line.quantity for line in costs.lines if line.charge is Charge.INSTANCE_HOURS)
    assert hours == 2 * 48 * costs.hours_per_month
