"""The spare nodes cost what the capacity level adds to a design."""

from __future__ import annotations

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.sizing.spare_cost import estimate_spare_cost
from tests.support.node_pools import plan_node_pools


@pytest.mark.long
def test_spare_cost_grows_with_the_capacity_level():
    def estimate(level):
        design = plan_node_pools(250, 50, 100, {"goals.capacity_after_zone_loss": level})
        evaluation = api.load(design).evaluation
        return estimate_spare_cost(evaluation, bundled()), evaluation.bill.total

    (none, waiting), (normal, total), (peak, _) = map(estimate, ("wait", "normal", "peak"))
    assert none is None
    assert 0 < normal < peak
    assert float(total - normal) == pytest.approx(float(waiting), rel=0.1)
