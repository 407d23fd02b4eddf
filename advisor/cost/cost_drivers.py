"""Maps each cost line to the design field that has the most influence on it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from advisor.cost.charges import Category, Charge
from advisor.cost.lines import Line
from advisor.plan.components.operations import CONTROL_PLANE_LOGS
from advisor.plan.components.protections import LOG_KEY
from advisor.plan.resources import ResourceRole

_BY_CHARGE: Final[Mapping[Charge, str]] = {
    Charge.AUTO_MODE_HOURS: "autoscaling.engine",
    Charge.WINDOWS_HOURS: "nodes.pools[].os",
    Charge.NODE_FEE: "workload.node_fee_usd",
    Charge.EKS_HOURS: "control_plane.managed",
    Charge.EKS_EXTENDED_HOURS: "kubernetes.version",
    Charge.EKS_TIER_HOURS: "control_plane.tier",
    Charge.SNAPSHOT_STORAGE: "storage.snapshots",
    Charge.FILE_STORAGE: "storage.efs",
    Charge.OBJECT_STORAGE: "etcd.backup.enabled",
    Charge.WRITE_REQUESTS: "etcd.backup.interval_minutes",
    Charge.EKS_CAPABILITY_HOURS: "addons.eks_capabilities",
    Charge.RUNTIME_MONITORING: "security.runtime_monitoring",
    Charge.NAT_HOURS: "network.nat.mode",
    Charge.NAT_DATA: "network.endpoints",
    Charge.CROSS_ZONE_DATA: "workload.east_west_gb_month",
    Charge.INTERNET_DATA: "workload.egress_gb_month",
    Charge.INTER_REGION_DATA: "regions.mode",
    Charge.ENDPOINT_HOURS: "network.endpoints",
    Charge.ENDPOINT_DATA: "network.endpoints",
    Charge.LOG_INGESTION: "workload.log_gb_month",
    Charge.LOG_STORAGE: "observability.log_retention_days",
    Charge.HEALTH_CHECK: "regions.hosts",
    Charge.HEALTH_CHECK_HTTPS: "regions.hosts",
    Charge.METRIC_SAMPLES: "observability.metrics",
    Charge.METRIC_OBSERVATIONS: "observability.metrics",
    Charge.ALARM: "provisioner.tool",
    Charge.CUSTOM_METRIC: "provisioner.tool",
    Charge.WEB_ACL: "load_balancing.waf",
    Charge.WAF_RULES: "load_balancing.waf",
    Charge.WAF_REQUESTS: "workload.million_requests_month",
}
_BY_SECTION: Final[Mapping[tuple[Category, Charge], str]] = {
    (Category.NODES, Charge.VOLUME_STORAGE): "nodes.pools[].root.size_gib",
    (Category.NODES, Charge.PUBLIC_IPV4_HOURS): "network.node_subnets",
    (Category.CONTROL_PLANE, Charge.BALANCER_HOURS): "control_plane.api_load_balancer",
    (Category.CONTROL_PLANE, Charge.HOSTED_ZONE): "control_plane.dns",
    (Category.ETCD, Charge.VOLUME_STORAGE): "etcd.volume.size_gib",
    (Category.STORAGE, Charge.VOLUME_STORAGE): "workload.stateful_gib",
    (Category.SECURITY, Charge.LOG_INGESTION): "network.flow_logs",
    (Category.SECURITY, Charge.LOG_STORAGE): "network.flow_logs",
    (Category.NODES, Charge.INSTANCE_HOURS): "nodes.pools[].instance_types",
    (Category.CONTROL_PLANE, Charge.INSTANCE_HOURS): "control_plane.instance_type",
    (Category.CONTROL_PLANE, Charge.VOLUME_STORAGE): "control_plane.count",
    (Category.CONTROL_PLANE, Charge.PUBLIC_IPV4_HOURS): "network.node_subnets",
    (Category.CONTROL_PLANE, Charge.BALANCER_UNITS): "control_plane.api_load_balancer",
    (Category.CONTROL_PLANE, Charge.BALANCER_DATA): "control_plane.api_load_balancer",
    (Category.ETCD, Charge.INSTANCE_HOURS): "etcd.instance_type",
    (Category.ETCD, Charge.VOLUME_IOPS): "etcd.volume.iops",
    (Category.ETCD, Charge.PUBLIC_IPV4_HOURS): "network.node_subnets",
    (Category.NAT, Charge.PUBLIC_IPV4_HOURS): "network.nat.mode",
    (Category.LOAD_BALANCING, Charge.BALANCER_HOURS): "load_balancing.kind",
    (Category.LOAD_BALANCING, Charge.BALANCER_UNITS): "load_balancing.kind",
    (Category.LOAD_BALANCING, Charge.BALANCER_DATA): "load_balancing.kind",
    (Category.LOAD_BALANCING, Charge.PUBLIC_IPV4_HOURS): "load_balancing.scheme",
    (Category.LOAD_BALANCING, Charge.HOSTED_ZONE): "load_balancing.dns",
    (Category.STORAGE, Charge.VOLUME_IOPS): "storage.volume_type",
    (Category.STORAGE, Charge.VOLUME_THROUGHPUT): "storage.volume_type",
    (Category.OBSERVABILITY, Charge.VOLUME_STORAGE): "observability.metrics",
    (Category.SECURITY, Charge.KMS_KEY): "security.secrets_encryption",
    (Category.SECURITY, Charge.KMS_REQUESTS): "security.secrets_encryption",
    (Category.OPERATIONS, Charge.INSTANCE_HOURS): "security.bastion",
    (Category.OPERATIONS, Charge.VOLUME_STORAGE): "security.bastion",
    (Category.OPERATIONS, Charge.BALANCER_HOURS): "security.bastion",
    (Category.OPERATIONS, Charge.PUBLIC_IPV4_HOURS): "security.bastion",
}
_BY_RESOURCE: Final[Mapping[tuple[ResourceRole, Charge], str]] = {
    (ResourceRole.API, Charge.PUBLIC_IPV4_HOURS): "control_plane.api_scheme",
    (ResourceRole.SECURITY, Charge.OBJECT_STORAGE): "load_balancing.access_logs",
    (ResourceRole.SECURITY, Charge.WRITE_REQUESTS): "load_balancing.access_logs",
}
_BY_NAME: Final[Mapping[tuple[str, Charge], str]] = {
    (CONTROL_PLANE_LOGS, Charge.LOG_INGESTION): "control_plane.logs",
    ("cross-zone-api", Charge.CROSS_ZONE_DATA): "control_plane.count",
    ("cross-zone-etcd", Charge.CROSS_ZONE_DATA): "control_plane.count",
    ("cross-zone-load-balancer", Charge.CROSS_ZONE_DATA): "load_balancing.cross_zone",
    ("cross-zone-nat", Charge.CROSS_ZONE_DATA): "network.nat.mode",
    ("cross-zone-node-ports", Charge.CROSS_ZONE_DATA): "load_balancing.target_type",
}
"""The lines that share a charge with the workload, but do not come from it."""


def find_cost_driver_field(line: Line) -> str:
    """Return the path of the design field that drives ``line``, within its node group if any.

    It is empty for a charge that is not listed, whose neighbors may depend on other fields.
    """
    if line.resource.startswith(LOG_KEY):
        return "observability.log_encryption"
    path = (
        _BY_NAME.get((line.resource.partition("/")[0], line.charge))
        or _BY_RESOURCE.get((line.role, line.charge))
        or _BY_SECTION.get((line.category, line.charge))
        or _BY_CHARGE.get(line.charge, "")
    )
    return path.replace("[]", f"[{line.group}]") if line.group else path
