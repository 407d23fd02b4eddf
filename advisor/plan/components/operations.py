"""Plans persistent storage, log groups, KMS keys and the bastion host."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from advisor.addons.cluster import get_prometheus_volume_gib
from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.imported.unseen_resources import get_log_destination
from advisor.model.vocabulary import LoadBalancerKind, Logging, PoolKind, SubnetRole, VolumeType
from advisor.plan.components.monitoring import plan_metrics_store, plan_stack_alarms
from advisor.plan.components.protections import plan_access_log_bucket, plan_log_key, plan_web_acl
from advisor.plan.layout import subnets
from advisor.plan.nodes.volumes import build_disk_size
from advisor.plan.provisioning import BastionKind, get_bastion_kind
from advisor.plan.resources import (
    BalancerSize,
    DiskSize,
    InstanceSize,
    Meter,
    Resource,
    ResourceKind,
    ResourceRole,
    Usage,
)
from advisor.plan.traffic.usage import estimate_stored_logs, get_control_plane_log_gb, get_usage
from advisor.text import pluralize

CONTROL_PLANE_LOGS = "logs-control-plane"


def _plan_persistent_volumes(design: Design, catalog: Catalog) -> list[Resource]:
    total = design.workload.stateful_gib
    if not total:
        return []
    # Add volumes if the total size would exceed the maximum size per volume.
    fewest = -(-total // catalog.limit("gp3.max_size_gib").integer)
    count = max(1, fewest, design.workload.stateful_volumes)
    size = _build_claim_size(-(-total // count), design, catalog)
    return [
        Resource(ResourceKind.VOLUME, ResourceRole.STORAGE, "persistent-volumes", count, size=size)
    ]


def _plan_prometheus_volume(design: Design, catalog: Catalog) -> list[Resource]:
    # An imported cluster was not created by an export, so its Prometheus may have any volume.
    gib = None if design.origin.assumed else get_prometheus_volume_gib(design)
    if gib is None:
        return []
    size = _build_claim_size(gib, design, catalog)
    return [
        Resource(ResourceKind.VOLUME, ResourceRole.OBSERVABILITY, "prometheus-volume", size=size)
    ]


def _build_claim_size(gib: int, design: Design, catalog: Catalog) -> DiskSize:
    """Return the volume that the default StorageClass creates for a claim of ``gib``."""
    wanted = design.storage
    return build_disk_size(
        wanted.volume_type,
        gib,
        catalog,
        iops=wanted.iops_per_volume,
        unknown_type=wanted.unknown_volume_type,
        throughput_mibps=wanted.throughput_mibps_per_volume,
        encrypted=wanted.encrypted,
    )


def _plan_ebs_snapshots(design: Design, _: Catalog) -> list[Resource]:
    total = Decimal(design.workload.stateful_gib)
    if not design.storage.snapshots or not total:
        return []
    change = design.storage.snapshot_change_percent
    kept = total * (100 + change) / 100
    usage = Usage(
        Meter.STORED_GB, kept, f"{total} GiB x {100 + change}% (full snapshot plus changes)"
    )
    return [
        Resource(
            ResourceKind.SNAPSHOT,
            ResourceRole.STORAGE,
            "snapshots",
            usage=(usage,),
            depends_on=("persistent-volumes",),
        )
    ]


def _plan_efs_file_system(design: Design, _: Catalog) -> list[Resource]:
    if not design.storage.efs:
        return []
    gib = Decimal(design.storage.efs_gib)
    usage = (Usage(Meter.STORED_GB, gib, f"{gib} GiB"),) if gib else ()
    return [Resource(ResourceKind.FILE_SYSTEM, ResourceRole.STORAGE, "efs", usage=usage)]


def _plan_log_groups(design: Design, catalog: Catalog) -> list[Resource]:
    """Return the log groups with their ingested and stored data."""
    found = []
    if get_log_destination(design) == Logging.CLOUDWATCH and get_usage(design, "log_gb_month"):
        amount = Decimal(get_usage(design, "log_gb_month"))
        found.append(
            _plan_log_group("logs-workload", amount, f"{amount} GB of logs", design, catalog)
        )
    if design.control_plane.managed and design.control_plane.logs:
        kinds = design.control_plane.logs
        amount = sum(
            (get_control_plane_log_gb(design, kind, catalog) for kind in kinds), Decimal(0)
        )
        how = f"{amount} GB of control plane logs ({', '.join(kinds)})"
        found.append(_plan_log_group(CONTROL_PLANE_LOGS, amount, how, design, catalog))
    if design.network.flow_logs:
        each = catalog.limit("logs.flow_gb_per_node").number
        nodes = sum(pool.desired for pool in design.nodes.pools if pool.kind != PoolKind.FARGATE)
        how = f"{nodes} {pluralize('node', nodes)} x {each} GB"
        flows = _plan_log_group("logs-flow", nodes * each, how, design, catalog)
        found.append(flows._replace(role=ResourceRole.SECURITY))
    return found


def _plan_log_group(name: str, gb: Decimal, how: str, design: Design, catalog: Catalog) -> Resource:
    usage = (Usage(Meter.LOG_INGEST_GB, gb, how), estimate_stored_logs(gb, design, catalog))
    return Resource(ResourceKind.LOG_GROUP, ResourceRole.OBSERVABILITY, name, usage=usage)


def _plan_kms_keys(design: Design, catalog: Catalog) -> list[Resource]:
    """One builder plans both keys, because their requests share a free allowance."""
    return [*_plan_secrets_key(design, catalog), *plan_log_key(design, catalog)]


def _plan_secrets_key(design: Design, catalog: Catalog) -> list[Resource]:
    if not (design.security.secrets_encryption and design.control_plane.managed):
        return []
    requests = catalog.limit("kms.requests_per_month").number
    usage = Usage(Meter.KMS_REQUESTS, requests, f"{requests} requests")
    return [Resource(ResourceKind.KMS_KEY, ResourceRole.SECURITY, "key-secrets", usage=(usage,))]


def _plan_bastion(design: Design, catalog: Catalog) -> list[Resource]:
    match get_bastion_kind(design):
        case BastionKind.GROUP:
            return _plan_kops_bastion_group(design, catalog)
        case BastionKind.MACHINE:
            return _plan_bastion_instance(design, catalog)
        case None:
            return []


def _plan_kops_bastion_group(design: Design, catalog: Catalog) -> list[Resource]:
    """Return the kops bastion instance group and its load balancer."""
    zone = design.placement.zones[0]
    machine = catalog.limit("bastion.instance_type").text
    root_gib = catalog.limit("kops.default_root_gib.bastion").integer
    return [
        Resource(
            ResourceKind.LOAD_BALANCER,
            ResourceRole.OPERATIONS,
            "bastion-access",
            size=BalancerSize(LoadBalancerKind.NLB, (zone,), public=True),
        ),
        Resource(
            ResourceKind.PUBLIC_IPV4,
            ResourceRole.OPERATIONS,
            "bastion-access/ip",
            zone=zone,
            depends_on=("bastion-access",),
        ),
        Resource(
            ResourceKind.LAUNCH_TEMPLATE, ResourceRole.OPERATIONS, "bastion/template", zone=zone
        ),
        Resource(
            ResourceKind.SCALING_GROUP,
            ResourceRole.OPERATIONS,
            "bastion/group",
            zone=zone,
            depends_on=("bastion/template",),
        ),
        Resource(
            ResourceKind.INSTANCE,
            ResourceRole.OPERATIONS,
            "bastion",
            zone=zone,
            size=InstanceSize(machine),
            depends_on=("bastion/group",),
        ),
        Resource(
            ResourceKind.VOLUME,
            ResourceRole.OPERATIONS,
            "bastion/root",
            zone=zone,
            size=build_disk_size(VolumeType.GP3, root_gib, catalog),
            depends_on=("bastion",),
        ),
    ]


def _plan_bastion_instance(design: Design, catalog: Catalog) -> list[Resource]:
    """Return a bastion instance in the first public subnet, with its AMI's default root volume."""
    public = (s.zone for s in subnets(design) if s.role == SubnetRole.PUBLIC)
    zone = next(public, design.placement.zones[0])
    machine = catalog.limit("bastion.instance_type").text
    root_gib = catalog.limit("bastion.image_root_gib").integer
    return [
        Resource(
            ResourceKind.INSTANCE,
            ResourceRole.OPERATIONS,
            "bastion",
            zone=zone,
            size=InstanceSize(machine),
        ),
        Resource(
            ResourceKind.VOLUME,
            ResourceRole.OPERATIONS,
            "bastion/root",
            zone=zone,
            size=build_disk_size(VolumeType.GP3, root_gib, catalog, encrypted=False),
            depends_on=("bastion",),
        ),
        Resource(
            ResourceKind.PUBLIC_IPV4,
            ResourceRole.OPERATIONS,
            "bastion/ip",
            zone=zone,
            depends_on=("bastion",),
        ),
    ]


PARTS: Final = (
    _plan_persistent_volumes,
    _plan_prometheus_volume,
    _plan_ebs_snapshots,
    _plan_efs_file_system,
    _plan_log_groups,
    plan_metrics_store,
    plan_stack_alarms,
    _plan_kms_keys,
    plan_web_acl,
    plan_access_log_bucket,
    _plan_bastion,
)
"""The builders of storage, log, metrics, alarm, key, WAF and bastion resources."""
