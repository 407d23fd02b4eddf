"""Exports the tags, the permissions boundary and the account ID in a kops Cluster.

kops passes ``cloudLabels`` on to Karpenter, the EBS CSI driver, the load balancer controller and
Cilium's ENIs, but not to the VPC CNI (1.37: upup/pkg/fi/cloudup/template_functions.go).
"""

from __future__ import annotations

from typing import Any

from advisor.addons.tags import select_tags_for_unquoted_flag
from advisor.formats.account_keys import ACCOUNT_ID_COMMENT, ACCOUNT_ID_KEY
from advisor.formats.coverage import CoverageTable, approximated, expressed
from advisor.formats.exporting.account_coverage import account_coverage, quote_keys
from advisor.formats.exporting.comments import split_value_and_comment
from advisor.formats.exporting.draft import ExportDraft
from advisor.model.design import Design
from advisor.model.vocabulary import Cni, LoadBalancerController


def add_account_settings(cluster: dict[str, Any], draft: ExportDraft) -> dict[str, Any]:
    """Add the design's settings to a finished ``Cluster`` document, and return it."""
    account, metadata, spec = draft.design.account, cluster["metadata"], cluster["spec"]
    if account.id:
        own, reason = split_value_and_comment(metadata.get("annotations", {}))
        recorded = {
            ACCOUNT_ID_KEY: draft.with_comment(account.id, "account.id", ACCOUNT_ID_COMMENT)
        }
        metadata["annotations"] = {
            **{key: draft.with_comment(value, "", reason) for key, value in own.items()},
            **recorded,
        }
    if tags := _select_cloud_labels(draft.design):
        reason = "Tags for the resources of kops and its add-ons. A change replaces all instances."
        spec["cloudLabels"] = draft.with_comment(tags, "account.tags", reason)
    if account.permissions_boundary:
        spec["iam"]["permissionsBoundary"] = account.permissions_boundary
    return cluster


def _select_cloud_labels(design: Design) -> dict[str, str]:
    """kops 1.37 puts them unquoted into the manifests of these two add-ons."""
    has_controller = design.load_balancing.controller == LoadBalancerController.AWS_LBC
    if has_controller or design.network.cni == Cni.CILIUM_ENI:
        return select_tags_for_unquoted_flag(design.account.tags)
    return dict(design.account.tags)


def build_account_coverage(design: Design) -> CoverageTable:
    """Return the verdicts, which name what kops does not tag."""
    notes = []
    if left_out := [key for key in design.account.tags if key not in _select_cloud_labels(design)]:
        notes.append(
            f"The manifest omits {quote_keys(left_out)}, because a colon before a space or at the "
            "end breaks the add-ons of kops."
        )
    if design.network.cni == Cni.AMAZON_VPC:
        notes.append("kops does not pass tags to the network interfaces of the VPC CNI.")
    target = "Cluster.spec.cloudLabels"
    tags = approximated(target, " ".join(notes)) if notes else expressed(target)
    return account_coverage(tags, expressed("Cluster.spec.iam.permissionsBoundary"))
