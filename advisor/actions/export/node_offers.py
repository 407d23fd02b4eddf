"""Suggest other nodes after an export: the folder's earlier ones, or newly recommended ones."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from decimal import Decimal
from typing import Final, NamedTuple

from advisor.actions.export.folder import FolderUpdate
from advisor.actions.export.refusals import CORRECTED_BY_EXPORTS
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
"""Opens a session in which a design can be edited and evaluated."""

_MIN_SAVING: Final = Decimal("0.05")
"""The share of the total cost below which a saving is not worth replacing every node."""


class KeptNodesOffer(NamedTuple):
    """A design with the same answers that runs on the nodes of the folder."""

    answers: tuple[tuple[str, str], ...]
    """The ID and value of each ``ask --answer`` that keeps the nodes."""
    evaluation: Evaluation


class NewNodesOffer(NamedTuple):
    """What deriving the design of a folder again would give."""

    evaluation: Evaluation
    transition: Transition
    releases_nodes: bool
    """Whether the platform, the instance types and the CIDRs may change, or only the counts."""
    is_needed: bool
    """Whether it resolves errors, as opposed to saving money."""


def offer_keeping_nodes(update: FolderUpdate, start_session: StartSession) -> KeptNodesOffer | None:
    """Offer the answers that would keep the nodes which ``update`` replaces.

    There is no offer if the user's own answers replace them, or if keeping them adds an error.
    """
    before, design = update.earlier_design, update.export.design
    if before is None or design is None or not follows_from_answers(design):
        return None
    needs_new_cluster = update.changes and update.changes.fixed_fields
    is_disruptive = update.effects.replaced_groups or needs_new_cluster
    if not is_disruptive or before.name != design.name:
        return None
    session = start_session(design)
    answers = tuple(_list_restoring_answers(before, design))
    if not answers:
        return None
    earlier_errors = _list_error_rules(session.evaluation)
    try:
        fix_answers(session, answers, session.catalog)
    except AdvisorError:
        return None
    transition = build_transition(before, session.design, session.catalog, None, running=True)
    if transition.replaces_nodes or _list_error_rules(session.evaluation) - earlier_errors:
        return None
    return KeptNodesOffer(answers, session.evaluation)


def _list_restoring_answers(before: Design, design: Design) -> Iterator[tuple[str, str]]:
    """Yield the answers that give derived fields back the values that they had ``before``."""
    given_fields = list_given_fields(design)
    for path in filter(is_field, dict.fromkeys((*FIXED_BY_DEPLOYMENT, AUTOSCALER))):
        value = paths.get_plain(before, path)
        if path not in given_fields and value != paths.get_plain(design, path):
            yield path, _format_answer(value)
    types_by_group = {pool.name: pool.instance_types for pool in design.nodes.pools}
    for pool in before.nodes.pools:
        is_derived = format_group_path(pool.name, "instance_types") not in given_fields
        if is_derived and types_by_group.get(pool.name) != pool.instance_types:
            yield f"pool-types:{pool.name}", ",".join(pool.instance_types)


def _format_answer(value: object) -> str:
    """Format a value for ``ask --answer``."""
    return value if isinstance(value, str) else json.dumps(value)


def offer_deriving_again(design: Design, start_session: StartSession) -> NewNodesOffer | None:
    """Return the least disruptive derivation that resolves errors, or else one that saves money."""
    if not (design.origin.exists and has_derived_architecture(design)) or is_imported(design):
        return None
    session = start_session(design)
    current = session.evaluation
    # An existing cluster's platform, instance types and CIDRs are held, so only counts can change.
    resized = _derive_again(session) or current
    as_new = _derive_again(start_session(update_origin(design, exists=False))) or resized
    current_errors = _list_error_rules(current)
    resized_errors = _list_error_rules(resized)
    as_new_errors = _list_error_rules(as_new)

    def build_offer(evaluation: Evaluation, *, is_needed: bool) -> NewNodesOffer:
        after = evaluation.design
        transition = build_transition(design, after, session.catalog, None, running=True)
        releases_nodes = evaluation is not resized
        return NewNodesOffer(evaluation, transition, releases_nodes, is_needed)

    # A proper subset resolves some errors and adds none.
    if as_new_errors < resized_errors:
        return build_offer(as_new, is_needed=True)
    if resized_errors < current_errors:
        return build_offer(resized, is_needed=True)
    cost_to_beat = min(resized.bill.total, current.bill.total) * (1 - _MIN_SAVING)
    is_cheaper = as_new.bill.total <= cost_to_beat and as_new.bill.omits_same_items(current.bill)
    if is_cheaper and as_new_errors.issubset(current_errors):
        return build_offer(as_new, is_needed=False)
    return None


def _derive_again(session: Session) -> Evaluation | None:
    """Return the evaluated recommendation for the session's answers, if there is one."""
    try:
        return session.evaluate(session.find_best_design(keep_answers=True).design)
    except AdvisorError:  # no node group of its platform can run a workload
        return None


def _list_error_rules(evaluation: Evaluation) -> set[str]:
    """Return the IDs of the rules that report an error which the exported files have too."""
    errors = {each.rule for each in evaluation.findings.fired if each.severity is Severity.ERROR}
    return errors - CORRECTED_BY_EXPORTS
