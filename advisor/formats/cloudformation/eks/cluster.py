"""Build the EKS cluster resource with its IAM role, KMS key, log group and access settings."""

from __future__ import annotations

from ipaddress import ip_network
from typing import Any, Final

from advisor.formats.aws.writing.access_entries import list_access_entries
from advisor.formats.aws.writing.features import (
    TIERS,
    allows_hybrid_nodes,
    get_control_plane_log_group,
    get_control_plane_log_retention,
    get_kubernetes_minor,
    get_secrets_key_arn,
    get_service_cidr,
    list_node_group_pools,
)
from advisor.formats.aws.writing.iam_policies import (
    build_managed_policy_arn,
    build_policy_document,
    build_service_trust_policy,
)
from advisor.formats.aws.writing.network.api_access import list_api_clients
from advisor.formats.aws.writing.network.cluster_subnets import limit_cluster_zones
from advisor.formats.aws.writing.network.stack_network import TemplateNetwork
from advisor.formats.aws.writing.nodes.auto_mode import (
    has_built_in_node_pools,
    list_built_in_node_pools,
)
from advisor.formats.aws.writing.nodes.auto_mode_tags import build_tag_policy, has_auto_mode_tags
from advisor.formats.aws.writing.resource_selection import (
    creates_kms_key,
    needs_oidc_provider,
    uses_access_entries,
)
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    drop_unset_properties,
    get_att,
    ref,
    reject_dynamic_reference,
    sub,
)
from advisor.formats.aws.writing.stacks.logical_ids import (
    ADMIN,
    ADMIN_ENTRY,
    API_CIDRS,
    CLUSTER,
    CLUSTER_ROLE,
    HAS_ADMIN,
    KEY,
    LOGS,
    NODE_ROLE,
    OIDC,
    VERSION,
)
from advisor.formats.cloudformation.eks.access import build_access_parameters
from advisor.formats.exporting.draft import (
    ExportDraft,
    has_private_nodes,
    is_windows_pool,
    uses_ipv6,
)
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.vocabulary import EksAuthMode, SubnetRole, SupportType
from advisor.plan.layout import zones_in_use
from advisor.plan.provisioning import has_public_endpoint

# Resources that must exist before the cluster.


def build_secrets_key(draft: ExportDraft) -> dict[str, Value]:
    """Build the KMS key for Secrets and its alias, if needed. The key is retained on deletion."""
    if not creates_kms_key(draft.design):
        return {}
    root = {
        "Sid": "Account",
        "Effect": "Allow",
        "Principal": {"AWS": sub("arn:${AWS::Partition}:iam::${AWS::AccountId}:root")},
        "Action": "kms:*",
        "Resource": "*",
    }
    group = sub(
        "arn:${AWS::Partition}:logs:${AWS::Region}:${AWS::AccountId}:log-group:"
        f"{get_control_plane_log_group(draft.design)}"
    )
    by_logs = {
        "Sid": "Logs",
        "Effect": "Allow",
        "Principal": {"Service": sub("logs.${AWS::Region}.amazonaws.com")},
        "Action": [
            "kms:Encrypt*",
            "kms:Decrypt*",
            "kms:ReEncrypt*",
            "kms:GenerateDataKey*",
            "kms:Describe*",
        ],
        "Resource": "*",
        "Condition": {"ArnEquals": {"kms:EncryptionContext:aws:logs:arn": group}},
    }
    statements = [root, by_logs] if draft.design.control_plane.logs else [root]
    properties = {
        "Description": f"Secrets of the cluster {draft.design.name}",
        "EnableKeyRotation": True,
        "KeyPolicy": build_policy_document(statements),
    }
    reason = "Customer managed key for Secrets. Set it now: adding it later replaces the cluster."
    made = build_cfn_resource("AWS::KMS::Key", properties, retain=True)
    made["DeletionPolicy"] = "RetainExceptOnCreate"  # a rolled-back key has encrypted nothing
    alias = {"AliasName": f"alias/{draft.design.name}-secrets", "TargetKeyId": ref(KEY)}
    return {
        KEY: draft.with_comment(made, "security.secrets_encryption", reason),
        f"{KEY}Alias": build_cfn_resource("AWS::KMS::Alias", alias),
    }


