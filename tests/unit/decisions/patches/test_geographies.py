"""Backups go to a Region that every account has, unless that leaves the country."""

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.decisions.patches.geographies import (
    describe_backup_location,
    needs_opt_in,
    suggest_second_region,
)
from advisor.model import paths
from tests.support.tables import named_cases

IN_THE_SAME_COUNTRY = {
    "ca-central-1": "ca-west-1",
    "ap-south-1": "ap-south-2",
    "ap-southeast-2": "ap-southeast-4",
}


def test_an_opt_in_region_is_suggested_only_within_the_country():
    regions = bundled().limit("eksctl.regions").text.split()
    suggested = {region: suggest_second_region(region) for region in regions}
    assert {r: s for r, s in suggested.items() if needs_opt_in(s)} == IN_THE_SAME_COUNTRY


@pytest.mark.parametrize(
    ("region", "expected"),
    [
        ("ap-northeast-3", False),
        ("eu-north-1", False),
        ("us-gov-east-1", False),
        ("cn-north-1", False),
        ("ap-east-1", True),
        ("eu-central-2", True),
        ("sa-west-1", True),
    ],
)
def test_needs_opt_in(region, expected):
    assert needs_opt_in(region) is expected


@named_cases(
    "region, backup, remark",
    {
        "at home": ("us-east-1", "us-west-2", ""),
        "abroad": ("ap-southeast-1", "ap-northeast-1", "in another country"),
        "from New Zealand": ("ap-southeast-6", "ap-southeast-2", "in another country"),
        "opt-in": ("ca-central-1", "ca-west-1", "an opt-in Region"),
        "both": ("eu-west-1", "eu-south-1", "an opt-in Region in another country"),
    },
)
def test_the_backup_location_is_named_if_it_needs_a_decision(region, backup, remark):
    changes = {
        "placement.region": region,
        "placement.zones": [f"{region}a", f"{region}b"],
        "regions.backup_regions": [backup],
    }
    design = paths.replace(presets.load("eks-standard"), changes)
    assert describe_backup_location(design) == (
        remark and f"Backups are copied to {backup}, {remark}"
    )


@pytest.mark.parametrize(
    ("region", "second"),
    [
        ("us-gov-west-1", "us-gov-east-1"),
        ("cn-north-1", "cn-northwest-1"),
        ("ap-southeast-1", "ap-northeast-1"),
        ("ap-southeast-5", "ap-southeast-1"),
        ("me-central-1", "eu-central-1"),
    ],
)
def test_the_second_region(region, second):
    assert suggest_second_region(region) == second
