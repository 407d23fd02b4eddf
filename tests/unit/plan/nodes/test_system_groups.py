"""A node group can host the add-ons without being reserved for them."""

import pytest

from advisor import presets
from advisor.model import paths
from advisor.plan.nodes.node_groups import hosts_addons, is_reserved_for_addons

LABELED = {"labels": {"node-role": "system"}}
TAINTED = {"taints": [{"key": "CriticalAddonsOnly", "effect": "NoSchedule"}]}


def build_design(*groups):
    pools = [{"name": "first", "min": 2, "desired": 2, "max": 4, **group} for group in groups]
    return paths.replace(presets.load("dev"), {"nodes.pools": pools})


@pytest.mark.parametrize(
    ("settings", "hosts", "is_reserved"),
    [
        pytest.param({}, False, False, id="workers"),
        pytest.param({"name": "ng-system"}, True, True, id="named"),
        pytest.param({"name": "filesystem"}, False, False, id="part of a word"),
        pytest.param({"name": "ng-system-a"}, True, True, id="named, with an AZ"),
        pytest.param({"name": "system-eu-central-1a"}, True, True, id="named, with a Region"),
        pytest.param({"name": "kube-system-arm64-v2"}, True, True, id="named, with a revision"),
        pytest.param({"name": "billing-system"}, False, False, id="an application's system"),
        pytest.param({"name": "ng-a"}, False, False, id="only generic parts"),
        pytest.param(TAINTED, True, True, id="tainted"),
        pytest.param({**LABELED, "max": 2}, True, True, id="labeled and fixed"),
        pytest.param(LABELED, True, False, id="labeled workers that scale"),
        pytest.param({"always_on": True}, True, False, id="workers that never stop"),
    ],
)
def test_a_group_beside_another(settings, hosts, is_reserved):
    design = build_design(settings, {"name": "other"})
    group = design.nodes.pools[0]
    assert (hosts_addons(group), is_reserved_for_addons(group, design)) == (hosts, is_reserved)


def test_the_only_group_runs_the_workload_too():
    design = build_design({"name": "system"})
    assert not is_reserved_for_addons(design.nodes.pools[0], design)
