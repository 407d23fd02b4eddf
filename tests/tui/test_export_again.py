"""The Export page agrees with the README, and keeps the way to a new cluster on a later write."""

from pathlib import Path

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.derived_fields import update_origin
from advisor.tui import WizardContext, WizardResult
from advisor.tui.screens.export.rows import iter_note_rows
from advisor.tui.screens.files.export_writing import _list_folder_steps
from tests.support.exported_folders import answer_preset, write_export_directory
from tests.support.folder_previews import preview_export_directory
from tests.tui.test_export_page import WIDE, open_export
from tests.unit.actions.test_export_notice import APPLY, NAT, Export, ExportChanges, build_update

NEW, RUNNING = "For a new cluster:", "For a running cluster:"
FILLED = answer_preset("eks-standard")


@pytest.mark.parametrize(
    ("design", "is_uncreated", "cases"),
    [
        pytest.param(FILLED, False, [RUNNING, NEW, "create"], id="may exist"),
        pytest.param(update_origin(FILLED, exists=True), False, [RUNNING], id="exists"),
        pytest.param(FILLED, True, ["create"], id="not created"),
    ],
)
def test_a_change_has_steps_for_each_case_that_is_possible(design, is_uncreated, cases):
    update = build_update(before=FILLED, changes=ExportChanges((NAT,)))
    exported = Export("eksctl", "", (), change_steps=APPLY, design=design)
    update = update._replace(export=exported, is_uncreated=is_uncreated)
    steps = _list_folder_steps(update, Path(), ("create",))
    assert [line for line in steps if line in (RUNNING, NEW, "create")] == cases


@pytest.mark.slow
@pytest.mark.parametrize("is_replaced_by_hand", [False, True])
def test_filling_in_the_state_store_needs_no_new_cluster(tmp_path, is_replaced_by_hand):
    first = export("kops", presets.load("ha-kops"), bundled())
    write_export_directory(first, tmp_path)
    if is_replaced_by_hand:
        main = tmp_path / first.file
        main.write_text(main.read_text().replace("example-com-kops-state", "acme-old"))
    filled = export("kops", answer_preset("ha-kops"), bundled())
    update = preview_export_directory(filled, tmp_path, bundled(), overwrite=True)
    assert bool(update.new_cluster_reasons) == is_replaced_by_hand


@pytest.mark.slow
def test_the_page_counts_the_manual_steps_of_the_readme():
    design = paths.replace(FILLED, {"control_plane.zonal_shift": True})
    exported = export("cloudformation", design, bundled())
    assert exported.partly_manual
    section = list_files_with_readme(exported)[-1].text.split("## Manual steps")[1].split("##")[0]
    count = section.count("\n- ")
    assert [row.id for row in iter_note_rows(exported)][2:].index("") == count


@pytest.mark.long
async def test_filling_in_after_a_write_leads_to_creating_the_cluster(
    wizard, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    app = wizard("eks-standard")
    async with app.run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        await user.press("w", then="Still missing")
        app.work.replace(answer_preset("eks-standard"), "Fill in")
        await user.press("w", then="Write this change")
        text = await user.press("enter", then="--create")
        assert RUNNING in text
        assert "missing" not in text


@pytest.mark.long
async def test_after_a_folder_only_a_pipe_gets_the_main_file(wizard, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(WizardContext, "exports_to_terminal", True)
    app = wizard("dev", export_target="kops")
    async with app.run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        await user.press("w", then="Files written")
    monkeypatch.setattr(app, "run", WizardResult)
    for is_terminal in (False, True):
        monkeypatch.setattr(WizardContext, "exports_to_terminal", is_terminal)
        assert (app.run_to_end().design is None) == is_terminal
    assert capsys.readouterr().err.endswith("k8s-advisor dev-kops/\n")
    app.work.session.replace(paths.replace(app.work.design, {"title": "Shop"}), "Title")
    assert app.run_to_end().design is None
    assert "lacks the edits" in capsys.readouterr().err
