"""Look up rules and checks by ID, keyword, area and severity."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from advisor.errors import (
    NotFoundError,
    did_you_mean,
    find_similar_names,
)
from advisor.model.text import printable
from advisor.rules import Rule, RuleBook
from advisor.rules.search import search_rules

if TYPE_CHECKING:
    from advisor.actions.loading.cluster import Cluster


def find_catalog_entry(book: RuleBook, rule_id: str, cluster: Cluster | None = None) -> Rule:
    """Return the rule or check with this ID in any case, or raise ``NotFoundError``.

    The checks of a plug-in are found among the findings of ``cluster``.
    """
    wanted = rule_id.strip()
    try:
        return book.rule(wanted)
    except NotFoundError:
        from advisor.actions.rules.catalog import describe_finding, load_checks  # loads importers

    if check := load_checks().get(wanted.upper()):
        return check
    if cluster:
        for finding in cluster.evaluation.findings.fired:
            if finding.rule.upper() == wanted.upper():
                return describe_finding(finding)
    raise NotFoundError(
        f"Cannot find rule {printable(rule_id)!r}.",
        hint=_suggest_rules(_list_entries(book), wanted),
    )


def find_rule(book: RuleBook, rule_id: str) -> Rule:
    """Return the rule with this ID, for a command that needs a rule file."""
    entry = find_catalog_entry(book, rule_id)
    if not entry.has_condition:
        raise NotFoundError(
            f"{entry.id} is a built-in check, which has no rule file.",
            hint=f"Run: k8s-advisor explain {entry.id}",
        )
    return entry


def search_catalog(book: RuleBook, query: str) -> list[Rule]:
    """Return the rules and checks that match ``query``, best match first."""
    entries, wanted = _list_entries(book), query.strip().upper()
    named = [entry for entry in entries if wanted in (entry.id, *entry.aliases)]
    # Rules come first because they apply to every format.
    matches = sorted(search_rules(entries, query), key=lambda entry: not entry.has_condition)
    return [*named, *(entry for entry in matches if entry not in named)]


def filter_rules(
    book: RuleBook, *, area: str | None, severity: str | None, fixable: bool
) -> list[Rule]:
    """Return the rules and checks that match all given filters."""
    entries = _list_entries(book)
    if area is not None:
        _validate_area(area, entries)
    return [
        rule
        for rule in entries
        if area in (None, rule.area)
        and severity in (None, rule.severity.value)
        and (rule.fix or not fixable)
    ]


def _list_entries(book: RuleBook) -> list[Rule]:
    from advisor.actions.rules.catalog import list_catalog  # loads importers

    return list_catalog(book)


def _validate_area(area: str, entries: Sequence[Rule]) -> None:
    """Raise ``NotFoundError`` if no rule belongs to ``area``."""
    areas = sorted({rule.area for rule in entries})
    if area not in areas:
        hint = did_you_mean(area, areas, otherwise=f"Areas: {', '.join(areas)}.")
        raise NotFoundError(f"Unknown rule area {printable(area)!r}.", hint=hint)


def _suggest_rules(entries: Sequence[Rule], wanted: str) -> str:
    if any(rule.id.startswith(f"{wanted.upper()}-") for rule in entries):
        return f"List the rules with this prefix: k8s-advisor rules search {wanted.upper()}-"
    rules = {rule.id.lower(): rule for rule in entries}
    close = [rules[each] for each in find_similar_names(wanted, rules)]
    word = wanted.lower()
    titled = [rule for rule in entries if len(word) > 2 and word in rule.title.lower()]
    found = (titled or close)[:3]
    if found:
        return f"Did you mean {' or '.join(f'{rule.id} ({rule.title})' for rule in found)}?"
    return "Rule IDs look like ETCD-001. Run k8s-advisor check to list the findings for a design."
