"""Describes what an option gives up or gains, as short phrases with a symbol and a color."""

from __future__ import annotations

from collections.abc import Collection
from itertools import compress
from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.decisions.conditions import STACK_GAPS
from advisor.decisions.offers import name_tool
from advisor.model.derived_fields import has_given_tool
from advisor.model.design import is_imported
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.vocabulary import EtcdTopology
from advisor.recommend.ranking.capabilities import describe_losses_briefly
from advisor.report.wording.scenarios import name_failure
from advisor.rules import Finding, Severity
from advisor.scenarios import Outcome, ScenarioChange, ScenarioId
from advisor.text import capitalize_first
from advisor.tui.rendering.outcomes import OUTCOME_SYMBOLS, describe_outcome
from advisor.tui.rendering.theme import ERROR, MUTED, SEVERITY_SYMBOLS, SUCCESS, WARNING

if TYPE_CHECKING:
    from advisor.recommend import OptionRow
    from advisor.tui.decision.state import Previews
    from advisor.tui.questions.question import WizardQuestion

NEW_CLUSTER: Final = "▲ Needs a new cluster"
NO_EXTERNAL_ETCD: Final = "▲ Gives up external etcd"
_STACK_WARNING: Final = f"▲ Uses CloudFormation. {STACK_GAPS}"


def list_consequences(
    row: OptionRow,
    scenarios: Collection[ScenarioId] = tuple(ScenarioId),
    *,
    with_unpriced: bool = True,
) -> list[Content]:
    """List the consequences of an option, worst first, with the changes in ``scenarios``."""
    if row.refused:
        return [Content.styled(f"✖ {row.refused}", ERROR)]
    required = {result.scenario.id for result in row.baseline.scenarios.required}
    changes = [change for change in row.scenario_changes if change.scenario.id in scenarios]
    worse = [change for change in changes if change.worse]
    is_grave = [c.scenario.id in required and c.after.outcome is not Outcome.UNKNOWN for c in worse]
    advice = [finding for finding in row.caused_problems if finding.severity is Severity.ADVICE]
    price_note = capitalize_first(row.price_note)
    losses = []
    if row.removes and row.design and not row.option.written:  # a written drawback is more exact
        losses = describe_losses_briefly(row.baseline.design, row.design)
    phrases = [Content.styled(NEW_CLUSTER, WARNING)] if row.replaces_cluster else []
    if gives_up_external_etcd(row):
        phrases.append(Content.styled(NO_EXTERNAL_ETCD, WARNING))
    phrases += [
        *(Content.styled(f"▲ {loss}", WARNING) for loss in losses),
        *map(_render_scenario_change, compress(worse, is_grave)),
        *(render_finding(each) for each in row.caused_problems if each.severity is Severity.ERROR),
    ]
    if row.needs:
        phrases.append(Content.styled(f"▲ Needs {row.needs}", WARNING))
    if leads_to_stack(row):
        phrases.append(Content.styled(_STACK_WARNING, WARNING))
    phrases += [render_finding(each) for each in row.caused_problems if each not in advice]
    if price_note:
        phrases.append(Content(price_note))
    phrases += [
        *(
            Content.styled(f"▲ Not priced: {charge}", WARNING)
            for charge in row.unpriced
            if with_unpriced
        ),
        *map(_render_scenario_change, worse),
        *map(render_finding, advice),
        *(_render_scenario_change(change) for change in changes if not change.worse),
        *(Content.styled(f"✓ Fixes: {finding.title}", SUCCESS) for finding in row.solved_problems),
    ]
    return list({phrase.plain: phrase for phrase in phrases}.values())


def list_other_changes(row: OptionRow) -> list[Content]:
    """List the new problems that ``list_consequences`` leaves out, and the other settings."""
    named = {finding.rule for finding in row.caused_problems}
    problems = [finding for finding in row.difference.new_problems if finding.rule not in named]
    settings = (f"  {change.describe('→')}" for change in row.dependent_changes)
    return [*map(render_finding, problems), *(Content.styled(text, MUTED) for text in settings)]


