"""Decide which AWS resources the CloudFormation and Terraform exports create for a design."""

from __future__ import annotations

from typing import Final

from advisor.addons import capacity
from advisor.addons.capacity import runs_karpenter_on_fargate
from advisor.formats.aws.writing.features import (
    ComputeForm,
    choose_compute_form,
    get_secrets_key_arn,
)
from advisor.formats.exporting.draft import ExportDraft, is_windows_pool, mixes_spot_and_on_demand
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import EksAuthMode, Interruption

NODE_JOIN_SECONDS: Final = 180
"""How long a rolling replacement waits for a new self-managed node before it continues."""


def get_compute_form(pool: NodePool, design: Design) -> ComputeForm:
    """Return the form in which ``pool`` is exported. Windows always uses a managed node group."""
    return choose_compute_form(pool, design, own_group=not is_windows_pool(pool))


def filter_pools_by_form(design: Design, *forms: ComputeForm) -> tuple[NodePool, ...]:
    """Return the pools that are exported in one of ``forms``."""
    return tuple(pool for pool in design.nodes.pools if get_compute_form(pool, design) in forms)


def has_auto_scaling_group(pool: NodePool, design: Design) -> bool:
    """Whether an Auto Scaling group launches the nodes, unlike Karpenter, Auto Mode and Fargate."""
    return get_compute_form(pool, design) in (ComputeForm.MANAGED, ComputeForm.SELF_MANAGED)


def uses_access_entries(design: Design) -> bool:
    """Whether the cluster's authentication mode supports access entries."""
    return design.identity.eks_auth_mode != EksAuthMode.CONFIG_MAP


def needs_oidc_provider(design: Design) -> bool:
    """Whether an IAM OIDC provider is needed: for IRSA, or for add-ons on Fargate."""
    on_fargate = runs_karpenter_on_fargate(design) or capacity.is_fargate_only(design)
    return design.identity.irsa or on_fargate


def creates_kms_key(design: Design) -> bool:
    """Whether the export creates a KMS key for Secrets."""
    return design.security.secrets_encryption and get_secrets_key_arn(design) is None


def needs_interruption_queue(design: Design) -> bool:
    """Whether Karpenter or the Node Termination Handler needs an interruption queue."""
    match design.autoscaling.interruption:
        case Interruption.NODE_TERMINATION_HANDLER:
            return True
        case Interruption.KARPENTER:
            return uses_karpenter(design)
        case _:
            return False


def uses_termination_handler(design: Design) -> bool:
    """Whether the node termination handler drains nodes."""
    return design.autoscaling.interruption == Interruption.NODE_TERMINATION_HANDLER


def is_fargate_only(draft: ExportDraft) -> bool:
    """Whether the cluster has only Fargate capacity, so that CoreDNS must run there too."""
    every, fargate = (
        draft.design.nodes.pools,
        filter_pools_by_form(draft.design, ComputeForm.FARGATE),
    )
    return bool(fargate) and all(pool in fargate or not pool.max for pool in every)


def needs_spot_split(draft: ExportDraft, pool: NodePool) -> bool:
    """Whether a managed node group must be split into On-Demand and Spot groups."""
    return (
        mixes_spot_and_on_demand(pool)
        and get_compute_form(pool, draft.design) == ComputeForm.MANAGED
    )
