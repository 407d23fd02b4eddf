"""Word the designs that are suggested for a new cluster."""

from __future__ import annotations

from decimal import Decimal
from itertools import permutations

from advisor.actions.new_design import Suggestion, Suggestions
from advisor.evaluate import Evaluation
from advisor.model.needs.open_needs import OpenNeedKind
from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.plan.network.pod_subnets import get_added_pod_cidr
from advisor.recommend.layouts import describe_instances
from advisor.recommend.ranking.platform_names import label_platform
from advisor.recommend.ranking.price_gap import find_counterpart
from advisor.recommend.ranking.price_split import describe_eks_extras
from advisor.report.search.proposal_notes import (
    describe_omitted_platforms,
    describe_pod_size_totals,
    includes_ingress,
    list_assumptions,
)
from advisor.report.search.proposals import label_requirements
from advisor.report.wording.designs import (
    describe_backends,
    describe_excess,
    describe_network_savings,
    find_difference,
    name_design,
    summarize_difference,
)
from advisor.report.wording.lean import LEAN_NAME, describe_lean_losses, summarize_lean_design
from advisor.report.wording.open_needs import describe_open_needs
from advisor.report.wording.totals import format_total
from advisor.report.wording.trade_offs import describe_cost_change, explain_scenario_differences
from advisor.text import format_count, format_dollars, format_whole_dollars, join_sentences


def label_suggestion(suggestion: Suggestion, suggestions: Suggestions) -> tuple[str, str]:
    """Return the name of a design, and what sets it apart in a few words."""
    first, evaluation = suggestions.designs[0], suggestion.evaluation
    name = name_design(evaluation, first.evaluation.design)
    if suggestion is first and suggestions.proposals.fitting:
        return name, "Recommended"
    if suggestion.proposal is suggestions.proposals.closest:
        return name, f"As specified, {describe_excess(evaluation)}"
    if suggestion is first:
        return name, ", ".join(filter(None, ("Closest", describe_excess(evaluation))))
    if suggestion.proposal is suggestions.proposals.lean:
        return LEAN_NAME, summarize_lean_design(evaluation.design, first.evaluation.design)
    if suggestion.offer:
        return name, suggestion.offer.title
    if suggestion.relaxed:
        return name, f"Without {label_requirements(suggestion.relaxed, 'or')}"
    return name, summarize_difference(evaluation, first.evaluation.design)


def describe_shortfall(suggestions: Suggestions) -> str:
    """Say that no design fits; empty if one does."""
    if suggestions.proposals.fitting:
        return ""
    closest = suggestions.designs[0] if suggestions.designs else None
    if closest is None or not closest.relaxed:
        return "No design meets your requirements, even without any one or two of them."
    if closest.proposal is suggestions.proposals.closest:
        return _describe_missed_budget(closest, suggestions)
    relaxed = label_requirements(closest.relaxed)
    return f"No design meets all requirements. The closest gives up {relaxed}."


def _describe_missed_budget(closest: Suggestion, suggestions: Suggestions) -> str:
    """The first sentence is shown during the search, so it must hold whatever that finds."""
    budget, pods = suggestions.requirements.budget_usd, suggestions.requirements.pods
    total = format_dollars(closest.evaluation.bill.total)
    lead = (
        f"As specified, {format_count(pods, 'pod')} would cost {total}/month, "
        f"over your budget of {format_whole_dollars(budget or 0)}."
    )
    if affordable := suggestions.proposals.affordable_pods:
        return f"{lead} The budget is enough for {format_count(affordable, 'pod')}."
    return lead


def name_by_price_and_size(suggestion: Suggestion) -> str:
    """Return a name such as ``the $191 design for 17 pods``."""
    total = format_total(suggestion.evaluation.bill, format_dollars)
    pods = format_count(suggestion.evaluation.design.workload.pods, "pod")
    return f"the {total} design for {pods}"


def describe_suggestion_needs(suggestion: Suggestion, suggestions: Suggestions) -> list[str]:
    """Word the open needs. Only the first design was tested for unmet ones."""
    needs = suggestions.open_needs
    if suggestion is not suggestions.designs[0]:
        needs = tuple(need for need in needs if need.kind is not OpenNeedKind.UNMET)
    return describe_open_needs(needs)


def describe_address_fit(suggestions: Suggestions) -> str:
    """Say that the first design outgrows the VPC, or what it does to fit; empty if neither."""
    if suggestions.address_shortage or not suggestions.designs:
        return suggestions.address_shortage
    sentences = []
    if cidr := get_added_pod_cidr(suggestions.designs[0].evaluation.design):
        sentences.append(f"EKS pods need more IP addresses, so {cidr} is added to the VPC.")
    if name := suggestions.type_without_addresses:
        sentences.append(f"The subnets are too small for {name} nodes, so the nodes are larger.")
    return " ".join(sentences)


