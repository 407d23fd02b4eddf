"""A booted stack replaces its instances and maintains etcd, while a client keeps writing."""

import json
import re
import threading
import time
from contextlib import closing, contextmanager
from itertools import count, pairwise

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.writing import export
from tests.support.exported_folders import answer_preset
from tests.support.fake_tools.call import ToolError
from tests.support.stack_folders import StackFolder
from tests.support.stack_nodes.account import Account
from tests.support.stack_nodes.booted_instances import BootedInstances
from tests.support.stack_nodes.etcd import (
    ETCDCTL,
    is_leader,
    list_alarm_values,
    list_defragmentations,
    list_etcd_nodes,
    pause_etcd,
    read_status,
    run_etcdctl,
    wait_for_loss_of_leader,
)

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("go", "kubeadm", "kube-apiserver", "ip", "unshare"),
]

WORKERS = "nodes.pools[workers]"
QUOTA_MIB = 64
COMMON = {
    "provisioner.tool": "cloudformation",
    "provisioner.version": None,
    "kubernetes.version": "1.34",  # the version of the real kubeadm
    "etcd.clusters": [{"name": "main"}],
    "security.secrets_encryption": False,
    "etcd.quota_gib": QUOTA_MIB / 1024,
    f"{WORKERS}.group_per_zone": False,
    **dict.fromkeys((f"{WORKERS}.min", f"{WORKERS}.desired"), 1),
}
CLUSTERS = {
    "1+3": {"etcd.topology": "dedicated", "etcd.members": 3, "control_plane.count": 1},
    "3+5": {"etcd.topology": "dedicated", "etcd.members": 5},
    "stacked": {},
}


@pytest.fixture(scope="module", params=CLUSTERS)
def folder(request, tmp_path_factory):
    """The folder of a running cluster with one worker. Each test leaves the cluster healthy."""
    design = answer_preset("ha-kops", COMMON | CLUSTERS[request.param])
    tree = yaml.load(export("cloudformation", design, bundled()).text, yaml.CSafeLoader)
    with closing(Account(tmp_path_factory.mktemp("account"), tree)) as account:
        account.boot_members()
        account.boot(*account.list_groups("Workers"))
        instances = BootedInstances(account)
        for node in account.list_nodes("ControlPlane|Workers"):
            instances.register(node)
        yield StackFolder(tmp_path_factory.mktemp("folder"), design, instances)


@pytest.fixture
def account(folder):
    return folder.instances.account


class Writer:
    """Creates ConfigMaps through the API, and remembers those that it acknowledged."""

    _numbers = count()

    def __init__(self, instances):
        self.acknowledged, self._instances = [], instances
        self.stopped = threading.Event()

    def write(self):
        while not self.stopped.wait(0.5):
            name = f"written-{next(self._numbers)}"
            text = json.dumps({"metadata": {"name": name}})
            path = "/api/v1/namespaces/default/configmaps?timeout=10s"
            try:
                self._instances.kubectl("create", "--raw", path, "-f", "-", text=text)
            except ToolError:
                continue
            self.acknowledged.append(name)

    def wait_for_write(self):
        """The first of two writes may have started earlier."""
        target, deadline = len(self.acknowledged) + 2, time.monotonic() + 180
        while len(self.acknowledged) < target:
            assert time.monotonic() < deadline, "The API accepts no writes."
            time.sleep(0.2)


@contextmanager
def keep_writing(instances):
    """Write in the background, and then check that every acknowledged write is stored."""
    writer = Writer(instances)
    thread = threading.Thread(target=writer.write)
    thread.start()
    try:
        writer.wait_for_write()
        yield writer
        writer.wait_for_write()
    finally:
        writer.stopped.set()
        thread.join()
    stored = instances.kubectl("get", "configmaps", "-o", "jsonpath={.items[*].metadata.name}")
    assert set(writer.acknowledged) <= set(stored.split())


def apply_new_ami(folder):
    """Update the stack, and leave the instances outdated."""
    folder.account.publish_ami()
    folder.account.terminated.clear()
    run = folder.run("./change.sh", "yes", "skip", "skip")
    assert run.code == 0, run.output


def write_megabytes(node, megabytes):
    """Overwrite one key, and return whether etcd accepted all writes."""
    put = f"({ETCDCTL} put /filler </run/megabyte)"
    fill = "head -c 750000 /dev/urandom | base64 >/run/megabyte"
    loop = f"for ((i = 0; i < {megabytes}; i++)); do {put} || exit; done"
    return node.attempt(f"{fill}; {loop}").returncode == 0


