"""Which screen comes first, what it does before the engine is loaded, and what it keeps."""

import subprocess
import sys
import threading
from dataclasses import replace

import pytest
from textual.app import App

from advisor import presets
from advisor.actions.local_clusters import LocalCluster
from advisor.actions.new_design import suggest_designs
from advisor.decisions.needs.declarations import NEEDS
from advisor.errors import AdvisorError
from advisor.inputs import InputKind, LoadedDesign
from advisor.model.needs import first_needs
from advisor.model.vocabulary import ScenarioId, Tool
from advisor.store.designs import ReadOnlyStore
from advisor.store.recovery import RecoveryStore
from advisor.tui.application.app import AdvisorApp
from advisor.tui.early_start import has_own_designs, plan_early_start
from advisor.tui.screens.start.new_design import NewDesignScreen
from advisor.tui.widgets import recommendations
from advisor.tui.widgets.requirement_rows import build_rows
from advisor.tui.widgets.requirement_settings import (
    build_setting_rows,
    convert_to_answers,
    label_values,
)
from tests.support.new_design import build_answers
from tests.tui.test_new_design import User, app, context, searches  # noqa: F401
from tests.unit.recommend.sessions import get_context
from tools.wizard_screen import wait_for_screen, wait_until_idle

# ruff: noqa: F811

_PAINT = """
import sys
import advisor.tui
from advisor.__main__ import main

def run(start):
    from advisor.tui.application.app import AdvisorApp
    from advisor.tui.application import starting_app

    def report(wizard, *_):
        loaded = {"pydantic", "advisor.rules", "advisor.catalog"} & set(sys.modules)
        wizard.exit(advisor.tui.WizardResult(reference=f"{type(wizard.screen).__name__} {loaded}"))

    starting_app.load_engine = report
    print(AdvisorApp(start).run(headless=True).reference)
    return advisor.tui.WizardResult()

advisor.tui.run, advisor.tui.require_terminal = run, lambda: None
main([])
"""


@pytest.mark.long
@pytest.mark.parametrize(
    ("found", "screen"),
    [("", "NewDesignScreen"), ("saved", "StartScreen"), ("export", "StartScreen")],
)
def test_the_first_screen_is_painted_without_the_engine(
    found, screen, store, tmp_path, monkeypatch
):
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(store.root))
    if found == "saved":
        store.save("shop", presets.text("dev"))
    elif found == "export":
        (tmp_path / "cluster.design.yaml").write_text(presets.text("dev"))
    done = subprocess.run(
        [sys.executable, "-c", _PAINT], cwd=tmp_path, capture_output=True, text=True, check=True
    )
    assert done.stdout == f"{screen} set()\n", done.stderr


@pytest.mark.parametrize(
    ("settings", "theme"),
    [
        pytest.param(None, None, id="no file"),
        pytest.param(b'theme = "nord"\nregion = "us-east-1"', "nord", id="a theme"),
        pytest.param(b"[keys]", None, id="an empty table of keys"),
    ],
)
def test_settings_that_allow_an_early_start(settings, theme, tmp_path):
    if settings:
        (tmp_path / "settings.toml").write_bytes(settings)
    assert plan_early_start(tmp_path, pytest.fail).theme == theme


@pytest.mark.parametrize("settings", [b'[keys]\npropose.more = "M"', b"theme = 1", b"[", b"\xff"])
def test_settings_that_are_validated_before_the_first_paint(settings, tmp_path):
    (tmp_path / "settings.toml").write_bytes(settings)
    assert plan_early_start(tmp_path, pytest.fail) is None


@pytest.mark.parametrize("read_only", [False, True])
def test_an_early_start_keeps_the_read_only_mode(read_only, tmp_path):
    start = plan_early_start(tmp_path, pytest.fail, read_only=read_only)
    assert isinstance(start.store, ReadOnlyStore) == read_only


@pytest.mark.parametrize("work", [None, "saved", "unsaved", "unreadable"])
def test_any_saved_or_unsaved_design_leads_to_the_start_screen(work, store):
    recoveries = RecoveryStore(store.root)
    if work == "saved":
        store.save("shop", presets.text("dev"))
    elif work == "unsaved":
        autosave = recoveries.begin()
        autosave.write(presets.load("dev"))
        autosave.close()
    elif work == "unreadable":
        store.root.mkdir()
        (store.root / "recovery").touch()
    assert has_own_designs(store, recoveries) == bool(work)


@pytest.mark.parametrize("name", ["environment", "network", "runs", "compliance"])
def test_the_first_screen_has_the_labels_of_the_later_question(name):
    first = next(n for n in (*first_needs.QUESTIONS, *first_needs.OPTIONAL) if n.name == name)
    need = next(need for need in NEEDS if need.name == name)
    assert list(first.form.labels.items()) == list(label_values(need).items())


