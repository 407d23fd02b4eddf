"""Generate ``cluster.tf``: the EKS control plane, KMS key, log group and access entries."""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_network
from typing import Any, Final

from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.aws.writing.access_entries import format_policy_arn
from advisor.formats.aws.writing.features import (
    TIERS,
    allows_hybrid_nodes,
    get_control_plane_log_group,
    get_control_plane_log_retention,
    get_secrets_key_arn,
    get_service_cidr,
    list_node_group_pools,
)
from advisor.formats.aws.writing.iam_policies import build_policy_document
from advisor.formats.aws.writing.network.api_access import list_api_clients
from advisor.formats.aws.writing.nodes.auto_mode import (
    has_built_in_node_pools,
    list_built_in_node_pools,
)
from advisor.formats.aws.writing.nodes.auto_mode_tags import (
    TAG_POLICY_NAME,
    has_auto_mode_tags,
    list_tag_statements,
)
from advisor.formats.aws.writing.resource_selection import (
    creates_kms_key,
    needs_oidc_provider,
    uses_access_entries,
)
from advisor.formats.exporting.draft import ExportDraft, is_windows_pool, uses_ipv6
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    HclFunctionCall,
    NestedBlock,
    TopLevelBlock,
    interpolated_string,
    resource_block,
)
from advisor.formats.terraform.writing.access import (
    select_admin_entries,
    select_entry_groups,
    select_entry_roles,
)
from advisor.formats.terraform.writing.iam import (
    build_inline_policy,
    build_policy_attachments,
    build_role,
    build_service_trust_policy,
)
from advisor.formats.terraform.writing.log_key import build_log_key_blocks, get_log_key_arn
from advisor.formats.terraform.writing.vpc import TerraformNetwork
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.company import CLUSTER_ADMIN_POLICY
from advisor.model.vocabulary import EksAuthMode, SupportType
from advisor.plan.provisioning import has_public_endpoint

_ACCOUNT: Final = HclExpression("data.aws_caller_identity.current.account_id")
_AUTO_MODE: Final = ("Compute", "BlockStorage", "LoadBalancing", "Networking")
_CREATION_ONLY_ARGUMENTS: Final = [
    HclExpression("bootstrap_self_managed_addons"),
    HclExpression("access_config[0].bootstrap_cluster_creator_admin_permissions"),
]


def build_cluster_blocks(draft: ExportDraft, net: TerraformNetwork) -> Iterator[TopLevelBlock]:
    """Yield the cluster, its prerequisites, and its access entries and ingress rules."""
    design = draft.design
    if uses_auto_mode(design):
        trusted = build_service_trust_policy("eks.amazonaws.com", "sts:TagSession")
    else:
        trusted = build_service_trust_policy("eks.amazonaws.com")
    yield build_role(design, "cluster", trusted)
    yield build_policy_attachments(design, "cluster", _cluster_role_policy_names(draft))
    if has_auto_mode_tags(design):
        yield build_inline_policy(design, "cluster", TAG_POLICY_NAME, list_tag_statements(design))
    if creates_kms_key(design):
        yield from _build_kms_key(draft)
    yield from build_log_key_blocks(draft)
    if design.control_plane.logs:
        yield _build_log_group(draft)
    yield _build_eks_cluster_resource(draft, net)
    if needs_oidc_provider(design):
        why = (
            "Registers the cluster's OIDC issuer with IAM, for IAM roles for service accounts "
            "(IRSA)."
        )
        yield resource_block(
            "aws_iam_openid_connect_provider",
            "this",
            {
                "url": HclExpression("aws_eks_cluster.this.identity[0].oidc[0].issuer"),
                "client_id_list": ["sts.amazonaws.com"],
            },
            draft.with_comment("", "identity.irsa", why),
        )
    if uses_access_entries(design):
        yield from _build_admin_access_entries(draft)
    yield from _build_api_ingress_rules(draft)


