"""Build the export's header: the commands to run, in order, and related notes."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from ipaddress import ip_network
from typing import Final

from advisor.formats.aws.writing.api_access import describe_private_endpoint
from advisor.formats.aws.writing.features import (
    TIERS,
    get_control_plane_log_retention,
    get_kubernetes_minor,
    get_secrets_key_arn,
)
from advisor.formats.aws.writing.installation import (
    format_kubeconfig_command,
    list_unprotect_commands,
)
from advisor.formats.aws.writing.vpc import format_endpoint_deletion
from advisor.formats.bundle.addon_files import (
    get_overrides_file,
    get_values_file,
    list_chart_arguments,
)
from advisor.formats.bundle.readme import TargetInstructions, build_instructions
from advisor.formats.capa import self_managed
from advisor.formats.capa.ami_updates import list_ami_updates
from advisor.formats.capa.deployment import AUTOSCALER, get_kubeconfig_file, get_secrets_key_alias
from advisor.formats.capa.draft import (
    NODE_ROLE,
    CapaDraft,
    NodeGroupExportKind,
    autoscales_node_groups_directly,
    filter_pools_by_export_kind,
    is_eks,
)
from advisor.formats.capa.eks_control_plane import (
    ADDON_VERSION_PLACEHOLDER,
    get_default_addon_version,
    list_addon_names,
    supports_eks_addons,
)
from advisor.formats.capa.instances import UBUNTU
from advisor.formats.capa.network import get_ssh_key_name
from advisor.formats.capa.worker_changes import apply_manifests
from advisor.formats.exporting import header as export_header
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.secrets_key import (
    format_key_arn_lookup,
    needs_prepared_key,
)
from advisor.formats.exporting.conditional_commands import (
    RANDOM_KEY,
    pipe_new_key,
    run_if_present,
    split_variable,
)
from advisor.formats.exporting.draft import (
    has_private_nodes,
    uses_cluster_autoscaler,
)
from advisor.formats.exporting.file_header import Instructions
from advisor.formats.exporting.private_api import is_api_private
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.exporting.steps import Note
from advisor.formats.exporting.versions import resolve_kubernetes_patch_version
from advisor.formats.steps.lines import Command
from advisor.model.vocabulary import EksAuthMode, Tool
from advisor.plan.network import GATEWAY_ENDPOINTS
from advisor.plan.provisioning import vpc_exists
from advisor.rules.functions import get_minor_version
from advisor.versions import minor_version


def build_owned_resource_query(draft: CapaDraft, kind: str, query: str, more: str = "") -> str:
    """Return a shell substitution that queries EC2 for resources CAPA created for the cluster."""
    cluster = quote_shell_word(draft.cluster)
    tag = f"Name=tag:sigs.k8s.io/cluster-api-provider-aws/cluster/{cluster},Values=owned"
    region = quote_shell_word(draft.design.placement.region)
    return (
        f"$(aws ec2 describe-{kind} --region {region} --filters {tag}{more} --query '{query}' "
        "--output text)"
    )


def build_vpc_id_expression(draft: CapaDraft) -> str:
    """Return the design's VPC ID, or a shell substitution that looks up the new VPC."""
    return draft.design.network.vpc_id or build_owned_resource_query(draft, "vpcs", "Vpcs[0].VpcId")


def list_autoscaler_steps(draft: CapaDraft, deployment: Deployment) -> Iterator[str]:
    """Yield the command that installs Cluster Autoscaler in the management cluster."""
    addon = deployment.installation.get(AUTOSCALER)
    if addon is None or addon.chart is None or AUTOSCALER not in deployment.installed_elsewhere:
        return
    yield Note(
        "Cluster Autoscaler scales Cluster API objects, so it runs in the management cluster:"
    )
    yield Command(
        format_command(
            *("helm", "upgrade", "--install", draft.name("autoscaler")),
            *(*list_chart_arguments(addon.chart), "--values", get_values_file(addon)),
            *("--values", get_overrides_file(addon), "--wait"),
        )
    )


