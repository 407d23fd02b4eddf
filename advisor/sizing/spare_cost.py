"""Prices the spare nodes that a design keeps for an AZ outage."""

from __future__ import annotations

from decimal import Decimal

from advisor import plan as planning
from advisor.catalog import Catalog
from advisor.cost.estimate import bill
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import is_imported
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.model.vocabulary import ZoneLossCapacity
from advisor.plan.capacity.required_sizes import must_keep_spare_nodes
from advisor.sizing.counts import Effort, count_nodes


def estimate_spare_cost(evaluation: Evaluation, catalog: Catalog) -> Decimal | None:
    """Return what the design costs each month above the same design at capacity level ``wait``.

    The result is None unless the design sets a capacity level that adds nodes.
    """
    design = evaluation.design
    has_level = design.goals.capacity_after_zone_loss is not None
    if not has_level or not must_keep_spare_nodes(design) or is_imported(design):
        return None
    changes: dict[str, object] = {CAPACITY_FIELD: ZoneLossCapacity.WAIT}
    for index in range(len(design.nodes.pools)):
        changes[f"nodes.pools[{index}].placeholder_pods"] = False
    waiting = count_nodes(paths.replace(design, changes), catalog, effort=Effort.FIXED_ORDERS)
    if waiting is None:
        return None
    prices = catalog.book(design.placement.region)
    without = bill(planning.build(waiting, catalog).resources, prices, catalog, evaluation.today)
    spare = evaluation.bill.total - without.total
    return spare if spare > 0 else None
