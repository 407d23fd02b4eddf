"""Either something can run the first add-ons, or ``check`` reports an error."""

from __future__ import annotations

import random
from typing import Any

import pytest

from advisor import presets
from advisor.addons import capacity
from advisor.model import paths
from advisor.model.design import Design
from tests.rules.rule_file import judged, whole_book
from tests.support.design_corpus import errors

CAPACITY_RULES = {"NODE-006", "NODE-044", "NODE-051", "NODE-055", "NODE-073", "NODE-089"}


def draw_pool(name: str, luck: random.Random) -> dict[str, Any]:
    size = luck.choice([0, 0, 2])
    system = luck.choice(["linux", "linux", "windows"])
    return {
        "name": name,
        "kind": luck.choice(["managed-node-group", "self-managed", "karpenter", "fargate"]),
        "min": size,
        "desired": size,
        "max": luck.choice([size, 4]),
        "os": system,
        "image_family": "windows" if system == "windows" else "al2023",
    }


def draw_design(luck: random.Random) -> Design:
    changes = {
        "provisioner.tool": luck.choice(["cloudformation", "eksctl", "terraform"]),
        "provisioner.version": None,
        "autoscaling.engine": luck.choice(["cluster-autoscaler", "karpenter", "none"]),
        "autoscaling.karpenter.runs_on": luck.choice(["fargate", "node-group"]),
        "nodes.pools": [draw_pool(name, luck) for name in "ab"[: luck.randint(1, 2)]],
    }
    return paths.replace(presets.load("spot-saver"), changes)


def can_run_addons(design: Design) -> bool:
    return bool(
        capacity.list_static_pools(design)
        or capacity.is_fargate_only(design)
        or capacity.runs_karpenter_on_fargate(design)
    )


@pytest.mark.long
def test_an_eks_cluster_without_capacity_for_its_addons_is_an_error() -> None:
    luck = random.Random(1)
    outcomes = set()
    for _ in range(120):
        design = draw_design(luck)
        found = errors(judged(whole_book(), design))
        if can_run_addons(design):
            assert "NODE-089" not in found, design.nodes
        else:
            assert found & CAPACITY_RULES, (design.autoscaling, design.nodes)
        outcomes.add((can_run_addons(design), "NODE-089" in found))
    assert outcomes == {(True, False), (False, False), (False, True)}
