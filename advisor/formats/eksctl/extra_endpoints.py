"""List the VPC endpoints of a design that a ClusterConfig creates, and those that it cannot."""

from __future__ import annotations

from typing import Final

from advisor.formats.eksctl.network import list_existing_subnets
from advisor.model.design import Design
from advisor.plan.network.eksctl_network import (
    OPTIONAL_ENDPOINTS,
    REQUIRED_ENDPOINTS,
    has_vpc_in_network_stack,
    is_fully_private,
    is_vpc_provided,
    list_required_endpoints,
)
from advisor.plan.provisioning import uses_existing_endpoints, vpc_exists

GATEWAYS: Final = ("s3", "dynamodb")
"""Services that use gateway endpoints, which are routes instead of network interfaces."""


def list_config_endpoints(design: Design) -> tuple[str, ...]:
    """Return the endpoints that eksctl creates by itself."""
    is_skipped = has_vpc_in_network_stack(design) or uses_existing_endpoints(design)
    if is_skipped or not is_fully_private(design):
        return ()
    optional = (service for service in OPTIONAL_ENDPOINTS if service in design.network.endpoints)
    return tuple(dict.fromkeys((*list_required_endpoints(design), *optional)))


def list_extra_interface_endpoints(design: Design) -> tuple[str, ...]:
    """Return the interface endpoints that eksctl does not create. They need private subnets."""
    if has_vpc_in_network_stack(design) or uses_existing_endpoints(design):
        return ()
    if vpc_exists(design) and not list_existing_subnets(design, private=True):
        return ()
    made = (*REQUIRED_ENDPOINTS, *OPTIONAL_ENDPOINTS) if is_fully_private(design) else ()
    return tuple(
        service
        for service in dict.fromkeys(design.network.endpoints)
        if service not in (*made, *GATEWAYS)
    )


def list_extra_gateway_endpoints(design: Design) -> tuple[str, ...]:
    """Return the gateway endpoints that eksctl does not create. An existing VPC gets none."""
    if is_vpc_provided(design):
        return ()
    made = REQUIRED_ENDPOINTS if is_fully_private(design) else ()
    wanted = dict.fromkeys(design.network.endpoints)
    return tuple(service for service in wanted if service in GATEWAYS and service not in made)
