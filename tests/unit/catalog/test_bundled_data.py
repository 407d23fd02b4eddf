"""Coverage, sources and known values of the bundled prices and facts."""

from datetime import date
from decimal import Decimal

import pytest

from advisor.catalog import bundled
from advisor.catalog.regions import iter_region_prices
from advisor.cost.preset_prices import estimate_preset_cost

CATALOG = bundled()
CURRENT_PRESETS = ("ha-kops", "eks-standard", "eks-auto", "eks-private", "spot-saver", "dev")


@pytest.mark.long
@pytest.mark.parametrize("preset", CURRENT_PRESETS)
def test_a_preset_is_fully_priced_with_source_links_in_every_region(preset):
    for region in CATALOG.region_names():
        estimate = estimate_preset_cost(preset, region, CATALOG, CATALOG.as_of)
        assert estimate.total > 0
        assert [line.reason for line in estimate.unpriced] == []
        paid = [line for line in estimate.lines if line.amount]
        assert [line.description for line in paid if not line.provenance.link] == [], region


@pytest.mark.parametrize("region", CATALOG.region_names())
def test_every_list_price_has_a_source_link(region):
    origins = {price.provenance for price in iter_region_prices(CATALOG.region(region))}
    assert [origin.source for origin in origins if not origin.link] == []


def test_the_typical_spot_price_is_above_the_cheapest_az():
    book = CATALOG.region("af-south-1")
    low, high = book.spot_range("m5.12xlarge")
    on_demand = book.on_demand("m5.12xlarge").usd
    typical = on_demand * (100 - book.spot("m5.12xlarge").savings_percent) / 100
    assert Decimal("0.355") == low < typical < high <= on_demand


@pytest.mark.parametrize(
    ("source", "destination", "usd"),
    [
        ("ca-west-1", "ca-central-1", "0.02"),
        ("ca-west-1", "ap-northeast-1", "0.08"),
        ("ca-west-1", "af-south-1", "0.14"),
        ("us-east-1", "us-east-2", "0.01"),
        ("us-east-2", "us-east-1", "0.01"),
    ],
)
def test_inter_region_transfer_depends_on_the_destination(source, destination, usd):
    assert CATALOG.region(source).inter_region(destination).usd == Decimal(usd)


def test_a_usage_rate_is_regional_or_names_its_region():
    runtime = CATALOG.usage_rate("beside.runtime_monitoring_usd", "eu-central-1")
    assert runtime.number == Decimal("1.92")
    assert CATALOG.usage_rate("beside.vpn_usd", "eu-central-1").unit.endswith(" in us-east-1")
    assert CATALOG.usage_rate("beside.vpn_usd", "us-east-1").unit == "connection-hour"


@pytest.mark.parametrize(
    ("name", "arch", "accelerator"),
    [
        ("t9g.medium", "arm64", ""),
        ("x9gd.large", "arm64", ""),
        ("g4ad.xlarge", "x86_64", "gpu"),
        ("p3.2xlarge", "x86_64", "gpu"),
        ("f2.6xlarge", "x86_64", "fpga"),
    ],
)
def test_new_and_specialized_instance_types_are_known(name, arch, accelerator):
    facts = CATALOG.require_instance_type(name)
    assert (facts.arch, facts.accelerator_kind) == (arch, accelerator)


@pytest.mark.parametrize(
    ("name", "accelerator"),
    [("g5.xlarge", "gpu"), ("inf2.xlarge", "neuron"), ("g4ad.xlarge", ""), ("f2.6xlarge", "")],
)
def test_only_nvidia_and_neuron_types_get_an_accelerated_ami(name, accelerator):
    assert CATALOG.require_instance_type(name).ami_accelerator == accelerator


def test_trainium_is_not_a_gpu():
    assert CATALOG.require_instance_type("trn3.48xlarge").accelerator_kind == "neuron"


def test_kubernetes_1_38_is_released_upstream_but_not_on_eks():
    assert CATALOG.calendar.upstream_eol("1.38") == date(2028, 2, 28)
    assert CATALOG.calendar.newer_than_known("1.38", "eks")
