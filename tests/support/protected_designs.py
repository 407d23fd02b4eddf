"""Designs with a key for logs and protected load balancers, and their later exports."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from advisor.catalog import bundled
from advisor.formats.exporting.change_steps import add_retirement, add_steps, get_own_files
from advisor.formats.exporting.history import History
from advisor.formats.writing import Export, export
from advisor.model.design import Design

KEY = {"observability.log_encryption": True}
ACCESS_LOGS = {"load_balancing.access_logs": True}
DELETION_PROTECTION = {"load_balancing.deletion_protection": True}
WAF = {"load_balancing.waf": "count"}
PROTECTIONS: Mapping[str, Any] = KEY | ACCESS_LOGS | DELETION_PROTECTION | WAF
PRIVATE_API = {"control_plane.endpoint.public": False, "control_plane.endpoint.private": True}


def choose_ingress(name: str, controller: str = "aws-lbc") -> dict[str, Any]:
    """Return the changes for an ingress option with its type of load balancer."""
    return {
        "load_balancing.ingress": name,
        "load_balancing.controller": controller,
        "load_balancing.kind": "alb" if name.endswith("alb") else "nlb",
        "load_balancing.tls": "acm",
    }


def export_in_turn(target: str, *designs: Design) -> Export:
    """Return the last of several exports to one folder, with its change steps and scripts."""
    history = History()
    for design in designs:
        exported = export(target, design, bundled())
        assert exported.plan_change is not None
        plan = exported.plan_change(get_own_files(exported), history)
        exported = add_steps(exported, plan, history)
        history = History(history.entries, design)
    return add_retirement(exported, plan.retirement)
