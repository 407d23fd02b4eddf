"""Finds the question that sets a design field, for jumps from findings, costs and search."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

from advisor import decisions
from advisor.decisions import Step
from advisor.decisions.route import POOLS
from advisor.model.design import Design
from advisor.session import EditedQuestion
from advisor.tui.finding_fields import SET_ALONG_WITH
from advisor.tui.questions.node_groups import INSTANCE_TYPES, get_selected_node_group

_SELECTOR: Final = re.compile(r"\[[^\]]*\]")
_NODE_GROUP: Final = re.compile(r"nodes\.pools\[([^\]]+)\]")


class QuestionLocation(NamedTuple):
    """Where the wizard shows a question."""

    step: Step
    decision_id: str
    pool: str | None = None

    @property
    def key(self) -> str:
        """The key of the question in its step."""
        is_per_group = self.pool and self.decision_id != POOLS
        return f"{self.decision_id}@{self.pool}" if is_per_group else self.decision_id


def locate_question(
    path: str, design: Design, selected_pool: str | None
) -> QuestionLocation | None:
    """Return the question that sets the field at ``path``, or None if only the file can.

    Prefer the field's own question, then the first one in a section, then a question that sets the
    field as a dependent change (the control plane node count sets the etcd member count).
    """
    field = _SELECTOR.sub("[]", path)
    if field in ("nodes", "nodes.pools", "nodes.pools[]"):
        pools = _list_candidate_node_groups(path, design, selected_pool)
        return QuestionLocation(Step.NODES, POOLS, next(iter(pools), None))
    if field in decisions.NOT_ASKED and field.startswith("network.subnets"):
        return None  # the subnet form has no place for these
    for decision in decisions.list_offered_decisions(design):
        if not (_contains(decision.path, field) or _contains(field, decision.path)):
            continue
        if not decision.pool:
            return QuestionLocation(decision.wizard_step, decision.id)
        if pool := find_node_group(decision, design, selected_pool, path):
            return QuestionLocation(decision.wizard_step, decision.id, pool)
    along = SET_ALONG_WITH.get(field)
    return locate_question(along, design, selected_pool) if along else None


def locate_edited_question(
    edited: EditedQuestion, design: Design, selected_pool: str | None
) -> QuestionLocation | None:
    """Return where the Design view asks ``edited``, or None if it does not for ``design``."""
    selected_pool = edited.pool or selected_pool
    if edited.id in (POOLS, INSTANCE_TYPES):
        return locate_question("nodes.pools", design, selected_pool)
    for decision in decisions.list_wizard_decisions(design):
        if decision.id == edited.id != "tool":  # the tool is chosen in Export
            pool = find_node_group(decision, design, selected_pool)
            return QuestionLocation(decision.wizard_step, decision.id, pool)
    return None


def find_node_group(
    decision: decisions.Decision, design: Design, selected_pool: str | None, path: str = ""
) -> str | None:
    """Return the node group for which a question opens; None if it is not asked of any group."""
    if not decision.pool:
        return None
    pools = _list_candidate_node_groups(path, design, selected_pool)
    return next((pool for pool in pools if decisions.applies_to(decision, design, pool)), None)


def _contains(outer: str, inner: str) -> bool:
    return inner == outer or inner.startswith((f"{outer}.", f"{outer}["))


def _list_candidate_node_groups(path: str, design: Design, selected: str | None) -> list[str]:
    """List the node groups, starting with the one in ``path`` and then the selected one."""
    named = found[1] if (found := _NODE_GROUP.match(path)) else None
    shown = get_selected_node_group(design, selected)
    pools = sorted(design.nodes.pools, key=lambda pool: (pool.name != named, pool is not shown))
    return [pool.name for pool in pools]
