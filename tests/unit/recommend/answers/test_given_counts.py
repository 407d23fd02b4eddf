"""Which given node counts keep a design too small."""

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.derived_fields import record_given_fields
from advisor.recommend.answers.given_counts import list_undersized_groups
from advisor.sizing.counts import resize_node_groups

MAX = "nodes.pools[workers].max"


@pytest.fixture(scope="module")
def sized():
    return resize_node_groups(presets.load("eks-standard"), bundled())


def grow(design):
    return paths.replace(design, {"workload.cpu_requests_vcpus": 400})


def test_only_the_given_count_is_named_with_the_counts_of_a_derivation(sized):
    design = record_given_fields(grow(sized), {MAX})
    (group,) = list_undersized_groups(design, bundled())
    assert (group.name, group.given) == ("workers", {"max": paths.get(sized, MAX)})
    assert group.needed["max"] == paths.get(resize_node_groups(design, bundled()), MAX)


def test_a_count_that_is_high_enough_is_not_raised(sized):
    design = record_given_fields(paths.replace(grow(sized), {MAX: 1_000}), {MAX})
    (group,) = list_undersized_groups(design, bundled())
    assert list(group.needed) == ["min", "desired"]


def test_a_group_that_is_large_enough_is_not_named(sized):
    assert list_undersized_groups(record_given_fields(sized, {MAX}), bundled()) == []


def test_derived_counts_are_not_named(sized):
    assert list_undersized_groups(record_given_fields(grow(sized), ()), bundled()) == []


def test_a_design_without_a_record_names_none(sized):
    assert list_undersized_groups(grow(sized), bundled()) == []
