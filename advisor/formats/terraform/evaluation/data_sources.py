"""Data sources that can be evaluated without an AWS account."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor.catalog import bundled
from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.terraform.hcl.type_system import STRING, collection_of
from advisor.formats.terraform.hcl.values import HclValue, unknown_from
from advisor.formats.terraform.policy_documents import evaluate_policy_document
from advisor.model.sections.infrastructure import Placement
from advisor.model.values.zone_names import list_zone_names

_USUAL_ZONE_COUNT: Final = 3
_NEUTRAL_FILTERS: Final = {
    "opt-in-status": "opt-in-not-required",
    "state": "available",
    "zone-type": "availability-zone",
}
"""Filter values that select all standard Availability Zones of a region."""


def compute_data_attributes(kind: str, block: HclValue, region: HclValue) -> dict[str, HclValue]:
    """Return the attributes that a data source of type ``kind`` is known or assumed to have."""
    name = region.value if isinstance(region.value, str) else Placement().region
    match kind:
        case "aws_availability_zones":
            return _assume_zones(name, block)
        case "aws_ssm_parameter":
            return _describe_public_parameter(block)
        case "aws_region" if not block.value.keys() & {"name", "endpoint"}:
            return dict.fromkeys(("name", "id", "region"), region)
        case "aws_vpc_endpoint_service":
            return _name_endpoint_service(block, region)
        case "cloudinit_config" | "template_cloudinit_config":
            return {"rendered": _join_cloud_init_parts(block)}
        case "aws_iam_policy_document":
            return dict.fromkeys(("json", "minified_json"), evaluate_policy_document(block))
        case "aws_partition":
            partition = HclValue(get_aws_partition(name), block.spot)
            attributes = {"partition": partition, "id": partition}
            if partition.value in ("aws", "aws-us-gov"):
                attributes["dns_suffix"] = HclValue("amazonaws.com", block.spot)
            return attributes
    return {}


def _describe_public_parameter(block: HclValue) -> dict[str, HclValue]:
    """Return unknown values whose text has the path, which names an AMI's family."""
    path = block.value.get("name", HclValue(None))
    text = path.value if path.known else path.placeholder
    if not isinstance(text, str) or not text.startswith("/aws/service/"):
        return {}
    values = {name: block.get(name) for name in ("value", "insecure_value")}
    return {name: replace(each, partial=f"${{ssm}}{text}") for name, each in values.items() if each}


def _name_endpoint_service(block: HclValue, region: HclValue) -> dict[str, HclValue]:
    service = block.value.get("service")
    if service is None or service.value is None:
        return {}
    parts = (each.value if each.known else each.placeholder for each in (region, service))
    name = "com.amazonaws.{}.{}".format(*parts)
    if region.known and service.known:
        return {"service_name": HclValue(name, service.spot)}
    return {"service_name": unknown_from([region, service], service.spot, partial=name)}


def _join_cloud_init_parts(block: HclValue) -> HclValue:
    """Return user data as the text of its parts, without their headers and encoding."""
    parts = block.value.get("part", HclValue([]))
    contents = [each.get("content") for each in parts.items()] if parts.known else [parts]
    text = "\n".join(str(each.value) if each.known else each.placeholder for each in contents)
    text = f"Content-Type: multipart/mixed\n\n{text}"
    if all(each.known for each in contents):
        return HclValue(text, block.spot)
    return unknown_from(contents, block.spot, partial=text)


def _assume_zones(region: str, block: HclValue) -> dict[str, HclValue]:
    """Return the likely ``names`` and ``zone_ids``, or nothing if filters cannot be evaluated.

    The number of AZs is that of the region. Their letters are assumed: they depend on the account.
    """
    arguments = [
        block.value.get(name, HclValue([]))
        for name in ("filter", "exclude_names", "exclude_zone_ids")
    ]
    if any(each.unknown_references() for each in arguments):
        return dict.fromkeys(("names", "zone_ids"), unknown_from(arguments, block.spot))
    filters, excluded_names, excluded_ids = (
        [element.to_python() for element in each.items()] for each in arguments
    )
    if not all(map(_is_neutral, filters)):
        return {}
    zone_ids = [each for each in bundled().book(region).zone_ids if each not in excluded_ids]
    names = list_zone_names(region, len(zone_ids) or _USUAL_ZONE_COUNT)
    lists = {"names": [name for name in names if name not in excluded_names]}
    if zone_ids and not excluded_names:
        lists["zone_ids"] = zone_ids
    return {
        name: HclValue(
            [HclValue(each, block.spot) for each in listed],
            block.spot,
            type=collection_of("list", STRING),
        )
        for name, listed in lists.items()
    }


def _is_neutral(block: object) -> bool:
    return any(block == {"name": name, "values": [each]} for name, each in _NEUTRAL_FILTERS.items())
