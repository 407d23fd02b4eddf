"""The flat, typed list of AWS resources that a design creates.

The cost estimate, the availability model and the diagrams read this list, and tests compare it with
what the real tools create. A resource has a kind, location, quantity, size, monthly usage and
dependencies, but no price.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from typing import Final, NamedTuple

from advisor.model.vocabulary import (
    ControlPlaneTier,
    LoadBalancerKind,
    Purchase,
    SupportType,
    VolumeType,
)

HOURS_PER_WEEK: Final = 168


class ResourceKind(StrEnum):
    """The type of an AWS resource."""

    VPC = "VPC"
    SUBNET = "subnet"
    ROUTE_TABLE = "route table"
    INTERNET_GATEWAY = "internet gateway"
    EGRESS_ONLY_GATEWAY = "egress-only internet gateway"
    NAT_GATEWAY = "NAT gateway"
    ELASTIC_IP = "elastic IP"
    PUBLIC_IPV4 = "public IPv4 address"
    VPC_ENDPOINT = "VPC endpoint"
    SECURITY_GROUP = "security group"
    SECURITY_GROUP_RULE = "security group rule"
    LOAD_BALANCER = "load balancer"
    SCALING_GROUP = "auto scaling group"
    LAUNCH_TEMPLATE = "launch template"
    NODE_GROUP = "managed node group"
    INSTANCE = "instance"
    FARGATE_POD = "Fargate pod"
    VOLUME = "EBS volume"
    SNAPSHOT = "EBS snapshot"
    FILE_SYSTEM = "EFS file system"
    EKS_CLUSTER = "EKS cluster"
    EKS_CAPABILITY = "EKS capability"
    ROLE = "IAM role"
    OIDC_PROVIDER = "OIDC provider"
    QUEUE = "SQS queue"
    EVENT_RULE = "event rule"
    LOG_GROUP = "log group"
    METRICS = "metrics store"
    ALARM = "CloudWatch alarm"
    KMS_KEY = "KMS key"
    HOSTED_ZONE = "hosted zone"
    HEALTH_CHECK = "health check"
    BUCKET = "S3 bucket"
    DATA_TRANSFER = "data transfer"
    WEB_ACL = "web ACL"


class ResourceRole(StrEnum):
    """The purpose of a resource in the cluster."""

    NETWORK = "network"
    CONTROL_PLANE = "control plane"
    ETCD = "etcd"
    API = "API endpoint"
    WORKERS = "workers"
    INGRESS = "ingress"
    STORAGE = "storage"
    OBSERVABILITY = "observability"
    SECURITY = "security"
    OPERATIONS = "operations"
    TRAFFIC = "traffic"


class Meter(StrEnum):
    """A usage dimension that AWS meters per month."""

    NAT_GB = "GB through NAT"
    ENDPOINT_GB = "GB through endpoints"
    CROSS_ZONE_GB = "GB across zones"
    INTERNET_EGRESS_GB = "GB to the internet"
    INTER_REGION_GB = "GB to another region"
    LCU_HOURS = "capacity unit hours"
    CLB_GB = "GB through a Classic load balancer"
    LOG_INGEST_GB = "GB of logs taken in"
    LOG_STORED_GB = "GB of logs kept"
    METRIC_SAMPLES = "Prometheus samples"
    METRIC_OBSERVATIONS = "Container Insights observations"
    STORED_GB = "GB kept"
    PUT_REQUESTS = "write requests"
    KMS_REQUESTS = "KMS requests"
    WAF_REQUESTS = "WAF requests"


class Usage(NamedTuple):
    """The monthly usage of a resource across its whole quantity, and the calculation as text."""

    meter: Meter
    amount: Decimal
    how: str


class InstanceSize(NamedTuple):
    """The configuration of an EC2 instance. Spot Instances ignore ``purchases``."""

    instance_type: str
    """Empty if the instance type is not set."""
    alternatives: tuple[str, ...] = ()
    purchases: tuple[tuple[Purchase, int], ...] = ((Purchase.ON_DEMAND, 100),)
    """Each purchase option with its percentage."""
    spot: bool = False
    auto_mode: bool = False
    windows: bool = False
    """Whether the instance runs Windows Server, which adds a license charge."""
    node_fee_usd: float | None = None
    """The fee for licensed agents, in US dollars per month."""
    guardduty: bool = False
    """Whether GuardDuty Runtime Monitoring charges for the instance's vCPUs."""


class PodSize(NamedTuple):
    """One Fargate pod as billed."""

    vcpus: Decimal
    memory_gib: Decimal


class DiskSize(NamedTuple):
    """One EBS volume with effective IOPS and throughput (``None``: the type has none)."""

    type: VolumeType
    size_gib: Decimal
    iops: int | None = None
    throughput_mibps: int | None = None
    encrypted: bool = True
    unknown_type: str | None = None
    """The unrecognized volume type for which ``type`` is only a placeholder."""


class BalancerSize(NamedTuple):
    """The type, AZs and scheme of a load balancer."""

    kind: LoadBalancerKind
    zones: tuple[str, ...]
    public: bool


class EndpointSize(NamedTuple):
    """A VPC endpoint: gateway (free, one for all zones) or interface (paid per zone)."""

    service: str
    gateway: bool


class ClusterSize(NamedTuple):
    """An EKS cluster. Its fee depends on the version's support status on a given date."""

    version: str
    tier: ControlPlaneTier
    support: SupportType = SupportType.STANDARD


class WebAclSize(NamedTuple):
    """A web ACL. AWS charges for a managed rule group as for one rule."""

    rules: int


class HealthCheckSize(NamedTuple):
    """Route 53 health checks. AWS charges for HTTPS as an optional feature."""

    https: bool


Size = (
    InstanceSize
    | PodSize
    | DiskSize
    | BalancerSize
    | EndpointSize
    | ClusterSize
    | HealthCheckSize
    | WebAclSize
    | None
)


class Resource(NamedTuple):
    """``quantity`` identical resources in one AZ, or in no specific AZ if ``zone`` is None."""

    kind: ResourceKind
    role: ResourceRole
    name: str
    quantity: int = 1
    zone: str | None = None
    size: Size = None
    usage: tuple[Usage, ...] = ()
    depends_on: tuple[str, ...] = ()
    group: str = ""
    """The node group or component that owns the resource."""
    region: str = ""
    """The Region of a copy; empty for the design's primary Region."""
    hours_per_week: int = HOURS_PER_WEEK
    """The hours per week that the resource runs and is billed."""


@dataclass(frozen=True, slots=True)
class Resources:
    """The resources of a plan, with lookup by kind and role."""

    items: tuple[Resource, ...]
    elsewhere: tuple[Resource, ...] = ()
    """Resources of the clusters in other Regions, which count only toward cost."""

    def __iter__(self) -> Iterator[Resource]:
        return iter(self.items)

    def __len__(self) -> int:
        return len(self.items)

    def of(self, kind: ResourceKind, role: ResourceRole | None = None) -> tuple[Resource, ...]:
        """Return the resources of one kind, optionally filtered by role."""
        return tuple(r for r in self.items if r.kind == kind and role in (None, r.role))

    def count(self, kind: ResourceKind, role: ResourceRole | None = None) -> int:
        """Return the total quantity of one kind, optionally filtered by role."""
        return sum(r.quantity for r in self.of(kind, role))
