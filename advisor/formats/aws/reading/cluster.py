"""Read the EKS cluster's version, logging, encryption and API access."""

from __future__ import annotations

import re
from ipaddress import ip_network
from typing import Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import (
    ResourceImport,
    explain_unknown_value,
    logical_id_to_slug,
)
from advisor.formats.aws.reading.managed_capabilities import record_capabilities
from advisor.formats.aws.reading.protections import compare_flow_log_retention, read_log_encryption
from advisor.formats.aws.resource_types import (
    LOG_GROUP,
    VPC,
)
from advisor.formats.aws.resources import AwsResource
from advisor.formats.import_result import Place
from advisor.formats.reader_context import parse_cidr, slugify_name
from advisor.model.vocabulary import (
    ControlPlaneLog,
    ControlPlaneTier,
    EksAuthMode,
    EtcdTopology,
    IpFamily,
    SupportType,
    Tool,
)

CONTROL_PLANE_LOG_GROUP: Final = re.compile(r"/aws/eks/([^/]+)/cluster")
_OPEN_CIDRS: Final = ["0.0.0.0/0"]
_TIERS: Final = {f"tier-{tier}": tier.value for tier in ControlPlaneTier} | {
    "standard": ControlPlaneTier.STANDARD.value
}
_HTTPS: Final = 443


def read_cluster(context: ResourceImport) -> None:
    """Read the cluster resource, except for its region and subnets."""
    record, cluster = context.record, context.cluster
    read_name(context, cluster.get("Name"))
    if (tool := context.resources.evidence.tool) is Tool.CLOUDFORMATION:
        reason = "the input is a CloudFormation template"
        record.infer("provisioner.tool", tool.value, cluster.place, reason)
    record.infer("control_plane.managed", True, cluster.place, "this is an EKS cluster")
    topology = EtcdTopology.MANAGED.value
    record.infer("etcd.topology", topology, cluster.place, "EKS manages etcd")
    _read_kubernetes_version(context)
    _read_control_plane_options(context)
    _read_logging(context)
    _read_secrets_encryption(context)
    _read_endpoint_access(context)
    _read_ip_family_and_service_cidr(context)
    _read_remote_and_peer_cidrs(context)
    capabilities = context.find_cluster_resources("AWS::EKS::Capability")
    record_capabilities(record, (capability.get("Type") for capability in capabilities))
    for name in ("RoleArn", "BootstrapSelfManagedAddons", "StorageConfig"):
        cluster.get(name).mark_all_read()
    cluster.get("ResourcesVpcConfig", "SubnetIds").mark_all_read()
    cluster.get("KubernetesNetworkConfig", "ElasticLoadBalancing").mark_all_read()


def read_name(context: ResourceImport, name: PropertyValue) -> None:
    """Read the cluster name, falling back to the logical ID if the name is unknown."""
    written = name.nonempty_text() or ""
    slug = slugify_name(written)
    if slug and slug == written:
        context.read("name", slug, name)
        return
    reason = "the cluster name, reduced to lowercase letters, digits and hyphens"
    if not slug:
        slug = logical_id_to_slug(context.cluster.name) or "cluster"
        reason = (
            f"{explain_unknown_value(name) if name else 'no cluster name is set'}; using the "
            f"resource name"
        )
    context.record.infer("name", slug, name.stated, reason)


def _read_kubernetes_version(context: ResourceImport) -> None:
    version, path = context.cluster.get("Version"), "kubernetes.version"
    if version.nonempty_text():
        context.read(path, str(version.nonempty_text()).removeprefix("v"), version)
        return
    default = context.fact("default_kubernetes")
    if version:
        reason = f"{explain_unknown_value(version)}; assuming the EKS default version"
        context.record.assume(path, default, reason, version.stated)
    else:
        reason = f"not set, so a cluster keeps the version it was created with; assuming {default}"
        context.record.assume(path, default, reason, version.place)


