"""The calls that install the exported files on a node, at creation and for a change."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.kubeadm.cluster import (
    AUDIT_POLICY,
    ENCRYPTION,
    OIDC_ISSUER_PLACEHOLDER,
    uses_oidc_login,
)
from advisor.formats.kubeadm.draft import KubeadmDraft, list_etcd_nodes
from advisor.formats.steps.calls import (
    Call,
    call_function,
    call_program,
)
from advisor.formats.steps.library import Library

NODE_CONFIG: Final = "/etc/kubernetes/kubeadm.yaml"
_LIBRARY: Final = Library("advisor.formats.kubeadm.planner", "node_files.sh")


def install_etcd_config(draft: KubeadmDraft) -> Call:
    """Return the call that writes an etcd node's configuration to ``NODE_CONFIG``."""
    member = f"{draft.design.name}-MEMBER.yaml"
    if all(node.address for node in list_etcd_nodes(draft.design)):
        return call_program("cp", member, NODE_CONFIG)
    return call_function(_LIBRARY, "fill_node_address", member, NODE_CONFIG)


def create_encryption_key(draft: KubeadmDraft) -> Call:
    """Return the call that generates and installs the key for Secrets, unless the node has one."""
    return call_function(_LIBRARY, "create_encryption_key", draft.file("encryption"), ENCRYPTION)


def prepare_main_config(draft: KubeadmDraft) -> tuple[list[Call], str]:
    """Return the calls that fill in the main file, and the path of the result."""
    if not uses_oidc_login(draft.design):
        return [], draft.file()
    words = (OIDC_ISSUER_PLACEHOLDER, draft.file(), NODE_CONFIG)
    return [call_function(_LIBRARY, "fill_issuer_url", *words)], NODE_CONFIG


def install_audit_policy(draft: KubeadmDraft) -> Iterator[Call]:
    """Yield the call that installs the audit policy, if the design has one."""
    if draft.design.security.audit_log:
        yield call_program("install", "-D", "-m", "0600", draft.file("audit-policy"), AUDIT_POLICY)
