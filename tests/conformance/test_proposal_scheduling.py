"""On a real kube-scheduler, proposed nodes run every pod in any order, also after an AZ is lost.

``SCHEDULING_WORKLOADS`` names a further folder of manifests. Like those in ``workloads/``, each
file starts with ``# pods: N``: its pods at the HPA maximums, without DaemonSets and test hooks.
"""

from __future__ import annotations

import os
import re
from collections import Counter
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Final
from unittest.mock import patch

import pytest
import yaml

from advisor import api
from advisor.formats.writing import export
from tests.support.exported_folders import read_values
from tests.support.sample_sizes import sample_size
from tests.support.scheduler.cluster import SchedulerCluster
from tests.support.scheduler.nodes import Node, build_nodes
from tests.support.scheduler.random_workloads import generate_manifests
from tests.support.scheduler.system_pods import add_system_pods
from tests.support.scheduler.workloads import Workload, count_pods, expand_manifests, read_manifests

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("etcd", "kube-apiserver", "kube-scheduler"),
]

FOLDERS: Final = (Path(__file__).parent / "workloads", os.environ.get("SCHEDULING_WORKLOADS"))
FILES: Final = [path for each in FOLDERS if each for path in sorted(Path(each).glob("*.yaml"))]
PEAK_FACTORS: Final = (1, 1.5)
"""At a factor of 1, the nodes have the least to spare for the pods that are deployed."""
ORDERS: Final = sample_size("ARRIVAL_ORDERS", default=2, full=30)
TIGHT_ORDERS: Final = max(ORDERS, 15)
TIGHT_FILES: Final = ("half-node-pods", "other-kinds")
"""Workloads whose large pods fit or not depending on the order, so they get a larger sample."""
MAX_FAILED_ORDERS: Final = sample_size("FAILED_ORDERS", default=1, full=3)
"""For the whole run. kube-scheduler breaks ties at random, so a sound proposal can fail, rarely."""
SEEDS: Final = range(sample_size("RANDOM_WORKLOADS", default=4, full=100))
ONLY_NODE_POOLS: Final = (23,)
"""No proposal for these workloads has fixed instance types, so there are no nodes to build."""


@pytest.fixture(scope="module")
def failed_orders() -> list[str]:
    """The arrival orders that left pods Pending, in all tests of this file so far."""
    return []


@pytest.fixture(scope="module")
def context() -> api.Context:
    return api.Context.create()


@pytest.mark.parametrize("peak_factor", PEAK_FACTORS)
@pytest.mark.parametrize("file", FILES, ids=lambda path: f"{path.parent.name}/{path.stem}")
def test_proposals_run_the_manifests(
    scheduler: SchedulerCluster,
    context: api.Context,
    failed_orders: list[str],
    file: Path,
    peak_factor: float,
) -> None:
    expected = re.match(r"# pods: (\d+)\n", file.read_text())
    assert expected, "the first line must state the number of pods"
    assert count_pods(expand_manifests(read_manifests(file))) == int(expected[1])
    orders = TIGHT_ORDERS if file.stem in TIGHT_FILES else ORDERS
    record_failures(failed_orders, deploy_proposals(scheduler, context, file, peak_factor, orders))


@pytest.mark.parametrize("seed", [seed for seed in SEEDS if seed not in ONLY_NODE_POOLS])
def test_proposals_run_random_workloads(
    scheduler: SchedulerCluster,
    context: api.Context,
    failed_orders: list[str],
    tmp_path: Path,
    seed: int,
) -> None:
    file = tmp_path / f"random-{seed}.yaml"
    file.write_text(yaml.safe_dump_all(generate_manifests(seed)))
    failures = deploy_proposals(scheduler, context, file, peak_factor=1, orders=min(ORDERS, 5))
    record_failures(failed_orders, failures)


def test_the_scheduler_rejects_nodes_that_only_hold_the_totals(scheduler: SchedulerCluster) -> None:
    design = api.load("eks-standard").design.model_dump(mode="json")  # 6 x 8 vCPUs and 32 GiB
    workloads = expand_manifests(read_manifests(FOLDERS[0] / "large-pod.yaml"))
    assert scheduler.deploy(build_nodes(design), workloads) == {"default/indexer": 1}


