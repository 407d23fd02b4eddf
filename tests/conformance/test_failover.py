"""The tools accept both Regions' exports, and the failover script binds claims on a real API."""

from __future__ import annotations

import json
import subprocess
import time
from pathlib import Path

import pytest

from tests.support import oracles
from tests.support.exported_folders import list_text, write_export_directory
from tests.support.fake_tools.failover_account import FailoverAccount, RecoveryPoint
from tests.support.programs import require_program
from tests.support.script_cluster.cluster import run_script_cluster
from tests.support.two_regions import (
    ACTIVE_ACTIVE,
    HOST,
    PREFIX,
    STANDBY,
    WITH_VOLUMES,
    WITHOUT_VOLUMES,
    build_design,
    build_object,
    export_regions,
)

pytestmark = [pytest.mark.conformance, pytest.mark.long]

TAGS = {"account.tags": {"Team": "web shop"}}
MODES = {"script": WITH_VOLUMES | TAGS, "checks": WITHOUT_VOLUMES, "latency": ACTIVE_ACTIVE | TAGS}
HOSTED_ZONE = {"control_plane.dns": "public", "control_plane.dns_zone": "example.com"}
TOOLS = [
    pytest.param("kops", "ha-kops", marks=pytest.mark.needs("go")),
    pytest.param("eksctl", "eks-standard", marks=pytest.mark.needs("go")),
    pytest.param("cloudformation", "eks-standard"),
    pytest.param("terraform", "eks-standard", marks=pytest.mark.needs("tofu")),
]


@pytest.mark.parametrize(("target", "preset"), TOOLS)
def test_the_tool_accepts_both_regions(tmp_path: Path, target: str, preset: str) -> None:
    exports = {}
    for name, mode in MODES.items():
        changes = mode | (HOSTED_ZONE if target == "kops" else {})
        exports[name] = export_regions(changes, preset, target)
        exports[f"{name}-second"] = exports[name].regions[STANDBY]
    verdicts = getattr(oracles, target)(exports, tmp_path)
    assert {name: v.message for name, v in verdicts.items() if not v.accepted} == {}
    assert verdicts.keys() >= exports.keys()


@pytest.mark.needs("shellcheck")
@pytest.mark.parametrize("mode", MODES)
def test_the_linters_accept_the_scripts_and_stacks(tmp_path: Path, mode: str) -> None:
    exported = export_regions(MODES[mode])
    write_export_directory(exported, tmp_path)
    for folder in (tmp_path, tmp_path / "regions" / STANDBY):
        names = ("route-host.sh", "failover.sh", "teardown.sh")
        scripts = [name for name in names if (folder / name).exists()]
        command = [require_program("shellcheck"), "--external-sources", *scripts]
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
        assert (done.returncode, done.stdout) == (0, "")
    files = list_text(exported)
    (stack,) = files.keys() & {"aws/health-check.yaml", "aws/failover-switch.yaml"}
    assert oracles.cfn_lint(files[stack]) == []


def list_standby_objects() -> list[dict]:
    """A StatefulSet at zero replicas with one pending claim, an autoscaled Deployment, a route."""
    pod = {"containers": [{"name": "main", "image": "example.test/main"}]}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "100Gi"}}}

    def build_workload(kind: str, name: str, spec: dict, **annotations: str) -> dict:
        template = {"metadata": {"labels": {"app": name}}, "spec": pod}
        common = {"selector": {"matchLabels": {"app": name}}, "template": template}
        return build_object(kind, name, common | spec, **annotations)

    replicas = {"k8s-advisor/failover-replicas": "2"}
    claims = [{"metadata": {"name": "data"}, "spec": claim}]
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    scaler = {"maxReplicas": 9, "scaleTargetRef": target}
    route = {"ingressClassName": "shared-alb", "rules": [{"host": HOST}]}
    return [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}},
        {
            "apiVersion": "v1",
            "kind": "ServiceAccount",
            "metadata": build_object("", "default", {})["metadata"],
        },
        build_workload(
            "StatefulSet", "db", {"replicas": 0, "volumeClaimTemplates": claims}, **replicas
        ),
        build_workload("Deployment", "web", {"replicas": 2}),
        build_object("HorizontalPodAutoscaler", "web", scaler, **replicas)
        | {"apiVersion": "autoscaling/v2"},
        build_object("PersistentVolumeClaim", "data-db-0", claim),
        build_object("Ingress", "web", route),
    ]


@pytest.mark.needs("etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager", "kubectl")
def test_the_claims_get_the_restored_volumes(tmp_path: Path) -> None:
    ingress = {"load_balancing.ingress": "alb", "load_balancing.gateways": []}
    design = build_design(WITH_VOLUMES | ingress)
    with run_script_cluster(tmp_path, "eksctl", design) as cluster:
        account, tools = FailoverAccount(), cluster.folder.toolbox.tools
        fake_aws = tools["aws"]
        tools["aws"] = lambda call: (fake_aws if "eks" in call.arguments else account)(call)
        account.add_vault("eks-standard-volumes", STANDBY)
        account.recovery_points = [
            RecoveryPoint(f"snap-{n}", f"shop/data-db-{n}", time.time()) for n in range(2)
        ]
        account.records = [
            {"Name": f"{HOST}.", "SetIdentifier": "eks-standard", "HealthCheckId": "check-1"},
            {"Name": f"{HOST}.", "SetIdentifier": f"eks-standard-{STANDBY}"},
        ]
        objects = {"apiVersion": "v1", "kind": "List", "items": list_standby_objects()}
        cluster.run_tool("kubectl", ["apply", "-f", "-"], json.dumps(objects))
        # One control plane stands for both clusters.
        for letter in "abc":
            zone = "topology.kubernetes.io/zone"
            label = [f"--selector={zone}=eu-central-1{letter}", f"{zone}={STANDBY}{letter}"]
            cluster.run_tool("kubectl", ["label", "nodes", "--overwrite", *label])
        for folder in ("", f"regions/{STANDBY}/"):
            run = cluster.run(f"{folder}route-host.sh", HOST)
            assert run.code == 0, run.output
        assert f'{PREFIX}aws-failover: "SECONDARY"' in run.output
        run = cluster.run(
            f"regions/{STANDBY}/failover.sh", typed=f"eks-standard-{STANDBY}\n", WAIT_SECONDS="1200"
        )
        assert run.code == 0, run.output
        volumes = ["get", "pvc", "-n", "shop", "-o", "jsonpath={.items[*].spec.volumeName}"]
        assert cluster.run_tool("kubectl", volumes) == "pvc-snap-0 pvc-snap-1"
        assert list(account.metrics.values()) == [1]
