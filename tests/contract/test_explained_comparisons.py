"""Every front end explains a comparison in the same words, with the amounts of its table."""

import html
import json
import random
import re
from decimal import Decimal
from pathlib import Path

import pytest

from advisor import api, presets
from advisor.inputs import InputOptions
from advisor.mcp.tools import AdvisorTools
from advisor.model import paths
from advisor.model.document import write_design
from advisor.model.dollars import format_dollar_change
from advisor.report.summary.comparison_explanation import describe_explanations
from advisor.report.summary.comparison_table import COST, ComparisonTable
from advisor.tui.screens.compare import CompareScreen
from advisor.tui.screens.compare_page import ComparedDesign
from advisor.tui.startup import prepare_wizard
from tests.cli import conftest as cli
from tests.support.dates import TODAY

home, run = cli.home, cli.run
AT = TODAY.isoformat()

pytestmark = pytest.mark.slow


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
        sections = ComparisonTable(result.comparison).list_sections()
        rows = {
            row.label: row.cells for each in sections if each.title == COST for row in each.rows
        }
        for text in describe_explanations(evaluations, result.names, result.verdict):
            found = text.explanation
            total = evaluations[found.position].bill.total - evaluations[0].bill.total
            assert found.usd in (None, total)
            for part, cause in zip(found.parts, text.causes, strict=True):
                assert cause.reason
                change = f"({format_dollar_change(part.dollars)})"
                assert change in rows[part.label][found.position].text
                assert change in cause.heading
                explained += 1
            if found.usd:
                assert found.parts[0].usd * total > 0
            if found.cheaper is not None:
                assert found.cheaper == (0 if total > 0 else found.position)
    assert explained


@pytest.mark.parametrize(("seed", "count"), [(0, 2), (1, 3)])
def test_every_front_end_has_the_same_explanation(run, home, seed, count):
    context, designs = api.Context.create(at=AT, home=home), build_designs(seed, count)
    files = [f"{design.name}.yaml" for design in designs]
    for file, design in zip(files, designs, strict=True):
        Path(file).write_text(write_design(design))
    data = json.loads(run("compare", *files, "--at", AT, "--format", "json").out)
    expected = [text for each in data["explanations"] for text in each["text"]]
    assert any(Decimal(part["monthly_usd"]) for e in data["explanations"] for part in e["parts"])

    assert AdvisorTools(Path.cwd(), context, default_date=AT).compare(files).explanation == expected
    outputs = [
        run("compare", *files, "--at", AT).out,
        run("compare", *files, "--at", AT, "--format", "markdown").out.replace("\\", ""),
    ]
    if count == 2:
        page = run("compare", *files, "--at", AT, "--format", "html").out
        outputs.append(html.unescape(re.sub("<.*?>", " ", page)))
    compared = [
        ComparedDesign(design.name, api.load(file, context).evaluation)
        for design, file in zip(designs, files, strict=True)
    ]
    screen = CompareScreen(compared, prepare_wizard(context, None, InputOptions()))
    outputs.append(" ".join(text.plain for text, _ in screen._explanation))
    for output in outputs:
        assert [text for text in expected if text not in " ".join(output.split())] == []