def build_log_group(draft: ExportDraft) -> dict[str, Value]:
    """Build the control plane log group. Otherwise EKS creates one that never expires."""
    if not draft.design.control_plane.logs:
        return {}
    days = get_control_plane_log_retention(draft.design)
    properties = {
        "LogGroupName": get_control_plane_log_group(draft.design),
        "RetentionInDays": draft.with_comment(
            days,
            "observability.log_retention_days",
            "Without a retention period, logs never expire.",
        )
        if days
        else None,
        "KmsKeyId": get_att(KEY, "Arn") if creates_kms_key(draft.design) else None,
    }
    return {LOGS: build_cfn_resource("AWS::Logs::LogGroup", properties)}


# Cluster access for other networks, administrators and nodes.


def build_api_ingress_rules(draft: ExportDraft) -> dict[str, Value]:
    """Build the ingress rules for the networks that can reach the private endpoint."""
    wanted = [(group, cidr) for group in list_api_clients(draft.design) for cidr in group.cidrs]
    found: dict[str, Value] = {}
    for number, (clients, cidr) in enumerate(wanted, 1):
        six = ip_network(cidr).version == 6
        properties = {
            "GroupId": get_att(CLUSTER, "ClusterSecurityGroupId"),
            "IpProtocol": "tcp",
            "FromPort": 443,
            "ToPort": 443,
            "CidrIpv6" if six else "CidrIp": cidr,
            "Description": clients.description,
        }
        made = build_cfn_resource("AWS::EC2::SecurityGroupIngress", properties)
        name = f"{clients.name.removesuffix('s').title()}Access{number}"
        found[name] = draft.with_comment(made, clients.path, clients.why)
    return found


def build_admin_access_entry() -> dict[str, Value]:
    """Build the access entry for the optional admin role parameter."""
    properties = {
        "ClusterName": ref(CLUSTER),
        "PrincipalArn": ref(ADMIN),
        "AccessPolicies": [
            {
                "PolicyArn": sub(
                    "arn:${AWS::Partition}:eks::aws:cluster-access-policy/"
                    "AmazonEKSClusterAdminPolicy"
                ),
                "AccessScope": {"Type": "cluster"},
            }
        ],
    }
    return {
        ADMIN_ENTRY: build_cfn_resource("AWS::EKS::AccessEntry", properties, condition=HAS_ADMIN)
    }


def build_node_access_entry(name: str, role: str, kind: str = "EC2_LINUX") -> dict[str, Value]:
    """Build an access entry for a node role that EKS does not authorize automatically."""
    properties = {
        "ClusterName": ref(CLUSTER),
        "PrincipalArn": get_att(role, "Arn"),
        "Type": kind,
    }
    return {name: build_cfn_resource("AWS::EKS::AccessEntry", properties)}


# The cluster.

_OPEN_CIDRS: Final = ("0.0.0.0/0",)
_AUTO_MODE_POLICIES: Final = ("BlockStorage", "Compute", "LoadBalancing", "Networking")


def build_cluster_parameters(draft: ExportDraft) -> dict[str, Value]:
    """Build the cluster's template parameters."""
    design = draft.design
    version = {
        "Type": "String",
        "Default": get_kubernetes_minor(design),
        "AllowedPattern": r"1\.[0-9]{2,3}",
        "Description": (
            "Kubernetes version. Upgrade one minor version at a time; the control plane is "
            "upgraded before the nodes"
        ),
    }
    found: dict[str, Value] = {
        VERSION: draft.with_comment(version, "kubernetes.version", "EKS selects the patch version.")
    }
    if has_public_endpoint(design):
        ranges = design.control_plane.endpoint.public_cidrs or _OPEN_CIDRS
        found[API_CIDRS] = draft.with_comment(
            {
                "Type": "CommaDelimitedList",
                "Default": ",".join(ranges),
                "Description": "CIDRs allowed to reach the public API endpoint",
            },
            "control_plane.endpoint.public_cidrs",
            "Without an allowlist, the API endpoint is open to the internet.",
        )
    if uses_access_entries(design):
        found[ADMIN] = {
            "Type": "String",
            "Default": "",
            "AllowedPattern": r"|arn:[a-z-]+:iam::[0-9]{12}:role/.+",
            "Description": "IAM role for cluster admins. If empty, only the deployer is an admin",
        }
        if list_access_entries(design):
            found[ADMIN]["Description"] = (
                "IAM role for cluster admins, besides the listed roles. On a deployed stack, a "
                "change to or from a listed role fails. Change identity.roles instead"
            )
    return found | build_access_parameters(design)


