"""Every bundled design in every commercial region: priced, or shown as unpriced with a reason."""

from __future__ import annotations

import json
from decimal import Decimal

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.catalog.regions import measure_price_coverage
from advisor.cost.charges import TARIFFS
from advisor.cost.preset_prices import (
    estimate_preset_cost,
    list_unpriced_preset_items,
    load_preset_in_region,
)
from advisor.report.cost.estimate import bill_data
from advisor.report.cost.prices import RegionPresetCoverage, coverage_data, coverage_text
from tests.support.dates import TODAY
from tests.unit.evaluations import judged

REGIONS = bundled().region_names()
NEEDED = {f"{row.service}/{row.item}" for row in TARIFFS.values()}


def reach(region: str) -> RegionPresetCoverage:
    return RegionPresetCoverage(
        measure_price_coverage(bundled().region(region), NEEDED, TODAY),
        list_unpriced_preset_items(region, bundled(), TODAY),
    )


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("region", REGIONS)
def test_every_preset_is_priced_or_says_what_is_not(region: str) -> None:
    for name in presets.names():
        found = estimate_preset_cost(name, region, bundled(), TODAY)
        assert found.lines
        assert found.region == region
        priced = [line.amount for line in found.lines if line.amount is not None]
        assert sum(priced, Decimal(0)) == found.total
        for line in found.unpriced:
            assert line.reason
            assert "unknown price" in line.formula
            assert region in line.reason or "IOPS" in line.reason


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("region", REGIONS)
def test_a_preset_moves_with_its_zones(region: str) -> None:
    for name in presets.names():
        design = load_preset_in_region(name, region)
        assert all(zone.startswith(region) for zone in design.placement.zones)


@pytest.mark.long
def test_regions_with_complete_prices_stay_complete() -> None:
    for region in ("eu-central-1", "eu-west-1", "us-east-1", "us-west-2", "ap-northeast-1"):
        assert reach(region).fully_priced_count == len(presets.names()), region


def incomplete_reach() -> RegionPresetCoverage:
    """A region without any prices, in which one of two designs has an unpriced line."""
    empty = measure_price_coverage(bundled().book("eu-west-9"), NEEDED, TODAY)
    return RegionPresetCoverage(empty, {"ha-kops": ("object storage",), "dev": ()})


@pytest.mark.slow
def test_coverage_reads_as_a_table_that_fits_a_terminal() -> None:
    text = coverage_text([reach("eu-central-1"), reach("ap-northeast-1"), incomplete_reach()])
    assert max(map(len, text.splitlines())) <= 80
    rows = {line.split()[0]: line.split() for line in text.splitlines() if line}
    assert rows["eu-central-1"][-1] == f"{len(presets.names())}/{len(presets.names())}"
    assert rows["eu-west-9"][1] == "-"
    assert "Regions with complete prices for every preset: 2 of 3." in text


def test_one_region_lists_what_it_lacks() -> None:
    text = " ".join(coverage_text([incomplete_reach()]).split())
    assert "ha-kops has no price for object storage" in text
    assert "Presets with complete prices: 1 of 2." in text


def test_coverage_for_programs_is_plain() -> None:
    data = coverage_data([reach("eu-west-3"), incomplete_reach()], TODAY)
    paris, incomplete = json.loads(json.dumps(data))["regions"]
    assert paris["families"]["NAT"] == {"known": 2, "needed": 2}
    assert set(paris["designs"]) == set(presets.names())
    assert incomplete["designs"]["ha-kops"] == ["object storage"]


def test_a_bill_counts_its_unpriced_lines() -> None:
    found = judged("ha-kops", {"control_plane.instance_type": "zz9.large"})
    assert bill_data(found)["unpriced_lines"] == len(found.bill.unpriced) > 0
