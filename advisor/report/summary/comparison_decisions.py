"""The decisions of a comparison: the answers that differ, and the settings that follow."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Final, NamedTuple

from advisor import decisions
from advisor.compare import Comparison, DecisionDifferenceRow, list_answering_designs
from advisor.decisions import Step
from advisor.decisions.lookup.question_names import get_question
from advisor.decisions.route import POOLS, ROUTE
from advisor.decisions.wording.changed_settings import NOT_APPLICABLE as DOES_NOT_APPLY
from advisor.decisions.wording.changed_settings import ChangedSetting
from advisor.decisions.wording.field_titles import generalize_path, name_setting
from advisor.model.derived_fields import NODE_GROUPS, has_derived_architecture
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in, mark_assumed
from advisor.model.imported.unknown_inputs import WORKLOAD_SIZE_FIELDS
from advisor.model.text import printable
from advisor.recommend.difference import Difference
from advisor.recommend.main_answers import (
    UNKNOWN,
    AnswerComparison,
    compare_main_answers,
    has_known_nodes,
)
from advisor.report.layout.screen import Cell
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH, NOT_APPLICABLE, TableRow

_REGION: Final = "placement.region"
_ZONES: Final = "placement.zones"
_IN_NODES_ROW: Final = frozenset(
    f"{NODE_GROUPS}[].{field}" for field in ("name", "instance_types", "desired", "spot_percent")
)
_NODES_LEAD: Final = "Also different in the nodes"
_MAX_NOTE_LENGTH: Final = 210
"""Three lines at 80 columns."""
_MAX_VITAL_ROWS: Final = 9
"""If the table would have more answers, reversible vital settings are only named below it."""
_MAX_ANSWER_ROWS: Final = 6
"""Other answers follow the main ones until there are this many. Main answers are never left out."""


class DecisionRows(NamedTuple):
    """The decisions that differ, each list with the most important first."""

    main: list[TableRow]
    """The main answers, and known differences in access, backups and the control plane's nodes."""
    answers: list[TableRow]
    """The other settings that the user gave in at least one design."""
    consequences: list[TableRow]
    vital: list[TableRow]
    """Those of ``answers`` and ``consequences`` that must be named even without their rows."""


def build_decision_rows(comparison: Comparison, goals: Collection[str]) -> DecisionRows:
    """Return a row for everything that differs. Those with a title in ``goals`` are main rows."""
    designs = [evaluation.design for evaluation in comparison.evaluations]
    compared = compare_main_answers(designs, comparison.evaluations[0].scenarios.catalog)
    differing = [row for row in compared if _differs_beyond_marks(row.texts)]
    first, *others = comparison.evaluations
    changes = [{each.path: each for each in Difference(first, e).settings.others} for e in others]
    answering = list_answering_designs(comparison)
    rows = _build_other_rows(comparison, differing, changes, answering)
    vital_fields = {f for each in changes for s in each.values() if s.is_vital for f in s.fields}
    vital = [row for row in rows if row.path in vital_fields or row.path.startswith(NODE_GROUPS)]
    titles = {answer.title for answer in differing}
    summed_up = {
        get_question(q).path for s in ROUTE if s.title in titles for q in s.questions if q != POOLS
    }
    open_rows = [r for r in vital if r.path not in summed_up and _is_comparable(r, designs)]
    if len(differing) + len(open_rows) > _MAX_VITAL_ROWS:
        open_rows = [row for row in open_rows if row.irreversible]
    shown = [r for r in rows if r.label in goals or r in open_rows]
    main = [*(_build_main_row(row, comparison) for row in differing), *shown]
    if any(row.path == _REGION for row in main):
        answering.pop(_ZONES, None)  # their names only repeat the Region
    answers = [row for row in rows if row not in shown and answering.get(row.path)]
    consequences = [row for row in rows if row not in shown and not answering.get(row.path)]
    # Designs that differ only in a minor setting must still show that setting.
    minor = answers if main or answers else consequences
    while minor and len(main) < _MAX_ANSWER_ROWS:
        main.append(minor.pop(0))
    return DecisionRows(main, answers, consequences, [row for row in vital if row not in main])


