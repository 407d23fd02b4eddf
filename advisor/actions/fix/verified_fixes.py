"""Write fixes to a cluster's files, and keep only those that the edited files confirm."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.verified_edit import VerifiedEdit, write_changes
from advisor.actions.fix.finding_fix import (
    explain_missing_consent,
    explain_unapplied_fix,
    select_losses_of_error_fix,
)
from advisor.actions.fix.partial_fixes import (
    find_groups_that_need_consent,
    get_node_group,
    resolves_other_groups,
)
from advisor.actions.fix.repair import (
    Repair,
    RepairOutcome,
    UnfixedFinding,
    find_minimal_fixes,
    reapply_fixes,
)
from advisor.errors import AdvisorError
from advisor.formats.base import FieldEdit
from advisor.formats.exporting.folder import is_set_in_target_files
from advisor.formats.input_files import Role
from advisor.formats.reader_context import slugify_name
from advisor.formats.registry import bundled_formats
from advisor.formats.writing import coverage_of
from advisor.model.changes import apply_changes
from advisor.model.imported.assumed_fields import is_assumed
from advisor.rules import Finding, RuleBook, Severity

_STILL_THERE: Final = "the edited file would still have this finding"


class WithdrawnFix(NamedTuple):
    """A fix that works for the design, but not for its files."""

    fix: Repair
    reason: str
    manual_edits: tuple[FieldEdit, ...] = ()
    """Where the user has to make the changes, if the format knows."""
    error: AdvisorError | None = None
    """The error that writing the fix raised."""


class VerifiedFixes(NamedTuple):
    """An edit, the fixes that it contains, and those that were left out of it."""

    edit: VerifiedEdit
    repairs: RepairOutcome
    withdrawn: tuple[WithdrawnFix, ...]

    @property
    def field_edits(self) -> tuple[FieldEdit, ...]:
        """Where each change was made, then where the withdrawn fixes have to be made."""
        made = {place.path: place for place in self.edit.field_edits if place.made}
        manual = {place.path: place for fix in self.withdrawn for place in fix.manual_edits}
        return (*made.values(), *(place for path, place in manual.items() if path not in made))

    @property
    def error(self) -> AdvisorError | None:
        """The error that kept every fix from being written, if there is one."""
        errors = (fix.error for fix in self.withdrawn if fix.error)
        return None if self.repairs.applied else next(errors, None)


def write_minimal_fixes(
    files: ClusterFiles,
    rules: RuleBook,
    wanted: Collection[str],
    *,
    named: bool,
    limits_cost: bool = False,
) -> VerifiedFixes:
    """Write the fewest changes that resolve the findings of ``wanted`` on a running cluster.

    ``named`` says that the user named these rules, and so accepts what their fixes lose.
    """
    withdrawn: tuple[WithdrawnFix, ...] = ()
    untried = set(wanted)
    while True:
        proposed = find_minimal_fixes(
            files.design, rules, files.evaluator, untried, named=named, limits_cost=limits_cost
        )
        fixes = write_fixes(files, proposed, withdrawn, named=named)
        applied = {fix.finding.rule for fix in fixes.repairs.applied}
        declined = ({fix.fix.finding.rule for fix in fixes.withdrawn} - applied) & untried
        listed = {rule for unfixed in fixes.repairs.left for rule in unfixed.finding.ids}
        # These were to be resolved by the fix of another rule, and may have a fix themselves.
        missed = [
            finding
            for finding in files.evaluator(files.design).findings.fired
            if finding.rule in wanted
            and finding.rule not in listed
            and fixes.edit.find_remaining(finding.rule)
        ]
        if not (missed and declined):
            break
        withdrawn, untried = fixes.withdrawn, untried - declined
    reasons = {rule: w.reason for w in fixes.withdrawn for rule in w.fix.effect.clears}
    unresolved = (UnfixedFinding(f, reasons.get(f.rule, _STILL_THERE)) for f in missed)
    left = (*fixes.repairs.left, *unresolved)
    return fixes._replace(
        repairs=fixes.repairs._replace(left=tuple(_update_unfixed(left, fixes.edit)))
    )


def write_fixes(
    files: ClusterFiles,
    repairs: RepairOutcome,
    withdrawn: Sequence[WithdrawnFix] = (),
    *,
    named: bool = True,
) -> VerifiedFixes:
    """Write the fixes whose finding is then gone and that add no error. List the others as left.

    Unless their rules were ``named``, they must not add a warning either.
    ``withdrawn`` holds the fixes that an earlier attempt has left out.
    """
    edit, kept, rejected = _select_working_fixes(files, repairs.applied, named=named)
    while not named and edit.added_warnings:
        kept, declined = _withdraw_cause_of_warning(files, kept, edit)
        edit, kept, more = _select_working_fixes(files, kept, named=named)
        rejected += (declined, *more)
    withdrawn = (*withdrawn, *rejected)
    written = [_keep_written_changes(fix, edit) for fix in kept]
    if [fix.edits for fix in written] != [fix.edits for fix in repairs.applied]:
        written = list(reapply_fixes(files.design, written, files.evaluator))
    left = (*repairs.left, *(UnfixedFinding(w.fix.finding, w.reason, w.fix) for w in withdrawn))
    left = _join_reasons(left, {fix.finding.rule for fix in written if fix.skipped_groups})
    outcome = RepairOutcome.from_fixes(
        (keep_confirmed_effects(fix, edit) for fix in written), _update_unfixed(left, edit)
    )
    return VerifiedFixes(edit, outcome, tuple(withdrawn))


def _withdraw_cause_of_warning(
    files: ClusterFiles, fixes: Sequence[Repair], edit: VerifiedEdit
) -> tuple[list[Repair], WithdrawnFix]:
    """Withdraw the first fix that adds a warning of ``edit``, which holds all of ``fixes``.

    A warning that a later fix resolves is not in ``edit``, and so does not count.
    """
    warning, cause = edit.added_warnings[0], fixes[-1]
    for count, fix in enumerate(fixes[:-1], start=1):
        trial = _try_fixes(files, fixes[:count])
        if isinstance(trial, VerifiedEdit) and warning.rule in {
            added.rule for added in trial.added_warnings
        }:
            cause = fix
            break
    reason = (
        f"the fix adds the warning {warning.rule} ({warning.title}); "
        f"apply it with --rule {cause.finding.rule}"
    )
    # The fixes of the findings that it would have added are no longer needed.
    others = [f for f in fixes if f is not cause and f.finding.rule not in cause.effect.appears]
    return others, WithdrawnFix(cause, reason)


def _join_reasons(
    left: Sequence[UnfixedFinding], partly_fixed: Collection[str]
) -> tuple[UnfixedFinding, ...]:
    """The skipped groups of one fix can each have another reason."""
    reasons = {
        rule: "; ".join(dict.fromkeys(u.reason for u in left if u.finding.rule == rule))
        for rule in partly_fixed
    }
    return tuple(u._replace(reason=reasons.get(u.finding.rule, u.reason)) for u in left)


def explain_unconfirmed_fix(fix: Repair, edit: VerifiedEdit) -> str:
    """Return why ``edit``, which was written for ``fix``, is no fix; empty if it is one."""
    if edit.added_errors:
        return _describe_added_errors(edit)
    return "" if _is_confirmed(fix, edit) else _explain_remaining_finding(fix, edit)


def _select_working_fixes(
    files: ClusterFiles, fixes: Sequence[Repair], *, named: bool
) -> tuple[VerifiedEdit, list[Repair], list[WithdrawnFix]]:
    """Try all fixes together, because each attempt reads the files again."""
    if not any(file.editable or file.role is Role.DESIGN for file in files.input.files):
        generated = [WithdrawnFix(fix, "the input is a generated file") for fix in fixes]
        return VerifiedEdit(files, files), [], generated
    kept, withdrawn = list(fixes), list[WithdrawnFix]()
    while True:
        edit = _try_fixes(files, kept)
        if isinstance(edit, AdvisorError) or edit.added_errors or _lacks_consent(edit, named):
            edit, kept, rejected = _select_one_by_one(files, kept, named=named)
            return edit, kept, withdrawn + rejected
        failed = [
            _split_fix(_withdraw(fix, edit), _find_unwritten_groups(fix, edit))
            if not _is_confirmed(fix, edit)
            else _split_unapplied_fix(fix, edit, named=named)
            for fix in kept
        ]
        if not any(failed):
            return edit, kept, withdrawn
        withdrawn += (split[1] for split in failed if split)
        parts = (split[0] if split else fix for fix, split in zip(kept, failed, strict=True))
        kept = [part for part in parts if part]


def _select_one_by_one(
    files: ClusterFiles, fixes: Sequence[Repair], *, named: bool
) -> tuple[VerifiedEdit, list[Repair], list[WithdrawnFix]]:
    """Find the fixes that cannot be written or add an error, by adding one at a time."""
    edit, kept, withdrawn = VerifiedEdit(files, files), list[Repair](), list[WithdrawnFix]()
    pending = list(fixes)
    while pending:
        fix = pending.pop(0)
        trial = _try_fixes(files, [*kept, fix])
        if isinstance(trial, AdvisorError):
            withdrawn.append(WithdrawnFix(fix, trial.message.splitlines()[0], error=trial))
            continue
        if explain_unconfirmed_fix(fix, trial):
            part, rest = _split_fix(_withdraw(fix, trial), _find_unwritten_groups(fix, trial))
        elif split := _split_unapplied_fix(fix, trial, named=named):
            part, rest = split
        elif _lacks_consent(trial, named):
            losses = trial.rollout_losses
            refused = WithdrawnFix(fix, explain_missing_consent(losses, fix.finding.rule))
            part, rest = _split_fix(refused, find_groups_that_need_consent(losses))
        elif undone := [other.finding.rule for other in kept if not _is_confirmed(other, trial)]:
            part, rest = None, WithdrawnFix(fix, f"the edit would reintroduce {', '.join(undone)}")
        else:
            edit, kept = trial, [*kept, fix]
            continue
        withdrawn.append(rest)
        pending[:0] = [part] if part else []
    return edit, kept, withdrawn


def _split_fix(failed: WithdrawnFix, groups: Collection[str]) -> tuple[Repair | None, WithdrawnFix]:
    """Return the part of a fix to try without ``groups``, if any, and what stays withdrawn."""
    part = failed.fix.skip_groups(groups)
    if part is None:
        return None, failed
    changes = tuple(change for change in failed.fix.changes if change not in part.changes)
    manual = tuple(place for place in failed.manual_edits if place.path not in part.edits)
    return part, failed._replace(fix=replace(failed.fix, changes=changes), manual_edits=manual)


def _split_unapplied_fix(
    fix: Repair, edit: VerifiedEdit, *, named: bool
) -> tuple[Repair | None, WithdrawnFix] | None:
    """Withdraw the fix of a warning from where the tool never applies it; None if it all stays.

    The fix of an error stays, because a cluster with an error may never have been created.
    """
    if named or fix.finding.severity is Severity.ERROR:
        return None
    fix = _keep_written_changes(fix, edit)
    if not fix.unapplied:
        return None
    withdrawn = WithdrawnFix(fix, explain_unapplied_fix(fix.unapplied, fix.finding.rule))
    return _split_fix(withdrawn, {get_node_group(update.path) for update in fix.unapplied})


def _find_unwritten_groups(fix: Repair, edit: VerifiedEdit) -> set[str]:
    obstacles = {place.path for place in edit.field_edits if not place.made}
    unwritten = (path for path in fix.edits if path in obstacles or not edit.changes_field(path))
    return set(map(get_node_group, unwritten))


def _lacks_consent(edit: VerifiedEdit, named: bool) -> bool:
    """Only the edit shows some losses, such as a node group that its tool deletes first."""
    if named:
        return False
    losses = select_losses_of_error_fix(edit.rollout_losses, edit.transition)
    return any(loss.needs_consent for loss in losses)


def _try_fixes(files: ClusterFiles, fixes: Iterable[Repair]) -> VerifiedEdit | AdvisorError:
    try:
        return write_changes(files, {path: new for fix in fixes for path, new in fix.edits.items()})
    except AdvisorError as error:
        return error


def _is_confirmed(fix: Repair, edit: VerifiedEdit) -> bool:
    if skipped := fix.skipped_groups:
        renamed = {slugify_name(g.old): slugify_name(g.new) for g in edit.replaced_groups}
        names = skipped | {renamed[name] for name in skipped & renamed.keys()}
        designs = edit.before.design, edit.after.design
        return resolves_other_groups(fix.finding.rule, designs, names, edit.before.evaluator)
    if fix.is_first_step:
        return all(map(edit.changes_field, fix.edits))
    return edit.find_remaining(fix.finding.rule) is None


def _withdraw(fix: Repair, edit: VerifiedEdit) -> WithdrawnFix:
    field_edits = [place for place in edit.field_edits if place.path in fix.edits]
    # Making the other changes manually would not help if all were written and still failed.
    is_manual = not all(place.made for place in field_edits)
    manual = tuple(place._replace(made=False) for place in field_edits if is_manual)
    reason = _explain_remaining_finding(fix, edit) if manual else explain_unconfirmed_fix(fix, edit)
    return WithdrawnFix(fix, reason, manual)


def _describe_added_errors(edit: VerifiedEdit) -> str:
    errors, imported = edit.added_errors, edit.after.imported
    rejections = sorted({error.rule for error in errors if error.about_file and error.refused_by})
    if rejections and imported is not None:
        return f"{imported.source} would reject the edited file ({', '.join(rejections)})"
    return f"the edit would cause {errors[0].rule} ({errors[0].title})"


def _explain_remaining_finding(fix: Repair, edit: VerifiedEdit) -> str:
    for place in edit.field_edits:
        if place.path in fix.edits and not place.made:
            cause = f", because {place.obstacle}" if place.obstacle else ""
            return f"{place.path} must be changed manually{cause}"
    unwritten = [path for path in fix.edits if not edit.changes_field(path)]
    if not unwritten:
        return _STILL_THERE
    return _explain_missing_setting(fix, edit.before, unwritten)


def _explain_missing_setting(fix: Repair, files: ClusterFiles, unwritten: Sequence[str]) -> str:
    """Give the exporter's advice on a field that the format cannot hold, if it has any."""
    reason = f"no setting in the file changes {', '.join(unwritten)}"
    if files.imported is None:
        return reason
    design = apply_changes(files.design, fix.edits)
    for coverage in coverage_of(files.imported.source, design, files.catalog):
        if coverage.path in unwritten and coverage.note and not is_set_in_target_files(coverage):
            return f"{reason} ({coverage.note.rstrip('.')})"
    return reason


