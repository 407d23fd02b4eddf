"""`prices refresh`: unit and date guards, new regions, regional rates and Savings Plans."""

import json
from decimal import Decimal
from pathlib import Path

import pytest

from advisor.catalog import PriceLayer
from advisor.catalog.refresh.bulk import OfferFileClient
from advisor.catalog.refresh.items import QUERIES
from advisor.catalog.refresh.products import PriceQueryResult
from advisor.catalog.refresh.sources import choose_sources
from advisor.catalog.refresh.units import FACTORS
from advisor.errors import ExitCode
from advisor.store.prices import load_price_catalog
from tests.support import price_list_server as aws
from tests.support.price_items import global_items, item, region_items
from tests.support.savings_plan_rates import SavingsPlanRate

REGION = "eu-central-1"


@pytest.fixture
def server(monkeypatch):
    with aws.price_list_server() as running:
        aws.sign_in(monkeypatch, running)
        running.items = [*region_items(REGION), *global_items()]
        yield running


@pytest.fixture(params=["api", "offer-files"])
def refresh(request, server, run):
    source = ("--bulk-url", server.url) if request.param == "offer-files" else ()

    def run_refresh(*services, region=REGION):
        selection = [f"--service={service}" for service in services]
        return run("prices", "refresh", "--region", region, *source, *selection)

    return run_refresh


def load_book():
    return load_price_catalog().region(REGION)


def test_every_rule_has_a_known_unit():
    assert {rule.unit for query in QUERIES for rule in query.rules} == set(FACTORS)


@pytest.mark.slow(except_first=True)
def test_waf_prices_are_read_per_month_and_per_million_requests(refresh):
    refresh("WAF")
    items = ("web_acl_month", "rule_month", "requests_million")
    prices = [load_book().service("WAF", name) for name in items]
    assert [price.usd for price in prices] == [5, 1, Decimal("0.6")]
    assert all("awswaf" in price.provenance.link for price in prices)


@pytest.mark.slow(except_first=True)
def test_a_monthly_fee_is_not_read_as_an_hourly_one(server, refresh):
    server.items = [item("AmazonEKS", "Compute", "AmazonEKS-Hours:perCluster", "73", "Months")]
    done = refresh("EKS")
    assert "EKS/cluster_hour_standard was ignored: priced per 'Months'" in done.err
    assert done.err.count("EKS/cluster_hour_standard") == 1, "it is not also reported as missing"
    assert load_book().service("EKS", "cluster_hour_standard").usd == Decimal("0.1")


@pytest.mark.long
def test_no_price_is_accepted_in_an_unknown_unit(server, refresh):
    for product in server.items:
        for term in product["terms"]["OnDemand"].values():
            for dimension in term["priceDimensions"].values():
                dimension["unit"] = "Years"
    assert f"{REGION}: read no prices" in refresh().err


@pytest.mark.parametrize(
    ("published", "as_of", "note"),
    [
        ("2019-01-01T00:00:00Z", "2019-01-01", "the mirror is out of date"),
        ("2019-13-45", "", "no publication date"),
    ],
)
def test_mirrored_prices_are_dated_by_publication(server, run, published, as_of, note):
    server.published = published
    done = run("prices", "refresh", "--region", REGION, "--bulk-url", server.url, "--service=NAT")
    assert note in done.err
    assert load_book().service("NAT", "gateway_hour").provenance.as_of == as_of
    assert run("prices", "status", "--region", REGION).code == ExitCode.OK


def test_an_old_file_served_by_aws_is_current():
    part = PriceQueryResult(
        "AWS offer file", "2026-11-22", on_demand={"m5.large": "1"}, published="2019-01-01"
    )
    assert OfferFileClient().backdate(part) == part


@pytest.mark.slow(except_first=True)
def test_refreshed_prices_link_to_aws(refresh):
    refresh("NAT")
    assert load_book().service("NAT", "gateway_hour").provenance.link == (
        "https://pricing.us-east-1.amazonaws.com/offers/v1.0/aws/AmazonEC2/index.json"
    )


@pytest.mark.long
def test_a_new_region_is_usable_after_a_refresh(server, refresh, run):
    server.items += region_items("sa-west-1")
    create = ("new", "chile", "--preset", "dev", "--region", "sa-west-1")
    assert "k8s-advisor prices refresh --region sa-west-1" in run(*create).err
    assert refresh(region="sa-west-1").code == ExitCode.OK
    assert load_price_catalog().region("sa-west-1").on_demand("m5.large").usd == Decimal("0.115")
    Path("chile.yaml").write_text(
        "schema_version: 1\nname: chile\nplacement: {region: sa-west-1, zones: [sa-west-1a]}\n"
    )
    assert '"layer":"refreshed"' in run("cost", "chile.yaml", "--format=json").out.replace(" ", "")
    assert json.loads(run("prices", "diff", "--format=json").out)["region"] == "sa-west-1"


def test_a_region_that_aws_does_not_list_stays_unknown(refresh):
    done = refresh("NAT", region="eu-west-9")
    assert done.code == ExitCode.AWS
    assert "AWS returned no prices for eu-west-9" in done.err
    assert "eu-west-9" not in load_price_catalog().region_names()


