"""Configurations of kubeadm as designs: what they say, and what nobody knows from them."""

from __future__ import annotations

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.errors import DocumentError
from advisor.evaluate import Evaluation, evaluate
from advisor.formats.coverage import State
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.import_result import ImportResult, ValueOrigin
from advisor.formats.importer import import_file, import_files
from advisor.formats.input_files import InputFile
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.design import Design
from advisor.report.cost.estimate import bill_text
from advisor.rules import RuleBook
from tests.support.dates import TODAY

CATALOG = bundled()
RULES = RuleBook.bundled(CATALOG)
OWN = [name for name in presets.names() if not presets.load(name).control_plane.managed]

CLUSTER = """\
apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
clusterName: shop
kubernetesVersion: v1.34.2
controlPlaneEndpoint: shop-0a1b2c.elb.eu-west-1.amazonaws.com:6443
networking: {podSubnet: 10.244.0.0/16}
apiServer:
  extraArgs: {cloud-provider: external, audit-policy-file: /p, audit-log-path: /l}
---
apiVersion: kubeadm.k8s.io/v1beta3
kind: InitConfiguration
bootstrapTokens: [{token: abcdef.0123456789abcdef}]
nodeRegistration: {name: ip-10-0-0-4.eu-west-1.compute.internal}
skipPhases: [addon/kube-proxy]
"""
WORKER = """\
apiVersion: kubeadm.k8s.io/v1beta3
kind: JoinConfiguration
nodeRegistration:
  name: gpu-1
  taints: [{key: gpu, value: "yes", effect: NoSchedule}]
  kubeletExtraArgs:
    node-labels: team=ml
    provider-id: aws:///eu-west-1b/i-0123456789abcdef0
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
maxPods: 60
"""
PLANE = """\
apiVersion: kubeadm.k8s.io/v1beta3
kind: JoinConfiguration
controlPlane: {certificateKey: "${KEY}"}
"""


def imported(*texts: str) -> ImportResult:
    files = [InputFile(f"{i}.yaml", text.encode()) for i, text in enumerate(texts)]
    return import_files(files, "the folder", catalog=CATALOG)


def judged(design: Design) -> Evaluation:
    return evaluate(design, CATALOG, RULES, TODAY)


# Fields whose value the files hold in another way, or not whole.
UNTOLD = {
    "provisioner.tool": "the files are for kubeadm, whatever the design names",
    "kubernetes.version": "with its patch, or a release whose kubeadm reads the files",
    "control_plane.dns": "a name in a hosted zone does not say who can resolve it",
}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", OWN)
def test_an_export_that_is_read_again_gives_back_all_that_its_files_hold(name: str) -> None:
    design = presets.load(name)
    exported = export("kubeadm", design, CATALOG)
    files = [
        InputFile(each.name, each.text.encode())
        for each in sorted(list_files_with_readme(exported), key=lambda file: file.name)
        if "kubeadm.k8s.io" in each.text or "kubelet.config.k8s.io" in each.text
    ]
    again = import_files(
        [each for each in files if each.name.endswith(".yaml")], name, catalog=CATALOG
    )
    held = [
        each.path
        for each in exported.coverage
        if each.state is State.EXPRESSED
        and not each.target_path.startswith(("header", "addons/", "aws/", "pre"))
    ]
    assert len(held) > 8
    lost = [path for path in held if paths.get(design, path) != paths.get(again.design, path)]
    assert set(lost) <= set(UNTOLD)
    assert not again.findings
    texts = (
        each.text.partition("\napiVersion")[2]
        for each in (exported, export("kubeadm", again.design, CATALOG))
    )
    assert len(set(texts)) == 1


def test_the_files_of_one_cluster_are_read_together() -> None:
    found = imported(CLUSTER, PLANE, WORKER).design
    assert (found.name, found.kubernetes.version) == ("shop", "1.34.2")
    assert (found.placement.region, found.placement.zones) == ("eu-west-1", ("eu-west-1b",))
    assert found.control_plane.api_load_balancer == "nlb"
    assert (found.network.kube_proxy, found.security.audit_log) == ("off", True)
    (pool,) = found.nodes.pools
    assert (pool.name, pool.labels, pool.max_pods) == ("gpu-1", {"team": "ml"}, 60)
    assert [each.key for each in pool.taints] == ["gpu"]


def test_nothing_is_made_up_of_machines_that_no_file_names() -> None:
    design = imported(CLUSTER, PLANE, WORKER).design
    found = judged(design)
    assert (found.bill.total, len(found.bill.unpriced)) == (0, 1)
    assert "Estimated cost: at least $0.00" in bill_text(found)
    assert {"CP-001", "ETCD-002"} <= {each.rule for each in found.findings.not_evaluated}
    stated = paths.replace(design, {"control_plane.instance_type": "m6i.large"})
    assert judged(stated).bill.total > 0


def test_without_an_endpoint_there_is_one_control_plane_machine() -> None:
    alone = CLUSTER.replace(
        "controlPlaneEndpoint: shop-0a1b2c.elb.eu-west-1.amazonaws.com:6443\n", ""
    )
    design = imported(alone).design
    assert (design.control_plane.count, design.etcd.members) == (1, 1)
    assert "control_plane.count" not in design.origin.assumed
    assert "control_plane.count" in imported(CLUSTER).design.origin.assumed


def test_tokens_stay_out_of_the_report() -> None:
    assert all("abcdef" not in str(each.value) for each in imported(CLUSTER, PLANE).readings)


def test_what_is_filled_in_later_is_not_known() -> None:
    text = CLUSTER.replace("10.244.0.0/16", "'${PODS}'").replace("v1.34.2", "${VERSION}")
    open_ones = {each.path for each in imported(text).of(ValueOrigin.ASSUMED)}
    assert {"network.pod_cidr", "kubernetes.version"} <= open_ones


@pytest.mark.parametrize(
    ("text", "says"),
    [
        (
            "apiVersion: kubeadm.k8s.io/v1alpha2\nkind: MasterConfiguration\n",
            "obsolete kubeadm API version",
        ),
        (
            "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n",
            "only one part of",
        ),
        (CLUSTER + "---\n" + CLUSTER.replace("shop", "till"), "second ClusterConfiguration"),
    ],
)
def test_what_is_no_cluster_is_refused(text: str, says: str) -> None:
    with pytest.raises(DocumentError, match=says):
        import_file(text.encode(), "x.yaml", catalog=CATALOG)
