"""Other words for questions and their values, which ``--answer`` accepts and Find knows.

A synonym is applied without confirmation, so it must have one meaning. A word that is merely
related belongs in the question's ``keywords``. Titles and option labels need no entry. Scripts come
to rely on a synonym, so never remove one or give it another meaning.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

from advisor.text import fold_letters

QUESTION_SYNONYMS: Final[Mapping[str, tuple[str, ...]]] = {
    "environment": ("env",),
    "availability-target": ("availability", "SLO"),
    "survive-zone-loss": ("goals", "survive zone", "survive AZ outage"),
    "name": ("design name",),
    "pods": ("size", "pod count"),
    "cpu-requests": ("CPU", "vCPUs"),
    "memory-requests": ("memory", "RAM"),
    "zone-count": ("AZs", "AZ count"),
    "zone-loss-capacity": ("zone capacity",),
    "control-plane": ("platform",),
    "tool": ("provisioner",),
    "kubernetes-version": ("version", "Kubernetes", "K8s", "K8s version"),
    "control-plane-count": ("masters", "master count", "master nodes", "control plane nodes"),
    "control-plane-zones": ("master zones",),
    "control-plane-machine": ("master size", "master type", "control plane size"),
    # EKS asks the first of these two, and a self-managed control plane the second.
    "endpoint-public": ("API access",),
    "api-scheme": ("API access",),
    "api-ranges": ("API allowlist (CIDRs)",),
    "etcd-topology": ("etcd",),
    "etcd-members": ("etcd nodes", "etcd count"),
    "nat": ("egress",),
    "vpc": ("VPC ID",),
    "vpc-range": ("network CIDR",),
    "cni": ("networking", "network plugin"),  # stable value
    "protocols": ("traffic",),
    "load-balancer": ("LB", "load balancer type"),
    "pool-architecture": ("architecture", "arch"),
    "pool-types": ("instance type", "node type", "node size"),
    "pool-image": ("AMI",),
    "pool-min": ("min nodes", "nodes min", "min size"),
    "pool-desired": ("nodes", "node count", "workers", "worker nodes", "desired capacity"),
    "pool-max": ("max nodes", "nodes max", "max size"),
    "pool-root": ("node volume size",),
    "ssh-ranges": ("SSH access",),
    "roles": ("access", "IAM roles"),
}
"""By question ID. They include the short titles of the design's main answers."""

VALUE_SYNONYMS: Final[Mapping[str, Mapping[str, tuple[str, ...]]]] = {
    "environment": {"production": ("prod",), "development": ("dev",)},
    "region": {
        "us-east-1": ("Virginia", "N Virginia", "Northern Virginia", "us-east-1 (Virginia)"),
        "us-west-1": (
            "California",
            "N California",
            "Northern California",
            "us-west-1 (California)",
        ),
        "me-central-1": ("UAE",),
    },
    "survive-zone-loss": {"true": ("survive an AZ outage",), "false": ("none",)},
    "control-plane": {"true": ("EKS", "managed")},
    "tool": {"cloudformation": ("CFN",), "terraform": ("OpenTofu",), "capa": ("CAPI",)},
    "endpoint-public": {"true": ("public",), "false": ("private",)},
    "api-scheme": {"internal": ("private",)},
    "nat": {"per-zone": ("per AZ", "one per AZ"), "single": ("one", "1")},
    "cni": {"amazonvpc": ("VPC CNI", "AWS VPC CNI")},
    "clients": {"null": ("none",)},
    "ingress": {"gateway-api-envoy": ("Envoy", "Envoy Gateway"), "ingress-nginx": ("nginx",)},
    "pool-architecture": {"amd64": ("x86_64",), "arm64": ("ARM", "aarch64")},
}
"""By question ID, and then by value as the design file writes it."""

_COMMON_VALUE_SYNONYMS: Final[Mapping[str, tuple[str, ...]]] = {
    "true": ("yes", "on", "enabled"),
    "false": ("no", "off", "disabled"),
    "none": ("no", "off", "disabled", "false"),
}

_SEPARATOR_BESIDE_LETTER: Final = re.compile(r"(?<=[a-z])[\s_,/-]+|[\s_,/-]+(?=[a-z])")


def list_value_synonyms(question: str, value: str) -> tuple[str, ...]:
    """Return the other words for one value of the question with this ID."""
    own = VALUE_SYNONYMS.get(question, {}).get(value, ())
    return *own, *_COMMON_VALUE_SYNONYMS.get(value, ())


def is_switch_word(word: str) -> bool:
    """Return whether ``word`` only says yes, no or none."""
    return any(word.lower() in (value, *words) for value, words in _COMMON_VALUE_SYNONYMS.items())


def normalize_word(word: str) -> str:
    """Drop case, accents and separators, so that "Argo CD" equals "argocd". A minus sign stays."""
    return _SEPARATOR_BESIDE_LETTER.sub("", fold_letters(word.strip()))
