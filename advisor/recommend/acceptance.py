"""Accepts every recommendation for a design, and lists the net changes."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from decimal import Decimal
from typing import Final

from advisor import decisions
from advisor.decisions import Decision, Input, Step
from advisor.decisions.wording.eviction_wording import describe_spot_interruption
from advisor.decisions.wording.field_titles import name_field
from advisor.decisions.wording.labels import label
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.derived_fields import (
    NODE_GROUPS,
    PLANNED_FIELDS,
    SPOT_SHARE,
    has_derived_architecture,
    list_given_fields,
)
from advisor.model.design import Design
from advisor.model.queries.existing_egress import list_fixed_subnets
from advisor.model.vocabulary import Tool
from advisor.plan.capacity.required_sizes import must_keep_spare_nodes
from advisor.plan.etcd_size import get_etcd_instance_type
from advisor.plan.needs import list_needs
from advisor.recommend.answers.applying import (
    Answer,
    AnswerApplier,
    AnswerContext,
    get_question,
    label_answer,
)
from advisor.recommend.answers.given import (
    AUTOSCALER,
    MANAGED,
    TOOL,
    Given,
    Holder,
    follows_from_answers,
    read_given,
)
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.budget import fit_budget
from advisor.recommend.derivation.etcd_size import (
    DATABASE_SIZE,
    QUOTA,
    list_etcd_differences,
    size_etcd,
)
from advisor.recommend.derivation.stored_nodes import hold_stored_nodes
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits.edit import edit
from advisor.recommend.layouts import describe_nodes, has_plain_node_groups, uses_spot
from advisor.recommend.options.advice import Departure, Recommendation
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.cost_change import compute_cost_change, compute_node_cost_change
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.ranking.requirements import REGULATED, Requirement, list_requirements
from advisor.recommend.stages import STAGED_QUESTIONS
from advisor.recommend.stages.cidrs import CIDR_FIELDS, VPC_CIDR
from advisor.recommend.stages.network import DECIDED_BY_SUBNETS
from advisor.recommend.stages.subnets import LAYOUT

NODE_GROUPS_QUESTION: Final = Decision(
    id="node-groups",
    path=NODE_GROUPS,
    step=Step.NODES,
    title="Node groups",
    why="The node groups, instance types and counts that run the workload.",
    input=Input.CHOICE,
    source="k8s-advisor recommendation",
)
"""Stands for planning all node groups again, which no single question does."""
_ETCD_SIZE_QUESTION: Final = Decision(
    id="etcd-size",
    path=QUOTA,
    step=Step.ETCD,
    title="etcd quota and instance type",
    why="The storage quota and the memory that the expected database needs.",
    input=Input.CHOICE,
    source="k8s-advisor recommendation",
)

MISSED: Final = "missed"
"""Stands for the earlier answer where a need was not met."""

Preview = Callable[[Design, Decision, object], OptionRow]

_QUESTIONS_OF_NEEDS: Final = {"largest-pod": "largest-pod-memory"}
_NEVER_REPLACED: Final = (
    "control-plane",
    "tool",
    "region-mode",
    "api-scheme",
    "ip-family",
    "load-balancer-scheme",
    "target-type",
    "metrics",
    "logging",
)


def derive_recommended(
    design: Design, run: AnswerContext, context: DerivationContext, *, keep_answers: bool
) -> Derivation:
    """Return the design with every recommendation that the answers of this run leave open.

    Args:
        keep_answers: Whether the architecture answers of earlier runs stay too.
    """
    if not has_derived_architecture(design):
        design = _size_etcd_for_answer(_meet_needs(design, run, context), run, context)
        given = _read_given_of_stored(design, run, keep_answers=keep_answers)
        return fit_budget(given, context, from_scratch=False)
    release: list[str | Holder] = []
    if not keep_answers:
        design = hold_stored_nodes(design, context)
        replaced = _list_replaceable_fields(design, set(list_given_fields(design)), run)
        release = [Holder.RULES, *replaced]
        if follows_from_answers(design):
            release.append(Holder.BUDGET)
    run = replace(run, keeps_answers=True)
    return edit(design, (), context, release=release, answer_context=run).require_derivation()


def _size_etcd_for_answer(design: Design, run: AnswerContext, context: DerivationContext) -> Design:
    """A preset or a stored design keeps its control plane, unless this run set the size."""
    answered = _list_held_fields(run) | {answer.decision.path for answer in run.answers.values()}
    return size_etcd(design, answered, context.catalog) if DATABASE_SIZE in answered else design


def _list_replaceable_fields(design: Design, fields: set[str], run: AnswerContext) -> set[str]:
    questions = STAGED_QUESTIONS.difference(_NEVER_REPLACED)
    replaceable = {get_question(question).path for question in questions}
    if list_fixed_subnets(design):
        replaceable -= {get_question(question).path for question in DECIDED_BY_SUBNETS}
    if design.network.nat.mode == "external":  # it describes the user's network
        replaceable.discard("network.nat.mode")
    if design.autoscaling.engine == "auto-mode":  # it says that AWS should operate the nodes
        replaceable.discard(AUTOSCALER)
    if design.etcd.topology != "managed" and fields.isdisjoint((TOOL, MANAGED)):
        replaceable -= {"etcd.topology", "control_plane.count", "etcd.members"}  # they rule out EKS
    if not run.has_own_nodes and has_plain_node_groups(design):
        planned = tuple(f"].{field}" for field in PLANNED_FIELDS)
        replaceable.update(path for path in fields if path.endswith(planned) or path == SPOT_SHARE)
    return replaceable - _list_held_fields(run)


def _list_held_fields(run: AnswerContext) -> set[str]:
    return {get_question(question).path for question, pool in run.fixed if pool is None}


def _read_given_of_stored(design: Design, run: AnswerContext, *, keep_answers: bool) -> Given:
    fields = _list_held_fields(run) | {MANAGED} | _list_own_addresses(design, run)
    if design.provisioner.tool is not Tool.KUBE_AWS:
        fields.add(TOOL)
    if keep_answers:
        fields.update(get_question(question).path for question in STAGED_QUESTIONS)
    given = read_given(design, fields)
    holds_groups = keep_answers or run.has_own_nodes or not has_plain_node_groups(design)
    return replace(
        given, holds_groups=given.holds_groups or holds_groups, sized_groups=run.kept_groups
    )


def _list_own_addresses(design: Design, run: AnswerContext) -> set[str]:
    """Return the address fields that are the user's. Those of a preset are not, until answered."""
    fields = {"network.subnets"} if design.network.subnets else set()
    answered = {answer.decision.path for answer in run.answers.values()}
    for path in CIDR_FIELDS:
        if paths.get(design, path) and (path in answered or not run.is_preset):
            fields.add(path)
    if not run.is_preset and ("vpc-range", None) not in run.fixed and VPC_CIDR not in answered:
        fields.add(LAYOUT)
    return fields


