"""The model of ``terraform-aws-modules/vpc``.

Source: the module at 3.19.0, 4.0.0, 5.0.0 and 6, read on 2026-12-25.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final

from advisor.formats.terraform.hcl.values import HclValue, to_hcl_value, unknown, unknown_from
from advisor.formats.terraform.module_model import ExpandedModule, ModuleCall, ModuleResource
from advisor.formats.terraform.module_models.inputs import (
    Settings,
    choose,
    format_key,
    is_false,
    list_entries,
    merge_maps,
    to_text,
    unless_false,
)

VPC_VERSIONS: Final = range(2, 7)
_VPC: Final = "aws_vpc.this[0]"
_INTERNET_GATEWAY: Final = "aws_internet_gateway.this[0]"
_ENDPOINT_GROUP: Final = "aws_security_group.this[0]"
_RULE_ARGUMENTS: Final = (
    "protocol", "from_port", "to_port", "cidr_blocks", "ipv6_cidr_blocks", "prefix_list_ids",
    "self",
)  # fmt: skip
_SUBNET_KINDS: Final = ("public", "private", "intra")
_NEW_DEFAULTS_SINCE: Final = 4


def count_nat_gateways(given: Settings) -> tuple[int, HclValue | None]:
    """Return the number of NAT gateways, or 1 and the unknown input that decides it."""
    enabled = given.get("enable_nat_gateway") or HclValue(False)
    return (0, None) if is_false(enabled) else _count_private_route_tables(given, enabled)


def _count_private_route_tables(given: Settings, enabled: HclValue) -> tuple[int, HclValue | None]:
    """The module creates a table for each NAT gateway, even if the gateways are disabled."""
    single, per_zone = (
        given.get(name) or HclValue(False)
        for name in ("single_nat_gateway", "one_nat_gateway_per_az")
    )
    needed, lists = [enabled, single], [HclValue([enabled])]
    if is_false(single):
        # By default there is one gateway for each subnet of the most numerous private kind.
        kinds = ("private", "database", "elasticache", "redshift")
        names = [f"{kind}_subnets" for kind in kinds] if is_false(per_zone) else ["azs"]
        lists = [given.get(name) or HclValue([]) for name in names]
        needed += [per_zone, *lists]
    if undecided := [each for each in needed if not each.known]:
        return 1, unknown_from(undecided)
    return max(len(each.items()) for each in lists), None


class _VpcCall:
    """One call of the main module."""

    def __init__(self, call: ModuleCall) -> None:
        self._call = call
        is_old = (call.source.major or _NEW_DEFAULTS_SINCE) < _NEW_DEFAULTS_SINCE
        defaults = {"enable_dns_hostnames": not is_old, "map_public_ip_on_launch": is_old}
        self._given = Settings(call.inputs, defaults, None if is_old else {"cidr": "10.0.0.0/16"})
        self._gateways, self._undecided = count_nat_gateways(self._given)
        self._tables, self._tables_undecided = _count_private_route_tables(
            self._given, HclValue(True)
        )
        self._in_vpc = {"vpc_id": call.refer_to(_VPC)}

    def _get_cidrs(self, kind: str) -> HclValue:
        cidrs = self._given.get_filled(f"{kind}_subnets")
        prefixes = self._given.get_filled(f"{kind}_subnet_ipv6_prefixes")
        if cidrs or not prefixes:
            return cidrs or HclValue([])
        return HclValue([HclValue(None)] * len(prefixes.items())) if prefixes.known else prefixes

    def list_outputs(self) -> dict[str, Any]:
        given = self._given
        found: dict[str, Any] = {**self._in_vpc, **given.pick("azs", "name")}
        found["vpc_cidr_block"] = given.get("cidr")
        for kind in _SUBNET_KINDS:
            cidrs = self._get_cidrs(kind)
            ids = [
                self._call.refer_to(f"aws_subnet.{kind}[{i}]") for i in range(len(cidrs.items()))
            ]
            found[f"{kind}_subnets"] = ids if cidrs.known else cidrs
            found[f"{kind}_subnets_cidr_blocks"] = cidrs
            if tables := self._count_route_tables(kind):
                found[f"{kind}_route_table_ids"] = [
                    self._call.refer_to(f"aws_route_table.{kind}[{i}]") for i in range(tables)
                ]
        return found

    def _count_route_tables(self, kind: str) -> int | None:
        """Return the number of route tables, or None if the model does not have all of them."""
        subnets = len(self._get_cidrs(kind).items())
        if kind == "private":
            return None if self._tables_undecided or self._tables > subnets else self._tables
        multiple = self._given.get(f"create_multiple_{kind}_route_tables") or HclValue(False)
        return min(subnets, 1) if is_false(multiple) else None

    def list_resources(self) -> Iterator[ModuleResource]:
        given, ipv6 = self._given, self._given.get("enable_ipv6") or False
        values = given.pick("enable_dns_hostnames", "enable_dns_support")
        cidr = choose(given.get("use_ipam_pool"), unknown("an IPAM pool"), given.get("cidr"))
        yield ModuleResource(_VPC, values | {"cidr_block": self._call.inputs.get("cidr", cidr)})
        blocks = given.get("secondary_cidr_blocks")
        for key, each in list_entries(blocks):
            address = f"aws_vpc_ipv4_cidr_block_association.this[{key or 0}]"
            block = ModuleResource(address, self._in_vpc | {"cidr_block": each})
            yield from unless_false([blocks], [block])
        public = self._get_cidrs("public")
        optional: dict[str, list[Any]] = {
            _INTERNET_GATEWAY: [bool(public.value), given.get("create_igw")],
            "aws_egress_only_internet_gateway.this[0]": [ipv6, given.get("create_egress_only_igw")],
            "aws_flow_log.this[0]": [given.get("enable_flow_log") or False],
        }
        for address, conditions in optional.items():
            yield from unless_false(conditions, [ModuleResource(address, self._in_vpc)])
        for i in range(self._gateways):
            subnet = f"aws_subnet.public[{i % (len(public.items()) or 1)}]"
            values = {"subnet_id": self._call.refer_to(subnet) if public.items() else None}
            yield ModuleResource(f"aws_nat_gateway.this[{i}]", values, self._undecided)
        for kind in _SUBNET_KINDS:
            cidrs = self._get_cidrs(kind)
            yield from unless_false([cidrs], self._list_subnets(kind, cidrs))

    def _list_subnets(self, kind: str, cidrs: HclValue) -> Iterator[ModuleResource]:
        given, blocks = self._given, cidrs.items() if cidrs.known else [cidrs]
        zones = given.get("azs") or unknown("the azs argument")
        listed = zones.items()
        tables = min(len(blocks), max(self._tables, 1) if kind == "private" else 1)
        for i, cidr in enumerate(blocks):
            zone = listed[i % len(listed)] if listed else unknown_from([zones])
            zonal_tags = Settings(given.get(f"{kind}_subnet_tags_per_az")).get(to_text(zone))
            subnet: dict[str, Any] = self._in_vpc | {
                "availability_zone": zone,
                "cidr_block": cidr,
                "tags": merge_maps(given.get("tags"), zonal_tags, given.get(f"{kind}_subnet_tags")),
            }
            if kind == "public":
                subnet |= given.pick("map_public_ip_on_launch")
            yield ModuleResource(f"aws_subnet.{kind}[{i}]", subnet)
            association = {
                "subnet_id": self._call.refer_to(f"aws_subnet.{kind}[{i}]"),
                "route_table_id": self._call.refer_to(f"aws_route_table.{kind}[{i % tables}]"),
            }
            yield ModuleResource(f"aws_route_table_association.{kind}[{i}]", association)
        # Each NAT gateway has a private route table, which other kinds of subnet can use.
        for i in range(max(tables, self._gateways) if tables and kind == "private" else tables):
            yield ModuleResource(f"aws_route_table.{kind}[{i}]", self._in_vpc)
            yield from self._list_default_routes(kind, i)

    def _list_default_routes(self, kind: str, index: int) -> Iterator[ModuleResource]:
        values = {
            "route_table_id": self._call.refer_to(f"aws_route_table.{kind}[{index}]"),
            "destination_cidr_block": "0.0.0.0/0",
        }
        if kind == "public":
            target = {"gateway_id": self._call.refer_to(_INTERNET_GATEWAY)}
            route = ModuleResource("aws_route.public_internet_gateway[0]", values | target)
            yield from unless_false([self._given.get("create_igw")], [route])
        elif kind == "private" and self._gateways and not self._undecided:
            target = {"nat_gateway_id": self._call.refer_to(f"aws_nat_gateway.this[{index}]")}
            if destination := self._given.get("nat_gateway_destination_cidr_block"):
                target["destination_cidr_block"] = destination
            route = ModuleResource(f"aws_route.private_nat_gateway[{index}]", values | target)
            yield from unless_false([self._given.get("create_private_nat_gateway_route")], [route])


def expand_vpc_module(call: ModuleCall) -> ExpandedModule:
    """Expand one call of the main module."""
    vpc = _VpcCall(call)
    return ExpandedModule(tuple(vpc.list_resources()), vpc.list_outputs())


def expand_endpoints_module(call: ModuleCall) -> ExpandedModule:
    """Expand one call of the ``vpc-endpoints`` submodule."""
    given = Settings(call.inputs)
    has_group = given.get("create_security_group") or False
    group = {"vpc_id": given.get("vpc_id"), "ingress": _list_endpoint_ingress(given)}
    resources = list(unless_false([has_group], [ModuleResource(_ENDPOINT_GROUP, group)]))
    created = choose(has_group, [call.refer_to(_ENDPOINT_GROUP)])
    for key, endpoint in list_entries(call.inputs.get("endpoints")):
        settings = Settings(endpoint)
        service = settings.get("service")
        if service is not None and isinstance(service.value, str):
            service = HclValue(f"com.amazonaws.${{region}}.{service.value}", service.spot)
        values = {
            "vpc_id": call.inputs.get("vpc_id"),
            "service_name": settings.get("service_name") or service,
            "vpc_endpoint_type": settings.get("service_type") or "Interface",
            "subnet_ids": _concatenate(given.get("subnet_ids"), settings.get("subnet_ids")),
            "security_group_ids": _concatenate(
                given.get("security_group_ids"), created, settings.get("security_group_ids")
            ),
            **settings.pick("route_table_ids", "private_dns_enabled"),
        }
        resource = ModuleResource(f"aws_vpc_endpoint.this{format_key(key)}", values)
        resources += unless_false([settings.get("create")], [resource])
    return ExpandedModule(tuple(resources))


def _concatenate(*lists: Any) -> HclValue | None:
    """Join lists, in which one that is unknown becomes one unknown element."""
    values = [to_hcl_value(each) for each in lists if each is not None]
    elements = [element for each in values for _, element in list_entries(each)]
    return HclValue(elements, values[-1].spot) if elements else None


def _list_endpoint_ingress(given: Settings) -> list[dict[str, Any]]:
    rules = []
    for _, rule in list_entries(given.get("security_group_rules")):
        settings = Settings(rule, {"protocol": "tcp", "from_port": 443, "to_port": 443})
        if to_text(settings.get("type")) != "egress":
            values = settings.pick(*_RULE_ARGUMENTS)
            values["security_groups"] = settings.get("source_security_group_id")
            rules.append({name: value for name, value in values.items() if value is not None})
    return rules
