"""The wizard works on the design of an exported folder, and says what a write does before it."""

from pathlib import Path

import pytest

from advisor import api
from advisor.actions.loading.load import load_design_or_files
from advisor.formats.input_files import DESIGN_FILE
from advisor.inputs import InputOptions
from tests.support.exported_folders import answer_preset, write_export_directory
from tests.tui.test_export_page import WIDE, open_export

pytestmark = pytest.mark.long

DESIGN = Path("infra", DESIGN_FILE)
NEW_TYPE = {"nodes.pools[workers].instance_types": ["m7i.2xlarge"]}


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    exported = api.export(api.load(answer_preset("eks-standard")), "terraform").export
    write_export_directory(exported, DESIGN.parent)
    return load_design_or_files("infra", api.Context.create(), InputOptions()).as_source()


async def test_the_three_lines_come_before_the_write(wizard, folder):
    app = wizard(source=folder)
    async with app.run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        before = DESIGN.read_text()
        app.work.storage.note_creation(app.work.storage.own_folder, is_created=True)
        app.work.apply(NEW_TYPE, "Instance types")
        await user.press("w", then="Write this change to infra?")
        for line in ("Instance types (workers)", '"workers" are replaced', "/month, from $"):
            await user.wait_for(line)
        await user.wait_for("Changes: Instance types (workers)  ", without="nodes.pools")
        await user.press("escape", without="Write this change")
        assert DESIGN.read_text() == before
        await user.press("w", then="Write this change to infra?")
        screen = await user.press("enter", then="./infra/apply.sh --plan")
        assert "Cluster name" not in screen, "another name needs a new cluster"
        await user.press("w", then="List any steps that earlier")
        assert app.work.is_saved
        app.work.apply({"title": "Shop"}, "Title")
        app.work.storage.save(app.work.origin)  # the export's write of the file is no conflict
    assert "m7i.2xlarge" in DESIGN.read_text()
    assert "m7i.2xlarge" in Path("infra/nodes.tf").read_text()


async def test_an_edit_that_arrived_since_opening_is_named(wizard, folder):
    app = wizard(source=folder)
    async with app.run_test(size=WIDE) as pilot:
        user = await open_export(pilot)
        other = answer_preset("eks-standard", {"load_balancing.domain": "store.acme.test"})
        write_export_directory(api.export(api.load(other), "terraform").export, DESIGN.parent)
        edited = DESIGN.read_text()
        await user.press("w", then="store.acme.test -> apps.acme.test")
        await user.press("enter", without="would undo edits")
    assert DESIGN.read_text() == edited
