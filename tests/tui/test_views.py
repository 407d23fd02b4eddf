"""Moving between the tabs, the search, the scenario table and the comparison."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest

from advisor import presets
from advisor.actions.fix.repair import propose_fix
from advisor.catalog import Catalog
from advisor.decisions import Step
from advisor.evaluate import evaluate
from advisor.formats.importer import import_file
from advisor.formats.writing import export
from advisor.inputs import InputKind, LoadedDesign
from advisor.model import paths
from advisor.rules import RuleBook
from advisor.store.designs import DesignStore
from advisor.store.origins import load_original_file
from advisor.store.recovery import RecoveryStore
from advisor.tui import WizardContext
from advisor.tui.application.app import AdvisorApp
from advisor.tui.screens.design import DesignScreen
from advisor.tui.widgets.comparison import ComparisonGrid
from advisor.tui.widgets.question_pane import QuestionPane
from tests.support.dates import TODAY
from tests.tui.test_export_page import load_named
from tests.tui.typing_text import type_text
from tools.wizard_screen import screen_text, wait_for_screen, wait_until_idle

pytestmark = pytest.mark.slow

Wizard = Callable[..., AdvisorApp]
WIDE = (120, 40)


@pytest.mark.long
async def test_a_finding_leads_to_its_question(wizard: Wizard) -> None:
    app = wizard("2016-single-master")
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("2")
        await wait_until_idle(pilot)
        app.screen.views.problems.select("ETCD-901")
        text = await wait_until_idle(pilot)
        assert "ETCD-901" in text
        assert "What to do about it." in text, "the first finding is explained"
        await pilot.press("enter")
        await wait_for_screen(pilot)
        screen = app.screen
        assert isinstance(screen, DesignScreen)
        assert screen.look.step is Step.ETCD
        current = screen.query_one(QuestionPane).current
        assert current is not None
        assert current.key == "etcd-backup"
        assert isinstance(app.focused, QuestionPane)


@pytest.mark.long
async def test_a_finding_on_pools_opens_the_question_of_a_pool(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("2")
        await wait_until_idle(pilot)
        app.screen.views.problems.select("NODE-903")
        await pilot.press("enter")
        await wait_for_screen(pilot)
        current = app.screen.query_one(QuestionPane).current
        assert current is not None
        assert current.key == "pool-min@workers"


@pytest.mark.long
async def test_anything_is_found_by_a_word_of_it(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("slash")
        type_text(app, "nat")
        text = await wait_for_screen(pilot, lambda text: "NAT data processing" in text)
        assert "NAT gateways" in text
        assert "NET-902" not in text, "it has no such word"
        assert "Questions" not in text, "ranked results have no section headings"
        type_text(app, "nat gateways")
        await wait_for_screen(pilot)
        await pilot.press("enter")
        await wait_until_idle(pilot)
        question = app.screen.query_one(QuestionPane).current
        assert question
        assert question.key == "nat"


@pytest.mark.long
@pytest.mark.parametrize("query", ["gpu", "add node"])
async def test_the_search_lists_actions_and_questions_first(wizard: Wizard, catalog, query) -> None:
    app = wizard("eks-standard", rules=RuleBook.bundled(catalog))
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("slash")
        type_text(app, query)
        text = await wait_until_idle(pilot)
        assert "Add a node group" in text.partition(" passed ")[0]


@pytest.mark.long
async def test_the_scenario_table_leads_with_scenarios(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("a")
        text = await wait_until_idle(pilot)
        assert "Workload downtime" in text
        assert text.index("An AZ is down (required)") < text.index("Workload downtime")
        assert "from assumed failure rates" in text
        assert not re.search(r"99\.\d+%|[Tt]arget", text)
        await pilot.press(*["down"] * len(list(app.work.evaluation.scenarios)))
        text = await wait_until_idle(pilot)
        assert "Region outage" in text
        assert "Evidence: assumed" in text


@pytest.mark.long
async def test_a_file_of_another_tool_opens_on_its_findings_with_the_change_of_that_file(
    opening: Callable[..., WizardContext], catalog: Catalog, store: DesignStore
) -> None:
    text = export("eksctl", presets.load("eks-standard"), catalog).text
    text = text.replace("maxSize: 4", "maxSize: 4\n    typo: yes", 1)
    imported = import_file(text.encode(), "mine.yaml", catalog=catalog)
    source = LoadedDesign(InputKind.FILE, imported.design, None, imported, "mine.yaml", text)
    rules = RuleBook.bundled(catalog)
    app = AdvisorApp(
        opening(
            None,
            source=source,
            rules=rules,
            evaluator=lambda design: evaluate(design, catalog, rules, TODAY),
            offer=lambda session, finding: propose_fix(session, rules, finding),
        )
    )
    async with app.run_test(size=WIDE) as pilot:
        text = await wait_until_idle(pilot)
        assert isinstance(app.screen, DesignScreen)
        assert app.screen.look.view == "problems"
        assert "EKSCTL-" in text, "what is wrong with the file itself"
        assert app.work is not None
        app.work.apply({"nodes.pools[workers].max": 15}, "More nodes")
        await pilot.press("4")
        assert "+    maxSize: 5" in await wait_for_screen(pilot, lambda text: "maxSize: 5" in text)
        app.work.storage.close_keeping_recovery()
        (left,) = RecoveryStore(store.root).pending()
        assert load_original_file(left.design(), None, store.folder).text is not None


@pytest.mark.long
async def test_an_export_into_no_folder_says_so_in_place(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("4", "up", "up")
        type_text(app, "/no/x.yaml")
        await pilot.press("enter")
        assert "Folder /no does not exist." in screen_text(app)


@pytest.mark.long
async def test_the_design_in_work_is_compared_with_a_preset(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("c")
        type_text(app, "2018-kops")
        await pilot.press("tab", "enter")
        text = await wait_until_idle(pilot)
        assert "Compare" in text
        assert "No winner." in text
        assert "2018-kops costs $" in text
        assert "than ha-kops" in text
        assert "Per month" in text
        await pilot.press("escape")
        assert isinstance(app.screen, DesignScreen)


@pytest.mark.long
async def test_enter_alone_compares_with_the_design_below_the_cursor(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("c", "down", "enter")
        text = await wait_until_idle(pilot)
        assert "Per month" in text
        assert "2 variants of ha-kops" in text
        assert "AWS-managed" in text


async def test_space_marks_a_design_and_is_no_letter_of_the_filter(wizard: Wizard) -> None:
    async with wizard().run_test(size=WIDE) as pilot:
        await pilot.press("c")
        await wait_until_idle(pilot)
        await pilot.press("space")
        text = await wait_until_idle(pilot)
        assert "[x] " in text
        assert "Type to filter" in text


@pytest.mark.long
async def test_a_comparison_says_what_a_live_cluster_cannot_cross(
    opening: Callable[..., WizardContext], catalog: Catalog
) -> None:
    running = load_named("ha-kops", {"origin.exists": True})
    app = AdvisorApp(opening(source=running, rules=RuleBook.bundled(catalog)))
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("c")
        type_text(app, "2018-kops")
        await pilot.press("tab", "enter")
        await wait_until_idle(pilot)
        await pilot.press("m", "right")
        grid = app.screen.query_one(ComparisonGrid)
        labels = [grid.get_row_at(position)[0].plain for position in range(grid.row_count)]
        grid.move_cursor(row=next(at for at, label in enumerate(labels) if "ONE-002" in label))
        text = await wait_until_idle(pilot)
        assert re.search("running +✖ error", text)
        assert "restore a backup" in " ".join(text.split())
        await pilot.press("left")
        await pilot.press("enter")
        await wait_for_screen(pilot)
        assert isinstance(app.screen, DesignScreen)


@pytest.mark.long
async def test_the_design_in_work_is_not_offered_as_its_own_match(
    wizard: Wizard, store: DesignStore
) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("c")
        assert "[ ] ha-kops  " not in await wait_until_idle(pilot)
        await pilot.press("escape", "down", "enter", "c")
        type_text(app, "ha-kops")
        assert "[ ] ha-kops  " in await wait_until_idle(pilot), (
            "what has been changed since the preset?"
        )


@pytest.mark.long
async def test_a_saved_design_is_offered_for_comparison_once_it_has_changed(
    opening: Callable[..., WizardContext], store: DesignStore
) -> None:
    design = paths.replace(presets.load("ha-kops"), {"name": "mine"})
    source = LoadedDesign(InputKind.SAVED, design, store.save("mine", design))
    app = AdvisorApp(opening(None, source=source))
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("c")
        assert "[ ] mine  " not in await wait_until_idle(pilot)
        await pilot.press("escape", "down", "enter", "c")
        assert "[ ] mine  " in await wait_until_idle(pilot)


async def test_what_was_read_from_another_tool_is_called_so(
    opening: Callable[..., WizardContext],
) -> None:
    source = LoadedDesign(InputKind.FILE, presets.load("ha-kops"), None)
    app = AdvisorApp(opening(None, source=source))
    async with app.run_test(size=WIDE) as pilot:
        title = (await wait_until_idle(pilot)).splitlines()[0]
        assert "ha-kops  imported" in title
        assert "preset" not in title


@pytest.mark.long
async def test_a_comparison_leads_back_to_a_question(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("c")
        type_text(app, "2018-kops")
        await pilot.press("tab", "enter")
        await wait_for_screen(pilot, lambda text: "Per month" in text)
        grid = app.screen.query_one(ComparisonGrid)
        labels = [grid.get_row_at(position)[0].plain for position in range(grid.row_count)]
        await pilot.press(*["down"] * labels.index("CNI ⊘"), "enter")
        await wait_for_screen(pilot)
        assert isinstance(app.screen, DesignScreen)
        assert isinstance(app.focused, QuestionPane)


@pytest.mark.long
async def test_help_explains_the_question_and_lists_the_keys(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("question_mark")
        text = await wait_until_idle(pilot)
        assert "Field: goals.survive_zone_loss" in text
        assert "Source:" in text
        await pilot.press("end")
        assert "Compare" in await wait_until_idle(pilot)
        await pilot.press("escape")
        assert isinstance(app.screen, DesignScreen)


@pytest.mark.long
async def test_machines_bought_in_several_ways_read_as_one_answer(
    opening: Callable[..., WizardContext],
) -> None:
    mix = {"on-demand": 40, "committed-1y": 60}
    design = paths.replace(presets.load("ha-kops"), {"nodes.pools[workers].purchase": mix})
    app = AdvisorApp(opening(None, source=LoadedDesign(InputKind.PRESET, design, None)))
    async with app.run_test(size=(120, 40)) as pilot:
        assert isinstance(app.screen, DesignScreen)
        app.screen.jump("nodes.pools[workers].purchase")
        mixed = "40% On-Demand, 60% Reserved Instances, 1 year"
        shown = await wait_for_screen(pilot, lambda text: mixed in text)
        assert f"● {mixed}" in shown
        await pilot.press("up", "enter")
        await wait_until_idle(pilot)
        assert app.work


@pytest.mark.long
@pytest.mark.parametrize("tab", ["Problems", "Cost", "Export"])
async def test_a_view_that_is_first_opened_by_its_tab_takes_the_keys(wizard: Wizard, tab) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        tabs = (await wait_until_idle(pilot)).splitlines()[0]
        await pilot.click(offset=(tabs.index(tab), 0))
        await wait_until_idle(pilot)
        view = "bill" if tab == "Cost" else tab.lower()
        assert app.screen.query_one(f"#{view}") in app.focused.ancestors_with_self
