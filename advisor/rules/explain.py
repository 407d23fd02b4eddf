"""Splits a rule condition into clauses and evaluates each, to explain why the rule fires.

The condition is split as text at its top-level ``&&`` operators. Any other condition is treated as
a single clause.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Final

from advisor.cel.runtime import Variables
from advisor.errors import RuleError
from advisor.rules.environment import RuleEnvironment
from advisor.rules.executable import ExecutableRule
from advisor.rules.facts import Facts
from advisor.rules.packs import CompiledRule
from advisor.rules.rule import Rule

_OPENING, _CLOSING, _QUOTES = "([{", ")]}", "\"'"
# Longer operators come first, because `<` is a prefix of `<=`.
_COMPARISONS: Final = ("==", "!=", "<=", ">=", "<", ">", " in ")


@dataclass(frozen=True, slots=True)
class ConditionClause:
    """One clause of a condition. The rule fires only if all clauses hold.

    ``holds`` is None if the clause cannot be evaluated. ``missing`` then names the missing fact, or
    is empty if the clause raised another error. For a comparison, ``compared`` holds the left
    value, the operator and the right value.
    """

    text: str
    holds: bool | None
    missing: str = ""
    compared: tuple[Any, str, Any] | None = None


def evaluate_clauses(
    rule: Rule, environment: RuleEnvironment, facts: Facts
) -> tuple[ConditionClause, ...]:
    """Split a rule's condition into clauses and evaluate each against ``facts``."""
    variables = facts.variables()
    return tuple(
        _evaluate_clause(text, rule, environment, variables)
        for text in split_and_clauses(rule.when)
    )


def split_and_clauses(condition: str) -> tuple[str, ...]:
    """Split at top-level ``&&``. A condition with a top-level ``||`` or ``?`` is kept whole."""
    cuts = [0]
    for at in _iter_top_level_positions(condition):
        if condition.startswith(("||", "?", "//"), at):
            return (condition.strip(),)
        if condition.startswith("&&", at):
            cuts.append(at)
    ends = [*cuts[1:], len(condition)]
    parts = [condition[start:end] for start, end in zip(cuts, ends, strict=True)]
    return tuple(part.removeprefix("&&").strip() for part in parts)


def split_comparison(clause: str) -> tuple[str, str, str] | None:
    """Return the left side, operator and right side, or None if not a single comparison."""
    found: tuple[str, str, str] | None = None
    end = 0
    for at in _iter_top_level_positions(clause):
        if clause.startswith(("&&", "||", "?"), at):
            return None
        operator = next((each for each in _COMPARISONS if clause.startswith(each, at)), "")
        if at < end or not operator:
            continue
        if found:
            return None
        end = at + len(operator)
        found = clause[:at].strip(), operator.strip(), clause[end:].strip()
    return found


def _iter_top_level_positions(source: str) -> Iterator[int]:
    """Yield the character positions that are outside all brackets and quotes."""
    depth, quote, at = 0, "", 0
    while at < len(source):
        character = source[at]
        if quote:
            if character == "\\":
                at += 1
            elif character == quote:
                quote = ""
        elif character in _QUOTES:
            quote = character
        elif character in _OPENING:
            depth += 1
        elif character in _CLOSING:
            depth -= 1
        elif not depth:
            yield at
        at += 1


def _evaluate_clause(
    text: str, rule: Rule, environment: RuleEnvironment, variables: Variables
) -> ConditionClause:
    shown = " ".join(text.split())
    try:
        compiled = environment.compile(text)
    except RuleError:  # the text split did not produce a valid expression
        return ConditionClause(shown, None)
    clause = CompiledRule(rule, compiled.reads, compiled.code, finding_code="")
    part = ExecutableRule(clause, environment)
    verdict = part.evaluate_condition(variables)
    if isinstance(verdict, Exception):
        return ConditionClause(shown, None, part.identify_missing_fact(verdict, variables))
    return ConditionClause(
        shown, verdict, compared=_evaluate_comparison_operands(text, environment, variables)
    )


def _evaluate_comparison_operands(
    text: str, environment: RuleEnvironment, variables: Variables
) -> tuple[Any, str, Any] | None:
    sides = split_comparison(text)
    if sides is None:
        return None
    left, operator, right = sides
    try:
        return (
            environment.evaluate_expression(left, variables),
            operator,
            environment.evaluate_expression(right, variables),
        )
    except RuleError:
        return None
