"""Checks the nodes of a proposal against its pods, and says how."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor.catalog import Catalog
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design
from advisor.plan.placement.simulation import (
    CONFIRMING_ORDERS,
    Method,
    Verdict,
    list_size_checks,
    simulate_design,
)
from advisor.recommend.answers.given import follows_from_answers
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.arrival_orders import (
    count_confirming_orders,
    describe_missing_nodes,
)
from advisor.recommend.edit_result import Edit
from advisor.recommend.edits.edit import edit
from advisor.recommend.layouts import has_fixed_nodes
from advisor.sizing.allowances import SAMPLE_PODS
from advisor.sizing.counts import SCREENING_ORDERS

ADDED_NODES_NOTE: Final = (
    f"Capacity was added, because pods stayed Pending in some of {CONFIRMING_ORDERS} random "
    "arrival orders."
)


def confirm_nodes(design: Design, context: DerivationContext, *, is_stored: bool = False) -> Edit:
    """Run the full number of arrival orders. A new design gets the nodes that it then lacks.

    Every other derivation tries only the screening orders.
    """
    warning = describe_missing_nodes(design, context.catalog)
    if warning and not is_stored and follows_from_answers(design):
        grown = edit(update_origin(design, needs_all_orders=True), (), context)
        if grown.design.nodes != design.nodes:  # otherwise the user has set the counts
            return replace(grown, before=design, notes=(ADDED_NODES_NOTE,))
    return Edit(design, design, context, notes=(warning,) if warning else ())


def confirm_scheduling(design: Design, catalog: Catalog, *, is_full: bool = True) -> Verdict:
    """Simulate the pods on fixed nodes, or against the limits of a NodePool.

    Args:
        is_full: False for an alternative, which gets only the orders that the sizer tried.
    """
    is_fixed = has_fixed_nodes(design)
    if not design.workload.shapes or (not is_fixed and design.workload.pods > SAMPLE_PODS):
        return Verdict(Method.BOUND)
    size, peak, lose_zone = list_size_checks(design)[0 if is_fixed else -1]
    orders = count_confirming_orders(design) if is_fixed else 0
    orders = orders if is_full else min(orders, SCREENING_ORDERS)
    return simulate_design(
        design, catalog, size=size, peak=peak, lose_zone=lose_zone, orders=orders
    )
