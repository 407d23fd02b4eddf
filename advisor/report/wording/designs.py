"""Name a proposed design, and say how it differs from the first one."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.decisions.offers import name_tool
from advisor.decisions.wording.eviction_wording import describe_spot_interruption
from advisor.decisions.wording.labels import label
from advisor.evaluate import Evaluation
from advisor.model.derived_fields import SPOT_SHARE
from advisor.model.design import Design
from advisor.model.queries.node_zones import count_node_zones
from advisor.model.vocabulary import NatMode, NodeAutoscaler, NodeSubnets
from advisor.recommend.layouts import compute_spot_share, uses_spot
from advisor.recommend.ranking.platform_names import label_platform
from advisor.text import format_count, format_dollars, join_words, lowercase_first


class Difference(NamedTuple):
    """What one decision means for the team, in a table cell and in full."""

    phrase: str
    explanation: str


_SELF_MANAGED: Final = Difference(
    "You operate the control plane", "You upgrade, monitor and restore the API servers and etcd."
)
_MANAGED: Final = Difference("AWS runs the control plane", "AWS operates the API servers and etcd.")
_SPOT: Final = Difference(
    "EC2 can reclaim nodes", "EC2 can reclaim Spot nodes at 2 minutes' notice."
)
_ON_DEMAND: Final = Difference("No Spot interruptions", "EC2 does not reclaim On-Demand nodes.")
_AUTOSCALERS: Final = {
    NodeAutoscaler.CLUSTER_AUTOSCALER: Difference(
        "You choose instance types", "Cluster Autoscaler scales groups of fixed instance types."
    ),
    NodeAutoscaler.KARPENTER: Difference(
        "Karpenter picks the types", "Karpenter picks instance types for Pending pods."
    ),
    NodeAutoscaler.AUTO_MODE: Difference(
        "AWS operates the nodes", "AWS launches and patches the nodes for a fee per instance."
    ),
}


def name_design(evaluation: Evaluation, first: Design) -> str:
    """Return the platform and the use of Spot, such as ``EKS with node groups, 67% Spot``."""
    design = evaluation.design
    name = label_platform(design)
    if first.control_plane.managed and not design.control_plane.managed:
        name = f"Self-managed with {name_tool(design.provisioner.tool)}"
    if uses_spot(design):
        share = compute_spot_share(design, evaluation.scenarios.catalog)
        return f"{name}, {share:.0%} Spot" if share else f"{name}, Spot at peak"
    return f"{name}, On-Demand" if uses_spot(first) else name


def find_difference(design: Design, first: Design) -> Difference:
    """Return the answer that sets ``design`` apart from ``first``. The rest follows from it."""
    if SPOT_SHARE not in design.origin.given:
        if design.control_plane.managed != first.control_plane.managed:
            return _MANAGED if design.control_plane.managed else _SELF_MANAGED
        if design.autoscaling.engine is not first.autoscaling.engine:
            return _AUTOSCALERS[design.autoscaling.engine]
    if not uses_spot(design):
        return _ON_DEMAND
    cost = describe_spot_interruption(design)
    return Difference("Interruptions end running work", cost) if cost else _SPOT


def describe_excess(evaluation: Evaluation) -> str:
    """Return ``$120 over budget``; empty if the design has no budget or is within it."""
    budget, total = evaluation.design.goals.monthly_budget_usd, evaluation.bill.total
    if budget is None or total <= budget:
        return ""
    return f"{format_dollars(total - budget)} over budget"


def summarize_difference(evaluation: Evaluation, first: Design) -> str:
    """Return in a few words what matters most about choosing this design over ``first``."""
    design = evaluation.design
    phrases, difference = list_network_savings(design, first), find_difference(design, first)
    if not (phrases and difference is _SELF_MANAGED):  # the name says it, and the cell is full
        phrases.append(difference.phrase)
    return describe_excess(evaluation) or ". ".join(phrases)


def describe_backends(design: Design) -> str:
    """Name the metrics and logging backends, if the design had to provide them."""
    if not design.goals.needs_monitoring:
        return ""
    metrics = label("observability.metrics", design.observability.metrics)
    logs = label("observability.logging", design.observability.logging)
    return f"Metrics: {metrics}. Logs: {logs}."


def describe_network_savings(design: Design, first: Design) -> str:
    """Return ``list_network_savings`` as a sentence; empty if there are none."""
    savings = [lowercase_first(saving) for saving in list_network_savings(design, first)]
    return f"This design has {join_words(savings)}." if savings else ""


def list_network_savings(design: Design, first: Design) -> list[str]:
    """Return what ``design`` gives up in its network and ``first`` keeps, as a budget can cause."""
    savings, own, other = [], design.network, first.network
    if (zones := count_node_zones(design)) < _count_occupied_zones(first):
        savings.append(f"Only {format_count(zones, 'AZ')}")
    if own.node_subnets is NodeSubnets.PUBLIC and other.node_subnets is not NodeSubnets.PUBLIC:
        savings.append("Public nodes")
    elif own.nat.mode is NatMode.SINGLE and other.nat.mode is NatMode.PER_ZONE:
        savings.append("One NAT gateway")
    return savings


def _count_occupied_zones(design: Design) -> int:
    """Each node group starts in the first AZ, so small groups can leave the others empty."""
    zones, pools = count_node_zones(design), design.nodes.pools
    if any(pool.zones for pool in pools):
        return zones
    return min(zones, max((pool.desired for pool in pools), default=0) or zones)
