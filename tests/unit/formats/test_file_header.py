"""The header of a main file that is exported alone."""

import re
from itertools import takewhile

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.coverage import State
from advisor.formats.writing import export
from advisor.model.paths import replace
from tests.support.exported_folders import PRESET_TARGETS


def read_header(exported):
    comment = exported.header_comment or exported.text
    return list(takewhile(lambda line: line.startswith("#"), comment.splitlines()))


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("preset", "target"), PRESET_TARGETS)
def test_the_header_is_short_and_describes_only_its_file(preset, target):
    exported = export(target, presets.load(preset), bundled())
    lines = read_header(exported)
    header, body = "\n".join(lines), "\n".join(exported.text.splitlines()[len(lines) :])
    assert len(lines) <= 20
    assert "-o DIR" in lines[-1]
    assert "#   $ " in header or "cannot be deployed alone" in header
    assert not [f.name for f in (*exported.files, *exported.deployment_files) if f.name in header]
    for placeholder in exported.placeholders:
        assert (placeholder.field in header) == (placeholder.text in body)
    lost = [each.path for each in exported.coverage if each.state is State.NOT_EXPRESSIBLE]
    assert re.findall(r"Not exported: ([^ ,\n]+\w)", header) == lost[:1]


def test_a_long_title_and_notes_do_not_lengthen_the_header():
    notes = {f"topic{number}": f"note {number}" for number in range(30)}
    design = replace(presets.load("ha-kops"), {"title": "word " * 20, "notes": notes})
    exported = export("kops", design, bundled())
    assert len(read_header(exported)) <= 20
    assert all(note in exported.text for note in notes.values())
