"""The wizard and ``propose`` with and without a budget, against a released commit."""

from __future__ import annotations

from functools import partial
from pathlib import Path

import yaml

from tests.benchmarks.against_release import (
    ROOT,
    Revision,
    compare_revisions,
    extract_release,
    generate_deployments,
)
from tests.benchmarks.measurement import Measurement

RELEASE = "ff2ef86e"


def measure_route(home: Path) -> list[Measurement]:
    """Walk the route once for each case, because the release takes minutes."""
    release, checkout, file = _prepare(home / "budget-route")
    measurements: list[Measurement] = []
    for name, budget in (("route, $4,500", "4500"), ("route, no budget", "")):
        walk = partial(Revision.walk_route, manifests=file, budget=budget)
        measurements += compare_revisions(release, checkout, name, walk, rounds=1, with_memory=True)
    return measurements


def measure_propose(home: Path) -> list[Measurement]:
    release, checkout, file = _prepare(home / "budget-propose")
    totals, manifests = ("--pods", "100"), ("--load", str(file))
    cases = {
        "100 pods, $700 missed": lambda r: r.propose(*totals, "--budget", "700", exit_code=1),
        "30 Deployments, $1,500 missed": (
            lambda r: r.propose(*manifests, "--budget", "1500", exit_code=1)
        ),
        "100 pods, no budget": lambda r: r.propose(*totals),
        "30 Deployments, no budget": lambda r: r.propose(*manifests),
    }
    compare = partial(compare_revisions, release, checkout)
    return [each for name, run in cases.items() for each in compare(f"propose, {name}", run)]


def _prepare(folder: Path) -> tuple[Revision, Revision, Path]:
    release = Revision(extract_release(folder / "tree", RELEASE), folder / "release", RELEASE)
    checkout = Revision(ROOT, folder / "checkout")
    for revision in (release, checkout):
        revision.compile()
    file = folder / "deployments.yaml"
    file.write_text(yaml.safe_dump_all(generate_deployments(30)), encoding="utf-8")
    return release, checkout, file