def list_delete_steps(draft: CapaDraft, deployment: Deployment) -> Iterator[str]:
    """Yield the commands that delete the cluster, after the endpoints that would block the VPC."""
    design = draft.design
    if is_eks(design):
        yield from map(Command, list_unprotect_commands(design))
    if build_vpc_endpoint_commands(draft):
        region = design.placement.region
        yield Command(format_endpoint_deletion(region, build_vpc_id_expression(draft)))
    if any(list_autoscaler_steps(draft, deployment)):
        release = quote_shell_word(draft.name("autoscaler"))
        yield run_if_present(f"helm status {release}", f"helm uninstall {release}")
    yield Command(format_command("kubectl", "delete", "cluster", draft.cluster))
    if key_pair := get_ssh_key_name(draft):
        yield "Once the cluster is gone, delete its SSH key pair:"
        delete = ("aws", "ec2", "delete-key-pair", "--region", design.placement.region)
        yield Command(format_command(*delete, "--key-name", key_pair))
    if design.security.secrets_encryption and not is_eks(design):
        yield (
            "Secrets in the etcd backups cannot be read without this key. To delete it once the "
            "cluster is gone, run:"
        )
        secret = self_managed.get_encryption_secret_name(draft)
        yield Command(format_command("kubectl", "delete", "secret", secret, "--ignore-not-found"))


# The commands, in order.

_ARN: Final = re.compile(r"[a-z0-9:/-]+")
_WORD: Final = re.compile(r"[a-z0-9][a-z0-9.-]*")
CAPA_VERSION: Final = "v2.13.0"
CLUSTER_API_VERSION: Final = "v1.13.6"
_CREDENTIALS: Final = (
    "AWS_B64ENCODED_CREDENTIALS=$(clusterawsadm bootstrap credentials encode-as-profile) && "
    "export AWS_B64ENCODED_CREDENTIALS"
)


def build_prerequisite_commands(draft: CapaDraft) -> list[str]:
    """Return the commands that set up the AWS account and the management cluster."""
    roles = quote_shell_word(draft.file("iam"))
    init = (
        f"clusterctl init --core cluster-api:{CLUSTER_API_VERSION} --bootstrap "
        f"kubeadm:{CLUSTER_API_VERSION} "
        f"--control-plane kubeadm:{CLUSTER_API_VERSION} --infrastructure aws:{CAPA_VERSION} "
        f"--wait-providers"  # until their webhooks run, kubectl apply fails
    )
    flags = (
        ["EXP_MACHINE_POOL=true"]
        if filter_pools_by_export_kind(
            draft.design, NodeGroupExportKind.POOL, NodeGroupExportKind.MANAGED
        )
        else []
    )
    if uses_cluster_autoscaler(draft.design) and filter_pools_by_export_kind(
        draft.design, NodeGroupExportKind.POOL
    ):
        flags.append("EXP_MACHINE_POOL_MACHINES=true")  # it removes a node by its Machine
    if filter_pools_by_export_kind(draft.design, NodeGroupExportKind.FARGATE) and is_eks(
        draft.design
    ):
        flags.append("EXP_EKS_FARGATE=true")
    return [
        _format_region_command(draft),
        f"clusterawsadm bootstrap iam create-cloudformation-stack --config {roles}",
        _CREDENTIALS,
        " ".join((*flags, init)),
    ]


def _format_region_command(draft: CapaDraft) -> str:
    return f"export AWS_REGION={quote_shell_word(draft.design.placement.region)}"


def _build_cluster_setup_commands(draft: CapaDraft) -> list[str]:
    """Return the commands that each cluster needs before its manifests are applied."""
    found = [_format_region_command(draft)]
    if get_ssh_key_name(draft):
        found.append(format_key_pair_creation(draft))
    return [
        *found,
        *build_secrets_encryption_commands(draft),
        *build_kms_alias_command(draft),
    ]


def format_key_pair_creation(draft: CapaDraft) -> str:
    """Return the command that creates the SSH key pair and saves its private key."""
    name = quote_shell_word(get_ssh_key_name(draft))
    create = f"aws ec2 create-key-pair --key-name {name} --query KeyMaterial --output text"
    # A redirection would empty the file of an existing key pair.
    return f"(umask 077 && key=$({create}) && printf '%s\\n' \"$key\" > {name}.pem)"


def build_kms_alias_command(draft: CapaDraft) -> Iterator[str]:
    """Yield the command that creates the key alias; CAPA's role can use only keys with one."""
    key = get_secrets_key_arn(draft.design) if is_eks(draft.design) else None
    if key and _ARN.fullmatch(key):
        yield (
            "aws kms create-alias "
            f"--alias-name {quote_shell_word(get_secrets_key_alias(draft))} "
            f"--target-key-id {quote_shell_word(key)}"
        )


