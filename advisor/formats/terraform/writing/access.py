"""Generate the access of the listed roles and the OIDC provider.

All entries share the address that ``admin_role_arns`` has always had. A role that moves between
that variable and the design therefore keeps its entry.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.formats.aws.writing.access_entries import AccessEntry, list_access_entries
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.user_access import OIDC_COMMENT, get_oidc_login
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    NestedBlock,
    TopLevelBlock,
    resource_block,
)
from advisor.formats.terraform.resource_types import EXISTING_ENTRIES, OTHER_GROUPS_VARIABLE
from advisor.formats.terraform.writing.naming import NAME_VARIABLE
from advisor.model.design import Design
from advisor.model.sections.company import OIDC_PREFIX

ENTRIES: Final = "aws_eks_access_entry.admins"
PROVIDER: Final = "aws_eks_identity_provider_config.this"

ADMIN_POLICIES: Final = "aws_eks_access_policy_association.admins"
_RECORD: Final = ".".join(EXISTING_ENTRIES)
_VARIABLE: Final = EXISTING_ENTRIES[1]
_WHY_GROUPS: Final = "addons/install.sh binds these groups, because no access policy covers routes."
_CLUSTER_NAME: Final = HclExpression("aws_eks_cluster.this.name")
_FIND_DEPLOYER: Final = """[
    for arn in local.role_arns : arn if strcontains(
      data.aws_caller_identity.deployer.arn, ":${split(":", arn)[4]}:assumed-role/${basename(arn)}/"
    )
  ]"""


def select_entry_roles(design: Design) -> HclExpression:
    """Return the roles whose access entries Terraform manages."""
    if not list_access_entries(design):
        return HclExpression("var.admin_role_arns")
    return HclExpression(f"setsubtract(local.role_arns, {_RECORD}.input)")


def select_admin_entries(design: Design) -> HclExpression:
    """Return the managed entries that get the cluster admin policy."""
    if not list_access_entries(design):
        return HclExpression(ENTRIES)
    return HclExpression(
        f"{{\n    for arn, entry in {ENTRIES} : arn => entry\n"
        "    if contains(local.admin_arns, arn) || contains(var.admin_role_arns, arn)\n  }"
    )


def select_entry_groups(design: Design) -> HclExpression | None:
    """Return the groups of a managed entry. With null, a cluster admin keeps its own."""
    if not _list_groups(design):
        return None
    others = f"lookup(var.{OTHER_GROUPS_VARIABLE}, each.key, [])"
    return HclExpression(f"try(concat(local.role_groups[each.key], {others}), null)")


def _list_groups(design: Design) -> dict[str, list[str]]:
    return {entry.arn: list(entry.groups) for entry in list_access_entries(design) if entry.groups}


def build_access_variables(design: Design) -> Iterator[TopLevelBlock]:
    """Yield the variables that the change script sets."""
    if list_access_entries(design):
        description = (
            "Principals whose access entries exist outside this state. change.sh sets this. By "
            "default, only the role that first applies these files has one, as the creator"
        )
        body = {
            "description": description,
            "type": HclExpression("list(string)"),
            "default": HclExpression("null"),
        }
        yield TopLevelBlock("variable", (_VARIABLE,), body)
    if _list_groups(design):
        description = (
            "Further Kubernetes groups of the listed roles, by ARN. Unless you set this, change.sh "
            "looks them up, and any other apply removes them from the access entries"
        )
        body = {
            "description": description,
            "type": HclExpression("map(list(string))"),
            "default": HclExpression("{}"),
        }
        yield TopLevelBlock("variable", (OTHER_GROUPS_VARIABLE,), body)


def build_access_blocks(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    """Yield the blocks. A Region in an ARN or a URL is not that of the cluster, so it is kept."""
    if entries := list_access_entries(draft.design):
        yield from _build_role_lists(entries)
        yield from _build_policy_associations(entries)
    if groups := _list_groups(draft.design):
        yield TopLevelBlock("locals", (), {"role_groups": groups}, _WHY_GROUPS)
    if login := get_oidc_login(draft.design):
        settings = NestedBlock(
            identity_provider_config_name=login.name,
            issuer_url=login.issuer_url,
            client_id=login.client_id,
            username_claim=login.username_claim,
            username_prefix=OIDC_PREFIX,
            groups_claim=login.groups_claim,
            groups_prefix=login.groups_prefix,
        )
        kind, name = PROVIDER.split(".")
        why = draft.with_comment("", "identity.authentication", OIDC_COMMENT)
        yield resource_block(kind, name, {"cluster_name": _CLUSTER_NAME, "oidc": settings}, why)


def _build_role_lists(entries: Sequence[AccessEntry]) -> Iterator[TopLevelBlock]:
    roles = {
        "admin_arns": [entry.arn for entry in entries if entry.is_cluster_admin],
        "other_arns": [entry.arn for entry in entries if not entry.is_cluster_admin],
        "role_arns": HclExpression(
            "setunion(local.admin_arns, local.other_arns, var.admin_role_arns)"
        ),
    }
    yield TopLevelBlock("locals", (), roles, f"Each of these roles has an entry in {ENTRIES}.")
    yield TopLevelBlock("data", ("aws_caller_identity", "deployer"), {})
    yield TopLevelBlock("data", ("aws_eks_clusters", "existing"), {})
    is_new = f"!contains(data.aws_eks_clusters.existing.names, var.{NAME_VARIABLE})"
    why = "On an existing cluster, the roles of admin_role_arns have their entries in this state."
    yield TopLevelBlock("locals", (), {"deployer_arns": HclExpression(_FIND_DEPLOYER)})
    creator = (
        f"[\n    for arn in local.deployer_arns : arn\n    if {is_new} || "
        "!contains(var.admin_role_arns, arn)\n  ]"
    )
    yield TopLevelBlock("locals", (), {"creator_arns": HclExpression(creator)}, why)
    body = {
        "input": HclExpression(f"coalesce(var.{_VARIABLE}, local.creator_arns)"),
        "triggers_replace": HclExpression("aws_eks_cluster.this.endpoint"),
        "lifecycle": NestedBlock(ignore_changes=[HclExpression("input")]),
    }
    why = (
        "EKS gives the cluster's creator an access entry, and rejects a second one. This remembers "
        "the creator when another role applies a change."
    )
    yield resource_block(*EXISTING_ENTRIES, body, why)


def _build_policy_associations(entries: Sequence[AccessEntry]) -> Iterator[TopLevelBlock]:
    grants = {
        f"{entry.arn} {policy.name}": {
            "role": entry.arn,
            "policy": policy.arn,
            "scope": policy.scope,
            "namespaces": list(policy.namespaces),
        }
        for entry in entries
        for policy in entry.policies
        if not policy.is_cluster_admin
    }
    if grants:
        body = {
            "for_each": grants,
            "cluster_name": _CLUSTER_NAME,
            "principal_arn": HclExpression("each.value.role"),
            "policy_arn": HclExpression("each.value.policy"),
            "access_scope": NestedBlock(
                type=HclExpression("each.value.scope"),
                namespaces=HclExpression("each.value.namespaces"),
            ),
            "depends_on": [HclExpression(ENTRIES)],
        }
        yield resource_block("aws_eks_access_policy_association", "roles", body)
