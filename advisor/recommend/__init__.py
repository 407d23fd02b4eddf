"""Recommends an answer to each design question, and chooses between whole designs.

The wizard, ``ask``, comparisons, proposals, the report, the MCP server and the Python API all use
this package. See docs/methods/recommendations.md.
"""

from advisor.recommend.advice import Accepted, Advice, Departure, Recommendation
from advisor.recommend.answers import AnswerContext, QuestionKey
from advisor.recommend.criteria import Criterion
from advisor.recommend.option_rows import FieldChange, OptionRow
from advisor.recommend.recommender import Recommender
from advisor.recommend.requirements import Requirement, list_requirements
from advisor.recommend.verdict import Verdict, choose_design

__all__ = [
    "Accepted",
    "Advice",
    "AnswerContext",
    "Criterion",
    "Departure",
    "FieldChange",
    "OptionRow",
    "QuestionKey",
    "Recommendation",
    "Recommender",
    "Requirement",
    "Verdict",
    "choose_design",
    "list_requirements",
]
