"""The wizard in a browser: files go to whoever looks at it, not to the disk of the server."""

from __future__ import annotations

from collections.abc import Callable
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.inputs import InputOptions
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from tests.support.dates import TODAY
from tests.support.exported_folders import answer_preset
from tools.wizard_screen import wait_for_screen, wait_until_idle

SIZE = (120, 40)


@pytest.fixture
def delivered(monkeypatch: pytest.MonkeyPatch) -> dict[str, bytes]:
    """What the browser gets, by name."""
    files: dict[str, bytes] = {}

    def deliver(app: AdvisorApp, file: BytesIO, *, save_filename: str) -> None:
        files[save_filename] = file.read()

    monkeypatch.setattr(AdvisorApp, "is_web", True)
    monkeypatch.setattr(AdvisorApp, "deliver_binary", deliver)
    return files


@pytest.mark.long
@pytest.mark.parametrize(
    ("preset", "name"), [("ha-kops", "ha-kops-kops.zip"), ("spot-saver", "spot-saver-eksctl.zip")]
)
async def test_exports_are_downloaded(
    wizard: Callable[..., AdvisorApp],
    delivered: dict[str, bytes],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    preset: str,
    name: str,
) -> None:
    monkeypatch.chdir(tmp_path)
    before = set(tmp_path.iterdir())
    async with wizard(preset).run_test(size=SIZE) as pilot:
        await pilot.press("4")
        form = await wait_until_idle(pilot)
        assert "Cluster name" in form
        assert "Folder" not in form
        await pilot.press("w")
        await wait_for_screen(pilot, lambda _: name in delivered)
    assert set(tmp_path.iterdir()) - {pilot.app.opening.store.root} == before
    assert {"README.md", "change.sh"} <= set(ZipFile(BytesIO(delivered[name])).namelist())


@pytest.mark.long
async def test_a_patch_comes_with_its_script(delivered, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("advisor.formats.steps.summary.MAX_PASTED_COMMANDS", 1)
    design = answer_preset("eks-standard", {"nodes.pools[workers].group_per_zone": False})
    Path("main.tf").write_text(export("terraform", design, bundled()).text)
    context = api.Context.create(at=TODAY, home=tmp_path / "home", environment="production")
    app = AdvisorApp(prepare_wizard(context, "main.tf", InputOptions()))
    async with app.run_test(size=SIZE) as pilot:
        app.work.apply({"control_plane.logs": ["api"]}, "Fewer logs")
        await pilot.press("w")
        await wait_for_screen(pilot, lambda text: "Sent to your browser" in text)
    assert list(delivered) == ["eks-standard.patch", "eks-standard-change.sh"]
    script = delivered["eks-standard-change.sh"].decode()
    assert "apply edit.tfplan" in script
    assert str(tmp_path) not in script
    assert not (tmp_path / "home/scripts").exists()
