"""Builds the node group and launch template of another AZ as copies of the owner's."""

from __future__ import annotations

import re
from typing import Final

from advisor.formats.editing.group_copies import copy_sibling, remove_keys
from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.documents import Tree

_ZONE_LETTER: Final = re.compile(r"[A-Z](?=(?:Spot)?Group(?:Template)?$)")
_ZONE_SUFFIX: Final = re.compile(r"(?<=[-\d])[a-f]$")
_NAMES: Final = ("NodegroupName", "AutoScalingGroupName", "LaunchTemplateName")
_OWN_PROPERTIES: Final = (
    *_NAMES,
    "PlacementGroup",
    "AvailabilityZones",
    "LaunchTemplateData.Placement.AvailabilityZone",
    "LaunchTemplateData.Placement.GroupName",
    "LaunchTemplateData.Placement.GroupId",
    "LaunchTemplateData.CapacityReservationSpecification.CapacityReservationTarget",
)
"""Names that must be unique, and what exists in only one AZ."""
_PLACES: Final = ("Subnets", "VPCZoneIdentifier")


def find_sibling(name: str, base: Tree) -> str | None:
    """Return the exported resource that is the same as the new ``name``, but for its AZ."""
    family = _ZONE_LETTER.sub("", name)
    alike = (other for other in base if _ZONE_LETTER.sub("", other) == family)
    return next(alike, None) if family != name and name not in base else None


def is_same_template(one: Tree, other: Tree) -> bool:
    """Return whether two exported launch templates differ only in the names that they tag."""
    first, second = (get_nested(each, "Properties", "LaunchTemplateData") for each in (one, other))
    untagged = {"TagSpecifications": None}
    return bool(first and second and first | untagged == second | untagged)


def copy_resource(stated: Tree, exported: Tree, wanted: Tree, name: str) -> Tree:
    """Return the owner's ``stated`` resource with what the export ``name`` changes in it."""
    copy, properties = copy_sibling(stated, exported, wanted), wanted["Properties"]
    letter = _ZONE_LETTER.findall(name)[0].lower()
    for key in _NAMES:
        if isinstance(own := copy["Properties"].get(key), str) and key not in properties:
            copy["Properties"][key] = _ZONE_SUFFIX.sub(letter, own)
    paths = (("Properties", *key.split(".")) for key in _OWN_PROPERTIES)
    repeated = [path for path in paths if get_nested(copy, *path) == get_nested(stated, *path)]
    remove_keys(copy, map(".".join, repeated))
    copy["Properties"] |= {key: properties[key] for key in _PLACES if key in properties}
    return copy