def explain_suggestion(suggestion: Suggestion, suggestions: Suggestions) -> str:
    """Say why a design is recommended, what it gives up, or how it differs from the first one."""
    return join_sentences(
        _explain_design(suggestion, suggestions), _explain_fewer_pods(suggestion, suggestions)
    )


def _explain_fewer_pods(suggestion: Suggestion, suggestions: Suggestions) -> str:
    """Say why two rows have the same nodes for different pod counts, if this is one of them."""
    listed = [each.evaluation for each in suggestions.designs]
    for fewer, more in permutations(listed, 2):
        if suggestion.evaluation is not fewer and suggestion.evaluation is not more:
            continue
        if fewer.design.workload.pods >= more.design.workload.pods:
            continue
        if describe_instances(fewer.design) != describe_instances(more.design):
            continue
        less_cpu, more_cpu = _sum_vcpus_for_pods(fewer), _sum_vcpus_for_pods(more)
        if less_cpu and more_cpu and less_cpu < more_cpu:
            return (
                f"After the kubelet and DaemonSets, the same nodes have {less_cpu:.2f} vCPUs for "
                f"pods on {label_platform(fewer.design)}, and {more_cpu:.2f} on "
                f"{label_platform(more.design)}."
            )
    return ""


def _sum_vcpus_for_pods(evaluation: Evaluation) -> Decimal | None:
    capacity = compute_cluster_capacity(evaluation.design, evaluation.scenarios.catalog)
    return capacity.available.vcpus if capacity else None


def _explain_design(suggestion: Suggestion, suggestions: Suggestions) -> str:
    first = suggestions.designs[0]
    if suggestion.offer:
        savings = describe_network_savings(suggestion.evaluation.design, first.evaluation.design)
        return join_sentences(suggestion.offer.explanation, savings)
    if suggestion.proposal is suggestions.proposals.closest:
        cheapest = "This is the cheapest design found that meets your other requirements."
        return join_sentences(cheapest, suggestions.proposals.trade_off, _price_guess(suggestions))
    if suggestion.relaxed:
        return (
            f"This design meets every requirement except {label_requirements(suggestion.relaxed)}."
        )
    if suggestion is first:
        return join_sentences(
            suggestion.proposal.reason,
            suggestions.proposals.trade_off,
            describe_omitted_platforms(suggestions.proposals),
            _price_guess(suggestions),
        )
    before, after = first.evaluation, suggestion.evaluation
    cost = describe_cost_change(before, after)
    if suggestion.proposal is suggestions.proposals.lean:
        return join_sentences(
            describe_lean_losses(after.design, before.design),
            f"This design {cost}.",
            *explain_scenario_differences(before, after),
        )
    extras = describe_eks_extras(before, after)
    return join_sentences(
        find_difference(after.design, before.design).explanation,
        describe_network_savings(after.design, before.design),
        f"This design {cost}, and {extras}." if extras else f"This design {cost}.",
        _compare_with_eks(suggestion, suggestions),
        *explain_scenario_differences(before, after),
    )


def _price_guess(suggestions: Suggestions) -> str:
    totals = describe_pod_size_totals(suggestions.proposals, suggestions.workload)
    return totals and f"The pod size is a guess: the total is {totals}."


def _compare_with_eks(suggestion: Suggestion, suggestions: Suggestions) -> str:
    """A self-managed design can look cheap only because it also has another autoscaler."""
    design = suggestion.evaluation.design
    listed = [each.evaluation for each in suggestions.designs]
    eks = find_counterpart(design, listed, design.autoscaling.engine, is_eks=True)
    if design.control_plane.managed or eks is None or eks is listed[0]:
        return ""
    cost = describe_cost_change(eks, suggestion.evaluation)
    return f"Compared with {label_platform(eks.design)}, it {cost}."


def list_suggestion_notes(suggestions: Suggestions) -> list[str]:
    """List the workload that the designs are sized for, and what else they take for granted."""
    requirements, proposals = suggestions.requirements, suggestions.proposals
    estimated = ", estimated from the pod count" if requirements.estimated_requests else ""
    if includes_ingress(proposals):
        estimated += ", including the ingress controller"
    workload = (
        f"{format_count(requirements.pods, 'pod')} request {requirements.vcpus:,g} vCPUs and "
        f"{requirements.memory_gib:,g} GiB{estimated}"
    )
    _, *assumptions = list_assumptions(requirements, proposals)  # the first repeats an answer
    vpc = suggestions.answers.vpc
    vpc_notes = vpc.list_notes() if vpc else []
    if (cidr := suggestions.answers.vpc_cidr) and not suggestions.answers.vpc_id:
        vpc_notes = [f"The export creates a VPC with {cidr}, unless you add a VPC ID"]
    first = [suggestion.evaluation.design for suggestion in suggestions.designs[:1]]
    return [
        workload,
        *(note for design in first for note in suggestions.answers.defaults.list_notes(design)),
        *vpc_notes,
        *filter(None, map(describe_backends, first)),
        *(assumption.text for assumption in assumptions),
        *proposals.notes,
    ]
