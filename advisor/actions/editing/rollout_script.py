"""Put the steps that apply an edit of the user's files into a script."""

from __future__ import annotations

from typing import TYPE_CHECKING

from advisor.actions.step_scripts import ScriptSource, move_steps_to_script
from advisor.changes.losses import describe_other_losses

if TYPE_CHECKING:
    from advisor.actions.editing.edit_effects import EditEffects
    from advisor.store.designs import DesignStore


def save_rollout_script(effects: EditEffects, store: DesignStore) -> list[str]:
    """Save any script that the edit needs, and return the steps to show after its notes."""
    return move_steps_to_script(build_rollout_script(effects), store, effects.rollout.steps)


def list_steps_with_notes(effects: EditEffects, store: DesignStore) -> tuple[str, ...]:
    """Like ``save_rollout_script``, with the notes first. Empty if there are no commands."""
    rollout = effects.rollout
    return (*rollout.notes, *save_rollout_script(effects, store)) if rollout.commands else ()


def build_rollout_script(effects: EditEffects) -> ScriptSource:
    """Return the steps of an edit, and what the user must confirm before the first."""
    rollout, transition = effects.rollout, effects.transition
    notes = list(describe_other_losses(effects.losses))
    if transition and transition.irreversible_fields:
        fields = ", ".join(transition.irreversible_fields)
        notes.append(f"First undo the changes that need a new cluster: {fields}.")
    elif transition and transition.unapplied:
        fields = ", ".join(update.path for update in transition.unapplied)
        notes.append(f"These changes need manual steps, which this script lacks: {fields}.")
    name = transition.after.name if transition else "cluster"
    design = transition.after if transition else None
    return ScriptSource(name, rollout.procedure, dict(rollout.texts), notes, design=design)
