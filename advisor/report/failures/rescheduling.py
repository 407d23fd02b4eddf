"""Render the rescheduling of pods after a failure, and simulated node drains."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from advisor.model.text import printable
from advisor.plan.placement.simulation import Method
from advisor.report.layout.screen import Screen, Style
from advisor.report.wording.scheduling import describe_unmodeled, pending_data
from advisor.scenarios.rescheduling import Rescheduling
from advisor.scheduling import BlockedEviction, EvictionCause
from advisor.text import format_count, join_first, pluralize
from advisor.whatif.drains import DrainSimulation

_MAX_NAMED: Final = 3
_DRAIN_TEXTS: Final = {
    EvictionCause.SEVERAL_BUDGETS: (
        "the Eviction API rejects pods with more than one PDB",
        "Delete all but one of the PDBs, or narrow their selectors.",
    ),
    EvictionCause.NO_DISRUPTION_ALLOWED: (
        "it allows no disruption",
        "Set maxUnavailable: 1 in place of its current limit.",
    ),
    EvictionCause.UNSCALABLE_PODS: (
        "it also selects pods of {unscalable}, which maxUnavailable and percentages cannot count",
        "Narrow its selector, or set minAvailable to a number of pods.",
    ),
    EvictionCause.BARE_POD: (
        "no controller replaces this Pod",
        "Run the Pod in a Deployment with maxUnavailable: 1, or exclude it from the PDB.",
    ),
    EvictionCause.RUNNING_JOB: (
        "it allows no disruption while the Job runs",
        "Wait for the Job to finish, or exclude its pods from the PDB.",
    ),
    EvictionCause.USED_UP_BY_PENDING_PODS: (
        "Pending pods use up the disruptions that it allows",
        "Add nodes on which the Pending pods can run.",
    ),
}


def name_workloads(names: Sequence[str]) -> str:
    """Return the first few names, and the number of the others."""
    return printable(join_first(names, _MAX_NAMED), 1_000)


def list_rescheduling_notes(found: Rescheduling | None) -> list[str]:
    """Return how the verdict on the workloads was reached, and what it leaves out."""
    if found is None:
        return []
    if found.method == Method.NOT_EVALUATED:
        return [f"Rescheduling was not evaluated, because {found.unmodeled[0]}."]
    notes = []
    if found.single_replicas:
        names = name_workloads(found.single_replicas)
        notes.append(f"Single replicas may be down until they are rescheduled: {names}.")
    return [*notes, describe_unmodeled(found.unmodeled)] if found.unmodeled else notes


def rescheduling_data(found: Rescheduling | None) -> dict[str, Any]:
    """Return the Pending workloads for JSON. Without pod shapes, capacity is a bound on totals."""
    found = found or Rescheduling(Method.BOUND)
    return {
        "method": found.method.value,
        "pending": [
            pending_data(each.pods, found.templates)
            | {
                "reason": each.explain(found.templates),
                "available": each.available,
                "until_new_nodes": each.until_new_nodes,
            }
            for each in found.stranded
        ],
        "single_replicas": list(found.single_replicas),
        "unmodeled": list(found.unmodeled),
    }


def format_drains(found: DrainSimulation, name: str, screen: Screen) -> list[str]:
    """Render whether the nodes can be drained, and the PDBs that prevent it."""
    if found.method == Method.NOT_EVALUATED:
        return screen.wrap(f"Drains were not evaluated, because {found.unmodeled[0]}.", Style.BOLD)
    outcome = f"Every node of {printable(name)} can be drained in turn"
    if found.blocked:
        outcome = (
            f"{format_count(len(found.blocked), 'workload blocks', 'workloads block')} node drains"
        )
    lines = screen.wrap(f"{outcome} ({found.method}).", Style.BOLD)
    for block in found.blocked:
        lines += screen.wrap(_describe_block(block), indent="  ", hanging="  ")
    return lines + screen.wrap(describe_unmodeled(found.unmodeled), Style.DIM)


def drains_data(found: DrainSimulation) -> dict[str, Any]:
    """Return simulated drains for JSON."""
    return {
        "method": found.method.value,
        "blocked": [
            {
                "workload": each.pods.shape.name,
                "pdbs": list(each.budgets),
                "cause": each.cause.value,
                "fix": _DRAIN_TEXTS[each.cause][1],
            }
            for each in found.blocked
        ],
        "unmodeled": list(found.unmodeled),
    }


def _describe_block(block: BlockedEviction) -> str:
    reason, fix = _DRAIN_TEXTS[block.cause]
    reason = reason.format(unscalable=block.pods.shape.budgets[0].unscalable)
    names = " and ".join(f'"{name}"' for name in block.budgets)
    budgets = f"{pluralize('PDB', len(block.budgets))} {names}"
    return printable(
        f"{block.pods.shape.name}: blocked by {budgets}, because {reason}. {fix}", 2_000
    )
