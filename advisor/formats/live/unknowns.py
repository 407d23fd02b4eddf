"""Mark what a live import cannot know, so that defaults do not pass as facts."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Final

from advisor.formats.aws.resource_types import NODES
from advisor.formats.import_result import DECLARED, ValueOrigin
from advisor.formats.live.client import UnreadResourceType
from advisor.formats.live.context import RunningCluster
from advisor.formats.live.policy import CNI_FIELDS
from advisor.formats.reader_context import DesignRecorder
from advisor.model.gaps import Gap, GapKind
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import Interruption
from advisor.text import capitalize_first

_NEVER_DECLARED: Final = (
    "roles",
    "addons[].values",
    "addons[].image_tag",
    "node_groups[].bootstrap_cluster_name",
    "node_groups[].calls_bootstrap_script",
    "node_groups[].cluster_security_groups",
)
"""Declarations that need IAM roles, Helm values, user data or security groups."""
_IN_CLUSTER: Final = "software that Helm or a manifest installs is not visible in AWS"


def mark_unknown_fields(
    running: RunningCluster, unread: Sequence[UnreadResourceType], record: DesignRecorder
) -> None:
    """Mark fields as assumed, and add a gap for each resource type that could not be read."""
    for path in _NEVER_DECLARED:
        record.assume_all(f"{DECLARED}.{path}", "not read from AWS")
    addons = running.get_resources("addon")
    if not running.auto_mode and "vpc-cni" not in addons:
        _assume_defaults(record, CNI_FIELDS, f"no vpc-cni add-on was found, and {_IN_CLUSTER}")
    if not running.auto_mode and "kube-proxy" not in addons:
        reason = f"no kube-proxy add-on was found, and {_IN_CLUSTER}"
        _assume_defaults(record, ["network.kube_proxy"], reason)
    if record.tree["autoscaling"]["interruption"] == Interruption.NONE:
        _assume_defaults(record, ["autoscaling.interruption"], _IN_CLUSTER)
    for failure in unread:
        _record_gap(running, failure, record)
    _record_unknown_instance_types(record)


def _assume_defaults(record: DesignRecorder, paths: Iterable[str], reason: str) -> list[str]:
    """Mark the fields at ``paths`` as assumed unless AWS returned them; return the marked ones."""
    marked = []
    for path in paths:
        matching = [
            index
            for index, reading in enumerate(record.readings)
            if reading.path and is_assumed([path], reading.path)
        ]
        if path.startswith(DECLARED) or not matching:
            record.assume_all(path, reason)
            marked.append(path)
            continue
        for index in matching:
            reading = record.readings[index]
            if reading.how is not ValueOrigin.READ:
                record.readings[index] = replace(
                    reading, how=ValueOrigin.ASSUMED, place=None, reason=reason
                )
                marked.append(reading.path)
    return marked


def _record_gap(
    running: RunningCluster, failure: UnreadResourceType, record: DesignRecorder
) -> None:
    part = failure.part
    has_substitute = bool(part.substitute) and running.was_fully_read(part.substitute)
    fields = _assume_defaults(record, part.decides, f"could not read {part.title} from AWS")
    # A substitute gives estimates that can be priced, and no field can replace missing nodes.
    if has_substitute or not set(NODES).isdisjoint(part.resource_types):
        fields = []
    gap = Gap(
        GapKind.AWS,
        part.title,
        f"{failure.reason}, so {part.missed}",
        f"{capitalize_first(failure.remedy)}." if failure.remedy else "",
        fields=tuple(path for path in fields if not path.startswith(DECLARED)),
        omits_cost=part.is_billed and not has_substitute,
    )
    record.add_gap(gap, (0, part.key))


def _record_unknown_instance_types(record: DesignRecorder) -> None:
    for reading in list(record.readings):
        if reading.path.endswith(".instance_types") and reading.how is ValueOrigin.ASSUMED:
            name = reading.path.partition("[")[2].rpartition("]")[0]
            gap = Gap(
                GapKind.AWS,
                f'the instance types of node group "{name}"',
                "neither its launch settings nor its instances name one",
                f"Set {reading.path} in the imported design.",
                fields=(reading.path,),
                omits_cost=True,
            )
            record.add_gap(gap)
