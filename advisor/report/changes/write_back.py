"""Describe what writing a design back to its files does, apart from the diff."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from advisor.actions.editing.manual_changes import WAITS, describe_step
from advisor.actions.editing.write_back import UnwrittenChange, WriteBack
from advisor.changes.losses import describe_other_losses
from advisor.model.text import printable
from advisor.report.changes.edit_effects import (
    describe_added_findings,
    describe_cluster_effects,
    describe_edit_effects,
)
from advisor.report.wording.fields import name_setting
from advisor.report.wording.outages import describe_unconfirmed_fix
from advisor.report.wording.repairs import describe_unapplied, value_text
from advisor.rules import Finding


def describe_write_back(write_back: WriteBack) -> Iterator[str]:
    """Yield the warnings that precede ``list_rollout_steps``."""
    yield from describe_other_losses(write_back.edit.rollout_losses)
    yield from describe_unwritten_changes(write_back.unwritten)
    yield from write_back.edit.copies
    for shared in write_back.shared_edits:
        name = printable(shared.name, 300)
        if shared.changes:
            fields = ", ".join(change.path for change in shared.changes)
            yield f"The edit also changes {printable(fields, 300)} of {name}."
        else:
            yield f"{name} also reads the edited files. Review its plan."
    edit = write_back.edit
    for each in edit.field_edits:
        # The caveat of an ignored field is its instruction, which follows below.
        if each.made and each.caveat and each.path not in edit.facts.ignored_fields:
            yield f"{name_setting(each.path)}: {each.caveat}."
    yield from describe_edit_effects(write_back.effects)


def describe_rollout_effects(write_back: WriteBack) -> Iterator[str]:
    """Yield what applying the edited files does to the running cluster."""
    yield from describe_other_losses(write_back.edit.rollout_losses)
    yield from describe_cluster_effects(write_back.effects)


def list_write_warnings(write_back: WriteBack) -> list[str]:
    """Return the warnings alone. What a small pane must not hide comes first."""
    effects = write_back.effects
    unapplied = describe_unapplied(effects.transition.unapplied) if effects.transition else ()
    urgent = (*unapplied, *describe_added_findings(effects), *describe_rollout_effects(write_back))
    unconfirmed = map(describe_unconfirmed_fix, write_back.unconfirmed_fixes)
    return list(dict.fromkeys((*urgent, *unconfirmed, *describe_write_back(write_back))))


def describe_refusal(write_back: WriteBack) -> str:
    """Say for which errors the edited files would be rejected; empty if they would not."""
    if not (errors := write_back.edit.rejections):
        return ""
    rules = ", ".join(dict.fromkeys(error.rule for error in errors))
    if not any(error.refused_by for error in errors):
        return f"The edited files describe a cluster that cannot start ({rules})"
    return f"{write_back.source.format} or AWS would reject the edited files ({rules})"


def list_own_rejections(write_back: WriteBack) -> tuple[Finding, ...]:
    """Return the rejections to explain. A manual step replaces their remedies, which mislead."""
    return () if any(each.step for each in write_back.unwritten) else write_back.edit.rejections


def describe_unwritten_changes(changes: Iterable[UnwrittenChange]) -> list[str]:
    """Describe the manual changes, and name in one sentence those that wait for them."""
    lines, waiting = [], []
    for each in changes:
        if each.reason == WAITS:
            waiting.append(name_setting(each.change.path))
        else:
            lines.append(_describe_unwritten_change(each))
    if waiting:
        lines.append(
            f"These changes wait for the manual step: {printable(', '.join(waiting), 400)}."
        )
    return lines


def _describe_unwritten_change(unwritten: UnwrittenChange) -> str:
    """Name a change that the user has to make manually, with the reason."""
    change = unwritten.change
    if change.is_list_item:
        what = f"{'adding' if change.old is None else 'removing'} {printable(change.path, 200)}"
    else:
        what = (
            f"{printable(change.path, 200)}: {value_text(change.old)} -> {value_text(change.new)}"
        )
    text = f"Not written: {what}, because {unwritten.reason}."
    if unwritten.step:
        return f"{text} {describe_step(unwritten.where, unwritten.step)}"
    where = printable(unwritten.where, 300)
    return f"{text} Make the change at {where}." if where else text
