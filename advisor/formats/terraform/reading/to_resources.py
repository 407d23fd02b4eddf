"""Convert Terraform resources to the AWS resources that the shared reader takes.

For example, ``aws_eks_node_group.scaling_config[0].min_size`` becomes
``Nodegroup.ScalingConfig.MinSize``.
"""

from __future__ import annotations

import base64
import binascii
import json
import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any, Final

from advisor.formats.aws.resource_types import (
    CLASSIC_LOAD_BALANCER,
    LOAD_BALANCER,
    WEB_ACL_ASSOCIATION,
)
from advisor.formats.aws.resources import AwsResources
from advisor.formats.aws.values import (
    GeneratedName,
    ResourceReference,
    UnknownValue,
    render_with_placeholders,
)
from advisor.formats.iam_policy import parse_policy
from advisor.formats.import_result import Place
from advisor.formats.terraform.reading.folded_resources import fold_resources
from advisor.formats.terraform.reading.helm_releases import convert_helm_release
from advisor.formats.terraform.reading.network_connections import fold_network_connections
from advisor.formats.terraform.references import (
    ReferenceResolver,
    TerraformResourceInstance,
    Tree,
    get_instance_key,
    split_address,
    strip_instance_key,
)
from advisor.formats.terraform.resource_types import (
    RESOURCE_TYPES,
    ResourceTypeMapping,
    to_terraform_argument,
)
from advisor.model.values.lists import wrap_in_list
from advisor.text import capitalize_first

_NOT_YET: Final = "known after apply"
_SECRET: Final = "sensitive values are not read"
LOAD_BALANCER_TYPES: Final = frozenset({"aws_lb", "aws_alb", "aws_elb"})
_WEB_ACL_ASSOCIATION: Final = "aws_wafv2_web_acl_association"
RELEVANT_TYPES: Final = frozenset(
    {
        *RESOURCE_TYPES,
        *LOAD_BALANCER_TYPES,
        _WEB_ACL_ASSOCIATION,
        "helm_release",
        "aws_iam_policy_document",
        "aws_security_group",
        "aws_ec2_tag",
        "aws_autoscaling_group_tag",
    }
)
"""The mapped types, plus those that reveal which controllers are installed and what is tagged."""
MAIN_ROUTE_TABLE_TYPES: Final = frozenset(
    {"aws_default_route_table", "aws_main_route_table_association"}
)
"""Resources that can give routes to the subnets without a route table association."""

