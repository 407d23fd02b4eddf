"""The CIDRs behind the IDs of an existing VPC, which an export records so that it can be checked.

The AZ and CIDR of a subnet never change, so the record holds as long as the files use its IDs.
Routes and free addresses do change, and are left out.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import Any, Final, NamedTuple

from pydantic import ValidationError

from advisor.formats.import_result import Place, ValueOrigin
from advisor.formats.reader_context import DesignRecorder
from advisor.model.design import Design
from advisor.model.sections.infrastructure import Network
from advisor.plan.network.pod_subnets import list_pod_subnets
from advisor.plan.provisioning import vpc_exists

RECORD_KEY: Final = "k8s-advisor/existing-network"
"""In the Metadata of a template, and in the annotations of an eksctl config."""
RECORD_ADDRESS: Final = "terraform_data.existing_network"
RECORD_COMMENT: Final = (
    "The CIDRs of the existing network, for k8s-advisor check. This changes nothing in AWS."
)
_FIELDS: Final[dict[str, Any]] = {
    **dict.fromkeys(("vpc_id", "vpc_cidr", "additional_vpc_cidrs", "pod_vpc_cidr"), True),
    "subnets": {"__all__": {"zone", "role", "cidr", "id"}},
    "pod_subnets": {"__all__": {"zone", "cidr", "id"}},
}
_CIDR_FIELDS: Final = ("network.vpc_cidr", "network.subnets[].cidr", "network.pod_subnets[].cidr")


class NetworkRecord(NamedTuple):
    """A record that was read from a file."""

    network: Network
    place: Place

    def covers(self, subnet_ids: Collection[str]) -> bool:
        """Return whether the record has each of these subnets."""
        return {subnet.id for subnet in self.network.subnets}.issuperset(subnet_ids)


def build_network_record(design: Design) -> dict[str, Any] | None:
    """Build the record, if the VPC exists and either was read from AWS or has pod subnets."""
    was_read = any(s.route or s.free_ips is not None for s in design.network.subnets)
    is_assumed = any(path in design.origin.assumed for path in _CIDR_FIELDS)
    if is_assumed or not vpc_exists(design) or not (was_read or list_pod_subnets(design)):
        return None
    return _dump_fields(design.network)


def _dump_fields(network: Network) -> dict[str, Any]:
    values = network.model_dump(mode="json", include=_FIELDS, exclude_none=True)
    return {name: value for name, value in values.items() if value}


def parse_network_record(tree: Any, place: Place) -> NetworkRecord | None:
    """Return the record, or None if it is missing or invalid. The CIDRs then stay unknown."""
    if not isinstance(tree, dict) or "vpc_cidr" not in tree:
        return None
    try:
        return NetworkRecord(Network.model_validate(tree), place)
    except ValidationError:
        return None


def apply_network_record(record: DesignRecorder, known: NetworkRecord | None) -> None:
    """Fill in what the files leave unknown, unless they have moved to another VPC or subnet."""
    if known is None:
        return
    read, values = record.tree.get("network", {}), _dump_fields(known.network)
    subnet_ids = _list_ids(read.get("subnets", ()))
    is_same_vpc = "vpc_id" in read and read["vpc_id"] == known.network.vpc_id
    if not (known.covers(subnet_ids) if subnet_ids else is_same_vpc):
        return
    if read.get("subnets") and not subnet_ids:
        values.pop("subnets", None)
    if _has_other_pod_subnets(record, values.get("pod_subnets", ())):
        values.pop("pod_subnets", None)
        values.pop("pod_vpc_cidr", None)
    elif "pod_vpc_cidr" in values:
        values.setdefault("pod_subnets", [])
    # The rule that opens a private API to the VPC itself names no other network.
    own = (known.network.vpc_cidr, *known.network.additional_vpc_cidrs)
    if any(cidr in own for cidr in read.get("peer_cidrs", ())):
        values["peer_cidrs"] = [cidr for cidr in read["peer_cidrs"] if cidr not in own]
    for name, value in values.items():
        record.forget(f"network.{name}")
        record.infer(f"network.{name}", value, known.place, "as recorded by the export")


def _list_ids(subnets: Collection[dict[str, Any]]) -> set[str]:
    return {subnet["id"] for subnet in subnets if "id" in subnet}


def _has_other_pod_subnets(record: DesignRecorder, recorded: Collection[dict[str, Any]]) -> bool:
    """Return whether the files create pod subnets, or name some that the record lacks."""
    if ids := _list_ids(record.tree["network"].get("pod_subnets", ())):
        # A Terraform plan has looked up the IDs of the subnets that the record lists as new.
        are_all_named = bool(recorded) and all("id" in subnet for subnet in recorded)
        return are_all_named and not ids <= _list_ids(recorded)
    return any(
        reading.path == "network.pod_subnets" and reading.how is not ValueOrigin.ASSUMED
        for reading in record.readings
    )