def build_secrets_encryption_commands(draft: CapaDraft) -> Iterator[str]:
    """Yield the commands that store a new Secrets encryption key in the management cluster."""
    if is_eks(draft.design) or not draft.design.security.secrets_encryption:
        return
    yield from build_encryption_key_commands(
        self_managed.get_encryption_secret_name(draft), draft.cluster
    )


def build_encryption_key_commands(secret: str, cluster: str) -> Iterator[str]:
    """Yield the commands that generate a Secrets encryption key for ``cluster``."""
    name = quote_shell_word(secret)
    text = (
        "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: "
        "[{resources: [secrets], providers: [{secretbox: {keys: [{name: first, secret: %s}]}}, "
        "{identity: {}}]}]}"
    )
    source = f"--from-file={self_managed.ENCRYPTION_KEY}=/dev/stdin"
    yield pipe_new_key(text, RANDOM_KEY, f"kubectl create secret generic {name} {source}")
    yield f"kubectl label secret {name} cluster.x-k8s.io/cluster-name={quote_shell_word(cluster)}"


def build_manifest_commands(draft: CapaDraft, kept: Sequence[str] = ()) -> Iterator[str]:
    """Yield the commands that apply the manifest, with the EKS defaults for add-on versions.

    The ``kept`` worker groups stay at their current size.
    """
    file = quote_shell_word(draft.file())
    names = list_addon_names(draft) if is_eks(draft.design) else []
    names = [name for name in names if not get_default_addon_version(draft, name)]
    if not names:
        yield from apply_manifests([file], kept)
        return
    minor = get_kubernetes_minor(draft.design)
    asked = (
        f"aws eks describe-addon-versions --kubernetes-version {minor} --addon-name $addon --query "
        "'addons[0].addonVersions[?compatibilities[0].defaultVersion]|[0].addonVersion' "
        "--output text"
    )
    # The exported file stays as it is, so that a later export can replace it.
    yield (
        f"versions=$(for addon in {' '.join(names)}; do "
        f"version=$({asked}) || exit; "  # ends only the substitution
        f'echo "s/{ADDON_VERSION_PLACEHOLDER}$addon\\$/$version/"; done)'
    )
    yield from apply_manifests(["-"], kept, f'sed "$versions" {file}')


def build_apply_commands(draft: CapaDraft) -> list[str]:
    """Return the commands that create the cluster and write its kubeconfig."""
    cluster, kubeconfig = map(quote_shell_word, (draft.cluster, get_kubeconfig_file(draft)))
    found = [
        *build_manifest_commands(draft),
        *build_encryption_patch_command(draft),
        f"kubectl wait cluster {cluster} --for=condition=ControlPlaneInitialized --timeout=40m",
    ]
    if is_eks(draft.design):
        # The token in the kubeconfig from clusterctl expires before the add-ons are installed.
        found.append(f"{format_kubeconfig_command(draft.design)} --kubeconfig {kubeconfig}")
        found += [*_build_eks_setting_commands(draft), *build_node_access_entry_command(draft)]
    else:
        found.append(f"clusterctl get kubeconfig {cluster} > {kubeconfig}")
    return [*found, *build_vpc_endpoint_commands(draft).values()]


def build_encryption_patch_command(draft: CapaDraft) -> Iterator[str]:
    """Yield the command that adds the KMS key, whose ARN is unknown when the manifest is written.

    The key must be in the spec: CAPA stops reconciling a cluster that was encrypted without it.
    """
    if needs_prepared_key(draft.design):
        arn = format_key_arn_lookup(get_secrets_key_alias(draft), draft.design.placement.region)
        patch = '{"spec":{"encryptionConfig":{"resources":["secrets"],"provider":"\'"$key"\'"}}}'
        name = quote_shell_word(self_managed.get_control_plane_name(draft))
        yield (
            f"key={arn} && "
            f"kubectl patch awsmanagedcontrolplane {name} --type merge --patch '{patch}'"
        )


def _build_eks_setting_commands(draft: CapaDraft) -> Iterator[str]:
    """Yield AWS CLI commands for the EKS settings that CAPA has no field for.

    Each update waits first, because EKS rejects concurrent cluster updates.
    """
    plane = draft.design.control_plane
    cluster = quote_shell_word(draft.cluster)
    update = (
        f"aws eks wait cluster-active --name {cluster} && "
        f"aws eks update-cluster-config --name {cluster}"
    )
    if plane.deletion_protection:
        yield f"{update} --deletion-protection"
    if plane.zonal_shift:
        yield f"{update} --zonal-shift-config enabled=true"
    if tier := TIERS.get(plane.tier):
        yield f"{update} --control-plane-scaling-config tier={tier}"
    if days := get_control_plane_log_retention(draft.design):
        yield (
            f"aws logs put-retention-policy --log-group-name /aws/eks/{cluster}/cluster "
            f"--retention-in-days {days}"
        )


