"""Keep the AZ names that earlier releases assumed, which were the first letters of the alphabet."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_zone_name_assumed
from advisor.model.values.zone_names import ZONE_LETTERS, list_zone_names


def list_unusable_zones(design: Design) -> list[str]:
    """Return the assumed AZs that most accounts do not have."""
    usable = list_zone_names(design.placement.region)
    return [zone for zone in list_assumed_zones(design) if zone not in usable]


def keep_assumed_zones(design: Design, earlier: Collection[str]) -> Design:
    """Return ``design`` with alphabetical names for its assumed AZs, if ``earlier`` has such names.

    Other names for the same cluster would count as a move of its subnets.
    """
    region, assumed = design.placement.region, list_assumed_zones(design)
    usable = list_zone_names(region)
    stated = set(design.placement.zones).difference(assumed)
    names = [region + letter for letter in ZONE_LETTERS if region + letter not in stated]
    had_unusable = any(name in earlier and name not in usable for name in names)
    has_usable_names = {*assumed, *design.origin.assumed_zones}.issubset(usable)
    if not (assumed and had_unusable and has_usable_names):
        return design
    free = [name for name in usable if name not in stated]
    tree = _rename_zones(design.model_dump(mode="json"), dict(zip(free, names, strict=False)))
    if assumed == usable and not design.network.subnets:  # more AZs were assumed than exist
        further = [name for name in names[len(usable) :] if name in earlier]
        tree["placement"]["zones"] += further
        tree["origin"]["assumed_zones"] += further
    return Design.model_validate(tree)


def copy_assumed_zones(stored: Design, reading: Design) -> Design:
    """Return today's ``reading`` of a cluster with the AZ names that ``stored`` first assumed."""
    return keep_assumed_zones(reading, {*stored.origin.assumed_zones, *list_assumed_zones(stored)})


def list_assumed_zones(design: Design) -> list[str]:
    """Return the AZs whose names are stand-ins."""
    return [zone for zone in design.placement.zones if is_zone_name_assumed(design, zone)]


def _rename_zones(value: Any, names: Mapping[str, str]) -> Any:
    if isinstance(value, dict):
        return {names.get(key, key): _rename_zones(each, names) for key, each in value.items()}
    if isinstance(value, list):
        return [_rename_zones(each, names) for each in value]
    return names.get(value, value)
