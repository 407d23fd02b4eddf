"""The questions' part of Find, which the wizard and the hints of ``--answer`` share."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final, TypeVar

from advisor.decisions.decision import Decision
from advisor.decisions.lookup.question_names import list_questions
from advisor.decisions.lookup.synonyms import QUESTION_SYNONYMS, VALUE_SYNONYMS
from advisor.decisions.offers import is_offered
from advisor.decisions.options import describe_on_all_platforms
from advisor.decisions.registry import STEPS
from advisor.decisions.route import get_screen_title, is_on_route
from advisor.model.design import Design
from advisor.search import SearchEntry, SearchIndex

T = TypeVar("T")

_QUESTION_WEIGHT: Final = 1.3
"""A question that can be answered ranks above one that cannot, and above a rule on its topic."""
_ROUTE_WEIGHT: Final = 1.6
"""A question that the route asks ranks above the detailed ones on its topic."""
_STEP_TITLES: Final = {info.step: info.title for info in STEPS}


def index_question(
    item: T, decision: Decision, design: Design | None, labels: Iterable[str]
) -> SearchEntry[T]:
    """Return the entry that finds ``item`` by the words of a question and its options' labels."""
    synonyms = QUESTION_SYNONYMS.get(decision.id, ())
    keywords = [decision.id, decision.path, *decision.keywords, *labels, *synonyms]
    for value_synonyms in VALUE_SYNONYMS.get(decision.id, {}).values():
        keywords += value_synonyms
    trade_offs = (describe_on_all_platforms(decision, option) for option in decision.options)
    return SearchEntry(
        item=item,
        title=decision.title,
        keywords=" ".join(keywords),
        body=" ".join((_STEP_TITLES[decision.wizard_step], decision.why, *trade_offs)),
        weight=_weigh_question(decision, design),
        names=synonyms,
    )


def _weigh_question(decision: Decision, design: Design | None) -> float:
    if design is None:
        return _ROUTE_WEIGHT if get_screen_title(decision.id) else _QUESTION_WEIGHT
    if not is_offered(decision, design):
        return 1.0
    return _ROUTE_WEIGHT if is_on_route(decision, design) else _QUESTION_WEIGHT


def search_questions(query: str, design: Design | None) -> list[Decision]:
    """Return the questions that match ``query``, best first. An empty query matches none."""
    entries = (
        index_question(decision, decision, design, [option.label for option in decision.options])
        for decision in list_questions()
    )
    return SearchIndex(entries).search(query) if query.strip() else []
