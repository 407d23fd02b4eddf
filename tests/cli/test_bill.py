"""``cost --bill`` compares an estimate with Cost Explorer files."""

import json
from decimal import Decimal
from pathlib import Path

import pytest

from advisor import api
from advisor.billing.reading import read_statement
from advisor.billing.statement import BillError
from advisor.billing.usage_types import list_usage_groups
from advisor.cost.charges import Charge

EKS = "Amazon Elastic Container Service for Kubernetes"
EC2, OTHER = "Amazon Elastic Compute Cloud - Compute", "EC2 - Other"
HALF_MONTH = [
    (EKS, "EUC1-AmazonEKS-Hours:perCluster", "36.5", 365),
    (EC2, "EUC1-BoxUsage:m6i.2xlarge", "1007.4", 2190),
    (EC2, "EUC1-SpotUsage:c6a.large", "20.004", 500),
    (OTHER, "EUC1-NatGateway-Hours", "56.94", 1095),
    (OTHER, "EUC1-NatGateway-Bytes", "52", 1000),
    (OTHER, "EUC1-DataTransfer-Regional-Bytes", "40", 4000),
    (OTHER, "EUC1-CPUCredits:t4g", "3.004", 75),
    (OTHER, "USW2-NatGateway-Hours", "16.004", 365),
    ("AmazonCloudWatch", "EUC1-DataProcessing-Bytes", "126", 200),
    ("AmazonCloudWatch", "EUC1-VendedLog-Bytes", "163.8", 260),
    ("Amazon Elastic Container Service", "EUC1-Fargate-GB-Hours", "5", 1000),
    ("AWS Marketplace", "MP:Usage-123456789012", "9", 1),
    ("Tax", "NoUsageType", "100", 0),
    (EC2, "EUC1-BoxUsage:m5.large", "-25", 0),
]
DOWNLOAD = """\
"Usage type","EUC1-NatGateway-Hours($)","EUC1-BoxUsage:m6i.2xlarge($)","Total costs($)"
"Usage type total","7.488","1200.5000007","1207.9880007"
"2026-11-12","3.744","1200.5","1204.244"
"2026-11-13","","7e-7","7e-7"
"2026-11-14","3.744","","3.744"
"""


def write_response(items=HALF_MONTH, keys=("SERVICE", "USAGE_TYPE"), currency="USD", **extra):
    groups = [
        {
            "Keys": [service, usage_type],
            "Metrics": {
                "AmortizedCost": {"Amount": cost, "Unit": currency},
                "UsageQuantity": {"Amount": str(quantity), "Unit": "N/A"},
            },
        }
        for service, usage_type, cost, quantity in items
    ]
    response = {
        "GroupDefinitions": [{"Type": "DIMENSION", "Key": key} for key in keys],
        "ResultsByTime": [
            {"TimePeriod": {"Start": "2026-11-01", "End": "2026-12-01"}, "Groups": groups}
        ],
    }
    return json.dumps(response | extra)


@pytest.fixture
def compare(run):
    def call(text, *options, design="eks-standard"):
        Path("bill").write_text(text)
        return run("cost", design, "--bill", "bill", *options)

    return call


def list_charges(result):
    charges = json.loads(result.out)["charges"]
    return {(charge["charge"], charge["instance_type"]): charge for charge in charges}


def test_each_charge_gets_its_cause(compare):
    charges = list_charges(compare(write_response(), "--format", "json"))
    expected = {
        ("eks", None): ("73.00", "matches", "cluster"),
        ("instances", "m6i.2xlarge"): ("2014.80", "rate", "cluster"),
        ("spot-instances", "c6a.large"): ("40.01", "not modeled", "shared"),
        ("nat-hours", None): ("113.88", "matches", "shared"),
        ("nat-data", None): ("104.00", "quantity", "shared"),
        ("vended-logs", None): ("327.60", "quantity", "cluster"),
        ("load-balancer-hours", None): (None, "not in the bill", "cluster"),
    }
    keys = ("billed_usd", "cause", "scope")
    assert {name: tuple(map(charges[name].get, keys)) for name in expected} == expected


def test_every_item_is_matched_or_listed_and_the_sums_equal_the_bill(compare):
    data = json.loads(compare(write_response(), "--format", "json").out)
    matched = [name for charge in data["charges"] for name in charge["usage_types"]]
    listed = [item["usage_type"] for item in data["unmatched"]]
    assert sorted(matched + listed) == sorted(item[1] for item in HALF_MONTH)
    assert {"USW2-NatGateway-Hours", "EUC1-Fargate-GB-Hours"} <= set(listed)
    assert sum(map(Decimal, data["sums"].values())) == Decimal(data["total"]) == Decimal("1610.65")
    assert data["sums"]["adjustments"] == "75.00"


