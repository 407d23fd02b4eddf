"""Validates the tags that a design puts on every resource.

One set of tags must suit every service, so the limits are the strictest ones. The characters are
those of IAM (User Guide, "Rules for tagging in IAM and AWS STS"), and the lengths those of the
CloudFormation schema of AWS::EKS::Addon. The reserved keys are from the validation code of kops
1.37, Karpenter, the load balancer controller 3.5 and the EBS CSI driver 1.64, as of 2026-12-29.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

MOST_TAGS: Final = 35
"""AWS allows 50 tags on a resource, and kops or eksctl and EKS put up to 15 on an instance."""
MOST_OMITTED_TAGS: Final = 100
_LONGEST_KEY: Final = 127
_LONGEST_VALUE: Final = 255
_FORBIDDEN_CHARACTER: Final = re.compile(r"[^\w .:/=+@-]")

_RESERVED_PREFIXES: Final = {
    "aws:": "AWS",
    "eks:": "Amazon EKS",
    "kubernetes.io": "Kubernetes",
    "k8s.io/": "Kubernetes",
    "karpenter.sh/": "Karpenter",
    "karpenter.k8s.aws/": "Karpenter",
    "kops.k8s.io/": "kops",
    "alpha.eksctl.io/": "eksctl",
    "eksctl.cluster.k8s.io/": "eksctl",
    "eksctl.io/": "eksctl",
    "k8s-advisor/": "k8s-advisor",
    "node.k8s.amazonaws.com/": "the VPC CNI",
    "cluster.k8s.amazonaws.com/": "the VPC CNI",
    "efs.csi.aws.com/": "the EFS CSI driver",
    "elbv2.k8s.aws/": "the load balancer controller",
    "ingress.k8s.aws/": "the load balancer controller",
    "service.k8s.aws/": "the load balancer controller",
    "gateway.k8s.aws": "the load balancer controller",
    "ebs.csi.aws.com/": "the EBS CSI driver",
}
_RESERVED_KEYS: Final = {
    "name": "the export, which names each resource",
    "kubernetescluster": "Kubernetes",
    "csivolumename": "the EBS CSI driver",
    "csivolumesnapshotname": "the EBS CSI driver",
}


def find_key_owner(key: str) -> str | None:
    """Return who sets the tags with this key, or None if the key is free for the user."""
    lowered = key.lower()
    for prefix, owner in _RESERVED_PREFIXES.items():
        if lowered.startswith(prefix):
            return owner
    return _RESERVED_KEYS.get(lowered)


def find_tag_problem(key: str, value: str) -> str | None:
    """Return why AWS or a controller would refuse a tag, or None if it is valid."""
    shown = f'"{key[:40]}"'
    if not key.strip():
        return "a tag has no key; write it as cost-center=4711"
    if len(key) > _LONGEST_KEY:
        return f"the tag key {shown} has {len(key)} characters; use at most {_LONGEST_KEY}"
    if len(value) > _LONGEST_VALUE:
        return f"the value of {shown} has {len(value)} characters; use at most {_LONGEST_VALUE}"
    if owner := find_key_owner(key):
        return f"the tag key {shown} is reserved for {owner}; use your own, such as cost-center"
    if found := _FORBIDDEN_CHARACTER.search(key + value):
        return (
            f"the tag {shown} contains {found[0]!r}, which IAM refuses; use letters, digits, "
            f"spaces and _ . : / = + - @"
        )
    if key != key.strip() or value != value.strip():
        return f"the tag {shown} starts or ends with a space, which EC2 removes; delete the space"
    if "=" in key or key.startswith("-"):
        return (
            f'the tag key {shown} contains "=" or starts with "-", which the tools misread in '
            f"their flags; write it as cost-center=4711"
        )
    if not value:
        return (
            f"the tag {shown} has no value, which CloudFormation requires for EKS add-ons; write "
            f"it as cost-center=4711"
        )
    return None


def require_valid_tags(tags: Mapping[str, str]) -> None:
    """Raise ``ValueError`` with the cause and the right form if a resource would refuse a tag."""
    if len(tags) > MOST_TAGS:
        raise ValueError(
            f"{len(tags)} tags are too many; use at most {MOST_TAGS}, because AWS allows 50 on a "
            f"resource and the tools add their own"
        )
    seen: dict[str, str] = {}
    for key, value in tags.items():
        if problem := find_tag_problem(key, value):
            raise ValueError(problem)
        earlier = seen.setdefault(key.lower(), key)
        if earlier != key:
            raise ValueError(f'IAM treats the tag keys "{earlier}" and "{key}" as one; keep one')