def build_cluster_resources(draft: ExportDraft, net: TemplateNetwork) -> dict[str, Value]:
    """Build the cluster and its prerequisites. The log group comes first, or EKS creates it."""
    found = {
        CLUSTER_ROLE: _build_cluster_role(draft),
        **build_secrets_key(draft),
        **build_log_group(draft),
    }
    before = [LOGS] if LOGS in found else []
    if uses_auto_mode(draft.design):  # it launches nodes as soon as an add-on needs them
        zones, private = zones_in_use(draft.design), has_private_nodes(draft.design)
        before += net.list_egress_dependencies(zones, private=private)
    found[CLUSTER] = _build_cluster_resource(draft, net, before)
    if needs_oidc_provider(draft.design):
        reason = "Enables IAM roles for service accounts (IRSA)."
        properties = {
            "Url": get_att(CLUSTER, "OpenIdConnectIssuerUrl"),
            "ClientIdList": ["sts.amazonaws.com"],
        }
        found[OIDC] = draft.with_comment(
            build_cfn_resource("AWS::IAM::OIDCProvider", properties), "identity.irsa", reason
        )
    return found | build_api_ingress_rules(draft)


def _build_cluster_role(draft: ExportDraft) -> dict[str, Any]:
    design = draft.design
    names = ["AmazonEKSClusterPolicy"]
    if uses_auto_mode(design):
        names += [f"AmazonEKS{name}Policy" for name in _AUTO_MODE_POLICIES]
    if design.network.security_groups_for_pods or any(
        map(is_windows_pool, list_node_group_pools(design))
    ):
        names.append("AmazonEKSVPCResourceController")
    trusted = (
        build_service_trust_policy("eks.amazonaws.com", "sts:TagSession")
        if uses_auto_mode(design)
        else build_service_trust_policy("eks.amazonaws.com")
    )
    return build_cfn_resource(
        "AWS::IAM::Role",
        {
            "AssumeRolePolicyDocument": trusted,
            "ManagedPolicyArns": [build_managed_policy_arn(name) for name in names],
            "Policies": [build_tag_policy(design)] if has_auto_mode_tags(design) else None,
        },
    )


def _build_cluster_resource(draft: ExportDraft, net: TemplateNetwork, before: list[str]) -> Value:
    design = draft.design
    plane = design.control_plane
    properties = {
        "Name": design.name,
        "Version": ref(VERSION),
        "RoleArn": get_att(CLUSTER_ROLE, "Arn"),
        "ResourcesVpcConfig": _build_vpc_config(draft, net),
        "KubernetesNetworkConfig": _build_kubernetes_network_config(draft),
        "AccessConfig": _build_access_config(draft),
        "BootstrapSelfManagedAddons": draft.with_comment(
            False, "", "EKS add-ons are used instead. Changing this replaces the cluster."
        ),
        **_build_auto_mode_config(draft),
        "UpgradePolicy": _build_upgrade_policy(draft),
        "ControlPlaneScalingConfig": _build_scaling_tier_config(draft),
        "ZonalShiftConfig": {
            "Enabled": draft.with_comment(
                True, "control_plane.zonal_shift", "Shifts traffic away from an impaired AZ."
            )
        }
        if plane.zonal_shift
        else None,
        "EncryptionConfig": _build_encryption_config(draft),
        "Logging": _build_logging_config(draft),
        "RemoteNetworkConfig": _build_remote_network_config(draft),
        "DeletionProtection": draft.with_comment(
            plane.deletion_protection,
            "control_plane.deletion_protection",
            "Disable this before deleting the cluster."
            if plane.deletion_protection
            else "A single API call can delete the cluster.",
        ),
    }
    # A retained cluster would keep the stack's subnets from being deleted.
    return build_cfn_resource("AWS::EKS::Cluster", properties, depends_on=before)


def _build_vpc_config(draft: ExportDraft, net: TemplateNetwork) -> dict[str, Value]:
    endpoint = draft.design.control_plane.endpoint
    public = has_public_endpoint(draft.design)
    return drop_unset_properties(
        {
            "SubnetIds": _select_control_plane_subnets(net, limit_cluster_zones(draft.design)),
            "EndpointPrivateAccess": draft.with_comment(
                endpoint.private,
                "control_plane.endpoint.private",
                "Nodes reach the API inside the VPC."
                if endpoint.private
                else "Nodes use the public API endpoint.",
            ),
            "EndpointPublicAccess": draft.with_comment(
                public,
                "control_plane.endpoint.public",
                "The API is reachable from the internet, from the allowed CIDRs."
                if public
                else "No public endpoint. Run kubectl from a host that can reach the VPC.",
            ),
            "PublicAccessCidrs": ref(API_CIDRS) if public else None,
        }
    )


