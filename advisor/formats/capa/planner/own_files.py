"""Read the state for an edit of the user's manifests. Those before it count as the only export."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from advisor.catalog import Catalog
from advisor.changes.transition import Transition
from advisor.formats.aws.writing.network.api_access import describe_api_host
from advisor.formats.capa import WRITTEN_FOR
from advisor.formats.capa.draft import CapaDraft, is_eks
from advisor.formats.capa.planner import resources
from advisor.formats.capa.planner.steps import ClusterState, plan_steps
from advisor.formats.capa.planner.worker_groups import (
    Documents,
    WorkerGroup,
    identify,
    list_namespace_options,
    list_worker_groups,
)
from advisor.formats.capa.self_managed import ENCRYPTION_KEY
from advisor.formats.editing.rollout import EditedFiles, Rollout, reject_templates
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.history import History
from advisor.formats.exporting.node_replacement import changes_pod_addresses
from advisor.formats.reader_context import get_nested, list_nested_mappings
from advisor.formats.steps.step import Consent, Procedure, Prose, Step
from advisor.model.text import printable


def plan_rollout(edit: EditedFiles) -> Rollout:
    """Return the steps that apply an edit of the user's manifests."""
    before, after = edit.parse_documents()
    if rejection := _reject_immutable_changes(before, after) or reject_templates(after):
        return rejection
    transition = edit.transition
    knows_network = transition.is_known("network.vpc_cidr")
    state = ClusterState(
        after,
        [edit.get_path_word(path) for path in edit.changed],
        list_chosen_counts(before, after),
        edit.region,
        api_notes=describe_api_host(transition.after) if knows_network else (),
        may_replace_nodes=transition.replaces_nodes,
        changes_pod_addresses=changes_pod_addresses(transition),
    )
    plan = plan_edit(before, state, transition.catalog)
    # A key that a running cluster uses must be restored, and not generated again.
    keys = () if transition.before.security.secrets_encryption else _create_keys(before, after)
    steps = [*_ask_for_prerequisites(transition), *keys, *plan.apply, *plan.clean_up]
    procedure = Procedure(steps, plan.notes, plan.variables)
    return Rollout.from_procedure(procedure)._replace(undrained_groups=tuple(plan.undrained_groups))


def _ask_for_prerequisites(transition: Transition) -> Iterator[Step]:
    """A folder creates these, but the user's role and key pair can have any name."""
    old, new = (
        CapaDraft(each, transition.catalog, WRITTEN_FOR)
        for each in (transition.before, transition.after)
    )
    gates = list(resources.list_feature_gates(new))
    if set(gates).difference(resources.list_feature_gates(old)):
        yield resources.ask_for_feature_gates(" ".join(gates))
    needs = [(resources.create_key_pair, "the EC2 key pair that sshKeyName names")]
    if is_eks(new.design):
        entry = "an access entry of type EC2_LINUX for the IAM role of the new nodes"
        needs.append((resources.create_node_access_entry, entry))
    for create, need in needs:
        if not list(create(old)):
            question = Prose(f"Create {need}, unless it exists.", Consent.PERSON)
            yield from (Step(step.title, [question]) for step in create(new))


def _create_keys(before: Documents, after: Documents) -> Iterator[Step]:
    """A new control plane node waits for the Secret that has its encryption config."""
    cluster = dict(map(identify, after)).get("Cluster", "")
    for secret in sorted(_list_key_secrets(after) - _list_key_secrets(before)):
        yield resources.ensure_encryption_key(secret, cluster, *list_namespace_options(after))


def _list_key_secrets(documents: Documents) -> set[str]:
    secrets = (
        get_nested(file, "contentFrom", "secret")
        for document in documents
        for file in list_nested_mappings(get_nested(document, "spec", "kubeadmConfigSpec"), "files")
    )
    return {
        str(get_nested(each, "name"))
        for each in secrets
        if get_nested(each, "key") == ENCRYPTION_KEY
    }


def plan_edit(before: Documents, state: ClusterState, catalog: Catalog) -> ChangePlan:
    """Return the steps from the manifests ``before`` to ``state``."""
    earlier = _track_groups(before, History())
    # A MachinePool that stays does not take its former pool in AWS with it.
    current = set(map(identify, state.documents))
    for kind, name in sorted(set(map(identify, before)) - current):
        if kind in ("AWSManagedMachinePool", "AWSMachinePool") and ("MachinePool", name) in current:
            earlier.track(kind, name)
    plan_steps(replace(state, documents=before), earlier, catalog)
    return plan_steps(state, _track_groups(state.documents, History(earlier.entries)), catalog)


def list_chosen_counts(before: Documents, after: Documents) -> list[str]:
    """Return the groups that get their replicas, because that number or the group is new."""
    old, new = list_worker_groups(before), list_worker_groups(after)
    # A successor is scaled to the pods that it takes, which a retry must not undo.
    only_adds = old.keys() <= new.keys()
    return [
        name
        for name, group in new.items()
        if (_changes_replicas(old[name], group) if name in old else only_adds)
    ]


def _changes_replicas(old: WorkerGroup, new: WorkerGroup) -> bool:
    """A number that only follows the new limits is not a choice."""
    if old.replicas is None or new.limits is None:
        return old.replicas != new.replicas
    low, high = new.limits
    return new.replicas not in (old.replicas, min(max(old.replicas, low), high))


def _track_groups(documents: Documents, history: History) -> History:
    """Templates are never retired, because the user's other clusters can share them."""
    for group in list_worker_groups(documents).values():
        history.track(group.kind, group.name)
    return history


def _reject_immutable_changes(before: Documents, after: Documents) -> Rollout | None:
    old = {identify(each): each.get("spec") for each in before}
    for document in after:
        kind, name = key = identify(document)
        if kind in ("AWSMachineTemplate", "AWSFargateProfile") and old.get(key) not in (
            None,
            document.get("spec"),
        ):
            return Rollout(
                obstacle=f'CAPA rejects changes to {kind} "{printable(name)}". Give it a new '
                "name, also where it is referenced, and run kubectl apply"
            )
    return None
