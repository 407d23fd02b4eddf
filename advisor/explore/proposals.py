"""Proposes designs for a workload and constraints: cheapest, most available and simplest."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import cache, partial
from itertools import combinations
from typing import Any, Final

from advisor import presets
from advisor.availability import budget_minutes
from advisor.catalog import Catalog
from advisor.cost import Line
from advisor.decisions import describe_region_change
from advisor.errors import AdvisorError
from advisor.explore.by_platform import SearchContext
from advisor.explore.fleets import Fleets, Pools, plan_fleets, with_node_groups
from advisor.explore.group_sizing import SAMPLE_PODS, PackingOverheads
from advisor.explore.platforms import apply_automatic_fixes
from advisor.explore.ranking import Proposal, select_proposals
from advisor.explore.requirements import DesignRequirements, NetworkAccess, PodRequests
from advisor.explore.resizing import grow_node_groups
from advisor.explore.search import DesignSearch
from advisor.explore.starting_designs import (
    find_closest_workload_profile,
    iter_starting_designs,
    name_proposal_platform,
    needs_one_nat_gateway,
)
from advisor.explore.unschedulable import UnschedulableWorkloadError
from advisor.explore.variable_settings import (
    MACHINES,
    SettingOption,
    VariableSetting,
    list_variable_settings,
)
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.addresses import compute_ip_headroom
from advisor.plan.capacity import compute_cluster_capacity
from advisor.plan.simulation import Method, Verdict, simulate_design
from advisor.plan.workloads import get_default_pod_requests
from advisor.rules import Severity

__all__ = [
    "Compromise",
    "DesignRequirements",
    "Proposal",
    "Proposals",
    "propose",
]

_POOLS: Final = "nodes.pools"
_NOTABLY_CHEAPER: Final = Decimal("0.99")


@dataclass(frozen=True, slots=True)
class Compromise:
    """The closest design after relaxing one or two constraints."""

    wishes: tuple[str, ...]
    proposal: Proposal

    @property
    def wish(self) -> str:
        """The relaxed constraints as text."""
        return " and ".join(self.wishes)


@dataclass(frozen=True, slots=True)
class Proposals:
    """The designs that meet all constraints or, if none does, the possible compromises."""

    fitting: tuple[Proposal, ...]
    compromises: tuple[Compromise, ...]
    profile: str
    """The workload profile that supplied traffic, log volume and similar values."""
    per_pod: tuple[float, float]
    """The default vCPUs and GiB per pod."""
    exact: bool
    addresses: float | None = None
    """The lowest ratio of free to needed IP addresses, at maximum size with one AZ down."""
    notes: tuple[str, ...] = ()
    """What the region changed in the proposals, and which platforms were skipped."""
    by_platform: tuple[Proposal, ...] = ()
    """The cheapest design of each platform, whatever the budget."""
    max_pod: PodRequests | None = None
    """The largest pod that fits on a node of every proposal."""
    graviton_saving_usd: Decimal | None = None
    """What the cheapest proposal would save per month on arm64, if that was not chosen."""

    @property
    def contradiction(self) -> tuple[str, ...]:
        """The constraints that conflict with each other. Relaxing any one resolves the conflict."""
        alone = [wish for each in self.compromises for wish in each.wishes if len(each.wishes) == 1]
        return tuple(alone) if len(alone) > 1 else ()


@dataclass(slots=True)
class _Candidates:
    """The Pareto-optimal designs of the platforms, before the budget is applied."""

    on_demand: list[Proposal] = field(default_factory=list)
    with_spot: list[Proposal] = field(default_factory=list)
    exact: bool = True
    unpriced: dict[str, Line] = field(default_factory=dict)
    """For each platform without a fully priced design, its first unpriced line."""
    unschedulable: dict[str, UnschedulableWorkloadError] = field(default_factory=dict)
    rejected: dict[str, str] = field(default_factory=dict)
    """For each platform whose designs all have errors, the first error."""
    overheads: PackingOverheads = field(default_factory=dict)

    def list_cheapest_by_platform(self) -> tuple[Proposal, ...]:
        """Return the cheapest design of each platform, cheapest first."""
        cheapest: dict[str, Proposal] = {}
        for each in sorted((*self.on_demand, *self.with_spot), key=lambda p: p.found.figures):
            cheapest.setdefault(each.platform, each)
        return tuple(cheapest.values())

    def describe_skipped_platforms(self) -> Iterator[str]:
        """Yield a sentence for each platform without a design."""
        yield from (f"Skipped {name}: {line.reason}." for name, line in self.unpriced.items())
        for name, error in self.unschedulable.items():
            yield f"Skipped {name}, which cannot run {error.reason}."
        yield from (f"Skipped {name} because of {error}." for name, error in self.rejected.items())


def propose(wishes: DesignRequirements, by: SearchContext) -> Proposals:
    """Return designs that fit the workload and constraints and have no errors.

    Raises:
        UnschedulableWorkloadError: No platform can run one of the workloads.
        AdvisorError: The Region has no prices.
    """
    if not by.catalog.book(wishes.region).priced_instance_types():
        raise AdvisorError(
            f"Cannot propose designs: no EC2 prices are available for {wishes.region}.",
            hint=(
                f"Run `k8s-advisor prices refresh --region {wishes.region}`, or choose another "
                f"Region."
            ),
        )

    @cache
    def search(unpaid: DesignRequirements) -> _Candidates:
        return _search_all_platforms(unpaid, by)

    def affordable(wanted: DesignRequirements) -> tuple[Proposal, ...]:
        """Filter the search results by budget, so that every budget can reuse one search."""
        candidates, limit = search(replace(wanted, budget_usd=None)), wanted.budget_usd
        on_demand, with_spot = (
            [p for p in each if limit is None or p.found.evaluation.bill.fits_budget(limit)]
            for each in (candidates.on_demand, candidates.with_spot)
        )
        selected = select_proposals(on_demand, with_spot, wanted)
        return tuple(_record_budget(_check_scheduling(p, wanted, by), limit, by) for p in selected)

    fitting = affordable(wishes)
    searched = search(replace(wishes, budget_usd=None))
    compromises = () if fitting else tuple(_find_compromises(wishes, affordable))
    rooms = [room.times for p in fitting if (room := compute_ip_headroom(p.design, by.catalog))]
    return Proposals(
        fitting=fitting,
        compromises=compromises,
        profile=find_closest_workload_profile(wishes.pods, by.catalog),
        per_pod=get_default_pod_requests(by.catalog),
        exact=searched.exact,
        addresses=min(rooms, default=None),
        notes=(
            *_describe_region(fitting or [each.proposal for each in compromises]),
            *searched.describe_skipped_platforms(),
        ),
        by_platform=searched.list_cheapest_by_platform(),
        max_pod=_find_max_pod(fitting, by.catalog),
        graviton_saving_usd=_compute_graviton_saving(fitting[0], wishes, by, searched.overheads)
        if fitting
        else None,
    )


def _check_scheduling(
    proposal: Proposal, wishes: DesignRequirements, by: SearchContext
) -> Proposal:
    """Simulate a proposal, and add the nodes that sizing from a sample of the pods missed."""
    design, survive = proposal.design, wishes.survive_zone
    estimate = not proposal.has_fixed_nodes and wishes.pods > SAMPLE_PODS
    if estimate or not design.workload.shapes:
        return replace(proposal, scheduling=Verdict(Method.BOUND))
    simulate = partial(simulate_design, catalog=by.catalog, peak=survive, lose_zone=survive)
    if simulate(design).fits is False:
        pools = design.nodes.pools
        running = with_node_groups(design, [p.model_copy(update={"min": p.desired}) for p in pools])
        grown = grow_node_groups(running, by.catalog).nodes.pools
        design = with_node_groups(
            design,
            [
                new if old.min else new.model_copy(update={"min": 0})
                for old, new in zip(pools, grown, strict=True)
            ],
        )
        proposal = replace(proposal, found=replace(proposal.found, evaluation=by.evaluate(design)))
    return replace(proposal, scheduling=simulate(design))


def _find_max_pod(proposals: Sequence[Proposal], catalog: Catalog) -> PodRequests | None:
    largest = [
        max((pool.node.left for pool in capacity.pools), key=lambda node: node.memory_gib)
        for each in proposals
        if (capacity := compute_cluster_capacity(each.design, catalog))
    ]
    if not largest:
        return None
    return PodRequests(
        float(min(node.vcpus for node in largest)), float(min(node.memory_gib for node in largest))
    )


def _compute_graviton_saving(
    cheapest: Proposal, wishes: DesignRequirements, by: SearchContext, overheads: PackingOverheads
) -> Decimal | None:
    """Return how much less the platform of ``cheapest`` costs with Graviton; None if no less."""
    if wishes.graviton:
        return None
    on_arm, candidates = replace(wishes, graviton=True), _Candidates(overheads=overheads)
    for design in iter_starting_designs(on_arm, by.catalog):
        if name_proposal_platform(design) == cheapest.platform:
            _search_platform(design, on_arm, by, candidates)
            break
    totals = [each.found.evaluation.bill.total for each in candidates.list_cheapest_by_platform()]
    total = cheapest.found.evaluation.bill.total
    return total - totals[0] if totals and totals[0] <= total * _NOTABLY_CHEAPER else None


def _describe_region(proposals: Sequence[Proposal]) -> list[str]:
    """Report the region's effect on what the search does not choose: control plane and backups."""
    notes = []
    for proposal in proposals:
        design = proposal.design
        preset = presets.load("eks-standard" if design.control_plane.managed else "ha-kops")
        without_nodes = paths.replace(preset, {"nodes.pools": []})
        notes += describe_region_change(without_nodes, design.placement.region)
    return list(dict.fromkeys(notes))


