"""The dialog that applies every recommendation at once."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

from textual.app import App

from advisor.errors import AdvisorError
from advisor.report.wording.departures import describe_departure_cost, title_departure
from advisor.session import Session
from advisor.text import shorten_list
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.questions.changed_answers import describe_safeguards
from advisor.tui.screens.dialogs import confirm

if TYPE_CHECKING:
    from advisor.tui.editing.open_design import OpenDesign

_MAX_LISTED_CHANGES: Final = 8


async def offer_all_recommendations(app: App[Any], work: OpenDesign) -> None:
    """List what following every recommendation changes, and apply it as one edit."""
    try:
        await work.settle_folder()
    except AdvisorError as problem:
        app.notify(describe_rejection(problem), severity="warning", markup=False)
        return
    accepted = await work.compute(Session.find_best_design)
    lines = [
        f"{title_departure(step)}: {step.recommendation.label} "
        f"({describe_departure_cost(step)}). {step.recommendation.caution}".rstrip()
        for step in accepted.applied
    ]
    if not lines:
        app.notify("No recommendation applies without a new cluster or another tool.")
        return
    listed = {step.decision.path for step in accepted.applied[:_MAX_LISTED_CHANGES]}
    safeguards = describe_safeguards(work.design, accepted.design, work.session.catalog, listed)
    text = "\n".join((*shorten_list(lines, _MAX_LISTED_CHANGES), safeguards)).strip()
    if await confirm(app, "Accept all recommendations?", text, "Apply"):
        work.replace(accepted.design, "Accept all recommendations")
