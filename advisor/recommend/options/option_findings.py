"""Decides which of the findings that come or go with an option are that option's doing."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from advisor.model.design import Design
from advisor.rules import Finding, Severity
from advisor.rules.rule import FILL_IN_RULES

_CHORE_FIELDS: Final = frozenset({"etcd.backup.restore_drill_days"})
"""Fields that record work on a running cluster, which no option does or saves."""


def is_about_architecture(finding: Finding) -> bool:
    """Return False for a placeholder to fill in, and for an operational chore."""
    return finding.rule not in FILL_IN_RULES and finding.path not in _CHORE_FIELDS


def select_caused_findings(
    findings: Iterable[Finding], path: str, before: Design, after: Design
) -> tuple[Finding, ...]:
    """Return the findings that are due to the answer for ``path``, which leads to ``after``."""
    relevant = filter(is_about_architecture, findings)
    keeps_control_plane = before.control_plane.managed == after.control_plane.managed
    keeps_tool = before.provisioner.tool == after.provisioner.tool
    if keeps_control_plane and (keeps_tool or path == "provisioner.tool"):
        return tuple(relevant)
    return tuple(finding for finding in relevant if _is_caused_despite_switch(finding, path))


def _is_caused_despite_switch(finding: Finding, path: str) -> bool:
    """Another platform has other defaults, whose findings belong to their own questions."""
    if finding.path == path:
        return True
    is_decisive = finding.severity is Severity.ERROR or finding.area == "goal"
    return is_decisive and path in ("control_plane.managed", "provisioner.tool")
