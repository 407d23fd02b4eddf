"""An output folder is written whole or not at all, and the user's files are never lost."""

import json
import os
import re
import stat
from itertools import count

import pytest

from advisor.errors import StorageError
from advisor.store.folder_transaction import (
    STAGING_FOLDER,
    lock_output_folder,
    roll_back_interrupted_folders,
)
from advisor.store.output_folder import (
    COPIES_FOLDER,
    RECORD,
    EditedFilesError,
    OutputFile,
    OutputKind,
    open_output_folder,
    write_output_folder,
)
from tests.support.interruptions import at_operation, fill_disk, run_killed

pytestmark = pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")

KIND = OutputKind("export", re.compile("# Generated"))
OLD = [OutputFile("a.tf", b"old a\n"), OutputFile("values/b.yaml", b"old b\n")]
NEW = [
    OutputFile("a.tf", b"new a\n"),
    OutputFile("values/b.yaml", b"new b\n"),
    OutputFile("bin/run.sh", b"#!/bin/sh\n", is_executable=True),
]


@pytest.fixture(autouse=True)
def without_waiting_for_the_disk(monkeypatch):
    monkeypatch.setattr(os, "fsync", os.fstat)


def write(folder, files, kind=KIND, **options):
    with open_output_folder(folder):
        return write_output_folder(folder, files, kind, **options)


def read_tree(folder):
    return {
        path.relative_to(folder).as_posix(): path.read_bytes() if path.is_file() else None
        for path in folder.rglob("*")
    }


def create_edited_folder(folder):
    write(folder, OLD)
    (folder / "a.tf").write_text("mine\n")
    return folder


@pytest.fixture
def trees(tmp_path):
    """The content of an edited folder before and after it is overwritten."""
    folder = create_edited_folder(tmp_path / "reference")
    before = read_tree(folder)
    write(folder, NEW, overwrite=True)
    return before, read_tree(folder)


def test_unchanged_files_are_replaced_without_copies(tmp_path):
    write(tmp_path, OLD)
    (tmp_path / "a.tf").write_bytes(b"old a\r\n")
    written = write(tmp_path, NEW)
    assert written.copied == ()
    assert {file.name: file.data for file in NEW}.items() <= read_tree(tmp_path).items()
    assert os.access(tmp_path / "bin/run.sh", os.X_OK)
    assert {path.name for path in tmp_path.iterdir()} == {"a.tf", "values", "bin", RECORD}


def test_edited_and_foreign_files_stop_the_whole_write(tmp_path):
    create_edited_folder(tmp_path)
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/run.sh").write_text("my script\n")
    before = read_tree(tmp_path)
    with pytest.raises(EditedFilesError, match="--overwrite") as refusal:
        write(tmp_path, NEW)
    assert refusal.value.names == ("a.tf", "bin/run.sh")
    assert read_tree(tmp_path) == before


def test_each_overwrite_keeps_its_own_copies(tmp_path):
    for number in (1, 2):
        (tmp_path / "a.tf").write_text(f"edit {number}")
        assert write(tmp_path, NEW, overwrite=True).copied == ("a.tf",)
    assert read_tree(tmp_path / COPIES_FOLDER) == {
        ".gitignore": b"*\n",
        "1": None,
        "1/a.tf.bak": b"edit 1",
        "2": None,
        "2/a.tf.bak": b"edit 2",
    }


def test_user_owned_file_is_written_once(tmp_path):
    write(tmp_path, [OutputFile("backend.tf", b"first", is_user_owned=True)])
    second = [OutputFile("backend.tf", b"second", is_user_owned=True)]
    assert write(tmp_path, second, overwrite=True).kept == ("backend.tf",)
    assert (tmp_path / "backend.tf").read_text() == "first"


def test_a_file_that_is_no_longer_generated_is_not_deleted(tmp_path):
    write(tmp_path, OLD)
    write(tmp_path, OLD[:1], overwrite=True)
    assert (tmp_path / OLD[1].name).read_bytes() == OLD[1].data


def test_leftover_is_still_recognized_when_it_is_generated_again(tmp_path):
    write(tmp_path, OLD)
    assert write(tmp_path, OLD[:1]).leftovers == ("values/b.yaml",)
    assert write(tmp_path, NEW).copied == ()


def test_files_of_another_command_are_not_replaced(tmp_path):
    write(tmp_path, OLD)
    with pytest.raises(EditedFilesError):
        write(tmp_path, NEW, KIND._replace(name="upgrade"))


@pytest.mark.parametrize("record", [b"<<<<<<< HEAD", b"[]", b'{"sha256": {"export": 1}}', b"\xff"])
def test_damaged_record_protects_every_file(tmp_path, record):
    write(tmp_path, [*OLD, OutputFile("README.md", b"# Generated\n")])
    (tmp_path / RECORD).write_bytes(record)
    with pytest.raises(EditedFilesError):
        write(tmp_path, NEW)
    assert write(tmp_path, NEW, overwrite=True).copied == ("a.tf", "values/b.yaml")


