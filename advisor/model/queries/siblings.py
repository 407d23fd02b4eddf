"""Designs that serve one system in different environments."""

from __future__ import annotations

from collections.abc import Sequence

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in


def get_family_name(design: Design) -> str:
    """Return the name that a design shares with its siblings: that of the first of them."""
    return design.origin.sibling_of or design.name


def are_environments(designs: Sequence[Design]) -> bool:
    """Return whether the designs are separate clusters, each for another stated environment."""
    if any(is_stand_in(design, "goals.environment") for design in designs):
        return False
    environments = {design.goals.environment for design in designs}
    names = {design.name for design in designs}
    return 1 < len(designs) == len(environments) == len(names)


def are_siblings(designs: Sequence[Design]) -> bool:
    """Return whether the designs are environments that were derived from one another."""
    families = {get_family_name(design) for design in designs}
    return len(families) == 1 and are_environments(designs)
