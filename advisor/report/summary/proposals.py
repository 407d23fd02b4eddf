"""Summarize the results of ``propose``: the answer, the designs, the assumptions, the next step."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping
from typing import Final

from advisor.actions.propose import ProposalResult, name_proposals
from advisor.model.design import Design
from advisor.model.vocabulary import Environment, Purchase, ScenarioId
from advisor.recommend.answers.estimates import CPU_REQUESTS, MEMORY_REQUESTS
from advisor.recommend.proposals.budget_offers import Offer, Wish
from advisor.recommend.proposals.proposing import Compromise, Proposal, Proposals
from advisor.recommend.proposals.routing_offer import estimate_routing_saving
from advisor.recommend.ranking.price_split import describe_eks_extras
from advisor.report.layout.columns import fit_columns
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.search import proposal_notes as notes
from advisor.report.search import proposals as phrases
from advisor.report.search.priced_assumptions import ASSUMPTION_HEADER, split_assumptions
from advisor.report.summary.total_caveats import describe_incomplete_prices
from advisor.report.wording.controls import describe_regulated_cost
from advisor.report.wording.designs import describe_backends, summarize_difference
from advisor.report.wording.lean import summarize_lean_design
from advisor.report.wording.open_needs import describe_open_needs, shorten_open_need
from advisor.report.wording.totals import format_total
from advisor.scenarios import Outcome
from advisor.text import capitalize_first, format_count, format_dollars, join_sentences

_OFFER_OPTIONS: Final[dict[str, str]] = {
    Wish.ON_DEMAND: "remove --no-spot",
    Wish.COMMITMENT: f"add --commitment {Purchase.COMPUTE_SAVINGS_PLAN_1Y}",
    Wish.EKS: "add --tool kops",
    Wish.X86: "add --graviton",
    Wish.AVAILABILITY: "remove --availability",
    Wish.ZONE: "use --no-survive-zone",
    Wish.SCENARIOS: "remove --survive",
    Wish.TOOL: "remove --tool",
    Wish.PRODUCTION: f"add --environment {Environment.DEVELOPMENT}",
}
_DETAILS_HINT: Final = "Add -v for details."


def summarize_proposals(
    result: ProposalResult, screen: Screen, *, name: str | None, note_on_name: str = ""
) -> str:
    """Render the proposals or, if none fits, the result of relaxing each requirement.

    ``name`` is the prefix under which the proposals that fit were saved.
    """
    found, requirements = result.proposals, result.requirements
    first = found.first.evaluation
    headline, *conflict = phrases.describe_outcome(requirements, found)
    warnings = [
        *describe_open_needs(list(map(shorten_open_need, result.open_needs))),
        *found.notes,
        *describe_incomplete_prices([first]),
        *(notes.list_manifest_changes(requirements, found) if found.fitting else ()),
    ]
    saved = name_proposals(result, name) if name else {}
    if found.fitting:
        table = _format_designs(found, saved, screen)
        next_steps = _format_next_steps(saved, note_on_name, screen)
    else:
        table = _format_compromises(found, screen) + screen.wrap(_describe_way_out(found))
        next_steps = screen.wrap(f"Nothing was saved. {_DETAILS_HINT}" if name else _DETAILS_HINT)
    return join_blocks(
        screen.wrap(join_sentences(headline, _describe_zone_outage(found)), Style.BOLD)
        + screen.wrap_each(conflict),
        screen.format_notes(Cell(text, Style.WARNING) for text in warnings),
        _format_explanation(result, screen),
        table,
        screen.format_table(ASSUMPTION_HEADER, list(_iter_assumptions(result)), right=(1,)),
        screen.format_notes(result.notes_on_defaults),
        next_steps,
    )


def _describe_zone_outage(found: Proposals) -> str:
    if found.recommended is None:
        return ""  # the table has a column for it
    outage = found.recommended.evaluation.scenarios[ScenarioId.ZONE]
    if outage.survived:
        return "It survives an AZ outage."
    if outage.workloads.outcome is Outcome.UNAFFECTED:
        return f"In an AZ outage, the API is {outage.api.outcome}."
    return f"In an AZ outage, workloads are {outage.workloads.outcome}."


def _format_explanation(result: ProposalResult, screen: Screen) -> list[str]:
    """Say what the first design is for, and list the reasons for it."""
    found, requirements, first = result.proposals, result.requirements, result.proposals.first
    lines = screen.wrap(
        f"A {requirements.environment} cluster for {phrases.describe_workload(requirements)}, "
        f"with {phrases.describe_architecture(first.design)}."
    )
    points = (
        phrases.describe_requirements(requirements),
        "" if found.fitting else f"The closest design is {phrases.describe_proposal_nodes(first)}.",
        *found.reasons,
        *found.trade_offs,
        describe_backends(first.design),
        describe_regulated_cost(first.evaluation),
    )
    return lines + [line for text in points if text for line in screen.wrap_after("- ", text)]


def _format_designs(found: Proposals, saved: Mapping[str, Design], screen: Screen) -> list[str]:
    """Format the shortlist, and say what it or one of its prices leaves out."""
    table, extras = [["Design", "Per month", "Saved as", "How it differs"]], ""
    for title, proposal in phrases.list_shortlisted_proposals(found):
        design = proposal.design
        unsaved = "" if design.control_plane.managed else f"(--tool {design.provisioner.tool})"
        name = next((name for name, each in saved.items() if each == design), unsaved)
        table.append([title, _format_price(proposal), name, _describe_difference(proposal, found)])
        extras = extras or describe_eks_extras(found.first.evaluation, proposal.evaluation)
    header, *rows = table if saved else [[*row[:2], row[3]] for row in table]
    # A saved name is never wrapped, so that it can be copied.
    widths = fit_columns([header, *rows], screen.width, (1, 2) if saved else (1,))
    first: Row = [*rows[0][:-1], Cell(rows[0][-1], Style.GOOD)]
    lines = screen.format_table(header, [first, *rows[1:]], (1,), widths=widths)
    omitted = extras and f"{capitalize_first(extras)}.", notes.describe_omitted_platforms(found)
    return lines + screen.format_notes(omitted)


def _format_price(proposal: Proposal) -> str:
    return format_total(proposal.evaluation.bill, format_dollars)


def _describe_difference(proposal: Proposal, found: Proposals) -> str:
    if proposal is found.lean:
        return summarize_lean_design(proposal.design, found.first.design)
    if proposal.reason:
        return "Recommended"
    return summarize_difference(proposal.evaluation, found.first.design)


def _format_compromises(found: Proposals, screen: Screen) -> list[str]:
    rows = []
    for each in found.compromises:
        outage = str(each.proposal.evaluation.scenarios[ScenarioId.ZONE].outcome)
        title = phrases.title_compromise(each, found)
        rows.append((title, _format_price(each.proposal), outage, _spell_compromise(each)))
    return screen.format_table(("Design", "Per month", "AZ outage", "To get it"), rows, (1,))


def _spell_compromise(compromise: Compromise) -> str:
    """Return the options that lead to a design; empty if no single change does."""
    evaluation = compromise.proposal.evaluation
    if compromise.offer:
        return _spell_offer(compromise.offer)
    if compromise.wishes == (Wish.BUDGET,):
        return f"use --budget {math.ceil(evaluation.bill.total)}"
    missed = [result.scenario.id for result in evaluation.scenarios.missed]
    if compromise.wishes == (Wish.SCENARIOS,) and missed == [ScenarioId.REGION]:
        return "omit --survive region, and then run ask with --answer region-mode=warm-standby"
    return "" if compromise.wishes[1:] else _OFFER_OPTIONS.get(compromise.wish, "")


def _spell_offer(offer: Offer) -> str:
    design = offer.derivation.design
    if offer.wish is Wish.SPARE_CAPACITY:
        return f"use --zone-capacity {design.goals.capacity_after_zone_loss}"
    if offer.wish is not Wish.SIZE:
        return _OFFER_OPTIONS.get(offer.wish, "choose it in the wizard")
    workload, options = design.workload, [f"--pods {design.workload.pods}"]
    if CPU_REQUESTS in design.origin.given:
        options.append(f"--vcpus {workload.cpu_requests_vcpus:.10g}")
    if MEMORY_REQUESTS in design.origin.given:
        options.append(f"--memory {workload.memory_requests_gib:.10g}")
    return f"use {' '.join(options)}"


def _describe_way_out(found: Proposals) -> str:
    if found.compromises[1:]:
        return "Each design after the first fits the budget." if found.closest else ""
    if usd := found.development_usd:
        return (
            f"The lowest price is {format_dollars(usd)}/month, for a development cluster: use "
            f"--environment {Environment.DEVELOPMENT} --budget {math.ceil(usd)}."
        )
    has_option = _spell_compromise(found.compromises[0])
    return "" if has_option else "To find a design, relax a requirement or an assumption."


def _iter_assumptions(result: ProposalResult) -> Iterator[Row]:
    """Yield the guesses, the most expensive assumptions, and those that can rule a design out."""
    found, requirements, first = result.proposals, result.requirements, result.proposals.first
    if not (result.workload.read or "workload.pods" in requirements.stated):
        yield format_count(requirements.pods, "pod"), "", "--pods or --load"
    yield from _iter_pod_sizes(result)
    yield from (each.row for each in split_assumptions(found)[0])
    if saving := estimate_routing_saving(first.evaluation, first.evaluation.scenarios.catalog):
        yield "No topology-aware routing", format_dollars(saving), "ask --answer zone-aware-routing"
    if requirements.assumes_production:
        yield "A production cluster", "", "--environment"
    if requirements.commitment is Purchase.ON_DEMAND:
        yield "No Savings Plan", "", "--commitment"
    for each in notes.list_assumptions(requirements, found):
        if each.option in notes.RISK_OPTIONS:
            yield each.text, "", each.option


def _iter_pod_sizes(result: ProposalResult) -> Iterator[Row]:
    """Yield the requests that were guessed, and the total for other guesses."""
    found, load = result.proposals, result.workload
    vcpus, memory_gib = found.per_pod
    sizes = {f"{vcpus:g} vCPUs": load.without_cpu, f"{memory_gib:g} GiB": load.without_memory}
    guessed = {size: format_count(pods, "pod") for size, pods in sizes.items() if pods}
    if guessed and load.read:
        each = " and ".join(f"{size} a pod ({pods})" for size, pods in guessed.items())
        yield f"Guess: {each}", "", "set the missing requests"
    elif guessed:
        yield f"Guess: {' and '.join(guessed)} a pod", "", "--vcpus, --memory or --load"
    for pod, usd in found.pod_size_totals:
        yield f"  total at {notes.format_guessed_requests(pod, load)}", format_dollars(usd), ""


def _format_next_steps(saved: Mapping[str, Design], note_on_name: str, screen: Screen) -> list[str]:
    if not saved:
        return screen.wrap(f"To save the designs, add --name NAME. {_DETAILS_HINT}")
    name, design = next(iter(saved.items()))
    count = f"Saved {format_count(len(saved), 'design')}."
    return [
        *screen.wrap(join_sentences(count, note_on_name, _DETAILS_HINT)),
        *screen.format_command("Review it in the wizard", name),
        *screen.format_command(
            "Export it", "export", design.provisioner.tool, name, "-o", "infra/"
        ),
    ]
