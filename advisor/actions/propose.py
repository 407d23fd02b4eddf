"""Propose designs for a workload, a budget and the failures that it must survive."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain, count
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
from advisor.model.vocabulary import Environment
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.recommend.context import DerivationContext
from advisor.recommend.needs import complete_goals
from advisor.recommend.proposals import proposing
from advisor.recommend.proposals.proposing import DesignRequirements, Proposals
from advisor.recommend.proposals.titles import LEAN, RECOMMENDED
from advisor.store.designs import DesignStore, NameTaken, SavedDesignFile
from advisor.store.files import is_valid_design_name, validate_design_name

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

    def read_needs(**changes: Any) -> tuple[DesignRequirements, CompanyDefaults]:
        values = needs | changes
        defaults = _find_defaults(values, context) if use_defaults else CompanyDefaults()
        values["compliance"] = values["compliance"] or defaults.frameworks
        converted = convert_needs(values, workload, context.catalog)
        existing_vpc = vpc.build_answers() if vpc else {}
        return replace(converted, existing_vpc=existing_vpc, answers=defaults.answers), defaults

    requirements, defaults = read_needs()
    derivation = DerivationContext(context.evaluate, context.catalog, context.rules)
    found = proposing.propose(requirements, derivation, progress=progress or (lambda *_: None))
    if found.closest and requirements.assumes_production:
        development, _ = read_needs(environment=Environment.DEVELOPMENT)
        found = proposing.offer_development(found, development, derivation)
    open_needs = list_open_needs(found, workload, derivation)
    notes = tuple(defaults.list_notes(found.first.design))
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
) -> list[SavedDesignFile]:
    """Save each design under each of its titles, such as ``PREFIX-cheapest``.

    Raises:
        AdvisorError: One of the names is invalid or taken. Nothing was saved.
    """
    designs, existing = name_proposals(result, prefix), store.names()
    for name in designs:
        if not is_valid_design_name(name):
            validate_design_name(prefix)  # its hint fits --name, unless only the length is at fault
        if validate_design_name(name) in existing:
            raise NameTaken(
                f"A design named {name} already exists, so nothing was saved.",
                hint=f"Choose another name, such as --name {find_unused_prefix(prefix, store)}.",
            )
    return [store.save(name, paths.replace(each, {"name": name})) for name, each in designs.items()]


def find_unused_prefix(wanted: str, store: DesignStore) -> str:
    """Return ``wanted``, with a number if the name of a saved design starts with it."""
    taken = [f"{name}-" for name in store.names()]
    prefixes = chain([wanted], (f"{wanted}-{number}" for number in count(2)))
    return next(each for each in prefixes if not any(t.startswith(f"{each}-") for t in taken))


def name_proposals(result: ProposalResult, prefix: str) -> dict[str, Design]:
    """Return the designs to save by name, starting with the recommended one."""
    designs = result.designs
    if result.lean:
        designs[LEAN] = result.lean
    titles = sorted(designs, key=lambda title: title != RECOMMENDED)
    return {f"{prefix}-{title.replace(' ', '-')}": designs[title] for title in titles}
