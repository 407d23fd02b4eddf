"""The ENIs and addresses of a node that ordinary pods do not get."""

from __future__ import annotations

from advisor.catalog import InstanceType
from advisor.model.design import Design
from advisor.model.vocabulary import Cni, IngressController
from advisor.plan.network.pod_subnets import list_pod_subnets


def has_trunk_eni(design: Design) -> bool:
    """Return whether EKS attaches a trunk ENI to each node, for security groups for pods."""
    network = design.network
    is_supported = design.control_plane.managed and network.cni == Cni.AMAZON_VPC
    return network.security_groups_for_pods and is_supported


def uses_eni_configs(design: Design) -> bool:
    """Return whether custom networking has its pod subnets, without which it is a manual step."""
    return design.network.custom_networking and bool(list_pod_subnets(design))


def count_reserved_enis(design: Design) -> int:
    """Count the trunk ENI, and the primary ENI with custom networking."""
    return has_trunk_eni(design) + uses_eni_configs(design)


def count_cilium_eni_pods(kind: InstanceType, design: Design) -> int:
    """Return the pods that a node has addresses for with Cilium in ENI mode, without prefixes.

    Cilium takes one address for its router, one for health checks and one for a Gateway
    (daemon/cmd/ipam.go in 1.18). Its agent is the one pod on every node that needs none.
    """
    has_gateway = design.load_balancing.ingress == IngressController.GATEWAY_API_CILIUM
    taken_by_cilium = 3 if has_gateway else 2
    addresses = kind.max_enis * (kind.ipv4_per_eni - 1)
    return max(0, addresses - taken_by_cilium) + 1
