"""The card for one question, which shows one line when collapsed and all options when active."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Mapping
from dataclasses import dataclass
from typing import ClassVar, Final, NamedTuple

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.content import Content
from textual.geometry import Size
from textual.widget import Widget
from textual.widgets import Input

from advisor.tui.messages import CardPressed, TextEntered, Typing
from advisor.tui.node_groups import PoolAction
from advisor.tui.questions import QuestionChoice, QuestionKind, WizardQuestion
from advisor.tui.theme import (
    CHOSEN,
    CURSOR,
    ONE_WAY,
    OPEN,
    TICKED,
    UNTICKED,
    render_severity_symbol,
)

# --- layout (pure functions) ---------------------------------------------------------------------

MUTED: Final = "$foreground-muted"
_EFFECT: Final = "$text-secondary"
_GAP: Final = 2
_PART: Final = re.compile(r"(?=, | \()")
"""Matches where an answer can be shortened: before a comma or a parenthesis."""


@dataclass(frozen=True, slots=True)
class CardState:
    """The display state of a question card."""

    active: bool = False
    cursor: int = 0
    effects: Mapping[int, str] | None = None
    """Effect text by option index. Lines after the first list the affected findings."""
    typed_effect: str = ""
    """The effect of the number being typed."""
    problem: str = ""
    """The validation error for the last input."""
    roomy: bool = False
    """Whether the terminal is tall enough to show every option's trade-off."""


class CardLayout(NamedTuple):
    """A card's rendered lines. ``choices`` has the option index of each line, or -1."""

    lines: tuple[Content, ...]
    choices: tuple[int, ...]


def lay_out_card(question: WizardQuestion, state: CardState, width: int) -> CardLayout:
    """Lay out a card: the title and answer, or the full question if it is active."""
    if not state.active:
        lines = _lay_out_collapsed_card(question, width)
        return CardLayout(tuple(lines), (-1,) * len(lines))
    return _lay_out_expanded_card(question, state, width)


