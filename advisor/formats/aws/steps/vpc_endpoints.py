"""The steps for the VPC endpoints that a tool does not manage.

Each takes ``vpc``, the call that prints the ID of the VPC. Its library, if any, must use ``EKS``.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from advisor.formats.aws.steps.cluster import EKS
from advisor.formats.exporting.history import History
from advisor.formats.steps.calls import Call
from advisor.formats.steps.step import Once, Resource, Step

CLUSTER_VPC: Final = Call(("describe_cluster", "cluster.resourcesVpcConfig.vpcId"), EKS)
_KIND: Final = "VPC endpoint"


def create_vpc_endpoint(
    service: str, calls: Sequence[Call], vpc: Call = CLUSTER_VPC, once: Once | None = None
) -> Step:
    """Return the step that runs ``calls`` unless the VPC has an endpoint for ``service``."""
    title = f"Create the VPC endpoint for {service}"
    check = _call_in_vpc("has_vpc_endpoint", service, vpc)
    return Step(title, calls, "aws ec2 create-vpc-endpoint", check=check, once=once)


def track_vpc_endpoints(
    creation: Mapping[str, Sequence[Call]], history: History, vpc: Call = CLUSTER_VPC
) -> tuple[list[Step], list[Step]]:
    """Return the steps that add the new VPC endpoints, and those that delete retired ones.

    ``creation`` has the calls that create each service's endpoint.
    """
    added = [
        create_vpc_endpoint(service, calls, vpc, Once(_KIND, service))
        for service, calls in creation.items()
        if history.track(_KIND, service)
    ]
    return added, [
        Step(
            f"Delete the VPC endpoint for {service}",
            [_call_in_vpc("delete_vpc_endpoint", service, vpc)],
            "aws ec2 delete-vpc-endpoints",
            check=_call_in_vpc("has_vpc_endpoint", service, vpc),
            deletes=Resource(_KIND, service),
        )
        for service in history.list_retired(_KIND)
    ]


def _call_in_vpc(function: str, service: str, vpc: Call) -> Call:
    return Call((function, service, *vpc.words), vpc.library or EKS)
