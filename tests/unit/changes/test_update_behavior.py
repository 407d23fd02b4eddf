"""A change needs a new cluster only in the direction and on the platform where that is true."""

from __future__ import annotations

import pytest

from advisor import decisions, presets
from advisor.catalog.kops_settings import load_kops_settings
from advisor.changes.update_behavior import (
    UpdateBehavior,
    classify_field,
    get_update_behavior,
    is_irreversible,
    is_irreversible_change,
)
from advisor.changes.update_behavior.table import list_rows
from advisor.model import paths
from tests.support.tables import named_cases

IN_PLACE, ROLLS, NEW_GROUP, UNKNOWN, MANUAL, NEW_CLUSTER = UpdateBehavior
A, B, C = (f"eu-central-1{letter}" for letter in "abc")
KEY = "arn:aws:kms:eu-central-1:111122223333:key/%d"


def load_design(tool):
    preset = "eks-standard" if tool in ("eksctl", "terraform") else "ha-kops"
    return paths.replace(presets.load(preset), {"provisioner.tool": tool})


@pytest.mark.parametrize(
    ("tool", "path", "old", "new", "forward", "back"),
    [
        ("eksctl", "kubernetes.version", "1.34", "1.35", IN_PLACE, NEW_CLUSTER),
        ("kops", "kubernetes.version", "1.34.1", "1.35.1", ROLLS, NEW_CLUSTER),
        ("kops", "kubernetes.version", "1.35.1", "1.35.2", ROLLS, ROLLS),
        ("eksctl", "security.secrets_encryption", False, True, IN_PLACE, NEW_CLUSTER),
        ("kops", "security.secrets_encryption", False, True, ROLLS, NEW_CLUSTER),
        ("eksctl", "security.kms_key", None, KEY % 1, IN_PLACE, NEW_CLUSTER),
        ("eksctl", "security.kms_key", KEY % 1, KEY % 2, NEW_CLUSTER, NEW_CLUSTER),
        ("eksctl", "identity.eks_auth_mode", "API_AND_CONFIG_MAP", "API", IN_PLACE, NEW_CLUSTER),
        ("eksctl", "placement.zones", [A, B], [A, B, C], NEW_CLUSTER, NEW_GROUP),
        ("kops", "control_plane.zones", [A, A, B], [A, B, C], NEW_CLUSTER, NEW_CLUSTER),
        ("capa", "control_plane.zones", [A, A, B], [A, B, C], ROLLS, ROLLS),
        ("kops", "etcd.volume.encrypted", False, True, NEW_CLUSTER, NEW_CLUSTER),
        ("capa", "etcd.volume.encrypted", False, True, ROLLS, ROLLS),
        ("eksctl", "network.node_subnets", "public", "private", NEW_CLUSTER, NEW_CLUSTER),
        ("kops", "network.node_subnets", "public", "private", NEW_CLUSTER, NEW_CLUSTER),
        ("kops", "network.cni", "calico", "cilium", NEW_CLUSTER, NEW_CLUSTER),
        ("eksctl", "network.nat.mode", "single", "per-zone", MANUAL, MANUAL),
        ("terraform", "network.nat.mode", "single", "per-zone", IN_PLACE, IN_PLACE),
        ("kubeadm", "network.nat.mode", "single", "per-zone", MANUAL, MANUAL),
        ("kops", "etcd.volume.size_gib", 20, 40, IN_PLACE, NEW_CLUSTER),
        ("terraform", "network.vpc_cidr", "10.0.0.0/16", "10.1.0.0/16", NEW_CLUSTER, NEW_CLUSTER),
    ],
)
def test_behavior_in_each_direction(tool, path, old, new, forward, back):
    before, after = (paths.replace(load_design(tool), {path: value}) for value in (old, new))
    assert get_update_behavior(before, after, path) is forward
    assert get_update_behavior(after, before, path) is back


