"""One more AZ brings subnets and a node to an import, and moves nothing that it has."""

import pytest

from advisor import presets
from advisor.model import paths
from advisor.model.values.zone_names import rename_for_zone
from advisor.plan.layout import control_plane_zones
from advisor.plan.network.added_subnets import list_added_zones, plan_added_subnets
from tests.support import growing_clusters as clusters
from tests.support.growing_clusters import A, B, C, answer, build_group, build_kops, read_files
from tests.support.tables import named_cases

MASTER = build_group(f"master-{A}", "a")
TAINTED = "  taints: ['db=true:NoSchedule']\n"


def add_zone(text):
    design = read_files(text).design
    return answer(design, zone_count=len(design.placement.zones) + 1)


@named_cases(
    "groups, expected",
    {
        "a group in each AZ keeps its size": (
            [build_group(f"nodes-{A}", "a", 2), build_group(f"nodes-{B}", "b", 2)],
            {"nodes": ((), 6, 6)},
        ),
        "the new group is like the smallest": (
            [build_group(f"nodes-{A}", "a", 3), build_group(f"nodes-{B}", "b", 2)],
            {"nodes": ((), 7, 7)},
        ),
        "a group with too few nodes": ([build_group("web", "ab", 2)], {"web": ((), 3, 3)}),
        "a group with enough nodes": ([build_group("web", "ab", 3)], {"web": ((), 3, 3)}),
        "a small group stays with its volumes": (
            [build_group("db", "ab", 2, TAINTED), build_group("web", "ab", 1)],
            {"db": ((A, B), 2, 2), "web": ((), 3, 3)},
        ),
        "nodes in only one of the AZs": (
            [build_group(f"nodes-{A}", "a", 2)],
            {"nodes": ((), 6, 6)},
        ),
        "groups that are named otherwise": (
            [build_group("web-a", "a", 2), build_group("web-b", "b", 1)],
            {"web-a": ((A,), 2, 2), "web-b": ((B,), 1, 1), "web-c": ((C,), 2, 2)},
        ),
    },
)
def test_the_new_zone_gets_a_node(groups, expected):
    pools = add_zone(build_kops("ab", MASTER, *groups)).nodes.pools
    assert {pool.name: (pool.zones, pool.min, pool.max) for pool in pools} == expected


def test_an_az_that_had_only_subnets_gets_a_node():
    design = read_files(build_kops("ab", MASTER, build_group("web", "a"))).design
    (pool,) = answer(design, zone_count=2).nodes.pools
    assert (pool.zones, pool.min, pool.max) == ((), 2, 2)


def test_an_autoscaled_group_keeps_its_minimum():
    text = clusters.EKSCTL_TWO_ZONES + "    minSize: 1\n    maxSize: 5\n"
    (pool,) = add_zone(text).nodes.pools
    assert (pool.min, pool.desired, pool.max) == (1, 3, 5)


def test_an_autoscaled_group_can_still_grow():
    text = clusters.EKSCTL_TWO_ZONES + "    minSize: 2\n    maxSize: 3\n"
    (pool,) = add_zone(text).nodes.pools
    assert (pool.min, pool.desired, pool.max) == (3, 3, 4)


def test_a_copy_is_as_unknown_as_its_sibling():
    assumed = add_zone(clusters.EKSCTL_ZONAL).origin.assumed
    old, new = ({p.partition("]")[2] for p in assumed if n in p} for n in ("web-1a", "web-1c"))
    assert old == new != set()


def test_guessed_groups_and_load_balancers_do_not_change():
    before, after = read_files(clusters.KOPS_NO_GROUPS).design, add_zone(clusters.KOPS_NO_GROUPS)
    assert (after.nodes, after.load_balancing) == (before.nodes, before.load_balancing)


def test_etcd_members_stay_in_their_zones():
    masters = (build_group(f"master-{n}", zone) for n, zone in enumerate("aba"))
    design = add_zone(build_kops("ab", *masters, build_group("web", "ab", 3)))
    assert control_plane_zones(design) == (A, B, A)


def test_more_masters_keep_the_first_in_its_zone():
    text = build_kops("abcd", build_group("master", "d"), build_group("web", "abc", 3))
    design = answer(read_files(text).design, control_plane_count=3)
    assert control_plane_zones(design) == ("eu-west-1d", A, B)


@named_cases(
    "cidrs, more, expected",
    {
        "the next ones": (["1.0/24", "2.0/24"], {}, ["3.0/24"]),
        "an earlier gap": (["64.0/18", "192.0/18"], {}, ["0.0/18"]),
        "a smaller one": (["0.0/17", "128.0/18"], {}, ["192.0/18"]),
        "half the size": (["128.0/18", "0.0/17"], {}, ["192.0/18"]),
        "a full VPC": (["0.0/17", "128.0/17"], {}, []),
        "another's VPC": (["1.0/24", "2.0/24"], {"network.vpc_id": "vpc-0123abcd"}, []),
    },
)
def test_subnets_come_from_the_free_range(cidrs, more, expected):
    zones = [f"eu-central-1{letter}" for letter in "abc"]
    listed = [
        {"zone": zone, "role": "private", "cidr": f"10.0.{cidr}"}
        for zone, cidr in zip(zones, cidrs, strict=False)
    ]
    changes = {"network.subnets": listed, "network.vpc_cidr": "10.0.0.0/16"} | more
    planned = plan_added_subnets(paths.replace(presets.load("eks-standard"), changes), zones[2:])
    assert [(s.zone, s.cidr) for s in planned] == [(zones[2], f"10.0.{c}") for c in expected]


def test_moving_to_another_zone_adds_none():
    before = read_files(clusters.EKSCTL_TWO_ZONES).design
    assert list_added_zones(before, paths.replace(before, {"placement.zones": [A, C]})) == []


@pytest.mark.parametrize(
    ("name", "zone", "expected"),
    [
        (f"master-{A}", C, f"master-{C}"),
        (f"master-{A}", A, f"master-{A}-2"),
        ("web-1a", C, "web-1c"),
        ("web1a", C, "web1c"),
        ("a", C, "c"),
        ("etcd-01", C, "etcd-03"),
        ("kafka", C, f"kafka-{C}"),
    ],
)
def test_a_copy_is_named_like_its_sibling(name, zone, expected):
    assert rename_for_zone(name, A, zone, (name, "etcd-02")) == expected


def test_a_new_zone_gets_neither_a_tiny_subnet_nor_one_for_the_control_plane():
    def plan(vpc_cidr, *cidrs):
        roles = ["private", "private", "cluster"]
        listed = [
            {"zone": zone, "role": role, "cidr": cidr}
            for zone, role, cidr in zip((A, B, B), roles, cidrs, strict=False)
        ]
        changes = {"network.vpc_cidr": vpc_cidr, "network.subnets": listed}
        design = paths.replace(read_files(clusters.MODULES).design, changes)
        return [(each.role, each.cidr) for each in plan_added_subnets(design, [C])]

    halves = ("10.0.0.0/17", "10.0.128.0/18", "10.0.192.0/28")
    assert plan("10.0.0.0/16", *halves) == [("private", "10.0.224.0/19")]
    assert plan("10.0.0.0/24", "10.0.0.0/25", "10.0.0.128/26", "10.0.0.192/27") == [
        ("private", "10.0.0.224/27")
    ]
    assert plan("10.0.0.0/25", "10.0.0.0/26", "10.0.0.64/27", "10.0.0.96/28") == []
