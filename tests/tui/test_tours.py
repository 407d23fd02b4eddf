"""Walks through the first screen, Compare, Problems and Export, with the real rules."""

from contextlib import asynccontextmanager
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from advisor import api, presets
from advisor.inputs import InputOptions
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.screens.export.page import ExportView
from tests.support.dates import TODAY
from tests.support.existing_clusters import EKSCTL
from tests.support.tour import Tour
from tests.tui.typing_text import type_text
from tools.wizard_screen import wait_until_idle

SMALL, WIDE = (80, 24), (120, 40)


@cache
def create_context():
    return api.Context.create(at=TODAY)


@pytest.fixture
def start(tmp_path, monkeypatch):
    (tmp_path / "repo").mkdir()
    monkeypatch.chdir(tmp_path / "repo")

    @asynccontextmanager
    async def open_wizard(reference, size=SMALL, **options):
        context = replace(create_context(), home=tmp_path / "advisor")
        opening = prepare_wizard(context, reference, InputOptions(), **options)
        app = AdvisorApp(replace(opening, bucket_suffix="5e1f07ab"))
        async with app.run_test(size=size) as pilot:
            tour = Tour(pilot)
            await wait_until_idle(tour.pilot)
            yield tour

    return open_wizard


async def pick(tour, *names):
    await tour.press("c", records=False)
    for name in names:
        type_text(tour.app, name)
        await wait_until_idle(tour.pilot)
        await tour.press("space ctrl+u", records=False)
    return await tour.press("enter")


async def test_the_first_screen(start, screens):
    async with start(None) as tour:
        await tour.record("start")
        await tour.press("enter", records=False)
        await tour.press("ctrl+u 0")
        await tour.press("enter", records=False)
        await tour.press("ctrl+u 6 0 enter enter enter")
        await tour.press("enter")
        await tour.press("down")
        await tour.resize(*WIDE)
        await tour.press("question_mark")
        await tour.press("escape", records=False)
        await tour.press("escape", records=False)
        await tour.press("m")
        await tour.press("escape")
        assert "Start from a preset" in await tour.press("escape", records=False)
    assert tour.text == screens


@pytest.mark.slow
async def test_compare_with_variants(start, screens):
    async with start("ha-kops", WIDE) as tour:
        await tour.press("c")
        await tour.press("escape", records=False)
        text = await pick(tour, "one NAT")
        assert "Risk: Its workloads are down when an AZ is down" in text
        assert "needs an existing NAT gateway" in text
        await tour.press("space")
        await tour.resize(*SMALL)
        await tour.press("m")
        await tour.press("escape", records=False)
        assert "booted" in await pick(tour, "external etcd")
        await tour.press("escape", records=False)
        assert "ha-kops with 2 AZs" in await pick(tour, "2 AZs", "one NAT")
    assert tour.text == screens


async def test_compare_saved_designs(start, screens, store, monkeypatch):
    for name, changes in {"shop": {}, "lean": {"network.nat.mode": "single"}}.items():
        store.save(name, paths.replace(presets.load("eks-standard"), {"name": name, **changes}))
    monkeypatch.setattr(
        "advisor.report.record.comparison_page.render_comparison_page",
        lambda table, _: " and ".join(table.names),
    )
    async with start("lean", (150, 45)) as tour:
        tour.app.work.apply({"nodes.pools[0].max": 30}, "Nodes")
        await pick(tour, "as last saved", "shop")
        await tour.press("w")
        await tour.press("enter", records=False)
        await tour.app.workers.wait_for_complete()
        (page,) = Path().glob("*.html")
        assert (page.name, page.read_text()) == (
            "lean-unsaved-vs-lean-saved-vs-shop.html",
            "lean (unsaved) and lean (saved) and shop",
        )
        assert tour.notifications[0] == "Writing the comparison…"
        assert str(page.absolute()) in tour.notifications.pop()
        assert "This design has unsaved changes" in await tour.press("o", records=False)
    assert tour.text == screens


async def test_export_of_a_new_cluster(start, screens):
    async with start("dev", (100, 30)) as tour:
        await tour.press("4")
        for keys in ("space down", "e down", "space", "m", "escape up"):
            await tour.press(keys)
    assert tour.text == screens


@pytest.mark.slow
async def test_problems_of_a_file(start, screens):
    Path("shop.yaml").write_text(EKSCTL.replace("Linux2023", "Linux2").replace("1.34", "1.32"))
    async with start("shop.yaml", (100, 30)) as tour:
        await tour.press("p")
        problems = tour.app.screen.views.problems
        for rule in ("NODE-076", "UPG-002", "SEC-003", "STO-020"):
            problems.select(rule)
            await tour.record(rule)
        await tour.press("question_mark")
        await tour.press("escape", records=False)
        problems.select("CP-011")
        await wait_until_idle(tour.pilot)
        await tour.press("enter")
        await tour.press("m", records=False)
        await tour.press("4")
        await tour.press("w")
        await tour.press("a", records=False)
        await tour.press("m", records=False)
        export = tour.app.screen.query_one(ExportView).details
        written, _, heading, step = (row.label.plain for row in export.rows[:4])
        assert (written, heading) == ("Files written", "Next steps")
        assert step.startswith("1. eksctl utils update-cluster-vpc-config")
    assert "privateAccess: true" in Path("shop.yaml").read_text()
    assert tour.text == screens


@pytest.mark.slow
async def test_problems_of_a_design(start, screens):
    async with start("2018-kops", WIDE) as tour:
        await tour.press("2")
        await tour.press("down down")
        await tour.press("right")
        await tour.press("escape", records=False)
        await tour.press("home", records=False)
        await tour.press("enter")
        await tour.press("end")
        await tour.press("3")
    assert tour.text == screens


async def test_questions(start, screens):
    async with start("eks-standard") as tour:
        for question in ("zone-count", "vpc", "protocols", "ingress"):
            tour.app.screen.open_question(question)
            await wait_until_idle(tour.pilot)
            await tour.press("down")
        tour.app.screen.open_question("nat")
        await tour.resize(*WIDE)
        await tour.press("down")
        await tour.press("question_mark")
        await tour.press("escape", records=False)
        await tour.press("enter", records=False)
        await tour.press("u")
        await tour.press("slash", records=False)
        await tour.press("e t c d")
    assert tour.text == screens


@pytest.mark.slow
async def test_compare_from_the_start_screen(start, screens, store):
    store.save("mine", presets.load("dev"))
    async with start(None) as tour:
        await pick(tour, "spot-saver")
        await tour.press("question_mark")
    assert tour.text == screens


@pytest.mark.slow
async def test_an_undo_on_another_tab_stays_there(start):
    async with start("dev") as tour:
        work = tour.app.work
        await work.answer(get_question("nat"), "per-zone")
        await tour.press("3", records=False)
        view = tour.app.screen.look.view
        await tour.press("u", records=False)
        assert (work.is_saved, tour.app.screen.look.view) == (True, view)
