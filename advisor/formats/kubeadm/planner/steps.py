"""The steps that bring a cluster to the state of its kubeadm configuration, whoever wrote it."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.cluster_steps.older_nodes import DRAIN_OPTIONS, NODE
from advisor.formats.exporting.draft import is_kube_proxy_disabled
from advisor.formats.exporting.history import History
from advisor.formats.exporting.node_replacement import KEEPS_POD_ADDRESSES
from advisor.formats.kubeadm.cluster import ENCRYPTION
from advisor.formats.kubeadm.nodes import PATCHES
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import (
    Call,
    Expansion,
    Word,
    call_program,
    expand_variable,
)
from advisor.formats.steps.step import Consent, Mode, Prose, Step
from advisor.model.design import Design

CLUSTER_KIND: Final = "ClusterConfiguration"
KUBELET_KIND: Final = "KubeletConfiguration"
PROXY_KIND: Final = "KubeProxyConfiguration"
UPLOAD_PHASES: Final = {CLUSTER_KIND: "kubeadm", KUBELET_KIND: "kubelet"}
"""kubeadm reads these kinds from ConfigMaps, which the phases of that name write."""
_KUBECTL: Final = call_program(
    "kubectl", "--kubeconfig", "/etc/kubernetes/admin.conf", "--namespace", "kube-system"
)
_RECONFIGURE_KUBELETS: Final = Step(
    "Reconfigure the kubelets",
    [
        Prose("On every control plane and worker node, one at a time:"),
        call_program("mkdir", "-p", PATCHES),
        call_program("kubeadm", "upgrade", "node", "phase", "kubelet-config", "--patches", PATCHES),
        call_program("systemctl", "restart", "kubelet"),
    ],
    "kubeadm upgrade node phase kubelet-config",
    mode=Mode.MANUAL,
)


@dataclass(frozen=True, slots=True)
class ClusterState:
    """A cluster's configuration, and how it gets to the nodes."""

    design: Design
    documents: Sequence[Mapping[str, Any]]
    config: Word
    """The path of ``documents`` on a control plane node, after ``preparation``."""
    registrations: Mapping[str, Any]
    """What nodes read only when they join, such as labels and taints, by node group."""
    uploaded_kinds: Collection[str] = tuple(UPLOAD_PHASES)
    """The kinds that may differ in the cluster."""
    preparation: Sequence[Call] = ()
    key_creation: Call | None = None
    """Installs the key for Secrets. Otherwise, that is left to the user."""
    how_to_join: str = "with kubeadm join"
    changes_pod_addresses: bool = False


def plan_steps(state: ClusterState, history: History) -> ChangePlan:
    """Return the steps from any state in ``history``."""
    steps = []
    if parts := [*_prepare_control_plane(state, history), *_apply_config(state, history)]:
        phase = " control-plane all" if CLUSTER_KIND in state.uploaded_kinds else ""
        main = f"kubeadm init phase{phase}"
        steps.append(Step("Reconfigure the control plane", parts, main, mode=Mode.MANUAL))
    if KUBELET_KIND in state.uploaded_kinds:
        steps.append(_RECONFIGURE_KUBELETS)
    steps += _replace_workers(state, history)
    if not state.changes_pod_addresses:
        return ChangePlan(steps)
    join = f"{KEEPS_POD_ADDRESSES} Join new worker nodes {state.how_to_join}."
    return ChangePlan(
        steps, [_remove_nodes("each worker node that is older than that change", join)]
    )


def run_init_phase(config: Word, *phase: str) -> Call:
    """Return the call that repeats a phase of ``kubeadm init``."""
    return call_program("kubeadm", "init", "phase", *phase, "--config", config)


