"""Options that need another provisioner, and the short path."""

import pytest

from advisor import decisions, presets
from advisor.catalog import bundled
from advisor.model import paths
from tests.unit.decisions.test_decisions import contradictions

TOPOLOGY = decisions.find_decision_by_id("etcd-topology")


@pytest.mark.parametrize(
    ("preset", "labels"),
    [
        (
            "ha-kops",
            [
                "Stacked",
                "External (switches to cloudformation)",
                "Managed by AWS (switches to EKS with eksctl)",
            ],
        ),
        (
            "eks-standard",
            [
                "Managed by AWS",
                "Stacked (switches to kops)",
                "External (switches to cloudformation)",
            ],
        ),
    ],
)
def test_every_etcd_topology_is_offered_with_the_tool_it_needs(preset, labels):
    design = presets.load(preset)
    assert decisions.is_offered(TOPOLOGY, design)
    offered = decisions.list_offered_options(TOPOLOGY, design, bundled())
    assert [option.full_label for option in offered] == labels


def test_searches_and_reports_keep_to_the_current_tool():
    design = presets.load("ha-kops")
    assert not decisions.applies_to(TOPOLOGY, design)
    assert [each.value for each in decisions.options(TOPOLOGY, design, bundled())] == ["stacked"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("preset", presets.names())
def test_an_option_that_switches_the_tool_gives_a_consistent_design(preset):
    design, switched = presets.load(preset), 0
    for decision in decisions.list_offered_decisions(design):
        pool = design.nodes.pools[0].name if decision.pool else None
        if decision.options_from or not decisions.is_offered(decision, design, pool):
            continue
        for option in decisions.list_offered_options(decision, design, bundled(), pool):
            if not option.switches_to:
                continue
            patch = decisions.build_offered_answer_patch(decision, option.value, design, pool)
            after = paths.replace(design, patch)
            assert paths.get(after, decision.path.replace("[]", f"[{pool}]")) == option.value
            assert option.applies(after), option.full_label
            assert contradictions(after) == [], option.full_label
            switched += 1
    assert switched