REFERENCE_ARGUMENTS: Final = {
    "cluster_name": "aws_eks_cluster", "subnet_ids": "aws_subnet", "subnet_id": "aws_subnet",
    "vpc_zone_identifier": "aws_subnet", "vpc_id": "aws_vpc", "route_table_id": "aws_route_table",
    "gateway_id": "aws_internet_gateway", "nat_gateway_id": "aws_nat_gateway",
    "id": "aws_launch_template", "launch_template_id": "aws_launch_template",
    "key_arn": "aws_kms_key", "target_key_id": "aws_kms_key", "role_arn": "aws_iam_role",
    "launch_configuration": "aws_launch_configuration", "security_group_id": "aws_eks_cluster",
    "node_role_arn": "aws_iam_role", "pod_execution_role_arn": "aws_iam_role",
    "service_account_role_arn": "aws_iam_role", "subnets": "aws_subnet",
    "kms_key_id": "aws_kms_key", "log_destination": "aws_cloudwatch_log_group",
    "resource_arn": "aws_lb", "role": "aws_iam_role", "arn": "aws_iam_instance_profile",
}  # fmt: skip
"""Arguments that refer to another resource, with that resource's type."""
_DYNAMIC_BLOCK_REFERENCES: Final = frozenset({"id", "launch_template_id", "key_arn"})
"""Required reference arguments that modules set in dynamic blocks, where plans omit references."""
_LAUNCH_TEMPLATE_NAMES: Final = {
    ("launch_template", "name"): "id",
    ("launch_template_specification", "launch_template_name"): "launch_template_id",
}
"""Block and argument that refer to a launch template by name, and the alternative by id."""
_REFERENCE_LISTS: Final = frozenset({"subnet_ids", "vpc_zone_identifier"})
_ZERO_MEANS_UNSET: Final = frozenset(
    {
        "max_unavailable",
        "max_unavailable_percentage",
        "iops",
        "throughput",
        "volume_size",
        "disk_size",
        "http_put_response_hop_limit",
    }
)
"""Arguments for which AWS rejects 0, and which the provider stores as 0 when they are not set."""
_OF_CLUSTER: Final = "ClusterSecurityGroupId"
"""The cluster attribute that a security group rule refers to."""
_LISTS: Final = frozenset(
    {"block_device_mappings", "network_interfaces", "tag_specifications", "taint", "selector",
     "pod_identity_association", "encryption_config", "remote_node_networks", "override", "tag",
     "ingress", "egress"}
)  # fmt: skip
"""Blocks that can be repeated. All other blocks occur at most once."""
_USER_KEYED_ARGUMENTS: Final = frozenset({"tags", "labels"})
"""Arguments with user-defined keys, which must not be renamed."""
_IGNORED_ARGUMENTS: Final = frozenset(
    {"arn", "tags_all", "timeouts", "region", "id", "owner_id", "created_at", "status", "endpoint",
     "node_group_name_prefix", "name_prefix", "unique_id", "platform_version", "identity",
     "certificate_authority", "cluster_id", "resources", "security_group_ids", "description",
     "update_default_version", "latest_version", "default_version", "force_detach_policies",
     "resolve_conflicts_on_create", "resolve_conflicts_on_update", "preserve",
     "modified_at", "path", "max_session_duration", "create_date", "managed_policy_arns",
     "availability_zone_id", "outpost_arn", "force_delete", "deletion_window_in_days",
     "skip_destroy", "log_group_class", "http_protocol_ipv6", "instance_metadata_tags",
     "cluster_security_group_id"}
)  # fmt: skip
"""Ignored arguments: identifiers, status attributes and Terraform behavior settings."""
_TAGS: Final = ("tags",)
"""A launch template's own tags. Instance tags are in ``tag_specifications``."""
_DOCUMENTS: Final = frozenset({"assume_role_policy", "policy", "event_pattern"})
_ZONE_ID: Final = re.compile(r"[a-z]+\d+-az\d+")
_PLAIN_NAMES: Final = ("this", "main", "default")
_OF_ROUTES: Final = {
    "CidrBlock": "DestinationCidrBlock",
    "Ipv6CidrBlock": "DestinationIpv6CidrBlock",
}
"""The property names for the arguments of an inline route."""


