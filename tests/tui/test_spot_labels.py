"""A Spot percentage says whether it is of all nodes or of one node group."""

from advisor import presets
from advisor.model import paths
from advisor.report.summary.comparison_decisions import _describe_node_groups


def test_the_percentage_of_a_node_group_names_its_base():
    changes = {"nodes.pools[0].spot_percent": 70, "nodes.pools[0].on_demand_base": 3}
    design = paths.replace(presets.load("ha-kops"), changes)
    assert "70% Spot in this group above 3 On-Demand" in _describe_node_groups(design)
