"""Every theme can be read in every state, and nothing is said by colour alone."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace

import pytest
from rich.color import ColorSystem
from rich.style import Style
from rich.terminal_theme import TerminalTheme
from textual.color import Color
from textual.theme import BUILTIN_THEMES, Theme

from advisor.store.chosen_theme import load_chosen_theme, save_chosen_theme
from advisor.store.designs import ReadOnlyStore
from advisor.tui.application.app import AdvisorApp
from advisor.tui.rendering.theme import (
    ANSI_16_COLOR,
    COLOUR_BLIND,
    DARK,
    LIGHT,
    SEVERITY_SYMBOLS,
    THEME_LABELS,
    THEMES,
    derive_theme_variables,
    list_themes,
)
from tools.wizard_screen import screen_segments, wait_until_idle

SIZE = (120, 40)
LEAST, LEAST_IDLE = 4.5, 3.0
"""Contrast that WCAG 2.2 asks of text, and of what is large or idle."""
STATES = {
    "start": (None, ()),
    "form": (None, ("enter",)),
    "find": ("ha-kops", ("slash",)),
    "decide": ("ha-kops", ("right_square_bracket", "tab", "up", "z")),
    "steps": ("2016-true-ha", ("left", "down")),
    "problems": ("2016-true-ha", ("2",)),
    "bill": ("ha-kops", ("3", "down")),
    "export": ("ha-kops", ("4", "tab")),
    "compare": ("ha-kops", ("c", "enter", "down")),
}
COLOR_SYSTEMS = {
    "truecolor": ColorSystem.TRUECOLOR,
    "256": ColorSystem.EIGHT_BIT,
    "standard": ColorSystem.STANDARD,
}
XTERM = (
    "000000 cd0000 00cd00 cdcd00 0000ee cd00cd 00cdcd e5e5e5 "
    "7f7f7f ff0000 00ff00 ffff00 5c5cff ff00ff 00ffff ffffff"
)
PALETTE = [Color.parse(f"#{color}").rgb for color in XTERM.split()]
TERMINALS = {
    "dark": TerminalTheme(PALETTE[0], PALETTE[7], PALETTE[:8], PALETTE[8:]),
    "light": TerminalTheme(PALETTE[15], PALETTE[0], PALETTE[:8], PALETTE[8:]),
}


async def drawn(app: AdvisorApp, keys: tuple[str, ...]) -> list[tuple[int, str, Style]]:
    """Row, text and style of everything on the screen after ``keys``."""
    async with app.run_test(size=SIZE) as pilot:
        await wait_until_idle(pilot)
        await pilot.press(*keys)
        await wait_until_idle(pilot)
        return [each for each in screen_segments(app) if re.search(r"\w", each[1])]


@pytest.mark.long
@pytest.mark.parametrize("state", STATES)
async def test_text_stands_out(wizard: Callable[..., AdvisorApp], state: str) -> None:
    preset, keys = STATES[state]
    app, faults = wizard(preset), []
    async with app.run_test(size=SIZE) as pilot:
        await wait_until_idle(pilot)
        await pilot.press(*keys)
        await wait_until_idle(pilot)
        assert bool(app.screen.query("DataTable")) == (state == "compare")
        for system in COLOR_SYSTEMS:
            for theme in list_themes(system)[:3]:  # with 16 colors, the fourth equals the first
                name = f"{theme.name}-{system}"
                app.register_theme(replace(theme, name=name))
                app.theme = name
                await wait_until_idle(pilot)
                faults += [(name, *fault) for fault in list_faint_texts(app, COLOR_SYSTEMS[system])]
    assert not faults


def iter_front_texts(app: AdvisorApp) -> Iterator[tuple[int, str, Style]]:
    """The words on the screen, without those that a dialog dims."""
    front = next(iter(app.screen.query(".dialog")), app.screen).region
    columns = Counter[int]()
    for row, text, style in screen_segments(app):
        if front.contains(columns[row], row) and re.search(r"\w", text):
            yield row, text, style
        columns[row] += len(text)


def list_faint_texts(app: AdvisorApp, system: ColorSystem) -> Iterator[tuple[str, str, str]]:
    """Text, ink and paper of what is hard to read on a dark or on a light terminal."""
    idle = app.theme_variables["foreground-disabled"].lower()
    for row, text, style in set(iter_front_texts(app)):
        is_last = row == SIZE[1] - 1  # keys that do nothing now are idle
        is_idle = is_last or Color.from_rich_color(style.color).hex.lower() == idle
        for terminal in TERMINALS.values():
            ink = Color(*style.color.downgrade(system).get_truecolor(terminal))
            paper = Color(*style.bgcolor.downgrade(system).get_truecolor(terminal, False))
            if contrast(ink, paper) < (LEAST_IDLE if is_idle else LEAST):
                yield text, ink.hex, paper.hex


@pytest.mark.parametrize("system", ["truecolor", "256"])
def test_the_cursor_differs_from_every_background(system: str) -> None:
    for theme in list_themes(system)[:3]:
        colors = theme.background, theme.surface, theme.panel, theme.variables["row-cursor"]
        *others, cursor = (
            Color.parse(color).rich_color.downgrade(COLOR_SYSTEMS[system]).get_truecolor()
            for color in colors
        )
        assert cursor not in others


def contrast(one: Color, other: Color) -> float:
    """The contrast ratio of WCAG 2.2."""
    dark, bright = sorted((luminance(one), luminance(other)))
    return (bright + 0.05) / (dark + 0.05)


def luminance(color: Color) -> float:
    parts = [
        part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4
        for part in color.normalized
    ]
    return 0.2126 * parts[0] + 0.7152 * parts[1] + 0.0722 * parts[2]


def lines_of_the_cursor(found: list[tuple[int, str, Style]]) -> Iterator[str]:
    return (text for _, text, style in found if style.reverse)


@pytest.mark.long
@pytest.mark.parametrize("theme", [None, LIGHT.name, "ansi-light"])
async def test_sixteen_colours_are_set_both_or_neither(
    wizard: Callable[..., AdvisorApp], monkeypatch: pytest.MonkeyPatch, theme: str | None
) -> None:
    monkeypatch.setenv("TERM", "xterm")
    found = await drawn(wizard("2016-true-ha", theme=theme), ("2",))
    for _, text, style in found:
        assert style.color.is_system_defined, text
        assert style.bgcolor.is_default == (theme == "ansi-light"), text
        assert style.bgcolor.is_default or not style.color.is_default, text
    assert any("An AZ outage stops" in text for text in lines_of_the_cursor(found))


@pytest.mark.long
async def test_without_colours_signs_and_reversed_lines_remain(
    wizard: Callable[..., AdvisorApp], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("NO_COLOR", "1")
    found = await drawn(wizard("2016-true-ha", theme=LIGHT.name), ("2",))
    assert {style.color.name for _, _, style in found if style.color} == {"default"}
    assert any("An AZ outage stops" in text for text in lines_of_the_cursor(found))


def test_each_severity_has_its_own_sign() -> None:
    assert len({glyph for glyph, _ in SEVERITY_SYMBOLS.values()}) == len(SEVERITY_SYMBOLS)


@pytest.mark.parametrize(
    ("term", "colorterm", "background"),
    [
        ("xterm", "", "ansi_black"),
        ("linux", "", "ansi_black"),
        ("xterm-256color", "", "#121212"),
        ("xterm", "truecolor", DARK.background),
    ],
)
def test_a_theme_fits_the_colours_of_the_terminal(wizard, monkeypatch, term, colorterm, background):
    monkeypatch.setenv("TERM", term)
    monkeypatch.setenv("COLORTERM", colorterm)
    assert wizard().current_theme.background == background


@pytest.mark.parametrize("system", [*COLOR_SYSTEMS, None])
def test_every_terminal_has_the_offered_themes(system: str | None) -> None:
    assert [theme.name for theme in list_themes(system)] == list(THEME_LABELS)


@pytest.mark.parametrize(
    ("remembered", "setting", "environment", "first"),
    [
        (COLOUR_BLIND.name, None, {}, COLOUR_BLIND.name),
        ("unknown", None, {}, DARK.name),
        (LIGHT.name, "unknown", {}, LIGHT.name),
        (LIGHT.name, "nord", {"TEXTUAL_THEME": "gruvbox"}, "nord"),
        (LIGHT.name, None, {"TEXTUAL_THEME": "gruvbox"}, "gruvbox"),
        (LIGHT.name, "nord", {"NO_COLOR": "1"}, ANSI_16_COLOR.name),
    ],
)
def test_the_first_theme(wizard, store, monkeypatch, remembered, setting, environment, first):
    save_chosen_theme(store.root, remembered)
    for name, value in environment.items():
        monkeypatch.setenv(name, value)
    assert wizard(theme=setting).theme == first


@pytest.mark.parametrize(
    ("case", "notice"),
    [
        ("plain", None),
        ("configured", 'To keep it, set the theme in settings.toml to "k8s-advisor-light".'),
        ("read-only", "The wizard is in read-only mode."),
        ("unwritable", "it is a folder."),
    ],
)
@pytest.mark.long
async def test_a_chosen_theme_is_remembered_or_the_user_is_told(wizard, store, case, notice):
    options = {
        "configured": {"theme": DARK.name},
        "read-only": {"store": ReadOnlyStore(store.root)},
    }
    if case == "unwritable":
        (store.root / "theme").mkdir(parents=True)
    app = wizard(None, **options.get(case, {}))
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        app.action_change_theme()
        assert "nord" not in await wait_until_idle(pilot)
        await pilot.press("down", "enter")
        await wait_until_idle(pilot)
        assert app.theme == LIGHT.name
        notices = [each.message for each in app._notifications]
    assert [text.endswith(notice) for text in notices] == ([True] if notice else [])
    assert load_chosen_theme(store.root) == ("" if notice else LIGHT.name)


@pytest.mark.parametrize("theme", [*THEMES, *BUILTIN_THEMES.values()], ids=lambda theme: theme.name)
def test_no_tint_is_opaque(theme) -> None:
    variables = derive_theme_variables(theme)
    for name in ("added-line", "removed-line", "focused-field", "invalid-field"):
        tint = Color.parse(variables[name])
        assert tint.ansi is None
        assert tint.a == 0 if theme.ansi else 0 < tint.a < 0.5


def test_a_theme_without_an_error_color_has_no_tint() -> None:
    assert derive_theme_variables(Theme("plain", primary="red"))["removed-line"] == "transparent"
