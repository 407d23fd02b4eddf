"""A design that any release imported exports its file unchanged, plus exactly the user's edits.

The archives hold what those releases really stored; see ``store_imports``.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple
from zipfile import ZipFile

import pytest

from advisor.actions.editing import rewrite
from advisor.actions.editing.rewrite import OriginalFile
from advisor.catalog import bundled
from advisor.errors import DocumentError
from advisor.formats.editing import user_edits
from advisor.formats.editing.changed_readings import (
    CHANGED_VALUES,
    NEW_FIELDS,
    ChangedReading,
    Release,
    detect_release,
    generalize_path,
)
from advisor.formats.editing.user_edits import list_differences
from advisor.formats.importer import import_file
from advisor.formats.yaml.splice import NotMergedError
from advisor.model import paths
from advisor.model.design import Design, Origin
from advisor.model.documents.baseline import read_baseline, record_baseline
from advisor.model.documents.document import read_design, write_design
from advisor.model.queries.ingress_traffic import copy_ingress_defaults
from tests.cli.conftest import Run
from tests.released.store_imports import FOLDER, VALUES
from tests.released.test_stored_data import list_lost_values

COMMITS = {
    "401813a": Release.WITHOUT_ASSUMPTIONS,
    "059634ab": Release.WITHOUT_DECLARATIONS,
    "35d4b4a6": Release.WITHOUT_BASELINE,
    "8dc822d8": Release.WITHOUT_BASELINE,
}
EDITABLE_FORMATS = ("kops", "eksctl", "cloudformation", "capa", "kubeadm")
ONE_OF_EACH_FORMAT = (
    "kops-small", "eksctl-tutorial", "cloudformation-existing-vpc", "capa-eks", "kubeadm-ha",
)  # fmt: skip
STACK = "cloudformation-existing-vpc"
HOPS = "nodes.pools[nodes].imds.hops"


class StoredImport(NamedTuple):
    design: Design
    original: str

    @property
    def file(self) -> OriginalFile:
        return open_file(self.original, self.design.origin.tool)


@cache
def open_file(text: str, tool: str) -> OriginalFile:
    return OriginalFile(text, tool, bundled())


@cache
def read_archive(commit: str) -> dict[str, StoredImport]:
    with ZipFile(FOLDER / f"{commit}.zip") as archive:
        designs = {
            name: read_design(archive.read(f"{name}.yaml"), name)
            for name in json.loads(archive.read(VALUES))
        }
        return {
            name: StoredImport(
                design, archive.read(design.origin.file).decode() if design.origin.file else ""
            )
            for name, design in designs.items()
        }


def list_editable(commit: str) -> Iterator[tuple[str, StoredImport]]:
    for name, stored in read_archive(commit).items():
        if name.startswith(EDITABLE_FORMATS):
            yield name, stored


def install(commit: str, home: Path) -> None:
    with ZipFile(FOLDER / f"{commit}.zip") as archive:
        archive.extractall(home / "designs")


def dump(design: Design) -> dict:
    return design.model_dump(mode="json", exclude={"origin"})


def read_again(text: str) -> Design:
    return import_file(text.encode(), "edited", catalog=bundled()).design


@pytest.mark.slow
def test_archives_cover_every_format() -> None:
    assert {file.stem for file in FOLDER.glob("*.zip")} == set(COMMITS)
    for commit in COMMITS:
        formats = {name.partition("-")[0] for name in read_archive(commit)}
        later = set() if commit == "401813a" else {"capa", "kubeadm", "terraform"}
        assert formats == {"kops", "eksctl", "cloudformation", "kube", "live", *later}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("commit", COMMITS)
def test_designs_keep_every_value(commit: str) -> None:
    with ZipFile(FOLDER / f"{commit}.zip") as archive:
        stored_values = json.loads(archive.read(VALUES))
    for name, values in stored_values.items():
        current = read_archive(commit)[name].design.model_dump(mode="json")
        assert list_lost_values(values, current, name) == []


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("commit", COMMITS)
def test_release_is_recognized_after_an_edit(commit: str) -> None:
    for name, stored in list_editable(commit):
        edited = paths.replace(stored.design, {"workload.hours_per_week": 40})
        assert detect_release(edited) is COMMITS[commit], name


@pytest.mark.slow
@pytest.mark.parametrize("commit", COMMITS)
def test_table_explains_every_changed_reading(commit: str) -> None:
    missing: dict[str, list[str]] = {}
    for name, stored in list_editable(commit):
        current = stored.file._imported
        origins = {reading.path: reading.how for reading in current.readings}
        rebased = stored.file.rebase(stored.design).design
        expected = copy_ingress_defaults(stored.design, current.design)  # no file states them
        for path, old, new in list_differences(dump(rebased), dump(expected)):
            how = origins.get(path)
            row = (
                f"ChangedReading(Release.{COMMITS[commit].name}, {generalize_path(path)!r}, "
                f"{old!r}, {new!r}, ({current.source!r},), {how and f'ValueOrigin.{how.name}'}),"
            )
            missing.setdefault(row, []).append(name)
    assert not missing, "\n".join(
        [
            "A reader now returns other values, so stored designs would edit their files.",
            "Add these rows to advisor/formats/editing/changed_readings.py:",
            *(f"    {row}  # {', '.join(names[:3])}" for row, names in missing.items()),
        ]
    )


@pytest.mark.slow
@pytest.mark.parametrize("commit", COMMITS)
def test_unedited_designs_give_their_files(commit: str) -> None:
    for name, stored in list_editable(commit):
        assert stored.file.edit_to_match(stored.design) == stored.original, name


@pytest.mark.slow
def test_every_row_explains_a_stored_design(monkeypatch: pytest.MonkeyPatch) -> None:
    used, matches = set(), ChangedReading.matches

    def record_match(row: ChangedReading, *arguments) -> bool:
        if is_match := matches(row, *arguments):
            used.add(id(row))
        return is_match

    monkeypatch.setattr(ChangedReading, "matches", record_match)
    for commit in COMMITS:
        for _, stored in list_editable(commit):
            stored.file.rebase(stored.design)
    assert [row.path for row in CHANGED_VALUES if id(row) not in used] == []


def test_new_fields_have_their_default_and_are_missing_from_their_release() -> None:
    design = read_archive("401813a")["kops-small"].design
    for row in NEW_FIELDS:
        path = row.path.replace("[]", "[0]")
        assert paths.get_plain(design, path) == row.old, path
        commit = next(name for name, release in COMMITS.items() if release is row.until)
        with ZipFile(FOLDER / f"{commit}.zip") as archive:
            section = json.loads(archive.read(VALUES))["kops-small"]
        *parents, field = paths.parse(path)
        for step in parents:
            section = section.get(step, {}) if isinstance(step, str) else section[step]
        assert field not in section, path


@pytest.mark.slow
@pytest.mark.parametrize("commit", COMMITS)
def test_an_edit_is_applied_and_nothing_else(commit: str) -> None:
    for name in ONE_OF_EACH_FORMAT:
        if stored := read_archive(commit).get(name):
            changes = {"network.service_cidr": "10.77.0.0/16"}
            for pool in stored.design.nodes.pools[:1]:
                changes = {f"nodes.pools[{pool.name}].max": pool.max + 7}
            edited = stored.file.edit_to_match(paths.replace(stored.design, changes))
            fresh = paths.replace(read_again(stored.original), changes)
            assert edited == stored.file.edit_to_match(fresh) != stored.original, name


@pytest.mark.slow
@pytest.mark.parametrize(
    ("commit", "name", "path", "value"),
    [
        ("059634ab", STACK, HOPS, 3),
        ("401813a", "eksctl-tutorial", "kubernetes.version", "1.35"),
        ("401813a", "eksctl-tutorial", "network.nat.mode", "per-zone"),
        ("35d4b4a6", "eksctl-exported-private", "network.peer_cidrs", ["10.9.0.0/16"]),
        # Only earlier releases read these values, so here they are the user's.
        ("35d4b4a6", STACK, HOPS, 2),
        ("8dc822d8", "eksctl-tutorial", "kubernetes.version", "1.34"),
    ],
)
def test_an_edit_of_a_field_in_the_table_is_applied(commit: str, name: str, path: str, value):
    stored = read_archive(commit)[name]
    edited = stored.file.edit_to_match(paths.replace(stored.design, {path: value}))
    assert paths.get_plain(read_again(edited), path) == value


@pytest.mark.slow
@pytest.mark.parametrize("name", [*ONE_OF_EACH_FORMAT, "kops-by-hand", "eksctl-by-hand"])
def test_export_command_prints_the_original(name: str, home: Path, run: Run) -> None:
    install("059634ab", home)
    result = run("export", name.partition("-")[0], name, "--force")
    assert (result.code, result.out) == (0, read_archive("059634ab")[name].original), result.err
    assert "On a running cluster" not in result.err


def test_export_names_the_old_readings(home: Path, run: Run) -> None:
    install("059634ab", home)
    notice = run("export", "cloudformation", STACK, "--force").err
    assert f"{HOPS} (2 in the design, now read as 1)" in notice


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "change"),
    [
        (("upgrade", "--step", "1"), "1.36"),
        (("advise", "--rule", "STO-009"), "Encrypted"),
    ],
)
def test_other_edits_do_not_apply_old_readings(command, change: str, home: Path, run: Run) -> None:
    install("059634ab", home)
    edit(home / "designs" / f"{STACK}.yaml", "max: 4", "max: 9")
    result = run(*command, STACK)
    assert change in result.out, result.err
    assert "HopLimit: 2" not in result.out
    assert "coredns" not in result.out
    assert ("LaunchTemplate" in result.out) is (change == "Encrypted")
    assert f"{HOPS} (2 in the design" in result.err


# Designs with a baseline need no table.


@pytest.fixture
def imported(home: Path, run: Run, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Import a template, and return the design file."""
    Path("stack.yaml").write_text(read_archive("8dc822d8")[STACK].original, encoding="utf-8")
    assert run("import", "stack.yaml", "--name", "shop").code == 0
    monkeypatch.setattr(user_edits, "CHANGED_READINGS", ())
    rewrite.open_original_file.cache_clear()
    yield home / "designs" / "shop.yaml"
    rewrite.open_original_file.cache_clear()


