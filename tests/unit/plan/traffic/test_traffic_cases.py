"""Monthly usage in GB or capacity units, worked out from the workload and AWS's billing rules.

AWS charges cross-AZ traffic on both sides, so those amounts are doubled. The assumed ratios and
volumes are those of data/assumptions.json.
"""

from decimal import Decimal

import pytest

from advisor import plan
from advisor.catalog import bundled
from advisor.plan.resources import Meter
from tests.support.tables import (
    CAPA,
    EKS,
    EKSCTL,
    EXISTING_SUBNETS,
    PUBLIC_NODES,
    A,
    B,
    C,
    build_design,
    named_cases,
    sizes,
    workers,
)

# No sum of these amounts equals another, so a wrong term shows.
TRAFFIC = {
    "workload.outbound_gb_month": 300,
    "workload.image_pull_gb_month": 60,
    "workload.log_gb_month": 12,
    "workload.ingress_gb_month": 150,
    "workload.egress_gb_month": 750,
    "workload.east_west_gb_month": 3000,
}
SINGLE_NAT = EKS | {"network.nat.mode": "single"}
ISOLATED = EKSCTL | {"network.nat.mode": "none"}
BACKUP_COPY = {"regions.mode": "backup-copy", "regions.backup_regions": ["eu-west-1"]}
STANDBY = {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]}
SNAPSHOTS = {"workload.stateful_gib": 200, "storage.snapshots": True}


def measure(changes, meter, name=""):
    resources = plan.build(build_design(TRAFFIC | changes), bundled()).resources
    usages = [usage for item in resources if item.name.startswith(name) for usage in item.usage]
    total = sum((usage.amount for usage in usages if usage.meter is meter), Decimal(0))
    return pytest.approx(float(total), abs=0.001)


@named_cases(
    "changes, gb",
    {
        "an S3 endpoint takes the image layers": ({}, 300 + 12),
        "no endpoint": ({"network.endpoints": []}, 300 + 60 + 12),
        "a logs endpoint takes CloudWatch logs": ({"network.endpoints": ["s3", "logs"]}, 300),
        "vendor logs pass a logs endpoint": (
            {"network.endpoints": ["s3", "logs"], "observability.logging": "vendor"},
            300 + 12,
        ),
        "Loki keeps logs in the cluster": ({"observability.logging": "loki"}, 300),
        "an existing gateway": ({"network.nat.gateway_id": "nat-1"}, 312),
        "existing subnets": (EKS | EXISTING_SUBNETS, 312),
        "a regional gateway": (EKS | {"network.nat.mode": "regional"}, 312),
        "external egress": ({"network.nat.mode": "external"}, 0),
        "public nodes": (PUBLIC_NODES, 0),
        "idle gateways": (EKSCTL | PUBLIC_NODES | {"network.nat.imported_gateways": 3}, 0),
    },
)
def test_nat_data(changes, gb):
    assert measure(changes, Meter.NAT_GB) == gb


@named_cases(
    "changes, gb",
    {
        "logs count once, not in each AZ": ({"network.endpoints": ["logs", "sts"]}, 12),
        "another endpoint": ({"network.endpoints": ["sts"]}, 0),
        "vendor logs": ({"network.endpoints": ["logs"], "observability.logging": "vendor"}, 0),
    },
)
def test_endpoint_data(changes, gb):
    assert measure(changes, Meter.ENDPOINT_GB) == gb


