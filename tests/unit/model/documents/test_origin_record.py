"""The record of given and derived values survives edits, damage and merges of a design file."""

import subprocess

import pytest

from advisor.decisions.registry import registry
from advisor.errors import AdvisorError, DocumentError
from advisor.model import paths
from advisor.model.derived_fields import (
    HELD_TYPES,
    NODE_GROUPS,
    SPOT_SHARE,
    has_derived_architecture,
    list_given_fields,
    record_given_fields,
    update_origin,
)
from advisor.model.design import Design, SetAside
from advisor.model.documents.comments import write_keeping_comments
from advisor.model.documents.document import read_design, write_design

GROUPS = [
    {"name": "web", "instance_types": ["m6a.large"], "min": 3, "desired": 4, "max": 9},
    {"name": "jobs", "instance_types": ["c6a.large"], "min": 3, "desired": 5, "max": 7},
]
GIVEN = {"workload.pods", "placement.region"}
DESIGN = record_given_fields(
    Design.model_validate({"name": "shop", "workload": {"pods": 60}, "nodes": {"pools": GROUPS}}),
    GIVEN,
)
TEXT = write_design(DESIGN)
HEADER = "# Edit this file, and export again.\n"


def edit(*pairs, text=TEXT):
    for old, new in pairs:
        assert old in text
        text = text.replace(old, new, 1)
    return text


def read(text):
    return read_design(text, "shop.yaml")


def answer(design, changes):
    return record_given_fields(paths.replace(design, changes), {*design.origin.given, *changes})


DAMAGED = {
    "a misspelled field": (
        "  given:\n",
        "    - placement.regoin",
        '"placement.regoin" in origin.given',
    ),
    "a number": ("  given:\n", "    - 7", '"7" in origin.given'),
    "a mapping": ("  given:\n", "    - a: b", "\"{'a': 'b'}\" in origin.given"),
    "a later field": ("  derived:\n", "    a.b: x00000000", '"a.b" in origin.derived'),
    "a digest": ("  derived:\n", "    network.hubble: [1]", '"network.hubble" in origin.derived'),
    "a group's field": (
        "  given:\n",
        "    - nodes.pools[web].mni",
        '"nodes.pools[web].mni" in origin.given',
    ),
    "a group's name": (
        "  given:\n",
        "    - nodes.pools[wbe].min",
        '"nodes.pools[wbe].min" in origin.given',
    ),
    "a held field": ("origin:\n", "  held: [nodes.pools]", '"nodes.pools" in origin.held'),
    "no list": ("origin:\n", "  held: yes", "origin.held"),
    "a share": ("origin:\n", "  spot_share: 5", "origin.spot_share"),
    "a version": ("origin:\n", "  rules_version: two", "origin.rules_version"),
    "an earlier answer": (
        "origin:\n",
        "  set_aside: {network.cni: 1}",
        '"network.cni" in origin.set_aside',
    ),
    "its field": ("origin:\n", "  set_aside: {a.b: {}}", '"a.b" in origin.set_aside'),
    "a later key": ("origin:\n", "  chosen_by: me", "origin.chosen_by"),
    "a misspelled key": ("origin:\n", "  hled: []", "origin.hled"),
}


@pytest.mark.parametrize("case", DAMAGED)
def test_a_damaged_entry_is_named_and_the_others_hold(case):
    above, line, subject = DAMAGED[case]
    text = edit((above, f"{above}{line}\n"))
    design = read(text)
    places = [(gap.subject, gap.file, gap.line) for gap in design.origin.gaps]
    assert places == [(subject, "shop.yaml", text.splitlines().index(line) + 1)]
    assert write_design(design) == TEXT


SOUND = {
    "held": f"  held: [autoscaling.engine, '{SPOT_SHARE}', '{HELD_TYPES}']",
    "empty": "  held:",
    "numbers": "  spot_share: 0.5\n  rules_version: 2",
    "set aside": "  set_aside: {network.cni: {implied: [network.hubble]}}",
}


@pytest.mark.parametrize("case", SOUND)
def test_a_sound_entry_is_not_named(case):
    assert read(edit(("origin:\n", f"origin:\n{SOUND[case]}\n"))).origin.gaps == ()


