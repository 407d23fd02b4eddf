"""A breaking change of Kubernetes applies to every tool, and a kops fix only to kops."""

import json
from pathlib import Path

import pytest

from tests.support.capa_shapes import KUBEADM_CLUSTER

KUBEADM = """\
apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
kubernetesVersion: %(version)s
controllerManager: {extraArgs: {cloud-provider: %(provider)s}}
"""
EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "%s"}
%s
"""


def write_cluster(template: str, version: str, provider: str = "aws") -> str:
    text = template % {"version": version, "provider": provider}
    Path("shop.yaml").write_text(text, "utf-8")
    return text


def list_changes(run, target: str) -> dict[str, dict]:
    plan = json.loads(run("upgrade", "shop.yaml", "--to", target, "--format", "json").out)
    return {change["id"]: change for change in plan["before"]}


@pytest.mark.slow
@pytest.mark.parametrize("template", [KUBEADM_CLUSTER, KUBEADM], ids=["Cluster API", "kubeadm"])
@pytest.mark.parametrize("options", [("--step", "1", "--in-place"), ("-o", "steps")], ids=" ".join)
def test_step_with_the_in_tree_provider_is_not_written(run, template, options):
    text = write_cluster(template, "v1.26.15")
    done = run("upgrade", "shop.yaml", "--to", "1.27", *options)
    assert done.code == 1
    assert "AWS cloud controller manager" in " ".join(done.err.split())
    assert Path("shop.yaml").read_text("utf-8") == text
    assert not Path("steps").exists()
    assert list_changes(run, "1.27")["in-tree-aws-flag"]["blocks"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("version", "provider", "written"),
    [("v1.25.16", "aws", "v1.26."), ("v1.26.15", "external", "v1.27.")],
)
def test_step_that_keeps_its_provider_is_written(run, version, provider, written):
    write_cluster(KUBEADM_CLUSTER, version, provider)
    run("upgrade", "shop.yaml", "--to", "1.27", "--step", "1", "--in-place")
    assert f"version: {written}" in Path("shop.yaml").read_text("utf-8")


@pytest.mark.slow
def test_kubeadm_cluster_is_warned_about_etcd_3_6(run):
    write_cluster(KUBEADM_CLUSTER, "v1.33.5", "external")
    assert "3.5.26" in run("upgrade", "shop.yaml", "--to", "1.34").out


@pytest.mark.slow
def test_kops_fix_is_not_claimed_for_another_tool(run):
    group = "nodeGroups: [{name: web, amiFamily: AmazonLinux2, containerRuntime: dockerd}]"
    Path("shop.yaml").write_text(EKSCTL % ("1.23", group), "utf-8")
    assert list_changes(run, "1.24")["dockershim"]["made_in_step"] is None


@pytest.mark.parametrize(("addon", "is_affected"), [("vpc-cni", True), ("coredns", False)])
def test_old_version_of_another_addon_is_not_an_old_cni(run, addon, is_affected):
    addons = f"addons: [{{name: {addon}, version: v1.9.3-eksbuild.1}}]"
    Path("shop.yaml").write_text(EKSCTL % ("1.25", addons), "utf-8")
    assert ("vpc-cni-1-12" in list_changes(run, "1.26")) is is_affected
