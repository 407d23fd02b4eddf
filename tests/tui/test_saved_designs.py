"""Duplicating, renaming and deleting saved designs loses nothing."""

from __future__ import annotations

import pytest

from advisor import presets
from advisor.actions.saved_designs import SavedDesigns
from advisor.errors import AdvisorError
from advisor.model.documents.comments import write_keeping_comments
from advisor.model.documents.document import read_design, write_design
from advisor.session import apply_changes
from advisor.store.designs import ReadOnlyStore
from advisor.store.records import POSITION_RECORD, WRITE_BACK_RECORD, read_record, write_record
from advisor.store.recovery import RecoveryStore
from tools.wizard_screen import wait_for_screen, wait_until_idle

SHOP = apply_changes(presets.load("eks-standard"), {"name": "shop"})
TEXT = "# Approved in May\n" + write_design(SHOP).replace("\nnodes:", "\n# Load-tested\nnodes:")


@pytest.fixture(autouse=True)
def designs(store):
    store.save("shop", TEXT)
    return SavedDesigns(store)


def test_a_copy_differs_only_in_its_cluster_name(designs, store):
    designs.duplicate("shop", "lean")
    assert store.text("lean") == TEXT.replace("name: shop", "name: lean")


def test_a_copy_of_an_imported_cluster_keeps_the_cluster_name(designs, store):
    store.save("live", apply_changes(SHOP, {"origin.tool": "eksctl"}))
    designs.duplicate("live", "lean")
    assert store.load("lean").design.name == "shop"


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", ["eks-standard", "ha-kops", "spot-saver"])
def test_comments_stay_when_the_answers_change(name):
    design = apply_changes(presets.load(name), {"nodes.pools[0].max": 99})
    text = write_keeping_comments(design, TEXT)
    assert read_design(text, name) == design
    assert text.startswith("# Approved in May\n")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("names", [("workers", "batch"), ("batch", "workers"), ()])
def test_a_changed_list_keeps_the_comments_in_it_and_after_it(names):
    comments = {
        "      max: 12\n": "      # Our quota\n      max: 12  # until June\n",
        "- 203.0.113.0/24\n": "- 203.0.113.0/24  # Office\n",
        "\nautoscaling:": "\n# Ask Ana\nautoscaling:",
        "\netcd:": "\n# Run by AWS\netcd:",
    }
    earlier = TEXT.replace("A typical", "The #1")
    for plain, commented in comments.items():
        earlier = earlier.replace(plain, commented)
    changes = {
        "nodes.pools": [SHOP.nodes.pools[0].model_copy(update={"name": name}) for name in names],
        "control_plane.endpoint.public_cidrs": ["192.0.2.0/24", "203.0.113.0/24"],
    }
    design = apply_changes(SHOP, changes)
    text = write_keeping_comments(design, earlier)
    assert read_design(text, "shop") == design
    assert [text.count(each) for each in comments.values()] == [bool(names), 1, 1, 1]
    assert "#1" not in text


def test_history_position_and_unsaved_work_follow_a_rename(designs, store):
    saved = store.save("shop", f"{TEXT}# Later\n", overwrite=True)
    write_record(store, POSITION_RECORD, saved.path, {"view": "bill"})
    recoveries = RecoveryStore(store.root)
    autosave = recoveries.begin()
    autosave.write(SHOP, origin="shop", digest=saved.digest)
    autosave.close()
    designs.rename("shop", "web")
    renamed, design = store.load("web")
    assert design.name == "shop"
    assert [version.path.read_text() for version in store.versions("web")] == [TEXT]
    assert [(work.origin, work.digest) for work in recoveries.pending()] == [
        ("web", renamed.digest)
    ]
    assert read_record(store, POSITION_RECORD, renamed.path) == {"view": "bill"}