def test_waf_requests_are_matched_in_every_tier_of_capacity(compare):
    tiers = [f"EUC1-RequestV2-{tier}" for tier in ("Tier0", "Tier1", "Tier2-2000WCU")]
    items = [("AWS WAF", name, "100", 10**8) for name in (*tiers, "Global-RequestV2-Tier1")]
    result = compare(write_response(items), "--format", "json")
    assert sorted(list_charges(result)["waf-requests", None]["usage_types"]) == tiers


def test_text_leads_with_the_largest_difference(compare):
    text = " ".join(compare(write_response()).out.split())
    assert "Largest difference: m6i.2xlarge instances, $342 more (higher rate)." in text
    assert "365 hours for which the cluster existed" in text
    assert "--assume workload.log_gb_month=400" in text


@pytest.mark.slow
def test_saved_usage_makes_the_estimate_match(run, compare):
    run("new", "shop", "--preset", "eks-standard")
    assert compare(write_response(), "--save", design="shop").code == 0
    charges = list_charges(compare(write_response(), "--format", "json", design="shop"))
    measured = ("nat-data", "cross-az-transfer", "application-logs", "vended-logs")
    assert [charges[name, None]["cause"] for name in measured] == ["matches"] * 4
    saved = run("designs", "show", "shop").out
    assert "2026-11-01 to 2026-11-30" in saved
    assert "123456789012" not in saved


def test_measured_usage_can_be_assumed_instead(compare):
    usage = json.loads(compare(write_response(), "--format", "json").out)["measured_usage"]
    bill = api.cost(api.load("eks-standard"), assumptions=usage).bill
    assert sum(line.quantity for line in bill.lines if line.charge is Charge.NAT_DATA) == 2000


def test_several_clusters_are_labeled_and_not_saved(run, compare):
    response = write_response([(EKS, HALF_MONTH[0][1], "216", 2160), *HALF_MONTH[1:]])
    assert "covers 3.0 clusters" in compare(response).out
    run("new", "shop", "--preset", "eks-standard")
    refused = compare(response, "--save", design="shop")
    assert (refused.code, "several clusters" in refused.err) == (2, True)


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        (write_response(NextPageToken="abc"), "only one page"),
        (write_response(keys=("SERVICE", "LINKED_ACCOUNT")), "grouped by SERVICE and LINKED"),
        (write_response(currency="CNY"), "currency is CNY"),
        (write_response([(OTHER, "APS3-NatGateway-Hours", "9", 1)]), "only in ap-south-1"),
        (write_response([(OTHER, "NatGateway-Hours", "NaN", 1)]), "a value is invalid"),
        (write_response()[:200], "not valid JSON"),
        (DOWNLOAD.replace("Usage type", "Service"), 'by "Service"'),
        (DOWNLOAD.replace("($)", "(€)"), "currency is €"),
        (DOWNLOAD.replace('"1200.5"', '"12"'), "do not add up"),
        (DOWNLOAD.replace('"1200.5"', '"####"'), '"####" on line 3'),
        (DOWNLOAD.replace("11-13", "11-20"), "not consecutive"),
        ("identity/LineItemId,lineItem/UsageType\na,b\n", "aws ce get-cost-and-usage"),
        ("BilledCost,ChargePeriodStart\n1,2026-11-01\n", "FOCUS"),
        ("", "neither JSON nor"),
    ],
    ids=lambda value: value[:24],
)
def test_unsuitable_bill_is_refused_with_its_cause(compare, text, cause):
    result = compare(text)
    assert (result.code, cause in " ".join(result.err.split())) == (2, True), result.err


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("day", "nat_hours", "is_saved"),
    [("16", "56.16", False), ("01", "56.16", False), ("01", "112.32", True)],
    ids=["second half", "first half", "whole month"],
)
def test_usage_is_not_saved_for_a_guessed_period(run, compare, day, nat_hours, is_saved):
    header = '"Usage type","EUC1-NatGateway-Hours($)","EUC1-NatGateway-Bytes($)"'
    download = f'{header}\n"2026-11-{day}","{nat_hours}","78"\n'
    run("new", "shop", "--preset", "eks-standard")
    before = run("designs", "show", "shop").out
    done = compare(download, "--save", design="shop")
    assert (done.code == 0, run("designs", "show", "shop").out != before) == (is_saved, is_saved)
    assert ("where its period ends" in " ".join(done.err.split())) != is_saved
    assert compare(download, design="shop").code == 0


