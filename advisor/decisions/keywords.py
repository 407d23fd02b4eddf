"""Search terms for questions whose own text does not use the words that people look for."""

from __future__ import annotations

from typing import Final

_COMPLIANCE: Final = ("compliance", "PCI", "HIPAA", "SOC 2", "ISO 27001", "CIS")
"""Audits commonly ask about these settings. No setting makes a cluster compliant."""

_PATHS_BY_KEYWORDS: Final = {
    _COMPLIANCE: (
        "control_plane.logs",
        "control_plane.endpoint.public",
        "control_plane.endpoint.public_cidrs",
        "network.node_subnets",
        "network.flow_logs",
        "network.encryption",
        "security.audit_log",
        "security.secrets_encryption",
        "security.pod_security",
        "security.network_policy",
        "security.image_scanning",
        "security.runtime_monitoring",
        "storage.encrypted",
        "observability.log_retention_days",
    ),
    ("GDPR", "data residency", "sovereignty", "latency"): (
        "placement.region",
        "regions.backup_regions",
    ),
    ("air-gapped", "airgap", "offline", "isolated"): (
        "network.nat.mode",
        "network.endpoints",
        "security.image_mirror",
    ),
    ("cheap", "cheaper", "savings", "FinOps"): (
        "goals.monthly_budget_usd",
        "workload.hours_per_week",
        "nodes.pools[].spot_percent",
        "nodes.pools[].purchase",
        "nodes.pools[].architecture",
    ),
    ("workload size", "maximum pod count", "grow", "growth"): ("workload.pods",),
    ("headroom", "overprovisioning", "static stability"): ("goals.capacity_after_zone_loss",),
    ("high availability", "HA", "redundancy", "resilience"): (
        "goals.survive_zone_loss",
        "goals.capacity_after_zone_loss",
        "placement.zones",
        "control_plane.count",
    ),
}


def list_keywords(path: str) -> tuple[str, ...]:
    """Return the search terms for the question that sets the field at ``path``."""
    return tuple(
        word for words, paths in _PATHS_BY_KEYWORDS.items() if path in paths for word in words
    )
