"""Where an open design is saved, and what the title bar says of it. No screen is needed."""

import shutil
from dataclasses import replace
from pathlib import Path

import pytest
from textual.dom import DOMNode

from advisor import api, presets
from advisor.errors import AdvisorError
from advisor.formats.input_files import DESIGN_FILE
from advisor.inputs import InputOptions
from advisor.model import paths
from advisor.model.derived_fields import has_given_tool, record_given_fields
from advisor.model.vocabulary import Tool
from advisor.store.files import compute_digest
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.open_design import OpenDesign
from tests.support.dates import TODAY
from tests.support.existing_clusters import EKSCTL

MORE_PODS = {"workload.pods": 77}
MORE_NODES = {"nodes.pools[web].max": 9}
FILE = Path("shop.yaml")


@pytest.fixture(scope="module")
def shared_context():
    return api.Context.create(at=TODAY)


@pytest.fixture
def prepare(shared_context, tmp_path, monkeypatch):
    (tmp_path / "repo").mkdir()
    monkeypatch.chdir(tmp_path / "repo")
    context = replace(shared_context, home=tmp_path / "advisor")
    return lambda reference, **options: prepare_wizard(
        context, reference, InputOptions(), **options
    )


@pytest.fixture
def open_work(prepare):
    def open_reference(reference, **options):
        opening = prepare(reference, **options)
        return OpenDesign.from_source(DOMNode(), opening, opening.source)

    return open_reference


@pytest.fixture
def saved(open_work, store):
    store.save("mine", paths.replace(presets.load("dev"), {"name": "mine"}))
    return open_work("mine")


@pytest.fixture
def cluster(open_work):
    FILE.write_text(EKSCTL)
    return open_work(str(FILE))


@pytest.fixture
def imported(cluster, open_work):
    """A saved design that remembers the file that it was imported from."""
    cluster.storage.save("shop")
    return open_work("shop")


def test_a_preset_is_new_and_has_no_file(open_work, store):
    work = open_work("dev")
    storage = work.storage
    assert work.is_new
    assert (storage.save_status, storage.alert) == ("preset", None)
    assert (storage.design_file, storage.saved_file, work.loaded) == (None, None, None)
    assert storage.position_key == store.folder / "dev.unsaved"
    assert not storage.is_resumed
    assert (work.original.source, work.original.files) == (None, None)
    assert work.original.preview_write_back(work.design) is None
    assert not work.refresh_files()
    work.apply(MORE_PODS, "Pods")
    assert storage.alert == "not saved"


def test_a_saved_design_is_resumed_at_its_file(saved, store):
    storage = saved.storage
    assert not saved.is_new
    assert storage.is_resumed
    assert storage.position_key == storage.design_file == store.folder / "mine.yaml"
    assert (storage.save_status, storage.suggested_name()) == ("saved", "mine")
    assert not storage.can_save_under_own_name
    assert storage.saved_file.digest == compute_digest(storage.design_file.read_bytes())


def test_the_suggested_name_is_unused(open_work, store):
    for name in ("my-dev", "my-dev-2"):
        store.save(name, presets.load("dev"))
    assert open_work("dev").storage.suggested_name() == "my-dev-3"


@pytest.mark.parametrize(
    ("name", "read_only", "can_save"),
    [("dev", False, False), ("shop", False, True), ("shop", True, False), ("taken", False, False)],
)
def test_only_a_named_cluster_is_saved_without_a_question(
    open_work, store, name, read_only, can_save
):
    store.save("taken", presets.load("dev"))
    work = open_work("dev", read_only=read_only)
    work.apply({"name": name}, "Name")
    assert work.storage.can_save_under_own_name is can_save
    assert work.needs_name is (name == "dev")


def test_a_confirmed_default_name_is_not_asked_again(prepare):
    work = OpenDesign(
        DOMNode(), prepare(None), paths.replace(presets.load("dev"), {"name": "my-cluster"})
    )
    assert (work.needs_name, work.storage.can_save_under_own_name) == (True, False)
    work.is_name_confirmed = True
    assert (work.needs_name, work.storage.can_save_under_own_name) == (False, True)


@pytest.mark.parametrize(
    ("name", "references", "expected"),
    [
        ("dev", ["prod"], "prod"),
        ("dev", ["./first.yaml"], "first"),
        ("shop", ["./first.yaml"], "shop"),
        ("shop", ["./first.yaml", "./first.yaml"], "shop"),
        ("shop", ["./first.yaml", "./second.yaml"], "second"),
    ],
)
def test_no_two_saved_designs_share_a_cluster_name(open_work, name, references, expected):
    work = open_work("dev")
    work.apply({"name": name}, "Name")
    for reference in references:
        work.storage.save(reference)
    assert work.design.name == expected
    assert work.is_saved


