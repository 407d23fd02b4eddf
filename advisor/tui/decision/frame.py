"""The texts in the border of the decision pane: its title and its keys."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Final

from textual.content import Content

from advisor.tui.questions import AnswerStatus, QuestionKind, WizardQuestion
from advisor.tui.route_screens import find_screen, list_screens
from advisor.tui.theme import MUTED, ONE_WAY, WARNING, render_key_hints

_BORDER_MARGIN: Final = 2
_STATUS_STYLES: Final = {
    AnswerStatus.GIVEN: "$foreground",
    AnswerStatus.EXAMPLE: WARNING,
    AnswerStatus.MISSING: WARNING,
}
_KEYS: Final = {
    QuestionKind.ONE: (("↑↓", "preview"),),
    QuestionKind.LIST: (("↑↓", "preview"), ("→", "search all"), ("Tab", "skip")),
    QuestionKind.MANY: (("Space", "toggle"),),
    QuestionKind.SUBNETS: (("Tab", "skip"),),
    QuestionKind.ROLES: (("Space", "add"),),
    QuestionKind.POOLS: (("Space", "select"),),
    QuestionKind.MORE: (("Tab", "skip"),),
    QuestionKind.ENTRY: (),
}
_GROUP_KEYS: Final = {
    "edit": ("→", "edit group"),
    "types": ("b", "browse types"),
    "remove": ("x", "remove"),
}


def render_question_title(step: str, questions: Sequence[WizardQuestion], position: int) -> Content:
    """Render the title of the question at ``position``, with its place in the step."""
    if not questions:
        return Content(f"{step}: other answers determine this step")
    question = questions[position]
    screens, screen = list_screens(questions), find_screen(questions, position)
    place = step
    if screen in screens and len(screens) > 1:
        place += f" {screens.index(screen) + 1}/{len(screens)}"
    is_shared = len(screen) > 1
    name = question.screen if is_shared else question.title
    title = Content.assemble(
        name,
        f" of {question.pool}" if question.pool and question.decision else "",
        ("" if name.startswith(place) else f" · {place}", f"not bold {MUTED}"),
    )
    return title if is_shared else title + render_question_marks(question)  # or its row has them


def render_answer_status(question: WizardQuestion) -> Content:
    """Render where the answer comes from."""
    if question.status is None:
        return Content()
    style = _STATUS_STYLES.get(question.status, MUTED)
    return Content.styled(question.status.value, f"not bold {style}")


def render_question_marks(question: WizardQuestion) -> Content:
    """Render what follows a question's title: its status, and whether it is irreversible."""
    marks = Content()
    if question.status:
        marks += Content.styled(" · ", f"not bold {MUTED}") + render_answer_status(question)
    if question.one_way:
        marks += Content.styled(f" · {ONE_WAY} irreversible", f"not bold {WARNING}")
    return marks


def render_question_keys(
    question: WizardQuestion | None,
    *,
    is_typing: bool,
    is_offered: bool,
    is_text: Callable[[str], bool],
    origin: str,
    has_next_row: bool,
    can_follow: bool,
    more: str,
    width: int,
) -> Content:
    """Render the keys that a question adds to the footer's. Esc returns to the tab ``origin``.

    ``more`` says what the key for the advanced questions does, if the step has any. ``is_text``
    says whether the input would take a character, which is then no command.
    """
    if question is None:
        return Content()
    keys = _list_answer_keys(question, origin, has_next_row=has_next_row, can_follow=can_follow)
    keys = [key for key in keys if not is_text(key[0])]
    # The other texts of the route are CIDRs and IDs, which cannot be mistaken for tab keys.
    may_look_like_tab_keys = question.number or not question.screen
    needs_space = not is_typing or (is_offered and may_look_like_tab_keys)
    if question.kind is QuestionKind.ENTRY and needs_space:
        keys.append(("Space", "edit"))
    if origin or is_typing:
        keys.append(("Esc", f"back to {origin}" if origin else "stop typing"))
    for key in _list_minor_keys(question, more):
        fits = render_key_hints([*keys, key]).cell_length <= width - _BORDER_MARGIN
        if fits and not is_text(key[0]):
            keys.append(key)
    return render_key_hints(keys)


def _list_answer_keys(
    question: WizardQuestion, origin: str, *, has_next_row: bool, can_follow: bool
) -> list[tuple[str, str]]:
    keys = list(_KEYS[question.kind])
    if question.kind is QuestionKind.SUBNETS and question.text and not origin:
        keys = [("Space", "edit")]
    if question.kind is QuestionKind.ROLES and question.choices:
        keys += [("→", "edit"), ("x", "remove")]
    if question.status is AnswerStatus.EXAMPLE and question.screen and not has_next_row:
        keys.insert(0, ("↑", "previous row"))
    if has_next_row:
        keys = [("Tab", "next row"), *(key for key in keys if key[0] != "Tab")]
    if can_follow:
        keys.append(("y", "reset answer"))
    keys += (hint for action, hint in _GROUP_KEYS.items() if action in question.group_actions)
    if question.can_read_vpc:
        keys.append(("b", "browse existing VPCs"))
    return keys


def _list_minor_keys(question: WizardQuestion, more: str) -> list[tuple[str, str]]:
    """List the keys that a narrow border leaves out, most important first."""
    if question.kind is QuestionKind.MORE:
        return []
    keys = [("/", "save as defaults")] if question.is_on_company_screen else []
    keys.append(("?", "details"))
    if more:
        keys.append(("m", more))
    return keys
