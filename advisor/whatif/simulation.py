"""Applies a failure to the failure graph of a design and collects the results."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from advisor.availability import Parameters
from advisor.availability.scenario import Scenario
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.scenarios.rescheduling import Rescheduling
from advisor.topology import (
    ClusterComponent,
    FailureGraph,
    WeakPoint,
    failure_graph,
    resolve_component_names,
    weak_points,
)
from advisor.topology.build import OUTCOME_GATES
from advisor.whatif.impact import FailureImpact, ServiceHealth
from advisor.whatif.incidents import Incident, get_incident, list_incident_failures, load_incidents
from advisor.whatif.recovery import (
    RecoveryMechanism,
    iter_incident_advice,
    iter_recovery_mechanisms,
)


@dataclass(frozen=True, slots=True)
class FailureSimulation:
    """The result of simulating a failure."""

    lost: tuple[ClusterComponent, ...]
    incident: Incident | None
    hours: float | None
    """The duration of the longest failure, or None if it is unknown."""
    states: tuple[ServiceHealth, ...]
    spare_nodes: int | None
    """How many more nodes can fail at peak; None if peak demand is already unmet or zero."""
    healers: tuple[RecoveryMechanism, ...]
    next_losses: tuple[ClusterComponent, ...]
    """The components whose additional failure would cause another outage."""
    advice: tuple[str, ...]
    """What to do or avoid during the failure."""
    weak_points: tuple[WeakPoint, ...]
    """The components and pairs whose failure causes an outage in the healthy cluster."""
    graph: FailureGraph
    rescheduling: Rescheduling | None = None
    """None if the design has no pod shapes."""


def simulate_failure(
    evaluation: Evaluation,
    catalog: Catalog,
    parameters: Parameters,
    fail: Sequence[str],
    incident: str | None = None,
) -> FailureSimulation:
    """Simulate the failure of the components in ``fail`` and those of ``incident``.

    Raises:
        AdvisorError: A component or incident is unknown, or no failure is specified.
    """
    design = evaluation.design
    scenario = parameters.with_overrides(design.assumptions.availability).base
    graph = failure_graph(design, catalog)
    known = get_incident(incident) if incident else None
    words = [*fail, *(list_incident_failures(known, design) if known else ())]
    if not words:
        example = f"zone:{design.placement.zones[0]}"
        raise AdvisorError(
            "Cannot run the simulation: specify a component to fail or a past incident.",
            hint=f"Try `--fail {example}`, or choose an incident: {', '.join(load_incidents())}.",
        )
    lost = resolve_component_names(words, graph, design.placement.zone_ids)
    parts = tuple(graph.parts[name] for name in lost)
    works = graph.works([lost])
    lasting = [hours for part in parts if (hours := _get_outage_hours(part, scenario))]
    impact = FailureImpact(design, catalog, graph, works, scenario)
    rescheduling = impact.reschedule_pods()
    return FailureSimulation(
        lost=parts,
        incident=known,
        hours=known.hours if known else max(lasting, default=None),
        states=tuple(impact.iter_states(rescheduling)),
        spare_nodes=None if rescheduling and rescheduling.cluster else impact.count_spare_nodes(),
        healers=tuple(iter_recovery_mechanisms(design, graph, works, scenario)),
        next_losses=_find_next_critical_components(graph, lost),
        advice=tuple(iter_incident_advice(design, works)),
        weak_points=weak_points(graph, OUTCOME_GATES, _get_unavailability_by_kind(scenario)),
        graph=graph,
        rescheduling=rescheduling,
    )


def _get_outage_hours(part: ClusterComponent, scenario: Scenario) -> float | None:
    return {"zone": scenario.zone_mttr_hours, "region": scenario.region_mttr_hours}.get(part.kind)


def _get_unavailability_by_kind(scenario: Scenario) -> dict[str, float]:
    """Return the fraction of a year that each kind of component is down, where known."""
    return {
        "region": scenario.region_down,
        "zone": scenario.zone_down,
        "machine": scenario.instance_down,
        "node": scenario.instance_down,
        "volume": scenario.volume_afr_gp3 * scenario.volume_restore_minutes / 525_600,
    }


def _find_next_critical_components(
    graph: FailureGraph, lost: tuple[str, ...]
) -> tuple[ClusterComponent, ...]:
    """Return the healthy components whose failure would now cause an additional outage."""
    now = graph.works([lost])
    left = [name for name, part in graph.parts.items() if part.can_be_lost and now[name]]
    works = graph.works([(*lost, name) for name in left])
    before = graph.works([(name,) for name in left])
    return tuple(
        graph.parts[name]
        for i, name in enumerate(left)
        if any(now[a] and before[a] >> i & 1 and not works[a] >> i & 1 for a in OUTCOME_GATES)
    )
