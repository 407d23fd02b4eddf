"""Leaves out the savings that would only take back one of the user's answers."""

from __future__ import annotations

from typing import Any

from advisor.decisions.wording.field_titles import generalize_path
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.derived_fields import SPOT_SHARE
from advisor.model.design import Design
from advisor.savings import Saving, SavingKind, SavingsList


def omit_answered_savings(savings: SavingsList, opened: Design) -> SavingsList:
    """Return the savings that leave the answers alone, since each question showed its prices.

    A preset or a cluster file records no answers, so its edits since ``opened`` stand for them.
    """
    rows = tuple(saving for saving in savings.rows if not _changes_answer(saving, opened))
    return savings if len(rows) == len(savings.rows) else SavingsList(rows)


def _changes_answer(saving: Saving, opened: Design) -> bool:
    design = saving.assessment.before.design
    for path, value in saving.candidate.values.items():
        field = generalize_path(path)
        if saving.candidate.kind is SavingKind.SPOT and field != SPOT_SHARE:
            continue  # Spot adds instance types, and keeps the chosen ones
        is_given = path in design.origin.given or field in design.origin.given
        if not _has_value(design, path, value) and (is_given or _has_value(opened, path, value)):
            return True
    return False


def _has_value(design: Design, path: str, value: Any) -> bool:
    try:
        return bool(paths.get_plain(design, path) == value)
    except AdvisorError:  # the node group was added later
        return False
