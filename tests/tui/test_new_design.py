"""From the five questions to an export, with real rules and searches."""

import re
import threading

import pytest
from textual.widgets import Input

from advisor.actions import new_design
from advisor.evaluate import evaluate
from advisor.model.vocabulary import ZoneLossCapacity
from advisor.rules import RuleBook
from advisor.tui.widgets import recommendations
from tests.support.dates import TODAY
from tests.support.manifest_folders import write_files
from tests.support.open_needs import write_unmodeled_workload
from tests.tui.typing_text import type_text
from tools.wizard_screen import screen_text, wait_for_screen, wait_until_idle

MAX_KEYS = 35
SEARCHES = {}
PLACEHOLDER = re.compile(r"YOUR-|example[-.]com|203\.0\.113\.")
VALUES = {
    "State store bucket": "s3://acme-state",
    "API allowlist": "52.28.10.0/24",
    "Application domain": "apps.acme.test",
    "OIDC discovery bucket": "s3://acme-oidc",
}


class User:
    """Counts the keys that it presses. Typed values do not count."""

    def __init__(self, pilot):
        self.pilot, self.app, self.keys = pilot, pilot.app, 0

    async def wait_for(self, text, *, without="\0"):
        return await wait_for_screen(
            self.pilot, lambda screen: text in screen and without not in screen
        )

    async def press(self, keys, *, then="", without="\0"):
        self.keys += len(keys.split())
        await self.pilot.press(*keys.split())
        return await self.wait_for(then, without=without)

    async def type(self, text):
        type_text(self.app, text)
        await wait_for_screen(self.pilot)

    @property
    def export(self):
        return self.app.screen.query_one("#export")

    async def wait_for_export(self):
        """Return the Export page once all of its comparisons have arrived."""
        await self.wait_for("Export")
        screen = await wait_until_idle(self.pilot)
        assert self.export.reviewer.review.comparisons.tools
        assert self.export.has_focus_within
        return screen

    async def click(self, text, *, then=""):
        """Click the first place where ``text`` stands."""
        lines = (await self.wait_for(text)).splitlines()
        row = next(at for at, line in enumerate(lines) if text in line)
        await self.pilot.click(offset=(lines[row].index(text), row))
        return await self.wait_for(then)

    async def move_to(self, section, row_id):
        """Open a list of the Export page, move to one of its rows, and count the keys."""
        await self.export.action_reveal(section).wait()
        details = self.export.details
        start, ids = details.current_row.id, [row.id for row in details.rows if row.id]
        details.select(row_id)
        self.keys += abs(ids.index(row_id) - ids.index(start)) + 1
        await wait_for_screen(self.pilot)

    async def fill(self, values):
        """Go down the Export form to its button, and type the ``values`` by title."""
        form = self.export.form
        form.focus_row("tool")
        while (row := form.current_row).key != "write":
            if row.title in values:
                await self.type(values[row.title])
            await self.press("enter")
            assert form.current_row is not row, screen_text(self.app)

    async def choose_row(self, row):
        """Move down from the first design to the one whose line contains ``row``."""
        lines = screen_text(self.app).partition("How it differs")[2].splitlines()[1:]
        await self.press("down " * next(at for at, line in enumerate(lines) if row in line))


@pytest.fixture(scope="module")
def context(catalog):
    rules = RuleBook.bundled(catalog)
    return {"rules": rules, "evaluator": lambda design: evaluate(design, catalog, rules, TODAY)}


@pytest.fixture
def searches(monkeypatch):
    """The results by answers, so that all tests with the same answers search once."""

    def suggest(answers, search_context, stop_if_cancelled=lambda: None, **_):
        if answers not in SEARCHES or answers.manifests:  # a path says nothing of its files
            SEARCHES[answers] = new_design.suggest_designs(
                answers, search_context, stop_if_cancelled=stop_if_cancelled
            )
        return SEARCHES[answers]

    monkeypatch.setattr(recommendations, "suggest_designs", suggest)
    return SEARCHES


@pytest.fixture
def may_finish():
    """Holds up a search, at most until the test ends."""
    event = threading.Event()
    yield event
    event.set()


