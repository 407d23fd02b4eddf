"""The price of Managed Prometheus and Container Insights, and totals that leave them out."""

from decimal import Decimal

import pytest

from advisor.catalog import bundled
from advisor.cost.assumed_usage import estimate_idle_usage, split_assumed_usage
from advisor.cost.charges import METRIC_CHARGES
from advisor.cost.excluded_charges import list_excluded_charges
from advisor.evaluate import evaluate
from advisor.formats.writing import export
from advisor.plan.components.monitoring import measure_monitored_size
from advisor.recommend.ranking.cost_change import compute_cost_change
from advisor.report.summary.comparison_costs import build_caveat_rows
from advisor.report.summary.total_caveats import sum_manual_charges
from advisor.report.wording.totals import (
    append_exclusions,
    describe_assumed_usage,
    describe_total,
    describe_totals,
    serialize_assumed_usage,
    total_data,
)
from advisor.report.wording.trade_offs import describe_cost_change
from advisor.tui.rendering.summary import render_requirements, render_summary, render_summary_line
from tests.support.dates import TODAY
from tests.support.tables import EKS, KUBEADM_STACK, build_design, named_cases, sizes
from tests.unit.evaluations import no_rules

METRICS, LOGGING = "observability.metrics", "observability.logging"
MANAGED, INSIGHTS = {METRICS: "managed-prometheus"}, {METRICS: "cloudwatch"}
TEAM = {METRICS: "team", LOGGING: "team"}
UNKNOWN_PODS = {"origin.assumed": {"workload.pods": None}}
FARGATE = {"nodes.pools[0].kind": "fargate"}


def price(changes):
    """Evaluate an EKS cluster of 3 nodes, 100 pods and 6 DaemonSets."""
    return evaluate(build_design(EKS | changes), bundled(), no_rules(), TODAY)


def cluster(nodes, pods):
    return sizes(nodes, nodes, nodes) | {"workload.pods": pods}


def sum_metrics(evaluation):
    return sum(line.amount for line in evaluation.bill.lines if line.charge in METRIC_CHARGES)


def list_excluded(evaluation):
    prices = bundled().book(evaluation.bill.region)
    charges = list_excluded_charges(evaluation.design, evaluation.plan.resources, prices, bundled())
    return "; ".join(charge.what for charge in charges)


@named_cases(
    "changes, usd",
    {
        # 51,900 series x 87,600 + 7,080 x 262,800 samples: 1,960 million at $0.90, then $0.35.
        "Managed Prometheus": (MANAGED, "330.65"),
        # (1,720 + 3 x 68 + 118 x 159) x 43,800 observations at $0.21 per million.
        "Container Insights": (INSIGHTS, "190.27"),
        "self-managed Prometheus has no fee": ({METRICS: "prometheus"}, "0"),
        "a vendor": ({METRICS: "vendor"}, "0"),
        "an override": (
            INSIGHTS | {"assumptions.cost": {"metrics.observations_per_pod": 0}},
            "17.70",
        ),
        "no agent runs on Fargate": (INSIGHTS | FARGATE, "0"),
        "Prometheus runs on Fargate": (MANAGED | FARGATE, "299.56"),
        "an import without its pods": (INSIGHTS | UNKNOWN_PODS, "0"),
        "an import with its pods": (INSIGHTS | {"origin.assumed": {"mesh.kind": None}}, "190.27"),
    },
)
def test_the_price_of_metrics(changes, usd):
    assert sum_metrics(price(changes)) == Decimal(usd)


@named_cases(
    "changes, expected",
    {
        "DaemonSets run on every node": (EKS, (3, 118)),
        "control plane nodes report too": ({"control_plane.count": 3}, (6, 136)),
        "a third of the week": (EKS | {"workload.hours_per_week": 56}, (1, 39)),
        "Fargate has no nodes": (EKS | FARGATE, (0, 100)),
    },
)
def test_what_reports_metrics(changes, expected):
    assert measure_monitored_size(build_design(changes)) == expected