async def test_the_rows_ask_for_each_need_once_and_can_be_read_before_they_are_mounted():
    async with App().run_test():
        first = build_rows((*first_needs.QUESTIONS, *first_needs.OPTIONAL))
        fields = [field for row in (*first, *build_setting_rows(Tool.KOPS)) for field in row.fields]
        values = {field.name: field.read() for field in fields}
        named = {field.name: field for field in fields}
        assert str(named["graviton"]._buttons[0].label) == "amd64"
        assert [named["vpc_id"].is_command(key) for key in "b1"] == [True, False]
    assert len(values) == len(fields)
    needs = convert_to_answers(values | {"runs-jobs": True}).needs
    assert list(needs) == [need.name for need in NEEDS]
    assert (needs["runs"], needs["tool"], needs["spot"]) == (("jobs",), "kops", True)
    assert needs["largest_pod"] is None


def test_the_az_outage_has_its_own_setting_and_is_no_further_scenario():
    need = next(need for need in NEEDS if need.name == "required_scenarios")
    offered = {scenario for (scenario,) in label_values(need).values()}
    assert "spot" in offered
    assert ScenarioId.ZONE not in offered


@pytest.mark.long
@pytest.mark.parametrize("budget", [None, 90], ids=["recommended", "closest"])
def test_the_design_that_is_shown_first_stays_the_first(budget):
    answers, shown = build_answers("development", 10, budget, "eu-central-1", "public"), []
    found = suggest_designs(answers, get_context().judgement, show_first=shown.append)
    ((first,),) = (each.designs for each in shown)
    assert first.evaluation.design == found.designs[0].evaluation.design
    assert first.relaxed == found.designs[0].relaxed
    assert first.proposal.reason == found.designs[0].proposal.reason


@pytest.fixture
def early(app, store):
    """A wizard whose engine loads once ``may_load`` is set."""

    def build(load=lambda: app.opening):
        may_load = threading.Event()
        wizard = AdvisorApp(plan_early_start(store.root, lambda: may_load.wait(120) and load()))
        return wizard, may_load

    return build


@pytest.mark.long
async def test_early_keys_answer_at_once_or_wait_in_their_order(early):
    app, may_load = early()
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press("left enter 2 0", then="● Development")
        await user.press("enter enter o h i o enter enter enter 4", then="Loading prices")
        assert app.focused.name == "region", "a search of the Regions waits for them"
        may_load.set()
        await user.wait_for("Irreversible answers")
        design = app.work.design
    assert (design.goals.environment, design.workload.pods) == ("development", 20)
    assert design.placement.region == "us-east-2"


@pytest.mark.long
async def test_enter_through_every_question_opens_the_recommendation_once_it_exists(early):
    app, may_load = early()
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press("enter " * 6, then="Loading prices")
        may_load.set()
        await user.wait_for("●  Design")
        assert app.work.design.placement.region == "eu-central-1"


@pytest.mark.long
async def test_the_start_screen_lists_names_and_moves_before_the_engine(early, store):
    store.save("shop", presets.text("dev"))
    app, may_load = early()
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        assert "$" not in await user.press("down down", then="shop")
        assert app.screen.current.name == "eks-standard"
        await user.press("enter")
        may_load.set()
        await user.wait_for("Design  Problems")
        assert app.work.design.name == "eks-standard"


async def click_text(pilot, text, times=1):
    lines = (await User(pilot).wait_for(text)).splitlines()
    y = next(y for y, line in enumerate(lines) if text in line)
    await pilot.click(offset=(lines[y].index(text), y), times=times)


@pytest.mark.long
@pytest.mark.parametrize(
    ("before", "clicks", "after"),
    [
        pytest.param("", 1, "", id="a click"),
        pytest.param("", 2, "", id="a double click"),
        pytest.param("enter enter", 1, "down", id="between keys"),
    ],
)
async def test_an_early_click_opens_its_design_once(early, store, before, clicks, after):
    store.save("shop", presets.text("dev"))
    app, may_load = early()
    handled = []
    must_hold = app.must_hold_key
    app.must_hold_key = lambda key: must_hold(key) or bool(handled.append(key.key))
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press(before, then="shop")
        await click_text(pilot, "eks-standard", clicks)
        await user.press(after)
        may_load.set()
        await user.wait_for("Design  Problems")
        await wait_until_idle(pilot)
        assert app.work.design.name == "eks-standard"
    assert handled == ["enter", *after.split()]


@pytest.fixture
def may_list_alternatives(app, monkeypatch):
    """The search shows its first design, and the others once this event is set."""
    event, suggest = threading.Event(), recommendations.suggest_designs

    def suggest_slowly(answers, search_context, *, show_first, **_):
        found = suggest(answers, search_context)
        show_first(found._replace(designs=found.designs[:1]))
        event.wait(120)
        return found

    monkeypatch.setattr(recommendations, "suggest_designs", suggest_slowly)
    yield event
    event.set()