def store_other_reading(design_file: Path, changes: dict) -> Design:
    """Make the design that of a release whose reader returned these values."""
    design = record_baseline(paths.replace(read_design(design_file.read_bytes(), "shop"), changes))
    design_file.write_text(write_design(design), encoding="utf-8")
    return design


def edit(design_file: Path, old: str, new: str) -> None:
    design_file.write_text(design_file.read_text("utf-8").replace(old, new), encoding="utf-8")


@pytest.mark.slow
def test_later_reader_does_not_edit_the_file(imported: Path, run: Run) -> None:
    store_other_reading(imported, {HOPS: 4, "nodes.pools[nodes].min": 1})
    original = Path("stack.yaml").read_text(encoding="utf-8")
    unedited = run("export", "cloudformation", "shop", "--force")
    assert unedited.out == original
    assert "nodes.pools[nodes].min (1 in the design, now read as 2)" in unedited.err
    edit(imported, "max: 4", "max: 9")
    edited = run("export", "cloudformation", "shop", "--force")
    assert edited.out == original.replace("MaxSize: 4", "MaxSize: 9"), edited.err


def test_later_reader_that_rejects_the_file(imported: Path, run: Run, monkeypatch) -> None:
    def reject(*_, **__):
        raise DocumentError("the imported file, line 1: no longer supported")

    monkeypatch.setattr(rewrite, "import_file", reject)
    assert run("export", "cloudformation", "shop").out == Path("stack.yaml").read_text("utf-8")
    edit(imported, "max: 4", "max: 9")
    assert run("export", "cloudformation", "shop").code == 2


