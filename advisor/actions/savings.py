"""List the savings of a cluster with their places in its files, and write the chosen ones."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import cache
from typing import TYPE_CHECKING, Final, NamedTuple

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.edit_inspection import open_edit_inspector
from advisor.actions.editing.shared_edits import find_other_roots
from advisor.actions.editing.verified_edit import VerifiedEdit, write_changes
from advisor.actions.fix.advice_result import AdviceResult
from advisor.actions.fix.advise import advise_edit, needs_migration, open_tool_files
from advisor.actions.loading.cluster import Cluster
from advisor.changes import LossKind
from advisor.changes.amounts import compute_saved_amount
from advisor.decisions.wording.field_titles import name_field
from advisor.errors import AdvisorError, NotFoundError
from advisor.model.design import Design, is_imported
from advisor.model.documents.design_merge import merge_designs
from advisor.model.paths import get_plain
from advisor.model.text import printable
from advisor.savings import Saving, SavingKind, SavingsList
from advisor.savings.ranking import build_saving, combine_savings, find_conflict
from advisor.savings.saving import INTERRUPTION_HANDLER
from advisor.text import capitalize_first

if TYPE_CHECKING:
    from advisor.explore.saving_search import SavingSearch
    from advisor.formats.import_result import ImportResult

SAFE: Final = "safe"
"""Selects all the safe savings that have a diff."""


class SavingSource(NamedTuple):
    """Where a saving is made in the cluster's files, and whether ``advise`` can make it."""

    file: str = ""
    line: int | None = None
    has_diff: bool = False
    no_diff_reason: str = ""
    shared_with: tuple[str, ...] = ()
    """The other deployments that read ``file``."""


@dataclass(frozen=True, slots=True)
class ClusterSavings:
    """The savings of a cluster, and the source of each row by its ID."""

    ranked: SavingsList
    sources: Mapping[str, SavingSource]
    """Reading a source tries the row's diff, which takes about as long as reading the cluster."""
    places: Mapping[str, SavingSource] = field(default_factory=dict)
    """Only the file and line of each row."""

    def list_writable_safe_ids(self) -> list[str]:
        """Return the rows of the safe total that have a diff."""
        total, names = self.ranked.safe_total, list(self.ranked.combined_ids)
        if total is None or self.sources[total.id].has_diff:
            return names
        return [name for name in names if self.sources[name].has_diff]


class _LazySources(Mapping[str, SavingSource]):
    """The sources of some savings by ID, each found when it is first read."""

    def __init__(self, rows: Sequence[Saving], find: Callable[[Saving], SavingSource]) -> None:
        self._rows, self._find = {row.id: row for row in rows}, find
        self._sources: dict[str, SavingSource] = {}

    def __getitem__(self, name: str) -> SavingSource:
        if name not in self._sources:
            self._sources[name] = self._find(self._rows[name])
        return self._sources[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._rows)

    def __len__(self) -> int:
        return len(self._rows)


@dataclass(frozen=True, slots=True)
class SavingsAdvice:
    """The verified edit for some savings."""

    advice: AdviceResult
    written: tuple[Saving, ...]
    total: Saving | None
    """The effect of ``written`` together, which the edited files confirm."""
    manual: tuple[tuple[Saving, str], ...]
    """The chosen savings that are not in the diff, each with the reason."""
    monthly_usd: Decimal = Decimal(0)
    """What applying the diff saves, which is less than ``total`` if the tool ignores a part."""
    unscaled_groups: Mapping[str, int] = field(default_factory=dict)
    """The new sizes that the tool does not apply, by node group."""


def list_savings(
    cluster: Cluster,
    *,
    free: Sequence[str] = (),
    hold: Sequence[str] = (),
    report_progress: Callable[[int, int], None] = lambda *_: None,
) -> ClusterSavings:
    """Rank the savings of ``cluster``. Each one is tried on a copy of its files on demand."""
    files = _open_files(cluster)
    ranked = _start_search(cluster, files, free, hold).find(report_progress=report_progress)
    places = {row.id: _locate(cluster, files, row) for row in ranked.numbered}
    names = sorted({place.file for place in places.values() if place.file})
    list_others = cache(lambda: find_other_roots(cluster, names) if cluster.imported else [])

    def find_source(saving: Saving) -> SavingSource:
        place = places[saving.id]
        readers = tuple(other.name for other in list_others() if place.file in other.files)
        if isinstance(files, str):
            outcome: VerifiedEdit | str = files and (saving.candidate.no_diff_reason or files)
        else:
            outcome = _write_saving(cluster, files, saving)
        if isinstance(outcome, str):
            return place._replace(no_diff_reason=outcome, shared_with=readers)
        return place._replace(has_diff=True, shared_with=readers)

    return ClusterSavings(ranked, _LazySources(ranked.numbered, find_source), places)