@named_cases(
    "changes, name, gb",
    {
        "pods in three AZs": ({}, "east-west", 3000 * 2 / 3),
        "pods in two of the three AZs": (workers(zones=[A, B]), "east-west", 3000 / 2),
        "pods in one AZ": (workers(zones=[A]), "east-west", 0),
        "zone-aware routing": ({"network.zone_aware_routing": True}, "east-west", 2000 * 0.2),
        "a NAT gateway in each AZ": (EKS, "nat", 0),
        "a single NAT gateway": (SINGLE_NAT, "nat", 312 * 2 / 3),
        "a single NAT gateway, two AZs": (SINGLE_NAT | workers(zones=[A, B]), "nat", 312 / 2),
        "all nodes beside the NAT gateway": (SINGLE_NAT | workers(zones=[A]), "nat", 0),
        "no node beside the NAT gateway": (SINGLE_NAT | workers(zones=[B, C]), "nat", 312),
        "kops cannot create a single gateway": ({"network.nat.mode": "single"}, "nat", 0),
        "kops shares an existing gateway": ({"network.nat.gateway_id": "nat-1"}, "nat", 208),
        "public nodes use no gateway": (SINGLE_NAT | PUBLIC_NODES, "nat", 0),
        "an NLB within each AZ": ({}, "load-balancer", 0),
        "a cross-zone NLB": ({"load_balancing.cross_zone": True}, "load-balancer", 900 * 2 / 3),
        "a cross-zone ALB is free": (
            {"load_balancing.cross_zone": True, "load_balancing.kind": "alb"},
            "load-balancer",
            0,
        ),
        "instance targets": ({}, "node-ports", 900 * 2 / 3),
        "instance targets, zone-aware": ({"network.zone_aware_routing": True}, "node-ports", 120),
        "IP targets": ({"load_balancing.target_type": "ip"}, "node-ports", 0),
        "no load balancer": ({"load_balancing.kind": "none"}, "node-ports", 0),
        "two etcd followers in other AZs": ({}, "etcd", 2 * 20),
        # Leaders in a, b, c, a, b have 3, 3, 4, 3 and 3 followers in another AZ.
        "five etcd members": ({"control_plane.count": 5, "etcd.members": 5}, "etcd", 16 / 5 * 20),
        "etcd in one AZ": ({"control_plane.zones": [A]}, "etcd", 0),
        "six nodes call three API servers": (sizes(3, 6, 9), "api", 6 * 2 * 2 / 3),
        "all nodes away from the API": (
            {"control_plane.zones": [A]} | workers(zones=[B]),
            "api",
            3 * 2,
        ),
        "EKS charges nothing for the API": (EKS, "api", 0),
    },
)
def test_cross_az_data_is_charged_on_both_sides(changes, name, gb):
    assert measure(changes, Meter.CROSS_ZONE_GB, f"cross-zone-{name}") == 2 * gb


@named_cases(
    "changes, gb",
    {
        "responses to clients": ({}, 750),
        "an internal load balancer": ({"load_balancing.scheme": "internal"}, 0),
        "the scheme of no load balancer": (
            {"load_balancing.scheme": "internal", "load_balancing.kind": "none"},
            750,
        ),
        "logs to a vendor": ({"observability.logging": "vendor"}, 750 + 12),
        "an isolated VPC": (ISOLATED, 0),
    },
)
def test_internet_data(changes, gb):
    assert measure(changes, Meter.INTERNET_EGRESS_GB) == gb


@named_cases(
    "changes, gb",
    {
        "snapshot changes": (EKS | BACKUP_COPY | SNAPSHOTS, 200 * 0.3),
        "volumes without snapshots": (EKS | BACKUP_COPY | {"workload.stateful_gib": 200}, 0),
        "two etcd clusters, four backups an hour": (BACKUP_COPY, 2 * 4 * 730 * 0.1),
        "etcd without backups": (BACKUP_COPY | CAPA | {"etcd.backup.enabled": False}, 0),
        "kops backs up anyway": (BACKUP_COPY | {"etcd.backup.enabled": False}, 2 * 4 * 730 * 0.1),
        "backups in the cluster's Region": (
            BACKUP_COPY | {"regions.backup_regions": ["eu-central-1"]},
            0,
        ),
        "a backup Region without a strategy": (BACKUP_COPY | {"regions.mode": "single"}, 0),
        "a standby cluster": (EKS | STANDBY, 3000 * 0.05),
        "backup copies run no cluster": (EKS | STANDBY | {"regions.mode": "backup-copy"}, 0),
    },
)
def test_cross_region_data(changes, gb):
    assert measure(changes, Meter.INTER_REGION_GB) == gb


def connections(new, active):
    return {"workload.new_connections_per_second": new, "workload.active_connections": active}


ALB = {"load_balancing.kind": "alb"}
TCP = {"load_balancing.tls": "cert-manager"}


