"""EKS features that a design uses, shared by the exporters and their coverage reports."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from enum import Enum, auto
from typing import Final

from advisor.addons.capacity import has_karpenter_node_repair
from advisor.formats.exporting.draft import uses_ipv6
from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import uses_gateway_routes
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    ControlPlaneTier,
    EksAuthMode,
    OperatingSystem,
    PoolKind,
    ServiceDns,
)
from advisor.plan.addresses.cluster_cidrs import choose_exported_service_cidr
from advisor.versions import minor_version

TIERS: Final[Mapping[ControlPlaneTier, str]] = {
    tier: f"tier-{tier}" for tier in ControlPlaneTier if tier != ControlPlaneTier.STANDARD
}
"""EKS API names of the provisioned control plane tiers. eksctl does not validate them."""

RETENTION_DAYS: Final = (
    1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1827, 3653,
)  # fmt: skip
"""Log retention periods that eksctl accepts (LogRetentionInDaysValues)."""

BUILT_IN_POOLS: Final = ("general-purpose", "system")
"""The built-in NodePools of Auto Mode."""


class ComputeForm(Enum):
    """The kind of EKS compute that a node group is exported as."""

    MANAGED = auto()
    SELF_MANAGED = auto()
    FARGATE = auto()
    AUTO = auto()
    KARPENTER = auto()


def choose_compute_form(pool: NodePool, design: Design, *, own_group: bool) -> ComputeForm:
    """Return the form in which ``pool`` is exported.

    ``own_group`` tells whether the format can export it as a self-managed node group. Kinds that
    belong to other tools become managed node groups.
    """
    match pool.kind:
        case PoolKind.FARGATE:
            return ComputeForm.FARGATE
        case PoolKind.AUTO_MODE:
            return ComputeForm.AUTO
        case PoolKind.KARPENTER if uses_karpenter(design):
            return ComputeForm.KARPENTER
        case PoolKind.SELF_MANAGED if own_group:
            return ComputeForm.SELF_MANAGED
        case _:
            return ComputeForm.MANAGED


def list_node_group_pools(design: Design) -> tuple[NodePool, ...]:
    """Return the pools that become managed or self-managed node groups."""
    every = design.nodes.pools
    return tuple(
        pool
        for pool in every
        if choose_compute_form(pool, design, own_group=False) == ComputeForm.MANAGED
    )


def needs_network_addons(design: Design) -> bool:
    """Whether the cluster needs networking add-ons, which Auto Mode nodes have built in."""
    return not uses_auto_mode(design) or bool(list_node_group_pools(design))


def uses_external_dns_addon(design: Design) -> bool:
    """Whether external-dns runs as an EKS add-on, which requires EKS Pod Identity.

    To watch Gateway API routes, it must be installed after their CRDs, and so with Helm.
    """
    wanted = design.load_balancing
    watches_routes = uses_gateway_routes(design)
    usable = design.identity.pod_identity and (not watches_routes or bool(design.origin.running))
    return wanted.dns == ServiceDns.EXTERNAL_DNS and usable


def has_node_auto_repair(pool: NodePool, form: ComputeForm) -> bool:
    """Whether node auto repair applies, which requires a managed node group that runs Linux."""
    linux = pool.os == OperatingSystem.LINUX
    return pool.auto_repair and linux and form == ComputeForm.MANAGED


def needs_node_monitoring_agent(
    design: Design, form: Callable[[NodePool, Design], ComputeForm]
) -> bool:
    """Whether the node monitoring agent add-on is needed. Auto Mode has it built in."""
    if has_karpenter_node_repair(design):
        return True
    return any(has_node_auto_repair(pool, form(pool, design)) for pool in design.nodes.pools)


def allows_hybrid_nodes(design: Design) -> bool:
    """Whether hybrid nodes can join. EKS requires IPv4 and access entries for them."""
    mode = design.identity.eks_auth_mode
    networks = design.network.remote_networks
    return bool(networks) and not uses_ipv6(design) and mode != EksAuthMode.CONFIG_MAP


def has_pod_iam_roles(design: Design) -> bool:
    """Whether in-cluster controllers can have dedicated IAM roles."""
    return design.identity.pod_identity or design.identity.irsa


def get_kubernetes_minor(design: Design) -> str:
    """Return the Kubernetes version as major.minor, the form that EKS accepts."""
    return minor_version(design.kubernetes.version)


def get_secrets_key_arn(design: Design) -> str | None:
    """Return the KMS key for Secrets if it is a full ARN, which EKS requires."""
    key = design.security.kms_key
    if not design.security.secrets_encryption or not key:
        return None
    parts = key.split(":", 5)
    complete = len(parts) == 6 and all((parts[0] == "arn", parts[1], parts[2] == "kms", parts[5]))
    return key if complete else None


def get_control_plane_log_retention(design: Design) -> int | None:
    """Return the retention in days for control plane logs, or None if logging is disabled."""
    return round_up_log_retention(design) if design.control_plane.logs else None


def round_up_log_retention(design: Design) -> int | None:
    """Round the log retention up to a period that CloudWatch supports, capped at the longest."""
    asked = design.observability.log_retention_days
    if asked is None:
        return None
    return next((days for days in RETENTION_DAYS if days >= asked), RETENTION_DAYS[-1])


def add_patch_version(version: str) -> str:
    """Return ``version`` as major.minor.patch, adding patch 0 if it has none."""
    return version if version.count(".") == 2 else f"{version}.0"


def get_service_cidr(design: Design) -> str | None:
    """Return the IPv4 Service CIDR. It is always explicit, because node user data needs it."""
    if uses_ipv6(design):
        return None
    return design.network.service_cidr or choose_exported_service_cidr(design)


def get_control_plane_log_group(design: Design) -> str:
    """Return the name of the log group that receives control plane logs."""
    return f"/aws/eks/{design.name}/cluster"
