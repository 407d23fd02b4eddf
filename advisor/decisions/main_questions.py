"""Which questions ``ask`` prompts for by default, and which always have a recommendation.

Scripts pipe answers to ``ask``, so this selection is a stable interface. The wizard's is ``route``.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from advisor.decisions.conditions import has_private_nodes, may_face_internet
from advisor.decisions.decision import Condition, Decision, always_applies
from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import list_load_balancer_groups
from advisor.model.queries.node_zones import count_node_zones
from advisor.model.values.cidrs import contains_cidr
from advisor.model.vocabulary import LoadBalancerKind, PrivatePath

_HEAVY_POD_TRAFFIC_GB: Final = 2_000
"""Below this, topology-aware routing saves under about $20 a month."""


def has_heavy_cross_az_traffic(design: Design) -> bool:
    """Return whether topology-aware routing would save enough to be offered."""
    is_heavy = design.workload.east_west_gb_month >= _HEAVY_POD_TRAFFIC_GB
    return is_heavy and count_node_zones(design) > 1


def has_vpc_id(design: Design) -> bool:
    """Return whether the design names a VPC. Subnet IDs alone raise no further question."""
    return design.network.vpc_id is not None


def _is_reached_from_another_network(design: Design) -> bool:
    return design.control_plane.private_path in (PrivatePath.VPN, PrivatePath.DIRECT_CONNECT)


def has_subnet_outside_primary_cidr(design: Design) -> bool:
    """Return whether a listed subnet needs a secondary VPC CIDR."""
    network = design.network
    return not all(contains_cidr(network.vpc_cidr, subnet.cidr) for subnet in network.subnets)


def has_nlb(design: Design) -> bool:
    """Return whether any application traffic passes an NLB."""
    return any(group.kind == LoadBalancerKind.NLB for group in list_load_balancer_groups(design))


def _has_several_node_groups(design: Design) -> bool:
    return len(design.nodes.pools) > 1


_SHAPING_QUESTIONS: Final[Mapping[str, Condition]] = {
    # The requirements that decide the recommendations and most of the cost.
    "survive-zone-loss": always_applies,
    "budget": always_applies,
    "cpu-requests": always_applies,
    "memory-requests": always_applies,
    "region": always_applies,
    "zone-count": always_applies,
    "zone-loss-capacity": always_applies,
    "control-plane": always_applies,
    "tool": always_applies,
    "control-plane-count": always_applies,
    "etcd-topology": always_applies,
    "nat": always_applies,
    "vpc": always_applies,
    "east-west-traffic": lambda design: count_node_zones(design) > 1,
    "cni": always_applies,
    "clients": may_face_internet,
    "protocols": always_applies,
    "load-balancer": always_applies,
    "ingress": always_applies,
    "pool-types": always_applies,
    "autoscaler": always_applies,
    # Follow-up questions, which an earlier answer raises.
    "etcd-members": always_applies,
    "node-subnets": lambda design: not has_private_nodes(design),
    "peer-ranges": _is_reached_from_another_network,
    "vpc-range": has_vpc_id,
    "subnets": has_vpc_id,
    "zone-aware-routing": has_heavy_cross_az_traffic,
    "secondary-ranges": has_subnet_outside_primary_cidr,
    "pod-subnet-range": lambda design: design.network.pod_vpc_cidr is not None,
    "client-ip": has_nlb,
    "pool-name": _has_several_node_groups,
    "pool-min": _has_several_node_groups,
    "pool-max": _has_several_node_groups,
    "pool-labels": _has_several_node_groups,
    "pool-taints": _has_several_node_groups,
}
"""When each question shapes the architecture, by ID. It must also apply to the design."""

_GIVEN_BY_USER: Final = frozenset(
    {"survive-zone-loss", "budget", "cpu-requests", "memory-requests", "region", "vpc", "vpc-range",
     "subnets", "peer-ranges", "pool-name", "pool-labels", "pool-taints", "zone-loss-capacity",
     "east-west-traffic", "zone-aware-routing",
     "secondary-ranges", "pod-subnet-range", "clients", "protocols", "client-ip"}
)  # fmt: skip
"""Those of them that ask for facts, which cannot be recommended."""


def is_architecture_question(decision: Decision, design: Design) -> bool:
    """Return whether ``decision`` always has a recommendation.

    Node counts do even for a single node group, because no other answer makes up for too few nodes.
    """
    if decision.id in ("zones", "pool-min", "pool-max"):
        return True
    return _shapes_architecture(decision, design) and decision.id not in _GIVEN_BY_USER


def _shapes_architecture(decision: Decision, design: Design) -> bool:
    """Return whether ``decision`` shapes the architecture or follows from an answer that does."""
    return decision.id in _SHAPING_QUESTIONS and _SHAPING_QUESTIONS[decision.id](design)


def is_main_question(decision: Decision, design: Design) -> bool:
    """Return whether ``decision`` is shown without asking for the advanced questions."""
    return decision.essential or _shapes_architecture(decision, design)
