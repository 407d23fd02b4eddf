"""Coverage of the account ID, the tags and the permissions boundary in a target's own files."""

from __future__ import annotations

from collections.abc import Iterable

from advisor.formats.coverage import CoverageTable, Verdict, approximated, expressed, only_when


def account_coverage(tags: Verdict, boundary: Verdict) -> CoverageTable:
    """Return the table for a target's verdicts. The bundle adds what its controllers miss."""
    return {
        "account.id": only_when(bool, expressed("common.sh: require_account")),
        "account.tags": only_when(bool, tags),
        "account.permissions_boundary": only_when(bool, boundary),
    }


def manual_account_coverage() -> CoverageTable:
    """Return the table of a target whose own files have neither the tags nor the boundary."""
    return account_coverage(
        approximated(
            "common.sh",
            "Add the tags to the instances, volumes, network and IAM roles of the cluster. The "
            "export tags only what its scripts and add-ons create.",
        ),
        approximated(
            "common.sh",
            "Set the boundary on the IAM roles of the cluster and its nodes. The export sets it "
            "only on the roles that its scripts create.",
        ),
    )


def quote_keys(keys: Iterable[str]) -> str:
    """Return tag keys for a message."""
    return ", ".join(f'"{key}"' for key in keys)
