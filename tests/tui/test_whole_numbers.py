"""However small the picture is, each of its numbers is whole or absent."""

import re
from dataclasses import replace
from decimal import Decimal
from functools import cache

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from textual.content import Content

from advisor import presets
from advisor.catalog import bundled
from advisor.plan.addresses.table import build_address_table
from advisor.report.architecture import describe_architecture
from advisor.report.architecture.model import Member, PartCost
from advisor.tui.picture import build_picture, render_picture
from advisor.tui.picture.addresses import render_address_plan
from advisor.tui.picture.cells import COUNT, ZoneColumns
from advisor.tui.rendering.wrapping import cut_text, wrap_text

NUMBERS = re.compile(r"\d+(?:[,./]\d+)*")
COUNTS = st.integers(1, 9) | st.integers(10, 20_000)


@pytest.fixture(scope="module")
def build_architecture(judge):
    """Build a cluster with one node group, which has ``count`` nodes in each AZ."""
    base = describe_architecture(judge(presets.load("ha-kops")))
    (workers,) = (part for part in base.parts if part.node_groups)

    def build(count, zones=3, usd=0):
        names = [f"eu-west-1{letter}" for letter in "abcdef"[:zones]]
        part = replace(
            workers,
            title="workers-2024",
            members=tuple(Member(name, count, "") for name in names),
            cost=PartCost(Decimal(usd)),
        )
        columns = tuple(base.zones[0]._replace(name=name) for name in names)
        return base._replace(parts=(part,), zones=columns)

    return build


def list_numbers(lines):
    return {number for line in lines for number in NUMBERS.findall(line.plain)}


@pytest.mark.long
@given(COUNTS, COUNTS, st.integers(1, 6), st.integers(0, 10**7), st.integers(8, 130))
@example(count=12, before=12, zones=3, usd=4035, width=37)
@example(count=2, before=2, zones=6, usd=4035, width=14)
def test_no_number_of_the_architecture_is_cut(build_architecture, count, before, zones, usd, width):
    picture = build_picture(
        build_architecture(count, zones, usd), build_architecture(before, zones)
    )
    lines = render_picture(picture, width, 30)
    whole = list_numbers(render_picture(picture, 400, 30)) | {str(count)}
    assert list_numbers(lines) <= whole
    assert max(line.cell_length for line in lines) <= width
    for line in lines:
        for cell in re.findall(r"│([^│]*)", line.plain)[::2]:
            digits = re.match(r" ?■? ?(\d+)", cell)
            assert (int(digits[1]) if digits else cell.count("■")) in (count, 0)


@cache
def build_table():
    return build_address_table(presets.load("eks-standard"), bundled())


@given(st.integers(8, 130), st.integers(1, 30))
def test_no_number_of_the_address_plan_is_cut(width, height):
    table = build_table()
    whole = list_numbers(render_address_plan(table, 1000, 100))
    lines = render_address_plan(table, width, height)
    counts_of_omitted_ranges = {str(count) for count in range(len(table.ranges))}
    assert list_numbers(lines) <= whole | counts_of_omitted_ranges
    assert all(line.cell_length <= width for line in lines)


@pytest.mark.parametrize(
    ("width", "count", "before", "expected"),
    [
        (10, 12, 9, "■ 12 +3"),
        (9, 12, 9, "■ 12"),
        (6, 12, 12, "■ 12"),
        (5, 12, 12, "■12"),
        (5, 120, 120, "120"),
        (5, 1200, 1200, "…"),
    ],
)
def test_a_narrow_cell_gives_up_the_count_last(build_architecture, width, count, before, expected):
    picture = build_picture(build_architecture(count, 1), build_architecture(before, 1))
    line = ZoneColumns(picture.columns, width).draw_row(picture.rows[0])
    assert line.plain.strip("│ ") == expected


@pytest.mark.parametrize(
    ("text", "width", "expected"),
    [
        ("cost 1,234", 10, "cost 1,234"),
        ("cost 1,234", 9, "cost …"),
        ("12 nodes", 3, "12…"),
        ("12 nodes", 2, "…"),
        ("12 nodes", 1, "…"),
        ("12 nodes", 0, ""),
        ("in 10.0.0.0/16", 13, "in …"),
        ("│■ ■ ■│", 5, "│…"),
        ("│■ 12│", 4, "│…"),
    ],
)
def test_text_is_cut_before_a_number(text, width, expected):
    assert cut_text(Content(text), width, whole=COUNT).plain == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [("abc=1234", ["abc=", "1234"]), ("abcdefgh", ["abcdef", "gh"]), ("1234567 a", ["…"])],
)
def test_a_long_word_is_not_wrapped_within_a_number(text, expected):
    assert [line.plain for line in wrap_text(Content(text), 6, 3)] == expected