def _read_control_plane_options(context: ResourceImport) -> None:
    cluster = context.cluster
    support = cluster.get("UpgradePolicy", "SupportType")
    kinds = {kind.upper(): kind.value for kind in SupportType}
    reason = "not set; EKS defaults to EXTENDED"
    context.choose(
        "control_plane.support_type",
        support,
        kinds.get(support.nonempty_text() or ""),
        SupportType.EXTENDED.value,
        reason,
    )
    tier = cluster.get("ControlPlaneScalingConfig", "Tier")
    reason = "not set; EKS defaults to the standard tier"
    context.choose(
        "control_plane.tier",
        tier,
        _TIERS.get(tier.nonempty_text() or ""),
        ControlPlaneTier.STANDARD.value,
        reason,
    )
    shift = cluster.get("ZonalShiftConfig", "Enabled")
    context.flag("control_plane.zonal_shift", shift, False, "disabled by default")
    protection = cluster.get("DeletionProtection")
    context.flag("control_plane.deletion_protection", protection, False, "disabled by default")
    mode = cluster.get("AccessConfig", "AuthenticationMode")
    known = {member.value for member in EksAuthMode}
    reason = "not set; EKS defaults to CONFIG_MAP"
    context.choose(
        "identity.eks_auth_mode",
        mode,
        mode.nonempty_text() if mode.nonempty_text() in known else None,
        EksAuthMode.CONFIG_MAP.value,
        reason,
    )
    creator_admin = cluster.get("AccessConfig", "BootstrapClusterCreatorAdminPermissions")
    if creator_admin.flag() is False:
        context.read("identity.creator_admin", False, creator_admin)


def _read_logging(context: ResourceImport) -> None:
    known = [log.value for log in ControlPlaneLog]
    listed, enabled = find_enabled_log_types(context.cluster)
    log_types = [kind for kind in known if kind in enabled]
    context.choose(
        "control_plane.logs",
        listed,
        log_types if log_types or listed.value == [] else None,
        [],
        "control plane logging is disabled by default",
    )
    path = "observability.log_retention_days"
    group = _find_control_plane_log_group(context)
    # A log group that EKS creates is not in the files, and has no key.
    if group or not log_types:
        read_log_encryption(context, group)
    if group:
        days = group.get("RetentionInDays")
        if days.integer():
            context.read(path, days.integer(), days)
        else:
            reason = "no retention period is set, so the logs never expire"
            context.record.default(path, None, reason, group.place)
        group.get("KmsKeyId").mark_all_read()
        compare_flow_log_retention(context, days.integer() or None)
    elif log_types:
        reason = "EKS creates the log group without a retention period"
        context.record.default(path, None, reason, listed.place)
        compare_flow_log_retention(context, None)


def _find_control_plane_log_group(context: ResourceImport) -> AwsResource | None:
    name = context.cluster.get("Name").placeholder_text()
    for group in context.resources.find_by_type(LOG_GROUP):
        # If the name is unresolved, only its references are available for matching.
        text = group.get("LogGroupName").placeholder_text()
        is_named_after_cluster = name in text or context.cluster.reference.text in text
        if text.startswith(("/aws/eks/", "${")) and is_named_after_cluster:
            return group
    return None


def find_enabled_log_types(cluster: AwsResource) -> tuple[PropertyValue, list[str | None]]:
    """Return the node that lists the log types, and the enabled types.

    Custom resources use the EKS API's structure or a plain list of names.
    """
    sections = cluster.get("Logging", "ClusterLogging")
    if named := cluster.get("EnabledClusterLoggingTypes"):
        return named, [*named.texts()]
    if isinstance(sections.value, list):
        enabled = [
            section for section in sections.items() if section.get("Enabled").flag() is not False
        ]
        return sections, [text for section in enabled for text in section.get("Types").texts()]
    listed = sections.get("EnabledTypes")
    return listed, [entry.get("Type").nonempty_text() for entry in listed.items()]


