"""Apply a change as in "Reconfiguring a kubeadm cluster" of the Kubernetes documentation."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import PurePath
from typing import Final

from advisor.formats.aws.writing.api_access import describe_api_host
from advisor.formats.editing.rollout import EditedFiles, Rollout, reject_templates
from advisor.formats.exporting.change_plan import ChangePlan, parse_file
from advisor.formats.exporting.history import History
from advisor.formats.exporting.node_replacement import (
    DRAIN_OPTIONS,
    KEEPS_POD_ADDRESSES,
    NODE,
    track_pod_addresses,
)
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.formats.exporting.steps import Connector, as_setup, as_step
from advisor.formats.kubeadm import instructions
from advisor.formats.kubeadm.cluster import ENCRYPTION
from advisor.formats.kubeadm.draft import (
    KubeadmDraft,
    has_dedicated_etcd,
    list_etcd_nodes,
    list_joinable_node_groups,
)
from advisor.formats.kubeadm.nodes import PATCHES
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command

UPLOAD_PHASES: Final = {"ClusterConfiguration": "kubeadm", "KubeletConfiguration": "kubelet"}
"""kubeadm reads these kinds from ConfigMaps, which the phases of that name write."""
_KUBECTL: Final = "kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system"
_EACH_CONTROL_PLANE_NODE: Final = (
    "On each control plane node, one at a time, waiting until its static pods run again:"
)
_RECONFIGURE_ETCD: Final = Step("Reconfigure etcd", "kubeadm init phase etcd local", Mode.MANUAL)
_RECONFIGURE_CONTROL_PLANE: Final = Step(
    "Reconfigure the control plane", "kubeadm init phase control-plane all", Mode.MANUAL
)
_RECONFIGURE_KUBELETS: Final = Step(
    "Reconfigure the kubelets", "kubeadm upgrade node phase kubelet-config", Mode.MANUAL
)
_RECONFIGURE_NODES: Final = Step("Reconfigure the nodes", "kubeadm", Mode.MANUAL)
_REMOVE_NODES: Final = Step(
    "Drain and remove the earlier nodes", "kubectl drain", Mode.FOR_EACH, ("NODE", "NEW_NODE")
)


def plan_change(draft: KubeadmDraft, files: Mapping[str, str], history: History) -> ChangePlan:
    """Return the steps that apply ``files`` to a running cluster."""
    design = draft.design
    steps = [
        "Copy the YAML files of this folder to the nodes, and run the commands there as root.",
        *as_step(_RECONFIGURE_ETCD, _reconfigure_etcd(draft, files, history)),
        *as_step(_RECONFIGURE_CONTROL_PLANE, _reconfigure_control_plane(draft, files, history)),
        *as_step(_RECONFIGURE_KUBELETS, _reconfigure_kubelets()),
        *describe_api_host(design),
        Connector("Then continue in this folder:"),
        as_setup('export KUBECONFIG="$PWD/admin.conf"'),
        *_replace_workers(draft, files, history),
    ]
    old_nodes = [
        f"{KEEPS_POD_ADDRESSES} Join new worker nodes as in step 2.",
        *_remove_node("each worker node that is older than that change"),
    ]
    return ChangePlan(steps, old_nodes if track_pod_addresses(design, history) else [])


def plan_rollout(edit: EditedFiles) -> Rollout:
    """Return the steps that apply an edit of the user's configuration."""
    before, after = edit.parse_documents()
    clusters = [each for each in after if each.get("kind") == "ClusterConfiguration"]
    if len(clusters) != 1 or len(edit.after) != 1:
        return Rollout(
            obstacle="kubeadm needs the settings in one file with one ClusterConfiguration"
        )
    differing = [each for each in (*before, *after) if each not in before or each not in after]
    path = edit.changed[0]
    steps = _apply_edit(
        {str(each.get("kind")) for each in differing},
        edit.format_path(PurePath(path).name),
        with_etcd=not get_nested(clusters[0], "etcd", "external"),
    )
    return reject_templates(after) or Rollout.from_steps(as_step(_RECONFIGURE_NODES, steps))


def _apply_edit(kinds: set[str], config: str, *, with_etcd: bool) -> Iterator[str]:
    if uploaded := kinds & {*UPLOAD_PHASES, "KubeProxyConfiguration"}:
        yield (
            "Copy the file to the control plane nodes, and set each node's own name and address in "
            "any InitConfiguration. Run the commands as root."
        )
        if "ClusterConfiguration" in kinds:
            yield _EACH_CONTROL_PLANE_NODE
            yield from _write_static_pods(config, with_etcd=with_etcd)
        yield "On the first control plane node:"
    yield from (
        upload_config(phase, config) for kind, phase in UPLOAD_PHASES.items() if kind in kinds
    )
    if "KubeProxyConfiguration" in kinds:
        yield from _update_kube_proxy(config)
    if "KubeletConfiguration" in kinds:
        yield from _reconfigure_kubelets()
    if kinds - uploaded:
        yield "A node reads its registration settings only when it joins, so join new nodes."
        yield from _remove_node("each earlier node")