def test_the_same_costs_are_not_counted_twice(compare):
    assert "repeats costs" in compare(DOWNLOAD, "--bill", "bill").err


def test_two_files_can_both_have_a_negligible_cost(compare):
    transfer = (OTHER, "EUC1-DataTransfer-Regional-Bytes", "0.0000002", 0)
    Path("second").write_text(write_response([transfer, HALF_MONTH[3]]))
    first = write_response([(EC2, *transfer[1:]), HALF_MONTH[0]])
    assert (
        json.loads(compare(first, "--bill", "second", "--format", "json").out)["total"] == "93.44"
    )


def with_dates(text, *dates):
    for old, new in zip(("2026-11-12", "2026-11-13", "2026-11-14"), dates, strict=True):
        text = text.replace(old, new)
    return text


GERMAN = DOWNLOAD.replace('"', "").replace(",", ";").replace(".", ",").replace("i,2x", "i.2x")


@pytest.mark.parametrize(
    "data",
    [
        DOWNLOAD.encode("utf-8-sig"),
        DOWNLOAD.replace(",", "\t").replace("\n", "\r\n").encode("utf-16"),
        with_dates(GERMAN, "12.11.2026", "13.11.2026", "14.11.2026").encode(),
        f"sep=;\nKosten für November\n\n{GERMAN};;;\n".encode("cp1252"),
        with_dates(DOWNLOAD, "11/12/26", "11/13/26", "11/14/26").encode(),
        with_dates(DOWNLOAD, "46338", "46339", "46340").encode(),
        DOWNLOAD.replace('"120', '"$1,20').encode(),
    ],
    ids=["BOM", "UTF-16", "decimal comma", "title", "US dates", "serial dates", "currency"],
)
def test_a_download_saved_by_a_spreadsheet_is_the_same(data):
    statement = read_statement(data, "bill")
    assert statement == read_statement(DOWNLOAD.encode(), "bill")
    assert (statement.total, (statement.end - statement.start).days) == (Decimal("1207.9880007"), 3)


def test_dates_with_two_readings_are_refused():
    text = with_dates(DOWNLOAD, "01/01/2026", "01/02/2026", "01/03/2026")
    with pytest.raises(BillError, match="day or the month"):
        read_statement(text.encode(), "bill")


FEE = (EKS, "EUC1-AmazonEKS-Hours:perCluster", "72", 720)
NODE_GROUPS = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-central-1, version: "1.35"}
managedNodeGroups:
- {name: mixed, instanceTypes: [m6i.large, m6a.large, m5a.large], spot: true, desiredCapacity: 6}
- {name: gpu, instanceType: g5.xlarge, desiredCapacity: 0, minSize: 0, maxSize: 4}
- name: windows
  instanceTypes: [c5.xlarge]
  spot: true
  amiFamily: WindowsServer2022CoreContainer