@pytest.mark.long
@pytest.mark.parametrize(("move", "row"), [("down", 1), ("end", -1)])
async def test_an_early_move_to_an_alternative_waits_for_the_list(
    early, may_list_alternatives, searches, move, row
):
    app, may_load = early()
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press(f"{'enter ' * 5} {move} enter", then="Loading prices")
        may_load.set()
        await user.wait_for("Searching for alternatives")
        answers = app.screen.query_one("Recommendations")._answers
        may_list_alternatives.set()
        await user.wait_for("●  Design")
        assert app.work.evaluation.bill == searches[answers].designs[row].evaluation.bill


@pytest.mark.long
@pytest.mark.usefixtures("may_list_alternatives")
@pytest.mark.parametrize("opened_by", ["enter", "click"])
async def test_keys_work_in_a_design_that_opens_while_a_move_waits(early, opened_by):
    app, may_load = early()
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press("enter " * (6 if opened_by == "enter" else 5) + "down")
        may_load.set()
        if opened_by == "click":
            await click_text(pilot, "★ Recommended")
        await user.wait_for("●  Design")
        await user.press("4", then="Irreversible answers")


@pytest.mark.long
async def test_an_early_move_does_not_wait_for_the_designs_of_an_invalid_answer(early):
    app, may_load = early()
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press("enter 0 " + "down " * 8 + "enter", then="Loading prices")
        may_load.set()
        await user.wait_for("Correct the marked answer")
        await user.press("end backspace 7", then="★ Recommended")


@pytest.mark.long
async def test_a_broken_company_file_leads_from_the_early_questions_to_its_error(early, app):
    def load_defaults():
        raise AdvisorError("The account ID needs 12 digits.")

    wizard, may_load = early(lambda: replace(app.opening, load_defaults=load_defaults))
    may_load.set()
    async with wizard.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("12 digits")
        await user.press("escape", then="Start from a preset", without="12 digits")


@pytest.mark.long
async def test_a_region_of_the_settings_without_prices_is_explained(app):
    async with AdvisorApp(replace(app.opening, region="eu-north-9")).run_test() as pilot:
        assert "✖" in await User(pilot).wait_for("eu-north-9", without="Searching")


@pytest.mark.long
async def test_an_error_of_the_engine_ends_the_wizard_as_it_is(early):
    problem = AdvisorError("Invalid rule pack.")

    def load():
        raise problem

    app, may_load = early(load)
    may_load.set()
    with pytest.raises(AdvisorError):
        async with app.run_test() as pilot:
            await wait_for_screen(pilot, lambda _: app.crash is not None)
    assert app.crash is problem


@pytest.mark.long
@pytest.mark.parametrize(
    ("keys", "is_sample", "expected"),
    [
        pytest.param("", False, "Clusters in this folder", id="untouched"),
        pytest.param("down", False, "This folder has a cluster. Press Esc", id="typed"),
        pytest.param("", True, "Answers can change until you deploy", id="only a sample"),
    ],
)
async def test_a_cluster_nearby_is_shown_without_interrupting(app, keys, is_sample, expected):
    source = LoadedDesign(InputKind.PRESET, presets.load("dev"), None)
    may_find = threading.Event()

    def find(_progress):
        may_find.wait(120)
        return [LocalCluster("orders", source, is_sample=is_sample)]

    app = AdvisorApp(replace(app.opening, find_clusters=find))
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press(keys, then="What do you need?")
        may_find.set()
        await app.workers.wait_for_complete()
        await wait_until_idle(pilot)
        await user.wait_for(expected)
        if keys:
            assert isinstance(app.screen, NewDesignScreen)
            await user.press("escape", then="orders")


@pytest.mark.long
async def test_leaving_the_questions_keeps_their_answers(app):
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press("enter 6 0", then="Esc Presets")
        assert not app.screen.query("#field-name"), "the settings are mounted on demand"
        await user.press("up m s h o p", then="Esc Back")
        await user.press("escape", then="Esc Presets", without="Name")
        await user.press("escape", then="Start from a preset")
        await pilot.resize_terminal(120, 40)
        await user.press("enter", then="─ Architecture", without="Searching")
        await user.press("enter enter", then="● not saved")
        assert (app.work.design.name, app.work.design.workload.pods) == ("shop", 60)
        app.work.session.mark_saved()
        await user.press("escape o", then="Answer a few questions")
        await user.press("enter", then="★ Recommended", without="Searching")
        await user.press("enter enter", then="● not saved")
        assert (app.work.design.name, app.work.design.workload.pods) == ("shop", 60)


@pytest.mark.long
async def test_a_low_screen_has_one_design_with_its_picture_until_the_list_is_entered(app):
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        screen = await user.wait_for("Designs 1 of 5")
        assert "EKS, managed by AWS" in screen
        assert screen.count("$1") == 1, "the price stands once"
        await user.press("enter " * 5, then="Self-managed with kops", without="managed by AWS")


@pytest.mark.long
async def test_a_vpc_id_may_contain_the_key_that_browses_vpcs(app):
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.press("m", then="Name")
        app.screen.query_one("#field-vpc_id").focus()
        await user.press("v p c minus 0 a b", then="need in vpc-0ab?")
