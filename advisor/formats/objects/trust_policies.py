"""Reads which service accounts the trust policy of an IAM role accepts."""

from __future__ import annotations

from advisor.formats.iam_policy import (
    WEB_IDENTITY_ACTION,
    Request,
    Statement,
    expect_service,
    is_allowed,
    parse_policy,
)
from advisor.formats.objects.fields import Object, as_known_text, as_text, is_unknown
from advisor.formats.objects.inventory import IamRole, TrustedSubject
from advisor.model.values.position import Position


def read_role(address: str, values: Object, position: Position) -> IamRole:
    """Return a role from its arguments as Terraform names them."""
    path, name = as_known_text(values.get("path")), as_known_text(values.get("name"))
    has_path = path not in ("", "/")
    policy = parse_policy(values.get("assume_role_policy"))
    statements = [each for each in policy if each.effect != "Deny"]
    if any(is_unknown(action) for each in statements for action in each.actions):
        return IamRole(address, name, position, has_path=has_path)
    federated = [each for each in statements if each.covers_action(WEB_IDENTITY_ACTION)]
    subjects, audiences = (_list_accepted(federated, claim) for claim in ("sub", "aud"))
    return IamRole(
        address,
        name,
        position,
        trusts_web_identity=bool(federated),
        excludes_ec2=is_allowed(policy, Request("sts:AssumeRole", expect_service("ec2"))) is False,
        subjects=subjects,
        audiences=None if audiences is None else tuple(each.pattern for each in audiences),
        providers=tuple(as_text(one.name) for each in federated for one in each.principals),
        condition_keys=tuple(one.key for each in federated for one in each.conditions),
        has_path=has_path,
    )


def _list_accepted(statements: list[Statement], claim: str) -> tuple[TrustedSubject, ...] | None:
    """Return the only values of a token's claim that are accepted, or None if there are others."""
    accepted = []
    for statement in statements:
        # All conditions must hold, so the first one is enough to limit the claim.
        condition = next(
            (
                each
                for each in statement.conditions
                if each.key.rpartition(":")[2] == claim
                and each.operator.rpartition(":")[2] in ("StringEquals", "StringLike")
            ),
            None,
        )
        if condition is None:
            return None
        is_pattern = condition.operator.endswith("Like")
        accepted += [TrustedSubject(as_text(each), is_pattern) for each in condition.values]
    return tuple(accepted) or None
