"""A NodePool's counts are named for what they mean in the exported files."""

import pytest

from advisor import presets
from advisor.actions.export_history.field_changes import FieldChange
from advisor.report.changes.node_pool_counts import name_exported_setting, omit_repeated_minimums

WORKERS = "nodes.pools[workers]"


@pytest.mark.parametrize(
    ("preset", "field", "title"),
    [
        ("spot-saver", "desired", "Expected node count"),
        ("spot-saver", "max", "Nodes within the CPU limit"),
        ("ha-kops", "desired", "Desired node count"),
    ],
)
def test_only_a_node_pool_has_other_titles(preset, field, title):
    assert name_exported_setting(presets.load(preset), f"{WORKERS}.{field}") == f"{title} (workers)"


@pytest.mark.parametrize(
    ("preset", "minimum", "is_listed"),
    [("spot-saver", 24, False), ("spot-saver", 20, True), ("ha-kops", 24, True)],
)
def test_a_minimum_that_repeats_the_expected_count_is_left_out(preset, minimum, is_listed):
    changes = [
        FieldChange(f"{WORKERS}.min", 17, minimum),
        FieldChange(f"{WORKERS}.desired", 17, 24),
    ]
    listed = omit_repeated_minimums(changes, presets.load(preset))
    assert listed == (changes if is_listed else changes[1:])
