"""The model of the node groups and Fargate profiles of ``terraform-aws-modules/eks``."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from typing import Any, Final

from advisor.formats.aws.policies import build_service_trust
from advisor.formats.terraform.hcl.values import HclValue, to_hcl_value, unknown, unknown_from
from advisor.formats.terraform.module_model import ExpandedModule, ModuleCall, ModuleResource
from advisor.formats.terraform.module_models.eks_call import CLUSTER, EksCall
from advisor.formats.terraform.module_models.eks_v17_nodes import list_v17_groups
from advisor.formats.terraform.module_models.inputs import (
    Settings,
    choose,
    format_key,
    is_false,
    list_entries,
    merge_maps,
    resolve_unknown_keys,
    to_blocks,
    to_text,
    unless_false,
)

NODE_SECURITY_GROUP: Final = "aws_security_group.node[0]"
_LAUNCH_TEMPLATE: Final = "aws_launch_template.this[0]"
_ROLE: Final = "aws_iam_role.this[0]"
_NODE_POLICIES: Final = ("AmazonEKSWorkerNodePolicy", "AmazonEC2ContainerRegistryReadOnly")
_DEFAULT_AMI_TYPE: Final = "AL2023_x86_64_STANDARD"
_SSM_PATHS: Final = {
    "AL2023": "amazon-linux-2023",
    "AL2": "amazon-linux-2",
    "LINUX": "amazon-linux-2",
    "BOTTLEROCKET": "bottlerocket",
    "WINDOWS": "windows",
}
"""The part of the SSM path that names the AMI family, by the start of the AMI type or platform."""


def uses_launch_template(eks: EksCall, group: Settings) -> HclValue:
    """Return whether a managed node group has a custom launch template, which is the default."""
    if eks.newest > 18:
        return group.get("use_custom_launch_template") or HclValue(True)
    # Version 18 needs both: create_launch_template = false and launch_template_name = "".
    name = group.get("launch_template_name")
    if name is None or (name.known and name.value):
        return HclValue(True)
    return (group.get("create_launch_template") or HclValue(True)) if name.known else name


class _ComputeModule:
    """One instance of a node group or Fargate profile submodule."""

    def __init__(self, eks: EksCall, settings: Settings, key: str = "", prefix: str = "") -> None:
        self._eks, self._group, self._prefix = eks, settings, prefix
        name = settings.get_filled("name")
        self._name = name.value if name and isinstance(name.value, str) else key
        self._subnets = settings.get("subnet_ids", "subnets") or eks.inputs.get(
            "subnet_ids", "subnets"
        )

    def _refer_to(self, address: str, attribute: str = "id") -> HclValue:
        return self._eks.call.refer_to(self._prefix + address, attribute)

    def _create(self, address: str, values: dict[str, Any]) -> ModuleResource:
        return ModuleResource(self._prefix + address, values)

    def list_managed_group(self) -> Iterator[ModuleResource]:
        eks, group = self._eks, self._group
        custom, ami = uses_launch_template(eks, group), group.get_filled("ami_id")
        own_role = group.get("create_iam_role") or True
        version = group.get("kubernetes_version", "cluster_version")
        minimum = 1 if self._prefix else eks.since(21, 1, 0)
        uses_latest = group.get("use_latest_ami_release_version") or eks.since(21, True, False)
        release = group.get("ami_release_version")
        ami_arguments: dict[str, Any] = {}
        if ami is None:
            ami_arguments = {
                "release_version": release and choose(uses_latest, None, release),
                "ami_type": group.get("ami_type") or eks.since(21, _DEFAULT_AMI_TYPE),
                "version": version or eks.get("kubernetes_version"),
            }
        elif not ami.known:
            ami_arguments = {"ami_type": ami}
        use_prefix = group.get("use_name_prefix")
        name_argument, name = "node_group_name_prefix", f"{self._name}-"
        # An unknown name has the key as a stand-in, which is not what EKS receives.
        stated = group.get_filled("name")
        if use_prefix and use_prefix.value is False and (stated is None or stated.known):
            name_argument, name = "node_group_name", self._name
        values = {
            name_argument: name if self._name else None,
            "cluster_name": eks.cluster,
            "node_role_arn": choose(
                own_role, self._refer_to(_ROLE, "arn"), group.get("iam_role_arn")
            ),
            **group.pick("capacity_type", "instance_types", "labels", "node_repair_config"),
            **ami_arguments,
            "disk_size": group.get("disk_size") and choose(custom, None, group.get("disk_size")),
            "remote_access": group.get_filled("remote_access"),
            "update_config": group.get("update_config")
            or eks.since(19, {"max_unavailable_percentage": 33}),
            "taint": to_blocks(group.get("taints")),
            "subnet_ids": self._subnets,
            "scaling_config": {
                f"{name}_size": group.get(f"{name}_size") or default
                for name, default in (("min", minimum), ("desired", 1), ("max", 3))
            },
            "launch_template": choose(custom, self._refer_to_launch_template()),
        }
        yield self._create("aws_eks_node_group.this[0]", values)
        template = self._describe_launch_template() | {
            "image_id": ami,
            "user_data": self._render_user_data(group.get("enable_bootstrap_user_data")),
        }
        yield from unless_false(
            [not is_false(custom), group.get("create_launch_template")],
            [self._create(_LAUNCH_TEMPLATE, template)],
        )
        if to_hcl_value(own_role).known:
            yield from unless_false([own_role], self._list_node_role())

    def _refer_to_launch_template(self) -> dict[str, Any]:
        group = self._group
        existing = group.get_filled("launch_template_id", "launch_template_name")
        own = group.get("create_launch_template") or True
        return {"id": choose(own, self._refer_to(_LAUNCH_TEMPLATE), existing)}

    def _list_node_role(self) -> Iterator[ModuleResource]:
        group = self._group
        ipv6 = to_text(self._eks.inputs.get("ip_family", "cluster_ip_family")) not in ("", "ipv4")
        arns: dict[str, Any] = {name: f"arn:aws:iam::aws:policy/{name}" for name in _NODE_POLICIES}
        cni = unknown("the account ID") if ipv6 else "arn:aws:iam::aws:policy/AmazonEKS_CNI_Policy"
        arns["AmazonEKS_CNI_Policy"] = choose(group.get("iam_role_attach_cni_policy") or True, cni)
        addresses = {f"this{format_key(name)}": arn for name, arn in arns.items() if arn}
        for key, arn in list_entries(group.get("iam_role_additional_policies")):
            addresses[f"additional{format_key(key)}"] = arn
        role = self._refer_to(_ROLE, "name")
        yield self._create(_ROLE, {"assume_role_policy": json.dumps(build_service_trust("ec2"))})
        for name, arn in addresses.items():
            values = {"role": role, "policy_arn": arn}
            yield self._create(f"aws_iam_role_policy_attachment.{name}", values)
        if group.get_filled("iam_role_policy_statements"):
            yield self._create("aws_iam_role_policy.this[0]", {"role": role})

    def list_self_managed_group(self) -> Iterator[ModuleResource]:
        eks, group = self._eks, self._group
        tags: list[Any] = [{"key": key, "value": value} for key, value in eks.cluster_tag.items()]
        given = merge_maps(eks.get("tags"), group.get("tags"), group.get("autoscaling_group_tags"))
        tags += [{"key": key or value, "value": value} for key, value in list_entries(given)]
        values = {
            "name_prefix": f"{self._name}-",
            "min_size": group.get("min_size") or eks.since(21, 1, 0),
            "desired_capacity": group.get("desired_size") or 1,
            "max_size": group.get("max_size") or 3,
            "vpc_zone_identifier": self._subnets,
            "suspended_processes": group.get("suspended_processes"),
            "mixed_instances_policy": self._describe_mixed_instances_policy(),
            "tag": tags,
            "launch_template": self._refer_to_launch_template(),
        }
        scaling_group = self._create("aws_autoscaling_group.this[0]", values)
        yield from unless_false([group.get("create_autoscaling_group")], [scaling_group])
        template = self._describe_launch_template() | {
            "instance_type": group.get("instance_type") or "m6i.large",
            "instance_market_options": group.get("instance_market_options"),
            "image_id": group.get_filled("ami_id") or self._look_up_ami(),
            "user_data": self._render_user_data(HclValue(True)),
        }
        yield from unless_false(
            [group.get("create_launch_template")], [self._create(_LAUNCH_TEMPLATE, template)]
        )
        yield from unless_false(
            [eks.since(20, True, False), group.get("create_access_entry")],
            [self._describe_node_access_entry()],
        )

    def _describe_node_access_entry(self) -> ModuleResource:
        group = self._group
        own_role = group.get("create_iam_instance_profile") or True
        is_windows = to_text(group.get("ami_type", "platform")).upper().startswith("WINDOWS")
        values = {
            "cluster_name": self._eks.cluster,
            "principal_arn": choose(
                own_role, self._refer_to(_ROLE, "arn"), group.get("iam_role_arn")
            ),
            "type": "EC2_WINDOWS" if is_windows else "EC2_LINUX",
        }
        return self._create("aws_eks_access_entry.this[0]", values)

    def _look_up_ami(self) -> HclValue:
        """Return an unknown AMI ID whose text is an SSM path with its family and architecture."""
        group = self._group
        kind = group.get("ami_type", "platform") or self._eks.since(21, _DEFAULT_AMI_TYPE, "AL2")
        value = to_hcl_value(kind)
        text = to_text(value).upper()
        family = next((path for start, path in _SSM_PATHS.items() if text.startswith(start)), "")
        if "ARM_64" in text:
            architecture = "arm64"
        else:
            architecture = "x86_64" if "X86_64" in text else ""
        path = f"${{ssm}}/aws/service/{family}/{architecture}"
        return unknown_from([unknown("an AMI lookup"), value], value.spot, partial=path)

    def _describe_mixed_instances_policy(self) -> Any:
        policy = self._group.get("mixed_instances_policy")
        if policy is None:
            return None
        # Version 21 moved the overrides into launch_template.
        overrides = (policy.get("launch_template") or policy).get("override")
        block = {
            "instances_distribution": policy.get("instances_distribution"),
            "launch_template": {"override": overrides},
        }
        return choose(self._group.get("use_mixed_instances_policy"), block)

    def _describe_launch_template(self) -> dict[str, Any]:
        eks, group = self._eks, self._group
        stated = group.get("metadata_options")
        defaults = {"http_tokens": "required", "http_put_response_hop_limit": eks.since(21, 1, 2)}
        # Before version 21, any metadata_options replace the defaults as a whole.
        options = Settings(stated, eks.since(21, defaults) if stated else defaults)
        return {
            "metadata_options": options.pick("http_endpoint", *defaults),
            "block_device_mappings": to_blocks(group.get("block_device_mappings")),
            "network_interfaces": group.get_filled("network_interfaces"),
            "capacity_reservation_specification": group.get_filled(
                "capacity_reservation_specification"
            ),
            "key_name": group.get("key_name"),
            "vpc_security_group_ids": self._list_security_groups(),
        }

    def _list_security_groups(self) -> list[Any]:
        eks, group = self._eks, self._group
        found = [each for _, each in list_entries(group.get("vpc_security_group_ids"))]
        if not self._prefix:
            return [*found, group.get("cluster_primary_security_group_id")]
        own = eks.get("create_node_security_group", True)
        primary = eks.call.refer_to(CLUSTER, "cluster_security_group_id")
        return [
            choose(own, eks.call.refer_to(NODE_SECURITY_GROUP), eks.get("node_security_group_id")),
            choose(group.get("attach_cluster_primary_security_group"), primary),
            *found,
        ]

    def _render_user_data(self, bootstraps: HclValue | None) -> HclValue | None:
        """Return the parts of the user data that the call supplies, inside an unknown text."""
        group = self._group
        parts = [group.get_filled("pre_bootstrap_user_data")]
        for name in ("cloudinit_pre_nodeadm", "cloudinit_post_nodeadm"):
            parts += [each.get("content") for _, each in list_entries(group.get(name))]
        renders_all = bootstraps is not None and not is_false(bootstraps)
        if renders_all or to_text(group.get("ami_type")).startswith("BOTTLEROCKET"):
            parts.append(group.get_filled("bootstrap_extra_args"))
        stated = [each for each in parts if each is not None]
        if group.get_filled("user_data_template_path"):
            stated.append(unknown("a user data template"))
        if not stated and not renders_all:
            return None
        endpoint = self._eks.call.refer_to(CLUSTER, "endpoint")
        text = "\n".join(map(to_text, (endpoint, *stated)))
        return unknown_from([endpoint, *stated], stated[0].spot if stated else None, partial=text)

    def list_fargate_profile(self) -> Iterator[ModuleResource]:
        group = self._group
        own_role = group.get("create_iam_role") or True
        values = {
            "cluster_name": self._eks.cluster,
            "fargate_profile_name": self._name,
            "pod_execution_role_arn": choose(own_role, None, group.get("iam_role_arn")),
            "selector": to_blocks(group.get("selectors")),
            "subnet_ids": self._subnets,
        }
        yield self._create("aws_eks_fargate_profile.this[0]", values)


_SUBMODULES: Final[dict[str, Callable[[_ComputeModule], Iterator[ModuleResource]]]] = {
    "eks_managed_node_group": _ComputeModule.list_managed_group,
    "self_managed_node_group": _ComputeModule.list_self_managed_group,
    "fargate_profile": _ComputeModule.list_fargate_profile,
}
COMPUTE_SUBMODULES: Final = tuple(f"modules/{name.replace('_', '-')}" for name in _SUBMODULES)


def list_compute(eks: EksCall) -> Iterator[ModuleResource]:
    """Yield the node groups and Fargate profiles of a call of the main module."""
    yield from list_v17_groups(eks)
    for name, list_resources in _SUBMODULES.items():
        groups, defaults = resolve_unknown_keys(eks.get(f"{name}s")), eks.get(f"{name}_defaults")
        for key, each in list_entries(groups):
            settings, known_key = Settings(each, defaults), "" if "${" in key else key
            module = _ComputeModule(eks, settings, known_key, f"module.{name}{format_key(key)}.")
            yield from unless_false([groups, each.get("create")], list_resources(module))


def expand_compute_module(call: ModuleCall) -> ExpandedModule:
    """Expand a direct call of one of ``COMPUTE_SUBMODULES``."""
    name = call.source.submodule.removeprefix("modules/").replace("-", "_")
    eks = EksCall(call)
    return ExpandedModule(tuple(_SUBMODULES[name](_ComputeModule(eks, eks.inputs))))