@pytest.mark.parametrize("path", ["nodes.pools", "nodes.pools[].spot_percent", "nodes.pools[web]"])
def test_every_kind_of_given_path_is_read(path):
    design = record_given_fields(DESIGN, {path})
    assert read(write_design(design)).origin == design.origin


def test_the_answer_to_any_question_may_set_others_aside():
    entries = {decision.path: SetAside(implied=("network.cni",)) for decision in registry()}
    design = update_origin(DESIGN, set_aside=entries)
    assert read(write_design(design)) == design


@pytest.mark.parametrize("line", ["exists: maybe", "exsits: true", "assumed: []"])
def test_what_origin_says_of_a_real_cluster_must_be_valid(line):
    with pytest.raises(AdvisorError, match=str(TEXT.splitlines().index("origin:") + 2)):
        read(edit(("origin:\n", f"origin:\n  {line}\n")))


@pytest.mark.parametrize("path", ["control_plane.managed", "etcd.topology", "network.cni"])
def test_no_single_entry_makes_a_design_derived(path):
    assert has_derived_architecture(read(edit((f"    {path}: x", f"    {path}: y"))))


@pytest.mark.parametrize(
    ("count", "last"), [(10, '"a9" in origin.given'), (13, "more of origin (3 in all)")]
)
def test_many_damaged_entries_are_counted(count, last):
    lines = "".join(f"    - a{number}\n" for number in range(count))
    gaps = read(edit(("  given:\n", f"  given:\n{lines}"))).origin.gaps
    assert (len(gaps), gaps[-1].subject) == (min(count, 11), last)


def test_a_file_with_a_damaged_entry_keeps_its_comments():
    text = edit(("  given:\n", "  given:\n    - a.b\n"), ("pods: 60", "pods: 60  # counted"))
    assert write_keeping_comments(read(text), text) == text
    saved = write_keeping_comments(answer(read(text), {"network.flow_logs": True}), text)
    assert "# counted" in saved
    assert (read(saved).network.flow_logs, read(saved).origin.gaps) == (True, ())


def list_group_entries(text):
    given = list_given_fields(read(text)) - GIVEN
    assert NODE_GROUPS in given
    return {path.removeprefix(NODE_GROUPS) for path in given - {NODE_GROUPS}}


RENAMES = {
    "one": ([("name: web", "name: apps")], {"[apps]"}),
    "with an edit": (
        [("name: web", "name: apps"), ("max: 9", "max: 20")],
        {"[apps]", "[apps].max"},
    ),
    "both": ([("name: web", "name: a"), ("name: jobs", "name: b")], {"[a]", "[b]"}),
    "with a given count": (
        [("name: web", "name: apps"), ("  given:\n", "  given:\n    - nodes.pools[web].max\n")],
        {"[apps]", "[apps].max", "[web].max"},
    ),
}


@pytest.mark.parametrize("case", RENAMES)
def test_a_renamed_node_group_keeps_its_record(case):
    pairs, given = RENAMES[case]
    assert list_group_entries(edit(*pairs)) == given


def test_only_one_node_group_takes_over_a_record():
    copy = GROUPS[0] | {"name": "copy", "max": 30}
    groups = [copy, GROUPS[0] | {"name": "apps"}, GROUPS[1]]
    given = list_group_entries(write_design(paths.replace(DESIGN, {NODE_GROUPS: groups})))
    fields = ("", ".instance_types", ".min", ".desired", ".max")
    assert given == {"[apps]", *(f"[copy]{field}" for field in fields)}


def test_a_node_group_with_a_record_takes_over_no_other():
    groups = [GROUPS[1] | {"max": GROUPS[0]["max"]}]
    text = write_design(paths.replace(DESIGN, {NODE_GROUPS: groups}))
    assert list_group_entries(text) == {"[jobs].max"}


