"""The settings that a newly chosen platform or component starts with.

Dependent changes only keep a design valid. Without these settings, an option would be compared
with logging and protection off, and would show problems that a real cluster of its kind lacks.
"""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import has_private_nodes, has_vpc_pod_ips, is_eks, uses_kops
from advisor.decisions.needs.regulated_settings import build_audit_log_patch
from advisor.decisions.patches.dependent_changes import Patch, merge_unique, patch_all_node_groups
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.queries.node_zones import count_zones
from advisor.model.vocabulary import (
    Environment,
    LoadBalancerController,
    LoadBalancerKind,
    NatMode,
    OperatingSystem,
    PoolKind,
    TargetType,
    Tool,
)

_CONTROL_PLANE_LOGS: Final = ("api", "audit", "authenticator")
_BACKENDS_PER_ZONE: Final = 2
"""With fewer pods in an AZ, an NLB needs cross-zone load balancing (rule LB-004)."""
_TOOLS_WITH_ENDPOINTS: Final = frozenset({Tool.CLOUDFORMATION, Tool.TERRAFORM})


def build_recommended_settings(before: Design, after: Design) -> Patch:
    """Return the recommended settings of whatever ``after`` has and ``before`` does not."""
    patch: Patch = {}
    if is_eks(after) and not is_eks(before):
        patch |= _build_eks_settings(after)
    if is_eks(before) and not is_eks(after):
        patch |= _build_self_managed_settings(before, after)
    if after.goals.compliance and is_eks(after) != is_eks(before):
        patch |= build_audit_log_patch(after)
    if after.provisioner.tool != before.provisioner.tool:
        patch |= _build_tool_settings(after, patch)
    if after.autoscaling.engine != before.autoscaling.engine or is_eks(after) != is_eks(before):
        patch |= _build_node_settings(after, patch)
    if has_private_nodes(after) and not has_private_nodes(before):
        patch |= _build_private_node_settings(after)
    return patch | _build_ingress_settings(before, after)


def _is_production(design: Design) -> bool:
    return design.goals.environment == Environment.PRODUCTION


def _build_eks_settings(design: Design) -> Patch:
    patch: Patch = {
        "control_plane.logs": list(_CONTROL_PLANE_LOGS),
        "control_plane.zonal_shift": _is_production(design),
        "control_plane.deletion_protection": _is_production(design),
    }
    if all(pool.os == OperatingSystem.LINUX for pool in design.nodes.pools):
        patch["identity.pod_identity"] = True
    if has_private_nodes(design) and design.network.nat.mode == NatMode.NONE:
        patch["network.endpoints"] = merge_unique(design.network.endpoints, ("eks", "eks-auth"))
    if (
        has_vpc_pod_ips(design)
        and design.load_balancing.controller == LoadBalancerController.AWS_LBC
    ):
        patch |= {"load_balancing.target_type": "ip", "load_balancing.readiness_gates": True}
    return patch


def _build_self_managed_settings(before: Design, after: Design) -> Patch:
    return {
        "security.audit_log": _is_production(after) or "audit" in before.control_plane.logs,
        "etcd.backup.enabled": True,
        "etcd.backup.bucket_versioned": True,
    }


def _build_tool_settings(design: Design, patch: Patch) -> Patch:
    if uses_kops(design) and design.identity.irsa:
        return {"addons.pod_identity_webhook": True, "addons.cert_manager": True}
    creates_vpc = has_private_nodes(design) and design.network.vpc_id is None
    if design.provisioner.tool in _TOOLS_WITH_ENDPOINTS and creates_vpc:
        endpoints = patch.get("network.endpoints", design.network.endpoints)
        return {"network.endpoints": merge_unique(endpoints, ("s3",))}
    return {}


def _build_node_settings(design: Design, patch: Patch) -> Patch:
    if not is_eks(design) or not _is_production(design):
        return {}
    settings = patch_all_node_groups(
        design,
        lambda pool: (
            {"auto_repair": True}
            if pool.kind == PoolKind.MANAGED_NODE_GROUP and pool.os == OperatingSystem.LINUX
            else {}
        ),
    )
    shifts = patch.get("control_plane.zonal_shift", design.control_plane.zonal_shift)
    if shifts and uses_karpenter(design):
        settings["autoscaling.karpenter.zonal_shift"] = True
    return settings


def _build_private_node_settings(design: Design) -> Patch:
    patch: Patch = {"control_plane.endpoint.private": True} if is_eks(design) else {}
    nat = design.network.nat
    is_redundant = _is_production(design) or design.goals.survive_zone_loss
    if is_redundant and nat.mode == NatMode.SINGLE and nat.gateway_id is None:
        patch["network.nat.mode"] = "per-zone"
    return patch


def _build_ingress_settings(before: Design, after: Design) -> Patch:
    old, new, zones = before.load_balancing, after.load_balancing, count_zones(after)
    patch: Patch = {}
    if new.ingress != old.ingress and new.ingress.startswith("gateway-api") and not new.gateways:
        patch["load_balancing.gateways"] = [{"name": new.scheme.value}]
    is_named_after_scheme = [gateway.name for gateway in new.gateways] == [old.scheme]
    # The routes of a running cluster refer to the Gateway by its name.
    if new.scheme != old.scheme and is_named_after_scheme and not after.origin.exists:
        renamed = new.gateways[0].model_dump() | {"name": new.scheme.value}
        patch["load_balancing.gateways"] = [renamed]
    if _registers_pods(after) and not _registers_pods(before):
        patch["load_balancing.readiness_gates"] = True
    is_known = not is_assumed(after.origin.assumed, "load_balancing.kind")
    is_new_nlb = new.kind == LoadBalancerKind.NLB and (
        old.kind != new.kind or (is_known and zones > count_zones(before))
    )
    if is_new_nlb and zones > 1 and new.backend_replicas < _BACKENDS_PER_ZONE * zones:
        patch["load_balancing.cross_zone"] = True
    return patch


def _registers_pods(design: Design) -> bool:
    balancing = design.load_balancing
    return (
        balancing.kind in (LoadBalancerKind.NLB, LoadBalancerKind.ALB)
        and balancing.controller == LoadBalancerController.AWS_LBC
        and balancing.target_type == TargetType.IP
    )