def list_standing_findings(question: WizardQuestion, previews: Previews) -> list[Finding]:
    """Return the errors and warnings of the current answer: those that another option resolves."""
    solved = (each for row in previews.rows.values() for each in row.solved_problems)
    findings = {each.rule: each for each in (*question.findings, *solved)}
    grave = (each for each in findings.values() if each.severity is not Severity.ADVICE)
    return sorted(grave, key=lambda finding: finding.severity is not Severity.ERROR)


def has_grave_consequence(row: OptionRow) -> bool:
    """Return whether an option removes or needs something, or adds an error or a warning."""
    has_problem = any(finding.severity is not Severity.ADVICE for finding in row.caused_problems)
    return bool(row.refused or row.removes or row.needs or has_problem or leads_to_stack(row))


def describe_switch(row: OptionRow | None) -> str:
    """Name the other control plane or tool that an option needs; empty if there is none."""
    if row is None or row.design is None or not row.option.switches_to:
        return ""
    before, after = row.baseline.design, row.design
    if before.control_plane.managed != after.control_plane.managed:
        return "needs EKS" if after.control_plane.managed else "leaves EKS"
    if leads_to_stack(row):
        return f"leaves {name_tool(before.provisioner.tool)}"  # "needs CloudFormation" is too wide
    # A tool that is still to be chosen matters only if it changes the architecture.
    moves_etcd = before.etcd.topology != after.etcd.topology and row.path != "etcd.topology"
    matters = is_imported(before) or has_given_tool(before) or moves_etcd
    return f"needs {row.option.switches_to}" if matters else ""


def gives_up_external_etcd(row: OptionRow) -> bool:
    """Return whether an option that is not about the control plane removes the etcd instances."""
    if row.design is None or row.path in ("etcd.topology", "control_plane.managed"):
        return False
    before, after = row.baseline.design.etcd.topology, row.design.etcd.topology
    return before is EtcdTopology.DEDICATED and after is not before


def leads_to_stack(row: OptionRow) -> bool:
    """Return whether an option leaves only the CloudFormation stack that runs kubeadm."""
    after = row.design or row.baseline.design
    return is_self_managed_stack(after) and not is_self_managed_stack(row.baseline.design)


def list_failure_causes(row: OptionRow) -> list[Content]:
    """List each scenario that an option makes worse, with the cause."""
    return [
        Content.styled(f"{symbol} {name_failure(change.scenario)}: {change.cause}", style)
        for change in row.scenario_changes
        for symbol, style in [OUTCOME_SYMBOLS[change.after.outcome]]
        if change.worse
    ]


def summarize_option(row: OptionRow) -> str:
    """Return the cost of an option and its worst consequence, for a single line of text."""
    if row.is_current:
        return f"{row.cost_text}/month, current answer"
    change = f" ({row.change_text})" if row.change_text else ""
    cost = [] if row.refused else [f"{row.cost_text}/month{change}"]
    return " · ".join([*cost, *(phrase.plain for phrase in list_consequences(row)[:1])])


def render_finding(finding: Finding) -> Content:
    """Render the title of a finding after the symbol of its severity."""
    symbol, style = SEVERITY_SYMBOLS[finding.severity]
    return Content.styled(f"{symbol} {finding.title}", style)


def _render_scenario_change(change: ScenarioChange) -> Content:
    outcome, result = change.after.outcome, describe_outcome(change.after)
    if change.is_api_only and not change.worse:  # the workloads' outcome would hide the gain
        outcome = change.after.api.outcome
        result = f"API {'survives' if outcome is Outcome.UNAFFECTED else outcome.value}"
    elif outcome is Outcome.DEGRADED:  # too vague without its cause
        result = change.cause
    symbol, style = OUTCOME_SYMBOLS[outcome]
    return Content.styled(f"{symbol} {name_failure(change.scenario)}: {result}", style)
