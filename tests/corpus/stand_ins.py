"""Give an import other stand-in values, and list what each view says about it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from decimal import Decimal
from enum import Enum
from typing import Any

from pydantic import BaseModel, ValidationError

from advisor.actions.context import Context
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import knowledge
from advisor.model.vocabulary import VolumeType
from advisor.report.architecture import Architecture, build_architecture
from advisor.report.architecture.model import Area, Part
from advisor.report.cost.estimate import label_line_item
from advisor.report.document import KeyFigures, ListBlock, Paragraph, TableBlock
from advisor.report.record import RecordContext, build_decision_record
from advisor.report.record.contents import STAND_IN_NOTE
from advisor.scenarios import ScenarioId
from advisor.tui.picture import build_picture
from advisor.tui.picture.layout import format_cost

AMOUNT = " costs "
_OTHER_TEXTS = {
    "instance_types": ["c5.2xlarge"],
    "instance_type": "c5.2xlarge",
    "vpc_cidr": "10.77.0.0/16",
    "public_cidrs": ["192.0.2.0/24"],
}


def _iter_fields(node: Any, path: str = "") -> Iterator[tuple[str, Any]]:
    if isinstance(node, BaseModel):
        for name, value in node:
            if name != "origin":
                yield from _iter_fields(value, f"{path}.{name}".lstrip("."))
    elif path == "nodes.pools":
        for pool in node:
            yield from _iter_fields(pool, f"{path}[{pool.name}]")
    else:
        yield path, node


def _choose_other_value(path: str, value: Any) -> Any:
    if path.endswith(".purchase"):
        return None  # a commitment belongs to the account, and totals say "list prices"
    if path.startswith("workload.load_balancer_services."):
        return None  # only manifests make these more than 0, and they are then no stand-ins
    if path == "autoscaling.engine":  # not Auto Mode, which the files would show
        return "cluster-autoscaler" if value == "none" else "none"
    if isinstance(value, VolumeType):  # one with a price
        return "gp2" if value == "gp3" else "gp3"
    if isinstance(value, bool):
        return not value
    if isinstance(value, Enum):
        options = list(type(value))
        return options[options.index(value) - 1].value
    if isinstance(value, int | float | Decimal):
        return int(value) * 2 + 1
    if path == "kubernetes.version":
        return "1.32"
    return _OTHER_TEXTS.get(path.rpartition(".")[2])


def list_other_stand_ins(design: Design) -> dict[str, Any]:
    """Return another value for each stand-in that is a choice, a number or a well-known text."""
    others = {
        path: _choose_other_value(path, value)
        for path, value in _iter_fields(design)
        if knowledge(design, path).is_stand_in
    }
    return {path: value for path, value in others.items() if value is not None}


def replace_stand_ins(design: Design, values: dict[str, Any]) -> Design:
    """Return ``design`` with those of ``values`` that are valid. They remain stand-ins."""
    with suppress(ValidationError):
        return paths.replace(design, values).model_copy(update={"origin": design.origin})
    items = list(values.items())
    for half in (items[::2], items[1::2]) if items[1:] else ():
        design = replace_stand_ins(design, dict(half))
    return design


def list_statements(design: Design, context: Context, *, with_report: bool) -> set[tuple[str, str]]:
    """Return each statement of the views with its place. A mark covers only its own statement."""
    evaluation = context.evaluate(design)
    architecture = build_architecture(evaluation)
    mark = "assumed" * ("assumed" in architecture.subtitles[1])
    return {
        *(("check", f"{f.severity} {f.rule} {f.message}") for f in evaluation.findings.fired),
        *(("cost", f"{label_line_item(x)} {x.formula} {x.amount}") for x in evaluation.bill.lines),
        ("diagram", f"AZ outage: {evaluation.scenarios[ScenarioId.ZONE].workloads.outcome} {mark}"),
        *(("diagram", text) for text in _iter_diagram(architecture)),
        *(("picture", text) for text in _iter_picture(architecture)),
        *(_iter_report(evaluation, context) if with_report else ()),
    }


def _split_facts(part: Part, text: str) -> list[str]:
    return text.split(", ") if part.place is Area.SERVICES or part.node_groups else [text]


def _iter_diagram(architecture: Architecture) -> Iterator[str]:
    yield from (architecture.region, architecture.vpc, *architecture.software)
    yield architecture.subtitles[0]  # the second repeats the total and a scenario
    yield from (f"{zone.title} {zone.status.note}" for zone in architecture.zones)
    for part in architecture.parts:
        yield from (f"{part.title}: {fact}" for fact in _split_facts(part, part.detail))
        yield from (f"{part.title}: {member.zone} {member.text}" for member in part.members)
        if part.cost:
            yield f"{part.key}{AMOUNT}{part.cost}"
        if part.status.note:
            yield f"{part.title}: {part.status.note}"


def _iter_picture(architecture: Architecture) -> Iterator[str]:
    rows = build_picture(architecture).rows
    for row in rows:
        facts = _split_facts(row.part, row.part.brief or row.part.detail)
        yield from (f"{row.label}: {fact}" for fact in facts)
        if row.part.cost:
            yield f"{row.part.key}{AMOUNT}{format_cost([row])}"


def _iter_report(evaluation: Evaluation, context: Context) -> Iterator[tuple[str, str]]:
    bench = RecordContext(context.catalog, context.parameters, context.rules, context.evaluate)
    record = build_decision_record(evaluation, bench)
    sections = (*record.sections, *record.appendix)
    marked = tuple(each.title for each in sections if Paragraph(STAND_IN_NOTE) in each.blocks)
    for section in sections:
        for block in () if section.title.startswith(marked) else section.blocks:
            match block:
                case Paragraph():
                    texts = [block.text]
                case ListBlock() if not block.numbered:  # those are the sources of prices
                    texts = list(block.items)
                case KeyFigures():
                    texts = [f"{each.name}: {each.value}, {each.about}" for each in block.figures]
                case TableBlock():
                    # A share follows from the total, and the effect of a fix from a model.
                    end = -1 if block.head[-1] in ("Share", "Remediation") else None
                    texts = [" | ".join(row[:end]) for row in block.rows]
                case _:
                    texts = []
            yield from ((section.title.removesuffix(" (continued)"), text) for text in texts)
