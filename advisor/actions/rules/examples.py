"""Test rules by running their examples, negating their conditions and applying their fixes."""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any, Final

from pydantic import ValidationError

from advisor import presets
from advisor.catalog import Catalog
from advisor.errors import AdvisorError, RuleError
from advisor.evaluate import Evaluation, evaluate, get_rule_facts
from advisor.model import paths
from advisor.model.design import Design
from advisor.rules import BROKEN_RULE, Example, Facts, Findings, Rule, RuleBook, Severity
from advisor.rules.packs import CompiledRuleBundle
from advisor.rules.rule_file import compile_rule
from advisor.session import apply_changes

FIRES: Final = "fires"
QUIET: Final = "does not fire"

_MAX_CACHED_EXAMPLES: Final = 2_000


@dataclass(frozen=True, slots=True)
class RuleTestResult:
    """The test result of one rule. ``problems`` is empty if the rule passed."""

    rule: Rule
    examples: int
    problems: tuple[str, ...]


class RuleTestRunner:
    """Tests the rules of ``book`` as of a date, caching the evaluation of each example design."""

    def __init__(self, book: RuleBook, catalog: Catalog, today: date) -> None:
        self._book = book
        self._catalog = catalog
        self._today = today
        self._empty = RuleBook(book.environment, CompiledRuleBundle((), ()))
        self._facts: OrderedDict[str, tuple[Design, Facts]] = OrderedDict()

    def run_all(self, rules: Sequence[Rule] | None = None) -> Iterator[RuleTestResult]:
        """Test ``rules``, by default every rule in the book."""
        selected_rules = self._book.rules if rules is None else rules
        for rule in selected_rules:
            yield self.run_rule_tests(rule, self._book.examples(rule.id))

    def run_rule_tests(self, rule: Rule, examples: Sequence[Example]) -> RuleTestResult:
        """Test one rule's examples, negated condition and fix."""
        try:
            problems = [
                *_find_contradictory_examples(examples),
                *self._check_examples(rule, examples),
                *self._check_negated_condition(rule, examples),
                *self._check_fix_on_all_examples(rule, examples),
            ]
        except RuleError as error:
            problems = [error.message]
        return RuleTestResult(rule, len(examples), tuple(problems))

    def _check_examples(self, rule: Rule, examples: Sequence[Example]) -> Iterator[str]:
        book = self._build_single_rule_book(rule)
        for example in examples:
            expected = FIRES if example.fires else QUIET
            try:
                verdict = self._describe_example_outcome(book, example)
            except AdvisorError as problem:
                yield (
                    f"example {_describe_example(example)} is not a valid design: {problem.message}"
                )
                continue
            if verdict != expected:
                yield (
                    f"example {_describe_example(example)}: expected that the rule {expected}, "
                    f"but it "
                    f"{verdict}"
                )

    def _check_negated_condition(self, rule: Rule, examples: Sequence[Example]) -> Iterator[str]:
        """Check that negating the condition fails at least one "fires" and one "quiet" example.

        Not all examples must fail: a quiet one may use a platform that the rule does not apply to.
        """
        book = self._build_single_rule_book(replace(rule, when=f"!({rule.when}\n)"))
        for fires, name in ((True, "fires"), (False, "quiet")):
            mine = [each for each in examples if each.fires is fires]
            expected = FIRES if fires else QUIET
            try:
                if all(self._describe_example_outcome(book, each) == expected for each in mine):
                    yield f'no example under "{name}" fails when the condition is negated'
            except AdvisorError:
                return  # already reported as an invalid example

    def _check_fix_on_all_examples(self, rule: Rule, examples: Sequence[Example]) -> Iterator[str]:
        if not rule.fix:
            return
        for example in examples:
            if example.fires:
                try:
                    yield from self._check_fix_on_example(rule, example)
                except AdvisorError as problem:
                    yield f"fix: fails on {_describe_example(example)}: {problem.message}"

    def _check_fix_on_example(self, rule: Rule, example: Example) -> Iterator[str]:
        design, facts = self._get_example_design_and_facts(example)
        changes = self._book.fix(rule.id, facts)
        if changes is None:
            yield f"fix: changes nothing on {_describe_example(example)}"
            return
        before = self._book.evaluate(facts, design.provisioner.tool)
        after = self._evaluate_design(
            apply_changes(design, changes), self._book, example.at
        ).findings
        if rule.id in _collect_fired_rule_ids(after):
            yield f"fix: does not clear the finding on {_describe_example(example)}"
        if any(finding.rule == rule.id for finding in after.not_evaluated):
            yield f"fix: the rule cannot be evaluated after fixing {_describe_example(example)}"
        new = _collect_fired_rule_ids(after, Severity.ERROR) - _collect_fired_rule_ids(
            before, Severity.ERROR
        )
        if new:
            yield f"fix: causes {', '.join(sorted(new))} on {_describe_example(example)}"

    def _describe_example_outcome(self, book: RuleBook, example: Example) -> str:
        found = self.evaluate_example(book, example)
        if found.not_evaluated:
            return f"cannot be evaluated: {found.not_evaluated[0].missing} is not set"
        broken = [each for each in found.fired if each.rule == BROKEN_RULE]
        if broken:
            return f"fails: {broken[0].message}"
        return FIRES if found.fired else QUIET

    def evaluate_example(self, book: RuleBook, example: Example) -> Findings:
        """Evaluate a single-rule book on an example, which is a design or a design change."""
        design, facts = self._get_example_design_and_facts(example)
        if any(book.about_change(rule.id) for rule in book.rules):
            facts = facts.after(_build_example_design(replace(example, changes=example.before)))
        return book.evaluate(facts, design.provisioner.tool)

    def _get_example_design_and_facts(self, example: Example) -> tuple[Design, Facts]:
        key = f"{example.preset} {example.at} {sorted(example.changes.items(), key=str)}"
        known = self._facts.get(key)
        if known is None:
            design = _build_example_design(example)
            known = self._facts[key] = (
                design,
                get_rule_facts(self._evaluate_design(design, self._empty, example.at)),
            )
            if len(self._facts) > _MAX_CACHED_EXAMPLES:
                self._facts.popitem(last=False)
        return known

    def _evaluate_design(self, design: Design, book: RuleBook, at: str) -> Evaluation:
        today = date.fromisoformat(at) if at else self._today
        return evaluate(design, self._catalog, book, today)

    def _build_single_rule_book(self, rule: Rule) -> RuleBook:
        compiled = compile_rule(rule, self._book.environment)
        return RuleBook(self._book.environment, CompiledRuleBundle((compiled,), ()))


def _build_example_design(example: Example) -> Design:
    try:
        return paths.replace(presets.load(example.preset), example.changes)
    except ValidationError as error:
        first = error.errors()[0]
        raise RuleError(f"{'.'.join(map(str, first['loc']))}: {first['msg']}") from None
    except (LookupError, TypeError) as error:
        raise RuleError(str(error)) from None


def _find_contradictory_examples(examples: Sequence[Example]) -> Iterator[str]:
    seen: dict[str, bool] = {}
    for example in examples:
        if seen.setdefault(_describe_example(example), example.fires) is not example.fires:
            yield f'example {_describe_example(example)} is listed under both "fires" and "quiet"'


def _collect_fired_rule_ids(findings: Findings, severity: Severity | None = None) -> set[str]:
    fired = findings.fired
    return {each.rule for each in fired if severity in (None, each.severity)}


def _describe_example(example: Example) -> str:
    changes: Any = dict(example.changes)
    text = f"{example.preset} with {changes}" if changes else example.preset
    text = f"{text} on {example.at}" if example.at else text
    return f"{text} after {dict(example.before)}" if example.before else text