def record_failures(failed_orders: list[str], failures: list[str]) -> None:
    """Fail the test whose failures take the run over its allowance."""
    failed_orders += failures
    assert not failures or len(failed_orders) <= MAX_FAILED_ORDERS, "\n".join(failed_orders)


def deploy_proposals(
    scheduler: SchedulerCluster, context: api.Context, file: Path, peak_factor: float, orders: int
) -> list[str]:
    """Return the failures at each capacity level, with the load that the level promises to hold."""
    manifests = list(read_manifests(file))
    without_hpas = [each for each in manifests if each.get("kind") != "HorizontalPodAutoscaler"]
    loads = {"peak": manifests}
    if without_hpas != manifests or peak_factor > 1:
        loads["normal"] = without_hpas
    failures = []
    for level, load in loads.items():
        with patch(
            "advisor.recommend.proposals.proposing._compute_graviton_saving"
        ):  # an unused search
            result = api.propose(
                context, manifests=[file], peak_factor=peak_factor, zone_capacity=level
            )
        workloads = add_system_pods(expand_manifests(load))
        pending = deploy_on_proposed_nodes(scheduler, result, workloads, file.read_text(), orders)
        failures += [f"{file.stem}, {level}, {each}" for each in pending]
    return failures


def deploy_on_proposed_nodes(scheduler, result, workloads, manifests, orders):
    """Deploy the workloads on each distinct set of proposed nodes, and return the failures."""
    fleets = {}
    for proposal in result.proposals.fitting:
        if proposal.has_fixed_nodes:
            nodes = build_nodes(proposal.design.model_dump(mode="json"))
            fleets[describe_nodes(nodes, manifests)] = proposal.titles, nodes
    assert fleets, "no proposal has fixed instance types"
    return [
        f"{titles}, order {seed}, {pending}"
        for titles, nodes in fleets.values()
        for seed in range(orders)
        if (pending := find_pending_pods(scheduler, nodes, workloads, seed))
    ]


def find_pending_pods(
    scheduler: SchedulerCluster, nodes: list[Node], workloads: list[Workload], seed: int
) -> str:
    """Deploy the workloads in a random order and lose an AZ. Describe any Pending pods."""
    if scheduler.deploy(nodes, workloads, Random(seed)):
        return f"with all nodes: {scheduler.reasons}"
    wanted = Counter({each.key: 0 for each in workloads})
    for each in workloads:
        wanted[each.key] += each.replicas or 0
    assert scheduler.count_running() >= wanted
    zones = Counter(node.zone for node in nodes).most_common()
    zone, _ = zones[seed % len(zones)]
    return f"without {zone}: {scheduler.reasons}" if scheduler.lose_zone(zone) else ""


def describe_nodes(nodes: list[Node], manifests: str) -> tuple[str, ...]:
    """Return what the scheduler can tell apart. It ignores labels that no manifest mentions."""
    described = (
        (
            node.zone,
            node.allocatable,
            node.taints,
            [v for k, v in node.labels.items() if k in manifests],
        )
        for node in nodes
    )
    return tuple(sorted(map(repr, described)))


@pytest.mark.parametrize("pods", [600, 10_000])
def test_the_tainted_system_nodes_start_karpenter_and_take_no_workload(
    scheduler: SchedulerCluster, context: api.Context, pods: int
) -> None:
    design = api.propose(context, pods=pods, tool="terraform").recommended
    values = read_values(export("terraform", design, context.catalog), "karpenter")
    tree = design.model_dump(mode="json")
    tree["nodes"]["pools"][1:] = []
    container = {"name": "main", "image": "none", "resources": values["controller"]["resources"]}
    spec = {"containers": [container], "tolerations": values["tolerations"]}
    controllers = [
        replace(each, spec={**each.spec, "tolerations": values["tolerations"]})
        if each.replicas
        else each
        for each in add_system_pods(
            [Workload("kube-system", "karpenter", {"app": "karpenter"}, spec, 2)]
        )
    ]
    assert not find_pending_pods(scheduler, build_nodes(tree), controllers, 0)
    plain = {"containers": [{"name": "web", "image": "none"}]}
    web = Workload("default", "web", {"app": "web"}, plain, 1)
    assert "taint" in find_pending_pods(scheduler, build_nodes(tree), [web], 0)
