"""Prices topology-aware routing, which is offered and never derived.

No export can set it: the saving depends on the user's Services and on where their pods run.
"""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from advisor import plan
from advisor.catalog import Catalog
from advisor.cost.estimate import bill
from advisor.decisions.main_questions import has_heavy_cross_az_traffic
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.imported.assumed_fields import is_assumed
from advisor.versions import parse_major_minor

_FIELD: Final = "network.zone_aware_routing"
_TRAFFIC_DISTRIBUTION_SINCE: Final = (1, 31)


def estimate_routing_saving(evaluation: Evaluation, catalog: Catalog) -> Decimal | None:
    """Return the monthly saving; None if it is small, or the question is answered or unknown."""
    design, origin = evaluation.design, evaluation.design.origin
    is_answered = design.network.zone_aware_routing or _FIELD in origin.given
    if is_answered or is_assumed(origin.assumed, _FIELD) or not has_heavy_cross_az_traffic(design):
        return None
    if parse_major_minor(design.kubernetes.version) < _TRAFFIC_DISTRIBUTION_SINCE:
        return None
    prices = catalog.book(design.placement.region)
    before, after = (
        bill(plan.build(variant, catalog).resources, prices, catalog, evaluation.today).total
        for variant in (design, paths.replace(design, {_FIELD: True}))
    )
    return before - after if before > after else None
