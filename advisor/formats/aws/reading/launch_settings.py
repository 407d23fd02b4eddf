"""Read the instance settings of a node group from its launch template or configuration."""

from __future__ import annotations

import re
from collections import Counter
from typing import Any, Final, NamedTuple

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ResourceImport, explain_unknown_value
from advisor.formats.aws.reading.node_volumes import (
    AMI_TYPES,
    FAMILY_BY_SSM_PATH,
    find_pod_data_device,
    find_volume_mapping,
    get_ami_ssm_path,
)
from advisor.formats.aws.resource_types import LAUNCH_CONFIGURATION, NODEGROUP
from advisor.formats.aws.resources import (
    EKS_BOOTSTRAP_MARKERS,
    AwsResource,
    AwsResources,
    find_launch_template,
    find_tag_value,
)
from advisor.formats.import_result import ValueOrigin
from advisor.formats.importing.node_groups import (
    EKS_DEFAULT_HOP_LIMIT,
    ImportedNodeGroup,
    assume_account_encryption,
    parse_ami_architecture,
)
from advisor.formats.reader_context import SourcedValue
from advisor.model.vocabulary import (
    Architecture,
    ImageFamily,
    ImdsTokens,
    OperatingSystem,
    VolumeType,
)

_MAX_PODS: Final = re.compile(r"(?:--max-pods[= ]|max-pods\s*=\s*|maxPods:\s*)([0-9]{1,4})")
_INSTANCE_STORE_USES: Final = {
    "raid0": r"localStorage:[\s{]+strategy: \W?RAID0|ephemeral-storage\W+bind|--local-disks raid0",
    "volumes": r"localStorage:[\s{]+strategy: \W?Mount|--local-disks mount",
}
"""As nodeadm, Bottlerocket and the bootstrap script of Amazon Linux 2 spell them."""
_MINOR: Final = re.compile(r"1\.([0-9]{1,3})")
_IMAGE: Final = re.compile(r"ami-[0-9a-f]+")
_LAUNCH_TEMPLATE_FIELDS: Final = ("instance_types", "image_family", "root.", "imds.")


class LaunchSettings(NamedTuple):
    """A group's launch template or launch configuration; empty if it has neither."""

    data: PropertyValue
    """The properties under ``LaunchTemplateData``."""
    template: AwsResource | None
    elsewhere: bool = False
    """Whether the group has launch settings that are not among the resources."""

    def name_tag(self) -> str:
        """Return the ``Name`` tag of the instances."""
        for specification in self.data.get("TagSpecifications").items():
            kind = specification.get("ResourceType").nonempty_text()
            name = find_tag_value(specification.get("Tags"), "Name")
            if kind == "instance" and name is not None:
                return name.placeholder_text()
        return ""


def find_launch_settings(context: ResourceImport, group: AwsResource) -> LaunchSettings:
    """Find the launch settings of a group, including through a mixed instances policy."""
    specification = get_template_specification(group)
    specification.get("Version").mark_all_read()
    template = find_launch_template(context.resources, specification)
    if template is not None:
        template.get("LaunchTemplateName")
        template.get("TagSpecifications").mark_all_read()
        return LaunchSettings(template.get("LaunchTemplateData"), template)
    launch = context.resources.find_referenced(
        group.get("LaunchConfigurationName"), LAUNCH_CONFIGURATION
    )
    if launch is not None:
        return LaunchSettings(launch.properties, launch)
    if specification:
        keys = ("Id", "LaunchTemplateId", "Name", "LaunchTemplateName")
        named = next(filter(None, map(specification.get, keys)), specification)
        reason = "the launch template is defined elsewhere, so its settings are not imported"
        context.record.record_unsupported(specification.stated, named.placeholder_text(), reason)
    elsewhere = bool(specification or group.get("LaunchConfigurationName"))
    return LaunchSettings(PropertyValue.absent(group.place), None, elsewhere=elsewhere)


def find_launch_data(resources: AwsResources, group: AwsResource) -> PropertyValue:
    """Return the data of a group's launch template, without recording anything."""
    template = find_launch_template(resources, get_template_specification(group))
    return template.get("LaunchTemplateData") if template else PropertyValue.absent(group.place)


def get_template_specification(group: AwsResource) -> PropertyValue:
    """Return the reference to a launch template in a group or its mixed instances policy."""
    return group.get("LaunchTemplate") or group.get(
        "MixedInstancesPolicy", "LaunchTemplate", "LaunchTemplateSpecification"
    )


