"""What the decision pane knows about its question, besides the question itself."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from advisor.recommend import Advice, OptionRow


@dataclass(frozen=True, slots=True, eq=False)
class Previews:
    """The evaluated options of one question. They arrive while the question is on screen."""

    rows: Mapping[int, OptionRow] = field(default_factory=dict)
    """By the position of the option."""
    advice: Advice | None = None
    recommended: int | None = None
    """The position of the recommended option."""
    is_complete: bool = False

    def add_to(self, earlier: Previews) -> Previews:
        """Return these previews with what is known of other rows of the same question."""
        advised = self if self.is_complete else earlier
        return replace(advised, rows={**earlier.rows, **self.rows}, is_complete=self.is_complete)


class DecisionState(NamedTuple):
    """The display state of the active question."""

    cursor: int = 0
    previews: Previews = Previews()
    typed: OptionRow | None = None
    """The result of the value that is being typed."""
    problem: str = ""
    """Why the last input was rejected."""
    visible: frozenset[int] = frozenset()
    """The positions of the options that were last drawn."""
