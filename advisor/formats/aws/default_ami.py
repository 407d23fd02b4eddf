"""The AMI type that EKS chooses once, when it creates a managed node group that sets none."""

from __future__ import annotations

from typing import Final

from advisor.versions import parse_major_minor

LAST_AL2_VERSION: Final = (1, 32)
"""The last Kubernetes version for which EKS has Amazon Linux 2 AMIs."""
FIRST_AL2023_DEFAULT: Final = (1, 30)


def is_default_ami_unknown(version: str) -> bool:
    """Return whether such a group may run Amazon Linux 2, although a new one would not."""
    return FIRST_AL2023_DEFAULT <= parse_major_minor(version) <= LAST_AL2_VERSION


def describe_os_change(setting: str) -> str:
    """Return the warning for the replacement of such a group, without a final period."""
    return (
        "A group that was created before Kubernetes 1.30 also changes from Amazon Linux 2 to "
        f"Amazon Linux 2023, unless you set {setting} to its current AMI type"
    )
