"""The list with a detail pane."""

import pytest
from textual.app import App
from textual.content import Content
from textual.widgets import OptionList

from advisor.tui.widgets.detail_list import Detailed, DetailRow
from tools.wizard_screen import wait_for_screen


class ListApp(App):
    CSS = """
    .view-head { display: none; }
    .view-list { height: 1fr; }
    .view-detail { height: auto; max-height: 5; }
    """

    def compose(self):
        yield Detailed(id="rows")


@pytest.mark.slow
async def test_the_cursor_stays_in_view_when_longer_details_shorten_the_list():
    rows = [
        DetailRow(f"row-{n}", lambda _, n=n: Content(f"Row {n}"), Content("a\nb\nc\nd" * (n == 6)))
        for n in range(12)
    ]
    async with ListApp().run_test(size=(40, 8)) as pilot:
        detailed, options = pilot.app.query_one(Detailed), pilot.app.query_one(OptionList)
        detailed.show(Content(""), rows)
        detailed.take_focus()
        await pilot.press(*["down"] * 6)
        await wait_for_screen(pilot)
        assert (options.highlighted, options.size.height) == (6, 4)
        assert options.scroll_y <= 6 < options.scroll_y + options.size.height