"""


@pytest.fixture
def compare_items(compare):
    def call(items, design="eks-standard"):
        return compare(write_response(items), "--format", "json", design=design)

    return call


def test_every_type_that_a_node_group_can_launch_belongs_to_the_cluster(compare_items):
    Path("cluster.yaml").write_text(NODE_GROUPS)
    items = [
        FEE,
        (EC2, "EUC1-SpotUsage:m6a.large", "120", 2880),
        (EC2, "EUC1-SpotUsage:m5a.large", "60", 1440),
        (EC2, "EUC1-BoxUsage:g5.xlarge", "300", 240),
        (EC2, "EUC1-BoxUsage:r5.large", "7", 50),
    ]
    result = compare_items(items, "cluster.yaml")
    sums, charges = json.loads(result.out)["sums"], list_charges(result)
    assert (sums["cluster"], sums["shared"]) == ("552.00", "7.00")
    mixed = charges["spot-instances", "m6i.large"]
    assert mixed["billed_quantity"] == mixed["estimated_quantity"] == "4380.00"
    assert ("instances", "c5.xlarge") not in charges, "the license is part of the Spot price"


def test_the_types_that_karpenter_chose_are_compared_with_its_estimate(compare_items):
    items = [
        FEE,
        (EC2, "EUC1-SpotUsage:c6a.4xlarge", "360", 1440),
        (EC2, "EUC1-SpotUsage:r6a.large", "360", 7200),
    ]
    charges = list_charges(compare_items(items, "spot-saver"))
    (spot,) = (charge for (key, _), charge in charges.items() if key == "spot-instances")
    assert (spot["billed_usd"], spot["cause"]) == ("730.00", "quantity or rate")
    assert Decimal(spot["estimated_usd"]) > 0


def test_the_auto_mode_fee_of_smaller_instances_is_not_a_lower_rate(compare_items):
    items = [FEE, (EKS, "EUC1-EKS-Auto:c6a.large-management-hours", "30", 2880)]
    charges = list_charges(compare_items(items, "eks-auto"))
    assert charges["eks-auto-mode", None]["cause"] == "quantity or rate"


def test_eks_fees_are_not_those_of_a_kops_cluster(compare_items):
    items = [FEE, (OTHER, "EUC1-NatGateway-Bytes", "52", 1000)]
    data = json.loads(compare_items(items, "ha-kops").out)
    assert (data["sums"]["cluster"], data["sums"]["other"]) == ("0.00", "72.00")
    assert (data["account_wide"], data["measured_usage"]) == (True, {})


def test_a_compute_savings_plan_has_no_region(compare_items):
    items = [FEE, ("Savings Plans for AWS Compute usage", "ComputeSP:1yrNoUpfront", "35", 720)]
    assert json.loads(compare_items(items).out)["sums"]["shared"] == "35.00"


def test_usage_that_credits_offset_is_labeled_and_still_measured(compare_items):
    items = [(*FEE[:2], "0", 720), (OTHER, "EUC1-NatGateway-Bytes", "-0.0000001", 1000)]
    data = json.loads(compare_items(items).out)
    assert "Credits seem to offset" in data["cautions"][0]
    assert "workload.outbound_gb_month" in data["measured_usage"]


def test_usage_beyond_a_free_allowance_is_a_quantity(compare_items):
    Path("cluster.yaml").write_text(
        NODE_GROUPS.replace("desiredCapacity: 6", "desiredCapacity: 14")
    )
    items = [FEE, (EC2, "EUC1-DataTransfer-Out-Bytes", "90", 1100)]
    charge = list_charges(compare_items(items, "cluster.yaml"))["internet-transfer", None]
    assert 100 < Decimal(charge["estimated_quantity"]) < 200
    assert charge["cause"] == "quantity"


def test_a_derived_quantity_includes_the_free_allowance(compare):
    download = "Usage type,EUC1-DataTransfer-Out-Bytes($)\n2026-11-01,90\n"
    charge = list_charges(compare(download, "--format", "json"))["internet-transfer", None]
    assert charge["billed_quantity"] == f"{1000 * 730 / 720 + 100:.2f}"


def test_a_small_log_volume_is_not_rounded_away(compare_items):
    items = [FEE, ("AmazonCloudWatch", "EUC1-VendedLog-Bytes", "0.63", 1)]
    usage = json.loads(compare_items(items).out)["measured_usage"]
    lines = api.cost(api.load("eks-standard"), assumptions=usage).bill.lines
    vended = [
        line.quantity
        for line in lines
        if line.charge is Charge.LOG_INGESTION
        and line.resource in ("logs-control-plane", "logs-flow")
    ]
    assert float(sum(vended)) == pytest.approx(1, abs=0.1)
    assert 0 < usage["logs.control_plane_gb.audit"] < 1


def test_a_fee_that_a_credit_cancels_gives_no_hours_to_scale_from(compare):
    download = (
        "Usage type,EUC1-AmazonEKS-Hours:perCluster($),EUC1-NatGateway-Bytes($)\n"
        "2026-11-01,-0.001,7.2\n"
    )
    assert (
        list_charges(compare(download, "--format", "json"))["nat-data", None]["billed_usd"]
        == "7.30"
    )


def test_an_evaluation_date_does_not_shorten_the_period(compare):
    response = write_response([FEE]).replace("2026-", "2025-")
    data = json.loads(compare(response, "--at", "2025-11-15", "--format", "json").out)
    assert (data["period"]["hours"], data["account_wide"]) == ("720.00", False)


def test_a_single_row_says_how_long_it_is_taken_to_be():
    statement = read_statement(b"Usage type,NatGateway-Hours($)\n2026-11-15,17\n", "bill")
    assert "read as one day" in statement.cautions[0]


def test_every_charge_that_aws_bills_has_a_usage_type():
    mapped = {charge for group in list_usage_groups() for charge in group.charges}
    assert set(Charge) - mapped == {Charge.NODE_FEE}


VPC = "Amazon Virtual Private Cloud"
IDLE_CLUSTER = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: idle, region: eu-central-1, version: "1.35"}
availabilityZones: [eu-central-1a, eu-central-1b]
managedNodeGroups:
  - {name: web, instanceType: t3.small, desiredCapacity: 2, volumeSize: 20, privateNetworking: true}
"""
IDLE_MONTH = [
    FEE,
    (EC2, "EUC1-BoxUsage:t3.small", "34.56", 1440),
    (OTHER, "EUC1-EBS:VolumeUsage.gp3", "3.81", 40),
    (OTHER, "EUC1-NatGateway-Hours", "37.44", 720),
    (OTHER, "EUC1-NatGateway-Bytes", "0.73", 14),
    (VPC, "EUC1-PublicIPv4:InUseAddress", "3.6", 720),
]