@pytest.mark.parametrize("region", ["cn-north-1", "eusc-de-east-1", "../eu-west-1", "global"])
def test_regions_without_a_usd_price_list_are_rejected(server, refresh, region):
    assert refresh(region=region).code == ExitCode.USAGE
    assert not server.calls


def test_govcloud_uses_offer_files_and_no_commercial_prices(server, run):
    assert isinstance(choose_sources(("us-gov-west-1",)).source, OfferFileClient)
    server.items += region_items("us-gov-west-1")
    run("prices", "refresh", "--region=us-gov-west-1", "--bulk-url", server.url, "--service=NAT")
    book = load_price_catalog().region("us-gov-west-1")
    assert book.service("NAT", "gateway_hour").usd == Decimal("0.052")
    assert book.service("KMS", "key_month") is None


@pytest.mark.slow(except_first=True)
def test_inter_region_rates_are_read_per_destination(refresh):
    refresh("DataTransfer")
    assert load_book().inter_region("eu-central-2").usd == Decimal("0.01")
    assert load_book().inter_region("eu-west-1").usd == Decimal("0.02")


@pytest.mark.slow
def test_usage_rates_are_refreshed(refresh):
    refresh("GuardDuty", "Prometheus")
    for name, usd in {"guardduty": "2.1", "runtime_monitoring": "2", "prometheus": "0.9"}.items():
        rate = load_price_catalog().usage_rate(f"beside.{name}_usd", REGION)
        assert (rate.number, rate.provenance.layer) == (Decimal(usd), PriceLayer.REFRESHED)


@pytest.mark.slow
def test_refreshed_spot_range_spans_the_availability_zones(server, run):
    server.spot = [
        {"zone": zone, "zone_id": zone, "type": "m5.large", "usd": usd}
        for zone, usd in (("euc1-az1", "0.04"), ("euc1-az2", "0.052"))
    ]
    run("prices", "refresh", "--region", REGION, "--service=Spot")
    assert load_book().spot_range("m5.large") == (Decimal("0.04"), Decimal("0.052"))
    assert load_book().spot("m5.large").savings_percent == 60


def test_savings_plans_rates_are_read_for_linux_with_no_upfront(server, refresh):
    server.page_size = 2
    server.savings_plans = [
        SavingsPlanRate("0.01", payment="All Upfront"),
        SavingsPlanRate("0.02", operation="RunInstances:0002"),
        SavingsPlanRate("0.03", usage_type="EUC1-DedicatedUsage:m5.large"),
        SavingsPlanRate("0.04", usage_type="EUC1-HAM1-BoxUsage:m5.large"),
        SavingsPlanRate("0.05", usage_type="BoxUsage:m5.large", region="us-east-1"),
        SavingsPlanRate("0.092"),
        SavingsPlanRate("0.0575", years=3),
        SavingsPlanRate("0.069", plan="EC2Instance"),
    ]
    assert refresh("SavingsPlans").code == ExitCode.OK
    book = load_book()  # m5.large costs $0.115 On-Demand
    assert book.compute_savings_plan("m5.large", 1).discount_percent == 20
    assert book.compute_savings_plan("m5.large", 3).discount_percent == 50
    assert book.instance_savings_plan("m5.large", 1).discount_percent == 40


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "rates",
    [
        [SavingsPlanRate("0.09"), SavingsPlanRate("0.08")],
        [SavingsPlanRate("0.09", unit="Months")],
        [SavingsPlanRate("NaN")],
    ],
)
def test_a_doubtful_savings_plans_rate_is_ignored(server, refresh, rates):
    server.savings_plans = rates
    done = refresh("SavingsPlans")
    assert "m5.large/1/compute was ignored" in done.err
    assert "read no prices" in done.err


def is_savings_plans_request(call):
    return call.service == "savingsplans" or call.service_code.startswith("/savingsPlan")


@pytest.mark.long
def test_unavailable_savings_plans_rates_fail_only_when_requested(server, refresh):
    server.fail(aws.error("AccessDeniedException", 403), times=9, when=is_savings_plans_request)
    done = refresh()
    assert done.code == ExitCode.OK
    assert "Savings Plans rates were not refreshed" in done.err
    assert refresh("SavingsPlans").code == ExitCode.AWS


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("fault", [aws.no_json, aws.nothing_said])
def test_a_malformed_savings_plans_response_is_reported(server, refresh, fault):
    server.fail(fault, times=9, when=is_savings_plans_request)
    assert "request failed: SavingsPlans" in refresh("SavingsPlans").err


def test_a_mirror_may_lack_services_that_no_total_needs(server, run):
    server.fail(aws.error("NoSuchKey", 404), when=lambda call: "GuardDuty" in call.service_code)
    done = run("prices", "refresh", "--region", REGION, "--bulk-url", server.url)
    assert done.code == ExitCode.OK
    assert "GuardDuty/eks_runtime" in done.err


@pytest.mark.slow(except_first=True)
def test_an_empty_reply_fails_and_is_asked_for_again(server, refresh):
    items, server.items = server.items, []
    assert refresh("NAT").code == ExitCode.AWS
    server.items = items
    assert refresh("NAT").code == ExitCode.OK


def test_status_gives_the_dates_of_the_prices(run):
    spot = load_book().spot("m5.large").provenance.as_of
    lines = run("prices", "status", "--region", REGION).out.splitlines()
    assert spot in next(line for line in lines if line.startswith("Spot: "))