def upload_config(phase: str, config: str) -> Command:
    """Return the command that stores the settings of ``config``, a shell word, in the cluster."""
    return Command(f"kubeadm init phase upload-config {phase} --config {config}")


def _write_static_pods(config: str, *, with_etcd: bool) -> Iterator[Command]:
    yield Command(f"kubeadm init phase control-plane all --config {config}")
    if with_etcd:
        yield Command(f"kubeadm init phase etcd local --config {config}")


def _update_kube_proxy(config: str) -> Iterator[Command]:
    yield Command(f"kubeadm init phase addon kube-proxy --config {config}")
    yield Command(f"{_KUBECTL} rollout restart daemonset/kube-proxy")


def _reconfigure_kubelets() -> Iterator[str]:
    yield "On every control plane and worker node, one at a time:"
    yield Command(f"mkdir -p {PATCHES}")
    yield Command(f"kubeadm upgrade node phase kubelet-config --patches {PATCHES}")
    yield Command("systemctl restart kubelet")


def _remove_node(which: str) -> Iterator[str]:
    """kubeadm has no node groups, so the user names the node that takes the pods."""
    lines = [
        f"Run this for {which}, with NEW_NODE as the node that takes its pods:",
        Command(
            "kubectl wait --for=condition=Ready --timeout=15m "
            '"node/${NEW_NODE:?set NEW_NODE to the node that takes the pods}"'
        ),
        Command(f"kubectl drain {NODE} {DRAIN_OPTIONS}"),
        Command('kubectl delete node "$NODE"'),
        "Then terminate the instance of that node.",
    ]
    yield from as_step(_REMOVE_NODES, lines)


def _reconfigure_etcd(
    draft: KubeadmDraft, files: Mapping[str, str], history: History
) -> Iterator[str]:
    if not has_dedicated_etcd(draft.design):
        return
    members = [parse_file(files, draft.file(node.name)) for node in list_etcd_nodes(draft.design)]
    if history.track("setting", "etcd", members):
        yield (
            "Add or remove etcd members with etcdctl member first. Then, on one etcd node at a "
            "time, replacing MEMBER with the node's name:"
        )
        yield instructions.build_etcd_config_command(draft)
        yield Command(f"kubeadm init phase etcd local --config {instructions.NODE_CONFIG}")


def _reconfigure_control_plane(
    draft: KubeadmDraft, files: Mapping[str, str], history: History
) -> Iterator[str]:
    design = draft.design
    if design.security.secrets_encryption and history.track("secret", "encryption"):
        yield (
            f"On the first control plane node, create the key unless it exists. Copy {ENCRYPTION} "
            "to the other control plane nodes:"
        )
        create = " && ".join(instructions.build_encryption_key_commands(draft))
        yield Command(f"[ -f {ENCRYPTION} ] || {{ {create}; }}")
    if history.track("setting", "control_plane.count", design.control_plane.count):
        yield (
            f"The design has {design.control_plane.count} control plane nodes. Join new ones as in "
            "step 2. To remove one, drain it, run kubeadm reset on it and delete its Node."
        )
    yield _EACH_CONTROL_PLANE_NODE
    yield from instructions.build_audit_policy_install_command(draft)
    preparation, main = instructions.prepare_main_config(draft)
    yield from preparation
    yield from _write_static_pods(main, with_etcd=not has_dedicated_etcd(design))
    yield "On the first control plane node:"
    yield upload_config("all", main)
    proxy = [
        each for each in parse_file(files, draft.file()) if "KubeProxy" in str(each.get("kind"))
    ]
    if history.track("setting", "kube-proxy", proxy):
        if proxy:
            yield from _update_kube_proxy(main)
        else:
            yield "Once the install script has set the CNI to replace kube-proxy, run there:"
            yield Command(f"{_KUBECTL} delete daemonset kube-proxy --ignore-not-found")


def _replace_workers(
    draft: KubeadmDraft, files: Mapping[str, str], history: History
) -> Iterator[str]:
    """Labels, taints and kubelet flags are read only when a node joins."""
    changed = []
    for pool in list_joinable_node_groups(draft.design):
        parts = [
            parse_file(files, draft.file(f"{part}-{pool.name}")) for part in ("join", "kubelet")
        ]
        if history.track("workers", pool.name, parts):
            changed.append(pool.name)
    retired = history.list_retired("workers")
    if changed:
        yield f"Join new nodes of {', '.join(changed)} as in step 2, unless you already have."
    if changed or retired:
        names = ", ".join(map(quote_shell_word, (*changed, *retired)))
        yield from _remove_node(f"each earlier node of {names}")
