"""Saving, leaving, and work that outlives its process."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace

import pytest
from textual.pilot import Pilot

from advisor import api, presets
from advisor.errors import AdvisorError, ExitCode
from advisor.inputs import open_design
from advisor.model import paths
from advisor.store.designs import DesignStore
from advisor.store.recovery import RecoveryStore
from advisor.tui import WizardContext, WizardResult, require_terminal, run
from advisor.tui.application.app import AdvisorApp
from advisor.tui.screens.design import DesignScreen
from advisor.tui.screens.start.screen import StartScreen
from tests.tui.typing_text import type_text
from tools.wizard_screen import screen_text, wait_for_screen, wait_until_idle

Wizard = Callable[..., AdvisorApp]
WIDE = (120, 40)


async def change(pilot: Pilot[WizardResult]) -> None:
    """Change the environment to "Staging"."""
    pilot.app.screen.open_question("environment")
    await pilot.press("down", "space")


async def save_as(pilot: Pilot[WizardResult]) -> None:
    await pilot.app.run_action("save_as")
    await wait_for_screen(pilot, lambda text: "Save the design" in text)


@pytest.mark.long
async def test_a_preset_is_saved_under_its_own_name(wizard: Wizard, store: DesignStore) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await change(pilot)
        await pilot.press("s")
        assert "my-ha-kops" in await wait_until_idle(pilot), "the name proposed"
        type_text(app, "prod")
        await pilot.press("enter")
        assert "prod  saved" in await wait_until_idle(pilot)
    saved = store.load("prod").design
    assert saved.goals.environment == "staging"
    assert saved.name == "prod"
    assert RecoveryStore(store.root).pending() == []


@pytest.mark.long
async def test_only_the_first_save_over_a_design_is_a_question(
    wizard: Wizard, store: DesignStore
) -> None:
    store.save("mine", presets.load("dev"))
    app = wizard(source=open_design("mine", store))
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("up", "space", "s")
        assert 'Save overwrites the saved design "mine".' in await wait_until_idle(pilot)
        await pilot.press("enter")
        assert "not saved" not in await wait_until_idle(pilot)
        assert store.load("mine").design.goals.survive_zone_loss
        assert len(store.versions("mine")) == 1
        await pilot.press("u", "s")
        assert "not saved" not in await wait_until_idle(pilot)
    assert not store.load("mine").design.goals.survive_zone_loss


@pytest.mark.long
async def test_a_name_that_cannot_be_used_is_refused_in_place(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await save_as(pilot)
        type_text(app, "My Prod")
        await pilot.press("enter")
        assert "Try my-prod." in screen_text(app)


@pytest.mark.long
async def test_another_design_is_not_overwritten_unasked(
    wizard: Wizard, store: DesignStore
) -> None:
    store.save("taken", presets.load("dev"))
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await save_as(pilot)
        type_text(app, "taken")
        await pilot.press("enter")
        assert "already exists" in await wait_until_idle(pilot)
        await pilot.press("c")
        await wait_for_screen(pilot)
        assert store.load("taken").design.name == "dev"
        await save_as(pilot)
        type_text(app, "taken")
        await pilot.press("enter", "r")
        await wait_for_screen(pilot)
    assert store.load("taken").design.name == "taken"


@pytest.mark.long
async def test_a_concurrent_change_is_not_lost(wizard: Wizard, store: DesignStore) -> None:
    store.save("shared", presets.load("dev"))
    app = wizard(source=open_design("shared", store))
    async with app.run_test(size=WIDE) as pilot:
        store.save("shared", presets.load("eks-auto"), overwrite=True)
        await pilot.press("up", "up", "enter", "s", "s")
        assert "changed outside this session" in await wait_until_idle(pilot)
    assert store.load("shared").design.name == "eks-auto"
    assert any("conflict" in name for name in store.names())


@pytest.mark.slow
async def test_leaving_saved_work_asks_nothing(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("q")
        await wait_for_screen(pilot)
    assert app.return_value == WizardResult()


@pytest.mark.long
@pytest.mark.parametrize(
    ("key", "left", "kept"), [("d", True, False), ("c", False, True), ("escape", False, True)]
)
async def test_leaving_unsaved_work_asks(
    wizard: Wizard, store: DesignStore, key: str, left: bool, kept: bool
) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await change(pilot)
        await pilot.press("q")
        assert "This design has unsaved changes" in await wait_until_idle(pilot)
        await pilot.press(key)
        await wait_for_screen(pilot)
        assert (app.return_value is not None) == left
        assert app.work is not None
        assert app.work.is_saved is False
    assert store.names() == []
    assert RecoveryStore(store.root).pending() == []


@pytest.mark.long
async def test_saving_on_leaving(wizard: Wizard, store: DesignStore) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await change(pilot)
        await pilot.press("q", "s", "enter")
        await wait_for_screen(pilot)
    assert app.return_value == WizardResult()
    assert store.names() == ["my-ha-kops"]


@pytest.mark.long
async def test_ctrl_c_ends_at_once_and_keeps_the_work(wizard: Wizard, store: DesignStore) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await change(pilot)
        await pilot.press("ctrl+c")
        await wait_for_screen(pilot)
    assert app.return_value == WizardResult(ExitCode.INTERRUPTED)
    (recovery,) = RecoveryStore(store.root).pending()
    assert recovery.design().goals.environment == "staging"


@pytest.mark.long
async def test_unsaved_work_is_offered_first_and_recovered(
    wizard: Wizard, store: DesignStore
) -> None:
    left = RecoveryStore(store.root).begin()
    left.write(presets.load("dev"), origin="mine")
    left.close()
    app = wizard(None)
    async with app.run_test(size=WIDE) as pilot:
        assert isinstance(app.screen, StartScreen)
        text = screen_text(app)
        assert "Unsaved work" in text
        assert text.index("mine") < text.index("eks-standard")
        await pilot.press("enter")
        await wait_for_screen(pilot)
        assert isinstance(app.screen, DesignScreen)
        assert "not saved" in screen_text(app)
        assert app.work is not None
        assert app.work.origin == "mine"
        await pilot.press("s", "enter")
        await wait_for_screen(pilot)
    assert store.names() == ["mine"]
    assert RecoveryStore(store.root).pending() == []


@pytest.mark.long
async def test_unsaved_work_says_what_it_changes(wizard: Wizard, store: DesignStore) -> None:
    store.save("mine", presets.load("dev"))
    left = RecoveryStore(store.root).begin()
    left.write(paths.replace(presets.load("dev"), {"workload.pods": 77}), origin="mine")
    left.close()
    async with wizard(None).run_test(size=WIDE) as pilot:
        text = await wait_for_screen(pilot, lambda text: "→ 77 pods" in text)
        assert "just now: Size in pods" in text


@pytest.mark.long
async def test_recovered_work_can_be_discarded(wizard: Wizard, store: DesignStore) -> None:
    left = RecoveryStore(store.root).begin()
    left.write(presets.load("dev"), origin="mine")
    left.close()
    app = wizard(None)
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("x", "d")
        assert "Unsaved work" not in await wait_until_idle(pilot)
    assert RecoveryStore(store.root).pending() == []


@pytest.mark.long
async def test_a_broken_design_is_listed_with_its_problem(
    wizard: Wizard, store: DesignStore
) -> None:
    store.save("good", presets.load("dev"))
    (store.root / "designs" / "bad.yaml").write_text("name: bad\nnods: {}\n")
    app = wizard(None)
    async with app.run_test(size=WIDE) as pilot:
        text = screen_text(app)
        assert "bad" in text
        assert "unknown key" in text
        await pilot.press("enter")
        assert "Cannot open bad" in await wait_until_idle(pilot)
        await pilot.press("escape")
        assert isinstance(app.screen, StartScreen)


@pytest.mark.long
async def test_a_file_is_opened_by_its_path(wizard: Wizard, tmp_path: Path) -> None:
    path = tmp_path / "x.yaml"
    path.write_text(presets.text("dev"))
    app = wizard(None)
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("o")
        type_text(app, str(path))
        await pilot.press("enter")
        await wait_for_screen(pilot)
        assert isinstance(app.screen, DesignScreen)
        await pilot.press("o")
        await wait_for_screen(pilot)
        assert isinstance(app.screen, StartScreen)


@pytest.mark.long
async def test_the_file_of_another_tool_is_opened_by_its_path(
    wizard: Wizard, tmp_path: Path
) -> None:
    path = tmp_path / "eksctl.yaml"
    path.write_text(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        "metadata: {name: theirs, region: eu-west-1}\n"
    )
    app = wizard(
        None, load=lambda path: api.load(path).as_source(), evaluator=api.Context.create().evaluate
    )
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("o")
        type_text(app, str(path))
        await pilot.press("enter")
        await wait_for_screen(pilot)
        assert isinstance(app.screen, DesignScreen)
        assert app.work is not None
        assert app.work.design.name == "theirs"


@pytest.mark.long
async def test_a_defect_in_a_handler_reaches_the_caller(
    wizard: Wizard, store: DesignStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    app = wizard()

    def broken(_: object) -> None:
        raise ZeroDivisionError("a defect")

    async def provoke() -> None:
        async with app.run_test(size=WIDE) as pilot:
            await change(pilot)
            monkeypatch.setattr(DesignScreen, "action_more", broken)
            await pilot.press("m")
            await wait_for_screen(pilot)

    with pytest.raises(ZeroDivisionError):
        await provoke()
    assert isinstance(app.crash, ZeroDivisionError)


@pytest.mark.slow
def test_without_a_terminal_the_wizard_refuses(opening: Callable[..., WizardContext]) -> None:
    with pytest.raises(AdvisorError, match="must be a terminal") as refused:
        run(opening())
    assert refused.value.exit_code is ExitCode.USAGE
    assert "k8s-advisor ask" in refused.value.hint


@pytest.mark.slow
@pytest.mark.parametrize("term", ["", "dumb"])
def test_a_terminal_without_a_cursor_is_refused(term: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("advisor.tui._is_terminal", lambda _: True)
    monkeypatch.setenv("TERM", term)
    with pytest.raises(AdvisorError, match="TERM is not set or is 'dumb'"):
        require_terminal()


@pytest.mark.slow
async def test_interrupt_while_a_screen_opens_is_no_crash(wizard):
    app = wizard()
    async with app.run_test() as pilot:
        await wait_for_screen(pilot)
        opened = app.push_screen(DesignScreen(app.work, app.opening))
        app.action_interrupt()
        await opened
    assert app.crash is None


@pytest.mark.slow
async def test_an_edit_that_was_queued_before_ctrl_c_is_recovered(wizard) -> None:
    app = wizard()
    async with app.run_test() as pilot:
        await wait_until_idle(pilot)
        app.action_interrupt()
        app.work.apply({"workload.pods": 77}, "Pods")
    (recovery,) = app.opening.recoveries.pending()
    assert recovery.design().workload.pods == 77


@pytest.mark.slow
def test_a_hangup_ends_the_process_even_if_the_work_cannot_be_kept(wizard, monkeypatch):
    def fail():
        raise ValueError("cannot save")

    app, codes = wizard(None), []
    app.work = SimpleNamespace(storage=SimpleNamespace(close_keeping_recovery=fail))
    monkeypatch.setattr("os._exit", codes.append)
    with pytest.raises(ValueError, match="cannot save"):
        app._exit_on_hangup()
    assert codes == [ExitCode.INTERRUPTED]
