"""The extra files of an eksctl export, and the header with the commands to apply it."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from advisor.addons.addon import Installation
from advisor.addons.capacity import TOLERATED_BY_KARPENTER, list_pools_blocking_karpenter
from advisor.addons.resolution import get_role_placeholder
from advisor.addons.target import Distribution
from advisor.formats.aws.network_stack_names import RENDER_SCRIPT
from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.aws.writing.access_entries import (
    describe_listed_roles,
    format_policy_arn,
    list_access_entries,
)
from advisor.formats.aws.writing.access_steps import (
    find_creator,
    grant_creator_access,
    look_up_caller,
)
from advisor.formats.aws.writing.account import add_to_resources, list_stack_tag_options
from advisor.formats.aws.writing.api_access import (
    describe_disconnection,
    describe_private_endpoint,
)
from advisor.formats.aws.writing.auto_mode import build_auto_mode_manifests
from advisor.formats.aws.writing.auto_mode_tags import has_auto_mode_tags
from advisor.formats.aws.writing.features import (
    ComputeForm,
    get_kubernetes_minor,
    has_pod_iam_roles,
    list_node_group_pools,
)
from advisor.formats.aws.writing.in_cluster import order_companion_files
from advisor.formats.aws.writing.installation import (
    EKS_LOOKUPS,
    build_eks_guard,
    build_eks_target,
    format_kubeconfig_command,
    list_unprotect_commands,
)
from advisor.formats.aws.writing.node_class import BUILT_IN_ROLE_LOOKUP, NODE_CLASS_ROLE_ID
from advisor.formats.aws.writing.stack_template import (
    list_stack_deletion_commands,
    to_stack_name,
    to_tag_list,
)
from advisor.formats.aws.writing.vpc import format_endpoint_deletion
from advisor.formats.bundle.addon_stack import ADDON_STACK_FILE
from advisor.formats.bundle.ami_updates import AmiUpdate, list_eks_updates
from advisor.formats.bundle.readme import TargetInstructions, build_instructions
from advisor.formats.eksctl.access import OMIT_CREATOR, keep_creator_without_bootstrap
from advisor.formats.eksctl.account import add_account_settings
from advisor.formats.eksctl.addons import build_core_addons
from advisor.formats.eksctl.capabilities import get_node_group_form, list_pools_exported_as
from advisor.formats.eksctl.cluster import list_controllers_needing_iam
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.extra_endpoints import (
    list_config_endpoints,
    list_extra_gateway_endpoints,
    list_extra_interface_endpoints,
)
from advisor.formats.eksctl.network import build_vpc
from advisor.formats.eksctl.network_stack import (
    build_network_step,
    format_config_command,
)
from advisor.formats.eksctl.node_groups import build_node_groups
from advisor.formats.eksctl.nodes import build_karpenter_manifests, select_node_subnets
from advisor.formats.eksctl.permissions import (
    get_karpenter_node_role_name,
    get_karpenter_role_name,
    is_granted_by_config,
    use_eksctl_karpenter_role,
)
from advisor.formats.exporting import header as export_header
from advisor.formats.exporting.bundle_model.description import (
    NODE_CLASS_ROLE,
    Deployment,
    resolve_installation,
)
from advisor.formats.exporting.bundle_model.secrets_key import (
    format_key_arn_lookup,
    needs_prepared_key,
)
from advisor.formats.exporting.comments import CommentedValue, Documents
from advisor.formats.exporting.conditional_commands import (
    run_if_present,
    split_variable,
    undo_on_failure,
)
from advisor.formats.exporting.draft import (
    drop_none_values,
)
from advisor.formats.exporting.file_header import Instructions
from advisor.formats.exporting.shell import format_command, format_option, quote_shell_word
from advisor.formats.exporting.storage_class import build_storage_class
from advisor.formats.steps.lines import Command
from advisor.model.company import CLUSTER_ADMIN_POLICY
from advisor.model.design import Design, is_imported
from advisor.model.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import NODE_POOL_KINDS, EksAuthMode, Interruption
from advisor.plan.eks_subnets import list_node_only_zones
from advisor.plan.eksctl_network import is_fully_private, needs_network_stack
from advisor.plan.pod_subnets import list_vpc_cidrs, uses_pod_node_class
from advisor.plan.provisioning import has_public_endpoint, vpc_exists

_FIND_CREATOR: Final = "cidr=${CREATOR_CIDR:-$(curl -fsS https://checkip.amazonaws.com)/32}"
_ADMIT_CREATOR: Final = (
    '{ sub(/publicAccess: false/, "publicAccess: true"); print } '
    '/^vpc:/ { print "  publicAccessCIDRs: [" cidr "]" }'
)
"""An awk program. The file stays private, so that no later command can reopen the endpoint."""
_FORCE_DELETION: Final = (
    "If the creation failed and left no API that you can reach, add --force to eksctl delete "
    "cluster."
)


def build_extra_files(draft: EksctlExportContext) -> dict[str, Documents]:
    """Return the documents of each extra file, keyed by its file name suffix."""
    found: dict[str, Documents] = {
        "karpenter": build_karpenter_manifests(draft),
        "nodepools": build_auto_mode_manifests(
            draft, list_pools_exported_as(draft.design, ComputeForm.AUTO), select_node_subnets
        ),
        "nodegroups": [
            add_account_settings(dict(each), draft)
            for each in build_auto_mode_node_group_config(draft)
        ],
        "storage": build_storage_class(draft, built_in=uses_auto_mode(draft.design)),
        "endpoints": build_endpoints_template(draft),
    }
    return {part: documents for part, documents in found.items() if documents}


def build_auto_mode_node_group_config(draft: EksctlExportContext) -> Documents:
    """Build a second config for node groups, which eksctl rejects when creating Auto Mode."""
    if not uses_auto_mode(draft.design) or not list_node_group_pools(draft.design):
        return ()
    return (
        {
            "apiVersion": "eksctl.io/v1alpha5",
            "kind": "ClusterConfig",
            "metadata": {
                "name": draft.design.name,
                "region": draft.design.placement.region,
                "version": get_kubernetes_minor(draft.design),
            },
            # Otherwise eksctl knows only the subnets that it created the cluster with.
            **({"vpc": build_vpc(draft)} if list_node_only_zones(draft.design) else {}),
            "addons": build_core_addons(draft),
            **drop_none_values(build_node_groups(draft)),
        },
    )


def must_create_node_groups_after_endpoints(design: Design) -> bool:
    """Return whether node groups must wait for the eks-auth endpoint, which eksctl omits.

    The VPC CNI gets its credentials through that endpoint, and nodes stay NotReady without it. With
    Karpenter they cannot wait, because eksctl installs it with the cluster and it needs nodes.
    """
    cut_off = is_fully_private(design) and "eks-auth" in list_extra_interface_endpoints(design)
    asked = design.identity.pod_identity and not uses_karpenter(design)
    return cut_off and asked and bool(list_node_group_pools(design))


def _starts_with_temporary_endpoint(design: Design) -> bool:
    """Return whether the API has a public endpoint, for one host, only while it is created.

    eksctl calls the API before anyone can have connected to the VPC that it creates. It opens the
    endpoint of a fully private cluster by itself, by default to everyone (ValidatePrivateCluster).
    """
    is_closed = not has_public_endpoint(design) or is_fully_private(design)
    return is_closed and not vpc_exists(design)


def _needs_endpoints_stack(design: Design) -> bool:
    """Return whether there are endpoints to add, or eksctl's own, which admit only the nodes."""
    return bool(list_config_endpoints(design) or list_extra_interface_endpoints(design))


