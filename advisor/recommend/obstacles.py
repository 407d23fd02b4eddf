"""Explains a choice that was made because one of the user's answers rules out a better one."""

from __future__ import annotations

from typing import NamedTuple

from advisor.decisions.wording.field_titles import name_field
from advisor.decisions.wording.labels import label
from advisor.recommend.answers.applying import Answer
from advisor.recommend.stages import Choice


class RuledOut(NamedTuple):
    """A better answer, and the field of the given answer that it would have changed."""

    answer: Answer
    obstacle: str


def name_obstacle(choice: Choice, ruled_out: RuledOut | None) -> Choice:
    """Return ``choice`` with a reason that starts with what really decided."""
    if ruled_out is None or ruled_out.obstacle == choice.presumed_cause:
        return choice
    better = label(ruled_out.answer.decision.path, ruled_out.answer.value)
    reason = f'Your answer to "{name_field(ruled_out.obstacle)}" rules out {better}.'
    if not choice.presumed_cause:  # its own reason holds whatever ruled out the better one
        reason += f" {choice.reason}"
    return choice._replace(reason=reason)
