"""Apply a later export, or an edit of the user's manifests, to the management cluster.

The webhooks of CAPA 2.13 reject changes to a machine template, a Fargate profile and some fields of
a managed node group. Cluster API also replaces machines only when a template's name changes. Such
objects therefore get a new name when their settings change.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.formats.aws.writing.api_access import describe_api_host
from advisor.formats.aws.writing.eks_updates import (
    list_cluster_settings,
    track_vpc_endpoints,
    update_cluster_settings,
    update_log_retention,
)
from advisor.formats.capa import instructions
from advisor.formats.capa.deployment import AUTOSCALER, get_kubeconfig_file, get_secrets_key_alias
from advisor.formats.capa.draft import CapaDraft, is_eks
from advisor.formats.capa.network import get_ssh_key_name
from advisor.formats.capa.self_managed import get_encryption_secret_name
from advisor.formats.capa.worker_changes import (
    WORKER_KINDS,
    WORKLOAD_KUBECTL,
    Documents,
    WorkerGroup,
    apply_manifests,
    drain_retired_groups,
    format_eks_name,
    format_namespace,
    identify,
    list_kept_groups,
    list_worker_groups,
)
from advisor.formats.capa.workers import split_into_named_groups
from advisor.formats.editing.node_group_replacement import CAPA_IMMUTABLE_FIELDS
from advisor.formats.editing.rollout import EditedFiles, Rollout, reject_templates
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.change_plan import ChangePlan, CreationGuard, parse_file
from advisor.formats.exporting.conditional_commands import run_if_missing, run_if_present
from advisor.formats.exporting.history import History
from advisor.formats.exporting.live_counts import (
    KEEPS_LIVE_COUNTS,
    changes_count,
    define_resize_function,
)
from advisor.formats.exporting.node_replacement import (
    KEEPS_POD_ADDRESSES,
    changes_pod_addresses,
    replace_older_nodes,
    track_pod_addresses,
)
from advisor.formats.exporting.shell import format_command, format_option, quote_shell_word
from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.formats.exporting.steps import Connector, as_setup, as_step, name_command
from advisor.formats.import_result import Place
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command
from advisor.formats.yaml.merge import DocumentEdit, EditOperation, apply_edits
from advisor.formats.yaml.splice import apply_edits_to_text
from advisor.model.text import printable

_MANAGED_POOL: Final = "AWSManagedMachinePool"
_IMMUTABLE_KINDS: Final = (
    "AWSMachineTemplate", "KubeadmConfigTemplate", "EKSConfigTemplate", "NodeadmConfigTemplate",
    "AWSFargateProfile",
)  # fmt: skip
_REMOVABLE_KINDS: Final = (
    "MachineHealthCheck", "MachineDeployment", "MachinePool", "AWSMachinePool", _MANAGED_POOL,
    "KubeadmConfig", "EKSConfig", "NodeadmConfig", *_IMMUTABLE_KINDS,
)  # fmt: skip
"""Owners come first."""
_NAMES_IN_AWS: Final = ("eksNodegroupName", "profileName")
_SETTINGS_OUTSIDE_THE_SPEC: Final = (
    "control_plane.tier", "control_plane.zonal_shift", "control_plane.deletion_protection",
)  # fmt: skip
REPLACEMENT_ORDER: Final = (
    "By default, Cluster API adds one machine at a time, and then drains and deletes an old one. "
    "It updates worker groups in parallel. AWS replaces the nodes of a MachinePool."
)
APPLY_MANIFESTS: Final = Step("Apply the manifests", "kubectl apply")
_UPDATE_AUTOSCALER: Final = Step("Update Cluster Autoscaler", "helm")
_CONTEXT: Final = "The management cluster must be the current kubectl context."
_DESCRIBE: Final = "clusterctl describe cluster"
_REMOVE_GROUPS: Final = Connector(
    "Remove the old groups. This first waits for Ready nodes to take their pods:"
)
_WAIT: Final = "Repeat this until every machine is ready and up to date:"


def plan_change(
    draft: CapaDraft, deployment: Deployment, files: Mapping[str, str], history: History
) -> ChangePlan:
    """Return the steps that apply ``files`` to a running cluster."""
    design, name, cluster = draft.design, draft.file(), quote_shell_word(draft.cluster)
    exported = parse_file(files, name)
    edits = list(_rename_immutable_objects(exported, history))
    documents = apply_edits([dict(each) for each in exported], edits) if edits else exported
    chosen = _list_chosen_counts(draft, exported, documents, history)
    groups = list_worker_groups(documents).values()
    kept = [group.name for group in groups if group.limits and group.name not in chosen]
    options = format_option("region", design.placement.region)
    kubectl = format_command("kubectl", "--kubeconfig", get_kubeconfig_file(draft))
    resized = [
        group
        for group in groups
        if history.track("node limits", group.name, group.limits) or group.name in chosen
        if history.was_exported(group.kind, group.name)
    ]
    creation = instructions.build_vpc_endpoint_commands(draft)
    vpc = instructions.build_vpc_id_expression(draft)
    added_endpoints, deleted_endpoints = track_vpc_endpoints(design, creation, vpc, history)
    apply = [
        *describe_api_host(design),
        REPLACEMENT_ORDER,
        *([f"{KEEPS_LIVE_COUNTS} That needs jq."] if kept else []),
        _CONTEXT,
        *as_step(
            Step("Update the IAM stack and keys"), _update_prerequisites(draft, files, history)
        ),
        *_resize_in_aws(resized, chosen, documents, options),
        *as_step(APPLY_MANIFESTS, map(Command, instructions.build_manifest_commands(draft, kept))),
        *as_step(APPLY_MANIFESTS, map(Command, instructions.build_encryption_patch_command(draft))),
        *(_update_eks_settings(draft, history) if is_eks(design) else ()),
        *added_endpoints,
        _WAIT,
        describe_cluster(draft.cluster, documents),
        Connector("Then continue:"),
    ]
    clean_up = [
        *as_step(_UPDATE_AUTOSCALER, _update_autoscaler(draft, deployment, history)),
        *_remove_objects(
            [(kind, old) for kind in _REMOVABLE_KINDS for old in history.list_retired(kind)],
            history.track_successors(*WORKER_KINDS),
            documents,
            draft.catalog,
            kubectl=kubectl,
            options=options,
        ),
        *deleted_endpoints,
        *(
            _replace_all_nodes(documents, options, kubectl)
            if track_pod_addresses(design, history)
            else ()
        ),
    ]
    existing = f"kubectl get cluster {cluster} --ignore-not-found --output name"
    return ChangePlan(
        apply,
        clean_up,
        {name: apply_edits_to_text(files[name], edits)} if edits else {},
        CreationGuard("kubectl apply -f", f'cluster=$({existing}) && [ -z "$cluster" ]'),
        kubectl,
    )


def plan_rollout(edit: EditedFiles) -> Rollout:
    """Return the steps that apply an edit of the user's manifests."""
    before, after = edit.parse_documents()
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
    return reject_templates(after) or Rollout.from_steps(_apply_edit(edit, before, after))


