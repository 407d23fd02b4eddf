"""The decisions about a folder's IDs, ignore file, backend and dropped files."""

import re
import subprocess
from pathlib import Path

import pytest

from advisor.actions.export.backends import list_unset_backends
from advisor.actions.export.folder_files import EXPORT
from advisor.actions.export_history.dropped_files import list_obsolete_files
from advisor.errors import StorageError
from advisor.formats.exporting.export_ids import MAX_EARLIER_IDS, track_export
from advisor.formats.exporting.history import History
from advisor.formats.terraform.writing.pod_subnets import NETWORK_MODULE
from advisor.model.git_ignore import (
    DEPLOYMENT_PATTERNS,
    GIT_IGNORE,
    add_missing_lines,
    build_file_pattern,
    format_ignore_file,
)
from advisor.store.folder_transaction import FileReplacement, replace_files
from advisor.store.output_folder import (
    COPIES_FOLDER,
    OutputFile,
    apply_folder_write,
    plan_folder_write,
    read_record,
)

IGNORE_FILE = OutputFile(
    GIT_IGNORE, format_ignore_file(DEPLOYMENT_PATTERNS).encode(), is_user_owned=True
)


def export_in_turn(*exports):
    entries = None
    for files in exports:
        history = History(entries)
        ids = track_export(files, history)
        entries = history.entries
    return ids


def test_comments_and_standbys_leave_the_id_alone():
    first = {"a": "# $10\nx\n"}
    assert export_in_turn(first, {"a": "# $20\nx\n", "regions/b/a": "y"}) == export_in_turn(first)


def test_an_edit_that_is_taken_back_supersedes_the_original():
    a, b, c = ({"file": text} for text in "abc")
    ids = export_in_turn(a, b, a)
    assert ids.earlier == (export_in_turn(a).current, export_in_turn(a, b).current)
    assert ids.current.startswith("3-")
    assert ids.current != export_in_turn(a, c, a).current


def test_a_setting_that_no_file_has_changes_the_id():
    on, off = History(), History()
    on.track("setting", "protection", True)
    off.track("setting", "protection", False)
    assert track_export({}, on) != track_export({}, off)


def test_only_the_newest_earlier_ids_are_listed():
    ids = export_in_turn(*({"a": str(number)} for number in range(MAX_EARLIER_IDS + 3)))
    numbers = [int(name.partition("-")[0]) for name in ids.earlier]
    assert numbers == list(range(3, MAX_EARLIER_IDS + 3))


@pytest.mark.parametrize(
    ("existing", "merged"),
    [
        (b"ours", b"# h\na\nb\n\nours"),
        (b"\xef\xbb\xbfa\r\n", b"# h\r\nb\r\n\r\na\r\n"),
        (b"b\nours\na", b"b\nours\na"),
    ],
)
def test_only_missing_patterns_are_added(existing, merged):
    assert add_missing_lines(existing, b"# h\na\nb\n") == merged


@pytest.mark.parametrize(
    ("existing", "ignored"),
    [
        (IGNORE_FILE.data, ["network/plan"]),
        (re.sub(rb"!.*\n", b"", IGNORE_FILE.data), ["network/plan"]),
        (re.sub(rb"!.*\n", b"", IGNORE_FILE.data).replace(b"\n", b"\r\n"), ["network/plan"]),
        (b"/plan\n", ["plan/apply.sh", "network/plan"]),
    ],
    ids=["new", "earlier", "earlier with CRLF", "the team's own"],
)
def test_git_ignores_a_saved_plan_but_no_folder_of_that_name(tmp_path, existing, ignored):
    merged = add_missing_lines(existing, IGNORE_FILE.data)
    assert add_missing_lines(merged, IGNORE_FILE.data) == merged
    (tmp_path / GIT_IGNORE).write_bytes(merged)
    (tmp_path / "plan").mkdir()
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    check = ["git", "check-ignore", "plan/apply.sh", "network/plan"]
    assert subprocess.check_output(check, cwd=tmp_path, text=True).split() == ignored


def test_a_file_name_is_no_wildcard():
    assert build_file_pattern("01/a [*].tfvars") == r"/01/a\ \[\*\].tfvars"


