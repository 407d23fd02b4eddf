"""The table of designs to start from, with the reason for the highlighted one."""

from __future__ import annotations

import sys
from dataclasses import dataclass
from textwrap import wrap
from typing import ClassVar, Final

from textual import events, on
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Vertical
from textual.content import Content
from textual.message import Message
from textual.reactive import reactive
from textual.widgets import OptionList, Static

from advisor.actions.new_design import Suggestion, Suggestions
from advisor.recommend.layouts import describe_instances
from advisor.report.new_design import (
    describe_address_fit,
    describe_shortfall,
    describe_suggestion_needs,
    explain_suggestion,
    label_suggestion,
    name_by_price_and_size,
)
from advisor.report.wording.designs import describe_excess
from advisor.report.wording.totals import format_total
from advisor.text import format_dollars
from advisor.tui.base_app import BaseApp
from advisor.tui.rendering.summary import render_summary_line
from advisor.tui.rendering.theme import ERROR, MUTED, SUCCESS, WARNING
from advisor.tui.rendering.wrapping import fit_with_mark
from advisor.tui.widgets.columns import Cells, align_columns, wrap_columns
from advisor.tui.widgets.detail_list import ReadingList

_HEADER: Final[Cells] = ("Design", "Per month", "How it differs", "Nodes")
_MAX_OPEN_NEED_LINES: Final = 3
_MORE: Final = "… (? shows all)"


