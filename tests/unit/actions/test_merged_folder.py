"""Tell what git has merged in an exported folder from what someone wrote there."""

import pytest

from advisor import presets
from advisor.actions.export.folder_files import resolve_merge
from advisor.actions.export_history.earlier_export import EarlierExport
from advisor.actions.export_history.merged_folder import (
    choose_replacement,
    join_export_records,
    join_folder_records,
)
from advisor.actions.export_history.record import ExportRecord
from advisor.formats.exporting.history import HistoryEntry
from advisor.formats.input_files import DESIGN_FILE
from advisor.model import paths
from advisor.store.merge_conflicts import split_conflict_sides
from advisor.store.output_folder import FolderRecord, OutputFile, Replace, hash_content

OURS, THEIRS, NEW = "a: 2\nb: 1\nc: 1\n", "a: 1\nb: 2\nc: 1\n", "a: 2\nb: 2\nc: 1\n"
CONFLICT = "<<<<<<< HEAD\na: 2\nb: 1\n=======\na: 1\nb: 2\n>>>>>>> theirs\nc: 1\n"


@pytest.mark.parametrize(
    ("text", "sides"),
    [
        (CONFLICT, (OURS, THEIRS)),
        (CONFLICT.replace("=======", "||||||| base\na: 1\nb: 1\n======="), (OURS, THEIRS)),
        (
            CONFLICT.replace("\n", "\r\n"),
            (OURS.replace("\n", "\r\n"), THEIRS.replace("\n", "\r\n")),
        ),
        ("Title\n=======\n" + CONFLICT, ("Title\n=======\n" + OURS, "Title\n=======\n" + THEIRS)),
        (OURS, ()),
        (CONFLICT.replace(">>>>>>> theirs\n", ""), ()),
        (CONFLICT.replace("<<<<<<<", "<<<<<<<<"), ()),
    ],
)
def test_conflict_markers_split_a_file_into_its_sides(text, sides):
    assert split_conflict_sides(text) == sides


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        pytest.param(CONFLICT, Replace.ALWAYS, id="conflict"),
        pytest.param(OURS, Replace.ALWAYS, id="resolved to one side"),
        pytest.param(NEW, Replace.ALWAYS, id="merged cleanly"),
        pytest.param(NEW + "d: 1\n", Replace.NEVER, id="added line"),
        pytest.param(NEW + "c: 1\n", Replace.NEVER, id="repeated line"),
        pytest.param(NEW.replace("c: 1\n", ""), Replace.NEVER, id="removed line"),
        pytest.param(OURS + "d: 1\n", Replace.IF_UNEDITED, id="edit that lacks a change"),
        pytest.param(CONFLICT + "d: 1\n", Replace.IF_UNEDITED, id="edit beside a conflict"),
        pytest.param(
            CONFLICT.replace("a: 1", "a: 3"), Replace.IF_UNEDITED, id="edit in a conflict"
        ),
    ],
)
def test_a_merged_file_is_replaced_only_without_manual_edits(found, expected):
    file = OutputFile("cluster.yaml", NEW.encode())
    assert choose_replacement(file, found.encode(), [OURS, THEIRS]) is expected


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        pytest.param(NEW + "c: 1\n", Replace.ALWAYS, id="a line of each side"),
        pytest.param(NEW + "c: 1\n" * 2, Replace.NEVER, id="a line more than both have"),
        pytest.param(OURS + "d: 1\n", Replace.IF_UNEDITED, id="a new line"),
    ],
)
@pytest.mark.parametrize("script", ["change.sh", "apply.sh", "apply/steps.sh"])
def test_both_sides_can_add_the_same_line_to_the_change_script(script, found, expected):
    file = OutputFile(f"regions/eu-west-1/{script}", NEW.encode())
    assert choose_replacement(file, found.encode(), [OURS, THEIRS]) is expected