def read_launch_settings(
    context: ResourceImport, pool: ImportedNodeGroup, group: AwsResource, launch: LaunchSettings
) -> None:
    """Read instance types, AMI, root volume, IMDS, access and user data into ``pool``."""
    data = launch.data
    _read_instance_types(context, pool, group, data)
    _read_ami(context, pool, group, data)
    _read_ami_architecture(context, pool, group, launch)
    _read_root_volume(context, pool, group, data)
    _read_imds_options(pool, launch)
    _read_ssh_and_network_interfaces(pool, group, data)
    _read_max_pods(pool, data)
    _read_instance_store(pool, data)
    if launch.elsewhere:
        _assume_launch_template_settings(pool)
    data.get("TagSpecifications").mark_all_read()
    for name in ("IamInstanceProfile", "SecurityGroupIds", "SecurityGroups", "EbsOptimized"):
        data.get(name).mark_all_read()


def _assume_launch_template_settings(pool: ImportedNodeGroup) -> None:
    """Mark the defaults that an unread launch template can override as assumed."""
    reason = "the launch template is defined elsewhere; assuming the default"
    for path, field in pool.fields.items():
        if field.how is ValueOrigin.DEFAULTED and path.startswith(_LAUNCH_TEMPLATE_FIELDS):
            pool.fields[path] = SourcedValue(field.value, ValueOrigin.ASSUMED, field.place, reason)


def set_field_or_default(
    pool: ImportedNodeGroup, path: str, node: PropertyValue, value: Any, absent: Any, reason: str
) -> None:
    """Set a field to ``value`` if the template has one, otherwise to the AWS default ``absent``."""
    if value is not None:
        pool.fields[path] = SourcedValue(value, ValueOrigin.READ, node.place, node.note)
    elif node:
        why = node.unknown.reason if node.unknown else "the value cannot be read"
        pool.fields[path] = SourcedValue(
            absent, ValueOrigin.ASSUMED, node.stated, f"{why}; assuming the default"
        )
    else:
        pool.fields[path] = SourcedValue(absent, ValueOrigin.DEFAULTED, node.place, reason)


def _read_instance_types(
    context: ResourceImport, pool: ImportedNodeGroup, group: AwsResource, data: PropertyValue
) -> None:
    listed = group.get("InstanceTypes")
    overrides = group.get("MixedInstancesPolicy", "LaunchTemplate", "Overrides")
    mixed = [override.get("InstanceType") for override in overrides.items()]
    single = data.get("InstanceType")
    node, types = listed, listed.texts()
    if not types and mixed:
        node, types = overrides, [text for entry in mixed if (text := entry.nonempty_text())]
    if not types and single:
        node, types = single, single.texts()
    default = context.fact("nodegroup_instance_type")
    running = Counter(
        name
        for instance in group.get("Instances").items()
        for name in instance.get("InstanceType").texts()
    )
    if not types and running:
        node, types = group.get("Instances"), [name for name, _ in running.most_common()]
    elif any(owner.has("InstanceRequirements") for owner in (*overrides.items(), data)):
        data.get("InstanceRequirements").mark_all_read()
        reason = f"instance types are selected by attributes at launch; assuming {default}"
        pool.fields["instance_types"] = SourcedValue(
            [default], ValueOrigin.ASSUMED, group.place, reason
        )
        return
    types = list(dict.fromkeys(types))
    reason = f"not set; EKS defaults to {default}"
    set_field_or_default(pool, "instance_types", node, types or None, [default], reason)
    known = context.catalog.instance_type((types or [default])[0])
    arch = known.arch if known else Architecture.AMD64.value
    if arch in (Architecture.AMD64, Architecture.ARM64):
        pool.fields["architecture"] = SourcedValue(
            Architecture(arch).value, ValueOrigin.INFERRED, node.place, "from the instance type"
        )


def _read_ami(
    context: ResourceImport, pool: ImportedNodeGroup, group: AwsResource, data: PropertyValue
) -> None:
    kind, image = group.get("AmiType"), data.get("ImageId")
    ami_type = kind.nonempty_text() or ""
    text = f"{image.placeholder_text()} {get_ami_ssm_path(context.resources, data)}".strip().lower()
    known_family = next((family for start, family in AMI_TYPES if ami_type.startswith(start)), None)
    node = kind
    if known_family is None and text:
        node = image
        known_family = next((family for part, family in FAMILY_BY_SSM_PATH if part in text), None)
    family_name = known_family.value if known_family else None
    if image.nonempty_text() and known_family is None:
        _infer_custom_ami_family(pool, image, data)
    else:
        default, reason = _find_default_ami_family(context, group)
        set_field_or_default(pool, "image_family", node, family_name, default.value, reason)
    if known_family is ImageFamily.WINDOWS:
        system = OperatingSystem.WINDOWS.value
        pool.fields["os"] = SourcedValue(
            system, ValueOrigin.INFERRED, node.place, "from the AMI family"
        )
    if _IMAGE.fullmatch(image.nonempty_text() or ""):
        pool.fields["custom_image"] = SourcedValue(
            image.nonempty_text(), ValueOrigin.READ, image.place, image.note
        )
    for name in ("Version", "ReleaseVersion", "ForceUpdateEnabled"):
        group.get(name).mark_all_read()