class SuggestionList(ReadingList):
    """The rows of the table."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("enter", "choose(False)", "Decisions", id="propose.open"),
        Binding("4", "choose(True)", "Skip to export", id="propose.export"),
    ]

    def action_choose(self, skip_to_export: bool) -> None:
        """Ask to open the highlighted design."""
        self.post_message(SuggestionPane.Chosen(skip_to_export))

    def action_cursor_up(self) -> None:
        """Move up, or leave the list at its top."""
        if self.highlighted:
            super().action_cursor_up()
        else:
            self.post_message(SuggestionPane.Left())


class _Reason(Static):
    """The reason for a design. In a pane of fixed height, it says where the rest is."""

    text = reactive("", layout=True)

    def render(self) -> Content:
        """Render the words that fit."""
        if self.styles.is_auto_height:
            return Content(self.text)
        return fit_with_mark(self.text, *self.size, _MORE)


class SuggestionPane(Vertical):
    """The recommended design and its alternatives. They are dimmed while they are out of date."""

    @dataclass
    class Chosen(Message):
        """The user wants to open the highlighted design."""

        skip_to_export: bool

    class Highlighted(Message):
        """The cursor is on another design."""

    class Left(Message):
        """The cursor left the top of the list."""

    def __init__(self) -> None:
        super().__init__(classes="pane")
        self.border_title = "Designs"
        self._suggestions: Suggestions | None = None
        self._shortfall = Static(classes="suggestion-shortfall")
        self._shortfall.display = False
        self._header = Static(classes="suggestion-header")
        self._list = SuggestionList(compact=True)
        self._open_needs = Static(classes="suggestion-open-needs")
        self._reason = _Reason(classes="suggestion-reason")
        self._status, self._is_brief = "", False

    def compose(self) -> ComposeResult:
        """Create the table, with the shortfall above it, and the open needs and reason below."""
        yield from (self._shortfall, self._header, self._list, self._open_needs, self._reason)

    @property
    def current(self) -> Suggestion | None:
        """The highlighted design."""
        if self._suggestions is None or self._list.highlighted is None:
            return None
        return self._suggestions.designs[self._list.highlighted]

    def take_focus(self) -> None:
        """Focus the list."""
        self.screen.set_focus(self._list)

    def show_status(self, text: str) -> None:
        """Say why the designs do not match the answers yet."""
        self.add_class("-stale", "-incomplete")
        self._draw_title(text)

    def show_complete(self) -> None:
        """Say that no further design follows."""
        self.remove_class("-incomplete")
        self._draw_title("")

    def _draw_title(self, status: str) -> None:
        self._status = status
        count = len(self._suggestions.designs) if self._suggestions else 0
        if not status and self._is_brief and count > 1:
            status = f"{(self._list.highlighted or 0) + 1} of {count}"
        note = Content.styled(f" {status}" if status else "", f"not bold {MUTED}")
        if not self._status and (hint := self._describe_keys()):
            note = Content.styled(f" {hint}", f"not bold {WARNING}")
        self.border_title = Content("Designs") + note

    def _describe_keys(self) -> str:
        """Say which design opens, if the budget is enough for fewer pods than were asked for."""
        suggestions, current = self._suggestions, self.current
        if suggestions is None or current is None or not self._list.has_focus:
            return ""
        if not suggestions.proposals.affordable_pods:
            return ""
        keys = self.app.own_keys if isinstance(self.app, BaseApp) else {}
        key = keys.get("propose.open", "Enter")
        return f"{key} opens {name_by_price_and_size(current)}. ↑↓ selects another."

    @on(events.DescendantFocus)
    @on(events.DescendantBlur)
    def _redraw_title(self) -> None:
        self._draw_title(self._status)

    @property
    def has_warnings(self) -> bool:
        """Whether there is more to read than the designs and their reasons."""
        return self._shortfall.display or self.has_class("-open-needs")

    def set_brief(self, is_brief: bool) -> None:
        """Follow the stylesheet, which leaves only the highlighted row of a brief list."""
        if is_brief != self._is_brief:
            self._is_brief = is_brief
            self._draw_title(self._status)
            self.call_after_refresh(self._list.scroll_to_highlight)

    def show(self, suggestions: Suggestions) -> None:
        """List the designs so far, with the cursor on the first one."""
        notices = (describe_shortfall(suggestions), describe_address_fit(suggestions))
        text = "\n".join(f"▲ {notice}" for notice in notices if notice)
        self._replace(suggestions, Content.styled(text, WARNING))
        self._draw_title("Searching for alternatives…")

    def show_problem(self, text: str) -> None:
        """Replace the designs with the reason why there are none."""
        self._replace(None, Content.styled(f"✖ {text}", ERROR))

    def _replace(self, suggestions: Suggestions | None, notice: Content) -> None:
        self._suggestions = suggestions
        self.remove_class("-stale")
        self._shortfall.display = bool(notice)
        self._shortfall.set_class(suggestions is None, "-alone")
        self._shortfall.update(notice)
        self._draw(0)

    def on_resize(self) -> None:
        """Fit the table to the new width."""
        self._draw(self._list.highlighted or 0)

    def _draw(self, highlighted: int) -> None:
        lines = _render_table(self._suggestions, self.size.width) if self._suggestions else []
        self._header.update(lines[0].stylize(MUTED) if lines[1:] else "")
        with self.prevent(OptionList.OptionHighlighted):
            self._list.set_options(lines[1:])
            self._list.highlighted = highlighted if lines[1:] else None
        self._draw_reason()

    def _draw_reason(self) -> None:
        suggestion = self.current
        self._draw_open_needs(suggestion)
        if self._suggestions is None or suggestion is None:
            self._reason.text = ""
            self.border_subtitle = ""
        else:
            self._reason.text = explain_suggestion(suggestion, self._suggestions)
            summary = render_summary_line(
                suggestion.evaluation, self.size.width - 2, with_total=False
            )
            self.border_subtitle = "" if self._has_summary_pane() else summary

    def _draw_open_needs(self, suggestion: Suggestion | None) -> None:
        needs = []
        if self._suggestions is not None and suggestion is not None:
            needs = describe_suggestion_needs(suggestion, self._suggestions)
        lines = [line for need in needs for line in wrap(f"▲ {need}", max(self.size.width, 1))]
        if lines[_MAX_OPEN_NEED_LINES:]:
            last = _MAX_OPEN_NEED_LINES - 1
            room = max(self.size.width - len(_MORE), 0)
            lines = [*lines[:last], f"{lines[last][:room].rstrip()}{_MORE}"]
        self.set_class(bool(lines), "-open-needs")
        self._open_needs.update(Content.styled("\n".join(lines), WARNING))

    def _has_summary_pane(self) -> bool:
        return self.screen.has_class("-high", "-vast")

    def on_option_list_option_highlighted(self, event: OptionList.OptionHighlighted) -> None:
        """Explain the highlighted design."""
        event.stop()
        self._draw_reason()
        self._redraw_title()
        self.post_message(self.Highlighted())

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Open the design when its highlighted row is clicked."""
        event.stop()
        self.post_message(self.Chosen(skip_to_export=False))


def _render_table(suggestions: Suggestions, width: int) -> list[Content]:
    """Return the header, then a row per design. The nodes are shown only if every row fits."""
    rows = [_HEADER, *(_build_row(design, suggestions) for design in suggestions.designs)]
    lines = align_columns(rows, sys.maxsize, right={1})
    if lines[0].cell_length <= width:
        return lines
    return wrap_columns([row[:-1] for row in rows], width, right={1})


def _build_row(suggestion: Suggestion, suggestions: Suggestions) -> Cells:
    evaluation = suggestion.evaluation
    name, difference = label_suggestion(suggestion, suggestions)
    if suggestion.proposal is suggestions.proposals.recommended:
        remark = Content.styled(f"★ {difference}", f"bold {SUCCESS}")
    else:
        remark = Content.styled(difference, ERROR if describe_excess(evaluation) else "")
    nodes = describe_instances(evaluation.design)
    return name, format_total(evaluation.bill, format_dollars), remark, nodes
