"""After an export, the wizard asks whether the cluster exists, and then edits the folder."""

import shutil
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import pytest

from advisor import api
from advisor.actions.export.design_file import DesignPlace
from advisor.actions.linked_folder import find_linked_folder, mark_outdated
from advisor.actions.local_clusters import LocalCluster
from advisor.errors import AdvisorError
from advisor.formats.input_files import DESIGN_FILE
from advisor.inputs import InputOptions, open_design
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from advisor.model.documents.folder_design import convert_to_folder_design
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from advisor.store.recovery import RecoveryStore
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.open_design import OpenDesign
from advisor.tui.screens.files.export_writing import suggest_output
from advisor.tui.start_items import StartItemKind, choose_start_item, list_start_items
from tests.support.dates import TODAY
from tests.support.exported_folders import write_export_directory
from tests.unit.recommend.derivation.test_derived_content import derive
from tests.unit.recommend.sessions import get_context
from tools.wizard_screen import wait_for_screen, wait_until_idle

FILE = Path("out", DESIGN_FILE)
QUESTION = 'Was the cluster "shop" created?'
PODS = get_question("pods")
COLLEAGUES_EDIT = {"load_balancing.domain": "store.acme.test"}
OWN_EDIT = {"observability.log_retention_days": 400}


@pytest.fixture(scope="module")
def design():
    return paths.replace(derive("kops", 30).design, {"name": "shop"})


@pytest.fixture
def saved(design, store, tmp_path, monkeypatch):
    """The design ``shop``, which an earlier session has exported to ``out``."""
    (tmp_path / "work" / "out").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "work")
    FILE.write_text(write_design(convert_to_folder_design(design)))
    file = store.save("shop", design)
    DesignPlace(file.path, store).remember(FILE.parent, FILE.read_bytes())
    return file


@pytest.fixture(scope="module")
def shared_context():
    return api.Context.create(at=TODAY)


@pytest.fixture
def prepare(shared_context, store):
    context = replace(shared_context, home=store.root)
    return lambda reference: prepare_wizard(context, reference, InputOptions())


def edit_folder(changes):
    FILE.write_text(write_design(paths.replace(read_design(FILE.read_bytes(), "out"), changes)))


def list_types(design):
    return [pool.instance_types for pool in design.nodes.pools]


async def answer_pods(pilot, pods, *keys):
    """Answer with a preview, as the Design view does, and press ``keys`` in the dialogs."""
    work = pilot.app.work
    preview = await pilot.app.run_worker(
        work.compute(lambda session: session.prepare_answer(PODS, pods))
    ).wait()

    async def answer():
        try:
            return await work.answer(PODS, pods, None, preview)
        except AdvisorError as problem:
            return problem.message

    worker = pilot.app.run_worker(answer())
    if keys:
        assert QUESTION in await wait_for_screen(pilot, lambda text: QUESTION in text)
        await pilot.press(*keys)
    await wait_for_screen(pilot, lambda _: worker.is_finished)
    return worker.result


@pytest.mark.parametrize(
    ("theirs", "own", "is_newer"),
    [({}, {}, False), ({}, OWN_EDIT, False), (COLLEAGUES_EDIT, {}, True),
     (COLLEAGUES_EDIT, OWN_EDIT, True), (COLLEAGUES_EDIT, COLLEAGUES_EDIT, False)],
)  # fmt: skip
def test_a_copy_is_behind_if_it_lacks_a_change_of_its_folder(
    theirs, own, is_newer, design, saved, store
):
    edit_folder(theirs)
    folder = find_linked_folder(saved, paths.replace(design, own), store)
    assert (folder.label, folder.is_newer) == ("out/", is_newer)


def test_a_copy_is_behind_an_export_of_unsaved_changes_until_it_is_saved(design, saved, store):
    edit_folder(OWN_EDIT)
    DesignPlace(saved.path, store).remember(FILE.parent, FILE.read_bytes())
    mark_outdated(saved, store)
    assert find_linked_folder(saved, design, store).is_newer
    later = paths.replace(design, {"title": "Shop"})
    saved = store.save("shop", later, expected=saved.digest)
    assert not find_linked_folder(saved, later, store).is_newer


@pytest.mark.parametrize(
    "damage",
    [
        lambda: shutil.rmtree(FILE.parent),
        lambda: FILE.write_text("<<<<<<< HEAD"),
        lambda: edit_folder({"name": "other"}),
    ],
)
def test_a_folder_without_the_cluster_is_not_linked(damage, design, saved, store):
    damage()
    assert find_linked_folder(saved, design, store) is None


@pytest.mark.parametrize(("target", "expected"), [("kops", "out/"), ("capa", "shop-capa/")])
def test_a_reopened_design_is_exported_to_its_folder_again(saved, prepare, target, expected):
    opening = prepare("shop")
    work = OpenDesign.from_source(AdvisorApp(opening), opening, opening.source)
    export = SimpleNamespace(target=target, is_single_file=False)
    assert suggest_output(work, export) == expected


