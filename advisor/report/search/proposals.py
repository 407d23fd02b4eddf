"""Render the results of ``propose`` as text and JSON."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import TYPE_CHECKING, Any, Final

from pydantic_core import to_jsonable_python

from advisor.actions.propose import ProposalResult
from advisor.addons.cluster import lacks_internet_egress
from advisor.cost.excluded_charges import describe_team_charge
from advisor.decisions.needs.declarations import NEEDS
from advisor.formats.workloads import WorkloadTotals
from advisor.model.design import Design
from advisor.model.documents.document import write_design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.text import printable
from advisor.model.vocabulary import IpFamily, PoolKind, Purchase
from advisor.plan.nodes.node_groups import follows_pods, place_desired_nodes
from advisor.plan.placement.simulation import Verdict
from advisor.plan.provisioning import nat_zones
from advisor.plan.regions.standby import is_standby_smaller
from advisor.plan.traffic.replication import list_additional_cluster_regions
from advisor.recommend.layouts import describe_nodes
from advisor.recommend.proposals.proposing import (
    Compromise,
    DesignRequirements,
    Proposal,
    Proposals,
)
from advisor.recommend.proposals.shortlist import select_shortlist
from advisor.recommend.ranking.objectives import compute_objectives
from advisor.recommend.ranking.platform_names import label_platform
from advisor.report.layout.details import omit_repeats
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Screen, Style
from advisor.report.search.figures import (
    FIGURE_HEADER,
    TABLE_LEGEND,
    figures_data,
    format_figures,
)
from advisor.report.search.priced_assumptions import ASSUMPTION_HEADER, split_assumptions
from advisor.report.search.proposal_notes import (
    RISK_OPTIONS,
    describe_pod_size_totals,
    includes_ingress,
    list_assumptions,
    list_scheduling_notes,
)
from advisor.report.search.scenario_matrix import build_scenario_matrix
from advisor.report.search.workload import describe_applications, workload_data
from advisor.report.wording import downtime
from advisor.report.wording.controls import regulated_cost_data
from advisor.report.wording.designs import describe_network_savings, name_design
from advisor.report.wording.lean import LEAN_NAME, describe_lean_losses, list_lean_losses
from advisor.report.wording.open_needs import describe_open_needs, open_needs_data
from advisor.report.wording.routing_offer import describe_routing_offer
from advisor.report.wording.scenarios import describe_result, scenario_data
from advisor.report.wording.totals import (
    append_exclusions,
    describe_totals,
    format_monthly_total,
    format_total,
    total_data,
)
from advisor.report.wording.trade_offs import describe_scenario_differences
from advisor.rules import Severity
from advisor.scenarios import load_scenarios
from advisor.store.designs import SavedDesignFile
from advisor.text import (
    capitalize_first,
    format_count,
    format_usd,
    format_whole_dollars,
    join_sentences,
    join_words,
    pluralize,
)

if TYPE_CHECKING:
    from advisor.formats.vpc.selection import VpcSelection

SEARCH_SPACE: Final = (
    "The architecture follows from the requirements, and the nodes are sized afterwards. Node "
    "group layouts come from a heuristic, so cheaper nodes may exist."
)
_KIND_LABELS: Final = {
    PoolKind.MANAGED_NODE_GROUP: "managed",
    PoolKind.KARPENTER: "Karpenter",
    PoolKind.AUTO_MODE: "Auto Mode",
}
_REQUIREMENT_LABELS: Final = {
    "the budget": "the budget",
    "the availability": "the availability target",
    "surviving the loss of a zone": "AZ failure tolerance",
    "the required scenarios": "the required scenarios",
    "the tool": "the tool choice",
    "a design without errors": "a required check",
}
"""Display labels for the requirement names, which are fixed JSON values."""


def label_requirements(names: Iterable[str], conjunction: str = "and") -> str:
    """Join the display labels of requirements: `the budget and the tool choice`."""
    return join_words([_REQUIREMENT_LABELS.get(name, name) for name in names], conjunction)


def label_goal(title: str) -> str:
    """Return the display label for a proposal title, which is a fixed JSON value."""
    return {"safest": "most resilient", "least work": "least maintenance"}.get(title, title)


def format_proposal_details(
    result: ProposalResult, saved: Sequence[SavedDesignFile], summary: str, screen: Screen
) -> Iterator[list[str]]:
    """Yield the scenarios, node groups, assumptions and warnings that ``summary`` leaves out."""
    wishes, found = result.requirements, result.proposals
    totals = describe_pod_size_totals(found, result.workload)
    remarks = (
        *describe_open_needs(result.open_needs),
        *describe_applications(result.workload),
        _describe_stated_requests(result.workload),
        totals and f"For other pod sizes, the total is {totals}.",
        "The estimated requests include the ingress controller." if includes_ingress(found) else "",
        f'Traffic, log volume and Services come from the "{found.profile}" workload profile.',
    )
    yield screen.wrap_each(omit_repeats(remarks, summary))
    titled = _list_all_proposals(found)
    yield _format_all_proposals(titled, found, screen)
    yield format_list("Compared with 1:", _iter_differences(titled, found), screen)
    yield _format_scenarios(titled, screen)
    yield from _format_node_groups(found, screen)
    yield _format_platform_costs(found, screen)
    if rows := [each.row for each in split_assumptions(found)[1]]:
        yield screen.format_table(("Also assumed", *ASSUMPTION_HEADER[1:]), rows, right=(1,))
    assumptions = [
        f"{each.text} ({each.option})"
        for each in list_assumptions(wishes, found)
        if each.option not in RISK_OPTIONS
    ]
    if team_charge := describe_team_charge(found.first.design):
        assumptions.append(f"The first total omits {team_charge}")
    yield format_list("More assumptions:", assumptions, screen)
    reference = saved[0].name if saved else "DESIGN"
    yield screen.wrap(describe_routing_offer(found.first.evaluation, reference))
    notes = (*list_scheduling_notes(wishes, found), *describe_proposal_prices(wishes, found))
    yield from map(screen.wrap, omit_repeats(notes, summary))
    if found.fitting:
        yield screen.wrap_each(list_proposal_warnings(found), Style.WARNING)
        yield screen.wrap(_describe_ip_headroom(found))
    yield _format_downtime_table(titled, screen) + screen.wrap(TABLE_LEGEND, Style.DIM)
    yield screen.wrap(SEARCH_SPACE, Style.DIM)
    yield [f"Saved {each.path}." for each in saved]


def describe_outcome(wishes: DesignRequirements, found: Proposals) -> list[str]:
    """Return a headline with the recommended or the closest design, and any conflict of goals."""
    bill = found.first.evaluation.bill
    price = append_exclusions(format_monthly_total(bill, format_whole_dollars), bill)
    if found.recommended:
        return [f"Recommended: {describe_proposal_nodes(found.recommended)}, for {price}."]
    if found.closest is None or wishes.budget_usd is None:
        return [f"No design meets all requirements. {explain_why_no_design_fits(found)}"]
    budget = f"budget of {format_whole_dollars(wishes.budget_usd)}/month"
    lead = f"No design fits the {budget}."
    if found.affordable_pods:
        lead = f"The {budget} is enough for {format_count(found.affordable_pods, 'pod')}."
    excess = format_whole_dollars(bill.total - wishes.budget_usd)
    headline = f"{lead} As specified, the cheapest design is {excess} over it, at {price}."
    return [headline, explain_why_no_design_fits(found)] if found.contradiction else [headline]


def list_shortlisted_proposals(found: Proposals) -> list[tuple[str, Proposal]]:
    """Return the shortlist or, if no design fits, the compromises, each with its name."""
    if found.recommended is None:
        return [(title_compromise(other, found), other.proposal) for other in found.compromises]
    first = found.recommended.design
    return [
        (LEAN_NAME if p is found.lean else name_design(p.evaluation, first), p)
        for p, *_ in select_shortlist(found)
    ]


def _list_all_proposals(found: Proposals) -> list[tuple[str, Proposal]]:
    """Return the shortlist, and then the other designs that are saved."""
    named = list_shortlisted_proposals(found)
    others = [p for p in found.fitting if all(p is not listed for _, listed in named)]
    return named + [(name_design(p.evaluation, named[0][1].design), p) for p in others]


def _format_all_proposals(
    named: Sequence[tuple[str, Proposal]], found: Proposals, screen: Screen
) -> list[str]:
    rows = [
        (
            str(number),
            describe_proposal_nodes(proposal),
            format_total(proposal.evaluation.bill, format_whole_dollars),
            ", ".join(map(label_goal, proposal.titles)) if found.fitting else title,
        )
        for number, (title, proposal) in enumerate(named, 1)
    ]
    return screen.format_table(("N", "Platform and nodes", "Per month", "Category"), rows, (0, 2))


def _iter_differences(named: Sequence[tuple[str, Proposal]], found: Proposals) -> Iterator[str]:
    """Yield what each design after the first gives up, and the failures in which it differs."""
    first = found.first
    offers = {id(each.proposal): each.offer.explanation for each in found.compromises if each.offer}
    for number, (_, other) in enumerate(named[1:], 2):
        text = join_sentences(
            offers.get(id(other), ""),
            describe_lean_losses(other.design, first.design)
            if other is found.lean
            else describe_network_savings(other.design, first.design),
            *describe_scenario_differences(first.evaluation, other.evaluation),
        )
        if text:
            yield f"{number}: {text}"


def title_compromise(compromise: Compromise, found: Proposals) -> str:
    """Name a compromise for what it gives up."""
    if compromise.proposal is found.closest:
        return "As specified"
    if compromise.offer:
        return compromise.offer.title
    return f"Without {label_requirements(compromise.wishes, 'or')}"


def describe_architecture(design: Design) -> str:
    """Name the decisions that the platform and the nodes do not show."""
    network, gateways = design.network, len(nat_zones(design))
    egress = format_count(gateways, "NAT gateway") if gateways else ""
    if lacks_internet_egress(design):
        egress = "VPC endpoints and mirrored images instead of internet egress"
    second = "smaller standby" if is_standby_smaller(design) else "second"
    parts = [
        format_count(len(design.placement.zones), "AZ"),
        f"{network.node_subnets} nodes",
        egress,
        "IPv6, because IPv4 addresses would run out" if network.ip_family == IpFamily.IPV6 else "",
        *(f"a {second} cluster in {name}" for name in list_additional_cluster_regions(design)),
    ]
    return join_words([part for part in parts if part])


def _describe_stated_requests(load: WorkloadTotals) -> str:
    if not (load.read and (load.without_cpu or load.without_memory)):
        return ""
    vcpus, memory_gib = float(load.vcpus), round(float(load.memory_gib), 2)
    return f"The manifests request {vcpus:,g} {pluralize('vCPU', vcpus)} and {memory_gib:,g} GiB."


def describe_proposal_prices(wishes: DesignRequirements, found: Proposals) -> list[str]:
    """Qualify the total of each proposal, and say so if no commitment is assumed."""
    named = {capitalize_first(label_goal(each.titles[0])): each for each in found.fitting}
    named |= {title_compromise(other, found): other.proposal for other in found.compromises}
    notes = describe_totals(named, [each.evaluation.bill for each in named.values()])
    if named and wishes.node_fee_usd:
        notes.append(
            f"Includes {format_usd(wishes.node_fee_usd)}/month per node for licensed agents."
        )
    if named and wishes.commitment is Purchase.ON_DEMAND:
        notes.append("No Savings Plan is assumed. To add one: --commitment compute-savings-plan-1y")
    return notes


def describe_workload(wishes: DesignRequirements) -> str:
    """Return the pods, their requests, the volumes and the Region in one phrase."""
    volumes = f", {wishes.volumes_gib:,} GiB of volumes" if wishes.volumes_gib else ""
    return (
        f"{wishes.pods:,} {pluralize('pod', wishes.pods)} ({wishes.vcpus:,g} "
        f"{pluralize('vCPU', wishes.vcpus)}, {round(float(wishes.memory_gib), 2):,g} GiB{volumes}) "
        f"in {wishes.region}"
    )


def describe_requirements(wishes: DesignRequirements) -> str:
    """List the budget, the needs and the further scenarios to survive; empty if none is set."""
    values, required = wishes.needs, wishes.required_scenarios
    parts = [
        f"at most {format_whole_dollars(wishes.budget_usd)}/month" if wishes.budget_usd else "",
        *(n.summary(values[n.name]) for n in NEEDS if n.summary and values[n.name] != n.default),
        *(f'survives "{s.short_title}"' for s in load_scenarios().values() if s.id in required),
    ]
    return f"Required: {', '.join(filter(None, parts))}." if any(parts) else ""


def explain_why_no_design_fits(found: Proposals) -> str:
    """Explain which requirements conflict with each other or with the workload."""
    if found.contradiction:
        return (
            f"{capitalize_first(label_requirements(found.contradiction))} conflict. Relax one of "
            f"them."
        )
    closest = found.compromises[0]
    cause = f": {closest.cause}" if closest.cause else ""
    return f"The closest design misses {label_requirements(closest.wishes)}{cause}."


def list_proposal_warnings(found: Proposals) -> list[str]:
    """List the warnings that all proposals share, then those of individual proposals."""
    by_title = {each.titles[0]: _get_warning_titles(each) for each in found.fitting}
    shared = set.intersection(*map(set, by_title.values()))
    said = [
        f"Warning in every proposal: {rule} {by_title[next(iter(by_title))][rule]}."
        for rule in sorted(shared)
    ]
    for title, warnings in by_title.items():
        if own := sorted(warnings.keys() - shared):
            said.append(f"Warnings in the {label_goal(title)} proposal: {', '.join(own)}.")
    return said


def _get_warning_titles(proposal: Proposal) -> dict[str, str]:
    """Return the titles of a proposal's warnings by rule ID."""
    fired = proposal.evaluation.findings.fired
    return {each.rule: each.title for each in fired if each.severity is Severity.WARNING}


