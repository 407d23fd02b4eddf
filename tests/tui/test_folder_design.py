"""An exported folder is a design like any other, and no other tool's design gets into it."""

import asyncio
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import pytest
from textual.dom import DOMNode

from advisor import api
from advisor.actions.loading.folder_design import read_folder_of
from advisor.actions.local_clusters import LocalCluster
from advisor.errors import NotFoundError, StorageError
from advisor.formats.input_files import DESIGN_FILE
from advisor.inputs import InputOptions, resolve
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from advisor.recommend.answers.applying import get_question
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.design_edits import DesignEdits
from advisor.tui.editing.open_design import OpenDesign
from advisor.tui.screens.files.export_writing import suggest_output
from advisor.tui.start_items import StartItem, StartItemKind, is_stored_as, list_start_items
from tests.support.dates import TODAY
from tests.support.existing_clusters import EKSCTL
from tests.support.exported_folders import answer_preset, write_export_directory
from tests.tui.test_new_design import User
from tools.wizard_screen import wait_until_idle

FOLDER = Path("clusters/shop-eksctl")
FILE = FOLDER / DESIGN_FILE
RETENTION = "observability.log_retention_days"
OTHER_TOOL = {"provisioner.tool": "terraform", "provisioner.version": None}
QUESTION = 'Was the cluster "shop" created?'


@pytest.fixture(scope="module")
def shared_context():
    return api.Context.create(at=TODAY)


@pytest.fixture(scope="module")
def exports(shared_context):
    design = answer_preset("eks-standard", {"name": "shop"})
    cluster = api.load(design, context=shared_context)
    return {target: api.export(cluster, target).export for target in ("eksctl", "terraform")}


@pytest.fixture
def prepare(shared_context, exports, store, tmp_path, monkeypatch):
    (tmp_path / "repo" / FOLDER).mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "repo")
    write_export_directory(exports["eksctl"], FOLDER)
    context = replace(shared_context, home=store.root)
    return lambda reference: prepare_wizard(context, reference, InputOptions())


@pytest.fixture
def open_folder(prepare):
    def open_again():
        opening = prepare(f"{FOLDER}/")
        return OpenDesign.from_source(DOMNode(), opening, opening.source)

    return open_again