class ResourceConverter:
    """Converts the resource instances of one plan or state to AWS resources."""

    def __init__(
        self, instances: Mapping[str, TerraformResourceInstance], references: ReferenceResolver
    ) -> None:
        self._instances = instances
        self._references = references
        self._order = {address: number for number, address in enumerate(instances)}

    def resources(self, addresses: Iterable[str]) -> Tree:
        """Return a template's ``Resources`` section, keyed by Terraform address."""
        found: Tree = {}
        for address in addresses:
            found |= self._convert_instance(self._instances[address])
        fold_resources(found, self._instances, self._references)
        fold_network_connections(found, self._instances, self._references)
        return found

    def _convert_instance(self, instance: TerraformResourceInstance) -> Tree:
        if instance.kind == "aws_iam_policy_document":
            return _convert_policy_document(instance)
        marks = instance.sensitive
        marks = dict.fromkeys(instance.values, True) if marks is True else marks
        instance = replace(instance, values=_redact(instance.values, marks))
        if not instance.managed:
            return {}
        if instance.kind == "helm_release":
            return {instance.address: convert_helm_release(instance)}
        if instance.kind in LOAD_BALANCER_TYPES:
            return {instance.address: _convert_load_balancer(instance)}
        if instance.kind == _WEB_ACL_ASSOCIATION:
            return self._convert_mapped_instance(instance, ResourceTypeMapping(WEB_ACL_ASSOCIATION))
        if instance.kind == "aws_security_group":
            return _convert_security_group(instance)
        if instance.kind == "aws_security_group_rule" and instance.values.get("type") == "egress":
            return {}
        kind = RESOURCE_TYPES.get(instance.kind)
        return self._convert_mapped_instance(instance, kind) if kind else {}

    def _convert_mapped_instance(
        self, instance: TerraformResourceInstance, kind: ResourceTypeMapping
    ) -> Tree:
        properties = self._convert_block(instance, kind, instance.values, instance.unknown, ())
        if instance.kind == "aws_subnet":
            zone = _convert_zone(instance, properties.get("AvailabilityZone"))
            properties["AvailabilityZone"] = zone
        elif instance.kind == "aws_eks_node_group":
            stated = properties.get("NodegroupName")
            name = _node_group_name(instance, stated)
            is_derived = isinstance(name, str) and name != stated
            properties["NodegroupName"] = GeneratedName(name) if is_derived else name
        elif instance.kind == "aws_autoscaling_group":
            properties["NodegroupName"] = self._auto_scaling_group_name(instance)
            # The provider does not send a desired capacity of 0, so the group starts at MinSize.
            if properties.get("DesiredCapacity") == 0 != properties.get("MinSize"):
                del properties["DesiredCapacity"]
            if self._joins_cluster_by_unknown_tag(instance, properties.get("Tags")):
                properties["Tags"] = [{"Key": "kubernetes.io/cluster/${name}"}, {"Key": "${?}"}]
            elif isinstance(properties.get("Tags"), list) and self._has_separate_group_tags():
                properties["Tags"].append({"Key": "${?}"})
        routes = self._convert_inline_routes(instance, properties.pop("Route", None))
        if kind.inside:
            properties = {kind.inside: properties}
        return {instance.address: {"Type": kind.name, "Properties": properties}, **routes}

    def _convert_block(
        self,
        of: TerraformResourceInstance,
        kind: ResourceTypeMapping,
        values: Any,
        unknown: Any,
        at: tuple[str, ...],
    ) -> Tree:
        found: Tree = {}
        unknown = unknown if isinstance(unknown, dict) else {}
        for (block, by_name), by_id in _LAUNCH_TEMPLATE_NAMES.items():
            if at[-1:] == (block,) and values.get(by_name):
                # The id is computed from the name, so it must not be guessed.
                unknown = {key: each for key, each in unknown.items() if key != by_id}
        for name in dict.fromkeys((*values, *(key for key in unknown if key not in values))):
            if (name in _IGNORED_ARGUMENTS and not (at and name in REFERENCE_ARGUMENTS)) or (
                kind.inside and (*at, name) == _TAGS
            ):
                continue
            where = (*at, name)
            value = self._convert_value(of, kind, values.get(name), unknown.get(name), where)
            if name == "gateway_id" and (nat := self._find_nat_gateway(of, value, where)):
                found["NatGatewayId"] = nat  # EC2 accepts a NAT gateway in this argument
            elif value is not None:
                irregular = {} if at and name == "name" else kind.arguments
                found[irregular.get(name, _to_pascal_case(name))] = value
        return found

    def _find_nat_gateway(
        self, of: TerraformResourceInstance, target: Any, at: tuple[str, ...]
    ) -> ResourceReference | str | None:
        """Return the NAT gateway that a route's ``gateway_id`` names, if it names one."""
        if isinstance(target, str):
            address = self._references.find_by_id(target, "aws_nat_gateway")
            existing = target if target.startswith("nat-") else None
            return ResourceReference(0, address) if address else existing
        if isinstance(target, ResourceReference):
            candidates = [target.resource]
        else:
            candidates = (
                self._references.find_referenced_resources(of.address, *at) if target else []
            )
        gateways = (each for each in candidates if self._is_of_type(each, "aws_nat_gateway"))
        return next((ResourceReference(0, each) for each in gateways), None)

    def _is_of_type(self, address: str, kind: str) -> bool:
        return address in self._instances and self._instances[address].kind == kind

    def _has_separate_group_tags(self) -> bool:
        return any(each.kind == "aws_autoscaling_group_tag" for each in self._instances.values())

    def _joins_cluster_by_unknown_tag(self, group: TerraformResourceInstance, tags: Any) -> bool:
        """Whether an Auto Scaling group in a cluster's module has tags that cannot be read."""
        listed = wrap_in_list(tags)
        marks = group.unknown if isinstance(group.unknown, dict) else {}
        if marks.get("tag") is not True and not any(isinstance(e, UnknownValue) for e in listed):
            return False
        clusters = (e.address for e in self._instances.values() if e.kind == "aws_eks_cluster")
        modules = (each.removesuffix(split_address(each)[1]) for each in clusters)
        return any(module and group.address.startswith(module) for module in modules)

    def _convert_value(
        self,
        of: TerraformResourceInstance,
        kind: ResourceTypeMapping,
        value: Any,
        unknown: Any,
        at: tuple[str, ...],
    ) -> Any:
        name = at[-1]
        if name in _ZERO_MEANS_UNSET and value == 0:
            return None
        if isinstance(value, ResourceReference | UnknownValue):
            is_group = name == "security_group_id"
            return (
                self._mark_cluster_security_group(value)
                if is_group
                else _convert_unknown(value, name)
            )
        if (named := self._resolve_references(of, value, unknown, at)) is not None:
            return named
        if value is None or value in ([], {}):
            return self._explain_unknown_value(of, at) if unknown is True else None
        if name in _USER_KEYED_ARGUMENTS:
            is_list = at[0] == "selector" and isinstance(value, dict)
            return [{"Key": key, "Value": e} for key, e in value.items()] if is_list else value
        if name in _DOCUMENTS:
            return _parse_json_argument(value, UnknownValue(_NOT_YET))
        if name == "user_data" and isinstance(value, str):
            return _decode_user_data(value) or None
        if isinstance(value, list):
            return self._convert_list(of, kind, value, unknown, at)
        if isinstance(value, dict):
            block = self._convert_block(of, kind, value, unknown, at)
            return [block] if name in _LISTS else block
        return None if value == "" else value

    def _convert_list(
        self,
        of: TerraformResourceInstance,
        kind: ResourceTypeMapping,
        values: list[Any],
        unknown: Any,
        at: tuple[str, ...],
    ) -> Any:
        if not any(isinstance(each, dict) for each in values):
            items = [each for each in values if each is not None]
            if at[-1] in ("vpc_security_group_ids", "security_groups"):
                items = list(map(self._mark_cluster_security_group, items))
            return items or None
        inner = unknown if isinstance(unknown, list) else []
        blocks = []
        for i, each in enumerate(values):
            if isinstance(each, dict):
                unknown_parts = inner[i] if i < len(inner) else None
                each = self._convert_block(of, kind, each, unknown_parts, at)
            blocks.append(each)
        return blocks if at[-1] in _LISTS or len(blocks) > 1 else blocks[0]

    def _mark_cluster_security_group(self, group: Any) -> Any:
        if isinstance(group, ResourceReference) and self._is_of_type(
            group.resource, "aws_eks_cluster"
        ):
            return replace(group, attribute=_OF_CLUSTER)
        return group

    def _resolve_references(
        self, of: TerraformResourceInstance, value: Any, unknown: Any, at: tuple[str, ...]
    ) -> Any:
        """Return references to the resources behind an argument, or None if there are none."""
        name, many = at[-1], isinstance(value, list)
        kind = (
            "aws_launch_template"
            if at[-2:] in _LAUNCH_TEMPLATE_NAMES
            else REFERENCE_ARGUMENTS.get(name)
        )
        if kind is None:
            return None
        if value and not (many and None in value):
            ids = value if many else [value]
            known = [
                each.resource
                if isinstance(each, ResourceReference) and each.resource in self._order
                else self._references.find_by_id(each, kind)
                for each in ids
            ]
            if not any(known):
                return None
            found = [
                ResourceReference(0, each) for each in self._sort_in_plan_order(filter(None, known))
            ]
            found += [each for i, each in enumerate(ids) if not known[i]]
            return found if many else found[0]
        if not _has_unknown(unknown):
            return None
        addresses = [
            each
            for each in self._references.find_referenced_resources(of.address, *at)
            if self._instances[each].kind == kind and self._instances[each].managed
        ]
        if not addresses and name in _DYNAMIC_BLOCK_REFERENCES:
            near = self._references.find_only_in_module(of.address, kind)
            addresses = [near] if near else []
        if many and len(value) < len(addresses):
            addresses = addresses[: len(value)]
        attribute = _OF_CLUSTER if name == "security_group_id" else ""
        references = [
            ResourceReference(0, each, attribute) for each in self._sort_in_plan_order(addresses)
        ]
        if not references:
            return None
        if many:
            return [*references, *(known_id for known_id in value if isinstance(known_id, str))]
        return references if name in _REFERENCE_LISTS else references[0]

    def _auto_scaling_group_name(self, group: TerraformResourceInstance) -> str | None:
        """Return an Auto Scaling group's name without the cluster prefix or generated suffix."""
        name = group.values.get("name_prefix") or group.values.get("name")
        found = name.rstrip("-") if isinstance(name, str) else ""
        for each in self._instances.values():
            if each.kind == "aws_eks_cluster":
                found = found.removeprefix(f"{each.values.get('name')}-")
        return found or None

    def _sort_in_plan_order(self, addresses: Iterable[str]) -> list[str]:
        """Sort addresses in plan order, which keeps AZs in sequence although sets are unordered."""
        return sorted(set(addresses), key=self._order.__getitem__)

    def _explain_unknown_value(
        self, of: TerraformResourceInstance, at: tuple[str, ...]
    ) -> UnknownValue | None:
        """Explain why a value is unknown, or return None if it is unset and AWS computes it."""
        stated = self._references.get_expression(of.address, *at)
        if stated is None or "constant_value" in stated:
            return None
        return (
            UnknownValue(_NOT_YET)
            if self._references.find_referenced_resources(of.address, *at)
            else None
        )

    def _convert_inline_routes(self, table: TerraformResourceInstance, routes: Any) -> Tree:
        """Convert a route table's inline routes to separate route resources."""
        if not routes:
            return {}
        found: Tree = {}
        listed = wrap_in_list(routes)
        for number, route in enumerate(listed):
            stated = route if isinstance(route, dict) else {"CidrBlock": route}
            properties = {_OF_ROUTES.get(key, key): value for key, value in stated.items()}
            properties["RouteTableId"] = ResourceReference(0, table.address)
            name = f"{table.address}.route[{number}]"
            found[name] = {"Type": "AWS::EC2::Route", "Properties": properties}
        return found


