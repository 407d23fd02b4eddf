"""Record all declarations, starting with those of the cluster itself."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from advisor.formats.aws.declarations.access import declare_access
from advisor.formats.aws.declarations.addons import declare_addons
from advisor.formats.aws.declarations.connections import has_explicit_connections
from advisor.formats.aws.declarations.controller_keys import declare_controller_keys
from advisor.formats.aws.declarations.endpoints import declare_endpoints
from advisor.formats.aws.declarations.gateways import declare_gateways
from advisor.formats.aws.declarations.interruption_queue import declare_interruption_queue
from advisor.formats.aws.declarations.key_users import declare_key_users
from advisor.formats.aws.declarations.node_groups import declare_node_group
from advisor.formats.aws.declarations.node_identity import declare_node_identity
from advisor.formats.aws.declarations.node_ports import declare_api_sources, declare_node_ports
from advisor.formats.aws.declarations.node_traffic import declare_node_traffic
from advisor.formats.aws.declarations.pod_roles import declare_pod_roles
from advisor.formats.aws.declarations.recorder import (
    AUTO_MODE_CAPABILITIES,
    EBS_DRIVER_MARKERS,
    UNREAD,
    DeclarationRecorder,
    describe_fargate_selectors,
    read_text,
)
from advisor.formats.aws.declarations.rejected_values import declare_rejected_values
from advisor.formats.aws.declarations.routes import declare_routes
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.cluster import CONTROL_PLANE_LOG_GROUP, find_enabled_log_types
from advisor.formats.aws.reading.context import ResourceImport, list_subnet_keys, logical_id_to_slug
from advisor.formats.aws.reading.controllers import KARPENTER_DISCOVERY_TAG
from advisor.formats.aws.resource_types import (
    ADDON,
    FARGATE_PROFILE,
    LOG_GROUP,
    NODES,
    POD_IDENTITY_ASSOCIATION,
    SOFTWARE,
    SUBNET,
)
from advisor.formats.aws.resources import (
    AwsResource,
    AwsResources,
    list_tag_keys,
)
from advisor.formats.aws.values import AzIndex
from advisor.formats.aws.view_values import SET_BY_TOOL
from advisor.formats.importing.node_groups import ImportedNodeGroup
from advisor.model.vocabulary import SubnetRole

AUTO_MODE_SWITCHES: Final = (
    ("ComputeConfig", "Enabled"),
    ("StorageConfig", "BlockStorage", "Enabled"),
    ("KubernetesNetworkConfig", "ElasticLoadBalancing", "Enabled"),
)
"""The cluster properties that enable each of ``AUTO_MODE_CAPABILITIES``."""


def read_declarations(context: ResourceImport, groups: Sequence[ImportedNodeGroup]) -> None:
    """Record ``origin.declared``. Call this last, because it marks properties as read."""
    declared = DeclarationRecorder(context.record, context.cluster.place)
    _declare_cluster(context, declared)
    _declare_cluster_zones(context, declared)
    _declare_log_group(context, declared)
    _declare_karpenter_subnets(context, declared)
    _declare_auto_mode(context.cluster, declared)
    declare_access(context, declared)
    declare_addons(context, declared)
    declare_routes(context, declared)
    declare_endpoints(context, declared)
    declare_gateways(context.resources, declared)
    by_place = {resource.place: resource for resource in context.resources.all}
    for group in groups:
        declare_node_group(context.resources, declared, by_place[group.place], group)
    for profile in context.find_cluster_resources(FARGATE_PROFILE):
        _declare_fargate_profile(context, declared, profile)
    group_resources = [by_place[group.place] for group in groups]
    declare_key_users(context, declared, list(zip(groups, group_resources, strict=True)))
    declare_controller_keys(context, declared)
    declare_rejected_values(context, declared, group_resources)
    declare_api_sources(context.resources, declared, context.cluster)
    declare_node_ports(context.resources, declared, group_resources)
    declare_node_traffic(context, declared, group_resources)
    declare_node_identity(context, declared)
    declare_pod_roles(context, declared)
    declare_interruption_queue(context, declared)


def _declare_cluster(context: ResourceImport, declared: DeclarationRecorder) -> None:
    resources, cluster = context.resources, context.cluster
    declared.set("complete", _is_complete(context, *SOFTWARE))
    declared.set("eks_resources_complete", _is_complete(context, ADDON, POD_IDENTITY_ASSOCIATION))
    name, tags = cluster.get("Name"), cluster.get("Tags")
    declared.set("cluster_name", read_text(name), name.stated)
    declared.set("cluster_tags", UNREAD if tags.is_unresolved else list_tag_keys(tags), tags.stated)
    bootstrap = cluster.get("BootstrapSelfManagedAddons")
    declared.set(
        "default_addons", UNREAD if bootstrap.is_unresolved else bootstrap.flag(), bootstrap.stated
    )
    declared.set("mentions_ebs_driver", _mentions_ebs_driver(resources))
    subnets = resources.find_by_type(SUBNET)
    keys = [list_tag_keys(subnet.get("Tags")) for subnet in subnets]
    unknown = any(subnet.get("Tags").is_unresolved for subnet in subnets) or any(
        key.startswith("${") for listed in keys for key in listed
    )
    if subnets and not unknown:
        relevant = ("kubernetes.io/role/", "karpenter.sh/")
        relevant_keys = {key for listed in keys for key in listed if key.startswith(relevant)}
        declared.set("subnet_tags", sorted(relevant_keys), subnets[0].place)
        tagged = filter(None, (subnet.tag(KARPENTER_DISCOVERY_TAG) for subnet in subnets))
        values = {tag.text() for tag in tagged}
        if None not in values and has_explicit_connections(resources):
            declared.set("subnet_discovery_values", sorted(filter(None, values)))
    else:
        declared.set("subnet_tags", UNREAD)


def _declare_cluster_zones(context: ResourceImport, declared: DeclarationRecorder) -> None:
    """Record in how many AZs the cluster's subnets can be, unless they may all be in one."""
    listed = context.cluster.get("ResourcesVpcConfig", "SubnetIds")
    if context.cluster.get("OutpostConfig"):  # a local cluster runs in the AZ of its rack
        return
    if not listed or listed.value is SET_BY_TOOL:
        return
    subnets = list(listed.items())
    zones = [_identify_zone(context, subnet) for subnet in subnets]
    known = set(zones) - {None}
    most = len(known) + zones.count(None)
    # An unknown value can stand for several subnets.
    is_counted = not any(each.is_unresolved and not each.reference for each in (listed, *subnets))
    if len(known) > 1 or (is_counted and most <= 1):
        declared.set("cluster_zones", most, listed.stated)
    elif not context.resources.evidence.is_deployed:
        declared.set("cluster_zones", UNREAD)


