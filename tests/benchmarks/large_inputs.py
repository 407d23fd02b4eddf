"""Large workloads and clusters: reading them, proposing for them and exploring them."""

from __future__ import annotations

import json
import random
import resource
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import yaml

from advisor import api, presets
from advisor.actions.loading.workload import apply_workload
from advisor.actions.loading.workload_files import read_workload
from advisor.explore import find_platform_fronts
from advisor.model import paths
from tests.benchmarks.measurement import Measurement, take_turns


def measure(folder: Path) -> list[Measurement]:
    """Return CPU seconds, and the peak memory of reading a ``kubectl`` dump."""
    context = api.Context.create()
    api.propose(context, pods=10, tool="kops")  # loads the prices and compiles the rules
    return [
        *_measure_proposals(folder, context),
        *_measure_reading(folder, context),
        _measure_dump(folder),
        _measure_exploration(context),
    ]


def _time(name: str, work: Callable[[], object]) -> Measurement:
    """Time ``work`` once, because it fills caches."""
    start = time.process_time()
    work()
    return Measurement(name, (time.process_time() - start,), unit="s")


def _measure_proposals(folder: Path, context: api.Context) -> Iterator[Measurement]:
    file = folder / "ten-thousand-pods.yaml"
    file.write_text(yaml.safe_dump_all(_generate_deployments(1_000, policies=False)))
    yield _time("propose, 10,000 pods as totals", lambda: api.propose(context, pods=10_000))
    yield _time("  in 1,000 Deployments", lambda: api.propose(context, manifests=[file]))


def _measure_reading(folder: Path, context: api.Context) -> Iterator[Measurement]:
    """Read as many objects from both files, in turns, so that noise affects both alike."""
    design = presets.load("eks-standard")

    def prepare(count: int) -> Callable[[], float]:
        file = folder / f"deployments-{count}.yaml"
        manifests = _generate_deployments(count, policies=True)
        file.write_text(
            yaml.dump_all(manifests, Dumper=getattr(yaml, "CSafeDumper", yaml.SafeDumper))
        )
        repeats = 5_000 // count

        def read() -> float:
            start = time.process_time()
            for _ in range(repeats):
                apply_workload(design, read_workload([str(file)]), context.catalog)
            return (time.process_time() - start) / repeats

        return read

    few, many = "read 500 Deployments, HPAs, PDBs", "  5,000 of each"
    seconds = take_turns(3, {few: prepare(500), many: prepare(5_000)})
    yield Measurement(few, seconds[few], unit="s")
    yield Measurement(many, seconds[many], floor=few, unit="s")


def _measure_dump(folder: Path) -> Measurement:
    """Read in a new process, because peak memory never goes down."""
    file = folder / "pods.json"
    with file.open("w") as dump:
        dump.write('{"apiVersion": "v1", "items": [')
        for number in range(150_000):
            dump.write(f"{',' if number else ''}\n{json.dumps(_build_running_pod(number))}")
        dump.write('], "kind": "List"}')
    done = subprocess.run(
        [sys.executable, "-m", __name__, str(file)], capture_output=True, text=True, check=True
    )
    name = f"read 150,000 pods ({file.stat().st_size >> 20} MiB)"
    file.unlink()
    pods, mib = map(float, done.stdout.split())
    assert pods == 150_000
    return Measurement(name, (mib,), unit="MiB")


def _measure_exploration(context: api.Context) -> Measurement:
    design = presets.load("eks-standard")
    group = design.nodes.pools[0].model_dump(mode="json")
    design = paths.replace(
        design, {"nodes.pools": [{**group, "name": f"g{n}"} for n in range(100)]}
    )
    return _time(
        "explore, 100 node groups",
        lambda: list(find_platform_fronts(context.evaluate(design), context.judgement)),
    )


def _generate_deployments(count: int, *, policies: bool) -> Iterator[dict[str, Any]]:
    """Yield Deployments of ten pods each, with 40 different requests."""
    chance = random.Random(0)
    for number in range(count):
        name = f"app-{number}"
        requests = {
            "cpu": f"{chance.choice((50, 100, 150, 250, 500, 750, 1000, 2000))}m",
            "memory": f"{chance.choice((128, 256, 512, 1024, 4096))}Mi",
        }
        pod = {"containers": [{"name": "main", "resources": {"requests": requests}}]}
        template = {"metadata": {"labels": {"app": name}}, "spec": pod}
        yield _build_object("apps/v1", "Deployment", name, replicas=10, template=template)
        if policies:
            target = {"kind": "Deployment", "name": name}
            yield _build_object(
                "autoscaling/v2",
                "HorizontalPodAutoscaler",
                name,
                scaleTargetRef=target,
                maxReplicas=15,
            )
            selector = {"matchLabels": {"app": name}}
            yield _build_object(
                "policy/v1", "PodDisruptionBudget", name, selector=selector, maxUnavailable=1
            )


def _build_object(api_version: str, kind: str, name: str, **spec: Any) -> dict[str, Any]:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def _build_running_pod(number: int) -> dict[str, Any]:
    """Return a pod of about 6 KiB, which is typical for ``kubectl get pods -o json``."""
    app = f"app-{number // 10}"
    container = {
        "name": "main",
        "env": [{"name": f"SETTING_{n}", "value": f"{number:0>240}"} for n in range(20)],
        "resources": {"requests": {"cpu": "100m", "memory": "256Mi"}},
    }
    pod = _build_object("v1", "Pod", f"{app}-5d8f7c9b6-{number}", containers=[container])
    owner = {"kind": "ReplicaSet", "name": f"{app}-5d8f7c9b6", "controller": True}
    labels = {"app": app, "pod-template-hash": "5d8f7c9b6"}
    pod["metadata"] |= {"labels": labels, "ownerReferences": [owner]}
    return {**pod, "status": {"phase": "Running"}}


if __name__ == "__main__":
    workload = read_workload(sys.argv[1:])
    print(workload.pods, resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024)