def _convert_unknown(value: ResourceReference | UnknownValue, argument: str) -> Any:
    if isinstance(value, ResourceReference):
        return value
    # A policy with unknown ARNs still shows its actions.
    return _parse_json_argument(value.text, value) if argument in _DOCUMENTS else value


def _convert_zone(subnet: TerraformResourceInstance, name: Any) -> Any:
    """Return a subnet's AZ name, or an unknown whose text is the same for subnets in one AZ."""
    if isinstance(name, str) and not _ZONE_ID.fullmatch(name):
        return name
    zone = name or subnet.values.get("availability_zone_id")
    if isinstance(zone, str):
        return UnknownValue("the name of an AZ ID depends on the account", f"${{{zone}}}")
    if not isinstance(zone, UnknownValue):
        return UnknownValue("AWS selects the AZ", f"${{{subnet.address}}}")
    # Instances of a resource share an expression, but not its value.
    return replace(zone, text=zone.text + get_instance_key(subnet.address))


def _to_pascal_case(name: str) -> str:
    return "".join(capitalize_first(part) for part in name.split("_"))


def _redact(value: Any, marks: Any) -> Any:
    """Replace every part of ``value`` that Terraform marks as sensitive, at any depth."""
    if marks is True:
        return UnknownValue(_SECRET)
    if isinstance(marks, dict) and isinstance(value, dict):
        marked = (key for key in marks if key in value or marks[key] is True)
        return value | {key: _redact(value.get(key), marks[key]) for key in marked}
    if isinstance(marks, list) and isinstance(value, list):
        return [*map(_redact, value, marks), *value[len(marks) :]]
    return value