def _cluster_role_policy_names(draft: ExportDraft) -> list[str]:
    design = draft.design
    names = ["AmazonEKSClusterPolicy"]
    if uses_auto_mode(design):
        names += [f"AmazonEKS{name}Policy" for name in _AUTO_MODE]
    if design.network.security_groups_for_pods or any(
        map(is_windows_pool, list_node_group_pools(design))
    ):
        names.append("AmazonEKSVPCResourceController")
    return names


def _build_kms_key(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    design = draft.design
    region, name = design.placement.region, design.name
    arn = f"arn:{get_aws_partition(region)}"
    statements: list[dict[str, Any]] = [
        {
            "Sid": "Account",
            "Effect": "Allow",
            "Principal": {"AWS": interpolated_string(f"{arn}:iam::", _ACCOUNT, ":root")},
            "Action": "kms:*",
            "Resource": "*",
        }
    ]
    if design.control_plane.logs:
        group = interpolated_string(
            f"{arn}:logs:{region}:", _ACCOUNT, f":log-group:{get_control_plane_log_group(design)}"
        )
        actions = ("Encrypt", "Decrypt", "ReEncrypt", "GenerateDataKey", "Describe")
        statements.append(
            {
                "Sid": "Logs",
                "Effect": "Allow",
                "Principal": {"Service": f"logs.{region}.amazonaws.com"},
                "Action": [f"kms:{action}*" for action in actions],
                "Resource": "*",
                "Condition": {"ArnEquals": {"kms:EncryptionContext:aws:logs:arn": group}},
            }
        )
    yield TopLevelBlock("data", ("aws_caller_identity", "current"), {})
    why = (
        "Encrypts Secrets with a customer-managed KMS key. You can enable this later, but you "
        "cannot disable it."
    )
    kept = "The cluster cannot read its Secrets if this key is deleted."
    yield resource_block(
        "aws_kms_key",
        "secrets",
        {
            "description": f"Secrets and logs of the cluster {name}",
            "enable_key_rotation": True,
            "deletion_window_in_days": 30,
            "policy": HclFunctionCall("jsonencode", build_policy_document(statements)),
            "lifecycle": NestedBlock(prevent_destroy=draft.with_comment(True, "", kept))
            if design.control_plane.deletion_protection
            else None,
        },
        draft.with_comment("", "security.secrets_encryption", why),
    )
    yield resource_block(
        "aws_kms_alias",
        "secrets",
        {
            "name": f"alias/{name}-secrets",
            "target_key_id": HclExpression("aws_kms_key.secrets.key_id"),
        },
    )


def _build_log_group(draft: ExportDraft) -> TopLevelBlock:
    design = draft.design
    days, path = get_control_plane_log_retention(design), "observability.log_retention_days"
    secrets_key = HclExpression("aws_kms_key.secrets.arn") if creates_kms_key(design) else None
    body = {
        "name": get_control_plane_log_group(design),
        "retention_in_days": draft.with_comment(days, path, "") if days else None,
        "kms_key_id": get_log_key_arn(design) or secrets_key,
    }
    why = "Created before the cluster. Otherwise EKS creates the log group, and logs never expire."
    return resource_block("aws_cloudwatch_log_group", "cluster", body, why)


def _build_eks_cluster_resource(draft: ExportDraft, net: TerraformNetwork) -> TopLevelBlock:
    design, noted = draft.design, draft.with_comment
    plane, built_in = design.control_plane, uses_auto_mode(design)
    bootstrap = (
        "EKS Auto Mode provides networking and DNS, and requires this to be false."
        if built_in and not list_node_group_pools(design)
        else "The EKS add-ons in addons.tf are installed instead."
    )
    guard = plane.deletion_protection
    once = "Used only at cluster creation. After an import, a difference would replace the cluster."
    no_replacement = "Fails any plan that would replace the cluster."
    body = {
        "name": design.name,
        "version": noted(HclExpression("var.kubernetes_version"), "kubernetes.version", ""),
        "role_arn": HclExpression("aws_iam_role.cluster.arn"),
        "bootstrap_self_managed_addons": noted(False, "", bootstrap),
        "enabled_cluster_log_types": noted(
            sorted({str(kind) for kind in plane.logs}),
            "control_plane.logs",
            "CloudWatch Logs charges per GB.",
        )
        if plane.logs
        else None,
        "deletion_protection": noted(
            guard,
            "control_plane.deletion_protection",
            "Disable this before you delete the cluster."
            if guard
            else "A single API call can delete the cluster.",
        ),
        "vpc_config": _build_vpc_config(draft, net),
        "kubernetes_network_config": _build_kubernetes_network_config(draft),
        "access_config": _build_access_config(draft),
        "upgrade_policy": _build_upgrade_policy(draft),
        "zonal_shift_config": NestedBlock(
            enabled=noted(
                True, "control_plane.zonal_shift", "Shifts traffic away from an impaired AZ."
            )
        )
        if plane.zonal_shift
        else None,
        "control_plane_scaling_config": _build_scaling_tier_config(draft),
        "compute_config": _build_auto_mode_compute_config(draft) if built_in else None,
        "storage_config": NestedBlock(block_storage=NestedBlock(enabled=True))
        if built_in
        else None,
        "encryption_config": _build_encryption_config(draft),
        "remote_network_config": _build_remote_network_config(draft),
        "depends_on": noted(
            _cluster_dependencies(draft, net),
            "",
            "EKS needs these IAM permissions until it has finished deleting the cluster's "
            "resources.",
        ),
        "lifecycle": NestedBlock(
            prevent_destroy=noted(True, "", no_replacement) if guard else None,
            ignore_changes=noted(_CREATION_ONLY_ARGUMENTS, "", once),
        ),
    }
    return resource_block("aws_eks_cluster", "this", body)


def _cluster_dependencies(draft: ExportDraft, net: TerraformNetwork) -> list[HclExpression]:
    found = [HclExpression("aws_iam_role_policy_attachment.cluster")]
    if draft.design.control_plane.logs:
        found.append(HclExpression("aws_cloudwatch_log_group.cluster"))
    if uses_auto_mode(draft.design):
        # Auto Mode launches the first node itself, which needs IAM permissions and egress.
        role = "node" if has_built_in_node_pools(draft.design) else "auto_node"
        found += [
            HclExpression(f"aws_iam_role_policy_attachment.{role}"),
            *net.egress_dependencies(),
        ]
    return found


def _build_vpc_config(draft: ExportDraft, net: TerraformNetwork) -> NestedBlock:
    endpoint, path = draft.design.control_plane.endpoint, "control_plane.endpoint"
    public = has_public_endpoint(draft.design)
    inside = (
        "Nodes reach the API inside the VPC."
        if endpoint.private
        else "Nodes use the public endpoint."
    )
    outside = (
        "" if public else "No public endpoint: run kubectl from a network that can reach the VPC."
    )
    return NestedBlock(
        subnet_ids=net.cluster_subnet_ids(),
        endpoint_private_access=draft.with_comment(endpoint.private, f"{path}.private", inside),
        endpoint_public_access=draft.with_comment(public, f"{path}.public", outside),
        public_access_cidrs=HclExpression("var.api_cidrs") if public else None,
    )


def _build_kubernetes_network_config(draft: ExportDraft) -> NestedBlock:
    design = draft.design
    found = get_service_cidr(design)
    why = "Auto Mode requires load balancing, compute and block storage to be enabled together."
    balancing = (
        NestedBlock(enabled=draft.with_comment(True, "", why)) if uses_auto_mode(design) else None
    )
    return NestedBlock(
        ip_family=draft.with_comment(
            "ipv6" if uses_ipv6(design) else "ipv4", "network.ip_family", ""
        ),
        service_ipv4_cidr=draft.with_comment(
            found, "network.service_cidr", "Must not overlap the VPC CIDR."
        )
        if found
        else None,
        elastic_load_balancing=balancing,
    )


def _build_access_config(draft: ExportDraft) -> NestedBlock:
    mode = draft.design.identity.eks_auth_mode
    why = (
        "Only EKS access entries grant access to the cluster."
        if mode == EksAuthMode.API
        else "The aws-auth ConfigMap also grants access."
    )
    return NestedBlock(
        authentication_mode=draft.with_comment(str(mode), "identity.eks_auth_mode", why),
        bootstrap_cluster_creator_admin_permissions=True,
    )


def _build_upgrade_policy(draft: ExportDraft) -> NestedBlock:
    kind = draft.design.control_plane.support_type
    why = (
        "EKS upgrades the cluster when standard support ends. If unset, the cluster enters "
        "extended support at six times the fee."
        if kind == SupportType.STANDARD
        else "The cluster fee is six times higher after standard support ends."
    )
    return NestedBlock(
        support_type=draft.with_comment(kind.upper(), "control_plane.support_type", why)
    )


def _build_scaling_tier_config(draft: ExportDraft) -> NestedBlock | None:
    tier = TIERS.get(draft.design.control_plane.tier)
    why = "Provisioned control plane, billed by the hour."
    return NestedBlock(tier=draft.with_comment(tier, "control_plane.tier", why)) if tier else None


def _build_auto_mode_compute_config(draft: ExportDraft) -> NestedBlock:
    why = "EKS Auto Mode manages the nodes, for a fee on top of the instance price."
    return NestedBlock(
        enabled=draft.with_comment(True, "autoscaling.engine", why),
        node_pools=list_built_in_node_pools(draft),
        node_role_arn=HclExpression("aws_iam_role.node.arn")
        if has_built_in_node_pools(draft.design)
        else None,
    )


def _build_encryption_config(draft: ExportDraft) -> NestedBlock | None:
    stated = get_secrets_key_arn(draft.design)
    if not stated and not creates_kms_key(draft.design):
        return None
    arn: Any = HclExpression("aws_kms_key.secrets.arn")
    if stated:
        arn = draft.with_comment(stated, "security.kms_key", "Existing KMS key.")
    return NestedBlock(resources=["secrets"], provider=NestedBlock(key_arn=arn))


def _build_remote_network_config(draft: ExportDraft) -> NestedBlock | None:
    if not allows_hybrid_nodes(draft.design):
        return None
    networks = list(draft.design.network.remote_networks)
    why = "CIDRs of hybrid nodes outside AWS that can join the cluster."
    cidrs = draft.with_comment(networks, "network.remote_networks", why)
    return NestedBlock(remote_node_networks=NestedBlock(cidrs=cidrs))


# Cluster access


def _build_admin_access_entries(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    name = HclExpression("aws_eks_cluster.this.name")
    yield resource_block(
        "aws_eks_access_entry",
        "admins",
        {
            "for_each": select_entry_roles(draft.design),
            "cluster_name": name,
            "principal_arn": HclExpression("each.key"),
            "kubernetes_groups": select_entry_groups(draft.design),
        },
    )
    yield resource_block(
        "aws_eks_access_policy_association",
        "admins",
        {
            "for_each": select_admin_entries(draft.design),
            "cluster_name": name,
            "principal_arn": HclExpression("each.value.principal_arn"),
            "policy_arn": format_policy_arn(draft.design, CLUSTER_ADMIN_POLICY),
            "access_scope": NestedBlock(type="cluster"),
        },
    )


def _build_api_ingress_rules(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    """Yield the ingress rules for the networks that can reach the private API endpoint."""
    group = "aws_eks_cluster.this.vpc_config[0].cluster_security_group_id"
    for clients in list_api_clients(draft.design):
        for six in (False, True):
            cidrs = [cidr for cidr in clients.cidrs if (ip_network(cidr).version == 6) == six]
            if cidrs:
                yield resource_block(
                    "aws_vpc_security_group_ingress_rule",
                    f"{clients.name}_ipv6" if six else clients.name,
                    {
                        "for_each": HclFunctionCall("toset", cidrs),
                        "security_group_id": HclExpression(group),
                        "description": clients.description,
                        "ip_protocol": "tcp",
                        "from_port": 443,
                        "to_port": 443,
                        "cidr_ipv6" if six else "cidr_ipv4": HclExpression("each.key"),
                    },
                    draft.with_comment("", clients.path, clients.why),
                )