def _list_tested_needs(design: Design, context: DerivationContext) -> list[Requirement]:
    needs = [Requirement(*need) for need in list_needs(design, context.catalog)]
    if design.goals.compliance:
        needs += (r for r in list_requirements(context.evaluate(design)) if r.id == REGULATED)
    return needs


def _meet_needs(design: Design, run: AnswerContext, context: DerivationContext) -> Design:
    """Give each missed need's answer again, since an answer sets up what it asks for."""
    applier = AnswerApplier(context.evaluate, context.catalog, replace(run, answers={}))
    for need in _list_tested_needs(design, context):
        if need.met is not False:
            continue
        question = get_question(_QUESTIONS_OF_NEEDS.get(need.id, need.id))
        try:
            design = applier.repeat(
                design, Answer(question, decisions.get_answer(question, design))
            )
        except AdvisorError:  # a fixed answer misses the goal
            continue
    return design


def list_net_changes(
    before: Design,
    derivation: Derivation,
    run: AnswerContext,
    preview: Preview,
    context: DerivationContext,
) -> tuple[Departure, ...]:
    """Return each need, answer, set of nodes and automatic fix that differs from ``before``."""
    changes = (
        *_iter_met_needs(before, derivation.design, context),
        *_iter_changed_answers(before, derivation, run, preview),
        *_iter_changed_etcd_size(before, derivation, run, context),
        *_iter_changed_nodes(before, derivation, context),
    )
    listed_fields = {change.decision.path for change in changes}
    return (*changes, *_iter_automatic_fixes(before, derivation, listed_fields))


def _iter_automatic_fixes(
    before: Design, derivation: Derivation, listed_fields: Collection[str]
) -> Iterator[Departure]:
    """Yield each other field that an automatic fix changed. A fix's first field has its cost."""
    seen_fields = set(listed_fields)
    for fix in derivation.fixes:
        change_usd = compute_cost_change(fix.before, fix.after).shown_usd
        reason = f"This avoids {fix.finding.rule}: {fix.finding.title}."
        for path in fix.fields:
            old, new = (paths.find_plain(each, path) for each in (before, derivation.design))
            if old == new or path in seen_fields:
                continue
            seen_fields.add(path)
            advice = Recommendation(new, label(path, new), reason, "", Criterion.REQUIREMENTS)
            yield Departure(_build_field_question(path), None, label(path, old), advice, change_usd)
            change_usd = Decimal(0)


