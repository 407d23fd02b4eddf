"""Map the design's IAM roles to the Kubernetes groups of the access manifest.

aws-iam-authenticator compares a mapping's ARN with that of the session, which has no path (0.7:
pkg/arn/arn.go, pkg/mapper/crd). So the mapping omits the path, and the username has the whole ARN.
"""

from __future__ import annotations

from typing import Any

from advisor.formats.kops.reading.user_access import SESSION_SUFFIX
from advisor.model.design import Design
from advisor.model.values.arns import parse_iam_arn


def build_identity_mappings(design: Design) -> list[dict[str, Any]]:
    """Build one mapping for each role, because the authenticator uses only one."""
    groups: dict[str, list[str]] = {}
    for role in design.identity.roles:
        groups.setdefault(role.arn, []).extend(role.list_groups(is_eks=False))
    return [
        {"arn": remove_path(arn), "username": f"{arn}{SESSION_SUFFIX}", "groups": names}
        for arn, names in groups.items()
    ]


def remove_path(role: str) -> str:
    """Return the ARN of a role as a mapping needs it."""
    arn = parse_iam_arn(role)
    assert arn is not None
    return arn.without_path
