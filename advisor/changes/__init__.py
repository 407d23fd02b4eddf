"""Assesses a change to a cluster, including what applying it does.

Savings, fixes, upgrade steps, remedies and recommendations only generate and rank changes. Each
chooses which losses to accept, and shows them. See docs/methods/changes.md.

Start with ``assessment``. ``guards`` finds what a change loses, and ``update_behavior`` says how a
tool applies it.
"""

import importlib
from typing import TYPE_CHECKING, Final

from advisor.changes.change import Change
from advisor.changes.edit_facts import EditFacts, EditInspector, Timeout, merge_edit_facts
from advisor.changes.losses import Loss, LossKind, describe_losses, summarize_losses

if TYPE_CHECKING:
    from advisor.changes.assessment import Assessment, Assessor, assess
    from advisor.changes.guards import GUARDS, list_losses

_LAZY_MODULES: Final = {
    "Assessment": "assessment",
    "Assessor": "assessment",
    "GUARDS": "guards",
    "assess": "assessment",
    "list_losses": "guards",
}
"""Imported on first use, because many callers only need ``update_behavior``."""

if not TYPE_CHECKING:

    def __getattr__(name: str) -> object:
        if name not in _LAZY_MODULES:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return getattr(importlib.import_module(f"{__name__}.{_LAZY_MODULES[name]}"), name)


__all__ = [
    "GUARDS",
    "Assessment",
    "Assessor",
    "Change",
    "EditFacts",
    "EditInspector",
    "Loss",
    "LossKind",
    "Timeout",
    "assess",
    "describe_losses",
    "list_losses",
    "merge_edit_facts",
    "summarize_losses",
]
