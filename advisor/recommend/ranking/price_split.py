"""Separates the price of a choice from that of the worker nodes which follow from it."""

from __future__ import annotations

from dataclasses import replace

from advisor import plan
from advisor.cost.charges import Charge
from advisor.cost.parts import sum_lines
from advisor.evaluate import Evaluation, price_plan
from advisor.model import paths
from advisor.model.derived_fields import DESCRIPTIVE_FIELDS, format_group_path, list_given_fields
from advisor.model.design import Design, is_imported
from advisor.plan.components.operations import CONTROL_PLANE_LOGS
from advisor.recommend.layouts import uses_spot
from advisor.recommend.ranking.cost_change import compute_cost_change, have_same_workers
from advisor.text import format_dollar_change, format_whole_dollars, join_words

_ABOUT_WORKERS = (
    "goals.",
    "workload.",
    "placement.",
    "control_plane.managed",
    "autoscaling.engine",
)
"""Other workers are the point of a change in these fields, and not its side effect."""


def price_on_workers_of(baseline: Evaluation, other: Evaluation) -> Evaluation:
    """Return ``other`` with the cost that it would have on the worker nodes of ``baseline``."""
    # A full evaluation would let a NodePool launch other nodes again.
    design = other.design.model_copy(update={"nodes": baseline.design.nodes})
    catalog = other.scenarios.catalog
    costs = price_plan(plan.build(design, catalog), design, catalog, other.today)
    return replace(other, bill=costs)


def describe_split(own: str, worker_dollars: int, subject: str = "the option") -> str:
    """Return ``+$4 for the option and +$318 for the workers``."""
    return f"{own} for {subject} and {format_dollar_change(worker_dollars)} for the workers"


def describe_split_between(baseline: Evaluation, other: Evaluation) -> str:
    """Split the cost difference of two designs whose workers differ only as a side effect."""
    total = compute_cost_change(baseline, other)
    if total.usd is None or not _changes_workers_indirectly(baseline.design, other.design):
        return ""
    own = compute_cost_change(baseline, price_on_workers_of(baseline, other)).whole_dollars
    if own == total.whole_dollars:
        return ""
    return describe_split(format_dollar_change(own), total.whole_dollars - own, "its options")


def _changes_workers_indirectly(before: Design, after: Design) -> bool:
    if is_imported(before) or is_imported(after) or have_same_workers(before, after):
        return False
    if _list_node_choices(before) != _list_node_choices(after):
        return False
    ignored = (*DESCRIPTIVE_FIELDS, "origin", "nodes.")
    changed = [path for path, _, _ in paths.list_changed_fields(before, after)]
    options = [path for path in changed if not path.startswith(ignored)]
    return bool(options) and not any(path.startswith(_ABOUT_WORKERS) for path in options)


def _list_node_choices(design: Design) -> tuple[bool, list[str]]:
    """Return whether the design uses Spot, and the instance types that the user chose."""
    given = list_given_fields(design)
    chosen = [p for p in design.nodes.pools if format_group_path(p.name, "instance_types") in given]
    return uses_spot(design), [pool.instance_types[0] for pool in chosen]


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
