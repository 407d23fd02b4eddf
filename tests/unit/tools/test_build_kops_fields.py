"""The bundled list of kops fields: what a manifest can hold, and nothing else."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.kops_manifests import fields

SCRIPT = Path(__file__).resolve().parents[3] / "tools" / "build_kops_fields.py"
API = """\
type Name string

type Cluster struct {
	metav1.TypeMeta   `json:",inline"`
	Spec ClusterSpec `json:"spec,omitempty"`
}

type InstanceGroup struct {
	Spec Elsewhere `json:"spec,omitempty"`
}

type SSHCredential struct {
	Spec Elsewhere `json:"spec,omitempty"`
}

type Unused struct {
	A string `json:"a"`
}

type Empty struct{}

type ClusterSpec struct {
	// Hooks run.
	Hooks []Hook `json:"hooks,omitempty" flag:"hooks"`
	Grace *metav1.Duration `json:"grace,omitempty"`
	Own string `json:"-"`
	Labels map[string]Name `json:"labels,omitempty"`
	Off *Empty `json:"off"`
%s}

type Hook struct {
	Toleration *corev1.Toleration `json:"toleration"`
}
"""
CORE = """\
type Toleration struct {
	Key string `json:"key" protobuf:"bytes,1"`
}
"""


def release(folder: Path, version: str, more: str = "") -> str:
    """The source of a release of kops, and of the module of Kubernetes that it needs."""
    module = folder / f"kops@v{version}"
    for path, text in {
        module / "go.mod": "require (\n\tk8s.io/api v0.1.0\n)\n",
        module / "pkg/apis/kops/v1alpha2/cluster.go": API % more,
        folder / "api@v0.1.0/core/v1/types.go": CORE,
    }.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    return str(module)


def build(data: Path, *modules: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, str(SCRIPT), "2026-08-22", str(data), *modules]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def test_fields_of_all_releases_that_a_manifest_can_reach(tmp_path: Path) -> None:
    old = release(tmp_path, "1.36.2", '\tOld bool `json:"old"`\n')
    new = release(tmp_path, "1.37.0", '\tNew int32 `json:"new"`\n')
    assert build(tmp_path, old, new).returncode == 0
    found = json.loads((tmp_path / "kops_fields.json").read_text())
    rows = {row["type"]: row for row in found["rows"]}
    assert rows.keys() == {
        "Cluster",
        "ClusterSpec",
        "Empty",
        "Hook",
        "InstanceGroup",
        "SSHCredential",
        "Toleration",
    }
    assert rows["ClusterSpec"]["fields"] == {
        "grace": "duration",
        "hooks": "[]Hook",
        "labels": "map[string]string",
        "new": "int",
        "off": "Empty",
        "old": "bool",
    }
    assert (rows["ClusterSpec"]["since"], rows["ClusterSpec"]["until"]) == (
        {"new": "1.37"},
        {"old": "1.36"},
    )
    assert "v1.36.2 and v1.37.0" in found["sources"]["kops"]["text"]


@pytest.mark.slow
def test_a_folder_without_the_source_is_refused(tmp_path: Path) -> None:
    assert "kops@vVERSION" in build(tmp_path, str(tmp_path)).stderr
    broken = tmp_path / "kops@v1.36.2"
    broken.mkdir()
    (broken / "go.mod").touch()
    done = build(tmp_path, str(broken))
    assert (done.returncode, "missing type Cluster" in done.stderr) == (1, True)


def test_bundled_list_is_closed() -> None:
    """Every type a field names is listed, but for types of Kubernetes itself."""
    scalars = {"string", "bool", "int", "float", "quantity", "duration", "int|string"}
    named = {kind.rpartition("]")[2] for row in fields().values() for kind in row.values()}
    assert named - fields().keys() - scalars <= {
        "Affinity",
        "Toleration",
        "LeaderElectionConfiguration",
        "ExecContainerAction",
    }
