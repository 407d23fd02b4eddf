"""Formatting is no edit of a generated file, and everything else is."""

import json
import re

import pytest

from advisor.errors import AdvisorError
from advisor.store.content_digests import compute_content_digest, has_same_content
from advisor.store.output_folder import (
    RECORD,
    EditedFilesError,
    OutputFile,
    OutputKind,
    write_output_folder,
)

KIND = OutputKind("export", re.compile("never"), keeps_edits=True)


@pytest.mark.parametrize(
    ("name", "one", "other"),
    [
        ("a.yaml", "a:\n- b: 1  # é\n  c: x # d", "\ufeff---\r\na: [{b: 1, #é\r\n c: 'x'}] # d"),
        ("a.yaml", "a: 1\nb: ~\nc: True", "c: true\nb:\na: 1\n---\n"),
        ("a.yaml", "a: >-\n  b\n  # c\n", 'a: "b # c"'),
        ("a.yaml", "a: &x [1]\nb: *x\nc: &y d\ne: *y", "a: [1]\nb: [1]\nc: d\ne: d"),
        ("a.yaml", "[10.0.0.1, 3d, !Ref a]", "['10.0.0.1', '3d', !Ref 'a']"),
        ("a.yaml", "a: 1\n---\n# Part: b\nb: 1", "a: 1\n# Part: b\n---\nb: 1"),
        ("a.json", '{"a": [1], "b": 2}', '{\n\t"b": 2,"a":[ 1 ]}'),
        ("a.md", "- *a* b\\_c\n\n|a|b|\n|--|-:|", "*   _a_\n    b_c\n\n| a | b |\n| --- | --: |"),
        ("a.md", "1. a\n2. https://a.test", "1. a\n1. <https://a.test>"),
    ],
)
def test_formatting(name, one, other):
    assert has_same_content(name, one.encode(), other.encode())


@pytest.mark.parametrize(
    ("name", "one", "other"),
    [
        *(("a.yaml", f"a: {v}", f"a: '{v}'") for v in ("1.30", "no", "007", "true", "2012-10-17")),
        ("a.yaml", "a:\n  b: 1\n  c: 1", "a:\n  b: 1\nc: 1"),
        ("a.yaml", "[a, b]", "[b, a]"),
        ("a.yaml", "a: []", "a: {}"),
        ("a.yaml", "a: 1\na: 2", "a: 2\na: 1"),
        ("a.yaml", "a: !Ref b", "a: !Sub b"),
        ("a.yaml", "a: !And [b]", "a: !Or [b]"),
        ("a.yaml", "a: 1", "a: 1 # why"),
        ("a.yaml", "a: |\n  b\n", "a: | # why\n  b\n"),
        ("a.yaml", "a: |\n  b\n  c\n", "a: |\n  b\n    c\n"),
        ("a.yaml", "# Part: b\na: 1\n---\nb: 1", "a: 1\n---\n# Part: b\nb: 1"),
        ("a.yaml", "a: [", "a:  ["),
        ("a.json", '{"a": 1}', '{"a": "1"}'),
        ("a.md", "Run `a -b`.", "Run `a --b`."),
        ("a.sh", "a b", "a  b"),
    ],
)
def test_edits(name, one, other):
    assert not has_same_content(name, one.encode(), other.encode())


@pytest.mark.parametrize("data", [b"[" * 200 + b"]" * 200, b"a: *b", b"\xff", b"\0"])
def test_unreadable_yaml_has_no_digest(data):
    assert compute_content_digest("a.yaml", data) is None


def write(folder, name, text):
    return write_output_folder(folder, [OutputFile(name, text.encode())], KIND)


def test_a_reformatted_file_stays_until_its_content_changes(tmp_path):
    file = tmp_path / "a.yaml"
    write(tmp_path, file.name, "a: [1]")
    file.write_text("a:\n- 1")
    assert not write(tmp_path, file.name, "a: [1]").kept
    assert file.read_text() == "a:\n- 1"
    assert not write(tmp_path, file.name, "a: [2]").copied
    assert file.read_text() == "a: [2]"
    file.write_text("a:\n- 2")
    for _ in range(2):
        assert not write(tmp_path, "b.yaml", "b: 1").edited_leftovers


def test_markdown_is_copied_if_the_record_cannot_tell(tmp_path):
    write(tmp_path, "a.md", "- a")
    (tmp_path / "a.md").write_text("- ours")
    with pytest.raises(EditedFilesError):
        write(tmp_path, "a.md", "- b")
    record = json.loads((tmp_path / RECORD).read_text())
    (tmp_path / RECORD).write_text(json.dumps({"sha256": record["sha256"]}))
    assert write(tmp_path, "a.md", "- b").copied == ("a.md",)


def test_a_directory_is_not_kept_as_an_edit_of_a_file(tmp_path):
    file = tmp_path / "a.yaml"
    write(tmp_path, file.name, "a: 1")
    file.unlink()
    file.mkdir()
    with pytest.raises(AdvisorError, match=file.name):
        write(tmp_path, file.name, "a: 1")


def test_a_leftover_that_became_a_directory_counts_as_edited(tmp_path):
    file = tmp_path / "a.yaml"
    write(tmp_path, file.name, "a: 1")
    file.unlink()
    file.mkdir()
    with pytest.raises(EditedFilesError, match="no longer generated"):
        write(tmp_path, "b.yaml", "b: 1")
