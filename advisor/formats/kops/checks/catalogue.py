"""The index of kops checks, and the kops releases that they were derived from."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.catalog import bundled
from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.importing.file_checks import (
    CheckDefinitions,
    CheckOutcome,
    render_check_tables,
)
from advisor.formats.kops.releases import BASELINE_RELEASE
from advisor.rules import Severity
from advisor.versions import parse_version

RELEASE: Final = bundled().limit("kops.reviewed_patch", BASELINE_RELEASE).text
"""The patch release that these checks were derived from. Others are assumed to validate alike."""

ENTRIES: Final = CheckDefinitions(
    "kops",
    (
        "metadata",
        "network",
        "pod_network",
        "endpoint",
        "etcd",
        "components",
        "addons",
        "access",
        "files",
        "groups",
        "machines",
        "traps",
    ),
)


def build_diagnostic(number: int, place: Place, message: str, remedy: str) -> Diagnostic:
    """Build the finding of check ``number`` for ``place``."""
    return ENTRIES.by_number[number].diagnostic(place, message, remedy, BASELINE_RELEASE)


def adjust_severity_for_release(release: str, found: Diagnostic) -> Diagnostic:
    """Raise a finding to an error if ``release`` rejects what earlier releases accepted."""
    since = ENTRIES.by_number[int(found.check.rpartition("-")[2])].since
    if not since or parse_version(release) < parse_version(since):
        return found
    return replace(found, severity=Severity.ERROR, refused=since)


# The reference page for kops checks.

_OUTCOME_DESCRIPTIONS: Final = {
    CheckOutcome.REFUSED: (
        "`kops create -f` rejects the file, or `kops update cluster --target=terraform`\n"
        "rejects the resulting cluster. These findings are errors."
    ),
    CheckOutcome.LATE: (
        "kops accepts the file, but the cluster cannot work, or kops rejects the next\n"
        "edit. These findings are errors."
    ),
    CheckOutcome.TRAP: (
        "The cluster is created, but it behaves differently than the file suggests.\n"
        "These findings are warnings."
    ),
}
_AWS_DEPENDENT_NOTES: Final = """\
- Routes and egress through an instance (`i-...`), and routes to a NAT gateway (`nat-...`): the
  Terraform target rejects them. Without it, `kops update cluster` accepts targets that exist.
- State stores, AMIs, instance types and instance profiles are looked up in AWS. The file does not
  show whether they exist.
- An unquoted `kubernetesVersion: 1.36` is a number, which kops rejects. `kops get` adds the
  quotes."""


def render_check_reference() -> str:
    """Return the Markdown reference of all kops checks, grouped by outcome."""
    return "\n".join(_render_reference_lines()) + "\n"


def _render_reference_lines() -> Iterator[str]:
    yield "# Checks of kops manifests"
    yield ""
    yield "`check` runs these checks on kops manifests. They are derived from the source of kops"
    yield f"{RELEASE} and were compared with kops results on thousands of manifests. The"
    yield "[design rules](rules/README.md) also apply to the cluster that the manifests describe."
    yield "`KOPS-001` to `KOPS-005` cover [the file's syntax](file-checks.md#kops)."
    yield from render_check_tables("kops", ENTRIES.by_number.values(), _OUTCOME_DESCRIPTIONS)
    yield ""
    yield "## What cannot be determined from the file alone"
    yield ""
    yield _AWS_DEPENDENT_NOTES
