"""Keeps a design's record true after an answer, and derives what follows from the answer."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions.autoscaler_switch import can_export_karpenter
from advisor.decisions.offers import (
    Provisioner,
    is_answer_usable,
    is_option_possible,
    sketch_switched_design,
)
from advisor.decisions.registry import find_node_group
from advisor.decisions.stated_pods import STATED_POD_FIELDS
from advisor.model import paths
from advisor.model.changes import Changes, apply_changes
from advisor.model.derived_fields import (
    COUNT_FIELDS,
    NODE_GROUPS,
    SPOT_SHARE,
    format_group_path,
    has_derived_architecture,
    is_derived,
    is_field,
    list_given_fields,
    record_estimates,
    record_given_fields,
)
from advisor.model.design import Design
from advisor.model.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.model.node_platforms import uses_karpenter
from advisor.model.shapes import has_only_totals
from advisor.model.vocabulary import NODE_POOL_KINDS, NodeAutoscaler, Tool
from advisor.recommend.answers import Answer, AnswerContext
from advisor.recommend.context import DerivationContext
from advisor.recommend.derive import derive_design
from advisor.recommend.estimates import list_estimates
from advisor.recommend.given import AUTOSCALER, MANAGED, TOOL, Given, read_given
from advisor.recommend.layouts import compute_spot_share
from advisor.recommend.nodes import NodeRequest, size_nodes
from advisor.recommend.patches import apply_patch, build_patch
from advisor.recommend.provisioners import CONTROL_PLANE_FIELDS, loses_answer
from advisor.recommend.set_aside import MOVING_QUESTIONS
from advisor.recommend.starting_design import build_starting_design


def record_answer_in_design(before: Design, after: Design, answer: Answer) -> Design:
    """Return ``after`` with the answer as given, and with what the answer changed as derived."""
    if not has_derived_architecture(before):
        defaults = [path for path in NEW_INGRESS_DEFAULTS if is_derived(before, path)]
        estimates = [path for path in list_estimates(before) if path != answer.decision.path]
        return record_estimates(after, [*estimates, *defaults])
    fields = _list_fields_with_answer(before, answer)
    if answer.decision.id not in MOVING_QUESTIONS:
        fields -= _list_overridden_fields(before, after, fields, answer)
    if after.provisioner.tool != before.provisioner.tool:
        fields.add(TOOL)  # the user was told of the switch, so it stays
    if after.control_plane.managed != before.control_plane.managed:
        fields.add(MANAGED)
    return record_given_fields(after, fields)


def derive_after_answer(
    before: Design, patched: Design, answer: Answer, run: AnswerContext, context: DerivationContext
) -> Design:
    """Derive the design again, with the answer in place of any earlier one that it excludes.

    Args:
        patched: ``before`` with the answer and its dependent changes.
    """
    path, fields = answer.decision.path, _list_fields_with_answer(before, answer)
    if answer.decision.id == "tool" and run.chooses_tool_last and not patched.control_plane.managed:
        fields.add(MANAGED)  # CloudFormation and Cluster API alone would mean EKS
    if answer.pool is None and _needs_conceded_control_plane(before, {path: answer.value}):
        fields.add(MANAGED)
    given = read_given(_narrow_derived_types(before, patched, fields, context.catalog), fields)
    if answer.decision.id not in MOVING_QUESTIONS:
        # A dependent change is no answer, so the earlier answers keep their values.
        earlier = {p: paths.get_plain(before, p) for p in fields if is_field(p) and p != path}
        if answer.decision.id == "tool":
            earlier.pop(MANAGED, None)
        given = given.add(earlier)
    given = _remove_excluded_answers(given, before, path, context.catalog)
    return derive_design(given, context).design


def derive_after_changes(design: Design, changes: Changes, context: DerivationContext) -> Design:
    """Derive the design again with ``changes`` as given, as if each were an answer."""
    edited = apply_changes(design, changes)
    fields = set(list_given_fields(edited))
    if _needs_conceded_control_plane(design, changes):
        fields.add(MANAGED)
    return derive_design(read_given(edited, fields), context).design


def _needs_conceded_control_plane(design: Design, changes: Changes) -> bool:
    """If only the budget made the control plane self-managed, an answer about it must keep it."""
    if design.control_plane.managed or design.goals.monthly_budget_usd is None:
        return False
    if not list_given_fields(design).isdisjoint(CONTROL_PLANE_FIELDS):
        return False
    on_eks = sketch_switched_design(design, Provisioner(Tool.CLOUDFORMATION, managed=True))
    return loses_answer(changes, design, on_eks)


def replace_unusable_karpenter(before: Design, after: Design, catalog: Catalog) -> Design:
    """Switch to Cluster Autoscaler if an answer led to a tool that exports no NodePool."""
    if _lacks_node_pools(before) or not _lacks_node_pools(after):
        return after
    fields = list_given_fields(before)
    patch = build_patch(after, AUTOSCALER, NodeAutoscaler.CLUSTER_AUTOSCALER.value)
    switched = _narrow_derived_types(after, apply_patch(after, patch, keep=fields), fields, catalog)
    share = compute_spot_share(before, catalog)
    return size_nodes(switched, read_given(switched, fields), NodeRequest(share), catalog)


def _lacks_node_pools(design: Design) -> bool:
    return uses_karpenter(design) and not can_export_karpenter(design)


def _narrow_derived_types(
    before: Design, after: Design, given_fields: Collection[str], catalog: Catalog
) -> Design:
    """Leave one instance size to a former NodePool, as Cluster Autoscaler needs."""

    def get_size(name: str) -> object:
        kind = catalog.instance_type(name)
        return kind and (kind.vcpus, kind.memory_gib)

    node_pools = {pool.name for pool in before.nodes.pools if pool.kind in NODE_POOL_KINDS}
    changes = {}
    for index, pool in enumerate(after.nodes.pools):
        is_converted = pool.name in node_pools and pool.kind not in NODE_POOL_KINDS
        if is_converted and format_group_path(pool.name, "instance_types") not in given_fields:
            size = get_size(pool.instance_types[0])
            types = [name for name in pool.instance_types if get_size(name) == size]
            changes[f"nodes.pools[{index}].instance_types"] = types
    return paths.replace(after, changes) if changes else after


def _list_fields_with_answer(design: Design, answer: Answer) -> set[str]:
    fields, decision = set(list_given_fields(design)), answer.decision
    if answer.pool is None:
        if decision.id == "spot" and not answer.value:
            fields.discard(SPOT_SHARE)
        if decision.path in STATED_POD_FIELDS and has_only_totals(design.workload.shapes):
            fields.discard("workload.shapes")
        return fields | {decision.path} if is_field(decision.path) else fields
    name = find_node_group(design, answer.pool).name
    if decision.id == "pool-name":
        counts = (count for count in COUNT_FIELDS if format_group_path(name, count) in fields)
        return fields | {NODE_GROUPS, *(format_group_path(answer.value, c) for c in counts)}
    return fields | {format_group_path(name, decision.path.rpartition("[].")[2])}


def _list_overridden_fields(
    before: Design, after: Design, fields: Collection[str], answer: Answer
) -> set[str]:
    overridden = set()
    for path in filter(is_field, fields):
        if path != answer.decision.path and paths.get(before, path) != paths.get(after, path):
            overridden.add(path)
    if after.control_plane.managed:
        overridden.update(("control_plane.count", "etcd.members"))
    return overridden


def _remove_excluded_answers(given: Given, before: Design, path: str, catalog: Catalog) -> Given:
    """Remove the earlier answers that cannot hold beside the one for ``path``."""
    start = build_starting_design(given, catalog, first=path)
    excluded = set(start.excluded)
    for other, value in given.values.items():
        question = decisions.find_decision_by_path(other)
        if question is None or not is_answer_usable(question, value, before):
            continue
        is_reset = paths.get_plain(given.design, other) != value
        if is_reset and not is_answer_usable(question, value, start.design):
            excluded.add(other)
        if other not in CONTROL_PLANE_FIELDS and not is_option_possible(
            question, value, start.design
        ):
            excluded.add(other)
    excluded.discard(path)
    if not excluded:
        return given
    # What must stay with the node groups or a running cluster takes the value that the answer left.
    implied = read_given(given.design, given.fields - excluded).values
    remaining = given.remove(excluded)
    kept = {**{p: implied[p] for p in excluded if p in implied}, **remaining.values}
    return replace(remaining, values=kept)


def take_back_answer(design: Design, path: str) -> Design:
    """Return ``design`` with the value of ``path`` recorded as derived."""
    if not has_derived_architecture(design):
        return design
    return record_given_fields(design, list_given_fields(design) - {path})


def record_new_needs(before: Design, after: Design) -> Design:
    """Record a new Region or workload as given, and what was adapted to it as derived."""
    if not has_derived_architecture(before) or after == before:
        return after
    changed = list_given_fields(after)
    needs = {path for path in changed if path.startswith(("workload.", "placement.region"))}
    return record_given_fields(after, list_given_fields(before) | needs)
