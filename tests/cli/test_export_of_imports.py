"""The export of an import sets up only what its files or its owner chose."""

import re
import shutil
from pathlib import Path

import pytest

from advisor import api
from advisor.actions.export.addon_checklist import build_addon_checklist
from advisor.formats.input_files import DESIGN_FILE
from tests.cli.test_write_back import change

pytestmark = pytest.mark.slow

MANIFESTS = Path(__file__).parents[1] / "corpus" / "manifests"
CONFIG = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: ap-northeast-1, version: "1.36"}
iam:
  withOIDC: true
  serviceAccounts:
    - metadata: {name: invoices, namespace: shop}
      attachPolicyARNs: ["arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"]
managedNodeGroups:
  - name: workers
    instanceType: m6a.large
    desiredCapacity: 3
    privateNetworking: true
"""
POLICIES = """\
    iam:
      withAddonPolicies: {autoScaler: true, externalDNS: true, awsLoadBalancerController: true}
"""
DRIVER = "addons: [{name: aws-ebs-csi-driver}]\n"
CLUSTER_STACK = """\
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "1.36"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig: {SubnetIds: [subnet-0a, subnet-0b]}
"""
NODE_STACK = """\
Resources:
  Workers:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: shop
      NodegroupName: workers
      NodeRole: arn:aws:iam::111122223333:role/node
      Subnets: [subnet-0a, subnet-0b]
