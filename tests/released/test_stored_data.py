"""What people stored with earlier releases opens whole: designs, history, settings and the rest.

An archive for each release, made by ``store_data``.
"""

from __future__ import annotations

import json
import tomllib
from pathlib import Path
from typing import Any

import pytest

from advisor.model.documents.document import read_design
from advisor.store.recovery import RecoveryStore
from advisor.store.settings import load_settings
from tests.cli.conftest import Run
from tests.released.store_data import AT, MANIFEST, RELEASES, SETTINGS, unpack


@pytest.fixture(params=RELEASES, ids=lambda file: file.stem)
def stored(request: pytest.FixtureRequest, home: Path, tmp_path: Path) -> Path:
    """The program's folder as a release left it; a person's own files lie in the working folder."""
    unpack(request.param, home=home, work=tmp_path)
    return home


def test_designs_keep_every_value(stored: Path, run: Run) -> None:
    for name, values in json.loads(Path("values.json").read_bytes()).items():
        text = run("designs", "show", name).out
        read = read_design(text, name).model_dump(mode="json")
        assert list(list_lost_values(values, read, name)) == []
        assert text == (stored / "designs" / f"{name}.yaml").read_text(encoding="utf-8")


def list_lost_values(before: Any, after: Any, path: str) -> list[str]:
    """Values that are other than they were; new fields may stand beside them."""
    if isinstance(before, dict) and isinstance(after, dict):
        return [
            each
            for k, v in before.items()
            for each in list_lost_values(v, after.get(k), f"{path}.{k}")
        ]
    if isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        pairs = enumerate(zip(before, after, strict=True))
        return [
            each for i, (old, new) in pairs for each in list_lost_values(old, new, f"{path}[{i}]")
        ]
    return [] if before == after else [f"{path}: {before!r} became {after!r}"]


@pytest.mark.slow
def test_history_and_deleted_designs_come_back(stored: Path, run: Run) -> None:
    assert json.loads(run("designs", "history", "prod", "--format", "json").out.splitlines()[0])
    assert run("designs", "restore", "prod").code == 0
    assert run("designs", "restore", "gone").code == 0
    assert run("check", "gone", "prod", *AT).code in (0, 1)


def test_waivers_settings_and_own_rules_hold(stored: Path, run: Run) -> None:
    loaded = load_settings()
    assert (loaded.warning, loaded.problems) == ("", ())
    assert loaded.settings.model_dump(exclude_unset=True) == tomllib.loads(SETTINGS)
    answer = json.loads(run("check", "prod", "--format", "json", *AT).out)
    found = {each["rule"]: each for each in answer["findings"]}
    assert found["CP-009"]["state"] == "waived"
    assert found["IAM-002"]["severity"] == "error"
    assert "STO-010" not in found
    assert run("rules", "show", "rules/NET-901").code == 0


def test_an_imported_design_still_changes_its_own_file(stored: Path, run: Run) -> None:
    done = run("export", "kops", "shop", "--force")
    assert done.out == MANIFEST, done.err


def test_a_baseline_knows_its_findings(stored: Path, run: Run) -> None:
    listed = json.loads(Path("known.json").read_bytes())
    done = run("check", "2018-kops", "--baseline", "known.json", "--format", "json", *AT)
    assert json.loads(done.out)["known"], listed


def test_refreshed_prices_are_used(stored: Path, run: Run) -> None:
    bill = json.loads(run("cost", "prod", "--format", "json", *AT).out)
    assert "refreshed" in {line["layer"] for line in bill["lines"]}


def test_unsaved_work_is_offered(stored: Path) -> None:
    [left] = RecoveryStore(stored).pending()
    assert left.design().name == "prod"