def test_a_nat_gateway_id_that_switches_a_fully_private_cluster_needs_a_new_one():
    path = "network.nat.gateway_id"
    private = paths.replace(load_design("eksctl"), {"network.nat.mode": "none"})
    with_gateway = paths.replace(private, {path: "nat-0123456789abcdef0"})
    assert get_update_behavior(private, with_gateway, path) is NEW_CLUSTER
    assert get_update_behavior(with_gateway, private, path) is NEW_CLUSTER


def test_kops_can_grow_the_control_plane_into_more_zones():
    three = paths.replace(load_design("kops"), {"control_plane.zones": [A, B, C]})
    single = {"control_plane.zones": [A], "control_plane.count": 1, "etcd.members": 1}
    one = paths.replace(three, single)
    assert get_update_behavior(one, three, "control_plane.zones") is ROLLS
    assert get_update_behavior(three, one, "control_plane.zones") is NEW_CLUSTER


def test_a_question_explains_its_irreversibility_if_the_table_has_such_a_row():
    for decision in decisions.registry():
        has_row = any(row.how == "new cluster" for row in list_rows(decision.path))
        assert bool(decision.one_way) == has_row, decision.id


@pytest.mark.parametrize(
    ("path", "tools"),
    [
        ("security.kms_key", ["eksctl"]),
        ("autoscaling.engine", ["eksctl"]),
        ("control_plane.count", ["kops"]),
        ("control_plane.api_scheme", ["kops"]),
        ("network.cni", ["kops", "eksctl"]),
        ("control_plane.endpoint.public", []),
        ("load_balancing.ingress", []),
    ],
)
def test_restriction_of_one_platform_is_not_shown_for_another(path, tools):
    marked = [tool for tool in ("kops", "eksctl") if is_irreversible(load_design(tool), path)]
    assert marked == tools


@pytest.mark.parametrize(
    ("tool", "path", "values", "expected"),
    [
        ("kops", "etcd.volume.size_gib", (20, 40), True),
        ("kops", "etcd.volume.size_gib", (40, 20), True),
        ("eksctl", "autoscaling.engine", ("none", "cluster-autoscaler"), False),
        ("eksctl", "network.nat.mode", ("single", "per-zone"), False),
    ],
)
def test_a_difference_is_irreversible_if_one_direction_is(tool, path, values, expected):
    designs = [paths.replace(load_design(tool), {path: value}) for value in values]
    assert is_irreversible(designs[0], path)
    assert is_irreversible_change(*designs, path) is expected


def test_kops_settings_name_design_fields():
    design = load_design("kops")
    for setting in load_kops_settings():
        path = setting.path.replace("[]", "[0]")
        paths.get(design, path)
        for value in setting.values:
            assert paths.get_plain(paths.replace(design, {path: value}), path) == value


def test_a_fixed_field_whose_value_was_not_read_is_unknown():
    before = paths.replace(
        load_design("eksctl"), {"origin.assumed": {"network.vpc_cidr": "not read"}}
    )
    after = paths.replace(before, {"network.vpc_cidr": "10.1.0.0/16"})
    assert get_update_behavior(before, after, "network.vpc_cidr") is UNKNOWN


@named_cases(
    "tool, path, old, new, workers, control_plane",
    {
        "kops upgrades all nodes": ("kops", "kubernetes.version", "1.34.1", "1.35.1", True, True),
        "kops resizes the control plane": (
            "kops",
            "control_plane.instance_type",
            "m6i.large",
            "m7i.large",
            False,
            True,
        ),
        "EKS gets new workers": ("eksctl", "network.prefix_delegation", False, True, True, False),
        "EKS upgrades in place": ("eksctl", "kubernetes.version", "1.34", "1.35", False, False),
    },
)
def test_which_instances_a_change_replaces(tool, path, old, new, workers, control_plane):
    before, after = (paths.replace(load_design(tool), {path: value}) for value in (old, new))
    update = classify_field(before, after, path)
    assert (update.replaces_workers, update.replaces_control_plane) == (workers, control_plane)
