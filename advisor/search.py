"""Keyword search over rules and wizard questions, shared by the CLI, the wizard and MCP.

Queries match whole words, ignoring case and common English endings. Synonyms and abbreviations
come from ``data/search_synonyms.json``.

A term scores the weights of the fields that it matches, more in short fields and if it is rare.
An entry scores the sum of its terms, plus its score for the whole query as a phrase. The weights
are heuristics, which tests/unit/test_search.py checks with sample queries.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache
from typing import Final, Generic, TypeVar

from advisor import resources

T = TypeVar("T")
Phrase = tuple[str, ...]
"""Consecutive word stems."""

_WORD: Final = re.compile(r"[^\W_]+")
_CAMEL_CASE_BOUNDARY: Final = re.compile(r"(?<=[a-z])(?=[A-Z])")
_ENDING: Final = re.compile(r"(?<=\w{3})(?:ations?|ions?|ings?|ed|ers?|ies|es|(?<![su])s|e|y)$")
_DOUBLED_CONSONANT: Final = re.compile(r"([bdgnpt])\1$")
_STOP_WORDS: Final = frozenset({
    "a", "an", "and", "are", "do", "does", "for", "has", "how", "i", "in", "is", "my", "of", "the",
    "to", "what", "with",
})  # fmt: skip

_FIELD_WEIGHTS: Final = (6.0, 3.0, 1.0)
"""Weights of a match in the title, the keywords and the body."""
_SYNONYM_WEIGHT: Final = 0.8
_PREFIX_WEIGHT: Final = 0.5
"""Weight of a title word that only starts with the word being typed."""
_SCATTERED_WEIGHT: Final = 0.5
"""Weight of a phrase whose words all occur in a field, but not next to each other."""


@dataclass(frozen=True, slots=True)
class SearchEntry(Generic[T]):
    """An item and the texts that find it, in order of decreasing weight."""

    item: T
    title: str
    keywords: str = ""
    body: str = ""
    weight: float = 1.0
    """Scales the score, to rank some kinds of item above others."""
    names: tuple[str, ...] = ()
    """Queries that name this very item, and put it first if they match it."""


class SearchIndex(Generic[T]):
    """Ranks a fixed set of entries against queries."""

    def __init__(self, entries: Iterable[SearchEntry[T]]) -> None:
        self._entries = tuple(entries)
        self._fields = [
            tuple(_join(_stem_words(text)) for text in (entry.title, entry.keywords, entry.body))
            for entry in self._entries
        ]
        self._text = "".join(field for fields in self._fields for field in fields)

    def search(self, query: str, *, is_typing: bool = False) -> list[T]:
        """Return the items that match every term, best first; all items for an empty query.

        If no item matches every term, return those that match the most, and at least half.
        With ``is_typing``, the last word also matches the start of a word in a title.
        """
        words = _stem_words(_WORD.sub(self._split_unknown_identifier, query))
        if not words:
            return [] if query.strip() else [entry.item for entry in self._entries]
        *finished, last = _split_terms(words)
        terms = [*map(self._score_term, finished), self._score_term(last, is_prefix=is_typing)]
        matched = [sum(score > 0 for score in scores) for scores in zip(*terms, strict=True)]
        required = max(max(matched, default=0), math.ceil(len(terms) / 2))
        phrase = self._score_phrase(words)
        totals = {
            position: (sum(scores[position] for scores in terms) + phrase[position]) * entry.weight
            for position, entry in enumerate(self._entries)
            if matched[position] >= required
        }
        named = {
            position
            for position in totals
            if words in map(_stem_words, self._entries[position].names)
        }
        ranked = sorted(totals, key=lambda position: (position not in named, -totals[position]))
        return [self._entries[position].item for position in ranked]

    def _split_unknown_identifier(self, word: re.Match[str]) -> str:
        """Split a camelCase word that neither the entries nor the synonyms contain."""
        stems = _stem_words(word[0])
        is_known = _join(stems) in self._text or stems in _load_synonyms()
        return word[0] if is_known else _CAMEL_CASE_BOUNDARY.sub(" ", word[0])

    def _score_term(self, term: Phrase, *, is_prefix: bool = False) -> list[float]:
        """Score every entry for a term or its best synonym. Rare terms score higher."""
        scores = self._score_phrase(term)
        for synonym in _load_synonyms().get(term, ()):
            pairs = zip(scores, self._score_phrase(synonym, scattered=False), strict=True)
            scores = [max(best, _SYNONYM_WEIGHT * score) for best, score in pairs]
        if not any(scores):  # probably a word that is still being typed
            scores = self._score_pattern(_join(term).rstrip())
        elif is_prefix:
            pairs = zip(scores, self._score_title_prefix(term), strict=True)
            scores = [max(pair) for pair in pairs]
        rarity = math.log(2 + len(scores) / (1 + sum(score > 0 for score in scores)))
        return [score * rarity for score in scores]

    def _score_title_prefix(self, term: Phrase) -> list[float]:
        prefix, weight = _join(term).rstrip(), _PREFIX_WEIGHT * _FIELD_WEIGHTS[0]
        return [
            weight * _measure_prominence(prefix, title) if prefix in title else 0.0
            for title, *_ in self._fields
        ]

    def _score_phrase(self, phrase: Phrase, *, scattered: bool = True) -> list[float]:
        scores = self._score_pattern(_join(phrase))
        if len(phrase) == 1 or not scattered:
            return scores
        by_word = (self._score_pattern(f" {word} ") for word in phrase)
        return [
            max(together, _SCATTERED_WEIGHT * min(apart))
            for together, *apart in zip(scores, *by_word, strict=True)
        ]

    def _score_pattern(self, pattern: str) -> list[float]:
        if pattern not in self._text:
            return [0.0] * len(self._fields)
        return [
            sum(
                weight * _measure_prominence(pattern, field)
                for weight, field in zip(_FIELD_WEIGHTS, fields, strict=True)
                if pattern in field
            )
            for fields in self._fields
        ]


def _measure_prominence(pattern: str, field: str) -> float:
    """Return 1 to 2, by the share of the field that the pattern covers."""
    return 1 + math.sqrt(field.count(pattern) * len(pattern) / len(field))


def _split_terms(words: Phrase) -> Iterator[Phrase]:
    """Split a query into single words, keeping the longest phrases that have synonyms together."""
    synonyms = _load_synonyms()
    while words:
        length = next((n for n in range(len(words), 1, -1) if words[:n] in synonyms), 1)
        yield words[:length]
        words = words[length:]


@cache
def _load_synonyms() -> dict[Phrase, set[Phrase]]:
    """Map each phrase to the phrases that a query for it also finds."""
    table = json.loads(
        (resources.find_bundled_directory("data") / "search_synonyms.json").read_bytes()
    )
    pairs = [(phrase, group) for group in table["equivalent"] for phrase in group]
    synonyms: dict[Phrase, set[Phrase]] = {}
    for phrase, others in (*pairs, *table["related"].items()):
        stems = _stem_words(phrase)
        synonyms.setdefault(stems, set()).update({_stem_words(each) for each in others} - {stems})
    return synonyms


def _stem_words(text: str) -> Phrase:
    return tuple(_stem(word) for word in _WORD.findall(text.lower()) if word not in _STOP_WORDS)


@lru_cache(maxsize=16_384)
def _stem(word: str) -> str:
    """Strip one ending, so that "encrypted" and "encryption" compare equal."""
    if word in ("azs", "ips"):
        return word[:-1]
    return _DOUBLED_CONSONANT.sub(r"\1", _ENDING.sub("", word))


def _join(words: Sequence[str]) -> str:
    return f" {' '.join(words)} "
