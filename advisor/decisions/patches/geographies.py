"""Groups of AWS regions, used to keep backup copies close to their cluster."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.catalog import bundled
from advisor.model.design import Design


class Geography(NamedTuple):
    """Regions by name prefix, and the regions to suggest for copies in order of preference."""

    prefixes: tuple[str, ...]
    backup_regions: tuple[str, ...]
    spans_countries: bool = False


# The first match wins. Countries with two regions come before their continent, because data
# residency rules are mostly national. These are defaults, not legal advice. An opt-in Region is
# suggested only to keep the copies in the country.
_GEOGRAPHIES: Final = (
    Geography(("us-gov-",), ("us-gov-west-1", "us-gov-east-1")),
    Geography(("cn-",), ("cn-northwest-1", "cn-north-1")),
    Geography(("us-",), ("us-west-2", "us-east-1")),
    Geography(("ca-",), ("ca-west-1", "ca-central-1")),
    Geography(("eu-",), ("eu-west-1", "eu-central-1"), spans_countries=True),
    Geography(("ap-northeast-1", "ap-northeast-3"), ("ap-northeast-3", "ap-northeast-1")),
    Geography(("ap-south-",), ("ap-south-2", "ap-south-1")),
    Geography(("ap-southeast-2", "ap-southeast-4"), ("ap-southeast-2", "ap-southeast-4")),
    Geography(("ap-southeast-6",), ("ap-southeast-2",)),
    Geography(("ap-",), ("ap-southeast-1", "ap-northeast-1"), spans_countries=True),
    # The rest have no second region that every account has, so copies go to a neighbor.
    Geography(("me-",), ("eu-central-1",), spans_countries=True),
    Geography(("mx-",), ("us-east-2",)),
    Geography(("sa-",), ("us-east-1",)),
    Geography(("il-",), ("eu-central-1",)),
    Geography(("",), ("eu-west-1",), spans_countries=True),
)


def find_geography(region: str) -> Geography:
    """Return the geography that contains `region`."""
    return next(each for each in _GEOGRAPHIES if region.startswith(each.prefixes))


def suggest_second_region(region: str) -> str:
    """Return another region for backups or a standby, in the same geography if it has one."""
    return next(each for each in find_geography(region).backup_regions if each != region)


def is_abroad(other: str, region: str) -> bool:
    """Return whether the Region ``other`` is in another country than ``region``."""
    geography = find_geography(region)
    return find_geography(other) != geography or geography.spans_countries


def needs_opt_in(region: str) -> bool:
    """Return whether an account must enable ``region`` first, as every new Region requires."""
    if region.startswith(("us-gov-", "cn-")):  # their accounts have both Regions of the partition
        return False
    return region not in bundled().limit("aws.default_regions").text.split()


def describe_backup_location(design: Design) -> str:
    """Say where backups are copied to if that is abroad or needs an opt-in; empty otherwise."""
    for backup in design.regions.backup_regions or ():
        remarks = ["an opt-in Region"] if needs_opt_in(backup) else []
        if is_abroad(backup, design.placement.region):
            remarks.append("in another country")
        if remarks:
            return f"Backups are copied to {backup}, {' '.join(remarks)}"
    return ""