def _has_unknown(unknown: Any) -> bool:
    return unknown is True or (isinstance(unknown, list) and any(unknown))


def _node_group_name(instance: TerraformResourceInstance, stated: Any) -> Any:
    """Return a node group's name without its generated suffix, or derive it from the address."""
    prefix = instance.values.get("node_group_name_prefix")
    if (
        isinstance(prefix, str)
        and prefix
        and not (isinstance(stated, str) and not stated.startswith(prefix))
    ):
        return prefix.rstrip("-")
    if isinstance(stated, str):
        return stated
    keys = re.findall(r"\[\"([^\"]+)\"\]", instance.address)
    name = strip_instance_key(instance.address).rpartition(".")[2]
    return keys[-1] if keys and name in _PLAIN_NAMES else "-".join((name, *keys[-1:]))


def _parse_json_argument(text: Any, otherwise: UnknownValue) -> Any:
    try:
        return json.loads(text) if isinstance(text, str) else text
    except (ValueError, RecursionError):
        return otherwise


def _decode_user_data(text: str) -> str:
    """Decode Base64 user data. Text that is not Base64 is returned unchanged."""
    try:
        return base64.b64decode(text, validate=True).decode("utf-8", errors="replace")
    except (ValueError, binascii.Error):
        return text


def _convert_load_balancer(instance: TerraformResourceInstance) -> Tree:
    marks = instance.unknown if isinstance(instance.unknown, dict) else {}
    kind, internal = (
        UnknownValue(_NOT_YET) if marks.get(name) is True else instance.values.get(name)
        for name in ("load_balancer_type", "internal")
    )
    scheme = {"true": "internal", "false": "internet-facing"}.get(str(internal).lower(), internal)
    attributes = _list_balancer_attributes(instance)
    return {
        "Type": CLASSIC_LOAD_BALANCER if instance.kind == "aws_elb" else LOAD_BALANCER,
        "Properties": {"Type": kind, "Scheme": scheme}
        | ({"LoadBalancerAttributes": attributes} if attributes else {}),
    }