@pytest.fixture
def app(wizard, context, searches, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    return wizard(None, **context)


@pytest.mark.long
@pytest.mark.parametrize(
    ("row", "target", "command"),
    [
        ("Self-managed with kops", "kops", "kops update cluster --yes"),
        ("Recommended", "eksctl", "eksctl create cluster"),
        ("Recommended", "cloudformation", "aws cloudformation deploy"),
    ],
)
async def test_a_new_user_reaches_a_complete_export(app, tmp_path, row, target, command):
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("What do you need?")
        await user.press("enter")
        await user.type("60")
        await user.press("enter")
        await user.type("2,500")
        await user.press("enter enter enter", then="Budget $2,500: met", without="Searching")
        await user.choose_row(row)
        await user.press("4")
        await user.wait_for_export()
        if target != app.work.design.provisioner.tool:
            await user.move_to("tool", f"tool-{target}")
            await user.press("enter", then="Cluster name")
        await user.wait_for("Write a draft: 2 values missing")
        titles = [row.title for row in user.export.form.rows.values()]
        values = {title: VALUES[key] for title in titles for key in VALUES if key in title}
        await user.fill(values | {"Cluster name": "shop"})
        await user.wait_for("Write", without="draft")
        await user.press("enter", then=f"./shop-{target}/apply.sh --create")
        assert command in (tmp_path / f"shop-{target}" / "README.md").read_text()
        design = app.work.design

    print(f"{target}: {user.keys} keys")  # noqa: T201 - shown with -rP
    assert user.keys <= MAX_KEYS
    assert (design.workload.pods, design.goals.monthly_budget_usd) == (60, 2500)
    files = [file for file in (tmp_path / f"shop-{target}").rglob("*") if file.is_file()]
    written = "\n".join(file.read_text() for file in files)
    assert VALUES["API allowlist"] in written
    assert PLACEHOLDER.findall(written) == []


@pytest.mark.long
async def test_the_closest_design_opens_with_the_budget_that_it_misses(app):
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("What do you need?")
        await user.press("down down 9 0 down down right")
        screen = await user.wait_for("over your budget of $90.", without="Searching")
        assert "As specified, $" in screen
        assert "★" not in screen
        await user.press("enter enter", then="●  Design")
        assert app.screen.look.sight.pinned == "zone-count"
        design = app.work.design
    assert design.goals.monthly_budget_usd == 90
    assert design.goals.survive_zone_loss, "a budget never overrides a required scenario"
    assert not design.control_plane.endpoint.public


@pytest.mark.long
async def test_invalid_answers_are_explained_and_never_searched(app, monkeypatch):
    searched = []
    monkeypatch.setattr(recommendations, "_TYPING_PAUSE_SECONDS", 0.001)

    def suggest(answers, _, **__):
        searched.append(answers)
        raise new_design.AdvisorError("Nothing to see.")

    monkeypatch.setattr(recommendations, "suggest_designs", suggest)
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("✖ Nothing to see.")
        await user.press("enter 0 enter", then="Type a whole number from 1 to 150,000")
        assert app.focused.name == "pods"
        await user.type("7")
        await user.press("tab")
        await user.type("no/such/folder")
        await user.press("enter", then="Cannot find no/such/folder")
        await user.type("")
        assert "Designs" in await user.press("up m", then="Tool")
        await user.type("My Shop")
        await user.press("up m", then="✖ Name:", without="│ Name ")
        assert "my-shop." in await user.press("enter enter", then="│ Name "), "the error is whole"
        assert app.focused.name == "name", "choosing a design leads to the hidden mistake"
        assert app.work is None
    assert {(answers.needs["pods"], answers.manifests, answers.name) for answers in searched} <= {
        (100, "", "my-cluster"),
        (7, "", "my-cluster"),
    }


@pytest.mark.long
async def test_a_choice_waits_for_the_search_of_the_current_answers(app, monkeypatch, may_finish):
    suggest = recommendations.suggest_designs

    def wait_and_suggest(answers, search_context, **_):
        may_finish.wait(120)
        return suggest(answers, search_context)

    monkeypatch.setattr(recommendations, "suggest_designs", wait_and_suggest)
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("Searching")
        await user.press("enter 6 0 enter 2 5 0 0 enter enter enter 4")
        assert app.work is None
        may_finish.set()
        await user.wait_for("Irreversible answers")
        assert app.work.design.workload.pods == 60


@pytest.mark.long
async def test_the_recommendation_opens_before_its_alternatives_which_then_stop(
    app, monkeypatch, may_finish
):
    threads, derived = [], []

    def suggest(answers, search_context, *, show_first, stop_if_cancelled):
        def wait_for_test():
            threads.append(threading.current_thread())
            may_finish.wait(120)
            stop_if_cancelled()
            derived.append("an alternative")

        return new_design.suggest_designs(
            answers, search_context, show_first=show_first, stop_if_cancelled=wait_for_test
        )

    monkeypatch.setattr(recommendations, "suggest_designs", suggest)
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        screen = await user.wait_for("EKS, managed by AWS")
        assert "★ Recommended" in screen
        assert "Searching for alternatives" in screen
        await user.press("enter " * 6, then="●  Design")
        may_finish.set()
        threads[0].join()
    assert derived == []


@pytest.mark.long
async def test_a_mended_allowlist_reaches_the_design_that_a_click_opens(app):
    async with app.run_test(size=(120, 40)) as pilot:
        user = User(pilot)
        await user.wait_for("What do you need?")
        await user.press("m", then="Largest pod")
        allowlist = app.screen.query_one("#field-api_allowlist", Input)
        allowlist.value = "8.8.4"
        await user.wait_for('✖ API allowlist: "8.8.4" is not')
        await user.wait_for("Correct the marked answer")
        allowlist.value = "8.8.4.0/24, 9.9.9.9"
        await user.wait_for("Designs", without="Correct the marked answer")
        screen = await user.wait_for("★ Recommended", without="Searching")
        suggestions = app.screen.query_one("Recommendations")._suggestions
        assert suggestions.proposals.trade_off
        assert suggestions.proposals.trade_off[:30] in " ".join(screen.replace("│", "").split())
        y, line = next(row for row in enumerate(screen.splitlines()) if "★ Recommended" in row[1])
        await pilot.click(offset=(line.index("★"), y))
        await user.wait_for("not saved")
        assert app.work.design.control_plane.endpoint.public_cidrs == ("8.8.4.0/24", "9.9.9.9/32")


@pytest.mark.long
async def test_the_settings_for_an_az_outage_and_the_control_plane_reach_the_search(
    app, monkeypatch
):
    def suggest(answers, _, **__):
        raise new_design.AdvisorError(
            f"{answers.needs['zone_capacity']}, {answers.needs['control_plane_access']}."
        )

    monkeypatch.setattr(recommendations, "suggest_designs", suggest)
    async with app.run_test(size=(120, 40)) as pilot:
        user = User(pilot)
        await user.wait_for("✖ None, False.")
        await user.press("m", then="Largest pod")
        app.screen.query_one("#field-zone_capacity").value = ZoneLossCapacity.PEAK
        app.screen.query_one("#field-control_plane_access").focus()
        await user.press("right", then="✖ peak, True.")


@pytest.mark.long
async def test_the_export_target_and_the_optional_needs_reach_the_search(
    wizard, context, monkeypatch
):
    def suggest(answers, _, **__):
        needs = f"{answers.needs['aws_operates_nodes']}, {answers.needs['peak_factor']}"
        runs = "".join(f" {x}" for x in (*answers.needs["runs"], *answers.needs["compliance"]))
        raise new_design.AdvisorError(f"{answers.needs['tool']}, {needs}.{runs}")

    monkeypatch.setattr(recommendations, "suggest_designs", suggest)
    app = wizard(None, export_target="eksctl", **context)
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        screen = await user.wait_for("✖ eksctl, False, 1.5.")
        assert "New design for eksctl" in screen
        await user.press("down down down down down right space", then="eksctl, False, 1.5. jobs")
        await user.press("down space", then="eksctl, False, 1.5. jobs pci")
        await user.press("down space right space", then="eksctl, True, 1. jobs pci")


@pytest.mark.long
async def test_a_framework_shows_its_private_api_and_keeps_the_answer(wizard, context, monkeypatch):
    def suggest(answers, _, **__):
        raise new_design.AdvisorError(f"Answer: {answers.needs['network']}.")

    monkeypatch.setattr(recommendations, "suggest_designs", suggest)
    async with wizard(None, **context).run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("Answer: public.")
        await user.press("down down down down down down space", then="○ Public  ● Private API")
        await user.wait_for("Answer: public.")
        await user.press("space", then="● Public  ○ Private API")
        await user.press("space up up left", then="Answer: isolated.")
        await user.press("right", then="Answer: private-api.")
        await user.press("down down space", then="[ ] PCI DSS")
        assert "○ Public  ● Private API" in await wait_until_idle(pilot)


@pytest.mark.long
async def test_open_needs_stand_below_the_designs_and_in_the_details(app, tmp_path):
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("★ Recommended", without="▲ Not")
        await user.press("enter tab")
        await user.type(str(write_unmodeled_workload(tmp_path)))
        screen = await user.press("enter", then="▲ Not read: the pods of")
        assert screen.index("★ Recommended") < screen.index("▲ Not read")
        assert "(? shows all)" in screen
        await user.press("question_mark", then="RuntimeClass gvisor")


@pytest.mark.long
async def test_kustomized_folder_shows_the_command_that_renders_it(app, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_files(tmp_path, {"apps/prod/kustomization.yaml": {"resources": ["../base"]}})
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("★ Recommended")
        await user.press("enter tab")
        await user.type("apps/prod")
        screen = await user.press("enter", then="Cannot read the pods", without="★ Recommended")
        words = " ".join(screen.replace("│", " ").split())
        assert "kubectl kustomize ./apps/prod > rendered.yaml" in words


@pytest.mark.long
@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
async def test_no_row_of_the_form_is_cut_off(app, size):
    async with app.run_test(size=size) as pilot:
        await User(pilot).wait_for("What do you need?")
        rows = [row for row in app.screen.query("FormRow") if row.display]
        assert len(rows) > 5
        assert [r.label for r in rows if r.children[-1].region.right > r.region.right] == []


@pytest.mark.long
async def test_enter_leaves_the_settings_and_a_question_mark_is_no_name(app):
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("★ Recommended", without="Searching")
        await user.press("m", then="The name of the design")
        await user.press("question_mark", then="What happens if")
        await user.press("escape", then="The name of the design", without="What happens if")
        await user.press("enter", then="⏎ Decisions")
