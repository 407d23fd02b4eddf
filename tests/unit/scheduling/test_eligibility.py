"""Which nodes a pod may use, and how many nodes its pods need at least."""

from __future__ import annotations

from typing import Any

import pytest

from advisor.model.sections.infrastructure import Taint
from advisor.scheduling import count_nodes_at_least, is_eligible, list_eligible_zones
from tests.unit.scheduling.clusters import pods, template

LABELS = {"kubernetes.io/arch": ("amd64",), "generation": ("6",), "set-at-boot": ()}


@pytest.mark.parametrize(
    ("key", "operator", "values", "expected"),
    [
        ("kubernetes.io/arch", "In", ["amd64", "arm64"], True),
        ("kubernetes.io/arch", "In", ["arm64"], False),
        ("kubernetes.io/arch", "NotIn", ["amd64"], False),
        ("team", "NotIn", ["a"], True),
        ("team", "Exists", [], False),
        ("team", "DoesNotExist", [], True),
        ("generation", "DoesNotExist", [], False),
        ("generation", "Gt", ["5"], True),
        ("generation", "Lt", ["6"], False),
        ("set-at-boot", "In", ["anything"], True),
    ],
)
def test_node_selector_operators(
    key: str, operator: str, values: list[str], expected: bool
) -> None:
    selector = [{"key": key, "operator": operator, "values": values}]
    assert (
        is_eligible(pods("a", 1, node_selector=selector).shape, template(labels=LABELS)) == expected
    )


@pytest.mark.parametrize(
    ("toleration", "expected"),
    [
        ({}, True),
        ({"key": "team"}, True),
        ({"key": "team", "value": "ml"}, True),
        ({"key": "team", "value": "web"}, False),
        ({"key": "other"}, False),
        ({"effect": "NoExecute"}, False),
    ],
)
def test_tolerations(toleration: dict[str, Any], expected: bool) -> None:
    tainted = template(taints=(Taint(key="team", value="ml"),))
    assert is_eligible(pods("a", 1, tolerations=[toleration]).shape, tainted) == expected


def test_one_node_affinity_term_is_enough() -> None:
    terms = [
        {"requirements": [{"key": "topology.kubernetes.io/zone", "values": [zone]}]}
        for zone in ("a", "c", "x")
    ]
    assert list_eligible_zones(pods("a", 1, node_affinity=terms).shape, template()) == ("a", "c")


def test_bound_counts_whole_pods_and_anti_affinity() -> None:
    assert count_nodes_at_least([pods("a", 5, cpu=2000), pods("b", 4, cpu=2000)], template()) == 9
    assert count_nodes_at_least([pods("a", 5, one_per_node=True)], template()) == 5
    assert count_nodes_at_least([pods("a", 100, cpu=10)], template()) == 2
    assert count_nodes_at_least([pods("a", 1, memory=24_576)], template()) is None
