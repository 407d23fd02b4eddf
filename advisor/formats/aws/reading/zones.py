"""Determine the Region, and the names of AZs that are unknown until deployment."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any, Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import (
    ResourceImport,
)
from advisor.formats.aws.resource_types import (
    AUTO_SCALING_GROUP,
    SUBNET,
)
from advisor.formats.aws.resources import AwsResources
from advisor.formats.aws.values import AzIndex, ResourceReference, UnknownValue
from advisor.formats.import_result import Place
from advisor.model.sections.infrastructure import Placement
from advisor.model.values.zone_names import list_zone_names

_ZONE: Final = re.compile(r"([a-z]{2,4}(?:-[a-z]+)+-[0-9])([a-z])")
_LETTER: Final = re.compile(r"\$\{AWS::Region\}-?([a-z])")
_IN_ARN: Final = re.compile(r"arn:aws[a-z-]*:([a-z0-9-]+):([a-z]{2,4}(?:-[a-z]+)+-[0-9]):")
_CLUSTER_RESOURCE: Final = re.compile(r"EKS|^AWS::(?:EC2|AutoScaling|ElasticLoadBalancing|Logs)")
_SAME_REGION_SERVICES: Final = frozenset({"acm", "elasticloadbalancing", "kms", "outposts"})
"""The cluster's resources can use these only in their own Region."""
_OWN_REGION_PARAMETER: Final = re.compile(
    r"(?i)p?(?:aws|eks|cluster|stack|vpc|default|deploy(?:ment)?)*region(?:name)?"
)
"""Unlike ``BackupRegion`` or ``EcrRegion``, these names mean the Region of the stack."""
_REGION: Final = re.compile(r"[a-z]{2,4}(?:-[a-z]+)+-[0-9]")


@dataclass(slots=True)
class AzNameResolver:
    """Resolves AZ names, assigning placeholders to those that are unknown until deployment."""

    region: str
    stood_in: list[str] = field(default_factory=list)
    """The AZ names that were assigned as placeholders."""
    _given: dict[Any, str] = field(default_factory=dict)
    _stated: set[str] = field(default_factory=set)

    def reserve_explicit_names(self, nodes: Iterable[PropertyValue]) -> None:
        """Reserve the explicit AZ names, so that they are not used as placeholders."""
        self._stated = {zone for node in nodes if (zone := self._get_explicit_name(node))}

    def resolve_name(self, node: PropertyValue, otherwise: Any) -> str:
        """Return the AZ of ``node``. If it has none, ``otherwise`` identifies its placeholder."""
        known = self._get_explicit_name(node)
        if known:
            return known
        key: Any = otherwise
        match node.value:
            case AzIndex(number):
                key = number
            case ResourceReference() | UnknownValue():
                key = node.placeholder_text()
        if key not in self._given:
            start = key if isinstance(key, int) else 0
            taken = {*self._given.values(), *self._stated}
            names = list_zone_names(self.region)
            order = [*names[start:], *names[:start]]
            free = [name for name in order if name not in taken]
            self._given[key] = (free or order)[0]
            self.stood_in.append(self._given[key])
        return self._given[key]

    def _get_explicit_name(self, node: PropertyValue) -> str | None:
        text = node.placeholder_text()
        if _ZONE.fullmatch(text):
            return text
        letter = _LETTER.fullmatch(text)
        return f"{self.region}{letter[1]}" if letter else None


def read_region(context: ResourceImport) -> str:
    """Infer the region from AZ names or an ARN, falling back to the design default."""
    path = "placement.region"
    if region := context.resources.evidence.region:
        context.record.infer(path, region, None, "the Region of the source")
        return region
    hints = list(_find_region_hints(context.resources))
    if hints:
        regions = Counter(region for region, _, _ in hints)
        region = regions.most_common(1)[0][0]
        place, note = next((place, note) for name, place, note in hints if name == region)
        reason = "from the AZ names" + (f" ({note})" if note else "")
        context.record.infer(path, region, place, reason)
        return region
    in_arns = list(_find_regions_in_arns(context.resources))
    if len({region for region, _ in in_arns}) == 1:
        region, place = in_arns[0]
        context.record.infer(path, region, place, "from an ARN in the template")
        return region
    region = str(Placement().region)
    reason = (
        f"the template does not specify a region; assuming {region}. Set placement.region to "
        f"change it"
    )
    context.record.assume(path, region, reason)
    return region


def _find_region_hints(resources: AwsResources) -> Iterator[tuple[str, Place, str]]:
    for resource in resources.find_by_type(SUBNET, "AWS::EC2::Volume"):
        node = resource.get("AvailabilityZone")
        match = _ZONE.fullmatch(node.nonempty_text() or "")
        if match:
            yield match[1], node.place, node.note
    for resource in resources.find_by_type(AUTO_SCALING_GROUP):
        for node in resource.get("AvailabilityZones").items():
            match = _ZONE.fullmatch(node.nonempty_text() or "")
            if match:
                yield match[1], node.place, node.note
    for name, text, at in resources.list_parameter_defaults():
        for part in text.split(","):
            match = _ZONE.fullmatch(part.strip())
            if match:
                yield match[1], at, f"default of parameter {name}"
        if _REGION.fullmatch(text) and _OWN_REGION_PARAMETER.fullmatch(name):
            yield text, at, f"default of parameter {name}"


def _find_regions_in_arns(resources: AwsResources) -> Iterator[tuple[str, Place]]:
    """Yield the Regions of ARNs, except those that a stack in any Region could refer to."""
    for resource in resources.all:
        is_of_cluster = _CLUSTER_RESOURCE.search(resource.kind) is not None
        for place, text in _walk_strings(
            resource.tree.get("Properties"), (*resource.place, "Properties")
        ):
            match = _IN_ARN.match(text)
            if match and (
                match[1] == "eks" or (is_of_cluster and match[1] in _SAME_REGION_SERVICES)
            ):
                yield match[2], place


def _walk_strings(value: Any, place: Place) -> Iterator[tuple[Place, str]]:
    if isinstance(value, str):
        yield place, value
    elif isinstance(value, dict):
        for key, inner in value.items():
            yield from _walk_strings(inner, (*place, key))
    elif isinstance(value, list):
        for i, inner in enumerate(value):
            yield from _walk_strings(inner, (*place, i))
