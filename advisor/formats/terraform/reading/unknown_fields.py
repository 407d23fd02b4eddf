"""Mark every design field that depends on an unknown Terraform value.

The shared reader treats a missing block or resource as absent. Here, absent and unknown are told
apart again: the fields that it derived from an unknown become assumed, so that rules skip them.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any, Final, NamedTuple

from advisor.formats.aws.values import ResourceReference, UnknownValue
from advisor.formats.import_result import ImportedField, Place, ValueOrigin
from advisor.formats.reader_context import DesignRecorder, parse_addon_configuration
from advisor.formats.terraform.references import Tree, UnknownArgument
from advisor.formats.terraform.resource_types import RESOURCE_TYPES, to_terraform_argument
from advisor.model.imported.assumed_fields import is_path_prefix, split_field_path

COUNT: Final = "count"
"""Stands for the existence of a resource, whether ``count`` or ``for_each`` decides it."""
EXTERNAL: Final = "external"
"""Stands for a resource that the files look up with a data source instead of creating it."""
SOFTWARE: Final = "software"
"""Stands for whatever may install a controller. Its arguments are the names of charts."""

_POOL: Final = "nodes.pools[{pool}]"
_NODE_GROUPS: Final = "nodes.pools"
_ADDONS: Final = (
    "addons.metrics_server addons.cert_manager addons.snapshot_controller "
    "security.runtime_monitoring "
    "storage.ebs_csi storage.efs identity.pod_identity network.cni autoscaling.hpa "
    "load_balancing.dns observability.metrics"
)
_ADDON_SETTINGS: Final = (
    "network.prefix_delegation network.custom_networking network.network_policy_agent "
    "network.security_groups_for_pods network.security_group_mode security.network_policy "
    "network.kube_proxy network.dns"
)
_CONTROLLERS: Final = "autoscaling.engine autoscaling.interruption"
_NAT: Final = "network.nat.mode network.nat.imported_gateways"
_PLACEMENT: Final = "placement.zones network.subnets network.node_subnets load_balancing.scheme"
_ROUTING: Final = (
    f"{_NAT} network.subnets network.node_subnets nodes.pools[].public_ip load_balancing.scheme"
)
_ROUTE_TARGETS: Final = dict.fromkeys(("gateway_id", "nat_gateway_id"), _ROUTING)
_SUBNETS: Final = f"{_POOL}.zones {_POOL}.public_ip {_PLACEMENT}"
_TYPES: Final = f"{_POOL}.instance_types {_POOL}.architecture"
_AMI: Final = f"{_POOL}.image_family {_POOL}.os"
_USER_DATA: Final = f"{_POOL}.max_pods"
_SPOT: Final = f"{_POOL}.spot_percent {_POOL}.on_demand_base"
_SSH: Final = f"{_POOL}.ssh security.ssh_cidrs"
_LAUNCH_SETTINGS: Final = f"{_POOL}.root {_POOL}.imds"
_RETENTION: Final = "observability.log_retention_days"

FIELDS_BY_ARGUMENT: Final[Mapping[str, Mapping[str, str]]] = {
    "aws_eks_cluster": {
        "region": "placement.zones network.subnets[].zone nodes.pools[].zones",
        "version": "kubernetes.version",
        "enabled_cluster_log_types": f"control_plane.logs {_RETENTION}",
        "upgrade_policy": "control_plane.support_type",
        "control_plane_scaling_config": "control_plane.tier",
        "zonal_shift_config": "control_plane.zonal_shift",
        "deletion_protection": "control_plane.deletion_protection",
        "access_config.authentication_mode": "identity.eks_auth_mode",
        "access_config.bootstrap_cluster_creator_admin_permissions": "identity.creator_admin",
        "encryption_config": "security.secrets_encryption",
        "encryption_config.provider.key_arn": "",  # a key is set, whichever it is
        "bootstrap_self_managed_addons": "network.cni",
        "compute_config": f"{_NODE_GROUPS} {_CONTROLLERS} {_ADDONS} load_balancing.controller",
        "compute_config.node_role_arn": "",
        "kubernetes_network_config.ip_family": "network.ip_family",
        "kubernetes_network_config.service_ipv4_cidr": "network.service_cidr",
        "remote_network_config": "network.remote_networks",
        "vpc_config.endpoint_public_access": "control_plane.endpoint.public",
        "vpc_config.endpoint_private_access": "control_plane.endpoint.private",
        "vpc_config.public_access_cidrs": "control_plane.endpoint.public_cidrs",
        "vpc_config.subnet_ids": _PLACEMENT,
    },
    "aws_eks_node_group": {
        COUNT: f"{_NODE_GROUPS} autoscaling.interruption",
        "scaling_config.min_size": f"{_POOL}.min",
        "scaling_config.desired_size": f"{_POOL}.desired",
        "scaling_config.max_size": f"{_POOL}.max",
        "instance_types": _TYPES,
        "ami_type": _AMI,
        "capacity_type": _SPOT,
        "disk_size": f"{_POOL}.root.size_gib",
        "subnet_ids": _SUBNETS,
        "labels": f"{_POOL}.labels",
        "taint": f"{_POOL}.taints",
        "update_config": f"{_POOL}.rollout",
        "node_repair_config": f"{_POOL}.auto_repair",
        "remote_access": _SSH,
        "launch_template.id": _LAUNCH_SETTINGS,
    },
    "aws_autoscaling_group": {
        COUNT: f"{_NODE_GROUPS} autoscaling.interruption",
        "min_size": f"{_POOL}.min",
        "desired_capacity": f"{_POOL}.desired",
        "max_size": f"{_POOL}.max",
        "vpc_zone_identifier": _SUBNETS,
        "suspended_processes": f"{_POOL}.az_rebalance",
        "launch_template.id": f"{_LAUNCH_SETTINGS} {_TYPES}",
        "mixed_instances_policy.instances_distribution": _SPOT,
        "mixed_instances_policy.launch_template.override": _TYPES,
    },
    "aws_launch_template": {
        "instance_type": _TYPES,
        "image_id": f"{_POOL}.custom_image",
        "block_device_mappings.ebs.volume_size": f"{_POOL}.root.size_gib",
        "block_device_mappings.ebs.volume_type": f"{_POOL}.root.type",
        "block_device_mappings.ebs.encrypted": f"{_POOL}.root.encrypted",
        "block_device_mappings.ebs.iops": f"{_POOL}.root.iops",
        "block_device_mappings.ebs.throughput": f"{_POOL}.root.throughput_mibps",
        "metadata_options.http_tokens": f"{_POOL}.imds.tokens",
        "metadata_options.http_put_response_hop_limit": f"{_POOL}.imds.hops",
        "instance_market_options": _SPOT,
        "key_name": "security.ssh_cidrs",
        "network_interfaces.associate_public_ip_address": f"{_POOL}.public_ip",
        "user_data": _USER_DATA,
    },
    "aws_eks_fargate_profile": {
        COUNT: f"{_NODE_GROUPS} autoscaling.interruption",
        "selector": _POOL,
    },
    "aws_eks_addon": {
        COUNT: f"{_ADDONS} {_ADDON_SETTINGS}",
        "addon_name": f"{_ADDONS} {_ADDON_SETTINGS}",
        "configuration_values": _ADDON_SETTINGS,
        "pod_identity_association": "identity.pod_identity",
        "pod_identity_association.role_arn": "",
    },
    SOFTWARE: {
        "karpenter": _CONTROLLERS,
        "cluster-autoscaler": "autoscaling.engine",
        "aws-node-termination-handler": "autoscaling.interruption",
        "aws-load-balancer-controller": "load_balancing.controller",
        "external-dns": "load_balancing.dns",
        "metrics-server": "addons.metrics_server autoscaling.hpa",
        "cert-manager": "addons.cert_manager",
        "aws-ebs-csi-driver": "storage.ebs_csi",
        "aws-efs-csi-driver": "storage.efs",
    },
    "aws_eks_capability": dict.fromkeys((COUNT, "type"), "addons.eks_capabilities"),
    "aws_eks_pod_identity_association": {
        COUNT: f"{_CONTROLLERS} identity.pod_identity",
        "service_account": _CONTROLLERS,
    },
    "aws_iam_openid_connect_provider": dict.fromkeys((COUNT, EXTERNAL), "identity.irsa"),
    "aws_cloudwatch_log_group": dict.fromkeys((COUNT, "retention_in_days"), _RETENTION),
    "aws_sqs_queue": {COUNT: "autoscaling.interruption"},
    "aws_vpc": {
        "cidr_block": "network.vpc_cidr",
        "enable_dns_hostnames": "network.vpc_dns_hostnames",
        "enable_dns_support": "network.vpc_dns_resolution",
    },
    "aws_vpc_ipv4_cidr_block_association": dict.fromkeys(
        (COUNT, "cidr_block"), "network.additional_vpc_cidrs"
    ),
    "aws_subnet": {
        COUNT: f"{_PLACEMENT} {_NAT} nodes.pools[].zones",
        "availability_zone": "placement.zones network.subnets[].zone nodes.pools[].zones",
        "cidr_block": "network.subnets[].cidr",
    },
    "aws_nat_gateway": {COUNT: _NAT, "availability_mode": _NAT},
    "aws_route": dict.fromkeys((COUNT, "route_table_id", "destination_cidr_block"), _ROUTING)
    | _ROUTE_TARGETS,
    "aws_route_table_association": dict.fromkeys((COUNT, "subnet_id", "route_table_id"), _ROUTING),
    "aws_vpc_endpoint": dict.fromkeys((COUNT, "service_name"), "network.endpoints"),
    "aws_flow_log": {COUNT: "network.flow_logs"},
}
"""The design fields that each argument decides. ``{pool}`` is the resource's own node group."""