def _select_control_plane_subnets(net: TemplateNetwork, zones: tuple[str, ...]) -> list[Value]:
    """Select subnets for the control plane ENIs, preferring dedicated cluster subnets."""
    for roles in ((SubnetRole.CLUSTER,), (SubnetRole.PRIVATE,), (SubnetRole.PUBLIC,)):
        if found := net.select_subnets(*roles, zones=zones):
            return found
    return net.select_subnets(*SubnetRole, zones=zones)


def _build_kubernetes_network_config(draft: ExportDraft) -> dict[str, Value]:
    six = uses_ipv6(draft.design)
    reason = "Pods and Services use IPv6." if six else "Pods and Services use IPv4."
    found = get_service_cidr(draft.design)
    return drop_unset_properties(
        {
            "IpFamily": draft.with_comment("ipv6" if six else "ipv4", "network.ip_family", reason),
            "ServiceIpv4Cidr": draft.with_comment(
                found, "network.service_cidr", "Must not overlap the VPC CIDR."
            )
            if found
            else None,
            "ElasticLoadBalancing": {"Enabled": True} if uses_auto_mode(draft.design) else None,
        }
    )


def _build_access_config(draft: ExportDraft) -> dict[str, Value]:
    mode = draft.design.identity.eks_auth_mode
    reason = (
        "Only access entries grant cluster access."
        if mode == EksAuthMode.API
        else "The aws-auth ConfigMap can grant cluster access."
    )
    return {
        "AuthenticationMode": draft.with_comment(str(mode), "identity.eks_auth_mode", reason),
        "BootstrapClusterCreatorAdminPermissions": True,
    }


def _build_auto_mode_config(draft: ExportDraft) -> dict[str, Value]:
    """Build the Auto Mode settings. EKS requires compute, storage and load balancing together."""
    if not uses_auto_mode(draft.design):
        return {}
    reason = "Auto Mode manages nodes, volumes and load balancers, for a per-instance fee."
    compute: dict[str, Value] = {
        "Enabled": draft.with_comment(True, "autoscaling.engine", reason),
        "NodePools": list_built_in_node_pools(draft),
    }
    if has_built_in_node_pools(draft.design):
        compute["NodeRoleArn"] = get_att(NODE_ROLE, "Arn")
    return {"ComputeConfig": compute, "StorageConfig": {"BlockStorage": {"Enabled": True}}}


def _build_upgrade_policy(draft: ExportDraft) -> dict[str, Value]:
    kind = draft.design.control_plane.support_type
    reason = (
        "EKS upgrades the cluster when standard support ends. The default, EXTENDED, costs 6x."
        if kind == SupportType.STANDARD
        else "The cluster fee rises to 6x when standard support ends."
    )
    return {"SupportType": draft.with_comment(kind.upper(), "control_plane.support_type", reason)}


def _build_scaling_tier_config(draft: ExportDraft) -> dict[str, Value] | None:
    tier = TIERS.get(draft.design.control_plane.tier)
    reason = "Provisioned control plane, billed by the hour."
    return {"Tier": draft.with_comment(tier, "control_plane.tier", reason)} if tier else None


def _build_encryption_config(draft: ExportDraft) -> list[dict[str, Value]] | None:
    stated = get_secrets_key_arn(draft.design)
    if stated:
        arn: Value = draft.with_comment(
            reject_dynamic_reference(stated), "security.kms_key", "Existing KMS key."
        )
    elif creates_kms_key(draft.design):
        arn = get_att(KEY, "Arn")
    else:
        return None
    return [{"Provider": {"KeyArn": arn}, "Resources": ["secrets"]}]


def _build_logging_config(draft: ExportDraft) -> dict[str, Value] | None:
    kinds = sorted({str(kind) for kind in draft.design.control_plane.logs})
    if not kinds:
        return None
    types = [{"Type": kind} for kind in kinds]
    noted = draft.with_comment(types, "control_plane.logs", "Control plane logs are billed per GB.")
    return {"ClusterLogging": {"EnabledTypes": noted}}


def _build_remote_network_config(draft: ExportDraft) -> dict[str, Value] | None:
    if not allows_hybrid_nodes(draft.design):
        return None
    networks = list(draft.design.network.remote_networks)
    noted = draft.with_comment(
        [{"Cidrs": networks}], "network.remote_networks", "CIDRs of hybrid nodes outside AWS."
    )
    return {"RemoteNodeNetworks": noted}