def _identify_zone(context: ResourceImport, subnet: PropertyValue) -> str | AzIndex | None:
    """Return what tells the AZ of a subnet from other AZs, or None if that is unknown."""
    if resource := context.resources.find_referenced(subnet, SUBNET):
        zone = resource.get("AvailabilityZone") or resource.get("AvailabilityZoneId")
        return zone.value if isinstance(zone.value, AzIndex) else zone.nonempty_text()
    record = context.resources.evidence.network_record
    recorded = record.network.subnets if record else ()
    return next((each.zone for each in recorded if each.id and each.id == subnet.text()), None)


def _declare_log_group(context: ResourceImport, declared: DeclarationRecorder) -> None:
    cluster = context.cluster
    if context.resources.evidence.is_deployed or not any(find_enabled_log_types(cluster)[1]):
        return
    for group in context.resources.find_by_type(LOG_GROUP):
        name = group.get("LogGroupName").placeholder_text()
        match = CONTROL_PLANE_LOG_GROUP.fullmatch(name)
        if match and group.is_created and _is_named_after(match[1], group, cluster):
            declared.set("log_group_after_cluster", True, group.place)


def _is_named_after(name: str, group: AwsResource, cluster: AwsResource) -> bool:
    """Whether a log group has the cluster's name, and can be created only after the cluster."""
    if name == cluster.reference.text:
        return True
    return cluster.name in group.depends_on() and name == cluster.get("Name").placeholder_text()


