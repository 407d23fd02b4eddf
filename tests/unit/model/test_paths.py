"""An edit of a design shares the long lists that it does not change."""

import pytest

from advisor import presets
from advisor.model import paths


@pytest.mark.parametrize(
    ("path", "value", "is_shared"),
    [("workload.pods", 7, True), ("workload.shapes[web].replicas", 7, False)],
)
def test_pod_shapes_are_copied_only_if_they_change(path, value, is_shared):
    shapes = [{"name": "web", "replicas": 2, "cpu_millicores": 100, "memory_mib": 128}]
    before = paths.replace(presets.load("dev"), {"workload.shapes": shapes})
    after = paths.replace(before, {path: value})
    assert paths.get(after, path) == value
    assert (after.workload.shapes[0] is before.workload.shapes[0]) is is_shared
    assert paths.replace(after, {path: paths.get(before, path)}) == before
