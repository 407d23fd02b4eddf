"""Apply a later export with eksctl. A node group that cannot take its settings gets a new name."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from advisor.formats.aws.network_stack_names import NETWORK_STACK_FILE
from advisor.formats.aws.writing.eks_updates import (
    format_cluster_lookup,
    format_eks_command,
    track_vpc_endpoints,
)
from advisor.formats.aws.writing.installation import format_kubeconfig_command
from advisor.formats.aws.writing.stack_updates import INGRESS_RULE, VPC_ENDPOINT, keep_logical_ids
from advisor.formats.eksctl import instructions
from advisor.formats.eksctl.account import describe_account_changes
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.earlier_records import (
    translate_record,
)
from advisor.formats.eksctl.extra_endpoints import list_extra_gateway_endpoints
from advisor.formats.eksctl.planner import (
    FARGATE_PROFILE,
    ClusterState,
    plan_steps,
    select_profile_settings,
)
from advisor.formats.eksctl.running_cluster import ConfigFile
from advisor.formats.exporting.change_plan import ChangePlan, CreationGuard, parse_file
from advisor.formats.exporting.history import NODE_GROUP, History
from advisor.formats.exporting.steps import as_setup, name_command
from advisor.formats.reader_context import list_nested_mappings
from advisor.formats.steps.lines import Command
from advisor.formats.yaml.merge import DocumentEdit, EditOperation, apply_edits
from advisor.formats.yaml.splice import apply_edits_to_text
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import Tool
from advisor.plan.eksctl_network import has_vpc_in_network_stack, needs_network_stack
from advisor.plan.provisioning import with_provisioner
from advisor.update_behavior import UpdateBehavior, get_update_behavior

_MANUAL_NETWORK_FIELDS: Final = {
    "network.nat.mode": "NAT gateways and their routes",
    "network.endpoints": "VPC endpoints",
}


def plan_change(
    draft: EksctlExportContext, files: Mapping[str, str], history: History
) -> ChangePlan:
    """Return the steps that apply ``files`` to a running cluster."""
    configs = [
        ConfigFile(name, documents[0])
        for name in (draft.file(), draft.file("nodegroups"))
        if (documents := parse_file(files, name))
    ]
    state = ClusterState.from_export(draft, configs)
    translate_record(history, state)
    renamed = {}
    for number, file in enumerate(configs):
        edits = list(_choose_names(state._replace(files=[file]), history))
        renamed[file.path] = apply_edits_to_text(files[file.path], edits)
        configs[number] = file._replace(config=apply_edits([file.config], edits)[0])
    steps = plan_steps(state._replace(files=configs), history, {})
    added, deleted = _plan_vpc_endpoints(draft, files, history)
    stack = draft.file("endpoints")
    for template in parse_file(files, stack):
        renamed[stack] = keep_logical_ids(
            files[stack], template, history, INGRESS_RULE, VPC_ENDPOINT
        )
    # An earlier release let eksctl create a small VPC, so the designs alone do not show this.
    moves_vpc = (
        has_vpc_in_network_stack(draft.design)
        and history.track("VPC", "network stack")
        and not history.was_exported("VPC", "network stack")
    )
    connect = as_setup(format_kubeconfig_command(draft.design))
    return ChangePlan(
        [*steps.access, connect, *added, *steps.updates],
        [*deleted, *steps.removals],
        renamed,
        notes=[
            *_describe_manual_network_changes(draft.design, history),
            *describe_account_changes(draft.design, history),
            *steps.notes,
        ],
        guard=_guard_network_stack(draft.design),
        asks_before_erasing=True,
        fixed_fields=("network.subnet_layout",) if moves_vpc else (),
    )


def _describe_manual_network_changes(design: Design, history: History) -> Iterator[str]:
    """The README keeps these for whoever applies a later export."""
    previous = history.previous and with_provisioner(Tool.EKSCTL, history.previous)
    design = with_provisioner(Tool.EKSCTL, design)
    for path, resources in _MANUAL_NETWORK_FIELDS.items():
        is_manual = (
            previous is not None
            and paths.get(previous, path) != paths.get(design, path)
            and get_update_behavior(previous, design, path) is UpdateBehavior.MANUAL
        )
        if is_manual or history.was_exported("manual change", path):
            history.track("manual change", path)
            yield (
                f"No command here updates the {resources} that eksctl created. If they do not "
                f"match {path} yet, change them outside eksctl."
            )


def _guard_network_stack(design: Design) -> CreationGuard | None:
    """eksctl stops at an existing cluster by itself, but its network would be updated first."""
    if not needs_network_stack(design):
        return None
    query = ("--query", f"contains(clusters, '{design.name}')", "--output", "json")
    exists = format_eks_command(design, "list-clusters", *query)
    return CreationGuard(NETWORK_STACK_FILE, f'[ "$({exists})" = false ]')


def _choose_names(state: ClusterState, history: History) -> Iterator[DocumentEdit]:
    """Yield the edits that rename the node groups and Fargate profiles of one file."""
    (file,) = state.files
    resources = [(NODE_GROUP, g.key, g.index, g.name, g.fixed_settings) for g in state.groups]
    for index, profile in enumerate(list_nested_mappings(file.config, "fargateProfiles")):
        name, settings = str(profile.get("name")), select_profile_settings(profile)
        resources.append((FARGATE_PROFILE, "fargateProfiles", index, name, settings))
    for kind, key, index, name, settings in resources:
        if (chosen := history.choose_name(kind, name, settings)) != name:
            yield DocumentEdit(EditOperation.SET, (0, key, index, "name"), chosen)


def _plan_vpc_endpoints(
    draft: EksctlExportContext, files: Mapping[str, str], history: History
) -> tuple[list[Command], list[Command]]:
    """Return the commands that add and that delete the endpoints that eksctl does not create."""
    design = draft.design
    commands = instructions.build_gateway_endpoint_commands(draft)
    creation = dict(zip(list_extra_gateway_endpoints(design), commands, strict=True))
    vpc = format_cluster_lookup(design, "cluster.resourcesVpcConfig.vpcId")
    added, deleted = track_vpc_endpoints(design, creation, f"$({vpc})", history)
    if draft.file("endpoints") in files:
        deploy = instructions.format_endpoints_deployment(draft)
        added.insert(
            0, name_command("Update the VPC endpoints", "aws cloudformation deploy", deploy)
        )
    return added, deleted
