"""Search terms for questions whose own text does not use the words that people look for."""

from __future__ import annotations

from typing import Final

COMPLIANCE: Final = ("compliance", "PCI", "HIPAA", "SOC 2", "ISO 27001", "CIS")
"""Audits commonly ask about these settings. No setting makes a cluster compliant."""
DATA_LOCATION: Final = ("GDPR", "data residency", "sovereignty", "latency")
AIR_GAP: Final = ("air-gapped", "airgap", "offline", "isolated")
SAVINGS: Final = ("cheap", "cheaper", "savings", "FinOps")
GROWTH: Final = ("workload size", "maximum pod count", "grow", "growth")
HEADROOM: Final = ("headroom", "overprovisioning", "static stability")
HIGH_AVAILABILITY: Final = ("high availability", "HA", "redundancy", "resilience")
