"""CPU time and peak memory of this checkout and of a released commit, in turns."""

from __future__ import annotations

import random
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from tests.benchmarks.measurement import Measurement
from tests.benchmarks.starting import environment

RELEASE = "14230dbb"
_SLOW_ROUNDS = 3
_QUICK_ROUNDS = 15
ROOT = Path(__file__).parents[2]
_CHECKED_FILES = {
    "eksctl": "manifests/eksctl-by-hand.yaml",
    "kops": "manifests/kops-ha-kops.yaml",
}
_MEASURE_CHILD = """
import resource, subprocess, sys
done = subprocess.run(sys.argv[1:])
usage = resource.getrusage(resource.RUSAGE_CHILDREN)
print(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)
sys.exit(done.returncode)
"""
"""A process inherits the peak memory of its parent, so a small one has to start it."""
_IMPORT_ALL = """
import advisor, contextlib, pkgutil
for module in pkgutil.walk_packages(advisor.__path__, "advisor."):
    if not module.name.endswith("__main__"):
        with contextlib.suppress(ImportError):  # it needs an extra
            __import__(module.name)
"""


class Usage(NamedTuple):
    seconds: float
    peak_mib: float
    output: str = ""
    pause_ms: float = 0.0


class Revision:
    """Runs the code in ``tree``, with this environment's dependencies and a home of its own."""

    def __init__(self, tree: Path, folder: Path, name: str = "") -> None:
        self.name = name
        self._folder, self._home = folder, folder / "home"
        self._home.mkdir(parents=True)
        self._environment = environment(self._home) | {
            "PYTHONPATH": str(tree),
            "PYTHONPYCACHEPREFIX": str(folder / "bytecode"),
        }
        location = self._run("-c", "import advisor; print(advisor.__file__)").output
        assert Path(location.strip()).is_relative_to(tree), location

    def warm_up(self) -> None:
        """Save the design for the Export tab, and compile the bytecode and the rules."""
        self.propose("--pods", "5000", "--name", "large")
        self.open_export_tab()

    def compile(self) -> None:
        """Compile the rules, and the bytecode of every module with what it imports."""
        self._run("-c", _IMPORT_ALL)
        self.propose("--pods", "10")

    def propose(self, *arguments: str, exit_code: int = 0) -> Usage:
        return self._run("-m", "advisor", "propose", *arguments, exit_code=exit_code)

    def check(self, file: Path) -> Usage:
        """Check ``file`` with compiled rules, and without the result of an earlier round."""
        shutil.rmtree(self._home / "cache" / "answers", ignore_errors=True)
        return self._run("-m", "advisor", "check", str(file), "--fail-on", "never")

    def open_export_tab(self) -> Usage:
        usage = self._run_wizard("export_tab.py", "large-recommended")
        return usage._replace(seconds=float(usage.output))

    def walk_route(self, manifests: Path, budget: str) -> Usage:
        usage = self._run_wizard("wizard_route.py", str(manifests), budget)
        seconds, pause = map(float, usage.output.split())
        return usage._replace(seconds=seconds, pause_ms=1000 * pause)

    def _run_wizard(self, script: str, *arguments: str) -> Usage:
        # In the same home, the wizard would reopen the design where it was left.
        home = self._folder / "wizard"
        shutil.rmtree(home, ignore_errors=True)
        shutil.copytree(self._home, home)
        return self._run("-P", str(Path(__file__).with_name(script)), str(home), *arguments)

    def _run(self, *arguments: str, exit_code: int = 0) -> Usage:
        done = subprocess.run(
            [sys.executable, "-c", _MEASURE_CHILD, sys.executable, *arguments],
            cwd=self._folder,
            env=self._environment,
            capture_output=True,
            text=True,
            check=False,
        )
        if done.returncode != exit_code:
            raise RuntimeError(f"{arguments}: {done.stderr}")
        *output, figures = done.stdout.splitlines()
        seconds, peak_mib = map(float, figures.split())
        return Usage(seconds, peak_mib, "\n".join(output))


def measure(home: Path) -> list[Measurement]:
    """Return each figure of the release, followed by this checkout's as a ratio to it."""
    folder = home / "against-release"
    release = Revision(extract_release(folder / "tree"), folder / "release", RELEASE)
    checkout = Revision(ROOT, folder / "checkout")
    release.warm_up()
    checkout.warm_up()
    compare = partial(compare_revisions, release, checkout)
    measurements: list[Measurement] = []
    for count in (30, 100):
        file = folder / f"deployments-{count}.yaml"
        file.write_text(yaml.safe_dump_all(generate_deployments(count)), encoding="utf-8")
        measurements += compare(f"propose, {count} Deployments", _propose("--load", str(file)))
    measurements += compare("Export tab, 5,000 pods", Revision.open_export_tab)
    measurements += compare(
        "propose, 600 pods", _propose("--pods", "600"), rounds=_QUICK_ROUNDS, with_memory=True
    )
    for name, file in _CHECKED_FILES.items():
        check = partial(Revision.check, file=ROOT / "tests" / "corpus" / file)
        measurements += compare(f"check, {name}", check, rounds=_QUICK_ROUNDS)
    return measurements


def _propose(*arguments: str) -> Callable[[Revision], Usage]:
    return lambda revision: revision.propose(*arguments)


def compare_revisions(
    release: Revision,
    checkout: Revision,
    name: str,
    run: Callable[[Revision], Usage],
    *,
    rounds: int = _SLOW_ROUNDS,
    with_memory: bool = False,
) -> Iterator[Measurement]:
    before, after = [], []
    for _ in range(rounds):
        before.append(run(release))
        after.append(run(checkout))
    figures = [(name, "seconds", "s")]
    if with_memory:
        figures.append((f"{name}: peak memory", "peak_mib", "MiB"))
    if before[0].pause_ms:
        figures.append((f"{name}: longest pause", "pause_ms", "ms"))
    for title, field, unit in figures:
        floor = f"{title}, {release.name}"
        yield Measurement(floor, tuple(getattr(each, field) for each in before), unit=unit)
        yield Measurement(title, tuple(getattr(each, field) for each in after), floor, unit)


def extract_release(tree: Path, commit: str = RELEASE) -> Path:
    tree.mkdir(parents=True)
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=False)
    if archive.returncode:
        raise RuntimeError(f"This benchmark needs a clone with the commit {commit}.")
    subprocess.run(["tar", "-x", "-C", str(tree)], input=archive.stdout, check=True)
    return tree


def generate_deployments(count: int) -> Iterator[dict[str, Any]]:
    """Yield services with two to six replicas. Every third one prefers to spread across AZs."""
    chance = random.Random(1)
    for number in range(count):
        labels = {"app": f"service-{number}"}
        requests = {
            "cpu": f"{chance.choice((100, 250, 500, 1000, 2000))}m",
            "memory": f"{chance.choice((256, 512, 1024, 2048, 4096))}Mi",
        }
        container = {"name": "main", "image": "example.com/app:1"}
        pod: dict[str, Any] = {"containers": [container | {"resources": {"requests": requests}}]}
        if number % 3 == 0:
            spread = {
                "maxSkew": 1,
                "topologyKey": "topology.kubernetes.io/zone",
                "whenUnsatisfiable": "ScheduleAnyway",
                "labelSelector": {"matchLabels": dict(labels)},
            }
            pod["topologySpreadConstraints"] = [spread]
        yield {
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": {"name": labels["app"]},
            "spec": {
                "replicas": chance.choice((2, 2, 3, 3, 4, 6)),
                "selector": {"matchLabels": dict(labels)},
                "template": {"metadata": {"labels": labels}, "spec": pod},
            },
        }
