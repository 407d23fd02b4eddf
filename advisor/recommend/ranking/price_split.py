"""Separates the price of a choice from that of the worker nodes which follow from it."""

from __future__ import annotations

from dataclasses import replace

from advisor import plan
from advisor.cost.charges import Charge
from advisor.cost.parts import sum_lines
from advisor.evaluate import Evaluation, price_plan
from advisor.plan.components.operations import CONTROL_PLANE_LOGS
from advisor.text import format_dollar_change, format_whole_dollars, join_words


def price_on_workers_of(baseline: Evaluation, other: Evaluation) -> Evaluation:
    """Return ``other`` with the cost that it would have on the worker nodes of ``baseline``."""
    # A full evaluation would let a NodePool launch other nodes again.
    design = other.design.model_copy(update={"nodes": baseline.design.nodes})
    catalog = other.scenarios.catalog
    costs = price_plan(plan.build(design, catalog), design, catalog, other.today)
    return replace(other, bill=costs)


def describe_split(own: str, worker_dollars: int) -> str:
    """Return ``+$4 for the option and +$318 for the workers``."""
    return f"{own} for the option and {format_dollar_change(worker_dollars)} for the workers"


def describe_eks_extras(one: Evaluation, other: Evaluation) -> str:
    """Name what only the price of EKS includes, if the other design is self-managed."""
    if one.design.control_plane.managed == other.design.control_plane.managed:
        return ""
    lines = (one if one.design.control_plane.managed else other).bill.lines
    extras = {
        "control plane logs": [line for line in lines if line.resource == CONTROL_PLANE_LOGS],
        "GuardDuty": [line for line in lines if line.charge is Charge.RUNTIME_MONITORING],
    }
    named = [
        f"{name} ({format_whole_dollars(usd)})"
        for name, own in extras.items()
        if round(usd := sum_lines(own))
    ]
    return f"only the EKS price includes {join_words(named)}" if named else ""
