"""Asks what an existing cluster is used for, which its files can only suggest."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

from advisor.model.imported.unknown_inputs import qualify_name
from advisor.model.text import printable
from advisor.model.values.environment_tags import find_environment_tag
from advisor.tui.screens.dialogs import Ask, DialogChoice

if TYPE_CHECKING:
    from textual.app import App

    from advisor.tui.editing.open_design import OpenDesign

_CHOICES: Final = (
    DialogChoice("production", "p", "Production   An outage is a problem, and all rules apply"),
    DialogChoice("staging", "s", "Staging      An outage is accepted, unlike in a new design"),
    DialogChoice("development", "d", "Development  Cost comes before availability"),
)


async def ask_for_environment(app: App[Any], work: OpenDesign) -> None:
    """Ask for the environment, and set it unless the user skips the question."""
    text = "Your answer decides which rules apply, and whether an outage counts as a problem."
    tags, selected = work.design.account.tags, None
    if found := find_environment_tag(tags):
        key, selected = found
        tag = printable(f"{key}: {tags[key]}")
        text = f'{selected.capitalize()} is selected because of the tag "{tag}". {text}'
    question = Ask(
        f"What is {printable(qualify_name(work.design, 'this cluster'))} used for?",
        f"{text} Press Esc to skip.",
        _CHOICES,
        selected=selected,
    )
    if environment := await app.push_screen_wait(question):
        work.set_environment(environment)
