"""Patches that switch a design to another control plane type or provisioning tool."""

from __future__ import annotations

from collections.abc import Callable

from advisor.decisions.conditions import EKS_ONLY_POOLS, EKS_TOOLS, SELF_MANAGED_ONLY_TOOLS
from advisor.decisions.patches.autoscaler_switch import (
    add_karpenter_system_node_group,
    get_default_node_group_kind,
)
from advisor.decisions.patches.dependent_changes import (
    Patch,
    build_irsa_patch,
    convert_node_group_kind,
    disable_external_dns_without_zone,
    make_cni_patcher,
    patch_all_node_groups,
)
from advisor.decisions.patches.placeholders import is_example_bucket
from advisor.decisions.patches.region_changes import find_unused_zone
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.model.vocabulary import (
    ApiDns,
    Cni,
    ImageFamily,
    LoadBalancerController,
    NodeAutoscaler,
    OperatingSystem,
    PoolKind,
    Tool,
    UserAuthentication,
)


def build_switch_to_eks_patch(design: Design) -> Patch:
    """Build the patch that switches to EKS and resets settings for self-managed clusters."""
    tool = design.provisioner.tool
    if tool in SELF_MANAGED_ONLY_TOOLS:
        tool = Tool.EKSCTL
    cni = design.network.cni
    cni = cni if cni in (Cni.AMAZON_VPC, Cni.CILIUM, Cni.CALICO, Cni.BYO) else Cni.AMAZON_VPC
    if not design.control_plane.managed:
        cni = Cni.AMAZON_VPC
    patch: Patch = {
        **_reset_ingress_defaults(design, managed=True),
        "goals.needs_control_plane_access": False,
        "provisioner.tool": tool,
        "control_plane.spot": False,
        "control_plane.zones": [],
        "control_plane.dedicated_apiservers": 0,
        "control_plane.dns": "none",
        "control_plane.dns_zone": None,
        "etcd.topology": "managed",
        "etcd.zones": [],
        "network.cni": cni,
        "network.service_cidr": None,
        "identity.discovery_store": None,
        "identity.authorization": "rbac",
        "security.audit_log": False,
        "addons.pod_identity_webhook": False,
        "upgrades.nodes": "managed",
    }
    if tool != design.provisioner.tool:
        patch["provisioner.version"] = None
    if design.identity.authentication == UserAuthentication.CERTIFICATES:
        patch["identity.authentication"] = "iam"
    if design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER:
        patch |= _build_node_lifecycle_patch(design, tool)
    if uses_karpenter(design):
        patch["autoscaling.karpenter.runs_on"] = "node-group"
    if len(set(design.placement.zones)) == 1:
        patch["placement.zones"] = [*design.placement.zones, find_unused_zone(design)]
    patch |= make_cni_patcher(cni)(design, managed=True)
    patch |= patch_all_node_groups(
        design, lambda pool: _adapt_node_group_to_eks(pool, tool, design.autoscaling.engine)
    )
    if uses_karpenter(design):
        patch = add_karpenter_system_node_group(
            design, patch, kind=get_default_node_group_kind(tool, True)
        )
    return patch


def _reset_ingress_defaults(design: Design, *, managed: bool) -> Patch:
    """Another type of control plane is a new cluster, whose traffic needs no earlier default."""
    if design.control_plane.managed == managed:
        return {}
    return {p: value for p, value in NEW_INGRESS_DEFAULTS.items() if paths.get(design, p) != value}


def _build_node_lifecycle_patch(design: Design, tool: Tool) -> Patch:
    """EKS drains and upgrades only managed node groups, which cannot mix Spot and On-Demand."""
    pools, engine = design.nodes.pools, design.autoscaling.engine
    kinds = {pool.name: convert_node_group_kind(pool, tool, True, engine) for pool in pools}
    needs_handler = any(p.spot_percent and kinds[p.name] == PoolKind.SELF_MANAGED for p in pools)
    has_managed = not {PoolKind.MANAGED_NODE_GROUP, PoolKind.FARGATE}.isdisjoint(kinds.values())
    return {
        "autoscaling.interruption": "node-termination-handler" if needs_handler else "managed",
        "upgrades.nodes": "managed" if has_managed else "rolling-update",
    }


def _adapt_node_group_to_eks(pool: NodePool, tool: Tool, engine: NodeAutoscaler) -> Patch:
    patch: Patch = {
        "kind": convert_node_group_kind(pool, tool, True, engine),
        "runtime": "containerd",
    }
    if pool.os == OperatingSystem.LINUX and pool.image_family != ImageFamily.BOTTLEROCKET:
        patch["image_family"] = "al2023"
        patch["cgroup"] = 2
    return patch


