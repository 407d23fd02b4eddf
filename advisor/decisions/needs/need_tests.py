"""Whether a design meets a need, where the need's list of implied settings cannot tell."""

from __future__ import annotations

from typing import Final

from advisor.decisions.needs.need import Outcome, PlanFacts
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.vocabulary import NetworkAccess

INTERNET_EGRESS: Final = "network.nat.mode"
"""The internet exposure that only an isolated cluster must not have."""

_INBOUND_FIELDS: Final = (
    "control_plane.endpoint.public",
    "load_balancing.scheme",
    "network.node_subnets",
)
EXPOSURE_FIELDS: Final = (*_INBOUND_FIELDS, INTERNET_EGRESS)
_FORBIDDEN_EXPOSURES: Final = {
    NetworkAccess.PRIVATE_API: ("control_plane.endpoint.public", "network.node_subnets"),
    NetworkAccess.PRIVATE: _INBOUND_FIELDS,
    NetworkAccess.ISOLATED: EXPOSURE_FIELDS,
}


def check_network_access(access: NetworkAccess, design: Design, facts: PlanFacts) -> Outcome:
    """Check that nothing connects the cluster to the internet further than ``access`` allows."""
    fields = _FORBIDDEN_EXPOSURES[access]
    known = [field for field in fields if not is_stand_in(design, field)]
    exposures = facts.list_internet_exposures()
    title = (
        "Private API" if access is NetworkAccess.PRIVATE_API else f"{access.capitalize()} network"
    )
    if causes := [exposures[field] for field in known if field in exposures]:
        return Outcome(title, False, " and ".join(causes))
    return Outcome(title, True if len(known) == len(fields) else None)


def check_control_plane_access(_: bool, design: Design, __: PlanFacts) -> Outcome:
    """Check that the control plane is self-managed."""
    cause = "EKS offers neither" if design.control_plane.managed else ""
    return Outcome("API server flags or access to etcd", not cause, cause)


def check_no_spot(_: bool, design: Design, __: PlanFacts) -> Outcome:
    """Check that every node is On-Demand."""
    users = [f'node group "{pool.name}"' for pool in design.nodes.pools if pool.spot_percent]
    if design.control_plane.spot and not design.control_plane.managed:
        users.append("the control plane")
    cause = f"{users[0]} uses Spot Instances" if users else ""
    return Outcome("On-Demand nodes only", not users, cause)


def check_largest_pod(pod: tuple[float | None, ...], _: Design, facts: PlanFacts) -> Outcome:
    """Check that one node holds the largest pod."""
    vcpus, gib = (request or 0 for request in pod)
    fits = facts.has_node_for(vcpus, gib)
    cause = f"no node has {vcpus:g} vCPUs and {gib:g} GiB for one pod" if fits is False else ""
    return Outcome("Space for the largest pod", fits, cause)
