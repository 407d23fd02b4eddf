"""Lists the charges that a design incurs but the cost estimate excludes, with their rates.

They depend on quantities that a design does not include, such as traces, VPN users or
on-premises vCPUs. Listing them keeps them from looking free.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from advisor.addons.cluster import ClusterFacts
from advisor.addons.target import infer_target
from advisor.catalog import Catalog, Price, RegionPriceBook
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.existing_egress import resolve_nat_mode
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.queries.team_addons import installs_velero, list_team_addons
from advisor.model.vocabulary import (
    Alerting,
    EksCapability,
    IngressController,
    LoadBalancerKind,
    Logging,
    MeshKind,
    Metrics,
    NatMode,
    NodeSubnets,
    PrivatePath,
    SecretsDelivery,
    Tracing,
)
from advisor.plan.components.control_plane import count_noncurrent_days
from advisor.plan.components.monitoring import is_metrics_volume_unknown
from advisor.plan.network.vpc_resources import GATEWAY_ENDPOINTS
from advisor.plan.provisioning import (
    count_imported_nat_gateways,
    is_isolated_vpc,
    uses_existing_endpoints,
    uses_existing_nat_gateway,
)
from advisor.plan.resources import InstanceSize, Meter, ResourceKind, ResourceRole, Resources
from advisor.plan.traffic.replication import replicates_etcd_bucket

# One table per field: members of different StrEnums with the same value are equal as keys.
_UNBILLED_CHOICES: Final[Mapping[str, Mapping[str, tuple[str, str]]]] = {
    "observability.metrics": {Metrics.VENDOR: ("third-party metrics service", "")},
    "observability.logging": {
        Logging.OPENSEARCH: ("OpenSearch", ""),
        Logging.VENDOR: ("third-party logging service", ""),
    },
    "observability.tracing": {
        Tracing.XRAY: ("X-Ray", "beside.xray_usd"),
        Tracing.VENDOR: ("third-party tracing service", ""),
    },
    "mesh.kind": {MeshKind.VPC_LATTICE: ("VPC Lattice", "")},
    "control_plane.private_path": {
        PrivatePath.VPN: ("VPN", "beside.vpn_usd"),
        PrivatePath.DIRECT_CONNECT: ("Direct Connect", ""),
    },
}
"""The label and rate key of each excluded charge, by design field and value."""

_METRICS_OF_UNKNOWN_SIZE: Final = {
    Metrics.CLOUDWATCH: (
        "Container Insights for an unknown number of pods",
        "CloudWatch/container_insights_enhanced_eks_million_observations",
    ),
    Metrics.MANAGED_PROMETHEUS: (
        "Managed Prometheus for an unknown number of pods",
        "beside.prometheus_usd",
    ),
}
_UNPRICED_METRICS: Final = (Metrics.TEAM, Metrics.VENDOR)
_UNPRICED_LOGS: Final = (Logging.TEAM, Logging.VENDOR, Logging.OPENSEARCH, Logging.LOKI)

_VELERO_BACKUPS: Final = "Velero backups in S3"
_SERVICE_LOAD_BALANCERS: Final = "a load balancer for each further Service"

_CAPABILITY_USAGE: Final = {
    EksCapability.ACK: ("resources managed by ACK", "EKS/capability_ack_resource"),
    EksCapability.ARGO_CD: ("Argo CD applications", "EKS/capability_argocd_application"),
    EksCapability.KRO: ("kro instances", "EKS/capability_kro_instance"),
}


class ExcludedCharge(NamedTuple):
    """A charge that the cost estimate excludes. ``rate`` is None if the price is unknown."""

    what: str
    rate: Price | None


def list_excluded_charges(
    design: Design, resources: Resources, prices: RegionPriceBook, catalog: Catalog
) -> tuple[ExcludedCharge, ...]:
    """Return the excluded charges: those from design choices first, then incidental ones."""
    has_shared_nat = uses_existing_nat_gateway(design) and not count_imported_nat_gateways(design)
    named: list[tuple[str, str]] = []
    if has_shared_nat:
        named.append(("existing NAT gateways", "NAT/gateway_hour"))
    if team_charge := describe_team_charge(design):
        named.append((team_charge, ""))
    named += _iter_charges_from_design_choices(design)
    named += _iter_addon_charges(design)
    named += _iter_incidental_charges(design, resources, catalog)
    return tuple(ExcludedCharge(what, _look_up_rate(key, prices, catalog)) for what, key in named)


def list_unpriced_choices(design: Design) -> tuple[str, ...]:
    """Name the excluded charges that come with the design's choices.

    Two totals are comparable only if these are the same. Charges that nearly every cluster has,
    such as image storage, are left out, and so is ``describe_team_charge``.
    """
    names = [what for what, _ in _iter_charges_from_design_choices(design)]
    if installs_velero(design):
        names.append(_VELERO_BACKUPS)
    if _has_load_balancer_per_service(design):
        names.append(_SERVICE_LOAD_BALANCERS)
    return tuple(names)


def list_excluded_observability(design: Design) -> tuple[str, ...]:
    """Return which of monitoring and logs the cluster has, but its total leaves out."""
    tools = design.observability
    is_excluded = {
        "monitoring": tools.metrics in _UNPRICED_METRICS or is_metrics_volume_unknown(design),
        "logs": tools.logging in _UNPRICED_LOGS,
    }
    return tuple(name for name, excluded in is_excluded.items() if excluded)


def describe_team_charge(design: Design, before: Design | None = None) -> str:
    """Name the add-ons that the team provides as one excluded charge; empty if there are none.

    Those that the team also provides for ``before`` are left out.
    """
    earlier = list_team_addons(before) if before else []
    provided = [name for name in list_team_addons(design) if name not in earlier]
    return f"what your team provides ({', '.join(provided)})" if provided else ""


def _has_load_balancer_per_service(design: Design) -> bool:
    """Without an ingress controller, Services cannot share the load balancers that are priced."""
    balancing = design.load_balancing
    return balancing.kind != LoadBalancerKind.NONE and balancing.ingress == IngressController.NONE


def _iter_charges_from_design_choices(design: Design) -> Iterator[tuple[str, str]]:
    if is_metrics_volume_unknown(design):
        yield _METRICS_OF_UNKNOWN_SIZE[design.observability.metrics]
    yield from _iter_egress_charges(design)
    for path, charges in _UNBILLED_CHOICES.items():
        if charge := charges.get(paths.get(design, path)):
            yield charge
    if design.control_plane.managed:
        capabilities = design.addons.eks_capabilities
        yield from (usage for each, usage in _CAPABILITY_USAGE.items() if each in capabilities)
    if design.security.secrets_delivery not in (SecretsDelivery.KUBERNETES, SecretsDelivery.TEAM):
        yield "external secrets store", "SecretsManager/secret_month"
    if design.network.remote_networks:
        yield "EKS Hybrid Nodes fee", "EKS/hybrid_nodes_vcpu_hour_tier1"
    if any(pool.warm_pool for pool in design.nodes.pools):
        yield "EBS volumes of warm pool instances", "EBS/gp3_gb_month"


def _iter_egress_charges(design: Design) -> Iterator[tuple[str, str]]:
    network = design.network
    if resolve_nat_mode(design) == NatMode.EXTERNAL and network.node_subnets == NodeSubnets.PRIVATE:
        yield "the existing egress route, such as a transit gateway", ""
    if uses_existing_endpoints(design) and not GATEWAY_ENDPOINTS.issuperset(network.endpoints):
        yield "the existing VPC endpoints", ""


def _iter_addon_charges(design: Design) -> Iterator[tuple[str, str]]:
    """Yield the charges for what an export creates for the add-ons."""
    if design.origin.assumed:  # an imported cluster was not created by an export
        return
    cluster, wanted = ClusterFacts(design, infer_target(design)), design.observability
    if design.storage.snapshots and cluster.prometheus_volume_gib is not None:
        yield "snapshots of the Prometheus volume", "EBS/snapshot_gb_month"
    if wanted.metrics == Metrics.MANAGED_PROMETHEUS:
        yield "storage and queries of Managed Prometheus, and the metrics of applications", ""
    if wanted.metrics == Metrics.CLOUDWATCH:
        yield "Application Signals, which the CloudWatch add-on enables by default", ""
    if installs_velero(design):
        yield _VELERO_BACKUPS, "S3/standard_gb_month_first_50tb"
    if _has_load_balancer_per_service(design):
        yield _SERVICE_LOAD_BALANCERS, ""
    if cluster.sends_alerts_to_sns:
        external = wanted.alerting == Alerting.EXTERNAL
        yield f"SNS alert notifications{' and the heartbeat alarm' if external else ''}", ""
    if cluster.needs_subnet_alarm:
        yield "the metric, alarm and Lambda function that watch free subnet IP addresses", ""


def _iter_incidental_charges(
    design: Design, resources: Resources, catalog: Catalog
) -> Iterator[tuple[str, str]]:
    """Yield the incidental charges that come with instances, images, DNS and keys."""
    buckets = resources.of(ResourceKind.BUCKET, ResourceRole.ETCD)
    uses = [use for bucket in buckets for use in bucket.usage]
    written = sum(use.amount for use in uses if use.meter is Meter.PUT_REQUESTS)
    is_versioned = design.etcd.backup.bucket_versioned or replicates_etcd_bucket(design)
    if written and is_versioned and not count_noncurrent_days(design):
        gb = round(written * catalog.limit("etcd.snapshot_gb").number)
        old = f"noncurrent etcd backup versions, growing by {gb} GB/month without a lifecycle rule"
        yield old, "S3/standard_gb_month_first_50tb"
    sizes = [each.size for each in resources.of(ResourceKind.INSTANCE)]
    types = {size.instance_type for size in sizes if isinstance(size, InstanceSize)}
    known = filter(None, map(catalog.instance_type, types))
    if any(each.burstable for each in known):
        yield "surplus CPU credits of burstable instances", "beside.surplus_credit_usd"
    if design.workload.outbound_gb_month and not is_isolated_vpc(design):
        yield (
            "data that pods upload to the internet",
            "DataTransfer/internet_egress_gb_tier1_first_10tb",
        )
    if resources.count(ResourceKind.ALARM):
        yield "CloudWatch PutMetricData requests, one per etcd member per minute", ""
    elif is_self_managed_stack(design):
        yield "any CloudWatch alarms and custom metrics of the imported stack", ""
    if resources.count(ResourceKind.KMS_KEY):
        yield "KMS key rotation", "beside.key_rotation_usd"
    yield "ECR image storage", "ECR/storage_gb_month"
    if resources.count(ResourceKind.HOSTED_ZONE):
        yield "Route 53 DNS queries", "Route53/standard_queries_million"
    if design.control_plane.managed:
        yield "GuardDuty for EKS", "beside.guardduty_usd"
    yield "AWS Support plan", ""


def _look_up_rate(key: str, prices: RegionPriceBook, catalog: Catalog) -> Price | None:
    if "/" in key:
        return prices.service(*key.split("/"))
    if not key:
        return None
    fact = catalog.usage_rate(key, prices.name)
    return Price(fact.key, fact.number, fact.unit, fact.provenance)
