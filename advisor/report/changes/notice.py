"""The three lines before every write of a change: what changes, what it disrupts, what it costs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from advisor.actions.export.effect_wording import describe_file_effects
from advisor.actions.export.file_effects import FileEffects
from advisor.actions.export.folder_files import are_only_readmes
from advisor.changes import Loss, LossKind
from advisor.changes.disruptions import describe_disruptions, find_risks
from advisor.changes.update_behavior import FieldUpdate, UpdateBehavior
from advisor.cost import Bill
from advisor.errors import AdvisorError
from advisor.model.derived_fields import NODE_GROUPS
from advisor.report.changes.export_changes import iter_undeployed_changes, list_changed_needs
from advisor.report.changes.node_pool_counts import name_exported_setting, omit_repeated_minimums
from advisor.report.layout.screen import Screen, Style
from advisor.report.wording.outages import name_event
from advisor.report.wording.totals import explain_unknown_difference, format_total
from advisor.text import (
    format_count,
    format_dollar_change,
    format_dollars,
    join_first,
    subtract_rounded,
)

if TYPE_CHECKING:
    from advisor.actions.editing.verified_edit import VerifiedEdit
    from advisor.actions.export.folder import FolderUpdate
    from advisor.evaluate import Evaluation
    from advisor.model.design import Design
    from advisor.rules import Finding
    from advisor.session import DesignEvaluator

_MAX_SETTINGS: Final = 3
_MAX_EFFECTS: Final = 3
_OUTAGES: Final = (LossKind.DELETED_FIRST, LossKind.ACCESS)
_NEW_CLUSTER: Final = "this needs a new cluster"


class Notice(NamedTuple):
    """Each part is a clause."""

    changes: str
    disruption: str
    cost: str
    is_disruptive: bool
    named_effects: tuple[str, ...] = ()
    """The effects that ``disruption`` names, which the details need not repeat."""

    @property
    def lines(self) -> tuple[tuple[str, str], ...]:
        """The label and the text of each line."""
        return ("Changes:", self.changes), ("Effects:", self.disruption), ("Costs:", self.cost)


def format_notice(notice: Notice | None, screen: Screen) -> list[str]:
    """Return the notice for a terminal."""
    if notice is None:
        return []
    styles = (Style.BOLD, Style.WARNING if notice.is_disruptive else Style.BOLD, Style.BOLD)
    return [
        line
        for (label, text), style in zip(notice.lines, styles, strict=True)
        for line in screen.wrap(f"{label} {text}", style, hanging="  ")
    ]


def build_folder_notice(update: FolderUpdate, evaluate: DesignEvaluator) -> Notice | None:
    """Return the notice for an export to a folder; None if it is the first, or changes nothing."""
    before, after, changes = update.earlier_design, update.export.design, update.changes
    names = update.regenerated
    if update.is_first or after is None or not (names or update.changes_cluster):
        return None
    files = format_count(len(names), "file")
    if before is None or changes is None:
        unknown = "unknown, because the folder had no record of its design"
        effects = [*describe_file_effects(update.effects), "anything else is unknown"]
        cost = f"{format_total(evaluate(after).bill, format_dollars)}/month"
        return Notice(f"{files}; which settings is {unknown}", _join_effects(effects), cost, True)
    fields = omit_repeated_minimums(changes.fields, after)
    paths = [change.path for change in (*changes.fixed_fields, *fields)]
    paths += (change.path for change in list_changed_needs(update))
    # Descriptions and estimates change along with other settings, so they count only alone.
    paths = paths or [change.path for change in iter_undeployed_changes(before, after)]
    if not (paths or update.changes_cluster) and are_only_readmes(names):
        return None
    paths.sort(key=lambda path: path not in after.origin.given)  # the rest follows from those
    own_change = f"no setting, but this version of k8s-advisor writes {files} differently"
    if not names:
        own_change = "no setting, but the generated files replace your edits"
    effects = [_NEW_CLUSTER]
    if not changes.fixed_fields:
        effects = list(
            _list_effects(update.effects, changes.updates, changes.losses, changes.risks)
        )
    try:
        old, new = evaluate(before), evaluate(after)
        cost = describe_cost_change(old.bill, new.bill)
        effects = [*_list_lost_goals(old, new), *effects]
    except AdvisorError:
        cost = "unknown, because the earlier design cannot be priced"
    if not paths and update.effects.has_effects:
        # Today's estimate of the earlier design is that of the new files.
        total = format_total(evaluate(after).bill, format_dollars)
        cost = f"{total}/month with the new files; the earlier ones are not priced"
    if update.effects.is_overridden:
        cost += ", without the nodes that your edits in the folder set"
    changed = _name_settings(paths, after) or own_change
    if releases := update.effects.addon_releases:
        changed += f"; add-on releases: {', '.join(releases)}"
    named = tuple(dict.fromkeys(effects))[:_MAX_EFFECTS]
    return Notice(changed, _join_effects(effects), cost, bool(effects), named)


def build_edit_notice(edit: VerifiedEdit) -> Notice:
    """Return the notice for an edit of the user's own files."""
    transition = edit.transition
    # An edit renames a group that its tool cannot update. The cause is what the user changed.
    paths = [
        f"{NODE_GROUPS}[{group.name}].{field}"
        for group in transition.groups
        for field in sorted(group.fields - {"name"})
    ]
    paths += sorted(transition.fields)
    paths += (update.path for update in transition.updates if update.path.endswith("]"))
    groups = tuple(group.name for group in transition.groups if group.replaces_nodes)
    effects = [_NEW_CLUSTER]
    if not transition.irreversible_fields:
        risks = find_risks(transition)
        effects = list(_list_effects(FileEffects(groups), transition.updates, edit.losses, risks))
    effects = [*_list_lost_goals(edit.before.evaluation, edit.after.evaluation), *effects]
    return Notice(
        _name_settings(paths) or format_count(len(edit.texts), "file"),
        _join_effects(effects),
        describe_cost_change(edit.before.evaluation.bill, edit.after.evaluation.bill),
        bool(effects),
    )


