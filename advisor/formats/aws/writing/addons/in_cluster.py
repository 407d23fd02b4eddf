"""Build the manifests to apply after an EKS cluster is created, and describe its deployment."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Final, TypedDict

from advisor.addons.resolution import get_role_placeholder
from advisor.addons.target import Distribution
from advisor.formats.aws.writing.addons.identities import (
    build_addon_identity,
    get_karpenter_instance_profile_name,
    needs_role_from_addon_stack,
)
from advisor.formats.aws.writing.addons.installation import (
    EKS_LOOKUPS,
    build_eks_guard,
    resolve_eks_installation,
)
from advisor.formats.aws.writing.features import ComputeForm
from advisor.formats.aws.writing.network.vpc import list_created_endpoints
from advisor.formats.aws.writing.nodes.auto_mode import build_auto_mode_manifests
from advisor.formats.aws.writing.nodes.auto_mode_tags import has_auto_mode_tags
from advisor.formats.aws.writing.nodes.karpenter import (
    build_ec2_node_class,
    build_karpenter_node_pools,
    build_subnet_selector_terms,
    list_ami_release_lookups,
)
from advisor.formats.aws.writing.nodes.node_class import (
    BUILT_IN_ROLE_LOOKUP,
    NODE_CLASS_ROLE_OUTPUT,
)
from advisor.formats.aws.writing.resource_selection import (
    filter_pools_by_form,
    uses_termination_handler,
)
from advisor.formats.exporting.bundle_model.description import (
    NODE_CLASS_ROLE,
    Deployment,
    NetworkStep,
)
from advisor.formats.exporting.comments import Documents
from advisor.formats.exporting.draft import (
    ExportDraft,
)
from advisor.formats.exporting.storage_class import build_storage_class
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.plan.layout import pool_zones
from advisor.plan.network.pod_subnets import uses_pod_node_class

COMPANION_TITLES: Final = {
    "karpenter": "Karpenter NodePools and EC2NodeClasses",
    "nodepools": "Auto Mode NodePools",
    "storage": "Default StorageClass",
}
"""Title of each companion file, keyed by file name suffix."""


OutputCommand = Callable[[str], str]
"""Maps the name of a stack or Terraform output to the shell command that prints its value."""


def build_companion_manifests(draft: ExportDraft) -> dict[str, Documents]:
    """Build the Kubernetes manifests of each companion file, keyed by file name suffix."""
    found: dict[str, Documents] = {
        "karpenter": _build_karpenter_manifests(draft),
        "nodepools": build_auto_mode_manifests(
            draft, filter_pools_by_form(draft.design, ComputeForm.AUTO)
        ),
        "storage": build_storage_class(draft, built_in=uses_auto_mode(draft.design)),
    }
    return {part: documents for part, documents in found.items() if documents}


def _build_karpenter_manifests(draft: ExportDraft) -> Documents:
    found: list[dict[str, Any]] = []
    for pool in filter_pools_by_form(draft.design, ComputeForm.KARPENTER):
        found.append(
            build_ec2_node_class(
                draft,
                pool,
                get_karpenter_instance_profile_name(draft.design),
                build_subnet_selector_terms(draft.design, pool_zones(pool, draft.design)),
            )
        )
        found += build_karpenter_node_pools(draft, pool)
    return found


def describe_eks_deployment(
    draft: ExportDraft,
    tools: dict[str, str],
    read_output: OutputCommand,
    network_step: NetworkStep | None,
) -> Deployment:
    """Describe a cluster whose stack or root module has the IAM roles of the add-ons."""
    installation = resolve_eks_installation(draft)
    roles = {
        get_role_placeholder(addon.name): read_output(f"{identity.role}Arn")
        for addon in installation.addons
        if (identity := build_addon_identity(addon))
    }
    if uses_pod_node_class(draft.design):
        roles[NODE_CLASS_ROLE] = read_output(NODE_CLASS_ROLE_OUTPUT)
    elif has_auto_mode_tags(draft.design):
        roles[NODE_CLASS_ROLE] = BUILT_IN_ROLE_LOOKUP
    return Deployment(
        draft=draft,
        cluster=draft.design.name,
        distribution=Distribution.EKS,
        installation=installation,
        tools=tools,
        added_endpoints=list_created_endpoints(draft.design),
        guard=build_eks_guard(draft.design),
        lookups={**EKS_LOOKUPS, **roles},
        granted=frozenset(
            addon.name for addon in installation.addons if not needs_role_from_addon_stack(addon)
        ),
        creates_flow_logs=True,
        creates_log_key=True,
        network_step=network_step,
        **order_companion_files(draft, build_companion_manifests(draft)),
    )


class CompanionOrder(TypedDict):
    """The arguments of ``Deployment`` that say when to apply each companion file."""

    manifests: tuple[str, ...]
    manifests_after: dict[str, str]
    ami_lookups: dict[str, str]


def order_companion_files(draft: ExportDraft, parts: Mapping[str, Documents]) -> CompanionOrder:
    """Return when to apply the companion files. Karpenter's objects need its CRDs."""
    return CompanionOrder(
        manifests=tuple(draft.file(part) for part in ("nodepools", "storage") if part in parts),
        manifests_after={"karpenter": draft.file("karpenter")} if "karpenter" in parts else {},
        ami_lookups=list_ami_release_lookups(parts.get("karpenter", ())),
    )


def describe_self_managed_upgrades(design: Design) -> list[str]:
    """Return the note about replacing the nodes of self-managed groups, if there are any."""
    if not filter_pools_by_form(design, ComputeForm.SELF_MANAGED):
        return []
    replaced = (
        "A change to the launch template of a self-managed node group, such as an upgrade, "
        "replaces its nodes gradually. The Node Termination Handler drains each node for up to 5 "
        "minutes first."
    )
    manual = (
        "EKS does not replace the nodes of self-managed node groups. After an upgrade, drain each "
        "old node and terminate its instance; the Auto Scaling group then launches a new one. To "
        "automate this, set autoscaling.interruption to node-termination-handler."
    )
    return [replaced if uses_termination_handler(design) else manual]
