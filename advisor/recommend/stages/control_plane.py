"""Chooses the type of control plane, its tool, its size and the topology of etcd."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.decisions.conditions import STACK_GAPS
from advisor.decisions.offers import name_tool
from advisor.model.design import Design
from advisor.model.queries.node_zones import count_zones
from advisor.model.vocabulary import EtcdTopology, ScenarioId, Tool
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.ranking.preferences import get_threshold
from advisor.recommend.stages.choice import (
    Choice,
    is_production,
    keep,
    must_survive,
    must_survive_zone,
    prefer,
)

_SELF_MANAGED_ONLY: Final = (Tool.KOPS, Tool.KUBEADM)


def choose_type(design: Design) -> Iterator[Choice]:
    """Choose EKS, unless the user needs what only a self-managed control plane offers."""
    if design.goals.needs_control_plane_access:
        reason = "You need API server flags or access to etcd. EKS offers neither."
        yield Choice(False, reason, rival=True)
    else:
        reason = "AWS runs the API servers and etcd for you in 3 AZs."
        yield prefer(True, "managed-control-plane", reason, rival=False)


def choose_type_for_tool(design: Design) -> Iterator[Choice]:
    """Choose a self-managed control plane if the tool that the user gave builds no other."""
    tool = design.provisioner.tool
    if tool in _SELF_MANAGED_ONLY and not design.goals.needs_control_plane_access:
        reason = f"You chose {name_tool(tool)}, which builds only self-managed control planes."
        yield Choice(False, reason, is_forced=True)


def choose_tool(design: Design) -> Iterator[Choice]:
    """Choose kops, or the stack for external etcd. The tools for EKS are a matter of habit."""
    tool = design.provisioner.tool
    if design.control_plane.managed:
        yield keep(tool.value, f"{name_tool(tool)} builds this design. Use the tool that you know.")
    elif design.etcd.topology is EtcdTopology.DEDICATED:
        reason = f"Only the CloudFormation stack creates the etcd instances. {STACK_GAPS}"
        stack = Tool.CLOUDFORMATION.value
        yield prefer(stack, "stack-for-external-etcd", reason, rival=Tool.KUBEADM.value)
    else:
        reason = "kops creates the instances and replaces failed control plane nodes."
        yield prefer(Tool.KOPS.value, "complete-tool", reason, rival=Tool.KUBEADM.value)


def choose_node_count(design: Design, most_nodes: int = 0) -> Iterator[Choice]:
    """Choose the number of control plane nodes. With stacked etcd, each is a member."""
    if design.etcd.topology is EtcdTopology.STACKED:
        yield from choose_etcd_members(design, most_nodes)
        return
    for choice in choose_etcd_members(design, 0):
        if choice.value > 1:  # API servers have no quorum to give as the reason
            choice = choice._replace(reason="The API stays up when a node fails or is upgraded.")
        yield choice


def choose_etcd_members(design: Design, most_nodes: int) -> Iterator[Choice]:
    """Choose the fewest members that tolerate the failures which the goals name."""
    if is_production(design) and is_large(most_nodes):
        reason = f"With up to {most_nodes:,} nodes, etcd should tolerate 2 failed members."
        yield prefer(5, "five-members-when-large", reason, rival=3)
    elif must_survive_zone(design) and count_zones(design) >= 3:
        reason = (
            "The API must survive an AZ outage. If one AZ fails, the other 2 etcd members keep "
            "quorum."
        )
        yield Choice(3, reason, rival=5)
    elif needs_redundant_control_plane(design):
        reason = "The API stays up during upgrades and when 1 member fails."
        yield prefer(3, "redundant-control-plane", reason, rival=1)
    else:
        reason = "You do not require the API to stay up. Running pods continue while it is down."
        yield Choice(1, reason, Criterion.COST, rival=3)


def choose_etcd_topology(design: Design, most_nodes: int) -> Iterator[Choice]:
    """Give etcd dedicated instances only in a large cluster."""
    if design.control_plane.managed:
        reason = "EKS runs and backs up etcd for you."
        yield prefer("managed", "managed-control-plane", reason, rival="stacked")
    elif is_large(most_nodes):
        reason = f"With up to {most_nodes:,} nodes, etcd needs its CPU and memory to itself."
        yield prefer("dedicated", "external-etcd-when-large", reason, rival="stacked")
    else:
        reason = f"Stacked etcd is enough for this cluster, which scales to {most_nodes:,} nodes."
        yield prefer("stacked", "stacked-etcd", reason, rival="dedicated")


def needs_redundant_control_plane(design: Design) -> bool:
    """Return whether the API must outlast the loss of a control plane node."""
    is_required = must_survive_zone(design) or must_survive(design, ScenarioId.CONTROL_PLANE_NODE)
    return is_required or is_production(design)


def is_large(most_nodes: int) -> bool:
    """Return whether etcd's documentation calls a cluster of this size large."""
    return most_nodes >= get_threshold("large_cluster_nodes")
