"""List the clients of a private EKS endpoint, and describe how to connect to any private API.

The EKS cluster security group admits only the nodes (Amazon EKS User Guide, "Accessing a private
only API server"). kops opens its load balancer only to the listed CIDRs
(pkg/model/awsmodel/api_loadbalancer.go).
"""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.formats.aws.writing.features import allows_hybrid_nodes
from advisor.formats.exporting.private_api import is_api_private, list_private_api_cidrs
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.queries.api_clients import get_api_client_field, list_api_client_cidrs
from advisor.model.queries.vpc_cidrs import list_stated_vpc_cidrs
from advisor.model.vocabulary import PrivatePath
from advisor.plan.provisioning import has_public_endpoint, vpc_exists

_CONNECTIONS: Final = {
    PrivatePath.VPN: "VPN",
    PrivatePath.DIRECT_CONNECT: "Direct Connect link",
    PrivatePath.SESSION_MANAGER: "Session Manager instance",
    PrivatePath.IN_VPC_RUNNER: "CI runner",
    PrivatePath.BASTION: "bastion host",
}


class ApiClients(NamedTuple):
    """Networks that get an ingress rule for port 443, and the design field that names them."""

    name: str
    path: str
    cidrs: tuple[str, ...]
    why: str

    @property
    def description(self) -> str:
        """The description of the security group rule."""
        return f"The API, from {'inside' if self.name == 'vpc' else 'outside'} the VPC"


def list_api_clients(design: Design, *, private_only: bool = False) -> list[ApiClients]:
    """Return the networks other than the nodes that can reach the private endpoint of EKS.

    ``private_only`` means that the tool turns the public endpoint off, whatever the design says.
    """
    network, outside = design.network, list_api_client_cidrs(design)
    ipv4_cidrs = (cidr for cidr in list_stated_vpc_cidrs(design) if ":" not in cidr)
    # EC2 rejects a second rule for the same CIDR.
    vpc_cidrs = tuple(cidr for cidr in ipv4_cidrs if cidr not in outside)
    clients = [
        ApiClients(
            "peers",
            get_api_client_field(design),
            outside,
            "Allows connected networks to reach the private API endpoint.",
        ),
        ApiClients(
            "remote",
            "network.remote_networks",
            network.remote_networks if allows_hybrid_nodes(design) else (),
            "Allows hybrid nodes to reach the private API endpoint.",
        ),
        # A VPN needs this too if it translates addresses, as AWS Client VPN does.
        ApiClients(
            "vpc",
            "control_plane.private_path",
            vpc_cidrs if private_only or not has_public_endpoint(design) else (),
            "Allows a bastion host, CI runner or VPN endpoint in the VPC to reach the API.",
        ),
    ]
    return [client for client in clients if client.cidrs]


def describe_private_endpoint(design: Design) -> list[str]:
    """Return the note about where to continue, if the API has no public endpoint."""
    if not is_api_private(design):
        return []
    connect = (
        "" if vpc_exists(design) else f" Connect your {_name_connection(design)} to the new VPC."
    )
    note = (
        f"The API endpoint is private.{connect} Continue on a host in {_name_networks(design)} "
        f"that can also reach the AWS APIs and the Helm repositories, through a proxy if necessary."
    )
    return [note]


def describe_api_host(design: Design) -> list[str]:
    """Return the note about where to run commands for a running cluster with a private API."""
    note = f"The API endpoint is private, so continue on a host in {_name_networks(design)}."
    return [note] if is_api_private(design) else []


def describe_disconnection(design: Design) -> list[str]:
    """Return the note about the user's own resources that would block the deletion of the VPC."""
    if not is_api_private(design) or vpc_exists(design):
        return []
    note = (
        f"Remove your {_name_connection(design)} from the VPC, because it blocks the deletion. "
        f"The remaining commands do not need the Kubernetes API."
    )
    return [note]


def _name_networks(design: Design) -> str:
    return " or ".join(list_private_api_cidrs(design))


def _name_connection(design: Design) -> str:
    if is_stand_in(design, "control_plane.private_path"):
        return "VPN or bastion host"
    return _CONNECTIONS.get(design.control_plane.private_path, _CONNECTIONS[PrivatePath.BASTION])
