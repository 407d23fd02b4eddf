"""Offer to keep the nodes of an exported folder, or to derive them again."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from decimal import Decimal
from typing import Final, NamedTuple

from advisor.actions.export.folder import FolderUpdate
from advisor.actions.recommend import fix_answers
from advisor.changes.guards import build_transition
from advisor.changes.transition import Transition
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.derived_fields import (
    format_group_path,
    has_derived_architecture,
    is_field,
    list_given_fields,
    update_origin,
)
from advisor.model.design import Design, is_imported
from advisor.recommend.answers.given import AUTOSCALER, FIXED_BY_DEPLOYMENT, follows_from_answers
from advisor.rules import Severity
from advisor.session import Session

StartSession = Callable[[Design], Session]
"""As ``Session.start_variant``."""

_MIN_SAVING: Final = Decimal("0.05")
"""Of the total. Less is not worth replacing every node."""


class KeptNodes(NamedTuple):
    """A design with the same answers that runs on the nodes of the folder."""

    answers: tuple[tuple[str, str], ...]
    """What to add to the design for that, as ``ask --answer`` takes it."""
    evaluation: Evaluation


class Derivation(NamedTuple):
    """What deriving the design of a folder again would give."""

    evaluation: Evaluation
    transition: Transition
    releases_nodes: bool
    """Whether the platform, the instance types and the ranges may change, or only the counts."""
    is_needed: bool
    """Whether it resolves errors, as opposed to saving money."""


def offer_keeping_nodes(update: FolderUpdate, start: StartSession) -> KeptNodes | None:
    """Return the offer if only derived values make the export replace nodes or the cluster."""
    before, design = update.earlier_design, update.export.design
    if before is None or design is None or not follows_from_answers(design):
        return None
    is_disruptive = update.effects.replaced_groups or (
        update.changes and update.changes.fixed_fields
    )
    if not is_disruptive or before.name != design.name:
        return None
    session, answers = start(design), tuple(_list_moved_values(before, design))
    if not answers:
        return None
    errors = _list_errors(session.evaluation)
    try:
        fix_answers(session, answers, session.catalog)
    except AdvisorError:
        return None
    transition = build_transition(before, session.design, session.catalog, None, running=True)
    if transition.replaces_nodes or _list_errors(session.evaluation) - errors:
        return None
    return KeptNodes(answers, session.evaluation)


def _list_moved_values(before: Design, design: Design) -> Iterator[tuple[str, str]]:
    given = list_given_fields(design)
    for path in filter(is_field, dict.fromkeys((*FIXED_BY_DEPLOYMENT, AUTOSCALER))):
        value = paths.get_plain(before, path)
        if path not in given and value != paths.get_plain(design, path):
            yield path, _format_answer(value)
    types = {pool.name: pool.instance_types for pool in design.nodes.pools}
    for pool in before.nodes.pools:
        is_derived = format_group_path(pool.name, "instance_types") not in given
        if is_derived and types.get(pool.name) != pool.instance_types:
            yield f"pool-types:{pool.name}", ",".join(pool.instance_types)


def _format_answer(value: object) -> str:
    return value if isinstance(value, str) else json.dumps(value)


def offer_deriving_again(design: Design, start: StartSession) -> Derivation | None:
    """Return the least disruptive derivation that resolves errors, or else one that saves money."""
    if not (design.origin.exists and has_derived_architecture(design)) or is_imported(design):
        return None
    session = start(design)
    current = session.evaluation
    held = _derive(session) or current
    free = _derive(start(update_origin(design, exists=False))) or held
    errors, held_errors, free_errors = map(_list_errors, (current, held, free))

    def offer(evaluation: Evaluation, *, is_needed: bool) -> Derivation:
        after = evaluation.design
        transition = build_transition(design, after, session.catalog, None, running=True)
        return Derivation(evaluation, transition, evaluation is not held, is_needed)

    if free_errors < held_errors:
        return offer(free, is_needed=True)
    if held_errors < errors:
        return offer(held, is_needed=True)
    is_cheaper = free.bill.total <= min(held.bill.total, current.bill.total) * (1 - _MIN_SAVING)
    if is_cheaper and free_errors <= errors and free.bill.omits_same_items(current.bill):
        return offer(free, is_needed=False)
    return None


def _derive(session: Session) -> Evaluation | None:
    try:
        return session.evaluate(session.find_best_design(keep_answers=True).design)
    except AdvisorError:  # no node group of its platform can run a workload
        return None


def _list_errors(evaluation: Evaluation) -> set[str]:
    return {each.rule for each in evaluation.findings.fired if each.severity is Severity.ERROR}