@named_cases(
    "changes, published_usd",
    {
        # Latnook/voteball, terraform/addon-cloudwatch.tf: $3.00 a day. It lists 10 such pods.
        "an EKS bill for Container Insights": (INSIGHTS | cluster(2, 10), 91),
        # The chart's defaults on kind: 5,131 million samples of 44 pods, at list price.
        "measured samples of kube-prometheus-stack": (MANAGED | cluster(3, 26), 286),
        # tianzhui.cloud/post/d7m50c7n: 700 million samples a week. The cluster's size is a guess.
        "a bill for Managed Prometheus": (MANAGED | cluster(2, 10), 213),
    },
)
def test_published_costs_are_within_a_factor_of_two(changes, published_usd):
    assert published_usd / 2 <= sum_metrics(price(changes)) <= published_usd * 2


def test_the_pricing_example_of_aws_needs_its_own_series():
    """It has 10 nodes with 1,000 series each, and none for the API server or the pods."""
    names = ("series_per_cluster", "series_per_pod", "cadvisor_series_per_pod")
    series = {f"metrics.{name}": 0 for name in names} | {"metrics.series_per_node": 1000}
    estimate = sum_metrics(price(MANAGED | cluster(10, 100) | {"assumptions.cost": series}))
    assert float(estimate) == pytest.approx(80.93, rel=0.1)


def test_lines_name_their_unit_and_tier():
    lines = [line for line in price(MANAGED).bill.lines if line.charge in METRIC_CHARGES]
    assert [(line.description, line.factors[0].unit) for line in lines] == [
        ("Managed Prometheus, free allowance", "samples"),
        ("Managed Prometheus", "samples"),
        ("Managed Prometheus, above 2 billion samples", "samples"),
    ]
    assert lines[1].note.endswith("every 10 s, for 3 nodes and 118 pods with DaemonSets")


def test_container_insights_adds_no_log_charges():
    assert price(INSIGHTS | {LOGGING: "none"}).bill.facts()["logs_usd"] == 0


@named_cases(
    "changes, idle, words",
    {
        "metrics continue": (INSIGHTS, Decimal("95.14"), "traffic and metrics ($95.14 if idle"),
        "traffic stops": (TEAM, 0, "such as traffic ($0 if idle"),
    },
)
def test_the_range_of_assumed_usage(changes, idle, words):
    evaluation = price(changes)
    usage = split_assumed_usage(evaluation.bill, evaluation.design, bundled())
    assert estimate_idle_usage(evaluation.bill, bundled()) == idle
    assert words in describe_assumed_usage(usage, idle_usd=idle)
    low = serialize_assumed_usage(usage, idle)["monthly_usd_range"]["low"]
    assert low == str(usage.stated + idle)


@named_cases(
    "changes, expected",
    {
        "the team's": (TEAM, ["monitoring", "logs"]),
        "priced": (MANAGED, []),
        "a vendor's metrics": ({METRICS: "vendor"}, ["monitoring"]),
        "a log store that is not priced": ({LOGGING: "loki"}, ["logs"]),
        "there are none": ({METRICS: "none", LOGGING: "none"}, []),
        "metrics of unknown pods": (INSIGHTS | UNKNOWN_PODS, ["monitoring"]),
        "unknown pods without a fee": (UNKNOWN_PODS, []),
    },
)
def test_what_a_total_excludes(changes, expected):
    assert total_data(price(changes).bill)["total_excludes"] == expected


@named_cases(
    "changes, named, not_named",
    {
        "unknown pods": (INSIGHTS | UNKNOWN_PODS, "Insights for an unknown number", "Signals"),
        "Container Insights": (INSIGHTS, "Application Signals", "Prometheus"),
        "Managed Prometheus": (MANAGED, "storage and queries", "Signals"),
        "the team": (TEAM, "what your team provides (monitoring, logging)", "unknown number"),
    },
)
def test_the_excluded_charges(changes, named, not_named):
    excluded = list_excluded(price(changes))
    assert named in excluded
    assert not_named not in excluded


