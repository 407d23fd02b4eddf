"""Builds the list of savings: assesses the candidates, sorts them and adds up the safe ones."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Final

from advisor.catalog import Catalog
from advisor.changes import Assessor
from advisor.changes.update_behavior import UpdateBehavior
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.model.design import is_imported
from advisor.savings.group_usage import list_group_usage
from advisor.savings.node_groups import propose_group_changes
from advisor.savings.right_sizing import propose_sizes
from advisor.savings.saving import (
    Candidate,
    Risk,
    Saving,
    SavingKind,
    SavingsList,
    merge_candidates,
)
from advisor.savings.shared_costs import propose_shared_changes
from advisor.savings.volumes import propose_volume_types

_GROUP_TITLES: Final[Mapping[SavingKind, str]] = {
    SavingKind.RIGHT_SIZE: "fewer nodes",
    SavingKind.INSTANCE_TYPE: "cheaper instance types",
    SavingKind.GRAVITON: "Graviton",
    SavingKind.SPOT: "Spot",
    SavingKind.SCALE_TO_ZERO: "scale to zero when idle",
    SavingKind.VOLUME_TYPE: "gp3 root volumes",
}
_CONDITIONAL_KINDS: Final = (
    SavingKind.RIGHT_SIZE, SavingKind.GRAVITON, SavingKind.SPOT, SavingKind.SCALE_TO_ZERO,
)  # fmt: skip
"""Every row of these is a trade-off, so a smaller batch would be one too."""
_MIN_MONTHLY_USD: Final = Decimal(1)
"""A smaller saving is not worth a change to a cluster."""
_MAX_ROWS_PER_KIND: Final = 12
_PODS_PER_GROUP: Final = 10
"""Simulating this many pods takes about as long as evaluating one node group."""
_WORK_PER_KIND: Final = 6_000
"""Limits the rows of one kind, because each takes time in proportion to groups times pods."""


def list_candidates(now: Evaluation, catalog: Catalog) -> list[Candidate]:
    """Return every change to ``now`` that may save money, before any is priced or checked."""
    design = now.design
    groups = list_group_usage(design, catalog)
    return [
        *propose_sizes(now, groups, catalog),
        *propose_group_changes(design, groups, catalog),
        *propose_volume_types(design, groups),
        *propose_shared_changes(now, groups, catalog),
    ]


def build_saving(assessor: Assessor, candidate: Candidate) -> Saving | None:
    """Return the saving, or None if it is too small or unknown, or breaks the cluster."""
    try:
        assessment = assessor.assess(candidate)
    except AdvisorError:
        return None
    amount = assessment.saved
    if amount is None or amount.counted_usd < _MIN_MONTHLY_USD:
        return None
    is_migration = assessment.update_behavior is UpdateBehavior.NEW_CLUSTER
    if is_migration and candidate.kind is SavingKind.SETTING and is_imported(assessor.now.design):
        return None
    # The upgrade plan resolves the errors that a new version alone would add.
    is_ruled_out = assessment.is_blocked or assessment.breaks_goal
    if is_ruled_out and candidate.kind is not SavingKind.EXTENDED_SUPPORT:
        return None
    assessment = assessor.assess_edit(candidate)
    return Saving(candidate, assessment, amount.counted_usd, amount.uncounted_usd)


def find_savings(
    assessor: Assessor,
    candidates: Sequence[Candidate],
    report_progress: Callable[[int, int], None] = lambda *_: None,
) -> SavingsList:
    """Return the ``candidates`` that save money, largest first, and the total of the safe ones."""
    batches, rows = list(_batch_small_groups(assessor.now, candidates)), list[Saving]()
    for finished, batch in enumerate(batches):
        report_progress(finished, len(batches))
        rows += _assess_batch(assessor, batch)
    # A row that is only another option of the same setting adds nothing.
    best: dict[str, Saving] = {}
    for row in sorted(rows, key=lambda row: (-row.monthly_usd, row.id)):
        if row.risk is not Risk.TRADE_OFF or row.candidate.kind is not SavingKind.SETTING:
            best.setdefault(row.id, row)
    total, combined = _combine_safe_rows(assessor, [row for row in best.values() if row.is_safe])
    return SavingsList(tuple(best.values()), total, tuple(row.id for row in combined))


def combine_savings(assessor: Assessor, rows: Sequence[Saving]) -> Saving | None:
    """Return the effect of all ``rows`` together; None if that breaks something."""
    if len(rows) == 1:
        return rows[0]
    parts = [row.candidate for row in rows]
    noun = "safe changes" if all(row.is_safe for row in rows) else "changes"
    title = f"{len(rows)} {noun} together"
    return build_saving(assessor, merge_candidates(parts, SavingKind.COMBINED, "", title))


def find_conflict(rows: Sequence[Saving]) -> tuple[Saving, Saving] | None:
    """Return two rows that set one field to different values, or None."""
    owners: dict[str, Saving] = {}
    for row in rows:
        for path, value in row.candidate.values.items():
            owner = owners.setdefault(path, row)
            if owner.candidate.values[path] != value:
                return owner, row
    return None


def _combine_safe_rows(
    assessor: Assessor, rows: Sequence[Saving]
) -> tuple[Saving | None, list[Saving]]:
    def combine(chosen: Sequence[Saving]) -> Saving | None:
        total = None if find_conflict(chosen) else combine_savings(assessor, chosen)
        return total if total and total.is_safe else None

    if rows and (total := combine(rows)):
        return total, list(rows)
    total, kept = None, list[Saving]()
    for row in rows:
        if larger := combine([*kept, row]):
            total, kept = larger, [*kept, row]
    return total, kept


def _batch_small_groups(
    now: Evaluation, candidates: Sequence[Candidate]
) -> Iterator[list[Candidate]]:
    """Yield each candidate alone, except those of the smallest groups in a large cluster."""
    design = now.design
    costs = dict.fromkeys((pool.name for pool in design.nodes.pools), Decimal(0))
    for line in now.bill.lines:
        if line.group in costs:
            costs[line.group] += line.amount or 0
    pods = design.workload.pods if design.workload.shapes else 0
    work = max(1, len(costs)) * max(len(costs), pods // _PODS_PER_GROUP, 1)
    limit = max(1, min(_MAX_ROWS_PER_KIND, _WORK_PER_KIND // work))
    by_kind: dict[tuple[SavingKind, bool], list[Candidate]] = {}
    for candidate in candidates:
        if candidate.kind in _GROUP_TITLES and candidate.subject in costs:
            key = (candidate.kind, bool(candidate.no_diff_reason))
            by_kind.setdefault(key, []).append(candidate)
        else:
            yield [candidate]
    for same in by_kind.values():
        same.sort(key=lambda candidate: -costs[candidate.subject])
        yield from ([candidate] for candidate in same[: limit - 1])
        if rest := same[limit - 1 :]:
            yield rest


def _assess_batch(assessor: Assessor, batch: Sequence[Candidate]) -> list[Saving]:
    """Assess the batch as one row. If one of its groups spoils that, assess each half."""
    first = batch[0]
    if len(batch) == 1:
        return list(filter(None, [build_saving(assessor, first)]))
    title = f"{first.subject} and {len(batch) - 1} more groups: {_GROUP_TITLES[first.kind]}"
    merged = merge_candidates(batch, first.kind, f"{first.subject}+{len(batch) - 1}", title)
    saving = build_saving(assessor, merged)
    if saving and (saving.risk is not Risk.TRADE_OFF or first.kind in _CONDITIONAL_KINDS):
        return [saving]
    middle = len(batch) // 2
    return [*_assess_batch(assessor, batch[:middle]), *_assess_batch(assessor, batch[middle:])]