def _record_budget(proposal: Proposal, budget_usd: int | None, by: SearchContext) -> Proposal:
    """Return the proposal with ``budget_usd`` recorded in its design's goals."""
    if budget_usd is None:
        return proposal
    stated = {"goals.monthly_budget_usd": budget_usd}
    evaluation = by.evaluate(paths.replace(proposal.design, stated))
    return replace(proposal, found=replace(proposal.found, evaluation=evaluation))


def _find_compromises(
    wishes: DesignRequirements, affordable: Callable[[DesignRequirements], tuple[Proposal, ...]]
) -> Iterator[Compromise]:
    """Yield the designs that fit after relaxing one constraint, or two if one is not enough."""
    stated = {
        name: given_up
        for name, given_up in _list_constraint_relaxations(wishes).items()
        if given_up
    }
    for count in (1, 2):
        found = False
        for names in combinations(stated, count):
            less = replace(wishes, **{k: v for name in names for k, v in stated[name].items()})
            for proposal in affordable(less)[:1]:
                found = True
                yield Compromise(names, proposal)
        if found:
            return


def _list_constraint_relaxations(wishes: DesignRequirements) -> dict[str, dict[str, Any]]:
    """Return the changes that relax each constraint; empty for a constraint that is not active."""
    budget, percent = wishes.budget_usd, wishes.availability_percent
    return {
        "the budget": {"budget_usd": None} if budget is not None else {},
        "the availability": {"availability_percent": 90} if percent > 90 else {},
        "surviving the loss of a zone": {"survive_zone": False} if wishes.survive_zone else {},
        "the tool": {"tool": None} if wishes.tool else {},
    }