def test_edit_of_a_node_group_that_is_now_named_differently(imported: Path) -> None:
    design = store_other_reading(imported, {"nodes.pools[nodes].name": "web"})
    file = OriginalFile(Path("stack.yaml").read_text("utf-8"), "cloudformation", bundled())
    assert file.edit_to_match(design) == file.text
    with pytest.raises(NotMergedError, match=r"You changed nodes\.pools\[web\]"):
        file.edit_to_match(paths.replace(design, {"nodes.pools[web].max": 9}))


def test_node_groups_are_added_and_removed_across_readers(imported: Path) -> None:
    design = store_other_reading(imported, {HOPS: 4})
    file = OriginalFile(Path("stack.yaml").read_text("utf-8"), "cloudformation", bundled())
    [nodes] = paths.get_plain(design, "nodes.pools")

    def list_hops(*pools: dict) -> dict[str, int]:
        rebased = file.rebase(paths.replace(design, {"nodes.pools": list(pools)})).design
        return {pool.name: pool.imds.hops for pool in rebased.nodes.pools}

    assert list_hops(nodes, nodes | {"name": "batch"}) == {"nodes": 1, "batch": 4}
    assert list_hops(nodes | {"name": "batch"}) == {"batch": 4}


def test_baseline_is_read_in_both_encodings_and_ignored_if_damaged() -> None:
    design = read_archive("8dc822d8")[STACK].design.model_copy(update={"origin": Origin()})
    packed = record_baseline(design).origin.baseline
    for baseline, expected in (
        (packed, design),
        (write_design(design), design),
        (packed[:-20], None),
        (packed[:20] + "x" + packed[21:].swapcase(), None),
    ):
        assert read_baseline(paths.replace(design, {"origin.baseline": baseline})) == expected