def build_endpoints_template(draft: EksctlExportContext) -> Documents:
    """Build a CloudFormation template for extra interface endpoints and access to all of them."""
    if not _needs_endpoints_stack(draft.design):
        return ()
    wanted = list_extra_interface_endpoints(draft.design)
    region = draft.design.placement.region

    def of_cluster(output: str) -> dict[str, str]:
        return {"Fn::ImportValue": f"eksctl-{draft.design.name}-cluster::{output}"}

    resources = {
        _make_endpoint_logical_id(service, number): {
            "Type": "AWS::EC2::VPCEndpoint",
            "Properties": {
                "ServiceName": f"com.amazonaws.{region}.{service}",
                "VpcEndpointType": "Interface",
                "PrivateDnsEnabled": True,
                "VpcId": of_cluster("VPC"),
                "SubnetIds": {"Fn::Split": [",", of_cluster("SubnetsPrivate")]},
                "SecurityGroupIds": [of_cluster("SharedNodeSecurityGroup")],
            },
        }
        for number, service in enumerate(wanted)
    }
    # The private DNS names also send a bastion host's AWS calls to the endpoints. That host
    # still needs eksctl's endpoints for "eksctl delete cluster", after this stack is deleted, so
    # the rules stay until their security group is deleted.
    access = {
        f"VpcAccess{number}": {
            "Type": "AWS::EC2::SecurityGroupIngress",
            "DeletionPolicy": "RetainExceptOnCreate",
            "UpdateReplacePolicy": "Delete",
            "Properties": {
                "GroupId": of_cluster("SharedNodeSecurityGroup"),
                "IpProtocol": "tcp",
                "FromPort": 443,
                "ToPort": 443,
                "CidrIp": cidr,
                "Description": "HTTPS to the VPC endpoints from inside the VPC",
            },
        }
        for number, cidr in enumerate((c for c in list_vpc_cidrs(draft.design) if ":" not in c), 1)
    }
    reason = (
        "Private access to AWS services. Each endpoint is charged per AZ."
        if wanted
        else "Lets other hosts in the VPC use eksctl's endpoints, which admit only the nodes."
    )
    return (
        {
            "AWSTemplateFormatVersion": "2010-09-09",
            "Description": f"Interface endpoints of the cluster {draft.design.name}",
            "Resources": CommentedValue(
                add_to_resources(resources | access, draft.design.account),
                reason,
                "network.endpoints",
            ),
        },
    )