# Elastic Load Balancing pricing: a unit is 1 GB an hour, or these new and active connections:
# 25 and 3,000 for an ALB, 800 and 100,000 for TCP, and 50 and 3,000 for TLS.
@named_cases(
    "changes, unit_hours",
    {
        "ALB, bytes": (ALB | connections(25, 3000), 900),
        "ALB, new connections": (ALB | connections(50, 3000), 2 * 730),
        "ALB, active connections": (ALB | connections(50, 9000), 3 * 730),
        "TCP, bytes": (TCP | connections(800, 100_000), 900),
        "TCP, new connections": (TCP | connections(1600, 0), 2 * 730),
        "TCP, active connections": (TCP | connections(0, 300_000), 3 * 730),
        "TLS, new connections": (connections(100, 0), 2 * 730),
        "TLS, active connections": (connections(0, 9000), 3 * 730),
        "two load balancers share the traffic": ({"load_balancing.count": 2}, 900),
        "no load balancer": ({"load_balancing.count": 0}, 0),
    },
)
def test_capacity_units_follow_the_busiest_dimension(changes, unit_hours):
    assert measure(changes, Meter.LCU_HOURS) == unit_hours


def test_classic_load_balancer_meters_both_directions():
    assert measure({"load_balancing.kind": "clb"}, Meter.CLB_GB) == 900


AUDIT_LOGS = {"control_plane.logs": ["api", "audit"]}


@named_cases(
    "changes, name, ingested, months",
    {
        "30 days": ({}, "workload", 12, 30 * 12 / 365),
        "two years": ({"observability.log_retention_days": 730}, "workload", 12, 24),
        "no expiry counts one year": (
            {"observability.log_retention_days": None},
            "workload",
            12,
            12,
        ),
        "another backend": ({"observability.logging": "loki"}, "workload", 0, 0),
        "EKS logs": (EKS | AUDIT_LOGS, "control-plane", 8 + 25, 30 * 12 / 365),
        "EKS logs without EKS": (AUDIT_LOGS, "control-plane", 0, 0),
        "flow logs": ({"network.flow_logs": True} | sizes(3, 5, 9), "flow", 5 * 3, 30 * 12 / 365),
        "no flow logs": ({}, "flow", 0, 0),
    },
)
def test_logs_are_ingested_whole_and_stored_compressed(changes, name, ingested, months):
    assert measure(changes, Meter.LOG_INGEST_GB, f"logs-{name}") == ingested
    assert measure(changes, Meter.LOG_STORED_GB, f"logs-{name}") == ingested * months * 0.15


# etcd-manager keeps a week of hourly backups, and daily ones for the retention period.
@named_cases(
    "changes, name, gb",
    {
        "two etcd clusters": ({}, "state-store", 2 * (168 + 90) * 0.1),
        "short retention": ({"etcd.backup.retention_days": 7}, "state-store", 2 * 175 * 0.1),
        "30 days of deleted versions": (
            {"etcd.backup.bucket_versioned": True},
            "state-store",
            2 * (168 + 90 + 30 * 96) * 0.1,
        ),
        "no backups": (CAPA | {"etcd.backup.enabled": False}, "state-store", 0),
        "kops backs up anyway": (
            {"etcd.backup.enabled": False},
            "state-store",
            2 * (168 + 90) * 0.1,
        ),
        "a copy of the backups is versioned": (
            BACKUP_COPY,
            "state-store/eu-west-1",
            2 * (168 + 90 + 30 * 96) * 0.1,
        ),
        "snapshots with changes": (SNAPSHOTS, "snapshots", 260),
        "a copy of the snapshots": (SNAPSHOTS | BACKUP_COPY, "snapshots/eu-west-1", 260),
        "no snapshots": ({"workload.stateful_gib": 200}, "snapshots", 0),
        "EFS": ({"storage.efs": True, "storage.efs_gib": 70}, "efs", 70),
        "a size without EFS": ({"storage.efs_gib": 70}, "efs", 0),
    },
)
def test_stored_data(changes, name, gb):
    assert measure(changes, Meter.STORED_GB, name) == gb


def test_each_backup_of_each_etcd_cluster_is_a_request():
    assert measure({"etcd.backup.interval_minutes": 30}, Meter.PUT_REQUESTS) == 2 * 2 * 730
