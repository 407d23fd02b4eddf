"""Says what the design's tool does about subnets that have no ID."""

from __future__ import annotations

from typing import Final

from advisor.decisions.offers import name_tool
from advisor.model.design import Design
from advisor.model.vocabulary import Tool
from advisor.plan.provisioning import vpc_exists

_TOOLS_THAT_NEED_IDS: Final = (Tool.EKSCTL, Tool.CAPA)


def describe_subnet_needs(design: Design) -> str:
    """Say whether the user must list subnets, and what happens otherwise."""
    tool, cidr = design.provisioner.tool, design.network.vpc_cidr
    if not vpc_exists(design):
        return f"If you list none, k8s-advisor divides {cidr}."
    if not can_create_subnets(design):
        return f"{name_tool(tool)} creates no subnets in an existing VPC, so it needs their IDs."
    return f"If you list none, new subnets are planned as if all of {cidr} were free."


def can_create_subnets(design: Design) -> bool:
    """Return whether the design's tool accepts a subnet without an ID."""
    return not (vpc_exists(design) and design.provisioner.tool in _TOOLS_THAT_NEED_IDS)
