"""Import a cluster from Terraform resources with the shared reader of AWS resources."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from advisor.formats.aws import cluster_import
from advisor.formats.aws.values import UnknownValue
from advisor.formats.import_result import ImportedField, ValueOrigin
from advisor.formats.reader_context import DesignRecorder
from advisor.formats.terraform.reading.to_resources import load_resources
from advisor.formats.terraform.reading.unknown_fields import mark_unknown_fields
from advisor.formats.yaml.documents import Tree
from advisor.model.sections.infrastructure import Placement
from advisor.model.vocabulary import NatMode, Tool

if TYPE_CHECKING:
    from advisor.catalog import Catalog

_INPUT_KINDS: Final = {"plan": "plan", "state": "state", "files": "configuration"}
_REPORTED_RESOURCE_TYPES: Final = re.compile(
    r"\baws_(?:eks_\w+|launch_template|autoscaling_group)\."
)
"""Resource types whose unsupported arguments are listed in the import report."""


def read_resources(documents: Sequence[Tree], catalog: Catalog) -> DesignRecorder:
    """Read the cluster's design fields from the translated resources.

    Raises:
        LocatedDocumentError: the resources define no cluster, or more than one.
    """
    document = documents[0]
    kind = _INPUT_KINDS[document["terraform"]]
    record = cluster_import.read_resources(load_resources(document), catalog)
    record.readings = list(_convert_readings(record, kind))
    record.infer("provisioner.tool", Tool.TERRAFORM.value, None, f"the input is a Terraform {kind}")
    region = document["evidence"].region
    if region:
        record.infer("placement.region", region, None, "from the provider's region or the AZ names")
    else:
        stands_in = record.tree.get("placement", {}).get("region", Placement().region)
        reason = f"no region is set; assuming {stands_in}"
        record.assume("placement.region", stands_in, reason)
        depends_on = document.get("region_depends_on", ())
        record.readings[-1] = replace(record.readings[-1], depends_on=depends_on)
    _record_extra_nat_gateways(record, document)
    _note_assumed_zone_names(record, document)
    mark_unknown_fields(record, document)
    _record_origin(record, document)
    _report_unknown_labels(record, document)
    return record


def _record_origin(record: DesignRecorder, document: Tree) -> None:
    """Record the workspace, and the modules, files and resources that the result lacks."""
    if workspace := document.get("workspace"):
        record.tree.setdefault("origin", {})["workspace"] = workspace
    for gap in document.get("gaps", ()):
        record.add_gap(gap)


def _report_unknown_labels(record: DesignRecorder, document: Tree) -> None:
    """Report the node labels that are missing from the design because their value is unknown."""
    for address, resource in document["Resources"].items():
        labels = resource["Properties"].get("Labels")
        if not isinstance(labels, dict):
            continue
        for key, value in labels.items():
            if value is None or isinstance(value, UnknownValue):
                record.record_unsupported(
                    (0, address, "labels", key), None, "its value is sensitive or unknown"
                )


def _record_extra_nat_gateways(record: DesignRecorder, document: Tree) -> None:
    """Record the number of NAT gateways if there is more than one per AZ: all are billed."""
    resources = document["Resources"].items()
    gateways = [address for address, each in resources if each["Type"] == "AWS::EC2::NatGateway"]
    nat, zones = record.tree["network"].get("nat", {}), record.tree["placement"]["zones"]
    is_per_zone = nat.get("mode") == NatMode.PER_ZONE and "imported_gateways" not in nat
    if is_per_zone and len(gateways) > len(zones):
        reason = "there are more NAT gateways than AZs"
        record.infer("network.nat.imported_gateways", len(gateways), (0, gateways[0]), reason)


def _note_assumed_zone_names(record: DesignRecorder, document: Tree) -> None:
    record.assume_zone_names(document.get("assumed_zones", ()))
    for i, reading in enumerate(record.readings):
        is_inferred = reading.path.endswith(".zones") and reading.how is ValueOrigin.INFERRED
        if is_inferred and set(reading.value) & set(document.get("assumed_zones", ())):
            reason = "from aws_availability_zones; the AZ names are assumed"
            record.readings[i] = replace(reading, reason=reason)


def _convert_readings(record: DesignRecorder, kind: str) -> Iterator[ImportedField]:
    """Yield the readings, omitting values that may be secret."""
    for each in record.readings:
        if each.path in ("provisioner.tool", "placement.region"):
            continue
        place = each.place
        if each.how is ValueOrigin.NOT_UNDERSTOOD:
            # A state file does not distinguish the user's settings from values that AWS chose.
            if (
                place
                and kind != "state"
                and each.value
                and _REPORTED_RESOURCE_TYPES.search(str(place[1]))
            ):
                reason = f"set in the {kind}, but the design has no equivalent field"
                yield replace(each, reason=reason, value=None)
            continue
        yield each