_TERRAFORM_TYPES: Final = {mapping.name: kind for kind, mapping in RESOURCE_TYPES.items()}


class Uncertainty(NamedTuple):
    """An argument of a resource that is unknown, or its ``COUNT``."""

    address: str
    kind: str
    argument: str
    """The dotted path, without list indexes."""
    value: UnknownValue


def mark_unknown_fields(record: DesignRecorder, document: Tree) -> None:
    """Turn the readings that depend on an unknown value into assumptions that name the cause."""
    pools = _find_pools_by_address(record, document["Resources"])
    marks: dict[str, list[Uncertainty]] = {}
    for each in (*document.get("uncertain", ()), *_list_unknown_arguments(document["Resources"])):
        for field in _find_dependent_fields(each):
            affected_pools = pools.get(each.address, ()) if "{pool}" in field else ("",)
            for pool in affected_pools:
                marks.setdefault(field.format(pool=pool), []).append(each)
    unmatched = dict(marks)
    for i, reading in enumerate(record.readings):
        if path := _find_marked_path(reading.path, marks):
            if path == reading.path:
                unmatched.pop(path, None)
            reason = reading.reason if reading.how is ValueOrigin.ASSUMED else ""
            record.readings[i] = _assume(reading, marks[path], reason)
    for path, causes in unmatched.items():
        place: Place = (0, causes[0].address)
        record.readings.append(
            _assume(ImportedField(path, ValueOrigin.ASSUMED, None, place), causes)
        )


