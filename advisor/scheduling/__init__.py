"""A model of kube-scheduler: which nodes a pod may use, a lower bound on nodes, and a simulation.

The package does not read designs. ``advisor.plan`` turns a design into pod sets and node templates.

Start with ``placement``. ``eligibility`` decides which nodes a pod may use.
"""

from advisor.scheduling.bounds import count_nodes_at_least, count_pods_per_node
from advisor.scheduling.cluster import Node, NodeTemplate, PodSet, Resources
from advisor.scheduling.drain import BlockedEviction, EvictionCause, drain_node, roll_nodes
from advisor.scheduling.eligibility import is_eligible, list_eligible_zones, tolerates
from advisor.scheduling.placement import PendingCause, PendingPods, Placement

__all__ = [
    "BlockedEviction",
    "EvictionCause",
    "Node",
    "NodeTemplate",
    "PendingCause",
    "PendingPods",
    "Placement",
    "PodSet",
    "Resources",
    "count_nodes_at_least",
    "count_pods_per_node",
    "drain_node",
    "is_eligible",
    "list_eligible_zones",
    "roll_nodes",
    "tolerates",
]
