"""Names the platform of a design: its control plane, and who launches its nodes."""

from __future__ import annotations

from typing import Final

from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.vocabulary import NodeAutoscaler

EKS: Final = "EKS"
AUTO_MODE: Final = "EKS Auto Mode"
KOPS: Final = "kops"


def get_platform_name(design: Design) -> str:
    """Return "EKS", "EKS Auto Mode", or the tool name for a self-managed control plane."""
    if not design.control_plane.managed:
        return design.provisioner.tool.value
    return AUTO_MODE if uses_auto_mode(design) else EKS


def name_proposal_platform(design: Design) -> str:
    """Return the platform of a design, with Karpenter as a separate platform."""
    platform = get_platform_name(design)
    has_karpenter = uses_karpenter(design)
    return f"{platform} with Karpenter" if has_karpenter else platform


def label_platform(design: Design) -> str:
    """Return the platform for people, to whom "EKS" alone does not tell the three apart."""
    platform = name_proposal_platform(design)
    if is_self_managed_stack(design):
        return "Self-managed on CloudFormation"
    has_groups = design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER
    return f"{platform} with node groups" if has_groups else platform
