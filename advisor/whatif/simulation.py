"""Adds recovery times and dependency analysis to the verdict on a failure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache

from advisor.availability import MINUTES_PER_YEAR
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.scenarios import Impact, Outcome, ScenarioId, ScenarioResult
from advisor.scenarios.assessment import Assessment, assess_failure
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.outcomes import ServiceHealth, choose_leading_impact
from advisor.scenarios.rescheduling import Rescheduling
from advisor.topology import (
    ClusterComponent,
    FailureGraph,
    WeakPoint,
    resolve_component_names,
    weak_points,
)
from advisor.topology.build import OUTCOME_GATES, build_graph
from advisor.whatif.incidents import Incident, get_incident, list_incident_failures, load_incidents
from advisor.whatif.recovery import (
    RecoveryMechanism,
    iter_incident_advice,
    iter_recovery_mechanisms,
)


@dataclass(frozen=True)
class FailureSimulation:
    """The result of simulating a failure."""

    cluster: RunningCluster
    lost: tuple[ClusterComponent, ...]
    assessment: Assessment
    incident: Incident | None = None
    scenario: ScenarioResult | None = None
    """The scenario of which this is the worst case."""

    @property
    def graph(self) -> FailureGraph:
        """The dependency graph of the healthy cluster."""
        return build_graph(self.cluster)

    @property
    def states(self) -> tuple[ServiceHealth, ...]:
        """The health of each cluster function and application."""
        if self.scenario is None or self.lost:
            return self.assessment.states
        absent = ServiceHealth(self.scenario.scenario.short_title, self.scenario.impact)
        return (absent, *self.assessment.states)

    @property
    def workloads(self) -> Impact:
        """The impact on the workloads."""
        return (self.scenario or self.assessment).workloads

    @property
    def api(self) -> Impact:
        """The impact on the Kubernetes API."""
        return (self.scenario or self.assessment).api

    @property
    def impact(self) -> Impact:
        """The worse of the two impacts."""
        return choose_leading_impact(self.workloads, self.api)

    @property
    def survived(self) -> bool:
        """Whether the workloads and the API are both unaffected."""
        return self.impact.outcome is Outcome.UNAFFECTED

    @property
    def rescheduling(self) -> Rescheduling | None:
        """None if the design has no pod shapes."""
        return self.assessment.rescheduling

    @property
    def hours(self) -> float | None:
        """The duration of the longest failure, or None if it is unknown."""
        if self.incident:
            return self.incident.hours
        if self.scenario and (seen := self.scenario.scenario.observation):
            return round(seen.median_minutes / 60, 2)
        timings = self.cluster.timings
        durations = {"zone": timings.zone_mttr_hours, "region": timings.region_mttr_hours}
        return max((durations[p.kind] for p in self.lost if p.kind in durations), default=None)

    @cached_property
    def healers(self) -> tuple[RecoveryMechanism, ...]:
        """The automatic recovery mechanisms, and what blocks each."""
        works = self.graph.works([[part.name for part in self.lost]])
        return tuple(iter_recovery_mechanisms(self.cluster, self.assessment, self.graph, works))

    @property
    def advice(self) -> tuple[str, ...]:
        """What to do or avoid during the failure."""
        return tuple(iter_incident_advice(self.cluster.design, self.assessment.failure.names))

    @cached_property
    def next_losses(self) -> tuple[ClusterComponent, ...]:
        """The healthy components whose failure would now cause an additional outage."""
        graph, lost = self.graph, [part.name for part in self.lost]
        now = graph.works([lost])
        left = [name for name in graph.list_dependencies(OUTCOME_GATES) if now[name]]
        works = graph.works([(*lost, name) for name in left])
        before = graph.works([(name,) for name in left])
        return tuple(
            graph.parts[name]
            for i, name in enumerate(left)
            if any(now[a] and before[a] >> i & 1 and not works[a] >> i & 1 for a in OUTCOME_GATES)
        )

    @property
    def weak_points(self) -> tuple[WeakPoint, ...]:
        """The components and pairs whose failure causes an outage in the healthy cluster."""
        return _find_weak_points(self.cluster)


def simulate_failure(
    evaluation: Evaluation, fail: Sequence[str], incident: str | None = None
) -> FailureSimulation:
    """Simulate the failure of the components in ``fail`` and those of ``incident``.

    Raises:
        AdvisorError: A component or incident is unknown, or no failure is specified.
    """
    design, cluster = evaluation.design, evaluation.scenarios.cluster
    known = get_incident(incident) if incident else None
    words = list(fail)
    if known:
        words += list_incident_failures(known, design)
    if not words:
        example = f"zone:{design.placement.zones[0]}"
        raise AdvisorError(
            "Cannot run the simulation: specify a component to fail or a past incident.",
            hint=f"Try `--fail {example}`, or choose an incident: {', '.join(load_incidents())}.",
        )
    graph = build_graph(cluster)
    names = resolve_component_names(words, graph, design.placement.zone_ids)
    lost = tuple(graph.parts[name] for name in names)
    return FailureSimulation(cluster, lost, assess_failure(cluster, names), known)


def simulate_scenario(evaluation: Evaluation, scenario: ScenarioId) -> FailureSimulation:
    """Simulate the worst case of a scenario. Nothing is lost if there is no such component."""
    cluster, result = evaluation.scenarios.cluster, evaluation.scenarios[scenario]
    names = [result.component] if result.component else []
    lost = tuple(build_graph(cluster).parts[name] for name in names)
    return FailureSimulation(cluster, lost, assess_failure(cluster, names), scenario=result)


@lru_cache(maxsize=4)
def _find_weak_points(cluster: RunningCluster) -> tuple[WeakPoint, ...]:
    timings = cluster.timings
    unavailability = {
        "region": timings.region_down,
        "zone": timings.zone_down,
        "machine": timings.instance_down,
        "node": timings.instance_down,
        "volume": timings.volume_afr_gp3 * timings.volume_restore_minutes / MINUTES_PER_YEAR,
    }
    return weak_points(build_graph(cluster), OUTCOME_GATES, unavailability)