def _apply_edit(edit: EditedFiles, before: Documents, after: Documents) -> Iterator[str]:
    transition, options = edit.transition, format_option("region", edit.region)
    old, kept = list_worker_groups(before), list_kept_groups(before, after)
    groups = [group for group in list_worker_groups(after).values() if group.name in old]
    chosen = [g.name for g in groups if g.name not in kept and g.replicas != old[g.name].replicas]
    resized = [g for g in groups if g.name in chosen or g.aws_limits != old[g.name].aws_limits]
    if transition.replaces_nodes:
        yield REPLACEMENT_ORDER
    yield _CONTEXT
    yield from _resize_in_aws(resized, chosen, after, options)
    files = [edit.format_path(path) for path in edit.changed]
    yield from as_step(APPLY_MANIFESTS, apply_manifests(files, kept))
    for kind, name in map(identify, after):
        if kind == "Cluster":
            yield from (_WAIT, describe_cluster(name, after))
    yield from remove_replaced_groups(before, after, transition.catalog, options)
    if changes_pod_addresses(transition):
        yield from _replace_all_nodes(after, options, WORKLOAD_KUBECTL)


def describe_cluster(name: str, documents: Documents) -> Command:
    """Return the command that shows the progress of a rollout."""
    command = Command(f"{_DESCRIBE} {quote_shell_word(name)}{format_namespace(documents)}")
    command.step = Step("Wait until every machine is up to date", _DESCRIBE, Mode.UNTIL_CONFIRMED)
    return command


