"""Dependent field changes that keep a design consistent after an answer.

A patch maps field paths to plain values. The registry drops entries whose field already has the
value.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Final

from advisor.decisions.conditions import (
    CILIUM,
    VPC_NATIVE_CNIS,
)
from advisor.decisions.decision import Value
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    ApiDns,
    Cni,
    Encryption,
    IngressController,
    MeshKind,
    NodeAutoscaler,
    PoolKind,
    PrivatePath,
    ServiceDns,
    TargetType,
    Tool,
)

Patch = dict[str, Value]

ENDPOINTS_WITHOUT_NAT: Final = (
    "s3", "ecr.api", "ecr.dkr", "ec2", "sts", "elasticloadbalancing", "autoscaling", "logs",
)  # fmt: skip


def get_node_group_field_path(design: Design, pool: NodePool, name: str) -> str:
    """Return the path of a node group field, using the group's index if its name is numeric."""
    if not pool.name.isdecimal():
        return f"nodes.pools[{pool.name}].{name}"
    position = next(i for i, each in enumerate(design.nodes.pools) if each.name == pool.name)
    return f"nodes.pools[{position}].{name}"


def patch_all_node_groups(design: Design, patch_of: Callable[[NodePool], Patch]) -> Patch:
    """Apply ``patch_of`` to every node group and merge the results into one patch."""
    return {
        get_node_group_field_path(design, pool, name): value
        for pool in design.nodes.pools
        for name, value in patch_of(pool).items()
    }


def convert_node_group_kind(
    pool: NodePool, tool: Tool, managed: bool, engine: NodeAutoscaler
) -> PoolKind:
    """Return the equivalent node group type for another tool, control plane or autoscaler.

    A managed node group is all Spot or all On-Demand, so a mixed group becomes self-managed.
    """
    if managed and pool.kind == PoolKind.FARGATE:
        return PoolKind.FARGATE
    if managed and engine == NodeAutoscaler.AUTO_MODE:
        return PoolKind.AUTO_MODE
    if pool.kind == PoolKind.KARPENTER and engine == NodeAutoscaler.KARPENTER:
        return PoolKind.KARPENTER
    if managed:
        if tool == Tool.CAPA:
            return PoolKind.MACHINE_POOL
        mixed = 0 < pool.spot_percent < 100 or (pool.spot_percent > 0 and pool.on_demand_base > 0)
        return PoolKind.SELF_MANAGED if mixed else PoolKind.MANAGED_NODE_GROUP
    kinds = {Tool.KOPS: PoolKind.KOPS, Tool.CAPA: PoolKind.MACHINE_DEPLOYMENT}
    return kinds.get(tool, PoolKind.SELF_MANAGED)


def make_cni_patcher(cni: Cni) -> Callable[..., Patch]:
    """Return a patch builder that switches to ``cni`` and disables features it does not support."""

    def patch_of(design: Design, *, managed: bool | None = None) -> Patch:
        managed = design.control_plane.managed if managed is None else managed
        vpc_cni = cni == Cni.AMAZON_VPC
        patch: Patch = {
            "network.kube_proxy": "off" if cni in (*CILIUM, Cni.KUBE_ROUTER) else "iptables",
            "network.network_policy_agent": vpc_cni and managed and design.security.network_policy,
            "network.cilium_identity": "crd",
            "network.calico_bpf": False,
        }
        if not vpc_cni:
            patch |= {
                "network.prefix_delegation": False,
                "network.custom_networking": False,
                "network.security_groups_for_pods": False,
            }
        if cni not in CILIUM:
            patch["network.hubble"] = False
        if not _cni_supports_encryption(cni, design.network.encryption):
            patch["network.encryption"] = "none"
        return patch | _adapt_ingress_to_cni(cni, design)

    return patch_of


def _cni_supports_encryption(cni: Cni, encryption: Encryption) -> bool:
    if encryption == Encryption.NONE or cni in CILIUM:
        return True
    return cni == Cni.CALICO and encryption == Encryption.WIREGUARD


def _adapt_ingress_to_cni(cni: Cni, design: Design) -> Patch:
    patch: Patch = {}
    if cni not in VPC_NATIVE_CNIS and design.load_balancing.target_type == TargetType.IP:
        patch |= {"load_balancing.target_type": "instance", "load_balancing.readiness_gates": False}
    if cni not in CILIUM:
        if design.load_balancing.ingress == IngressController.GATEWAY_API_CILIUM:
            patch["load_balancing.ingress"] = "gateway-api-envoy"
        if design.mesh.kind == MeshKind.CILIUM:
            patch |= {"mesh.kind": "none", "mesh.mode": "none"}
    return patch


def build_irsa_patch(design: Design, *, on_kops: bool) -> Patch:
    """Build the patch that enables IRSA. kops also needs an OIDC discovery bucket."""
    store = design.identity.discovery_store or f"s3://{design.name}-oidc"
    return {"identity.irsa": True, "identity.discovery_store": store if on_kops else None}


def disable_external_dns_without_zone(design: Design) -> Patch:
    """Switch to manual DNS if there is no hosted zone, which kops needs for external-dns."""
    zone = design.control_plane.dns in (ApiDns.PUBLIC, ApiDns.PRIVATE)
    if zone or design.regions.dns_routing or design.load_balancing.dns != ServiceDns.EXTERNAL_DNS:
        return {}
    return {"load_balancing.dns": "manual"}


def build_private_api_patch(design: Design) -> Patch:
    """Enable the private API endpoint, and default the access method to VPN if none is set."""
    patch: Patch = {"control_plane.endpoint.private": True}
    if design.control_plane.private_path == PrivatePath.NONE:
        patch["control_plane.private_path"] = "vpn"
    return patch


def merge_unique(have: Iterable[str], more: Iterable[str]) -> list[str]:
    """Return the items of ``have`` followed by those of ``more``, without duplicates."""
    return list(dict.fromkeys([*have, *more]))
