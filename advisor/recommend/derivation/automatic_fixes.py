"""Applies the rules' own fixes to a candidate, so that a small flaw does not rule it out."""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import Final

from pydantic import ValidationError

from advisor.evaluate import Evaluation, compute_fix_changes
from advisor.model import paths
from advisor.model.design import Design
from advisor.rules import RuleBook, Severity
from advisor.rules.rule import BROKEN_RULE

_MOST_FIXES: Final = 20


def fix_new_problems(
    moved: Evaluation,
    known: Collection[str],
    evaluator: Callable[[Design], Evaluation],
    rules: RuleBook,
    keep: tuple[str, ...] = ("workload.",),
) -> Evaluation:
    """Apply the automatic fixes for errors and warnings, except those of the rules in ``known``.

    A fix is skipped if it would change a field that starts with one of ``keep``.
    """
    tried = {BROKEN_RULE}  # it reports a rule file, and is no rule with a fix
    for _ in range(_MOST_FIXES):
        new = [
            finding.rule
            for finding in moved.findings.fired
            if finding.severity != Severity.ADVICE and finding.rule not in {*known, *tried}
        ]
        if not new:
            break
        tried.add(new[0])
        changes = compute_fix_changes(moved, rules, new[0])
        if changes and not any(field.startswith(keep) for field in changes):
            try:
                moved = evaluator(paths.replace(moved.design, changes))
            except ValidationError:
                continue
    return moved