def _name_settings(paths: Sequence[str], exported: Design | None = None) -> str:
    names = (name_exported_setting(exported, path) for path in paths)
    return join_first(list(dict.fromkeys(names)), _MAX_SETTINGS)


def _list_effects(
    effects: FileEffects,
    updates: Sequence[FieldUpdate],
    losses: Sequence[Loss],
    risks: Sequence[Finding],
) -> Iterator[str]:
    yield from (loss.message for loss in losses if loss.kind is LossKind.DATA)
    yield from describe_disruptions(risks, updates, losses)
    yield from describe_file_effects(effects)
    yield from (loss.message for loss in losses if loss.kind in _OUTAGES)
    if any(update.behavior is UpdateBehavior.UNKNOWN for update in updates):
        yield "the effect of some settings is unknown"


def _list_lost_goals(before: Evaluation, after: Evaluation) -> list[str]:
    """Return at most one effect, which leads the others because the details do not repeat it."""
    failures = [
        name_event(result.scenario.id)
        for result in after.scenarios.missed
        if not result.is_undecided and before.scenarios[result.scenario.id].met
    ]
    return [f"the cluster no longer survives {' or '.join(failures)}"] if failures else []


def _join_effects(effects: Sequence[str]) -> str:
    distinct = list(dict.fromkeys(effects))
    hidden = len(distinct) - _MAX_EFFECTS
    listed = "; ".join(distinct[:_MAX_EFFECTS]) or "no nodes are replaced, and no data is deleted"
    return f"{listed}; and {hidden} more below" if hidden > 0 else listed


def describe_cost_change(before: Bill, after: Bill) -> str:
    """Return the last line of a notice."""
    old, new = format_total(before, format_dollars), format_total(after, format_dollars)
    if reason := explain_unknown_difference(before, after):
        return f"{new}/month; the difference is unknown, because {reason}"
    dollars = subtract_rounded(after.total, before.total)
    if not dollars:
        return f"the same, {new}/month"
    return f"{format_dollar_change(dollars)}/month, from {old} to {new}"
