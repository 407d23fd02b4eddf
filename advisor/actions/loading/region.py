"""Place a cluster in the Region that the user or the environment names."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.inputs import InputOptions
from advisor.model.design import Design
from advisor.model.design_gaps import get_placeholder, is_region_unset
from advisor.model.vocabulary import Tool

_REGION_VARIABLES: Final = ("AWS_REGION", "AWS_DEFAULT_REGION")
"""Where Terraform's AWS provider takes its Region from if it sets none, in order."""
_REGION_PATH: Final = "placement.region"
_MOVED_SECTIONS: Final = ("placement.zones", "network.subnets")


class PlacedDesign(NamedTuple):
    """A design, and the note that says where its Region came from if that is not obvious."""

    design: Design
    notes: tuple[str, ...] = ()


def place_in_region(design: Design, options: InputOptions, catalog: Catalog) -> PlacedDesign:
    """Apply ``options.region``, or else the environment's Region where Terraform would use it.

    Raises:
        UnknownRegion: ``options.region`` has no prices.
    """
    if options.region:
        return PlacedDesign(_move(design, options.region, catalog))
    if not is_region_unset(design) or design.provisioner.tool is not Tool.TERRAFORM:
        return PlacedDesign(design)
    variable = next(filter(options.environment.get, _REGION_VARIABLES), "")
    region = options.environment.get(variable, "")
    if region not in catalog.region_names():
        return PlacedDesign(design)
    note = f"The AWS provider sets no Region, so {region} from {variable} is used."
    return PlacedDesign(_move(design, region, catalog), (note,))


def _move(design: Design, region: str, catalog: Catalog) -> Design:
    from advisor.actions.designs import move_to_region  # imports the wizard questions

    moved = move_to_region(design, region, catalog)
    # Moving sets the AZs, but those that an import assumed are still not known.
    assumed = {
        path: get_placeholder(moved, path) if path.startswith(_MOVED_SECTIONS) else placeholder
        for path, placeholder in design.origin.assumed.items()
        if path != _REGION_PATH
    }
    zones = design.origin.assumed_zones
    if zones and region != design.placement.region:
        zones = tuple(sorted({*moved.placement.zones, *(s.zone for s in moved.network.subnets)}))
    origin = moved.origin.model_copy(update={"assumed": assumed, "assumed_zones": zones})
    return moved.model_copy(update={"origin": origin})
