"""Follow the kubeadm README on simulated nodes, with real kubeadm, etcd and kube-apiserver.

The instances of a self-managed stack stand in for the user's. Their user data does not run.
"""

import shutil
from contextlib import closing

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.kubeadm.draft import get_api_dns_name
from advisor.formats.writing import Command, export
from advisor.model.paths import replace
from tests.support.pasting import join_block
from tests.support.stack_nodes.account import Account

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("go", "kubeadm", "kube-apiserver", "ip", "unshare", "envsubst"),
]

CHANGES = {
    "kubernetes.version": "1.34",  # the version of the real kubeadm
    "control_plane.count": 2,
    "etcd.topology": "dedicated",
    "etcd.members": 3,
    "nodes.pools[0].max_pods": 60,
}
PKI = "etc/kubernetes/pki"


def read_commands(header, introduction):
    """Return the commands that follow the first paragraph that has ``introduction``."""
    start = next(i for i, line in enumerate(header) if introduction in line)
    commands = []
    for line in header[start + 1 :]:
        if type(line) is str:
            break
        commands += [line] if isinstance(line, Command) else []
    assert commands
    return join_block(["cd /run/export", *commands])


def copy_files(source, target, *names):
    for name in names:
        (target.root / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source.root / name, target.root / name)


def prepare_node(node, exported, hosts):
    folder = node.root / "run/export"
    folder.mkdir()
    (folder / exported.file).write_text(exported.text)
    for file in exported.files:
        (folder / file.name).write_text(file.text)
    (node.root / "etc/hosts").write_text(hosts)
    (node.root / "etc/kubernetes/manifests").mkdir(parents=True)  # by the kubelet package
    node.run("apt-get install containerd.io kubelet kubeadm kubectl")
    node.run(read_commands(exported.header, "First, on every node"))
    if node.address:
        node.use_fixed_address_only()


def test_the_commands_form_a_cluster_with_external_etcd(tmp_path):
    design = replace(presets.load("ha-kops"), CHANGES)
    exported = export("kubeadm", design, bundled())
    header = exported.header
    stack = yaml.load(export("cloudformation", design, bundled()).text, yaml.CSafeLoader)
    with closing(Account(tmp_path, stack)) as account:
        members = account.launch(*account.list_groups("Etcd"))
        first, second = account.launch(*account.list_groups("ControlPlane"))
        (worker,) = account.launch(account.list_groups("Workers")[0])
        for node in account.nodes.values():
            prepare_node(node, exported, f"{first.address} {get_api_dns_name(design)}\n")

        members[0].run(read_commands(header, "ca.{crt,key} to the other etcd nodes"))
        for node, zone in zip(members, "abc", strict=True):
            if node is not members[0]:
                copy_files(members[0], node, f"{PKI}/etcd/ca.crt", f"{PKI}/etcd/ca.key")
            commands = read_commands(header, "replacing MEMBER")
            node.run(commands.replace("MEMBER", f"etcd-eu-central-1{zone}"))
        members[0].run(read_commands(header, "copy the three files"))
        client = [f"{PKI}/apiserver-etcd-client.{suffix}" for suffix in ("crt", "key")]
        copy_files(members[0], first, f"{PKI}/etcd/ca.crt", *client)

        first.run(read_commands(header, "On the first control plane node"))
        show = "declare -p TOKEN CA_CERT_HASH CERTIFICATE_KEY"
        credentials = first.run(f"{read_commands(header, 'create the join credentials')} && {show}")
        copy_files(first, second, "etc/kubernetes/encryption/providers.yaml")
        second.run(credentials + read_commands(header, "On each additional control plane node"))
        worker.run(credentials + read_commands(header, "On each node of node group"))

        nodes = first.kubectl("get nodes --selector node-role.kubernetes.io/control-plane")
        assert first.name in nodes
        assert second.name in nodes
        assert "maxPods: 60" in (worker.root / "var/lib/kubelet/config.yaml").read_text()
