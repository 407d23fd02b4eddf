"""How large pools must be so that no lost zone leaves too little for the peak."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings

from advisor import plan, presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.design import Design
from tests.unit.random_designs import designs

THREE = ["eu-central-1a", "eu-central-1b", "eu-central-1c"]


def facts(design: Design) -> dict[str, Any]:
    return dict(plan.build(design, bundled()).facts)


def sizes(design: Design) -> dict[str, int]:
    return {each["pool"]: each["size"] for each in facts(design).get("sizes_to_lose_a_zone", ())}


def pool(name: str, **fields: Any) -> dict[str, Any]:
    return {"name": name, "kind": "managed-node-group", "instance_types": ["m6i.2xlarge"]} | fields


def with_pools(*pools: dict[str, Any]) -> Design:
    return paths.replace(presets.load("eks-standard"), {"nodes.pools": list(pools)})


def test_two_of_three_zones_carry_the_peak() -> None:
    # 30 vCPUs at peak; a node of 8 leaves 7.6, so that two zones need four nodes.
    assert sizes(with_pools(pool("a", min=3, desired=3, max=3))) == {"a": 6}


def test_pools_grow_by_the_room_they_have_and_not_past_their_maxima() -> None:
    small, large = pool("a", min=1, desired=1, max=2), pool("b", min=0, desired=6, max=9)
    assert sizes(with_pools(small, large)) == {"a": 2, "b": 5}
    full = pool("b", min=0, desired=2, max=2)
    assert sizes(with_pools(small, full)) == {"a": 3, "b": 3}  # no room left: both go beyond


def test_pools_in_one_zone_and_pools_of_gpus_do_not_grow() -> None:
    fixed = pool("fixed", zones=THREE[:1], min=2, desired=2, max=2)
    training = pool("gpus", instance_types=["g5.xlarge"], min=0, desired=2, max=4)
    assert set(sizes(with_pools(pool("a"), fixed, training))) == {"a"}


@pytest.mark.slow
@settings(suppress_health_check=list(HealthCheck))
@given(designs())
def test_the_sizes_do_what_they_promise(design: Design) -> None:
    wanted = sizes(design)
    changes = {f"nodes.pools[{name}].min": size for name, size in wanted.items()}
    if changes:
        found = facts(paths.replace(design, changes))
        assert found["vcpus_min_without_largest_zone"] >= found["peak_vcpus_on_machines"]
