"""Declare a node group and its launch template."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from advisor.formats.aws.declarations.node_limits import has_unused_spot_options
from advisor.formats.aws.declarations.recorder import (
    UNREAD,
    USER_DATA_FIELDS,
    DeclarationRecorder,
    Fields,
    describe_user_data,
    read_text,
)
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.launch_settings import find_launch_data, get_template_specification
from advisor.formats.aws.reading.node_volumes import find_pod_data_device, find_volume_mapping
from advisor.formats.aws.resource_types import EKS_CLUSTER, NODEGROUP
from advisor.formats.aws.resources import AwsResource, AwsResources, list_tag_keys
from advisor.formats.aws.view_values import SET_BY_TOOL
from advisor.formats.import_result import Place, ValueOrigin
from advisor.formats.importing.node_groups import ROOT_DEVICES, ImportedNodeGroup
from advisor.model.vocabulary import ImageFamily

_CLUSTER_TAG: Final = "kubernetes.io/cluster/"
_AUTOSCALER_TAG: Final = "k8s.io/cluster-autoscaler/"
_DEFAULT_VOLUME_GIB: Final = 20
_BOOTSTRAP_CLUSTER: Final = re.compile(
    r"^[ \t]*(?:sudo |bash )*/etc/eks/bootstrap\.sh +(['\"]?)([A-Za-z0-9][\w-]*)\1(?=\s|$)",
    re.MULTILINE,
)
_NODE_CONFIG_CLUSTER: Final = re.compile(
    r"^spec:\n +cluster:\n +name: (['\"]?)([A-Za-z0-9][\w-]*)\1$", re.MULTILINE
)
_RELEASE_DATE: Final = re.compile(r"1\.[0-9.]+-(20[0-9]{2})\.?([0-9]{2})\.?([0-9]{2})")
"""An Amazon Linux or Windows AMI release. Those of Bottlerocket have no date."""
_BESIDE_LAUNCH_TEMPLATE: Final = {"DiskSize": "disk size", "RemoteAccess": "remote access"}

_MAX_SIZE: Final = ("ScalingConfig", "MaxSize")
_LAUNCH_TEMPLATE_FIELDS: Final = (
    *USER_DATA_FIELDS, "custom_ami", "cluster_security_groups", "unused_volume",
    "root_key_without_encryption", "reserved_in_launch_template",
)  # fmt: skip

Places = dict[str, Place]
"""The location of each field that is more precise than that of the node group."""


def declare_node_group(
    resources: AwsResources,
    declared: DeclarationRecorder,
    resource: AwsResource,
    group: ImportedNodeGroup,
) -> None:
    """Record the managed node group or Auto Scaling group that was read as ``group``."""
    managed = resource.kind == NODEGROUP
    types, family = group.fields["instance_types"], group.fields["image_family"]
    remote = resource.get("RemoteAccess")
    places: Places = {}
    fields: Fields = {
        "managed": managed,
        "ami_type": read_text(resource.get("AmiType")),
        "instance_types": types.value if types.how is ValueOrigin.READ else [],
        "max_size": UNREAD
        if resource.properties.is_unknown_at(*_MAX_SIZE)
        else resource.get(*_MAX_SIZE).integer(),
        "amazon_linux_2023": family.how is ValueOrigin.READ and family.value == ImageFamily.AL2023,
        "unused_spot_options": has_unused_spot_options(resource),
        "capacity_reservation": _uses_capacity_reservation(resources, resource),
        "ssh_open": bool(remote.get("Ec2SshKey")) and not remote.get("SourceSecurityGroups"),
    }
    if not managed:
        fields["has_autoscaler_tag"] = has_autoscaler_tag(resource.get("Tags"))
    if version := group.fields.get("kubernetes_version"):
        fields["kubernetes_version"] = version.value
    release = resource.get("ReleaseVersion")
    if built := _RELEASE_DATE.fullmatch(release.text() or ""):
        fields["ami_release_date"] = "-".join(built.groups())
        places["ami_release_date"] = release.place
    elif release.is_unresolved:
        fields["ami_release_date"] = UNREAD
    specification = get_template_specification(resource)
    if managed and not specification:
        fields["custom_ami"] = False
    # EKS also reports these settings for the launch template that it generates from them.
    if managed and specification.mapping() and not resources.evidence.is_deployed:
        fields["has_launch_template"] = True
        keys = [key for key in _BESIDE_LAUNCH_TEMPLATE if resource.get(key).is_set]
        fields["beside_launch_template"] = [_BESIDE_LAUNCH_TEMPLATE[key] for key in keys]
        if keys:
            places["beside_launch_template"] = resource.get(keys[0]).stated
    if (data := find_launch_data(resources, resource)).mapping():
        fields |= _describe_launch_template(resources, resource, data, places)
        fields |= _describe_volumes(resources, resource, ImageFamily(family.value), places)
    elif specification:
        fields |= dict.fromkeys(_LAUNCH_TEMPLATE_FIELDS, UNREAD)
    declared.add("node_groups", group.name, group.place, fields, places)


def _uses_capacity_reservation(resources: AwsResources, group: AwsResource) -> bool:
    key = "CapacityReservationSpecification"
    return group.get("CapacityType").text() == "CAPACITY_BLOCK" or any(
        bool(each.get("CapacityReservationTarget"))
        or each.get("CapacityReservationPreference").text() == "capacity-reservations-only"
        for each in (group.get(key), find_launch_data(resources, group).get(key))
    )


def _describe_launch_template(
    resources: AwsResources, group: AwsResource, data: PropertyValue, places: Places
) -> Fields:
    image, user_data = data.get("ImageId"), data.get("UserData")
    fields: Fields = {
        "custom_ami": _has_custom_ami(image),
        "cluster_security_groups": _count_cluster_security_groups(resources, data),
        **describe_user_data(user_data.placeholder_text()),
    }
    name = _find_bootstrap_cluster(user_data.placeholder_text())
    if name and (group.kind == NODEGROUP or _has_cluster_tag(resources, group)):
        fields["bootstrap_cluster_name"] = name
        places["bootstrap_cluster_name"] = user_data.stated
    if group.kind != NODEGROUP:
        return fields
    fields["has_type_in_launch_template"] = data.get("InstanceType").is_set
    if reserved := dict(_find_reserved_settings(group, data)):
        fields["reserved_in_launch_template"] = list(reserved)
        places["reserved_in_launch_template"] = next(iter(reserved.values())).stated
    return fields


def _has_custom_ami(image: PropertyValue) -> object:
    if image.value is SET_BY_TOOL:  # the tool also sets the AMI type and the user data to match
        return None
    return UNREAD if image.is_unresolved else bool(image.nonempty_text())


def has_autoscaler_tag(tags: PropertyValue) -> bool | None:
    """Return whether Cluster Autoscaler finds a group with these tags; None if that is unknown."""
    keys = list_tag_keys(tags)
    if any(key.startswith(_AUTOSCALER_TAG) and "/node-template/" not in key for key in keys):
        return True
    may_be_hidden = any("${" in key and not key.startswith(_CLUSTER_TAG) for key in keys)
    return None if may_be_hidden or tags.is_unresolved else False


def _find_bootstrap_cluster(user_data: str) -> str | None:
    match = _BOOTSTRAP_CLUSTER.search(user_data) or _NODE_CONFIG_CLUSTER.search(user_data)
    return match[2] if match else None


def _has_cluster_tag(resources: AwsResources, group: AwsResource) -> bool:
    """Whether an Auto Scaling group is meant for the cluster in these files, not for another."""
    names = (each.get("Name").text() for each in resources.find_by_type(EKS_CLUSTER))
    return any(group.tag(f"{_CLUSTER_TAG}{name}") for name in names)


def _describe_volumes(
    resources: AwsResources, group: AwsResource, family: ImageFamily, places: Places
) -> Fields:
    data = find_launch_data(resources, group)
    mappings = list(data.get("BlockDeviceMappings").items())
    device = find_pod_data_device(resources, group, data)
    if root := find_volume_mapping(mappings, device, family):
        encrypted, key = root.get("Ebs", "Encrypted"), root.get("Ebs", "KmsKeyId")
        is_off = not encrypted or encrypted.flag() is False
        return {
            "root_key_without_encryption": is_off and bool(key.reference or key.nonempty_text())
        }
    if not device:
        return {}
    for mapping in mappings:
        name, size = mapping.get("DeviceName"), mapping.get("Ebs", "VolumeSize").integer() or 0
        # User data can mount a data volume, but a root device name shows a mistake.
        is_unused = name.text() in ROOT_DEVICES or (
            name.text() == "/dev/xvdb" and not data.get("UserData")
        )
        if is_unused and size > _DEFAULT_VOLUME_GIB:
            places["unused_volume"] = name.stated
            volume = {"device": name.text(), "size_gib": size, "pod_data_device": device}
            return {"unused_volume": volume}
    return {}


def _find_reserved_settings(
    group: AwsResource, data: PropertyValue
) -> Iterator[tuple[str, PropertyValue]]:
    if (profile := data.get("IamInstanceProfile")).is_set:
        yield "an instance profile", profile
    if (market := data.get("InstanceMarketOptions", "MarketType")).text() == "spot":
        yield "Spot market options", market
    if (hibernation := data.get("HibernationOptions", "Configured")).flag():
        yield "hibernation", hibernation
    if (shutdown := data.get("InstanceInitiatedShutdownBehavior")).nonempty_text():
        yield "a shutdown behavior", shutdown
    for interface in data.get("NetworkInterfaces").items():
        if (subnet := interface.get("SubnetId")).is_set:
            yield "a subnet", subnet
    if data.get("InstanceType").nonempty_text() and group.get("InstanceTypes").texts():
        yield "an instance type in addition to the node group's", data.get("InstanceType")


def _count_cluster_security_groups(resources: AwsResources, data: PropertyValue) -> int:
    """Count the attached security groups that are known to have the cluster tag."""
    interface = next(data.get("NetworkInterfaces").items(), data)
    attached = {*data.get("SecurityGroupIds").references(), *interface.get("Groups").references()}
    return sum(
        reference.attribute == "ClusterSecurityGroupId"
        or (
            (group := resources.find_by_reference(reference)) is not None
            and group.kind == "AWS::EC2::SecurityGroup"
            and any(key.startswith(_CLUSTER_TAG) for key in list_tag_keys(group.get("Tags")))
        )
        for reference in attached
    )
