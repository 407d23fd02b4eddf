"""Failures and repairs of a data plane drawn one by one, without the formulas of the product.

A cluster full of applications like the one that must not be away runs through centuries of lost
machines, zones and spot capacity. At each moment the larger counts: the share of the peak that no
node carries, or the share of applications and requests that a loss has just hit.
"""

from __future__ import annotations

import random
from collections.abc import Iterator
from itertools import cycle, permutations
from typing import NamedTuple

from advisor.availability import ApplicationReplicas, DataPlane, Nat, NodeScaling
from advisor.availability.peak_capacity import PeakCapacity, scale_workers_to_peak
from advisor.availability.scenario import Scenario

YEAR = 525_600.0
APPLICATIONS = 300
GOLDEN = 0.618034
"""Its multiples fall evenly between whole numbers: every third launch fails, not a third or so."""


class Span(NamedTuple):
    """Something that is so from one minute to another."""

    begin: float
    end: float
    zone: str = ""
    """Lost as a whole."""
    launched: str = ""
    """Other zones have taken over from this one, as far as they may."""
    part: int = -1
    nodes: float = 0.0
    """So many nodes of this part are missing."""
    share: float = 0.0
    """Of requests or applications, away whatever capacity there is."""


def simulate(serving: DataPlane, scenario: Scenario, years: int, seed: int = 1) -> float:
    """Minutes a year that lost machines, zones and spot capacity take."""
    fleet = scale_workers_to_peak(serving.workers, serving.demand.peak)
    drawn = _Draw(serving, fleet, scenario, years, random.Random(seed)).spans()
    spans = [span for span in drawn if span.end > span.begin]
    edges = sorted(
        [(span.begin, 1, i) for i, span in enumerate(spans)]
        + [(span.end, 0, i) for i, span in enumerate(spans)]
    )
    active: set[int] = set()
    unserved, since = 0.0, 0.0
    for minute, begins, which in edges:
        if active and minute > since:
            unserved += (minute - since) * _unserved(fleet, [spans[i] for i in active])
        since = minute
        (active.add if begins else active.discard)(which)
    return unserved / years


def _exposed(application: ApplicationReplicas) -> tuple[bool, bool, int]:
    """Lone pods first, then pods that nothing spreads."""
    return application.count > 1, application.spread, application.count


def _unserved(fleet: PeakCapacity, spans: list[Span]) -> float:
    lost = {span.zone for span in spans if span.zone}
    launched = lost and lost == {span.launched for span in spans if span.launched}
    missing = dict.fromkeys(range(len(fleet.parts)), 0.0)
    for span in spans:
        if span.part >= 0:
            missing[span.part] += span.nodes
    left = [0.0 for _ in fleet.carries]
    for i, part in enumerate(fleet.parts):
        if part.group.zone in lost:
            continue
        nodes = min(part.most, 1e6) if launched else max(0.0, part.nodes - missing[i])
        left = [has + nodes * share for has, share in zip(left, part.carries, strict=True)]
    short = max(0.0, 1 - min(left, default=1.0))
    return min(1.0, max(short, *(span.share for span in spans)))


