"""The files of an upgrade's steps, checked by the tools that take them: kops and eksctl."""

from __future__ import annotations

from itertools import product
from pathlib import Path

import pytest

from advisor import api
from advisor.formats.writing import Export
from advisor.versions import parse_major_minor
from tests.support import oracles
from tests.support.go_oracles import select_kops_release
from tests.support.old_manifests import old_manifests
from tests.support.running_clusters import EKS_1_31, KOPS_1_30

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("go"),
]


def _steps(folder: Path, name: str, text: str, oldest: str) -> dict[str, Export]:
    """The file of each step on the way to 1.36, from the one that reaches ``oldest``."""
    file = folder / f"{name}.yaml"
    file.write_text(text, "utf-8")
    result = api.plan_upgrade(api.load(file), to="1.36")
    return {
        f"{name}-{at}-{step.rung.end}": Export(result.source.source, files.after[str(file)], ())
        for at, (step, files) in enumerate(zip(result.plan.steps, result.files, strict=True))
        if parse_major_minor(step.rung.end) >= parse_major_minor(oldest)
    }


def test_kops_takes_every_step_that_it_can_run(tmp_path: Path) -> None:
    # kops 1.37 dropped Kubernetes 1.31, and the Classic Load Balancer of manifests before 1.22.
    oldest, first_manifest = {"1.36": ("1.31", 20), "1.37": ("1.32", 23)}[select_kops_release()]
    files = _steps(tmp_path, "pinned", KOPS_1_30, oldest)
    minors, networks = (first_manifest, 26, 29), ("calico", "cilium", "amazonvpc")
    starts = set(product(minors, networks))
    for old in old_manifests():
        if (old.minor, old.network) in starts:
            files |= _steps(tmp_path, old.name.replace(" ", "-"), old.text, oldest)
    refused = {k: v.message for k, v in oracles.kops(files, tmp_path).items() if not v.accepted}
    assert not refused


def test_eksctl_takes_every_step(tmp_path: Path) -> None:
    files = _steps(tmp_path, "eks", EKS_1_31, "1.31")
    refused = {k: v.message for k, v in oracles.eksctl(files, tmp_path).items() if not v.accepted}
    assert not refused