def _build_other_rows(
    comparison: Comparison,
    main: Sequence[AnswerComparison],
    changes: Sequence[Mapping[str, ChangedSetting]],
    answering: Mapping[str, Sequence[int]],
) -> list[TableRow]:
    """Return the rows of the questions, and then those of the fields without a question."""
    designs = [evaluation.design for evaluation in comparison.evaluations]
    settings = [setting for changed in changes for setting in changed.values()]
    questions = _select_questions(comparison, main, settings)
    # One differing requirement comes first, because it explains why no design wins.
    need = next((q for q in questions if q.step is Step.WHAT_FOR and answering[q.path]), None)
    questions.sort(key=lambda row: (row is not need, _rank_difference(row)))
    asked = {row.path for row in questions}.union(*(answer.paths for answer in main))
    asked.update(WORKLOAD_SIZE_FIELDS)  # without a row, they are only guesses of imports
    unasked = {each.path: each for each in settings if not each.fields <= asked}
    return [
        *(_build_row(row, designs, answering[row.path]) for row in questions),
        *(_build_setting_row(setting, changes) for setting in unasked.values()),
    ]


def name_vital_settings(rows: Sequence[TableRow]) -> list[str]:
    """Name the ``vital`` rows in short paragraphs."""
    others = [row.label for row in rows if not row.path.startswith(NODE_GROUPS)]
    fields = dict.fromkeys(row.path for row in rows if row.path.startswith(NODE_GROUPS))
    lists = {"Also different or unknown": others, _NODES_LEAD: list(map(name_setting, fields))}
    notes: list[str] = []
    for lead, titles in lists.items():
        for position, title in enumerate(titles):
            if position and len(notes[-1] + title) < _MAX_NOTE_LENGTH:
                notes[-1] += f", {title}"
            else:
                notes.append(f"{lead}: {title}")
    return [f"{note}." for note in notes]


def _differs_beyond_marks(texts: Sequence[str]) -> bool:
    """An assumed answer that equals a stated one is no difference."""
    return not any(set(texts) <= {text, mark_assumed(text)} for text in texts)


def _select_questions(
    comparison: Comparison, main: Sequence[AnswerComparison], settings: Sequence[ChangedSetting]
) -> list[DecisionDifferenceRow]:
    """Return the questions of ``settings``, and others that have two answers all the same.

    An answer can be implied by the platform, or belong to a node group that only one design has.
    """
    stated = {path for answer in main for path in _list_stated_paths(answer)}
    has_nodes = all(has_known_nodes(each.design) for each in comparison.evaluations)
    if has_nodes and any(answer.question == POOLS for answer in main):
        stated |= _IN_NODES_ROW
    changed = {field for setting in settings for field in setting.fields}
    return [
        row
        for row in comparison.differences
        if row.path not in stated
        and len(set(row.answers)) > 1
        and (row.path in changed or len(set(filter(None, row.answers))) > 1)
    ]


def _build_setting_row(
    setting: ChangedSetting, changes: Sequence[Mapping[str, ChangedSetting]]
) -> TableRow:
    """Return the row of a field without a question. ``changes`` are those from the first design."""
    others = (each[setting.path].after if setting.path in each else None for each in changes)
    values = [setting.before if text is None else text for text in (None, *others)]
    cells = tuple(Cell(NOT_APPLICABLE if text in ("", DOES_NOT_APPLY) else text) for text in values)
    return TableRow(setting.title, cells, path=generalize_path(setting.path))


def _is_comparable(row: TableRow, designs: Sequence[Design]) -> bool:
    """The row of the nodes stands for the many fields of the node groups."""
    if row.path.startswith(NODE_GROUPS) or any(is_stand_in(each, row.path) for each in designs):
        return False
    return sum(cell.text != NOT_APPLICABLE for cell in row.cells) > 1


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
