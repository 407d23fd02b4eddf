"""Observe and disturb the etcd of a booted stack."""

import json
from contextlib import contextmanager
from datetime import datetime

ETCDCTL = (
    "cd /etc/kubernetes/pki/etcd; $ACCOUNT/real/etcdctl --endpoints https://127.0.0.1:2379 "
    "--cacert ca.crt --cert peer.crt --key peer.key --command-timeout 60s"
)


def list_etcd_nodes(account):
    return account.list_nodes("Etcd") or account.list_nodes("ControlPlane")


def run_etcdctl(node, arguments):
    return node.run(f"{ETCDCTL} {arguments}")


def read_status(node):
    return json.loads(run_etcdctl(node, "endpoint status --write-out json"))[0]["Status"]


def is_leader(node):
    status = read_status(node)
    return status["header"]["member_id"] == status.get("leader")


@contextmanager
def pause_etcd(nodes):
    for node in nodes:
        node.run("kill -STOP $(cat /run/containers/etcd)")
    try:
        yield
    finally:
        for node in nodes:
            node.run("kill -CONT $(cat /run/containers/etcd)")


def wait_for_loss_of_leader(node):
    has_no_leader = f"{ETCDCTL} endpoint status -w fields | grep -x '.Leader. : 0'"
    node.run(f"until {has_no_leader}; do sleep 1; done")


def list_defragmentations(node):
    """Return when each one started and ended, from etcd's log."""
    lines = (node.folder / "etcd.log").read_text().splitlines()
    starts, ends = (
        [datetime.fromisoformat(json.loads(line)["ts"]) for line in lines if message in line]
        for message in ('"msg":"starting defragment"', '"msg":"finished defragment"')
    )
    return list(zip(starts, ends, strict=True))


def list_alarm_values(account, alarm):
    """Return the values that nodes have sent to the metric that ``alarm`` watches."""
    properties = account.resolve(account.tree["Resources"][alarm]["Properties"])
    (dimension,) = properties["Dimensions"]
    metric = "{Namespace} {Name}={Value} {MetricName} ".format(**properties, **dimension)
    lines = account.read_lines("metrics")
    return [int(line.removeprefix(metric)) for line in lines if line.startswith(metric)]
