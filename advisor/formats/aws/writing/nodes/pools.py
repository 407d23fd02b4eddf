"""Validate and normalize node group instance types, labels, taints and names for EKS."""

from __future__ import annotations

from typing import Final

from advisor.catalog import Catalog
from advisor.errors import ExportError
from advisor.formats.exporting.draft import (
    is_windows_pool,
)
from advisor.model.sections.infrastructure import NodePool, Taint
from advisor.model.values.labels import is_subdomain_of, is_valid_label_key, is_valid_label_value
from advisor.model.vocabulary import (
    Architecture,
    TaintEffect,
)

_KUBELET_LABEL_DOMAINS: Final = ("kubelet.kubernetes.io", "node.kubernetes.io")
_RESERVED: Final = ("kubernetes.io", "k8s.io", "karpenter.sh", "karpenter.k8s.aws")


def reject_windows_on_arm(pool: NodePool, catalog: Catalog) -> None:
    """Raise ``ExportError`` if ``pool`` runs Windows on arm64, for which there is no AMI."""
    arm = [
        name
        for name in pool.instance_types
        if (known := catalog.instance_type(name)) and known.arch == Architecture.ARM64
    ]
    if is_windows_pool(pool) and arm:
        raise ExportError(
            f'Node group "{pool.name}" runs Windows on {arm[0]}, but Windows has no arm64 AMIs.',
            hint=f"Use x86 instance types in nodes.pools[{pool.name}].instance_types.",
        )


def get_allowed_node_labels(pool: NodePool) -> dict[str, str]:
    """Return the labels that a kubelet is allowed to set. eksctl rejects the others."""
    return {
        key: value
        for key, value in pool.labels.items()
        if is_valid_label_key(key) and is_valid_label_value(value) and not _is_reserved_label(key)
    }


def get_valid_taints(pool: NodePool) -> list[dict[str, str]]:
    """Return the valid taints of ``pool``, without duplicates."""
    found = [
        _taint_to_dict(taint)
        for taint in pool.taints
        if is_valid_label_key(taint.key) and is_valid_label_value(taint.value)
    ]
    return [taint for i, taint in enumerate(found) if taint not in found[:i]]


def _taint_to_dict(taint: Taint) -> dict[str, str]:
    value = {"value": taint.value} if taint.value else {}
    return {"key": taint.key, **value, "effect": str(taint.effect)}


def _is_reserved_label(key: str) -> bool:
    domain = key.rpartition("/")[0]
    return is_subdomain_of(domain, _RESERVED) and not is_subdomain_of(
        domain, _KUBELET_LABEL_DOMAINS
    )


# Fargate profiles.

_RESERVED_NAME_PREFIX: Final = "eks-"


def get_fargate_profile_name(pool: NodePool) -> str:
    """Return the Fargate profile name, avoiding the prefix ``eks-``, which EKS reserves."""
    return f"fp-{pool.name}" if pool.name.startswith(_RESERVED_NAME_PREFIX) else pool.name


EKS_TAINT_EFFECTS: Final = {
    TaintEffect.NO_SCHEDULE: "NO_SCHEDULE",
    TaintEffect.PREFER_NO_SCHEDULE: "PREFER_NO_SCHEDULE",
    TaintEffect.NO_EXECUTE: "NO_EXECUTE",
}
