"""Create designs from presets and from other designs."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

from advisor import decisions, presets
from advisor.catalog import Catalog
from advisor.decisions.patches.suggested_buckets import build_rename_patch
from advisor.errors import (
    AdvisorError,
)
from advisor.inputs import InputKind, InputOptions, LoadedDesign, ResolvedInput, resolve
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design, cluster_exists
from advisor.session import apply_changes
from advisor.store.designs import DesignStore, SavedDesignFile
from advisor.store.files import append_name_suffix, is_path, validate_design_name


def resolve_design(reference: str, options: InputOptions, *, store: DesignStore) -> ResolvedInput:
    """Resolve a reference that must be a design, so a directory never hides a preset."""
    if not is_path(reference) and reference in (*store.names(), *presets.names()):
        options = replace(options, allow_paths=False)
    return resolve(reference, options, store=store)


def validate_new_name(name: str) -> None:
    """Reject a design name that is invalid or that would hide a preset."""
    validate_design_name(name)
    if name in presets.names():
        raise AdvisorError(
            f'The name "{name}" is reserved for a preset.',
            hint=f"Choose another name, such as my-{name}.",
        )


def copy_design(
    design: Design, name: str, *, keep_description: bool, rename_imported: bool = True
) -> Design:
    """Copy a design under a new name.

    Args:
        keep_description: Whether its title, story and sources stay.
        rename_imported: Whether the copy of an import is a second cluster. Otherwise it is a
            variant of the running one, which a new name would replace.
    """
    is_renamed = rename_imported or design.origin.tool is None
    changes: dict[str, Any] = build_rename_patch(design, name) if is_renamed else {}
    if not keep_description:
        changes |= {"title": "", "story": "", "sources": []}
    return apply_changes(design, changes)


def release_renamed_copy(original: Design, copy: Design) -> Design:
    """Return ``copy`` as a planned cluster if it has a new name, which no running one has."""
    return copy if copy.name == original.name else update_origin(copy, exists=False)


def move_to_region(design: Design, region: str, catalog: Catalog) -> Design:
    """Return the design in another region, with that region's Availability Zones."""
    catalog.region(region)  # rejects an unknown region and suggests similar ones
    decision = decisions.find_decision_by_path("placement.region")
    assert decision is not None, "the registry asks for the region"
    return apply_changes(design, decisions.build_answer_patch(decision, region, design))


def size_for_workload(design: Design, catalog: Catalog) -> Design:
    """Give the design the node groups, nodes and IP addresses that its workload needs.

    Raises:
        UnschedulableWorkloadError: No node group on the design's platform can run a workload.
    """
    from advisor.plan.karpenter.node_pools import apply_launched_counts
    from advisor.recommend.stages.subnets import choose_subnets
    from advisor.sizing.counts import grow_node_groups
    from advisor.sizing.missing_groups import add_missing_node_groups  # slow to import

    if design.workload.shapes:
        design = add_missing_node_groups(design, catalog)
    design = grow_node_groups(design, catalog)
    design = apply_launched_counts(design, catalog)
    if cluster_exists(design) or not (choices := choose_subnets(design, (), catalog)):
        return design
    design = apply_changes(design, {path: choice.value for path, choice in choices.items()})
    return apply_launched_counts(grow_node_groups(design, catalog), catalog)


@dataclass(frozen=True, slots=True)
class SaveTarget:
    """Where to save an edited design. ``saved`` is the version it replaces, if any."""

    reference: str
    saved: SavedDesignFile | None


def choose_save_target(
    source: LoadedDesign, start: str, name: str | None, store: DesignStore
) -> SaveTarget:
    """Choose where edits of the design loaded as ``start`` go: to ``name``, or in place.

    A preset or another tool's file gets an unused name.
    """
    if source.kind is InputKind.SAVED and source.saved is not None:
        start = source.saved.name  # ``start`` may be short for a proposal
    if name is not None:
        validate_design_name(name)
        if name in presets.names():
            raise AdvisorError(
                f'The name "{name}" is reserved for a preset.',
                hint="Choose another name with --name.",
            )
        if name in store.names() and name != start:
            raise AdvisorError(
                f'A design named "{name}" already exists.',
                hint=f"Edit it with: k8s-advisor ask {name}",
            )
        if name != start:
            return SaveTarget(name, None)
    if source.saved is not None:
        return SaveTarget(start, source.saved)
    own = source.design.name
    return SaveTarget(
        find_unused_name(f"my-{own}" if source.kind is InputKind.PRESET else own, store), None
    )


def find_unused_name(wanted: str, store: DesignStore, reserved: Iterable[str] = ()) -> str:
    """Return ``wanted``, with a number if a design or preset has that name or it is reserved."""
    taken = {*store.names(), *presets.names(), *reserved}
    candidates = [wanted, *(append_name_suffix(wanted, str(number)) for number in range(2, 1000))]
    return next(name for name in candidates if name not in taken)
