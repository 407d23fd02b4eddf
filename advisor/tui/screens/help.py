"""The help dialog, and the actions that the search lists."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Final

from textual.app import App, SystemCommand
from textual.binding import Binding
from textual.content import Content
from textual.screen import Screen

from advisor.recommend import OptionRow
from advisor.report.wording.setup import explain_setup
from advisor.tui.decision.consequences import list_consequences, list_other_changes
from advisor.tui.decision.state import Previews
from advisor.tui.questions.answer_rows import AnswerMark
from advisor.tui.questions.question import QuestionChoice, QuestionKind, WizardQuestion
from advisor.tui.rendering.theme import (
    CHOSEN,
    KEY,
    MUTED,
    OPEN,
    RECOMMENDED,
    SUCCESS,
    TICKED,
    UNTICKED,
)
from advisor.tui.screens.dialogs import Reading
from advisor.tui.unbound import has_key
from advisor.tui.widgets.answer_list import MARK_SYMBOLS

_EXPORT_SYMBOLS: Final = {
    "✖": "An error, or what the tool or AWS would reject",
    "▲": "A warning",
    "✎": "A value that only you can fill in",
    RECOMMENDED: "The recommendation",
    f"{CHOSEN} {OPEN}": "The chosen tool, and the others",
    f"{TICKED} {UNTICKED}": "An add-on that is installed, or left out",
    "$5+, usage": "Dollars per month, with charges that have no price",
}
_ANSWER_MARKS: Final = {
    AnswerMark.CHANGED: "Changed by the highlighted option, or by your last edit",
    AnswerMark.MISSING: "A value that only you can fill in",
    AnswerMark.ERROR: "An error, which Problems explains",
    AnswerMark.OUTAGE: "An outage risk",
    AnswerMark.WARNING: "A warning",
    AnswerMark.DEPARTURE: "An answer that is not the recommended one",
    AnswerMark.ADVICE: "Advice",
}


def render_mark_legend() -> Content:
    """Render what the marks in the list of answers mean."""
    lines = (
        Content.styled(*MARK_SYMBOLS[mark]).pad_right(17) + text
        for mark, text in _ANSWER_MARKS.items()
    )
    return Content("\n").join((Content.styled("Marks of the answers", KEY), *lines))


def render_key_list(screen: Screen[Any]) -> Content:
    """Render the active key bindings of ``screen``."""
    by_action: dict[str, tuple[list[str], str]] = {}
    for active in screen.active_bindings.values():
        binding = active.binding
        if not _is_app_binding(binding) or not has_key(binding):
            continue
        keys, _ = by_action.setdefault(binding.action, ([], binding.description))
        keys.append(screen.app.get_key_display(binding))
    lines = [
        Content.assemble((f"{', '.join(dict.fromkeys(keys)):<18}", "bold $text-primary"), text)
        for keys, text in by_action.values()
    ]
    return Content("\n").join(lines)


def _is_app_binding(binding: Binding) -> bool:
    """Return whether k8s-advisor defines the binding. Textual's own bindings have no ID."""
    return bool(binding.id and binding.description and not binding.system)


def render_question_help(question: WizardQuestion, previews: Previews) -> Content:
    """Render the background of a question, with everything that its table has no room for."""
    parts: list[Content | str | tuple[str, str]] = [question.why, "\n"]
    if previews.advice is not None and (recommendation := previews.advice.recommendation):
        parts += ["\n", (f"{RECOMMENDED} Recommended: {recommendation.label}\n", f"bold {SUCCESS}")]
        parts += [f"{recommendation.full_reason} {recommendation.runner_up}".strip(), "\n"]
        if recommendation.reason_to_change:
            parts += [("Why change: ", MUTED), recommendation.reason_to_change, "\n"]
        parts += [(f"Source: {recommendation.source}\n" if recommendation.source else "", MUTED)]
    if question.one_way:
        parts += ["\n", ("⊘ Irreversible. ", "bold $text-warning"), question.one_way, "\n"]
    if question.kind is not QuestionKind.LIST:
        for position, choice in enumerate(question.choices):
            parts += ["\n", _render_option_help(choice, previews.rows.get(position)), "\n"]
    for choice in question.unavailable:
        parts += ["\n", (choice.label, "bold"), f" needs {choice.needs}.\n"]
    if question.range:
        parts += ["\n", ("Allowed values: ", MUTED), question.range, "\n"]
    parts += ["\n", ("Current value: ", MUTED), question.answer]
    if question.decision is not None:
        path = question.decision.path
        if path == "kubernetes.version":
            parts += [
                "\n",
                ("Running cluster: ", MUTED),
                "press / and choose Kubernetes upgrade plan",
            ]
        parts += ["\n", ("Field: ", MUTED), path.replace("[]", f"[{question.pool}]")]
        parts += ["\n", ("Source: ", MUTED), question.source]
    return Content.assemble(*parts)


def _render_option_help(choice: QuestionChoice, row: OptionRow | None) -> Content:
    lines = [Content.styled(choice.label, "bold"), Content(choice.tradeoff)]
    if choice.written:
        lines.append(Content.styled(f"Source: {choice.written.source}", MUTED))
    if row is not None:
        lines += list_consequences(row)
        lines.append(Content(explain_setup(row)))
        lines += list_other_changes(row)
    return Content("\n").join(line for line in lines if line)


def render_export_help() -> Content:
    """Render what the Export tab does, and what its symbols mean."""
    lines = (
        Content.assemble((f"{symbol:<18}", "bold"), text)
        for symbol, text in _EXPORT_SYMBOLS.items()
    )
    lead = "Export writes the files and lists the steps that deploy them. It deploys nothing."
    return Content("\n").join((Content(lead), Content(), *lines))


def build_help_dialog(screen: Screen[Any], topic: tuple[str, Content] | None) -> Reading:
    """Build the help dialog with the screen's keys, below the title and text of a ``topic``."""
    keys = render_key_list(screen)
    if topic is None:
        return Reading("Keys", keys)
    title, text = topic
    return Reading(title, Content.assemble(text, "\n\n", ("Keys\n", "bold $text-primary"), keys))


def list_palette_commands(app: App[Any], screen: Screen[Any]) -> Iterable[SystemCommand]:
    """Yield the screen's actions, with or without a key."""
    seen: set[str] = set()
    for active in screen.active_bindings.values():
        binding = active.binding
        if not _is_app_binding(binding) or binding.description in seen:
            continue
        seen.add(binding.description)
        yield SystemCommand(
            binding.description,
            f"Key: {app.get_key_display(binding)}" if has_key(binding) else "",
            lambda action=binding.action, node=active.node: app.run_worker(
                app.run_action(action, node)
            ),
        )
    yield SystemCommand(
        "Suspend",
        "Return to the shell (resume with fg)",
        lambda: app.run_worker(app.run_action("suspend_process")),
    )
    yield SystemCommand("Change theme", "Select a color theme", app.action_change_theme)
    yield SystemCommand(
        "Keyboard shortcuts",
        "List the keys for this screen",
        lambda: app.push_screen(build_help_dialog(screen, None)),
    )