def build_node_access_entry_command(draft: CapaDraft) -> Iterator[str]:
    """Yield the command that creates an access entry for nodes outside managed node groups."""
    own = filter_pools_by_export_kind(
        draft.design,
        NodeGroupExportKind.POOL,
        NodeGroupExportKind.DEPLOYMENT,
        NodeGroupExportKind.KARPENTER,
    )
    if own and draft.design.identity.eks_auth_mode != "CONFIG_MAP":
        account = "$(aws sts get-caller-identity --query Account --output text)"
        yield (
            f"account={account} && "
            f"aws eks create-access-entry --cluster-name {quote_shell_word(draft.cluster)} --type "
            f"EC2_LINUX "
            f"--principal-arn arn:aws:iam::${{account}}:role/{NODE_ROLE}"
        )


def build_vpc_endpoint_commands(draft: CapaDraft) -> dict[str, str]:
    """Return the command that creates each service's VPC endpoint, which CAPA does not create."""
    if vpc_exists(draft.design):
        return {}
    commands = {}
    region = draft.design.placement.region

    def of(kind: str, query: str, more: str = "") -> str:
        return build_owned_resource_query(draft, kind, query, more)

    vpc = build_vpc_id_expression(draft)
    for service in dict.fromkeys(draft.design.network.endpoints):
        if not _WORD.fullmatch(service):
            continue
        base = (
            'aws ec2 create-vpc-endpoint --vpc-id "$vpc" '
            f"--service-name com.amazonaws.{quote_shell_word(region)}.{quote_shell_word(service)}"
        )
        if service in GATEWAY_ENDPOINTS:
            tables = of("route-tables", "RouteTables[].RouteTableId")
            commands[service] = (
                f"vpc={vpc} && tables={tables} && "
                f"{base} --route-table-ids {split_variable('tables')}"
            )
            continue
        side = "internal-elb" if has_private_nodes(draft.design) else "elb"
        within = of(
            "subnets", "Subnets[].SubnetId", f" Name=tag:kubernetes.io/role/{side},Values=1"
        )
        groups = of("security-groups", "SecurityGroups[].GroupId")
        commands[service] = (
            f"vpc={vpc} && subnets={within} && groups={groups} && "
            f"{base} --vpc-endpoint-type Interface --subnet-ids {split_variable('subnets')} "
            f"--security-group-ids {split_variable('groups')}"
        )
    return commands


# The header text.

_SETUP_HEADING: Final = (
    "Run once per AWS account and management cluster (the current kubectl context, for example a "
    "kind cluster):"
)
_SHARED_IAM_STACK: Final = (
    "All Cluster API clusters in an account share the clusterawsadm stack, and each run replaces "
    "its settings. With several clusters, pass it one file that merges their IAM files."
)
_AMI_OWNER: Final = "819546954734"
"""The account of CAPA's public AMIs (DefaultMachineAMIOwnerID in pkg/cloud/services/ec2/ami.go)."""


def _list_ami_check_steps(draft: CapaDraft) -> Iterator[str]:
    """Yield the check for a public AMI, without which CAPA launches no instance."""
    if is_eks(draft.design):
        return
    version = resolve_kubernetes_patch_version(draft.design.kubernetes.version, draft.catalog)
    yield (
        f"CAPA needs a public AMI for exactly Kubernetes {version}, and publishes them for only "
        f"some patch versions and Regions. If this command prints no name, set kubernetes.version "
        f"to a version from clusterawsadm ami list, and export again:"
    )
    yield Command(
        format_command(
            *("aws", "ec2", "describe-images", "--region", draft.design.placement.region),
            *("--owners", _AMI_OWNER, "--filters"),
            f"Name=name,Values=capa-ami-{UBUNTU}-?{version}-*",
            *("--query", "Images[].Name", "--output", "text"),
        )
    )


