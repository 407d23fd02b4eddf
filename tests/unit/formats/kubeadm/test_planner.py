"""The steps of a kubeadm change, for a folder and for the user's own file."""

import pytest
import yaml

from advisor.catalog import bundled
from advisor.changes import EditFacts
from advisor.changes.guards import build_transition
from advisor.formats.editing.rollout import EditedFiles
from advisor.formats.kubeadm.planner.own_files import plan_rollout
from advisor.formats.steps.step import Mode
from tests.support.retired_resources import format_calls, plan_after
from tests.support.tables import build_design, named_cases, workers

KUBEADM = {
    "provisioner.tool": "kubeadm",
    "network.kube_proxy": "iptables",
    "security.secrets_encryption": False,
    **workers(kind="self-managed"),
}
ADMIN = "kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system"
DELETE_PROXY = f"{ADMIN} delete daemonset kube-proxy --ignore-not-found"
REMOVE_NODE = [
    (
        "kubectl wait --for=condition=Ready --timeout=15m "
        '"node/${NEW_NODE:?set NEW_NODE to the node that takes the pods}"'
    ),
    'kubectl drain "${NODE:?set NODE to the node name}" --ignore-daemonsets --delete-emptydir-data',
    'kubectl delete node "$NODE"',
]


def phases(*names):
    return [f"kubeadm init phase {name} --config a.yaml" for name in names]


def edit_file(kind, settings, changes):
    """Return the rollout for new ``settings`` in one document, with the design's ``changes``."""
    before = {"Cluster": {}}
    texts = (
        {"files/a.yaml": yaml.dump_all({"kind": f"{k}Configuration"} | v for k, v in each.items())}
        for each in (before, before | {kind: settings})
    )
    designs = build_design(KUBEADM), build_design(KUBEADM | changes)
    transition = build_transition(*designs, bundled(), EditFacts(), running=True)
    return plan_rollout(EditedFiles(transition, *texts, None))


@named_cases(
    "kind, settings, changes, commands",
    {
        "external etcd": (
            "Cluster",
            {"etcd": {"external": {"endpoints": ["a"]}}},
            {},
            phases("control-plane all", "upload-config kubeadm"),
        ),
        "no kube-proxy": (
            "Cluster",
            {"proxy": {"disabled": True}},
            {"network.kube_proxy": "off"},
            [*phases("control-plane all", "etcd local", "upload-config kubeadm"), DELETE_PROXY],
        ),
        "another proxy mode": (
            "KubeProxy",
            {"mode": "nftables"},
            {"network.kube_proxy": "nftables"},
            [*phases("addon kube-proxy"), f"{ADMIN} rollout restart daemonset/kube-proxy"],
        ),
        "the kubelet": (
            "Kubelet",
            {"maxPods": 60},
            {},
            [
                *phases("upload-config kubelet"),
                "mkdir -p /etc/kubernetes/patches",
                "kubeadm upgrade node phase kubelet-config --patches /etc/kubernetes/patches",
                "systemctl restart kubelet",
            ],
        ),
        "a taint": ("Join", {"nodeRegistration": {"taints": []}}, {}, REMOVE_NODE),
    },
)
def test_an_edit_runs_only_what_reads_its_document(kind, settings, changes, commands):
    rollout = edit_file(kind, settings, changes)
    assert list(rollout.commands) == commands
    assert all(step.mode is not Mode.AUTOMATIC for step in rollout.procedure.steps)


def test_both_routes_install_the_key_before_the_api_server_needs_it():
    changes = {"security.secrets_encryption": True}
    assert "EncryptionConfiguration" in edit_file("Cluster", {"apiServer": {}}, changes).steps[0]
    plan = plan_after("kubeadm", KUBEADM | changes, ("secret", "encryption"))
    assert format_calls(plan.apply)[1].startswith("create_encryption_key shop-encryption.yaml ")


def test_a_retired_node_is_drained_once_another_is_ready():
    plan = plan_after("kubeadm", KUBEADM, ("workers", "old"))
    assert format_calls(plan.apply[-1:]) == REMOVE_NODE


def test_nodes_with_old_pod_addresses_are_removed_after_the_cni_is_updated():
    plan = plan_after("kubeadm", KUBEADM, ("ENIConfigs", "all"))
    assert format_calls(plan.clean_up) == REMOVE_NODE
    assert REMOVE_NODE[-1] not in format_calls(plan.apply)


@pytest.mark.parametrize(("mode", "deletions"), [("off", [DELETE_PROXY]), ("iptables", [])])
def test_kube_proxy_is_deleted_only_if_the_cni_replaces_it(mode, deletions):
    plan = plan_after("kubeadm", KUBEADM | {"network.kube_proxy": mode}, ("setting", "kube-proxy"))
    assert [c for c in format_calls([*plan.apply, *plan.clean_up]) if " delete " in c] == deletions
