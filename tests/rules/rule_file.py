"""What the tests of the rule files share: every file, the catalog, and one day."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache

from advisor import presets
from advisor.catalog import Catalog, bundled
from advisor.evaluate import Evaluation, evaluate
from advisor.model import paths
from advisor.model.design import Design
from advisor.resources import find_bundled_directory
from advisor.rules.engine import RuleBook, build_rule_environment
from advisor.rules.environment import RuleEnvironment
from advisor.rules.packs import CompiledRuleBundle, RulePack, list_rule_files
from advisor.rules.rule import Example, Findings, Rule
from advisor.rules.rule_file import compile_rule, read_rule
from tests.support.dates import TODAY

"""The day on which the examples hold: ends of support are facts of the calendar."""

RULE_FILES = tuple(list_rule_files(RulePack(find_bundled_directory("rules"))))
FILE_NAMES = tuple(name for _, name in RULE_FILES)
_PATHS = {name: path for path, name in RULE_FILES}


@dataclass(frozen=True, slots=True)
class RuleFile:
    """One rule as written, with its examples."""

    rule: Rule
    examples: tuple[Example, ...]


@cache
def catalog() -> Catalog:
    return bundled()


@cache
def environment() -> RuleEnvironment:
    return build_rule_environment(catalog())


@cache
def read(name: str) -> RuleFile:
    """The rule file of that name."""
    return RuleFile(*read_rule(_PATHS[name], name))


def single_rule_book(rule: Rule) -> RuleBook:
    compiled = compile_rule(rule, environment())
    return RuleBook(environment(), CompiledRuleBundle((compiled,), ()))


@cache
def whole_book() -> RuleBook:
    return RuleBook.load((find_bundled_directory("rules"),), environment(), strict=True)


def judged(book: RuleBook, design: Design) -> Evaluation:
    return evaluate(design, catalog(), book, TODAY)


def findings(book: RuleBook, design: Design) -> Findings:
    return judged(book, design).findings


def design_of(example: Example) -> Design:
    return paths.replace(presets.load(example.preset), example.changes)
