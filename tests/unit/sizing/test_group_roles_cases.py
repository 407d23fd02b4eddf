"""Which node groups follow the workload, and the fewest nodes of each."""

from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.sizing.group_roles import (
    choose_smallest_sizes,
    count_zones_for_quorum,
    list_dedicated_groups,
    list_workers_first,
    rank_group_role,
)
from tests.support.tables import A, B, named_cases
from tests.unit.sizing.small_clusters import (
    CATALOG,
    DEVELOPMENT,
    SYSTEM,
    TAINTED,
    WINDOWS,
    az_goal,
    cluster,
    group,
    groups,
    manifests,
    pods,
    shape,
    with_karpenter,
)

FIXED, EMPTY, OFF = (3, 3, 3), (0, 0, 6), (0, 0, 0)
NODE_POOL = group("pool", kind="karpenter")
DATA = group("data", labels={"team": "data"})
ETL = shape(2, name="etl", select={"team": "data"})
STORE = shape(3, name="store", volumes=1)
WAIT = DEVELOPMENT | az_goal("wait")


@named_cases(
    "pool, role",
    {
        "general": (group("b"), 0),
        "an unknown type": (group("b", "zz9.large"), 0),
        "Fargate": (group("b", kind="fargate"), 1),
        "Windows": (group("b", **WINDOWS), 1),
        "turned off": (group("b", counts=OFF), 1),
        "tainted": (group("b", **TAINTED), 1),
        "GPUs": (group("b", "g4dn.xlarge"), 1),
        "system": (group("system"), 2),
    },
)
def test_role_of_a_group(pool, role):
    assert rank_group_role(pool, cluster(groups(group(), pool)), CATALOG) == role


def test_workers_come_first_and_a_node_pool_before_a_node_group():
    pools = (group("system"), group("gpu", "g4dn.xlarge"), group(), NODE_POOL)
    found = list_workers_first(cluster(with_karpenter(*pools)), CATALOG)
    assert [pool.name for pool in found] == ["pool", "workers", "gpu", "system"]


def beside(*pools):
    return groups(group(), *pools)


@named_cases(
    "changes, floors",
    {
        "one in each AZ in production": (beside(), {"workers": 3}),
        "two elsewhere": (beside() | DEVELOPMENT, {"workers": 2}),
        "one each for two groups": (beside(group("b")) | DEVELOPMENT, {"workers": 1, "b": 1}),
        "an unknown type": (beside(group("b", "zz9.large")), {}),
        "a tainted group": (beside(group("b", **TAINTED)), {"workers": 3}),
        "a GPU group": (beside(group("b", "g4dn.xlarge")), {"workers": 3}),
        "only a GPU group": (groups(group("b", "g4dn.xlarge")), {}),
        "an empty group": (beside(group("b", counts=EMPTY)), {"workers": 3}),
        "only an empty group": (groups(group(counts=EMPTY)), {"workers": 3}),
        "only a group that is turned off": (groups(group(counts=OFF)), {}),
        "a fixed group": (beside(group("b", counts=FIXED)), {"workers": 3}),
        "fixed workers beside a system group": (
            groups(group("b", counts=FIXED, **SYSTEM), group(counts=FIXED)),
            {"workers": 3},
        ),
        "only a system group": (groups(group("b", counts=FIXED, **SYSTEM)), {"b": 3}),
        "a NodePool beside a node group": (with_karpenter(group(), NODE_POOL), {"pool": 1}),
        "beside an empty one": (with_karpenter(group(counts=EMPTY), NODE_POOL), {"pool": 3}),
        "a dedicated group": (beside(DATA) | manifests(shape(), ETL), {"workers": 3, "data": 1}),
        "two each with an AZ goal": (beside(group("b")) | WAIT, {"workers": 2, "b": 2}),
        "not for Spot": (beside(group("b", spot_percent=100)) | WAIT, {"workers": 2, "b": 1}),
        "nor in one AZ": (beside(group("b", zones=[A])) | WAIT, {"workers": 2, "b": 1}),
        "three stay three": (beside() | az_goal("wait"), {"workers": 3}),
        "average pods can run beside a NodePool": (
            with_karpenter(group(), NODE_POOL) | az_goal("normal"),
            {"pool": 1},
        ),
        "pod shapes may have no other nodes": (
            with_karpenter(group(), NODE_POOL) | az_goal("normal") | manifests(shape()),
            {"pool": 2},
        ),
        "without placeholder pods": (
            with_karpenter(group(), NODE_POOL) | az_goal("wait") | manifests(shape()),
            {"pool": 1},
        ),
        "two NodePools and no other nodes": (
            with_karpenter(NODE_POOL, group("b", kind="karpenter")) | WAIT | az_goal("normal"),
            {"pool": 2, "b": 2},
        ),
        "a quorum": (beside() | WAIT | manifests(STORE), {"workers": 3}),
        "a quorum without an AZ goal": (beside() | DEVELOPMENT | manifests(STORE), {"workers": 2}),
        "a quorum is not for the dedicated group": (
            beside(DATA) | WAIT | manifests(STORE, ETL),
            {"workers": 3, "data": 2},
        ),
        "a quorum on the dedicated group only": (
            beside(DATA) | WAIT | manifests(shape(3, volumes=1, select={"team": "data"})),
            {"workers": 2, "data": 3},
        ),
        "a quorum beside a tainted group": (
            beside(group("b", **TAINTED)) | WAIT | manifests(STORE),
            {"workers": 3},
        ),
    },
)
def test_smallest_sizes(changes, floors):
    assert choose_smallest_sizes(cluster(changes), CATALOG) == floors


