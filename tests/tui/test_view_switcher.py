"""A tab takes the keys as soon as it can."""

import pytest

from tools.wizard_screen import wait_until_idle


@pytest.mark.parametrize(
    "name",
    ["bill", *(pytest.param(name, marks=pytest.mark.slow) for name in ("problems", "export"))],
)
async def test_a_view_gets_the_focus_that_was_asked_for_before_it_was_mounted(wizard, name):
    app = wizard()
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        screen = app.screen
        screen.look.view = name
        screen.views.show(name, screen.shown)
        view = screen.views.visible_content
        # On a busy host, the app handles the request before the view has composed its list.
        view.take_focus = _fail_unless_mounted(view)
        screen.take_focus()
        await wait_until_idle(pilot)
        assert app.focused is not None
        assert view in app.focused.ancestors_with_self


def _fail_unless_mounted(view):
    take_focus = view.take_focus

    def take_focus_if_mounted():
        assert view.is_mounted
        take_focus()

    return take_focus_if_mounted