@pytest.mark.slow
def test_saving_keeps_comments_and_notices_another_writer(saved, open_work, store):
    file = saved.storage.design_file
    file.write_text("# Ask the platform team first.\n" + file.read_text())
    assert has_changed_on_disk(saved)
    saved.apply(MORE_PODS, "Pods")
    with pytest.raises(AdvisorError, match="changed"):
        saved.storage.save("mine")
    work = open_work("mine")
    assert not has_changed_on_disk(work)
    work.apply(MORE_PODS, "Pods")
    work.storage.save("mine")
    assert "# Ask the platform team first." in file.read_text()
    assert store.load("mine").design.workload.pods == 77


def test_the_recovery_file_holds_only_unsaved_work(saved, store):
    def list_files():
        return {path for path in store.root.rglob("*") if path.is_file() and path.stat().st_size}

    def count_files():
        saved.storage.write_recovery_file()
        return len(list_files() - before)

    before = list_files()
    assert count_files() == 0
    saved.apply(MORE_PODS, "Pods")
    assert count_files() == 1
    saved.storage.discard_changes()
    assert count_files() == 0


@pytest.mark.parametrize("origin", ["", "mine"])
def test_recovered_work_is_resumed_and_then_saved_over_its_file(
    saved, open_work, prepare, store, origin
):
    work = open_work(origin or "dev")
    work.apply(MORE_PODS, "Pods")
    work.storage.close_keeping_recovery()
    opening = prepare(None)
    (recovery,) = opening.recoveries.pending()
    resumed = OpenDesign.from_recovery(DOMNode(), opening, recovery)
    assert resumed.storage.is_resumed
    assert (resumed.origin, resumed.is_saved) == (origin, False)
    resumed.storage.save(origin or "new")
    assert store.load(origin or "new").design.workload.pods == 77
    assert opening.recoveries.pending() == []


def test_an_exported_folder_holds_a_new_design(open_work):
    work = open_work("dev")
    work.apply(MORE_PODS, "Pods")
    assert work.storage.export_folder == ""
    work.storage.note_folder_export(Path("out"), None)
    assert (work.storage.export_folder, work.is_saved, work.needs_name) == ("out", False, False)
    work.storage.note_folder_export(Path("out"), b"design")
    assert (work.storage.save_status, work.is_saved) == ("written", True)
    work.other_target = "kubeadm"
    assert work.storage.export_folder == ""


@pytest.mark.slow
def test_an_export_saves_neither_a_design_nor_a_cluster_that_has_its_own_file(saved, cluster):
    for work in (saved, cluster):
        work.apply(MORE_PODS, "Pods")
        work.storage.note_folder_export(Path("out"), b"design")
        assert not work.is_saved


def test_an_export_into_the_folder_of_the_design_saves_it(open_work, store):
    Path("out").mkdir()
    file = store.save(f"out/{DESIGN_FILE}", presets.load("dev")).path
    work = open_work(str(file))
    assert Path(work.storage.export_folder).resolve() == Path("out").resolve()
    work.apply(MORE_PODS, "Pods")
    file.write_bytes(b"design")
    work.storage.note_folder_export(Path("out"), b"design")
    assert work.is_saved
    assert not has_changed_on_disk(work)


@pytest.mark.slow
def test_the_title_follows_the_edits_of_a_cluster(cluster):
    storage = cluster.storage
    assert (storage.save_status, storage.alert) == ("imported", None)
    assert not any((cluster.is_new, cluster.needs_name, storage.is_named_after_file))
    cluster.apply(MORE_PODS, "Pods")
    assert cluster.evaluation
    assert storage.alert == "not writable to files"
    cluster.apply(MORE_NODES, "Nodes")
    assert storage.alert == "pending changes"
    assert cluster.evaluation
    assert storage.alert == "pending changes"
    FILE.write_text(EKSCTL.replace("maxSize: 6", "maxSize: 7"))
    assert cluster.refresh_files()
    assert storage.alert == "conflict with the files"
    assert not cluster.refresh_files()
    FILE.write_text("{")
    cluster.refresh_files()
    assert storage.alert == "files changed, not read"


@pytest.mark.slow
def test_the_environment_of_a_cluster_needs_no_saving(cluster):
    cluster.set_environment("staging")
    assert cluster.is_saved
    cluster.apply(MORE_NODES, "Nodes")
    cluster.set_environment("production")
    assert not cluster.is_saved


def write_back(work):
    work.apply(MORE_NODES, "Nodes")
    work.original.save_write_back(work.original.plan_write())
    assert FILE.read_text() == EKSCTL.replace("maxSize: 6", "maxSize: 9")


