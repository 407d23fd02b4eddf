"""Exports the tags, the permissions boundary and the account ID in a ClusterConfig.

``metadata.tags`` reaches every stack and node group. Other resources, and each kind of role, have
their own key (eksctl 0.230: pkg/cfn/builder, pkg/actions/addon/create.go).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from advisor.formats.account_keys import ACCOUNT_ID_COMMENT, ACCOUNT_ID_KEY
from advisor.formats.aws.writing.addons.installation import resolve_eks_installation
from advisor.formats.coverage import CoverageTable, approximated, expressed
from advisor.formats.eksctl.capabilities import needs_oidc_provider
from advisor.formats.eksctl.permissions import build_pod_identity_permissions
from advisor.formats.eksctl.reading.account import GROUP_LISTS
from advisor.formats.exporting.account_coverage import account_coverage
from advisor.formats.exporting.comments import split_value_and_comment
from advisor.formats.exporting.draft import ExportDraft
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter


def add_account_settings(config: dict[str, Any], draft: ExportDraft) -> dict[str, Any]:
    """Add the design's settings to a finished ``config``, and return it."""
    account, metadata = draft.design.account, config["metadata"]
    if account.id:
        recorded = draft.with_comment(account.id, "account.id", ACCOUNT_ID_COMMENT)
        metadata["annotations"] = {**metadata.get("annotations", {}), ACCOUNT_ID_KEY: recorded}
    if account.tags:
        metadata["tags"] = {**account.tags, **metadata.get("tags", {})}
        for resource in _list_resources_outside_stacks(config):
            resource["tags"] = dict(account.tags)
    if account.permissions_boundary:
        for role, key in _list_roles(config, draft):
            role[key] = account.permissions_boundary
    return config


def _list_items(section: dict[str, Any], *keys: str) -> list[dict[str, Any]]:
    items = (item for key in keys for item in split_value_and_comment(section.get(key, ()))[0])
    return [split_value_and_comment(item)[0] for item in items]


def _list_resources_outside_stacks(config: dict[str, Any]) -> list[dict[str, Any]]:
    return [
        *_list_items(config, "addons", "fargateProfiles", "identityProviders"),
        *_list_items(config.get("iam", {}), "podIdentityAssociations"),
    ]


def _list_roles(config: dict[str, Any], draft: ExportDraft) -> Iterator[tuple[dict[str, Any], str]]:
    """Yield each section that creates a role, with its key for the boundary."""
    if iam := config.get("iam"):  # a file with only node groups creates no other role
        yield iam, "serviceRolePermissionsBoundary"
        if "fargateProfiles" in config:
            yield iam, "fargatePodExecutionRolePermissionsBoundary"
        yield from ((each, "permissionsBoundary") for each in _list_items(iam, "serviceAccounts"))
        for association in _list_items(iam, "podIdentityAssociations"):
            yield association, "permissionsBoundaryARN"
    # Without built-in NodePools, eksctl creates no node role and rejects the key.
    if _list_items(config.get("autoModeConfig", {}), "nodePools"):
        yield config["autoModeConfig"], "permissionsBoundaryARN"
    for group in _list_items(config, *GROUP_LISTS):
        yield group.setdefault("iam", {}), "instanceRolePermissionsBoundary"
    for entry in _list_items(config, "addons"):
        yield from _list_addon_roles(entry, draft)


def _list_addon_roles(
    entry: dict[str, Any], draft: ExportDraft
) -> Iterator[tuple[dict[str, Any], str]]:
    """The role of a default Pod Identity association gets no boundary, so list the association."""
    name = split_value_and_comment(entry["name"])[0]
    addon = resolve_eks_installation(draft).get("aws-vpc-cni" if name == "vpc-cni" else name)
    if addon is None or addon.credentials is None:
        return
    if draft.design.identity.pod_identity:
        association = build_pod_identity_permissions(addon, draft.design)
        for each in entry.setdefault("podIdentityAssociations", [association]):
            yield each, "permissionsBoundaryARN"
    elif needs_oidc_provider(draft.design):
        yield entry, "permissionsBoundary"


def build_account_coverage(design: Design) -> CoverageTable:
    """Return the verdicts, which name what a config has no key for."""
    key = "iam.serviceRolePermissionsBoundary"
    boundary = expressed(key)
    if uses_karpenter(design):
        boundary = approximated(
            key,
            "eksctl creates the role of the Karpenter controller without a boundary, and "
            "addons/install.sh adds it afterwards. If the account denies creating such a role, "
            "export to CloudFormation or Terraform.",
        )
    untagged = "eksctl tags neither the IAM OIDC provider nor a log group that EKS creates."
    return account_coverage(approximated("metadata.tags", untagged), boundary)
