"""Needs that users bring, and that no question models."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

from advisor.errors import NotFoundError


class UnmodeledTopic(NamedTuple):
    """A need that no design accounts for."""

    title: str
    names: tuple[str, ...]
    """What users call it, spelled like question IDs."""
    advice: str
    related: tuple[str, ...]
    """The IDs of the questions that cover a part of it."""


UNMODELED_TOPICS: Final = (
    UnmodeledTopic(
        "Egress through a proxy or firewall",
        ("proxy", "http-proxy", "https-proxy", "no-proxy", "egress-proxy", "corporate-proxy",
         "firewall", "network-firewall", "egress-firewall"),
        "Configure the proxy or firewall for the nodes and add-ons manually.",
        ("nat", "endpoints"),
    ),
    UnmodeledTopic(
        "A framework other than PCI DSS, HIPAA or NIST 800-53",
        ("soc-2", "iso-27001", "cis", "fedramp"),
        "Start from the regulated baseline, and set each further control that your audit requires.",
        ("compliance", "pod-security"),
    ),
    UnmodeledTopic(
        "Hardening of the nodes",
        ("fips", "hardened-ami", "hardened-amis", "stig"),
        "Choose a FIPS or hardened AMI manually.",
        ("compliance", "pool-image"),
    ),
    UnmodeledTopic(
        "AWS GovCloud",
        ("govcloud",),
        "Its prices are not bundled, and differ from those of the commercial Regions.",
        ("compliance", "region"),
    ),
    UnmodeledTopic(
        "Data residency",
        ("data-residency", "residency", "sovereignty", "gdpr"),
        "Check the Regions of the cluster and of its backups.",
        ("region", "backup-regions"),
    ),
    UnmodeledTopic(
        "Isolation of tenants",
        ("tenants", "tenant", "tenant-isolation", "multi-tenant", "multi-tenancy"),
        "Separate tenants with namespaces and node groups, or design a cluster for each.",
        ("network-policy", "pod-security", "pool-taints"),
    ),
    UnmodeledTopic(
        "More than one cluster in a Region",
        ("clusters", "cluster-count", "multi-cluster"),
        "Design each cluster separately.",
        ("region-mode",),
    ),
    UnmodeledTopic(
        "A content delivery network (CDN)",
        ("cdn", "cloudfront"),
        "Set the traffic to what reaches the cluster, and add the CDN's charges.",
        ("egress-traffic",),
    ),
    UnmodeledTopic(
        "Capacity outside a Region's AZs",
        ("hybrid-nodes", "hybrid", "on-premises", "on-prem", "outposts", "local-zones",
         "wavelength"),
        "Leave the pods on hybrid nodes, Outposts or Local Zones out of the workload.",
        ("peer-ranges",),
    ),
    UnmodeledTopic(
        "A schedule for some of the pods",
        ("schedule", "schedules"),
        "The running hours apply to the whole workload.",
        ("hours-per-week",),
    ),
)  # fmt: skip


def find_unmodeled_topic(name: str) -> UnmodeledTopic | None:
    """Return the topic that a question ID, an option or the end of a field path names."""
    wanted = _remove_separators(name.rpartition(".")[2])
    for topic in UNMODELED_TOPICS:
        if wanted in map(_remove_separators, topic.names):
            return topic
    return None


def reject_unmodeled_topic(name: str) -> None:
    """Raise ``NotFoundError`` if an unknown name is a topic, to which no similar name is a fix."""
    if topic := find_unmodeled_topic(name):
        raise NotFoundError(
            f"{topic.title} is not modeled, so no design or estimate accounts for it.",
            hint=f"{topic.advice} Related questions: {', '.join(topic.related)}.",
        )


def _remove_separators(name: str) -> str:
    return re.sub(r"[-_ ]", "", name.lower())
