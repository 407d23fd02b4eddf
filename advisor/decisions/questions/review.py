"""Questions about the design's title and rationale."""

from __future__ import annotations

from typing import Final

from advisor.decisions.decision import Decision, Input, Step

_STEP: Final = Step.REVIEW

DECISIONS: Final = (
    Decision(
        id="title",
        path="title",
        step=_STEP,
        in_dialogue=True,
        title="Design title",
        why=(
            "A one-line summary that appears at the top of comparisons and reports. Use at most "
            "200 characters."
        ),
        input=Input.TEXT,
        source="k8s-advisor recommendation",
    ),
    Decision(
        id="story",
        path="story",
        step=_STEP,
        in_dialogue=True,
        title="Design rationale",
        why=(
            "Explain why you designed the cluster this way. A short paragraph helps whoever "
            "maintains it next."
        ),
        input=Input.TEXT,
        source="k8s-advisor recommendation",
    ),
)
