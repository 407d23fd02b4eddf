"""Formats money, counts, lists and sentences for every layer. Import the functions from here.

Start with ``money`` for amounts and differences, ``counts`` for plurals, ``lists`` for "a, b and 3
more", and ``sentences`` for the case of a first letter. Terminal layout is in ``report.layout``.
"""

from advisor.text.counts import format_count, pluralize
from advisor.text.lists import format_remainder, join_first, join_words, shorten_list
from advisor.text.money import (
    format_dollar_change,
    format_dollars,
    format_signed_usd,
    format_unit_price,
    format_usd,
    format_whole_dollars,
    subtract_rounded,
)
from advisor.text.sentences import (
    capitalize_first,
    fold_letters,
    join_sentences,
    label_with_colon,
    lower_first_word,
    lowercase_first,
)

__all__ = [
    "capitalize_first",
    "fold_letters",
    "format_count",
    "format_dollar_change",
    "format_dollars",
    "format_remainder",
    "format_signed_usd",
    "format_unit_price",
    "format_usd",
    "format_whole_dollars",
    "join_first",
    "join_sentences",
    "join_words",
    "label_with_colon",
    "lower_first_word",
    "lowercase_first",
    "pluralize",
    "shorten_list",
    "subtract_rounded",
]