def test_a_group_that_the_user_sized_does_not_follow():
    assert choose_smallest_sizes(cluster(beside(group("b"))), CATALOG, ["b"]) == {"workers": 3}


@named_cases(
    "changes, expected",
    {
        "totals": (beside(DATA), {}),
        "one group": (groups(group(**TAINTED)) | manifests(shape(tolerations=[{}])), {}),
        "pods that run anywhere": (beside(DATA) | manifests(shape()), {}),
        "pods that select it": (groups(DATA, group()) | manifests(shape(), ETL), {"data": ["etl"]}),
        "they have no replicas": (beside(DATA) | manifests(shape(0, select=DATA.labels)), {}),
        "it is turned off": (
            beside(group("data", counts=OFF, labels=DATA.labels)) | manifests(ETL),
            {},
        ),
        "larger nodes": (
            beside(group("big", "m6i.2xlarge")) | manifests(shape(1, 5_000)),
            {"big": ["app"]},
        ),
        "a group for some AZs is less plain": (
            groups(group("big", "m6i.2xlarge", zones=[A, B]), group()) | manifests(shape(1, 5_000)),
            {"big": ["app"]},
        ),
        "the plainest group is tainted too": (
            groups(group("a", **TAINTED), group("b", **TAINTED))
            | manifests(shape(tolerations=[{}])),
            {},
        ),
    },
)
def test_dedicated_groups(changes, expected):
    design = cluster(changes)
    found = list_dedicated_groups(design, compute_cluster_capacity(design, CATALOG))
    assert {name: [each.shape.name for each in held] for name, held in found.items()} == expected


@named_cases(
    "pod_sets, zones",
    {
        "stateless": ([pods(5)], 1),
        "volumes": ([pods(5, volumes=1)], 3),
        "the larger of two stores": ([pods(1, volumes=1), pods(2, volumes=1)], 2),
        "one in each AZ": ([pods(3, one_per_zone=True)], 3),
        "spread over every AZ": ([pods(5, zone_min_domains=3)], 3),
        "spread over two": ([pods(5, zone_min_domains=2)], 1),
    },
)
def test_azs_for_a_quorum(pod_sets, zones):
    assert count_zones_for_quorum(pod_sets, 3) == zones
