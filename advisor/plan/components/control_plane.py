"""Plans the control plane and etcd resources: instances and volumes, or an EKS cluster."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.sections.infrastructure import list_purchase_shares
from advisor.model.vocabulary import (
    ApiDns,
    IpFamily,
    NodeSubnets,
    Scheme,
    Tool,
)
from advisor.plan.layout import (
    control_plane_zones,
    deduplicate,
    etcd_zones,
    has_external_etcd,
    zones_in_use,
)
from advisor.plan.nodes.volumes import resolve_etcd_volume, resolve_instance_volume
from advisor.plan.provisioning import (
    control_plane_uses_auto_scaling_groups,
    count_dedicated_api_servers,
    etcd_clusters,
    get_api_load_balancer_kind,
    takes_etcd_backups,
)
from advisor.plan.resources import (
    BalancerSize,
    ClusterSize,
    InstanceSize,
    Meter,
    Resource,
    ResourceKind,
    ResourceRole,
    Usage,
)
from advisor.plan.traffic.replication import replicates_etcd_bucket
from advisor.text import pluralize

NONCURRENT_VERSION_DAYS: Final = 30
"""The lifecycle rule that an export sets on a versioned bucket."""


def _plan_eks_cluster(design: Design, _: Catalog) -> list[Resource]:
    plane = design.control_plane
    if not plane.managed:
        return []
    size = ClusterSize(design.kubernetes.version, plane.tier, plane.support_type)
    found = [
        Resource(
            ResourceKind.EKS_CLUSTER,
            ResourceRole.CONTROL_PLANE,
            "eks",
            size=size,
            depends_on=("role-cluster",),
        ),
        Resource(ResourceKind.ROLE, ResourceRole.CONTROL_PLANE, "role-cluster"),
    ]
    found += [
        Resource(
            ResourceKind.EKS_CAPABILITY,
            ResourceRole.OPERATIONS,
            f"capability-{capability}",
            depends_on=("eks",),
            group=capability.value,
        )
        for capability in dict.fromkeys(design.addons.eks_capabilities)
    ]
    if design.identity.irsa:
        found.append(
            Resource(ResourceKind.OIDC_PROVIDER, ResourceRole.SECURITY, "oidc", depends_on=("eks",))
        )
    return found


def _plan_control_plane_nodes(design: Design, catalog: Catalog) -> list[Resource]:
    """Return the instance, root volume and any Auto Scaling group of each control plane node."""
    plane = design.control_plane
    size = InstanceSize(
        plane.instance_type, purchases=list_purchase_shares(plane.purchase), spot=plane.spot
    )
    found = []
    for name, zone in _name_control_plane_nodes(design):
        found += _plan_instance(name, zone, ResourceRole.CONTROL_PLANE, size, design)
        found.append(
            _plan_root_volume(
                name, zone, ResourceRole.CONTROL_PLANE, "control-plane", design, catalog
            )
        )
    return found


def _plan_dedicated_etcd_nodes(design: Design, catalog: Catalog) -> list[Resource]:
    if design.control_plane.managed or not has_external_etcd(design):
        return []
    bought = list_purchase_shares(design.control_plane.purchase)
    size = InstanceSize(design.etcd.instance_type, purchases=bought)
    found = []
    for name, zone in _name_members_by_zone(etcd_zones(design), "etcd"):
        found += _plan_instance(name, zone, ResourceRole.ETCD, size, design)
        # Only data volumes get the etcd role, which matches how the tools count them.
        found.append(
            _plan_root_volume(name, zone, ResourceRole.CONTROL_PLANE, "etcd", design, catalog)
        )
    return found


def _plan_instance(
    name: str, zone: str, role: ResourceRole, size: InstanceSize, design: Design
) -> list[Resource]:
    group = "etcd" if role == ResourceRole.ETCD else "control-plane"
    template, scaling = f"{name}/template", f"{name}/group"
    kept = control_plane_uses_auto_scaling_groups(design)
    found = (
        [
            Resource(ResourceKind.LAUNCH_TEMPLATE, role, template, zone=zone, group=group),
            Resource(
                ResourceKind.SCALING_GROUP,
                role,
                scaling,
                zone=zone,
                depends_on=(template,),
                group=group,
            ),
        ]
        if kept
        else []
    )
    found.append(
        Resource(
            ResourceKind.INSTANCE,
            role,
            name,
            zone=zone,
            size=size,
            depends_on=(scaling,) if kept else (),
            group=group,
        )
    )
    network = design.network
    if network.node_subnets == NodeSubnets.PUBLIC and network.ip_family == IpFamily.IPV4:
        # An instance in a public subnet needs a public IP address to reach the internet.
        found.append(
            Resource(
                ResourceKind.PUBLIC_IPV4,
                role,
                f"{name}/ip",
                zone=zone,
                depends_on=(name,),
                group=group,
            )
        )
    return found


def _plan_root_volume(
    name: str, zone: str, role: ResourceRole, group: str, design: Design, catalog: Catalog
) -> Resource:
    return Resource(
        ResourceKind.VOLUME,
        role,
        f"{name}/root",
        zone=zone,
        size=resolve_instance_volume(design.control_plane.root, design, catalog),
        depends_on=(name,),
        group=group,
    )


def _plan_etcd_volumes(design: Design, catalog: Catalog) -> list[Resource]:
    """Return one zonal volume for each member of each etcd cluster."""
    size = resolve_etcd_volume(design, catalog)
    zones = etcd_zones(design)
    if has_external_etcd(design):
        homes = _name_members_by_zone(zones, "etcd")
    else:
        homes = _name_control_plane_nodes(design)[: len(zones)]
    return [
        Resource(
            ResourceKind.VOLUME,
            ResourceRole.ETCD,
            f"{name}/etcd-{cluster.name}",
            zone=zone,
            size=size,
            depends_on=(name,),
            group="etcd",
        )
        for cluster in etcd_clusters(design)
        for name, zone in homes
    ]


def _plan_dedicated_api_servers(design: Design, catalog: Catalog) -> list[Resource]:
    plane = design.control_plane
    zones = deduplicate(plane.zones or design.placement.zones)
    found = []
    for i in range(count_dedicated_api_servers(design)):
        name, zone = f"apiserver-{i + 1}", zones[i % len(zones)]
        size = InstanceSize(plane.instance_type, purchases=list_purchase_shares(plane.purchase))
        found += _plan_instance(name, zone, ResourceRole.API, size, design)
        found.append(
            _plan_root_volume(name, zone, ResourceRole.API, "control-plane", design, catalog)
        )
    return found


def _plan_api_endpoint(design: Design, _: Catalog) -> list[Resource]:
    plane = design.control_plane
    if plane.managed:
        return []
    found = []
    balancer = get_api_load_balancer_kind(design)
    if balancer is not None:
        public = plane.api_scheme == Scheme.PUBLIC
        zones = zones_in_use(design)
        size = BalancerSize(balancer, zones, public)
        found.append(Resource(ResourceKind.LOAD_BALANCER, ResourceRole.API, "api", size=size))
        if public:  # an IPv6 load balancer is dual-stack, so IPv4 charges still apply
            found.append(
                Resource(
                    ResourceKind.PUBLIC_IPV4,
                    ResourceRole.API,
                    "api/ip",
                    len(zones),
                    depends_on=("api",),
                )
            )
    if plane.dns in (ApiDns.PUBLIC, ApiDns.PRIVATE):
        found.append(Resource(ResourceKind.HOSTED_ZONE, ResourceRole.API, "zone-api"))
    return found


def _plan_state_store_bucket(design: Design, catalog: Catalog) -> list[Resource]:
    """Return the S3 bucket that stores the cluster specification and etcd backups."""
    if design.control_plane.managed:
        return []
    if design.provisioner.tool != Tool.KOPS and not takes_etcd_backups(design):
        return []
    stored, how = Decimal(0), "cluster specification only"
    if takes_etcd_backups(design):
        snapshot = catalog.limit("etcd.snapshot_gb").number
        kept = catalog.limit("etcd.hourly_snapshots_kept").integer
        kept += design.etcd.backup.retention_days
        clusters = len(etcd_clusters(design))
        stored = snapshot * kept * clusters
        counted = f"{clusters} etcd {pluralize('cluster', clusters)}"
        how = f"{counted} x {kept} snapshots x {snapshot} GB"
    writes = _estimate_backup_put_requests(design, catalog)
    if writes and (days := count_noncurrent_days(design)):
        per_day = writes[0].amount * 24 / catalog.limit("time.hours_per_month").number
        versions = round(per_day * days)
        stored += versions * catalog.limit("etcd.snapshot_gb").number
        how += f", and {versions} noncurrent versions kept for {days} days"
    usage = (Usage(Meter.STORED_GB, stored, how), *writes)
    return [Resource(ResourceKind.BUCKET, ResourceRole.ETCD, "state-store", usage=usage)]


def count_noncurrent_days(design: Design) -> int:
    """Return for how long a kops export keeps deleted backups; 0 if no such rule is known."""
    is_exported = design.provisioner.tool == Tool.KOPS and not design.origin.assumed
    is_versioned = design.etcd.backup.bucket_versioned or replicates_etcd_bucket(design)
    return NONCURRENT_VERSION_DAYS if is_exported and is_versioned else 0


def _estimate_backup_put_requests(design: Design, catalog: Catalog) -> tuple[Usage, ...]:
    backup = design.etcd.backup
    if not takes_etcd_backups(design):
        return ()
    clusters = len(etcd_clusters(design))
    minutes = catalog.limit("time.hours_per_month").number * 60
    writes = minutes * clusters / backup.interval_minutes
    counted = f"{clusters} etcd {pluralize('cluster', clusters)}"
    how = f"{counted}, backed up every {backup.interval_minutes} min"
    return (Usage(Meter.PUT_REQUESTS, writes, how),)


def _name_control_plane_nodes(design: Design) -> list[tuple[str, str]]:
    """Return the name and AZ of each control plane node."""
    return _name_members_by_zone(control_plane_zones(design), "control-plane")


def _name_members_by_zone(zones: tuple[str, ...], prefix: str) -> list[tuple[str, str]]:
    """Return a stable name and the AZ of each member, numbered if an AZ has several."""
    repeated = {z for z in zones if zones.count(z) > 1}
    seen: dict[str, int] = {}
    names = []
    for zone in zones:
        seen[zone] = seen.get(zone, 0) + 1
        suffix = f"-{seen[zone]}" if zone in repeated else ""
        names.append((f"{prefix}-{zone}{suffix}", zone))
    return names


PARTS: Final = (
    _plan_eks_cluster,
    _plan_control_plane_nodes,
    _plan_dedicated_etcd_nodes,
    _plan_etcd_volumes,
    _plan_dedicated_api_servers,
    _plan_api_endpoint,
    _plan_state_store_bucket,
)
"""The builders of all control plane and etcd resources.

An instance's resources are named under it: ``control-plane-eu-central-1a/root``.
"""