def remove_replaced_groups(
    before: Documents, after: Documents, catalog: Catalog, options: str
) -> Iterator[str]:
    """Yield the steps that delete the worker groups which only ``before`` has."""
    old, new = list_worker_groups(before), list_worker_groups(after)
    retired = [(group.kind, name) for name, group in old.items() if name not in new]
    added = [name for name in new if name not in old]
    return _remove_objects(
        retired, added, after, catalog, kubectl=WORKLOAD_KUBECTL, options=options
    )


def _remove_objects(
    retired: Sequence[tuple[str, str]],
    successors: Sequence[str],
    documents: Documents,
    catalog: Catalog,
    *,
    kubectl: str,
    options: str,
) -> Iterator[str]:
    if groups := [(kind, name) for kind, name in retired if kind in WORKER_KINDS]:
        yield _REMOVE_GROUPS
        yield from drain_retired_groups(
            groups, successors, documents, catalog, kubectl=kubectl, options=options
        )
    for kind, name in retired:
        delete = format_command("kubectl", "delete", kind.lower(), name, "--ignore-not-found")
        yield name_command(
            "Delete the old objects", "kubectl delete", delete + format_namespace(documents)
        )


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


def _resize_in_aws(
    groups: Sequence[WorkerGroup], chosen: Sequence[str], documents: Documents, options: str
) -> Iterator[Command]:
    """Resize the groups whose replicas CAPA ignores."""
    cluster, external = format_eks_name(documents), [group for group in groups if group.aws_name]
    if external:
        yield define_resize_function(options, cluster=cluster)
    for group in external:
        is_chosen = group.name in chosen and group.replicas is not None
        low, high = (group.replicas, group.replicas) if is_chosen else group.aws_limits
        resize = run_if_present(
            f"aws eks describe-nodegroup --cluster-name {cluster} --nodegroup-name "
            f"{quote_shell_word(group.aws_name)}{options}",
            f"{group.format_resize()} {low} {high}",
        )
        yield name_command("Resize the node groups", "aws eks update-nodegroup-config", resize)


def _replace_all_nodes(documents: Documents, options: str, kubectl: str) -> Iterator[str]:
    groups = list_worker_groups(documents).values()
    if names := [group.name for group in groups if group.kind == "MachineDeployment"]:
        why = f"{KEEPS_POD_ADDRESSES} If any machine is older than that change, replace them all:"
        subjects = (f"machinedeployment/{name}" for name in names)
        restart = format_command("clusterctl", "alpha", "rollout", "restart", *subjects)
        wait = "Wait until every machine is ready and up to date."
        step = Step("Replace all machines", "clusterctl alpha rollout restart", Mode.OPTIONAL)
        yield from as_step(step, [why, Command(restart + format_namespace(documents)), wait])
    if len(names) < len(groups):
        yield from replace_older_nodes(KEEPS_POD_ADDRESSES, options, kubectl)


def _update_prerequisites(
    draft: CapaDraft, files: Mapping[str, str], history: History
) -> Iterator[str]:
    region, iam_stack, _, providers = instructions.build_prerequisite_commands(draft)
    yield as_setup(region)
    if history.track("setting", "IAM", parse_file(files, draft.file("iam"))):
        yield Command(iam_stack)
    flags = providers.partition("clusterctl init")[0].strip()
    if history.track("setting", "feature gates", flags) and flags:
        yield f"The providers must have been installed with {flags}. If not, install them again."
    if (key_pair := get_ssh_key_name(draft)) and history.track("key pair", key_pair):
        lookup = format_command("aws", "ec2", "describe-key-pairs", "--key-names", key_pair)
        yield run_if_missing(lookup, f"{{ {instructions.format_key_pair_creation(draft)}; }}")
    if commands := " && ".join(instructions.build_secrets_encryption_commands(draft)):
        secret = get_encryption_secret_name(draft)
        if history.track("secret", secret):
            lookup = format_command("kubectl", "get", "secret", secret)
            yield run_if_missing(lookup, f"{{ {commands}; }}")
    for command in instructions.build_kms_alias_command(draft):
        if history.track("setting", "key alias", command):
            alias = get_secrets_key_alias(draft)
            yield run_if_missing(
                format_command("aws", "kms", "describe-key", "--key-id", alias), command
            )


