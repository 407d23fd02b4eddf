"""Problems lists the changes that meet a missed budget, and Enter applies one."""

import pytest

from tests.tui.test_new_design import User
from tests.unit.recommend.sessions import get_context


@pytest.mark.slow
async def test_each_change_is_previewed_and_enter_applies_one(wizard):
    context = get_context()
    app = wizard(None, short_path=True, rules=context.rules, evaluator=context.evaluate)
    async with app.run_test(size=(120, 40)) as pilot:
        user = User(pilot)
        await user.wait_for("What do you need?")
        for text in ("30", "500"):
            await user.press("enter")
            await user.type(text)
        await user.press("enter enter enter", then="is enough for 15 pods", without="Searching")
        await user.wait_for("design for 30 pods. ↑↓ selects another.")
        await user.press("enter", then="Availability Zones")
        await user.press("2", then="▸ ▲ To meet the budget: no spare capacity")
        await user.press("down", then="▸ ▲ To meet the budget: without AZ failure tolerance")
        await user.press("down", then="30 pods → 15 pods")
        await user.press("up up enter", then="Budget $500: met")
        assert app.work.design.goals.capacity_after_zone_loss == "wait"
        assert app.work.design.workload.pods == 30