def _search_all_platforms(wishes: DesignRequirements, by: SearchContext) -> _Candidates:
    """Return the Pareto-optimal designs of every platform."""
    candidates = _Candidates()
    starts = tuple(iter_starting_designs(wishes, by.catalog))
    for done, design in enumerate(starts):
        by.progress(done, len(starts))
        _search_platform(design, wishes, by, candidates)
    if len(candidates.unschedulable) == len(starts):
        raise next(iter(candidates.unschedulable.values()))
    if len(candidates.unpriced) + len(candidates.unschedulable) == len(starts):
        line = next(iter(candidates.unpriced.values()))
        raise AdvisorError(
            f"Cannot compare designs in {wishes.region}: {line.reason}.",
            hint=f"Load the missing prices from AWS: {line.command}",
        )
    return candidates


def _search_platform(
    design: Design, wishes: DesignRequirements, by: SearchContext, candidates: _Candidates
) -> None:
    """Add the designs of one platform to ``candidates``, or the reason why it has none."""
    platform = name_proposal_platform(design)
    try:
        fleets = plan_fleets(design, wishes, by.catalog, candidates.overheads)
    except UnschedulableWorkloadError as error:
        candidates.unschedulable[platform] = error
        return
    search = _build_search(fleets, wishes, by)
    count = len(fleets.on_demand)
    found = False
    for options, proposals in (
        (range(count), candidates.on_demand),
        (range(count, count + len(fleets.with_spot)), candidates.with_spot),
    ):
        limited = search.limiting(MACHINES, options)
        for each in limited.front() if options else ():
            if not each.evaluation.findings.count(Severity.ERROR):
                proposals.append(Proposal((), platform, each))
                found = True
        candidates.exact &= limited.exact
    errors = [each for each in search.now.findings.fired if each.severity == Severity.ERROR]
    if not found and search.now.bill.is_lower_bound:
        candidates.unpriced[platform] = search.now.bill.unpriced[0]
    elif not found and errors:
        candidates.rejected[platform] = f"{errors[0].rule} {errors[0].title}"


def _build_search(fleets: Fleets, wishes: DesignRequirements, by: SearchContext) -> DesignSearch:
    """Create a search over the usual settings, in which the node groups change as a whole."""
    start = by.evaluate(fleets.design)
    start = apply_automatic_fixes(start, (), by.evaluate, by.rules, keep=("workload.", _POOLS))
    fixed_nat = needs_one_nat_gateway(wishes) or wishes.network is NetworkAccess.ISOLATED
    hold = {MACHINES, "pool-spot", *(["nat"] if fixed_nat else [])}
    options = tuple(map(_build_fleet_option, (*fleets.on_demand, *fleets.with_spot)))
    settings = (
        VariableSetting(MACHINES, "Node groups", options),
        *list_variable_settings(start.design, by.catalog, hold=hold),
    )
    most = budget_minutes(wishes.availability_percent / 100)
    return DesignSearch(start, by.evaluate, by.catalog, by.rules, by.parameters, settings, most)


def _build_fleet_option(pools: Pools) -> SettingOption:
    label = " + ".join(f"{pool.desired} x {pool.instance_types[0]}" for pool in pools)
    plain = [pool.model_dump(mode="json") for pool in pools]
    return SettingOption(label, {_POOLS: plain}, {_POOLS: pools})