def _find_default_ami_family(
    context: ResourceImport, group: AwsResource
) -> tuple[ImageFamily, str]:
    """Return the family that EKS selects for a group without an AMI type, and the reason."""
    since = context.fact("al2023_default_from")
    version = group.get("Version").text() or context.cluster.get("Version").text() or ""
    minor = _MINOR.match(version)
    if group.kind == NODEGROUP and minor and int(minor[1]) < int(since.partition(".")[2]):
        return ImageFamily.AL2, f"EKS defaults to Amazon Linux 2 before Kubernetes {since}"
    return ImageFamily.AL2023, f"EKS defaults to Amazon Linux 2023 from Kubernetes {since}"


def _read_ami_architecture(
    context: ResourceImport, pool: ImportedNodeGroup, group: AwsResource, launch: LaunchSettings
) -> None:
    """Prefer the AMI's architecture to the instance type's, so that a mismatch is reported."""
    kind, image = group.get("AmiType"), launch.data.get("ImageId")
    path = f"{image.placeholder_text()} {get_ami_ssm_path(context.resources, launch.data)}"
    if architecture := parse_ami_architecture(kind.nonempty_text() or ""):
        value = SourcedValue(architecture.value, ValueOrigin.READ, kind.place, kind.note)
    elif "/aws/service/" in path and (architecture := parse_ami_architecture(path)):
        value = SourcedValue(
            architecture.value, ValueOrigin.READ, image.place, "from the SSM parameter"
        )
    elif group.kind == NODEGROUP and not (kind or image or launch.elsewhere):
        reason = "the AMI type is not set; EKS defaults to an x86 AMI"
        value = SourcedValue(Architecture.AMD64.value, ValueOrigin.DEFAULTED, kind.place, reason)
    else:
        return
    pool.fields["architecture"] = value


def _infer_custom_ami_family(
    pool: ImportedNodeGroup, image: PropertyValue, data: PropertyValue
) -> None:
    """Infer the family of a custom AMI from the user data."""
    user_data = data.get("UserData").placeholder_text()
    family = ImageFamily.AL2023
    if "[settings.kubernetes]" in user_data:
        family = ImageFamily.BOTTLEROCKET
    elif "/etc/eks/bootstrap.sh" in user_data:
        family = ImageFamily.AL2
    origin, reason = ValueOrigin.INFERRED, "custom AMI; the family is inferred from the user data"
    if data.get("UserData").unknown and not any(
        marker in user_data for marker in EKS_BOOTSTRAP_MARKERS
    ):
        origin, reason = ValueOrigin.ASSUMED, "custom AMI with unknown user data; assuming AL2023"
    pool.fields["image_family"] = SourcedValue(family.value, origin, image.place, reason)


def _read_root_volume(
    context: ResourceImport, pool: ImportedNodeGroup, group: AwsResource, data: PropertyValue
) -> None:
    windows = pool.fields["image_family"].value == ImageFamily.WINDOWS.value
    mappings = list(data.get("BlockDeviceMappings").items())
    device = find_pod_data_device(context.resources, group, data)
    root = find_volume_mapping(mappings, device, ImageFamily(pool.fields["image_family"].value))
    ebs = root.get("Ebs") if root else PropertyValue.absent(data.place)
    for mapping in mappings:
        mapping.get("DeviceName")
        mapping.get("Ebs", "DeleteOnTermination")
    kind = ebs.get("VolumeType")
    # Without a type, the AMI's type applies. Only gp3 accepts these settings on EKS AMIs.
    is_provisioned = ebs.has("Iops") or ebs.has("Throughput")
    default = VolumeType.GP2.value if root and not is_provisioned else VolumeType.GP3.value
    set_field_or_default(
        pool, "root.type", kind, kind.nonempty_text(), default, f"not set; defaults to {default}"
    )
    size = ebs.get("VolumeSize") or group.get("DiskSize")
    gib = context.fact("nodegroup_windows_disk_gib" if windows else "nodegroup_disk_gib")
    set_field_or_default(
        pool,
        "root.size_gib",
        size,
        size.integer() or None,
        gib,
        f"not set; EKS defaults to {gib} GiB",
    )
    is_named = root is not None and root.get("DeviceName").nonempty_text()
    if is_named and device is None and context.managed and size.integer():
        reason = "the AMI's root device is unknown, but this volume is created either way"
        pool.fields["root.size_gib"] = SourcedValue(
            size.integer(), ValueOrigin.INFERRED, size.place, reason
        )
    for path, name in (("root.iops", "Iops"), ("root.throughput_mibps", "Throughput")):
        part = ebs.get(name)
        if part.integer() is not None:
            pool.fields[path] = SourcedValue(
                part.integer(), ValueOrigin.READ, part.place, part.note
            )
    encrypted = ebs.get("Encrypted")
    if encrypted:
        set_field_or_default(pool, "root.encrypted", encrypted, encrypted.flag(), False, "")
    else:
        pool.fields["root.encrypted"] = assume_account_encryption(encrypted.place)
    ebs.get("KmsKeyId")