def _list_balancer_attributes(instance: TerraformResourceInstance) -> list[Tree]:
    """Convert the arguments that are set. A block of ``aws_lb`` logs only if it says so."""
    blocks = instance.values.get("access_logs")
    logs = blocks[0] if isinstance(blocks, list) and blocks else None
    values = {
        "access_logs.s3.enabled": logs.get("enabled") if isinstance(logs, dict) else None,
        "deletion_protection.enabled": instance.values.get("enable_deletion_protection"),
    }
    return [{"Key": key, "Value": value} for key, value in values.items() if type(value) is bool]


def _convert_security_group(instance: TerraformResourceInstance) -> Tree:
    """Convert what a security group tells about the cluster: its tags, VPC and open ports."""
    tags, vpc, rules = map(instance.values.get, ("tags", "vpc_id", "ingress"))
    properties: Tree = {
        "Tags": dict.fromkeys((key for key in tags if tags[key] is not None), "")
        if isinstance(tags, dict)
        else {},
    }
    if isinstance(vpc, str) and vpc:
        properties["VpcId"] = vpc
    if rules:
        properties["SecurityGroupIngress"] = _convert_ports(rules)
    return {instance.address: {"Type": "AWS::EC2::SecurityGroup", "Properties": properties}}


def _convert_ports(rules: Any) -> list[Tree]:
    """Convert ``ingress`` blocks. An unknown block or list has no protocol."""
    names = {"protocol": "IpProtocol", "from_port": "FromPort", "to_port": "ToPort"}
    listed = rules if isinstance(rules, list) else [{}]
    blocks = (rule if isinstance(rule, dict) else {} for rule in listed)
    return [
        {name: block[key] for key, name in names.items() if isinstance(block.get(key), str | int)}
        | _convert_sources(block)
        for block in blocks
    ]


def _convert_sources(block: Tree) -> Tree:
    names = ("cidr_blocks", "ipv6_cidr_blocks", "prefix_list_ids", "security_groups")
    sources = {_to_pascal_case(name): block[name] for name in names if block.get(name)}
    if block.get("self") is True and not sources:
        return {"Self": True}
    if block.get("self"):  # "Self" would stand for the only source
        sources["SecurityGroups"] = UnknownValue(_NOT_YET)
    return sources


def _convert_policy_document(instance: TerraformResourceInstance) -> Tree:
    """Convert an ``aws_iam_policy_document`` to a policy, whose actions identify a controller."""
    policy = parse_policy(render_with_placeholders(instance.values.get("json")))
    statements = [
        {"Effect": each.effect, "Action": list(each.actions)}
        for each in policy
        if not each.excludes_actions
    ]
    properties = {"PolicyDocument": {"Statement": statements}}
    return {instance.address: {"Type": "AWS::IAM::ManagedPolicy", "Properties": properties}}


def load_resources(document: Tree) -> AwsResources:
    """Return the converted resources of a cluster's document."""
    return AwsResources([document], document["evidence"])


def to_terraform_location(place: Place) -> Place:
    """Convert a location in the CloudFormation form to a Terraform address and argument path."""
    if len(place) < _TO_PROPERTIES or place[1] != "Resources":
        return place
    number, _, address, _, *keys = (*place, "") if len(place) == _TO_PROPERTIES else place
    inner = [to_terraform_argument(key) if isinstance(key, str) else key for key in keys]
    if split_address(str(address))[1].startswith("aws_vpc_endpoint."):
        # Only a launch template puts "vpc_" in front of this argument.
        inner = ["security_group_ids" if e == "vpc_security_group_ids" else e for e in inner]
    return (number, address, *(each for each in inner if each))


_TO_PROPERTIES: Final = 3
