"""The steps that set the API endpoints, and the networks that the private one admits."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from advisor.formats.aws.steps.private_api import require_private_route
from advisor.formats.aws.writing.network.api_access import list_api_clients
from advisor.formats.eksctl.planner.running_cluster import CLUSTER_PARTS, RunningCluster
from advisor.formats.exporting.history import History
from advisor.formats.steps.calls import Call, call_function
from advisor.formats.steps.step import Once, Resource, Step
from advisor.model.design import Design
from advisor.plan.network.eksctl_network import is_fully_private
from advisor.plan.provisioning import has_public_endpoint, vpc_exists

UPDATE_ENDPOINTS: Final = "utils update-cluster-vpc-config"
_CLIENT: Final = "API client"


def starts_with_temporary_endpoint(design: Design) -> bool:
    """Return whether the API has a public endpoint, for one host, only while it is created.

    eksctl calls the API before anyone can have connected to the VPC that it creates. It opens the
    endpoint of a fully private cluster by itself, by default to everyone (ValidatePrivateCluster).
    """
    is_closed = not has_public_endpoint(design) or is_fully_private(design)
    return is_closed and not vpc_exists(design)


def needs_endpoint_update(design: Design) -> bool:
    """Return whether eksctl can leave a new cluster with other endpoints than the design's."""
    return starts_with_temporary_endpoint(design) or is_fully_private(design)


def _build_endpoint_options(design: Design) -> dict[str, str]:
    """Return the value of each flag of ``eksctl utils update-cluster-vpc-config``."""
    endpoint, is_public = design.control_plane.endpoint, has_public_endpoint(design)
    is_private = endpoint.private or is_fully_private(design) or not is_public
    options = {
        "--private-access": str(is_private).lower(),
        "--public-access": str(is_public).lower(),
    }
    if is_public:
        options["--public-access-cidrs"] = ",".join(endpoint.public_cidrs) or "0.0.0.0/0"
    return options


def list_endpoint_options(design: Design) -> list[str]:
    """Return those flags with their values."""
    return [f"{flag}={value}" for flag, value in _build_endpoint_options(design).items()]


def set_endpoints(design: Design, options: Sequence[str]) -> Call:
    """With a config file, eksctl would open a fully private cluster and keep old CIDRs."""
    return RunningCluster.from_design(design).call_eksctl(UPDATE_ENDPOINTS, *options, "--approve")


def update_api_access(design: Design, history: History) -> Iterator[Step]:
    """Admit the new clients before the endpoints change."""
    clients = list_api_clients(design, private_only=is_fully_private(design))
    for cidr in (cidr for client in clients for cidr in client.cidrs):
        if history.track(_CLIENT, cidr):
            yield Step(
                f"Admit {cidr} to the API",
                [call_function(CLUSTER_PARTS, "admit_api_client", cidr)],
                "aws ec2 authorize-security-group-ingress",
                check=call_function(CLUSTER_PARTS, "has_api_client", cidr),
                once=Once("client", cidr),
            )
    options = [
        f"{flag}={value}"
        for flag, value in _build_endpoint_options(design).items()
        if history.track("API endpoint", flag, value)
    ]
    if "--public-access=false" in options:
        guard = Once("route", options, lasts_whole_run=True)
        yield replace(require_private_route(), once=guard)
    if options:
        yield Step(
            "Update the API endpoints",
            [set_endpoints(design, options)],
            f"eksctl {UPDATE_ENDPOINTS}",
            once=Once("endpoints", options),
        )


def remove_api_clients(history: History) -> Iterator[Step]:
    """Yield a step for each network that only earlier states admitted."""
    for cidr in history.list_retired(_CLIENT):
        yield Step(
            f"Remove the API access of {cidr}",
            [call_function(CLUSTER_PARTS, "revoke_api_client", cidr)],
            "aws ec2 revoke-security-group-ingress",
            check=call_function(CLUSTER_PARTS, "has_api_client", cidr),
            deletes=Resource(_CLIENT, cidr),
        )
