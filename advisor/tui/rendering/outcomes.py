"""The symbol, color and short name of a failure scenario's result."""

from __future__ import annotations

from typing import Final

from textual.content import Content

from advisor.scenarios import Outcome, ScenarioResult
from advisor.tui.rendering.theme import ERROR, MUTED, SUCCESS, WARNING

OUTCOME_SYMBOLS: Final = {
    Outcome.UNAFFECTED: ("✓", SUCCESS),
    Outcome.DEGRADED: ("▲", WARNING),
    Outcome.DOWN: ("✖", ERROR),
    Outcome.UNKNOWN: ("?", MUTED),
}
"""The symbol and style of each outcome. They match those of findings of the same gravity."""


def describe_outcome(result: ScenarioResult) -> str:
    """Name the outcome and what it applies to: ``survives``, ``degraded``, ``API down``."""
    if result.outcome is Outcome.UNAFFECTED:
        return "survives"
    if result.outcome is Outcome.UNKNOWN:
        return "unknown"
    if result.workloads.outcome is not result.outcome:
        return f"API {result.outcome.value}"
    return "workloads down" if result.outcome is Outcome.DOWN else result.outcome.value


def render_outcome(result: ScenarioResult) -> Content:
    """Render the outcome with its symbol and color."""
    symbol, style = OUTCOME_SYMBOLS[result.outcome]
    return Content.styled(f"{symbol} {describe_outcome(result)}", style)
