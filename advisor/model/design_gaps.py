"""List the gaps of a design's input, and add gaps to a design."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any, Final

from advisor.errors import NotFoundError
from advisor.model import paths
from advisor.model.design import Design, Origin
from advisor.model.documents.document import to_unvalidated_value
from advisor.model.gaps import INVALID_CALL, Gap, GapKind
from advisor.model.imported.assumed_fields import is_assumed

UNSET_REGION: Final = "the AWS Region"
"""What a value depends on if it needs a Region that the input does not set."""


def add_gaps(design: Design, gaps: Iterable[Gap]) -> Design:
    """Return ``design`` with further gaps, whose fields become assumed."""
    origin = design.origin
    added = [gap for gap in dict.fromkeys(gaps) if gap not in origin.gaps]
    if not added:
        return design
    placeholders = {}
    for path in (path for gap in added for path in gap.fields if path not in origin.assumed):
        with suppress(NotFoundError):  # a field of a node group that was merged or dropped
            placeholders[path] = get_placeholder(design, path)
    changes = {"gaps": (*origin.gaps, *added), "assumed": origin.assumed | placeholders}
    return design.model_copy(update={"origin": origin.model_copy(update=changes)})


def list_input_gaps(design: Design) -> tuple[Gap, ...]:
    """Return what could not be read from the design's input, unless the user has since set it."""
    recorded = list_recorded_gaps(design)
    if is_region_unset(design):
        remedy = f"Prices are those of {design.placement.region}; cost --region selects another."
        is_unread = any("placement.region" in gap.fields for gap in recorded)
        reason = "its value is unknown" if is_unread else "the input does not set it"
        recorded += (Gap(GapKind.VALUE, UNSET_REGION, reason, remedy),)
    subjects = {gap.subject for gap in recorded}
    fields_by_cause: dict[str, list[str]] = {}
    for path, causes in design.origin.unknown.items():
        if path not in design.origin.assumed:
            continue
        for cause in causes:
            fields_by_cause.setdefault(cause, []).append(path)
    unknown = (
        _describe_unknown_value(cause, tuple(fields))
        for cause, fields in sorted(fields_by_cause.items())
        if cause not in subjects
    )
    return (*recorded, *unknown)


def list_recorded_gaps(design: Design) -> tuple[Gap, ...]:
    """Return the open gaps that a reader recorded, without the causes of ``origin.unknown``."""
    origin = design.origin
    return (*(gap for gap in origin.gaps if _is_open(gap, origin)), *_iter_legacy_gaps(origin))


def is_region_unset(design: Design) -> bool:
    """Return whether the input leaves the Region to the environment, not to a variable."""
    origin = design.origin
    causes = set(origin.unknown.get("placement.region", ()))
    return "placement.region" in origin.assumed and causes <= {UNSET_REGION}


def describe_unread_module(address: str) -> Gap:
    """Return the gap for a Terraform module whose source is not on disk."""
    remedy = "Run terraform init."
    return Gap(GapKind.MODULE, address, "the source is not downloaded", remedy, omits_cost=True)


def _describe_unknown_value(cause: str, fields: tuple[str, ...]) -> Gap:
    if cause.startswith("var."):
        remedy = "Add --var-file FILE, or set TF_VAR_NAME."
        return Gap(GapKind.VARIABLE, cause, "no value is set", remedy, fields=fields)
    if cause.startswith(INVALID_CALL):
        reason = "its arguments do not match the module's variables, so no default is used"
        remedy = "Correct the arguments that terraform validate names."
        return Gap(GapKind.VALUE, cause, reason, remedy, fields=fields)
    reason = "the files do not determine the value"
    if cause.startswith("the environment variable") and "secret" not in cause:
        return Gap(GapKind.VARIABLE, cause, "it is not set", "Set it.", fields=fields)
    remedy = "Check a plan instead: terraform show -json PLAN."
    return Gap(GapKind.VALUE, cause, reason, remedy, fields=fields)


def _iter_legacy_gaps(origin: Origin) -> Iterator[Gap]:
    """Convert the records of designs that were stored before ``origin.gaps`` existed."""
    yield from map(describe_unread_module, origin.unread_modules)
    for title in filter(None, origin.running.get("unread", "").split(", ")):
        remedy = "Allow the actions of `k8s-advisor import --policy`, and import the cluster again."
        yield Gap(GapKind.AWS, title, "AWS did not return them", remedy, omits_cost=True)


def _is_open(gap: Gap, origin: Origin) -> bool:
    return not gap.fields or any(is_assumed(origin.assumed, path) for path in gap.fields)


def get_placeholder(design: Design, path: str) -> Any:
    """Return the value at ``path`` in its saved form. A ``[]`` path gives one value per element."""
    listing, has_wildcard, field = path.partition("[].")
    if has_wildcard:
        elements = range(len(paths.get(design, listing)))
        return [
            to_unvalidated_value(paths.get(design, f"{listing}[{i}].{field}")) for i in elements
        ]
    # A whole list element is identified by its name and has no value.
    return None if path.endswith("]") else to_unvalidated_value(paths.get(design, path))
