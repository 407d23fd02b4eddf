"""Give the finished blocks of a root module the design's tags and permissions boundary.

The provider's ``default_tags`` reach every resource with a ``tags`` argument. This module covers
the rest.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from advisor.formats.account_keys import CLUSTER_TAG
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    NestedBlock,
    TopLevelBlock,
)
from advisor.formats.terraform.writing.naming import NAME_VARIABLE
from advisor.model.sections.company import Account

_GROUP_TAGS: Final = NestedBlock(
    for_each=HclExpression("local.tags"),
    content=NestedBlock(
        key=HclExpression("tag.key"), value=HclExpression("tag.value"), propagate_at_launch=False
    ),
)


def build_tag_locals(account: Account) -> TopLevelBlock:
    """Build ``local.tags``, in which the variable ``tags`` adds to the design's tags."""
    # IAM rejects two keys that differ only in case.
    is_taken = CLUSTER_TAG.lower() in map(str.lower, account.tags)
    parts = []
    if not is_taken:
        parts.append(f"{{ {CLUSTER_TAG} = var.{NAME_VARIABLE} }}")
    if account.tags:
        parts.append("local.design_tags")
    parts.append("var.tags")
    body = {
        "design_tags": account.tags or None,
        "tags": HclExpression(f"merge({', '.join(parts)})"),
    }
    return TopLevelBlock("locals", (), body)


def add_account_settings(block: TopLevelBlock, account: Account) -> TopLevelBlock:
    """Return ``block`` with the boundary if it is a role, or the tags that it does not inherit."""
    kind = block.labels[0] if block.kind == "resource" else ""
    added: dict[str, Any] = {}
    if kind == "aws_iam_role":
        added["permissions_boundary"] = account.permissions_boundary
    elif kind == "aws_autoscaling_group" and account.tags:
        added['dynamic "tag"'] = _GROUP_TAGS
    # Meta-arguments stay last.
    last = {key: value for key, value in block.body.items() if key in ("lifecycle", "depends_on")}
    first = {key: value for key, value in block.body.items() if key not in last}
    return replace(block, body=first | added | last) if any(added.values()) else block
