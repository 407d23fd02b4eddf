"""Finds the question that decides what a picture depicts."""

from __future__ import annotations

from typing import Final

from advisor import decisions
from advisor.decisions import Decision, Step
from advisor.decisions.route import POOLS
from advisor.model.design import Design
from advisor.report.architecture import model
from advisor.report.architecture.grouping import (
    CLUSTER_PREFIX,
    NODE_GROUP_PREFIX,
    OTHER_NODE_GROUPS,
)
from advisor.tui.picture.targets import SOFTWARE_PREFIX, ZONES
from advisor.tui.questions.field_lookup import QuestionLocation

_QUESTIONS: Final = {
    ZONES: ("zone-count",),
    CLUSTER_PREFIX: ("region-mode",),
    model.INGRESS_BALANCER: ("load-balancer",),
    model.INTERNAL_BALANCER: ("clients",),
    model.API_BALANCER: ("api-scheme", "api-load-balancer"),
    model.NAT: ("nat", "node-subnets"),
    model.BASTION: ("bastion",),
    model.EKS: ("control-plane",),
    model.CONTROL_PLANE: ("control-plane-count", "control-plane"),
    model.API_SERVERS: ("control-plane-count",),
    model.ETCD: ("etcd-topology",),
    model.VOLUMES: ("stateful-gib",),
    model.INTERFACE_ENDPOINTS: ("endpoints",),
    model.GATEWAY_ENDPOINTS: ("endpoints",),
}
"""The IDs of the questions by a part's key or its prefix. The first that is offered counts."""
_SOFTWARE_QUESTIONS: Final = ("cni", "ingress", "autoscaler")


def locate_part_question(key: str, design: Design) -> tuple[QuestionLocation, str] | None:
    """Return the place and the title of the question for ``key``, or None if it has none."""
    if key == OTHER_NODE_GROUPS or key.startswith(NODE_GROUP_PREFIX):
        name = key.removeprefix(NODE_GROUP_PREFIX)
        group = next((pool.name for pool in design.nodes.pools if pool.name == name), None)
        return QuestionLocation(Step.NODES, POOLS, group), "Node groups"
    decision = _find_decision(key, design)
    if decision is None:
        return None
    return QuestionLocation(decision.wizard_step, decision.id), decision.title


def _find_decision(key: str, design: Design) -> Decision | None:
    offered = {each.id: each for each in decisions.list_wizard_decisions(design)}
    if key.startswith(SOFTWARE_PREFIX):
        for decision in (offered[name] for name in _SOFTWARE_QUESTIONS if name in offered):
            label = decisions.label(decision.path, decisions.get_answer(decision, design))
            if key == f"{SOFTWARE_PREFIX}{label}":
                return decision
    prefix, colon, _ = key.partition(":")
    names = _QUESTIONS.get(key) or _QUESTIONS.get(prefix + colon, ())
    return next((offered[name] for name in names if name in offered), None)
