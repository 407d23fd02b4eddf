"""The footer: a few of the active keys, and a button for the main action."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from textual import events
from textual.content import Content
from textual.widget import Widget
from textual.widgets import Button

from advisor.tui.unbound import has_key
from advisor.tui.widgets.main_button import MainButton

if TYPE_CHECKING:
    from textual.app import ComposeResult
    from textual.binding import ActiveBinding, Binding
    from textual.screen import Screen

MAX_KEYS: Final = 8
"""This includes the key of the button. The help lists all keys."""

_ENTER_ACTIONS: Final = (
    "entry.take",
    "question.choose",
    "problem.fix",
    "propose.open",
    "form.confirm",
    "start.open",
)
"""These stay on the button if the settings give them another key."""
_FALLBACK_ACTIONS: Final = (
    "compare.open",
    "export.close",
    "export.write",
    "compare.back",
    "view.back",
)
"""Where Enter does nothing, the button has the first of these that is active."""
_KEPT_ACTIONS: Final = ("explain", "app.keys", "app.leave", "quit")
_GAP: Final = "  "
_MIN_BUTTON_WIDTH: Final = 14


class _Hint(NamedTuple):
    binding: Binding
    text: Content


class Footer(Widget):
    """A line with the most useful keys and the main action.

    The keys are one text, because Textual's footer recreates one widget per key on every change.
    A widget whose Enter depends on the cursor names that action in ``enter_label``, and any
    other such action in ``action_labels``, which also shows a key that is hidden otherwise.
    """

    DEFAULT_CSS = "Footer { dock: bottom; height: 1; }"

    def __init__(self, list_minor_keys: Callable[[], Sequence[str]]) -> None:
        """``list_minor_keys`` returns the IDs of the bindings to leave out first."""
        super().__init__()
        self._list_minor_keys = list_minor_keys
        self._hints: list[_Hint] = []
        self._button = MainButton()
        self._widest_label = _MIN_BUTTON_WIDTH

    def compose(self) -> ComposeResult:
        """Create the button."""
        yield self._button

    def on_mount(self) -> None:
        """Subscribe to changes in the screen's active bindings."""
        self.screen.bindings_updated_signal.subscribe(self, self._schedule_drawing)
        self.app.screen_change_signal.subscribe(self, lambda _: self._draw())

    def on_resize(self) -> None:
        """Fit the key hints to the new width."""
        self._schedule_drawing(self.screen)

    def _schedule_drawing(self, screen: Screen[Any]) -> None:
        if self.is_attached and screen is self.screen and screen.app.app_focus:
            self.call_after_refresh(self._draw)

    def _draw(self) -> None:
        if not self.is_attached:  # the screen was closed in the meantime
            return
        # The footer shows through a dialog, which takes all keys.
        bindings = [*self.screen.active_bindings.values()] if self.screen.is_active else []
        nodes = {each.node for each in bindings}
        labels = {node: getattr(node, "action_labels", {}) for node in nodes}
        active = [
            _apply_label(each, labels[each.node].get(each.binding.action))
            for each in bindings
            if has_key(each.binding)
        ]
        main = self._find_main_action(active)
        button_width = self._draw_button(main)
        by_label: dict[str, _Hint] = {}
        for each in active:
            is_on_button = main is not None and (
                each.binding.action == main.action or each.binding.description == main.description
            )
            if each.binding.show and not is_on_button:
                by_label.setdefault(each.binding.description, self._render_hint(each))
        hints = self._select_hints([*by_label.values()], self.size.width - button_width - 1)
        before, self._hints = self._hints, hints
        if not _join_hints(hints).is_same(_join_hints(before)):
            self.refresh()

    def _find_main_action(self, active: Sequence[ActiveBinding]) -> Binding | None:
        bindings = [each.binding for each in active if each.enabled and has_key(each.binding)]
        enter = _find_binding(bindings, _ENTER_ACTIONS) or next(
            (binding for binding in bindings if binding.key == "enter"), None
        )
        if enter is not None and (focused := self.screen.focused):
            labels = (getattr(node, "enter_label", None) for node in focused.ancestors_with_self)
            own_label = enter.description if enter.id else ""
            if label := next((label for label in labels if label is not None), own_label):
                return replace(enter, description=label)
        return _find_binding(bindings, _FALLBACK_ACTIONS) or enter

    def _draw_button(self, main: Binding | None) -> int:
        """Label the button, and return its width."""
        label = Content(f"{self.app.get_key_display(main)} {main.description}" if main else "")
        # It rarely shrinks, because each change of width lays out the whole screen again.
        self._widest_label = max(self._widest_label, label.cell_length + 2)
        needed = min(label.cell_length + 2, self.size.width // 2)
        width = max(needed, min(self._widest_label, self.size.width // 4))
        self._button.label = label
        self._button.styles.width = width
        if self._button.visible != bool(main):
            self._button.visible = bool(main)
        return width

    def _render_hint(self, active: ActiveBinding) -> _Hint:
        binding = active.binding
        style = "$footer-foreground" if active.enabled else "$foreground-disabled"
        key_style = "bold $footer-key-foreground" if active.enabled else style
        key = self.app.get_key_display(binding)
        return _Hint(
            binding, Content.assemble((key, key_style), (f" {binding.description}", style))
        )

    def _select_hints(self, hints: list[_Hint], width: int) -> list[_Hint]:
        """Leave out the minor keys and then the last ones until all fit. Help and Quit stay."""
        ranks = {name: rank for rank, name in enumerate(self._list_minor_keys())}
        optional = [hint for hint in reversed(hints) if hint.binding.action not in _KEPT_ACTIONS]
        for hint in sorted(optional, key=lambda hint: ranks.get(hint.binding.id or "", len(ranks))):
            if len(hints) < MAX_KEYS and _join_hints(hints).cell_length <= width:
                break
            hints.remove(hint)
        return hints

    def render(self) -> Content:
        """Render the key hints on one line."""
        return _join_hints(self._hints)

    def on_button_pressed(self, event: Button.Pressed) -> None:
        """Simulate the key of the main action."""
        event.stop()
        if main := self._find_main_action([*self.screen.active_bindings.values()]):
            self.app.simulate_key(main.key)

    def on_click(self, event: events.Click) -> None:
        """Simulate the clicked key."""
        column = event.x - self.gutter.left
        for binding, text in self._hints:
            if 0 <= column < text.cell_length:
                self.app.simulate_key(binding.key)
                return
            column -= text.cell_length + len(_GAP)


def map_keys_by_action(screen: Screen[Any]) -> dict[str, Binding]:
    """Return the first binding with a key for each action that works now."""
    active = reversed(screen.active_bindings.values())
    return {
        each.binding.action: each.binding
        for each in active
        if each.enabled and has_key(each.binding)
    }


def render_key_link(key: str, label: str, action: str) -> Content:
    """Render a key outside the footer. A click on it runs ``action``."""
    return Content.assemble((key, "bold $text-primary"), f" {label}").stylize(f"@click={action}")


def _apply_label(active: ActiveBinding, label: str | None) -> ActiveBinding:
    if not label:
        return active
    return active._replace(binding=replace(active.binding, description=label, show=True))


def _find_binding(bindings: Sequence[Binding], ids: Sequence[str]) -> Binding | None:
    return next((binding for name in ids for binding in bindings if binding.id == name), None)


def _join_hints(hints: Sequence[_Hint]) -> Content:
    return Content(_GAP).join(hint.text for hint in hints)
