"""Describe what a diagram shows outside the VPC: regional services and other Regions."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in, mark_assumed
from advisor.model.vocabulary import RegionMode
from advisor.plan.layout import deduplicate
from advisor.plan.provisioning import takes_etcd_backups
from advisor.plan.regions.standby import is_standby_smaller
from advisor.plan.resources import Meter, Resource, ResourceKind, ResourceRole
from advisor.plan.traffic.replication import backup_regions, list_additional_cluster_regions
from advisor.report.architecture.compute_parts import count_instances
from advisor.report.architecture.grouping import (
    BACKUPS_PREFIX,
    CLUSTER_PREFIX,
    GUARDDUTY,
    SERVICE_PREFIX,
    ResourceGroup,
)
from advisor.report.architecture.model import Area, Part, Symbol
from advisor.text import capitalize_first

_SERVICES: Final = {
    ResourceKind.BUCKET: ("S3", Symbol.STORAGE),
    ResourceKind.VOLUME: ("EBS", Symbol.STORAGE),
    ResourceKind.SNAPSHOT: ("EBS snapshots", Symbol.STORAGE),
    ResourceKind.FILE_SYSTEM: ("EFS", Symbol.STORAGE),
    ResourceKind.LOG_GROUP: ("CloudWatch Logs", Symbol.LOGS),
    ResourceKind.METRICS: ("Metrics", Symbol.LOGS),
    ResourceKind.ALARM: ("CloudWatch alarms", Symbol.LOGS),
    ResourceKind.KMS_KEY: ("KMS", Symbol.KEY),
    ResourceKind.WEB_ACL: ("AWS WAF", Symbol.SERVICE),
    ResourceKind.HOSTED_ZONE: ("Route 53 (global)", Symbol.INTERNET),
    ResourceKind.HEALTH_CHECK: ("Route 53 health checks", Symbol.INTERNET),
    ResourceKind.QUEUE: ("SQS", Symbol.SERVICE),
    ResourceKind.EKS_CAPABILITY: ("EKS Capabilities", Symbol.SERVICE),
    ResourceKind.DATA_TRANSFER: ("Data transfer", Symbol.TRANSFER),
}
"""The services that are drawn even if they are free, in display order."""
RESOURCE_PURPOSES: Final = {
    "state-store": "cluster state",
    "logs-control-plane": "control plane",
    "logs-workload": "workload",
    "logs-flow": "VPC Flow Logs",
    "prometheus-volume": "Prometheus",
    "managed-prometheus": "Managed Prometheus",
    "container-insights": "Container Insights",
    "alarms": "etcd, certificates",
    "key-secrets": "Secrets encryption",
    "key-logs": "log encryption",
    "access-logs": "access logs",
    "web-acl": "web ACL",
    "health-checks": "Region failover",
    "zone-api": "API",
    "zone-services": "applications",
    "interruptions": "interruptions (free tier)",
}
"""What a resource is for, by its name in the plan."""
_FIELDS_BY_RESOURCE: Final = {
    "logs-workload": ("observability.logging",),
    "logs-control-plane": ("control_plane.logs",),
    "logs-flow": ("network.flow_logs",),
    "key-secrets": ("security.secrets_encryption",),
    "zone-api": ("control_plane.dns",),
    "zone-services": ("load_balancing.dns",),
}
"""The fields that decide whether a resource exists."""
_TRANSFERS: Final = {
    Meter.CROSS_ZONE_GB: "cross-AZ",
    Meter.INTERNET_EGRESS_GB: "internet",
    Meter.INTER_REGION_GB: "cross-Region",
}


def build_services(groups: Mapping[str, ResourceGroup], design: Design) -> Iterator[Part]:
    """Yield the regional services, including any other kind of resource that has a cost."""
    for kind in dict.fromkeys((*_SERVICES, *ResourceKind)):
        key = f"{SERVICE_PREFIX}{kind.value}"
        group = groups.get(key)
        if group is None or not (kind in _SERVICES or group.cost):
            continue
        title, symbol = _SERVICES.get(kind, (capitalize_first(kind.value), Symbol.SERVICE))
        purposes = deduplicate([_describe_purpose(each, design) for each in group.resources])
        detail = ", ".join(filter(None, purposes))
        yield Part(key, title, detail, symbol, Area.SERVICES, cost=group.cost)
    if group := groups.get(GUARDDUTY):
        detail = "Runtime Monitoring"
        yield Part(GUARDDUTY, "GuardDuty", detail, Symbol.SERVICE, Area.SERVICES, cost=group.cost)


def _describe_purpose(resource: Resource, design: Design) -> str:
    purpose = _name_purpose(resource, design)
    fields = _FIELDS_BY_RESOURCE.get(resource.name, ())
    if resource.role is ResourceRole.ETCD:
        fields = ("etcd.backup.enabled",)
    return mark_assumed(purpose) if is_stand_in(design, *fields) else purpose


def _name_purpose(resource: Resource, design: Design) -> str:
    if resource.role is ResourceRole.ETCD and takes_etcd_backups(design):
        return "etcd backups"
    if resource.usage and resource.usage[0].meter in _TRANSFERS:
        return _TRANSFERS[resource.usage[0].meter]
    return RESOURCE_PURPOSES.get(resource.name, resource.group)


def build_other_regions(groups: Mapping[str, ResourceGroup], design: Design) -> Iterator[Part]:
    """Yield the cluster and the backups in each other Region."""
    standby = design.regions.mode == RegionMode.WARM_STANDBY
    size = "as large as the primary cluster"
    if is_standby_smaller(design):
        size = f"runs {design.regions.standby_percent}% of the pods until a failover"
    for region in deduplicate([*list_additional_cluster_regions(design), *backup_regions(design)]):
        if group := groups.get(key := f"{CLUSTER_PREFIX}{region}"):
            yield Part(
                key=key,
                title="Standby cluster" if standby else "Additional cluster",
                detail=f"{size}, with its own network and services",
                symbol=Symbol.CONTROL_PLANE,
                place=Area.OTHER_CLUSTER,
                members=tuple(
                    replace(each, text=f"{each.zone}: {each.text}")
                    for each in count_instances(group)
                ),
                cost=group.cost,
                region=region,
            )
        if group := groups.get(key := f"{BACKUPS_PREFIX}{region}"):
            yield Part(
                key=key,
                title="Backups",
                detail=", ".join(deduplicate([_SERVICES[r.kind][0] for r in group.resources])),
                symbol=Symbol.STORAGE,
                place=Area.OTHER_BACKUPS,
                cost=group.cost,
                region=region,
            )
