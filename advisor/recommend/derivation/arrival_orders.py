"""Checks that the pods fit on fixed nodes in whichever order they arrive, and adds nodes if not.

The check is slow. If it once took a further node, a design records ``origin.needs_all_orders``, and
every later sizing repeats it.
"""

from __future__ import annotations

from collections.abc import Collection

from advisor.catalog import Catalog
from advisor.model.derived_fields import (
    COUNT_FIELDS,
    has_derived_architecture,
)
from advisor.model.design import Design
from advisor.plan.placement.simulation import CONFIRMING_ORDERS, list_size_checks, simulate_design
from advisor.recommend.layouts import (
    has_fixed_nodes,
    uses_spot,
)
from advisor.sizing.allowances import SAMPLE_PODS
from advisor.sizing.counts import (
    resize_node_groups,
)


def depends_on_arrival_order(design: Design) -> bool:
    """Return whether the arrival order of the pods can decide the number of nodes.

    It cannot with Karpenter or Auto Mode, which launch a node for any Pending pod.
    """
    return bool(design.workload.shapes) and has_fixed_nodes(design)


def add_nodes_for_all_arrival_orders(
    design: Design, catalog: Catalog, keep: Collection[str] = ()
) -> Design:
    """Add nodes if pods stay Pending in any of the simulated random arrival orders.

    The node groups named in ``keep`` are not resized.
    """
    if not depends_on_arrival_order(design):
        return design
    size, peak, lose_zone = list_size_checks(design)[0]
    orders = count_confirming_orders(design)
    verdict = simulate_design(
        design, catalog, size=size, peak=peak, lose_zone=lose_zone, orders=orders
    )
    if verdict.fits is not False:
        return design
    resized = resize_node_groups(design, catalog, keep=keep, orders=CONFIRMING_ORDERS)
    return max(design, resized, key=_count_desired_nodes)


def _count_desired_nodes(design: Design) -> int:
    return sum(pool.desired for pool in design.nodes.pools)


def describe_missing_nodes(design: Design, catalog: Catalog) -> str:
    """Return a warning if a derived design lacks nodes for some arrival order; else empty."""
    if not has_derived_architecture(design):
        return ""
    grown = add_nodes_for_all_arrival_orders(design, catalog)
    answers = []
    for pool, grown_pool in zip(design.nodes.pools, grown.nodes.pools, strict=True):
        for field in COUNT_FIELDS:
            needed_count = getattr(grown_pool, field)
            if needed_count > getattr(pool, field):
                answers.append(f"--answer pool-{field}:{grown_pool.name}={needed_count}")
    if not answers:
        return ""
    return (
        f"Pods stay Pending on the running nodes in some of {CONFIRMING_ORDERS} random arrival "
        f"orders. To add the missing nodes, run k8s-advisor ask with {' '.join(answers)}"
    )


def count_confirming_orders(design: Design) -> int:
    """Return how many random arrival orders of its pods a design must pass."""
    if uses_spot(design) and design.workload.pods > SAMPLE_PODS:
        return 0  # it has the nodes of an On-Demand design, and so many pods are slow to simulate
    return CONFIRMING_ORDERS
