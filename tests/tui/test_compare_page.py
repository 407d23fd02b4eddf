"""From an open design to a page that explains two AZs against three."""

from pathlib import Path

import pytest

from advisor import api
from advisor.inputs import InputOptions
from advisor.model import paths
from advisor.report.record.comparison_page import render_comparison_page
from advisor.report.summary.comparison_table import ComparisonTable
from advisor.store.designs import DesignStore
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from tests.tui import test_in_browser
from tests.tui.test_new_design import User

pytestmark = pytest.mark.long

delivered = test_in_browser.delivered
SIZE = (120, 40)


@pytest.fixture
def context(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return api.Context.create(home=tmp_path / "home")


def open_wizard(context, reference, **options):
    return AdvisorApp(prepare_wizard(context, reference, InputOptions(), **options))


async def test_two_azs_are_explained_and_written_over_no_file_unasked(context):
    design = paths.replace(api.propose(context, pods=60).recommended, {"name": "shop"})
    saved = DesignStore(context.home).save("shop", design)
    page = Path("shop-3-az-vs-2-az.html")
    page.write_text("mine")
    async with open_wizard(context, "shop").run_test(size=SIZE) as pilot:
        user = User(pilot)
        assert "with 3 AZs" not in await user.press("c", then="shop with 2 AZs")
        await user.press("enter", then="half of the nodes are spare with two AZs")
        await user.wait_for("─ 2-AZ ─")
        await user.wait_for("2 variants of shop")

        await user.press("w", then="Write the comparison")
        await user.type(str(saved.path))
        await user.press("enter", then="Cannot write the comparison")
        await user.press("escape", then="Per month", without="Cannot write")
        await user.press("w", then="Write the comparison")
        await user.press("enter", then="already exists")
        assert page.read_text() == "mine"
        await user.press("r", without="already exists")
        await user.app.workers.wait_for_complete()
        assert any(str(page.absolute()) in note.message for note in user.app._notifications)

        await pilot.resize_terminal(80, 24)
        await user.wait_for("spare with two AZs", without="─ 2-AZ ─")
        await user.press("m", then="Worker nodes", without="spare with two AZs")
        assert user.app.work.is_saved
    assert "half of the nodes are spare with two AZs" in page.read_text()
    assert "<title>Comparison of 3-AZ and 2-AZ</title>" in page.read_text()


async def test_a_browser_gets_the_page_of_the_command_for_any_number_of_designs(context, delivered):
    names = ["eks-standard", "ha-kops", "eks-auto", "spot-saver", "dev"]
    before = set(Path().rglob("*.html"))
    async with open_wizard(context, names[0], read_only=True).run_test(size=SIZE) as pilot:
        user = User(pilot)
        await user.press("c", then="Compare eks-standard with")
        for name in names[1:]:
            await user.type(name)
            await user.press("space ctrl+u")
        await user.press("enter", then="5 designs")
        await pilot.resize_terminal(80, 24)
        await user.wait_for("Per month", without="  dev")
        await user.press("right right right right", then="  dev")
        await user.press("w escape", without="5 designs")  # the page is written all the same
        await user.app.workers.wait_for_complete()
    result = api.compare([api.load(name, context) for name in names])
    expected = render_comparison_page(ComparisonTable(result.comparison, names))
    assert delivered == {"eks-standard-vs-4-others.html": expected.encode()}
    assert set(Path().rglob("*.html")) == before