def free_space(node):
    """Delete the key, and compact as the API server does every five minutes."""
    run_etcdctl(node, "del /filler")
    run_etcdctl(node, f"compact --physical {read_status(node)['header']['revision']}")


def sort_leader_last(account):
    return sorted(list_etcd_nodes(account), key=is_leader)


def count_defragmentations(account):
    return [len(list_defragmentations(node)) for node in list_etcd_nodes(account)]


def fire_maintenance(account):
    """Fire the timer of every member at the same time."""
    nodes = list_etcd_nodes(account)
    assert all((node.folder / "timers/k8s-maintain.timer").exists() for node in nodes)
    command = "systemctl start k8s-maintain.service"
    return list(BootedInstances(account).run([node.id for node in nodes], command).values())


def maintain(account):
    for result in fire_maintenance(account):
        assert result.returncode == 0, result.stderr


def report_health(account, node):
    assert node.fire_timer("report-health").returncode == 0
    alarms = ("EtcdMemberAlarm", "EtcdLeaderAlarm")
    return [list_alarm_values(account, alarm)[-1] for alarm in alarms]


def read_config_map(folder, name):
    return folder.instances.kubectl("-n", "kube-system", "get", "configmap", name, "-o", "yaml")


def wait_until_healthy(folder):
    for node in list_etcd_nodes(folder.instances.account):
        node.run(f"until {ETCDCTL} endpoint health; do sleep 1; done")
    with keep_writing(folder.instances):
        pass


def test_defragmentation_takes_one_member_at_a_time_and_the_leader_last(folder, account):
    before = count_defragmentations(account)
    maintain(account)
    assert count_defragmentations(account) == before
    nodes = sort_leader_last(account)
    assert write_megabytes(nodes[0], QUOTA_MIB // 4)
    free_space(nodes[0])
    with keep_writing(folder.instances):
        maintain(account)
    assert count_defragmentations(account) == [number + 1 for number in before]
    times = sorted(list_defragmentations(node)[-1] for node in nodes)
    assert all(end < start for (_, end), (start, _) in pairwise(times))
    assert times[-1] == list_defragmentations(nodes[-1])[-1]
    assert all(read_status(node)["dbSize"] < 2**20 * QUOTA_MIB / 8 for node in nodes)


def test_a_full_database_is_healthy_and_is_defragmented_and_disarmed(folder, account):
    node = list_etcd_nodes(account)[0]
    assert not write_megabytes(node, 2 * QUOTA_MIB)
    assert "NOSPACE" in run_etcdctl(node, "alarm list")
    assert report_health(account, node) == [0, 1]
    threshold = account.tree["Resources"]["EtcdQuotaAlarm"]["Properties"]["Threshold"]
    assert list_alarm_values(account, "EtcdQuotaAlarm")[-1] >= threshold
    maintain(account)
    assert run_etcdctl(node, "alarm list") == ""
    wait_until_healthy(folder)


def test_nothing_is_defragmented_or_terminated_while_a_member_is_down(folder, account):
    apply_new_ami(folder)
    member, *_, leader = sort_leader_last(account)
    before = count_defragmentations(account)
    # Without its manifest, etcd stays down. A paused one would cost a timeout for each check.
    member.run("mv /etc/kubernetes/manifests/etcd.yaml /run; kill -9 $(cat /run/containers/etcd)")
    try:
        assert report_health(account, leader) == [1, 1]
        assert report_health(account, member) == [1, 0]
        refused = leader.attempt("/usr/local/sbin/k8s-machine defragment")
        run = folder.run("./apply.sh --yes", "yes")
    finally:
        member.run("mv /run/etcd.yaml /etc/kubernetes/manifests")
    wait_until_healthy(folder)
    assert "an etcd member is unhealthy" in refused.stderr
    assert count_defragmentations(account) == before
    assert (run.code, folder.account.terminated) == (1, [])
    assert f"etcd is not healthy at https://{member.address}:2379" in run.output


def test_a_member_without_a_quorum_reports_that_it_has_no_leader(folder, account):
    node, *others = list_etcd_nodes(account)
    with pause_etcd(others):
        wait_for_loss_of_leader(node)
        assert report_health(account, node) == [1 + len(others), 0]
    wait_until_healthy(folder)


def test_a_local_volume_and_a_disruption_budget_keep_their_worker(folder, account):
    apply_new_ami(folder)
    instances, (worker,) = folder.instances, account.list_nodes("Workers")
    labeled = {"name": "db", "labels": {"app": "db"}}
    on_node = {"key": "kubernetes.io/hostname", "operator": "In", "values": [worker.name]}
    volume = {
        "capacity": {"storage": "1Gi"},
        "accessModes": ["ReadWriteOnce"],
        "local": {"path": "/mnt/disk"},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [on_node]}]}},
    }
    claim = {
        "volumeName": "db",
        "accessModes": volume["accessModes"],
        "resources": {"requests": volume["capacity"]},
    }
    owner = {"apiVersion": "v1", "kind": "Any", "name": "db", "uid": "1", "controller": True}
    pod = {
        "nodeName": worker.name,
        "terminationGracePeriodSeconds": 0,
        "containers": [{"name": "db", "image": "db"}],
    }
    budget = {"minAvailable": 1, "selector": {"matchLabels": labeled["labels"]}}
    core = {"apiVersion": "v1", "metadata": labeled}
    instances.apply(
        core | {"kind": "PersistentVolumeClaim", "spec": claim},
        core | {"kind": "PersistentVolume", "spec": volume},
        core | {"kind": "Pod", "metadata": labeled | {"ownerReferences": [owner]}, "spec": pod},
        core | {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "spec": budget},
    )
    instances.set_status("pod", "db", phase="Running")
    wait_for_volume = ("wait", "persistentvolume/db", "--timeout=3m")
    instances.kubectl(*wait_for_volume, "--for=jsonpath={.status.phase}=Bound")
    line = f"./replace-instances.sh {worker.name}"
    assert "erase these local volumes: db." in folder.run(line, DRAIN_TIMEOUT="2s").output
    instances.kubectl("delete", "persistentvolumeclaim", "db")
    instances.kubectl(*wait_for_volume, "--for=jsonpath={.status.phase}=Released")
    run = folder.run(line, DRAIN_TIMEOUT="2s")
    assert (run.code, "PodDisruptionBudgets" in run.output) == (1, True), run.output
    assert folder.account.terminated == []
    assert "SchedulingDisabled" not in instances.kubectl("get", "node", worker.name)
    instances.kubectl("delete", "poddisruptionbudget", "db")


