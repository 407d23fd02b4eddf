"""Describe an eksctl node group as AWS resources: the group, its launch template and its role."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from advisor.formats.aws import resource_types
from advisor.formats.aws.builder import Located, ResourceBuilder
from advisor.formats.aws.policies import build_service_trust
from advisor.formats.aws.values import ResourceReference
from advisor.formats.aws.view_values import SET_BY_TOOL, ViewConverter
from advisor.formats.eksctl.draft import EksctlImportContext
from advisor.formats.reader_context import DocumentView

_CONVERT: Final = ViewConverter()
_AUTOSCALER_TAG: Final = "k8s.io/cluster-autoscaler/"
_DEFAULT_FAMILY: Final = "amazonlinux2023"
_AMI_TYPES: Final = {
    "amazonlinux2023": ("AL2023_{}_STANDARD", "AL2023_{}_NVIDIA", "AL2023_{}_NEURON"),
    "amazonlinux2": ("AL2_{}", "AL2_{}_GPU", "AL2_{}_GPU"),
    "bottlerocket": ("BOTTLEROCKET_{}", "BOTTLEROCKET_{}_NVIDIA", "BOTTLEROCKET_{}"),
}
"""The AMI types without an accelerator, for NVIDIA and for Neuron (GetAMIType in eksctl)."""
_MISSING_AMI_TYPES: Final = {
    "AL2_ARM_64_GPU": "AL2_ARM_64",
    "AL2023_ARM_64_NEURON": "AL2023_ARM_64_STANDARD",
}
_SSM_PATHS: Final = {
    "amazonlinux2023": "/aws/service/eks/optimized-ami/${version}/amazon-linux-2023",
    "amazonlinux2": "/aws/service/eks/optimized-ami/${version}/amazon-linux-2",
    "bottlerocket": "/aws/service/bottlerocket/aws-k8s-${version}",
}
_TAINT_EFFECTS: Final = {
    "NoSchedule": "NO_SCHEDULE",
    "NoExecute": "NO_EXECUTE",
    "PreferNoSchedule": "PREFER_NO_SCHEDULE",
}
_REGISTRY_POLICY: Final = "AmazonEC2ContainerRegistryPullOnly"
_DEFAULT_POLICIES: Final = ("AmazonEKSWorkerNodePolicy", _REGISTRY_POLICY, "AmazonEKS_CNI_Policy")
"""Where eksctl leaves out the CNI policy, it gives the VPC CNI a dedicated role."""
_ADDON_POLICIES: Final = {
    "cloudWatch": "CloudWatchAgentServerPolicy",
    "ebs": "service-role/AmazonEBSCSIDriverPolicy",
    "imageBuilder": "AmazonEC2ContainerRegistryPowerUser",
}
"""The other add-on policies are inline, and grant nothing that a node needs to join."""


def add_node_group(
    case: EksctlImportContext,
    builder: ResourceBuilder,
    group: DocumentView,
    cluster: ResourceReference,
    named_roles: Mapping[str, ResourceReference],
    *,
    managed: bool,
) -> None:
    """Add a node group's resources. ``named_roles`` are the roles that the config also creates."""
    name = group.get("name").word() or "unnamed"
    suffix = f"-{group.place[1]}{group.place[-1]}.{name}"
    role = _add_role(builder, f"role{suffix}", group.get("iam"), named_roles, managed=managed)
    if managed and group.get("launchTemplate"):
        template: Any = Located(SET_BY_TOOL, group.get("launchTemplate").place)
    else:
        data = {"LaunchTemplateData": _build_launch_data(group, managed=managed)}
        template = builder.add(
            f"template{suffix}", resource_types.LAUNCH_TEMPLATE, group.place, data
        )
    properties = {"ClusterName": cluster, "NodegroupName": Located(name, group.get("name").place)}
    if managed:
        properties |= _build_managed_group(case, group) | {"LaunchTemplate": {"Id": template}}
    else:
        properties |= _build_auto_scaling_group(group, template)
    kind = resource_types.NODEGROUP if managed else resource_types.AUTO_SCALING_GROUP
    builder.add(f"group{suffix}", kind, group.place, {**properties, "NodeRole": role})


def _get_ami_family(group: DocumentView) -> str:
    return (group.get("amiFamily").word() or _DEFAULT_FAMILY).lower()


