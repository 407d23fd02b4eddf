"""Names the keys that only some questions have, for the pane's border."""

from __future__ import annotations

from typing import Final

from advisor.tui.questions.question import QuestionKind, WizardQuestion

_SPACE_LABELS: Final = {
    QuestionKind.MANY: "Toggle",
    QuestionKind.POOLS: "Select",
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


def list_key_labels(question: WizardQuestion) -> dict[str, str]:
    """Return the labels by action."""
    space = _SPACE_LABELS.get(question.kind)
    return ({"switch": space} if space else {}) | _LABELS