def _find_marked_path(path: str, marks: Mapping[str, Any]) -> str | None:
    """Return the marked field that is ``path`` or contains it."""
    if path in marks:
        return path
    steps = split_field_path(path)
    for length in range(len(steps) - 1, 1, -1):
        parent = ".".join(steps[:length]).replace(".[", "[")
        # The node groups that are known stay so, even if there may be others.
        if parent in marks and parent != _NODE_GROUPS:
            return parent
    anywhere = (each for each in marks if "[]" in each)
    return next((each for each in anywhere if is_path_prefix(split_field_path(each), steps)), None)


def _assume(reading: ImportedField, causes: list[Uncertainty], reason: str = "") -> ImportedField:
    inputs: list[str] = []
    for each in causes:
        if isinstance(each.value, UnknownArgument):
            inputs += each.value.depends_on
        else:
            inputs.append(f"{each.address}.{each.argument}")
    depends_on = dict.fromkeys(inputs)
    return replace(
        reading,
        how=ValueOrigin.ASSUMED,
        reason=reason or causes[0].value.reason,
        depends_on=tuple(depends_on),
    )


def _find_dependent_fields(unknown: Uncertainty) -> list[str]:
    """Return the fields of the closest entry at or above the argument, and of all below it."""
    entries = FIELDS_BY_ARGUMENT.get(unknown.kind, {})
    above = [name for name in entries if f"{unknown.argument}.".startswith(f"{name}.")]
    below = [name for name in entries if name.startswith(f"{unknown.argument}.")]
    names = [*sorted(above)[-1:], *below]
    return [field for name in names for field in entries[name].split()]