@pytest.mark.parametrize(
    ("name", "text", "is_set"),
    [
        ("backend.tf", '# terraform { backend "s3" {} }', False),
        ("ours.tf", "terraform {\n cloud {}\n}", True),
        ("ours.tofu", 'terraform {\n backend "s3" {}\n}', True),
        ("ours.tf.json", '{"terraform": {"backend": {"s3": {}}}}', True),
        ("ours.tf.json", '{"terraform": [{}, {"cloud": {}}]}', True),
        ("ours.tf.json", '{"locals": {"backend": 1}}', False),
        ("ours.tf.json", "", False),
    ],
)
def test_any_file_of_a_root_module_can_declare_its_backend(tmp_path, name, text, is_set):
    (tmp_path / name).write_text(text)
    files = [OutputFile(each, b"") for each in ("main.tf", "backend.tf", "network/backend.tf")]
    unset = ("network/backend.tf",) if is_set else ("backend.tf", "network/backend.tf")
    assert list_unset_backends(tmp_path, files) == unset


def test_what_a_teardown_needs_is_not_obsolete():
    current = ["main.tf", "regions/a/README.md"]
    obsolete = ["old.tf", "old.yaml", "regions/a/old.yaml"]
    needed = ["network/main.tf", "regions/b/teardown.sh", "cluster.design.yaml"]
    assert list_obsolete_files([*current, *obsolete, *needed], current) == obsolete


def test_a_failed_move_restores_the_folder(tmp_path, monkeypatch):
    folder, rename = tmp_path / "folder", Path.rename
    folder.mkdir()
    for name in "abc":
        (folder / name).write_text(name)

    def fail_at_c(path, target):
        if path.name == "c":
            raise PermissionError
        return rename(path, target)

    monkeypatch.setattr(Path, "rename", fail_at_c)
    with pytest.raises(StorageError):
        replace_files(folder, [FileReplacement("a", b"new", 0o644)], {"b": "1/b", "c": "1/c"})
    assert {path.name: path.read_text() for path in folder.iterdir()} == {n: n for n in "abc"}


def write(folder, files, **options):
    planned = plan_folder_write(folder, files, EXPORT, read_record(folder), **options)
    apply_folder_write(folder, planned)
    return planned.result


def test_git_ignores_what_a_deployment_leaves_except_the_state(tmp_path):
    (tmp_path / GIT_IGNORE).write_text("ours")
    write(tmp_path, [IGNORE_FILE])
    ignored = ["ours", "admin.conf", "a.kubeconfig", "a.pem", "plan", "plan.json"]
    ignored += [f"{NETWORK_MODULE}/plan", f"{NETWORK_MODULE}/.terraform/provider"]
    ignored += [".terraform.tfstate.lock.info", "terraform.tfstate.1798887631.backup"]
    tracked = ["terraform.tfstate", "errored.tfstate", ".terraform.lock.hcl", "docs/plan"]
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    command = ["git", "-c", "core.excludesFile=", "check-ignore", *ignored, *tracked]
    assert subprocess.check_output(command, cwd=tmp_path, text=True).split() == ignored


def test_a_linked_ignore_file_stays_a_link(tmp_path):
    (tmp_path / "shared").touch()
    (tmp_path / GIT_IGNORE).symlink_to("shared")
    assert write(tmp_path, [IGNORE_FILE]).kept == (GIT_IGNORE,)
    assert (tmp_path / GIT_IGNORE).is_symlink()


def test_a_dropped_file_moves_only_within_its_folder(tmp_path):
    folder = tmp_path / "folder"
    folder.mkdir()
    write(folder, [OutputFile("old", b"")])
    (folder / COPIES_FOLDER).symlink_to(tmp_path)
    with pytest.raises(StorageError, match="a symbolic link leads out"):
        replace_files(folder, [], {"old": f"{COPIES_FOLDER}/old"})
    (folder / COPIES_FOLDER).unlink()
    assert write(folder, [], obsolete=["old"]).moved == ("old",)


def test_a_dropped_root_module_stays_whole():
    module = ["main.tf", "unprotect_override.tf.off", "policies/karpenter.json"]
    assert list_obsolete_files([*module, "old.yaml"], ["shop.yaml"]) == ["old.yaml"]
