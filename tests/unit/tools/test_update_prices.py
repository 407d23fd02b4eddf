"""Regenerating the bundled prices from a loopback mock of AWS."""

import hashlib
import json
import shutil
from datetime import UTC, datetime
from decimal import Decimal

import pytest

from advisor.catalog import Catalog, PriceLayer, bundled
from advisor.errors import ExitCode
from advisor.resources import find_bundled_directory
from tests.support import price_list_server as aws
from tests.support.price_items import global_items, machine, region_items, reserved
from tests.support.savings_plan_rates import SavingsPlanRate
from tools.build_data import write_manifest
from tools.update_prices import PriceFile, main, update_prices

REGION = "eu-central-1"
REGION_FILE = f"regions/{REGION}.json"
NOW = datetime(2040, 1, 15, tzinfo=UTC)


@pytest.fixture
def data(tmp_path):
    """A copy of the bundled prices of one region."""
    copy = tmp_path / "data"
    (copy / "regions").mkdir(parents=True)
    for name in (REGION_FILE, "global.json"):
        shutil.copyfile(find_bundled_directory("data") / name, copy / name)
    write_manifest(copy, "2026-12-18")
    return copy


@pytest.fixture
def server(monkeypatch):
    new_type = machine("m99.large", "0.2")
    new_type["terms"]["Reserved"] = {"term": reserved("No Upfront", "1yr", "0.13")}
    with aws.price_list_server() as running:
        aws.sign_in(monkeypatch, running)
        running.items = [*region_items(REGION), *global_items(), new_type]
        running.savings_plans = [SavingsPlanRate("0.092")]
        running.spot = [
            {"zone": zone, "zone_id": zone, "type": "m5.large", "usd": usd}
            for zone, usd in (("euc1-az1", "0.04"), ("euc1-az2", "0.052"))
        ]
        yield running


def is_unchanged(data, name=REGION_FILE):
    return (data / name).read_bytes() == (find_bundled_directory("data") / name).read_bytes()


def test_rewriting_a_file_keeps_its_bytes(data):
    PriceFile(data, REGION).write()
    PriceFile(data, "global").write()
    assert is_unchanged(data)
    assert is_unchanged(data, "global.json")


@pytest.mark.long
def test_every_kind_of_price_is_updated(server, data):
    assert update_prices(data, (), None, NOW) == []
    book = Catalog(data).region(REGION)
    gp3 = book.service("EBS", "gp3_gb_month")
    assert (gp3.usd, gp3.provenance.as_of) == (Decimal("0.1"), "2040-01-15")
    assert gp3.provenance.layer is PriceLayer.BUNDLED
    assert "amazonaws.com" in gp3.provenance.link
    assert book.service("Route53", "hosted_zone_month_first_25").provenance.as_of == "2040-01-15"
    assert book.on_demand("m99.large").usd == Decimal("0.2")
    assert book.commitment("m99", 1, "no_upfront").discount_percent == 35
    assert book.compute_savings_plan("m5.xlarge", 1).discount_percent == 20
    assert book.spot("m5.large").savings_percent == 60
    assert book.spot_range("m5.large") == (Decimal("0.04"), Decimal("0.052"))
    manifest = json.loads((data / "MANIFEST.json").read_text())
    digest = hashlib.sha256((data / REGION_FILE).read_bytes()).hexdigest()
    assert (manifest["as_of"], manifest["files"][REGION_FILE]["sha256"]) == ("2040-01-15", digest)


@pytest.mark.long
def test_data_that_aws_does_not_return_survives_repeated_updates(server, data):
    update_prices(data, (), None, NOW)
    first = (data / REGION_FILE).read_bytes()
    update_prices(data, (), None, NOW)
    assert (data / REGION_FILE).read_bytes() == first
    old, new = bundled().region(REGION), Catalog(data).region(REGION)
    assert new.on_demand("c5.large") == old.on_demand("c5.large")
    assert new.offered_in("m5.large") == old.offered_in("m5.large")
    assert new.spot("m5.large").interruption == old.spot("m5.large").interruption != ""
    assert new.spot("m5.large").interruption_as_of == old.spot("m5.large").interruption_as_of


@pytest.mark.slow
def test_a_region_is_added_from_offer_files(server, data):
    server.items += region_items("sa-west-1")
    assert main([f"--data={data}", "--region=sa-west-1", f"--bulk-url={server.url}"]) == 0
    assert Catalog(data).region("sa-west-1").on_demand("m5.large").usd == Decimal("0.115")
    assert is_unchanged(data)


@pytest.mark.slow
def test_an_old_mirror_does_not_replace_newer_prices(server, data):
    server.published = "2019-01-01"
    update_prices(data, (), server.url, NOW)
    gp3 = Catalog(data).region(REGION).service("EBS", "gp3_gb_month")
    assert gp3 == bundled().region(REGION).service("EBS", "gp3_gb_month")


@pytest.mark.slow
def test_a_failed_request_leaves_the_region_unchanged(server, data, capsys):
    server.fail(aws.truncated, when=lambda call: "AmazonEKS" in call.service_code)
    assert main([f"--data={data}", f"--bulk-url={server.url}"]) == ExitCode.AWS
    assert f"left unchanged: {REGION}" in capsys.readouterr().err
    assert is_unchanged(data)


@pytest.mark.long
def test_a_region_that_the_account_has_not_enabled_still_gets_list_prices(server, data):
    server.fail(aws.error("AuthFailure", 401), times=9, when=lambda call: call.service == "ec2")
    assert update_prices(data, (), None, NOW) == []
    book = Catalog(data).region(REGION)
    assert book.on_demand("m5.large").provenance.as_of == "2040-01-15"
    assert book.spot("m5.large") == bundled().region(REGION).spot("m5.large")


def test_a_misspelled_region_is_rejected_before_any_request(server, data, capsys):
    assert main([f"--data={data}", "--region=eu-centrl-1"]) == ExitCode.USAGE
    assert REGION in capsys.readouterr().err
    assert not server.calls
