"""Plan an edit of the user's manifests. Those before the edit count as the only earlier export."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.editing.rollout import EditedFiles, Rollout, reject_templates
from advisor.formats.exporting.cluster_steps.rbac import plan_manifest_edit
from advisor.formats.exporting.erased_volumes import track_local_volumes
from advisor.formats.exporting.history import History
from advisor.formats.exporting.local_volumes import REPLACED, select_exported_groups
from advisor.formats.kops.ami_pins import has_floating_amis
from advisor.formats.kops.draft import KopsExportContext
from advisor.formats.kops.planner.api_migration import find_api_migration
from advisor.formats.kops.planner.commands import KopsCluster, pin_amis_if_exported
from advisor.formats.kops.planner.plan import plan_steps
from advisor.formats.kops.planner.state import ClusterState
from advisor.formats.kops.specs import find_state_store, index_instance_groups
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import Expansion, call_program
from advisor.formats.steps.step import Consent, Phase, Procedure, Prose, Step
from advisor.versions import parse_major_minor

_FIRST_WITH_SERVER_VERSION: Final = (1, 24)
_STATE_STORE: Final = Expansion(
    '"${KOPS_STATE_STORE:?export KOPS_STATE_STORE with the state store}"'
)
_INSTALL_CRDS: Final = Prose(
    "Install the experimental Gateway API CRDs for your release of Cilium now. kops cannot finish "
    "installing Cilium without them.",
    Consent.PERSON,
)


def plan_rollout(edit: EditedFiles) -> Rollout:
    """Return the steps that apply ``edit``."""
    before, after = edit.parse_documents()
    names = [
        get_nested(each, "metadata", "name") for each in after if each.get("kind") == "Cluster"
    ]
    if not any(names):
        return Rollout(obstacle="the files do not set the cluster's name")
    if rejection := reject_templates(after):
        return rejection
    cluster = KopsCluster(str(names[0]), find_state_store(after, str(names[0])))
    old, new = edit.transition.before, edit.transition.after
    old_groups, groups = index_instance_groups(before), index_instance_groups(after)
    files = map(edit.get_path_word, edit.changed)
    state = ClusterState(
        cluster,
        # The user's kops is at least as new as the cluster.
        KopsExportContext(new, edit.transition.catalog, new.kubernetes.version),
        after,
        edit.region,
        set_up=list(_set_up(cluster, parse_major_minor(old.kubernetes.version))),
        store_manifests=cluster.replace(files, adds_groups=bool(groups.keys() - old_groups)),
        prepare_instances=[pin_amis_if_exported(edit.changed[0])]
        if has_floating_amis(after)
        else [],
        install_gateway_crds=_INSTALL_CRDS,
        api_migration=find_api_migration(cluster.name, before, after),
    )
    earlier = History()
    plan_steps(state._replace(draft=replace(state.draft, design=old), documents=before), earlier)
    history = History(earlier.entries, old)
    track_local_volumes(edit.transition, history)
    plan = plan_steps(state, history)
    planned = Procedure([*plan.apply, *plan_manifest_edit(old, new, is_eks=False), *plan.clean_up])
    procedure = Procedure(planned.select_steps(Phase.CHANGE), plan.notes, plan.variables)
    # The steps can pause only at an instance group that is named like its node group.
    finds_all = all(select_exported_groups(old_groups, [n]) for n in history.list_current(REPLACED))
    asks = plan.asks_before_erasing and finds_all
    return Rollout.from_procedure(procedure)._replace(asks_before_erasing=asks)


def _set_up(cluster: KopsCluster, release: tuple[int, int]) -> Iterator[Step]:
    if not cluster.state_store:
        yield Step("", [call_program(":", _STATE_STORE)])
    if release >= _FIRST_WITH_SERVER_VERSION:
        yield Step("", [cluster.compare_release()])