def build_switch_to_self_managed_patch(design: Design) -> Patch:
    """Build the patch that switches to a self-managed control plane and resets EKS settings."""
    tool = design.provisioner.tool
    if tool in EKS_TOOLS:
        tool = Tool.KOPS
    engine = design.autoscaling.engine
    if engine == NodeAutoscaler.AUTO_MODE:
        engine = NodeAutoscaler.CLUSTER_AUTOSCALER
    patch: Patch = {
        **_reset_ingress_defaults(design, managed=False),
        "provisioner.tool": tool,
        "control_plane.tier": "standard",
        "control_plane.support_type": "standard",
        "control_plane.zonal_shift": False,
        "control_plane.deletion_protection": False,
        "control_plane.logs": [],
        "etcd.topology": "stacked",
        "etcd.members": design.control_plane.count,
        "network.service_cidr": None,
        "network.pod_cidr": None,
        "network.remote_networks": [],
        "identity.pod_identity": False,
        "security.kms_key": None,
        "autoscaling.engine": engine,
        "upgrades.nodes": "rolling-update",
    }
    if tool != design.provisioner.tool:
        patch["provisioner.version"] = None
    if design.control_plane.managed:
        patch |= {"network.cni": "cilium", **make_cni_patcher(Cni.CILIUM)(design, managed=False)}
    if design.identity.pod_identity or design.identity.irsa:
        patch |= build_irsa_patch(design, on_kops=tool == Tool.KOPS)
    if design.load_balancing.controller == LoadBalancerController.AUTO_MODE:
        patch["load_balancing.controller"] = "aws-lbc"
    patch |= _replace_eks_endpoint_with_load_balancer(design, tool)
    if engine == NodeAutoscaler.KARPENTER:
        patch["autoscaling.karpenter.runs_on"] = "control-plane"
    else:
        patch["autoscaling.interruption"] = "node-termination-handler"
    # On kops, the AWS Load Balancer Controller and the snapshot controller need cert-manager.
    patch["addons.cert_manager"] = True
    return patch | patch_all_node_groups(
        design, lambda pool: _adapt_node_group_to_self_managed(pool, tool, engine)
    )


def _replace_eks_endpoint_with_load_balancer(design: Design, tool: Tool) -> Patch:
    """Replace the EKS endpoint with an API load balancer that allows the same clients."""
    patch: Patch = disable_external_dns_without_zone(design) if tool == Tool.KOPS else {}
    if not design.control_plane.endpoint.public:
        patch["control_plane.api_scheme"] = "internal"
    if not design.control_plane.endpoint.public_cidrs:
        # kops blocks all API access if the allowlist is empty.
        patch["control_plane.endpoint.public_cidrs"] = [design.network.vpc_cidr]
    if design.control_plane.dns == ApiDns.NONE:
        patch["control_plane.api_load_balancer"] = "nlb"
    return patch


def _adapt_node_group_to_self_managed(pool: NodePool, tool: Tool, engine: NodeAutoscaler) -> Patch:
    patch: Patch = {"kind": convert_node_group_kind(pool, tool, False, engine)}
    if pool.image_family in (ImageFamily.AL2, ImageFamily.BOTTLEROCKET, ImageFamily.WINDOWS):
        patch["image_family"] = "ubuntu"
    if pool.os == OperatingSystem.WINDOWS:
        patch |= {"os": "linux", "image_family": "ubuntu"}
    if pool.kind in EKS_ONLY_POOLS and tool == Tool.CAPA:
        patch["group_per_zone"] = True
    return patch


def make_tool_switch_patcher(tool: Tool) -> Callable[[Design], Patch]:
    """Return a patch builder that switches to ``tool`` and converts the node group types."""

    def patch_of(design: Design) -> Patch:
        managed = design.control_plane.managed
        patch: Patch = {"provisioner.version": None} if tool != design.provisioner.tool else {}
        patch |= patch_all_node_groups(
            design,
            lambda pool: {
                "kind": convert_node_group_kind(pool, tool, managed, design.autoscaling.engine)
            },
        )
        if tool == Tool.KOPS:
            patch |= disable_external_dns_without_zone(design)
            patch |= {"etcd.topology": "stacked", "etcd.members": design.control_plane.count}
            if design.identity.irsa:
                patch |= build_irsa_patch(design, on_kops=True)
        runs_kubeadm = tool in (Tool.KUBEADM, Tool.CLOUDFORMATION) and not managed
        if runs_kubeadm and is_example_bucket(design.provisioner.state_store):
            patch["provisioner.state_store"] = None
        if tool == Tool.EKSCTL and uses_karpenter(design):
            patch["identity.irsa"] = True
        if tool == Tool.CAPA and not managed:
            patch |= patch_all_node_groups(design, lambda _: {"group_per_zone": True})
        return patch

    return patch_of
