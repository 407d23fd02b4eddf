"""The text beside a row can be read to its end."""

import pytest
from textual.content import Content

from advisor.tui.widgets.row_page import PageRow, Source
from tools.wizard_screen import wait_until_idle


@pytest.mark.long
async def test_a_long_text_has_a_hint_and_scrolls_before_the_preview(wizard):
    app = wizard()
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.press("4", "v")
        await wait_until_idle(pilot)
        page = app.screen.query_one("#export-details")
        about = Content("A note.\n" * 25 + "The last note.")
        source = Source("Commands", "true\n" * 99, "shell")
        rows = [
            PageRow("long", Content("Long"), title="Long", about=about, source=source),
            PageRow("short", Content("Short"), title="Short"),
        ]
        page.query_one(".page-about").styles.height = 9
        page.show_rows(Content("Rows"), rows)
        screen = await wait_until_idle(pilot)
        assert "↓ more" in screen
        assert " More" in screen.splitlines()[-1]
        await pilot.press(*["pagedown"] * 4)
        screen = await wait_until_idle(pilot)
        assert "The last note." in screen
        assert "↓ more" not in screen
        await pilot.press(*["pageup"] * 4)
        assert "↓ more" in await wait_until_idle(pilot)
        await pilot.press("down")
        assert "↓ more" not in await wait_until_idle(pilot)


@pytest.mark.long
async def test_a_long_prose_preview_has_a_hint_until_its_end(wizard):
    app = wizard()
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.press("4", "v")
        await wait_until_idle(pilot)
        source = Source("In full", "A step.\n" * 25 + "The last step.")
        row = PageRow("steps", Content("Steps"), source=source)
        page = app.screen.query_one("#export-details")
        page.query_one(".page-about").styles.height = 9
        page.show_rows(Content("Rows"), [row])
        assert "↓ more" in await wait_until_idle(pilot)
        await pilot.press(*["pagedown"] * 4)
        screen = await wait_until_idle(pilot)
        assert ("The last step." in screen, "↓ more" in screen) == (True, False)
