"""Patches that switch the node autoscaler and convert the node groups to match."""

from __future__ import annotations

from collections.abc import Callable
from itertools import chain, count

from advisor.decisions.conditions import uses_kops
from advisor.decisions.patches.dependent_changes import (
    Patch,
    build_irsa_patch,
    convert_node_group_kind,
    get_node_group_field_path,
    make_cni_patcher,
    patch_all_node_groups,
)
from advisor.model.design import Design
from advisor.model.queries.node_zones import find_only_node_zone
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    Cni,
    IngressController,
    LoadBalancerController,
    NodeAutoscaler,
    PoolKind,
    Tool,
)


def make_autoscaler_patcher(engine: NodeAutoscaler) -> Callable[[Design], Patch]:
    """Return a patch builder that adapts node groups and Spot handling to ``engine``."""

    def patch_of(design: Design) -> Patch:
        managed = design.control_plane.managed
        if engine == NodeAutoscaler.AUTO_MODE:
            return _build_auto_mode_patch(design)
        if engine == NodeAutoscaler.KARPENTER:
            return _build_karpenter_patch(design)
        patch: Patch = {
            "autoscaling.interruption": "managed" if managed else "node-termination-handler",
            "upgrades.nodes": "managed" if managed else "rolling-update",
        }
        if design.load_balancing.controller == LoadBalancerController.AUTO_MODE:
            patch["load_balancing.controller"] = "aws-lbc"
        tool = design.provisioner.tool
        return patch | patch_all_node_groups(
            design,
            lambda pool: {"kind": convert_node_group_kind(pool, tool, managed, engine)},
        )

    return patch_of


def can_export_karpenter(design: Design) -> bool:
    """Return whether Karpenter's nodes get the user data that joins them to the cluster."""
    return design.control_plane.managed or uses_kops(design)


def _build_karpenter_patch(design: Design) -> Patch:
    managed = design.control_plane.managed
    patch: Patch = {
        "autoscaling.interruption": "karpenter",
        "autoscaling.karpenter.runs_on": "node-group" if managed else "control-plane",
        "upgrades.nodes": "drift",
    }
    # eksctl gives Karpenter its credentials through IRSA only.
    if not design.identity.pod_identity or design.provisioner.tool == Tool.EKSCTL:
        patch |= build_irsa_patch(design, on_kops=uses_kops(design))
    if design.load_balancing.controller == LoadBalancerController.AUTO_MODE:
        patch["load_balancing.controller"] = "aws-lbc"
    patch |= patch_all_node_groups(
        design,
        lambda pool: (
            {}
            if pool.kind == PoolKind.FARGATE
            else {
                "kind": "karpenter",
                "group_per_zone": False,
                "az_rebalance": False,
            }
        ),
    )
    if not managed:
        return patch
    home = get_default_node_group_kind(design.provisioner.tool, managed)
    return add_karpenter_system_node_group(design, patch, kind=home)


def add_karpenter_system_node_group(design: Design, patch: Patch, *, kind: PoolKind) -> Patch:
    """Extend ``patch`` with a two-node system group if Karpenter would manage every node."""
    kinds = [
        patch.get(get_node_group_field_path(design, p, "kind"), p.kind) for p in design.nodes.pools
    ]
    if any(each not in (PoolKind.KARPENTER, PoolKind.FARGATE) for each in kinds):
        return patch
    only_zone = find_only_node_zone(design)
    home = {
        "name": _find_unused_node_group_name(design, "system"),
        "kind": kind,
        "image_family": "ubuntu" if kind == PoolKind.KOPS else "al2023",
        "zones": [only_zone] if only_zone else [],
        "min": 2,
        "desired": 2,
        "max": 3,
    }
    rest = dict(patch)
    pools = [_extract_patched_node_group(design, pool, rest) for pool in design.nodes.pools]
    return rest | {"nodes.pools": [home, *pools]}


def _extract_patched_node_group(design: Design, pool: NodePool, patch: Patch) -> Patch:
    """Return the node group as a dict with its entries from ``patch``, which are removed."""
    tree = pool.model_dump(mode="json")
    return {
        name: patch.pop(get_node_group_field_path(design, pool, name), value)
        for name, value in tree.items()
    }


def _find_unused_node_group_name(design: Design, wish: str) -> str:
    taken = {pool.name for pool in design.nodes.pools}
    names = chain((wish,), (f"{wish}-{number}" for number in count(2)))
    return next(name for name in names if name not in taken)


def place_karpenter_on_node_group(design: Design) -> Patch:
    """Ensure that a node group not managed by Karpenter exists to run its controller."""
    managed = design.control_plane.managed
    tool = design.provisioner.tool
    return add_karpenter_system_node_group(
        design, {}, kind=get_default_node_group_kind(tool, managed)
    )


def place_karpenter_on_fargate(design: Design) -> Patch:
    """Ensure that a Fargate profile exists to run the Karpenter controller."""
    if any(pool.kind == PoolKind.FARGATE for pool in design.nodes.pools):
        return {}
    profile = {
        "name": _find_unused_node_group_name(design, "karpenter"),
        "kind": "fargate",
        "min": 2,
        "desired": 2,
        "max": 2,
    }
    pools = [pool.model_dump(mode="json") for pool in design.nodes.pools]
    return {"nodes.pools": [*pools, profile]}


def get_default_node_group_kind(tool: Tool, managed: bool) -> PoolKind:
    """Return the default EC2 node group type for a provisioning tool."""
    kinds = {
        Tool.KOPS: PoolKind.KOPS,
        Tool.CAPA: PoolKind.MACHINE_POOL if managed else PoolKind.MACHINE_DEPLOYMENT,
    }
    plain = PoolKind.MANAGED_NODE_GROUP if managed else PoolKind.SELF_MANAGED
    return kinds.get(tool, plain)


def _build_auto_mode_patch(design: Design) -> Patch:
    patch: Patch = {
        "autoscaling.interruption": "managed",
        "network.cni": "amazonvpc",
        "load_balancing.controller": "auto-mode",
        "storage.ebs_csi": True,
        "upgrades.nodes": "drift",
    }
    if design.load_balancing.ingress == IngressController.GATEWAY_API_ALB:
        patch["load_balancing.ingress"] = "alb"
    patch |= make_cni_patcher(Cni.AMAZON_VPC)(design)
    return patch | patch_all_node_groups(design, _adapt_node_group_to_auto_mode)


def _adapt_node_group_to_auto_mode(pool: NodePool) -> Patch:
    if pool.kind == PoolKind.FARGATE:
        return {}
    return {
        "kind": "auto-mode",
        "group_per_zone": False,
        "az_rebalance": False,
        "image_family": "bottlerocket",
        "os": "linux",
        "custom_image": None,
        "ssh": False,
        "max_pods": None,
        "warm_pool": 0,
    }
