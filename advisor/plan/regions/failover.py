"""Decides how the cluster in another Region takes over: who moves the traffic, and with what data.

The export, the price, the scenario, the downtime estimate and the rules all read this answer.
"""

from __future__ import annotations

from enum import StrEnum
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import (
    has_only_layer_4_traffic,
    list_load_balancer_groups,
    uses_gateway_routes,
)
from advisor.model.values.arns import get_aws_partition
from advisor.model.vocabulary import (
    ApplicationVolume,
    RegionMode,
    Scheme,
    ServiceDns,
    Tls,
    WorkloadKind,
)
from advisor.plan.traffic.replication import backup_regions, list_additional_cluster_regions

_SNAPSHOT_INTERVAL_HOURS: Final = (24, 12, 8, 6, 4, 3, 2, 1)
"""The intervals that divide a day evenly. AWS Backup runs at most once an hour."""


class TrafficSwitch(StrEnum):
    """What sends the clients to the other Region."""

    HEALTH_CHECKS = "health-checks"
    """Failover records, with a health check for each host."""
    LATENCY_RECORDS = "latency-records"
    """Both Regions serve, and a health check for each host withdraws the record of either."""
    SCRIPT = "script"
    """An operator runs the exported script, which restores the data and then moves DNS."""
    MANUAL = "manual"

    @property
    def is_automatic(self) -> bool:
        """Whether the traffic moves without an operator."""
        return self in (TrafficSwitch.HEALTH_CHECKS, TrafficSwitch.LATENCY_RECORDS)


class DataCopy(StrEnum):
    """What the other Region has of the applications' volumes."""

    NO_VOLUMES = "no-volumes"
    SNAPSHOTS = "snapshots"
    MISSING = "missing"
    """Some of the data has no copy there."""
    OWN_VOLUMES = "own-volumes"
    """Each active cluster writes to its own volumes, which the export does not replicate."""


class Failover(NamedTuple):
    """How the first additional Region takes over."""

    region: str
    switch: TrafficSwitch
    obstacle: str
    """Why the traffic does not move automatically, as a clause; empty if it does."""
    data: DataCopy
    uncopied: str
    """The storage that has no copy in ``region``; empty unless ``data`` is ``MISSING``."""


def plan_failover(design: Design) -> Failover | None:
    """Return how another Region takes over; None if the design has only one cluster."""
    regions = list_additional_cluster_regions(design)
    if not regions:
        return None
    switch, obstacle = _choose_traffic_switch(design)
    if not has_volumes(design):
        return Failover(regions[0], switch, obstacle, DataCopy.NO_VOLUMES, "")
    if design.regions.mode != RegionMode.WARM_STANDBY:
        return Failover(regions[0], switch, obstacle, DataCopy.OWN_VOLUMES, "")
    uncopied = _name_uncopied_storage(design, regions[0])
    data = DataCopy.MISSING if uncopied else DataCopy.SNAPSHOTS
    return Failover(regions[0], switch, obstacle, data, uncopied)


def _choose_traffic_switch(design: Design) -> tuple[TrafficSwitch, str]:
    if obstacle := _find_obstacle_to_records(design):
        return TrafficSwitch.MANUAL, obstacle
    obstacle = _find_obstacle_to_health_checks(design)
    if design.regions.mode == RegionMode.INDEPENDENT:
        return TrafficSwitch.MANUAL if obstacle else TrafficSwitch.LATENCY_RECORDS, obstacle
    if has_volumes(design):
        return TrafficSwitch.SCRIPT, "the standby must not serve before it has the data"
    return TrafficSwitch.SCRIPT if obstacle else TrafficSwitch.HEALTH_CHECKS, obstacle