def _describe_ip_headroom(found: Proposals) -> str:
    """Describe the IP address headroom, and name the platforms that need IPv6."""
    if found.addresses is None:
        return ""
    said = (
        f"The subnets have {min(found.addresses, 100):.1f} times the IP addresses that the "
        f"largest proposal needs during an AZ failure."
    )
    six = {
        each.platform for each in found.fitting if each.design.network.ip_family == IpFamily.IPV6
    }
    if six:
        said += (
            f" On {' and '.join(sorted(six))}, pods use IPv6 because IPv4 addresses would run out."
        )
    return said


def _format_downtime_table(proposals: Sequence[tuple[str, Proposal]], screen: Screen) -> list[str]:
    cells = format_figures([proposal.evaluation for _, proposal in proposals])
    rows = [(str(number), *row[1:]) for number, row in enumerate(cells, 1)]
    return screen.format_table(("N", *FIGURE_HEADER[1:]), rows, right=(1, 2, 3))


def _format_scenarios(proposals: Sequence[tuple[str, Proposal]], screen: Screen) -> list[str]:
    """Return the result and cause of each scenario that is required or tells the designs apart."""
    matrix = build_scenario_matrix([proposal.evaluation for _, proposal in proposals])
    lines = []
    for row in matrix.rows:
        lines += screen.wrap(f"{row.title}:", Style.BOLD)
        for number, result in enumerate(row.results, 1):
            lines += screen.wrap_after(f"  {number}  ", describe_result(result))
    return lines + screen.wrap_each(note.removeprefix("* ") for note in matrix.notes)