def read_files(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def settle(work, is_created):
    """Return whether the question was asked."""
    asked = []

    async def answer(folder):
        asked.append(folder.label)
        return is_created

    work.ask_whether_created = answer
    asyncio.run(work.settle_folder())
    return asked == [f"{FOLDER}/"]


def test_a_yes_is_remembered_until_it_is_withdrawn(open_folder):
    work = open_folder()
    assert not work.is_name_fixed
    assert settle(work, True)
    assert (work.design.origin.exists, work.is_name_fixed, work.is_saved) == (True, True, True)
    later = open_folder()
    assert not settle(later, True)
    later.storage.note_creation(later.storage.own_folder, is_created=False)
    assert settle(open_folder(), True)


def test_a_no_lasts_for_the_session_and_is_not_saved(open_folder):
    work = open_folder()
    assert settle(work, False)
    assert (work.design.origin.exists, work.is_saved) == (False, True)
    assert not settle(work, False)
    work.apply({RETENTION: 400}, "Retention")
    work.storage.save(work.origin)
    assert read_design(FILE.read_bytes(), "shop").origin.exists
    assert settle(open_folder(), False)


def test_a_yes_does_not_hold_for_the_next_cluster_in_the_folder(open_folder, exports):
    assert settle(open_folder(), True)
    write_export_directory(exports["terraform"], FOLDER, overwrite=True)
    assert settle(open_folder(), True)


def test_another_tool_gets_its_own_folder_and_the_session_follows(open_folder, exports):
    work, before = open_folder(), read_files(FOLDER)
    settle(work, True)
    terraform = SimpleNamespace(target="terraform", is_single_file=False)
    work.apply(OTHER_TOOL, "Tool")
    assert suggest_output(work, terraform) == "clusters/shop-terraform/"
    assert (work.storage.suggested_name(), work.is_name_fixed) == ("shop-terraform", False)
    for reference in (work.origin, str(FILE.resolve())):
        with pytest.raises(StorageError, match="for another tool"):
            work.storage.save(reference, overwrite=True)
    other = Path("clusters/shop-terraform")
    write_export_directory(exports["terraform"], other)
    work.storage.note_folder_export(other, (other / DESIGN_FILE).read_bytes())
    assert (work.origin, work.is_saved) == (str(other / DESIGN_FILE), True)
    assert work.session.running_design.provisioner.tool == "terraform"
    assert work.undo() == "", "the earlier tool's design belongs to the earlier folder"
    work.apply({RETENTION: 400}, "Retention")
    work.storage.save(work.origin)
    assert read_files(FOLDER) == before


def test_a_folder_says_that_its_files_are_older_than_its_design(open_folder, prepare, store):
    def describe_folder():
        opening = prepare(f"{FOLDER}/")
        cluster = LocalCluster("shop", opening.source, str(FOLDER), False, "shop")
        (item, *_) = list_start_items(store, opening.recoveries, datetime.now(UTC), [cluster])
        assert (item.has_design, item.reference) == (True, f"{FOLDER}/")
        assert is_stored_as(item, f"./{FILE}")
        assert not is_stored_as(item, "shop")
        return item.note

    work = open_folder()
    assert (work.storage.alert, describe_folder()) == (None, f"{FOLDER}/")
    work.apply({RETENTION: 400}, "Retention")
    assert work.storage.alert == "not saved"
    work.storage.save(work.origin)
    assert work.storage.alert == open_folder().storage.alert == "files out of date"
    assert describe_folder() == f"{FOLDER}/, files out of date"
    running = open_folder().session.running_design
    assert running.observability.log_retention_days != 400


def test_a_renamed_copy_is_no_running_cluster(open_folder, store):
    work = open_folder()
    assert (work.storage.label, work.storage.suggest_copy_name()) == ("shop", "shop-copy")
    work.storage.save("shop-copy")
    assert not store.load("shop-copy").design.origin.exists
    assert (work.storage.own_folder, work.session.running_design) == (None, None)


def test_an_unknown_name_gets_the_folder_of_that_cluster_as_its_hint(prepare, store):
    with pytest.raises(NotFoundError) as found:
        resolve("shop", store=store)
    assert found.value.hint.endswith(f"use its folder: {FOLDER}/")
    for name, options in (("other", InputOptions()), ("shop", InputOptions(allow_paths=False))):
        with pytest.raises(NotFoundError) as found:
            resolve(name, options, store=store)
        assert "folder" not in found.value.hint


async def export_copy(user, *, is_import):
    """The copy of an import edits the cluster's file. Any other gets its own folder."""
    copy = user.app.work
    await user.press("4")
    await user.wait_for_export()
    await user.press("w")
    if is_import:
        await user.wait_for("Write this change to web/cluster.yaml?")
        await user.press("enter", then="Written")
        assert "maxSize: 14" in Path("web/cluster.yaml").read_text()
    else:
        await user.wait_for("Written")
        written = Path(f"{copy.origin}-{copy.export_target}", DESIGN_FILE).read_bytes()
        assert read_design(written, "copy").observability.log_retention_days == 14


KINDS = {
    "folder": (f"{FOLDER}/", "shop"),
    "saved design": ("mine", "mine"),
    "preset": ("eks-standard", "eks-standard"),
    "import": ("web/cluster.yaml", None),
}


@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("kind", KINDS)
async def test_open_compare_duplicate_edit_save_and_export(kind, prepare, store):
    reference, name = KINDS[kind]
    store.save("mine", answer_preset("eks-standard", {"name": "mine"}))
    Path("web").mkdir()
    Path("web/cluster.yaml").write_text(EKSCTL)
    untouched = read_files(Path()) | read_files(store.folder)
    opening = replace(prepare(reference), needs_environment=None)
    name = name or opening.source.design.name
    app = AdvisorApp(opening)
    async with app.run_test(size=(100, 30)) as pilot:
        user = User(pilot)
        await wait_until_idle(pilot)
        await user.press("c", then=f"Compare {name} with")
        await user.type("mine" if kind == "folder" else f"{FOLDER}/")
        screen = await user.press("enter", then="2 designs")
        assert DESIGN_FILE not in screen
        await user.press("escape", without="2 designs")

        await user.press("d", then=f"Duplicate {name}")
        await user.press("enter", without="Duplicate")
        await user.wait_for(f"{name}-copy")
        await wait_until_idle(pilot)
        copy = app.work
        assert copy.origin == f"{name}-copy"
        path = "nodes.pools[web].max" if kind == "import" else RETENTION
        copy.apply({path: 14}, "Edit")
        await user.press("s")
        await wait_until_idle(pilot)
        assert copy.is_saved, "a new copy is saved without a question"

        await user.press("c", then="the original")
        await user.press("enter", then="2 designs")
        await user.press("escape", without="2 designs")
        assert all(file.read_bytes() == data for file, data in untouched.items())

        await export_copy(user, is_import=kind == "import")
        assert read_files(FOLDER).items() <= untouched.items()


@pytest.mark.long
async def test_a_variant_opens_from_compare_and_saving_offers_a_copy(prepare, store):
    app, before = AdvisorApp(prepare(f"{FOLDER}/")), read_files(FOLDER)
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await wait_until_idle(pilot)
        await user.press("c", then="shop with 2 AZs")
        await user.type("with 2 AZs")
        await user.press("enter", then="2 variants of shop")
        await user.press("right enter", then=QUESTION)
        await user.press("enter", without=QUESTION)
        await wait_until_idle(pilot)
        assert len(app.work.design.placement.zones) == 2
        assert str(FILE) in await user.press("s", then="Save the changes?")
        await user.press("a", then="Duplicate shop")
        await user.press("enter", then="shop-copy", without="Duplicate")
    assert len(store.load("shop-copy").design.placement.zones) == 2
    assert read_files(FOLDER) == before


@pytest.mark.long
async def test_the_question_whether_the_cluster_exists_withdraws_a_yes(prepare, open_folder):
    app = AdvisorApp(prepare(f"{FOLDER}/"))
    async with app.run_test(size=(80, 24)) as pilot:
        user, work = User(pilot), app.work
        await wait_until_idle(pilot)
        work.storage.note_creation(work.storage.own_folder, is_created=True)
        await user.press("slash")
        await user.type("Cluster exists")
        await user.press("enter", then="Not created yet")
        await user.press("up space")
        await wait_until_idle(pilot)
        assert not work.design.origin.exists
        await app.run_worker(work.answer(get_question("ip-family"), "ipv6")).wait()
        await user.press("4")
        await user.wait_for_export()
        screen = await user.press("w", then="Write this change")
        assert "because the cluster was not created" in screen
        await user.press("enter", then="Written")
        assert "delete .k8s-advisor-new-cluster" in " ".join(
            user.export.reviewer.review.outcome.notes
        )
    assert open_folder().find_unsettled_folder() is not None


def test_only_the_question_whether_the_cluster_exists_settles_that(open_folder, monkeypatch):
    async def skip_edit(*_):
        return True

    monkeypatch.setattr(DesignEdits, "answer", skip_edit)
    asyncio.run(open_folder().answer(get_question("flow-logs"), True))
    assert open_folder().find_unsettled_folder()
    asyncio.run(open_folder().answer(get_question("cluster-exists"), True))
    assert not open_folder().find_unsettled_folder()


def test_a_preset_or_unsaved_work_is_not_the_file_of_its_name():
    preset = StartItem(StartItemKind.PRESET, "dev", "")
    assert preset.reference == "dev"
    assert not is_stored_as(preset, "dev")
    assert replace(preset, origin=StartItemKind.RECOVERY, recovery=object()).reference == ""


def test_a_no_does_not_outlast_an_interrupt(open_folder, prepare):
    work = open_folder()
    settle(work, False)
    work.apply({RETENTION: 400}, "Retention")
    work.storage.close_keeping_recovery()
    opening = prepare(None)
    (item, *_) = list_start_items(opening.store, opening.recoveries, datetime.now(UTC))
    resumed = OpenDesign.from_recovery(DOMNode(), opening, item.recovery)
    assert (item.name, resumed.storage.resumes(item.recovery)) == ("shop", True)
    assert settle(resumed, False)
    resumed.storage.save(resumed.origin)
    assert read_design(FILE.read_bytes(), "shop").origin.exists


def test_a_design_file_for_another_tool_is_not_exported_over_the_folder(prepare):
    design = read_design(FILE.read_bytes(), "shop")
    assert read_folder_of(FILE).export_command.endswith(f"eksctl {FOLDER}/ -o {FOLDER}/")
    FILE.write_text(write_design(paths.replace(design, OTHER_TOOL)))
    assert read_folder_of(FILE).export_command.endswith(
        f"terraform {FOLDER}/ -o clusters/shop-terraform/"
    )