"""


def list_installed(folder):
    """Return the charts that the scripts of a folder install, and what else they set up."""
    script = Path(folder, "addons/install.sh").read_text().rpartition("\ndefine_steps ")[2]
    script += Path(folder, "prepare.sh").read_text()
    signs = {"labels": "label namespace", "certificate": "aws acm", "class": "apply_storage_class"}
    charts = re.findall(r"^ +\w+_chart (\S+)", script, re.MULTILINE)
    return {*charts, *(name for name, sign in signs.items() if sign in script)}


def save(run, text):
    Path("infra").mkdir(exist_ok=True)
    Path("infra/cluster.yaml").write_text(text)
    assert run("import", "infra", "-o", "./saved.yaml").code in (0, 1)


def export(run, tool="eksctl", source="saved.yaml"):
    done = run("export", tool, source, "-o", "out/", "--force")
    assert done.code == 0, done.err
    return " ".join(done.err.split())


@pytest.mark.parametrize(
    "extra",
    [
        "",
        POLICIES,
        DRIVER,
        "addons: [{name: external-dns}]\n",
        "vpc: {clusterEndpoints: {publicAccess: false, privateAccess: true}}\n",
    ],
)
def test_an_unedited_config_installs_and_asks_nothing(run, extra):
    save(run, CONFIG + extra)
    for source in ("saved.yaml", "infra/cluster.yaml"):
        assert "Fill in" not in export(run, source=source)
        assert list_installed("out") == set()
        assert Path("out/shop.yaml").read_text() == CONFIG + extra
    assert "leaves out Prometheus, Fluent Bit" in Path("out/README.md").read_text()


@pytest.mark.parametrize("name", ["kops-ha-kops", "cloudformation-by-hand"])
def test_other_tools_install_nothing(run, name):
    save(run, (MANIFESTS / f"{name}.yaml").read_text())
    assert "Application domain" not in export(run, name.partition("-")[0])
    assert list_installed("out") == set()


@pytest.mark.parametrize(
    ("answer", "installed"),
    [
        ("logging=cloudwatch", "fluent-bit"),
        ("metrics=prometheus", "kube-prometheus-stack"),
        ("pod-security=baseline", "labels"),
        ("application-domain=shop.io", "certificate"),
        ("autoscaling.engine=cluster-autoscaler", "cluster-autoscaler"),
    ],
)
def test_an_answer_selects_even_if_it_only_confirms(run, answer, installed):
    save(run, CONFIG + POLICIES)
    export(run)
    done = run("ask", "saved.yaml", "--in-place", "--no-input", "--answer", answer)
    assert done.code == 0, done.err
    for _ in range(2):
        export(run)
        assert list_installed("out") == {installed}


def test_a_confirmed_addon_gets_its_permissions_in_the_template(run):
    save(run, CONFIG)
    export(run, "cloudformation")
    text = Path("out/shop.yaml").read_text()
    shutil.rmtree("out")
    Path("saved.yaml").unlink()
    save(run, text)
    change({"observability.logging": "cloudwatch"}, "saved.yaml")
    assert "logs:PutLogEvents" not in text
    for _ in range(2):
        export(run, "cloudformation")
        assert "logs:PutLogEvents" in Path("out/shop.yaml").read_text()


@pytest.mark.parametrize("chart", ["kube-prometheus-stack", "cluster-autoscaler"])
def test_a_release_beside_the_file_is_not_installed_twice(run, chart):
    Path("infra").mkdir()
    Path("infra/release.yaml").write_text(
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: own}\n"
        f"spec: {{chart: {{spec: {{chart: {chart}}}}}}}\n"
    )
    save(run, CONFIG + POLICIES)
    export(run)
    assert list_installed("out") == set()


def test_the_wizard_ticks_no_assumed_addon(run):
    save(run, CONFIG)
    cluster = api.load("saved.yaml")
    rows = build_addon_checklist(cluster.design, cluster.context.catalog, "terraform").optional
    assert {"Prometheus", "Fluent Bit"} <= {row.title for row in rows}
    assert not any(row.is_installed for row in rows)


@pytest.mark.parametrize("source", ["saved.yaml", "infra/cluster.yaml"])
def test_a_conversion_names_what_it_adds_and_leaves_out(run, source):
    save(run, CONFIG + DRIVER)
    said = export(run, "cloudformation", source)
    assert "left out: iam.serviceAccounts.0.metadata" in said
    assert "sets up a default StorageClass, which" in said
    assert list_installed("out") == {"class"}
    zones = re.findall(r"ap-northeast-1([a-z])\b", Path("out/shop.yaml").read_text())
    assert set(zones) == set("acd")
    assert "up to date" in export(run, "cloudformation", "out")
    change({"load_balancing.domain": "shop.io"}, f"out/{DESIGN_FILE}")
    export(run, "cloudformation", "out")
    assert list_installed("out") == {"class", "certificate"}


def test_a_conversion_keeps_an_assumed_cni_and_storage_driver(run):
    save(run, "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: a\n")
    assert "sets up Cilium, the EBS CSI driver and a default" in export(run, "capa")
    needed = {"cilium", "aws-cloud-controller-manager", "aws-ebs-csi-driver", "class"}
    assert list_installed("out") == needed


def test_several_stacks_are_only_edited_in_place(run):
    Path("infra").mkdir()
    Path("infra/nodes.yaml").write_text(NODE_STACK)
    save(run, CLUSTER_STACK)
    for source in ("infra", "saved.yaml"):
        for output in ("-", "out/", "out.yaml"):
            done = run("export", "cloudformation", source, "-o", output, "--force")
            assert "Cannot write 2 CloudFormation stacks" in done.err
            assert (done.code, done.out) == (2, "")
    assert "Cannot write 2" in run("upgrade", "saved.yaml", "-o", "out").err
    assert not list(Path().glob("out*"))
    assert "one file at a time" in run("fix", "infra").err
    change({"kubernetes.version": "1.37"}, "saved.yaml")
    done = run("export", "cloudformation", "saved.yaml", "-o", "infra")
    assert "1.37" in Path("infra/cluster.yaml").read_text(), done.err


def test_several_eksctl_configs_are_generated_as_one(run):
    Path("infra").mkdir()
    Path("infra/nodes.yaml").write_text(
        CONFIG.partition("iam:")[0] + "managedNodeGroups: [{name: batch}]\n"
    )
    save(run, CONFIG)
    done = run("export", "eksctl", "infra")
    assert done.out.count("kind: ClusterConfig") == 1
    assert "name: batch" in done.out
    assert "left out: iam.serviceAccounts" in done.err
