"""Defines the cost categories, the charges, and the price list entry for each charge.

`FREE_RESOURCE_KINDS` explicitly lists the resource kinds that cost nothing, such as VPCs, subnets
and IAM roles, so that a new kind cannot go unpriced by accident.
"""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum
from typing import Final, NamedTuple

from advisor.plan.resources import Resource, ResourceKind, ResourceRole


class Category(StrEnum):
    """The sections of a cost estimate, in display order."""

    CONTROL_PLANE = "Control plane"
    """Self-managed control plane nodes and their alarms, or the EKS fee; the API endpoint."""
    ETCD = "etcd"
    """Volumes, backups and any dedicated instances of self-managed etcd."""
    NODES = "Worker nodes"
    """Worker instances, root volumes and IP addresses; the Auto Mode fee; Fargate pods."""
    NAT = "NAT and egress"
    """NAT gateways, their data processing and their IP addresses."""
    LOAD_BALANCING = "Load balancing"
    """Load balancers of Services and Ingresses, their IP addresses and their hosted zone."""
    ENDPOINTS = "Endpoints"
    """Interface VPC endpoints."""
    STORAGE = "Storage"
    """Persistent volumes, snapshots and shared file systems."""
    TRAFFIC = "Traffic"
    """Cross-AZ, cross-Region and internet data transfer."""
    OBSERVABILITY = "Observability"
    """Metrics, and log ingestion and storage, except VPC Flow Logs, which count as security."""
    SECURITY = "Security and keys"
    OPERATIONS = "Operations"
    """The bastion with its load balancer, and EKS Capabilities."""


class Charge(StrEnum):
    """The type of charge on a cost line."""

    INSTANCE_HOURS = "instance hours"
    AUTO_MODE_HOURS = "EKS Auto Mode fee"
    WINDOWS_HOURS = "Windows licence"
    NODE_FEE = "per-node agent fee"
    RUNTIME_MONITORING = "GuardDuty Runtime Monitoring"
    FARGATE_VCPU_HOURS = "Fargate vCPU hours"
    FARGATE_MEMORY_HOURS = "Fargate memory hours"
    EKS_HOURS = "EKS fee"
    EKS_EXTENDED_HOURS = "EKS extended support"
    EKS_TIER_HOURS = "EKS provisioned control plane"
    EKS_CAPABILITY_HOURS = "EKS capability"
    VOLUME_STORAGE = "volume storage"
    VOLUME_IOPS = "volume IOPS"
    VOLUME_THROUGHPUT = "volume throughput"
    SNAPSHOT_STORAGE = "snapshot storage"
    FILE_STORAGE = "file system storage"
    OBJECT_STORAGE = "object storage"
    WRITE_REQUESTS = "write requests"
    NAT_HOURS = "NAT gateway hours"
    NAT_DATA = "NAT data processing"
    BALANCER_HOURS = "load balancer hours"
    BALANCER_UNITS = "load balancer capacity units"
    BALANCER_DATA = "load balancer data processing"
    PUBLIC_IPV4_HOURS = "public IPv4 hours"
    ENDPOINT_HOURS = "interface endpoint hours"
    ENDPOINT_DATA = "interface endpoint data processing"
    CROSS_ZONE_DATA = "transfer between zones"
    INTERNET_DATA = "transfer to the internet"
    INTER_REGION_DATA = "transfer to another region"
    LOG_INGESTION = "log ingestion"
    LOG_STORAGE = "log storage"
    METRIC_SAMPLES = "Managed Prometheus"
    METRIC_OBSERVATIONS = "Container Insights"
    ALARM = "CloudWatch alarm"
    CUSTOM_METRIC = "CloudWatch custom metric"
    KMS_KEY = "KMS key"
    KMS_REQUESTS = "KMS requests"
    HOSTED_ZONE = "hosted zone"
    HEALTH_CHECK = "health check"
    HEALTH_CHECK_HTTPS = "HTTPS for a health check"
    WEB_ACL = "WAF web ACL"
    WAF_RULES = "WAF rules"
    WAF_REQUESTS = "WAF requests"


class PriceListEntry(NamedTuple):
    """The price list entry for a charge. One ``unit`` covers ``per`` metered items."""

    service: str
    item: str
    unit: str
    per: int = 1