def _declare_karpenter_subnets(context: ResourceImport, declared: DeclarationRecorder) -> None:
    without_egress = {
        imported.key
        for imported in context.layout.subnets
        if imported.role is SubnetRole.PUBLIC and imported.assigns_public_ip is False
    }
    for subnet in context.resources.find_by_type(SUBNET):
        tag = subnet.tag(KARPENTER_DISCOVERY_TAG)
        if tag and tag.nonempty_text() and f"{subnet.document}/{subnet.name}" in without_egress:
            declared.set("karpenter_subnets_without_egress", True, tag.stated)
            return


def _mentions_ebs_driver(resources: AwsResources) -> bool:
    """Whether the name or properties of any resource refer to the EBS CSI driver."""
    return any(
        marker in resource.name or resources.mentions(resource, marker)
        for resource in resources.all
        for marker in EBS_DRIVER_MARKERS
    )


def _is_complete(context: ResourceImport, *types: str) -> bool:
    """Whether the source has the cluster, and shows and names all software of these types."""
    resources = context.resources
    name_keys = {ADDON: "AddonName", POD_IDENTITY_ASSOCIATION: "ServiceAccount"}
    names = (
        resource.get(name_keys.get(resource.kind, "Chart"))
        for resource in resources.find_by_type(*types)
    )
    return (
        context.cluster in resources.all
        and resources.evidence.is_complete(*types, *NODES)
        and all(name.nonempty_text() for name in names)
    )


def _declare_auto_mode(cluster: AwsResource, declared: DeclarationRecorder) -> None:
    compute = cluster.get("ComputeConfig")
    if not any(cluster.properties.is_unknown_at(*keys) for keys in AUTO_MODE_SWITCHES):
        switches = zip(AUTO_MODE_CAPABILITIES, AUTO_MODE_SWITCHES, strict=True)
        enabled = [name for name, keys in switches if cluster.get(*keys).flag()]
        declared.set("auto_mode_enabled", enabled, compute.stated)
    else:
        declared.set("auto_mode_enabled", UNREAD)
    if compute.get("Enabled").flag():
        pools, role = compute.get("NodePools"), compute.get("NodeRoleArn")
        names = pools.known_texts()
        declared.set("auto_mode_node_pools", UNREAD if names is None else names, pools.stated)
        has_role = bool(role.reference or role.nonempty_text())
        declared.set("auto_mode_node_role", UNREAD if role.unknown else has_role, role.stated)


def _declare_fargate_profile(
    context: ResourceImport, declared: DeclarationRecorder, profile: AwsResource
) -> None:
    name, listed = profile.get("FargateProfileName").nonempty_text() or "", profile.get("Selectors")
    selectors = [
        (
            None
            if selector.is_unknown_at("Namespace")
            else selector.get("Namespace").nonempty_text() or "",
            bool(selector.get("Labels").value),
        )
        for selector in listed.items()
    ]
    subnets = context.layout.find_subnets(list_subnet_keys(profile.get("Subnets")))
    fields: dict[str, Any] = {
        "reserved_name": name.startswith("eks-"),
        "public_subnets": any(subnet.role is SubnetRole.PUBLIC for subnet in subnets),
    }
    if not listed.is_unresolved:
        fields |= describe_fargate_selectors(selectors)
    declared.add(
        "fargate_profiles", name or logical_id_to_slug(profile.name), profile.place, fields
    )