def _update_eks_settings(draft: CapaDraft, history: History) -> Iterator[str]:
    settings = list_cluster_settings(draft.design)
    unsupported = {path: settings[path] for path in _SETTINGS_OUTSIDE_THE_SPEC}
    yield from update_cluster_settings(draft.design, unsupported, history)
    yield from update_log_retention(draft.design, history)
    for command in instructions.build_node_access_entry_command(draft):
        if history.track("access entry", "nodes"):
            lookup = command.replace("create-", "describe-", 1).replace(" --type EC2_LINUX", "")
            create = run_if_missing(lookup, command)
            yield name_command("Let the nodes join", "aws eks create-access-entry", create)


def _update_autoscaler(draft: CapaDraft, deployment: Deployment, history: History) -> Iterator[str]:
    if steps := list(instructions.list_autoscaler_steps(draft, deployment)):
        history.track("release", AUTOSCALER)
        yield from steps
    if history.list_retired("release"):
        release = quote_shell_word(draft.name("autoscaler"))
        yield run_if_present(f"helm status {release}", f"helm uninstall {release}")


def _choose_names(documents: Documents, history: History) -> dict[tuple[str, str], str]:
    names = {identify(document): identify(document)[1] for document in documents}
    for document in documents:
        kind, name = identify(document)
        spec = {k: v for k, v in (document.get("spec") or {}).items() if k not in _NAMES_IN_AWS}
        if kind in _IMMUTABLE_KINDS:
            names[kind, name] = history.choose_name(kind, name, spec)
        elif kind == _MANAGED_POOL:
            fixed = {key: spec.get(key) for key in (*CAPA_IMMUTABLE_FIELDS, "instanceType")}
            new = history.choose_name(kind, name, [fixed, "awsLaunchTemplate" in spec])
            # The export gives one name to the node group, its MachinePool and their bootstrap data.
            for related in (kind, "MachinePool", "NodeadmConfig", "EKSConfig"):
                if (related, name) in names:
                    names[related, name] = new
    for (kind, _), name in names.items():
        if kind in _REMOVABLE_KINDS and kind not in (*_IMMUTABLE_KINDS, _MANAGED_POOL):
            history.track(kind, name)
    return names


def _rename_immutable_objects(documents: Documents, history: History) -> Iterator[DocumentEdit]:
    names = _choose_names(documents, history)
    for index, document in enumerate(documents):
        kind, name = identify(document)
        if (new := names[kind, name]) != name:
            yield DocumentEdit(EditOperation.SET, (index, "metadata", "name"), new)
            for keys in (*((key,) for key in _NAMES_IN_AWS), ("awsLaunchTemplate", "name")):
                if old := get_nested(document, "spec", *keys):
                    value = f"{old}-{new.rpartition('-')[2]}" if old != name else new
                    yield DocumentEdit(EditOperation.SET, (index, "spec", *keys), value)
        for place, target in _find_references(document.get("spec"), (index, "spec")):
            if names.get(target, target[1]) != target[1]:
                yield DocumentEdit(EditOperation.SET, (*place, "name"), names[target])


def _find_references(value: Any, place: Place) -> Iterator[tuple[Place, tuple[str, str]]]:
    if isinstance(value, Mapping):
        if "kind" in value and "name" in value:
            yield place, (str(value["kind"]), str(value["name"]))
        for key, child in value.items():
            yield from _find_references(child, (*place, key))
