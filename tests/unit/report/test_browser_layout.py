"""Diagrams and reports as Chromium lays them out: readable text and a bounded number of pages."""

from __future__ import annotations

import asyncio
import base64
import re
from dataclasses import replace
from pathlib import Path

import pytest

from advisor.availability import Parameters
from advisor.catalog import bundled
from advisor.report.architecture import Architecture, lay_out_diagram, render_svg
from advisor.report.document import DecisionRecord
from advisor.report.record import RecordContext, build_decision_record, html
from tests.support import browser
from tests.support.diagrams import (
    HOSTILE_NAME,
    NAMES,
    evaluate_design,
    get_architecture,
    get_evaluation,
    load_rules,
)

pytestmark = [pytest.mark.needs("chromium")]

FIND_LAYOUT_FAULTS = """(() => {
  const meet = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width
    && a.y + 0.5 < b.y + b.height && b.y + 0.5 < a.y + a.height;
  const holds = (a, b) => a.x <= b.x + 1 && b.x + b.width <= a.x + a.width + 1
    && a.y <= b.y + 1 && b.y + b.height <= a.y + a.height + 1;
  const svg = document.querySelector("svg"), faults = [];
  const texts = [...svg.querySelectorAll("text")].map(node => [node, node.getBBox()]);
  const segments = [...svg.querySelectorAll("polyline")].flatMap(line =>
    [...line.points].slice(1).map((end, i) => ({
      x: Math.min(end.x, line.points[i].x), width: Math.abs(end.x - line.points[i].x),
      y: Math.min(end.y, line.points[i].y), height: Math.abs(end.y - line.points[i].y),
    })));
  const boxes = [...svg.querySelectorAll(":scope > g > rect")].map(node => [node, node.getBBox()]);
  const icons = [...svg.querySelectorAll("g[transform]")].map(node => {
    const {e, f} = node.transform.baseVal[0].matrix, {width, height} = node.getBBox();
    return {x: e, y: f, width, height};
  });
  texts.forEach(([node, box], index) => {
    const report = fault => faults.push(`${fault}: ${node.textContent}`);
    const own = boxes.findIndex(([rect]) => rect.parentNode === node.parentNode);
    if (!holds(svg.viewBox.baseVal, box) || !holds(boxes[own][1], box)) report("clipped");
    if (texts.slice(index + 1).some(([, other]) => meet(box, other))) report("overlaps text");
    if (boxes.slice(own + 1).some(([, other]) => meet(box, other))) report("covered by a box");
    if (icons.some(icon => meet(box, icon))) report("overlaps an icon");
    if (segments.some(segment => meet(box, segment))) report("crossed by an arrow");
  });
  return {texts: texts.length, faults};
})()"""

LETTER, A4 = (8.5, 11), (8.27, 11.69)


def with_hostile_names(architecture: Architecture) -> Architecture:
    return architecture._replace(
        title=HOSTILE_NAME,
        region=HOSTILE_NAME,
        vpc=HOSTILE_NAME,
        zones=tuple(zone._replace(title=HOSTILE_NAME) for zone in architecture.zones),
        parts=tuple(
            replace(p, title=HOSTILE_NAME, detail=HOSTILE_NAME) for p in architecture.parts
        ),
    )


async def find_layout_faults(svgs: dict[str, str], folder: Path) -> dict[str, list[str]]:
    faults = {}
    async with browser.page(folder) as page:
        for name, svg in svgs.items():
            await page.show_html(svg)
            answer = await page.tell(
                "Runtime.evaluate", expression=FIND_LAYOUT_FAULTS, returnByValue=True
            )
            found = answer["result"]["value"]
            assert found["texts"] == svg.count("<text ")
            faults[name] = found["faults"]
    return {name: found for name, found in faults.items() if found}


@pytest.mark.long
def test_no_text_is_clipped_or_overlapped(tmp_path):
    diagrams = {name: get_architecture(name) for name in NAMES}
    for name in ("ha-kops", "six-azs", "single-nat", "long-names"):
        diagrams[f"{name} without an AZ"] = get_architecture(name, "zone:a")
    diagrams["without the Region"] = get_architecture("two-regions", "region")
    for name in ("single-nat", "two-regions", "internal"):
        diagrams[f"{name} with hostile names"] = with_hostile_names(diagrams[name])
    svgs = {name: render_svg(lay_out_diagram(each)) for name, each in diagrams.items()}
    svgs["control"] = svgs["dev"].replace('font-size="11"', 'font-size="30"')
    faults = asyncio.run(find_layout_faults(svgs, tmp_path))
    assert {"clipped", "overlaps text"} <= {each.split(":")[0] for each in faults.pop("control")}
    assert faults == {}


async def count_printed_pages(records: list[DecisionRecord], folder: Path) -> list[int]:
    counts = []
    async with browser.page(folder) as page:
        for record in records:
            await page.show_html(html(record))
            for width, height in (LETTER, A4):
                printed = await page.tell("Page.printToPDF", paperWidth=width, paperHeight=height)
                counts.append(len(re.findall(rb"/Type /Page\b", base64.b64decode(printed["data"]))))
    return counts


@pytest.mark.long
def test_a_report_prints_on_at_most_six_pages_before_its_appendix(tmp_path):
    context = RecordContext(bundled(), Parameters.bundled(), load_rules(), evaluate_design)
    # Dozens of findings and differences fill every section to its limit.
    record = build_decision_record(
        get_evaluation("2016-true-ha"), context, get_evaluation("eks-standard")
    )
    assert "Findings (continued)" in [section.title for section in record.appendix]
    counts = asyncio.run(count_printed_pages([replace(record, appendix=())], tmp_path))
    assert 2 < min(counts) <= max(counts) <= 6
