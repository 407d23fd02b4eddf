"""``rules``: list, search, write and test rules."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import click

from advisor import api
from advisor.cli.common import CommonOptions, common_options
from advisor.cli.options import (
    at_option,
    color_option,
    format_option,
    rules_option,
)
from advisor.cli.output import (
    detect_screen,
    print_report,
    print_status,
    write_json,
)
from advisor.errors import ExitCode
from advisor.report.layout.screen import join_blocks
from advisor.text import format_count

if TYPE_CHECKING:
    from advisor.actions.rules.examples import RuleTestResult
    from advisor.rules import Rule, RuleFileProblem


@click.group("rules", short_help="List, search, create and test rules.")
def rules() -> None:
    """List, search, create and test rules.

    Custom rules go in a rule pack, which is a directory of rule files. Load a pack with --rules
    DIR, or put it in the `rules` directory next to your settings file.
    """


@rules.command("list", short_help="List the rules.")
@click.option("--area", help="List only rules in this area, such as etcd.")
@click.option(
    "--severity",
    type=click.Choice(["error", "warning", "advice"]),
    help="List only rules with this severity.",
)
@click.option("--fixable", is_flag=True, help="List only rules with an automatic fix.")
@format_option
@color_option
@common_options(rules_option)
def list_rules(
    area: str | None, severity: str | None, fixable: bool, output_format: str, common: CommonOptions
) -> None:
    """List the built-in rules, the rules in your rule packs, and the checks of files.

    The checks of files and Kubernetes objects are in the area `file`.
    """
    from advisor.actions.rules.lookup import filter_rules

    book = common.open_context(allow_broken_rules=True).rules
    _print_rules(filter_rules(book, area=area, severity=severity, fixable=fixable), output_format)


@rules.command("search", short_help="Search rules by keyword.")
@click.argument("words", nargs=-1, required=True)
@format_option
@color_option
@common_options(rules_option)
def search(words: tuple[str, ...], output_format: str, common: CommonOptions) -> None:
    """List the rules, then the checks of files, that match WORDS, best match first.

    Common abbreviations and synonyms match too, for example PDB, IMDSv2 and ASG.
    """
    from advisor.actions.rules.lookup import search_catalog

    book = common.open_context(allow_broken_rules=True).rules
    _print_rules(search_catalog(book, " ".join(words)), output_format)


@rules.command("show", short_help="Print the YAML source of a rule.")
@click.argument("rule")
@common_options(rules_option)
def show(rule: str, common: CommonOptions) -> None:
    """Print the YAML source of RULE. For a readable description, run `k8s-advisor explain RULE`."""
    from advisor.actions.rules.lookup import find_rule

    book = common.open_context(allow_broken_rules=True).rules
    click.echo(book.path(find_rule(book, rule).id).read_text(encoding="utf-8"), nl=False)


@rules.command("stats", short_help="Show statistics about the loaded rules.")
@format_option
@color_option
@common_options(rules_option, at_option)
def stats(output_format: str, common: CommonOptions) -> None:
    """Count the rules and their sources, fixes and incidents, and run all rule examples."""
    from advisor.report.wording.rules import stats_data, stats_lines

    context = common.open_context(allow_broken_rules=True)
    data = stats_data(context.rules, _run_examples(context, common.at))
    if output_format == "json":
        write_json(data)
    else:
        print_report(join_blocks(stats_lines(data, detect_screen())))


@rules.command("test", short_help="Run each rule against its own test cases.")
@click.argument("ids", nargs=-1, metavar="[RULE]...")
@common_options(rules_option, at_option)
def test(ids: tuple[str, ...], common: CommonOptions) -> int:
    """Test the given rules (default: all rules).

    Each example must trigger the rule or pass, as declared. When the condition is negated, at least
    one example of each kind must fail, which shows that the examples exercise the condition. A fix
    must resolve its finding without adding an error.

    Examples are evaluated as of the price snapshot date, or --at. Exits with 1 if a rule fails.
    """
    from advisor.actions.rules.lookup import find_rule

    context = common.open_context(allow_broken_rules=True)
    selected = [find_rule(context.rules, rule_id) for rule_id in ids]
    trials = _run_examples(context, common.at, selected or None)
    return _print_trials(trials, () if selected else context.rules.problems)


@rules.command("lint", short_help="Validate rule packs.")
@click.argument("packs", nargs=-1, required=True, metavar="PACK...")
@common_options(at_option)
def lint(packs: tuple[str, ...], common: CommonOptions) -> int:
    """Validate the format, conditions, examples and fixes of every rule in PACK.

    PACK is a directory or a rule file. Each problem is reported with its file and line. Exits with
    1 if there are problems.
    """
    from advisor.rules.packs import read_pack

    names = {read_pack(Path(pack)).name for pack in packs}
    context = CommonOptions(at=common.at, rules=packs).open_context(allow_broken_rules=True)
    selected = [rule for rule in context.rules.rules if rule.pack in names]
    bundled = {rule.id for rule in context.rules.rules if not rule.pack}
    for rule in selected:
        if (short_id := rule.id.rpartition("/")[2]) in bundled:
            print_status(f"Note: {rule.id} could be confused with the built-in rule {short_id}.")
    return _print_trials(_run_examples(context, common.at, selected), context.rules.problems)


@rules.command("new", short_help="Create a rule from a template.")
@click.argument("rule_id", metavar="ID")
@click.option(
    "--title",
    required=True,
    help="Rule title: one line that describes the problem the rule detects.",
)
@click.option(
    "--pack", default="rules", metavar="DIR", help="Rule pack directory (default: ./rules)."
)
@click.option(
    "--area",
    help="Topic of the new rule, such as etcd (default: derived from the rule ID's prefix).",
)
def new(rule_id: str, title: str, pack: str, area: str | None) -> None:
    """Create a working rule named ID (such as NET-001) for you to edit.

    Also creates pack.yaml if the rule pack does not have one.
    """
    from advisor.actions.dates import parse_date
    from advisor.actions.rules.template import create_rule
    from advisor.store.files import format_path

    folder = Path(pack)
    path = create_rule(rule_id, title, folder, area, parse_date(None))
    print_status(
        f"Wrote {format_path(path)}. Edit the rule, then run: k8s-advisor rules lint "
        f"{format_path(folder)}"
    )


@rules.command("schema", short_help="Print the JSON Schema for rule files.")
def schema() -> None:
    """Print the JSON Schema for rule files, for use in editors."""
    import json

    from advisor.rules.rule_file import build_rule_json_schema

    click.echo(json.dumps(build_rule_json_schema(), indent=2, ensure_ascii=False))


def _run_examples(
    context: api.Context, at: str | None, selected: Sequence[Rule] | None = None
) -> list[RuleTestResult]:
    from advisor.actions.rules.examples import RuleTestRunner

    # Examples depend on support dates, so they default to the date of the bundled data.
    today = context.today if at else context.catalog.as_of
    return list(RuleTestRunner(context.rules, context.catalog, today).run_all(selected))


def _print_rules(rules: Iterable[Rule], output_format: str) -> None:
    from advisor.report.wording.rules import rule_data, rule_lines

    found = list(rules)
    if output_format == "json":
        for rule in found:
            write_json(rule_data(rule))
        return
    if found:
        print_report(join_blocks(rule_lines(found, detect_screen())))
    else:
        print_status("No matching rules.")


def _print_trials(trials: Sequence[RuleTestResult], unusable: Sequence[RuleFileProblem]) -> int:
    """Print each failed example and invalid rule file, and return the exit code."""
    for problem in unusable:
        click.echo(problem.text)
        if problem.hint:
            click.echo(f"  {problem.hint}")
    for trial in trials:
        for text in trial.problems:
            click.echo(f"{trial.rule.file}: {trial.rule.id}: {text}")
    number = len(unusable) + sum(len(trial.problems) for trial in trials)
    examples = format_count(sum(trial.examples for trial in trials), "example")
    print_status(
        f"{format_count(len(trials), 'rule')} with {examples}: {format_count(number, 'problem')}."
    )
    return ExitCode.FINDINGS if number else ExitCode.OK
