"""Every view of a comparison shows the same table, and explains it with the same amounts."""

import html
import json
import random
import re
from decimal import Decimal
from pathlib import Path

import pytest

from advisor import api, presets
from advisor.compare.explanation import explain_differences
from advisor.inputs import InputOptions
from advisor.mcp.tools import AdvisorTools
from advisor.model import paths
from advisor.model.documents.document import write_design
from advisor.report.layout.screen import Screen
from advisor.report.summary.comparison_costs import build_cost_rows
from advisor.report.summary.comparison_explanation import summarize_design
from advisor.report.summary.comparison_table import ComparisonTable
from advisor.text import format_dollar_change
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.screens.compare.screen import CompareScreen
from advisor.tui.screens.compare.shared_page import ComparedDesign
from advisor.tui.widgets.comparison import ComparisonGrid
from tests.cli import conftest as cli
from tests.support.dates import TODAY
from tools.wizard_screen import wait_until_idle

home, run = cli.home, cli.run
AT = TODAY.isoformat()

pytestmark = pytest.mark.long


CHOICES = {
    "network.nat.mode": ("single", "per-zone"),
    "nodes.pools[0].instance_types": (["m6a.xlarge"], ["r6i.large"], ["c6i.4xlarge"]),
    "nodes.pools[0].spot_percent": (0, 50, 100),
    "nodes.pools[0].purchase": ("on-demand", "committed-1y"),
    "goals.capacity_after_zone_loss": ("peak", "normal", "wait"),
    "workload.hours_per_week": (60, 168),
    "observability.metrics": ("prometheus", "managed-prometheus", "vendor"),
    "workload.pods": (20, 150),
    "workload.egress_gb_month": (0, 20_000),
}


def build_designs(seed, count):
    """Return presets with three random changes, named like their files."""
    rng, designs = random.Random(seed), []
    for name in "abc"[:count]:
        changes = {path: rng.choice(CHOICES[path]) for path in rng.sample(list(CHOICES), 3)}
        preset = presets.load(rng.choice(presets.names()))
        designs.append(paths.replace(preset, changes | {"name": name}))
    return designs


@pytest.mark.parametrize("seed", range(2))
def test_the_causes_agree_with_the_table_and_the_totals(seed):
    context, explained = api.Context.create(at=AT), 0
    for index in range(10):
        designs = build_designs(f"{seed} {index}", 2 + index % 2)
        result = api.compare([api.load(design, context) for design in designs])
        evaluations = result.comparison.evaluations
        rows = {row.label: row.cells for row in build_cost_rows(evaluations)}
        for found in explain_differences(evaluations):
            total = evaluations[found.position].bill.total - evaluations[0].bill.total
            assert found.usd in (None, total)
            parts, remarks = found.difference.price_parts, summarize_design(found, "b", "a").remarks
            for fee in (part for part in parts if part.is_minor):
                text = f"{format_dollar_change(fee.dollars)} for {fee.label}"
                assert any(text in remark.text for remark in remarks)
            parts = [part for part in parts if not part.is_minor]
            main = [each for each in remarks if not each.is_minor][: len(parts)]
            for part, remark in zip(parts, main, strict=True):
                assert remark.text.removeprefix(f"{part.label}: ") not in ("", remark.text)
                assert remark.label.text == format_dollar_change(part.dollars)
                assert f"({remark.label.text})" in rows[part.label][found.position].text
                explained += 1
            if found.usd:
                assert parts[0].usd * total > 0
            assert found.dollars * total >= 0
    assert explained


@pytest.mark.parametrize(("seed", "count"), [(0, 2), (1, 3)])
async def test_every_view_has_the_same_table(run, home, monkeypatch, seed, count):
    context, designs = api.Context.create(at=AT, home=home), build_designs(seed, count)
    files = [f"{design.name}.yaml" for design in designs]
    for file, design in zip(files, designs, strict=True):
        Path(file).write_text(write_design(design))
    data = json.loads(run("compare", *files, "--at", AT, "--format", "json").out)
    expected = [text for each in data["explanations"] for text in each["text"]]
    assert any(Decimal(part["monthly_usd"]) for e in data["explanations"] for part in e["parts"])

    assert AdvisorTools(Path.cwd(), context, default_date=AT).compare(files).explanation == expected
    clusters = [api.load(file, context) for file in files]
    result = api.compare(clusters)
    table = ComparisonTable(result.comparison, result.names)
    rows = [*table.main_rows, *(row for section in table.sections for row in section.rows)]

    def show(*options):
        return run("compare", *files, "--at", AT, *options).out

    monkeypatch.setattr(
        "advisor.cli.analyzing.compare.detect_screen", lambda: Screen(3_000)
    )  # no wrapping
    text, markdown, page = show("-v"), show("--format", "markdown"), show("--format", "html")
    markdown = html.unescape(markdown.replace("\\", ""))
    compared = [ComparedDesign(each.name, each.evaluation) for each in clusters]
    app = AdvisorApp(prepare_wizard(context, None, InputOptions()))
    async with app.run_test(size=(400, 120)) as pilot:
        await wait_until_idle(pilot)
        await app.push_screen(CompareScreen(compared, app.opening))
        screen = await wait_until_idle(pilot)
        await pilot.press("m")
        grid = app.screen.query_one(ComparisonGrid)
        on_screen = [[cell.plain for cell in grid.get_row_at(at)] for at in range(grid.row_count)]
    views = {
        "terminal": [re.split(r"  +(?![ #])", line) for line in text.splitlines()],
        "Markdown": [line.strip("|").split("|") for line in markdown.splitlines()],
        "page": [
            list(map(strip_tags, re.findall("<t[hd].*?</t[hd]>", line)))
            for line in page.splitlines()
        ],
        "wizard": on_screen,
    }
    expected_rows = [simplify([row.label, *(cell.text for cell in row.cells)]) for row in rows]
    for name, lines in views.items():
        remaining = map(simplify, lines)  # an iterator, so that the order counts too
        assert [row for row in expected_rows if row not in remaining] == [], name
    summaries = [each for summary in table.summaries.values() for each in summary.list_paragraphs()]
    for output in (text, markdown, strip_tags(page), screen):
        for sentence in (table.headline, *summaries, *table.notes):
            assert sentence in " ".join(output.split())


def strip_tags(markup):
    return html.unescape(re.sub("<.*?>", " ", markup))


def simplify(cells):
    """Remove the marks, the bars and the spacing, in which the views differ."""
    return [re.sub(r"[\s✓▲✖⊘!█━#]|\(irreversible\)", "", cell) for cell in cells]