def _list_unknown_arguments(resources: Tree) -> Iterator[Uncertainty]:
    for address, resource in resources.items():
        kind = _TERRAFORM_TYPES.get(resource["Type"], "")
        if kind in FIELDS_BY_ARGUMENT:
            for path, value in _walk_values(resource["Properties"], ()):
                if isinstance(value, UnknownValue) and not _is_known_enough(path, value):
                    names = filter(None, map(to_terraform_argument, path))
                    yield Uncertainty(address, kind, ".".join(names), value)


def _is_known_enough(path: tuple[str, ...], value: UnknownValue) -> bool:
    """Whether only an ID, an endpoint's Region or the API endpoint is unknown."""
    if path == ("ConfigurationValues",):
        settings = dict(parse_addon_configuration(value.text))
        return settings.pop("eniConfig", None) is not None and "${" not in str(settings)
    if path[-1] == "ImageId":
        return "/aws/service/" in value.text  # a public SSM parameter is no custom AMI
    if path[-1] == "UserData" and isinstance(value, UnknownArgument):
        return all("aws_eks_cluster." in each for each in value.depends_on)
    return path == ("ServiceName",) and value.text.startswith("com.") and value.text[-1] != "}"


def _walk_values(value: Any, path: tuple[str, ...]) -> Iterator[tuple[tuple[str, ...], Any]]:
    if isinstance(value, dict):
        for name, each in value.items():
            yield from _walk_values(each, (*path, name))
    elif isinstance(value, list):
        for each in value:
            yield from _walk_values(each, path)
    else:
        yield path, value


def _find_pools_by_address(record: DesignRecorder, resources: Tree) -> dict[str, set[str]]:
    """Return the design's node groups for each group resource and launch template."""
    found: dict[str, set[str]] = {}
    for each in record.readings:
        steps = split_field_path(each.path)
        if steps[:2] == ("nodes", "pools") and steps[2:] and each.place and each.place[1:]:
            found.setdefault(str(each.place[1]), set()).add(steps[2][1:-1])
    merged = {pool["name"] for pool in record.tree["nodes"]["pools"] if pool.get("group_per_zone")}
    for address, resource in resources.items():
        if _TERRAFORM_TYPES.get(resource["Type"]) in (
            "aws_eks_node_group",
            "aws_autoscaling_group",
        ):
            # Groups that differ only in their AZ are one node group, located at the first of them.
            pools = found.setdefault(address, merged)
            for _, value in _walk_values(resource["Properties"], ()):
                if isinstance(value, ResourceReference):
                    found[value.resource] = found.get(value.resource, set()) | pools
    return found