def _keep_written_changes(fix: Repair, edit: VerifiedEdit) -> Repair:
    """Drop the changes that the fix has worked without, and say how the edit is applied."""
    places = {place.path: place for place in edit.field_edits}
    assumed = edit.before.imported.design.origin.assumed if edit.before.imported else {}
    changes = tuple(
        change
        for change in fix.changes
        if (
            places[change.path].made
            if change.path in places
            # A reader cannot confirm a field that it does not read.
            else edit.changes_field(change.path) or is_assumed(assumed, change.path)
        )
    )
    fix = replace(fix, changes=changes or fix.changes).classify(edit.transition)
    if edit.before.imported is None or edit.before.imported.source in bundled_formats():
        return fix
    # The table of update behaviors does not know the tool of a plug-in.
    stated = (
        c._replace(how=places[c.path].behavior or c.how) if c.path in places else c
        for c in fix.changes
    )
    return replace(fix, changes=tuple(stated))


def keep_confirmed_effects(fix: Repair, edit: VerifiedEdit) -> Repair:
    """Return ``fix`` without the resolved and new findings that ``edit`` does not confirm."""
    added = {rule for finding in edit.added_findings for rule in finding.ids}
    effect = replace(
        fix.effect,
        clears=tuple(rule for rule in fix.effect.clears if not edit.find_remaining(rule)),
        appears=tuple(rule for rule in fix.effect.appears if rule in added),
    )
    return replace(fix, effect=effect)


def _update_unfixed(left: Iterable[UnfixedFinding], edit: VerifiedEdit) -> Iterator[UnfixedFinding]:
    """Give each finding the ID under which ``check`` reports it, and drop those that are gone."""
    listed: list[Finding] = []
    for unfixed in left:
        finding = edit.find_remaining(unfixed.finding.rule)
        if finding is not None and finding not in listed:
            listed.append(finding)
            yield unfixed._replace(finding=finding)
