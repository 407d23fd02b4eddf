"""Tests the goals that a design meets or misses by its settings alone."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final, NamedTuple

from advisor.addons.cluster import lacks_internet_egress
from advisor.catalog import Catalog
from advisor.model.api_access import has_public_api
from advisor.model.assumed_fields import is_stand_in
from advisor.model.design import Design, Goals
from advisor.model.vocabulary import LoadBalancerKind, NetworkAccess, NodeSubnets, Scheme
from advisor.plan.capacity import compute_cluster_capacity

INTERNET_EGRESS: Final = "network.nat.mode"
"""The key of ``list_internet_exposures`` that only an isolated cluster must not have."""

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
_NO_NEEDS: Final = {
    "network_access": NetworkAccess.PUBLIC,
    "needs_control_plane_access": False,
    "allow_spot": True,
}


class Need(NamedTuple):
    """One goal, and whether the design meets it."""

    id: str
    """The ID of the question that sets the goal."""
    title: str
    met: bool | None
    """None if an import does not show the deciding setting."""
    cause: str = ""
    """If missed: what the design does instead, as a clause."""


def list_needs(design: Design, catalog: Catalog, goals: Goals | None = None) -> tuple[Need, ...]:
    """Test ``goals``, by default the design's own. A goal that requires nothing is left out."""
    return tuple(_iter_needs(design, catalog, goals or _drop_assumed_needs(design)))


def _drop_assumed_needs(design: Design) -> Goals:
    unset = {name: free for name, free in _NO_NEEDS.items() if is_stand_in(design, f"goals.{name}")}
    return design.goals.model_copy(update=unset) if unset else design.goals


def list_internet_exposures(design: Design) -> dict[str, str]:
    """Map each setting that connects the cluster to the internet to a clause that says how."""
    balancing = design.load_balancing
    exposures = {}
    if has_public_api(design):
        exposures["control_plane.endpoint.public"] = "the Kubernetes API faces the internet"
    if balancing.kind != LoadBalancerKind.NONE and balancing.scheme == Scheme.PUBLIC:
        exposures["load_balancing.scheme"] = "the ingress load balancer faces the internet"
    if design.network.node_subnets != NodeSubnets.PRIVATE:
        exposures["network.node_subnets"] = "the nodes are in public subnets"
    if not lacks_internet_egress(design):
        exposures[INTERNET_EGRESS] = "the nodes have a route to the internet"
    return exposures


def build_need_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the missed needs for the rules, or nothing if an unknown result may hide one."""
    needs = list_needs(design, catalog)
    missed = [{"title": need.title, "cause": need.cause} for need in needs if need.met is False]
    return {"missed_needs": missed} if missed or all(need.met for need in needs) else {}


def _iter_needs(design: Design, catalog: Catalog, goals: Goals) -> Iterator[Need]:
    if goals.network_access is not NetworkAccess.PUBLIC:
        yield _test_network_access(design, goals.network_access)
    if goals.needs_control_plane_access:
        cause = "EKS offers neither" if design.control_plane.managed else ""
        yield Need("control-plane-access", "API server flags or access to etcd", not cause, cause)
    if not goals.allow_spot:
        yield _test_no_spot(design)
    if goals.largest_pod_vcpus or goals.largest_pod_gib:
        yield _test_largest_pod(design, catalog, goals)


def _test_network_access(design: Design, access: NetworkAccess) -> Need:
    fields = _FORBIDDEN_EXPOSURES[access]
    known = [field for field in fields if not is_stand_in(design, field)]
    exposures = list_internet_exposures(design)
    title = (
        "Private API" if access is NetworkAccess.PRIVATE_API else f"{access.capitalize()} network"
    )
    if causes := [exposures[field] for field in known if field in exposures]:
        return Need("network-access", title, False, " and ".join(causes))
    return Need("network-access", title, True if len(known) == len(fields) else None)


def _test_no_spot(design: Design) -> Need:
    users = [f'node group "{pool.name}"' for pool in design.nodes.pools if pool.spot_percent]
    if design.control_plane.spot and not design.control_plane.managed:
        users.append("the control plane")
    cause = f"{users[0]} uses Spot Instances" if users else ""
    return Need("spot", "On-Demand nodes only", not users, cause)


def _test_largest_pod(design: Design, catalog: Catalog, goals: Goals) -> Need:
    vcpus, gib = goals.largest_pod_vcpus or 0, goals.largest_pod_gib or 0
    capacity = compute_cluster_capacity(design, catalog)
    fits = capacity and any(
        pool.node.left.vcpus >= vcpus and pool.node.left.memory_gib >= gib
        for pool in capacity.pools
    )
    cause = f"no node has {vcpus:g} vCPUs and {gib:g} GiB for one pod" if fits is False else ""
    return Need("largest-pod", "Space for the largest pod", fits, cause)
