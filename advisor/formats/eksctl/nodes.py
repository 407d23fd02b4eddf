"""Exports Fargate profiles, Karpenter and Auto Mode."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from advisor.formats.aws.writing.addons.fargate import list_addon_profiles
from advisor.formats.aws.writing.features import ComputeForm
from advisor.formats.aws.writing.nodes.karpenter import (
    DISCOVERY_TAG,
    build_ec2_node_class,
    build_karpenter_node_pools,
    build_subnet_selector_terms,
    choose_karpenter_version,
)
from advisor.formats.aws.writing.nodes.pools import (
    get_allowed_node_labels,
    get_fargate_profile_name,
)
from advisor.formats.eksctl.capabilities import list_pools_exported_as
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.network import list_existing_subnets
from advisor.formats.exporting.draft import drop_none_values, has_private_nodes
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    Interruption,
)
from advisor.plan.layout import pool_zones
from advisor.plan.network.eksctl_network import has_vpc_in_network_stack
from advisor.plan.provisioning import vpc_exists


def build_fargate_profiles(draft: EksctlExportContext) -> list[dict[str, Any]] | None:
    """Build one Fargate profile per Fargate pool, plus those that add-ons need."""
    design = draft.design
    fargate = list_pools_exported_as(design, ComputeForm.FARGATE)
    # With no EC2 nodes, CoreDNS must also run on Fargate. A group with max 0 has no nodes.
    alone = all(pool in fargate or not pool.max for pool in design.nodes.pools)
    found = [
        _build_fargate_profile(draft, pool, alone and i == 0) for i, pool in enumerate(fargate)
    ]
    for profile in list_addon_profiles(draft):
        selectors = [
            drop_none_values({"namespace": each.namespace, "labels": each.labels or None})
            for each in profile.selectors
        ]
        commented = draft.with_comment(selectors, profile.path, profile.why)
        found.append({"name": profile.name, "selectors": commented})
    return found or None


def _build_fargate_profile(
    draft: EksctlExportContext, pool: NodePool, with_dns: bool
) -> dict[str, Any]:
    selector: dict[str, Any] = {"namespace": pool.name}
    if found := get_allowed_node_labels(pool):
        selector["labels"] = found
    selectors = [selector]
    if with_dns:
        selectors.append({"namespace": "kube-system"})
    reason = f"Pods in the {pool.name} namespace run on Fargate."
    return {
        "name": get_fargate_profile_name(pool),
        "selectors": draft.with_pool_comment(pool, "kind", selectors, reason),
    }


# Karpenter. eksctl installs the controller but not the NodePools and EC2NodeClasses.
#
# eksctl 0.230 has two pitfalls. It maps Karpenter's node role in the aws-auth ConfigMap, which API
# authentication mode ignores. It also passes the interruption queue name in a Helm value that
# charts since 0.33 ignore.


def build_karpenter_section(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build the ``karpenter`` section: the controller, its IAM roles and its queue."""
    design = draft.design
    if not uses_karpenter(design):
        return None
    reason = "Installed by eksctl. NodePools and EC2NodeClasses are in a separate file."
    queue = design.autoscaling.interruption == Interruption.KARPENTER
    return drop_none_values(
        {
            "version": draft.with_comment(
                choose_karpenter_version(draft), "autoscaling.karpenter.version", reason
            ),
            "createServiceAccount": True,
            "withSpotInterruptionQueue": draft.with_comment(
                True,
                "autoscaling.interruption",
                "SQS queue that notifies Karpenter of EC2 interruptions.",
            )
            if queue
            else None,
        }
    )


def build_karpenter_discovery_tag(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build the tag by which Karpenter discovers the subnets that eksctl creates."""
    if not uses_karpenter(draft.design):
        return None
    reason = "Makes eksctl tag the subnets so that Karpenter can discover them."
    return {DISCOVERY_TAG: draft.with_comment(draft.design.name, "autoscaling.engine", reason)}


def build_karpenter_manifests(draft: EksctlExportContext) -> list[dict[str, Any]]:
    """Build the NodePools and EC2NodeClasses for all Karpenter pools."""
    profile = f"eksctl-KarpenterNodeInstanceProfile-{draft.design.name}"
    found: list[dict[str, Any]] = []
    for pool in list_pools_exported_as(draft.design, ComputeForm.KARPENTER):
        subnets = select_node_subnets(draft.design, pool_zones(pool, draft.design))
        found.append(build_ec2_node_class(draft, pool, profile, subnets))
        found += build_karpenter_node_pools(draft, pool)
    return found


def select_node_subnets(design: Design, zones: Collection[str]) -> list[dict[str, Any]]:
    """Build the terms of a node class, which select subnets by tag, or by ID in an existing VPC."""
    if has_vpc_in_network_stack(design):
        return build_subnet_selector_terms(design, zones)
    private = has_private_nodes(design)
    if vpc_exists(design):
        return [
            {"id": s.id} for s in list_existing_subnets(design, private=private) if s.zone in zones
        ]
    # Stack tags also apply to public subnets, so select by the subnet role tag as well.
    role = "kubernetes.io/role/internal-elb" if private else "kubernetes.io/role/elb"
    cluster = DISCOVERY_TAG if uses_karpenter(design) else "alpha.eksctl.io/cluster-name"
    return [{"tags": {cluster: design.name, role: "1"}}]
