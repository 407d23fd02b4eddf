"""Decide which instance types are compared as one row, because a node group may launch either."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from advisor.cost import Bill, Line
from advisor.cost.charges import Charge
from advisor.model.design import Design
from advisor.model.gaps import GapKind
from advisor.plan.nodes.node_groups import launches_for_pods

ON_DEMAND: Final = "instances"
SPOT: Final = "spot-instances"
"""The keys of the two usage groups that have instance types."""
ANY_TYPE: Final = ""
"""The row of the instances whose types Karpenter or Auto Mode chooses."""


class InstanceRows(NamedTuple):
    """The instance type that names the row of each purchase option and type."""

    fixed: Mapping[tuple[str, str], str]
    has_node_pools: bool

    def find_row(self, purchase: str, instance_type: str) -> str:
        """Return the type under which an instance type is compared, or ``ANY_TYPE``."""
        default = ANY_TYPE if self.has_node_pools else instance_type
        return self.fixed.get((purchase, instance_type), default)

    def can_launch(self, purchase: str, instance_type: str) -> bool:
        """Return whether such an instance can belong to the cluster."""
        return self.has_node_pools or (purchase, instance_type) in self.fixed


def read_instance_line(line: Line) -> tuple[str, str]:
    """Return the purchase option and the instance type of a line for instance hours."""
    return SPOT if line.is_spot else ON_DEMAND, line.instance_type


def build_instance_rows(design: Design, estimate: Bill) -> InstanceRows:
    """Give each priced type a row, and add a node group's other types to that row."""
    node_pools = {pool.name for pool in design.nodes.pools if launches_for_pods(pool, design)}
    lines = [
        line
        for line in estimate.lines
        if line.charge is Charge.INSTANCE_HOURS and line.group not in node_pools
    ]
    fixed = {key: key[1] for key in map(read_instance_line, lines)}
    for pool in design.nodes.pools:
        if pool.name in node_pools or not pool.instance_types:
            continue
        priced = dict(read_instance_line(line) for line in lines if line.group == pool.name)
        # A node group that is scaled to zero has no lines.
        rows = priced or dict.fromkeys((ON_DEMAND, SPOT), pool.instance_types[0])
        for purchase, row in rows.items():
            for instance_type in pool.instance_types:
                fixed.setdefault((purchase, instance_type), row)
    has_unpriced_nodes = any(gap.kind is GapKind.NODES for gap in estimate.omitted)
    return InstanceRows(fixed, bool(node_pools) or has_unpriced_nodes)
