"""Mark a diagram with the single points of failure, or with what a simulated failure takes down.

Both come from the failure graph that ``whatif`` uses, so the two commands agree.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from typing import Final

from advisor.plan.resources import ResourceKind
from advisor.report.architecture import model
from advisor.report.architecture.grouping import SERVICE_PREFIX
from advisor.report.architecture.model import (
    NORMAL,
    Architecture,
    Area,
    Connection,
    Member,
    Outcome,
    Part,
    Status,
    zonal_key,
)
from advisor.topology import FailureGraph
from advisor.whatif import FailureSimulation, ServiceHealth

_OUTAGES: Final = {"api": "API", "serving": "workload", "data": "data"}
_LOST: Final = Status(lost=True, note="Lost")
_MEMBER_PREFIXES: Final = {
    model.CONTROL_PLANE: ("machine:",),
    model.ETCD: ("etcd-machine:", "etcd-volume:"),
    model.NAT: ("nat:",),
}
"""How the names of a part's zonal components start in the failure graph."""
_GATES: Final = {
    model.EKS: "api",
    model.API_BALANCER: "api-balancer",
    model.INGRESS_BALANCER: "balancer",
    model.INTERNAL_BALANCER: "balancer",
    f"{SERVICE_PREFIX}{ResourceKind.HOSTED_ZONE}": "aws:dns",
}
"""The component that decides whether a part without members works."""


def mark_single_points_of_failure(
    architecture: Architecture, graph: FailureGraph, *, knows_workload: bool = True
) -> Architecture:
    """Mark each AZ and zonal resource whose failure alone causes an outage at peak load.

    The Region and the multi-AZ services that AWS operates are in every design, so they are not
    marked. Without ``knows_workload``, nothing is concluded about the workload.
    """
    zonal = [name for name, component in graph.parts.items() if component.zone]
    works = graph.works([(name,) for name in zonal])
    checked = [gate for gate in _OUTAGES if knows_workload or gate == "api"]
    outages = {
        name: {gate for gate in checked if not works[gate] >> index & 1}
        for index, name in enumerate(zonal)
    }

    def get_status(components: Iterable[str]) -> Status:
        gates = {gate for name in components for gate in outages.get(name, ())}
        names = ", ".join(label for gate, label in _OUTAGES.items() if gate in gates)
        return Status(critical=True, note=f"Single point of failure: {names}") if gates else NORMAL

    def mark_part(part: Part) -> Part:
        members = tuple(
            replace(each, status=Status(critical=True))
            if get_status(_list_components(graph, part, each.zone)).critical
            else each
            for each in part.members
        )
        status = part.status if part.status.critical else get_status(_list_components(graph, part))
        return replace(part, members=members, status=status)

    return architecture._replace(
        zones=tuple(z._replace(status=get_status([f"zone:{z.name}"])) for z in architecture.zones),
        parts=tuple(map(mark_part, architecture.parts)),
    )


def _list_components(graph: FailureGraph, part: Part, zone: str = "") -> list[str]:
    """Return the zonal components of a part, optionally only those in one AZ."""
    prefixes = _MEMBER_PREFIXES.get(part.key) or tuple(f"node:{n}/" for n in part.node_groups)
    return [
        name
        for name, component in graph.parts.items()
        if name.startswith(prefixes) and zone in ("", component.zone)
    ]


def mark_failure(architecture: Architecture, simulation: FailureSimulation) -> Architecture:
    """Mark the AZs, parts and connections that ``simulation`` takes down, and list its outcomes."""
    graph = simulation.graph
    down = graph.taken_by([each.name for each in simulation.lost])
    lost_zones = {z.name for z in architecture.zones if {"region", f"zone:{z.name}"} & down}
    parts = tuple(_mark_lost_part(part, graph, down, lost_zones) for part in architecture.parts)
    lost = {part.key for part in parts if part.status.lost}
    lost |= {zonal_key(p.key, m.zone) for p in parts for m in p.members if m.status.lost}

    def is_broken(each: Connection) -> bool:
        if each.target == model.INTERNET:  # carries whatever egress reaches the gateway
            return all(
                is_broken(c)
                for c in architecture.connections
                if c.target == each.source and c.flow is each.flow
            )
        ends = {each.source, each.target, zonal_key(each.target, each.target_zone)}
        return "region" in down or each.source_zone in lost_zones or bool(ends & lost)

    return architecture._replace(
        zones=tuple(
            zone._replace(status=_LOST) if zone.name in lost_zones else zone
            for zone in architecture.zones
        ),
        parts=parts,
        connections=tuple(c._replace(broken=is_broken(c)) for c in architecture.connections),
        failure=f"Simulated failure at peak load: {', '.join(c.title for c in simulation.lost)}",
        outcomes=tuple(
            Outcome(f"{each.label}: {describe_health(each)}", each.said, each.works)
            for each in simulation.states
        ),
    )


def describe_health(state: ServiceHealth) -> str:
    """Return ``OK``, ``degraded``, ``down`` or ``unknown``."""
    return "OK" if state.works else state.impact.outcome.value


def _mark_lost_part(
    part: Part, graph: FailureGraph, down: Collection[str], lost_zones: Collection[str]
) -> Part:
    if part.place is Area.CLIENTS or part.region:
        return part
    counts = {
        each.zone: each.count if each.zone in lost_zones else _count_lost(graph, part, each, down)
        for each in part.members
    }
    members = tuple(_mark_lost_member(each, counts) for each in part.members)
    lost, total = sum(counts.values()), sum(each.count for each in members)
    affected = [zone for zone in part.zones if zone in lost_zones]
    everywhere = lost == total if members else bool(affected) and len(affected) == len(part.zones)
    if everywhere or "region" in down or _GATES.get(part.key) in down:
        status = _LOST
    elif part.key == model.ETCD and "etcd" in down:
        status = Status(lost=True, note=f"Quorum lost: {lost} of {total} members down")
    elif part.key == model.CONTROL_PLANE and "api" in down and not lost:
        status = Status(note="API unavailable")
    elif lost:
        status = Status(note=f"{lost} of {total} lost")
    elif affected and not members:
        status = Status(note=f"Unavailable in {', '.join(affected)}")
    else:
        status = NORMAL
    return replace(part, members=members, status=status)


def _count_lost(graph: FailureGraph, part: Part, member: Member, down: Collection[str]) -> int:
    if part.key == model.ETCD:  # a member is a gate over its instance and its volume
        members = [name for name in graph.needs("etcd") if name in down]
        return sum(graph.parts[graph.needs(name)[-1]].zone == member.zone for name in members)
    # The graph holds the running nodes, which can outnumber those in the diagram.
    lost = sum(name in down for name in _list_components(graph, part, member.zone))
    return min(lost, member.count)


def _mark_lost_member(member: Member, counts: Mapping[str, int]) -> Member:
    lost = counts[member.zone]
    if lost == member.count:
        return replace(member, status=Status(lost=True, note="lost"), lost=lost)
    return replace(member, status=Status(note=f"{lost} lost"), lost=lost) if lost else member