def describe_proposal_nodes(proposal: Proposal) -> str:
    """Return the platform and the nodes, such as ``EKS, 6 x c6a.4xlarge, 50% Spot``."""
    catalog = proposal.evaluation.scenarios.cluster.catalog
    return f"{label_platform(proposal.design)}, {describe_nodes(proposal.design, catalog)}"


def describe_node_group(pool: NodePool, design: Design) -> str:
    """Return a node group's size, instance types, capacity type and placement constraints."""
    first, *others = pool.instance_types
    spot = _count_spot_nodes(pool, design)
    if spot == pool.desired and pool.spot_percent:
        mix = "Spot"
    elif spot:
        mix = f"{spot:,} Spot"
    else:
        mix = "On-Demand"
    parts = [
        f"{pool.desired:,} x {first}",
        f"or {format_count(len(others), 'other type')}" if others else "",
        _KIND_LABELS.get(pool.kind, ""),
        mix,
        f"scales from {0 if follows_pods(pool, design) else pool.min:,} to {pool.max:,}",
        "kept running by placeholder pods" if pool.placeholder_pods else "",
        "always on" if pool.always_on else "",
        f"{pool.root.size_gib:,} GiB root volume" if pool.kind != PoolKind.AUTO_MODE else "",
        *pool.zones,
        *(printable(f"label {key}={value}") for key, value in pool.labels.items()),
        *(printable(f"taint {taint.key}") for taint in pool.taints),
    ]
    return ", ".join(filter(None, parts)).replace(", or ", " or ", 1)


