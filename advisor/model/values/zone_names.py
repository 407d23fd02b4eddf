"""The names of the Availability Zones that an account can use."""

from __future__ import annotations

from typing import Final

ZONE_LETTERS: Final = "abcdef"
_ZONE_LETTERS_BY_REGION: Final = {"ap-northeast-1": "acd", "ca-central-1": "abd", "us-west-1": "ac"}
"""The Regions in which accounts do not get the first letters of the alphabet (seen in 2026-12).

In Tokyo, creating a subnet in ap-northeast-1b fails (awslabs/sbt-aws#66). In us-west-1, newer
accounts have only two AZs (AWS Regions and Availability Zones user guide), whose letters vary.
"""


def list_zone_names(region: str, count: int | None = None) -> list[str]:
    """Return the names that most accounts have for the first ``count`` AZs of a Region."""
    return [region + letter for letter in _ZONE_LETTERS_BY_REGION.get(region, ZONE_LETTERS)[:count]]