def _find_obstacle_to_records(design: Design) -> str:
    if design.regions.mode == RegionMode.KUBEFED:
        return "KubeFed is archived, and no export sets it up"
    if not list_load_balancer_groups(design):
        return "the design has no load balancer"
    if design.load_balancing.dns != ServiceDns.EXTERNAL_DNS:
        return "ExternalDNS does not manage the DNS records"
    on_existing_eks = design.origin.running and design.identity.pod_identity
    if on_existing_eks and uses_gateway_routes(design):
        return "the EKS add-on for ExternalDNS does not watch Gateway API routes"
    is_public = design.load_balancing.scheme != Scheme.INTERNAL
    if is_public and get_aws_partition(design.placement.region) == "aws-us-gov":
        return "Route 53 has no public hosted zones in AWS GovCloud (US)"
    if not design.regions.dns_routing:
        return "the design has no Route 53 routing between its Regions"
    return ""


def _find_obstacle_to_health_checks(design: Design) -> str:
    if design.load_balancing.scheme == Scheme.INTERNAL:
        return "Route 53 health checks cannot reach an internal load balancer"
    if has_only_layer_4_traffic(design):
        return "TCP and UDP traffic has no HTTP host to check"
    return ""


def has_volumes(design: Design) -> bool:
    """Return whether the applications keep data in the Region, on any kind of volume."""
    return _has_ebs_volumes(design) or _has_efs(design) or _has_local_volumes(design)


def _has_ebs_volumes(design: Design) -> bool:
    workload = design.workload
    return bool(
        workload.stateful_gib
        or workload.stateful_volumes
        or any(shape.ebs_volumes for shape in workload.shapes)
        or any(app.volume == ApplicationVolume.EBS for app in workload.applications)
        or WorkloadKind.DATABASES in workload.runs
    )


def _has_efs(design: Design) -> bool:
    applications = design.workload.applications
    return design.storage.efs or any(app.volume == ApplicationVolume.EFS for app in applications)


def _has_local_volumes(design: Design) -> bool:
    return any(shape.local_volumes for shape in design.workload.shapes)


def copies_snapshots(design: Design, region: str) -> bool:
    """Return whether AWS Backup copies snapshots of the applications' EBS volumes to ``region``."""
    return (
        _has_ebs_volumes(design) and design.storage.snapshots and region in backup_regions(design)
    )


def _name_uncopied_storage(design: Design, region: str) -> str:
    if _has_ebs_volumes(design) and not copies_snapshots(design, region):
        return "the EBS volumes"
    if _has_efs(design):
        return "the EFS file system"
    return "the local volumes" if _has_local_volumes(design) else ""


def count_health_checks(design: Design) -> int:
    """Return the number of Route 53 health checks that the design needs in all Regions."""
    failover = plan_failover(design)
    if failover is None or failover.switch is TrafficSwitch.MANUAL:
        return 0
    if failover.switch is TrafficSwitch.SCRIPT:
        return 1  # the switch that the script turns
    if failover.switch is TrafficSwitch.HEALTH_CHECKS:
        return design.regions.hosts
    return design.regions.hosts * (1 + len(list_additional_cluster_regions(design)))


def checks_health_over_https(design: Design) -> bool:
    """Return whether the health checks send HTTPS requests to the applications."""
    failover = plan_failover(design)
    return bool(failover and failover.switch.is_automatic) and design.load_balancing.tls != Tls.NONE


def build_failover_facts(design: Design, _: Catalog) -> dict[str, Any]:
    """Return the facts about the other Regions that rules read."""
    failover = plan_failover(design)
    regions = list_additional_cluster_regions(design)
    return {
        "routes_between_regions": bool(design.regions.dns_routing),
        "failover_switch": failover.switch.value if failover else "",
        "failover_obstacle": failover.obstacle if failover else "",
        "failover_data": failover.data.value if failover else "",
        "regions_without_snapshots": [
            region
            for region in regions
            if _has_ebs_volumes(design) and not copies_snapshots(design, region)
        ],
    }


def choose_snapshot_interval_hours(design: Design) -> int:
    """Return the longest interval that meets the recovery point objective, or else one hour."""
    goal = design.goals.rpo_minutes
    return next((n for n in _SNAPSHOT_INTERVAL_HOURS if goal is None or n * 60 <= goal), 1)
