"""Lists what would help against one simulated failure: design changes, then manifest changes."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal

from advisor.catalog import Catalog
from advisor.changes import Change
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.scenarios import Outcome, ScenarioId
from advisor.scenarios.rescheduling import Rescheduling
from advisor.whatif.fixes import Evaluator, OutageMitigation, Trial, assess_mitigation, find_fixes
from advisor.whatif.pending_fixes import (
    PendingFix,
    find_efs_fix,
    iter_manifest_fixes,
    iter_node_fixes,
)
from advisor.whatif.simulation import FailureSimulation


def find_mitigations(
    found: FailureSimulation, evaluation: Evaluation, catalog: Catalog, evaluator: Evaluator
) -> tuple[OutageMitigation, ...]:
    """Return the changes that would help, most effective and cheapest first; none if survived."""
    for_goal = found.assessment.for_goal
    if (
        found.survived
        and (found.scenario or for_goal).for_goal.workloads.outcome is Outcome.UNAFFECTED
    ):
        return ()
    pods = for_goal.rescheduling
    for_pods = list(_price_pending_fixes(pods, evaluation, catalog, evaluator)) if pods else []
    add_nodes = not any(each.changes for each in for_pods)
    fixes = find_fixes(evaluation, _build_trial(found), catalog, evaluator, add_nodes=add_nodes)
    return (*fixes, *for_pods)


def _build_trial(found: FailureSimulation) -> Trial:
    names = [part.name for part in found.lost]
    if found.scenario is not None:
        scenario = found.scenario.scenario.id
    elif [part.kind for part in found.lost] == ["zone"]:
        scenario = ScenarioId.ZONE  # a fix for one AZ must not move the problem to another
    else:
        return lambda results: results.assess(names)
    return lambda results: results[scenario]


def _price_pending_fixes(
    found: Rescheduling, evaluation: Evaluation, catalog: Catalog, evaluator: Evaluator
) -> Iterator[OutageMitigation]:
    """Yield the fixes in the manifests, then the cheapest way to add the missing nodes."""

    def price(fix: PendingFix) -> OutageMitigation:
        after = evaluator(paths.replace(evaluation.design, fix.changes))
        mitigation = assess_mitigation(Change(fix.title, fix.changes), evaluation, after, catalog)
        return replace(mitigation, workloads=fix.workloads)

    if efs := find_efs_fix(found, evaluation.design):
        # Only the manifests can move a claim, so there is no design change to apply.
        with suppress(ValueError):  # the size exceeds what a design can hold
            yield replace(price(efs), changes={})
    for fix in iter_manifest_fixes(found):
        yield OutageMitigation(fix.title, {}, (), Decimal(0), fix.free, fix.workloads)
    priced = map(price, iter_node_fixes(found, evaluation.design, catalog))
    yield from sorted(priced, key=lambda each: each.rank)[:1]
