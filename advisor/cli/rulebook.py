"""What the ``rules`` commands do."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date
from pathlib import Path
from typing import Final

import click

from advisor.actions.rule_tests import Trial, Trials
from advisor.cli.context import AppContext
from advisor.cli.options import (
    Judging,
    day,
)
from advisor.cli.output import say, write_json
from advisor.errors import (
    AdvisorError,
    ExitCode,
    NotFoundError,
    StorageError,
    did_you_mean,
    nearest,
)
from advisor.model.text import printable, scalar_text
from advisor.report.rules import rule_data, rule_lines, stats_data, stats_lines
from advisor.report.text import count
from advisor.rules import BROKEN_RULE, Problem, Rule, RuleBook
from advisor.rules.packs import MANIFEST, read_pack
from advisor.rules.rule_file import ID, MAX_TITLE, WORD
from advisor.store.files import shown, slug, write_file


def open_book(packs: Sequence[str]) -> RuleBook:
    """The bundled rules and those of all packs."""
    return AppContext.open(judging=Judging(tuple(packs), lenient=True)).rules


def print_rules(rules: Iterable[Rule], output_format: str) -> None:
    """A list of rules on stdout."""
    found = list(rules)
    if output_format == "json":
        for rule in found:
            write_json(rule_data(rule))
        return
    for line in rule_lines(found):
        click.echo(line)
    if not found:
        say("No rule is like that.")


def check_area(area: str, book: RuleBook) -> None:
    """Raise ``NotFoundError`` for an area that no rule is of."""
    areas = sorted({rule.area for rule in book.rules})
    if area not in areas:
        hint = did_you_mean(area, areas, otherwise=f"Areas: {', '.join(areas)}.")
        raise NotFoundError(f"No rule is of an area {printable(area)!r}.", hint=hint)


def print_stats(packs: Sequence[str], output_format: str, at: str | None) -> None:
    """The rules in numbers on stdout."""
    context = AppContext.open(at, judging=Judging(tuple(packs), lenient=True))
    stats = stats_data(context.rules, list(_trials(context, at).all()))
    if output_format == "json":
        write_json(stats)
        return
    for line in stats_lines(stats):
        click.echo(line)


def test_rules(ids: Sequence[str], packs: Sequence[str], at: str | None) -> int:
    """Try rules, print what fails, and give the exit code."""
    context = AppContext.open(at, judging=Judging(tuple(packs), lenient=True))
    wanted = [find_rule(context.rules, each) for each in ids] or None
    unusable = context.rules.problems if wanted is None else ()
    return _report(list(_trials(context, at).all(wanted)), unusable)


def lint_packs(packs: Sequence[str], at: str | None) -> int:
    """Check packs, print what is wrong with them, and give the exit code."""
    names = {read_pack(Path(each)).name for each in packs}
    context = AppContext.open(at, judging=Judging(tuple(packs), lenient=True))
    own = [rule for rule in context.rules.rules if rule.pack in names]
    bundled = {rule.id for rule in context.rules.rules if not rule.pack}
    for rule in own:
        if rule.id.rpartition("/")[2] in bundled:
            say(f"Note: {rule.id} is easily taken for the bundled {rule.id.rpartition('/')[2]}.")
    return _report(list(_trials(context, at).all(own)), context.rules.problems)


def _trials(context: AppContext, at: str | None) -> Trials:
    # Examples speak of ends of support: they hold on the day of the data they were written for.
    today = day(at) if at else context.catalog.as_of
    return Trials(context.rules, context.catalog, today)


def _report(trials: Sequence[Trial], unusable: Sequence[Problem]) -> int:
    for problem in unusable:
        click.echo(problem.text)
        if problem.hint:
            click.echo(f"  {problem.hint}")
    for trial in trials:
        for text in trial.problems:
            click.echo(f"{trial.rule.file}: {trial.rule.id}: {text}")
    number = len(unusable) + sum(len(trial.problems) for trial in trials)
    examples = count(sum(trial.examples for trial in trials), "example")
    say(f"{count(len(trials), 'rule')} with {examples}: {count(number, 'problem')}.")
    return ExitCode.FINDINGS if number else ExitCode.OK


_MANIFEST: Final = """\
name: {name}
version: 0.1.0
about: What we ask of our clusters.
"""

_RULE: Final = """\
id: {id}
title: {title}
severity: warning        # error: it is refused or cannot work; warning: it fails some day; advice
area: {area}
applies_to: [any]        # kops, eks, capa (other control planes of your own), or any
since: 0.1.0
# CEL; true makes a finding. k8s-advisor schema lists the fields of a design.
when: >-
  design.goals.environment == "production" && design.control_plane.count == 1
