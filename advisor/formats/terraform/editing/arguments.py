"""Translate a design change into the resource arguments that express it."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from advisor.formats.import_result import ImportResult, ValueOrigin
from advisor.formats.importing.node_groups import POD_DATA_DEVICES
from advisor.formats.terraform.editing.hcl_edits import NotEditableError
from advisor.formats.terraform.editing.version_pins import Configuration
from advisor.formats.terraform.references import TerraformResourceInstance
from advisor.model import paths
from advisor.model.vocabulary import Architecture, ImageFamily

Keys = tuple[str | int, ...]

CLUSTER: Final = "aws_eks_cluster"
NODE_GROUP: Final = "aws_eks_node_group"
AUTO_SCALING_GROUP: Final = "aws_autoscaling_group"
LAUNCH_TEMPLATE: Final = "aws_launch_template"
NODE_GROUP_FIELD: Final = re.compile(r"(nodes\.pools\[[^\]]+\])\.(.+)")
CREATOR_ADMIN: Final = "bootstrap_cluster_creator_admin_permissions"
NO_ARGUMENT: Final = "no single argument sets the value"


@dataclass(frozen=True, slots=True)
class Setting:
    """A value for an argument of a resource or module call. None removes the argument."""

    address: str
    keys: Keys
    value: Any
    companions: Mapping[Keys, Any] = field(default_factory=dict)
    """Values that are added too if their block or object is new, so that they stay the same."""
    keeps_ami_family: bool = False
    """Whether a new AMI type differs only in its architecture, so that user data still applies."""


def _keep(value: Any) -> Any:
    return value


_Row = tuple[str, Callable[[Any], Any]]

_CLUSTER_FIELDS: Final[Mapping[str, _Row]] = {
    "name": ("name", _keep),
    "kubernetes.version": ("version", _keep),
    "control_plane.logs": ("enabled_cluster_log_types", _keep),
    "control_plane.support_type": ("upgrade_policy.support_type", str.upper),
    "control_plane.deletion_protection": ("deletion_protection", _keep),
    "control_plane.zonal_shift": ("zonal_shift_config.enabled", _keep),
    "control_plane.tier": (
        "control_plane_scaling_config.tier",
        lambda tier: tier if tier == "standard" else f"tier-{tier}",
    ),
    "control_plane.endpoint.private": ("vpc_config.endpoint_private_access", _keep),
    "control_plane.endpoint.public": ("vpc_config.endpoint_public_access", _keep),
    "control_plane.endpoint.public_cidrs": ("vpc_config.public_access_cidrs", _keep),
    "identity.eks_auth_mode": ("access_config.authentication_mode", _keep),
    "identity.creator_admin": (f"access_config.{CREATOR_ADMIN}", _keep),
    "network.ip_family": ("kubernetes_network_config.ip_family", _keep),
}
_OTHER_FIELDS: Final = {
    "observability.log_retention_days": ("aws_cloudwatch_log_group", "retention_in_days"),
    "network.vpc_dns_hostnames": ("aws_vpc", "enable_dns_hostnames"),
    "network.vpc_dns_resolution": ("aws_vpc", "enable_dns_support"),
}
_GROUP_FIELDS: Final = {
    (NODE_GROUP, "min"): "scaling_config.min_size",
    (NODE_GROUP, "desired"): "scaling_config.desired_size",
    (NODE_GROUP, "max"): "scaling_config.max_size",
    (NODE_GROUP, "auto_repair"): "node_repair_config.enabled",
    (NODE_GROUP, "kubernetes_version"): "version",
    (AUTO_SCALING_GROUP, "min"): "min_size",
    (AUTO_SCALING_GROUP, "desired"): "desired_capacity",
    (AUTO_SCALING_GROUP, "max"): "max_size",
}
_IMDS_FIELDS: Final = {"imds.tokens": "http_tokens", "imds.hops": "http_put_response_hop_limit"}
_VOLUME_FIELDS: Final = {
    "root.size_gib": "volume_size",
    "root.type": "volume_type",
    "root.encrypted": "encrypted",
    "root.iops": "iops",
    "root.throughput_mibps": "throughput",
}
_AMI_TYPES: Final = {
    ImageFamily.AL2: "AL2_{}",
    ImageFamily.AL2023: "AL2023_{}_{}",
    ImageFamily.BOTTLEROCKET: "BOTTLEROCKET_{}",
}
_ACCELERATED_AMI: Final = re.compile("GPU|NVIDIA|NEURON|FIPS")


class ArgumentFinder:
    """Finds the resource arguments behind the fields of one imported cluster."""

    def __init__(
        self, configuration: Configuration, imported: ImportResult, changes: Mapping[str, Any]
    ) -> None:
        self._configuration, self._design, self._changes = configuration, imported.design, changes
        self.readings = {each.path: each for each in imported.readings if each.path}
        self.cluster = self.find_resource("control_plane.managed")

    def find_resource(self, path: str) -> TerraformResourceInstance | None:
        """Return the resource that a field was read from."""
        reading = self.readings.get(path)
        place = reading.place or () if reading else ()
        return self._configuration.instances.get(str(place[1])) if len(place) > 1 else None

    def find_setting(self, path: str) -> Setting:
        """Return the argument that gives the field at ``path`` its new value.

        Raises:
            NotEditableError: there is none, or setting it would not be enough.
        """
        new = self._changes[path]
        if match := NODE_GROUP_FIELD.fullmatch(path):
            return self._find_group_setting(match[1], match[2], new)
        if path in _CLUSTER_FIELDS and self.cluster and new is not None:
            argument, convert = _CLUSTER_FIELDS[path]
            keys = tuple(argument.split("."))
            # A cluster without access_config makes its creator an administrator.
            admin: dict[Keys, Any] = {("access_config", CREATOR_ADMIN): True}
            companions = admin if path == "identity.eks_auth_mode" else {}
            return Setting(self.cluster.address, keys, convert(new), companions)
        resource = self.find_resource(path)
        if path in _OTHER_FIELDS and resource and resource.kind == _OTHER_FIELDS[path][0]:
            return Setting(resource.address, (_OTHER_FIELDS[path][1],), new)
        raise NotEditableError(NO_ARGUMENT)

    def _get_new_value(self, path: str) -> Any:
        return self._changes.get(path, paths.get_plain(self._design, path))

    def _find_group_setting(self, pool: str, name: str, new: Any) -> Setting:
        group = self.find_resource(f"{pool}.kind")
        if group is None or group.kind not in (NODE_GROUP, AUTO_SCALING_GROUP):
            raise NotEditableError(NO_ARGUMENT)
        # The instances of a block with for_each or count share its arguments. Sizes are totals.
        is_shared = "[" in group.address and name not in ("min", "desired", "max")
        if self.readings[f"{pool}.min"].how is ValueOrigin.INFERRED and not is_shared:
            raise NotEditableError("several resources form this node group")
        if argument := _GROUP_FIELDS.get((group.kind, name)):
            return Setting(group.address, tuple(argument.split(".")), new)
        template = self.find_resource(f"{pool}.imds.tokens")
        template = template if template and template.kind == LAUNCH_TEMPLATE else None
        is_managed = group.kind == NODE_GROUP
        if name == "root.size_gib" and is_managed and not group.values.get("launch_template"):
            return Setting(group.address, ("disk_size",), new)
        if name in _IMDS_FIELDS or name in _VOLUME_FIELDS:
            if template is None:
                raise NotEditableError("the node group needs a launch template for this value")
            return self._find_template_setting(pool, template, name, new)
        if name in ("image_family", "architecture") and is_managed:
            return self._find_ami_setting(pool, group, template)
        return _find_instance_setting(group, template, name, new)

    def _find_ami_setting(
        self,
        pool: str,
        group: TerraformResourceInstance,
        template: TerraformResourceInstance | None,
    ) -> Setting:
        values = {**group.values, **template.values} if template else group.values
        family = self._get_new_value(f"{pool}.image_family")
        # Both architectures of a family read the same user data and have the same releases.
        keeps_family = family == paths.get_plain(self._design, f"{pool}.image_family")
        if values.get("image_id") or (values.get("user_data") and not keeps_family):
            raise NotEditableError("the custom AMI or user data must be migrated too")
        if _ACCELERATED_AMI.search(str(values.get("ami_type"))) or family not in _AMI_TYPES:
            raise NotEditableError("you must choose the variant of the AMI")
        if isinstance(values.get("release_version"), str) and not keeps_family:
            raise NotEditableError("release_version must change with the AMI type")
        is_arm = self._get_new_value(f"{pool}.architecture") == Architecture.ARM64
        ami_type = _AMI_TYPES[family].format("ARM_64" if is_arm else "x86_64", "STANDARD")
        return Setting(group.address, ("ami_type",), ami_type, keeps_ami_family=keeps_family)

    def _find_template_setting(
        self, pool: str, template: TerraformResourceInstance, name: str, new: Any
    ) -> Setting:
        if name in _IMDS_FIELDS:
            # In the eks module, a new object replaces the whole default object.
            companions: dict[Keys, Any] = {("metadata_options", "http_endpoint"): "enabled"}
            for each, argument in _IMDS_FIELDS.items():
                if (value := self._get_new_value(f"{pool}.{each}")) is not None:
                    companions["metadata_options", argument] = value
            keys: Keys = ("metadata_options", _IMDS_FIELDS[name])
            return Setting(template.address, keys, new, companions)
        device = POD_DATA_DEVICES.get(self._get_new_value(f"{pool}.image_family"))
        mappings = template.values.get("block_device_mappings") or []
        if device is None or not isinstance(mappings, list):
            raise NotEditableError("the root device is not known")
        devices = [each.get("device_name") if isinstance(each, dict) else None for each in mappings]
        is_custom = str(template.values.get("image_id")).startswith("ami-")
        if device not in devices and (devices or is_custom):
            raise NotEditableError("the root device has no block device mapping")
        mapping: Keys = ("block_device_mappings", devices.index(device) if devices else 0)
        companions = {
            (*mapping, "device_name"): device,
            (*mapping, "ebs", "volume_size"): self._get_new_value(f"{pool}.root.size_gib"),
            (*mapping, "ebs", "volume_type"): self._get_new_value(f"{pool}.root.type"),
        }
        return Setting(template.address, (*mapping, "ebs", _VOLUME_FIELDS[name]), new, companions)


def _find_instance_setting(
    group: TerraformResourceInstance,
    template: TerraformResourceInstance | None,
    name: str,
    new: Any,
) -> Setting:
    """Return the argument for a field that managed and self-managed groups express differently."""
    is_managed = group.kind == NODE_GROUP
    suspended = group.values.get("suspended_processes") or []
    match name:
        case "instance_types" if template and template.values.get("instance_type"):
            if len(new) == 1 and not group.values.get("mixed_instances_policy"):
                return Setting(template.address, ("instance_type",), new[0])
        case "instance_types" if is_managed:
            return Setting(group.address, ("instance_types",), new)
        case "spot_percent" if is_managed and new in (0, 100):
            return Setting(group.address, ("capacity_type",), "SPOT" if new else "ON_DEMAND")
        case "taints" if is_managed and not new:
            return Setting(group.address, ("taint",), None)
        case "ssh" if not new and template and template.values.get("key_name"):
            return Setting(template.address, ("key_name",), None)
        case "ssh" if not new:
            return Setting(group.address, ("remote_access",), None)
        case "az_rebalance" if not (is_managed or new) and _is_list_of_strings(suspended):
            return Setting(group.address, ("suspended_processes",), [*suspended, "AZRebalance"])
    raise NotEditableError(NO_ARGUMENT)


def _is_list_of_strings(value: Any) -> bool:
    return isinstance(value, list) and all(isinstance(each, str) for each in value)