FIRST, SECOND, THIRD, FOURTH, INCLUDED = "1", "2", "3", "4", "included"
"""The variants of a tiered charge. ``INCLUDED`` is the free allowance."""

TARIFFS: Final[Mapping[tuple[Charge, str], PriceListEntry]] = {
    (Charge.FARGATE_VCPU_HOURS, ""): PriceListEntry("Fargate", "vcpu_hour_linux_x86", "vCPU-hour"),
    (Charge.FARGATE_MEMORY_HOURS, ""): PriceListEntry("Fargate", "gb_hour_linux_x86", "GB-hour"),
    (Charge.EKS_HOURS, ""): PriceListEntry("EKS", "cluster_hour_standard", "hour"),
    (Charge.EKS_EXTENDED_HOURS, ""): PriceListEntry(
        "EKS", "cluster_hour_extended_support_surcharge", "hour"
    ),
    (Charge.EKS_TIER_HOURS, "xl"): PriceListEntry("EKS", "provisioned_control_plane_xl", "hour"),
    (Charge.EKS_TIER_HOURS, "2xl"): PriceListEntry("EKS", "provisioned_control_plane_2xl", "hour"),
    (Charge.EKS_TIER_HOURS, "4xl"): PriceListEntry("EKS", "provisioned_control_plane_4xl", "hour"),
    (Charge.EKS_TIER_HOURS, "8xl"): PriceListEntry("EKS", "provisioned_control_plane_8xl", "hour"),
    (Charge.EKS_CAPABILITY_HOURS, "ack"): PriceListEntry(
        "EKS", "capability_ack", "capability-hour"
    ),
    (Charge.EKS_CAPABILITY_HOURS, "argocd"): PriceListEntry(
        "EKS", "capability_argocd", "capability-hour"
    ),
    (Charge.EKS_CAPABILITY_HOURS, "kro"): PriceListEntry(
        "EKS", "capability_kro", "capability-hour"
    ),
    (Charge.VOLUME_STORAGE, "gp3"): PriceListEntry("EBS", "gp3_gb_month", "GB-month"),
    (Charge.VOLUME_STORAGE, "gp2"): PriceListEntry("EBS", "gp2_gb_month", "GB-month"),
    (Charge.VOLUME_STORAGE, "io1"): PriceListEntry("EBS", "io1_gb_month", "GB-month"),
    (Charge.VOLUME_STORAGE, "io2"): PriceListEntry("EBS", "io2_gb_month", "GB-month"),
    (Charge.VOLUME_STORAGE, "st1"): PriceListEntry("EBS", "st1_gb_month", "GB-month"),
    (Charge.VOLUME_STORAGE, "sc1"): PriceListEntry("EBS", "sc1_gb_month", "GB-month"),
    (Charge.VOLUME_STORAGE, "standard"): PriceListEntry("EBS", "standard_gb_month", "GB-month"),
    (Charge.VOLUME_STORAGE, "gp3a"): PriceListEntry("EBS", "gp3a_gb_month", "GB-month"),
    (Charge.VOLUME_STORAGE, "io2a"): PriceListEntry("EBS", "io2a_gb_month", "GB-month"),
    (Charge.VOLUME_IOPS, "gp3"): PriceListEntry("EBS", "gp3_iops_month", "IOPS-month"),
    (Charge.VOLUME_IOPS, "io1"): PriceListEntry("EBS", "io1_iops_month", "IOPS-month"),
    (Charge.VOLUME_IOPS, FIRST): PriceListEntry("EBS", "io2_iops_month_tier1", "IOPS-month"),
    (Charge.VOLUME_IOPS, SECOND): PriceListEntry("EBS", "io2_iops_month_tier2", "IOPS-month"),
    (Charge.VOLUME_IOPS, THIRD): PriceListEntry("EBS", "io2_iops_month_tier3", "IOPS-month"),
    (Charge.VOLUME_THROUGHPUT, "gp3"): PriceListEntry("EBS", "gp3_throughput_month", "MiB/s-month"),
    (Charge.SNAPSHOT_STORAGE, ""): PriceListEntry("EBS", "snapshot_gb_month", "GB-month"),
    (Charge.FILE_STORAGE, ""): PriceListEntry("EFS", "standard_gb_month", "GB-month"),
    (Charge.OBJECT_STORAGE, ""): PriceListEntry("S3", "standard_gb_month_first_50tb", "GB-month"),
    (Charge.WRITE_REQUESTS, ""): PriceListEntry(
        "S3", "put_copy_post_list_1k", "1,000 requests", 1000
    ),
    (Charge.NAT_HOURS, ""): PriceListEntry("NAT", "gateway_hour", "hour"),
    (Charge.NAT_DATA, ""): PriceListEntry("NAT", "data_gb", "GB"),
    (Charge.BALANCER_HOURS, "clb"): PriceListEntry("ELB", "clb_hour", "hour"),
    (Charge.BALANCER_HOURS, "nlb"): PriceListEntry("ELB", "nlb_hour", "hour"),
    (Charge.BALANCER_HOURS, "alb"): PriceListEntry("ELB", "alb_hour", "hour"),
    (Charge.BALANCER_UNITS, "nlb"): PriceListEntry("ELB", "nlb_nlcu_hour", "NLCU-hour"),
    (Charge.BALANCER_UNITS, "alb"): PriceListEntry("ELB", "alb_lcu_hour", "LCU-hour"),
    (Charge.BALANCER_DATA, ""): PriceListEntry("ELB", "clb_data_gb", "GB"),
    (Charge.PUBLIC_IPV4_HOURS, ""): PriceListEntry("VPC", "public_ipv4_in_use_hour", "hour"),
    (Charge.ENDPOINT_HOURS, ""): PriceListEntry("VPC", "interface_endpoint_hour", "hour"),
    (Charge.ENDPOINT_DATA, FIRST): PriceListEntry(
        "VPC", "interface_endpoint_gb_tier1_first_1pb", "GB"
    ),
    (Charge.ENDPOINT_DATA, SECOND): PriceListEntry(
        "VPC", "interface_endpoint_gb_tier2_next_4pb", "GB"
    ),
    (Charge.ENDPOINT_DATA, THIRD): PriceListEntry(
        "VPC", "interface_endpoint_gb_tier3_over_5pb", "GB"
    ),
    (Charge.CROSS_ZONE_DATA, ""): PriceListEntry(
        "DataTransfer", "inter_az_gb_each_direction", "GB"
    ),
    (Charge.INTER_REGION_DATA, ""): PriceListEntry("DataTransfer", "inter_region_gb", "GB"),
    (Charge.INTERNET_DATA, INCLUDED): PriceListEntry(
        "DataTransfer", "internet_egress_free_gb_month", "GB"
    ),
    (Charge.INTERNET_DATA, FIRST): PriceListEntry(
        "DataTransfer", "internet_egress_gb_tier1_first_10tb", "GB"
    ),
    (Charge.INTERNET_DATA, SECOND): PriceListEntry(
        "DataTransfer", "internet_egress_gb_tier2_next_40tb", "GB"
    ),
    (Charge.INTERNET_DATA, THIRD): PriceListEntry(
        "DataTransfer", "internet_egress_gb_tier3_next_100tb", "GB"
    ),
    (Charge.INTERNET_DATA, FOURTH): PriceListEntry(
        "DataTransfer", "internet_egress_gb_tier4_over_150tb", "GB"
    ),
    (Charge.LOG_INGESTION, ""): PriceListEntry("CloudWatch", "logs_ingest_gb", "GB"),
    (Charge.LOG_STORAGE, ""): PriceListEntry("CloudWatch", "logs_storage_gb_month", "GB-month"),
    (Charge.METRIC_SAMPLES, ""): PriceListEntry(
        "Prometheus", "ingest_10m_samples_first_2b", "10 million samples", 10_000_000
    ),
    (Charge.METRIC_SAMPLES, SECOND): PriceListEntry(
        "Prometheus", "ingest_10m_samples_next_250b", "10 million samples", 10_000_000
    ),
    (Charge.METRIC_OBSERVATIONS, ""): PriceListEntry(
        "CloudWatch",
        "container_insights_enhanced_eks_million_observations",
        "million observations",
        1_000_000,
    ),
    (Charge.ALARM, ""): PriceListEntry("CloudWatch", "standard_alarm_month", "alarm-month"),
    (Charge.CUSTOM_METRIC, ""): PriceListEntry(
        "CloudWatch", "custom_metric_month_first_10k", "metric-month"
    ),
    (Charge.KMS_KEY, ""): PriceListEntry("KMS", "key_month", "key-month"),
    (Charge.KMS_REQUESTS, ""): PriceListEntry("KMS", "requests_10k", "10,000 requests", 10_000),
    (Charge.HOSTED_ZONE, ""): PriceListEntry("Route53", "hosted_zone_month_first_25", "zone-month"),
    (Charge.HEALTH_CHECK, ""): PriceListEntry("Route53", "health_check_month", "check-month"),
    (Charge.HEALTH_CHECK_HTTPS, ""): PriceListEntry(
        "Route53", "health_check_option_month", "check-month"
    ),
    (Charge.WEB_ACL, ""): PriceListEntry("WAF", "web_acl_month", "ACL-month"),
    (Charge.WAF_RULES, ""): PriceListEntry("WAF", "rule_month", "rule-month"),
    (Charge.WAF_REQUESTS, ""): PriceListEntry(
        "WAF", "requests_million", "million requests", 1_000_000
    ),
}