def test_a_whole_replacement_keeps_the_quorum_and_every_acknowledged_write(
    folder, account, monkeypatch
):
    # The new control plane nodes also have to create a key, although the cluster exists.
    folder.edit({"security.secrets_encryption": True})
    folder.account.publish_ami()
    # These instances started before the stack had backups.
    for node in list_etcd_nodes(account):
        node.run("sed -i 's/^BUCKET=.*/BUCKET=/' /usr/local/sbin/k8s-machine")
    addresses = {group: node.address for group, node in account.nodes.items()}
    backups = set(account.list_backups())
    with keep_writing(folder.instances) as writer:

        def require_write(group):
            assert set(account.list_backups()) > backups
            if account.list_nodes("ControlPlane"):
                writer.wait_for_write()

        monkeypatch.setattr(folder.instances, "while_terminated", require_write)
        is_redundant = folder.design.control_plane.count > 1
        run = folder.run("./apply.sh --yes", *["yes"] * (1 if is_redundant else 2))
        assert run.code == 0, run.output
    groups = [account.list_groups(kind) for kind in ("Etcd", "ControlPlane", "Workers")]
    assert [group[0] for group in folder.account.terminated] == [g[0] for k in groups for g in k]
    assert not folder.account.list_outdated()
    assert {group: node.address for group, node in account.nodes.items()} == addresses
    assert folder.instances.kubectl("get", "pods", "--output", "name") == ""
    # "kubeadm upgrade" rebuilds the API servers from this.
    assert "encryption-provider-config" in read_config_map(folder, "kubeadm-config")


def test_a_replacement_keeps_the_stored_version_of_an_upgrade_and_can_update_kube_proxy(
    folder, account
):
    node = account.list_nodes("ControlPlane")[0]
    upgrade = "sed 's/kubernetesVersion: v1.34/kubernetesVersion: v1.35/'"
    replace = "kubectl --kubeconfig /etc/kubernetes/admin.conf replace -f -"
    node.kubectl(f"-n kube-system get configmap kubeadm-config -o yaml | {upgrade} | {replace}")
    folder.edit({"network.kube_proxy": "ipvs"})
    run = folder.run("./apply.sh --yes", "yes", "yes")
    assert run.code == 0, run.output
    assert node not in account.list_nodes("ControlPlane")
    assert "kubernetesVersion: v1.35" in read_config_map(folder, "kubeadm-config")
    assert "kube-proxy" not in folder.instances.kubectl("-n", "kube-system", "get", "configmaps")
    (printed,) = re.findall(
        r"kubeadm init phase addon.*?daemonset/kube-proxy", run.output, re.DOTALL
    )
    account.list_nodes("ControlPlane")[0].run(printed)
    assert "mode: ipvs" in read_config_map(folder, "kube-proxy")
