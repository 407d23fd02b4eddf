"""Add an Availability Zone to a running EKS cluster without moving its control plane."""

from __future__ import annotations

from typing import Any

from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import Tool
from advisor.plan.layout import pool_zones
from advisor.plan.network.eks_subnets import list_eks_subnet_zones, list_eligible_zones
from advisor.plan.network.eksctl_network import is_vpc_provided


def keep_control_plane_zones(deployed: Design, edited: Design, tool: str) -> Design:
    """Return ``edited`` with the control plane's AZs of ``deployed``, if it adds other AZs.

    Otherwise, or if ``edited`` names other AZs for it, the result is ``edited`` itself.
    """
    fixed, named = list_eks_subnet_zones(deployed), edited.control_plane.subnet_zones
    if not (deployed.control_plane.managed and edited.control_plane.managed):
        return edited
    if not set(fixed) < set(list_eligible_zones(edited)) or named not in ((), fixed):
        return edited
    if is_assumed(deployed.origin.assumed, "placement.zones"):
        return edited  # a placeholder must not become a fact
    if tool == Tool.EKSCTL and not is_vpc_provided(edited):
        return edited  # eksctl adds no subnets to a VPC that it created
    changes: dict[str, Any] = {} if named else {"control_plane.subnet_zones": list(fixed)}
    # The CIDRs of planned subnets follow the order of the AZs, so the new ones go last.
    earlier = [zone for zone in deployed.placement.zones if zone in edited.placement.zones]
    zones = [*earlier, *(zone for zone in edited.placement.zones if zone not in earlier)]
    if zones != list(edited.placement.zones):
        changes["placement.zones"] = zones
    if not changes:
        return edited
    kept = paths.replace(edited, changes)
    return kept if named else _keep_spare_nodes(deployed, edited, kept)


def _keep_spare_nodes(deployed: Design, edited: Design, kept: Design) -> Design:
    """A node group that cannot use the new AZ needs as many spare nodes as before."""
    earlier = {pool.name: pool for pool in deployed.nodes.pools}
    sizes = {
        f"nodes.pools[{pool.name}].{size}": getattr(earlier[pool.name], size)
        for pool in edited.nodes.pools
        if pool.name in earlier and len(pool_zones(pool, kept)) < len(pool_zones(pool, edited))
        for size in ("min", "desired", "max")
        if getattr(pool, size) < getattr(earlier[pool.name], size)
    }
    return paths.replace(kept, sizes)