def advise_savings(cluster: Cluster, selectors: Sequence[str]) -> SavingsAdvice:
    """Return the edit that makes the savings with these numbers or IDs. Writes nothing.

    An upgrade is made only if it is selected alone, because it is a separate apply.

    Raises:
        NotFoundError: A selector matches no saving.
        AdvisorError: The savings exclude each other, or the cluster has no files to edit.
    """
    if not is_imported(cluster.design):
        raise AdvisorError(
            f"Cannot write a diff for {cluster.input.name}: it is not another tool's file.",
            hint=f"Apply a saving with: k8s-advisor explore {cluster.command_arguments} --take N",
        )
    files = open_tool_files(cluster)
    search = _start_search(cluster, files)
    chosen = _select_rows(cluster, search, selectors)
    if [row.candidate.kind for row in chosen] == [SavingKind.EXTENDED_SUPPORT]:
        return _advise_upgrade(cluster, chosen[0])
    if conflict := find_conflict(chosen):
        raise AdvisorError(
            f"Cannot combine {conflict[0].id} and {conflict[1].id}: they change the same setting.",
            hint="Apply one of them, and run explore again.",
        )
    outcomes = [(row, _write_saving(cluster, files, row)) for row in chosen]
    written = tuple(row for row, outcome in outcomes if not isinstance(outcome, str))
    manual = tuple((row, outcome) for row, outcome in outcomes if isinstance(outcome, str))
    if not written:
        unchanged = advise_edit(cluster, VerifiedEdit(files, files), files.design)
        return SavingsAdvice(replace(unchanged, complete=not manual), (), None, manual)
    total = combine_savings(search.assessor, written)
    edit = (
        _write_saving(cluster, files, total)
        if total
        else "Together they add an error or leave pods Pending."
    )
    if isinstance(edit, str):
        names = ", ".join(row.id for row in written)
        raise AdvisorError(f"Cannot combine {names}. {edit}", hint="Apply them one at a time.")
    assert total is not None, "an edit was written for it"
    advice = advise_edit(cluster, edit, total.evaluation.design)
    advice = replace(advice, complete=advice.complete and not manual)
    unapplied = {update.path for update in total.assessment.transition.unapplied}
    sizes = {
        pool.name: pool.desired
        for pool in total.evaluation.design.nodes.pools
        if f"nodes.pools[{pool.name}].desired" in unapplied
    }
    return SavingsAdvice(advice, written, total, manual, _sum_applied(search, total), sizes)


def _advise_upgrade(cluster: Cluster, saving: Saving) -> SavingsAdvice:
    """Return the planner's first step. It saves nothing unless it is also the last."""
    from advisor.actions.fix.upgrade_advice import advise_first_upgrade_step  # slow to import

    advice = advise_first_upgrade_step(cluster)
    target = saving.evaluation.design.kubernetes.version
    steps = advice.upgrade.plan.steps if advice.upgrade else ()
    if advice.edits and steps and steps[0].rung.end == target and not steps[0].rung.stop:
        return SavingsAdvice(advice, (saving,), saving, (), saving.monthly_usd)
    reason = f"The steps after the first. {saving.candidate.no_diff_reason}"
    return SavingsAdvice(replace(advice, complete=False), (), None, ((saving, reason),))


def _sum_applied(search: SavingSearch, total: Saving) -> Decimal:
    """Return what is saved without the fields that the tool never applies."""
    ignored = {update.path for update in total.assessment.transition.unapplied}
    if not ignored:
        return total.monthly_usd
    values = {path: new for path, new in total.candidate.values.items() if path not in ignored}
    applied = build_saving(search.assessor, replace(total.candidate, values=values))
    return applied.monthly_usd if applied else Decimal(0)


def _start_search(
    cluster: Cluster, files: ClusterFiles | str, free: Sequence[str] = (), hold: Sequence[str] = ()
) -> SavingSearch:
    inspector = None if isinstance(files, str) else open_edit_inspector(files)
    judgement = cluster.context.judgement
    return judgement.search_savings(cluster.design_evaluation, free, hold, inspector)


