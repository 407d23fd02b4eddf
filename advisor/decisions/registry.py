"""The ordered list of decisions, with lookups by ID, field path and step."""

from __future__ import annotations

import re
from functools import cache
from typing import Final

from advisor.decisions.decision import Decision, Input, Option, Step, StepInfo, Value
from advisor.decisions.needs import declarations
from advisor.decisions.questions import (
    api_access,
    autoscaling,
    company,
    control_plane,
    etcd,
    identity_and_security,
    ingress,
    network,
    node_counts,
    node_identity,
    node_purchase,
    nodes,
    observability,
    operations,
    placement,
    platform,
    pod_network,
    protections,
    requirements,
    review,
    storage,
)
from advisor.decisions.text_answers import normalize_text_answer
from advisor.errors import NotFoundError
from advisor.model import paths
from advisor.model.base import Section
from advisor.model.design import Design
from advisor.model.queries.zone_goals import CAPACITY_FIELD, get_zone_loss_capacity
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, PoolKind

STEPS: Final[tuple[StepInfo, ...]] = (
    StepInfo(Step.WHAT_FOR, "Requirements", "Availability, budget and workload size."),
    StepInfo(Step.WHERE, "Region and AZs", "Location and multi-region strategy."),
    StepInfo(Step.CONTROL_PLANE, "Control plane", "Provisioning tool, version and API access."),
    StepInfo(Step.ETCD, "etcd", "Topology, storage and backups."),
    StepInfo(Step.NETWORK, "Network", "VPC, egress and pod networking."),
    StepInfo(Step.INGRESS, "Ingress", "Load balancers, HTTP routing and TLS."),
    StepInfo(Step.NODES, "Nodes", "Node groups and autoscaling."),
    StepInfo(Step.STORAGE, "Storage", "Persistent volumes for applications."),
    StepInfo(Step.IDENTITY_AND_SECURITY, "Security", "Identity, access control and hardening."),
    StepInfo(Step.OBSERVABILITY, "Observability", "Metrics, logs, alerts and traces."),
    StepInfo(Step.OPERATIONS, "Operations", "Upgrades, quotas and backups."),
    StepInfo(Step.PLATFORM, "Platform", "GitOps, service mesh and delivery."),
    StepInfo(Step.REVIEW, "Review", "Check your changes and describe the design."),
)

# The step for fields that have no question. The longest matching prefix wins.
_SECTIONS: Final = {
    "goals": Step.WHAT_FOR,
    "workload": Step.WHAT_FOR,
    "placement": Step.WHERE,
    "regions": Step.WHERE,
    "provisioner": Step.CONTROL_PLANE,
    "kubernetes": Step.CONTROL_PLANE,
    "control_plane": Step.CONTROL_PLANE,
    "etcd": Step.ETCD,
    "network": Step.NETWORK,
    "load_balancing": Step.INGRESS,
    "nodes": Step.NODES,
    "autoscaling": Step.NODES,
    "storage": Step.STORAGE,
    "account": Step.IDENTITY_AND_SECURITY,
    "identity": Step.IDENTITY_AND_SECURITY,
    "security": Step.IDENTITY_AND_SECURITY,
    "observability": Step.OBSERVABILITY,
    "addons": Step.OPERATIONS,
    "upgrades": Step.OPERATIONS,
    "quotas": Step.OPERATIONS,
    "mesh": Step.PLATFORM,
    "platform": Step.PLATFORM,
}

_LAUNCHED_KINDS: Final = (*NODE_POOL_KINDS, PoolKind.FARGATE)
_ELEMENT: Final = re.compile(r"\[[^\]]*\]")


@cache
def registry() -> tuple[Decision, ...]:
    """Return all decisions, in the order in which ``ask`` prompts for them."""
    return (
        *requirements.DECISIONS,
        *declarations.DECISIONS,
        *placement.DECISIONS,
        *control_plane.DECISIONS,
        *api_access.DECISIONS,
        *etcd.DECISIONS,
        *network.DECISIONS,
        *pod_network.DECISIONS,
        *ingress.DECISIONS,
        *protections.LOAD_BALANCER_DECISIONS,
        node_identity.NAME,
        *nodes.DECISIONS,
        *node_counts.DECISIONS,
        *node_purchase.DECISIONS,
        *node_identity.SCHEDULING,
        *autoscaling.DECISIONS,
        *storage.DECISIONS,
        *identity_and_security.DECISIONS,
        *company.DECISIONS,
        *observability.DECISIONS,
        protections.LOG_ENCRYPTION,
        *operations.DECISIONS,
        *platform.DECISIONS,
        *review.DECISIONS,
    )


@cache
def _index_decisions_by_path() -> dict[str, Decision]:
    return {decision.path: decision for decision in registry()}


@cache
def _index_decisions_by_id() -> dict[str, Decision]:
    return {decision.id: decision for decision in registry()}


def find_decision_by_path(path: str) -> Decision | None:
    """Return the decision for a field path such as ``nodes.pools[workers].min``, or None."""
    return _index_decisions_by_path().get(_strip_list_selectors(path))


def find_decision_by_id(decision_id: str) -> Decision | None:
    """Return the decision with this ID, or None."""
    return _index_decisions_by_id().get(decision_id)


