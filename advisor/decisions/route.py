"""The route: the screens that the wizard leads through, in the order that they decide each other.

``ask`` does not read this list. Scripts pipe answers to it, so it keeps the order of ``registry``
and the selection of ``main_questions``.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from advisor.decisions.conditions import has_private_nodes, is_self_managed, may_face_internet
from advisor.decisions.decision import Condition, Decision, always_applies
from advisor.decisions.main_questions import (
    has_heavy_cross_az_traffic,
    has_nlb,
    has_subnet_outside_primary_cidr,
    has_vpc_id,
)
from advisor.model.design import Design
from advisor.model.queries.api_access import has_public_api
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.queries.node_zones import count_node_zones


class RouteScreen(NamedTuple):
    """The questions behind one main answer, by ID. They belong to one wizard step."""

    title: str
    questions: tuple[str, ...]


COMPANY_SCREEN: Final = "Access"
POOLS: Final = "pools"
"""Stands for the Nodes screen, which shows all node groups and is no single question."""

ROUTE: Final = (
    RouteScreen("Goals", ("survive-zone-loss", "budget")),
    RouteScreen("Size", ("pods", "cpu-requests", "memory-requests")),
    RouteScreen("Region", ("region",)),
    RouteScreen("AZs", ("zone-count", "zone-loss-capacity")),
    RouteScreen("Platform", ("control-plane",)),
    RouteScreen("Control plane", ("control-plane-count",)),
    RouteScreen("etcd", ("etcd-topology", "etcd-members")),
    RouteScreen(
        "VPC",
        ("vpc-range", "vpc", "subnets", "secondary-ranges", "peer-ranges", "ip-family",
         "pod-subnet-range", "pod-range", "service-range"),
    ),
    RouteScreen(
        "API access", ("endpoint-public", "api-scheme", "api-ranges", "private-path", "api-clients")
    ),
    RouteScreen("Egress", ("node-subnets", "nat", "nat-gateway")),
    RouteScreen("CNI", ("cni",)),
    RouteScreen(
        "Traffic", ("protocols", "clients", "client-ip", "east-west-traffic", "zone-aware-routing")
    ),
    RouteScreen("Load balancer", ("load-balancer",)),
    RouteScreen("Ingress", ("ingress",)),
    RouteScreen("Autoscaler", ("autoscaler",)),
    RouteScreen("Nodes", (POOLS,)),
    RouteScreen(
        COMPANY_SCREEN,
        ("roles", "authentication", "oidc-issuer", "oidc-client", "oidc-username-claim",
         "oidc-groups-claim", "tags", "permissions-boundary", "account-id"),
    ),
)  # fmt: skip

_FOLLOW_UPS: Final[Mapping[str, Condition]] = {
    "etcd-topology": is_self_managed,
    "cni": lambda design: not uses_auto_mode(design),
    "subnets": has_vpc_id,
    "secondary-ranges": has_subnet_outside_primary_cidr,
    "pod-subnet-range": lambda design: design.network.pod_vpc_cidr is not None,
    "private-path": lambda design: not has_public_api(design),
    "api-clients": lambda design: not has_public_api(design),
    "node-subnets": lambda design: not has_private_nodes(design),
    "clients": may_face_internet,
    "client-ip": has_nlb,
    "east-west-traffic": lambda design: count_node_zones(design) > 1,
    "zone-aware-routing": has_heavy_cross_az_traffic,
}
"""The questions that are on the route only after another answer raises them, or leaves a choice."""

_SCREENS: Final = {question: screen for screen in ROUTE for question in screen.questions}
_POSITIONS: Final = {question: position for position, question in enumerate(_SCREENS)}


def is_on_route(decision: Decision, design: Design) -> bool:
    """Return whether the route asks ``decision``, provided that it is offered for the design."""
    return decision.id in _SCREENS and _FOLLOW_UPS.get(decision.id, always_applies)(design)


def is_follow_up(question: str) -> bool:
    """Return whether the route asks the question of this ID only after some other answer."""
    return question in _FOLLOW_UPS


def get_screen_title(question: str) -> str:
    """Return the title of the route's screen for a question ID, or an empty string."""
    return _SCREENS[question].title if question in _SCREENS else ""


def get_route_position(question: str) -> int:
    """Return a sort key for a question ID. The questions off the route come last."""
    return _POSITIONS.get(question, len(_POSITIONS))
