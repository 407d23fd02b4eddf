"""The actions of the views that are not on screen, for the search."""

from __future__ import annotations

from collections.abc import Iterator

from textual.app import SystemCommand
from textual.binding import Binding
from textual.widget import Widget

from advisor.tui.base_app import BaseApp
from advisor.tui.questions.navigation import DECIDE
from advisor.tui.screens.design import DesignScreen
from advisor.tui.screens.export.page import ExportView
from advisor.tui.screens.problems.view import ProblemsView
from advisor.tui.unbound import has_key
from advisor.tui.widgets.frame import VIEWS


def list_inactive_view_commands(screen: DesignScreen) -> Iterator[SystemCommand]:
    """Yield the commands of inactive views. Each switches to its view before running."""
    for view, kind in (("problems", ProblemsView), ("export", ExportView)):
        if view != screen.look.view:
            yield from _list_view_commands(screen, view, kind)
    if screen.look.view != DECIDE:
        yield from _list_view_commands(
            screen, DECIDE, DesignScreen, left_out=set(screen.active_bindings)
        )


def _list_view_commands(
    screen: DesignScreen, view: str, kind: type[Widget], left_out: set[str] | None = None
) -> Iterator[SystemCommand]:
    def act(action: str) -> None:
        def there() -> None:
            node = screen if view == DECIDE else screen.query_one(f"#{view}")
            screen.app.run_worker(screen.app.run_action(action, node))

        screen.action_view(view)
        screen.call_after_refresh(there)

    for binding in Binding.make_bindings(kind.BINDINGS):
        if binding.id and binding.description and binding.key not in (left_out or ()):
            own = screen.app.own_keys.get(binding.id) if isinstance(screen.app, BaseApp) else None
            key = own or screen.app.get_key_display(binding)
            yield SystemCommand(
                binding.description,
                f"Key: {key} ({VIEWS[view]} tab)"
                if own or has_key(binding)
                else f"{VIEWS[view]} tab",
                lambda action=binding.action: act(action),
            )
