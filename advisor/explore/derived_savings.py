"""Prices the savings of a derived design as the answers that they are in the wizard."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor.catalog import Catalog
from advisor.changes.assessment import FollowEdit
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.derived_fields import list_given_fields, remove_record
from advisor.model.design import Design
from advisor.recommend.answers.given import follows_from_answers, read_given
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.stored_nodes import hold_stored_nodes
from advisor.recommend.edits.edit import edit
from advisor.recommend.edits.fix_answers import convert_to_answers
from advisor.recommend.layouts import describe_nodes
from advisor.savings.saving import Candidate, SavingKind, SettingChange, merge_candidates
from advisor.sizing.pod_groups import GENERAL_GROUP

_ALLOW_GRAVITON: Final = {"goals.allow_graviton": True}


def find_edit_follower(design: Design, context: DerivationContext) -> FollowEdit | None:
    """Return what derives the design again after a saving; None if it is not as derived.

    Deriving a design that is out of date would make unrelated changes too.
    """
    if not follows_from_answers(design):
        return None
    held = hold_stored_nodes(design, context)
    try:
        derived = edit(held, (), context).design
    except AdvisorError:
        return None
    if remove_record(derived) != remove_record(design):
        return None
    return lambda changes: edit(held, convert_to_answers(held, changes), context).design


def derive_graviton_saving(
    design: Design, candidates: list[Candidate], follow: FollowEdit, catalog: Catalog
) -> list[Candidate]:
    """Return ``candidates`` with one for Graviton in place of one for each node group."""
    by_group = [each for each in candidates if each.kind is SavingKind.GRAVITON]
    on_arm = _derive_on_graviton(design, follow) if by_group else None
    if on_arm is None:
        return candidates
    changed = paths.list_changed_fields(remove_record(design), remove_record(on_arm))
    before, after = (describe_nodes(each, catalog) for each in (design, on_arm))
    knobs = dict.fromkeys(setting.knob for each in by_group for setting in each.settings)
    # Scripts select the saving by the name of its node group.
    subject = min(by_group, key=lambda each: each.subject != GENERAL_GROUP).subject
    whole = replace(
        merge_candidates(by_group, SavingKind.GRAVITON, subject, f"Graviton: {after}"),
        values={path: value for path, _, value in changed},
        cause=_ALLOW_GRAVITON,
        settings=tuple(SettingChange(knob, "Nodes", before, after) for knob in knobs),
    )
    return [*(each for each in candidates if each.kind is not SavingKind.GRAVITON), whole]


def _derive_on_graviton(design: Design, follow: FollowEdit) -> Design | None:
    """Return None if the nodes are the user's, or are on Graviton already."""
    if design.goals.allow_graviton or read_given(design, list_given_fields(design)).holds_groups:
        return None
    try:
        return follow(_ALLOW_GRAVITON)
    except AdvisorError:
        return None
