"""The steps that create a cluster, and that resume a failed creation.

``eksctl create cluster`` cannot be repeated. After a failure, other commands create its parts in
the same order (0.231: pkg/ctl/create/cluster.go, pkg/eks/tasks.go, pkg/actions/addon/tasks.go).
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.formats.aws.steps.access import ACCESS, grant_creator_access
from advisor.formats.aws.steps.cluster import log_in
from advisor.formats.aws.steps.private_api import require_private_api, warn_of_public_api
from advisor.formats.aws.steps.settings import (
    list_cluster_settings,
    set_cluster_setting,
    set_log_retention,
)
from advisor.formats.aws.writing.access_entries import list_access_entries
from advisor.formats.aws.writing.features import get_control_plane_log_retention
from advisor.formats.eksctl.extra_files import must_create_node_groups_after_endpoints
from advisor.formats.eksctl.planner.access import associate_providers, create_entry, list_principals
from advisor.formats.eksctl.planner.addons import DEFAULT_ADDONS
from advisor.formats.eksctl.planner.api_access import (
    UPDATE_ENDPOINTS,
    list_endpoint_options,
    needs_endpoint_update,
    set_endpoints,
    starts_with_temporary_endpoint,
)
from advisor.formats.eksctl.planner.control_plane import encrypt_secrets, get_secrets_key_alias
from advisor.formats.eksctl.planner.node_group_updates import GroupUpdate
from advisor.formats.eksctl.planner.node_groups import create_node_groups
from advisor.formats.eksctl.planner.node_platforms import admit_karpenter_nodes
from advisor.formats.eksctl.planner.pod_roles import (
    create_associations,
    create_irsa_roles,
    create_oidc_provider,
    list_irsa_accounts,
)
from advisor.formats.eksctl.planner.running_cluster import (
    CONFIG,
    EKSCTL,
    PACKAGE,
    ConfigFile,
    pipe_config,
)
from advisor.formats.eksctl.planner.state import ClusterState
from advisor.formats.exporting.bundle_model.secrets_key import needs_prepared_key
from advisor.formats.exporting.draft import has_private_nodes, uses_ipv6
from advisor.formats.exporting.history import History
from advisor.formats.reader_context import get_nested, list_nested_mappings
from advisor.formats.steps.calls import Call, call_function, expand_variable
from advisor.formats.steps.library import Library
from advisor.formats.steps.step import Consent, Lifecycle, Phase, Prose, Step
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.vocabulary import EksAuthMode, NatMode
from advisor.plan.network.eksctl_network import has_vpc_in_network_stack, is_fully_private
from advisor.plan.provisioning import has_public_endpoint

_LIBRARY: Final = Library(PACKAGE, "creation.sh", (EKSCTL, ACCESS))
_EARLY_ADDONS: Final = ("eks-pod-identity-agent", *DEFAULT_ADDONS)
_PUBLIC_ENDPOINT: Final = '{"vpc": {"clusterEndpoints": {"publicAccess": true}}}'
_ADD_EGRESS: Final = Prose(
    "Add a default route to your egress, such as a transit gateway, to each private route table "
    "of the new VPC. Nodes cannot join without it.",
    Consent.PERSON,
)
_ATTACH_KEY: Final = Prose(
    "Attaching the KMS key cannot be undone, and takes up to 80 minutes.", Consent.REVIEW
)


class CreationSteps(NamedTuple):
    """The steps of a creation, in the order of the fields."""

    cluster: list[Step]
    access: list[Step]
    """These work before the VPC is connected."""
    parts: list[Step]


def describe_lifecycle(design: Design) -> Lifecycle:
    """Return how ``apply.sh`` reads the state of the cluster."""
    inspections = [] if has_public_endpoint(design) else [warn_of_public_api()]
    exists = call_function(_LIBRARY, "is_cluster_started")
    return Lifecycle(exists, log_in(design), inspections=inspections)


def plan_creation(state: ClusterState) -> CreationSteps:
    """Return the steps that bring a missing or half-created cluster to ``state``."""
    groups = (_create_cluster(state), _complete_access(state), _complete_parts(state))
    return CreationSteps(
        *([replace(s, phase=Phase.CREATION) for s in steps if s.parts] for steps in groups)
    )


def _create_cluster(state: ClusterState) -> Iterator[Step]:
    design, file = state.design, state.files[0]
    options = ["--without-nodegroup"] if must_create_node_groups_after_endpoints(design) else []
    parts: list[Call | Prose] = []
    has_own_egress = design.network.nat.mode == NatMode.EXTERNAL and has_private_nodes(design)
    if has_own_egress and has_vpc_in_network_stack(design):
        parts.append(_ADD_EGRESS)
    create = file.call_eksctl("create cluster", *options)
    if edits := list(_edit_config(state)):
        parts += [file.read(), *edits]
        create = pipe_config(CONFIG, "create cluster", *options)
    if needs_endpoint_update(design):
        endpoints = " ".join(list_endpoint_options(design))
        create = call_function(_LIBRARY, "set_endpoints_after", endpoints, *create.words)
    yield Step("", [call_function(_LIBRARY, "wait_for_earlier_creation")])
    yield Step(
        "Create the cluster",
        [*parts, create, call_function(_LIBRARY, "remember_creation")],
        "eksctl create cluster",
        check=call_function(_LIBRARY, "is_cluster_started"),
    )


def _edit_config(state: ClusterState) -> Iterator[Call]:
    design, access = state.design, state.files[0].config.get("accessConfig")
    if starts_with_temporary_endpoint(design):
        yield call_function(_LIBRARY, "admit_this_host", CONFIG, into="config")
        if not is_fully_private(design):  # eksctl opens that one itself, and rejects the key
            yield call_function(EKSCTL, "patch_config", CONFIG, _PUBLIC_ENDPOINT, into="config")
    roles = list_principals(state)
    if roles and get_nested(access, "bootstrapClusterCreatorAdminPermissions") is not False:
        yield call_function(_LIBRARY, "omit_creator_entry", CONFIG, *roles, into="config")
    if alias := get_secrets_key_alias(design):
        yield call_function(_LIBRARY, "add_secrets_key", CONFIG, alias, into="config")


def _resume(what: str, parts: Iterable[Call | Prose], command: str) -> Step:
    check = call_function(_LIBRARY, "is_just_created")
    return Step(f"On resume, {what}", list(parts), command, check=check)


def _complete_access(state: ClusterState) -> Iterator[Step]:
    design = state.design
    if needs_endpoint_update(design):
        update = set_endpoints(design, list_endpoint_options(design))
        yield _resume("set the API endpoints", [update], f"eksctl {UPDATE_ENDPOINTS}")
    if not has_public_endpoint(design):
        yield require_private_api()
    yield _resume("create the access entries", _create_entries(state), "eksctl create accessentry")
    yield from grant_creator_access(design, list_access_entries(design))


def _create_entries(state: ClusterState) -> Iterator[Call]:
    if roles := list_principals(state):
        yield state.files[0].read()
    for role in roles:
        selection = ("accessConfig", "accessEntries", f"principalARN=={json.dumps(role)}")
        yield call_function(EKSCTL, "keep_config_items", CONFIG, *selection, into="part")
        yield create_entry(role, expand_variable("part"))


def _complete_parts(state: ClusterState) -> Iterator[Step]:
    design = state.design
    yield _resume("prepare for the nodes", _prepare_for_nodes(state), "")
    addons = [file.call_eksctl("create addon") for file in state.files[1:]]
    groups = [*addons, *create_node_groups(state.groups)]
    if state.files[1:] or must_create_node_groups_after_endpoints(design):
        yield Step("Create the node groups", groups, "eksctl create nodegroup")
    else:
        yield _resume("create the node groups", groups, "eksctl create nodegroup")
    yield _resume("create the remaining parts", _follow_nodes(state), "eksctl create addon")
    yield from associate_providers(state).values()
    yield from admit_karpenter_nodes(design)
    if needs_prepared_key(design):  # an earlier export can have started the creation without it
        attach = encrypt_secrets(design, _ATTACH_KEY)
        yield replace(attach, title="On resume, attach the KMS key if it is missing")
    # Last, so that eksctl can still delete a cluster whose creation failed.
    if design.control_plane.deletion_protection:
        protection = list_cluster_settings(design)["control_plane.deletion_protection"]
        yield set_cluster_setting(design, protection)


def _prepare_for_nodes(state: ClusterState) -> Iterator[Call]:
    design, file = state.design, state.files[0]
    if file.config.get("karpenter"):
        yield call_function(_LIBRARY, "require_karpenter")
    yield from create_oidc_provider(state)
    if list_irsa_accounts(file):
        yield create_irsa_roles(file)
    listed = _list_addon_names(file)
    if early := [name for name in _EARLY_ADDONS if name in listed]:
        yield file.read()
        yield call_function(_LIBRARY, "apply_early_addons", "create", CONFIG, *early)
    # eksctl creates the CNI first, and gives it its IRSA role later.
    if "vpc-cni" in listed and not uses_ipv6(design):
        yield call_function(_LIBRARY, "apply_early_addons", "update", CONFIG, "vpc-cni")
    for name in _list_unlisted_addons(file, () if uses_auto_mode(design) else DEFAULT_ADDONS):
        yield state.cluster.call_eksctl("create addon", "--name", name)
    if design.control_plane.logs and get_control_plane_log_retention(design):
        yield set_log_retention(design)
    if file.config.get("fargateProfiles"):
        yield file.call_eksctl("create fargateprofile")


def _follow_nodes(state: ClusterState) -> Iterator[Call | Prose]:
    file = state.files[0]
    for group in state.groups:  # without a record, every setting counts as changed
        yield from GroupUpdate(state.cluster, group, History(())).update_scaling_group()
    if _list_addon_names(file):
        yield file.call_eksctl("create addon")
        if uses_ipv6(state.design):  # eksctl rejects such a config with only the CNI
            yield file.call_eksctl("update addon")
    if associations := create_associations(file):
        yield file.read()
        yield from associations.values()
    if parts := ", ".join(_list_unrepeatable_parts(state)):
        yield Prose(
            f"If eksctl failed earlier, it may have left out: {parts}. No step here adds that. "
            "Check the cluster, and add what is missing before you continue.",
            Consent.PERSON,
        )


def _list_addon_names(file: ConfigFile) -> list[str]:
    return [str(addon.get("name")) for addon in list_nested_mappings(file.config, "addons")]


def _list_unlisted_addons(file: ConfigFile, defaults: Iterable[str]) -> list[str]:
    if get_nested(file.config, "addonsConfig", "disableDefaultAddons"):
        return []
    return [name for name in defaults if name not in _list_addon_names(file)]


def _list_unrepeatable_parts(state: ClusterState) -> Iterator[str]:
    file, groups = state.files[0], state.groups
    types = (state.draft.catalog.instance_type(name) for g in groups for name in g.instance_types)
    has_accelerators = any(each and each.accelerator_count for each in types)
    if has_accelerators or any(group.settings.get("efaEnabled") for group in groups):
        yield "the device plugins"
    if any(str(group.settings.get("amiFamily")).startswith("Windows") for group in groups):
        yield "enable-windows-ipam in the ConfigMap amazon-vpc-cni"
    uses_config_map = state.design.identity.eks_auth_mode == EksAuthMode.CONFIG_MAP
    if uses_config_map and not all(group.is_managed for group in groups):
        yield "the roles of self-managed nodes in aws-auth"
    yield from _list_unlisted_addons(file, ["metrics-server"])
    yield from filter(file.config.get, ("iamIdentityMappings", "gitops", "capabilities"))
