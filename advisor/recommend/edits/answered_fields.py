"""Decides which fields count as given after an answer, a fix or a saving.

The ``record_`` functions write this into a design that was changed in place. The ``read_given_``
functions return it as the input of a new derivation.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions import Decision
from advisor.decisions.conditions import uses_kops
from advisor.decisions.decision import Value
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
from advisor.recommend.edits.set_aside import LOCATION_QUESTIONS
from advisor.recommend.layouts import compute_spot_share


def record_answer_in_design(before: Design, after: Design, answer: Answer) -> Design:
    """Return ``after`` with the answer marked as given, and its dependent changes as derived."""
    if not has_derived_architecture(before):
        return record_estimates(after, _list_fields_still_derived(before, after, answer))
    given_fields = _list_fields_with_answer(before, answer)
    if answer.decision.id not in LOCATION_QUESTIONS:
        given_fields -= _list_overridden_fields(before, after, given_fields, answer)
    if _is_tool_forced_by_etcd(before, after, answer):
        return record_given_fields(after, given_fields)
    # A CNI that EKS cannot run leads to kops. That is only a default, so the tool stays derived.
    is_kops_for_cni = (
        answer.decision.id == "cni" and before.control_plane.managed and uses_kops(after)
    )
    if after.provisioner.tool != before.provisioner.tool and not is_kops_for_cni:
        given_fields.add(TOOL)  # the user was told of the switch, so it stays
    if after.control_plane.managed != before.control_plane.managed:
        given_fields.add(MANAGED)
    return record_given_fields(after, given_fields)


def _list_fields_still_derived(before: Design, after: Design, answer: Answer) -> list[str]:
    """Return the few fields of a preset or an import that count as derived after an answer."""
    fields = [path for path in list_estimates(before) if path != answer.decision.path]
    fields += [path for path in NEW_INGRESS_DEFAULTS if is_derived(before, path)]
    if _is_tool_forced_by_etcd(before, after, answer):
        fields.append(TOOL)
    return fields


def _is_tool_forced_by_etcd(before: Design, after: Design, answer: Answer) -> bool:
    """Return whether ``after`` has its tool only because its etcd is external."""
    path = answer.decision.path
    if after.etcd.topology is not EtcdTopology.DEDICATED or path == TOOL:
        return False
    if after.provisioner.tool is before.provisioner.tool:
        return is_derived(before, TOOL)
    return path == ETCD_TOPOLOGY


def read_given_with_answer(
    before: Design, patched: Design, answer: Answer, answer_context: AnswerContext, catalog: Catalog
) -> Given:
    """Return the input of a derivation: the new answer, and the compatible earlier ones.

    Args:
        patched: ``before`` with the answer and its dependent changes.
    """
    path = answer.decision.path
    fields = _list_fields_with_answer(before, answer)
    if (
        answer.decision.id == "tool"
        and answer_context.chooses_tool_last
        and not patched.control_plane.managed
    ):
        fields.add(MANAGED)  # otherwise, CloudFormation or Cluster API would default to EKS
    if answer.pool is None and _needs_conceded_control_plane(before, {path: answer.value}):
        fields.add(MANAGED)
    given = read_given(_narrow_derived_types(before, patched, fields, catalog), fields)
    if answer.decision.id not in LOCATION_QUESTIONS:
        # Earlier answers win over dependent changes, so take their values from before the patch.
        earlier_answers = {
            field: paths.get_plain(before, field)
            for field in fields
            if is_field(field) and field != path
        }
        if answer.decision.id == "tool":
            earlier_answers.pop(MANAGED, None)
        given = given.add(earlier_answers)
    return _remove_excluded_answers(given, before, path, catalog)


def read_given_with_changes(design: Design, changes: Changes) -> Given:
    """Return the input of a derivation in which ``changes`` are given too.

    A node count that was derived stays derived, even if ``changes`` set it.
    """
    fields = set(list_given_fields(design))
    edited = design
    values = {
        path: value for path, value in changes.items() if is_field(path) or path == SPOT_SHARE
    }
    other_paths = changes.keys() - {*values, COMMITMENT}
    if other_paths:  # such as the settings of a node group, which are read from the design
        edited = apply_changes(design, changes)
        derived_counts = {path for path in design.origin.derived if is_count(path)}
        fields |= list_given_fields(edited) - derived_counts
    if COMMITMENT in changes:
        edited = apply_changes(edited, _build_commitment_changes(design, changes[COMMITMENT]))
    if _needs_conceded_control_plane(design, changes):
        fields.add(MANAGED)
    return read_given(edited, fields.union(values)).add(values)


def _build_commitment_changes(design: Design, purchase: Value) -> Changes:
    """Return the changes that set a purchase option on all groups with On-Demand nodes.

    The first group always gets it, because a derivation reads the option from there.
    """
    return {
        f"nodes.pools[{index}].purchase": purchase
        for index, pool in enumerate(design.nodes.pools)
        if index == 0 or pool.spot_percent < 100
    }


def _get_group_field(decision: Decision) -> str:
    """Return the field that a node group question sets, such as "min" for "nodes.pools[].min"."""
    return decision.path.rpartition("[].")[2]


def list_fields_of_question(design: Design, decision: Decision, pool: str | None) -> list[str]:
    """Return the fields to release so that the answer to a question is derived again."""
    if pool is None:
        return [decision.path]
    name = find_node_group(design, pool).name
    field = _get_group_field(decision)
    if field in PLANNED_FIELDS:
        return [decision.path, format_group_path(name, field)]
    # A group's other settings are given or derived together, so releasing one would lose them all.
    return [decision.path]


def _needs_conceded_control_plane(design: Design, changes: Changes) -> bool:
    """Return whether ``changes`` need a control plane that is self-managed only for a budget.

    It must then become given, because a larger budget would bring back EKS and lose the changes.
    """
    if design.control_plane.managed or design.goals.monthly_budget_usd is None:
        return False
    if not list_given_fields(design).isdisjoint(CONTROL_PLANE_FIELDS):
        return False
    on_eks = sketch_switched_design(design, Provisioner(Tool.CLOUDFORMATION, managed=True))
    return loses_answer(changes, design, on_eks)


def replace_unusable_karpenter(before: Design, after: Design, catalog: Catalog) -> Design:
    """Switch to Cluster Autoscaler if an answer led to a tool that exports no NodePool."""
    if _has_unusable_karpenter(before) or not _has_unusable_karpenter(after):
        return after
    fields = list_given_fields(before)
    patch = build_patch(after, AUTOSCALER, NodeAutoscaler.CLUSTER_AUTOSCALER.value)
    patched = apply_patch(after, patch, keep=fields)
    switched = _narrow_derived_types(after, patched, fields, catalog)
    spot_share = compute_spot_share(before, catalog)
    return size_nodes(switched, read_given(switched, fields), NodeRequest(spot_share), catalog)


def _has_unusable_karpenter(design: Design) -> bool:
    """Return whether the design uses Karpenter with a tool that cannot export NodePools."""
    return uses_karpenter(design) and not can_export_karpenter(design)


def _narrow_derived_types(
    before: Design, after: Design, given_fields: Collection[str], catalog: Catalog
) -> Design:
    """Limit each NodePool that became a node group to instance types of one size.

    Cluster Autoscaler needs equal nodes in a group. Given instance types stay as they are.
    """

    def get_size(name: str) -> object:
        instance = catalog.instance_type(name)
        return instance and (instance.vcpus, instance.memory_gib)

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
    """Return the given fields, with the answered one and without those that it supersedes."""
    fields = set(list_given_fields(design))
    decision = answer.decision
    if answer.pool is None:
        if decision.id == "spot" and not answer.value:
            fields.discard(SPOT_SHARE)
        if decision.path in STATED_POD_FIELDS and has_only_totals(design.workload.shapes):
            fields.discard("workload.shapes")
        return fields | {decision.path} if is_field(decision.path) else fields
    name = find_node_group(design, answer.pool).name
    if decision.id == "pool-name":
        # The given counts of a renamed group stay given under its new name.
        given_counts = [count for count in COUNT_FIELDS if format_group_path(name, count) in fields]
        fields.update(format_group_path(answer.value, count) for count in given_counts)
        return fields | {NODE_GROUPS}
    return fields | {format_group_path(name, _get_group_field(decision))}


def _list_overridden_fields(
    before: Design, after: Design, fields: Collection[str], answer: Answer
) -> set[str]:
    """Return the fields that the answer changed as a side effect, or that EKS now decides."""
    overridden = set()
    for path in filter(is_field, fields):
        if path != answer.decision.path and paths.get(before, path) != paths.get(after, path):
            overridden.add(path)
    if after.control_plane.managed:
        overridden.update(("control_plane.count", "etcd.members"))
    return overridden


def _remove_excluded_answers(
    given: Given, before: Design, answered_path: str, catalog: Catalog
) -> Given:
    """Return ``given`` without the earlier answers that conflict with the new one."""
    start = build_starting_design(given, catalog, winning_field=answered_path)
    excluded = set(start.excluded)
    for earlier_path, value in given.values.items():
        question = decisions.find_decision_by_path(earlier_path)
        if question is None or not is_answer_usable(question, value, before):
            continue
        is_reset = paths.get_plain(given.design, earlier_path) != value
        if is_reset and not is_answer_usable(question, value, start.design):
            excluded.add(earlier_path)
        if earlier_path in CONTROL_PLANE_FIELDS:
            continue  # build_starting_design has checked these
        if not is_option_possible(question, value, start.design):
            excluded.add(earlier_path)
    excluded.discard(answered_path)
    if not excluded:
        return given
    # A running cluster or given node groups can still hold a field that is no longer given.
    # Such a field takes the value that it has after the new answer.
    held_values = read_given(given.design, given.fields - excluded).values
    still_held = {field: held_values[field] for field in excluded if field in held_values}
    remaining = given.remove(excluded)
    return replace(remaining, values={**still_held, **remaining.values})


def record_new_needs(before: Design, after: Design) -> Design:
    """Record a new Region or workload as given, and what was adapted to it as derived."""
    if not has_derived_architecture(before) or after == before:
        return after
    changed = list_given_fields(after)
    needs = {path for path in changed if path.startswith(("workload.", "placement.region"))}
    return record_given_fields(after, list_given_fields(before) | needs)
