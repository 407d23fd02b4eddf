"""The dialog that searches all options of a long list, such as the instance types."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from advisor.tui.decision.consequences import summarize_option
from advisor.tui.questions import build_question
from advisor.tui.screens.picker import Picker, PickerItem

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.session import Session
    from advisor.tui.questions import WizardQuestion


def build_option_picker(question: WizardQuestion, session: Session, catalog: Catalog) -> Picker:
    """Build the dialog. It evaluates only the highlighted option."""
    decision = question.decision
    assert decision is not None

    def describe_selection(values: list[Any]) -> str:
        row = session.preview(decision, values if question.several else values[0], question.pool)
        if row.refused:
            return row.refused if values else "Select another item before you remove the last one."
        nodes = f"{row.node_count} nodes, " if decision.options_from == "instance-types" else ""
        return nodes + summarize_option(row)

    choices = build_question(decision, session.design, catalog, question.pool, None).choices
    items = [PickerItem(c.value, c.label, c.tradeoff, c.chosen) for c in choices]
    return Picker(question.title, items, several=question.several, effect=describe_selection)
