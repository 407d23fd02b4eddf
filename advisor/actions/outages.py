"""Find the failures that take a cluster down or miss a requirement, each with its fix."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.actions.fix.repair import assess_changes
from advisor.actions.problem_order import accepts_outage, list_failed_scenarios
from advisor.evaluate import Evaluation
from advisor.plan import has_known_instances
from advisor.scenarios import Outcome, ScenarioId, ScenarioResult
from advisor.session import Session
from advisor.whatif import (
    FailureSimulation,
    OutageMitigation,
    find_mitigations,
    simulate_failure,
    simulate_scenario,
)

_OWN_COMPONENT_KINDS: Final = frozenset({"machine", "node", "volume", "nat"})
"""The graph also has the Region and its managed services, on which every cluster depends."""


class Outage(NamedTuple):
    """A failure that stops the workloads or the API, or that a requirement does not allow."""

    failure: FailureSimulation
    mitigation: OutageMitigation | None
    is_required: bool
    """Whether the design must survive it."""
    is_accepted: bool
    """Whether the user's answers say that the cluster does not have to survive it."""


def find_outages(session: Session) -> Iterator[Outage]:
    """Yield the failed scenarios, then the single points of failure that no scenario covers."""
    evaluation = session.evaluation
    if not has_known_instances(evaluation.design):
        return
    required = {result.scenario.id for result in evaluation.scenarios.required}
    failed = list_failed_scenarios(evaluation.scenarios)
    failures = [simulate_scenario(evaluation, result.scenario.id) for result in failed]
    for failure in (*failures, *_iter_other_single_points(evaluation, failed)):
        scenario = failure.scenario.scenario.id if failure.scenario else None
        yield Outage(
            failure,
            _find_mitigation(session, failure),
            is_required=scenario in required,
            is_accepted=accepts_outage(evaluation.scenarios, scenario),
        )


def _iter_other_single_points(
    evaluation: Evaluation, failed: list[ScenarioResult]
) -> Iterator[FailureSimulation]:
    """Yield one failure for each type of component whose loss alone causes an outage."""
    healthy = simulate_scenario(evaluation, ScenarioId.ZONE)
    covered = {result.component.partition(":")[0] for result in failed}
    for point in healthy.weak_points:
        name, *others = point.parts
        component_type = name.partition(":")[0]
        if others or component_type in covered:
            continue
        covered.add(component_type)
        if healthy.graph.parts[name].kind in _OWN_COMPONENT_KINDS:
            failure = simulate_failure(evaluation, [name])
            if failure.impact.outcome is Outcome.DOWN:
                yield failure


def _find_mitigation(session: Session, failure: FailureSimulation) -> OutageMitigation | None:
    """Return the best mitigation that adds no error."""
    for mitigation in find_mitigations(
        failure, session.evaluation, session.catalog, session.evaluate
    ):
        changes = dict(mitigation.changes)
        if not changes or not assess_changes(session, changes, running=False).added_errors:
            return mitigation
    return None
