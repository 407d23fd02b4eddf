"""Text that a small terminal cuts says that there is more."""

import pytest

from advisor.tui.rendering.wrapping import fit_with_mark
from advisor.tui.widgets.detail_list import pad_or_truncate
from tests.tui.test_new_design import User
from tests.unit.recommend.sessions import get_context
from tools.wizard_screen import wait_until_idle

TEXT = "It costs $1,365. Nodes are large."


@pytest.mark.parametrize(
    ("width", "height", "expected"),
    [(33, 1, TEXT), (20, 2, TEXT), (20, 1, "It costs $1,365…"), (14, 1, "It costs…"), (2, 1, "…")],
)
def test_whole_words_and_a_mark(width, height, expected):
    assert fit_with_mark(TEXT, width, height).plain == expected


def test_a_label_keeps_its_numbers_whole():
    assert pad_or_truncate(TEXT, 14) == "It costs $…   "


@pytest.mark.long
async def test_the_reason_of_a_design_says_where_the_rest_is(wizard):
    context = get_context()
    app = wizard(None, rules=context.rules, evaluator=context.evaluate)
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("What do you need?")
        await user.press("enter")
        await user.type("400")
        await user.press("enter enter enter enter", then="80 vCPUs", without="Searching")
        assert "… (? shows all)" in await wait_until_idle(pilot)


@pytest.mark.long
@pytest.mark.parametrize(("query", "mark"), [("region", "more"), ("AZ-006", "…")])
async def test_the_preview_of_find(wizard, query, mark):
    context = get_context()
    app = wizard(rules=context.rules)
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press("slash", then="Search actions")
        await user.type(query)
        await wait_until_idle(pilot)
        assert str(app.screen.query_one(".dialog-note").render()).endswith(mark)