CONFLICTS = {
    "merge": ("<<<<<<< HEAD\n  pods: 1\n=======\n  pods: 2\n>>>>>>> theirs\n", 0, "<"),
    "diff3": (
        "<<<<<<< a\n  pods: 1\n||||||| b\n  pods: 3\n=======\n  pods: 2\n>>>>>>> c\n",
        0,
        "<",
    ),
    "a longer marker": ("<<<<<<<<<<<< HEAD\n", 0, "<"),
    "a forgotten base": ("  pods: 1\n||||||| base\n", 1, r"\|"),
    "a forgotten middle": ("  pods: 1\n=======\n", 1, "="),
    "a forgotten end": ("  pods: 1\n>>>>>>> 1a2b3c (design: more pods)\n", 1, ">"),
    "valid YAML": ("<<<<<<< fix: pods\n", 0, "<"),
}


@pytest.mark.parametrize("ending", ["\n", "\r\n"])
@pytest.mark.parametrize("case", CONFLICTS)
def test_a_merge_conflict_is_named_with_its_line(case, ending):
    lines, offset, sign = CONFLICTS[case]
    line = TEXT.splitlines().index("  pods: 60") + 1 + offset
    message = rf"shop.yaml, line {line}: found a merge conflict marker \({sign}{{7}}\)"
    with pytest.raises(DocumentError, match=message):
        read(edit(("  pods: 60\n", lines)).replace("\n", ending).encode())


def test_a_marker_in_a_story_is_text():
    design = paths.replace(DESIGN, {"story": "Title\n=======\n<<<<<<< HEAD\n"})
    assert read(write_design(design)) == design


def merge(tmp_path, header, ours, theirs, *options):
    texts = [write_keeping_comments(each, header + TEXT) for each in (ours, DESIGN, theirs)]
    files = [tmp_path / name for name in ("ours", "base", "theirs")]
    for file, text in zip(files, texts, strict=True):
        file.write_text(text)
    command = ["git", "merge-file", "--stdout", *options, *files]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


@pytest.mark.parametrize("header", ["", HEADER])
def test_git_merges_different_answers_into_the_file_with_both(tmp_path, header):
    first, second = {"goals.rpo_minutes": 5}, {"storage.snapshots": True}
    merged = merge(tmp_path, header, answer(DESIGN, first), answer(DESIGN, second))
    assert merged == header + write_design(answer(DESIGN, first | second))


@pytest.mark.parametrize("kept", [10, 11, 12])
def test_a_merge_may_keep_the_digests_of_both_sides(tmp_path, kept):
    path = "nodes.pools[web].max"
    sides = [record_given_fields(paths.replace(DESIGN, {path: size}), GIVEN) for size in (10, 11)]
    merged = merge(tmp_path, "", *sides, "--union")
    design = read(edit(("max: 10\n      max: 11", f"max: {kept}"), text=merged))
    assert list_given_fields(design) == GIVEN | ({path} if kept == 12 else set())
    assert design.origin.gaps == ()


def test_only_a_digest_may_be_repeated():
    with pytest.raises(DocumentError, match='duplicate key "held"'):
        read(edit(("origin:\n", "origin:\n  held: []\n  held: []\n")))


def test_a_field_that_either_side_gave_is_given():
    text = edit(("  given:\n", "  given:\n    - network.cni\n    - workload.pods\n"))
    assert list_given_fields(read(text)) == GIVEN | {"network.cni"}


def test_the_order_of_the_answers_does_not_show_in_the_file():
    entries = [(path, SetAside(implied=("network.hubble",))) for path in sorted(GIVEN)]
    first, second = (update_origin(DESIGN, set_aside=dict(e)) for e in (entries, entries[::-1]))
    assert write_design(first) == write_design(second)


def test_an_edit_of_a_commented_file_keeps_the_spelling_of_the_other_entries():
    text = edit(("pods: 60", "pods: 60  # counted"))
    saved = write_keeping_comments(answer(DESIGN, {"network.cni": "cilium"}), text)
    assert {line for line in text.splitlines() if "nodes.pools" in line} <= set(saved.splitlines())


@pytest.mark.slow
def test_a_comment_keeps_a_field_that_returns_to_its_default():
    design = record_given_fields(paths.replace(DESIGN, {"network.flow_logs": True}), GIVEN)
    text = edit(("  flow_logs:", "  # audit\n  flow_logs:"), text=write_design(design))
    assert "  # audit\n  flow_logs: false\n" in write_keeping_comments(DESIGN, text)
