"""Shared predicates that determine whether a question or option applies to a design."""

from __future__ import annotations

from typing import Final

from advisor.decisions.decision import Condition
from advisor.model.derived_fields import is_derived
from advisor.model.design import Design, cluster_exists
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    Cni,
    EtcdTopology,
    IpFamily,
    LoadBalancerKind,
    NetworkAccess,
    NodeSubnets,
    PoolKind,
    ServiceDns,
    SubnetRole,
    Tls,
    Tool,
)

EKS_ONLY_TOOLS: Final = frozenset({Tool.EKSCTL, Tool.TERRAFORM})
EKS_TOOLS: Final = EKS_ONLY_TOOLS | {Tool.CLOUDFORMATION}
"""The tools that mean EKS, unless something else asks for a self-managed control plane."""
SELF_MANAGED_ONLY_TOOLS: Final = frozenset({Tool.KOPS, Tool.KUBEADM, Tool.KUBE_AWS})
CILIUM: Final = frozenset({Cni.CILIUM, Cni.CILIUM_ENI})
VPC_NATIVE_CNIS: Final = frozenset({Cni.AMAZON_VPC, Cni.CILIUM_ENI})
"""CNIs that give pods VPC IP addresses."""
EKS_ONLY_POOLS: Final = frozenset(
    {PoolKind.MANAGED_NODE_GROUP, PoolKind.FARGATE, PoolKind.AUTO_MODE, PoolKind.MACHINE_POOL}
)
STACK_GAPS: Final = (
    "The stack has never been booted on AWS, cannot restore a backup into a new stack, and has no "
    "IAM login."
)
"""What the self-managed CloudFormation stack lacks. Whatever recommends the stack says this."""


def describe_stack(design: Design) -> str:
    """Say when the self-managed stack is the right tool, and what it lacks."""
    if design.etcd.topology is EtcdTopology.DEDICATED:
        return f"This stack is the recommended way to run external etcd. {STACK_GAPS}"
    return f"{STACK_GAPS} With stacked etcd, prefer kops if it can build your design."


def is_eks(design: Design) -> bool:
    """Return whether the control plane is EKS."""
    return design.control_plane.managed


def is_self_managed(design: Design) -> bool:
    """Return whether the control plane is self-managed."""
    return not design.control_plane.managed


def uses_kops(design: Design) -> bool:
    """Return whether kops provisions the cluster."""
    return design.provisioner.tool == Tool.KOPS


def is_eks_with_vpc_cni(design: Design) -> bool:
    """Return whether the cluster is EKS with the Amazon VPC CNI."""
    return is_eks(design) and design.network.cni == Cni.AMAZON_VPC


def has_private_nodes(design: Design) -> bool:
    """Return whether nodes run in private subnets."""
    return design.network.node_subnets == NodeSubnets.PRIVATE


def uses_ipv4(design: Design) -> bool:
    """Return whether pods use IPv4."""
    return design.network.ip_family == IpFamily.IPV4


def uses_cilium(design: Design) -> bool:
    """Return whether the CNI is Cilium, in either overlay or ENI mode."""
    return design.network.cni in CILIUM


def has_vpc_pod_ips(design: Design) -> bool:
    """Return whether pods have VPC IP addresses, which load balancers can target directly."""
    return design.network.cni in VPC_NATIVE_CNIS


def keeps_overlay(design: Design) -> bool:
    """Return whether the pods stay outside the VPC's routes, whichever load balancer is chosen."""
    if has_vpc_pod_ips(design):
        return False
    is_held = "network.cni" in design.origin.held or cluster_exists(design)
    return is_held or not (uses_kops(design) and is_derived(design, "network.cni"))


def is_ec2_node_group(pool: NodePool) -> bool:
    """Return whether the node group runs on EC2 instances rather than Fargate."""
    return pool.kind != PoolKind.FARGATE


def build_tool_condition(*tools: Tool) -> Condition:
    """Build a condition that is true if one of ``tools`` provisions the cluster."""
    return lambda design: design.provisioner.tool in tools


def has_load_balancer(design: Design) -> bool:
    """Return whether traffic from outside the cluster reaches the applications."""
    return design.load_balancing.kind != LoadBalancerKind.NONE


def lacks_public_subnets(design: Design) -> bool:
    """Return whether the design lists its subnets, and none of them is public."""
    roles = {subnet.role for subnet in design.network.subnets}
    return bool(roles) and SubnetRole.PUBLIC not in roles


def may_face_internet(design: Design) -> bool:
    """Return whether the goals allow an internet-facing load balancer."""
    return design.goals.network_access not in (NetworkAccess.PRIVATE, NetworkAccess.ISOLATED)


def goes_without_domain(design: Design) -> bool:
    """Return whether the applications get plain HTTP on the load balancer's own name."""
    lb = design.load_balancing
    return has_load_balancer(design) and lb.tls == Tls.NONE and lb.dns == ServiceDns.NONE
