"""Estimates workload downtime from AZ outages: lost nodes, load balancers and NAT gateways."""

from __future__ import annotations

from advisor.availability.cause import DowntimeCauseModel, EventFrequency
from advisor.availability.data_plane import DataPlane, Nat, NetworkPaths
from advisor.availability.estimate import MINUTES_PER_YEAR
from advisor.availability.peak_capacity import PeakCapacity
from advisor.availability.recovery_times import (
    RESCHEDULE,
    combine_overlapping_outages,
    node_replacement_minutes,
    provision_parameters,
)
from advisor.availability.scenario import Scenario
from advisor.availability.zone_losses import ZoneOutageEffect, ZoneOutageRow, ZoneOutageTable

ZONE = ("zone.rate_per_year", "zone.mttr_hours")


def compute_zone_downtime_minutes(
    serving: DataPlane, losses: ZoneOutageTable, rows: tuple[ZoneOutageRow, ...], scenario: Scenario
) -> float:
    """Return the yearly downtime of ``rows``: time in each state x its outage fraction.

    Per unit of time spent in it, a state with k failed AZs is entered k times as often as a state
    with one. Its recovery time is therefore counted k times.
    """
    down, event = scenario.zone_down, scenario.zone_mttr_hours * 60
    refilled = serving.groups_span_zones
    launched = node_replacement_minutes(serving.node_scaling, scenario, refilled=refilled)
    found = 0.0
    for row in rows:
        unserved = _downtime_minutes_per_event(
            row.effect, max(1, row.lost_worker_zones), event, launched, scenario
        )
        probability = row.sets * down**row.lost * (1 - down) ** (losses.zones - row.lost)
        found += probability * unserved / event
    return found * MINUTES_PER_YEAR


def _downtime_minutes_per_event(
    effect: ZoneOutageEffect, zones: int, event: float, launched: float, scenario: Scenario
) -> float:
    """Return the minutes of one event that count as downtime."""
    if effect.stranded >= 1:
        return event
    failing = scenario.launch_failure_probability
    later = failing * effect.short + (1 - failing) * effect.refilled
    otherwise = combine_overlapping_outages(
        (effect.blind / zones, min(event, zones * scenario.load_balancer_switch_seconds / 60)),
        (effect.moving, min(event, zones * scenario.reschedule_minutes)),
        (effect.short, min(event, zones * launched)),
        (later, event),
    )
    return effect.stranded * event + (1 - effect.stranded) * otherwise


def build_zone_outage_cause(
    serving: DataPlane, fleet: PeakCapacity, losses: ZoneOutageTable
) -> DowntimeCauseModel:
    """Build the cause for worker nodes that fail with their AZs."""
    singles = [row.effect for row in losses.workers if row.lost == 1]
    share = max((max(e.short, e.blind, e.stranded) for e in singles), default=1.0)
    return DowntimeCauseModel(
        "zone_loss",
        "AZ outages",
        (
            *ZONE,
            *RESCHEDULE,
            "load_balancer.switch_seconds",
            "launch.failure_probability",
            *provision_parameters(serving.node_scaling),
        ),
        lambda s: compute_zone_downtime_minutes(serving, losses, losses.workers, s),
        lambda s: _explain_zone_outage(fleet, losses, s),
        lambda s: EventFrequency(s.zone_rate_per_year * losses.worker_zones, share),
    )


def _explain_zone_outage(fleet: PeakCapacity, losses: ZoneOutageTable, base: Scenario) -> str:
    zones, short = losses.worker_zones, losses.short_of_one
    event = (
        f"Each AZ fails {base.zone_rate_per_year:g} times per year for {base.zone_mttr_hours:g} h"
    )
    if zones == 1:
        return f"All worker nodes run in one AZ. {event}."
    singles = [row.effect for row in losses.workers if row.lost == 1]
    if any(effect.stranded for effect in singles):
        return f"An application, or a volume that it needs, is bound to one AZ. {event}."
    whole = min(fleet.carries, default=1.0)
    worst = max(singles, key=lambda effect: effect.short)
    said = f"Nodes in {zones} AZs can serve {whole:.0%} of peak demand. {event}. "
    if not short:
        return said + "The remaining AZs serve peak demand without new nodes."
    said += (
        f"For {short} of {zones} AZs, an outage leaves up to {worst.short:.0%} of peak demand "
        f"unserved "
    )
    if worst.refilled == worst.short:
        return said + "until the AZ recovers."
    return said + (
        "until new nodes launch. During an AZ outage, launches fail with a probability of "
        f"{base.launch_failure_probability:g}."
    )


# Additional downtime from the AZs of a load balancer and a single NAT gateway.


def build_load_balancer_and_nat_causes(
    serving: DataPlane, losses: ZoneOutageTable
) -> tuple[DowntimeCauseModel, DowntimeCauseModel]:
    """Build the load balancer and NAT causes, which add to the downtime from lost workers."""
    balanced, routed = losses.with_load_balancer, losses.with_nat
    return (
        _build_incremental_cause(
            "load_balancer",
            "Load balancer AZ outages",
            _explain_load_balancer_downtime(serving.ways, losses),
            (serving, losses, balanced, losses.workers),
        ),
        _build_incremental_cause(
            "nat",
            "Single NAT gateway",
            _explain_nat_downtime(serving.ways),
            (serving, losses, routed, balanced),
        ),
    )


def _build_incremental_cause(
    name: str,
    title: str,
    explanation: str,
    step: tuple[DataPlane, ZoneOutageTable, tuple[ZoneOutageRow, ...], tuple[ZoneOutageRow, ...]],
) -> DowntimeCauseModel:
    """Build a cause for the extra downtime of one outage table step over the previous step."""
    serving, losses, rows, without = step

    def minutes(scenario: Scenario) -> float:
        if rows == without:
            return 0.0
        more = compute_zone_downtime_minutes(serving, losses, rows, scenario)
        less = compute_zone_downtime_minutes(serving, losses, without, scenario)
        return max(0.0, round(more - less, 9))  # ignore float error

    return DowntimeCauseModel(
        name,
        title,
        ZONE,
        minutes,
        lambda _: explanation,
        lambda s: EventFrequency(s.zone_rate_per_year),
    )


def _explain_load_balancer_downtime(ways: NetworkPaths, losses: ZoneOutageTable) -> str:
    entries = len(set(ways.load_balancer_zones))
    if not entries:
        return "The design has no load balancer."
    mode = "with" if ways.cross_zone else "without"
    return (
        f"The load balancer runs in {entries} of {losses.worker_zones} worker AZs, {mode} "
        f"cross-zone "
        "load balancing. Only downtime beyond the loss of worker nodes is counted here."
    )


def _explain_nat_downtime(ways: NetworkPaths) -> str:
    match ways.nat:
        case Nat.SINGLE if ways.needs_egress:
            where = f" in {ways.nat_zone}" if ways.nat_zone else ""
            return (
                f"All AZs share one NAT gateway{where} and lose egress if its AZ fails. Only "
                "downtime beyond the loss of worker nodes is counted here."
            )
        case Nat.SINGLE:
            return (
                "All AZs share one NAT gateway, but the pods do not need egress to serve requests."
            )
        case Nat.PER_ZONE | Nat.REGIONAL:
            return "Each AZ has independent egress."
        case Nat.NONE:
            return "The design has no NAT gateway."
