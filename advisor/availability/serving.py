"""Estimates workload downtime from AZ, node, Spot, maintenance and Region events.

The model uses three conventions:

* Demand is always at its peak.
* Partial outages are weighted by the unserved fraction of the peak, whatever the cause.
* A critical application with no running pods counts as a full outage.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from math import comb
from typing import NamedTuple

from advisor.availability import cause
from advisor.availability.cause import DowntimeCauseModel, EventFrequency
from advisor.availability.common_causes import (
    build_region_outage_cause,
    build_workload_common_cause,
)
from advisor.availability.data_plane import ApplicationReplicas, DataPlane, NetworkPaths
from advisor.availability.estimate import DowntimeBreakdown
from advisor.availability.parameters import Parameters
from advisor.availability.peak_capacity import (
    NodeScaling,
    PeakCapacity,
    ScaledWorkerGroup,
    WorkerGroup,
    compute_unserved_fraction,
    scale_workers_to_peak,
    sum_capacity,
)
from advisor.availability.recovery_times import (
    RESCHEDULE,
    combine_overlapping_outages,
    node_launch_minutes,
    node_replacement_minutes,
    provision_parameters,
)
from advisor.availability.scenario import Scenario
from advisor.availability.zone_losses import zone_losses
from advisor.availability.zones import build_load_balancer_and_nat_causes, build_zone_outage_cause
from advisor.text import pluralize


@lru_cache(maxsize=512)
def estimate_workload_downtime(serving: DataPlane, parameters: Parameters) -> DowntimeBreakdown:
    """Estimate the minutes per year in which the workload cannot serve peak demand.

    Raises:
        AdvisorError: There are no workers, a size is negative, or there are too many AZs.
    """
    return cause.build_downtime_breakdown(iter_workload_downtime_causes(serving), parameters)


def iter_workload_downtime_causes(serving: DataPlane) -> Iterator[DowntimeCauseModel]:
    """Yield every cause of workload downtime, starting with the architecture-dependent ones."""
    yield from iter_design_dependent_causes(serving)
    yield from iter_design_independent_causes(serving.ways)


def iter_design_dependent_causes(serving: DataPlane) -> Iterator[DowntimeCauseModel]:
    """Yield the architecture-dependent causes: AZs, nodes, network paths, Spot and maintenance."""
    fleet = scale_workers_to_peak(serving.workers, serving.demand.peak)
    losses = zone_losses(serving)
    yield build_zone_outage_cause(serving, fleet, losses)
    homes = _build_application_placements(serving, fleet)
    alone = tuple(home for home in homes if home.has_single_node_dependency)
    yield _build_node_failure_cause(serving, fleet, alone)
    yield from build_load_balancer_and_nat_causes(serving, losses)
    if any(part.spot for part in fleet.parts):
        yield _build_spot_interruption_cause(serving, fleet, alone)
        yield _build_mass_spot_reclaim_cause(fleet)
    if short := _compute_shortfall_without_launches(serving, fleet):
        yield _build_launch_outage_cause(short)
    yield _build_maintenance_cause(serving, fleet, homes)


def iter_design_independent_causes(ways: NetworkPaths) -> Iterator[DowntimeCauseModel]:
    """Yield the causes that no single-Region architecture can reduce."""
    failover = ways.failover if ways.elsewhere else ()
    yield build_region_outage_cause(failover)
    yield build_workload_common_cause(failover)


# --- nodes -------------------------------------------------------------------------------------


class ApplicationPlacement(NamedTuple):
    """Where an application can run: worker group indexes, node count (at least one) and vCPUs."""

    application: ApplicationReplicas
    groups: frozenset[int]
    nodes: float
    vcpu: float

    @property
    def has_single_node_dependency(self) -> bool:
        """Whether one node failure can take down the application."""
        return self.application.count <= self.application.quorum or self.nodes <= 1

    def probability_on_node(self, part: ScaledWorkerGroup) -> float:
        """Return the probability that one of the pods runs on a given node of ``part``."""
        pods = self.application.count
        return min(1.0, pods * part.group.node.vcpu / self.vcpu) if self.vcpu else 1.0

    def minutes_to_reattach(self, scenario: Scenario) -> float:
        """Return the extra time that a pod waits for the volume of an unresponsive node."""
        return scenario.node_detach_seconds / 60 if self.application.zonal_volume else 0.0


def _build_application_placements(
    serving: DataPlane, fleet: PeakCapacity
) -> tuple[ApplicationPlacement, ...]:
    found = []
    for application in serving.demand.applications:
        groups = serving.home(application)
        parts = [fleet.parts[place] for place in groups]
        nodes = sum(part.nodes for part in parts)
        vcpu = sum(part.nodes * part.group.node.vcpu for part in parts)
        found.append(ApplicationPlacement(application, groups, max(1.0, nodes), vcpu))
    return tuple(found)


def _build_node_failure_cause(
    serving: DataPlane, fleet: PeakCapacity, alone: tuple[ApplicationPlacement, ...]
) -> DowntimeCauseModel:
    shorts = [fleet.short(part.carries) for part in fleet.parts]
    scaling = serving.node_scaling

    def minutes(scenario: Scenario) -> float:
        switch = scenario.load_balancer_switch_seconds / 60
        moved = scenario.reschedule_minutes
        found = 0.0
        for place, (part, short) in enumerate(zip(fleet.parts, shorts, strict=True)):
            back = node_replacement_minutes(scaling, scenario, refilled=part.group.refilled)
            away = (
                (
                    home.probability_on_node(part),
                    (moved if home.nodes > 1 else back) + home.minutes_to_reattach(scenario),
                )
                for home in alone
                if place in home.groups
            )
            found += part.nodes * combine_overlapping_outages(
                (part.blind, switch), (short, back), *away
            )
        return scenario.instance_rate_per_year * found

    def explanation(base: Scenario) -> str:
        count = fleet.nodes
        losses = (
            f"{count:.3g} {pluralize('node', count)} x {base.instance_rate_per_year:g} "
            f"failures per year"
        )
        if worst := max(shorts):
            refilled = all(part.group.refilled for part in fleet.parts)
            back = node_replacement_minutes(scaling, base, refilled=refilled)
            return (
                f"{losses}. Each failure leaves up to {worst:.1%} of peak demand unserved for "
                f"{back:.1f} min."
            )
        if alone:
            return (
                f"{losses}. With a pod that it needs on the node, {alone[0].application.name} is "
                f"down for {base.reschedule_minutes + alone[0].minutes_to_reattach(base):.1f} min "
                f"(failure detection, eviction and restart)."
            )
        return (
            f"{losses}. After each failure, {1 / count:.1%} of requests fail for "
            f"{base.load_balancer_switch_seconds:g} s until traffic moves to other replicas."
        )

    names = (
        "instance.rate_per_year",
        *RESCHEDULE,
        *provision_parameters(scaling),
        "load_balancer.switch_seconds",
    )
    if any(each.application.zonal_volume for each in alone):
        names += ("node.detach_seconds",)
    share = max(
        [*shorts, *(part.blind for part in fleet.parts), *(1 / each.nodes for each in alone)]
    )
    return DowntimeCauseModel(
        "node_loss",
        "Node failures",
        names,
        minutes,
        explanation,
        lambda s: EventFrequency(s.instance_rate_per_year * fleet.nodes, share),
    )


def _compute_shortfall_without_launches(serving: DataPlane, fleet: PeakCapacity) -> float:
    """Return the share of the peak that only nodes from the autoscaler serve."""
    if serving.node_scaling is NodeScaling.NONE:
        return 0.0
    minimum = sum_capacity((part.group.nodes, part.carries) for part in fleet.parts)
    return min(compute_unserved_fraction(minimum), 1 - serving.demand.normal_share)


def _build_launch_outage_cause(short: float) -> DowntimeCauseModel:
    return DowntimeCauseModel(
        "launch_outage",
        "Instance launch outages",
        ("launch.outage_rate_per_year", "launch.outage_minutes"),
        lambda s: s.launch_outage_rate_per_year * s.launch_outage_minutes * short,
        lambda s: (
            f"{s.launch_outage_rate_per_year:g} per year x {s.launch_outage_minutes:g} min x "
            f"{short:.0%} of peak demand that needs new nodes."
        ),
        lambda s: EventFrequency(s.launch_outage_rate_per_year, short),
    )


# --- spot --------------------------------------------------------------------------------------


def _build_spot_interruption_cause(
    serving: DataPlane, fleet: PeakCapacity, alone: tuple[ApplicationPlacement, ...]
) -> DowntimeCauseModel:
    scaling = serving.node_scaling
    worst = max(fleet.short(part.carries) for part in fleet.parts if part.spot)

    def a_year(scenario: Scenario) -> float:
        return scenario.spot_interruption_fraction_per_month * 12

    def late(scenario: Scenario, group: WorkerGroup) -> float:
        ready = node_launch_minutes(scaling, scenario)
        if group.refilled:
            ready = min(ready, scenario.provision_node_group_seconds / 60)
        notice = scenario.spot_notice_seconds / 60
        return max(0.0, ready + scenario.pod_start_seconds / 60 - notice)

    def minutes(scenario: Scenario) -> float:
        start = scenario.pod_start_seconds / 60
        found = 0.0
        for place, part in enumerate(fleet.parts):
            short = fleet.short(part.carries)
            away = (
                (home.probability_on_node(part), start) for home in alone if place in home.groups
            )
            found += part.spot * combine_overlapping_outages(
                (short, late(scenario, part.group)), *away
            )
        return a_year(scenario) * found

    def explanation(base: Scenario) -> str:
        count = a_year(base) * sum(part.spot for part in fleet.parts)
        latest = max(late(base, part.group) for part in fleet.parts if part.spot)
        said = f"{count:.1f} interruptions per year with {base.spot_notice_seconds:g} s notice"
        if worst and latest:
            return (
                f"{said}. Replacement capacity is ready {latest:.1f} min after the node "
                f"terminates, "
                f"leaving {worst:.1%} of peak demand unserved until then."
            )
        return f"{said}, which is enough time to reschedule the pods."

    names = (
        "spot.interruption_fraction_per_month",
        "spot.notice_seconds",
        *provision_parameters(scaling),
        "pod.start_seconds",
    )
    return DowntimeCauseModel(
        "spot_interruptions",
        "Spot interruptions",
        names,
        minutes,
        explanation,
        lambda s: EventFrequency(a_year(s) * sum(part.spot for part in fleet.parts), worst),
    )


def _build_mass_spot_reclaim_cause(fleet: PeakCapacity) -> DowntimeCauseModel:
    reclaimed = ((part.spot / part.group.spot_types, part.carries) for part in fleet.parts)
    short = fleet.short(sum_capacity(reclaimed))
    return DowntimeCauseModel(
        "spot_reclaim",
        "Mass Spot interruption",
        ("spot.reclaim_per_year", "spot.reclaim_minutes"),
        lambda s: s.spot_reclaim_per_year * s.spot_reclaim_minutes * short,
        lambda s: (
            f"{s.spot_reclaim_per_year:g} per year x {s.spot_reclaim_minutes:g} min x "
            f"{short:.1%} of peak demand that the other nodes cannot serve. EC2 reclaims one "
            "instance type at a time, so more types reduce this."
        ),
        lambda s: EventFrequency(s.spot_reclaim_per_year, short),
    )


# --- planned work ------------------------------------------------------------------------------


def _build_maintenance_cause(
    serving: DataPlane, fleet: PeakCapacity, homes: tuple[ApplicationPlacement, ...]
) -> DowntimeCauseModel:
    """Build the cause for rolling node updates, which restart pods and can reduce capacity."""
    drained = [(home.application, _probability_all_replicas_drained(home, fleet)) for home in homes]
    worst, times = max(drained, key=lambda each: each[1], default=(ApplicationReplicas(), 0.0))
    missing = [
        (part.nodes / each, fleet.short(sum_capacity([(each, part.carries)])))
        for part in fleet.parts
        if not part.group.replaced_first
        and (each := min(part.nodes, float(max(1, part.group.drained_together))))
    ]
    own = serving.rolls_per_year

    def rolls(scenario: Scenario) -> float:
        return scenario.planned_roll_per_year if own is None else own

    def minutes(scenario: Scenario) -> float:
        start = scenario.pod_start_seconds / 60
        back = scenario.provision_node_group_seconds / 60 + start
        return rolls(scenario) * (times * start + back * sum(n * short for n, short in missing))

    def explanation(base: Scenario) -> str:
        said = []
        if times:
            away = (
                "is down while a pod restarts"
                if worst.count <= worst.quorum
                else (
                    f"has no PodDisruptionBudget and a {times:.0%} chance of losing all "
                    f"{worst.count} replicas in one drain"
                )
            )
            said.append(f"{worst.name} {away} ({base.pod_start_seconds:g} s)")
        if any(short for _, short in missing):
            share = max(short for _, short in missing)
            said.append(f"{share:.1%} of peak demand is unserved while a drained node is replaced")
        if not said:
            return "Other replicas serve while a node is drained."
        return f"{rolls(base):g} rolling node updates per year: {'; '.join(said)}."

    names = ("planned_roll.per_year",) if own is None else ()
    return DowntimeCauseModel(
        "planned",
        "Planned maintenance",
        (*names, "pod.start_seconds", "provision.node_group_seconds"),
        minutes,
        explanation,
        lambda s: EventFrequency(rolls(s)),
    )


def _probability_all_replicas_drained(home: ApplicationPlacement, fleet: PeakCapacity) -> float:
    """Return the probability that a rolling update of all nodes evicts every replica at once.

    Kubernetes spreads replicas across nodes where possible, so several replicas are evicted
    together only if several nodes are drained together.
    """
    if home.has_single_node_dependency:
        return 1.0
    replicas, nodes = home.application.count, round(home.nodes)
    together = max(fleet.parts[place].group.drained_together for place in home.groups)
    together = min(nodes, together)
    if home.application.budget or together < replicas:
        return 0.0
    return min(1.0, nodes / together * comb(together, replicas) / comb(nodes, replicas))
