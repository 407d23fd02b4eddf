"""Computes the effect of every combination of failed AZs on the data plane.

Effects depend only on the design, so they are counted once and cached. Each scenario then applies
its probabilities to the counts. A set of AZs is a bit mask with the worker AZs in the low bits, so
the 64 combinations of six AZs take microseconds.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import lru_cache
from math import comb
from typing import NamedTuple

from advisor.availability.data_plane import ApplicationReplicas, DataPlane, Nat, NetworkPaths
from advisor.availability.peak_capacity import (
    NodeScaling,
    PeakCapacity,
    Shares,
    compute_unserved_fraction,
    scale_workers_to_peak,
)
from advisor.errors import AdvisorError

MAX_ZONES = 12
"""More AZs than any Region has. Beyond this, there are too many combinations to enumerate."""


class ZoneOutageEffect(NamedTuple):
    """The impact of a set of failed AZs. Each value is a fraction from 0 to 1."""

    blind: float = 0.0
    """The requests that fail until traffic shifts to the healthy AZs."""
    short: float = 0.0
    """The peak demand that is unserved until new nodes launch."""
    refilled: float = 0.0
    """The peak demand that is still unserved after new nodes launch."""
    moving: float = 0.0
    """The probability that an application has no replicas until its pods are rescheduled."""
    stranded: float = 0.0
    """The probability that an application is down until the AZs recover."""


_OUTAGE = ZoneOutageEffect(1.0, 1.0, 1.0, 1.0, 1.0)


class ZoneOutageRow(NamedTuple):
    """A count (``sets``) of AZ combinations that have the same size and effect."""

    lost: int
    lost_worker_zones: int
    effect: ZoneOutageEffect
    sets: int


class ZoneOutageTable(NamedTuple):
    """The effects of all combinations of failed AZs, in three cumulative steps.

    The first step considers only workers, the second adds the load balancer, and the third adds a
    single NAT gateway. Each step can only make an effect worse.
    """

    zones: int
    worker_zones: int
    workers: tuple[ZoneOutageRow, ...]
    with_load_balancer: tuple[ZoneOutageRow, ...]
    with_nat: tuple[ZoneOutageRow, ...]

    @property
    def survives_any_zone(self) -> bool:
        """Whether the workload survives any single AZ outage without launching nodes."""
        singles = [row.effect for row in self.with_nat if row.lost == 1]
        return not any(effect.short or effect.stranded for effect in singles)

    @property
    def short_of_one(self) -> int:
        """The number of AZs whose outage alone leaves too little worker capacity."""
        return sum(row.sets for row in self.workers if row.lost == 1 and row.effect.short)


@lru_cache(maxsize=512)
def zone_losses(serving: DataPlane) -> ZoneOutageTable:
    """Compute the effect of every combination of failed AZs.

    Raises:
        AdvisorError: The design has too many AZs or no workers.
    """
    fleet = scale_workers_to_peak(serving.workers, serving.demand.peak)
    workers = fleet.zones
    nat_zone = _single_nat_zone(serving.ways, workers)
    others = set(serving.ways.load_balancer_zones)
    if nat_zone:
        others.add(nat_zone)
    zones = [*workers, *sorted(others.difference(workers))]
    if len(zones) > MAX_ZONES:
        raise AdvisorError(
            f"The design lists {len(zones)} Availability Zones; the maximum is {MAX_ZONES}.",
            hint="List only the Availability Zones of one Region.",
        )
    bit = {zone: 1 << number for number, zone in enumerate(zones)}
    by_workers = _compute_worker_outage_effects(replace(serving, ways=NetworkPaths()))
    all_workers = len(by_workers) - 1
    alone = [by_workers[lost & all_workers] for lost in range(1 << len(zones))]
    balanced = _add_load_balancer_effects(serving.ways, alone, bit, all_workers)
    nat_bit = bit[nat_zone] if nat_zone else 0
    routed = [_OUTAGE if lost & nat_bit else effect for lost, effect in enumerate(balanced)]
    return ZoneOutageTable(
        len(zones),
        len(workers),
        *(_group_identical_effects(effects, all_workers) for effects in (alone, balanced, routed)),
    )


def _single_nat_zone(ways: NetworkPaths, workers: Sequence[str]) -> str | None:
    if ways.nat is not Nat.SINGLE or not ways.needs_egress:
        return None
    return ways.nat_zone or workers[0]


# A search evaluates the same nodes with many different load balancers.
@lru_cache(maxsize=64)
def _compute_worker_outage_effects(serving: DataPlane) -> tuple[ZoneOutageEffect, ...]:
    """Return the effect of each set of failed worker AZs, indexed by its bit mask."""
    fleet = scale_workers_to_peak(serving.workers, serving.demand.peak)
    zones = fleet.zones
    scales = serving.node_scaling is not NodeScaling.NONE or serving.groups_span_zones
    blocking = sum(1 << number for number, zone in enumerate(zones) if zone in serving.launch_zones)
    here = [[part for part in fleet.parts if part.group.zone == zone] for zone in zones]
    blind = _sums_of_subsets([(sum(p.nodes * p.blind for p in parts),) for parts in here])
    now = _sums_of_subsets(
        [_sum_node_capacity(fleet, ((p.nodes, p.carries) for p in ps)) for ps in here]
    )
    most = _sums_of_subsets(
        [_sum_node_capacity(fleet, ((p.most, p.carries) for p in ps)) for ps in here]
    )
    everything = len(now) - 1
    homes = [
        _build_application_zones(app, serving, fleet, zones) for app in serving.demand.applications
    ]
    effects = [ZoneOutageEffect()]
    for lost in range(1, everything):
        left = everything ^ lost
        short = compute_unserved_fraction(now[left])
        launches = scales and not lost & blocking
        effects.append(
            ZoneOutageEffect(
                blind=blind[lost][0],
                short=short,
                refilled=min(short, compute_unserved_fraction(most[left])) if launches else short,
                moving=max(
                    (home.probability_all_replicas_lost(lost) for home in homes), default=0.0
                ),
                stranded=max((home.probability_stranded(lost) for home in homes), default=0.0),
            )
        )
    return (*effects, _OUTAGE)


class _ApplicationZones(NamedTuple):
    """An application's AZs as bit masks: where it can run and where it currently has nodes."""

    application: ApplicationReplicas
    may_run: int
    stands: int
    vcpu: tuple[Shares, ...]
    """The vCPUs of its eligible nodes in each set of AZs."""

    def probability_stranded(self, lost: int) -> float:
        """Return the probability that too few replicas can run until the AZs ``lost`` recover."""
        application = self.application
        if self.may_run & lost == self.may_run:
            return 1.0
        if not application.zonal_volume:
            return 0.0
        # The replicas are spread evenly, and any of the AZs can be one that holds one more.
        zones, failed = self.stands.bit_count(), (self.stands & lost).bit_count()
        each, extra = divmod(application.count, zones)
        spare = application.count - application.quorum - each * failed
        ways = (
            comb(failed, hit) * comb(zones - failed, extra - hit)
            for hit in range(max(0, spare + 1), extra + 1)
        )
        return sum(ways) / comb(zones, extra)

    def probability_all_replicas_lost(self, lost: int) -> float:
        """Return the probability that every replica runs in the AZs ``lost``.

        Spread replicas use as many AZs as possible. Other replicas are placed on random nodes.
        """
        replicas, zones = self.application.count, self.stands.bit_count()
        if self.application.spread and replicas > 1:
            return probability_all_chosen_lost(
                min(replicas, zones), zones, (self.stands & lost).bit_count()
            )
        whole = self.vcpu[-1][0]
        return float((self.vcpu[lost][0] / whole) ** replicas) if whole else 0.0


