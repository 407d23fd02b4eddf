"""Opening a file: what the folder holds, completion, and what cannot be read."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from advisor import presets
from advisor.model.documents.document import write_design
from advisor.tui.application.app import AdvisorApp
from advisor.tui.path_completion import complete_common_prefix, list_path_completions
from advisor.tui.screens.design import DesignScreen
from tests.tui.typing_text import type_text
from tools.wizard_screen import wait_until_idle

Wizard = Callable[..., AdvisorApp]


@pytest.fixture(autouse=True)
def _folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "clusters").mkdir()
    (tmp_path / ".hidden").write_text("")
    (tmp_path / "notes.md").write_text("")
    (tmp_path / "shop-broken.yaml").write_text("name: [")
    (tmp_path / "clusters" / "shop.yaml").write_text(write_design(presets.load("ha-kops")))


def test_folders_come_first_and_what_holds_no_cluster_last() -> None:
    assert [each.name for each in list_path_completions("")] == [
        "clusters",
        "shop-broken.yaml",
        "notes.md",
    ]
    assert [each.text for each in list_path_completions("SH")] == ["shop-broken.yaml"]
    assert [each.text for each in list_path_completions("clusters/")] == [
        "clusters/shop.yaml",
        "clusters",
    ]
    assert list_path_completions("no/such/") == []


def test_tab_completes_as_far_as_all_agree() -> None:
    Path("shop-new.yaml").write_text("")
    assert complete_common_prefix("s", list_path_completions("s")) == "shop-"
    assert complete_common_prefix("c", list_path_completions("c")) == "clusters/"
    assert (
        complete_common_prefix("clusters/", list_path_completions("clusters/"))
        == "clusters/shop.yaml"
    )
    assert complete_common_prefix("x", list_path_completions("x")) == "x"


@pytest.mark.long
async def test_a_file_is_found_by_its_first_letters(wizard: Wizard) -> None:
    app = wizard(None)
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.press("o")
        assert f"In {Path.cwd()}"[:60] in await wait_until_idle(pilot)
        await pilot.press("s", "tab", "enter")
        text = await wait_until_idle(pilot)
        assert "✖" in text, "what is wrong stands below the line"
        assert "shop-broken.yaml" in text, "and the line is still there"
        type_text(app, "c")
        await pilot.press("tab", "enter")
        await wait_until_idle(pilot)
        assert isinstance(app.screen, DesignScreen)
        assert app.screen.work.design.name == "ha-kops"
