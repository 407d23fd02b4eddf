"""Every theme can be read in every state, and nothing is said by colour alone."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator

import pytest
from rich.style import Style
from textual.color import Color
from textual.theme import BUILTIN_THEMES, Theme

from advisor.tui.app import AdvisorApp
from advisor.tui.theme import (
    ANSI_16_COLOR,
    COLOUR_BLIND,
    DARK,
    LIGHT,
    SEVERITY_SYMBOLS,
    THEMES,
    derive_theme_variables,
)
from tools.wizard_screen import screen_segments, wait_until_idle

SIZE = (120, 40)
LEAST, LEAST_IDLE = 4.5, 3.0
"""Contrast that WCAG 2.2 asks of text, and of what is large or idle."""
STATES = {
    "start": (None, ()),
    "form": (None, ("enter",)),
    "decide": ("ha-kops", ("right_square_bracket", "tab", "up", "z")),
    "steps": ("2016-true-ha", ("left", "down")),
    "problems": ("2016-true-ha", ("2",)),
    "bill": ("ha-kops", ("3", "down")),
    "export": ("ha-kops", ("4",)),
}


async def drawn(app: AdvisorApp, keys: tuple[str, ...]) -> list[tuple[int, str, Style]]:
    """Row, text and style of everything on the screen after ``keys``."""
    async with app.run_test(size=SIZE) as pilot:
        await wait_until_idle(pilot)
        await pilot.press(*keys)
        await wait_until_idle(pilot)
        return [each for each in screen_segments(app) if re.search(r"\w", each[1])]


@pytest.mark.slow
@pytest.mark.parametrize("state", STATES)
@pytest.mark.parametrize("theme", [DARK, LIGHT, COLOUR_BLIND], ids=lambda theme: theme.name)
async def test_text_stands_out(
    wizard: Callable[..., AdvisorApp], theme: object, state: str
) -> None:
    preset, keys = STATES[state]
    app = wizard(preset, theme=theme.name)  # type: ignore[attr-defined]
    idle = app.theme_variables["foreground-disabled"].lower()
    for row, text, style in await drawn(app, keys):
        assert style.color
        assert style.bgcolor
        ink, paper = Color.from_rich_color(style.color), Color.from_rich_color(style.bgcolor)
        last = row == SIZE[1] - 1  # keys that do nothing now are idle
        least = LEAST_IDLE if last or ink.hex.lower() == idle else LEAST
        assert contrast(ink, paper) >= least, (text, ink.hex, paper.hex)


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


@pytest.mark.slow
async def test_sixteen_colours_are_those_of_the_terminal(
    wizard: Callable[..., AdvisorApp],
) -> None:
    found = await drawn(wizard("2016-true-ha", theme=ANSI_16_COLOR.name), ("2",))
    for _, text, style in found:
        assert style.color
        assert style.color.is_default or style.color.number is not None, text
        assert style.color != style.bgcolor, text
    assert any("An AZ outage stops" in text for text in lines_of_the_cursor(found))


@pytest.mark.slow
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
    ("term", "theme"),
    [("xterm", ANSI_16_COLOR), ("linux", ANSI_16_COLOR), ("xterm-256color", DARK)],
)
def test_a_terminal_of_few_colours_gets_its_own(
    wizard: Callable[..., AdvisorApp], monkeypatch: pytest.MonkeyPatch, term: str, theme: object
) -> None:
    monkeypatch.setenv("TERM", term)
    assert wizard().theme == theme.name  # type: ignore[attr-defined]


@pytest.mark.parametrize("theme", [*THEMES, *BUILTIN_THEMES.values()], ids=lambda theme: theme.name)
def test_no_tint_is_opaque(theme) -> None:
    variables = derive_theme_variables(theme)
    for name in ("added-line", "removed-line", "focused-field", "invalid-field"):
        tint = Color.parse(variables[name])
        assert tint.ansi is None
        assert tint.a == 0 if theme.ansi else 0 < tint.a < 0.5


def test_a_theme_without_an_error_color_has_no_tint() -> None:
    assert derive_theme_variables(Theme("plain", primary="red"))["removed-line"] == "transparent"