def _lay_out_collapsed_card(question: WizardQuestion, width: int) -> list[Content]:
    title = _render_title(question, "")
    short = _shorten_answer(question, width - title.cell_length - _GAP)
    room = width - _GAP - min(title.cell_length, width * 2 // 5)
    answer = Content.styled(_truncate_text(short, room), "$text-primary")
    return _align_left_and_right(title, answer, width)


def _shorten_answer(question: WizardQuestion, room: int) -> str:
    """Shorten the answer to fit ``room`` columns, if it has a natural break."""
    answer = question.answer
    if question.kind is QuestionKind.SUBNETS and question.text:
        return f"{question.text.count(', ') + 1} listed"
    if question.several and ", " in answer and len(answer) > room:
        first, *others = answer.split(", ")
        return f"{first} and {len(others)} more"
    ends = [found.start() for found in _PART.finditer(answer) if found.start() + 2 <= room]
    return f"{answer[: ends[-1]]} …" if len(answer) > room and ends else answer


def _align_left_and_right(left: Content, right: Content, width: int) -> list[Content]:
    """Right-align ``right`` on the first line of ``left``, or on its own line if too long."""
    if not right.plain:
        return left.wrap(width)
    room = width - right.cell_length - _GAP
    if left.cell_length > room and room < width * 2 // 5:
        return [*left.wrap(width), right.pad_left(max(0, width - right.cell_length))]
    first, *others = left.wrap(room)
    gap = width - first.cell_length - right.cell_length
    return [Content.assemble(first, " " * gap, right), *others]


def _render_title(question: WizardQuestion, style: str) -> Content:
    mark = render_severity_symbol(question.mark) + Content(" ") if question.mark else Content("")
    return mark + Content.styled(question.title, style)


def _lay_out_expanded_card(question: WizardQuestion, state: CardState, width: int) -> CardLayout:
    lines = _align_left_and_right(
        _render_title(question, "bold"), _render_irreversible_tag(question), width
    )
    lines += [Content.styled(line, MUTED) for line in textwrap.wrap(question.why, width)]
    if state.roomy and question.one_way:
        door = textwrap.wrap(f"{ONE_WAY} {question.one_way}", width)
        lines += [Content.styled(line, "$text-warning") for line in door]
    owners = [-1] * len(lines)
    if question.kind is QuestionKind.MORE:
        lines = [Content.styled(f"{CURSOR} {question.title}", "bold"), *lines[1:]]
    if question.kind is QuestionKind.LIST:
        lines += [Content(""), *_render_picker_summary(question, width)]
        owners = [-1] * len(lines)
        return _append_validation_error(lines, owners, state, width)
    if question.kind is QuestionKind.SUBNETS:
        listed = [_truncate_text(each, width - 2) for each in question.text.split(", ") if each]
        lines += [Content(""), *(Content(f"  {each}") for each in listed)]
        lines.append(Content.styled(f"{CURSOR} Enter: edit the subnets", "$text-primary"))
        return _append_validation_error(lines, [-1] * len(lines), state, width)
    if question.choices:
        lines.append(Content(""))
        owners.append(-1)
    for position, choice in enumerate(question.choices):
        added = _render_choice(question, choice, position, state, width)
        lines += added
        owners += [position] * len(added)
    if question.kind is QuestionKind.ENTRY:
        keys = "Type a number, or press + and -." if question.number else "Enter: edit   Tab: skip"
        hint = (state.typed_effect, _EFFECT) if state.typed_effect else (keys, MUTED)
        lines += [Content(""), Content.assemble(hint)]
        owners += [-1, -1]
    return _append_validation_error(lines, owners, state, width)


def _render_irreversible_tag(question: WizardQuestion) -> Content:
    return (
        Content.styled(f"{ONE_WAY} irreversible", "$text-warning")
        if question.one_way
        else Content("")
    )


def _append_validation_error(
    lines: list[Content], owners: list[int], state: CardState, width: int
) -> CardLayout:
    if state.problem:
        wrapped = textwrap.wrap(f"✖ {state.problem}", width)
        lines += [Content.styled(line, "$text-error") for line in wrapped]
        owners += [-1] * len(wrapped)
    return CardLayout(tuple(lines), tuple(owners))


def _render_picker_summary(question: WizardQuestion, width: int) -> list[Content]:
    held = [choice for choice in question.choices if choice.chosen]
    glyph = TICKED if question.several else CHOSEN
    lines = []
    for choice in held:
        label = Content.assemble((f"  {glyph} ", "$text-success"), choice.label)
        lines += _align_left_and_right(
            label, Content.styled(_truncate_text(choice.tradeoff, width - 8), MUTED), width
        )
    number = len(question.choices)
    lines.append(Content.styled(f"{CURSOR} Enter: choose from {number} options", "$text-primary"))
    return lines


def _render_choice(
    question: WizardQuestion, choice: QuestionChoice, position: int, state: CardState, width: int
) -> list[Content]:
    here = position == state.cursor and question.kind is not QuestionKind.ENTRY
    label = Content.assemble(
        (CURSOR if here else " ", "bold $text-primary"),
        " ",
        (_get_choice_symbol(question, choice), "$text-success" if choice.chosen else MUTED),
        " ",
        (choice.label, "bold" if here else ""),
    )
    effect, *findings = _get_choice_effect_text(question, choice, position, state).split("\n")
    indent = " " * (3 + len(_get_choice_symbol(question, choice)))
    if label.cell_length + _GAP + len(effect) <= width:
        lines = _align_left_and_right(label, Content.styled(effect, _EFFECT), width)
    else:
        lines = [*label.wrap(width), *_wrap_indented(effect, indent, _EFFECT, width)]
    if here or state.roomy:
        lines += _wrap_indented(choice.tradeoff, indent, MUTED, width)
    if here:
        lines += [
            line for each in findings for line in _wrap_indented(each, indent, _EFFECT, width)
        ]
    return lines


def _wrap_indented(text: str, indent: str, style: str, width: int) -> list[Content]:
    wrapped = textwrap.wrap(text, width, initial_indent=indent, subsequent_indent=indent)
    return [Content.styled(line, style) for line in wrapped]


def _get_choice_symbol(question: WizardQuestion, choice: QuestionChoice) -> str:
    if question.kind is QuestionKind.ENTRY:
        return "-" if _is_below_current_value(question, choice) else "+"
    if isinstance(choice.value, PoolAction):
        return {PoolAction.ADD: "+", PoolAction.DUPLICATE: "+", PoolAction.REMOVE: "-"}[
            choice.value
        ]
    if question.kind is QuestionKind.MANY:
        return TICKED if choice.chosen else UNTICKED
    return CHOSEN if choice.chosen else OPEN


def _is_below_current_value(question: WizardQuestion, choice: QuestionChoice) -> bool:
    """Return whether ``choice`` is smaller than the question's current number."""
    return bool(choice.value < float(question.text))


def _get_choice_effect_text(
    question: WizardQuestion, choice: QuestionChoice, position: int, state: CardState
) -> str:
    if choice.note:
        return choice.note
    if question.kind is QuestionKind.ONE and choice.chosen:
        return "assumed, Enter to confirm" if question.assumed else "current answer"
    return (state.effects or {}).get(position, "")


def _truncate_text(text: str, width: int) -> str:
    flat = " ".join(text.split())
    return flat if len(flat) <= width else f"{flat[: max(1, width - 1)]}…"


class CardText(Widget):
    """The text of a card, laid out for the available width."""

    ALLOW_SELECT = False

    def __init__(self, question: WizardQuestion) -> None:
        super().__init__()
        self.question = question
        self.state = CardState()
        self._arranged: tuple[int, CardLayout] | None = None
        """The cached layout, because Textual requests the height several times per render."""

    def show(self, question: WizardQuestion, state: CardState) -> None:
        """Draw ``question`` in this state."""
        if (question, state) == (self.question, self.state):
            return
        self.question, self.state, self._arranged = question, state, None
        # Only a height change needs a new layout. Otherwise, a repaint is enough.
        width, height = self.size if self.outer_size else (0, 0)
        self.refresh(layout=not width or len(self.arrange_lines(width).lines) != height)

    def arrange_lines(self, width: int) -> CardLayout:
        """Return the layout for ``width``."""
        if self._arranged is None or self._arranged[0] != width:
            self._arranged = width, lay_out_card(self.question, self.state, max(width, 10))
        return self._arranged[1]

    def get_content_height(self, container: Size, viewport: Size, width: int) -> int:
        """Return the number of lines in the card."""
        return len(self.arrange_lines(width).lines)

    def render(self) -> Content:
        """Render the card's lines."""
        return Content("\n").join(self.arrange_lines(self.size.width).lines)


class EntryInput(Input):
    """The input for a typed answer. Up and Down move to the adjacent questions."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("enter", "submit", "Apply", id="entry.take"),
    ]

    def __init__(self, value: str, placeholder: str) -> None:
        super().__init__(value, placeholder, compact=True, select_on_focus=False)


class Card(Widget):
    """A question with its input, if it needs one."""

    ALLOW_SELECT = False

    def __init__(self, question: WizardQuestion) -> None:
        super().__init__()
        self.question = question
        self.state = CardState()
        self._text = CardText(question)
        self._input: EntryInput | None = None

    def compose(self) -> ComposeResult:
        """Create the text. The input is added when the card first becomes active."""
        yield self._text

    @property
    def is_typing(self) -> bool:
        """Whether this card's input has the focus."""
        return self._input is not None and self._input.has_focus

    def show(self, question: WizardQuestion, state: CardState) -> None:
        """Draw ``question`` in this state."""
        before, self.question, self.state = self.question, question, state
        self._text.show(question, state)
        self.set_class(state.active, "-active")
        self.set_class(state.active and question.kind is QuestionKind.ENTRY, "-entry")
        if self._input is not None:
            self._input.set_class(question.number, "-number")
        if self._input is not None and (before.key, before.text) != (question.key, question.text):
            self._input.value = question.text
            self._input.placeholder = _get_input_placeholder(question)
        if state.active and question.kind is QuestionKind.ENTRY:
            self._ensure_input()

    def _ensure_input(self) -> None:
        if self._input is None and self.is_attached:
            self._input = EntryInput(self.question.text, _get_input_placeholder(self.question))
            self._input.set_class(self.question.number, "-number")
            self.mount(self._input)

    def fit(self) -> None:
        """Request a new layout if the card's height does not match its content.

        An unrelated layout pass that runs just after a text change can leave the old height.
        """
        needed = sum(child.outer_size.height for child in self.children if child.display)
        if self.content_size.height != needed:
            self._text.refresh(layout=True)

    def get_choice_index_per_line(self) -> tuple[int, ...]:
        """Return the option index for each line of text, or -1 for other lines."""
        return self._text.arrange_lines(self._text.size.width).choices

    def edit(self, first: str = "") -> None:
        """Focus the input. If ``first`` is given, it replaces the current text."""
        self._ensure_input()
        if self._input is not None:
            self._input.focus()
            if first:
                self._input.value = first
                self._input.cursor_position = len(first)
            else:
                self._input.select_all()

    def reset(self) -> None:
        """Reset the input to the design's current value."""
        if self._input is not None:
            self._input.value = self.question.text

    def on_click(self, event: events.Click) -> None:
        """Activate the card, or select the clicked option."""
        if event.widget is self._input:
            return
        event.stop()
        self.post_message(CardPressed(self.question, self._choice_at(event)))

    def _choice_at(self, event: events.Click) -> int:
        offset = event.get_content_offset(self._text)
        if offset is None:
            return -1
        owners = self.get_choice_index_per_line()
        return owners[offset.y] if 0 <= offset.y < len(owners) else -1

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Submit the typed answer on Enter."""
        event.stop()
        self.post_message(TextEntered(self.question, event.value, finished=True))

    def on_input_blurred(self, event: Input.Blurred) -> None:
        """Submit a changed answer when the input loses focus."""
        event.stop()
        if event.value != self.question.text:
            self.post_message(TextEntered(self.question, event.value))

    def on_input_changed(self, event: Input.Changed) -> None:
        """Request a preview while a number is being typed."""
        event.stop()
        if self.question.number and self.is_typing:
            self.post_message(Typing(self.question, event.value))


def _get_input_placeholder(question: WizardQuestion) -> str:
    return question.range or "not set"
