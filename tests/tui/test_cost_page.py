"""The Cost page has the parts of the picture, with the same figures."""

import re
from decimal import Decimal

import pytest
from textual.content import Content

from advisor import presets
from advisor.inputs import InputKind, LoadedDesign
from advisor.model import paths
from advisor.tui.picture import build_picture
from advisor.tui.picture.layout import format_cost
from advisor.tui.widgets.architecture import describe_for_pane
from advisor.tui.widgets.cost_rows import iter_cost_rows, render_line_item
from advisor.tui.widgets.question_pane import QuestionPane
from tools.wizard_screen import wait_until_idle


@pytest.mark.parametrize("preset", presets.names())
def test_the_line_items_add_up_to_the_figures_of_the_picture(judge, preset):
    evaluation, sections = judge(presets.load(preset)), []
    for row in iter_cost_rows(evaluation):
        figure = row.value.plain.split()[-1]
        if not row.id:
            sections.append((row.label.plain, figure, []))
        elif figure != "unpriced":
            sections[-1][2].append(Decimal(figure.replace(",", "")))
    parts = [row for row in build_picture(describe_for_pane(evaluation)).rows if row.part.cost]
    parts.sort(key=lambda part: part.usd, reverse=True)
    assert [(label, figure, sum(amounts)) for label, figure, amounts in sections] == [
        (part.label, format_cost([part]).strip(), part.usd) for part in parts
    ]
    assert sum(sum(amounts) for *_, amounts in sections) == evaluation.bill.total


@pytest.mark.parametrize("width", [43, 54, 94])
def test_a_line_item_keeps_its_name_amount_and_formula(judge, width):
    for row in iter_cost_rows(judge(presets.load("ha-kops"))):
        if row.id:
            text = render_line_item(row, Content("  "), width).plain
            words = f"{row.label.plain} {row.value.plain} {row.note}".split()
            assert sorted(text.split()) == sorted(words)
            assert max(map(len, text.splitlines())) == width


def test_the_largest_line_item_comes_first(judge):
    rows = [row for row in iter_cost_rows(judge(presets.load("ha-kops"))) if row.id]
    amounts = [Decimal(row.value.plain.replace(",", "")) for row in rows]
    assert amounts[0] == max(amounts)


@pytest.mark.long
async def test_a_line_item_is_explained_and_leads_to_its_question(wizard):
    app = wizard()
    async with app.run_test(size=(120, 40)) as pilot:
        await pilot.press("3")
        screen = await wait_until_idle(pilot)
        assert f"${app.work.evaluation.bill.total:,.2f}/month" in screen
        assert "prices before tax" in screen
        assert re.search(r"\$[\d.]+ of the total uses outdated prices", screen)
        assert 'The largest share of that is "transfer' in screen
        page = app.screen.query_one("#bill")
        page.select(next(row.id for row in page.rows if row.title.startswith("NAT gateway")))
        screen = await wait_until_idle(pilot)
        assert "3 x 730 h x $0.052 per hour in eu-central-1a" in screen
        assert "Price: list, 20" in screen
        await pilot.press("enter")
        await wait_until_idle(pilot)
        assert app.screen.query_one(QuestionPane).current.key == "nat"


@pytest.mark.long
@pytest.mark.parametrize(("spare_usd", "is_noted"), [(1, True), (-1, False), (5000, False)])
async def test_a_budget_within_the_spot_range_is_explained(wizard, judge, spare_usd, is_noted):
    design = presets.load("spot-saver")
    budget = round(judge(design).bill.total) + spare_usd
    design = paths.replace(design, {"goals.monthly_budget_usd": budget})
    app = wizard(source=LoadedDesign(InputKind.PRESET, design, None))
    async with app.run_test(size=(120, 40)) as pilot:
        await pilot.press("3")
        assert ("The budget is met at typical Spot" in await wait_until_idle(pilot)) is is_noted
