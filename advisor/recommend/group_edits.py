"""Adds, changes and removes a node group, and lets the rest of the design follow."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Final

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions.decision import Value
from advisor.decisions.registry import find_node_group
from advisor.errors import DesignError
from advisor.model.changes import apply_changes
from advisor.model.derived_fields import (
    COUNT_FIELDS,
    HELD_TYPES,
    format_group_path,
    has_derived_architecture,
    list_given_fields,
    record_given_fields,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Architecture, KarpenterHost, PoolKind
from advisor.recommend.answers.given import follows_from_answers
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.stored_nodes import release_for_answer
from advisor.recommend.edits.edit import edit
from advisor.recommend.recommender import Recommender
from advisor.recommend.type_comparison import TypeOption
from advisor.sizing.added_groups import find_unused_group_name
from advisor.sizing.group_roles import list_workers_first, rank_group_role
from advisor.sizing.nearest_types import has_planned_pod_limit, replace_instance_type

_MAX_NAME: Final = 63
_LAST_ANSWERS: Final = ("pool-min", "pool-max", "pool-on-demand-base", "pool-name")
"""Other answers can resize the group, the base must fit the maximum, and all need the old name."""


def get_group_question(question_id: str) -> decisions.Decision:
    """Return a question about a node group."""
    decision = decisions.find_decision_by_id(question_id)
    assert decision is not None, question_id
    return decision


def copy_node_group(group: NodePool, design: Design) -> NodePool:
    """Return ``group`` under an unused name."""
    stem = re.sub(r"-\d+$", "", group.name)[: _MAX_NAME - 4]
    return group.model_copy(update={"name": find_unused_group_name(stem, design)})


def replace_node_groups(design: Design, groups: Iterable[NodePool]) -> Design:
    """Return ``design`` with these node groups. Raises ``DesignError``."""
    return apply_changes(design, {"nodes.pools": [g.model_dump(mode="json") for g in groups]})


def can_remove_node_group(design: Design, group: NodePool, catalog: Catalog) -> bool:
    """Return False for the last workers, and for the last nodes that Karpenter can run on."""
    others = [each for each in list_workers_first(design, catalog) if each.name != group.name]
    if not others:
        return False
    needs_host = design.autoscaling.karpenter.runs_on == KarpenterHost.NODE_GROUP
    if (
        design.control_plane.managed
        and needs_host
        and group.kind != PoolKind.KARPENTER
        and all(each.kind == PoolKind.KARPENTER for each in others)
    ):
        return False
    return rank_group_role(others[0], design, catalog) <= rank_group_role(group, design, catalog)


def derive_around_groups(design: Design, context: DerivationContext) -> Design:
    """Derive again what the user has not set."""
    return edit(design, (), context).design if follows_from_answers(design) else design


def choose_type_option(
    design: Design, option: TypeOption, recommender: Recommender, context: DerivationContext
) -> Design:
    """Give a group one of the compared types. The recommended one follows later answers again."""
    group, before = option.group, design
    if not option.is_current:
        design = _set_instance_types(design, group, recommender, context.catalog)
    if not has_derived_architecture(before):
        return design
    types = format_group_path(group.name, "instance_types")
    given = list_given_fields(before)  # the pod limit and the counts only followed
    if option.is_recommended and (types in given or not option.is_current):
        design = release_for_answer(design, HELD_TYPES)
        return derive_around_groups(record_given_fields(design, given - {types}), context)
    return design if option.is_current else record_given_fields(design, given | {types})


def _set_instance_types(
    design: Design, group: NodePool, recommender: Recommender, catalog: Catalog
) -> Design:
    answers, path = {"pool-types": list(group.instance_types)}, f"nodes.pools[{group.name}]"
    base = min(group.on_demand_base, find_node_group(design, group.name).on_demand_base)
    design = apply_changes(design, {f"{path}.on_demand_base": base})
    design = answer_group_questions(design, group.name, answers, recommender, catalog)
    base = min(group.on_demand_base, find_node_group(design, group.name).max)
    # Choosing a size does not restrict a NodePool to the listed types.
    categories = list(group.instance_categories)
    return apply_changes(
        design, {f"{path}.on_demand_base": base, f"{path}.instance_categories": categories}
    )


def release_node_counts(design: Design, name: str, context: DerivationContext) -> Design:
    """Let the counts of a node group follow the workload again."""
    given, counts = list_given_fields(design), {format_group_path(name, f) for f in COUNT_FIELDS}
    if not follows_from_answers(design) or given.isdisjoint(counts):
        return design
    return edit(design, (), context, release=counts).design


def answer_group_questions(
    design: Design,
    name: str,
    answers: Mapping[str, Value],
    recommender: Recommender,
    catalog: Catalog,
) -> Design:
    """Give several answers, by question ID, for one node group. Raises ``DesignError``."""
    if types := answers.get("pool-types"):
        design = _adapt_group_to_types(design, find_node_group(design, name), types, catalog)
    for question in (*(q for q in answers if q not in _LAST_ANSWERS), *_LAST_ANSWERS):
        if question in answers:
            decision = get_group_question(question)
            design = recommender.apply(design, decision, answers[question], name)
    return design


def _adapt_group_to_types(
    design: Design, group: NodePool, types: list[str], catalog: Catalog
) -> Design:
    """Set the CPU architecture and the pod limit that belong to the new instance types."""
    kinds = [kind for name in types if (kind := catalog.instance_type(name))]
    if len({kind.arch for kind in kinds}) > 1:
        raise DesignError("A node group cannot mix x86 and Graviton types. Add a second group.")
    if not kinds:
        return design
    architecture = Architecture.ARM64 if kinds[0].arch == "arm64" else Architecture.AMD64
    fields: dict[str, Value] = {"architecture": architecture.value}
    if has_planned_pod_limit(design, group, catalog):
        smallest = min(kinds, key=lambda kind: kind.vcpus)
        typed = replace_instance_type(design, group, smallest.name, catalog)
        fields["max_pods"] = typed.max_pods if typed else None
    return apply_changes(design, {f"nodes.pools[{group.name}].{f}": v for f, v in fields.items()})
