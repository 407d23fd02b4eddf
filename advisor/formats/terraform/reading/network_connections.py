"""Fold the resources that connect a VPC endpoint or an internet gateway into what they connect."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Final

from advisor.formats.aws.values import ResourceReference, UnknownValue
from advisor.formats.terraform.references import ReferenceResolver, TerraformResourceInstance, Tree
from advisor.model.values.lists import wrap_in_list

_ENDPOINT: Final = "aws_vpc_endpoint"
_ENDPOINT_LISTS: Final = {
    "route_table": "RouteTableIds",
    "subnet": "SubnetIds",
    "security_group": "SecurityGroupIds",
}
"""Each has an argument of the endpoint, and an association resource, that are named after it."""
_PRIVATE_DNS: Final = "aws_vpc_endpoint_private_dns"
_GATEWAY_ATTACHMENT: Final = "aws_internet_gateway_attachment"
_HOSTED_ZONE: Final = "aws_route53_zone"
_DNS_ASSOCIATIONS: Final = (
    "aws_route53_zone_association",
    "aws_route53_resolver_rule_association",
    "aws_route53profiles_association",
)
CONNECTION_TYPES: Final = frozenset(
    {*(f"{_ENDPOINT}_{name}_association" for name in _ENDPOINT_LISTS), _PRIVATE_DNS,
     _GATEWAY_ATTACHMENT, _HOSTED_ZONE, *_DNS_ASSOCIATIONS}
)  # fmt: skip
_UNKNOWN: Final = UnknownValue("known after apply")


def fold_network_connections(
    resources: Tree,
    instances: Mapping[str, TerraformResourceInstance],
    references: ReferenceResolver,
) -> None:
    """Complete the properties of the converted endpoints and internet gateways."""
    folder = _ConnectionFolder(instances, references)
    for address, resource in resources.items():
        instance = instances.get(address)
        if instance is None:
            continue
        if instance.kind == _ENDPOINT:
            resource["Properties"] |= folder.describe_endpoint(instance)
        elif instance.kind == "aws_internet_gateway":
            for vpc in folder.list_linked(instance, _GATEWAY_ATTACHMENT, "vpc_id"):
                resource["Properties"].setdefault("VpcId", vpc)


class _ConnectionFolder:
    def __init__(
        self, instances: Mapping[str, TerraformResourceInstance], references: ReferenceResolver
    ) -> None:
        self._references = references
        self._links = [e for e in instances.values() if e.managed and e.kind in CONNECTION_TYPES]

    def describe_endpoint(self, endpoint: TerraformResourceInstance) -> Tree:
        properties: Tree = {}
        for name, listed in _ENDPOINT_LISTS.items():
            inline = self._read(endpoint, f"{name}_ids") or []
            linked = self.list_linked(endpoint, f"{_ENDPOINT}_{name}_association", f"{name}_id")
            inline_ids = wrap_in_list(inline)
            ids = [*inline_ids, *linked]
            properties[listed] = [self._resolve(each, f"aws_{name}") for each in ids]
        switches = self.list_linked(endpoint, _PRIVATE_DNS, "private_dns_enabled")
        dns = switches[0] if switches else self._read(endpoint, "private_dns_enabled")
        return properties | {"PrivateDnsEnabled": dns}

    def list_linked(self, owner: TerraformResourceInstance, kind: str, argument: str) -> list[Any]:
        """Return ``argument`` of each resource of type ``kind`` that may belong to ``owner``."""
        values = []
        for link in (each for each in self._links if each.kind == kind):
            named = link.values.get(f"{owner.kind.removeprefix('aws_')}_id")
            target = self._resolve(named, owner.kind)
            if target == ResourceReference(0, owner.address):
                value = link.values.get(argument)
                values.append(_UNKNOWN if value is None or link.count_depends_on else value)
            elif isinstance(target, UnknownValue):
                values.append(_UNKNOWN)
        return values

    def _read(self, instance: TerraformResourceInstance, argument: str) -> Any:
        """A plan marks an argument as unknown even if it is not set, because AWS computes it."""
        marks = instance.unknown if isinstance(instance.unknown, dict) else {}
        value = instance.values.get(argument)
        if value is not None or marks.get(argument) is not True:
            return value
        is_configured = bool(self._references.get_resource_block(instance.address))
        is_unset = self._references.get_expression(instance.address, argument) is None
        return None if is_configured and is_unset else _UNKNOWN

    def _resolve(self, value: Any, kind: str) -> Any:
        if value is None:
            return _UNKNOWN
        address = self._references.find_by_id(value, kind) if isinstance(value, str) else None
        return ResourceReference(0, address) if address else value


def has_custom_dns(instances: Iterable[TerraformResourceInstance]) -> bool:
    """Return whether the configuration creates a private hosted zone or associates DNS rules."""
    return any(
        each.kind in _DNS_ASSOCIATIONS or (each.kind == _HOSTED_ZONE and each.values.get("vpc"))
        for each in instances
        if each.managed
    )
