"""Field coverage of the Terraform export.

This module takes the shared coverage table of the AWS resources, converts its targets to Terraform
addresses and overrides the fields that differ.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from advisor.formats.aws.network_stack_names import NETWORK_STACK_FILE
from advisor.formats.aws.writing.coverage.resource_fields import (
    build_coverage_table as build_shared_table,
)
from advisor.formats.aws.writing.coverage.resource_nodes import get_node_group_path
from advisor.formats.aws.writing.features import ComputeForm
from advisor.formats.aws.writing.resource_selection import (
    filter_pools_by_form,
    get_compute_form,
    has_auto_scaling_group,
    uses_termination_handler,
)
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    VerdictFunction,
    approximated,
    expressed,
    for_pool,
    not_expressible,
    only_when,
)
from advisor.formats.exporting.account_coverage import account_coverage
from advisor.formats.exporting.draft import ExportDraft, spans_zones
from advisor.formats.terraform.hcl.writer import to_identifier
from advisor.formats.terraform.resource_types import to_terraform_argument
from advisor.formats.terraform.writing.nodes import plan_node_group_resources
from advisor.formats.terraform.writing.pod_subnets import NETWORK_MODULE
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Tool

_POOL: Final = "nodes.pools[]"
_TERRAFORM_ADDRESSES: Final[Mapping[str, str]] = {
    "Parameters.Zone*": "local.private_subnets",
    "Parameters.KubernetesVersion": "var.kubernetes_version",
    "Parameters.ApiCidrs": "var.api_cidrs",
    "ClusterLogs": "aws_cloudwatch_log_group.cluster",
    "Cluster.Logging": "aws_eks_cluster.this.enabled_cluster_log_types",
    "Outputs.VpcId": "output.vpc_id",
    "Cluster": "aws_eks_cluster.this",
    "VpcRange*": "aws_vpc_ipv4_cidr_block_association.more",
    "PodCidr": "aws_vpc_ipv4_cidr_block_association.pods",
    "PodSubnet*": "aws_subnet.pods",
    NETWORK_STACK_FILE: f"{NETWORK_MODULE}/main.tf",
    "Vpc": "aws_vpc.this",
    "Subnet": "aws_subnet",
    "NatGateway": "aws_nat_gateway.this",
    "PrivateDefaultRoute*": "aws_route.private",
    "FlowLogGroup": "aws_cloudwatch_log_group.flows",
    "FlowLog": "aws_flow_log.this",
    "Endpoint*": "aws_vpc_endpoint",
    "PeerAccess*": "aws_vpc_security_group_ingress_rule.peers",
    "Access*": "aws_eks_access_entry.admins",
    "IdentityProvider": "aws_eks_identity_provider_config.this",
    "OidcProvider": "aws_iam_openid_connect_provider.this",
    "PodIdentityAssociation": "aws_eks_pod_identity_association",
    "SshSecurityGroup": "aws_security_group.ssh",
    "InterruptionQueue": "aws_sqs_queue.interruptions",
    "KarpenterProfile": "aws_eks_fargate_profile.this",
    "FargateProfile": "aws_eks_fargate_profile.this",
    "Nodegroup": "aws_eks_node_group",
}
"""Terraform address for each CloudFormation logical ID or path, with longer prefixes first."""
_ADDON: Final = re.compile(r"([A-Z][A-Za-z0-9]*)Addon\b")


def build_coverage_table(draft: ExportDraft) -> CoverageTable:
    """Build the coverage table for all design fields."""
    places = {**_map_node_group_addresses(draft), **_TERRAFORM_ADDRESSES}
    found = {
        name: _retarget_entry(entry, places) for name, entry in build_shared_table(draft).items()
    }
    return found | {
        **account_coverage(
            expressed("local.design_tags"), expressed("aws_iam_role.cluster.permissions_boundary")
        ),
        "provisioner.tool": only_when(
            lambda tool: tool != Tool.TERRAFORM,
            approximated(
                "",
                "the design names a different provisioning tool, but this export is for "
                "Terraform and OpenTofu",
            ),
        ),
        f"{_POOL}.warm_pool": for_pool(lambda pool: _assess_warm_pool(pool, draft)),
        f"{_POOL}.az_rebalance": for_pool(lambda pool: _assess_az_rebalance(pool, draft)),
        **_assess_rollout_limits(draft, found),
    }


def _map_node_group_addresses(draft: ExportDraft) -> dict[str, str]:
    """Map the logical IDs of node groups and launch templates to Terraform addresses."""
    found: dict[str, str] = {}
    for each in plan_node_group_resources(draft):
        managed = get_compute_form(each.pool, draft.design) == ComputeForm.MANAGED
        name = get_node_group_path(each.pool, draft)
        kind = "aws_eks_node_group" if managed else "aws_autoscaling_group"
        found.setdefault(f"{name}Template", f"aws_launch_template.{each.name}")
        found.setdefault(name, f"{kind}.{each.name}")
    for pool in filter_pools_by_form(draft.design, ComputeForm.FARGATE):
        found[get_node_group_path(pool, draft)] = _TERRAFORM_ADDRESSES["FargateProfile"]
    return found


def _retarget_entry(
    entry: Verdict | VerdictFunction, places: Mapping[str, str]
) -> Verdict | VerdictFunction:
    """Convert the target of a coverage entry to a Terraform address."""

    def moved(verdict: Verdict) -> Verdict:
        return replace(verdict, target=_to_terraform_address(verdict.target, places))

    if isinstance(entry, Verdict):
        return moved(entry)
    assessor = entry
    return lambda field: moved(assessor(field))


def _to_terraform_address(target: str, places: Mapping[str, str]) -> str:
    for name, place in places.items():
        rest = target.removeprefix(name)
        if target.startswith(name) and not rest[:1].isalnum():
            return f"{place}{_to_argument_names(rest)}"
    addon = _ADDON.match(target)
    if addon:
        name = re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", addon[1])
        return f"aws_eks_addon.{to_identifier(name)}{_to_argument_names(target[addon.end() :])}"
    return target


def _to_argument_names(rest: str) -> str:
    return re.sub(r"[A-Z][A-Za-z0-9]*", lambda match: to_terraform_argument(match[0]), rest)


def _assess_warm_pool(pool: NodePool, draft: ExportDraft) -> Verdict:
    if not pool.warm_pool:
        return INFORMS
    if pool.spot_percent:
        return not_expressible("warm pools do not support Spot Instances")
    if get_compute_form(pool, draft.design) == ComputeForm.SELF_MANAGED:
        return approximated(
            _get_node_group_argument_path(pool, draft, "warm_pool"),
            "the warm pool size is split across the Auto Scaling groups",
        )
    return not_expressible("aws_eks_node_group does not support warm pools in AWS provider 6.25")


def _assess_az_rebalance(pool: NodePool, draft: ExportDraft) -> Verdict:
    if not spans_zones(pool, draft.design) or pool.az_rebalance:
        return INFORMS  # single-AZ groups, or the Auto Scaling default
    if not has_auto_scaling_group(pool, draft.design):
        return INFORMS
    if get_compute_form(pool, draft.design) == ComputeForm.SELF_MANAGED:
        return expressed(_get_node_group_argument_path(pool, draft, "suspended_processes"))
    return not_expressible(
        "Terraform cannot disable AZ rebalancing, because EKS manages the Auto Scaling group. "
        "Run aws autoscaling suspend-processes --scaling-processes AZRebalance, or use one node "
        "group per AZ"
    )


def _get_node_group_argument_path(pool: NodePool, draft: ExportDraft, argument: str) -> str:
    addresses = _map_node_group_addresses(draft)
    return f"{addresses.get(get_node_group_path(pool, draft), 'aws_autoscaling_group')}.{argument}"


def _assess_rollout_limits(draft: ExportDraft, found: CoverageTable) -> CoverageTable:
    """Assess the rollout limits, which Terraform cannot apply to self-managed node groups."""

    def of(name: str) -> VerdictFunction:
        usual = found[name]

        def assessor(field: Field) -> Verdict:
            pool = next(each for each in field.owners if isinstance(each, NodePool))
            if get_compute_form(pool, draft.design) == ComputeForm.SELF_MANAGED and field.value:
                return not_expressible(
                    "the instance refresh of a self-managed node group launches each new node "
                    "first, so this limit is not used"
                    if uses_termination_handler(draft.design)
                    else "Terraform does not replace the nodes of a self-managed node group after "
                    "a change; replace them manually"
                )
            return usual if isinstance(usual, Verdict) else usual(field)

        return assessor

    names = [f"{_POOL}.rollout.{each}" for each in ("max_unavailable", "max_unavailable_percent")]
    return {name: of(name) for name in names}
