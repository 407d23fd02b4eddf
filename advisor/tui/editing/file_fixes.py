"""Check a fix from the wizard against the files that the design was imported from."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from advisor.actions.opened.pending_edits import overlaps
from advisor.actions.problems import ProblemFix
from advisor.changes import Loss
from advisor.errors import AdvisorError
from advisor.model.design import is_imported
from advisor.session import apply_changes
from advisor.tui.rendering.diffs import name_input

if TYPE_CHECKING:
    from advisor.tui.editing.open_design import OpenDesign


class CheckedFix(NamedTuple):
    """What a fix does to the user's files."""

    diff: str = ""
    notes: tuple[str, ...] = ()
    """What the diff leaves out, and what applying it does to the running cluster."""
    caveat: str = ""
    """Set if the fix changes the design, but the files keep the problem."""
    rejection: str = ""
    """Set if the fix must not be applied, because the edited files would have a new error."""
    obstacle: str = ""
    """Why the fix would change nothing in the files of an opened cluster."""
    losses: tuple[Loss, ...] = ()
    """Those of ``notes``. They name node groups as they run, before a pending edit renames them."""


def check_fix_in_file(work: OpenDesign, fix: ProblemFix) -> CheckedFix:
    """Compare the files as they would be written now, and with ``fix``.

    For a design, a fix that the files cannot hold stays available, because it can be exported.
    """
    if work.original.files is None:
        caveat = "This changes only the design." if is_imported(work.design) else ""
        return CheckedFix(caveat=caveat)
    from advisor.actions.editing.file_edits import format_file_edits, list_file_edits
    from advisor.actions.editing.manual_changes import describe_step
    from advisor.actions.fix.verified_fixes import explain_unconfirmed_fix
    from advisor.report.changes.write_back import (
        describe_rollout_effects,
        describe_unwritten_changes,
    )

    cluster, source = work.cluster, work.original.files.input
    name = name_input(source.files[0].name if len(source.files) == 1 else source.name)
    caveat = f"This changes the design, but not {name}"
    if cluster:
        caveat = f"The problem stays, because {name} cannot take this fix"
    try:
        now = work.original.preview_write_back(work.design)
        fixed = apply_changes(work.design, work.translate_changes(fix.values))
        then = work.original.preview_write_back(fixed)
        assert now is not None, "the design has files"
        assert then is not None, "the design has files"
        # The answers that no file holds, such as the environment, decide which rules apply.
        edit = replace(
            then.edit,
            before=now.files_with_answers,
            after=then.files_with_answers,
            field_edits=tuple(e for e in then.edit.field_edits if e not in now.edit.field_edits),
        )
        diff = format_file_edits(list_file_edits(edit))
        known = set(describe_rollout_effects(now))
        effects = [text for text in describe_rollout_effects(then) if text not in known]
        unwritten = describe_unwritten_changes(u for u in then.unwritten if u not in now.unwritten)
    except AdvisorError as error:
        text = f"{caveat}: {error.message.splitlines()[0]}"
        # As a pending edit, it would keep all others from being written.
        return CheckedFix(rejection=text) if cluster else CheckedFix(caveat=text)
    if cluster and not diff:
        steps = (describe_step(u.where, u.step) for u in then.unwritten if u.step)
        obstacle = " ".join((f"No automatic fix: {name} needs a manual change.", *steps))
        return CheckedFix(obstacle=obstacle)
    reason = explain_unconfirmed_fix(fix.repair, edit) if fix.repair else ""
    if edit.added_errors:
        error_found = edit.added_errors[0]
        cause = reason or f"the edit would cause {error_found.rule} ({error_found.title})"
        return CheckedFix(rejection=f"This fix is not available: {cause}.")
    losses = tuple(loss for loss in then.edit.rollout_losses if loss not in now.edit.rollout_losses)
    if reason:
        return CheckedFix(diff, tuple(effects), f"{caveat}: {reason}.", losses=losses)
    return CheckedFix(
        diff, (*unwritten, *edit.copies, *effects), "" if diff else f"{caveat}.", losses=losses
    )


def find_applied_part(work: OpenDesign, fix: ProblemFix) -> ProblemFix | None:
    """Return ``fix`` without what the tool never applies, if that alone resolves a finding."""
    never = [update.path for update in fix.unapplied]
    values = {path: value for path, value in fix.values.items() if not overlaps(path, never)}
    if len(values) == len(fix.values):
        return None
    effect = work.session.what_if(work.translate_changes(values))
    return ProblemFix(values, effect) if effect.clears and effect.errors <= 0 else None
