"""Gives a design the add-ons that a new one starts with, so that no add-on decides a node type."""

from __future__ import annotations

from functools import cache
from typing import Any, Final

from advisor import presets
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.queries.team_addons import TEAM, TEAM_ADDON_PURPOSES

_SECTIONS: Final = (
    "regions", "storage", "identity", "security", "observability", "addons", "upgrades", "mesh",
    "platform", "load_balancing",
)  # fmt: skip
"""These matter to the nodes only through the pods of their add-ons."""
_FIELDS: Final = {
    "network": ("dns", "hubble", "network_policy_agent", "kube_proxy"),
    "autoscaling": ("hpa", "vpa", "keda", "interruption"),
    "workload": (
        "clients",
        "protocols",
        "ingress_classes",
        "exposed_namespaces",
        "load_balancer_services",
        "needs_client_ip",
    ),
}


def apply_standard_addons(design: Design) -> Design:
    """Return ``design`` with the standard add-ons of its platform. It is only for counting."""
    is_auto_mode = uses_auto_mode(design)
    standard = _load_standard(managed=design.control_plane.managed, is_auto_mode=is_auto_mode)
    sections = {name: getattr(standard, name) for name in _SECTIONS}
    for name, fields in _FIELDS.items():
        values = {field: getattr(getattr(standard, name), field) for field in fields}
        sections[name] = getattr(design, name).model_copy(update=values)
    return design.model_copy(update=sections)


@cache
def _load_standard(*, managed: bool, is_auto_mode: bool) -> Design:
    changes: dict[str, Any] = dict.fromkeys(TEAM_ADDON_PURPOSES, TEAM)
    changes |= {"load_balancing.kind": "alb", "load_balancing.ingress": "gateway-api-alb"}
    if managed:
        changes["addons.cert_manager"] = False
    if is_auto_mode:
        changes |= {"load_balancing.controller": "auto-mode", "load_balancing.ingress": "alb"}
    return paths.replace(presets.load("eks-standard" if managed else "ha-kops"), changes)