def _has_custom_ami(group: DocumentView) -> bool:
    return (group.get("ami").word() or "").startswith("ami-")


def _build_managed_group(case: EksctlImportContext, group: DocumentView) -> dict[str, Any]:
    single = _CONVERT.text(group.get("instanceType"))
    update, market = group.get("updateConfig"), group.get("instanceMarketOptions", "marketType")
    capacity = "SPOT" if group.get("spot").flag() else None
    # These settings go into the launch template, unless the group names an existing one.
    has_template, size, ssh = group.get("launchTemplate"), group.get("volumeSize"), group.get("ssh")
    return {
        "DiskSize": _CONVERT.integer(size) if has_template and size.whole() else None,
        "RemoteAccess": {
            "Ec2SshKey": SET_BY_TOOL if has_template and ssh.get("allow").flag() else None
        },
        "AmiType": None if _has_custom_ami(group) else _choose_ami_type(case, group),
        "InstanceTypes": _CONVERT.texts(group.get("instanceTypes")) or (single and [single]),
        "CapacityType": "CAPACITY_BLOCK" if market.word() == "capacity-block" else capacity,
        "ReleaseVersion": _CONVERT.text(group.get("releaseVersion")),
        "Labels": _CONVERT.labels(group.get("labels")),
        "Subnets": SET_BY_TOOL,
        "ScalingConfig": {
            "MinSize": _CONVERT.integer(group.get("minSize")),
            "DesiredSize": _CONVERT.integer(group.get("desiredCapacity")),
            "MaxSize": _CONVERT.integer(group.get("maxSize")),
        },
        "UpdateConfig": {
            "MaxUnavailable": _CONVERT.integer(update.get("maxUnavailable")),
            "MaxUnavailablePercentage": _CONVERT.integer(update.get("maxUnavailablePercentage")),
        },
        "Taints": _CONVERT.elements(
            group.get("taints"),
            lambda taint: {
                "Key": _CONVERT.text(taint.get("key")),
                "Effect": _CONVERT.text(
                    taint.get("effect"), lambda effect: _TAINT_EFFECTS.get(effect, effect)
                ),
            },
        ),
    }


def _choose_ami_type(case: EksctlImportContext, group: DocumentView) -> Located:
    """Return the AMI type that eksctl derives from the AMI family and the instance types."""
    place, choices = group.get("amiFamily").place, _AMI_TYPES.get(_get_ami_family(group))
    names = group.get("instanceTypes").texts() or [group.get("instanceType").word() or ""]
    known = [facts for name in names if (facts := case.catalog.instance_type(name))]
    if choices is None or group.get("launchTemplate"):
        return Located(SET_BY_TOOL, place)
    selecting = next((facts for facts in known if facts.ami_accelerator), next(iter(known), None))
    accelerator = selecting.ami_accelerator if selecting else ""
    if accelerator == "gpu":
        pattern = choices[1]
    elif accelerator:
        pattern = choices[2]
    else:
        pattern = choices[0]
    name = pattern.format("ARM_64" if selecting and selecting.arch == "arm64" else "x86_64")
    return Located(_MISSING_AMI_TYPES.get(name, name), place)


def _build_auto_scaling_group(group: DocumentView, template: ResourceReference) -> dict[str, Any]:
    distribution = group.get("instancesDistribution")
    price = distribution.get("maxPrice")
    percent = distribution.get("onDemandPercentageAboveBaseCapacity")
    settings = {
        "OnDemandPercentageAboveBaseCapacity": _CONVERT.integer(percent),
        "SpotAllocationStrategy": _CONVERT.text(distribution.get("spotAllocationStrategy")),
        "SpotInstancePools": _CONVERT.integer(distribution.get("spotInstancePools")),
        "SpotMaxPrice": Located(price.text(), price.place),
    }
    keys = [key for key in group.get("tags").non_null_keys() if key.startswith(_AUTOSCALER_TAG)]
    if group.get("iam", "withAddonPolicies", "autoScaler").flag():
        keys.append(f"{_AUTOSCALER_TAG}enabled")
    return {
        "VPCZoneIdentifier": SET_BY_TOOL,
        "Tags": [
            {"Key": key, "Value": "owned"} for key in ("kubernetes.io/cluster/${name}", *keys)
        ],
        "MaxInstanceLifetime": _CONVERT.integer(group.get("maxInstanceLifetime")),
        "SuspendedProcesses": _CONVERT.texts(group.get("asgSuspendProcesses")),
        "MixedInstancesPolicy": {
            "InstancesDistribution": Located(settings, distribution.place),
            "LaunchTemplate": {
                "LaunchTemplateSpecification": {"LaunchTemplateId": template},
                "Overrides": _CONVERT.elements(
                    distribution.get("instanceTypes"),
                    lambda name: {"InstanceType": _CONVERT.text(name)},
                ),
            },
        },
    }


