"""Searches for the designs with the best trade-offs of cost, downtime and operational overhead.

Start with ``search``, or ``by_platform`` for the variants of an existing design.
"""

from __future__ import annotations

from advisor.explore.by_platform import (
    Exploration,
    PlatformFront,
    SearchContext,
    find_cheapest_without_regression,
    find_platform_fronts,
)
from advisor.explore.search import DesignSearch, SearchResult
from advisor.explore.variable_settings import VariableSetting, list_variable_settings
from advisor.recommend.ranking.objectives import compute_objectives

__all__ = [
    "DesignSearch",
    "Exploration",
    "Found",
    "Front",
    "Judgement",
    "Knob",
    "PlatformFront",
    "Search",
    "SearchContext",
    "SearchResult",
    "VariableSetting",
    "cheapest_as_good",
    "compute_objectives",
    "figures",
    "find_cheapest_without_regression",
    "find_platform_fronts",
    "fronts",
    "knobs_of",
    "list_variable_settings",
]


# Former names, kept for compatibility.
Found = SearchResult
Front = PlatformFront
Judgement = SearchContext
Knob = VariableSetting
Search = DesignSearch
cheapest_as_good = find_cheapest_without_regression
figures = compute_objectives
fronts = find_platform_fronts
knobs_of = list_variable_settings
