"""Read the state of an exported folder, and add the steps for what its manifests do not hold."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final

from advisor.formats.aws.steps.settings import (
    list_cluster_settings,
    update_cluster_settings,
    update_log_retention,
)
from advisor.formats.aws.steps.vpc_endpoints import track_vpc_endpoints
from advisor.formats.aws.writing.network.api_access import describe_api_host
from advisor.formats.capa.deployment import AUTOSCALER, get_kubeconfig_file
from advisor.formats.capa.draft import CapaDraft, is_eks
from advisor.formats.capa.network import get_ssh_key_name
from advisor.formats.capa.planner import resources
from advisor.formats.capa.planner.manifests import apply_manifests
from advisor.formats.capa.planner.renaming import rename_immutable_objects
from advisor.formats.capa.planner.steps import ClusterState, plan_steps
from advisor.formats.capa.planner.worker_groups import Documents, list_worker_groups
from advisor.formats.capa.self_managed import get_encryption_secret_name
from advisor.formats.capa.workers import split_into_named_groups
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.change_plan import ChangePlan, parse_file
from advisor.formats.exporting.history import History
from advisor.formats.exporting.live_counts import changes_count
from advisor.formats.exporting.node_replacement import track_pod_addresses
from advisor.formats.steps.calls import (
    call_program,
)
from advisor.formats.steps.step import Step
from advisor.formats.yaml.merge import apply_edits
from advisor.formats.yaml.splice import apply_edits_to_text

_SETTINGS_OUTSIDE_THE_SPEC: Final = (
    "control_plane.tier", "control_plane.zonal_shift", "control_plane.deletion_protection",
)  # fmt: skip


def plan_change(
    draft: CapaDraft, deployment: Deployment, files: Mapping[str, str], history: History
) -> ChangePlan:
    """Return the steps that apply ``files`` to a running cluster."""
    design, name = draft.design, draft.file()
    exported = parse_file(files, name)
    edits = list(rename_immutable_objects(exported, history))
    documents = apply_edits([dict(each) for each in exported], edits) if edits else exported
    added_endpoints, deleted_endpoints = track_vpc_endpoints(
        resources.create_vpc_endpoints(draft), history, resources.find_vpc(draft)
    )
    state = ClusterState(
        documents,
        resources.build_manifest_source(draft),
        _list_chosen_counts(draft, exported, documents, history),
        design.placement.region,
        get_kubeconfig_file(draft),
        describe_api_host(design),
        changes_pod_addresses=track_pod_addresses(design, history),
        further_steps=[*_update_eks_settings(draft, history), *added_endpoints],
    )
    plan = plan_steps(state, history, draft.catalog)
    return replace(
        plan,
        apply=[*_update_prerequisites(draft, files, history), *plan.apply],
        clean_up=[
            *_update_autoscaler(draft, deployment, history),
            *plan.clean_up,
            *deleted_endpoints,
        ],
        files={name: apply_edits_to_text(files[name], edits)} if edits else {},
        environment={"AWS_REGION": design.placement.region},
        creation_checks={apply_manifests(state.source)[-1].format(): _require_new_cluster(draft)},
    )


def _require_new_cluster(draft: CapaDraft) -> str:
    options = ("--ignore-not-found", "--output", "name")
    lookup = call_program("kubectl", "get", "cluster", draft.cluster, *options, into="cluster")
    return f'{lookup.format()} && [ -z "$cluster" ]'


def _list_chosen_counts(
    draft: CapaDraft, exported: Documents, renamed: Documents, history: History
) -> list[str]:
    """Return the groups that get the design's desired size, because it or their pool is new."""
    earlier = {pool.name for pool in (history.previous or draft.design).nodes.pools}
    # A successor is scaled to the pods that it takes, which a retry must not undo.
    only_adds = earlier <= {pool.name for pool in draft.design.nodes.pools}
    names = dict(zip(list_worker_groups(exported), list_worker_groups(renamed), strict=True))
    return [
        names[group.name]
        for pool in draft.design.nodes.pools
        if (pool.name not in earlier and only_adds)
        or changes_count(history.previous, draft.design, pool)
        for group in split_into_named_groups(draft, pool)
        if group.name in names
    ]


def _update_prerequisites(
    draft: CapaDraft, files: Mapping[str, str], history: History
) -> Iterator[Step]:
    if history.track("setting", "IAM", parse_file(files, draft.file("iam"))):
        yield resources.deploy_iam_stack(draft)
    gates = " ".join(resources.list_feature_gates(draft))
    if history.track("setting", "feature gates", gates) and gates:
        yield resources.ask_for_feature_gates(gates)
    for step in resources.create_key_pair(draft):
        if history.track("key pair", get_ssh_key_name(draft)):
            yield step
    for step in resources.create_encryption_secret(draft):
        if history.track("secret", get_encryption_secret_name(draft)):
            yield step
    for step in resources.create_key_alias(draft):
        if history.track("setting", "key alias", step.calls[0].format()):
            yield step


def _update_eks_settings(draft: CapaDraft, history: History) -> Iterator[Step]:
    if not is_eks(draft.design):
        return
    yield from resources.set_secrets_key(draft)
    settings = list_cluster_settings(draft.design)
    unsupported = {path: settings[path] for path in _SETTINGS_OUTSIDE_THE_SPEC}
    yield from update_cluster_settings(draft.design, unsupported, history)
    yield from update_log_retention(draft.design, history)
    for step in resources.create_node_access_entry(draft):
        if history.track("access entry", "nodes"):
            yield step


def _update_autoscaler(
    draft: CapaDraft, deployment: Deployment, history: History
) -> Iterator[Step]:
    for step in resources.install_autoscaler(draft, deployment):
        history.track("release", AUTOSCALER)
        yield step
    if history.list_retired("release"):
        yield resources.uninstall_autoscaler(draft)
