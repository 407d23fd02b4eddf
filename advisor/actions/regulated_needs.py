"""What a regulated design does not meet or model."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.decisions.patches.geographies import is_abroad
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.needs.open_needs import OpenNeed, OpenNeedKind
from advisor.plan.traffic.replication import backup_regions, list_additional_cluster_regions


def iter_regulated_needs(evaluation: Evaluation) -> Iterator[OpenNeed]:
    """Yield the missed controls, and data residency if data leaves the country."""
    if not evaluation.frameworks:
        return
    from advisor.rules.control_status import list_missed_controls  # few designs need it

    for result in list_missed_controls(evaluation.controls):
        subject = f'the control "{result.control.title}"'
        yield OpenNeed(OpenNeedKind.UNMET, subject, remedy=result.detail, rule=result.rules[0])
    if copies := _describe_copies(evaluation.design):
        remedy = f"Check that you may keep {copies}."
        yield OpenNeed(OpenNeedKind.NOT_MODELED, "data residency", remedy=remedy)


def describe_data_residency(design: Design) -> str:
    """Say which data leaves the country of the design's Region; empty if none is known to."""
    copies = _describe_copies(design)
    return f"Data residency is not modeled. Check that you may keep {copies}." if copies else ""


def _describe_copies(design: Design) -> str:
    if is_stand_in(design, "regions.mode"):
        return ""
    places = {
        "backups": backup_regions(design),
        "application data and logs": list_additional_cluster_regions(design),
    }
    copies = []
    for what, regions in places.items():
        if abroad := [name for name in regions if is_abroad(name, design.placement.region)]:
            copies.append(f"{what} in {', '.join(abroad)}")
    return " and ".join(copies)
