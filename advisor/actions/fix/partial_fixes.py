"""Split a fix by node group, so that one group that cannot take it does not block the others."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING, Final

from advisor.changes import Loss
from advisor.model.design import Design

if TYPE_CHECKING:  # `check` needs no session, which loads the recommender
    from advisor.session import DesignEvaluator

NODE_GROUP_PATH: Final = re.compile(r"nodes\.pools\[([^\]]+)\]")


def get_node_group(path: str) -> str:
    """Return the node group that a design path belongs to; empty for any other field."""
    match = NODE_GROUP_PATH.match(path)
    return match[1] if match else ""


def select_other_groups(paths: Collection[str], skipped: Collection[str]) -> list[str]:
    """Return the ``paths`` outside the ``skipped`` node groups.

    Returns none if that skips nothing, or if a path is cluster-wide and so reaches every group.
    """
    kept = [path for path in paths if get_node_group(path) not in skipped]
    return kept if len(kept) < len(paths) and all(map(get_node_group, paths)) else []


def find_groups_that_need_consent(losses: Iterable[Loss]) -> set[str]:
    """Return the node groups with a loss that needs consent; none if one concerns the cluster."""
    groups = [loss.node_groups for loss in losses if loss.needs_consent]
    return set().union(*groups) if all(groups) else set()


def remove_node_groups(design: Design, names: Collection[str]) -> Design:
    """Return ``design`` as a rule would see it without these node groups."""
    pools = tuple(pool for pool in design.nodes.pools if pool.name not in names)
    return design.model_copy(update={"nodes": design.nodes.model_copy(update={"pools": pools})})


def resolves_other_groups(
    rule_id: str,
    designs: tuple[Design, Design],
    skipped: Collection[str],
    evaluator: DesignEvaluator,
) -> bool:
    """Return whether the second design has the rule's finding only in the ``skipped`` groups.

    The first must have it in other groups too, or the change has fixed nothing.
    """
    before, after = (remove_node_groups(design, skipped) for design in designs)
    if not (before.nodes.pools and after.nodes.pools):
        return False
    had_finding = any(f.rule == rule_id for f in evaluator(before).findings.fired)
    return had_finding and rule_id in evaluator(after).findings.passed
