"""Applies the rules' automatic fixes to a design, so that a small flaw does not rule it out."""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import Final, NamedTuple

from pydantic import ValidationError

from advisor.evaluate import Evaluation, compute_fix_changes
from advisor.model import paths
from advisor.model.design import Design
from advisor.recommend.derivation_result import AutomaticFix
from advisor.rules import RuleBook, Severity
from advisor.rules.rule import BROKEN_RULE

_MAX_FIXES: Final = 20


class FixedDesign(NamedTuple):
    """A design after its automatic fixes."""

    evaluation: Evaluation
    fixes: tuple[AutomaticFix, ...]


def fix_new_problems(
    evaluation: Evaluation,
    ignored_rules: Collection[str],
    evaluator: Callable[[Design], Evaluation],
    rules: RuleBook,
    keep: tuple[str, ...] = ("workload.",),
) -> FixedDesign:
    """Apply the automatic fixes for errors and warnings.

    Each rule outside ``ignored_rules`` is tried once. A fix is skipped if it would make the design
    invalid, or change a field whose path starts with an item of ``keep``.
    """
    tried_rules = {BROKEN_RULE}  # this finding reports an invalid rule file, and has no fix
    fixes = []
    for _ in range(_MAX_FIXES):
        untried_findings = [
            finding
            for finding in evaluation.findings.fired
            if finding.severity != Severity.ADVICE
            and finding.rule not in {*ignored_rules, *tried_rules}
        ]
        if not untried_findings:
            break
        finding = untried_findings[0]
        tried_rules.add(finding.rule)
        changes = compute_fix_changes(evaluation, rules, finding.rule)
        if changes and not any(field.startswith(keep) for field in changes):
            try:
                fixed = evaluator(paths.replace(evaluation.design, changes))
            except ValidationError:
                continue
            fixes.append(AutomaticFix(finding, tuple(changes), evaluation, fixed))
            evaluation = fixed
    return FixedDesign(evaluation, tuple(fixes))
