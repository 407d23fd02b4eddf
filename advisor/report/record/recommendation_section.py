"""Build the section of a decision record that compares each answer with its recommendation."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.recommend import Advice, Departure
from advisor.report.document import Block, Paragraph, TableBlock
from advisor.report.wording.departures import describe_departure_cost, title_departure
from advisor.session import Session


def build_recommendations(session: Session) -> Iterator[Block]:
    """Yield the departures from the recommendations, then the reasons for the other answers."""
    departures = session.list_departures()
    if departures:
        head = ("Departure", "Selected", "Recommended", "Why")
        yield TableBlock(head, tuple(map(_build_departure_row, departures)))
    else:
        yield Paragraph("No architecture decision departs from its recommendation.")
    followed = tuple(
        row
        for advice in session.recommender.iter_advice(session.design, known_only=True)
        if (row := _build_followed_row(advice))
    )
    if followed:
        yield TableBlock(("As recommended", "Selected", "Why"), followed)


def _build_departure_row(departure: Departure) -> tuple[str, ...]:
    recommendation = departure.recommendation
    return (
        title_departure(departure),
        departure.current_label,
        f"{recommendation.label} ({describe_departure_cost(departure)})",
        recommendation.full_reason,
    )


def _build_followed_row(advice: Advice) -> tuple[str, ...]:
    recommendation, title = advice.recommendation, advice.decision.title
    if recommendation is None or not recommendation.is_current:
        return ()
    title += f" ({advice.pool})" if advice.pool else ""
    return title, recommendation.label, recommendation.full_reason
