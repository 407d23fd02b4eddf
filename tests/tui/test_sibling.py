"""The wizard derives staging or development from the open design."""

from __future__ import annotations

import pytest

from tools.wizard_screen import wait_for_screen, wait_until_idle


async def wait_for_text(pilot, text):
    assert text in await wait_for_screen(pilot, lambda screen: text in screen)


@pytest.mark.long
async def test_a_sibling_is_saved_with_its_own_answers_and_opened(wizard, store):
    app = wizard("eks-standard")
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        await pilot.press("slash", *"add staging", "enter")
        await wait_for_text(pilot, "Add an environment")
        await pilot.press("d")
        await wait_for_text(pilot, "Add development")
        await pilot.press("down", "down", *"1234", *["enter"] * 6)
        await wait_for_text(pilot, "12 digits, such as")
        assert not store.names()
        await pilot.press(*["up"] * 5, *"444455556666", *["enter"] * 6)
        await wait_for_screen(pilot, lambda _: app.work is not None and bool(app.work.origin))
        assert app.work.origin == "eks-standard-development"
        assert app.work.design.account.id == "444455556666"


@pytest.mark.long
async def test_the_duplicate_dialog_offers_staging(wizard, store):
    async with wizard("eks-standard").run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        await pilot.press("d")
        await wait_for_text(pilot, "Duplicate eks-standard")
        await pilot.press("down", "enter")
        await wait_for_text(pilot, "Add staging")
        assert not store.names()
