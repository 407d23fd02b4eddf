"""Problems lists the changes that meet a missed budget, and Enter applies one."""

import pytest

from advisor.recommend.answers.applying import get_question
from tests.tui.test_new_design import User
from tests.unit.recommend.sessions import get_context


@pytest.mark.long
async def test_each_change_is_previewed_and_enter_applies_one(wizard):
    context = get_context()
    app = wizard(None, rules=context.rules, evaluator=context.evaluate)
    async with app.run_test(size=(120, 40)) as pilot:
        user = User(pilot)
        await user.wait_for("What do you need?")
        for text in ("30", "400"):
            await user.press("enter")
            await user.type(text)
        await user.press("enter enter enter", then="is enough for 15 pods", without="Searching")
        await user.wait_for("design for 30 pods. ↑↓ selects another.")
        await user.press("enter", then="Availability Zones")
        await user.press("2", then="▸ ▲ To meet the budget: 15 pods instead of 30")
        await user.wait_for("30 pods → 15 pods")
        await user.press("enter", then="✓ Budget $400")
        assert app.work.design.workload.pods == 15
        await app.work.answer(get_question("budget"), 1100)
        await app.work.answer(get_question("pods"), 100)
        await user.wait_for("To meet the budget: fit the budget again")
        await user.press("pageup enter", then="▲ Budget")  # it is met at typical Spot prices
        assert app.work.evaluation.bill.total <= 1100
        assert app.work.design.workload.pods == 100
