"""Which connected networks may reach a private API endpoint."""

from __future__ import annotations

from advisor.model.design import Design


def list_api_client_cidrs(design: Design) -> tuple[str, ...]:
    """Return the clients outside the VPC, which default to all connected networks."""
    network = design.network
    return network.peer_cidrs if network.api_client_cidrs is None else network.api_client_cidrs


def get_api_client_field(design: Design) -> str:
    """Return the path of the field that lists those clients."""
    is_set = design.network.api_client_cidrs is not None
    return "network.api_client_cidrs" if is_set else "network.peer_cidrs"
