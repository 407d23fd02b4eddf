"""Describe a ClusterConfig as the AWS resources that eksctl creates (pkg/cfn/builder).

The shared reader derives the declarations from them. The design has its own reader, because eksctl
has its own defaults. Values that eksctl looks up or generates are unknown here.
"""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws import resource_types
from advisor.formats.aws.builder import Located, ResourceBuilder
from advisor.formats.aws.cluster_import import declare_resources
from advisor.formats.aws.evidence import Evidence
from advisor.formats.aws.policies import build_service_trust
from advisor.formats.aws.values import ResourceReference
from advisor.formats.aws.view_values import SET_BY_TOOL, ViewConverter
from advisor.formats.eksctl.draft import EksctlImportContext
from advisor.formats.eksctl.node_resources import add_node_group
from advisor.formats.import_result import DECLARED
from advisor.formats.reader_context import DocumentView
from advisor.model.vocabulary import Tool

_CONVERT: Final = ViewConverter()
_IRSA_KEYS: Final = (
    "serviceAccountRoleARN",
    "attachPolicyARNs",
    "attachPolicy",
    "wellKnownPolicies",
)
_ROLE_TAGS: Final = {
    "public": "kubernetes.io/role/elb",
    "private": "kubernetes.io/role/internal-elb",
}
_UNLISTED_TYPES: Final = frozenset(
    {resource_types.ROUTE, resource_types.LOG_GROUP, resource_types.INGRESS_RULE}
)
_TRUSTS_OIDC_PROVIDER: Final = {
    "Statement": [
        {
            "Effect": "Allow",
            "Action": "sts:AssumeRoleWithWebIdentity",
            "Principal": {"Federated": SET_BY_TOOL},
        }
    ]
}


def read_declarations(case: EksctlImportContext) -> None:
    """Record ``origin.declared``. Call this last, because it marks fields as read."""
    config, builder = case.config, ResourceBuilder()
    cluster = _add_cluster(case, builder)
    _add_subnets(case, builder)
    _add_access(config, builder)
    _add_addons(config, builder)
    _add_fargate_profiles(config, builder)
    roles = _add_service_account_roles(config, builder)
    groups = [
        (group, key == "managedNodeGroups")
        for key in ("managedNodeGroups", "nodeGroups")
        for group in config.get(key).items()
        if group.mapping()
    ]
    for group, managed in groups:
        add_node_group(case, builder, group, cluster, roles, managed=managed)
    region = config.get("metadata", "region").word() or ""
    evidence = Evidence(
        Tool.EKSCTL,
        region,
        _UNLISTED_TYPES,
        installs_addons_separately=True,
    )
    declare_resources(builder.build(evidence), case.record, case.catalog)

    # These settings become a ConfigMap and security group rules, which the shared reader lacks.
    declared = case.record.tree["origin"]["declared"]
    if (mappings := config.get("iamIdentityMappings")).value:
        case.record.read(f"{DECLARED}.aws_auth_mappings", True, mappings.place)
    for node_group, (group, _) in zip(declared.get("node_groups", ()), groups, strict=True):
        ssh = group.get("ssh")
        node_group["ssh_open"] = ssh.mapping() and not ssh.get("sourceSecurityGroupIds").texts()


