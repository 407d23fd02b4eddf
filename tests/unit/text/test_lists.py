"""Joined and shortened lists."""

import pytest

from advisor.text import format_remainder, join_first, join_words, shorten_list


@pytest.mark.parametrize(
    ("letters", "words", "first", "items"),
    [
        ("", "", "", []),
        ("a", "a", "a", ["a"]),
        ("ab", "a and b", "a, b", ["a", "b"]),
        ("abc", "a, b and 1 more", "a, b and 1 more", ["a", "b", "and 1 more"]),
    ],
)
def test_a_list_is_shortened_only_beyond_its_limit(letters, words, first, items):
    assert join_words(list(letters), limit=2) == words
    assert join_first(list(letters), 2) == first
    assert shorten_list(list(letters), 2) == items


def test_the_conjunction_precedes_the_last_word():
    assert join_words(["a", "b", "c"], "or") == "a, b or c"


def test_a_remainder_is_positive():
    assert list(map(format_remainder, (-1, 0, 1200))) == ["", "", " and 1,200 more"]
