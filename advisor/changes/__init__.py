"""Assesses a change to a cluster, including what applying it does.

Savings, fixes, upgrade steps, remedies and recommendations only generate and rank changes. Each
chooses which losses to accept, and shows them. See docs/methods/changes.md.
"""

import importlib
from typing import TYPE_CHECKING

from advisor.changes.change import Change
from advisor.changes.edit_facts import EditFacts, EditInspector, Timeout, merge_edit_facts
from advisor.changes.guards import GUARDS, list_losses
from advisor.changes.losses import Loss, LossKind, describe_losses, summarize_losses

if TYPE_CHECKING:
    from advisor.changes.assessment import Assessment, Assessor, assess
else:

    def __getattr__(name: str) -> object:
        """Import the assessment on first use, because most callers only list losses."""
        if name not in ("Assessment", "Assessor", "assess"):
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return getattr(importlib.import_module(f"{__name__}.assessment"), name)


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
