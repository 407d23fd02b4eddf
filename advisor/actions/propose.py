"""Propose designs for a workload, a budget and the failures that it must survive."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, BinaryIO

from advisor.actions.company_defaults import CompanyDefaults, find_defaults
from advisor.actions.context import Context, StrPath, path_list
from advisor.actions.need_arguments import document_needs
from advisor.actions.open_needs import list_open_needs
from advisor.actions.requirements import convert_needs, load_workload
from advisor.decisions.needs.declarations import parse_needs
from advisor.formats.workloads import WorkloadTotals
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.needs.open_needs import OpenNeed
from advisor.model.sections.infrastructure import Placement
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.recommend.context import DerivationContext
from advisor.recommend.needs import complete_goals
from advisor.recommend.proposals import proposing
from advisor.recommend.proposals.proposing import DesignRequirements, Proposals
from advisor.recommend.proposals.titles import LEAN, RECOMMENDED
from advisor.store.designs import DesignStore, SavedDesignFile

if TYPE_CHECKING:
    from advisor.formats.vpc.selection import VpcSelection


@dataclass(frozen=True, slots=True)
class ProposalResult:
    """The designs that meet the requirements, or the closest compromises if none does."""

    workload: WorkloadTotals
    requirements: DesignRequirements
    proposals: Proposals = field(repr=False)
    open_needs: tuple[OpenNeed, ...] = ()
    """What the workload needs, and the recommended design does not meet or model."""
    notes_on_defaults: tuple[str, ...] = ()
    """For each file of defaults: its name, and the answers that the designs have from it."""

    @property
    def designs(self) -> dict[str, Design]:
        """The designs by what they are best at, such as ``cheapest``; empty if none fits."""
        fitting, recommended = self.proposals.fitting, self.recommended
        designs = {title: proposal.design for proposal in fitting for title in proposal.titles}
        return designs | {RECOMMENDED: recommended} if recommended else designs

    def confirm(self) -> ProposalResult:
        """Return this result. An export warns if an alternative lacks a node."""
        return self

    @property
    def recommended(self) -> Design | None:
        """The one of ``designs`` to choose; None if none fits."""
        proposal = self.proposals.recommended
        return proposal.design if proposal else None

    @property
    def lean(self) -> Design | None:
        """For a small production workload: a cheaper design that gives up assumed goals."""
        proposal = self.proposals.lean
        return proposal.design if proposal else None

    @property
    def compromises(self) -> dict[str, Design]:
        """If no design fits: the closest designs, by the requirement that each one drops."""
        return {each.wish: each.proposal.design for each in self.proposals.compromises}

    @property
    def estimated_pods(self) -> dict[str, int]:
        """The number of pods whose ``vcpus`` and ``memory`` requests had to be estimated."""
        return {"vcpus": self.workload.without_cpu, "memory": self.workload.without_memory}


# The needs that are spelled out were released with these types. Later ones need no entry.
@document_needs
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
    zone_capacity: str | None = None,
    network: str = "public",
    control_plane_access: bool = False,
    stdin: BinaryIO | None = None,
    progress: Callable[[int, int], None] | None = None,
    aws_operates_nodes: bool = False,
    steady_demand: bool = False,
    vpc: VpcSelection | None = None,
    use_defaults: bool = True,
    **further_needs: Any,
) -> ProposalResult:
    """Recommend a design, beside the cheapest, the most resilient and the simplest one.

    Args:
        context: Prices, rules and date (default: ``Context.create()``).
        manifests: Files or directories to read the workload from, instead of the totals.
        stdin: The stream to read for a manifest named ``-``.
        progress: Called with the number of finished steps and their total.
        vpc: The result of ``read_vpc``. Every design uses its Region, subnets and egress.
        use_defaults: Whether the designs get the roles, tags and other answers from the defaults
            in the context's home and project.

    Raises:
        AdvisorError: An argument is invalid or, with exit code 1, a workload cannot be scheduled.
    """
    needs = parse_needs(locals() | further_needs)
    context = context or Context.create()
    workload = load_workload(needs, path_list(manifests), stdin)
    needs["region"] = _choose_region(region, vpc, context)
    defaults = _find_defaults(needs, context) if use_defaults else CompanyDefaults()
    needs["compliance"] = needs["compliance"] or defaults.frameworks
    requirements = replace(
        convert_needs(needs, workload, context.catalog),
        existing_vpc=vpc.build_answers() if vpc else {},
        answers=defaults.answers,
    )
    derivation = DerivationContext(context.evaluate, context.catalog, context.rules)
    found = proposing.propose(requirements, derivation, progress=progress or (lambda *_: None))
    open_needs = list_open_needs(found, workload, derivation)
    shown = found.recommended or found.compromises[0].proposal
    notes = tuple(defaults.list_notes(shown.design))
    return ProposalResult(workload, requirements, found, open_needs, notes)


def _find_defaults(needs: Mapping[str, Any], context: Context) -> CompanyDefaults:
    goals = complete_goals(
        needs["environment"],
        needs["availability_percent"],
        needs["survive_zone"],
        needs["hours_per_week"],
    )
    return find_defaults(context, goals.environment)


def _choose_region(requested: str | None, vpc: VpcSelection | None, context: Context) -> str:
    region = requested or context.settings.region or str(Placement().region)
    if vpc is not None:
        vpc.vpc.require_region(requested)
        region = vpc.vpc.region
    context.catalog.region(region)  # rejects an unknown region and suggests similar ones
    return region


def save_proposals(
    result: ProposalResult, prefix: str, store: DesignStore
) -> Iterator[SavedDesignFile]:
    """Save each design under each of its titles, such as ``PREFIX-cheapest``."""
    for name, design in name_proposals(result, prefix).items():
        yield store.save(name, paths.replace(design, {"name": name}))


def name_proposals(result: ProposalResult, prefix: str) -> dict[str, Design]:
    """Return the designs to save by name, starting with the recommended one."""
    designs = result.designs
    if result.lean:
        designs[LEAN] = result.lean
    titles = sorted(designs, key=lambda title: title != RECOMMENDED)
    return {name_saved_proposal(prefix, title): designs[title] for title in titles}


def name_saved_proposal(prefix: str, title: str) -> str:
    """Return the name under which the proposal with ``title`` is saved."""
    return f"{prefix}-{title.replace(' ', '-')}"
