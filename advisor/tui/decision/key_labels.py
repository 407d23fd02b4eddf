"""Names the keys that only some questions have, for the footer."""

from __future__ import annotations

from typing import Final

from advisor.tui.questions.question import QuestionKind, WizardQuestion

_SPACE_LABELS: Final = {
    QuestionKind.MANY: "Toggle",
    QuestionKind.POOLS: "Select",
    QuestionKind.ENTRY: "Edit",
    QuestionKind.SUBNETS: "Edit",
}
_LABELS: Final = {
    "search": "Search",
    "read_vpc": "Browse VPCs",
    "role('add')": "Add role",
    "role('edit')": "Edit",
    "role('remove')": "Remove",
    "group('edit')": "Edit group",
    "group('types')": "Other types",
    "group('remove')": "Remove",
}
"""The pane enables each of these actions only for the questions that have it."""


def list_key_labels(question: WizardQuestion, *, origin: str) -> dict[str, str]:
    """Return the labels by action. Esc returns to the tab ``origin``, if there is one."""
    labels = _LABELS | {"leave_input": f"Back to {origin}" if origin else "Stop typing"}
    if question.kind in _SPACE_LABELS:
        labels["switch"] = _SPACE_LABELS[question.kind]
    return labels