@pytest.mark.parametrize("change", [SavedDesigns.rename, SavedDesigns.duplicate])
@pytest.mark.parametrize("name", ["other", "dev", "Not valid", "a/b.yaml"])
def test_a_taken_or_invalid_name_changes_nothing(designs, store, change, name):
    store.save("other", "damaged")
    with pytest.raises(AdvisorError):
        change(designs, "shop", name)
    assert {name: store.text(name) for name in store.names()} == {"shop": TEXT, "other": "damaged"}


def test_a_deleted_design_can_be_restored_after_its_name_is_reused(designs, store):
    designs.duplicate("shop", "lean")
    designs.delete("shop")
    designs.rename("lean", "shop")
    store.undelete(designs.find_last_deleted())
    assert store.text("shop-deleted") == TEXT
    assert store.versions("shop") == []


@pytest.mark.parametrize("change", [SavedDesigns.rename, SavedDesigns.duplicate])
def test_what_an_earlier_release_wrote_back_is_known_under_the_new_name(designs, store, change):
    write_record(store, WRITE_BACK_RECORD, store.folder / "shop.yaml", {"design": TEXT})
    change(designs, "shop", "lean")
    assert read_record(store, WRITE_BACK_RECORD, store.folder / "lean.yaml") == {"design": TEXT}


def test_restoring_replaces_no_design(designs, store):
    designs.delete("shop")
    store.save("shop", "newer")
    assert designs.find_last_deleted() is None
    with pytest.raises(AdvisorError, match="already exists"):
        store.undelete("shop")


@pytest.mark.slow
async def test_a_deletion_is_undone_at_once_or_after_a_restart(wizard, store):
    async with wizard(None).run_test() as pilot:
        await pilot.press("right", *"web", "enter")
        assert "Cluster name" in await wait_for_screen(pilot, lambda text: "Cluster name" in text)
        await pilot.press("x")
        assert "u Undo delete" in await wait_until_idle(pilot)
        await pilot.press("u")
        assert store.names() == ["web"]
        await pilot.press("x")
    assert store.names() == []
    async with wizard(None).run_test() as pilot:
        await pilot.press("end", "enter", "down", "enter")
    assert store.text("web") == TEXT


@pytest.mark.long
async def test_a_copy_with_one_nat_gateway_shows_what_the_saving_risks(wizard, store):
    store.save("another", TEXT)
    store.save("shop", f"{TEXT}\n", overwrite=True)
    app = wizard(None)
    async with app.run_test(size=(120, 40)) as pilot:
        await pilot.press("d", *"lean", "enter")
        await wait_for_screen(pilot, lambda text: "lean  saved" in text)
        app.work.apply({"network.nat.mode": "single"}, "NAT gateways")
        await pilot.press("3", "s", "c", "enter")
        text = await wait_for_screen(pilot, lambda text: "Per month" in text)
    assert "Choose shop: " in text
    assert "lean costs $" in text
    assert "✖ workloads down" in text
    assert "# Load-tested" in store.text("lean")


@pytest.mark.long
async def test_unsaved_changes_go_into_the_copy(wizard, store):
    app = wizard(None)
    async with app.run_test(size=(120, 40)) as pilot:
        await pilot.press("enter", "3")
        await wait_until_idle(pilot)
        app.work.apply({"network.nat.mode": "single"}, "NAT gateways")
        await pilot.press("d")
        assert "⏎ Confirm" in await wait_until_idle(pilot)
        await pilot.click("MainButton")
        await wait_until_idle(pilot)
        await pilot.press("u")
        assert app.work.origin == app.work.design.name == "shop-copy"
    assert store.text("shop") == TEXT
    assert store.load("shop-copy").design.network.nat.mode == "single"


@pytest.mark.slow
async def test_read_only_mode_offers_no_change(wizard, store):
    async with wizard(None, read_only=True, store=ReadOnlyStore(store.root)).run_test() as pilot:
        await pilot.press("x", "right")
        assert "Rename" not in await wait_until_idle(pilot)
    assert store.names() == ["shop"]