def _build_application_zones(
    application: ApplicationReplicas, serving: DataPlane, fleet: PeakCapacity, zones: Sequence[str]
) -> _ApplicationZones:
    may_run = stands = 0
    vcpu = [0.0] * len(zones)
    for place in serving.home(application):
        group, nodes = fleet.parts[place].group, fleet.parts[place].nodes
        number = zones.index(group.zone)
        may_run |= 1 << number
        stands |= (1 << number) if nodes else 0
        vcpu[number] += nodes * group.node.vcpu
    sums = _sums_of_subsets([(each,) for each in vcpu])
    return _ApplicationZones(application, may_run, stands or may_run, tuple(sums))


def _sum_node_capacity(fleet: PeakCapacity, parts: Iterable[tuple[float, Shares]]) -> Shares:
    found = [0.0] * len(fleet.carries)
    for nodes, shares in parts:
        for position, share in enumerate(shares):
            found[position] += nodes * share if share else 0.0
    return tuple(found)


def _sums_of_subsets(rows: Sequence[Shares]) -> list[Shares]:
    sums: list[Shares] = [tuple(0.0 for _ in rows[0])]
    for row in rows:
        sums += [tuple(a + b for a, b in zip(known, row, strict=True)) for known in sums]
    return sums


def _add_load_balancer_effects(
    ways: NetworkPaths, alone: Sequence[ZoneOutageEffect], bit: dict[str, int], all_workers: int
) -> list[ZoneOutageEffect]:
    """Return the effects with load balancer AZ failures included.

    Without cross-zone load balancing, a worker AZ with no load balancer node gets no traffic, so
    its capacity does not help in an outage. If that applies to every worker AZ, the design never
    works. That is reported as a finding, and only the load balancer outage is counted here.
    """
    entries = sum(bit[zone] for zone in set(ways.load_balancer_zones))
    if not entries:
        return list(alone)
    served, idle = entries & all_workers, all_workers & ~entries
    if ways.cross_zone or not served:
        return [effect if entries & ~lost else _OUTAGE for lost, effect in enumerate(alone)]
    effects = []
    for lost in range(len(alone)):
        if served & ~lost:
            effects.append(alone[lost | idle if lost else 0])
        else:
            effects.append(_OUTAGE)
    return effects


def _group_identical_effects(
    effects: Sequence[ZoneOutageEffect], all_workers: int
) -> tuple[ZoneOutageRow, ...]:
    counts = Counter(
        (lost.bit_count(), (lost & all_workers).bit_count(), effect)
        for lost, effect in enumerate(effects)
        if lost
    )
    return tuple(ZoneOutageRow(*row, sets) for row, sets in counts.items())


def probability_all_chosen_lost(chosen: int, of: int, lost: int) -> float:
    """Return the probability that ``chosen`` distinct items out of ``of`` are all ``lost``."""
    return comb(lost, chosen) / comb(of, chosen)
