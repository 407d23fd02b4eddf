"""The export targets that must accept a design."""

from __future__ import annotations

from advisor.decisions.conditions import has_private_nodes, is_eks
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import NatMode, Tool


def list_platform_targets(design: Design) -> tuple[str, ...]:
    """Return the bundled targets that build the design's control plane, etcd, nodes and egress."""
    if is_eks(design):
        tools = [Tool.EKSCTL, Tool.CLOUDFORMATION, Tool.TERRAFORM]
        if not uses_auto_mode(design):
            tools.append(Tool.CAPA)
    else:
        has_stacked_etcd = design.etcd.topology != "dedicated"
        tools = [Tool.KOPS] if has_stacked_etcd else []
        if not uses_karpenter(design):
            tools += [Tool.CLOUDFORMATION, Tool.KUBEADM]
            if has_stacked_etcd:
                tools.append(Tool.CAPA)
    if Tool.CAPA in tools and _creates_vpc_without_nat(design):
        tools.remove(Tool.CAPA)
    return tuple(tool.value for tool in tools)


def _creates_vpc_without_nat(design: Design) -> bool:
    lacks_nat = design.network.nat.mode in (NatMode.NONE, NatMode.EXTERNAL)
    return lacks_nat and has_private_nodes(design) and design.network.vpc_id is None
