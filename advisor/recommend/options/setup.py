"""Adds to an option who sets it up, and withholds the saving of one that the export leaves out."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Final

from advisor.catalog import Catalog
from advisor.decisions import Decision, Input, Step, is_architecture_question
from advisor.model.design import Design
from advisor.model.gaps import Gap, GapKind
from advisor.model.setup import AnswerSetup, Setup
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.cost_change import compute_cost_change

SetupAssessor = Callable[[Design, str, Catalog], AnswerSetup | None]
"""Returns the exporter's verdict on a field. The exporters are in a higher layer."""

_PLATFORM_STEPS: Final = (
    Step.ETCD,
    Step.STORAGE,
    Step.IDENTITY_AND_SECURITY,
    Step.OBSERVABILITY,
    Step.OPERATIONS,
    Step.PLATFORM,
)
_MANUAL_SETUP: Final = Gap(
    GapKind.CHARGE, "what you set up manually", "the export does not install it", omits_cost=True
)


def is_platform_question(decision: Decision, design: Design) -> bool:
    """Return whether a question chooses what runs on a cluster, rather than its architecture."""
    has_options = decision.input in (Input.CHOICE, Input.SWITCH) and not decision.pool
    return (
        has_options
        and decision.step in _PLATFORM_STEPS
        and not is_architecture_question(decision, design)
    )


def add_setup(row: OptionRow, setup: AnswerSetup | None) -> OptionRow:
    """Return ``row`` with its setup, and without a saving if the export leaves the option out."""
    row = replace(row, setup=setup)
    if setup is None or row.evaluation is None or not setup.kind.is_left_out:
        return row
    change = compute_cost_change(row.baseline, row.evaluation)
    if change.priced_usd >= 0 and not change.removed:
        return row
    plan, bill = row.evaluation.plan, row.evaluation.bill
    if setup.kind is Setup.NO_EFFECT:
        plan, bill = row.baseline.plan, row.baseline.bill
    else:  # the charges that end are known, but those of the replacement are not
        bill = bill._replace(omitted=(*bill.omitted, _MANUAL_SETUP))
    evaluation = replace(row.evaluation, plan=plan, bill=bill)
    return replace(row, evaluation=evaluation, on_same_nodes=None, withholds_saving=True)
