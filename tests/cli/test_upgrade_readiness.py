"""Removed options, add-on APIs, blocking PDBs and EKS insights appear in upgrade plans."""

import json
from pathlib import Path

import pytest

from tests.support.aws_services import aws_services, error, of, sign_in
from tests.support.live_clusters import REGION, World, answer_insights
from tests.support.manifests import budget, deployment, write_manifests
from tests.support.running_clusters import KOPS_1_30

pytestmark = pytest.mark.slow

GATES = '  kubelet:\n    featureGates:\n      KMSv2: "true"\n      ImageVolume: "true"\n  iam:\n'
LIVE = ("upgrade", "--live", "eks:shop", "--region", REGION, "--to", "1.36")


def show(run, *arguments):
    """Return the plan as unwrapped text and as data."""
    text = " ".join(run(*arguments).out.split())
    return text, json.loads(run(*arguments, "--format", "json").out)


def test_gate_leaves_the_file_in_the_step_that_rejects_it(run):
    Path("web.yaml").write_text(KOPS_1_30.replace("  iam:\n", GATES))
    command = ("upgrade", "web.yaml", "--to", "1.33")
    text, data = show(run, *command, "-v")
    assert "Kubernetes 1.32 removes the feature gate KMSv2" in text
    assert "removed-feature-gate-kubelet-KMSv2" in json.dumps(data)
    run(*command, "-o", "steps")
    files = {path.stem[-4:]: path.read_text() for path in sorted(Path("steps").glob("[0-9]*.yaml"))}
    assert {version for version, file in files.items() if "KMSv2" not in file} == {"1.32", "1.33"}
    assert "ImageVolume" in files["1.33"]


def test_manifests_with_a_blocking_pdb_and_an_old_node_pool(run):
    Path("web.yaml").write_text(KOPS_1_30)
    pool = {"apiVersion": "karpenter.sh/v1beta1", "kind": "NodePool", "metadata": {"name": "spot"}}
    write_manifests(Path("app.yaml"), deployment("db"), budget("keep", "db", minAvailable=1), pool)
    text, data = show(run, "upgrade", "web.yaml", "--to", "1.32", "--manifests", "app.yaml")
    assert 'no eviction of the only pod of Deployment "db"' in text
    assert "Karpenter 1.1" in text
    assert [each["name"] for each in data["blocking_pdbs"]] == ["keep"]
    assert '"removed_by": "Karpenter 1.1"' in json.dumps(data)


@pytest.fixture
def server(monkeypatch):
    with aws_services() as services:
        sign_in(monkeypatch, services.url)
        World().answer_at(services)
        answer_insights(services)
        yield services


@pytest.mark.long
def test_live_plan_has_the_insights_or_a_note(run, server):
    text, data = show(run, *LIVE)
    assert "Update the manifests." in text
    assert [each["status"] for each in data["insights"]] == ["ERROR", "PASSING"]
    server.fail(error("AccessDeniedException", 403), of("ListInsights"))
    done = run(*LIVE)
    assert done.code == 0
    assert "insights were not read" in " ".join(done.out.split())
