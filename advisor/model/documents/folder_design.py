"""The form that a design has in an exported folder, and what differs between two such designs."""

from __future__ import annotations

from typing import Final

from advisor.model import paths
from advisor.model.derived_fields import NODE_GROUPS, update_origin
from advisor.model.design import Design, Origin, is_imported

NOT_DEPLOYED: Final = (
    "workload", "goals", "assumptions", "notes", "waivers", "title", "story", "sources",
)  # fmt: skip
"""The sections that configure nothing themselves, so that no deployable file can state them."""

_APPLICATIONS: Final = "workload.applications"
_SHAPES: Final = "workload.shapes"
_LINKS_TO_IMPORTED_FILES: Final = ("file", "sha256", "location", "written")


def convert_to_folder_design(design: Design) -> Design:
    """Return ``design`` without local paths, and with its nodes and ranges held in place."""
    blank = Origin()
    unset = {name: getattr(blank, name) for name in _LINKS_TO_IMPORTED_FILES}
    if is_imported(design):
        return update_origin(design, **unset)
    # A variant that was saved from a reading of the folder has what its earlier files declared.
    if design.origin.declared.imported:
        unset |= {"declared": blank.declared, "gaps": blank.gaps}
    return update_origin(design, exists=True, **unset)


def is_same_cluster(one: Design, other: Design) -> bool:
    """Return whether two designs name the same cluster, whatever else differs."""
    return (one.name, one.placement.region) == (other.name, other.placement.region)


def list_different_fields(one: Design, other: Design) -> list[str]:
    """Return the paths that differ, outside ``origin``.

    An added or removed node group or application is one path.
    """
    whole: list[str] = []
    emptied: list[str] = []
    for field in (NODE_GROUPS, _APPLICATIONS):
        old, new = ({each.name for each in paths.get(design, field)} for design in (one, other))
        whole += (f"{field}[{name}]" for name in sorted(old ^ new))
        if not (old and new):  # an empty list is flattened to one more path
            emptied.append(field)
    if one.workload.shapes != other.workload.shapes:
        whole.append(_SHAPES)
    changes = paths.list_changed_fields(_remove_bulk(one), _remove_bulk(other))
    inner = (path for path, _, _ in changes if not path.startswith(tuple(whole)))
    return [*whole, *(path for path in inner if path not in emptied)]


def _remove_bulk(design: Design) -> Design:
    workload = design.workload.model_copy(update={"shapes": ()})
    return design.model_copy(update={"origin": Origin(), "workload": workload})
