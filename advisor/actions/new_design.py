"""Turn the answers that start a new design into a recommended design and its alternatives."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from functools import partial
from ipaddress import IPv4Network
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.actions.company_defaults import CompanyDefaults
from advisor.actions.open_needs import list_open_needs
from advisor.actions.requirements import (
    convert_needs,
    list_needs_that_manifests_replace,
    load_workload,
)
from advisor.catalog import Catalog
from advisor.decisions.lookup.typed_values import parse_cidrs
from advisor.decisions.needs.declarations import parse_needs
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.explore import SearchContext
from advisor.formats.workloads import WorkloadTotals
from advisor.model.design import Design
from advisor.model.needs.open_needs import OpenNeed
from advisor.plan.addresses.table import build_address_table
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.type_advice import find_type_without_addresses
from advisor.recommend.proposals.budget_offers import Offer
from advisor.recommend.proposals.proposing import DesignRequirements, Proposal, Proposals, propose
from advisor.recommend.proposals.shortlist import select_shortlist
from advisor.session import apply_changes
from advisor.store.files import validate_design_name

if TYPE_CHECKING:
    from advisor.formats.vpc.selection import VpcSelection

DEFAULT_NAME: Final = "my-cluster"
_VPC_PREFIX_LENGTHS: Final = range(16, 25)


@dataclass(frozen=True, slots=True)
class NewDesignAnswers:
    """What the user needs from a new cluster."""

    needs: Mapping[str, Any] = field(hash=False)
    """The declared needs by name. Only the Region is required."""
    manifests: str = ""
    """A file or folder with the workload. It replaces the needs that manifests state."""
    name: str = DEFAULT_NAME
    api_allowlist: tuple[str, ...] = ()
    vpc_id: str = ""
    vpc: VpcSelection | None = None
    """The subnets of ``vpc_id``, if they were read."""
    vpc_cidr: str = ""
    defaults: CompanyDefaults = field(default_factory=CompanyDefaults)
    """The company's answers for the environment. The form has their frameworks among its needs."""


class Suggestion(NamedTuple):
    """A design to start from."""

    proposal: Proposal
    evaluation: Evaluation
    """The proposal with the user's name."""
    relaxed: tuple[str, ...] = ()
    """The requirements that the design gives up, if no design meets them all."""
    offer: Offer | None = None
    """What the design changes so that it meets the other requirements."""


class Suggestions(NamedTuple):
    """The designs to start from. The first is the recommended one or, if none fits, the closest."""

    answers: NewDesignAnswers
    requirements: DesignRequirements
    proposals: Proposals
    designs: tuple[Suggestion, ...]
    address_shortage: str = ""
    """What the user's VPC or CIDR lacks for the first design at its maximum size."""
    open_needs: tuple[OpenNeed, ...] = ()
    """What the workload needs, and the first design does not meet or model."""
    type_without_addresses: str = ""
    """The instance type that the first design would have if the user's VPC had more addresses."""
    workload: WorkloadTotals = WorkloadTotals()


def parse_name(text: str) -> str:
    """Return a valid name for a design and its cluster. Raises ``AdvisorError``."""
    validate_design_name(text)
    return apply_changes(Design(name=DEFAULT_NAME), {"name": text}).name


def parse_allowlist(text: str) -> tuple[str, ...]:
    """Return the CIDRs of a valid API allowlist; none for empty text. Raises ``AdvisorError``."""
    if cidrs := parse_cidrs(text):
        apply_changes(Design(name=DEFAULT_NAME), {"control_plane.endpoint.public_cidrs": cidrs})
    return tuple(cidrs)


def parse_vpc(text: str) -> tuple[str, str]:
    """Return the VPC ID and the CIDR in ``text``, each empty if absent. Raises ``AdvisorError``."""
    words = text.replace(",", " ").split()
    ids = [parse_vpc_id(word) for word in words if word.startswith("v")]
    cidrs = [_parse_vpc_cidr(word) for word in words if not word.startswith("v")]
    if ids[1:] or cidrs[1:]:
        raise AdvisorError("Enter one CIDR, one VPC ID, or one of each.")
    return "".join(ids), "".join(cidrs)