def _read_imds_options(pool: ImportedNodeGroup, launch: LaunchSettings) -> None:
    options = launch.data.get("MetadataOptions")
    tokens, hops = options.get("HttpTokens"), options.get("HttpPutResponseHopLimit")
    known = {member.value for member in ImdsTokens}
    is_al2 = pool.fields["image_family"].value == ImageFamily.AL2.value
    absent = ImdsTokens.OPTIONAL.value if is_al2 else ImdsTokens.REQUIRED.value
    mode = tokens.nonempty_text() if tokens.nonempty_text() in known else None
    set_field_or_default(
        pool, "imds.tokens", tokens, mode, absent, "not set; the AMI's default applies"
    )
    default, reason = 2, EKS_DEFAULT_HOP_LIMIT
    own_template = launch.template is not None or launch.elsewhere
    if not own_template and pool.fields["image_family"].value == ImageFamily.AL2023:
        default, reason = 1, "without a launch template, EKS sets 1 for Amazon Linux 2023"
    set_field_or_default(pool, "imds.hops", hops, hops.integer(), default, reason)
    if is_al2 and own_template and not tokens:
        reason = "not set; depends on the account's IMDS defaults"
        pool.fields["imds.tokens"] = SourcedValue(absent, ValueOrigin.ASSUMED, tokens.place, reason)
    elif not tokens and pool.fields["image_family"].how is ValueOrigin.ASSUMED:
        reason = "not set; depends on the AMI, whose family is unknown"
        pool.fields["imds.tokens"] = SourcedValue(absent, ValueOrigin.ASSUMED, tokens.place, reason)
    options.get("HttpEndpoint")


def _read_ssh_and_network_interfaces(
    pool: ImportedNodeGroup, group: AwsResource, data: PropertyValue
) -> None:
    key = data.get("KeyName")
    remote = group.get("RemoteAccess")
    if key:
        pool.fields["ssh"] = SourcedValue(True, ValueOrigin.READ, key.stated, "")
    elif remote.get("Ec2SshKey"):
        pool.fields["ssh"] = SourcedValue(True, ValueOrigin.READ, remote.stated, "")
        remote.get("SourceSecurityGroups").mark_all_read()
    public = data.get("AssociatePublicIpAddress")  # of a launch configuration
    for interface in data.get("NetworkInterfaces").items():
        if (interface.get("InterfaceType").nonempty_text() or "").startswith("efa"):
            pool.fields["efa"] = SourcedValue(True, ValueOrigin.READ, interface.place, "")
            data.get("Placement").mark_all_read()
        if interface.has("AssociatePublicIpAddress"):
            public = interface.get("AssociatePublicIpAddress")
        interface.mark_all_read()
    if public.flag() is not None:
        inherited = pool.fields.get("public_ip")
        if inherited is not None and inherited.how is ValueOrigin.ASSUMED:
            pool.public_subnets |= bool(public.flag())  # the only evidence about the subnets
        pool.fields["public_ip"] = SourcedValue(
            public.flag(), ValueOrigin.READ, public.place, public.note
        )
    elif public:
        reason = f"{explain_unknown_value(public)}; assuming that it matches the subnets"
        pool.fields["public_ip"] = SourcedValue(
            pool.public_subnets, ValueOrigin.ASSUMED, public.stated, reason
        )


def find_instance_store_use(user_data: str) -> str | None:
    """Return the value of ``instance_store`` that user data sets up; None if it shows none."""
    found = (use for use, pattern in _INSTANCE_STORE_USES.items() if re.search(pattern, user_data))
    return next(found, None)


def _read_instance_store(pool: ImportedNodeGroup, data: PropertyValue) -> None:
    user_data = data.get("UserData")
    if use := find_instance_store_use(user_data.placeholder_text()):
        pool.fields["instance_store"] = SourcedValue(
            use, ValueOrigin.READ, user_data.stated, "from the user data"
        )


def _read_max_pods(pool: ImportedNodeGroup, data: PropertyValue) -> None:
    user_data = data.get("UserData")
    match = _MAX_PODS.search(user_data.placeholder_text())
    if match:
        max_pods = SourcedValue(
            int(match[1]), ValueOrigin.READ, user_data.stated, "from the user data"
        )
        pool.fields["max_pods"] = max_pods
