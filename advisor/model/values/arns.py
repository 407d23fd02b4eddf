"""Validates the ARNs of IAM roles and policies, and splits them into their parts.

Source: IAM User Guide, "IAM identifiers" and "IAM and AWS STS quotas".
"""

from __future__ import annotations

import re
from typing import Annotated, Final, NamedTuple

from pydantic import AfterValidator

_PARTITION: Final = r"aws(?:-[a-z]+){0,2}"
_IAM_ARN: Final = re.compile(
    rf"arn:({_PARTITION}):iam::([0-9]{{12}}|aws):([a-z]+)(/(?:[\w+=,.@-]+/)*)([\w+=,.@-]+)",
    re.ASCII,
)
_SESSION_ARN: Final = re.compile(
    rf"arn:{_PARTITION}:sts::[0-9]{{12}}:assumed-role/([\w+=,.@-]{{1,64}})/.+", re.ASCII
)
_BY_REGION_PREFIX: Final = {"cn-": "aws-cn", "us-gov-": "aws-us-gov", "eusc-": "aws-eusc"}
_LONGEST_PATH: Final = 512
_LONGEST_ROLE_NAME: Final = 64
_LONGEST_POLICY_NAME: Final = 128
_ROLE_FORM: Final = "arn:aws:iam::111122223333:role/developers"
_POLICY_FORM: Final = "arn:aws:iam::111122223333:policy/boundary"


class IamArn(NamedTuple):
    """The parts of an IAM ARN. ``path`` starts and ends with a slash."""

    partition: str
    account: str
    """Twelve digits, or ``aws`` for a policy that AWS manages."""
    kind: str
    path: str
    name: str

    @property
    def without_path(self) -> str:
        """The ARN as AWS STS reports it for a session, which never has the path."""
        return f"arn:{self.partition}:iam::{self.account}:{self.kind}/{self.name}"


def get_aws_partition(region: str) -> str:
    """Return the partition that the ARNs of ``region`` start with."""
    matches = (name for prefix, name in _BY_REGION_PREFIX.items() if region.startswith(prefix))
    return next(matches, "aws")


def parse_iam_arn(text: str) -> IamArn | None:
    """Return the parts of an IAM ARN, or None if ``text`` is not one."""
    match = _IAM_ARN.fullmatch(text)
    if match is None or len(match[4]) > _LONGEST_PATH:
        return None
    return IamArn(*match.groups())


def require_role_arn(text: str) -> str:
    """Return ``text`` if it is the ARN of a role. Raises ``ValueError`` with the right form."""
    if session := _SESSION_ARN.fullmatch(text):
        # The session's ARN omits the role's path, so only IAM knows the role's ARN.
        raise ValueError(
            f"this is the ARN of a session, not of its role; get the role's ARN with "
            f"`aws iam get-role --role-name {session[1]} --query Role.Arn`"
        )
    arn = parse_iam_arn(text)
    if arn is None or arn.account == "aws":
        raise ValueError(f'"{text[:100]}" is not the ARN of an IAM role, such as {_ROLE_FORM}')
    if arn.kind != "role":
        raise ValueError(
            f"this is the ARN of an IAM {arn.kind}; enter a role's, as in {_ROLE_FORM}"
        )
    if len(arn.name) > _LONGEST_ROLE_NAME:
        raise ValueError(f"the name of a role has at most {_LONGEST_ROLE_NAME} characters")
    if arn.path.startswith("/aws-service-role/"):
        raise ValueError("only AWS can assume a service-linked role; enter a role that people use")
    return text


def require_policy_arn(text: str) -> str:
    """Return ``text`` if it is the ARN of a policy. Raises ``ValueError`` with the right form."""
    arn = parse_iam_arn(text)
    if arn is None or arn.kind != "policy":
        raise ValueError(f'"{text[:100]}" is not the ARN of an IAM policy, such as {_POLICY_FORM}')
    if len(arn.name) > _LONGEST_POLICY_NAME:
        raise ValueError(f"the name of a policy has at most {_LONGEST_POLICY_NAME} characters")
    return text


RoleArn = Annotated[str, AfterValidator(require_role_arn)]
PolicyArn = Annotated[str, AfterValidator(require_policy_arn)]
