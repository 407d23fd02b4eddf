"""The hint of a scrolling pane follows its text and its position, without help from its owner."""

from textual.app import App
from textual.widgets import Static

from advisor.tui.widgets.scroll_pane import ScrollPane
from tools.wizard_screen import wait_until_idle

HINT = "↓ more"


async def test_the_hint_is_shown_only_while_text_follows():
    async with App().run_test(size=(30, 6)) as pilot:
        text = Static("line")
        pane = ScrollPane(text)
        pane.styles.border = ("round", "white")
        await pilot.app.mount(pane)
        assert HINT not in await wait_until_idle(pilot)
        for lines in (10, 20):
            text.update("line\n" * lines)
            assert HINT in await wait_until_idle(pilot)
            pane.scroll_end(animate=False)
            assert HINT not in await wait_until_idle(pilot)
