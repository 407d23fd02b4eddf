"""Renders what else the last answer changed, for the foot of the question pane."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor import decisions
from advisor.decisions.route import is_on_route
from advisor.model.derived_fields import DESCRIPTIVE_FIELDS
from advisor.plan.addresses.address_plan import plan_addresses
from advisor.plan.addresses.table import has_known_addresses
from advisor.recommend.options.option_rows import FieldChange, iter_field_changes
from advisor.recommend.ranking.cost_change import compute_cost_change
from advisor.tui.decision.notable_changes import find_question_id, select_notable_changes
from advisor.tui.questions.question import WizardQuestion, get_decision_field_path
from advisor.tui.rendering.theme import MUTED

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.evaluate import Evaluation

_NODE_SIZES: Final = ("pool-types", "pool-min", "pool-desired", "pool-max")


def list_side_effects(
    question: WizardQuestion,
    before: Evaluation,
    after: Evaluation,
    catalog: Catalog,
    *,
    with_answer: bool = False,
) -> list[Content]:
    """Return the phrases for an answer: the cost, the route's choices, the nodes and the rest."""
    own = question.decision and get_decision_field_path(question.decision, question.pool)
    changes = [
        change
        for change in iter_field_changes(before.design, after.design)
        if (with_answer or change.path != own) and _is_worth_saying(change)
    ]
    changes = select_notable_changes(changes, question.decision, before.design, after.design)
    nodes = _describe_node_change(before, after)
    if nodes:
        changes = [change for change in changes if find_question_id(change) not in _NODE_SIZES]
    choices = [change for change in changes if _is_route_choice(change, after)]
    cost = compute_cost_change(before, after)
    has_groups = before.design.nodes.pools[1:] or after.design.nodes.pools[1:]
    effects = [
        ("Cost", cost.describe_with_charge("/month")),
        *((c.title, f"{c.before} → {c.after}") for c in choices),
        ("Nodes in all groups" if has_groups else "Worker nodes", nodes),
        ("IP addresses", _describe_address_room(before, after, catalog)),
        *((c.title, f"{c.before} → {c.after}") for c in changes if c not in choices),
    ]
    phrases = [Content.assemble((f"{name}: ", MUTED), text) for name, text in effects if text]
    return [Content.styled("Last answer changed", f"bold {MUTED}"), *phrases] if phrases else []


def _describe_node_change(before: Evaluation, after: Evaluation) -> str:
    old, new = (int(each.plan.facts["nodes_desired"]) for each in (before, after))
    parts = [f"{old:,} → {new:,}"] if old != new else []
    types = {pool.name: pool.instance_types[0] for pool in before.design.nodes.pools}
    parts += (
        f"{was} → {pool.instance_types[0]}"
        for pool in after.design.nodes.pools
        if (was := types.get(pool.name)) and was != pool.instance_types[0]
    )
    return ", ".join(dict.fromkeys(parts))


def _describe_address_room(before: Evaluation, after: Evaluation, catalog: Catalog) -> str:
    """A VPC CIDR cannot grow with the workload, so say whether it still has room."""
    design = after.design
    if design.workload.pods <= before.design.workload.pods or not has_known_addresses(design):
        return ""
    plan = plan_addresses(design, catalog)
    if plan is None:
        return ""
    if plan.missing:
        return f"{plan.missing:,} too few"
    return "enough" if plan.has_reserve else "enough, with little room to grow"


def _is_route_choice(change: FieldChange, after: Evaluation) -> bool:
    decision = decisions.find_decision_by_path(change.path)
    return decision is not None and bool(decision.options) and is_on_route(decision, after.design)


def _is_worth_saying(change: FieldChange) -> bool:
    is_named = change.title != change.path
    return is_named and change.before != change.after and change.path not in DESCRIPTIVE_FIELDS
