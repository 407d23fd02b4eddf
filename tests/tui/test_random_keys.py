"""Whatever is typed: the wizard goes on, and asks nobody but the price list it was given."""

from __future__ import annotations

import os
import random
import socket
import threading
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import Any, NoReturn

import pytest
from textual.errors import NoWidget
from textual.geometry import Offset, Size
from textual.pilot import Pilot
from textual.widgets import Input

from advisor import api, presets
from advisor.__main__ import main
from advisor.inputs import InputOptions
from advisor.store.designs import DesignStore
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.keys import list_key_commands
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.early_start import plan_early_start
from tests.support.dates import TODAY
from tests.support.existing_clusters import EKSCTL, TERRAFORM
from tests.support.price_items import global_items, region_items
from tests.support.price_list_server import price_list_server, sign_in
from tools.wizard_screen import wait_for_screen

STARTS = (None, "ha-kops", "eks-standard", "2018-kops", "shop.yaml", "infra", "new-recommended")
QUIT_KEYS = ("q", "ctrl+c")
SIZES = ((80, 24), (120, 40), (60, 16), (200, 60))


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Send 40 events from each start, or 200 with --exhaustive. RANDOM_KEYS sets another total."""
    if "preset" not in metafunc.fixturenames:
        return
    keys_per_run = 200 if metafunc.config.getoption("exhaustive") else 40
    total = int(os.environ.get("RANDOM_KEYS") or len(STARTS) * keys_per_run)
    runs = [
        (seed, STARTS[seed % len(STARTS)], SIZES[seed % len(SIZES)], keys_per_run)
        for seed in range(1, total // keys_per_run + 1)
    ]
    metafunc.parametrize(("seed", "preset", "size", "number"), runs)


class Refused(OSError):
    """Somebody wanted another host than the one of the test."""


@pytest.fixture
def calls(monkeypatch: pytest.MonkeyPatch) -> Iterator[list[object]]:
    """Who was called besides the price list on loopback; none of the calls is put through."""
    refused: list[object] = []
    with price_list_server() as server:
        sign_in(monkeypatch, server)
        server.items = [*region_items("eu-central-1"), *global_items()]
        allowed = ("127.0.0.1", int(server.url.rpartition(":")[2]))
        connect, resolve = socket.socket.connect, socket.getaddrinfo

        def refuse(address: object) -> NoReturn:
            refused.append(address)
            raise Refused(f"{address} is not called from a test")

        def guarded(self: socket.socket, address: Any) -> None:
            connect(self, address) if address == allowed else refuse(address)

        def looked_up(host: Any, port: Any, *rest: Any, **named: Any) -> Any:
            known = (host, int(port or 0)) == allowed
            return resolve(host, port, *rest, **named) if known else refuse((host, port))

        monkeypatch.setattr(socket.socket, "connect", guarded)
        monkeypatch.setattr(socket.socket, "connect_ex", guarded)
        monkeypatch.setattr(socket, "getaddrinfo", looked_up)
        yield refused


def iter_events(seed: int, number: int) -> Iterator[str | Offset | Size]:
    """Yield keys, places to click and terminal sizes. Keys that act outnumber those that type."""
    dice = random.Random(seed)
    acting = sorted({key for command in list_key_commands() for key in command.keys})
    moving = ["down", "up", "left", "right", "enter", "tab", "pagedown", "home", "end", "space"]
    typing = [*"0123456789abcxyz-.ü漢", "backspace", "delete", "ctrl+a", "ctrl+k", "ctrl+v"]
    for _ in range(number):
        click = Offset(dice.randrange(200), dice.randrange(60))
        others = [click, click, Size(*dice.choice(SIZES))]
        # Only Esc leads out of a dialog that takes every letter.
        yield dice.choice(
            dice.choices((acting, moving, typing, ["escape"], others), (5, 4, 1, 2, 1))[0]
        )


@pytest.mark.long
async def test_random_keys_cause_no_error_no_lost_edit_and_no_network_call(
    calls, tmp_path, monkeypatch, seed, preset, size, number
):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("HOME", str(tmp_path))
    Path("shop.yaml").write_text(EKSCTL)
    Path("infra").mkdir()
    Path("infra/main.tf").write_text(TERRAFORM)
    context = api.Context.create(at=TODAY, home=tmp_path / "home")
    _save_marked_designs(DesignStore(tmp_path / "home"))
    if preset == "new-recommended":  # unlike a preset, it is derived again after each answer
        assert main(["propose", "--name", "new"]) == 0
    keys = iter_events(seed, number)
    typed: list[str] = []
    while len(typed) < number:
        app = AdvisorApp(prepare_wizard(context, preset, InputOptions()))
        async with app.run_test(size=size) as pilot:
            await _type(pilot, keys, typed)
            was_running = app.return_value is None
            app.action_interrupt()
        assert app.crash is None, typed[-20:]
        if was_running and app.work is not None and not app.work.is_saved:
            kept = [recovery.design() for recovery in app.opening.recoveries.pending()]
            assert _list_answers(app.work.design) in map(_list_answers, kept), typed[-20:]
    assert not calls, typed


@pytest.mark.long
@pytest.mark.parametrize("has_designs", [False, True], ids=["questions", "start screen"])
async def test_random_keys_before_the_engine_cause_no_error(
    calls, tmp_path, monkeypatch, has_designs
):
    monkeypatch.chdir(tmp_path)
    home, may_load = tmp_path / "home", threading.Event()
    if has_designs:
        _save_marked_designs(DesignStore(home))

    def load():
        may_load.wait(120)
        return prepare_wizard(api.Context.create(at=TODAY, home=home), None, InputOptions())

    seed = int(os.environ.get("RANDOM_KEYS") or 0)
    keys = iter_events(seed, 30)
    typed: list[str] = []
    app = AdvisorApp(plan_early_start(home, load))
    async with app.run_test(size=SIZES[seed % len(SIZES)]) as pilot:
        await _type(pilot, (key for key in islice(keys, 15) if key not in QUIT_KEYS), typed)
        may_load.set()
        await wait_for_screen(pilot, lambda text: "$" in text)
        assert app.return_value is None
        await _type(pilot, keys, typed)
        app.action_interrupt()
    assert app.crash is None, typed
    assert not calls, typed


@pytest.mark.long
@pytest.mark.parametrize("seed", range(len(SIZES)))
async def test_random_start_screen_actions_lose_no_design(calls, wizard, store, request, seed):
    texts, dice = _save_marked_designs(store), random.Random(seed)
    # Three names of one letter make clashes with saved and deleted designs frequent.
    moves = ["x", "x x", "u", "down", "home", "end enter down enter escape home"]
    for name in "efg":
        moves += [f"n {name} enter escape", f"d {name} enter escape"]
    typed: list[str] = []
    app = wizard(None)
    async with app.run_test(size=SIZES[seed]) as pilot:
        for move in dice.choices(moves, k=100 if request.config.getoption("exhaustive") else 20):
            await _type(pilot, iter(move.split()), typed)
            await wait_for_screen(pilot)
            if app.work is not None:
                app.work.storage.discard_changes()
                app.work.session.mark_saved()
                await _type(pilot, iter(("escape", "o")), typed)
    assert app.crash is None, typed[-20:]
    for name in store.list_deleted_names():
        store.undelete(name)
    assert texts <= set(map(store.text, store.names())), typed
    assert not calls, typed


def _save_marked_designs(store: DesignStore) -> set[str]:
    for name in "ef":
        store.save(name, f"# Design {name}\n{presets.text('dev')}")
    return set(map(store.text, store.names()))


def _list_answers(design):
    return design.model_dump(exclude={"origin"})


async def _type(pilot: Pilot[Any], keys: Iterator[Any], typed: list[Any]) -> None:
    """Type without waiting for searches, until the keys or the program end."""
    for key in keys:
        typed.append(key)
        if isinstance(key, Size):
            await pilot.resize_terminal(*key)
        elif isinstance(key, Offset):
            width, height = pilot.app.screen.size
            with suppress(NoWidget):  # the pilot cannot click a screen that is not laid out yet
                await pilot.click(offset=(key.x % width, key.y % height))
        else:
            # A typed slash could start a path outside the test's folder.
            is_path = key == "slash" and isinstance(pilot.app.focused, Input)
            pilot.app.simulate_key("x" if is_path else key)
        await pilot.pause(0)
        if pilot.app.return_value is not None:
            return
