"""Plans the subnets of an added AZ in the free range of a VPC that the cluster's files create."""

from __future__ import annotations

from collections.abc import Sequence
from ipaddress import IPv4Address, IPv4Network, summarize_address_range
from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.sections.infrastructure import Subnet
from advisor.model.values.cidrs import find_free_cidr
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
    blocks = [cidr for cidr in (network.vpc_cidr, *network.additional_vpc_cidrs) if ":" not in cidr]
    taken = [subnet.cidr for subnet in network.subnets] + [s.cidr for s in network.pod_subnets]
    planned = []
    for zone in (z for z in added if all(subnet.zone != z for subnet in network.subnets)):
        for model in list_model_subnets(design, added):
            cidr = None if ":" in model.cidr else _find_next_cidr(model.cidr, blocks, taken)
            if cidr is None:
                return []
            taken.append(cidr)
            planned.append(Subnet(zone=zone, role=model.role, cidr=cidr))
    return planned


def _find_next_cidr(model: str, blocks: Sequence[str], taken: Sequence[str]) -> str | None:
    """Return the next free CIDR after ``model``, as people number them, or else any free one."""
    like = IPv4Network(model)
    earlier = [*taken, *map(str, summarize_address_range(IPv4Address(0), like[0]))]
    smallest = min(like.prefixlen + _MOST_HALVINGS, SMALLEST_LOAD_BALANCER_SUBNET)
    lengths = range(like.prefixlen, max(smallest, like.prefixlen) + 1)
    found = (find_free_cidr(blocks, [n], used) for n in lengths for used in (earlier, taken))
    return next(filter(None, found), None)
