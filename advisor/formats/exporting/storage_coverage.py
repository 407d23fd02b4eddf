"""Coverage of the storage that the workload's volumes need, and that no export creates."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    not_expressible,
    part_of_manual_step,
)
from advisor.model.design import Design
from advisor.model.sections.shapes import PodShape
from advisor.plan.placement.storage_needs import list_missing_classes, list_missing_provisioners
from advisor.text import join_first, join_words


def build_missing_storage_coverage() -> CoverageTable:
    """Return one manual step for all missing StorageClasses, and one for all provisioners."""
    return {
        "workload.shapes[].undefined_storage_classes": partial(
            _report_missing, list_missing_classes, "create", ("StorageClass", "StorageClasses")
        ),
        "workload.shapes[].other_provisioners": partial(
            _report_missing, list_missing_provisioners, "install", ("provisioner", "provisioners")
        ),
    }


def _report_missing(
    list_missing: Callable[[PodShape, Design], list[str]],
    verb: str,
    nouns: tuple[str, str],
    field: Field,
) -> Verdict:
    design, shape = field.owners[0], field.owners[-1]
    assert isinstance(design, Design)
    assert isinstance(shape, PodShape)
    if not (own := list_missing(shape, design)):
        return INFORMS

    def describe(names: list[str]) -> str:
        return f"{verb} the {nouns[len(names) > 1]} {join_words(names)}"

    users = (each for each in design.workload.shapes if list_missing(each, design))
    if next(users) is not shape:  # the step of the first workload names the others
        return part_of_manual_step(describe(own))
    shapes = [shape, *users]
    names = dict.fromkeys(name for each in shapes for name in list_missing(each, design))
    return not_expressible(
        f"{describe(list(names))}, or the pods of "
        f"{join_first([each.name for each in shapes], 3)} stay Pending"
    )
