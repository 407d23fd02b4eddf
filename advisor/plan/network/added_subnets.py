"""Plans the subnets of an added AZ in the free range of a VPC that the cluster's files create."""

from __future__ import annotations

from collections.abc import Sequence
from ipaddress import IPv4Network
from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.sections.infrastructure import Subnet
from advisor.model.vocabulary import SubnetRole
from advisor.plan.layout import SMALLEST_LOAD_BALANCER_SUBNET, PlannedSubnet, subnets
from advisor.plan.provisioning import vpc_exists

_MOST_HALVINGS: Final = 2
"""A subnet that is much smaller than its siblings would run out of addresses first. A judgment."""


def list_added_zones(before: Design, after: Design) -> list[str]:
    """Return the AZs that ``after`` adds. There are none if it also leaves one."""
    old, new = before.placement.zones, after.placement.zones
    return [zone for zone in new if zone not in old] if set(old) < set(new) else []


def list_model_subnets(design: Design, added: Sequence[str]) -> list[PlannedSubnet]:
    """Return the subnets after which those of the ``added`` AZs are modeled: the last AZ's.

    EKS keeps its control plane in the AZs that it was created with, so that needs none.
    """
    zones = [zone for zone in design.placement.zones if zone not in added]
    return [s for s in subnets(design) if s.zone == zones[-1] and s.role != SubnetRole.CLUSTER]


def plan_added_subnets(design: Design, added: Sequence[str]) -> list[Subnet]:
    """Return subnets for those ``added`` AZs that have none; empty unless all of them fit.

    Nothing is planned from an unknown CIDR, or in a VPC whose other subnets the design cannot see.
    """
    network, assumed = design.network, design.origin.assumed
    fields = ("network.vpc_cidr", "network.subnets[].cidr")
    if vpc_exists(design) or any(is_assumed(assumed, path) for path in fields):
        return []
    ranges = _parse_ipv4(network.vpc_cidr, *network.additional_vpc_cidrs)
    taken = _parse_ipv4(*(s.cidr for s in network.subnets), *(s.cidr for s in network.pod_subnets))
    planned = []
    for zone in (z for z in added if all(subnet.zone != z for subnet in network.subnets)):
        for model in list_model_subnets(design, added):
            free = [_find_free_cidr(like, ranges, taken) for like in _parse_ipv4(model.cidr)]
            if not free or free[0] is None:
                return []
            taken.append(free[0])
            planned.append(Subnet(zone=zone, role=model.role, cidr=str(free[0])))
    return planned


def _find_free_cidr(
    like: IPv4Network, ranges: Sequence[IPv4Network], taken: Sequence[IPv4Network]
) -> IPv4Network | None:
    """Return the next free CIDR after ``like``, as people number them, or else any that is free."""
    smallest = min(like.prefixlen + _MOST_HALVINGS, SMALLEST_LOAD_BALANCER_SUBNET)
    for length in range(like.prefixlen, max(smallest, like.prefixlen) + 1):
        blocks = (b for r in ranges if r.prefixlen <= length for b in r.subnets(new_prefix=length))
        if free := [block for block in blocks if not any(map(block.overlaps, taken))]:
            return next((block for block in free if block > like), free[0])
    return None


def _parse_ipv4(*cidrs: str) -> list[IPv4Network]:
    return [IPv4Network(cidr, strict=False) for cidr in cidrs if ":" not in cidr]
