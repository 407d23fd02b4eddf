"""The node group selector, and the changes that add, duplicate or remove a node group."""

from __future__ import annotations

import re
from enum import StrEnum
from typing import Any, Final

from advisor.model.design import Design
from advisor.model.infrastructure import NodePool
from advisor.session import Changes
from advisor.tui.questions import QuestionChoice, QuestionKind, WizardQuestion

POOLS: Final = "pools"

_MAX_NAME: Final = 63


class PoolAction(StrEnum):
    """An action on the list of node groups."""

    ADD = "add"
    DUPLICATE = "duplicate"
    REMOVE = "remove"


def get_selected_node_group(design: Design, name: str | None) -> NodePool | None:
    """Return the named node group, else the first one, or None if there are none."""
    pools = design.nodes.pools
    return next((pool for pool in pools if pool.name == name), next(iter(pools), None))


def build_node_group_selector(design: Design, shown: NodePool | None) -> WizardQuestion:
    """Build the question that selects, adds, duplicates or removes a node group."""
    pools = design.nodes.pools
    choices = [
        QuestionChoice(p.name, p.name, _summarize_node_group(p), chosen=p is shown) for p in pools
    ]
    choices.append(QuestionChoice(PoolAction.ADD, "Add a node group", "Uses the default settings."))
    if shown is not None:
        title = f"Duplicate {shown.name}"
        choices.append(QuestionChoice(PoolAction.DUPLICATE, title, "Copies all of its settings."))
        choices.append(
            QuestionChoice(PoolAction.REMOVE, f"Remove {shown.name}", "Press u to undo.")
        )
    return WizardQuestion(
        key=POOLS,
        kind=QuestionKind.POOLS,
        title="Node group",
        why=(
            "A set of nodes with the same configuration. The questions below apply to the "
            "selected node group."
        ),
        answer=f"{shown.name}, {pools.index(shown) + 1} of {len(pools)}" if shown else "none",
        choices=tuple(choices),
    )


def _summarize_node_group(pool: NodePool) -> str:
    """Summarize a node group: ``6 x m6i.2xlarge, kops``."""
    first, *others = pool.instance_types
    return f"{pool.desired} x {first}{' or similar' if others else ''}, {pool.kind.value}"


def build_node_group_action_changes(
    action: PoolAction, design: Design, pool: str | None
) -> tuple[Changes, str | None]:
    """Return the changes for a node group action, and the node group to select afterward."""
    pools = [each.model_dump(mode="json") for each in design.nodes.pools]
    shown = next((each for each in design.nodes.pools if each.name == pool), None)
    if action is PoolAction.REMOVE:
        left = [each for each in pools if each["name"] != pool]
        return {"nodes.pools": left}, left[0]["name"] if left else None
    like = shown or next(iter(design.nodes.pools), None)
    name = find_unused_node_group_name(
        pool if shown and action is PoolAction.DUPLICATE else "pool", design
    )
    if action is PoolAction.DUPLICATE and like is not None:
        added = like.model_dump(mode="json") | {"name": name}
    else:
        added = _build_default_node_group(name, like)
    return {"nodes.pools": [*pools, added]}, name


def _build_default_node_group(name: str, like: NodePool | None) -> dict[str, Any]:
    """Build a default node group that uses the type and instances of ``like``."""
    if like is None:
        return {"name": name}
    return {
        "name": name,
        "kind": like.kind.value,
        "instance_types": list(like.instance_types),
        "architecture": like.architecture.value,
        "group_per_zone": like.group_per_zone,
        "az_rebalance": like.az_rebalance,
        "image_family": like.image_family.value,
    }


def find_unused_node_group_name(name: str | None, design: Design) -> str:
    """Return ``name`` with a numeric suffix that no node group uses yet."""
    taken = {pool.name for pool in design.nodes.pools}
    stem = re.sub(r"-\d+$", "", name or "pool")[: _MAX_NAME - 4]
    for number in range(2, len(taken) + 3):
        if f"{stem}-{number}" not in taken:
            return f"{stem}-{number}"
    return stem
