"""Moving a design to another region: instance types and backup regions."""

import pytest

from advisor import presets
from advisor.actions.designs import move_to_region
from advisor.catalog import bundled
from advisor.catalog.instance_types import substitute_types
from advisor.cost.preset_prices import load_preset_in_region
from advisor.decisions import describe_region_change
from advisor.explore.platforms import apply_decision
from advisor.model import paths
from advisor.model.derived_fields import record_given_fields


def test_types_that_spain_lacks_are_replaced_and_reported():
    moved = load_preset_in_region("ha-kops", "eu-south-2")
    assert moved.control_plane.instance_type == "m7i.large"
    assert moved.nodes.pools[0].instance_types == ("m7i.2xlarge",)
    missing = "is not offered in eu-south-2"
    assert describe_region_change(presets.load("ha-kops"), "eu-south-2") == [
        f"Control plane: m6i.large {missing}; using m7i.large instead.",
        f'Node group "workers": m6i.2xlarge {missing}; using m7i.2xlarge instead.',
    ]


def test_offered_types_stay():
    assert load_preset_in_region("ha-kops", "eu-west-3").nodes.pools[0].instance_types == (
        "m6i.2xlarge",
    )
    assert describe_region_change(presets.load("ha-kops"), "eu-west-3") == []


@pytest.mark.parametrize("region", bundled().region_names())
def test_moved_presets_use_only_offered_types(region):
    for name in ("dev", "spot-saver", "2016-true-ha"):
        for pool in load_preset_in_region(name, region).nodes.pools:
            assert len(set(pool.instance_types)) == len(pool.instance_types)
            for each in pool.instance_types:
                assert bundled().book(region).offered_in(each) != frozenset()


@pytest.mark.parametrize(
    ("name", "region"), [("m99z.large", "eu-south-2"), ("m6i.large", "xx-north-1")]
)
def test_nothing_is_replaced_for_an_unknown_type_or_region(name, region):
    assert substitute_types((name,), region, 3, bundled()) == ((name,), ())


def test_a_gpu_is_not_replaced_by_another_model():
    changes = {"nodes.pools[0].instance_types": ["p4d.24xlarge"]}
    design = paths.replace(presets.load("eks-standard"), changes)
    moved = apply_decision(design, "region", "eu-south-1")
    assert moved.nodes.pools[0].instance_types == ("p4d.24xlarge",)
    assert "no equivalent" in describe_region_change(design, "eu-south-1")[0]


@pytest.mark.parametrize(
    ("region", "backup"),
    [
        ("us-east-1", "us-west-2"),
        ("us-west-2", "us-east-1"),
        ("ap-southeast-2", "ap-southeast-4"),
        ("ap-northeast-1", "ap-northeast-3"),
        ("ap-south-1", "ap-south-2"),
        ("ca-central-1", "ca-west-1"),
        ("eu-north-1", "eu-west-1"),
    ],
)
def test_backups_stay_in_the_geography_of_the_cluster(region, backup):
    assert load_preset_in_region("eks-standard", region).regions.backup_regions == (backup,)


def test_backups_that_leave_the_geography_are_reported():
    (note,) = describe_region_change(presets.load("eks-standard"), "sa-east-1")
    assert "us-east-1, outside the geography of sa-east-1" in note


def test_a_standby_keeps_its_backup_copy():
    design = apply_decision(presets.load("eks-standard"), "region-mode", "warm-standby")
    regions = apply_decision(design, "region", "us-east-1").regions
    assert regions.backup_regions == regions.additional == ("eu-west-1",)


def test_a_move_says_that_it_leaves_the_existing_vpc():
    design = paths.replace(presets.load("eks-standard"), {"network.vpc_id": "vpc-1"})
    note = "Your VPC is in eu-central-1, so the design now creates a new one."
    assert describe_region_change(design, "eu-west-3") == [note]


@pytest.mark.parametrize(
    ("is_given", "has_standby", "expected"),
    [
        pytest.param(False, False, "eu-central-1", id="a derived backup Region is chosen again"),
        pytest.param(True, False, "eu-north-1", id="a given one swaps with the cluster"),
        pytest.param(False, True, "eu-central-1", id="a derived standby takes its backups along"),
        pytest.param(True, True, "eu-north-1", id="a given standby swaps"),
    ],
)
def test_the_backup_region_that_is_named_is_the_one_that_stays(is_given, has_standby, expected):
    fields = {"regions.backup_regions": ["eu-west-1"]}
    fields |= {"regions.additional": ["eu-west-1"]} if has_standby else {}
    mode = {"regions.mode": "warm-standby" if has_standby else "backup-copy"}
    design = paths.replace(load_preset_in_region("eks-standard", "eu-north-1"), fields | mode)
    design = record_given_fields(design, fields if is_given else ())
    note = f"Backups are copied to {expected} instead of eu-west-1."
    assert describe_region_change(design, "eu-west-1") == [note]
    regions = move_to_region(design, "eu-west-1", bundled()).regions
    assert (regions.backup_regions, regions.additional) == ((expected,), (expected,) * has_standby)