def _make_endpoint_logical_id(service: str, number: int) -> str:
    """Return a unique, alphanumeric CloudFormation logical ID."""
    letters = "".join(char for char in service.title() if char.isascii() and char.isalnum())
    return f"Endpoint{number + 1}{letters}"[:255]


# The header comment


def list_create_steps(draft: EksctlExportContext) -> list[str]:
    """Return the steps that create the cluster, in order."""
    design, parts = draft.design, build_extra_files(draft)
    late = must_create_node_groups_after_endpoints(design)
    # These commands work before the VPC is connected.
    first = list(_list_creation_commands(draft, " --without-nodegroup" if late else ""))
    first += _build_endpoint_commands(draft)
    if "endpoints" in parts:
        first.append(format_endpoints_deployment(draft))
    first += build_gateway_endpoint_commands(draft)
    rest = [format_config_command(design, "create nodegroup", draft.file())] if late else []
    if "nodegroups" in parts:
        rest += [
            format_config_command(design, "create addon", draft.file("nodegroups")),
            format_config_command(design, "create nodegroup", draft.file("nodegroups")),
        ]
    rest += build_karpenter_access_command(draft)
    rest += build_encryption_command(draft)
    # Last, so that eksctl can still delete a cluster whose creation failed.
    if design.control_plane.deletion_protection:
        rest.append(_format_cluster_update(draft, "--deletion-protection"))
    if not has_public_endpoint(design):  # eksctl wrote the kubeconfig on the first host
        rest.insert(0, format_kubeconfig_command(design))
    return [*map(Command, first), *describe_private_endpoint(design), *map(Command, rest)]


def _list_file_steps(draft: EksctlExportContext) -> Iterator[str]:
    design = draft.design
    if must_create_node_groups_after_endpoints(design):
        yield "This file cannot be deployed alone: its nodes need the eks-auth VPC endpoint."
        return
    yield from list(_describe_api_access_during_creation(design)) or ["Create the cluster:"]
    yield from map(Command, _list_creation_commands(draft, ""))
    yield from map(Command, _build_endpoint_commands(draft))
    yield from map(Command, build_karpenter_access_command(draft))
    parts = {
        "the node groups": uses_auto_mode(design) and list_node_group_pools(design),
        "the NodePools": uses_karpenter(design),
        "VPC endpoints": _needs_endpoints_stack(design) or list_extra_gateway_endpoints(design),
        "the KMS key for Secrets": needs_prepared_key(design),
        "deletion protection": design.control_plane.deletion_protection,
    }
    if missing := [name for name, is_needed in parts.items() if is_needed]:
        yield f"Not in this file: {', '.join(missing)}."


