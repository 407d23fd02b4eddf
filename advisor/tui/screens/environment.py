"""Asks what an existing cluster is used for, which its files do not say."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

from advisor.model.text import printable
from advisor.model.unknown_inputs import qualify_name
from advisor.tui.screens.dialogs import Ask, DialogChoice

if TYPE_CHECKING:
    from textual.app import App

    from advisor.tui.open_design import OpenDesign

_CHOICES: Final = (
    DialogChoice("production", "p", "Production   An outage is a problem, and all rules apply"),
    DialogChoice("staging", "s", "Staging      Surviving an outage is optional"),
    DialogChoice("development", "d", "Development  Cost comes before availability"),
)


async def ask_for_environment(app: App[Any], work: OpenDesign) -> None:
    """Ask for the environment, and set it unless the user skips the question."""
    question = Ask(
        f"What is {printable(qualify_name(work.design, 'this cluster'))} used for?",
        "Your answer decides which rules apply, and whether an outage counts as a problem. "
        "Press Esc to skip.",
        _CHOICES,
    )
    if environment := await app.push_screen_wait(question):
        work.set_environment(environment)
