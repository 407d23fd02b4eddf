"""The dialog that searches all options of a long list, such as the instance types."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from advisor.tui.decision.consequences import summarize_option
from advisor.tui.questions.question import build_question
from advisor.tui.screens.picker import Picker, PickerItem
from advisor.tui.threads.preview_thread import PreviewThread, ThreadSession
from advisor.tui.threads.previews import start_answer_preview

if TYPE_CHECKING:
    from advisor.recommend import OptionRow
    from advisor.tui.questions.question import WizardQuestion


class OptionPicker(Picker):
    """Lists the options of a question, and evaluates only the highlighted one."""

    def __init__(self, question: WizardQuestion, session: ThreadSession) -> None:
        decision, own = question.decision, session.original
        assert decision is not None
        choices = build_question(decision, own.design, own.catalog, question.pool).choices
        items = [PickerItem(c.value, c.label, c.tradeoff, c.chosen) for c in choices]
        super().__init__(question.title, items, several=question.several)
        self._question, self._previews = question, PreviewThread(self, session)
        self._counts_nodes = decision.options_from == "instance-types"

    def show_effect(self, values: list[Any]) -> None:
        """Show the price and the consequences of ``values``, once they are known."""

        def show(row: OptionRow) -> None:
            if self.list.option_count:  # or else the note says that nothing matches
                self.show_note(self._describe_row(row, values))

        self.show_note("…")
        value = values if self._question.several else values[0]
        start_answer_preview(self._previews, self._question, value, show)

    def _describe_row(self, row: OptionRow, values: list[Any]) -> str:
        if row.refused:
            return row.refused if values else "Select another item before you remove the last one."
        return (f"{row.node_count} nodes, " if self._counts_nodes else "") + summarize_option(row)