def _list_creation_commands(draft: EksctlExportContext, options: str) -> Iterator[str]:
    design, entries = draft.design, list_access_entries(draft.design)
    is_opened = _starts_with_temporary_endpoint(design)
    filters = []
    if is_opened:
        # Otherwise the creation would fail, and close the endpoint of the existing cluster.
        yield _run_if_cluster_exists(draft, "echo 'The cluster already exists.' >&2; false")
        # An imported file keeps its own layout, which the awk program may not fit.
        if not is_imported(design):
            yield _FIND_CREATOR
            filters.append(f'awk -v cidr="$cidr" {quote_shell_word(_ADMIT_CREATOR)}')
    if entries:
        yield from (look_up_caller(design), find_creator(entries))
        if is_imported(design):
            yield keep_creator_without_bootstrap(draft.file())
        filters.append(OMIT_CREATOR)
    create = format_config_command(design, "create cluster", draft.file()) + options
    if filters:
        yield f"config=$({_format_filtered_config(draft, filters)})"
        create = f"printf '%s\\n' \"$config\" | eksctl create cluster -f -{options}"
    yield undo_on_failure(create, format_endpoint_update(design)) if is_opened else create
    yield from grant_creator_access(design, entries)


def _format_filtered_config(draft: EksctlExportContext, filters: Sequence[str]) -> str:
    file = quote_shell_word(draft.file())
    if needs_network_stack(draft.design):
        commands = [f"./{RENDER_SCRIPT} {file}", *filters]
    else:
        commands = [f"{filters[0]} {file}", *filters[1:]]
    pipeline = " | ".join(commands)
    return f"set -o pipefail; {pipeline}" if commands[1:] else pipeline


def _run_if_cluster_exists(draft: EksctlExportContext, command: str) -> str:
    lookup = format_command("describe-cluster", "--name", draft.design.name)
    return run_if_present(_format_aws_eks_command(draft, lookup), command)


def format_endpoints_deployment(draft: EksctlExportContext) -> str:
    """Return the command that creates or updates the stack of the extra interface endpoints."""
    return format_command(
        *("aws", "cloudformation", "deploy", "--region", draft.design.placement.region),
        *("--stack-name", get_endpoints_stack_name(draft.design)),
        *("--template-file", draft.file("endpoints")),
        *list_stack_tag_options(draft.design.account),
    )


def get_endpoints_stack_name(design: Design) -> str:
    """Return the name of that stack."""
    return to_stack_name(f"{design.name}-endpoints")


def _get_secrets_key_alias(design: Design) -> str:
    return f"alias/{design.name}-secrets" if needs_prepared_key(design) else ""


def build_encryption_command(draft: EksctlExportContext) -> Iterator[str]:
    """Yield the command that adds the key, whose ARN is unknown when the config is written."""
    design, region = draft.design, draft.design.placement.region
    if alias := _get_secrets_key_alias(design):
        enable = format_command(
            *("eksctl", "utils", "enable-secrets-encryption"),
            *("--cluster", design.name, "--region", region),
        )
        yield f'key={format_key_arn_lookup(alias, region)} && {enable} --key-arn "$key"'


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
        network_step=build_network_step(draft),
        creates_node_class_role=False,
        creates_tag_policy=False,
        roles_without_boundary=(get_karpenter_role_name(design),) if uses_karpenter(design) else (),
        added_endpoints=(*list_config_endpoints(design), *list_extra_interface_endpoints(design)),
        secrets_key_alias=_get_secrets_key_alias(design),
        **order_companion_files(draft, build_extra_files(draft)),
    )