def describe_node_group_changes(before: Design, after: Design) -> Iterator[str]:
    """Yield a sentence for each node group that was added or resized."""
    known = {pool.name: pool for pool in before.nodes.pools}
    for pool in after.nodes.pools:
        if pool != known.get(pool.name):
            verb = "Resized" if pool.name in known else "Added"
            yield f'{verb} node group "{pool.name}": {describe_node_group(pool, after)}.'


def _count_spot_nodes(pool: NodePool, design: Design) -> int:
    return sum(each.spot for each in place_desired_nodes(pool, design))


def _format_node_groups(found: Proposals, screen: Screen) -> Iterator[list[str]]:
    for proposal in found.fitting:
        design = proposal.design
        groups = (
            f"{pool.name}: {describe_node_group(pool, design)}" for pool in design.nodes.pools
        )
        title = f"Node groups of the {label_goal(proposal.titles[0])} proposal:"
        yield format_list(title, groups, screen)


def _format_platform_costs(found: Proposals, screen: Screen) -> list[str]:
    if len(found.by_platform) < 2:
        return []
    rows = [
        (format_total(each.evaluation.bill), describe_proposal_nodes(each))
        for each in found.by_platform
    ]
    title = screen.wrap("Lowest monthly cost on each platform:", Style.BOLD)
    return title + screen.format_table((), rows, right=(0,), indent="  ")


