"""Condenses the advice on a question for the ``recommend`` tool."""

from __future__ import annotations

from advisor.mcp import responses
from advisor.recommend import Advice, OptionRow
from advisor.report.scenarios import describe_change


def name_question(advice: Advice) -> str:
    """Return the question as ``ID`` or ``ID:GROUP``."""
    return f"{advice.decision.id}:{advice.pool}" if advice.pool else advice.decision.id


def summarize_advice(advice: Advice, *, with_options: bool = False) -> responses.RecommendedAnswer:
    """Return the recommendation, and on request every option."""
    summary = responses.RecommendedAnswer(
        question=name_question(advice),
        current=advice.current_row.option.value if advice.current_row else None,
        note=advice.note,
        options=[_summarize_option(row) for row in advice.rows] if with_options else [],
    )
    if (recommendation := advice.recommendation) is None:
        return summary
    details = {
        "recommended": recommendation.value,
        "reason": recommendation.reason,
        "runner_up": recommendation.runner_up,
        "source": recommendation.source,
        "needs_new_cluster": recommendation.needs_new_cluster,
    }
    return summary.model_copy(update=details)


def _summarize_option(row: OptionRow) -> responses.ComparedOption:
    return responses.ComparedOption(
        value=row.option.value,
        usd_month=None if row.monthly_usd is None else f"{row.monthly_usd:f}",
        change=row.change_text,
        scenarios=[describe_change(change) for change in row.scenario_changes],
        problems=[f"{f.severity} {f.rule}: {f.title}" for f in row.new_problems],
        refused=row.refused,
    )