def test_a_total_says_what_it_excludes():
    without, complete = price(TEAM), price(MANAGED)
    assert append_exclusions("$9", without.bill) == "$9, excluding monitoring and pod logs"
    assert append_exclusions("$9", complete.bill) == "$9"
    sentence = "Excludes monitoring and pod logs."
    assert describe_total(without.bill) == [sentence]
    assert describe_totals("ab", [without.bill, without.bill]) == [sentence]
    assert describe_totals("ab", [without.bill, complete.bill]) == [f"a: {sentence}"]
    assert describe_totals("ab", [complete.bill, complete.bill]) == []
    row = build_caveat_rows([without, complete])[0]
    assert [cell.text for cell in row.cells] == ["monitoring and pod logs", "-"]


def test_the_wizard_says_what_a_total_excludes_if_there_is_space():
    evaluation, phrase = price(TEAM), "excluding monitoring and pod logs"
    assert render_summary(evaluation, 40, 20)[1].plain == phrase
    needed = 1 + len(render_requirements(evaluation, 40))
    assert len(render_summary(evaluation, 40, needed)) == needed
    assert render_summary(evaluation, 40, needed + 1)[1].plain == phrase
    assert render_summary(price(MANAGED), 40, 20)[1] == render_requirements(price(MANAGED), 40)[0]
    assert f"/month {phrase}" in render_summary_line(evaluation, 78).plain
    assert render_summary_line(evaluation, 40).cell_length <= 40
    whole = render_summary_line(evaluation, 78).cell_length
    assert "/month excluding some costs" in render_summary_line(evaluation, whole - 2).plain


@named_cases(
    "before, after, added",
    {
        "installing has a price": (TEAM, MANAGED | {LOGGING: "team"}, ()),
        "only what the team takes over": (
            MANAGED | {LOGGING: "team"},
            TEAM,
            ("what your team provides (monitoring)",),
        ),
        "between priced backends": (MANAGED, INSIGHTS, ()),
    },
)
def test_a_change_names_only_its_own_unpriced_charge(before, after, added):
    change = compute_cost_change(price(before), price(after))
    assert (change.added, change.removed) == (added, ())
    assert describe_cost_change(price(before), price(after)).count("your team") == len(added)


GUARDDUTY = {"security.runtime_monitoring": True}


@named_cases(
    "changes, expected",
    {
        "a new cluster": (GUARDDUTY, 12),
        "without GuardDuty": ({}, 0),
        "an import has it already": (GUARDDUTY | UNKNOWN_PODS, 0),
    },
)
def test_a_priced_manual_step_is_named(changes, expected):
    assert round(sum_manual_charges(price(changes))) == expected


def price_stack(changes):
    """Return a self-managed stack, the lines of its alarms, and its excluded charges."""
    evaluation = evaluate(build_design(KUBEADM_STACK | changes), bundled(), no_rules(), TODAY)
    lines = [line for line in evaluation.bill.lines if line.resource == "alarms"]
    return evaluation.design, lines, list_excluded(evaluation)


@pytest.mark.parametrize("has_backups", [True, False])
def test_each_alarm_of_the_stack_is_priced_with_its_metric(has_backups):
    design, lines, excluded = price_stack({"etcd.backup.enabled": has_backups})
    count = export("cloudformation", design, bundled()).text.count("AWS::CloudWatch::Alarm")
    assert [line.amount for line in lines] == [count * Decimal("0.10"), count * Decimal("0.30")]
    assert "PutMetricData" in excluded


def test_another_self_managed_tool_has_no_alarms():
    _, lines, _ = price_stack({"provisioner.tool": "kubeadm"})
    assert not lines


def test_the_alarms_of_an_imported_stack_are_named_but_not_counted():
    _, lines, excluded = price_stack({"origin.tool": "cloudformation"})
    assert not lines
    assert "CloudWatch alarms" in excluded
