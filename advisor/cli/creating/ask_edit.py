"""Applies the answers of ``ask``, and prints what has followed from them."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple

import click

from advisor.actions.recommend import fix_answers
from advisor.changes.transition import list_irreversible_changes
from advisor.cli.creating.ask_sibling import print_kept_account
from advisor.cli.creating.dialogue import print_manual_answers
from advisor.cli.output import detect_screen, print_status
from advisor.model.design import Design, cluster_exists, is_imported
from advisor.recommend import Accepted, Difference
from advisor.recommend.acceptance import MISSED
from advisor.recommend.concessions import describe_changed_concessions
from advisor.report.changes.difference import format_difference, format_fix_command
from advisor.report.wording import recommendations
from advisor.session import Session
from advisor.text import lower_first_word


class AppliedAnswers(NamedTuple):
    """What a run has set."""

    fields: set[str]
    """Those of ``--answer``. The dialogue adds its own."""
    reasons: dict[str, str]
    """Why other fields have changed, by their path."""
    accepted: Accepted | None
    irreversible: tuple[str, ...] = ()
    """The fields of an import that need a new cluster. The verdict on its files reports them."""


def apply_answers(
    session: Session, pairs: list[tuple[str, str]], recommended: bool, keep_answers: bool
) -> AppliedAnswers:
    """Set the answers, and accept the recommendations for the rest if that was asked for."""
    opened = session.design
    answered = fix_answers(session, pairs, session.catalog)
    running = session.running_design if cluster_exists(opened) else None
    fields = list_irreversible_changes(running, opened, session.design, session.catalog)
    if not is_imported(opened):
        print_new_cluster_warning(session, fields)
        fields = ()
    print_manual_answers(session, opened)
    reasons = recommendations.explain_side_effects(opened, session.design, answered)
    if not recommended:
        return AppliedAnswers(answered, reasons, None, fields)
    accepted = session.find_best_design(keep_answers=keep_answers, since=opened)
    session.replace(accepted.design, "Accept all recommendations")
    advised = recommendations.explain_recommendations(accepted.applied)
    if not keep_answers:
        advised = recommendations.mark_replaced_answers(advised, opened, accepted.design)
    return AppliedAnswers(answered, advised | reasons, accepted, fields)


def print_new_cluster_warning(session: Session, fields: Collection[str]) -> None:
    """Warn that the running cluster cannot take the changes of ``fields``, if there are any."""
    running, design = session.running_design, session.design
    if fields and running and running.name == design.name:  # a renamed copy is another cluster
        text = recommendations.describe_irreversible_changes(running, design, fields)
        print_status(f"Warning: {lower_first_word(text)}")


def print_difference(
    session: Session, before: Design, applied: AppliedAnswers, reference: str
) -> None:
    """Print what the run has changed."""
    difference = Difference(session.evaluate(before), session.evaluation)
    lines = format_difference(difference, detect_screen(), applied.fields, applied.reasons)
    if command := format_fix_command(difference.new_problems, session.rules, reference):
        lines.append(f"  Automatic fix: {command}")
    if lines:
        click.echo("\n".join(lines))
    print_remaining_advice(applied)
    if lines:
        click.echo()


def print_remaining_advice(applied: AppliedAnswers) -> None:
    """Print the needs that accepting has met, and the recommendations that it has left out."""
    if (accepted := applied.accepted) is None:
        return
    met_needs = [departure for departure in accepted.applied if departure.current_label == MISSED]
    texts = [recommendations.describe_departure(departure) for departure in met_needs]
    texts += (f"Not applied: {recommendations.describe_departure(d)}" for d in accepted.skipped)
    if not (accepted.applied or accepted.skipped):
        texts.append("Every architecture question has its fixed or recommended answer.")
    for text in texts:
        click.echo("\n".join(detect_screen().wrap(text, hanging="  ")))


def print_cautions(
    before: Design,
    after: Design,
    reference: str,
    applied: AppliedAnswers,
    *,
    is_preset: bool,
) -> None:
    """Print what the list of changes does not say: their cause, or the care that they need."""
    for note in describe_changed_concessions(before, after):
        print_status(note)
    if not is_preset:  # a preset gets the defaults of the environment that it ends up with
        print_kept_account(before, after)
    if stale := recommendations.describe_stale_requests(before, after, reference):
        print_status(stale)
    disruptive = recommendations.describe_changes_for_running_cluster(before, after, applied.fields)
    if disruptive and applied.accepted and not is_preset:
        print_status(disruptive)