def save_usage(run, compare, items, design="idle"):
    Path("cluster.yaml").write_text(IDLE_CLUSTER)
    run("import", "cluster.yaml")
    saved = compare(write_response(items), "--save", design=design)
    return saved, Decimal(json.loads(run("cost", design, "--format", "json").out)["total"])


@pytest.mark.slow
def test_after_saving_the_total_is_within_five_percent_of_the_bill(run, compare):
    saved, total = save_usage(run, compare, IDLE_MONTH)
    billed = sum(Decimal(item[2]) for item in IDLE_MONTH) * 730 / 720
    assert "The estimate has another" not in saved.out
    assert "load_balancing.count=0" in saved.err
    assert abs(total / billed - 1) < Decimal("0.01")


@pytest.mark.slow
@pytest.mark.parametrize(
    "items",
    [
        IDLE_MONTH[1:],
        [*IDLE_MONTH, ("Elastic Load Balancing", "EUC1-LoadBalancerUsage", "19", 720)],
    ],
    ids=["filtered", "billed"],
)
def test_an_assumed_load_balancer_stays_if_it_may_exist(run, compare, items):
    saved, _ = save_usage(run, compare, items)
    assert (saved.code, "load_balancing" in saved.err) == (0, False)


def test_a_load_balancer_that_the_design_sets_stays(compare):
    usage = json.loads(compare(write_response(IDLE_MONTH), "--format", "json").out)
    assert "load_balancing.count" not in usage["measured_usage"]


@pytest.mark.slow
def test_the_saved_message_has_fractions_of_a_gigabyte(run, compare):
    run("new", "shop", "--preset", "eks-standard")
    logs = ("AmazonCloudWatch", "EUC1-VendedLog-Bytes", "3", 5)
    saved = compare(write_response([FEE, logs]), "--save", design="shop")
    assert "logs.control_plane_gb.authenticator=0.1" in saved.err


@pytest.mark.parametrize(
    ("spans", "cause"),
    [
        ([("2026-11-01", "2026-11-01")], "periods are empty"),
        ([("2026-06-01", "2026-07-01"), ("2026-11-01", "2026-12-01")], "not consecutive"),
        ([("2026-11-01", "2026-12-01")] * 2, "repeats the costs"),
    ],
)
def test_periods_that_would_misstate_the_monthly_amounts_are_refused(compare, spans, cause):
    groups = json.loads(write_response())["ResultsByTime"][0]["Groups"]
    periods = [{"TimePeriod": {"Start": a, "End": b}, "Groups": groups} for a, b in spans]
    refused = compare(write_response(ResultsByTime=periods))
    assert (refused.code, cause in " ".join(refused.err.split())) == (2, True)


def test_an_empty_quantity_is_derived_from_the_cost(compare):
    text = 'Usage type,EUC1-NatGateway-Bytes($),EUC1-NatGateway-Bytes(GB)\n2026-11-01,51.29,""\n'
    charge = list_charges(compare(text, "--format", "json"))["nat-data", None]
    assert round(float(charge["billed_quantity"])) == 1000


def test_more_traffic_than_a_design_can_store_is_compared_but_not_measured(compare):
    items = [FEE, (OTHER, "EUC1-NatGateway-Bytes", "520000", 10_000_000)]
    done = compare(write_response(items), "--format", "json")
    assert (done.code, json.loads(done.out)["measured_usage"]) == (0, {})
