"""Describe what applying edited files does, in the same words for every command that writes."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.actions.editing.edit_effects import EditEffects
from advisor.actions.editing.rollout_script import save_rollout_script
from advisor.actions.fix.partial_fixes import get_node_group
from advisor.changes.transition import Transition
from advisor.formats.editing.rollout import Rollout
from advisor.formats.reader_context import slugify_name
from advisor.model.text import printable
from advisor.model.vocabulary import EtcdTopology
from advisor.report.wording.repairs import describe_unapplied, format_added_finding
from advisor.store.designs import DesignStore
from advisor.text import join_words, pluralize


def describe_edit_effects(effects: EditEffects) -> Iterator[str]:
    """Yield the warnings that precede ``list_rollout_steps``."""
    yield from describe_cluster_effects(effects)
    yield from describe_added_findings(effects)


def describe_added_findings(effects: EditEffects) -> list[str]:
    """Return a sentence for each finding that only the edited files have."""
    return [f"The edit adds {format_added_finding(finding)}" for finding in effects.added_findings]


def list_rollout_steps(effects: EditEffects, store: DesignStore) -> Iterator[str]:
    """Yield the steps for ``format_steps``, or why there are none. Any script is saved first."""
    rollout = effects.rollout
    yield from rollout.notes
    yield from describe_obstacle(rollout)
    if rollout.commands:
        yield _introduce_commands(effects.transition)
        yield from save_rollout_script(effects, store)


def describe_obstacle(rollout: Rollout) -> list[str]:
    """Return the sentence that says why an edit has no commands, if it needs some."""
    return [f"No commands are listed, because {rollout.obstacle}."] if rollout.obstacle else []


def _introduce_commands(transition: Transition | None) -> str:
    if transition is None or not transition.unapplied:
        return "After the edit, apply it to the cluster:"
    if transition.irreversible_fields:
        return "Undo what needs a new cluster before you apply the rest to this one:"
    return "Together with those manual steps, apply the edit to the cluster:"


def describe_cluster_effects(effects: EditEffects) -> Iterator[str]:
    """Yield what is never applied, which nodes are replaced, and the other risks."""
    if transition := effects.transition:
        yield from describe_unapplied(transition.unapplied)
        renamed = {slugify_name(group.old) for group in effects.replaced_groups}
        yield from _describe_replaced_nodes(transition, renamed)
    for group in effects.replaced_groups:
        then = (
            "move the data off the old nodes, one at a time, and only then delete the old group"
            if group.old in effects.rollout.groups_with_data
            else "then drain and delete the old one"
        )
        yield (
            f'Node group "{printable(group.old)}" cannot be updated in place and is replaced by '
            f'"{printable(group.new)}". Create the new node group first, {then}.'
        )
    yield from (f"On a running cluster: {risk}" for risk in effects.risks)


def _describe_replaced_nodes(transition: Transition, renamed: set[str]) -> Iterator[str]:
    groups = [g for g in transition.groups if g.replaces_nodes and g.name not in renamed]
    applied = [update for update in transition.updates if not update.behavior.is_never_applied]
    if transition.irreversible_fields and not any(update.replaces_workers for update in applied):
        # The nodes of a new cluster are all new, but applying the edit does not create one.
        own = {get_node_group(update.path) for update in applied if update.behavior.replaces_nodes}
        groups = [group for group in groups if group.name in own]
    if transition.replaces_control_plane:
        is_stacked = transition.before.etcd.topology == EtcdTopology.STACKED
        nodes = "the control plane nodes" if is_stacked else "control plane or etcd nodes"
        yield f"Applying the edit replaces {nodes}."
    for verb, is_removed in (("replaces", False), ("removes", True)):
        if names := [f'"{printable(g.name)}"' for g in groups if (g.new is None) == is_removed]:
            subject = f"node {pluralize('group', len(names))} {join_words(names)}"
            yield f"Applying the edit {verb} every node of {subject}."
