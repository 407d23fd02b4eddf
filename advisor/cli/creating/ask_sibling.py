"""``ask --sibling``: start the design of another environment."""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from typing import TYPE_CHECKING, NamedTuple

import click

from advisor.cli.common import report_gaps
from advisor.cli.creating.new import adapt_design
from advisor.cli.output import print_status

if TYPE_CHECKING:
    from advisor.actions.company_defaults import DefaultsByEnvironment
    from advisor.actions.loading.cluster import Cluster
    from advisor.model.design import Design

sibling_option = click.option(
    "--sibling",
    metavar="ENVIRONMENT[:FACTOR]",
    help="Derive a new design for staging or development that runs FACTOR times the workload "
    "(default: 0.5 or 0.25, and 1 with --load or --workload). It asks for its own account, roles, "
    "VPC and domain.",
)


class StartedSibling(NamedTuple):
    """An unsaved sibling, and what it was derived from."""

    cluster: Cluster
    original: Design
    """The cluster's design, with any workload that the command states."""
    sibling: Design
    defaults: DefaultsByEnvironment


def start_sibling(
    cluster: Cluster,
    text: str,
    name: str | None,
    workload: str | None,
    manifests: Sequence[str],
    *,
    no_defaults: bool,
) -> StartedSibling:
    """Derive the sibling that ``text`` asks for."""
    from advisor.actions import sibling as siblings
    from advisor.actions.company_defaults import load_defaults
    from advisor.actions.saved_designs import SavedDesigns
    from advisor.model.design import is_imported
    from advisor.recommend.context import DerivationContext
    from advisor.store.designs import DesignStore

    if is_imported(cluster.design):  # what was not read is missing from the sibling too
        report_gaps(cluster)
    context, store = cluster.context, DesignStore()
    request = siblings.parse_sibling_request(text, has_own_workload=bool(workload or manifests))
    name = name or siblings.suggest_sibling_name(cluster.design, request.environment)
    SavedDesigns(store).require_free_name(name)
    defaults = {} if no_defaults else load_defaults(context)
    original = adapt_design(cluster.design, None, workload, manifests, takes_newest_version=False)
    derivation = DerivationContext(context.evaluate, context.catalog, context.rules)
    sibling = siblings.create_sibling(original, name, request, store, derivation, defaults)
    return StartedSibling(cluster, original, sibling, defaults)


def print_sibling_notes(start: StartedSibling, saved: Design) -> None:
    """Say what the saved sibling runs, what it still needs, and how to compare it."""
    from advisor.actions.sibling import list_default_notes, list_unanswered_questions
    from advisor.report.wording.siblings import describe_sibling, describe_unanswered_questions

    print_status(describe_sibling(start.original, saved))
    for note in list_default_notes(saved, start.defaults):
        print_status(note)
    if questions := list_unanswered_questions(start.original, saved):
        answers = " ".join(f"--answer {question.id}=VALUE" for question in questions)
        print_status(describe_unanswered_questions(start.original, questions))
        print_status(f"To set them, run: k8s-advisor ask {saved.name} --no-input {answers}")
    reference = shlex.quote(start.cluster.reference)
    print_status(f"To compare them, run: k8s-advisor compare {reference} {saved.name}")


def print_kept_account(before: Design, after: Design) -> None:
    """Point to ``--sibling`` if only the environment of a design with an account has changed."""
    from advisor.report.wording.siblings import describe_kept_account

    if warning := describe_kept_account(before, after):
        print_status(warning)
