"""The resources and prices of the WAF, the access logs and the key for logs."""

from decimal import Decimal

import pytest

from advisor import plan, presets
from advisor.catalog import bundled
from advisor.cost import bill
from advisor.cost.assumed_usage import is_line_assumed
from advisor.cost.cost_drivers import find_cost_driver_field
from advisor.model import paths
from advisor.model.queries import protections
from advisor.plan.components.protections import estimate_requests
from advisor.plan.resources import Meter, ResourceKind, Resources, WebAclSize
from tests.support.dates import TODAY

CATALOG = bundled()
ALB = {"load_balancing.kind": "alb", "load_balancing.ingress": "alb"}
NLB = {"load_balancing.kind": "nlb", "load_balancing.ingress": "traefik"}
CLB = {**NLB, "load_balancing.kind": "clb"}
ALL = {
    "load_balancing.waf": "count",
    "load_balancing.access_logs": True,
    "load_balancing.deletion_protection": True,
    "observability.log_encryption": True,
    "observability.log_retention_days": 365,
    "workload.million_requests_month": 50,
}
NAMES = ("web-acl", "access-logs", "key-logs")


def build(changes, preset="eks-standard"):
    return paths.replace(presets.load(preset), ALB | ALL | changes)


def find(design, name):
    return next(each for each in plan.build(design, CATALOG).resources if each.name == name)


def price(*resources):
    prices = CATALOG.book("us-east-1")
    return bill(Resources(resources), prices, CATALOG, TODAY, "1.36")


def test_ten_rules_and_50_million_requests_cost_45_dollars():
    estimate = price(find(build({}), "web-acl")._replace(size=WebAclSize(10)))
    assert [line.amount for line in estimate.lines] == [5, 10, 30]
    assert estimate.total == 45
    assert all(line.provenance.source and line.provenance.as_of for line in estimate.lines)


def test_the_web_acl_is_priced_with_the_rule_groups_that_are_exported():
    assert price(find(build({}), "web-acl")).total == 5 + len(protections.WAF_RULE_GROUPS) + 30


def test_a_year_of_access_logs_for_50_million_requests():
    bucket = find(build({}), "access-logs")
    # 30 GB a month x 12 months x 0.15, and 3 AZs x 12 files x 730 hours
    assert {use.meter: use.amount for use in bucket.usage} == {
        Meter.STORED_GB: 54,
        Meter.PUT_REQUESTS: 26_280,
    }
    assert [line.amount for line in price(bucket).lines] == [Decimal("1.24"), Decimal("0.13")]


def test_an_nlb_logs_connections_and_each_load_balancer_writes_its_files():
    changes = {"workload.new_connections_per_second": 10, "load_balancing.count": 2}
    stored, files = find(build(NLB | changes), "access-logs").usage
    assert (stored.amount, files.amount) == (Decimal("28.382"), 2 * 26_280)


@pytest.mark.parametrize(
    ("millions", "connections", "gb", "requests"),
    [(0, 20, 370, 0), (7, 20, 370, 7e6), (None, 20, 370, 52_560_000), (None, 1, 370, 10e6)],
)
def test_requests_are_given_or_the_least_that_the_traffic_needs(
    millions, connections, gb, requests
):
    workload = {
        "workload.million_requests_month": millions,
        "workload.new_connections_per_second": connections,
        "workload.ingress_gb_month": 70,
        "workload.egress_gb_month": gb - 70,
    }
    usage = estimate_requests(build(workload), CATALOG)
    assert usage.amount == requests
    assert usage.how.startswith("estimated") == (millions is None)


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, NAMES),
        ({"load_balancing.waf": "block"}, NAMES),
        ({"load_balancing.waf": "none"}, ("access-logs", "key-logs")),
        ({"load_balancing.access_logs": False}, ("web-acl", "key-logs")),
        ({"observability.log_encryption": False}, ("web-acl", "access-logs")),
        ({"load_balancing.count": 3, "workload.clients": "both"}, NAMES),
        (NLB, ("access-logs", "key-logs")),
        (NLB | {"load_balancing.tls": "cert-manager"}, ("key-logs",)),
        (CLB | {"load_balancing.tls": "none"}, ("access-logs", "key-logs")),
        ({"load_balancing.kind": "none"}, ("key-logs",)),
        (
            {"control_plane.logs": [], "network.flow_logs": False, "observability.logging": "none"},
            ("web-acl", "access-logs"),
        ),
    ],
)
def test_each_protection_is_planned_once_and_only_where_it_works(changes, expected):
    resources = plan.build(build(changes), CATALOG).resources
    planned = [(each.name, each.quantity) for each in resources if each.name in NAMES]
    assert sorted(planned) == sorted((name, 1) for name in expected)


def test_the_nlb_for_tcp_gets_only_deletion_protection():
    design = build({"workload.protocols": ["http", "tcp"]})
    assert [group.name for group in protections.list_waf_groups(design)] == ["services"]
    assert [group.name for group in protections.list_access_log_groups(design)] == ["services"]
    assert len(protections.list_deletion_protected_groups(design)) == 2
    assert protections.list_deletion_protected_groups(build(CLB)) == []
    unprotected = build({"load_balancing.deletion_protection": False})
    assert protections.list_deletion_protected_groups(unprotected) == []


@pytest.mark.parametrize(
    ("preset", "expected"),
    [
        ("eks-standard", ["control-plane", "flow", "applications"]),
        ("ha-kops", ["flow", "applications"]),
    ],
)
def test_only_eks_has_a_log_group_for_the_control_plane(preset, expected):
    logs = {"control_plane.logs": ["api"], "observability.logging": "cloudwatch"}
    assert protections.list_log_groups(build(logs, preset)) == expected


def test_access_logs_are_not_copied_with_the_etcd_backups():
    resources = plan.build(build({}, "ha-kops"), CATALOG).resources
    copies = [each.name for each in resources.of(ResourceKind.BUCKET) if each.region]
    assert [name.partition("/")[0] for name in copies] == ["state-store"]


@pytest.mark.parametrize("millions", [None, 50])
def test_each_line_names_its_setting_and_is_assumed_only_for_estimated_requests(millions):
    design = build({"workload.million_requests_month": millions})
    lines = price(*(find(design, name) for name in NAMES)).lines
    is_estimated = millions is None
    assert [(find_cost_driver_field(x), is_line_assumed(x, design)) for x in lines] == [
        ("load_balancing.waf", False),
        ("load_balancing.waf", False),
        ("workload.million_requests_month", is_estimated),
        ("load_balancing.access_logs", is_estimated),
        ("load_balancing.access_logs", is_estimated),
        ("observability.log_encryption", False),
        ("observability.log_encryption", False),
    ]
