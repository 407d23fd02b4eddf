"""The steps and questions that keep a change from losing data or pods without consent."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from advisor.formats.steps.calls import Call, Expansion, call_program
from advisor.formats.steps.step import Consent, Once, Prose, Step


def require_variable(variable: str, condition: str, settings: Any) -> Step:
    """Return the step that stops unless ``variable`` is yes. Other ``settings`` arm it again."""
    return Step(
        f"Stop unless {condition} and set {variable}=yes",
        [call_program("test", Expansion(f'"${{{variable}-}}"'), "=", "yes")],
        once=Once(variable, settings, lasts_whole_run=True),
    )


def require_erasing_consent(settings: Any = None) -> Step:
    """Return the guard of a change that erases local volumes without a pause."""
    condition = "you accept that local volumes are erased"
    return require_variable("ERASE_LOCAL_VOLUMES", condition, settings)


def ask_around_erasing(group: str, calls: Iterable[Call]) -> list[Call | Prose]:
    """Return the ``calls`` that terminate the nodes of one group, between two questions."""
    before = (
        f"This erases the local volumes on all old nodes of {group}. Continue only if other nodes "
        "have a copy of that data. If it has several nodes, stop and move one replica at a time."
    )
    after = (
        f"Delete the PersistentVolumeClaims of the pods that ran on the old nodes of {group}, and "
        "then those pods, so that they start with new volumes. Continue once they have copied "
        "their data."
    )
    return [Prose(before, Consent.PERSON), *calls, Prose(after, Consent.PERSON)]
