"""Declares the design questions, and the needs that a user can state for a new cluster.

Start with ``decision`` for the data types, and ``registry`` for the list that the wizard, ``ask``,
comparisons, reports and the generated reference read. Each decision sets one model field and
declares the dependent fields that each answer changes, so that no single answer leaves the design
inconsistent.
"""

from __future__ import annotations

from advisor.decisions.decision import Decision, Input, Option, Step, StepInfo
from advisor.decisions.main_questions import is_architecture_question, is_main_question
from advisor.decisions.not_asked import NOT_ASKED
from advisor.decisions.offers import (
    build_offered_answer_patch,
    get_answer,
    is_offered,
    list_offered_decisions,
    list_offered_options,
    list_wizard_decisions,
)
from advisor.decisions.options import options
from advisor.decisions.patches.region_changes import describe_region_change
from advisor.decisions.questions.zone_count import ZONE_COUNT
from advisor.decisions.registry import (
    STEPS,
    applies_to,
    build_answer_patch,
    find_decision_by_id,
    find_decision_by_path,
    find_step_for_path,
    list_applicable_decisions,
    registry,
)
from advisor.decisions.wording.figures import explain
from advisor.decisions.wording.labels import label

__all__ = [
    "NOT_ASKED",
    "STEPS",
    "ZONE_COUNT",
    "Decision",
    "Input",
    "Option",
    "Step",
    "StepInfo",
    "applies_to",
    "asked",
    "build_answer_patch",
    "build_offered_answer_patch",
    "by_id",
    "by_path",
    "changes",
    "describe_region_change",
    "explain",
    "find_decision_by_id",
    "find_decision_by_path",
    "find_step_for_path",
    "get_answer",
    "is_architecture_question",
    "is_main_question",
    "is_offered",
    "label",
    "list_applicable_decisions",
    "list_offered_decisions",
    "list_offered_options",
    "list_wizard_decisions",
    "options",
    "registry",
    "step_of",
]


# Former names, kept for compatibility.
asked = list_applicable_decisions
by_id = find_decision_by_id
by_path = find_decision_by_path
changes = build_answer_patch
step_of = find_step_for_path