def _build_field_question(path: str) -> Decision:
    """Return the question that sets a field, or a stand-in if the wizard does not ask for it."""
    return decisions.find_decision_by_path(path) or Decision(
        id=path,
        path=path,
        step=Step.OPERATIONS,
        title=name_field(path),
        why="A rule's automatic fix sets this field.",
        input=Input.CHOICE,
        source="k8s-advisor recommendation",
    )


def _iter_met_needs(
    before: Design, after: Design, context: DerivationContext
) -> Iterator[Departure]:
    met = {need.id for need in _list_tested_needs(after, context) if need.met}
    for need in _list_tested_needs(before, context):
        if need.met is False and need.id in met:
            question = get_question(_QUESTIONS_OF_NEEDS.get(need.id, need.id))
            value, reason = (
                decisions.get_answer(question, after),
                f"You require it, and {need.detail}.",
            )
            advice = Recommendation(value, need.title, reason, "", Criterion.REQUIREMENTS)
            yield Departure(question, None, MISSED, advice, None)


def _iter_changed_answers(
    before: Design, derivation: Derivation, run: AnswerContext, preview: Preview
) -> Iterator[Departure]:
    for question_id, choice in derivation.choices.items():
        question = get_question(question_id)
        old, new = (decisions.get_answer(question, d) for d in (before, derivation.design))
        if old == new or new != choice.value or (question_id, None) in run.fixed:
            continue
        row = preview(before, question, new)
        advice = Recommendation(
            new,
            label_answer(question, new),
            choice.full_reason,
            "",
            choice.criterion,
            choice.source,
        )
        yield Departure(
            question, None, label_answer(question, old), advice, row.cost_change.shown_usd
        )


def _iter_changed_etcd_size(
    before: Design, derivation: Derivation, run: AnswerContext, context: DerivationContext
) -> Iterator[Departure]:
    after = derivation.design
    changed = set(list_etcd_differences(before, after)) - _list_held_fields(run)
    if not changed:
        return
    old, new = (_describe_etcd_size(each) for each in (before, after))
    reason = f"They follow the expected database size of {after.etcd.expected_db_gib:g} GiB."
    resized = paths.replace(before, {path: paths.get(after, path) for path in changed})
    change = compute_cost_change(context.evaluate(before), context.evaluate(resized))
    advice = Recommendation(after.etcd.quota_gib, new, reason, "", Criterion.REQUIREMENTS)
    yield Departure(_ETCD_SIZE_QUESTION, None, old, advice, change.shown_usd)


def _describe_etcd_size(design: Design) -> str:
    return f"{design.etcd.quota_gib:g} GiB on {get_etcd_instance_type(design)}"


def _iter_changed_nodes(
    before: Design, derivation: Derivation, context: DerivationContext
) -> Iterator[Departure]:
    old, new, catalog = context.evaluate(before), derivation.evaluation, context.catalog
    if old.design.nodes == new.design.nodes:
        return
    old_label, new_label = (describe_nodes(each.design, catalog) for each in (old, new))
    reason = "They run the workload and meet your goals."
    if old_label == new_label and before.autoscaling.engine is not new.design.autoscaling.engine:
        new_label, reason = f"{new_label}, planned again", "They move to the new node platform."
    elif old_label == new_label:
        limits = (f"{pool.name} {pool.min:,} to {pool.max:,}" for pool in new.design.nodes.pools)
        new_label = f"{new_label}, planned again"
        reason = f"Their size limits follow the workload: {', '.join(limits)}."
    if must_keep_spare_nodes(before) and not must_keep_spare_nodes(new.design):
        new_label += ", without spare nodes for an AZ outage"
    pools = [pool.model_dump(mode="json") for pool in derivation.design.nodes.pools]
    caution = _describe_address_changes(before, derivation.design)
    if uses_spot(derivation.design):
        caution = f"{caution} {describe_spot_interruption(derivation.design)}".strip()
    advice = Recommendation(pools, new_label, reason, "", Criterion.COST, caution=caution)
    is_known = compute_cost_change(old, new).usd is not None
    change = compute_node_cost_change(old, new) if is_known else None
    yield Departure(NODE_GROUPS_QUESTION, None, old_label, advice, change)


def _describe_address_changes(before: Design, after: Design) -> str:
    is_added = after.network.prefix_delegation and not before.network.prefix_delegation
    return "For the pod addresses, this also enables prefix delegation." if is_added else ""
