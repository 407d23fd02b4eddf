"""Check a cluster against the rules, and locate each finding in its files."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING, Any, NamedTuple

from advisor.actions.loading.cluster import Cluster
from advisor.actions.problem_order import RankedProblem, rank_problems
from advisor.errors import (
    AdvisorError,
)
from advisor.model import paths
from advisor.model.design import is_imported
from advisor.model.gaps import Gap
from advisor.model.parse import ParsedDocument, PathPart, SourcePosition, parse_yaml
from advisor.plan.kubernetes_version import may_lack_addon_releases
from advisor.rules import Finding, Severity

if TYPE_CHECKING:
    from advisor.rules.control_status import ControlResult

_ANY = "*"


class Location(NamedTuple):
    """A position in an input file. Lines and columns start at 1."""

    file: str
    line: int
    column: int


@dataclass(frozen=True)
class CheckResult:
    """The findings of one cluster, about both its design and its files."""

    cluster: Cluster
    findings: tuple[Finding, ...]
    """Findings that fired and are not waived, highest severity first."""
    waived: tuple[Finding, ...]
    not_evaluated: tuple[Finding, ...]
    """Rules that need a value which the input does not provide."""
    baselined: tuple[Finding, ...] = ()
    """Findings that a baseline removed from ``findings``."""

    @property
    def gaps(self) -> tuple[Gap, ...]:
        """What could not be read. Rules that need it are in ``not_evaluated``."""
        return self.cluster.gaps

    @property
    def controls(self) -> tuple[ControlResult, ...]:
        """The status of each control of the regulated baseline. Empty without a framework."""
        return self.cluster.evaluation.controls

    @property
    def errors(self) -> tuple[Finding, ...]:
        """The findings with severity ``error``."""
        return tuple(each for each in self.findings if each.severity is Severity.ERROR)

    @cached_property
    def addon_warning(self) -> str:
        """Names the add-ons without a release for the Kubernetes version. It fails no check."""
        cluster, catalog = self.cluster, self.cluster.context.catalog
        design = cluster.folder_design.current if cluster.folder_design else cluster.design
        if is_imported(design):
            return ""  # it runs the releases that its owner installed
        if not may_lack_addon_releases(design, catalog, cluster.evaluation.today):
            return ""
        from advisor.in_cluster import exported_objects  # slow to import

        return exported_objects.describe_unsupported_addons(design, catalog)

    def fails(self, fail_on: str | None = None) -> bool:
        """Whether a finding is at or above ``fail_on``: error, warning, advice or never.

        The default comes from the settings, and is ``error`` without any. Advice that holds only
        in production never counts.
        """
        threshold = fail_on or self.cluster.context.settings.fail_on
        if threshold not in (*Severity, "never"):
            raise AdvisorError(
                f"Invalid severity {threshold!r}: expected error, warning, advice or never."
            )
        return any(meets_fail_threshold(finding, threshold) for finding in self.findings)

    def locate(self, finding: Finding) -> Location | None:
        """Return where the input sets the value behind ``finding``; ``None`` for a preset."""
        mark = self.find_mark(finding)
        if mark is None:
            return None
        return Location(
            getattr(mark, "file", "") or self.cluster.input.name, mark.line, mark.column
        )

    @cached_property
    def find_mark(self) -> Callable[[Finding], SourcePosition | None]:
        """Maps a finding to the parser's position, which in a plan includes a resource address."""
        resolved = self.cluster.input
        if self.cluster.imported is not None:
            from advisor.formats.import_result import make_finding_locator

            return make_finding_locator(self.cluster.imported)
        parsed = None if resolved.saved is None else parse_yaml(resolved.data, name=resolved.name)

        def find(finding: Finding) -> SourcePosition | None:
            if finding.position is not None:
                from advisor.formats.import_result import locate_object_finding

                return locate_object_finding(finding)
            return None if parsed is None else locate_field(parsed, finding.place)

        return find


def check(cluster: Cluster) -> CheckResult:
    """Check the cluster's design against the rules, and its files against the tool's validation."""
    findings = cluster.evaluation.findings
    return CheckResult(cluster, findings.fired, findings.waived, findings.not_evaluated)


def list_open_problems(result: CheckResult) -> list[RankedProblem]:
    """Return the outages and findings that are not accepted, waived or in the baseline."""
    evaluation = result.cluster.evaluation
    findings = replace(
        evaluation.findings, fired=result.findings, waived=result.waived + result.baselined
    )
    return [problem for problem in rank_problems(evaluation, findings) if problem.is_open]


def meets_fail_threshold(finding: Finding, fail_on: str) -> bool:
    """Whether ``finding`` fails a check with this ``--fail-on``."""
    if fail_on == "never" or finding.assumes_production:
        return False
    order = tuple(Severity)
    return order.index(finding.severity) <= order.index(Severity(fail_on))


def locate_field(parsed: ParsedDocument, path: str) -> SourcePosition:
    """Return the position of the field at ``path``, or of its closest parent in the file.

    A wildcard (``nodes.pools[].min``) is followed only if the list has exactly one element.
    """
    if not path:
        return parsed.where([])
    parts: list[PathPart] = []
    value: Any = parsed.tree
    for step in paths.parse(path.replace("[]", f"[{_ANY}]")):
        if isinstance(value, list):
            position = _list_index(value, step)
            if position is None:
                break
            step = position
        parts.append(step)
        try:
            value = value[step]
        except (KeyError, IndexError, TypeError):
            break
    return parsed.where(parts)


def _list_index(elements: Sequence[Any], step: PathPart) -> int | None:
    if step == _ANY:
        return 0 if len(elements) == 1 else None
    if isinstance(step, int):
        return step
    names = [each.get("name") if isinstance(each, dict) else None for each in elements]
    return names.index(step) if step in names else None
