"""Translate resource arguments into the inputs of terraform-aws-modules/eks and vpc.

Names and releases are from the modules' variables.tf and CHANGELOG.md, as of 2026-12-25.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, Final, NamedTuple

from advisor.formats.terraform.editing.arguments import (
    AUTO_SCALING_GROUP,
    CLUSTER,
    LAUNCH_TEMPLATE,
    NO_ARGUMENT,
    NODE_GROUP,
    Keys,
    Setting,
)
from advisor.formats.terraform.editing.hcl_edits import NotEditableError
from advisor.formats.terraform.editing.version_pins import Configuration
from advisor.formats.terraform.module_model import EKS_MODULE, VPC_MODULE, parse_module_source
from advisor.versions import parse_version

_GROUP_SUBMODULES: Final = ("modules/eks-managed-node-group", "modules/self-managed-node-group")
_GROUP_ADDRESS: Final = re.compile(r'\.module\.(\w+_managed_node_group)\[("(?:[^"\\]|\\.)*")\]\.')
_CONSTRAINT: Final = re.compile(r"\s*(~>|<=|>=|!=|[=<>])?\s*v?(\d+(?:\.\d+)*)")
_RENAMED_IN: Final = "21.0"
"""The release of the eks module that dropped the ``cluster_`` prefix."""
_OLDEST_EKS: Final = "18.0"
_BOOTSTRAP_INPUT: Final = re.compile("bootstrap|user_data|cloudinit|ami_id|ami_release_version")
_CUSTOM_AMI_INPUT: Final = re.compile("ami_id")


class _Input(NamedTuple):
    name: str
    """``{}`` stands for the ``cluster_`` prefix."""
    since: str = _OLDEST_EKS


_EKS_INPUTS: Final = {
    (CLUSTER, "enabled_cluster_log_types"): _Input("{}enabled_log_types", "0"),
    (CLUSTER, "vpc_config.endpoint_private_access"): _Input("{}endpoint_private_access", "0"),
    (CLUSTER, "vpc_config.endpoint_public_access"): _Input("{}endpoint_public_access", "0"),
    (CLUSTER, "vpc_config.public_access_cidrs"): _Input("{}endpoint_public_access_cidrs", "0"),
    (CLUSTER, "access_config.authentication_mode"): _Input("authentication_mode", "20.0"),
    (CLUSTER, "upgrade_policy.support_type"): _Input("{}upgrade_policy.support_type", "20.21"),
    (CLUSTER, "zonal_shift_config.enabled"): _Input("{}zonal_shift_config.enabled", "20.27"),
    (CLUSTER, "deletion_protection"): _Input("deletion_protection", "21.1"),
    (CLUSTER, "control_plane_scaling_config.tier"): _Input(
        "control_plane_scaling_config.tier", "21.10"
    ),
    ("aws_cloudwatch_log_group", "retention_in_days"): _Input(
        "cloudwatch_log_group_retention_in_days"
    ),
}
_GROUP_INPUTS: Final = {"taint": "taints", "desired_capacity": "desired_size"}
"""Node group inputs that are not named after their argument."""
_NODE_REPAIR_SINCE: Final = "20.33"
_NAT_INPUTS: Final[Mapping[str, Mapping[str, bool]]] = {
    "per-zone": {
        "enable_nat_gateway": True,
        "single_nat_gateway": False,
        "one_nat_gateway_per_az": True,
    },
    "single": {"enable_nat_gateway": True, "single_nat_gateway": True},
    "none": {"enable_nat_gateway": False},
}
_FLOW_LOG_INPUTS: Final = (
    "enable_flow_log",
    "create_flow_log_cloudwatch_log_group",
    "create_flow_log_cloudwatch_iam_role",
)


def allows_version(constraint: str, version: str) -> bool:
    """Return whether a version constraint allows the release ``version`` or a later one."""
    wanted = parse_version(version)
    for match in filter(None, map(_CONSTRAINT.match, constraint.split(","))):
        operator, limit = match[1] or "=", parse_version(match[2])
        if operator == "~>":
            is_allowed = wanted[: len(limit) - 1] <= limit[:-1]
        elif operator == "<":
            is_allowed = (*wanted, 0, 0)[:3] < (*limit, 0, 0)[:3]
        else:
            is_allowed = operator not in ("=", "<=") or wanted <= (*limit, 0, 0)
        if not is_allowed:
            return False
    return True


@dataclass(frozen=True, slots=True)
class KnownCall:
    """A call of the eks or vpc module in the user's files."""

    address: str
    package: str
    submodule: str
    version: str
    inputs: Mapping[str, Any]

    @property
    def prefix(self) -> str:
        """What precedes the names of the eks module's cluster inputs."""
        has_old_names = {"cluster_name", "cluster_version"} & self.inputs.keys()
        return "cluster_" if has_old_names or not allows_version(self.version, _RENAMED_IN) else ""

    def require_release(self, since: str) -> None:
        """Raise ``NotEditableError`` if the call cannot use the release that adds an input."""
        is_too_old = self.prefix and not allows_version("< 21", since)
        if is_too_old or not allows_version(self.version, since):
            raise NotEditableError(f"the module needs an upgrade to version {since} or later")

    def set_input(self, name: str, value: Any) -> Setting:
        """Return the setting for a dotted input name, in which ``{}`` is the prefix."""
        return Setting(self.address, tuple(name.format(self.prefix).split(".")), value)

    def get_group_input(self, address: str, name: str) -> Any:
        """Return an input of the node group at ``address``, or its default; None if not set."""
        values = (inputs.get(name) for _, inputs in self._list_group_layers(address))
        return next((value for value in values if value is not None), None)

    def set_group_input(self, address: str, name: str, value: Any) -> Setting:
        """Return the setting for a dotted input name that concerns only one node group."""
        layers = self._list_group_layers(address)
        if not layers or not allows_version(self.version, _OLDEST_EKS):
            raise NotEditableError(NO_ARGUMENT)
        return Setting(self.address, (*layers[0][0], *name.split(".")), value)

    def list_network_settings(self, path: str, new: Any) -> list[Setting]:
        """Return the inputs of the vpc module for a field that adds or removes resources."""
        if path == "network.nat.mode" and new in _NAT_INPUTS:
            wanted = _NAT_INPUTS[new]
        elif path == "network.flow_logs" and new:
            has_destination = "flow_log_destination_arn" in self.inputs
            wanted = dict.fromkeys(_FLOW_LOG_INPUTS[: 1 if has_destination else None], True)
        else:
            raise NotEditableError(NO_ARGUMENT)
        return [
            self.set_input(name, value)
            for name, value in wanted.items()
            if self.inputs.get(name, False) not in (value, str(value).lower())
        ]

    def list_alternatives(self, kind: str, setting: Setting) -> Iterator[Setting]:
        """Yield the inputs that can set an argument of one of the module's resources, best first.

        Nothing is yielded if the input is not known.
        """
        argument = ".".join(map(str, setting.keys))
        if self.package == VPC_MODULE:
            yield self.set_input(argument, setting.value)
        elif (kind, argument) == (CLUSTER, "version"):
            yield self.set_input(
                "{}version" if self.prefix else "kubernetes_version", setting.value
            )
        elif found := _EKS_INPUTS.get((kind, argument)):
            self.require_release(found.since)
            yield self.set_input(found.name, setting.value)
        elif kind in (NODE_GROUP, AUTO_SCALING_GROUP, LAUNCH_TEMPLATE):
            yield from self._list_group_alternatives(setting)

    def _list_group_alternatives(self, setting: Setting) -> Iterator[Setting]:
        if not allows_version(self.version, _OLDEST_EKS) or "node_groups" in self.inputs:
            return
        name = str(setting.keys[setting.keys[0] == "scaling_config"])
        if name == "node_repair_config":
            self.require_release(_NODE_REPAIR_SINCE)
        elif name == "version":
            name = "cluster_version" if self._has_old_group_inputs() else "kubernetes_version"
        name = _GROUP_INPUTS.get(name, name)
        layers = self._list_group_layers(setting.address)
        stated = {key for _, inputs in layers for key, each in inputs.items() if each}
        fixed = _CUSTOM_AMI_INPUT if setting.keeps_ami_family else _BOOTSTRAP_INPUT
        if name == "ami_type" and any(map(fixed.search, stated)):
            raise NotEditableError("the custom AMI or user data must be migrated too")
        source = next((each for each in layers if each[1].get(name) is not None), None)
        if source is not None:
            yield self._move_into(*source, name, setting)
        is_scalar = len(setting.keys) == 1 or setting.keys[0] == "scaling_config"
        if layers and (source is None or (source is not layers[0] and is_scalar)):
            yield self._move_into(*layers[0], name, setting)

    def _has_old_group_inputs(self) -> bool:
        # The submodules have a cluster_name input in every release.
        return "cluster_version" in self.inputs if self.submodule else bool(self.prefix)

    def _list_group_layers(self, address: str) -> list[tuple[Keys, Mapping[str, Any]]]:
        """Return the keys and inputs of a node group, and then those of its defaults."""
        if self.submodule:
            return [((), self.inputs)]
        match = _GROUP_ADDRESS.match(address, len(self.address))
        if match is None:
            return []
        kind, key = match[1], json.loads(match[2])
        groups, defaults = (self.inputs.get(kind + each) for each in ("s", "_defaults"))
        own = groups.get(key) if isinstance(groups, dict) else None
        if not isinstance(own, dict):
            return []
        layers: list[tuple[Keys, Mapping[str, Any]]] = [((f"{kind}s", key), own)]
        return (
            [*layers, ((f"{kind}_defaults",), defaults)] if isinstance(defaults, dict) else layers
        )

    def _move_into(
        self, place: Keys, inputs: Mapping[str, Any], name: str, setting: Setting
    ) -> Setting:
        def translate(keys: Keys) -> Keys:
            if keys[0] == "scaling_config":
                return (*place, name)
            if keys[0] == "block_device_mappings" and not isinstance(inputs.get(name), list):
                return (*place, name, _find_mapping_key(inputs.get(name), setting), *keys[2:])
            return (*place, name, *keys[1:])

        companions = {translate(keys): each for keys, each in setting.companions.items()}
        keys = translate(setting.keys)
        return replace(setting, address=self.address, keys=keys, companions=companions)


def _find_mapping_key(mappings: Any, setting: Setting) -> str:
    """Return the key of the root device in ``block_device_mappings``, or a new key for it."""
    device: str = setting.companions[(*setting.keys[:2], "device_name")]
    if isinstance(mappings, dict):
        for key, each in mappings.items():
            if isinstance(each, dict) and each.get("device_name") == device:
                return str(key)
    return device.rpartition("/")[2]


def find_known_call(configuration: Configuration, address: str) -> KnownCall | None:
    """Return the call of the eks or vpc module that creates the resource at ``address``."""
    for end in reversed([each.start() for each in re.finditer(r"\.", address)]):
        if (call := configuration.calls.get(address[:end])) is None:
            continue
        source = parse_module_source(call["source"], call["version"])
        if source is None or source.package not in (EKS_MODULE, VPC_MODULE):
            return None
        if source.submodule not in ("", *_GROUP_SUBMODULES):
            return None
        return KnownCall(
            address[:end], source.package, source.submodule, source.version, call["values"]
        )
    return None
