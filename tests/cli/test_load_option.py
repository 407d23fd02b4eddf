"""``--load`` on check, cost and whatif: real pods beside any design or configuration."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml

from advisor import api
from advisor.__main__ import main
from advisor.mcp.tools import AdvisorTools
from tests.support.dates import TODAY
from tests.support.manifests import budget, container, deployment, resource, write_manifests

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-central-1, version: "1.36"}
availabilityZones: [eu-central-1a, eu-central-1b, eu-central-1c]
managedNodeGroups:
  - {name: ng, instanceType: m6a.xlarge, minSize: 3, desiredCapacity: 3, maxSize: 3}
"""
TERRAFORM = """\
provider "aws" { region = "eu-central-1" }
resource "aws_eks_cluster" "main" {
  name    = "shop"
  version = "1.36"
}
"""
NODE_GROUP = """\
variable "unset" {}
resource "aws_eks_node_group" "ng" {
  cluster_name    = aws_eks_cluster.main.name
  node_group_name = "ng"
  instance_types  = ["m6a.large"]
  labels          = {}  # labels
  scaling_config {
    min_size     = 2
    desired_size = 2
    max_size     = 2 # max
  }
}
"""
UNKNOWN_NODE_POOL = """\
module "karpenter" {
  source       = "terraform-aws-modules/eks/aws//modules/karpenter"
  version      = "~> 21.0"
  cluster_name = aws_eks_cluster.main.name
}
resource "kubectl_manifest" "node_pool" {
  yaml_body = var.unset
}
"""
LARGE = deployment("reports", containers=[container("4", "24Gi")])
NODE_POOL = resource(
    "NodePool",
    "default",
    "karpenter.sh",
    limits={"cpu": 64},
    template={
        "spec": {
            "nodeClassRef": {"name": "default"},
            "requirements": [
                {"key": "karpenter.k8s.aws/instance-family", "operator": "In", "values": ["m6a"]},
                {"key": "karpenter.sh/capacity-type", "operator": "In", "values": ["on-demand"]},
            ],
        }
    },
)
NODE_POOL_LABEL = "karpenter.sh/nodepool"
Run = Callable[..., tuple[int, dict[str, Any]]]


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Run:
    """Run a command in a folder with cluster.yaml, and return its exit code and JSON output."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(tmp_path / ".home"))
    (tmp_path / "cluster.yaml").write_text(EKSCTL)

    def run_command(command: str, *manifests: dict[str, Any]) -> tuple[int, dict[str, Any]]:
        load = ["--load", write_manifests(tmp_path / "app.yaml", *manifests)] if manifests else []
        code = main([*command.split(), *load, "--format", "json"])
        return code, json.loads(capsys.readouterr().out)

    return run_command


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("command", ["check", "cost", "whatif --fail zone:b"])
def test_unschedulable_workload_is_named_and_exits_1(run: Run, command: str) -> None:
    code, result = run(f"{command} cluster.yaml", LARGE)
    (pending,) = result["scheduling"]["pending"]
    assert (code, result["scheduling"]["method"]) == (1, "simulated")
    assert (pending["workload"], pending["cause"]) == ("default/reports", "too_large")
    assert "4 vCPUs" in pending["reason"]


def test_unreadable_file_among_others_makes_the_result_partial(run: Run, tmp_path: Path) -> None:
    (tmp_path / "k8s").mkdir()
    write_manifests(tmp_path / "k8s/web.yaml", deployment("web", 3))
    (tmp_path / "k8s/template.yaml").write_text("name: {{ .Values.name }}\n")
    code, result = run("cost cluster.yaml --load k8s")
    assert (code, result["loaded_workload"]["pods"]) == (0, 3)
    assert result["loaded_workload"]["partial"]
    assert result["input_warnings"] == [
        (
            "Not read: k8s/template.yaml:1, because templates are not rendered. Render them, for "
            "example with helm template, and load the output too."
        )
    ]


@pytest.mark.slow
def test_zone_outage_names_the_workload_and_prices_a_fix_for_every_zone(run: Run) -> None:
    _, result = run(
        "whatif cluster.yaml --fail zone:b", deployment("jvm", 3, containers=[container("2")])
    )
    (pending,) = result["scheduling"]["pending"]
    assert (pending["workload"], pending["pending"], pending["cause"]) == (
        "default/jvm",
        1,
        "capacity",
    )
    (fix,) = (each for each in result["would_have_helped"] if each["workloads"])
    assert fix["changes"]["nodes.pools[ng].min"] == 5
    assert "a minimum and maximum of 5 nodes in ng" in fix.values()
    assert float(fix["monthly_usd"]) == pytest.approx(2 * (0.207 * 730 + 80 * 0.0952), rel=0.1)


@pytest.mark.slow
def test_fix_names_the_node_pool_limits_that_are_in_its_way(run: Run) -> None:
    limited = NODE_POOL | {"spec": NODE_POOL["spec"] | {"limits": {"cpu": 8}}}
    jvm = deployment(
        "jvm", 9, containers=[container("2")], nodeSelector={NODE_POOL_LABEL: "default"}
    )
    _, result = run("whatif cluster.yaml --fail zone:b", limited, jvm)
    assert "in NodePool default, with higher limits" in json.dumps(result["would_have_helped"])


def test_pods_without_any_usable_node_are_not_blamed_on_their_size(
    run: Run, tmp_path: Path
) -> None:
    one_node = "  - {name: db, instanceType: m6a.xlarge, desiredCapacity: 1, labels: {db: here}}\n"
    (tmp_path / "cluster.yaml").write_text(EKSCTL + one_node)
    pinned = deployment("db", nodeSelector={"db": "here"})
    _, result = run("whatif cluster.yaml --fail zone:a", pinned)
    (pending,) = result["scheduling"]["pending"]
    assert pending["reason"] == "no node that the pods select and tolerate remains"


def test_loaded_pods_replace_the_assumed_ingress_backends(run: Run) -> None:
    _, assumed = run("whatif cluster.yaml --fail zone:b")
    _, loaded = run("whatif cluster.yaml --fail zone:b", deployment("web", 2))
    assert "behind-the-balancer" in json.dumps(assumed)
    assert "behind-the-balancer" not in json.dumps(loaded)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("zone", "abc")
def test_single_replicas_get_the_same_verdict_in_every_zone(run: Run, zone: str) -> None:
    wiki = deployment("wiki", volumes=[{"persistentVolumeClaim": {"claimName": "data"}}])
    _, result = run(f"whatif cluster.yaml --fail zone:{zone}", deployment("cart"), wiki)
    pending = [(each["workload"], each["cause"]) for each in result["scheduling"]["pending"]]
    assert pending == [("default/wiki", "zonal_volume")]
    assert result["scheduling"]["single_replicas"] == ["default/cart"]


def test_drain_names_the_blocking_budget(run: Run) -> None:
    strict = budget("web-pdb", "web", minAvailable=2)
    _, result = run("whatif cluster.yaml --drain", deployment("web", 2), strict)
    (blocked,) = result["drain"]["blocked"]
    assert (blocked["workload"], blocked["pdbs"]) == ("default/web", ["web-pdb"])
    assert run("whatif cluster.yaml --drain")[1]["drain"]["method"] == "not_evaluated"


def test_node_pool_launches_a_node_for_the_large_pod(run: Run) -> None:
    code, result = run("cost cluster.yaml", LARGE, NODE_POOL)
    assert (code, result["scheduling"]["fits"]) == (0, True)
    pools = {each["name"]: each for each in result["outlook"]["capacity"]["pools"]}
    assert (pools["default"]["nodes"], pools["default"]["node"]["vcpus"]) == (1, "8")


@pytest.mark.slow
def test_node_pools_beside_terraform_files_are_read(run: Run, tmp_path: Path) -> None:
    (tmp_path / "infra/karpenter").mkdir(parents=True)
    (tmp_path / "infra/main.tf").write_text(TERRAFORM)
    write_manifests(tmp_path / "infra/karpenter/default.yaml", NODE_POOL)
    code, result = run("cost infra", LARGE)
    assert (code, result["scheduling"]["fits"]) == (0, True)
    assert {"path": "infra/karpenter/default.yaml", "role": "node-pools"} in result["files"]
    assert "nodes" in {gap["kind"] for gap in run("cost infra")[1]["gaps"]}


@pytest.mark.slow
def test_mcp_tools_take_manifests_inside_the_root(tmp_path: Path) -> None:
    (tmp_path / "cluster.yaml").write_text(EKSCTL)
    write_manifests(tmp_path / "app.yaml", LARGE, budget("keep", "reports", minAvailable=1))
    tools = AdvisorTools(tmp_path, api.Context.create(), TODAY.isoformat())
    checked = tools.check("cluster.yaml", manifests=["app.yaml"])
    assert "WL-016" in [each.id for each in checked.errors]
    drained = tools.whatif("cluster.yaml", [], manifests=["app.yaml"], drain=True).drain
    assert drained is not None
    assert drained["blocked"][0]["pdbs"] == ["keep"]
    with pytest.raises(api.AdvisorError, match="outside"):
        tools.cost("cluster.yaml", manifests=["../app.yaml"])


def list_fired(result: dict[str, Any]) -> set[str]:
    return {each["rule"] for each in result["findings"] if each["state"] == "fired"}


@pytest.mark.slow
def test_check_fails_if_only_the_simulation_leaves_pods_pending(run: Run) -> None:
    jvm = deployment("jvm", 4, containers=[container("2")])
    code, result = run("check cluster.yaml", jvm)
    assert (code, result["findings"][0]["rule"]) == (1, "WL-016")
    assert "default/jvm (1 of 4 pods" in result["findings"][0]["message"]
    assert "default/jvm" in json.dumps(run("explain WL-016 cluster.yaml", jvm)[1])
    assert run("check cluster.yaml --fail-on never", jvm)[0] == 0
    run("check cluster.yaml --write-baseline known.json", jvm)
    assert run("check cluster.yaml --baseline known.json", jvm)[0] == 0


@pytest.mark.long
def test_explore_names_pods_that_the_design_cannot_run(run: Run) -> None:
    code, result = run("explore cluster.yaml --hold machines", LARGE)
    assert (code, result["current_scheduling"]["pending"][0]["workload"]) == (1, "default/reports")


@pytest.mark.parametrize("command", ["check", "cost"])
def test_pods_that_fit_in_some_arrival_order_do_not_fail(run: Run, command: str) -> None:
    small = deployment("web", 3, containers=[container("1")])
    code, result = run(
        f"{command} cluster.yaml", small, deployment("db", containers=[container("3")])
    )
    assert (code, result["scheduling"]["depends_on_order"]) == (0, True)


@pytest.mark.slow
def test_unknown_autoscaler_counts_with_the_maximum_size(run: Run, tmp_path: Path) -> None:
    (tmp_path / "cluster.yaml").write_text(EKSCTL.replace("maxSize: 3", "maxSize: 6"))
    code, result = run("check cluster.yaml", deployment("jvm", 6, containers=[container("2")]))
    assert (code, result["scheduling"]["fits"]) == (0, True)
    _, outage = run("whatif cluster.yaml --fail zone:a", deployment("web"))
    assert "does not show an autoscaler" in outage["scheduling"]["unmodeled"][0]


@pytest.mark.slow
def test_daemonset_that_fills_the_nodes_is_the_cause(run: Run) -> None:
    agent = deployment("agent", containers=[container("6")]) | {"kind": "DaemonSet"}
    _, result = run("check cluster.yaml", agent, deployment("web"))
    assert "DaemonSets request all the CPU" in result["scheduling"]["pending"][0]["reason"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("known", "unknown"), [('["m6a.large"]', "instance_types"), ("= 2 # max", "max")]
)
def test_unknown_node_groups_give_no_verdict(
    run: Run, tmp_path: Path, known: str, unknown: str
) -> None:
    replaced = NODE_GROUP.replace(known, "= var.unset" if unknown == "max" else "var.unset")
    (tmp_path / "main.tf").write_text(TERRAFORM + replaced)
    _, result = run("check main.tf", deployment("web", 300))
    assert result["scheduling"]["method"] == "not_evaluated"
    assert f"nodes.pools[ng].{unknown}" in result["scheduling"]["unmodeled"][0]
    assert "WL-016" not in list_fired(result)


@pytest.mark.slow
def test_unknown_node_labels_may_match_any_selector(run: Run, tmp_path: Path) -> None:
    (tmp_path / "main.tf").write_text(TERRAFORM + NODE_GROUP.replace("{}  # labels", "var.unset"))
    _, result = run("check main.tf", deployment("web", nodeSelector={"role": "app"}))
    assert result["scheduling"]["pending"] == []
    assert result["scheduling"]["unmodeled"] == ["default/web: the value of node label role"]


def test_missing_node_group_is_priced(run: Run) -> None:
    _, result = run("whatif cluster.yaml --fail zone:b", LARGE)
    (fix,) = (each for each in result["would_have_helped"] if each["workloads"])
    added = fix["changes"]["nodes.pools"][-1]
    assert (added["instance_types"], added["min"]) == (["m6a.2xlarge"], 2)
    assert float(fix["monthly_usd"]) == pytest.approx(2 * 0.414 * 730, rel=0.1)


@pytest.mark.slow
def test_larger_root_volume_is_the_fix_for_ephemeral_storage(run: Run) -> None:
    scratch = {"name": "main", "resources": {"requests": {"ephemeral-storage": "30Gi"}}}
    _, result = run("whatif cluster.yaml --fail zone:b", deployment("ci", 6, containers=[scratch]))
    (fix,) = (each for each in result["would_have_helped"] if each["workloads"])
    assert fix["changes"] == {"nodes.pools[ng].root.size_gib": 160}
    assert float(fix["monthly_usd"]) == pytest.approx(3 * 80 * 0.0952, rel=0.01)


@pytest.mark.slow
def test_node_pool_brings_no_findings_about_what_the_files_cannot_show(run: Run) -> None:
    any_instance = resource("NodePool", "default", "karpenter.sh", template={"spec": {}})
    _, result = run("check cluster.yaml", deployment("web", 60), any_instance)
    assert list_fired(result).isdisjoint({"NET-031", "IAM-004", "NODE-009", "NODE-010"})
    assert result["scheduling"]["fits"]


@pytest.mark.slow
def test_groups_of_one_node_pool_share_its_limit(run: Run) -> None:
    node_pool = resource("NodePool", "default", "karpenter.sh", limits={"cpu": 40})
    by_architecture = (
        deployment(arch, 14, containers=[container("2")], nodeSelector={"kubernetes.io/arch": arch})
        for arch in ("amd64", "arm64")
    )
    _, result = run("cost cluster.yaml", node_pool, *by_architecture)
    launched = [each for each in result["outlook"]["capacity"]["pools"] if each["name"] != "ng"]
    assert 32 <= sum(each["nodes"] * int(each["node"]["vcpus"]) for each in launched) <= 40
    assert not result["scheduling"]["fits"]


@pytest.mark.parametrize(
    "block",
    [
        f'resource "kubectl_manifest" "a" {{\n yaml_body = <<-Y\n{yaml.safe_dump(NODE_POOL)}Y\n}}',
        f'resource "kubernetes_manifest" "a" {{\n manifest = {json.dumps(NODE_POOL)}\n}}',
    ],
    ids=["kubectl", "kubernetes"],
)
def test_node_pools_in_terraform_resources_are_read(run: Run, tmp_path: Path, block: str) -> None:
    (tmp_path / "main.tf").write_text(f"{TERRAFORM}{NODE_GROUP}{block}\n")
    code, result = run("cost main.tf", LARGE)
    assert (code, result["scheduling"]["fits"]) == (0, True)


@pytest.mark.slow
def test_unknown_node_pool_is_named_and_gives_no_capacity_error(run: Run, tmp_path: Path) -> None:
    (tmp_path / "main.tf").write_text(TERRAFORM + NODE_GROUP + UNKNOWN_NODE_POOL)
    _, result = run("check main.tf", deployment("web", 300))
    assert "kubectl_manifest.node_pool" in result["input_warnings"][0]
    assert result["scheduling"]["method"] == "not_evaluated"
    assert {"NODE-047", "WL-016"}.isdisjoint(list_fired(result))