def test_a_created_cluster_keeps_its_control_plane_type_and_is_told_of_a_larger(design):
    created = Session(convert_to_folder_design(design), get_context().evaluate)
    created.answer(PODS, 600)
    assert created.design.control_plane.instance_type == design.control_plane.instance_type
    assert "CP-005" in [finding.rule for finding in created.evaluation.findings.fired]


def test_the_start_screen_lists_the_cluster_once_and_folds_its_copy(design, saved, store):
    store.save("other", paths.replace(design, {"name": "other"}))
    edit_folder(COLLEAGUES_EDIT)
    cluster = LocalCluster("shop", open_design(str(FILE), store), "out", False, "shop")

    def list_items(*arguments):
        return list_start_items(store, RecoveryStore(store.root), datetime.now(UTC), *arguments)

    items = list_items([cluster, cluster._replace(place="out/standby.yaml")])
    assert [(item.name, item.note) for item in items[:2]] == [
        ("shop", "out/"),
        ("Show 1 saved copy", "shop differs from its folder"),
    ]
    assert [item.name for item in items if item.origin is StartItemKind.SAVED] == ["other"]
    assert choose_start_item(items, "shop") is choose_start_item(items, str(FILE)) is items[0]
    assert choose_start_item(items, DESIGN_FILE) is choose_start_item(items, "") is None
    for shown in (list_items([cluster], [items[1].key]), list_items()):
        assert choose_start_item(shown, "shop").note.startswith("behind its folder")


@pytest.mark.long
async def test_a_created_cluster_is_edited_as_if_its_folder_were_opened(
    design, saved, prepare, store
):
    before = saved.path.read_bytes()
    app = AdvisorApp(prepare("shop"))
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        work = app.work
        assert await answer_pods(pilot, 600, "escape") == "The edit was cancelled."
        assert (work.design, work.origin) == (design, "shop")
        assert await answer_pods(pilot, 600, "y") is True
        edited, opening = work.design, prepare(str(FILE))
        assert list_types(edited) == list_types(design)
        work.storage.write_recovery_file()
        work.storage.close_keeping_recovery()
        (recovery,) = opening.recoveries.pending()
        assert (recovery.origin, recovery.design()) == (str(FILE), edited)
        assert (work.undo(), work.is_saved, work.undo()) == (PODS.title, True, "")
        work.redo()
        work.storage.save(work.origin)
    assert read_design(FILE.read_bytes(), "out") == edited
    assert saved.path.read_bytes() == before
    reopened = OpenDesign.from_source(app, opening, opening.source)
    assert reopened.session.prepare_answer(PODS, 600).design == edited


@pytest.mark.long
async def test_a_planned_cluster_keeps_deriving_and_is_asked_once_for_each_export(
    design, saved, prepare
):
    app = AdvisorApp(prepare("shop"))
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        work = app.work
        await answer_pods(pilot, design.workload.pods)  # confirming an answer is no edit
        assert await answer_pods(pilot, 600, "n") is True
        assert work.origin == "shop"
        assert list_types(work.design) != list_types(design)
        assert await answer_pods(pilot, 500) is True
        work.storage.note_folder_export(FILE.parent, FILE.read_bytes())
        work.apply(OWN_EDIT, "A value of the Export form")
        # The folder lacks that value, so it is saved before the wizard leaves the design.
        assert await answer_pods(pilot, 400, "y", "s") is True
        assert (work.origin, work.design.workload.pods) == (str(FILE), 400)
    assert read_design(saved.path.read_bytes(), "shop").observability.log_retention_days == 400


@pytest.mark.long
async def test_a_fix_is_computed_again_for_the_folder(design, saved, prepare):
    app = AdvisorApp(prepare("shop"))
    async with app.run_test(size=(120, 40)) as pilot:
        await wait_until_idle(pilot)
        edit_folder(COLLEAGUES_EDIT)
        await pilot.press("2")
        await wait_until_idle(pilot)
        page = app.screen.query_one("#problems")
        row = next(row for row in page.list.rows if row.problem and row.problem.saving)
        page._apply_fix(row, row.problem.fix)
        await wait_for_screen(pilot, lambda text: QUESTION in text)
        await pilot.press("y")
        await wait_for_screen(pilot, lambda _: bool(app.work.session.undo_label))
        assert app.work.session.undo_label == f"Fix: {row.title}"
        assert app.work.design.load_balancing.domain == "store.acme.test"
        assert app.work.design.origin.exists


@pytest.mark.long
async def test_inside_a_folder_its_cluster_is_selected_and_its_copy_says_that_it_is_behind(
    design, saved, prepare, monkeypatch
):
    FILE.unlink()
    write_export_directory(api.export(api.load(design), "kops").export, FILE.parent)
    edit_folder({"workload.pods": 222})
    monkeypatch.chdir(FILE.parent)
    app = AdvisorApp(prepare(None))
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_for_screen(pilot, lambda text: "this folder" in text and " $" in text)
        assert app.screen.current.folder == Path()
        await pilot.press("down", "enter", "down", "enter")
        text = await wait_for_screen(pilot, lambda text: "is behind its folder." in text)
        assert "222 pods" in text
        await pilot.press("f")
        await wait_until_idle(pilot)
        assert (app.work.origin, app.work.design.workload.pods) == (DESIGN_FILE, 222)
        assert app.work.is_saved