def _prepare_control_plane(state: ClusterState, history: History) -> Iterator[Call | Prose]:
    if state.design.security.secrets_encryption and history.track("secret", "encryption"):
        if state.key_creation:
            yield Prose(
                "On the first control plane node, create the key unless it exists. "
                f"Copy {ENCRYPTION} to the other control plane nodes:"
            )
            yield state.key_creation
        else:
            yield Prose(
                "First, put the same EncryptionConfiguration on every control plane node, at the "
                "path in encryption-provider-config. The API server does not start without it."
            )
    count = state.design.control_plane.count
    if history.track("setting", "control_plane.count", count):
        yield Prose(
            f"The design has {count} control plane nodes. Join new ones {state.how_to_join}. "
            "To remove one, drain it, run kubeadm reset on it and delete its Node."
        )


def _apply_config(state: ClusterState, history: History) -> Iterator[Call | Prose]:
    if CLUSTER_KIND in state.uploaded_kinds:
        yield Prose(
            "On each control plane node, one at a time, waiting until its static pods run again:"
        )
        yield from state.preparation
        yield run_init_phase(state.config, "control-plane", "all")
        if not any(get_nested(each, "etcd", "external") for each in state.documents):
            yield run_init_phase(state.config, "etcd", "local")
    phases = [phase for kind, phase in UPLOAD_PHASES.items() if kind in state.uploaded_kinds]
    if phases:
        yield Prose("On the first control plane node:")
        yield run_init_phase(state.config, "upload-config", "all" if phases[1:] else phases[0])
    yield from _update_kube_proxy(state, history)


def _update_kube_proxy(state: ClusterState, history: History) -> Iterator[Call | Prose]:
    is_disabled = is_kube_proxy_disabled(state.design)
    # Without its own document, kube-proxy runs with the defaults.
    settings = [each for each in state.documents if each.get("kind") == PROXY_KIND] or None
    if history.track("setting", "kube-proxy", [] if is_disabled else settings):
        yield from apply_kube_proxy_mode(state.design, state.config)


def apply_kube_proxy_mode(design: Design, config: Word) -> Iterator[Call | Prose]:
    """Yield the commands for a control plane node that has the kubeadm configuration ``config``."""
    if is_kube_proxy_disabled(design):
        yield Prose("Once the CNI is set to replace kube-proxy, on the first control plane node:")
        yield _KUBECTL.extend("delete", "daemonset", "kube-proxy", "--ignore-not-found")
    else:
        yield Prose("On the first control plane node, update kube-proxy:")
        yield run_init_phase(config, "addon", "kube-proxy")
        yield _KUBECTL.extend("rollout", "restart", "daemonset/kube-proxy")


def _replace_workers(state: ClusterState, history: History) -> Iterator[Step]:
    changed = [
        name
        for name, settings in state.registrations.items()
        if history.track("workers", name, settings)
    ]
    retired = history.list_retired("workers")
    which = f"each earlier node of {', '.join((*changed, *retired))}"
    if changed:
        join = (
            "A node reads its registration settings only when it joins. "
            f"Join new nodes of {', '.join(changed)} {state.how_to_join}, unless you already have."
        )
        yield _remove_nodes(which, join)
    elif retired:
        yield _remove_nodes(which)


def _remove_nodes(which: str, *first: str) -> Step:
    """kubeadm has no node groups, so the user names the node that takes the pods."""
    new_node = Expansion('"node/${NEW_NODE:?set NEW_NODE to the node that takes the pods}"')
    return Step(
        "Drain and remove the earlier nodes",
        [
            *map(Prose, first),
            Prose(f"Run this for {which}, with NEW_NODE as the node that takes its pods:"),
            call_program("kubectl", "wait", "--for=condition=Ready", "--timeout=15m", new_node),
            call_program("kubectl", "drain", NODE, *DRAIN_OPTIONS),
            call_program("kubectl", "delete", "node", expand_variable("NODE")),
            Prose("Then terminate the instance of that node.", Consent.PERSON),
        ],
        "kubectl drain",
        mode=Mode.FOR_EACH,
        variables=("NODE", "NEW_NODE"),
    )