def parse_vpc_id(text: str) -> str:
    """Return a valid VPC ID, or an empty string. Raises ``AdvisorError``."""
    try:
        apply_changes(Design(name=DEFAULT_NAME), {"network.vpc_id": text or None})
    except AdvisorError:
        raise AdvisorError("Enter a VPC ID such as vpc-0abc123.") from None
    return text


def _parse_vpc_cidr(text: str) -> str:
    try:
        network = IPv4Network(text, strict=False)
    except ValueError:
        raise AdvisorError("Enter an IPv4 CIDR such as 10.42.0.0/20, or a VPC ID.") from None
    if network.prefixlen not in _VPC_PREFIX_LENGTHS:
        raise AdvisorError("Enter a CIDR from /16 to /24, such as 10.42.0.0/20.")
    if str(network) != text:
        raise AdvisorError(f"{text} is not a network CIDR.", hint=f"Did you mean {network}?")
    return text


def suggest_designs(
    answers: NewDesignAnswers,
    context: SearchContext,
    *,
    show_first: Callable[[Suggestions], object] | None = None,
    stop_if_cancelled: Callable[[], object] = lambda: None,
) -> Suggestions:
    """Return the recommended design and the others of the shortlist.

    ``show_first`` gets the first design alone. ``stop_if_cancelled`` is called between designs.

    Raises:
        AdvisorError: The manifests cannot be read, the answers contradict each other, or no
            platform can run the workload.
    """
    workload, requirements = _build_requirements(answers, context.catalog)
    derivation = DerivationContext(context.evaluate, context.catalog, context.rules)
    collect = partial(_collect_suggestions, answers, requirements, workload, context)
    proposals = propose(
        requirements,
        derivation,
        compare_graviton=False,
        show_first=(lambda first: show_first(collect(first))) if show_first else None,
        stop_if_cancelled=stop_if_cancelled,
    )
    suggestions = collect(proposals)
    _ = proposals.pod_size_totals  # derived here, so that no screen has to
    return suggestions


def _collect_suggestions(
    answers: NewDesignAnswers,
    requirements: DesignRequirements,
    workload: WorkloadTotals,
    context: SearchContext,
    proposals: Proposals,
) -> Suggestions:
    designs = tuple(
        Suggestion(
            row.proposal, _rename(row.proposal, answers.name, context), row.relaxed, row.offer
        )
        for row in select_shortlist(proposals)
    )
    shortage = smaller_type = ""
    if designs and (answers.vpc or answers.vpc_cidr):
        addresses = build_address_table(designs[0].evaluation.design, context.catalog)
        shortage = addresses.shortage if addresses and not addresses.fits else ""
        smaller_type = find_type_without_addresses(designs[0].evaluation.design, context.catalog)
    derivation = DerivationContext(context.evaluate, context.catalog, context.rules)
    open_needs = list_open_needs(proposals, workload, derivation)
    return Suggestions(
        answers, requirements, proposals, designs, shortage, open_needs, smaller_type, workload
    )


def _rename(proposal: Proposal, name: str, context: SearchContext) -> Evaluation:
    return context.evaluate(apply_changes(proposal.design, {"name": name}))


def _build_requirements(
    answers: NewDesignAnswers, catalog: Catalog
) -> tuple[WorkloadTotals, DesignRequirements]:
    needs = parse_needs(answers.needs)
    if answers.vpc:
        answers.vpc.vpc.require_region(needs["region"])
    if answers.manifests:
        needs |= {need.name: need.default for need in list_needs_that_manifests_replace(needs)}
    workload = load_workload(needs, [answers.manifests] if answers.manifests else [])
    return workload, replace(
        convert_needs(needs, workload, catalog),
        existing_vpc=answers.vpc.build_answers() if answers.vpc else {},
        answers=answers.defaults.answers | _list_own_answers(answers),
    )


def _list_own_answers(answers: NewDesignAnswers) -> dict[str, Any]:
    """Return the API allowlist, and what was typed about a VPC that was not read."""
    values: dict[str, Any] = {}
    if answers.api_allowlist:
        values["control_plane.endpoint.public_cidrs"] = list(answers.api_allowlist)
    if answers.vpc_id and not answers.vpc:
        values["network.vpc_id"] = answers.vpc_id
    if answers.vpc_cidr and not answers.vpc:
        values["network.vpc_cidr"] = answers.vpc_cidr
    return values
