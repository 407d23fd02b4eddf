"""Make sure of private access before the public API endpoint closes, and that it is closed.

While both endpoints of EKS are enabled, the API's name has private addresses only inside the VPC.
So the test connects to the control plane's network interfaces, whatever the host resolves (Amazon
EKS User Guide, "Cluster API server endpoint").
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.formats.aws.steps.cluster import EKS, PACKAGE
from advisor.formats.aws.writing.network.api_access import list_api_clients
from advisor.formats.exporting.history import History
from advisor.formats.exporting.private_api import is_api_private
from advisor.formats.steps.calls import Call, call_function
from advisor.formats.steps.library import Library
from advisor.formats.steps.step import Phase, Step
from advisor.model.design import Design
from advisor.model.queries.api_clients import list_api_client_cidrs

PRIVATE_API: Final = Library(PACKAGE, "private_api.sh", (EKS,))
_CLOSING: Final = ("setting", "closing public endpoint")


class ClosingSteps(NamedTuple):
    """The steps around the update in which a tool closes the public endpoint."""

    before: Sequence[Step] = ()
    after: Sequence[Step] = ()


def track_closing(design: Design, history: History) -> bool:
    """Return whether the API is private, and an earlier export had a public one."""
    was_public = history.previous is not None and not is_api_private(history.previous)
    closes = is_api_private(design) and (was_public or history.was_exported(*_CLOSING))
    if closes:
        history.track(*_CLOSING)
    return closes


def plan_closing(design: Design, history: History, *, is_exported: bool) -> ClosingSteps:
    """Return the steps for a stack or root module, if it closes the endpoint of EKS."""
    if not (design.control_plane.managed and track_closing(design, history)):
        return ClosingSteps()
    if is_exported:
        clients = [cidr for each in list_api_clients(design) for cidr in each.cidrs]
    else:
        # A temporary rule that the files do not replace would pass the test, and lock users out.
        admitted = list_api_client_cidrs(history.previous or design)
        clients = [cidr for cidr in list_api_client_cidrs(design) if cidr not in admitted]
    removal = Step(
        "Remove the temporary rules",
        [call_function(PRIVATE_API, "remove_temporary_rules")],
        "aws ec2 revoke-security-group-ingress",
        check=call_function(PRIVATE_API, "lacks_temporary_rules"),
    )
    guard = require_private_route(clients)
    if is_exported:  # a resumed creation may have started with the public endpoint
        guard = replace(guard, check=call_function(PRIVATE_API, "lacks_public_api"))
    return ClosingSteps([guard], [removal] if clients else [])


def require_private_route(clients: Sequence[str] = ()) -> Step:
    """Return the step that enables the private endpoint, and stops unless it answers.

    ``clients`` has the CIDRs whose rules the tool creates only after it closes the endpoint.
    """
    # Hosts in the VPC switch to the private endpoint at once, so their rules come first.
    calls = [
        *(call_function(PRIVATE_API, "admit_temporarily", cidr) for cidr in clients),
        call_function(PRIVATE_API, "enable_private_endpoint"),
        call_function(PRIVATE_API, "test_private_endpoint"),
    ]
    return Step(
        "Enable the private API endpoint, and check that this host reaches it",
        calls,
        "aws eks update-cluster-config",
        check=call_function(PRIVATE_API, "has_private_api"),
    )


def warn_of_public_api() -> Call:
    """Return the inspection of a cluster whose design has a private API."""
    return call_function(PRIVATE_API, "warn_of_public_api")


def require_private_api() -> Step:
    """Return the step that keeps a creation from succeeding while its private API is public."""
    call = call_function(PRIVATE_API, "require_private_api")
    return Step("Check that the API is private", [call], phase=Phase.CREATION)