def _read_secrets_encryption(context: ResourceImport) -> None:
    listed = context.cluster.get("EncryptionConfig")
    path = "security.secrets_encryption"
    for config in listed.items():
        key = config.get("Provider", "KeyArn")
        config.get("Resources").mark_all_read()
        if not key:
            continue
        context.read(path, True, key)
        if key.nonempty_text():
            context.read("security.kms_key", key.nonempty_text(), key)
        elif (created_key := context.resources.find_referenced(key, "AWS::KMS::Key")) is not None:
            context.resources.mark_resource_read(created_key)
            _mark_key_aliases_read(context, created_key.place)
        else:
            reason = (
                f"{explain_unknown_value(key)}; without the existing key's ARN, an export creates "
                f"a new key"
            )
            context.record.record_unsupported(key.stated, key.placeholder_text(), reason)
        return
    reason = "no customer managed key is set; EKS encrypts its storage with an AWS owned key"
    context.record.default(path, False, reason, listed.place)


def _mark_key_aliases_read(context: ResourceImport, key: Place) -> None:
    for alias in context.resources.find_by_type("AWS::KMS::Alias"):
        target = context.resources.find_by_reference(alias.get("TargetKeyId").reference)
        if target is not None and target.place == key:
            context.resources.mark_resource_read(alias)


def _read_endpoint_access(context: ResourceImport) -> None:
    vpc, path = context.cluster.get("ResourcesVpcConfig"), "control_plane.endpoint"
    public = vpc.get("EndpointPublicAccess")
    context.flag(f"{path}.public", public, True, "the public endpoint is enabled by default")
    private = vpc.get("EndpointPrivateAccess")
    context.flag(f"{path}.private", private, False, "the private endpoint is disabled by default")
    allowlist = vpc.get("PublicAccessCidrs")
    cidrs = [text for entry in allowlist.items() if (text := parse_cidr(entry))]
    reason = "not set; EKS defaults to 0.0.0.0/0"
    context.choose(f"{path}.public_cidrs", allowlist, cidrs or None, _OPEN_CIDRS, reason)


def _read_ip_family_and_service_cidr(context: ResourceImport) -> None:
    config = context.cluster.get("KubernetesNetworkConfig")
    family = config.get("IpFamily")
    names = {member.value for member in IpFamily}
    name = family.nonempty_text() if family.nonempty_text() in names else None
    context.choose("network.ip_family", family, name, IpFamily.IPV4.value, "EKS defaults to IPv4")
    service = config.get("ServiceIpv4Cidr")
    if cidr := parse_cidr(service):
        context.read("network.service_cidr", cidr, service)


def _read_remote_and_peer_cidrs(context: ResourceImport) -> None:
    listed = context.cluster.get("RemoteNetworkConfig", "RemoteNodeNetworks")
    remote_cidrs = [
        text
        for remote in listed.items()
        for entry in remote.get("Cidrs").items()
        if (text := parse_cidr(entry))
    ]
    if remote_cidrs:
        context.read("network.remote_networks", remote_cidrs, listed)
    peers, place = [], None
    blocks = context.resources.find_by_type(VPC, "AWS::EC2::VPCCidrBlock")
    vpcs = (parse_cidr(block.get("CidrBlock")) for block in blocks)
    own = [ip_network(vpc_cidr, strict=False) for vpc_cidr in vpcs if vpc_cidr]
    for rule in context.resources.find_by_type("AWS::EC2::SecurityGroupIngress"):
        group = rule.get("GroupId").reference
        if group is None or group.attribute != "ClusterSecurityGroupId":
            continue
        if rule.get("FromPort").integer() != _HTTPS:
            continue
        cidr = parse_cidr(rule.get("CidrIp")) or parse_cidr(rule.get("CidrIpv6"))
        if cidr is not None:
            context.resources.mark_resource_read(rule)
            network = ip_network(cidr, strict=False)
            # A rule for the VPC itself or for every address names no other network.
            if (
                cidr not in remote_cidrs
                and network.prefixlen
                and not any(map(network.overlaps, own))
            ):
                peers.append(cidr)
                place = place or rule.place
    if place is not None:
        reason = "CIDRs that are allowed to reach the private API endpoint"
        context.record.infer("network.peer_cidrs", peers, place, reason)
