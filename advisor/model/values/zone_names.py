"""The names of the Availability Zones that an account can use."""

from __future__ import annotations

import re
from collections.abc import Container
from itertools import count as count_from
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


def rename_for_zone(name: str, old: str, new: str, taken: Container[str]) -> str:
    """Return an unused name for the copy in AZ ``new`` of something in ``old``, in its style."""
    short = re.compile(rf"(?:(?<![a-z0-9]){old[-2]}?|(?<=[a-z]){old[-2]}){old[-1]}$")
    if old in name:
        name = name.replace(old, new)
    elif short.search(name):
        name = name[:-1] + new[-1]
    elif numbered := re.fullmatch(r"(.*?)(\d+)", name):
        stem, digits = numbered.groups()
        names = (f"{stem}{number:0{len(digits)}}" for number in count_from(int(digits) + 1))
        return next(each for each in names if each not in taken)
    else:
        name = f"{name}-{new}"
    names = (name if number == 1 else f"{name}-{number}" for number in count_from(1))
    return next(each for each in names if each not in taken)
