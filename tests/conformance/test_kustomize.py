"""Whenever a folder with kustomizations is sized, its pods are those that kubectl renders."""

from __future__ import annotations

import shlex
import subprocess
from collections import Counter
from io import BytesIO
from pathlib import Path
from typing import Any

import pytest
import yaml

from advisor.actions.loading.workload_files import read_workload
from advisor.errors import DocumentError
from advisor.formats.objects.fields import UNKNOWN
from advisor.formats.workloads import WorkloadTotals
from tests.support.manifest_folders import draw_kustomized_folder, write_files
from tests.support.manifests import deployment
from tests.support.programs import require_program

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("kubectl")]

SEEDS = range(80)


def describe_pods(workload: WorkloadTotals) -> Counter[Any]:
    return Counter(
        (e.kind, e.replicas, e.most, e.requests, e.shape.node_selector, e.shape.one_per_node)
        for e in workload.workloads
    )


def read_applied(rendered: bytes) -> WorkloadTotals:
    """Set the namespace as ``kubectl apply`` does. The reader would infer that of a chart."""
    objects = list(yaml.safe_load_all(rendered))
    for each in objects:
        each["metadata"].setdefault("namespace", "default")
    return read_workload(["-"], BytesIO(yaml.safe_dump_all(objects).encode()))


def test_accepted_folders_have_the_rendered_pods(tmp_path: Path) -> None:
    compared = 0
    for seed in SEEDS:
        folder = tmp_path / str(seed)
        write_files(folder, draw_kustomized_folder(seed))
        try:
            ours = read_workload([str(folder)])
        except DocumentError:
            continue
        command = [require_program("kubectl"), "kustomize", str(folder)]
        rendered = subprocess.run(command, capture_output=True, check=False)
        if b"already registered id" in rendered.stderr:  # Kustomize rejects identical duplicates
            continue
        assert rendered.returncode == 0, rendered.stderr
        applied = read_applied(rendered.stdout)
        assert describe_pods(ours) == describe_pods(applied), f"seed {seed}"
        known = Counter(e.namespace or "default" for e in ours.inventory.of_kind("Deployment"))
        del known[UNKNOWN]
        assert known <= Counter(each.namespace for each in applied.workloads), f"seed {seed}"
        compared += 1
    assert len(SEEDS) / 5 < compared < len(SEEDS) * 4 / 5


@pytest.mark.parametrize("name", ["it's $HOME; a b", "-o", "github.com/shop/web"])
def test_printed_command_renders_the_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    monkeypatch.chdir(tmp_path)
    options = {"resources": ["web.yaml"], "replicas": [{"name": "web", "count": 30}]}
    write_files(Path(name), {"web.yaml": deployment("web", 2), "kustomization.yaml": options})
    with pytest.raises(DocumentError) as raised:
        read_workload([name])
    command = raised.value.hint.partition("Run: kubectl ")[2]
    subprocess.run(["sh", "-c", f"{shlex.quote(require_program('kubectl'))} {command}"], check=True)
    assert read_workload(["rendered.yaml"]).pods == 30
