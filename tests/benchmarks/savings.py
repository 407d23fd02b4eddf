"""``explore``: the list of savings for a cluster with many node groups and workloads."""

from __future__ import annotations

import gc
import json
import time
from datetime import date
from pathlib import Path

from advisor import presets
from advisor.actions.context import Context
from advisor.actions.loading.load import add_manifests, load
from advisor.actions.loading.manifests import read_manifests
from advisor.actions.savings import list_savings
from tests.benchmarks.measurement import Measurement

_GROUPS = 40
_DEPLOYMENTS = 600
_TYPES = ("m5.2xlarge", "c5.4xlarge", "r5.2xlarge", "m6i.4xlarge")
_HEADER = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: large, region: us-east-1, version: "1.33"}
availabilityZones: [us-east-1a, us-east-1b, us-east-1c]
vpc:
  nat: {gateway: HighlyAvailable}
managedNodeGroups:
"""


def write_cluster(folder: Path, groups: int, deployments: int) -> tuple[Path, Path]:
    """Write an eksctl config with one node group for each team, and the teams' Deployments."""
    config, manifests = folder / "cluster.yaml", folder / "pods.json"
    config.write_text(_HEADER + "".join(map(_format_group, range(groups))))
    items = [_build_deployment(number, number % groups) for number in range(deployments)]
    manifests.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    return config, manifests


def _format_group(number: int) -> str:
    size = 12 + 3 * (number % 3)
    return (
        f"  - name: team{number}\n    instanceType: {_TYPES[number % len(_TYPES)]}\n"
        f"    minSize: {size}\n    desiredCapacity: {size}\n    maxSize: 30\n"
        f"    volumeType: gp2\n    volumeSize: 100\n    privateNetworking: true\n"
        f"    labels: {{team: team{number}}}\n"
    )


def _build_deployment(number: int, team: int) -> dict[str, object]:
    labels = {"app": f"app{number}"}
    requests = {"cpu": f"{100 + 50 * (number % 7)}m", "memory": f"{256 * (1 + number % 6)}Mi"}
    container = {"name": "app", "image": "app:1", "resources": {"requests": requests}}
    pod = {"nodeSelector": {"team": f"team{team}"}, "containers": [container]}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": f"app{number}"},
        "spec": {
            "replicas": 2 + number % 5,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": pod},
        },
    }


def measure(folder: Path) -> list[Measurement]:
    """CPU time from the loaded cluster to the list, with the diff of every row verified."""
    config, manifests = write_cluster(folder, _GROUPS, _DEPLOYMENTS)
    cluster = load(config, Context.create(at=date(2026, 12, 26)))
    cluster = add_manifests(cluster, read_manifests([str(manifests)]), for_sizing=True)
    cluster.context.evaluate(presets.load("eks-standard"))  # a wheel ships the rules compiled
    thresholds = gc.get_threshold()
    gc.set_threshold(200_000, 20, 100)  # as the command line does
    start = time.process_time()
    savings = list_savings(cluster)
    diffs = sum(savings.sources[row.id].has_diff for row in savings.ranked.rows)
    elapsed_ms = (time.process_time() - start) * 1000
    gc.set_threshold(*thresholds)
    assert savings.ranked.rows
    assert diffs
    title = f"savings, {_GROUPS} groups, {_DEPLOYMENTS} apps"
    return [Measurement(title, (elapsed_ms,))]