def _add_cluster(case: EksctlImportContext, builder: ResourceBuilder) -> ResourceReference:
    config = case.config
    metadata, network = config.get("metadata"), config.get("kubernetesNetworkConfig")
    disabled = config.get("addonsConfig", "disableDefaultAddons")
    auto_mode = {"Enabled": case.auto_mode or None}
    properties = {
        "Name": _CONVERT.text(metadata.get("name")),
        "RoleArn": _CONVERT.text(config.get("iam", "serviceRoleARN")),
        "Version": _CONVERT.minor_version(metadata.get("version")) or SET_BY_TOOL,
        "Tags": _CONVERT.tags(metadata.get("tags")),
        "BootstrapSelfManagedAddons": Located(False, disabled.place) if disabled.flag() else None,
        "AccessConfig": {
            "AuthenticationMode": _CONVERT.text(config.get("accessConfig", "authenticationMode"))
        },
        "UpgradePolicy": {"SupportType": _CONVERT.text(config.get("upgradePolicy", "supportType"))},
        "ControlPlaneScalingConfig": {
            "Tier": _CONVERT.text(config.get("controlPlaneScalingConfig", "tier"))
        },
        "Logging": {"ClusterLogging": {"EnabledTypes": _convert_log_types(config)}},
        "ResourcesVpcConfig": {
            "SubnetIds": SET_BY_TOOL,
            "PublicAccessCidrs": _CONVERT.texts(config.get("vpc", "publicAccessCIDRs")),
        },
        "KubernetesNetworkConfig": {
            "IpFamily": _CONVERT.text(network.get("ipFamily"), str.lower),
            "ServiceIpv4Cidr": _CONVERT.text(network.get("serviceIPv4CIDR")),
            "ElasticLoadBalancing": auto_mode,
        },
        "RemoteNetworkConfig": {
            name: _CONVERT.elements(
                config.get("remoteNetworkConfig", key),
                lambda remote: {"Cidrs": _CONVERT.texts(remote.get("cidrs")) or []},
            )
            for name, key in (
                ("RemoteNodeNetworks", "remoteNodeNetworks"),
                ("RemotePodNetworks", "remotePodNetworks"),
            )
        },
        "StorageConfig": {"BlockStorage": auto_mode},
        "ComputeConfig": _convert_compute_config(config) if case.auto_mode else None,
    }
    return builder.add("cluster", resource_types.EKS_CLUSTER, metadata.place, properties)


def _convert_log_types(config: DocumentView) -> Located | None:
    types = config.get("cloudWatch", "clusterLogging", "enableTypes")
    if not {"all", "*"}.isdisjoint(types.texts()):
        return Located(SET_BY_TOOL, types.place)
    return _CONVERT.elements(types, lambda name: {"Type": _CONVERT.text(name)})


def _convert_compute_config(config: DocumentView) -> Located:
    settings = config.get("autoModeConfig")
    pools = settings.get("nodePools")
    # eksctl enables both built-in NodePools by default, and creates the role if they need one.
    needs_role = bool(pools.texts()) or not pools
    compute = {
        "Enabled": True,
        "NodePools": _CONVERT.texts(pools) or ["general-purpose", "system"],
        "NodeRoleArn": _CONVERT.text(settings.get("nodeRoleARN"))
        or (ResourceReference(0, "auto-mode-node-role", "Arn") if needs_role else None),
    }
    return Located(compute, settings.place)


def _add_subnets(case: EksctlImportContext, builder: ResourceBuilder) -> None:
    """Add one subnet of each kind that eksctl creates in every AZ, for the sake of its tags."""
    if case.existing_vpc:
        return
    tags = case.config.get("metadata", "tags")
    for side, role_tag in _ROLE_TAGS.items():
        keys = [role_tag, *(key for key in tags.non_null_keys() if tags.get(key).word())]
        properties = {
            "MapPublicIpOnLaunch": side == "public",
            "Tags": [{"Key": key, "Value": SET_BY_TOOL} for key in keys],
        }
        builder.add(f"subnet.{side}", resource_types.SUBNET, tags.place, properties)


def _add_access(config: DocumentView, builder: ResourceBuilder) -> None:
    for index, entry in enumerate(config.get("accessConfig", "accessEntries").items()):
        principal = entry.get("principalARN")
        properties: dict[str, Any] = {
            "PrincipalArn": _CONVERT.text(principal),
            "Type": _CONVERT.text(entry.get("type")),
            "KubernetesGroups": _CONVERT.texts(entry.get("kubernetesGroups")),
            "Username": _CONVERT.text(entry.get("kubernetesUsername")),
            "AccessPolicies": _CONVERT.access_policies(entry.get("accessPolicies")),
        }
        name = f"entry{index}.{(principal.word() or '').rpartition('/')[2]}"
        builder.add(name, resource_types.ACCESS_ENTRY, entry.place, properties)
    for index, association in enumerate(config.get("iam", "podIdentityAssociations").items()):
        account = association.get("serviceAccountName")
        if account.word():
            role = _build_role_properties(association, "permissionPolicyARNs", "permissionPolicy")
            role["AssumeRolePolicyDocument"] = build_service_trust("pods.eks", "sts:TagSession")
            properties = {
                "ServiceAccount": _CONVERT.text(account),
                "Namespace": _CONVERT.text(association.get("namespace")) or SET_BY_TOOL,
                "RoleArn": _CONVERT.text(association.get("roleARN"))
                or builder.add(
                    f"pod-role{index}.{account.word()}",
                    resource_types.ROLE,
                    association.place,
                    role,
                ),
            }
            kind = resource_types.POD_IDENTITY_ASSOCIATION
            builder.add(f"association{index}", kind, association.place, properties)


