"""Derives the other designs that ``explore`` shows for a cluster that does not exist yet."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress

from advisor.decisions import find_decision_by_path
from advisor.decisions.wording.field_titles import generalize_path
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.explore.by_platform import PlatformFront, SearchContext, list_new_problem_rules
from advisor.explore.platforms import convert_within_goals, derive_with_answer
from advisor.explore.search import SearchResult
from advisor.model import paths
from advisor.model.derived_fields import list_given_fields, remove_record
from advisor.model.design import Design
from advisor.model.vocabulary import NodeAutoscaler
from advisor.recommend.answers.applying import get_question, label_answer
from advisor.recommend.answers.given import Holder, read_given
from advisor.recommend.context import DerivationContext
from advisor.recommend.edits.edit import edit
from advisor.recommend.layouts import describe_nodes, uses_spot
from advisor.recommend.proposals.alternatives import Alternatives
from advisor.recommend.ranking.ordering import Candidate
from advisor.recommend.ranking.platform_names import EKS, get_platform_name
from advisor.rules import Severity
from advisor.savings.saving import MACHINES, SettingChange
from advisor.sizing.unschedulable import UnschedulableWorkloadError


def derive_platform_fronts(
    now: Evaluation, context: SearchContext, hold: Collection[str] = ()
) -> Iterator[PlatformFront]:
    """Yield the designs that another answer leads to, starting with the current platform.

    They are those of ``propose`` and the wizard, and so have the same prices. On the current
    platform, none changes a setting in ``hold``.
    """
    variants = [*_iter_node_variants(now, context), *_iter_other_autoscalers(now, context)]
    variants = [variant for variant in variants if not list_new_problem_rules(now, variant)]
    variants = [v for v in variants if not _changes_held(now.design, v.design, hold)]
    yield _build_front(now, now, variants, context)
    for _, moved in convert_within_goals(now, context.evaluate, context.rules):
        yield _build_front(now, moved, [moved], context)


def _changes_held(old: Design, new: Design, hold: Collection[str]) -> bool:
    changed = paths.list_changed_fields(remove_record(old), remove_record(new))
    names = set()
    for path, *_ in changed:
        if question := find_decision_by_path(generalize_path(path)):
            names.add(question.id)
    if uses_spot(old) != uses_spot(new):
        names.add("pool-spot")
    return not names.isdisjoint(name.partition(":")[0] for name in hold)


def _iter_node_variants(now: Evaluation, context: SearchContext) -> Iterator[Evaluation]:
    """Yield the design that the present answers lead to, with each share of Spot."""
    deriving = DerivationContext(context.evaluate, context.catalog, context.rules)
    try:  # today's choice is one of the variants
        current = edit(now.design, (), deriving, release=[Holder.RULES])
    except UnschedulableWorkloadError:
        return
    given = read_given(current.design, list_given_fields(current.design))
    alternatives = Alternatives(given, deriving, recommended=current.derivation)
    for derivation in (alternatives.recommended, *alternatives.spot_shares):
        if derivation.design.nodes != now.design.nodes:
            yield context.evaluate(derivation.design)


def _iter_other_autoscalers(now: Evaluation, context: SearchContext) -> Iterator[Evaluation]:
    if get_platform_name(now.design) != EKS:
        return
    for engine in (NodeAutoscaler.CLUSTER_AUTOSCALER, NodeAutoscaler.KARPENTER):
        if engine is not now.design.autoscaling.engine:
            with suppress(AdvisorError):  # the tool or a workload rules it out
                yield derive_with_answer(
                    now, "autoscaler", engine.value, context.evaluate, context.rules
                )


def _build_front(
    now: Evaluation, start: Evaluation, variants: list[Evaluation], context: SearchContext
) -> PlatformFront:
    points: list[SearchResult] = []
    for variant in sorted(variants, key=lambda variant: variant.bill.total):
        is_repetition = any(p.evaluation.design.nodes == variant.design.nodes for p in points)
        if _keeps_goals(now, variant) and not is_repetition:
            points.append(_build_result(now, variant, context))
    return PlatformFront(
        platform=get_platform_name(start.design),
        region=start.design.placement.region,
        now=start,
        points=tuple(points),
        savings=(),
        knobs=(),
        designs=len(variants),
        exact=True,
        brings=list_new_problem_rules(now, start),
        is_derived=True,
    )


def _keeps_goals(now: Evaluation, variant: Evaluation) -> bool:
    old, new = Candidate("", now), Candidate("", variant)
    if variant.bill.unpriced or (new.exceeds_budget and not old.exceeds_budget):
        return False
    if variant.loses_control(now):
        return False
    if new.count_problems(Severity.ERROR) > old.count_problems(Severity.ERROR):
        return False
    return {goal.id for goal in new.missed_goals} <= {goal.id for goal in old.missed_goals}


def _build_result(now: Evaluation, variant: Evaluation, context: SearchContext) -> SearchResult:
    old, new, catalog = now.design, variant.design, context.catalog
    question = get_question("autoscaler")
    engines = (label_answer(question, design.autoscaling.engine.value) for design in (old, new))
    settings = (
        SettingChange(question.id, question.title, *engines),
        SettingChange(
            MACHINES, "Nodes", describe_nodes(old, catalog), describe_nodes(new, catalog)
        ),
    )
    turned = tuple(setting for setting in settings if setting.before != setting.after)
    changed = paths.list_changed_fields(remove_record(old), remove_record(new))
    changes = {path: value for path, _, value in changed}
    return SearchResult(changes, turned, variant).compared_with(old, catalog)
