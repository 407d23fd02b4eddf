"""Names of a file, as names that a design can hold."""

from __future__ import annotations

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from advisor.catalog.snapshot import bundled
from advisor.formats import importer
from advisor.formats.reader_context import reserve_unique_name, slugify_name
from advisor.model.sections.infrastructure import NodePool


@given(st.lists(st.text(alphabet="aB7-_é.", max_size=80), max_size=8))
def test_every_name_is_one_that_a_design_can_hold_and_none_stands_twice(names: list[str]) -> None:
    taken: set[str] = set()
    made = [reserve_unique_name(slugify_name(name) or "pool", taken) for name in names]
    assert len(set(made)) == len(names)
    for name in made:
        assert NodePool(name=name).name == name
        assert not name.isdecimal()


def test_a_group_whose_name_is_a_number_is_its_own_pool() -> None:
    config = {
        "apiVersion": "eksctl.io/v1alpha5", "kind": "ClusterConfig",
        "metadata": {"name": "shop", "region": "eu-central-1"},
        "managedNodeGroups": [{"name": "web"}, {"name": "0"}],
    }  # fmt: skip
    read = importer.import_file(
        json.dumps(config).encode(), "cluster.yaml", catalog=bundled(), source="eksctl"
    )
    assert [pool.name for pool in read.design.nodes.pools] == ["web", "pool-0"]


@pytest.mark.parametrize("text", ["", "--", "_!"])
def test_what_has_no_letter_or_digit_has_no_name(text: str) -> None:
    assert slugify_name(text) == ""


@pytest.mark.parametrize(
    ("text", "name"), [("a--b", "a--b"), ("My - Shop", "my-shop"), ("a.b_c", "a-b-c")]
)
def test_a_name_that_a_design_can_hold_stays_as_it_is(text: str, name: str) -> None:
    assert slugify_name(text) == name
