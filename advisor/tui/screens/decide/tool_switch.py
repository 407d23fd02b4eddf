"""Asks before a design leaves the tool that the user gave."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

from advisor.actions.export.tool_choice import (
    TOOL_QUESTION,
    assess_target,
    describe_target,
)
from advisor.decisions.conditions import describe_stack
from advisor.decisions.offers import name_tool
from advisor.errors import AdvisorError
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.vocabulary import Tool
from advisor.report.wording.recommendations import describe_irreversible_changes
from advisor.text import join_sentences
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.screens.dialogs import Ask, DialogChoice

if TYPE_CHECKING:
    from textual.app import App

    from advisor.recommend import OptionRow
    from advisor.tui.editing.open_design import OpenDesign

_SWITCH: Final = "switch"


async def confirm_tool_switch(app: App[Any], row: OptionRow, title: str) -> bool:
    """Return whether the user takes the tool that the answer in ``row`` needs."""
    assert row.design is not None, "an answer that is not possible switches nothing"
    own, other = (name_tool(each.provisioner.tool) for each in (row.baseline.design, row.design))
    text = f"{own} does not support this answer ({title}: {row.option.label}). {other} does."
    new_cluster = describe_irreversible_changes(row.running, row.design, row.irreversible_fields)
    text = join_sentences(new_cluster, text)
    if is_self_managed_stack(row.design):
        text += f" {describe_stack(row.design)}"
    choices = [
        DialogChoice("stay", "k", f"Stay with {own}"),
        DialogChoice(_SWITCH, "s", f"Switch to {other}"),
    ]
    return await app.push_screen_wait(Ask(f"Switch to {other}?", text, choices)) == _SWITCH


async def settle_export_tool(app: App[Any], work: OpenDesign, wanted: Tool) -> None:
    """Switch a design of another tool to the one of ``--export``, or export for its own."""
    option = await work.compute(lambda session: assess_target(session, wanted))
    own, other = name_tool(work.design.provisioner.tool), name_tool(wanted)
    text = f"You asked to export for {other}, but this design uses {own}."
    if option.obstacle is not None:
        text += f" {option.obstacle.explanation}"
    kept = describe_target(work.export_target).label
    choices = [DialogChoice("stay", "k", f"Keep the design, and export for {kept}")]
    if option.row is not None:
        choices.insert(0, DialogChoice(_SWITCH, "s", f"Switch the design to {other}"))
    if await app.push_screen_wait(Ask(f"Switch to {other}?", text, choices)) == _SWITCH:
        try:
            await work.answer(TOOL_QUESTION, wanted.value)
        except AdvisorError as problem:  # a switch of the control plane is derived only now
            app.notify(describe_rejection(problem), severity="warning", markup=False)
