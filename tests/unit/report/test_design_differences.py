"""How a proposed design is described, and how it differs from the first one."""

from decimal import Decimal

import pytest

from advisor import presets
from advisor.model import paths
from advisor.recommend import layouts
from advisor.report.wording.designs import (
    describe_backends,
    describe_network_savings,
    list_network_savings,
)
from advisor.report.wording.trade_offs import describe_cost_change, explain_scenario_differences
from advisor.tui.decision.consequences import list_consequences
from tests.unit.recommend.records import eks, option_row, sketch

FIRST = presets.load("eks-standard")
TWO_ZONES = {"placement.zones": list(FIRST.placement.zones[:2])}
ONE_GATEWAY = {"network.nat.mode": "single"}
PUBLIC = {"network.node_subnets": "public"}


def size_groups(nodes):
    groups = range(len(FIRST.nodes.pools))
    return {f"nodes.pools[{i}].{count}": nodes for i in groups for count in ("min", "desired")}


@pytest.mark.parametrize(
    ("own", "first", "savings"),
    [
        pytest.param({}, {}, [], id="the same network"),
        pytest.param(TWO_ZONES | ONE_GATEWAY, {}, ["Only 2 AZs", "One NAT gateway"], id="less"),
        pytest.param(TWO_ZONES, size_groups(2), [], id="the first has nodes in only two AZs too"),
        pytest.param(TWO_ZONES, size_groups(3), ["Only 2 AZs"], id="the first fills three AZs"),
        pytest.param({}, TWO_ZONES | ONE_GATEWAY, [], id="more"),
        pytest.param(PUBLIC | ONE_GATEWAY, {}, ["Public nodes"], id="public nodes need no gateway"),
        pytest.param(PUBLIC | ONE_GATEWAY, PUBLIC | ONE_GATEWAY, [], id="both give it up"),
    ],
)
def test_what_the_network_gives_up(own, first, savings):
    assert list_network_savings(paths.replace(FIRST, own), paths.replace(FIRST, first)) == savings


def test_the_savings_make_one_sentence():
    lean = paths.replace(FIRST, TWO_ZONES | ONE_GATEWAY)
    assert (
        describe_network_savings(lean, FIRST) == "This design has only 2 AZs and one NAT gateway."
    )
    assert describe_network_savings(FIRST, FIRST) == ""


def test_the_backends_are_named_only_if_the_design_provides_them():
    backends = {"observability.metrics": "prometheus", "observability.logging": "cloudwatch"}
    design = paths.replace(FIRST, backends)
    assert describe_backends(design) == ""
    text = describe_backends(paths.replace(design, {"goals.needs_monitoring": True}))
    assert text == "Metrics: Self-managed Prometheus. Logs: CloudWatch."


@pytest.mark.parametrize(
    ("before", "after", "difference"),
    [
        ("250.10", "250.09", "the same"),
        ("1107.60", "1296.30", "$188/month more (+17%)"),
        ("1623.40", "1631.08", "$8/month more"),
    ],
)
def test_a_difference_is_that_of_the_whole_totals(before, after, difference):
    old, new = sketch(Decimal(before)), sketch(Decimal(after))
    assert describe_cost_change(old, new) == f"costs {difference}"


def test_failures_that_differ_are_explained_in_sentences():
    fragile = sketch(zone="down", node="degraded")
    assert explain_scenario_differences(sketch(), fragile) == [
        "This design's workloads are degraded when a worker node fails.",
        "This design's workloads are down when an AZ is down.",
    ]
    assert explain_scenario_differences(fragile, sketch()) == [
        "This design's workloads keep working when a worker node fails or an AZ is down."
    ]


@pytest.mark.parametrize(
    ("types", "expected"),
    [
        ([], "3 x m6i.large"),
        (["c6a.large", "r6a.large", "c6a.large"], "2 x c6a.large + 1 x r6a.large"),
        (["a", "b", "c"], "1 x a + 1 x b + 1 x c"),
        (["a", "b", "c", "d"], "4 nodes of 4 types"),
    ],
)
def test_the_nodes_are_named_by_the_types_that_are_priced(monkeypatch, types, expected):
    prices = object()
    by_catalog = {prices: types}
    monkeypatch.setattr(layouts, "list_priced_types", lambda *arguments: by_catalog[arguments[-1]])
    assert layouts.describe_instances(eks(), prices) == expected


def test_a_gain_for_the_api_is_not_shown_as_the_outcome_of_the_workloads():
    before, after = sketch(dns=("degraded", "down")), sketch(dns=("degraded", "unaffected"))
    phrases = list_consequences(option_row("cni", "cilium", after, before))
    assert [phrase.plain for phrase in phrases] == ["✓ VPC DNS outage: API survives"]


def test_a_failure_that_differs_only_for_the_api_names_it():
    before, after = sketch(zone=("down", "unaffected")), sketch(zone=("down", "down"))
    sentence = "This design's Kubernetes API is down when an AZ is down."
    assert explain_scenario_differences(before, after) == [sentence]
