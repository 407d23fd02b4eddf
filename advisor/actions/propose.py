"""Propose designs for a workload, a budget and the failures that it must survive."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import BinaryIO, Final

from advisor.actions.context import Context, StrPath, path_list
from advisor.actions.workload import read_workload, workload_from_totals, workload_requirements
from advisor.catalog import Catalog
from advisor.errors import (
    AdvisorError,
)
from advisor.explore import proposals
from advisor.explore.proposals import DesignRequirements, Proposals
from advisor.explore.requirements import PodRequests, complete_goals
from advisor.formats.workloads import WorkloadTotals
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.infrastructure import Placement
from advisor.model.text import printable
from advisor.model.vocabulary import Environment, Purchase, ScenarioId, Tool
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.scenarios import get_scenario
from advisor.store.designs import DesignStore, SavedDesignFile

_DEFAULT_PODS: Final = 100
_MAX_PODS: Final = 150_000


@dataclass(frozen=True, slots=True)
class ProposalResult:
    """The designs that meet the requirements, or the closest compromises if none does."""

    workload: WorkloadTotals
    requirements: DesignRequirements
    proposals: Proposals = field(repr=False)

    @property
    def designs(self) -> dict[str, Design]:
        """The designs by what they are best at, such as ``cheapest``; empty if none fits."""
        return {
            title: proposal.found.evaluation.design
            for proposal in self.proposals.fitting
            for title in proposal.titles
        }

    @property
    def recommended(self) -> Design | None:
        """The one of ``designs`` to choose; None if none fits."""
        proposal = self.proposals.recommended
        return proposal.design if proposal else None

    @property
    def compromises(self) -> dict[str, Design]:
        """If no design fits: the closest designs, by the requirement that each one drops."""
        return {
            each.wish: each.proposal.found.evaluation.design for each in self.proposals.compromises
        }

    @property
    def estimated_pods(self) -> dict[str, int]:
        """The number of pods whose ``vcpus`` and ``memory`` requests had to be estimated."""
        return {"vcpus": self.workload.without_cpu, "memory": self.workload.without_memory}


def propose(
    context: Context | None = None,
    *,
    pods: int | None = None,
    vcpus: float | None = None,
    memory_gib: float | None = None,
    manifests: Sequence[StrPath] = (),
    budget_usd: int | None = None,
    availability_percent: float | None = None,
    region: str | None = None,
    tool: str | None = None,
    survive_zone: bool | None = None,
    commitment: str = "on-demand",
    node_fee_usd: float | None = None,
    environment: str | None = None,
    peak_factor: float | None = None,
    hours_per_week: int = HOURS_PER_WEEK,
    largest_pod: tuple[float, float] | None = None,
    spot: bool = True,
    graviton: bool = False,
    required_scenarios: Sequence[str] = (),
    stdin: BinaryIO | None = None,
    progress: Callable[[int, int], None] | None = None,
) -> ProposalResult:
    """Search for the cheapest, the most resilient and the lowest-maintenance design.

    Args:
        context: Prices, rules and date (default: ``Context.create()``).
        pods: The number of pods (default: 100).
        vcpus: Total CPU requests (default: estimated from ``pods``).
        memory_gib: Total memory requests (default: estimated from ``pods``).
        manifests: Files or directories to read the workload from, instead of the three totals.
        budget_usd: The maximum monthly cost.
        availability_percent: The availability target (default: 99.9, or 99 in development).
        region: The AWS Region (default: that of the settings, or eu-central-1).
        tool: Propose only designs that this tool can create.
        survive_zone: Require enough capacity for peak load after an AZ fails (default: true,
            except in development and for part-time clusters).
        commitment: The purchase option of non-Spot instances, such as "savings-plan-1y".
        node_fee_usd: A monthly license fee per worker node.
        environment: "production", "staging" or "development" (default: development if
            ``survive_zone`` is false and the availability target is at most 99, else production).
        peak_factor: Peak demand as a multiple of the requests (default: 1.5).
        hours_per_week: The hours that the pods run. Node groups scale to zero in between.
        largest_pod: The vCPUs and GiB that the largest of ``pods`` requests.
        spot: Allow Spot Instances for stateless pods.
        graviton: Run the pods that select no CPU architecture on arm64.
        required_scenarios: Further failure scenarios to survive, such as "no-launches".
        stdin: The stream to read for a manifest named ``-``.
        progress: Called with the number of finished searches and their total.

    Raises:
        AdvisorError: An argument is invalid or, with exit code 1, a workload cannot be scheduled.
    """
    context = context or Context.create()
    _require_range("pods", pods, 1, _MAX_PODS)
    _require_range("vcpus", vcpus, 0, 10**6)
    _require_range("memory_gib", memory_gib, 0, 10**7)
    _require_range("budget_usd", budget_usd, 1, 10**9)
    _require_range("availability_percent", availability_percent, 90, 99.9999)
    _require_range("node_fee_usd", node_fee_usd, 0, 100_000)
    _require_range("peak_factor", peak_factor, 1, 100)
    _require_range("hours_per_week", hours_per_week, 1, HOURS_PER_WEEK)
    for amount in largest_pod or ():
        _require_range("largest_pod", amount, 0, 100_000)
    _require_choice("tool", tool, list(Tool))
    _require_choice("commitment", commitment, list(Purchase))
    _require_choice("environment", environment, list(Environment))
    scenarios = _resolve_scenarios(required_scenarios)
    if ScenarioId.ZONE in scenarios:
        if survive_zone is False:
            raise AdvisorError(
                'Cannot require the scenario "zone" and waive surviving an AZ outage.',
                hint="Remove --no-survive-zone or --survive zone.",
            )
        survive_zone = True
    if not manifests:
        workload = workload_from_totals(pods or _DEFAULT_PODS, vcpus, memory_gib)
    elif {pods, vcpus, memory_gib} == {None} and largest_pod is None:
        workload = read_workload(path_list(manifests), stdin)
    else:
        raise AdvisorError(
            "Cannot combine manifests with pods, vcpus, memory_gib or largest_pod. Describe the "
            "workload either with manifests or with these figures."
        )
    region = region or context.settings.region or str(Placement().region)
    context.catalog.region(region)  # rejects an unknown region and suggests similar ones
    goals = complete_goals(
        Environment(environment) if environment else None,
        availability_percent,
        survive_zone,
        hours_per_week,
    )
    largest = PodRequests(*largest_pod) if largest_pod else None
    requirements = replace(
        build_requirements(workload, region, context.catalog, largest, peak_factor),
        **goals._asdict(),
        budget_usd=budget_usd,
        tool=Tool(tool) if tool else None,
        commitment=Purchase(commitment),
        node_fee_usd=node_fee_usd,
        spot=spot,
        graviton=graviton,
        required_scenarios=tuple(each for each in scenarios if each != ScenarioId.ZONE),
    )
    judgement = replace(context.judgement, progress=progress) if progress else context.judgement
    return ProposalResult(workload, requirements, proposals.propose(requirements, judgement))


def _resolve_scenarios(names: Sequence[str]) -> tuple[ScenarioId, ...]:
    """Return the named scenarios in display order. A name may also be a comma-separated list."""
    names = [names] if isinstance(names, str) else names
    named = {get_scenario(printable(part.strip())).id for name in names for part in name.split(",")}
    return tuple(each for each in ScenarioId if each in named)


def build_requirements(
    load: WorkloadTotals,
    region: str,
    catalog: Catalog,
    largest_pod: PodRequests | None = None,
    peak_factor: float | None = None,
) -> DesignRequirements:
    """Return the requirements of a workload, with the default goals.

    Raises:
        AdvisorError: The workload is too large, or ``largest_pod`` contradicts the totals.
    """
    if load.pods > _MAX_PODS:
        raise AdvisorError(
            f"Cannot propose designs for {load.pods:,} pods: Kubernetes supports up to "
            f"{_MAX_PODS:,} in a cluster.",
            hint="Split the workload across several clusters.",
        )
    requirements = DesignRequirements(
        **workload_requirements(load, catalog),
        region=region,
        peak_factor=peak_factor,
        estimated_requests=2 * max(load.without_cpu, load.without_memory) > load.pods,
    )
    if largest_pod is None:
        return requirements
    pods = requirements.pods
    return replace(
        requirements,
        largest_pod=largest_pod,
        vcpus=_include_pod(requirements.vcpus, pods, largest_pod.vcpus, "vCPUs", load.without_cpu),
        memory_gib=_include_pod(
            requirements.memory_gib, pods, largest_pod.memory_gib, "GiB", load.without_memory
        ),
    )


def _include_pod(total: float, pods: int, largest: float, unit: str, estimated: int) -> float:
    """Return a total that includes the largest pod. A total that was given must already do so."""
    average = total / pods
    if estimated:
        return round(min(average, largest) * (pods - 1) + largest, 3)
    if not average - 0.001 <= largest <= total:
        raise AdvisorError(
            f"Invalid largest pod of {largest:g} {unit}: expected between the average pod "
            f"({average:g}) and the total ({total:g})."
        )
    return total


def save_proposals(
    result: ProposalResult, prefix: str, store: DesignStore
) -> Iterator[SavedDesignFile]:
    """Save each proposed design under a name such as ``PREFIX-cheapest``, yielding as it goes."""
    for proposal in result.proposals.fitting:
        name = f"{prefix}-{proposal.titles[0].replace(' ', '-')}"
        yield store.save(name, paths.replace(proposal.found.evaluation.design, {"name": name}))


def _require_choice(name: str, value: str | None, choices: Sequence[str]) -> None:
    if value is not None and value not in choices:
        raise AdvisorError(f'Invalid {name} "{printable(value)}": expected {", ".join(choices)}.')


def _require_range(name: str, value: float | None, low: float, high: float) -> None:
    if value is not None and not low <= value <= high:
        raise AdvisorError(f"Invalid {name} {value}: expected {low:,} to {high:,}.")