def _build_launch_data(group: DocumentView, *, managed: bool) -> dict[str, Any]:
    family, override = _get_ami_family(group), group.get("overrideBootstrapCommand")
    image: Any = _CONVERT.text(group.get("ami")) if _has_custom_ami(group) else None
    if image is None and not managed:
        path = _SSM_PATHS.get(family)
        image = f"resolve:ssm:{path}" if path else SET_BY_TOOL
    # eksctl wraps the commands in a MIME document, together with its own bootstrap settings.
    commands = [*group.get("preBootstrapCommands").texts(), override.text() or ""]
    volume = {
        "VolumeType": _CONVERT.text(group.get("volumeType")) or "gp3",
        "VolumeSize": _CONVERT.integer(group.get("volumeSize")),
        "Encrypted": _CONVERT.flag(group.get("volumeEncrypted")),
        "KmsKeyId": _CONVERT.text(group.get("volumeKmsKeyID")),
    }
    return {
        "ImageId": image,
        "InstanceType": None if managed else _CONVERT.text(group.get("instanceType")),
        "UserData": Located(
            "\n".join(["Content-Type: multipart/mixed", *commands]), override.place
        ),
        "BlockDeviceMappings": [
            # Without a name, eksctl maps the device that holds the pod data.
            {"DeviceName": _CONVERT.text(group.get("volumeName")), "Ebs": volume}
        ],
        "MetadataOptions": _build_imds_options(group),
        "CreditSpecification": {"CpuCredits": _CONVERT.text(group.get("cpuCredits"), str.lower)},
        "CapacityReservationSpecification": {
            "CapacityReservationPreference": _CONVERT.text(
                group.get("capacityReservation", "capacityReservationPreference")
            ),
            "CapacityReservationTarget": (
                SET_BY_TOOL
                if group.has("capacityReservation", "capacityReservationTarget")
                else None
            ),
        },
    }


def _build_imds_options(group: DocumentView) -> dict[str, Any]:
    version_1, pods = group.get("disableIMDSv1"), group.get("disablePodIMDS")
    is_optional = version_1.flag() is False and not pods.flag()
    return {
        "HttpTokens": Located("optional" if is_optional else "required", version_1.place),
        "HttpPutResponseHopLimit": Located(1 if pods.flag() else 2, pods.place),
    }


def _add_role(
    builder: ResourceBuilder,
    name: str,
    iam: DocumentView,
    named_roles: Mapping[str, ResourceReference],
    *,
    managed: bool,
) -> Any:
    """Add the role with the policies of makeManagedPolicies in eksctl, and return its ARN."""
    if iam.get("instanceRoleARN") or iam.get("instanceProfileARN"):
        arn = iam.get("instanceRoleARN").word() or ""
        return named_roles.get(
            arn.rpartition("/")[2], arn or iam.get("instanceProfileARN").word() or SET_BY_TOOL
        )
    arns, inline = iam.get("attachPolicyARNs"), iam.get("attachPolicy")
    names = [] if arns.texts() else list(_DEFAULT_POLICIES)
    if arns.texts() and not managed:
        names.append(_REGISTRY_POLICY)
    addons = iam.get("withAddonPolicies")
    names += [policy for key, policy in _ADDON_POLICIES.items() if addons.get(key).flag()]
    properties = {
        "AssumeRolePolicyDocument": build_service_trust("ec2"),
        "ManagedPolicyArns": [
            *filter(None, map(_CONVERT.text, arns.items())),
            *(f"arn:${{AWS::Partition}}:iam::aws:policy/{policy}" for policy in names),
        ],
        "Policies": [{"PolicyDocument": Located(inline.value, inline.place)}] if inline else None,
    }
    return builder.add(name, resource_types.ROLE, iam.place, properties)
