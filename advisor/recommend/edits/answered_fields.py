"""Decides which fields count as given after an answer, a fix or a saving."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions import Decision
from advisor.decisions.conditions import uses_kops
from advisor.decisions.needs.stated_pods import STATED_POD_FIELDS
from advisor.decisions.offers import (
    Provisioner,
    is_answer_usable,
    is_option_possible,
    sketch_switched_design,
)
from advisor.decisions.patches.autoscaler_switch import can_export_karpenter
from advisor.decisions.registry import find_node_group
from advisor.model import paths
from advisor.model.changes import Changes, apply_changes
from advisor.model.derived_fields import (
    COUNT_FIELDS,
    NODE_GROUPS,
    PLANNED_FIELDS,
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
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.model.sections.shapes import has_only_totals
from advisor.model.vocabulary import NODE_POOL_KINDS, EtcdTopology, NodeAutoscaler, Tool
from advisor.recommend.answers.applying import Answer, AnswerContext
from advisor.recommend.answers.estimates import list_estimates
from advisor.recommend.answers.given import AUTOSCALER, COMMITMENT, MANAGED, TOOL, Given, read_given
from advisor.recommend.answers.patches import apply_patch, build_patch
from advisor.recommend.answers.provisioners import CONTROL_PLANE_FIELDS, ETCD_TOPOLOGY, loses_answer
from advisor.recommend.derivation.nodes import NodeRequest, size_nodes
from advisor.recommend.derivation.starting_design import build_starting_design
from advisor.recommend.edits.fix_answers import is_count
from advisor.recommend.edits.set_aside import MOVING_QUESTIONS
from advisor.recommend.layouts import compute_spot_share


def record_answer_in_design(before: Design, after: Design, answer: Answer) -> Design:
    """Return ``after`` with the answer as given, and with what the answer changed as derived."""
    if not has_derived_architecture(before):
        defaults = [path for path in NEW_INGRESS_DEFAULTS if is_derived(before, path)]
        estimates = [path for path in list_estimates(before) if path != answer.decision.path]
        tool = [TOOL] if _is_tool_forced_by_etcd(before, after, answer) else []
        return record_estimates(after, [*estimates, *defaults, *tool])
    fields = _list_fields_with_answer(before, answer)
    if answer.decision.id not in MOVING_QUESTIONS:
        fields -= _list_overridden_fields(before, after, fields, answer)
    if _is_tool_forced_by_etcd(before, after, answer):
        return record_given_fields(after, fields)
    # A CNI that leaves EKS leads to kops, as a self-managed control plane does by itself.
    follows_cni = answer.decision.id == "cni" and before.control_plane.managed and uses_kops(after)
    if after.provisioner.tool != before.provisioner.tool and not follows_cni:
        fields.add(TOOL)  # the user was told of the switch, so it stays
    if after.control_plane.managed != before.control_plane.managed:
        fields.add(MANAGED)
    return record_given_fields(after, fields)


def _is_tool_forced_by_etcd(before: Design, after: Design, answer: Answer) -> bool:
    """Return whether ``after`` has its tool only because its etcd is external."""
    path = answer.decision.path
    if after.etcd.topology is not EtcdTopology.DEDICATED or path == TOOL:
        return False
    if after.provisioner.tool is before.provisioner.tool:
        return is_derived(before, TOOL)
    return path == ETCD_TOPOLOGY


def read_given_with_answer(
    before: Design, patched: Design, answer: Answer, run: AnswerContext, catalog: Catalog
) -> Given:
    """Return what to derive from: the answer, and the earlier ones that it does not exclude.

    Args:
        patched: ``before`` with the answer and its dependent changes.
    """
    path, fields = answer.decision.path, _list_fields_with_answer(before, answer)
    if answer.decision.id == "tool" and run.chooses_tool_last and not patched.control_plane.managed:
        fields.add(MANAGED)  # CloudFormation and Cluster API alone would mean EKS
    if answer.pool is None and _needs_conceded_control_plane(before, {path: answer.value}):
        fields.add(MANAGED)
    given = read_given(_narrow_derived_types(before, patched, fields, catalog), fields)
    if answer.decision.id not in MOVING_QUESTIONS:
        # A dependent change is no answer, so the earlier answers keep their values.
        earlier = {p: paths.get_plain(before, p) for p in fields if is_field(p) and p != path}
        if answer.decision.id == "tool":
            earlier.pop(MANAGED, None)
        given = given.add(earlier)
    return _remove_excluded_answers(given, before, path, catalog)


def read_given_with_changes(design: Design, changes: Changes) -> Given:
    """Return what to derive from, with ``changes`` as given. A derived count stays derived."""
    fields, edited = set(list_given_fields(design)), design
    values = {p: value for p, value in changes.items() if is_field(p) or p == SPOT_SHARE}
    if changes.keys() - {*values, COMMITMENT}:
        edited = apply_changes(design, changes)
        counts = {path for path in design.origin.derived if is_count(path)}
        fields |= list_given_fields(edited) - counts
    if COMMITMENT in changes:
        covered = [i for i, p in enumerate(design.nodes.pools) if not i or p.spot_percent < 100]
        purchases = {f"nodes.pools[{index}].purchase": changes[COMMITMENT] for index in covered}
        edited = apply_changes(edited, purchases)
    if _needs_conceded_control_plane(design, changes):
        fields.add(MANAGED)
    return read_given(edited, fields.union(values)).add(values)


def list_fields_of_question(design: Design, decision: Decision, pool: str | None) -> list[str]:
    """Return what to release, so that the answer to a question follows the others again."""
    if pool is None:
        return [decision.path]
    name, field = find_node_group(design, pool).name, decision.path.rpartition("[].")[2]
    if field in PLANNED_FIELDS:
        return [decision.path, format_group_path(name, field)]
    # The other fields share one entry, so releasing it would lose the labels and taints too.
    return [decision.path]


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


def record_new_needs(before: Design, after: Design) -> Design:
    """Record a new Region or workload as given, and what was adapted to it as derived."""
    if not has_derived_architecture(before) or after == before:
        return after
    changed = list_given_fields(after)
    needs = {path for path in changed if path.startswith(("workload.", "placement.region"))}
    return record_given_fields(after, list_given_fields(before) | needs)