def _select_rows(cluster: Cluster, search: SavingSearch, selectors: Sequence[str]) -> list[Saving]:
    names = (part.strip() for text in selectors for part in text.split(","))
    chosen = {row.id: row for name in names for row in _find_rows(cluster, search, name)}
    return list(chosen.values())


def _find_rows(cluster: Cluster, search: SavingSearch, selector: str) -> list[Saving]:
    # An ID needs no ranking, and can name one group of a row that has several.
    candidates = [candidate for candidate in search.candidates if candidate.id == selector]
    if len(candidates) == 1 and (saving := build_saving(search.assessor, candidates[0])):
        return [saving]
    ranked = search.find()
    combined = [row for row in ranked.rows if row.id in ranked.combined_ids]
    choices = {SAFE: combined} | {row.id: [row] for row in ranked.rows}
    for number, row in enumerate(ranked.numbered, 1):
        choices[str(number)] = choices.get(row.id, combined)
    if selector not in choices:
        valid = ", ".join((SAFE, *(row.id for row in ranked.rows)))
        raise NotFoundError(
            f'{printable(cluster.name)} has no saving "{printable(selector)}".',
            hint=f"Use the same --load options as for explore. Savings: {valid}.",
        )
    return choices[selector]


def _open_files(cluster: Cluster) -> ClusterFiles | str:
    """Return the files that a diff would edit, or why there are none; "" for a plain design."""
    if not is_imported(cluster.design):
        return ""
    if needs_migration(cluster):
        return "kube-aws is retired, so its files are not edited."
    try:
        return open_tool_files(cluster)
    except AdvisorError as error:
        return error.message


def _locate(cluster: Cluster, files: ClusterFiles | str, saving: Saving) -> SavingSource:
    path = next(iter(saving.candidate.values))
    position = cluster.objects.field_positions.get(path) if cluster.objects else None
    if position and not path.endswith(".purchase"):
        return SavingSource(position.file, position.line)
    return locate_saving(saving, cluster.imported if isinstance(files, str) else files.imported)


def locate_saving(saving: Saving, imported: ImportResult | None) -> SavingSource:
    """Return the file and line of a saving in the imported files, without trying its diff."""
    path = next(iter(saving.candidate.values))
    mark = imported.locate_field(path) if imported and not path.endswith(".purchase") else None
    if not mark:
        return SavingSource()
    return SavingSource(mark.file, None if mark.within else mark.line)


def _write_saving(cluster: Cluster, files: ClusterFiles, saving: Saving) -> VerifiedEdit | str:
    """Return the edit, if the edited files save the stated amount and add no error; or why not."""
    if saving.candidate.no_diff_reason:
        return saving.candidate.no_diff_reason
    for loss in saving.losses:
        if loss.kind is LossKind.SELECTED_BY_NAME:
            return f"{capitalize_first(loss.message)}."
    if not any(file.editable for file in files.input.files):
        return "The input is generated. Pass the directory with its source files."
    try:
        edit = write_changes(files, saving.candidate.values)
    except AdvisorError as error:
        return f"Change it manually. {error.message}"
    if not edit.texts:
        return "k8s-advisor cannot edit this setting in these files. Change it manually."
    if missing := _find_unwritten_field(files.design, edit, saving):
        setting = name_field(missing)
        return f'k8s-advisor cannot edit "{setting}" in these files. Make the change manually.'
    if edit.added_errors:
        error_found = edit.added_errors[0]
        return f"The edit would add the error {error_found.rule}: {error_found.title}."
    design = merge_designs(files.design, edit.after.design, cluster.design)
    is_own = design == edit.after.design
    after = edit.after.evaluation if is_own else cluster.context.evaluate(design)
    amount = compute_saved_amount(cluster.design_evaluation, after)
    if amount is None or amount.counted_usd != saving.monthly_usd:
        return "An automatic edit would change more or less than this. Change it manually."
    return edit


def _find_unwritten_field(before: Design, edit: VerifiedEdit, saving: Saving) -> str:
    """Return a field of the row that the edit leaves as it is; the cost alone may not show that."""
    changes = saving.candidate.values
    intended = saving.evaluation.design
    unwritten = (
        path
        for path in changes
        if path != INTERRUPTION_HANDLER
        and get_plain(before, path) != get_plain(intended, path)
        and not edit.changes_field(path)
    )
    return next(unwritten, "")