ALLOWANCES: Final[Mapping[Charge, str]] = {
    Charge.LOG_INGESTION: "free_allowance.log_gb",
    Charge.METRIC_SAMPLES: "free_allowance.prometheus_samples",
    Charge.KMS_REQUESTS: "free_allowance.kms_requests",
}
"""The catalog limit that holds each monthly free allowance, which price lists omit."""

METRIC_CHARGES: Final = frozenset({Charge.METRIC_SAMPLES, Charge.METRIC_OBSERVATIONS})
"""Usage that grows with the pods and nodes, and so continues while a cluster is idle."""

AUTO_MODE_ITEM = "auto_mode_management_hour:{instance_type}"
"""EKS item with the exact fee of one instance type."""
AUTO_MODE_RATIO = {"cpu": "auto_mode_ratio_cpu_families", "g": "auto_mode_ratio_g_families"}
"""EKS items with the fee as a fraction of the EC2 price, used if no exact fee is listed."""

FREE_RESOURCE_KINDS: Final = frozenset(
    {
        ResourceKind.VPC,
        ResourceKind.SUBNET,
        ResourceKind.ROUTE_TABLE,
        ResourceKind.INTERNET_GATEWAY,
        ResourceKind.EGRESS_ONLY_GATEWAY,
        ResourceKind.SECURITY_GROUP,
        ResourceKind.SECURITY_GROUP_RULE,
        ResourceKind.SCALING_GROUP,
        ResourceKind.LAUNCH_TEMPLATE,
        ResourceKind.NODE_GROUP,
        ResourceKind.ROLE,
        ResourceKind.OIDC_PROVIDER,
        ResourceKind.QUEUE,  # a few messages per day; the first million per month are free
        ResourceKind.EVENT_RULE,  # events of AWS services are free
    }
)

_BY_ROLE: Final[Mapping[ResourceRole, Category]] = {
    ResourceRole.NETWORK: Category.NAT,
    ResourceRole.CONTROL_PLANE: Category.CONTROL_PLANE,
    ResourceRole.ETCD: Category.ETCD,
    ResourceRole.API: Category.CONTROL_PLANE,
    ResourceRole.WORKERS: Category.NODES,
    ResourceRole.INGRESS: Category.LOAD_BALANCING,
    ResourceRole.STORAGE: Category.STORAGE,
    ResourceRole.OBSERVABILITY: Category.OBSERVABILITY,
    ResourceRole.SECURITY: Category.SECURITY,
    ResourceRole.OPERATIONS: Category.OPERATIONS,
    ResourceRole.TRAFFIC: Category.TRAFFIC,
}


def get_cost_category(resource: Resource) -> Category:
    """Return the cost category of a resource."""
    if resource.kind is ResourceKind.VPC_ENDPOINT:
        return Category.ENDPOINTS
    if resource.role is ResourceRole.CONTROL_PLANE and resource.group == "etcd":
        return Category.ETCD  # the root volume of a dedicated etcd instance
    return _BY_ROLE[resource.role]
