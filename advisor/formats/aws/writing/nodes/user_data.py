"""Build node user data for the settings that EKS does not supply."""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.writing.features import get_service_cidr
from advisor.formats.aws.writing.nodes.amis import choose_ami_family
from advisor.formats.aws.writing.nodes.pools import get_allowed_node_labels, get_valid_taints
from advisor.formats.aws.writing.stacks.intrinsics import Value, sub
from advisor.formats.aws.writing.stacks.logical_ids import CLUSTER
from advisor.formats.exporting.draft import ExportDraft, is_windows_pool, uses_ipv6
from advisor.model.documents.document import emit_yaml
from advisor.model.sections.infrastructure import NodePool
from advisor.model.text import quote
from advisor.model.vocabulary import ImageFamily, InstanceStore

_ENDPOINT: Final = f"${{{CLUSTER}.Endpoint}}"
_AUTHORITY: Final = f"${{{CLUSTER}.CertificateAuthorityData}}"
_SERVICE_IPV6_CIDR: Final = f"${{{CLUSTER}.KubernetesNetworkConfig.ServiceIpv6Cidr}}"
_STRATEGIES: Final = {InstanceStore.RAID0: "RAID0", InstanceStore.VOLUMES: "Mount"}
_BOTTLEROCKET_RAID0: Final = (
    "[settings.bootstrap-commands.000-mount-instance-storage]",
    (
        'commands = [["apiclient", "ephemeral-storage", "init"], '
        '["apiclient", "ephemeral-storage", "bind", "--dirs", '
        '"/var/lib/containerd", "/var/lib/kubelet", "/var/log/pods"]]'
    ),
    "essential = true",
    'mode = "always"',
)
"""What Karpenter writes for instanceStorePolicy (pkg/providers/amifamily/bootstrap)."""


def build_node_user_data(draft: ExportDraft, pool: NodePool, *, by_itself: bool) -> Value:
    """Build the node group's user data, or return None if EKS supplies all of it.

    ``by_itself`` means that EKS adds no user data, so the result must include the cluster details,
    labels and taints.
    """
    has_settings = by_itself or draft.get_max_pods(pool) or prepares_instance_store(pool)
    if is_windows_pool(pool) or not has_settings:
        return None
    bottlerocket = choose_ami_family(pool) == ImageFamily.BOTTLEROCKET
    text = (_render_bottlerocket_settings if bottlerocket else _render_nodeadm_config)(
        draft, pool, by_itself=by_itself
    )
    return {"Fn::Base64": sub(text) if "${" in text else text}


def prepares_instance_store(pool: NodePool) -> bool:
    """Return whether the user data formats and mounts the NVMe disks as ``pool`` asks."""
    if is_windows_pool(pool) or pool.instance_store is InstanceStore.UNUSED:
        return False
    is_bottlerocket = choose_ami_family(pool) == ImageFamily.BOTTLEROCKET
    return pool.instance_store is InstanceStore.RAID0 or not is_bottlerocket


def build_instance_options(pool: NodePool) -> dict[str, Any]:
    """Build the part of a NodeConfig's spec that prepares the instance store."""
    strategy = _STRATEGIES.get(pool.instance_store)
    return {"instance": {"localStorage": {"strategy": strategy}}} if strategy else {}


def render_node_config(spec: dict[str, Any]) -> str:
    """Render a NodeConfig for nodeadm."""
    return emit_yaml({"apiVersion": "node.eks.aws/v1alpha1", "kind": "NodeConfig", "spec": spec})


def _render_nodeadm_config(draft: ExportDraft, pool: NodePool, *, by_itself: bool) -> str:
    """Render an Amazon Linux 2023 NodeConfig for nodeadm as a MIME multipart message."""
    kubelet: dict[str, Any] = {}
    if max_pods := draft.get_max_pods(pool):
        kubelet["config"] = {"maxPods": max_pods}
    if by_itself and (flags := _build_kubelet_flags(pool)):
        kubelet["flags"] = flags
    spec: dict[str, Any] = {}
    if by_itself:
        spec["cluster"] = {
            "name": draft.design.name,
            "apiServerEndpoint": _ENDPOINT,
            "certificateAuthority": _AUTHORITY,
            "cidr": _SERVICE_IPV6_CIDR
            if uses_ipv6(draft.design)
            else get_service_cidr(draft.design),
        }
    if kubelet:
        spec["kubelet"] = kubelet
    config = render_node_config(spec | build_instance_options(pool))
    return (
        "MIME-Version: 1.0\n"
        'Content-Type: multipart/mixed; boundary="//"\n'
        "\n"
        "--//\n"
        "Content-Type: application/node.eks.aws\n"
        "\n"
        "---\n"
        f"{config}"
        "--//--\n"
    )


def _build_kubelet_flags(pool: NodePool) -> list[str]:
    found = []
    if kept := get_allowed_node_labels(pool):
        found.append("--node-labels=" + ",".join(f"{key}={value}" for key, value in kept.items()))
    if marks := get_valid_taints(pool):
        each = [f"{t['key']}={t.get('value', '')}:{t['effect']}" for t in marks]
        found.append("--register-with-taints=" + ",".join(each))
    return found


def _render_bottlerocket_settings(draft: ExportDraft, pool: NodePool, *, by_itself: bool) -> str:
    """Render Bottlerocket settings as TOML."""
    lines = ["[settings.kubernetes]"]
    if by_itself:
        lines += [
            f"cluster-name = {quote(draft.design.name)}",
            f"api-server = {quote(_ENDPOINT)}",
            f"cluster-certificate = {quote(_AUTHORITY)}",
        ]
    if max_pods := draft.get_max_pods(pool):
        lines.append(f"max-pods = {max_pods}")
    if by_itself and (kept := get_allowed_node_labels(pool)):
        lines.append("[settings.kubernetes.node-labels]")
        lines += [f"{quote(key)} = {quote(value)}" for key, value in kept.items()]
    if by_itself and (marks := get_valid_taints(pool)):
        lines.append("[settings.kubernetes.node-taints]")
        by_key: dict[str, list[str]] = {}
        for taint in marks:
            by_key.setdefault(taint["key"], []).append(
                f"{taint.get('value', '')}:{taint['effect']}"
            )
        lines += [
            f"{quote(key)} = [{', '.join(map(quote, values))}]" for key, values in by_key.items()
        ]
    if pool.instance_store is InstanceStore.RAID0:
        lines += _BOTTLEROCKET_RAID0
    return "\n".join(lines) + "\n"
