"""Render what was read from workload manifests, and whether their pods can be scheduled."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any, Final

from advisor.formats.workloads import WorkloadTotals
from advisor.model.text import printable
from advisor.plan.placement.pending_reasons import explain_pending
from advisor.plan.placement.simulation import Method, Verdict
from advisor.plan.placement.verdict_conditions import Conditions, name_workloads
from advisor.report.layout.screen import Screen, Style
from advisor.report.wording.open_needs import describe_open_needs
from advisor.scheduling import NodeTemplate, PendingPods
from advisor.text import capitalize_first, format_count, format_remainder, shorten_list

_MAX_PENDING: Final = 10
_MAX_UNMODELED: Final = 4


def describe_loaded_workload(load: WorkloadTotals, *, for_sizing: bool) -> str:
    """Return one line on the size of the workload that replaces the design's."""
    text = (
        f"Workload: {format_count(load.pods, 'pod')} requesting {_format_total(load.vcpus)} vCPUs "
        f"and {_format_total(load.memory_gib)} GiB, and "
        f"{format_count(load.daemonsets, 'DaemonSet')}."
    )
    if silent := max(load.without_cpu, load.without_memory):
        treated = "default requests are assumed" if for_sizing else "missing requests count as zero"
        text += f" {format_count(silent, 'pod lacks', 'pods lack')} requests; {treated}."
    return text


def _format_total(amount: Decimal) -> str:
    return f"{amount:,.0f}" if amount >= 1_000 else f"{float(amount):.4g}"


def loaded_workload_data(load: WorkloadTotals) -> dict[str, Any]:
    """Return the size and the gaps of a workload for JSON."""
    return {
        "pods": load.pods,
        "vcpus": float(load.vcpus),
        "memory_gib": round(float(load.memory_gib), 3),
        "daemonsets": load.daemonsets,
        "pods_without_requests": max(load.without_cpu, load.without_memory),
        "partial": load.partial,
        "unread": list(load.unread),
        "unreadable": list(load.problems),
    }


def describe_verdict(verdict: Verdict, *, partial: bool = False) -> str:
    """Say whether the pods of a healthy cluster run, and on which conditions."""
    if verdict.method == Method.NOT_EVALUATED:
        return f"Scheduling was not evaluated, because {verdict.unmodeled[0]}."
    pending = sum(each.pending for each in verdict.pending)
    outcome = f"{format_count(pending, 'pod stays', 'pods stay')} Pending." if pending else ""
    if verdict.avoidable:
        outcome = f"{format_count(pending, 'pod')} may stay Pending, depending on arrival order."
    if verdict.unconfirmed and not pending:
        more = len(verdict.unconfirmed) - 1
        names = printable(verdict.unconfirmed[0]) + format_remainder(more)
        outcome = f"it is unknown whether any node suits {names}. No other pod stays Pending."
    basis = "simulated, partial input" if partial else "simulated"
    conditions = verdict.conditions
    size = "" if conditions.nodes else " at the largest cluster size"
    first, *others = filter(
        None, (outcome, *_describe_conditions(conditions, is_alone=not outcome))
    )
    return " ".join([f"Scheduling{size} ({basis}): {first}", *map(capitalize_first, others)])


def format_verdict(verdict: Verdict, screen: Screen, *, partial: bool = False) -> list[str]:
    """Render the verdict as a paragraph, with the Pending pods and what was not modeled."""
    text, conditions = describe_verdict(verdict, partial=partial), verdict.conditions
    if verdict.method == Method.NOT_EVALUATED:
        return screen.wrap(text)
    is_at_risk = verdict.pending or conditions.assumptions or conditions.pending_at_peak
    lines = screen.wrap(text, Style.WARNING if is_at_risk else Style.PLAIN)
    for each in verdict.pending[:_MAX_PENDING]:
        lines += screen.wrap(describe_pending(each, verdict.templates), indent="  ", hanging="  ")
    if (hidden := len(verdict.pending) - _MAX_PENDING) > 0:
        lines.append(f"  and {format_count(hidden, 'more workload')}")
    lines += screen.wrap_each(describe_open_needs(verdict.unmet[:_MAX_UNMODELED]), Style.WARNING)
    return lines + screen.wrap(describe_unmodeled(verdict.unmodeled), Style.DIM)


def _describe_conditions(conditions: Conditions, *, is_alone: bool) -> Iterator[str]:
    """Yield sentences without a capital. ``is_alone`` says that no other outcome precedes them."""
    if nodes := conditions.nodes:
        verb = {None: "may be", 1: "is"}.get(nodes.number, "are")
        when = "at peak load, " if nodes.at_peak else ""
        yield f"{when}{nodes.amount} {verb} needed, and {nodes.obstacle}."
    for each in conditions.plugins:
        yield f"the {each.plugin.label} is needed for {each.users}, and {each.obstacle}."
    if conditions.rejected:
        yield f"the pods of {name_workloads(conditions.rejected)} are not admitted (WL-007)."
    if conditions.lacks_eni_configs:
        yield "the pods need an ENIConfig for custom networking, and the input shows none."
    if conditions.pending_at_peak:
        pods = format_count(conditions.pending_at_peak, "pod")
        if conditions.assumptions or not is_alone:
            yield f"at peak load, {pods} can stay Pending even at the largest size."
        else:
            yield f"the current replicas run, but {pods} can stay Pending at peak load."
    elif is_alone and not conditions.assumptions:
        launches = " after the autoscaler adds nodes" if conditions.launches_nodes else ""
        yield f"all pods run{launches}."


def describe_pending(pending: PendingPods, templates: Sequence[NodeTemplate]) -> str:
    """Return ``shop/cart: 2 of 6 pods Pending, because ...``."""
    reason = explain_pending(pending.pods, pending.cause, templates)
    pods = format_count(pending.pods.replicas, "pod")
    return printable(f"{pending.name}: {pending.pending} of {pods} Pending, because {reason}.", 600)


def describe_unmodeled(constraints: Sequence[str]) -> str:
    """Return one sentence that names the ignored constraints; empty if there are none."""
    named = "; ".join(shorten_list(constraints, _MAX_UNMODELED))
    return printable(f"Not modeled: {named}.", 1_000) if constraints else ""


def verdict_data(verdict: Verdict) -> dict[str, Any]:
    """Return a verdict for JSON."""
    return {
        "method": verdict.method.value,
        "fits": verdict.fits,
        "depends_on_order": verdict.avoidable,
        "assumptions": list(verdict.conditions.assumptions),
        "needs_new_nodes": verdict.conditions.launches_nodes or bool(verdict.conditions.nodes),
        "pending_at_peak": verdict.conditions.pending_at_peak,
        "pending": [pending_data(each, verdict.templates) for each in verdict.pending],
        "unmodeled": [*verdict.unmodeled, *(each.need for each in verdict.unmet)],
    }


def pending_data(pending: PendingPods, templates: Sequence[NodeTemplate]) -> dict[str, Any]:
    """Return the Pending pods of one workload for JSON."""
    return {
        "workload": pending.name,
        "replicas": pending.pods.replicas,
        "running": pending.running,
        "pending": pending.pending,
        "cause": pending.cause.value,
        "reason": explain_pending(pending.pods, pending.cause, templates),
    }
