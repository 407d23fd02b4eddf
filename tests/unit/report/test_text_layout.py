"""Text for people on narrow pages: nothing is cut, and nothing is lost."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from advisor.report.layout.screen import Screen

WORD = st.text("abcdefghij0123456789.$", min_size=1, max_size=12)
CELL = st.lists(WORD, min_size=1, max_size=8).map(" ".join)
ROWS = st.lists(st.tuples(WORD, CELL, CELL), min_size=1, max_size=5)
SCREEN = st.builds(Screen, st.integers(40, 120), st.just(False))


@given(CELL, SCREEN)
def test_a_paragraph_fits_its_page(text: str, screen: Screen) -> None:
    lines = [
        *screen.wrap(text, indent="      "),
        *screen.format_heading(text),
        *screen.format_title(text[:20], text[:30]),
    ]
    assert max(map(len, lines)) <= screen.width


@given(ROWS, SCREEN)
def test_a_table_of_words_fits_its_page(rows: list[tuple[str, ...]], screen: Screen) -> None:
    lines = screen.format_table((), rows, indent="  ")
    assert max(map(len, lines)) <= screen.width
    words = [word for row in rows for cell in row for word in cell.split()]
    assert sorted(" ".join(lines).split()) == sorted(words)


@pytest.mark.slow
@given(ROWS, st.integers(42, 120))
def test_amounts_before_words_stay_flush(rows: list[tuple[str, ...]], width: int) -> None:
    lines = Screen(width).format_table((), rows, right=(0,), indent="  ")
    longest = max(len(amount) for amount, *_ in rows)
    starts = [line[2 : 2 + longest] for line in lines]
    assert [each.strip() for each in starts if each.strip()] == [amount for amount, *_ in rows]
    assert max(map(len, lines)) <= width


def test_a_table_of_figures_stays_one() -> None:
    rows = [("region", "1", "2", "3"), ("af-south-1" * 4, *["100,000,000"] * 3)]
    assert len(Screen(40).format_table((), rows, right=(1, 2, 3))) == 2
