"""The settings that a need implies, where they depend on the design."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_eks
from advisor.decisions.patches.dependent_changes import (
    Patch,
    build_private_api_patch,
    patch_all_node_groups,
)
from advisor.decisions.patches.platform_switch import build_switch_to_self_managed_patch
from advisor.decisions.questions.network import build_no_nat_patch, build_private_subnets_patch
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import Clients, ServiceDns, SubnetRole

LARGEST_REQUEST: Final = 100_000
"""The largest request that a design accepts for one pod, in vCPUs or GiB."""


def build_private_api_and_nodes_patch(design: Design) -> Patch:
    """Make the API internal, and move the nodes to private subnets."""
    patch: Patch = {"control_plane.endpoint.public": False}
    if not is_eks(design):
        patch["control_plane.api_scheme"] = "internal"
    patch |= build_private_api_patch(design)
    listed = design.network.subnets
    if listed and all(subnet.id and subnet.role == SubnetRole.PUBLIC for subnet in listed):
        return patch  # the nodes have no private subnet to move to, which GOAL-009 reports
    return patch | build_private_subnets_patch(design) | {"network.node_subnets": "private"}


def build_private_patch(design: Design) -> Patch:
    """Make the API, the nodes and the ingress internal."""
    patch = build_private_api_and_nodes_patch(design)
    if design.workload.clients != Clients.INTERNAL:
        patch["workload.clients"] = None
    return patch | {"load_balancing.scheme": "internal"}


def build_isolated_patch(design: Design) -> Patch:
    """Make the cluster private, and remove its internet egress."""
    patch = build_private_patch(design)
    patch |= build_no_nat_patch(paths.replace(design, patch)) | {"network.nat.mode": "none"}
    if design.load_balancing.dns == ServiceDns.EXTERNAL_DNS:
        # ExternalDNS would need a Route 53 VPC endpoint, which none of the tools create.
        patch["load_balancing.dns"] = "manual"
    return patch


def build_control_plane_access_patch(design: Design) -> Patch:
    """Leave EKS for a self-managed control plane."""
    if not is_eks(design):
        return {}
    return {"control_plane.managed": False, **build_switch_to_self_managed_patch(design)}


def build_no_spot_patch(design: Design) -> Patch:
    """Make every node On-Demand."""
    on_demand = patch_all_node_groups(design, lambda _: {"spot_percent": 0, "on_demand_base": 0})
    return {"control_plane.spot": False, **on_demand}
