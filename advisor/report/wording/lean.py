"""Word what the lean production design gives up."""

from __future__ import annotations

from typing import Final

from advisor.model.design import Design
from advisor.model.queries.node_zones import count_node_zones
from advisor.text import join_words

LEAN_NAME: Final = "Lean production"
_NODES_FOR_PRODUCTION: Final = 3
"""With fewer, one failed node takes half of the capacity (rule NODE-011)."""


def summarize_lean_design(lean: Design, first: Design) -> str:
    """Return in a few words what matters most about choosing ``lean`` over ``first``."""
    return "No AZ failure tolerance" if _gives_up_zone_goal(lean, first) else "Less protection"


def list_lean_losses(lean: Design, first: Design) -> list[str]:
    """Return what ``first`` has and ``lean`` does not, the most important first."""
    losses = {
        "spare nodes for an AZ outage": _gives_up_zone_goal(lean, first),
        "a third AZ": count_node_zones(lean) < count_node_zones(first),
        "a third node": _count_nodes(lean) < _NODES_FOR_PRODUCTION <= _count_nodes(first),
        "a NAT gateway in each AZ": lean.network.nat.mode is not first.network.nat.mode,
        "VPC Flow Logs": lean.network.flow_logs != first.network.flow_logs,
    }
    return [name for name, is_lost in losses.items() if is_lost]


def describe_lean_losses(lean: Design, first: Design) -> str:
    """Return ``list_lean_losses`` as a sentence."""
    return f"Gives up {join_words(list_lean_losses(lean, first))}."


def _gives_up_zone_goal(lean: Design, first: Design) -> bool:
    return first.goals.survive_zone_loss and not lean.goals.survive_zone_loss


def _count_nodes(design: Design) -> int:
    return sum(pool.desired for pool in design.nodes.pools)
