"""A zonal volume on a group with fewer nodes than AZs is reported, and no recovery is promised."""

import pytest

from advisor.catalog import bundled
from advisor.model import paths
from advisor.plan.placement.volume_zones import list_groups_that_strand_volumes
from advisor.scenarios import evaluate_scenarios
from advisor.whatif.simulation import simulate_failure
from tests.support.tables import named_cases
from tests.unit.formats.aws.test_worker_subnets import check
from tests.unit.scenarios.designs import A, B, change

STORE = {"name": "store", "replicas": 1, "cpu_millicores": 100, "memory_mib": 128, "volumes": 1}
PINNED = STORE | {"node_selector": [{"key": "role", "values": ["a"]}]}
LOST_NODE = f"node:a/{A}/1"


def group(nodes, **fields):
    kind = {"kind": "managed-node-group", "image_family": "al2023", "group_per_zone": False}
    sizes = {"min": nodes, "desired": nodes, "max": nodes, "instance_types": ["m6i.xlarge"]}
    return kind | sizes | {"hosts_zonal_volumes": True} | fields


def build(groups, shapes=(), engine="none"):
    pools = [g | {"name": n, "labels": {"role": n}} for n, g in zip("ab", groups, strict=False)]
    totals = {"pods": 0, "cpu_requests_vcpus": 0, "memory_requests_gib": 0, "peak_factor": 1}
    workload = {"workload": totals | {"shapes": list(shapes)}}
    return change("eks-standard", workload | {"nodes.pools": pools, "autoscaling.engine": engine})


@named_cases(
    "groups, shapes, exposed",
    {
        "one node": ([group(1)], [], ["a"]),
        "two nodes in three AZs": ([group(2)], [STORE], ["a"]),
        "a node in each AZ": ([group(3)], [], []),
        "no node": ([group(0, max=1)], [], []),
        "one AZ": ([group(1, zones=[A])], [], []),
        "a group per AZ": ([group(1, group_per_zone=True)], [], []),
        "no volumes": ([group(1, hosts_zonal_volumes=False)], [], []),
        "another group in each AZ": ([group(1), group(3)], [STORE], []),
        "another group in two AZs": ([group(1), group(2, zones=[A, B])], [], ["a"]),
        "another group that the pods do not select": ([group(1), group(3)], [PINNED], ["a"]),
        "two short groups": ([group(2), group(2)], [], ["a", "b"]),
        "a short group that the pods do not select": ([group(3), group(1)], [PINNED], []),
        "a NodePool": ([group(1), group(0, max=9, kind="karpenter")], [], []),
    },
)
def test_which_groups_can_strand_a_volume(groups, shapes, exposed):
    assert list_groups_that_strand_volumes(build(groups, shapes), bundled()) == exposed


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["none", "cluster-autoscaler", "karpenter"])
def test_the_finding_needs_no_autoscaler(engine):
    design = build([group(1), group(3, hosts_zonal_volumes=False)], [PINNED], engine)
    (finding,) = (f for f in check(design).findings.fired if f.rule == "NODE-001")
    assert finding.elements == ("a",)
    assert "With fewer nodes than AZs" in finding.message


@named_cases(
    "own, pods, engine, detail",
    {
        "a stranded volume": (group(1), PINNED, "none", "a can start its new node in"),
        "with an autoscaler": (group(1), PINNED, "cluster-autoscaler", "a can start"),
        "a second node": (group(2), PINNED, "none", "a can start its new node in"),
        "one AZ": (group(1, zones=[A]), PINNED, "none", "the lost nodes are replaced"),
        "no volume": (group(1), PINNED | {"volumes": 0}, "none", "lost nodes are replaced"),
        "Karpenter": (group(1), PINNED | {"volumes": 0}, "karpenter", "nodes are replaced"),
        "an autoscaler": (group(1, zones=[A]), PINNED, "cluster-autoscaler", "autoscaler"),
    },
)
def test_what_follows_the_loss_of_the_node(own, pods, engine, detail):
    results = evaluate_scenarios(build([own, group(3)], [pods], engine), bundled())
    (store,) = (state for state in results.assess([LOST_NODE]).states if state.name == "store")
    assert detail in store.detail
    assert ("autoscaler" in store.detail) is (detail == "autoscaler")


def test_an_application_without_manifests_waits_for_a_node_in_its_az():
    store = {"name": "store", "replicas": 1, "volume": "ebs"}
    design = paths.replace(build([group(2)]), {"workload.applications": [store]})
    states = evaluate_scenarios(design, bundled()).assess([LOST_NODE]).states
    (impact,) = (state.impact for state in states if state.name == "store")
    assert (impact.cause, impact.failover_seconds) == ("lost pods of store are not replaced", None)


@pytest.mark.slow
@pytest.mark.parametrize(("nodes", "is_blocked"), [(1, True), (3, False)])
def test_whatif_promises_no_reattachment(nodes, is_blocked):
    found = simulate_failure(check(build([group(nodes), group(3)], [PINNED])), [LOST_NODE])
    (volumes,) = (each for each in found.healers if each.title.startswith("Volumes"))
    assert ("a node in the AZ of the volume" in volumes.missing) is is_blocked