# Each placeholder is CEL, too.
message: "{{design.control_plane.count}} control-plane node in production"
why: Say what happens, and give numbers.
remedy: Say what to do.
fix:                     # leave it out where the remedy is no change of the design
  control_plane.count: 3
sources:
  - {{ref: "where you know it from", seen: {today}}}
examples:                # they are the test of the rule: k8s-advisor rules test
  fires:
    - {{preset: ha-kops, set: {{control_plane.count: 1}}}}
  quiet:
    - {{preset: ha-kops}}
"""


def write_rule(rule_id: str, title: str, pack: str, area: str | None) -> None:
    """Write the file of a new rule, and the manifest of its pack where there is none.

    Raises:
        AdvisorError: the id, title or area cannot be, or the file exists.
        StorageError: the disk refused.
    """
    area = area or re.split(r"[\d-]", rule_id)[0].lower()
    if not ID.fullmatch(rule_id):
        raise AdvisorError(f"{rule_id!r} is no id for a rule.", hint="Ids read like NET-001.")
    if not WORD.fullmatch(area):
        raise AdvisorError(f"--area: {area!r} is not a lower-case word.")
    if not title.strip() or len(title) > MAX_TITLE or not title.isprintable():
        raise AdvisorError(f"--title: one line of at most {MAX_TITLE} characters.")
    folder = Path(pack)
    _refuse_taken(folder, rule_id)
    path = folder / area / f"{rule_id}-{slug(title)[:50].strip('-')}.yaml"
    today: date = day(None)
    text = _RULE.format(
        id=rule_id, title=scalar_text(title.strip()), area=area, today=today.isoformat()
    )
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise StorageError(f"{shown(path.parent)} cannot be made: {error.strerror}.") from None
    if not (folder / MANIFEST).exists():
        name = slug(folder.resolve().name)[:31].strip("-")
        write_file(folder / MANIFEST, _MANIFEST.format(name=name))
    write_file(path, text)
    say(f"Written to {shown(path)}. Change it, then: k8s-advisor rules lint {shown(folder)}")


def _refuse_taken(folder: Path, rule_id: str) -> None:
    taken = sorted(folder.glob(f"*/{rule_id}-*.yaml"))
    if taken:
        raise AdvisorError(
            f"{shown(taken[0])} has this id already.", hint="Ids are never used again."
        )


def find_rule(book: RuleBook, rule_id: str) -> Rule:
    """The rule of that id, whatever its case.

    Raises:
        NotFoundError: there is none; the hint names what is similar, by id or by title.
    """

    try:
        return book.rule(rule_id.strip())
    except NotFoundError:
        raise NotFoundError(
            f"There is no rule {printable(rule_id)!r}.", hint=_similar(book, rule_id.strip())
        ) from None


def _about_files() -> frozenset[str]:
    """What the ids of findings about a file of another tool start with."""
    from advisor.formats.sources import SOURCES

    return frozenset({"FILE", *(source.prefix for source in SOURCES.values())})


def _similar(book: RuleBook, wanted: str) -> str:

    if wanted.upper() == BROKEN_RULE:
        return "ADV-000 is the finding about a rule file that cannot be used; check names the file."
    if wanted.upper().partition("-")[0] in _about_files():
        return "It is a finding about a file, not about a design: check FILE says what to do."
    if any(rule.id.startswith(f"{wanted.upper()}-") for rule in book.rules):
        return f"Name one of them: k8s-advisor rules search {wanted.upper()}-"
    rules = {rule.id.lower(): rule for rule in book.rules}
    close = [rules[each] for each in nearest(wanted, rules)]
    word = wanted.lower()
    titled = [rule for rule in book.rules if len(word) > 2 and word in rule.title.lower()]
    found = (titled or close)[:3]
    if found:
        return f"Did you mean {' or '.join(f'{rule.id} ({rule.title})' for rule in found)}?"
    return "Ids read like ETCD-001; check lists those that fire on a design."