def list_delete_steps(draft: EksctlExportContext) -> list[str]:
    """Return the commands that delete the cluster, after the endpoints that would block the VPC."""
    design, region = draft.design, draft.design.placement.region
    commands = list_unprotect_commands(design)
    if _needs_endpoints_stack(design):
        commands += list_stack_deletion_commands(get_endpoints_stack_name(design), region)
    for service in list_extra_gateway_endpoints(design):
        deletion = format_endpoint_deletion(region, _format_vpc_id_lookup(draft), service=service)
        commands.append(_run_if_cluster_exists(draft, deletion))
    # Without the flag, PodDisruptionBudgets block the draining of the last nodes.
    delete = format_config_command(
        design, "delete cluster", draft.file(), "--disable-nodegroup-eviction"
    )
    if disconnect := describe_disconnection(design):
        # eksctl needs the connection to the API, which keeps its last stack from being deleted.
        retry = list_stack_deletion_commands(f"eksctl-{design.name}-cluster", region)
        return [_FORCE_DELETION, *map(Command, (*commands, delete)), *disconnect, *retry]
    return [_FORCE_DELETION, *map(Command, (*commands, f"{delete} --wait"))]


def _format_aws_eks_command(draft: EksctlExportContext, command: str) -> str:
    return f"aws eks {command} --region {quote_shell_word(draft.design.placement.region)}"


def _format_cluster_update(draft: EksctlExportContext, options: str) -> str:
    name = quote_shell_word(draft.design.name)
    # EKS rejects the next update while this one is in progress.
    ready = _format_aws_eks_command(draft, f"wait cluster-active --name {name}")
    update = _format_aws_eks_command(draft, f"update-cluster-config --name {name} {options}")
    return f"{update} && {ready}"


def _build_endpoint_commands(draft: EksctlExportContext) -> Iterator[str]:
    """Yield the command that sets the design's API access. Without egress, eksctl ends private."""
    design = draft.design
    if is_fully_private(design):
        if has_public_endpoint(design):
            cidrs = ",".join(design.control_plane.endpoint.public_cidrs) or "0.0.0.0/0"
            access = f"endpointPublicAccess=true,publicAccessCidrs={cidrs}"
            yield _format_cluster_update(draft, f"--resources-vpc-config {access}")
    elif _starts_with_temporary_endpoint(design):
        yield format_endpoint_update(design)


def build_endpoint_options(design: Design) -> dict[str, str]:
    """Return the value of each flag of ``eksctl utils update-cluster-vpc-config``."""
    endpoint, is_public = design.control_plane.endpoint, has_public_endpoint(design)
    is_private = endpoint.private or is_fully_private(design) or not is_public
    options = {
        "--private-access": str(is_private).lower(),
        "--public-access": str(is_public).lower(),
    }
    if is_public:
        options["--public-access-cidrs"] = ",".join(endpoint.public_cidrs) or "0.0.0.0/0"
    return options


def format_endpoint_update(design: Design) -> str:
    """Return the command that gives a cluster the design's API endpoints.

    With a config file, eksctl would open a fully private cluster and keep old CIDRs.
    """
    options = [f"{flag}={value}" for flag, value in build_endpoint_options(design).items()]
    return format_command(
        *("eksctl", "utils", "update-cluster-vpc-config"),
        *("--cluster", design.name, "--region", design.placement.region, *options, "--approve"),
    )


def build_gateway_endpoint_commands(draft: EksctlExportContext) -> Iterator[str]:
    """Yield CLI commands for gateway endpoints, as eksctl's stack exports no route table IDs."""
    region, name = (
        quote_shell_word(draft.design.placement.region),
        quote_shell_word(draft.design.name),
    )
    stack = f"Name=tag:aws:cloudformation:stack-name,Values=eksctl-{name}-cluster"
    tagging = ""
    if tags := draft.design.account.tags:
        specification = [{"ResourceType": "vpc-endpoint", "Tags": to_tag_list(tags)}]
        tagging = format_command("--tag-specifications", json.dumps(specification)) + " "
    for service in list_extra_gateway_endpoints(draft.design):
        yield (
            f"vpc={_format_vpc_id_lookup(draft)} && "
            f"tables=$(aws ec2 describe-route-tables --region {region} --filters {stack} "
            "--query 'RouteTables[].RouteTableId' --output text) && "
            f'aws ec2 create-vpc-endpoint --region {region} --vpc-id "$vpc" '
            f"--service-name com.amazonaws.{region}.{service} {tagging}"
            f"--route-table-ids {split_variable('tables')}"
        )