def test_permissions_are_kept_and_limited_by_the_source(tmp_path):
    folder, secret = tmp_path / "out", tmp_path / "secret.tfvars"
    secret.touch(0o600)
    write(folder, OLD)
    (folder / "a.tf").chmod(0o660)
    write(folder, [NEW[0], OutputFile("copy.tfvars", b"x", copy_of=secret)])
    modes = [stat.S_IMODE((folder / name).stat().st_mode) for name in ("a.tf", "copy.tfvars")]
    assert modes == [0o660, 0o600]


def test_links_are_not_followed_out_of_the_folder(tmp_path):
    folder, shared = tmp_path / "out", tmp_path / "shared"
    shared.mkdir()
    (shared / "a.tf").write_text("shared\n")
    folder.mkdir()
    (folder / "a.tf").symlink_to(shared / "a.tf")
    write(folder, OLD, overwrite=True)
    (folder / "bin").symlink_to(shared)
    with pytest.raises(StorageError, match="symbolic link"):
        write(folder, NEW)
    assert read_tree(shared) == {"a.tf": b"shared\n"}


def test_journal_cannot_move_files_out_of_the_folder(tmp_path):
    staging = tmp_path / "out" / STAGING_FOLDER
    staging.mkdir(parents=True)
    (staging / "0.old").write_text("planted")
    rename = ["../planted", f"{STAGING_FOLDER}/0.new", f"{STAGING_FOLDER}/0.old", ""]
    (staging / "journal").write_text(json.dumps({"folders": [], "files": [rename]}))
    with pytest.raises(StorageError, match="damaged"):
        write(tmp_path / "out", OLD)
    assert not (tmp_path / "planted").exists()


@pytest.mark.long
def test_kill_at_every_point_leaves_the_old_or_the_new_folder(tmp_path, trees):
    outcomes = set()
    for number in count():
        folder = create_edited_folder(tmp_path / str(number))
        killed = run_killed(lambda f=folder: write(f, NEW, overwrite=True), at_operation(number))
        restored = roll_back_interrupted_folders()
        outcomes.add((trees.index(read_tree(folder)), bool(restored)))
        if not killed:
            break
    assert outcomes == {(0, False), (0, True), (1, False)}


def interrupt_overwrite(folder):
    create_edited_folder(folder)
    assert run_killed(lambda: write(folder, NEW, overwrite=True), (folder / "bin/run.sh").exists)
    return folder


@pytest.mark.long
def test_kill_at_every_point_of_the_rollback(tmp_path, trees):
    for number in count():
        folder = interrupt_overwrite(tmp_path / str(number))
        killed = run_killed(roll_back_interrupted_folders, at_operation(number))
        roll_back_interrupted_folders()
        assert read_tree(folder) == trees[0], number
        if not killed:
            break
    assert number > 10


@pytest.mark.long
def test_full_disk_at_every_point_leaves_the_old_or_the_new_folder(tmp_path, trees):
    refusals = 0
    for number in count():
        folder = create_edited_folder(tmp_path / str(number))
        try:
            with fill_disk(at_operation(number)) as failed:
                write(folder, NEW, overwrite=True)
        except StorageError as error:
            refusals += "disk is full" in error.message
            assert read_tree(folder) == trees[0], number
        else:
            roll_back_interrupted_folders()
            assert read_tree(folder) == trees[1], number
        if not failed:
            break
    assert refusals > 20


def test_edit_after_a_kill_survives_the_rollback(tmp_path):
    interrupt_overwrite(tmp_path)
    (tmp_path / "values/b.yaml").write_text("later edit\n")
    with pytest.raises(EditedFilesError) as refusal:
        write(tmp_path, NEW)
    assert refusal.value.names == ("a.tf", "values/b.yaml")
    assert (tmp_path / "a.tf").read_text() == "mine\n"
    assert (tmp_path / "values/b.yaml").read_text() == "later edit\n"


@pytest.mark.slow
def test_running_writer_is_neither_joined_nor_rolled_back(tmp_path):
    half_written = read_tree(interrupt_overwrite(tmp_path))
    with lock_output_folder(tmp_path):
        assert roll_back_interrupted_folders() == []
        with pytest.raises(StorageError, match="Another k8s-advisor process"):
            write(tmp_path, NEW)
    assert read_tree(tmp_path) == half_written


@pytest.mark.slow
def test_writes_without_a_usable_data_folder(tmp_path, monkeypatch):
    (tmp_path / "file").touch()
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(tmp_path / "file" / "home"))
    folder = interrupt_overwrite(tmp_path / "out")
    assert write(folder, NEW, overwrite=True).copied == ("a.tf",)


def test_an_edited_file_is_not_dropped_without_consent(tmp_path):
    kind = KIND._replace(keeps_edits=True)
    write(tmp_path, OLD, kind)
    (tmp_path / "values/b.yaml").write_text("ttl: 8760h\n")
    before = read_tree(tmp_path)
    with pytest.raises(EditedFilesError, match=r"values/b.yaml \(no longer generated\)"):
        write(tmp_path, NEW[:1], kind)
    assert read_tree(tmp_path) == before
    assert write(tmp_path, NEW[:1], kind, overwrite=True).edited_leftovers == ("values/b.yaml",)
    assert write(tmp_path, OLD[:1], kind).edited_leftovers == ()
    with pytest.raises(EditedFilesError, match="would replace"):
        write(tmp_path, NEW, kind)
    assert (tmp_path / "values/b.yaml").read_text() == "ttl: 8760h\n"
