"""The wizard applies a change to the files of an existing cluster, as they are now."""

from __future__ import annotations

from pathlib import Path

import pytest

from advisor import api
from advisor.inputs import InputKind, LoadedDesign
from tests.support.existing_clusters import EKSCTL, TERRAFORM
from tools.wizard_screen import wait_for_screen, wait_until_idle

WIDE = (120, 40)
FILES = [("shop.yaml", "shop.yaml", EKSCTL), ("infra", "infra/main.tf", TERRAFORM)]


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("infra").mkdir()


def open_cluster(wizard, reference):
    """Use the real rules, because the loader looks up the rule of each finding."""
    cluster = api.load(reference)
    return wizard(None, source=cluster.as_source(), evaluator=cluster.context.evaluate)


@pytest.mark.long
@pytest.mark.parametrize(("reference", "name", "text"), FILES, ids=["eksctl", "terraform"])
async def test_a_change_is_applied_to_the_file_as_it_is_now(wizard, reference, name, text):
    Path(name).write_text(text)
    app = open_cluster(wizard, reference)
    async with app.run_test(size=WIDE) as pilot:
        await wait_until_idle(pilot)
        for size in (9, 10):
            app.work.apply({"nodes.pools[web].max": size}, "More nodes")
            Path(name).write_text(Path(name).read_text() + "# ours\n")
            await pilot.press("w")
            await wait_for_screen(pilot, lambda screen: f"Write this change to {name}?" in screen)
            await pilot.press("a")
            await wait_for_screen(pilot, lambda screen: "Written:" in screen)
    expected = text.replace("maxSize: 6", "maxSize: 10").replace(
        "max_size     = 6", "max_size     = 10"
    )
    assert Path(name).read_text() == expected + "# ours\n# ours\n"
    assert len(list(Path("infra").iterdir())) == (reference == "infra")


@pytest.mark.long
async def test_a_design_without_a_location_asks_for_its_files(wizard):
    Path("shop.yaml").write_text(EKSCTL + "# ours\n")
    Path("old.yaml").write_text(EKSCTL)
    imported = api.load("old.yaml").imported
    app = wizard(
        None, source=LoadedDesign(InputKind.FILE, imported.design, None, imported, "-", EKSCTL)
    )
    async with app.run_test(size=WIDE) as pilot:
        await wait_until_idle(pilot)
        app.work.apply({"nodes.pools[web].instance_types": ["m7i.large"]}, "Newer instances")
        await pilot.press("w")
        await wait_for_screen(pilot, lambda screen: "Where are the files of shop?" in screen)
        await pilot.press(*"shop.yaml", "enter")
        await wait_for_screen(pilot, lambda screen: "Write this change to shop.yaml?" in screen)
        await pilot.press("a")
        await wait_for_screen(pilot, lambda screen: "Files written" in screen)
        assert [pool.name for pool in app.work.design.nodes.pools] == ["web-2"]
    expected = EKSCTL.replace("m6i", "m7i").replace("name: web", "name: web-2")
    assert Path("shop.yaml").read_text() == expected + "# ours\n"


@pytest.mark.long
async def test_a_full_export_never_replaces_the_source_file(wizard):
    Path("shop.yaml").write_text(EKSCTL)
    app = open_cluster(wizard, "shop.yaml")
    async with app.run_test(size=WIDE) as pilot:
        await wait_until_idle(pilot)
        Path("shop.yaml").write_text(EKSCTL + "# ours\n")
        await pilot.press("w")
        await wait_for_screen(
            pilot, lambda screen: "There is nothing to write to shop.yaml." in screen
        )
        await pilot.press("e")
        await wait_for_screen(pilot, lambda screen: "Export for eksctl" in screen)
        await pilot.press("ctrl+u", *"shop.yaml", "enter")
        await wait_for_screen(pilot, lambda screen: "the cluster's own file" in screen)
    assert Path("shop.yaml").read_text() == EKSCTL + "# ours\n"


@pytest.mark.long
async def test_another_path_is_edited_or_questioned_by_its_content(wizard):
    Path("shop.yaml").write_text(EKSCTL)
    Path("copy.yaml").write_text(EKSCTL + "# ours\n")
    Path("other.yaml").write_text(other := EKSCTL.replace("shop", "billing"))
    app = open_cluster(wizard, "shop.yaml")
    async with app.run_test(size=WIDE) as pilot:
        await wait_until_idle(pilot)
        app.work.apply({"nodes.pools[web].max": 9}, "More nodes")
        for name, question, key in (
            ("other.yaml", 'It defines the cluster "billing"', "escape"),
            ("copy.yaml", "Write this change to copy.yaml?", "a"),
        ):
            await pilot.press("w")
            await wait_for_screen(pilot, lambda screen: "Write this change to shop.yaml?" in screen)
            await pilot.press("e")
            await wait_for_screen(pilot, lambda screen: "Enter a folder to get all files" in screen)
            await pilot.press("ctrl+u", *name, "enter")
            await wait_for_screen(pilot, lambda screen, text=question: text in screen)
            await pilot.press(key)
            await wait_until_idle(pilot)
    assert (Path("shop.yaml").read_text(), Path("other.yaml").read_text()) == (EKSCTL, other)
    assert Path("copy.yaml").read_text() == EKSCTL.replace("maxSize: 6", "maxSize: 9") + "# ours\n"
