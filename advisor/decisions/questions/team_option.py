"""The answer that leaves an optional add-on to the team."""

from __future__ import annotations

from typing import Final

from advisor.decisions.decision import Option
from advisor.model.queries.team_addons import TEAM

TEAM_OPTION: Final = Option(
    TEAM,
    "The team provides it",
    "The cost estimate leaves it out.",
)
"""List it last, because scripts pipe the numbers of the other options to ``ask``."""