def applies_to(decision: Decision, design: Design, pool: str | None = None) -> bool:
    """Return whether the question should be asked for this design.

    A per-node-group question is checked against ``pool``, or against any node group if ``pool`` is
    None. A question is skipped if its only possible answer is already set. Raises ``NotFoundError``
    for an unknown node group.
    """
    if not decision.applies(design) or _is_only_option_selected(decision, design):
        return False
    if not decision.pool:
        return True
    pools = design.nodes.pools if pool is None else (find_node_group(design, pool),)
    return any(decision.applies_to_pool(each) for each in pools)


def _is_only_option_selected(decision: Decision, design: Design) -> bool:
    """Return whether the only applicable option is already set. Always False for node groups."""
    if decision.pool or decision.input not in (Input.CHOICE, Input.SWITCH) or not decision.options:
        return False
    possible = [o for o in decision.options if not o.history and o.applies(design)]
    return len(possible) == 1 and are_values_equal(
        possible[0].value, paths.get(design, decision.path)
    )


def list_applicable_decisions(design: Design) -> tuple[Decision, ...]:
    """Return the decisions that apply to this design, in the order of ``registry``."""
    return tuple(decision for decision in registry() if applies_to(decision, design))


def find_node_group(design: Design, name: str) -> NodePool:
    """Return the node group with this name or index. Raises ``NotFoundError``."""
    pool = paths.get(design, f"nodes.pools[{name}]")
    assert isinstance(pool, NodePool)
    return pool


def build_answer_patch(
    decision: Decision, answer: Option | Value, design: Design, pool: str | None = None
) -> dict[str, Value]:
    """Build the patch that applies ``answer``, including the dependent fields it changes.

    ``answer`` is an option or a plain value. Dependent fields that already have the right value are
    omitted. Per-node-group questions raise ``NotFoundError`` if ``pool`` is missing or unknown.
    """
    value = answer.value if isinstance(answer, Option) else answer
    option = answer if isinstance(answer, Option) else _find_option_by_value(decision, value)
    if decision.input is Input.TEXT and isinstance(value, str):
        value = normalize_text_answer(decision.path, value)
    if decision.input is Input.MANY and isinstance(value, str):
        value = [value]  # one listed option
    asked_pool = _require_node_group(decision, design, pool)
    implied: dict[str, Value] = {}
    if decision.also is not None:
        implied |= decision.also(design, value, asked_pool)
    if option is not None:
        also = option.also(design) if callable(option.also) else option.also
        implied |= {_insert_node_group_name(path, pool): each for path, each in also.items()}
    own = _insert_node_group_name(decision.path, pool)
    patch = {own: _to_plain_value(value)}
    for path, each in implied.items():
        if path != own and _to_plain_value(paths.get(design, path)) != _to_plain_value(each):
            patch[path] = _to_plain_value(each)
    if design.goals.capacity_after_zone_loss is None and _changes_platform(patch, design):
        # The new platform may imply another level, which would pass for its saving or its cost.
        patch[CAPACITY_FIELD] = get_zone_loss_capacity(design).value
    return patch


def _changes_platform(patch: dict[str, Value], design: Design) -> bool:
    engine = design.autoscaling.engine
    return patch.get("autoscaling.engine", engine) != engine or any(
        _strip_list_selectors(path) == "nodes.pools[].kind"
        and (kind in _LAUNCHED_KINDS) != (paths.get(design, path) in _LAUNCHED_KINDS)
        for path, kind in patch.items()
    )


def find_step_for_path(path: str, *, in_wizard: bool = False) -> Step:
    """Return the step of a field's question, or else of its section.

    The wizard shows a few questions in another step than ``ask`` does.
    """
    prefix = _strip_list_selectors(path)
    while prefix:
        if decision := _index_decisions_by_path().get(prefix):
            return decision.wizard_step if in_wizard else decision.step
        if prefix in _SECTIONS:
            return _SECTIONS[prefix]
        prefix = prefix[:-2] if prefix.endswith("[]") else prefix.rpartition(".")[0]
    return Step.REVIEW


def _strip_list_selectors(path: str) -> str:
    """Replace list selectors with ``[]``, as in ``nodes.pools[].min``."""
    return _ELEMENT.sub("[]", path)


def _insert_node_group_name(path: str, pool: str | None) -> str:
    return path if pool is None else path.replace("nodes.pools[]", f"nodes.pools[{pool}]")


def _require_node_group(decision: Decision, design: Design, pool: str | None) -> NodePool | None:
    if not decision.pool:
        return None
    if pool is None:
        names = ", ".join(each.name for each in design.nodes.pools)
        raise NotFoundError(
            f"Cannot set {decision.path}: no node group was specified.",
            hint=f"Node groups in this design: {names}.",
        )
    return find_node_group(design, pool)


def _find_option_by_value(decision: Decision, value: Value) -> Option | None:
    return next((o for o in decision.options if are_values_equal(o.value, value)), None)


def are_values_equal(one: Value, other: Value) -> bool:
    """Compare two field values, treating ``True`` and ``1`` as different.

    One option of a question that takes several equals the list of only that option.
    """
    if isinstance(one, list) and isinstance(other, str):
        return one == [other]
    return bool(one == other) and isinstance(one, bool) == isinstance(other, bool)


def _to_plain_value(value: Value) -> Value:
    if isinstance(value, Section):
        return value.model_dump(mode="json")
    if isinstance(value, list | tuple):
        return [_to_plain_value(each) for each in value]
    if isinstance(value, str):
        return str(value)
    return value