@pytest.mark.slow
def test_a_written_cluster_has_nothing_left_to_save(cluster, store):
    write_back(cluster)
    assert (cluster.storage.save_status, cluster.storage.alert) == ("written", None)
    assert len(cluster.original.rollouts) == 1
    assert store.names() == []


@pytest.mark.slow
def test_a_cluster_that_was_saved_as_a_design_is_saved_with_each_write(cluster, store):
    cluster.storage.save("copy")
    assert cluster.design.name == "shop"
    write_back(cluster)
    assert store.load("copy").design.nodes.pools[0].max == 9
    cluster.apply(MORE_PODS, "Pods")
    assert cluster.storage.alert == "not saved"


@pytest.mark.long
def test_a_saved_import_edits_the_file_that_it_came_from(imported, store):
    original = imported.original
    assert (imported.cluster, original.imported) == (None, None)
    assert original.imported_text().text == EKSCTL
    assert original.files.text == EKSCTL
    unchanged = original.preview_write_back(imported.design)
    assert not unchanged.edits
    assert original.preview_write_back(imported.design) is unchanged
    assert original.preview_write_back(paths.replace(imported.design, MORE_NODES)).edits
    assert original.preview_write_back(imported.design) is unchanged
    write_back(imported)
    assert imported.is_saved
    assert store.load("shop").design.nodes.pools[0].max == 9


@pytest.mark.slow
def test_a_saved_import_is_not_written_over_a_file_that_has_changed_since_the_plan(imported):
    imported.apply(MORE_NODES, "Nodes")
    planned = imported.original.plan_write()
    FILE.write_text(EKSCTL + "# ours\n")
    with pytest.raises(AdvisorError, match="changed"):
        imported.original.save_write_back(planned)
    assert FILE.read_text() == EKSCTL + "# ours\n"


@pytest.mark.slow
def test_a_design_file_finds_its_cluster_in_a_clone(cluster, open_work, monkeypatch):
    cluster.storage.save("./design.yaml")
    monkeypatch.chdir(Path.cwd().rename(Path.cwd().with_name("clone")))
    write_back(open_work("./design.yaml"))


@pytest.mark.parametrize(("target", "is_given"), [("kops", True), (None, False)])
def test_only_the_tool_of_the_export_flag_is_an_answer(prepare, target, is_given):
    design = record_given_fields(presets.load("dev"), ())
    work = OpenDesign(DOMNode(), prepare(None, export_target=target), design)
    assert has_given_tool(work.design) is is_given
    assert not work.leaves_given_tool(design)
    other = paths.replace(design, {"provisioner.tool": Tool.KUBEADM})
    assert work.leaves_given_tool(other) is is_given
    assert (work.other_target, work.export_target) == (None, "kops")


def test_an_existing_cluster_keeps_its_tool_for_another_export_target(cluster, open_work):
    work = open_work(str(FILE), export_target="terraform")
    assert (work.design.provisioner.tool, work.export_target) == (Tool.EKSCTL, "terraform")


def test_an_edit_drops_the_description_of_a_preset_but_not_of_a_saved_design(saved, open_work):
    preset = open_work("dev")
    for work in (preset, saved):
        assert not work.apply({"name": work.design.name}, "Nothing")
        assert work.apply(MORE_PODS, "Pods")
    assert (preset.design.title, preset.design.story) == ("", "")
    assert saved.design.title == presets.load("dev").title
    assert (saved.undo(), saved.undo(), saved.redo()) == ("Pods", "", "Pods")


@pytest.mark.slow
def test_a_design_file_has_the_original_text_beside_it_for_another_user(cluster, open_work, store):
    cluster.storage.save("./design.yaml")
    FILE.unlink()
    shutil.rmtree(store.root, ignore_errors=True)
    assert open_work("./design.yaml").original.imported_text().text == EKSCTL


def test_new_prices_reach_the_files_of_a_cluster(cluster, saved, monkeypatch):
    catalogs = []
    monkeypatch.setattr(type(cluster.cluster), "set_catalog", lambda _, new: catalogs.append(new))
    for work in (cluster, saved):
        work.set_evaluator(work.session.evaluate)
        work.set_evaluator(work.session.evaluate, work.session.catalog)
    assert catalogs == [cluster.session.catalog]


@pytest.mark.slow
def test_the_findings_of_a_piped_file_are_completed_as_in_check(prepare):
    FILE.write_text(EKSCTL)
    opening = prepare(str(FILE))
    work = OpenDesign(DOMNode(), opening, opening.source.design, loaded=opening.source)
    checked = api.load(str(FILE), api.Context.create(at=TODAY)).evaluation
    assert work.cluster is None
    assert work.evaluation.findings.fired == checked.findings.fired


def has_changed_on_disk(work):
    place = work.original.build_export_request().locate_design()
    return place.digest != compute_digest(place.file.read_bytes())
