"""Lists the CIDRs that a design gives its VPC."""

from __future__ import annotations

from advisor.model.design import Design


def list_stated_vpc_cidrs(design: Design) -> tuple[str, ...]:
    """Return the primary and the secondary CIDRs, without one that an export adds for pods."""
    return (design.network.vpc_cidr, *design.network.additional_vpc_cidrs)
