"""An edit of a file reaches the user's copy of its design without losing their answers."""

from __future__ import annotations

from advisor import presets
from advisor.model import paths
from advisor.model.documents.design_merge import merge_designs

BASE = presets.load("eks-standard")


def test_edit_and_answers_are_combined():
    edited = paths.replace(BASE, {"kubernetes.version": "1.34"})
    own = paths.replace(BASE, {"kubernetes.version": "1.35", "goals.monthly_budget_usd": 900})
    merged = merge_designs(BASE, edited, own)
    assert (merged.kubernetes.version, merged.goals.monthly_budget_usd) == ("1.34", 900)


def test_renamed_node_group_keeps_its_answers():
    edited = paths.replace(BASE, {"nodes.pools[0].max": 40, "nodes.pools[0].name": "workers-2"})
    own = paths.replace(BASE, {"nodes.pools[0].labels": {"team": "web"}})
    [pool] = merge_designs(BASE, edited, own).nodes.pools
    assert (pool.name, pool.max, pool.labels) == ("workers-2", 40, {"team": "web"})
