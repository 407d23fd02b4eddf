"""The settings that new node groups take from the present ones."""

from advisor.model.sections.shapes import LARGEST_POD
from advisor.model.values.labels import SYSTEM_TAINT
from advisor.sizing.group_templates import derive_group_templates
from tests.support.tables import A, named_cases
from tests.unit.sizing.small_clusters import (
    CATALOG,
    KOPS,
    TAINTED,
    WINDOWS,
    cluster,
    group,
    groups,
    manifests,
    shape,
    with_karpenter,
)

GPU = group("b", "g4dn.xlarge")
FARGATE = group("b", kind="fargate")
AUTO = {"autoscaling.engine": "auto-mode"}
MANAGED = "managed-node-group"


def derive(changes):
    return derive_group_templates(cluster(changes), CATALOG)


def taint(**fields):
    return group("b", taints=[fields])


@named_cases(
    "pools, workload, is_kept",
    {
        "general": ([group(), group("b")], {}, False),
        "an unknown type": ([group(), group("b", "zz9.large")], {}, False),
        "GPUs": ([group(), GPU], {}, True),
        "Windows": ([group(), group("b", **WINDOWS)], {}, True),
        "EFA": ([group(), group("b", efa=True)], {}, True),
        "tainted": ([group(), group("b", **TAINTED)], {}, True),
        "a soft taint": ([group(), taint(key="team", effect="PreferNoSchedule")], {}, False),
        "the system taint": ([group(), taint(key=SYSTEM_TAINT)], {}, False),
        "no general group": ([GPU], {}, False),
        "manifests tell what is needed": ([group(), GPU], manifests(shape()), False),
        "the largest pod does not": (
            [group(), GPU],
            manifests(shape(name=LARGEST_POD), addons=True),
            True,
        ),
        "Fargate": ([group(), FARGATE], manifests(shape()), True),
    },
)
def test_kept_groups(pools, workload, is_kept):
    assert [pool.name for pool in derive(groups(*pools) | workload).kept] == ["b"] * is_kept


@named_cases(
    "other, source",
    {
        "not Windows": (group("b", **WINDOWS), group("gpu", "g4dn.xlarge", ssh=True)),
        "not Fargate": (FARGATE, group(ssh=True)),
        "not a GPU group": (GPU, group(ssh=True)),
        "not the system group": (group("system"), group(ssh=True)),
        "a NodePool before a node group": (group("b"), group(kind="karpenter", ssh=True)),
    },
)
def test_settings_come_from_the_general_group(other, source):
    found = derive(with_karpenter(other, source))
    assert (found.workers.ssh, found.system.ssh) == (True, True)


@named_cases("changes, image", {"EKS": ({}, "al2023"), "kops": (KOPS, "ubuntu")})
def test_default_ami_without_a_linux_group(changes, image):
    assert derive(changes | groups(group(**WINDOWS))).workers.image_family == image


def test_what_follows_from_the_workload_is_not_copied():
    planned = {"zones": [A], "placeholder_pods": True, "always_on": True, "spot_percent": 50}
    planned |= {"on_demand_base": 1, "max_pods": 20, "efa": True, "labels": {"a": "b"}} | TAINTED
    used = group(
        "b", "c6i.large", (4, 5, 9), kind="karpenter", instance_categories=["c"], **planned
    )
    assert derive(with_karpenter(used)) == derive(with_karpenter(group(kind="karpenter")))


@named_cases(
    "changes, kinds",
    {
        "managed": (groups(group()), (MANAGED, MANAGED)),
        "self-managed": (groups(group(kind="self-managed")), ("self-managed", "self-managed")),
        "self-managed only for Spot": (
            groups(group(kind="self-managed", spot_percent=50)),
            (MANAGED, MANAGED),
        ),
        "no EC2 group": (groups(FARGATE), (MANAGED, MANAGED)),
        "from Karpenter": (groups(group(kind="karpenter")), (MANAGED, MANAGED)),
        "to Karpenter": (with_karpenter(group(kind="self-managed")), ("karpenter", MANAGED)),
        "to Auto Mode": (AUTO | groups(group()), ("auto-mode", "auto-mode")),
    },
)
def test_kinds_of_the_workers_and_the_system_group(changes, kinds):
    found = derive(changes)
    assert (found.workers.kind, found.system.kind) == kinds
    assert (found.workers.name, found.system.name) == ("workers", "system")
    assert found.workers.group_per_zone is (kinds[0] not in ("karpenter", "auto-mode"))


@named_cases(
    "changes, expected",
    {
        "off": (groups(group()), (False, False)),
        "on": (groups(group(auto_repair=True)), (True, True)),
        "to Karpenter": (with_karpenter(group(auto_repair=True)), (False, True)),
        "a NodePool has no such setting": (with_karpenter(group(kind="karpenter")), (False, True)),
        "Karpenter on kops": (KOPS | with_karpenter(group(kind="karpenter")), (False, False)),
    },
)
def test_auto_repair_of_the_workers_and_the_system_group(changes, expected):
    found = derive(changes)
    assert (found.workers.auto_repair, found.system.auto_repair) == expected


PLAN_1Y, PLAN_3Y = "compute-savings-plan-1y", "compute-savings-plan-3y"


def commit(workers, system=None):
    others = [group("system", purchase=system)] if system else []
    return with_karpenter(*others, group(kind="karpenter", purchase=workers))


@named_cases(
    "changes, expected",
    {
        "a node group keeps its family": (
            groups(group(purchase="committed-1y")),
            ("committed-1y", "committed-1y"),
        ),
        "On-Demand": (commit("on-demand"), ("on-demand", "on-demand")),
        "one year": (commit("committed-1y"), (PLAN_1Y, "committed-1y")),
        "three years": (commit("savings-plan-3y"), (PLAN_3Y, "savings-plan-3y")),
        "system nodes of the same term": (
            commit(PLAN_1Y, "committed-1y"),
            (PLAN_1Y, "committed-1y"),
        ),
        "of another term": (commit(PLAN_1Y, "committed-3y"), (PLAN_1Y, PLAN_1Y)),
    },
)
def test_commitments_of_the_workers_and_the_system_group(changes, expected):
    found = derive(changes)
    assert (found.workers.purchase, found.system.purchase) == expected


def test_shares_of_one_term_add_up():
    shares = {"committed-1y": 30, "savings-plan-1y": 20, "on-demand": 50}
    assert derive(commit(shares)).workers.purchase == {PLAN_1Y: 50, "on-demand": 50}
