"""``explain``: show what a rule checks, and why it does or does not fire."""

from __future__ import annotations

from typing import TYPE_CHECKING

import click
from click.shell_completion import CompletionItem

from advisor.cli.common import CommonOptions, cluster_options, input_data
from advisor.cli.options import (
    DESIGN,
    color_option,
    format_option,
)
from advisor.cli.output import (
    detect_screen,
    print_report,
    write_json,
)

if TYPE_CHECKING:
    from advisor.api import Cluster
    from advisor.evaluate import Evaluation


class _RuleIdType(click.ParamType[str]):
    """A click parameter type for rule IDs."""

    name = "rule"

    def shell_complete(
        self, ctx: click.Context, param: click.Parameter, incomplete: str
    ) -> list[CompletionItem]:
        """Complete rule IDs from the file names, which avoids parsing the rules."""
        from advisor.resources import find_bundled_directory

        names = sorted(
            path.stem.split("-") for path in find_bundled_directory("rules").glob("*/*.yaml")
        )
        ids = ["-".join(parts[:2]) for parts in names]
        return [CompletionItem(each) for each in ids if each.startswith(incomplete.upper())]


@click.command("explain", short_help="Explain a rule and its result for a design.")
@click.argument("rule", type=_RuleIdType())
@click.argument("design", required=False, type=DESIGN)
@format_option
@color_option
@cluster_options("explain")
def explain(rule: str, design: str | None, output_format: str, common: CommonOptions) -> None:
    """Show the condition, inputs, rationale, remediation and sources of RULE.

    RULE is the ID of any finding, including those about files and Kubernetes objects.

    With DESIGN, also show the input values, which clauses of the condition are true, and whether
    the design passes, has a finding or lacks a required value.
    """
    from advisor.actions.rules.lookup import find_catalog_entry
    from advisor.report.rule_explanation import explain as explain_rule
    from advisor.report.rule_explanation import explanation_data, explanation_text

    cluster = common.load(design) if design is not None else None
    context = cluster.context if cluster else common.open_context()
    rules = context.rules
    entry = find_catalog_entry(rules, rule, cluster)
    evaluation = None
    if cluster:
        evaluation = _evaluate(cluster) if entry.has_condition else cluster.evaluation
    explanation = explain_rule(rules, entry, evaluation)
    if output_format == "json":
        data = explanation_data(explanation, evaluation, design or "")
        write_json(data | input_data(cluster) if cluster else data)
    else:
        print_report(explanation_text(explanation, evaluation, design or "", detect_screen()))


def _evaluate(cluster: Cluster) -> Evaluation:
    """Return the evaluation with the facts that ``check`` gives the rules."""
    from advisor.actions.loading.pending_pods import add_pending_pods

    context = cluster.context
    evaluation = context.evaluate(context.apply_environment(cluster.design))
    verdict = cluster.scheduling
    evaluation = add_pending_pods(evaluation, verdict, context) if verdict else evaluation
    return cluster.adapt_remedies(cluster.add_object_findings(evaluation))
