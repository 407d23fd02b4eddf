"""Which parts of a design kops supports. Shared by the exporter and the coverage report."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from advisor.addons.cluster import lacks_internet_egress
from advisor.formats.exporting.draft import has_dns_zone, has_private_nodes, spans_zones
from advisor.model.design import Design, is_imported
from advisor.model.queries.ingress_traffic import uses_gateway_routes
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    ApiDns,
    Cni,
    IngressController,
    NodeAutoscaler,
    PoolKind,
    ServiceDns,
    VolumeType,
)
from advisor.plan.addresses.cluster_cidrs import POD_ADDRESSES_FROM_VPC
from advisor.plan.layout import control_plane_zones
from advisor.versions import parse_version

EXPANDERS: Final = ("least-waste", "random", "most-pods", "priority")
"""The expanders kops accepts on AWS (validateClusterAutoscaler)."""
ROOT_VOLUMES: Final = (
    VolumeType.STANDARD, VolumeType.GP3, VolumeType.GP2, VolumeType.IO1, VolumeType.IO2,
)  # fmt: skip
"""The root volume types kops accepts (CrossValidateInstanceGroup)."""
WITH_IOPS: Final = (VolumeType.GP3, VolumeType.IO1, VolumeType.IO2)

RETIRED_CNI: Final = {
    Cni.WEAVE: Cni.CILIUM,
    Cni.CANAL: Cni.CALICO,
    Cni.ROMANA: Cni.CALICO,
    Cni.LYFT: Cni.AMAZON_VPC,
    Cni.CLASSIC: Cni.KUBENET,
    Cni.EXTERNAL: Cni.BYO,
}
"""CNI plugins that kops no longer supports, mapped to the closest supported one."""


@dataclass(frozen=True, slots=True)
class KopsControlPlaneMember:
    """One control plane node and the name of its etcd members."""

    group: str
    etcd_name: str
    zone: str


def list_control_plane_members(design: Design) -> tuple[KopsControlPlaneMember, ...]:
    """Return one member per control plane node. Each needs a group, as etcd volumes are zonal."""
    zones = control_plane_zones(design)
    seen: dict[str, int] = {}
    found = []
    for zone in zones:
        seen[zone] = seen.get(zone, 0) + 1
        suffix = f"-{seen[zone]}" if zones.count(zone) > 1 else ""
        found.append(
            KopsControlPlaneMember(f"control-plane-{zone}{suffix}", f"{zone[-1]}{suffix}", zone)
        )
    return tuple(found)


def get_exported_cni(design: Design) -> Cni:
    """Return the design's CNI, or the closest one that kops supports."""
    return RETIRED_CNI.get(design.network.cni, design.network.cni)


def is_cilium(design: Design) -> bool:
    """Return whether the CNI is Cilium, in overlay or ENI mode."""
    return get_exported_cni(design) in (Cni.CILIUM, Cni.CILIUM_ENI)


def pods_use_vpc_addresses(design: Design) -> bool:
    """Return whether pods get VPC IP addresses instead of overlay addresses."""
    return get_exported_cni(design) in POD_ADDRESSES_FROM_VPC


def uses_external_dns(design: Design) -> bool:
    """Return whether kops installs external-dns, which requires a hosted zone.

    Its add-on does not watch Gateway API routes, so routing them between Regions needs the chart.
    """
    if design.regions.dns_routing and uses_gateway_routes(design):
        return False
    return design.load_balancing.dns == ServiceDns.EXTERNAL_DNS and has_dns_zone(design)


def uses_cilium_gateway(design: Design) -> bool:
    """Return whether Cilium implements the Gateway API."""
    wanted = design.load_balancing.ingress == IngressController.GATEWAY_API_CILIUM
    return wanted and is_cilium(design)


def needs_bastion(design: Design) -> bool:
    """Return whether to export a bastion. Only private nodes need one."""
    return design.security.bastion and has_private_nodes(design)


def count_dedicated_api_servers(design: Design) -> int:
    """Return the number of API-server-only nodes, or 0 without DNS, which they require."""
    if design.control_plane.dns == ApiDns.NONE:
        return 0
    return design.control_plane.dedicated_apiservers


def is_managed_by_karpenter(pool: NodePool, design: Design) -> bool:
    """Return whether a node group is a Karpenter group and Karpenter is enabled."""
    return pool.kind == PoolKind.KARPENTER and uses_karpenter(design)


def starts_at_desired_size(pool: NodePool, design: Design) -> bool:
    """Whether ``minSize`` must hold the desired size, because no autoscaler would reach it.

    kops has no field for the desired capacity.
    """
    autoscaled = design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER
    return pool.min < pool.desired <= pool.max and not (
        autoscaled or is_managed_by_karpenter(pool, design)
    )


def suspends_az_rebalance(pool: NodePool, design: Design) -> bool:
    """Return whether the Auto Scaling group must suspend AZRebalance."""
    if not spans_zones(pool, design) or is_managed_by_karpenter(pool, design):
        return False
    autoscaled = design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER
    return autoscaled or not pool.az_rebalance


def is_rolling_update_blocked(pool: NodePool) -> bool:
    """Return whether the rollout allows neither surge nor unavailable nodes, which kops rejects."""
    rollout = pool.rollout
    if rollout.max_surge != 0:
        return False
    if rollout.max_unavailable is not None:
        return rollout.max_unavailable == 0
    # kops applies the percentage to one node and rounds down, so anything below 100% is 0.
    return rollout.max_unavailable_percent is not None and rollout.max_unavailable_percent < 100


def is_etcd_version_supported(version: str | None) -> bool:
    """Return whether ``version`` is a full etcd 3.x version, 3.5.0 or later."""
    if version is None:
        return False
    parts = parse_version(version)
    return len(parts) == 3 and parts[0] == 3 and parts[1] >= 5


def mirrors_assets(design: Design) -> bool:
    """Return whether the export sets ``spec.assets``. An existing cluster has its own."""
    return (
        lacks_internet_egress(design) and design.security.image_mirror and not is_imported(design)
    )
