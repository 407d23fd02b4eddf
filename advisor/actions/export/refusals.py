"""Select the errors that stop an export, other than those of the target's tool and of AWS."""

from __future__ import annotations

import re
from typing import Final

from advisor.evaluate import Evaluation
from advisor.formats.coverage import State
from advisor.formats.writing import Export
from advisor.model.design import Design, is_imported
from advisor.model.queries.ingress_traffic import list_load_balancer_groups
from advisor.model.vocabulary import LoadBalancerController, Tool
from advisor.plan.provisioning import vpc_exists
from advisor.rules import Finding, Severity

CORRECTED_BY_EXPORTS: Final = frozenset({"NODE-027", "UPG-017"})
"""The rules that an export resolves itself, by setting the tool and the kind of node groups."""
_NO_NODES: Final = frozenset({"NODE-051", "NODE-055"})
_NO_PUBLIC_SUBNET: Final = "NET-046"
_LOAD_BALANCER_CONTROLLER: Final = "aws-load-balancer-controller"
_CLUSTER_AUTOSCALER: Final = "cluster-autoscaler"
_LIST_ITEM: Final = re.compile(r"\[[^\]]*\]")


def find_startup_errors(evaluation: Evaluation, exported: Export) -> list[Finding]:
    """Return the errors that keep the exported cluster from coming up. Waivers do not apply."""
    findings, design = evaluation.findings, evaluation.design
    rejections_by_rule = {
        finding.rule: finding
        for finding in findings.refused
        if _is_rejected_by_component(finding, design)
    }
    errors = [
        finding
        for finding in (*findings.fired, *findings.waived)
        if finding.rule not in rejections_by_rule and _blocks_startup(finding, design)
    ]
    errors += rejections_by_rule.values()
    # A field that the export leaves out cannot break the cluster.
    unexported_paths = {
        _remove_item_names(field.path)
        for field in exported.coverage
        if field.state is State.NOT_EXPRESSIBLE
    }
    return [error for error in errors if _remove_item_names(error.path) not in unexported_paths]


def _remove_item_names(path: str) -> str:
    """Turn a path such as ``nodes.pools[db].min`` into ``nodes.pools[].min``."""
    return _LIST_ITEM.sub("[]", path)


def _blocks_startup(finding: Finding, design: Design) -> bool:
    """Return whether a finding is an error that stops the cluster with any provisioning tool."""
    if finding.severity is not Severity.ERROR:
        return False
    if finding.rule in CORRECTED_BY_EXPORTS or _depends_on_tool(finding):
        return False
    return finding.blocks_startup or _leaves_addons_without_nodes(finding, design)


def _leaves_addons_without_nodes(finding: Finding, design: Design) -> bool:
    """Return whether a finding says that a new EKS cluster has no node for its add-ons.

    The export waits for its EKS add-ons. An imported cluster may get nodes from other files.
    """
    return finding.rule in _NO_NODES and design.control_plane.managed and not is_imported(design)


def _depends_on_tool(finding: Finding) -> bool:
    """Return whether a provisioning tool rejects this, which depends on the target and version."""
    return any(refusal.tool in set(Tool) for refusal in finding.refused_by)


def _is_rejected_by_component(finding: Finding, design: Design) -> bool:
    """Return whether a controller that the export installs would reject a part of the export."""
    components = {refusal.tool for refusal in finding.refused_by}
    if finding.area == "wl" or finding.path.startswith("workload."):
        return False  # the export contains none of the user's applications
    if finding.rule == _NO_PUBLIC_SUBNET and _may_have_unlisted_public_subnets(design):
        return False
    if _LOAD_BALANCER_CONTROLLER in components:
        has_controller = design.load_balancing.controller != LoadBalancerController.NONE
        return has_controller and bool(list_load_balancer_groups(design))
    return _CLUSTER_AUTOSCALER in components or not _depends_on_tool(finding)


def _may_have_unlisted_public_subnets(design: Design) -> bool:
    """Return whether an existing VPC may have public subnets that the design does not list.

    The load balancer controller discovers subnets in the whole VPC.
    """
    return vpc_exists(design) and design.network.vpc_has_public_subnets is not False
