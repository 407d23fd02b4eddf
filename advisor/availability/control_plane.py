"""Estimates Kubernetes API downtime from quorum loss, outages, maintenance and common causes.

Running pods survive an API outage, but scaling, self-healing and deployments stop.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import lru_cache
from math import comb
from typing import NamedTuple

from advisor.availability import cause
from advisor.availability.cause import DowntimeCauseModel, EventFrequency
from advisor.availability.common_causes import build_api_common_causes, build_region_outage_cause
from advisor.availability.estimate import MINUTES_PER_YEAR, DowntimeBreakdown
from advisor.availability.parameters import Parameters, load_availability_data
from advisor.availability.scenario import Scenario
from advisor.errors import AdvisorError
from advisor.model.values.quorum import quorum
from advisor.text import format_count

# Closed-form quorum model. AZs fail completely and independently, and members in the healthy AZs
# fail independently. Members are interchangeable, so AZ states that leave the same number of
# members are merged into a small table.


def count_tolerated_failures(members: int) -> int:
    """Return how many members can fail without losing quorum: 1 of 3, 1 of 4, 2 of 5."""
    return members - quorum(members)


class MemberLayout(NamedTuple):
    """The distribution of API servers and etcd members across AZs.

    ``zones`` has one pair per AZ: separate API servers and etcd members. A node with stacked etcd
    counts only as an etcd member, because an API server is available whenever etcd has quorum.
    """

    zones: tuple[tuple[int, int], ...]

    @classmethod
    def of(
        cls, api_zones: Iterable[str], etcd_zones: Iterable[str], *, stacked: bool
    ) -> MemberLayout:
        """Build a layout from the AZ of each member. Equivalent layouts compare equal."""
        etcd = list(etcd_zones)
        api = [] if stacked else list(api_zones)
        pairs = ((api.count(zone), etcd.count(zone)) for zone in {*api, *etcd})
        return cls(tuple(sorted(pairs, reverse=True)))

    @property
    def api(self) -> int:
        """The number of API servers that run separately from etcd."""
        return sum(api for api, _ in self.zones)

    @property
    def etcd(self) -> int:
        """The number of etcd members."""
        return sum(etcd for _, etcd in self.zones)


class OutageProbability(NamedTuple):
    """The probability that the control plane is down, split by cause."""

    member_failures: float
    """All AZs are healthy, but too many members have failed."""
    zone_loss: float
    """At least one AZ has failed, and too few members remain."""

    @property
    def total(self) -> float:
        """Probability that the control plane is down."""
        return self.member_failures + self.zone_loss


@lru_cache(maxsize=4096)
def compute_outage_probability(
    layout: MemberLayout, instance_down: float, zone_down: float
) -> OutageProbability:
    """Return the outage probability by enumerating AZ states and binomial member failures.

    ``instance_down`` and ``zone_down`` are probabilities (rate x MTTR / one year). The function
    sums the failing states, because subtracting the working states from 1 would lose the precision
    that distinguishes good layouts.
    """
    whole = (layout.api, layout.etcd)
    api_needed, etcd_needed = min(1, layout.api), quorum(layout.etcd)
    member_failures = zone_loss = 0.0
    for (api, etcd), probability in _compute_surviving_member_distribution(
        layout, zone_down
    ).items():
        no_api = probability_too_few_members_up(api, api_needed, instance_down)
        no_quorum = probability_too_few_members_up(etcd, etcd_needed, instance_down)
        fails = probability * (no_api + no_quorum - no_api * no_quorum)
        if (api, etcd) == whole:
            member_failures += fails
        else:
            zone_loss += fails
    return OutageProbability(member_failures, zone_loss)


def _compute_surviving_member_distribution(
    layout: MemberLayout, zone_down: float
) -> dict[tuple[int, int], float]:
    """Return the probability of each (API servers, etcd members) count in the healthy AZs."""
    states = {(0, 0): 1.0}
    for api_here, etcd_here in layout.zones:
        merged: dict[tuple[int, int], float] = {}
        for (api, etcd), probability in states.items():
            kept = (api + api_here, etcd + etcd_here)
            merged[kept] = merged.get(kept, 0.0) + probability * (1 - zone_down)
            merged[api, etcd] = merged.get((api, etcd), 0.0) + probability * zone_down
        states = merged
    return states


@lru_cache(maxsize=4096)
def probability_too_few_members_up(members: int, needed: int, instance_down: float) -> float:
    """Return the probability that fewer than ``needed`` of ``members`` are up."""
    if members < needed:
        return 1.0
    return sum(
        comb(members, up) * (1 - instance_down) ** up * instance_down ** (members - up)
        for up in range(needed)
    )


_INSTANCE = ("instance.rate_per_year", "instance.mttr_minutes")
_ZONE = ("zone.rate_per_year", "zone.mttr_hours")


class ControlPlane(NamedTuple):
    """The control plane properties that determine API downtime.

    ``api_zones`` and ``etcd_zones`` have one AZ per node or member, and describe the same nodes if
    etcd is ``stacked``. They are ignored if ``managed``. ``provisioned``: an EKS Provisioned
    Control Plane, which has a higher SLA. ``warm_standby``: a running instance takes over during
    maintenance. ``planned_rolls_per_year`` overrides the parameter ``planned_roll.per_year``.
    ``staged``: upgrades are blue/green. ``rehearsed``: an etcd restore has been tested.
    """

    managed: bool = False
    provisioned: bool = False
    api_zones: tuple[str, ...] = ()
    etcd_zones: tuple[str, ...] = ()
    stacked: bool = True
    warm_standby: bool = False
    planned_rolls_per_year: float | None = None
    staged: bool = False
    rehearsed: bool = False

    @property
    def layout(self) -> MemberLayout:
        """The distribution of members across AZs.

        Raises:
            AdvisorError: There are no members, or stacked etcd and API server AZs differ.
        """
        if self.managed:
            return build_eks_member_layout()
        if not self.etcd_zones or not self.api_zones:
            raise AdvisorError(
                "A self-managed control plane needs at least one API server and one etcd member.",
                hint="Set an Availability Zone for each, or use EKS (control_plane.managed: true).",
            )
        if self.stacked and sorted(self.api_zones) != sorted(self.etcd_zones):
            raise AdvisorError(
                "Stacked etcd members must use the same Availability Zones as the API servers.",
                hint="List the same zones for both, or set `etcd.topology: dedicated`.",
            )
        return MemberLayout.of(self.api_zones, self.etcd_zones, stacked=self.stacked)

    @property
    def interrupting_machines(self) -> int:
        """The number of instances whose planned replacement causes API downtime.

        These are a single API server, and each member of an etcd cluster with one or two members.
        """
        if self.managed:
            return 0
        layout = self.layout
        etcd = 0 if count_tolerated_failures(layout.etcd) else layout.etcd
        return etcd + (1 if layout.api == 1 else 0)


def build_eks_member_layout() -> MemberLayout:
    """Return the minimum layout that AWS documents for EKS, across three AZs."""
    facts = load_availability_data()["managed_control_plane"]
    zones = [f"zone {number}" for number in range(1, facts["zones"] + 1)]
    api = [zones[i % len(zones)] for i in range(facts["api_members"])]
    etcd = [zones[i % len(zones)] for i in range(facts["etcd_members"])]
    return MemberLayout.of(api, etcd, stacked=False)


@lru_cache(maxsize=512)
def estimate_api_downtime(control_plane: ControlPlane, parameters: Parameters) -> DowntimeBreakdown:
    """Estimate Kubernetes API downtime in minutes per year.

    The closed form is ``1 - (1 - region) x sum over AZ states of P(state) x P(members up >=
    quorum)``. Planned maintenance, correlated failures (beta factor) and common causes are added to
    it. Set ``member.shared_failure_fraction`` and ``common_cause.minutes`` to 0 to remove the last
    two.

    EKS uses the same formula and assumed rates with the layout that AWS documents, because no other
    data is available. Its 99.95% SLA is a credit threshold and is not used. No maintenance downtime
    is counted, because AWS replaces members behind the endpoint.

    Raises:
        AdvisorError: The layout is invalid (see ``ControlPlane.layout``).
    """
    return cause.build_downtime_breakdown(iter_api_downtime_causes(control_plane), parameters)


def api_minutes(control_plane: ControlPlane, scenario: Scenario) -> float:
    """Return the total API downtime in one scenario. Raises if the layout is invalid."""
    return cause.sum_downtime_minutes(iter_api_downtime_causes(control_plane), scenario)


def iter_api_downtime_causes(control_plane: ControlPlane) -> Iterator[DowntimeCauseModel]:
    """Yield the causes of API downtime, starting with member failures."""
    layout = control_plane.layout
    yield _build_member_failure_cause(control_plane, layout)
    yield _build_zone_outage_cause(layout)
    yield build_region_outage_cause()
    yield _build_correlated_failure_cause(layout)
    yield _build_maintenance_cause(control_plane)
    yield from build_api_common_causes(
        managed=control_plane.managed,
        staged=control_plane.staged,
        rehearsed=control_plane.rehearsed,
    )


def _outage_probability_in_scenario(layout: MemberLayout, scenario: Scenario) -> OutageProbability:
    return compute_outage_probability(layout, scenario.instance_down, scenario.zone_down)


def _describe_members(layout: MemberLayout) -> str:
    if not layout.api:
        return f"{format_count(layout.etcd, 'control plane node')} with stacked etcd"
    return (
        f"{format_count(layout.api, 'API server')} and {format_count(layout.etcd, 'etcd member')}"
    )


def _build_member_failure_cause(
    control_plane: ControlPlane, layout: MemberLayout
) -> DowntimeCauseModel:
    runs = " managed by AWS" if control_plane.managed else ""
    alone = count_tolerated_failures(layout.etcd) == 0
    return DowntimeCauseModel(
        "member_failures",
        "Control plane node failures",
        (*_INSTANCE, *_ZONE, "region.rate_per_year", "region.mttr_hours"),
        lambda s: (
            (1 - s.region_down)
            * _outage_probability_in_scenario(layout, s).member_failures
            * MINUTES_PER_YEAR
        ),
        lambda s: (
            f"{_describe_members(layout)}{runs}; quorum is {quorum(layout.etcd)} of "
            f"{layout.etcd}. With all "
            f"AZs healthy, each instance fails {s.instance_rate_per_year:g} times per year for "
            f"{s.instance_mttr_minutes:g} min."
        ),
        (lambda s: EventFrequency(s.instance_rate_per_year * layout.etcd)) if alone else None,
    )


def _build_zone_outage_cause(layout: MemberLayout) -> DowntimeCauseModel:
    spread = "+".join(str(etcd) for _, etcd in layout.zones if etcd)
    taking = sum(layout.etcd - etcd < quorum(layout.etcd) for _, etcd in layout.zones)
    effect = (
        "Losing the largest AZ breaks quorum" if taking else "Quorum survives any one AZ outage"
    )
    return DowntimeCauseModel(
        "zone_loss",
        "AZ outages",
        (*_INSTANCE, *_ZONE, "region.rate_per_year", "region.mttr_hours"),
        lambda s: (
            (1 - s.region_down)
            * _outage_probability_in_scenario(layout, s).zone_loss
            * MINUTES_PER_YEAR
        ),
        lambda s: (
            f"etcd members per AZ: {spread}. {effect}. Each AZ fails "
            f"{s.zone_rate_per_year:g} times per year for {s.zone_mttr_hours:g} h. "
            "All combinations of failed AZs are counted."
        ),
        (lambda s: EventFrequency(s.zone_rate_per_year * taking)) if taking else None,
    )


def _build_correlated_failure_cause(layout: MemberLayout) -> DowntimeCauseModel:
    """Build the beta-factor cause, which applies only to redundant layouts."""
    redundant = count_tolerated_failures(layout.etcd) > 0

    def rate(scenario: Scenario) -> float:
        shared = scenario.member_shared_failure_fraction * scenario.instance_rate_per_year
        return shared if redundant else 0.0

    def explanation(base: Scenario) -> str:
        if not redundant:
            return "Not counted separately, because losing any one member already causes an outage."
        return (
            f"{base.member_shared_failure_fraction * 100:.3g}% of the "
            f"{base.instance_rate_per_year:g} "
            f"instance failures per year affect all members at once, for "
            f"{base.instance_mttr_minutes:g} min each. "
            "This corrects the quorum estimate, which assumes independent failures."
        )

    return DowntimeCauseModel(
        "shared_failures",
        "Correlated node failures",
        ("member.shared_failure_fraction", *_INSTANCE),
        lambda s: rate(s) * s.instance_mttr_minutes,
        explanation,
        lambda s: EventFrequency(rate(s)),
    )


def _build_maintenance_cause(control_plane: ControlPlane) -> DowntimeCauseModel:
    machines = control_plane.interrupting_machines
    standby = control_plane.warm_standby
    length = "planned_roll.standby_minutes" if standby else "planned_roll.minutes"
    own = control_plane.planned_rolls_per_year

    def rolls(scenario: Scenario) -> float:
        return scenario.planned_roll_per_year if own is None else own

    def minutes_each(scenario: Scenario) -> float:
        full = scenario.planned_roll_minutes
        return min(scenario.planned_roll_standby_minutes, full) if standby else full

    def explanation(base: Scenario) -> str:
        if control_plane.managed:
            return (
                "AWS replaces control plane instances behind the endpoint, so no downtime is "
                "counted."
            )
        if machines == 0:
            return "The remaining members keep serving while one member is replaced."
        return (
            f"{rolls(base):g} rolling updates per year x {minutes_each(base):g} min x "
            f"{format_count(machines, 'non-redundant instance')}"
            + (", with failover to a warm standby." if standby else ".")
        )

    return DowntimeCauseModel(
        "planned",
        "Planned maintenance",
        (length,) if own is not None else ("planned_roll.per_year", length),
        lambda s: rolls(s) * minutes_each(s) * machines,
        explanation,
        lambda s: EventFrequency(rolls(s) * machines),
    )
