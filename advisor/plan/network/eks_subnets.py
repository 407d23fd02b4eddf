"""The Availability Zones of an EKS cluster's own subnets, which are fixed when it is created.

Nodes can run in other AZs of the VPC (Amazon EKS User Guide, "Networking requirements for VPC and
subnets").
"""

from __future__ import annotations

from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.vocabulary import PoolKind, SubnetRole
from advisor.plan.layout import deduplicate, subnets, zones_in_use
from advisor.plan.network.pod_subnets import uses_pod_node_class


def list_eligible_zones(design: Design) -> tuple[str, ...]:
    """Return the AZs with a subnet for the control plane. Dedicated subnets come first."""
    for role in (SubnetRole.CLUSTER, SubnetRole.PRIVATE, SubnetRole.PUBLIC):
        if zones := [subnet.zone for subnet in subnets(design) if subnet.role == role]:
            return deduplicate(zones)
    return zones_in_use(design)


def list_eks_subnet_zones(design: Design) -> tuple[str, ...]:
    """Return the AZs of the control plane's subnets; empty for a self-managed control plane."""
    if not design.control_plane.managed:
        return ()
    return design.control_plane.subnet_zones or list_eligible_zones(design)


def list_node_only_zones(design: Design) -> tuple[str, ...]:
    """Return the AZs that ``control_plane.subnet_zones`` keeps the control plane out of."""
    own = list_eks_subnet_zones(design)
    return tuple(zone for zone in list_eligible_zones(design) if own and zone not in own)


def rank_added_zone(design: Design, zone: str) -> int:
    """Return 0 for an AZ of the control plane, and 1, 2 and so on for those added later.

    Subnets are numbered in this order, so that another AZ changes no existing IPv6 CIDR.
    """
    added = list_node_only_zones(design)
    return added.index(zone) + 1 if zone in added else 0


def has_pods_bound_to_eks_subnets(design: Design) -> bool:
    """Return whether Fargate or the default NodeClass of Auto Mode runs pods of the design.

    That NodeClass has the cluster's subnets, and a Fargate profile cannot be updated.
    """
    has_fargate = any(pool.kind == PoolKind.FARGATE for pool in design.nodes.pools)
    return has_fargate or (uses_auto_mode(design) and not uses_pod_node_class(design))