def build_header(draft: CapaDraft, deployment: Deployment) -> Instructions:
    """Return the header lines: the title, the steps in order and operating notes."""
    commands = build_apply_commands(draft)
    # The controllers create the VPC, and need the API before the control plane counts as ready.
    waiting = next(i for i, command in enumerate(commands) if command.startswith("kubectl wait"))
    create = [
        *_describe_api_access_requirement(draft),
        *_warn_if_kubernetes_untested(draft),
        _SETUP_HEADING,
        *map(Command, build_prerequisite_commands(draft)),
        _SHARED_IAM_STACK,
        *_list_ami_check_steps(draft),
        "Then run these commands. They write the kubeconfig that the scripts use:",
        *map(Command, _build_cluster_setup_commands(draft)),
        *map(Command, commands[:waiting]),
        *describe_private_endpoint(draft.design),
        *map(Command, commands[waiting:]),
    ]
    own = TargetInstructions(
        title=build_title(draft, f"Cluster {draft.cluster}"),
        create=create,
        create_from_file=[
            *_describe_api_access_requirement(draft),
            *_warn_if_kubernetes_untested(draft),
            "In a management cluster with CAPA, and with the IAM roles of clusterawsadm, run:",
            *map(Command, (*_build_cluster_setup_commands(draft), *build_manifest_commands(draft))),
        ],
        ami_updates=list(list_ami_updates(draft.design)),
        notes=[*_build_closing_notes(draft), *_describe_validation_scope(draft)],
        after_install=list(list_autoscaler_steps(draft, deployment)),
        tool=Tool.CAPA,
    )
    return build_instructions(deployment, own)


def build_title(draft: CapaDraft, what: str) -> list[str]:
    """Return the title lines of an exported file."""
    return export_header.build_title_lines(
        draft.design, f"{what} for Cluster API Provider AWS (CAPA) {draft.capa}"
    )


def _describe_validation_scope(draft: CapaDraft) -> list[str]:
    offline = (
        f"Checked offline: every field exists in CAPA {draft.capa} and Cluster API "
        f"{CLUSTER_API_VERSION.removeprefix('v')} (v1beta2). AZs, CIDRs and sizes match the "
        f"design. Run "
        f"k8s-advisor check to list what the CAPA and Cluster API webhooks would reject."
    )
    by_aws = (
        "Not checked (requires AWS): quotas other than those in preflight.sh, IAM roles, instance "
        "type availability in each AZ, AMIs for this Kubernetes version, keys and resource IDs, "
        "S3 bucket names, and "
        + ("add-on versions." if is_eks(draft.design) else "whether the nodes join the cluster.")
    )
    return [offline, by_aws]


def _build_closing_notes(draft: CapaDraft) -> Iterator[str]:
    yield (
        "An AWSMachineTemplate is immutable once applied. A later export to the same folder gives "
        "a changed one a new name."
    )
    if (
        uses_cluster_autoscaler(draft.design)
        and filter_pools_by_export_kind(draft.design, NodeGroupExportKind.MANAGED)
        and not autoscales_node_groups_directly(draft.design)
    ):
        yield (
            "Cluster Autoscaler cannot remove nodes from the managed node groups of this cluster. "
            "It can if all node groups are managed."
        )
    if is_eks(draft.design) and not supports_eks_addons(draft):
        yield "The export has no EKS add-ons because this Kubernetes version does not support them."
    if is_eks(draft.design) and draft.design.identity.eks_auth_mode == EksAuthMode.API:
        yield (
            "The CAPA IAM role is the cluster administrator. List all other principals under "
            "accessEntries, because CAPA removes the entries it manages that are not listed "
            "there."
        )


def _describe_api_access_requirement(draft: CapaDraft) -> Iterator[str]:
    """Yield a note if the management cluster may be unable to reach the API endpoint."""
    ranges = draft.design.control_plane.endpoint.public_cidrs
    if is_api_private(draft.design):
        yield (
            "The API endpoint is private, so the management cluster needs network access to the "
            "VPC."
        )
    elif ranges and not any(ip_network(each).prefixlen == 0 for each in ranges):
        yield (
            "The management cluster must be able to reach the API endpoint. Include its IP "
            "address in control_plane.endpoint.public_cidrs, or the cluster never finishes "
            "initializing."
        )


def _warn_if_kubernetes_untested(draft: CapaDraft) -> Iterator[str]:
    if is_eks(draft.design):
        return
    known = draft.catalog.limits.find("cluster_api.kubernetes_tested_max")
    minor = minor_version(draft.design.kubernetes.version)
    if known and get_minor_version(minor) > get_minor_version(known.text):
        yield (
            f"Cluster API {CLUSTER_API_VERSION.removeprefix('v')} is tested only up to Kubernetes "
            f"{known.text}. "
            f"Test Kubernetes {minor} before you rely on it, or use a newer Cluster API version."
        )
