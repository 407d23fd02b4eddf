"""Lists the placeholder values that an export still contains, each with the field to set."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Final, NamedTuple

from advisor import decisions, presets
from advisor.actions.export.addon_checklist import map_addons_by_required_field
from advisor.actions.export.design import find_placeholder_findings, find_placeholder_tokens
from advisor.actions.new_design import DEFAULT_NAME
from advisor.decisions.patches.placeholders import EXAMPLE_HOSTED_ZONE, list_example_bucket_paths
from advisor.model import paths

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.evaluate import Evaluation
    from advisor.formats.writing import Export
    from advisor.model.design import Design

SUBNETS: Final = "network.subnets"


class Placeholder(NamedTuple):
    """A value to replace. ``path`` is empty if no design field holds it."""

    path: str
    title: str
    reason: str

    @property
    def fits_a_line(self) -> bool:
        """Whether one input can take the value."""
        return self.path not in ("", SUBNETS)


def list_placeholders(
    evaluation: Evaluation, export: Export | None, catalog: Catalog
) -> list[Placeholder]:
    """List the placeholders of a design and, if it could be generated, of its export."""
    unset = export.placeholders if export else ()
    reasons = dict(_find_example_values(evaluation))
    if export is not None:  # its README lists only the values that the files use
        used = {each.field for each in unset} | {SUBNETS}
        reasons = {path: reason for path, reason in reasons.items() if path in used}
    for each in unset:
        stand_in = f"The files say {each.text} until you set a value."
        reasons.setdefault(each.field, stand_in if each.text else each.advice)
    addons = map_addons_by_required_field(evaluation.design, catalog)
    for path in addons.keys() & reasons.keys():
        reasons[path] += f" To do without one, untick {addons[path]} under Add-ons."
    known = {each.text for each in unset}
    tokens = (
        [each for each in find_placeholder_tokens(export) if each not in known] if export else []
    )
    return [
        *(
            Placeholder(each.path, each.title, reasons[each.path])
            for each in decisions.registry()
            if each.path in reasons
        ),
        *(
            Placeholder("", token, f"The export's README says where to set {token}.")
            for token in tokens
        ),
    ]


def has_default_name(design: Design) -> bool:
    """Return whether the cluster still has the name of a preset or of a new design."""
    return design.name in (DEFAULT_NAME, *presets.names())


def _find_example_values(evaluation: Evaluation) -> Iterator[tuple[str, str]]:
    """Yield the path and an explanation for each field that needs the user's value."""
    design = evaluation.design
    for finding in find_placeholder_findings(evaluation):
        if finding.rule == "STO-016":  # one rule reports both buckets
            for path in list_example_bucket_paths(design):
                yield path, f"{paths.get(design, path)} is an example. Use a bucket that you own."
        else:
            yield finding.path, finding.message
    if design.control_plane.dns_zone == EXAMPLE_HOSTED_ZONE:
        yield "control_plane.dns_zone", f"{EXAMPLE_HOSTED_ZONE} is an example. Use your domain."
    if design.network.vpc_id and not design.network.subnets:
        yield SUBNETS, f"The subnets of {design.network.vpc_id} are not listed yet."
