"""The decisions of a comparison: the answers that differ, and the settings that follow."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from advisor.compare import Comparison, DecisionDifferenceRow, list_answering_designs
from advisor.decisions import Step
from advisor.evaluate import Evaluation
from advisor.model.assumed_fields import knowledge
from advisor.model.derived_fields import (
    NODE_GROUPS,
    SPOT_SHARE,
    has_derived_architecture,
    list_given_fields,
)
from advisor.model.design import Design
from advisor.model.paths import get as get_field
from advisor.model.text import printable
from advisor.model.vocabulary import PoolKind
from advisor.recommend.cost_change import is_sized_by_placeholder
from advisor.recommend.given import read_given
from advisor.recommend.layouts import compute_spot_share, describe_nodes
from advisor.report.layout.screen import Cell
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH, TableRow

_KEY_DECISIONS: Final = (
    "placement.region",
    "placement.zones",
    "control_plane.managed",
    "provisioner.tool",
    "control_plane.count",
    "etcd.topology",
    "workload.cpu_requests_vcpus",
    "workload.memory_requests_gib",
    "autoscaling.engine",
    SPOT_SHARE,
    NODE_GROUPS,
    "nodes.pools[].instance_types",
    "nodes.pools[].desired",
    "network.cni",
    "network.nat.mode",
    "load_balancing.kind",
)
"""The decisions that shape an architecture most, in the order in which they are listed."""
_SHOWN_FIELDS: Final = ("instance_types", "desired", "spot_percent")
_IN_NODES_ROW: Final = frozenset(
    f"{NODE_GROUPS}[].{field}" for field in (*_SHOWN_FIELDS, "name", "min", "max", "on_demand_base")
)
"""The row of the nodes has these fields in its cells or in its details."""
_BESIDE_PLANNED_NODES: Final = frozenset(
    f"{NODE_GROUPS}[].{field}" for field in ("purchase", "image_family")
)
"""The other fields of planned node groups only differ because the groups do."""


class DecisionRows(NamedTuple):
    """The decisions that differ, each list with the most important first."""

    answers: list[TableRow]
    """Given in at least one design."""
    consequences: list[TableRow]


def build_decision_rows(comparison: Comparison) -> DecisionRows:
    """Return the differences by their cause, with one row for the nodes."""
    evaluations = comparison.evaluations
    designs = [evaluation.design for evaluation in evaluations]
    answering = list_answering_designs(comparison)
    merged = _list_merged_paths(comparison)
    differences = [row for row in comparison.differences if row.path not in merged]
    answered = {path for path, positions in answering.items() if positions}
    nodes = tuple(describe_nodes(e.design, e.scenarios.catalog) for e in evaluations)
    if merged and len(set(nodes)) > 1:
        differences.append(DecisionDifferenceRow(Step.NODES, NODE_GROUPS, "Nodes", nodes))
        if all(map(_has_planned_nodes, designs)):
            differences += _list_spot_shares(evaluations) if SPOT_SHARE in answered else ()
        elif answered & merged:
            answered.add(NODE_GROUPS)

    def build(rows: Sequence[DecisionDifferenceRow]) -> list[TableRow]:
        return [_build_row(row, designs, answering.get(row.path, ())) for row in rows]

    answers = [row for row in differences if row.path in answered]
    # One differing requirement comes first, because it explains why no design wins.
    need = next((row for row in answers if row.step is Step.WHAT_FOR), None)
    answers.sort(key=lambda row: (row is not need, _rank_difference(row)))
    consequences = [
        row for row in differences if row.path not in answered and not _is_off_in_all(row, designs)
    ]
    consequences.sort(key=lambda row: (_is_usage_estimate(row), _rank_difference(row)))
    return DecisionRows(build(answers), build(consequences))


def _list_merged_paths(comparison: Comparison) -> set[str]:
    """Return the differing fields of node groups that need no separate row."""
    designs = [evaluation.design for evaluation in comparison.evaluations]
    if not all(map(_has_known_nodes, designs)):
        return set()  # the row of each field says which of its values are unknown
    paths = {row.path for row in comparison.differences if row.path.startswith(NODE_GROUPS)}
    are_planned = all(map(_has_planned_nodes, designs))
    if len({describe_nodes(e.design, e.scenarios.catalog) for e in comparison.evaluations}) == 1:
        # Regions offer different fallback types for the same nodes.
        return paths & {f"{NODE_GROUPS}[].instance_types"} if are_planned else set()
    return paths - _BESIDE_PLANNED_NODES if are_planned else paths & _IN_NODES_ROW


def _has_known_nodes(design: Design) -> bool:
    pools = design.nodes.pools
    paths = [f"{NODE_GROUPS}[{pool.name}].{field}" for pool in pools for field in _SHOWN_FIELDS]
    return not (
        is_sized_by_placeholder(design)
        or any(pool.kind == PoolKind.FARGATE for pool in pools)
        or any(knowledge(design, path).is_stand_in for path in (NODE_GROUPS, *paths))
    )


def _has_planned_nodes(design: Design) -> bool:
    if not has_derived_architecture(design):
        return False
    return not read_given(design, list_given_fields(design)).holds_groups


def _list_spot_shares(evaluations: Sequence[Evaluation]) -> list[DecisionDifferenceRow]:
    """Return the answer that the Spot percentages of planned node groups come from."""
    shares = tuple(f"{compute_spot_share(e.design, e.scenarios.catalog):.0%}" for e in evaluations)
    row = DecisionDifferenceRow(Step.NODES, SPOT_SHARE, "Spot share of vCPUs", shares)
    return [row] if len(set(shares)) > 1 else []


def _is_off_in_all(row: DecisionDifferenceRow, designs: Sequence[Design]) -> bool:
    """A feature that is disabled in one design and does not apply to another is no difference."""
    if all(row.answers) or row.path.startswith(NODE_GROUPS):
        return False
    applying = (design for design, answer in zip(designs, row.answers, strict=True) if answer)
    return all(get_field(design, row.path) is False for design in applying)


def _is_usage_estimate(row: DecisionDifferenceRow) -> bool:
    """Traffic and log volumes all grow with the workload, which says little."""
    return row.step is Step.WHAT_FOR and row.path not in _KEY_DECISIONS


def _rank_difference(row: DecisionDifferenceRow) -> tuple[int, bool, bool]:
    key = _KEY_DECISIONS.index(row.path) if row.path in _KEY_DECISIONS else len(_KEY_DECISIONS)
    return key, not row.one_way, not all(row.answers)


def _build_row(
    difference: DecisionDifferenceRow, designs: Sequence[Design], answering: Sequence[int]
) -> TableRow:
    values = [printable(answer, MAX_VALUE_LENGTH) for answer in difference.answers]
    details = []
    for position, (design, value) in enumerate(zip(designs, values, strict=True)):
        if difference.path == NODE_GROUPS:
            details.append(_describe_node_groups(design))
        elif not value:
            details.append("does not apply")
        elif has_derived_architecture(design):
            details.append(f"{value} ({'your answer' if position in answering else 'derived'})")
        else:
            details.append(value)
    cells = tuple(Cell(value or "-") for value in values)
    return TableRow(difference.title, cells, tuple(details), difference.one_way, difference.path)


def _describe_node_groups(design: Design) -> str:
    groups = []
    for pool in design.nodes.pools:
        text = f"{pool.name}: {pool.desired:,} x {pool.instance_types[0]}"
        if pool.spot_percent:
            text += f", {pool.spot_percent}% Spot in this group"
            text += f" above {pool.on_demand_base:,} On-Demand" * bool(pool.on_demand_base)
        if pool.min != pool.max:
            text += f", scales from {pool.min:,} to {pool.max:,}"
        groups.append(printable(text, MAX_VALUE_LENGTH))
    return "; ".join(groups) or "no node groups"
