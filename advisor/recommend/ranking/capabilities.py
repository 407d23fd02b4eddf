"""What an option takes away from a design, and what it needs from outside the design."""

from __future__ import annotations

from advisor.cost.rates import COMMITMENT_YEARS
from advisor.decisions.needs.need_tests import EXPOSURE_FIELDS, INTERNET_EGRESS
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.queries.ingress_traffic import has_only_layer_4_traffic
from advisor.model.sections.infrastructure import NodePool, list_purchase_shares
from advisor.model.vocabulary import (
    Cni,
    IngressController,
    LoadBalancerKind,
    NatMode,
    NetworkAccess,
    NodeAutoscaler,
    NodeSubnets,
    Purchase,
    Tool,
)
from advisor.plan.needs import list_internet_exposures

_FLEXIBLE_PURCHASES = (
    Purchase.ON_DEMAND,
    Purchase.COMPUTE_SAVINGS_PLAN_1Y,
    Purchase.COMPUTE_SAVINGS_PLAN_3Y,
)
"""The purchase options that apply to any instance family."""
_ABSENCES = {
    "load balancer": "no load balancer receives ingress traffic",
    "HTTP routing": "no ingress controller routes HTTP requests",
    "internet egress": "the nodes must do without internet egress",
    "node autoscaler": "no autoscaler adds nodes",
}
_DECIDING_FIELDS = {
    "load balancer": "load_balancing.kind",
    "HTTP routing": "load_balancing.ingress",
    "internet egress": INTERNET_EGRESS,
    "node autoscaler": "autoscaling.engine",
}
_BRIEF_LOSSES = {
    "load balancer": "No traffic from outside",
    "HTTP routing": "No HTTP routing",
    "internet egress": "Pods cannot reach the internet",
    "node autoscaler": "No new nodes under load",
    "control_plane.endpoint.public": "API faces the internet",
    "load_balancing.scheme": "Applications face the internet",
    "network.node_subnets": "Nodes face the internet",
    INTERNET_EGRESS: "Pods can reach the internet",
}


def list_removed_capabilities(before: Design, after: Design) -> tuple[str, ...]:
    """Return which of ingress, egress, autoscaling and privacy ``after`` gives up."""
    kept = _list_capabilities(after)
    names = (name for key, name in _list_capabilities(before).items() if key not in kept)
    return tuple(dict.fromkeys(names))


def describe_losses_briefly(before: Design, after: Design) -> list[str]:
    """Return a table cell's phrase for each property of ``before`` that ``after`` lacks."""
    return [_BRIEF_LOSSES[key] for key in _list_removed_properties(before, after)]


def describe_known_losses(before: Design, after: Design) -> tuple[str, ...]:
    """Return a clause about ``after`` for each property of ``before`` that it is known to lack."""
    clauses = _ABSENCES | list_internet_exposures(after)
    return tuple(
        clauses[key]
        for key in _list_removed_properties(before, after)
        if not any(is_stand_in(each, _DECIDING_FIELDS.get(key, key)) for each in (before, after))
    )


def _list_removed_properties(before: Design, after: Design) -> list[str]:
    kept = _list_capabilities(after)
    removed = [key for key in _list_capabilities(before) if key not in kept]
    if "load balancer" in removed and "HTTP routing" in removed:
        removed.remove("HTTP routing")
    return removed


def _list_capabilities(design: Design) -> dict[str, str]:
    """Map each property that the design has to the capability that it is part of."""
    balancing, exposures = design.load_balancing, list_internet_exposures(design)
    has_balancer = balancing.kind != LoadBalancerKind.NONE
    routes_http = has_balancer and balancing.ingress != IngressController.NONE
    wants_egress = design.goals.network_access is not NetworkAccess.ISOLATED
    properties = (
        ("load balancer", "ingress", has_balancer),
        ("HTTP routing", "ingress", routes_http and not has_only_layer_4_traffic(design)),
        ("internet egress", "egress", INTERNET_EGRESS in exposures and wants_egress),
        ("node autoscaler", "autoscaling", design.autoscaling.engine != NodeAutoscaler.NONE),
        *((key, "privacy", key not in exposures) for key in EXPOSURE_FIELDS),
    )
    return {key: name for key, name, holds in properties if holds}


def find_outside_need(before: Design, after: Design) -> str:
    """Name something that ``after`` relies on and that ``before`` does not show the user has."""
    had = _list_outside_needs(before)
    return next((text for key, text in _list_outside_needs(after).items() if key not in had), "")


def _list_outside_needs(design: Design) -> dict[str, str]:
    needs, network, tool = {}, design.network, design.provisioner.tool
    if network.node_subnets == NodeSubnets.PRIVATE:
        if network.nat.mode == NatMode.EXTERNAL:
            needs["route"] = "an existing egress route"
        shares_gateway = network.nat.mode == NatMode.SINGLE and len(design.placement.zones) > 1
        if network.nat.gateway_id or (shares_gateway and tool == Tool.KOPS):
            needs["nat"] = "an existing NAT gateway"
    if network.cni == Cni.BYO:
        needs["cni"] = "a CNI that you install"
    if tool == Tool.CAPA:
        needs["capa"] = "a management cluster"
    purchases = [(pool.purchase, _get_family(pool)) for pool in design.nodes.pools]
    if not design.control_plane.managed:
        plane = design.control_plane
        purchases.append((plane.purchase, plane.instance_type.partition(".")[0]))
    for purchase, family in purchases:
        for way, _ in list_purchase_shares(purchase):
            if way != Purchase.ON_DEMAND:
                needs[_name_commitment(way, family, design)] = "a new commitment"
    return needs


def _name_commitment(purchase: Purchase, family: str, design: Design) -> str:
    """Until a cluster exists, its commitment is a plan that suits any instance family."""
    if not is_imported(design):
        return f"{COMMITMENT_YEARS[purchase]} years"
    return purchase if purchase in _FLEXIBLE_PURCHASES else f"{purchase} {family}"


def _get_family(pool: NodePool) -> str:
    return pool.instance_types[0].partition(".")[0]
