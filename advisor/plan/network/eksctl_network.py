"""Which parts of the network eksctl creates, and which a stack must create before it."""

from __future__ import annotations

from typing import Final

from advisor.model.design import Design
from advisor.model.vocabulary import NatMode, NodeSubnets
from advisor.plan.network.pod_subnets import list_new_pod_subnets
from advisor.plan.provisioning import (
    has_chosen_layout,
    has_public_endpoint,
    list_eksctl_endpoints,
    vpc_exists,
)

REQUIRED_ENDPOINTS: Final = list_eksctl_endpoints(control_plane_logs=False)
"""The VPC endpoints that eksctl creates in every fully private cluster (endpoint_service.go)."""
OPTIONAL_ENDPOINTS: Final = ("autoscaling", "cloudformation", "logs")
"""The VPC endpoints that eksctl creates on request."""


def needs_network_stack(design: Design) -> bool:
    """Return whether a stack must create subnets, because eksctl only splits one CIDR evenly."""
    return bool(list_new_pod_subnets(design)) or has_chosen_layout(design)


def has_vpc_in_network_stack(design: Design) -> bool:
    """Return whether that stack creates the whole VPC, with its NAT gateways and endpoints."""
    return needs_network_stack(design) and not vpc_exists(design)


def is_vpc_provided(design: Design) -> bool:
    """Return whether the VPC exists by the time that eksctl runs."""
    return vpc_exists(design) or needs_network_stack(design)


def is_fully_private(design: Design) -> bool:
    """Return whether the export is a fully private cluster, with VPC endpoints and no egress.

    Private nodes in a new VPC without NAT can join only through VPC endpoints, which eksctl creates
    only for fully private clusters.
    """
    nat = design.network.nat
    has_private_nodes = design.network.node_subnets == NodeSubnets.PRIVATE
    no_way_out = has_private_nodes and nat.mode == NatMode.NONE and not nat.gateway_id
    if not no_way_out:
        return False
    return not vpc_exists(design) or not has_public_endpoint(design)


def list_required_endpoints(design: Design) -> tuple[str, ...]:
    """Return the endpoints of a fully private cluster, including CloudWatch Logs if needed."""
    return list_eksctl_endpoints(control_plane_logs=bool(design.control_plane.logs))
