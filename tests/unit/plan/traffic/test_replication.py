"""What a cluster sends between zones and regions by itself."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

import pytest

from advisor import plan, presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.plan.resources import Meter
from advisor.plan.traffic.replication import (
    estimate_api_cross_az_traffic,
    estimate_cross_region_traffic,
    estimate_etcd_cross_az_traffic,
)

THREE = ["eu-central-1a", "eu-central-1b", "eu-central-1c"]


def design(preset: str, **changes: Any) -> Any:
    changed = {name.replace("__", "."): value for name, value in changes.items()}
    return paths.replace(presets.load(preset), changed)


def gb(found: tuple[Decimal, str]) -> Decimal:
    return found[0]


def test_three_members_in_three_zones_send_every_write_twice_across_zones() -> None:
    found = estimate_etcd_cross_az_traffic(design("ha-kops"), bundled())
    assert found == (Decimal(40), "2 etcd followers x 20 GB x 6/6 cross-AZ")


def test_five_members_in_three_zones_have_some_neighbours() -> None:
    # a a b b c: of 20 ordered pairs 4 share a zone.
    found = gb(estimate_etcd_cross_az_traffic(design("2016-true-ha"), bundled()))
    assert found == 4 * 20 * Decimal(16) / 20


def test_nodes_reach_api_servers_of_other_zones() -> None:
    found = gb(estimate_api_cross_az_traffic(design("ha-kops"), bundled()))
    assert found == 8 * 2 * Decimal(2) / 3


@pytest.mark.parametrize("preset", ["dev", "eks-standard"])
def test_one_zone_and_managed_control_planes_send_nothing_that_is_billed(preset: str) -> None:
    assert gb(estimate_etcd_cross_az_traffic(design(preset), bundled())) == 0
    assert gb(estimate_api_cross_az_traffic(design(preset), bundled())) == 0


def test_one_region_sends_nothing_to_another() -> None:
    assert estimate_cross_region_traffic(design("ha-kops", regions__mode="single"), bundled()) == []


def test_backups_are_copied_to_each_backup_region() -> None:
    changes = {"regions.mode": "backup-copy", "regions.backup_regions": ["eu-west-1"]}
    one = paths.replace(presets.load("ha-kops"), changes)
    ((name, (amount, how)),) = estimate_cross_region_traffic(one, bundled())
    # 30 % of 300 GiB, and 2 clusters x 2920 backups of 0.1 GB.
    assert (name, amount) == ("backups-to-region/eu-west-1", Decimal(90) + Decimal(584))
    assert "5840 etcd backups x 0.1 GB" in how
    two = paths.replace(one, {"regions.backup_regions": ["eu-west-1", "eu-north-1"]})
    assert [each[1][0] for each in estimate_cross_region_traffic(two, bundled())] == [
        amount,
        amount,
    ]


def test_clusters_in_other_regions_exchange_a_share_of_what_pods_send() -> None:
    changes = {
        "regions.mode": "independent",
        "regions.additional": ["eu-west-1"],
        "regions.backup_regions": None,
    }
    found = dict(
        estimate_cross_region_traffic(paths.replace(presets.load("ha-kops"), changes), bundled())
    )
    assert found["pods-to-region/eu-west-1"][0] == 500 * Decimal("0.05")
    resources = plan.build(paths.replace(presets.load("ha-kops"), changes), bundled()).resources
    metered = [u for r in resources for u in r.usage if u.meter is Meter.INTER_REGION_GB]
    assert sum(u.amount for u in metered) == 25
