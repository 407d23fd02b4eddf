"""Read the state for an edit of the user's file. The file before it counts as the only export."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import PurePath
from typing import Final

from advisor.formats.editing.rollout import EditedFiles, Rollout, reject_templates
from advisor.formats.exporting.history import History
from advisor.formats.exporting.node_replacement import changes_pod_addresses
from advisor.formats.kubeadm.planner.steps import (
    CLUSTER_KIND,
    PROXY_KIND,
    UPLOAD_PHASES,
    ClusterState,
    plan_steps,
)
from advisor.formats.steps.step import Consent, Mode, Notice, Procedure, Prose
from advisor.formats.yaml.documents import Tree

_COPY_FILE: Final = Prose(
    "Copy the file to the control plane nodes, and set each node's own name and address in any "
    "InitConfiguration. Run the commands as root.",
    Consent.PERSON,
)


def plan_rollout(edit: EditedFiles) -> Rollout:
    """Return the steps that apply an edit of the user's configuration."""
    before, after = edit.parse_documents()
    if len(_select_kind(after, CLUSTER_KIND)) != 1 or len(edit.after) != 1:
        return Rollout(
            obstacle="kubeadm needs the settings in one file with one ClusterConfiguration"
        )
    if rejection := reject_templates(after):
        return rejection
    transition, earlier = edit.transition, History()
    config = edit.get_path_word(PurePath(edit.changed[0]).name)
    plan_steps(
        ClusterState(transition.before, before, config, _read_registrations(before)), earlier
    )
    state = ClusterState(
        transition.after,
        after,
        config,
        _read_registrations(after),
        [kind for kind in UPLOAD_PHASES if _select_kind(before, kind) != _select_kind(after, kind)],
        changes_pod_addresses=changes_pod_addresses(transition),
    )
    plan = plan_steps(state, History(earlier.entries))
    needs_file = any(step.mode is Mode.MANUAL for step in plan.apply)
    notices = [Notice(_COPY_FILE)] if needs_file else []
    return Rollout.from_procedure(Procedure([*plan.apply, *plan.clean_up], notices))


def _select_kind(documents: Sequence[Tree], kind: str) -> list[Tree]:
    return [each for each in documents if each.get("kind") == kind]


def _read_registrations(documents: Sequence[Tree]) -> dict[str, list[Tree]]:
    """The file does not say which nodes joined with a document."""
    shared = (*UPLOAD_PHASES, PROXY_KIND)
    return {"this configuration": [each for each in documents if each.get("kind") not in shared]}
