"""Near the capacity limit, the simulation gives the same verdicts as the real kube-scheduler.

Each random workload gets two verdicts: on the healthy cluster and after an AZ is lost. The test
computes allocatable resources independently of the product.
"""

from __future__ import annotations

import math
import random
from collections import Counter

import pytest
import yaml

from advisor import presets
from advisor.actions.loading.workload import apply_workload
from advisor.catalog import bundled
from advisor.formats.workloads import calculate_workload_totals
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.placement.simulation import SchedulingModel, build_scheduling_model
from advisor.scheduling import Placement, count_nodes_at_least
from tests.support.manifests import Manifest, container, deployment
from tests.support.sample_sizes import sample_size
from tests.support.scheduler.cluster import SchedulerCluster
from tests.support.scheduler.nodes import build_nodes
from tests.support.scheduler.workloads import expand_manifests

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("etcd", "kube-apiserver", "kube-scheduler"),
]

WORKLOADS = sample_size("SCHEDULER_WORKLOADS", default=10, full=60)
REQUIRED_AGREEMENT = 0.9 if WORKLOADS >= 60 else 0.8
"""kube-scheduler breaks ties at random, so a small sample needs a wider margin."""


def build_manifests(rng: random.Random) -> list[Manifest]:
    """Return a whole cluster's workloads. CoreDNS marks it as one, so no add-ons are assumed."""
    agent = deployment("agent", containers=[container("150m", "200Mi")]) | {"kind": "DaemonSet"}
    dns = deployment("coredns", 2, containers=[container("100m", "70Mi")])
    dns["metadata"]["namespace"] = "kube-system"
    manifests = [agent, dns]
    for index in range(rng.randint(4, 8)):
        name, cpu = f"app{index}", rng.choice([100, 250, 500, 750, 1000, 1500, 2000, 3000])
        memory = min(6000, int(cpu * rng.choice([1, 2, 4, 6])))
        own = {"labelSelector": {"matchLabels": {"app": name}}}
        apart = [{"topologyKey": "kubernetes.io/hostname", **own}]
        spread = {"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, **own}
        constraint = rng.choice(
            [
                *[{}] * 4,
                {
                    "affinity": {
                        "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart}
                    }
                },
                {"topologySpreadConstraints": [{**spread, "whenUnsatisfiable": "DoNotSchedule"}]},
            ]
        )
        requests = container(f"{cpu}m", f"{memory}Mi")
        manifests.append(deployment(name, rng.randint(1, 7), containers=[requests], **constraint))
    return manifests


def build_case(rng: random.Random, manifests: list[Manifest]) -> tuple[Design, SchedulingModel]:
    """Return a design with between 1 and 1.7 times the lower bound on nodes."""
    load = calculate_workload_totals([("all.yaml", yaml.safe_dump_all(manifests))])
    design = apply_workload(presets.load("eks-standard"), load, bundled(), for_sizing=False)
    instance_type = rng.choice(["c6a.xlarge", "m6a.xlarge", "c6a.2xlarge", "m6a.2xlarge"])
    design = paths.replace(design, {"nodes.pools[0].instance_types": [instance_type]})
    model = build_scheduling_model(design, bundled(), peak=False)
    assert isinstance(model, SchedulingModel)
    bound = count_nodes_at_least(model.workloads, model.templates[0])
    assert bound is not None
    count = max(3, math.floor(bound * rng.uniform(1, 1.7) + 0.5))
    sizes = {f"nodes.pools[0].{field}": count for field in ("min", "desired", "max")}
    return paths.replace(design, sizes), model


def test_verdicts_near_the_limit_agree(scheduler: SchedulerCluster) -> None:
    verdicts: Counter[tuple[bool, bool]] = Counter()
    for seed in range(WORKLOADS):
        rng = random.Random(seed)
        manifests = build_manifests(rng)
        design, model = build_case(rng, manifests)
        (pool,), zone = design.nodes.pools, rng.choice(design.placement.zones)
        placement = Placement(model.workloads, model.list_nodes({pool.name: pool.desired}))
        nodes = build_nodes(design.model_dump(mode="json"))
        pending = scheduler.deploy(nodes, expand_manifests(manifests))
        verdicts[not placement.pending, not pending] += 1
        verdicts[not placement.lose_zone(zone).pending, not scheduler.lose_zone(zone)] += 1
    both_fit, neither_fits = verdicts[True, True], verdicts[False, False]
    assert both_fit + neither_fits >= REQUIRED_AGREEMENT * verdicts.total(), verdicts
    assert min(both_fit, neither_fits) >= verdicts.total() / 10, "the cases are not near the limit"