def _add_service_account_roles(
    config: DocumentView, builder: ResourceBuilder
) -> dict[str, ResourceReference]:
    """Add the IRSA roles, and return those that have a fixed name."""
    by_name = {}
    for index, account in enumerate(config.get("iam", "serviceAccounts").items()):
        role_name = account.get("roleName").word()
        properties = _build_role_properties(account, "attachPolicyARNs", "attachPolicy") | {
            "AssumeRolePolicyDocument": _TRUSTS_OIDC_PROVIDER,
            "Description": account.get("metadata", "name").word(),
        }
        name = f"irsa-role{index}.{role_name or account.get('metadata', 'name').word()}"
        role = builder.add(name, resource_types.ROLE, account.place, properties)
        if role_name and not account.get("attachRoleARN"):
            by_name[role_name] = role
    return by_name


def _build_role_properties(owner: DocumentView, arns_key: str, policy_key: str) -> dict[str, Any]:
    well_known, inline = owner.get("wellKnownPolicies"), owner.get(policy_key)
    policies: list[Any] = [
        {"PolicyName": key} for key in well_known.non_null_keys() if well_known.get(key).flag()
    ]
    if inline.mapping():
        policies.append({"PolicyDocument": Located(inline.value, inline.place)})
    return {"ManagedPolicyArns": _CONVERT.texts(owner.get(arns_key)), "Policies": policies or None}


def _add_addons(config: DocumentView, builder: ResourceBuilder) -> None:
    for index, addon in enumerate(config.get("addons").items()):
        if addon.get("name").word():
            properties = {
                "AddonName": _CONVERT.text(addon.get("name"), str.lower),
                "AddonVersion": addon.get("version").word(),
                "ConfigurationValues": _CONVERT.text(addon.get("configurationValues")),
                **_convert_addon_credentials(config, addon),
            }
            builder.add(f"addon{index}", resource_types.ADDON, addon.place, properties)
    karpenter = config.get("karpenter")
    if karpenter.mapping():
        properties = {
            "Chart": "karpenter",
            "Version": karpenter.get("version").word(),
            "Namespace": "karpenter",
            "Values": SET_BY_TOOL,
        }
        builder.add("karpenter", resource_types.HELM_RELEASES[0], karpenter.place, properties)


def _convert_addon_credentials(config: DocumentView, addon: DocumentView) -> dict[str, Any]:
    pod_identity = {"PodIdentityAssociations": [{"RoleArn": SET_BY_TOOL}]}
    if (
        addon.get("podIdentityAssociations")
        or addon.get("useDefaultPodIdentityAssociations").flag()
    ):
        return pod_identity
    # With an OIDC provider, eksctl creates the recommended role for an add-on by itself.
    if any(addon.get(key) for key in _IRSA_KEYS) or config.get("iam", "withOIDC").flag():
        return {
            "ServiceAccountRoleArn": _CONVERT.text(addon.get("serviceAccountRoleARN"))
            or SET_BY_TOOL
        }
    needs_role = (addon.get("name").word() or "").endswith(("vpc-cni", "csi-driver"))
    is_automatic = config.get("addonsConfig", "autoApplyPodIdentityAssociations").flag()
    return pod_identity if needs_role and is_automatic else {}


def _add_fargate_profiles(config: DocumentView, builder: ResourceBuilder) -> None:
    for index, profile in enumerate(config.get("fargateProfiles").items()):
        properties = {
            "FargateProfileName": _CONVERT.text(profile.get("name")) or "fargate",
            "Selectors": _CONVERT.fargate_selectors(profile.get("selectors")),
        }
        builder.add(f"profile{index}", resource_types.FARGATE_PROFILE, profile.place, properties)
