"""Which edits of a self-managed stack need a person."""

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.cloudformation.planner.self_managed_edits import announce_disruptions
from advisor.formats.exporting.history import History
from advisor.formats.steps.step import Consent
from advisor.model import paths
from tests.support.stack_and_module_steps import format_calls, plan_exports

STACK = {"provisioner.tool": "cloudformation", "provisioner.version": None}
IRSA = {"identity.irsa": True, "identity.discovery_store": "s3://issuer-a"}
NO_IRSA = IRSA | {"identity.irsa": False}
OTHER_STORE = {"identity.discovery_store": "s3://issuer-b"}
ENCRYPTS, ETCD = "security.secrets_encryption", "etcd.version"
LOCAL_DISKS = {"nodes.pools[workers].instance_types": ["i4i.2xlarge"]}


@pytest.mark.parametrize(
    ("before", "after", "warning"),
    [
        ({ENCRYPTS: False}, {ENCRYPTS: True}, "encrypt Secrets"),
        ({ENCRYPTS: True}, {ENCRYPTS: True}, None),
        ({ENCRYPTS: True}, {ENCRYPTS: False}, None),
        (NO_IRSA, IRSA, "issuer"),
        (IRSA, NO_IRSA, "issuer"),
        (IRSA, IRSA | OTHER_STORE, "issuer"),
        (NO_IRSA, NO_IRSA | OTHER_STORE, None),
        ({ETCD: "3.6.5"}, {ETCD: "3.5.21"}, "downgrade"),
        ({ETCD: None}, {ETCD: "3.5.21"}, "downgrade"),
        ({ETCD: "3.6.5"}, {ETCD: "3.6.8"}, None),
        (LOCAL_DISKS, {}, "instance store"),
        (LOCAL_DISKS, LOCAL_DISKS, None),
        ({}, LOCAL_DISKS, None),
    ],
)
def test_a_disruption_is_announced_by_its_export_and_by_the_next(before, after, warning):
    old, new = (paths.replace(presets.load("ha-kops"), STACK | each) for each in (before, after))
    history = History([], old)  # as in the folder of a release that recorded none of these
    notices = list(announce_disruptions(new, bundled(), history))
    assert list(announce_disruptions(new, bundled(), History(history.entries, new))) == notices
    if warning is None:
        assert notices == []
    else:
        (notice,) = notices
        assert warning in notice.prose.text
        assert notice.prose.consent is Consent.PERSON


def plan_kube_proxy_edit(*modes):
    return plan_exports("cloudformation", *(STACK | {"network.kube_proxy": m} for m in modes))


def test_kube_proxy_is_updated_after_the_replacements_and_before_the_addons():
    update, restart = format_calls(plan_kube_proxy_edit("iptables", "nftables").apply[-1])
    assert update == "kubeadm init phase addon kube-proxy --config /etc/k8s-machine/init.yaml"
    assert restart.endswith("rollout restart daemonset/kube-proxy")


def test_kube_proxy_is_deleted_only_after_the_addons():
    (step,) = plan_kube_proxy_edit("iptables", "off").clean_up
    assert "delete daemonset kube-proxy" in format_calls(step)[0]