class _Draw:
    def __init__(
        self, serving: DataPlane, fleet: PeakCapacity, s: Scenario, years: int, rng: random.Random
    ) -> None:
        self.serving, self.fleet, self.s, self.years, self.rng = serving, fleet, s, years, rng
        self.switch = s.load_balancer_switch_seconds / 60
        self.start = s.pod_start_seconds / 60
        self.evicted = (s.node_detect_seconds + s.node_evict_seconds) / 60
        self.asked = {
            NodeScaling.NONE: s.provision_node_group_seconds,
            NodeScaling.CLUSTER_AUTOSCALER: s.provision_cluster_autoscaler_seconds,
        }.get(serving.node_scaling, s.provision_karpenter_seconds) / 60
        self.group = s.provision_node_group_seconds / 60
        self.zones = sorted({part.group.zone for part in fleet.parts})
        self.pods = self._applications()
        self.launches = 0
        self.orders = cycle(permutations(self.zones))
        exposed = min(serving.demand.applications, key=_exposed)
        self.detach = s.node_detach_seconds / 60 if exposed.zonal_volume else 0.0

    def spans(self) -> Iterator[Span]:
        for i, part in enumerate(self.fleet.parts):
            refilled = part.group.refilled
            for t in self._times(part.nodes * self.s.instance_rate_per_year):
                # A scaling group sees a dead machine before Kubernetes gives up on its pods.
                new = min(
                    self.evicted + self.asked, max(self.evicted, self.group) if refilled else 1e9
                )
                yield Span(t, t + new + self.start, part=i, nodes=1)
                yield Span(t, t + self.switch, share=part.blind)
                yield Span(t, t + self.evicted + self.start + self.detach, share=self._alone(i))
            for t in self._times(part.spot * 12 * self.s.spot_interruption_fraction_per_month):
                new = min(self.asked, self.group if refilled else 1e9) + self.start
                yield Span(t, t + max(0, new - self.s.spot_notice_seconds / 60), part=i, nodes=1)
                yield Span(t, t + self.start, share=self._alone(i))
        for t in self._times(self.s.spot_reclaim_per_year):
            for i, part in enumerate(self.fleet.parts):
                reclaimed = part.spot / part.group.spot_types
                yield Span(t, t + self.s.spot_reclaim_minutes, part=i, nodes=reclaimed)
        for zone in self.zones:
            for t in self._times(self.s.zone_rate_per_year):
                yield from self._lost_zone(zone, t)

    def _times(self, per_year: float) -> list[float]:
        """One event somewhere in each stretch that has one on average: few years are enough."""
        count = round(per_year * self.years)
        return [(i + self.rng.random()) / count * self.years * YEAR for i in range(count)]

    def _lost_zone(self, zone: str, t: float) -> Iterator[Span]:
        event, ways = self.s.zone_mttr_hours * 60, self.serving.ways
        yield Span(t, t + event, zone=zone)
        entries = set(ways.load_balancer_zones)
        if entries == {zone} or (ways.nat is Nat.SINGLE and ways.nat_zone == zone):
            yield Span(t, t + event, share=1.0)
        yield Span(t, t + event, share=float(self._loses_quorum(zone)))
        blind = sum(p.nodes * p.blind for p in self.fleet.parts if p.group.zone == zone)
        yield Span(t, t + self.switch, share=blind)
        there = sum(all(each == zone for each, _ in pods) for pods in self.pods)
        yield Span(t, t + self.evicted + self.start, share=there / len(self.pods))
        spans = self.serving.groups_span_zones
        grows = spans or self.serving.node_scaling is not NodeScaling.NONE
        self.launches += 1
        if grows and self.launches * GOLDEN % 1 >= self.s.launch_failure_probability:
            new = self.evicted + self.asked
            new = min(new, max(self.evicted, self.group)) if spans else new
            yield Span(t + new + self.start, t + event, launched=zone)

    def _loses_quorum(self, lost: str) -> bool:
        """Deal the volumes to the AZs, in the next order for each outage."""
        order = next(self.orders)
        return any(
            app.zonal_volume
            and sum(order[n % len(order)] != lost for n in range(app.count)) < app.quorum
            for app in self.serving.demand.applications
        )

    def _applications(self) -> list[list[tuple[str, int]]]:
        """Where the pods of each application stand: zone and part."""
        like = min(self.serving.demand.applications, key=_exposed)
        parts = [(i, part) for i, part in enumerate(self.fleet.parts) if part.nodes]
        found = []
        for _ in range(APPLICATIONS):
            zones = self.rng.sample(self.zones, k=len(self.zones))
            pods = []
            for replica in range(like.count):
                spread = like.spread and like.count > 1
                here = [
                    (i, p)
                    for i, p in parts
                    if not spread or p.group.zone == zones[replica % len(zones)]
                ] or parts
                weights = [p.nodes * p.group.node.vcpu for _, p in here]
                i, part = self.rng.choices(here, weights)[0]
                pods.append((part.group.zone, i))
            found.append(pods)
        return found

    def _alone(self, part: int) -> float:
        """Share of applications whose only pod stands on one given node of a part."""
        lone = sum(len(pods) == 1 and pods[0][1] == part for pods in self.pods)
        return lone / len(self.pods) / max(1.0, self.fleet.parts[part].nodes)
