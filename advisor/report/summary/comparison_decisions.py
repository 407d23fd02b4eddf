"""The decisions of a comparison: the answers that differ, and the settings that follow."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from advisor import decisions
from advisor.compare import Comparison, DecisionDifferenceRow, list_answering_designs
from advisor.decisions import Step
from advisor.decisions.route import POOLS
from advisor.model.derived_fields import (
    NODE_GROUPS,
    has_derived_architecture,
    list_given_fields,
)
from advisor.model.design import Design
from advisor.model.paths import get as get_field
from advisor.model.text import printable
from advisor.recommend.answers.given import read_given
from advisor.recommend.layouts import describe_nodes
from advisor.recommend.main_answers import (
    UNKNOWN,
    AnswerComparison,
    compare_main_answers,
    has_known_nodes,
)
from advisor.report.layout.screen import Cell
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH, NOT_APPLICABLE, TableRow

_ZONES: Final = "placement.zones"
_SIZE_FIELDS: Final = ("instance_types", "desired", "min", "max", "spot_percent", "on_demand_base")
_IN_NODES_ROW: Final = frozenset(f"{NODE_GROUPS}[].{field}" for field in ("name", *_SIZE_FIELDS))
"""The row of the nodes has these fields in its cells or in its details."""
_BESIDE_PLANNED_NODES: Final = frozenset(
    f"{NODE_GROUPS}[].{field}" for field in ("purchase", "image_family")
)
"""The other fields of planned node groups only differ because the groups do."""


class DecisionRows(NamedTuple):
    """The decisions that differ, each list with the most important first."""

    main_answers: list[TableRow]
    answers: list[TableRow]
    """The other settings that the user gave in at least one design."""
    consequences: list[TableRow]


def build_decision_rows(comparison: Comparison) -> DecisionRows:
    """Return the main answers that differ, and the differences that those do not state."""
    designs = [evaluation.design for evaluation in comparison.evaluations]
    compared = compare_main_answers(designs, comparison.evaluations[0].scenarios.catalog)
    main = [row for row in compared if row.differs]
    stated = _list_merged_paths(comparison).union(*map(_list_stated_paths, main))
    if "placement.region" in stated:
        stated.add(_ZONES)  # their names only repeat the Region
    others = [row for row in comparison.differences if row.path not in stated]
    answering = list_answering_designs(comparison)

    def build(rows: Sequence[DecisionDifferenceRow]) -> list[TableRow]:
        return [_build_row(row, designs, answering[row.path]) for row in rows]

    answers = [row for row in others if answering[row.path]]
    # One differing requirement comes first, because it explains why no design wins.
    need = next((row for row in answers if row.step is Step.WHAT_FOR), None)
    answers.sort(key=lambda row: (row is not need, _rank_difference(row)))
    consequences = [
        row for row in others if not answering[row.path] and not _is_off_in_all(row, designs)
    ]
    consequences.sort(key=_rank_difference)
    main_rows = [_build_main_row(row, comparison) for row in main]
    return DecisionRows(main_rows, build(answers), build(consequences))


def _list_stated_paths(answer: AnswerComparison) -> tuple[str, ...]:
    """EKS has subnets in two AZs even for nodes in one, so their names would hide the answer."""
    return (_ZONES,) if answer.question == decisions.ZONE_COUNT.id else answer.paths


def _build_main_row(answer: AnswerComparison, comparison: Comparison) -> TableRow:
    designs = [evaluation.design for evaluation in comparison.evaluations]
    paths = _list_stated_paths(answer)
    differences = [row for row in comparison.differences if row.path in paths]
    irreversible = next((row.one_way for row in differences if row.one_way), "")
    texts = answer.texts
    details: tuple[str, ...] = ()
    if answer.question == POOLS:
        paths, texts = (NODE_GROUPS,), tuple(map(_mark_unknown_size, texts, designs))
        if all(map(has_known_nodes, designs)):
            details = tuple(map(_describe_node_groups, designs))
    elif paths == (_ZONES,) and differences:
        zones = differences[0].answers
        details = tuple(f"Subnets: {printable(text, MAX_VALUE_LENGTH)}" for text in zones)
    cells = tuple(Cell(text or NOT_APPLICABLE) for text in texts)
    return TableRow(answer.title, cells, details, irreversible, paths[0] if paths else "")


def _mark_unknown_size(nodes: str, design: Design) -> str:
    """Beside the nodes of other designs, the mere name of a group would read as an answer."""
    return nodes if nodes == UNKNOWN or has_known_nodes(design) else f"{nodes} (size unknown)"


def _list_merged_paths(comparison: Comparison) -> set[str]:
    """Return the differing fields of node groups that need no separate row."""
    designs = [evaluation.design for evaluation in comparison.evaluations]
    if not all(map(has_known_nodes, designs)):
        return set()  # the row of each field says which of its values are unknown
    paths = {row.path for row in comparison.differences if row.path.startswith(NODE_GROUPS)}
    are_planned = all(map(_has_planned_nodes, designs))
    if len({describe_nodes(e.design, e.scenarios.catalog) for e in comparison.evaluations}) == 1:
        # Regions offer different fallback types for the same nodes.
        return paths & {f"{NODE_GROUPS}[].instance_types"} if are_planned else set()
    return paths - _BESIDE_PLANNED_NODES if are_planned else paths & _IN_NODES_ROW


def _has_planned_nodes(design: Design) -> bool:
    if not has_derived_architecture(design):
        return False
    return not read_given(design, list_given_fields(design)).holds_groups


def _is_off_in_all(row: DecisionDifferenceRow, designs: Sequence[Design]) -> bool:
    """A feature that is disabled in one design and does not apply to another is no difference."""
    if all(row.answers) or row.path.startswith(NODE_GROUPS):
        return False
    applying = (design for design, answer in zip(designs, row.answers, strict=True) if answer)
    return all(get_field(design, row.path) is False for design in applying)


def _rank_difference(row: DecisionDifferenceRow) -> tuple[bool, bool, bool]:
    """Traffic and log volumes come last: they all grow with the workload, which says little."""
    return not row.one_way, row.step is Step.WHAT_FOR, not all(row.answers)


def _build_row(
    difference: DecisionDifferenceRow, designs: Sequence[Design], answering: Sequence[int]
) -> TableRow:
    values = [printable(answer, MAX_VALUE_LENGTH) for answer in difference.answers]
    details = []
    for position, (design, value) in enumerate(zip(designs, values, strict=True)):
        if not value:
            details.append("does not apply")
        elif has_derived_architecture(design):
            details.append(f"{value} ({'your answer' if position in answering else 'derived'})")
        else:
            details.append(value)
    cells = tuple(Cell(value or NOT_APPLICABLE) for value in values)
    return TableRow(difference.title, cells, tuple(details), difference.one_way, difference.path)


def _describe_node_groups(design: Design) -> str:
    groups = []
    for pool in design.nodes.pools:
        text = f"{pool.name}: {pool.desired:,} x {pool.instance_types[0]}"
        if pool.spot_percent:
            text += f", {pool.spot_percent}% Spot in this group"
            if pool.on_demand_base:
                text += f" above {pool.on_demand_base:,} On-Demand"
        if pool.min != pool.max:
            text += f", scales from {pool.min:,} to {pool.max:,}"
        groups.append(printable(text, MAX_VALUE_LENGTH))
    return "; ".join(groups) or "no node groups"
