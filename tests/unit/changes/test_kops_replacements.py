"""What a change replaces on kops. tests/conformance compares the same with the real kops."""

from __future__ import annotations

import pytest

from advisor.catalog import bundled
from advisor.changes.disruptions import describe_disruptions, find_risks
from advisor.changes.guards import run_guards
from advisor.changes.transition import Transition
from advisor.changes.update_behavior import explain_missing_kops_setting
from advisor.formats.kops.planner.kept_nodes import describe_kept_nodes
from tests.support.exported_folders import answer_preset
from tests.support.tables import named_cases

WORKERS = "nodes.pools[workers]"
ZONES = ["eu-central-1a", "eu-central-1b", "eu-central-1c"]
ONE_NODE = {"control_plane.count": 1, "etcd.members": 1}
THREE_NODES = {"control_plane.count": 3, "etcd.members": 3}
TWO_AZS, THREE_AZS = ONE_NODE | {"placement.zones": ZONES[:2]}, {"placement.zones": ZONES}
ISTIO = {"mesh.kind": "istio", "mesh.mode": "ambient", "mesh.install": True}
CALICO, ENI = {"network.cni": "calico"}, {"network.cni": "cilium-eni"}
KARPENTER = {"autoscaling.engine": "karpenter"}
SPOT = {f"{WORKERS}.spot_percent": 100}
ALL = "control-plane workers"


def set_types(*names):
    return {f"{WORKERS}.instance_types": list(names)}


def build_transition(base, edit):
    designs = answer_preset("ha-kops", base), answer_preset("ha-kops", base | edit)
    return Transition(*designs, bundled(), is_running=True)


@named_cases(
    "base, edit, replaced",
    {
        "an AZ": (TWO_AZS, THREE_AZS, ALL),
        "an AZ with a hosted zone": (TWO_AZS | {"control_plane.dns": "public"}, THREE_AZS, ""),
        "an AZ with a private one": (TWO_AZS | {"control_plane.dns": "private"}, THREE_AZS, ""),
        "Karpenter beside a group": ({"autoscaling.interruption": "none"}, KARPENTER, ""),
        "a group's AZ": ({f"{WORKERS}.zones": ZONES[:1]}, {f"{WORKERS}.zones": ZONES}, ""),
        "Istio": ({}, ISTIO, ALL),
        "Istio on Calico": (CALICO, ISTIO, ""),
        "Linkerd": ({}, {"mesh.kind": "linkerd"}, ""),
        "one to three": (ONE_NODE, THREE_NODES, ALL),
        "one to two": (ONE_NODE, dict.fromkeys(ONE_NODE, 2), ALL),
        "one to three on Calico": (ONE_NODE | CALICO, THREE_NODES, "control-plane"),
        "three to five": ({}, dict.fromkeys(ONE_NODE, 5), "control-plane"),
        "prefixes": (ENI, {"network.prefix_delegation": True}, ALL),
        "prefixes on an overlay": ({}, {"network.prefix_delegation": True}, ""),
        "Karpenter": ({}, KARPENTER, ALL),
        "no termination handler": ({}, {"autoscaling.interruption": "none"}, ALL),
        "a handler that never ran": (KARPENTER, {"autoscaling.interruption": "none"}, ""),
        "Metrics Server": ({}, {"addons.metrics_server": False}, "control-plane"),
        "containerd": ({}, {f"{WORKERS}.runtime_version": "2.1.4"}, ALL),
        "Spot": ({}, SPOT | {"control_plane.spot": True}, ""),
        "the first type": ({}, set_types("m7i.2xlarge"), "workers"),
        "a second type": (set_types("m6i.xlarge"), set_types("m6i.xlarge", "m6i.large"), ""),
        "a type with fewer ENIs": (
            ENI | set_types("m6i.xlarge"),
            set_types("m6i.xlarge", "m6i.large"),
            "workers",
        ),
    },
)
def test_replaced_nodes(base, edit, replaced):
    transition = build_transition(base, edit)
    found = ["control-plane"] if transition.replaces_control_plane else []
    found += [group.name for group in transition.groups if group.replaces_nodes]
    assert (found, transition.irreversible_fields) == (replaced.split(), ())


def test_the_nlb_cannot_leave_an_az():
    (update,) = build_transition(ONE_NODE, TWO_AZS).unapplied
    assert "cannot detach a subnet" in update.instruction


CONTROL_PLANE = "control plane or etcd instances are replaced"
TOKENS = "changing the service account issuer invalidates the tokens of running pods (ONE-006)"
API_DOWN = "the API is down while the only control plane node is replaced"


@named_cases(
    "base, edit, clauses",
    {
        "an AZ": (TWO_AZS, THREE_AZS, [CONTROL_PLANE, API_DOWN]),
        "IRSA": ({}, {"identity.irsa": False}, [TOKENS, CONTROL_PLANE]),
        "the issuer": ({}, {"identity.discovery_store": "s3://other"}, [TOKENS, CONTROL_PLANE]),
        "more members": (ONE_NODE, THREE_NODES | {"control_plane.zones": ZONES}, [CONTROL_PLANE]),
        "workers": ({}, set_types("m7i.large"), []),
    },
)
def test_disruptions(base, edit, clauses):
    change = build_transition(base, edit)
    found = describe_disruptions(find_risks(change), change.updates, run_guards(change))
    assert list(found) == clauses


TWO_TYPES = set_types("m6i.large", "m6a.large")
NEW_WORKERS = 'Only new nodes of node group "workers"'
SPREAD = TWO_AZS | {f"{WORKERS}.max": 18}


@named_cases(
    "base, edit, notices",
    {
        "a shared maximum": (SPREAD, THREE_AZS, ["1a falls from 9 to 6", "1b falls from 9 to 6"]),
        "a kept share": (SPREAD, THREE_AZS | {f"{WORKERS}.max": 27}, []),
        "a lower maximum": (SPREAD, {f"{WORKERS}.max": 12}, ["gets a lower maximum"]),
        "Karpenter": (SPREAD | KARPENTER | {f"{WORKERS}.kind": "karpenter"}, THREE_AZS, []),
        "Spot": ({}, SPOT, [NEW_WORKERS]),
        "Spot on new nodes": ({}, SPOT | set_types("m7i.large"), []),
        "a Spot control plane": ({}, {"control_plane.spot": True}, ["nodes of the control plane"]),
        "a dropped type": (TWO_TYPES, set_types("m6i.large"), [NEW_WORKERS]),
        "an added type": (set_types("m6i.large"), TWO_TYPES, []),
    },
)
def test_notices_about_nodes_that_kops_keeps(base, edit, notices):
    change = build_transition(base, edit)
    found = describe_kept_nodes(change.before, change.after)
    for notice, text in zip(found, notices, strict=True):
        assert text in notice.prose.text


@pytest.mark.parametrize(
    ("dns", "version", "is_too_old"),
    [("gossip", "1.30", True), ("gossip", "1.31", False), ("public", "1.30", False)],
)
def test_leaving_gossip_needs_a_version_that_kops_1_36_manages(dns, version, is_too_old):
    design = answer_preset("ha-kops", {"control_plane.dns": dns, "kubernetes.version": version})
    assert bool(explain_missing_kops_setting(design, {"control_plane.dns": "none"})) == is_too_old