def test_a_file_is_unedited_if_it_has_the_digest_of_either_side():
    ours, theirs = hash_content(b"ours"), hash_content(b"theirs")
    sides = [
        FolderRecord({"export": {"a": ours, "b": ours, "c": ours}}),
        FolderRecord({"export": {"a": theirs, "b": theirs, "d": theirs}, "upgrade": {"e": ours}}),
    ]
    joined = join_folder_records(sides, "export", {"a": b"theirs", "b": b"edited"})
    exported = {"a": theirs, "b": ours, "c": ours, "d": theirs}
    assert joined.digests == {"export": exported, "upgrade": {"e": ours}}


def entry(digest="1", *, changed=False, current=True):
    return (HistoryEntry("group", "workers", digest, changed, current),)


@pytest.mark.parametrize(
    ("one", "other", "expected"),
    [
        (entry(), entry(), entry()),
        (entry(), (), entry(changed=True)),
        (entry(), entry(changed=True), entry(changed=True)),
        (entry(), entry(changed=True, current=False), entry(changed=True)),
        (entry(current=False), entry(current=False), entry(current=False)),
        (entry(), entry("2"), entry("merged", changed=True)),
    ],
)
def test_the_steps_after_a_merge_apply_to_a_cluster_of_either_side(one, other, expected):
    design = presets.load("dev")
    for histories in ((one, other), (other, one)):
        regional = [ExportRecord("kops", design, history, {}) for history in histories]
        sides = [ExportRecord("kops", design, r.history, {"eu-west-1": r}) for r in regional]
        joined = join_export_records(*sides, design)
        assert joined.history == joined.regions["eu-west-1"].history == expected


def test_the_merged_design_is_compared_with_one_that_has_neither_change():
    base = presets.load("dev")
    changes = [{"network.flow_logs": True}, {"nodes.pools[0].max": 40}]
    sides = [
        ExportRecord("kops", paths.replace(base, change), (), {}, edited_fields=tuple(change))
        for change in changes
    ]
    joined = join_export_records(*sides, paths.replace(base, changes[0] | changes[1]))
    assert joined.design == base
    assert joined.edited_fields == ("network.flow_logs", "nodes.pools[0].max")


def test_a_merge_decides_nothing_about_the_files_that_the_user_edits(tmp_path):
    for name in (DESIGN_FILE, "backend.tf", "cluster.yaml"):
        (tmp_path / name).write_text(NEW)
    earlier = EarlierExport(
        tmp_path, None, None, [{"cluster.yaml": OURS}, {"cluster.yaml": THEIRS}]
    )
    files = [OutputFile(DESIGN_FILE, b""), OutputFile("backend.tf", b"", is_user_owned=True)]
    for file in (*files, OutputFile("missing.yaml", b"")):
        assert resolve_merge(file, earlier) == file
    generated = OutputFile("cluster.yaml", NEW.encode())
    assert resolve_merge(generated, earlier).replace is Replace.ALWAYS
    assert resolve_merge(generated, EarlierExport(tmp_path, None, None)) == generated


def test_templates_count_as_earlier_files_even_without_a_record(tmp_path):
    names = ["aws/addons.yaml", "shop-endpoints.yaml", "regions/eu-west-1/aws/backups.yaml"]
    for name in (*names, "notes.yaml"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    assert EarlierExport(tmp_path, None, None).list_files() == names


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        ("a:\n    b: 1\n    c: 1\n", Replace.ALWAYS),
        ("a:\n    b: 1\n    c: 1\n    d: 1\n", Replace.IF_UNEDITED),
        ("a:\n    b: 1\n# ours\n", Replace.NEVER),
        ("<<<<<<< a\na: {b: 1, c: 1}\n=======\na: {b: 1, d: 1}\n>>>>>>> b\n", Replace.WITH_COPY),
    ],
)
def test_a_merged_file_that_was_reformatted(found, expected):
    sides = ["a:\n  b: 1\n  c: 1\n", "a:\n  b: 1\n  d: 1\n"]
    assert (
        choose_replacement(OutputFile("a.yaml", b"a:\n  b: 1\n"), found.encode(), sides) is expected
    )
