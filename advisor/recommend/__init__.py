"""Derives a design from its answers, recommends each answer, and chooses between whole designs.

Start with ``recommender``, through which the wizard and ``ask`` compare options and make edits, or
with ``proposals`` for a new cluster. See docs/methods/recommendations.md.
"""

import importlib
from typing import TYPE_CHECKING, Final

from advisor.recommend.answers.applying import AnswerContext, QuestionKey
from advisor.recommend.ranking.requirements import Requirement, list_requirements

if TYPE_CHECKING:
    from advisor.recommend.difference import Difference, list_new_findings
    from advisor.recommend.options.advice import Accepted, Advice, Departure, Recommendation
    from advisor.recommend.options.option_rows import OptionRow
    from advisor.recommend.ranking.ordering import Criterion
    from advisor.recommend.ranking.verdict import Verdict, choose_design
    from advisor.recommend.recommender import Recommender

_LAZY_MODULES: Final = {
    "Accepted": "options.advice",
    "Advice": "options.advice",
    "Criterion": "ranking.ordering",
    "Departure": "options.advice",
    "Difference": "difference",
    "OptionRow": "options.option_rows",
    "Recommendation": "options.advice",
    "Recommender": "recommender",
    "Verdict": "ranking.verdict",
    "choose_design": "ranking.verdict",
    "list_new_findings": "difference",
}
"""Imported on first use, because the wizard's first paint compares no options."""

if not TYPE_CHECKING:

    def __getattr__(name: str) -> object:
        if name not in _LAZY_MODULES:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return getattr(importlib.import_module(f"{__name__}.{_LAZY_MODULES[name]}"), name)


__all__ = [
    "Accepted",
    "Advice",
    "AnswerContext",
    "Criterion",
    "Departure",
    "Difference",
    "OptionRow",
    "QuestionKey",
    "Recommendation",
    "Recommender",
    "Requirement",
    "Verdict",
    "choose_design",
    "list_new_findings",
    "list_requirements",
]
