"""Describe the cluster that eksctl creates, with the instructions for its README."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.addons.addon import Installation
from advisor.addons.capacity import TOLERATED_BY_KARPENTER, list_pools_blocking_karpenter
from advisor.addons.resolution import get_role_placeholder
from advisor.addons.target import Distribution
from advisor.formats.aws.steps.settings import list_unprotect_commands
from advisor.formats.aws.writing.access_entries import describe_listed_roles, format_policy_arn
from advisor.formats.aws.writing.addons.in_cluster import order_companion_files
from advisor.formats.aws.writing.addons.installation import (
    EKS_LOOKUPS,
    build_eks_guard,
    build_eks_target,
)
from advisor.formats.aws.writing.features import has_pod_iam_roles, list_node_group_pools
from advisor.formats.aws.writing.network.api_access import describe_disconnection
from advisor.formats.aws.writing.network.vpc import format_endpoint_deletion
from advisor.formats.aws.writing.nodes.auto_mode_tags import has_auto_mode_tags
from advisor.formats.aws.writing.nodes.node_class import BUILT_IN_ROLE_LOOKUP, NODE_CLASS_ROLE_ID
from advisor.formats.aws.writing.stacks.template import list_stack_deletion_commands, to_stack_name
from advisor.formats.bundle.addon_stack import ADDON_STACK_FILE
from advisor.formats.bundle.ami_updates import AmiUpdate, list_eks_updates
from advisor.formats.bundle.readme import TargetInstructions, build_instructions
from advisor.formats.eksctl.capabilities import get_node_group_form
from advisor.formats.eksctl.cluster import list_controllers_needing_iam
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.extra_endpoints import (
    list_config_endpoints,
    list_extra_gateway_endpoints,
    list_extra_interface_endpoints,
)
from advisor.formats.eksctl.extra_files import (
    build_extra_files,
    get_endpoints_stack_name,
    must_create_node_groups_after_endpoints,
    needs_endpoints_stack,
)
from advisor.formats.eksctl.file_steps import describe_api_access_during_creation, list_file_steps
from advisor.formats.eksctl.network_stack import build_network_step, format_config_command
from advisor.formats.eksctl.permissions import (
    get_karpenter_node_role_name,
    get_karpenter_role_name,
    is_granted_by_config,
    use_eksctl_karpenter_role,
)
from advisor.formats.eksctl.planner.control_plane import get_secrets_key_alias
from advisor.formats.eksctl.planner.running_cluster import RunningCluster
from advisor.formats.exporting import header as export_header
from advisor.formats.exporting.bundle_model.description import (
    NODE_CLASS_ROLE,
    Deployment,
    resolve_installation,
)
from advisor.formats.exporting.file_header import Instructions
from advisor.formats.exporting.shell import format_command
from advisor.formats.steps.lines import Command
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.company import CLUSTER_ADMIN_POLICY
from advisor.model.vocabulary import NODE_POOL_KINDS, EksAuthMode, Interruption
from advisor.plan.network.eksctl_network import needs_network_stack
from advisor.plan.network.pod_subnets import uses_pod_node_class

_FORCE_DELETION: Final = (
    "If the creation failed and left no API that you can reach, add --force to eksctl delete "
    "cluster."
)


def resolve_eksctl_installation(draft: EksctlExportContext) -> Installation:
    """Return the add-ons. eksctl creates an interruption queue only for Karpenter."""
    design, target = draft.design, build_eks_target(draft)
    queued = uses_karpenter(design) and design.autoscaling.interruption == Interruption.KARPENTER
    native = target.native
    # eksctl installs these device plugins when it creates a node group that needs them.
    groups = [pool for pool in design.nodes.pools if pool.kind not in NODE_POOL_KINDS]
    if any(pool.efa for pool in groups):
        native |= {"aws-efa-k8s-device-plugin"}
    if any(pool.instance_types[0].startswith(("inf", "trn")) for pool in groups):
        native |= {"neuron-device-plugin"}
    return resolve_installation(draft, target._replace(native=native, interruption_queue=queued))


def describe_deployment(draft: EksctlExportContext) -> Deployment:
    """Describe the cluster that eksctl creates.

    eksctl installs Karpenter with fixed values, and the install script then upgrades that release.
    """
    design, installation = draft.design, resolve_eksctl_installation(draft)
    controllers = list_controllers_needing_iam(design) if has_pod_iam_roles(design) else ()
    bound = [each.account for each in controllers]
    stack = f"eksctl-{design.name}-addon-iamserviceaccount"
    roles = {
        get_role_placeholder(each.account): format_command(
            "stack_output", f"{stack}-{each.namespace}-{each.account}", "Role1"
        )
        for each in controllers
    }
    roles[get_role_placeholder("karpenter")] = format_command(
        "get_role_arn", get_karpenter_role_name(design)
    )
    if uses_pod_node_class(design):  # without built-in NodePools, eksctl creates no node role
        addon_stack = to_stack_name(f"{design.name}-addons")
        roles[NODE_CLASS_ROLE] = format_command("stack_resource", addon_stack, NODE_CLASS_ROLE_ID)
    elif has_auto_mode_tags(design):
        roles[NODE_CLASS_ROLE] = BUILT_IN_ROLE_LOOKUP
    native = [
        each.name
        for each in installation.addons
        if each.native and is_granted_by_config(each, design)
    ]
    addons = (
        use_eksctl_karpenter_role(each, design) if each.name == "karpenter" and each.chart else each
        for each in installation.addons
    )
    return Deployment(
        draft=draft,
        cluster=design.name,
        distribution=Distribution.EKS,
        installation=replace(installation, addons=tuple(addons)),
        tools={"eksctl": draft.eksctl},
        guard=build_eks_guard(design),
        lookups={**EKS_LOOKUPS, **roles},
        granted=frozenset({*native, *bound, "karpenter"}),
        owns_instance_roles=True,
        has_apply_script=True,
        network_step=build_network_step(draft),
        creates_node_class_role=False,
        creates_tag_policy=False,
        roles_without_boundary=(get_karpenter_role_name(design),) if uses_karpenter(design) else (),
        added_endpoints=(*list_config_endpoints(design), *list_extra_interface_endpoints(design)),
        secrets_key_alias=get_secrets_key_alias(design),
        **order_companion_files(draft, build_extra_files(draft)),
    )


def list_delete_steps(draft: EksctlExportContext) -> list[str]:
    """Return the commands that delete the cluster, after the endpoints that would block the VPC."""
    design, region = draft.design, draft.design.placement.region
    commands = list_unprotect_commands(design)
    if needs_endpoints_stack(design):
        commands += list_stack_deletion_commands(get_endpoints_stack_name(design), region)
    commands += [_delete_endpoint(design, each) for each in list_extra_gateway_endpoints(design)]
    # Without the flag, PodDisruptionBudgets block the draining of the last nodes.
    delete = format_config_command(
        design, "delete cluster", draft.file(), "--disable-nodegroup-eviction"
    )
    if disconnect := describe_disconnection(design):
        # eksctl needs the connection to the API, which keeps its last stack from being deleted.
        retry = list_stack_deletion_commands(f"eksctl-{design.name}-cluster", region)
        return [_FORCE_DELETION, *map(Command, (*commands, delete)), *disconnect, *retry]
    return [_FORCE_DELETION, *map(Command, (*commands, f"{delete} --wait"))]


def _delete_endpoint(design: Design, service: str) -> str:
    """After a failed creation, the cluster may be missing."""
    cluster = RunningCluster.from_design(design)
    query = "cluster.resourcesVpcConfig.vpcId"
    lookup = cluster.call_aws("eks describe-cluster", "--name", design.name, query=query).format()
    deletion = format_endpoint_deletion(cluster.region, f"$({lookup})", service=service)
    return (
        f"if answer=$({lookup} 2>&1); then\n  {deletion}\n"
        'elif [[ $answer != *NotFound* ]]; then\n  echo "$answer" >&2; false\nfi'
    )


def build_header(draft: EksctlExportContext, deployment: Deployment) -> Instructions:
    """Build the header: the title, the steps in order and operating notes."""
    own = TargetInstructions(
        title=build_title(draft, f"Cluster {draft.design.name}"),
        create=list(_describe_creation(draft)),
        needs=list(_describe_needs(draft.design)),
        create_from_file=list(list_file_steps(draft)),
        ami_updates=list(
            list_eks_updates(
                draft.design,
                get_node_group_form,
                managed=AmiUpdate.EKSCTL_MANAGED_GROUP,
                self_managed=AmiUpdate.EKSCTL_GROUP,
            )
        ),
        notes=[*_list_operating_notes(draft), *_describe_validation_scope(draft)],
    )
    return build_instructions(deployment, own)


def build_title(draft: EksctlExportContext, what: str) -> list[str]:
    """Build the title lines of an exported file."""
    return export_header.build_title_lines(draft.design, f"{what} for eksctl {draft.eksctl}")


def _describe_validation_scope(draft: EksctlExportContext) -> list[str]:
    offline = (
        f"Checked offline: all keys are valid for eksctl {draft.eksctl} (v1alpha5), and names, "
        f"AZs, CIDRs and sizes match the design. Run k8s-advisor check to list anything that "
        f"eksctl would reject."
    )
    by_aws = (
        "Not checked (requires AWS access): quotas other than those in preflight.sh, instance "
        "type availability per AZ, Kubernetes and add-on versions, add-on configuration, keys, "
        "and IDs of existing resources."
    )
    return [offline, by_aws]


def _describe_needs(design: Design) -> Iterator[str]:
    if any(pool.ssh for pool in list_node_group_pools(design)):
        yield "eksctl uploads ~/.ssh/id_rsa.pub as the SSH key of the nodes, so it must exist."
    yield from describe_api_access_during_creation(design)


def _describe_creation(draft: EksctlExportContext) -> Iterator[str]:
    design = draft.design
    if must_create_node_groups_after_endpoints(design):
        yield (
            "The node groups are created after the VPC endpoints. The Amazon VPC CNI gets its "
            "credentials through the eks-auth endpoint, which eksctl does not create."
        )
    if list_pools_blocking_karpenter(design):
        yield (
            "eksctl installs Karpenter without a toleration for the node group's taints, so it "
            "ends with a Helm timeout. Run apply.sh again to resume, which adds the toleration. "
            f"To avoid this, use the taint key {TOLERATED_BY_KARPENTER}."
        )


def _list_operating_notes(draft: EksctlExportContext) -> Iterator[str]:
    design = draft.design
    if needs_network_stack(design):
        yield (
            f"eksctl rejects {draft.file()} until the outputs of the network stack are filled in. "
            "Run every command that takes the config, also for upgrades, as "
            f"{format_config_command(design, 'COMMAND', draft.file())}"
        )
    if uses_karpenter(design):
        yield (
            f"eksctl lets Karpenter pass any IAM role and terminate any instance. "
            f"{ADDON_STACK_FILE} limits it to its own nodes and to the role "
            f"{get_karpenter_node_role_name(design)}. Add any other node role there."
        )
    yield from describe_listed_roles(design)
    if design.identity.eks_auth_mode != EksAuthMode.CONFIG_MAP and not design.identity.roles:
        where = format_command("--region", design.placement.region, "--cluster-name", design.name)
        policy = format_policy_arn(design, CLUSTER_ADMIN_POLICY)
        yield (
            "The IAM principal that creates the cluster becomes its administrator. To add another, "
            f"run aws eks create-access-entry {where} --principal-arn ARN, then aws eks "
            f"associate-access-policy {where} --principal-arn ARN --access-scope type=cluster "
            f"--policy-arn {policy}"
        )
