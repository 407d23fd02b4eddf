"""The effects of a change on the whole cluster, with which each notice and script opens."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from functools import lru_cache

from advisor.catalog import Catalog
from advisor.changes.losses import Loss, LossKind
from advisor.changes.transition import Transition
from advisor.changes.update_behavior import FieldUpdate
from advisor.resources import find_bundled_directory
from advisor.rules import Finding, RuleBook
from advisor.rules.engine import build_rule_environment
from advisor.rules.facts import Facts
from advisor.text import lower_first_word


def find_risks(transition: Transition) -> tuple[Finding, ...]:
    """Return the findings of the ``ONE-`` rules on a change that the tool would carry out.

    They go into a folder's files, so neither the day nor the user's rule packs may affect them.
    The table of update behaviors decides what a tool rejects.
    """
    rules = _load_change_rules(transition.catalog)
    after = transition.after.model_copy(update={"waivers": ()})
    facts = Facts.of(after, date.min, assumed=after.origin.assumed).after(transition.before)
    fired = rules.evaluate(facts, after.provisioner.tool).fired
    return tuple(finding for finding in fired if not rules.rule(finding.rule).refused_by)


@lru_cache(maxsize=1)
def _load_change_rules(catalog: Catalog) -> RuleBook:
    folder = find_bundled_directory("rules") / "one"
    return RuleBook.load([folder], build_rule_environment(catalog), strict=True)


def describe_disruptions(
    risks: Sequence[Finding], updates: Sequence[FieldUpdate], losses: Sequence[Loss]
) -> Iterator[str]:
    """Yield a clause for each of ``risks``, and for what happens to the control plane."""
    for finding in risks:
        yield f"{lower_first_word(finding.title)} ({finding.rule})"
    if any(update.replaces_control_plane for update in updates):
        yield "control plane or etcd instances are replaced"
    yield from (loss.message for loss in losses if loss.kind is LossKind.API_DOWNTIME)
