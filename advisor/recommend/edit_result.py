"""The result of an edit, which a preview shows and a session commits."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property

from advisor.evaluate import Evaluation
from advisor.model.changes import Changes
from advisor.model.design import Design
from advisor.recommend.answers.applying import Answer, AnswerContext
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation_result import Derivation

Answers = Sequence[Answer | Changes]
"""Answers to questions, and values by field path that no single question sets."""


@dataclass(frozen=True, eq=False)
class Edit:
    """A change that is ready to be shown, and to be committed as it is."""

    before: Design
    design: Design
    context: DerivationContext = field(repr=False)
    answers: Answers = ()
    notes: tuple[str, ...] = ()
    """What the user must know beyond the answers, such as a concession that ended."""
    derivation: Derivation | None = None
    """None if the design was changed in place."""
    run: AnswerContext | None = None
    """What the session knows afterwards, if that does not follow from ``answers``."""

    @cached_property
    def evaluation(self) -> Evaluation:
        """The cost, availability and findings of ``design``."""
        return self.context.evaluate(self.design)

    def require_derivation(self) -> Derivation:
        """Return ``derivation``, for a caller that has edited a derived design."""
        assert self.derivation is not None
        return self.derivation