def _format_vpc_id_lookup(draft: EksctlExportContext) -> str:
    name = quote_shell_word(draft.design.name)
    query = f"describe-cluster --name {name} --query cluster.resourcesVpcConfig.vpcId"
    return f"$({_format_aws_eks_command(draft, query)} --output text)"


def build_karpenter_access_command(draft: EksctlExportContext) -> Iterator[str]:
    """Yield the access entry of Karpenter's nodes. eksctl adds them only to aws-auth."""
    design, name = draft.design, quote_shell_word(draft.design.name)
    if uses_karpenter(design) and design.identity.eks_auth_mode == EksAuthMode.API:
        region = quote_shell_word(design.placement.region)
        account = f"$(aws sts get-caller-identity --region {region} --query Account --output text)"
        partition = get_aws_partition(design.placement.region)
        node_role = quote_shell_word(get_karpenter_node_role_name(design))
        role = f"arn:{partition}:iam::${{account}}:role/{node_role}"
        entry = f"create-access-entry --cluster-name {name}{format_node_entry_options(design)}"
        create = _format_aws_eks_command(draft, f"{entry} --principal-arn {role}")
        yield f"account={account} && {create}"


def format_node_entry_options(design: Design) -> str:
    """Return the options that only the creation of that access entry takes."""
    tags = design.account.tags
    return " --type EC2_LINUX" + format_option("tags", json.dumps(tags) if tags else "")


def build_header(draft: EksctlExportContext, deployment: Deployment) -> Instructions:
    """Build the header: the title, the steps in order and operating notes."""
    own = TargetInstructions(
        title=build_title(draft, f"Cluster {draft.design.name}"),
        create=[*_describe_creation(draft), *list_create_steps(draft)],
        create_from_file=list(_list_file_steps(draft)),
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


def _describe_creation(draft: EksctlExportContext) -> Iterator[str]:
    design = draft.design
    if must_create_node_groups_after_endpoints(design):
        yield (
            "Create the node groups after the VPC endpoints. The Amazon VPC CNI gets its "
            "credentials through the eks-auth endpoint, which eksctl does not create."
        )
    if any(pool.ssh for pool in list_node_group_pools(design)):
        yield "eksctl uploads ~/.ssh/id_rsa.pub as the SSH key of the nodes, so it must exist."
    if needs_prepared_key(design):
        yield (
            "eksctl utils enable-secrets-encryption switches the new cluster to the KMS key from "
            "step 1. This cannot be undone, and eksctl waits up to 80 minutes for it."
        )
    if list_pools_blocking_karpenter(design):
        yield (
            "eksctl installs Karpenter without a toleration for the node group's taints, so it "
            "ends with a Helm timeout. The install script adds the toleration, but eksctl skips "
            "its last steps: EKS capabilities, and closing the public endpoint of a private "
            f"cluster. To avoid this, use the taint key {TOLERATED_BY_KARPENTER}."
        )
    yield from _describe_api_access_during_creation(design)


def _describe_api_access_during_creation(design: Design) -> Iterator[str]:
    if not _starts_with_temporary_endpoint(design):
        if not has_public_endpoint(design) and not is_fully_private(design):
            yield "eksctl needs the private API. Run all commands on a host that can reach the VPC."
        return
    reason = "eksctl calls the API before you can connect to the new VPC"
    if not is_imported(design):
        yield (
            f"{reason}, so the cluster starts with a public endpoint that admits only this host. "
            "The block then disables that endpoint, also if the creation fails. If this host has "
            "several public addresses, set CREATOR_CIDR to their CIDR first."
        )
    elif not is_fully_private(design):
        yield (
            f"{reason}. For this block only, set vpc.clusterEndpoints.publicAccess to true "
            "and vpc.publicAccessCIDRs to this host's address. The block then disables the "
            "public endpoint."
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
