"""Parse a design file, and validate what only the catalog can."""

from __future__ import annotations

from advisor.actions.context import Context
from advisor.catalog import UnknownRegion
from advisor.cost.assumptions import apply_cost_assumptions
from advisor.errors import (
    AdvisorError,
    DesignError,
)
from advisor.inputs import ResolvedInput
from advisor.model.design import Design
from advisor.model.parse import parse_yaml
from advisor.model.sections.infrastructure import Placement


def read_design_input(resolved: ResolvedInput, context: Context) -> Design:
    """Parse a design file and validate its region and assumptions against the catalog."""
    try:
        design = resolved.design()
    except DesignError as error:
        from advisor.model.documents.validation_errors import (
            InvalidDesign,  # only an error needs it
        )

        problems = error.problems if isinstance(error, InvalidDesign) else ()
        # A misspelled region makes every AZ invalid. Report the cause, not the AZs.
        if any(problem.path.startswith("placement.zones") for problem in problems):
            placement = parse_yaml(resolved.data, name=resolved.name).tree["placement"]
            _validate_region(resolved, str(placement.get("region", Placement().region)), context)
        raise
    if design.origin.tool is None:  # an imported cluster may run in a region without prices
        _validate_region(resolved, design.placement.region, context)
    try:
        context.parameters.with_overrides(design.assumptions.availability)
    except AdvisorError as error:
        raise _field_error(resolved, "assumptions.availability", error) from None
    try:
        apply_cost_assumptions(context.catalog, design.assumptions.cost)
    except AdvisorError as error:
        raise _field_error(resolved, "assumptions.cost", error) from None
    return design


def _validate_region(resolved: ResolvedInput, region: str, context: Context) -> None:
    try:
        context.catalog.region(region)
    except UnknownRegion as error:
        raise _field_error(resolved, "placement.region", error) from None


def _field_error(resolved: ResolvedInput, path: str, cause: AdvisorError) -> DesignError:
    line = parse_yaml(resolved.data, name=resolved.name).where(path.split(".")).line
    return DesignError(f"{resolved.name}, line {line}: {path}: {cause.message}", hint=cause.hint)