def proposals_data(result: ProposalResult, today: date, vpc: VpcSelection | None) -> dict[str, Any]:
    """Return the proposals for JSON, each with its design file."""
    wishes, found = result.requirements, result.proposals
    notes = (*list_scheduling_notes(wishes, found), *(vpc.list_notes() if vpc else ()))
    return {
        "as_of": today.isoformat(),
        "wishes": {
            **to_jsonable_python(wishes.needs),
            "largest_pod": wishes.largest_pod and wishes.largest_pod._asdict(),
            "volumes_gib": wishes.volumes_gib,
            "pods_guessed": result.estimated_pods,
        },
        "assumptions": [each._asdict() for each in list_assumptions(wishes, found)],
        "load": workload_data(result.workload),
        "addresses_times": found.addresses and round(found.addresses, 2),
        "profile": found.profile,
        "exact": found.exact,
        "search_space": SEARCH_SPACE,
        "notes": [*found.notes, *notes, *result.notes_on_defaults],
        "proposals": [_serialize_proposal(each) for each in found.fitting],
        "lean": _serialize_lean(found),
        "platforms": [
            {"platform": each.platform, **total_data(each.evaluation.bill)}
            for each in found.by_platform
        ],
        "graviton_saving_usd": found.graviton_saving_usd and str(found.graviton_saving_usd),
        "pod_size_totals": [
            {**pod._asdict(), "monthly_usd": str(usd)} for pod, usd in found.pod_size_totals
        ],
        "contradiction": list(found.contradiction),
        "compromises": [_serialize_compromise(each) for each in found.compromises],
        "open_needs": open_needs_data(result.open_needs),
    }


def _serialize_lean(found: Proposals) -> dict[str, Any] | None:
    if found.lean is None or found.recommended is None:
        return None
    losses = list_lean_losses(found.lean.design, found.recommended.design)
    return {"gives_up": losses, **_serialize_proposal(found.lean)}


def _serialize_compromise(each: Compromise) -> dict[str, Any]:
    return {"without": each.wish, **_serialize_proposal(each.proposal)}


def _serialize_proposal(proposal: Proposal) -> dict[str, Any]:
    evaluation = proposal.evaluation
    return {
        "best_in": list(proposal.titles),
        "recommended": bool(proposal.reason),
        "reason": proposal.reason or None,
        "platform": proposal.platform,
        "scenarios": [scenario_data(result) for result in evaluation.scenarios],
        **figures_data(compute_objectives(evaluation)),
        **total_data(evaluation.bill),
        **regulated_cost_data(evaluation),
        "serving_minutes_per_year": round(evaluation.availability.serving.estimate.base, 1),
        "workload_downtime": downtime.headline_data(evaluation.availability),
        "warnings": sorted(_get_warning_titles(proposal)),
        "findings": {s.value: evaluation.findings.count(s) for s in Severity},
        "fixed_nodes": proposal.has_fixed_nodes,
        "node_groups": [
            _serialize_node_group(p, proposal.design) for p in proposal.design.nodes.pools
        ],
        "scheduling": _serialize_verdict(proposal.scheduling),
        "design": write_design(evaluation.design),
    }


def _serialize_node_group(pool: NodePool, design: Design) -> dict[str, Any]:
    fields = {"name", "kind", "instance_types", "min", "desired", "max", "labels", "taints"}
    return {
        **pool.model_dump(mode="json", include=fields),
        "spot_nodes": _count_spot_nodes(pool, design),
    }


def _serialize_verdict(verdict: Verdict) -> dict[str, Any]:
    return {
        "method": verdict.method.value,
        "pending_after_zone_loss": [
            {"workload": each.name, "pods": each.pending, "cause": each.cause.value}
            for each in verdict.pending
        ],
        "random_orders": verdict.random_orders,
        "unmodeled": list(verdict.unmodeled),
    }
