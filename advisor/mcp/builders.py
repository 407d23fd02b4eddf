"""Condense the results of the application layer into the responses of the MCP tools.

Paths in a response are relative to ``root``, the directory that the server may read.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from typing import Any

from advisor import api
from advisor.actions.editing.fact_lookup import open_cluster_facts
from advisor.actions.editing.rollout_risks import NEEDS_UPGRADE_PLAN
from advisor.actions.fix.advise import explain_unwritable_fix
from advisor.actions.fix.repair import Repair, UnfixedFinding, offer_fix
from advisor.actions.whatif import FailureResult
from advisor.availability import DowntimeBreakdown
from advisor.changes.losses import describe_loss
from advisor.compare import sum_siblings
from advisor.errors import NotFoundError
from advisor.mcp import responses
from advisor.model.text import printable
from advisor.recommend import Advice, OptionRow, choose_design
from advisor.report.cost.estimate import describe_line
from advisor.report.failures.availability import get_downtime_estimates
from advisor.report.failures.rescheduling import rescheduling_data
from advisor.report.rule_explanation import explain
from advisor.report.summary.comparison_explanation import serialize_explanations
from advisor.report.wording.controls import controls_data
from advisor.report.wording.downtime import NO_WORKERS, format_headline
from advisor.report.wording.findings import summarize_finding_counts
from advisor.report.wording.gaps import describe_gaps
from advisor.report.wording.open_needs import describe_open_needs
from advisor.report.wording.rules import format_source, list_remediations
from advisor.report.wording.scenarios import describe_change
from advisor.report.wording.scheduling import verdict_data
from advisor.report.wording.siblings import describe_combined_cost
from advisor.report.wording.totals import describe_total, describe_totals, total_data
from advisor.rules import Rule, Severity, select_findings_with_questions
from advisor.session import Session
from advisor.text import capitalize_first, format_count

_MAX_SEARCH_RESULTS = 10


def build_check_response(results: Sequence[api.CheckResult], root: Path) -> responses.CheckResponse:
    """Group the findings of one or more clusters by severity."""
    clusters = [result.cluster for result in results]
    findings: dict[Severity, list[responses.FindingSummary]] = {each: [] for each in Severity}
    summaries, open_questions = [], []
    controls: list[dict[str, Any]] = []
    for result in results:
        cluster = result.cluster
        label = cluster.input.label if len(clusters) > 1 else cluster.address
        for severity, finding in _summarize_findings(result, root):
            findings[severity].append(finding.model_copy(update={"cluster": label or None}))
        prefix = f"{label}: " if len(clusters) > 1 else ""
        summaries.append(prefix + summarize_finding_counts(cluster.evaluation.findings))
        controls += (row | {"cluster": label or None} for row in controls_data(cluster.evaluation))
        open_questions += [
            finding.question for finding in select_findings_with_questions(result.not_evaluated)
        ]
    return responses.CheckResponse(
        design=", ".join(each.name for each in clusters),
        as_of=clusters[0].context.today.isoformat(),
        summary=" | ".join(summaries),
        errors=findings[Severity.ERROR],
        warnings=findings[Severity.WARNING],
        advice=findings[Severity.ADVICE],
        questions=list(dict.fromkeys(open_questions)),
        controls=controls,
        clusters=[c.input.label for c in clusters if c.address or len(clusters) > 1],
        scheduling=_describe_scheduling(clusters[0]) if len(clusters) == 1 else None,
        **_describe_input(root, *clusters),
    )


def build_cost_response(
    loaded: api.Cluster, estimate: api.CostResult, section: str | None, root: Path
) -> responses.CostResponse:
    """Sum the cost by category, and list the line items of ``section``."""
    evaluation, bill, usage = estimate.evaluation, estimate.bill, estimate.usage
    sums = {str(name): f"{usd:f}" for name, usd in bill.by_category().items()}
    if section is not None and section not in sums:
        raise NotFoundError(
            f'Unknown cost category "{printable(section)}".',
            hint=f"Valid values for section: {', '.join(sums)}.",
        )
    lines = [line for line in bill.lines if str(line.category) == section]
    return responses.CostResponse(
        **_describe_input(root, loaded),
        design=evaluation.design.name,
        as_of=evaluation.today.isoformat(),
        region=bill.region,
        usd_month=f"{bill.total:f}",
        usd_month_assumed=f"{usage.assumed:f}",
        usd_month_if_busy=f"{usage.stated + usage.busy:f}",
        unpriced_lines=len(bill.unpriced),
        **_build_cost_qualifiers(total_data(bill)),
        cost_notes=describe_total(bill),
        oldest_price=bill.oldest_price_date or None,
        sections=sums,
        scheduling=_describe_scheduling(loaded),
        lines=[
            responses.CostLine(
                what=f"{line.resource}: {describe_line(line)}",
                usd=_format_usd(line.amount),
                formula=line.formula,
                kind=line.provenance.kind.value if line.provenance else line.reason,
                as_of=line.provenance.as_of if line.provenance else "",
            )
            for line in lines
        ],
    )


def build_availability_response(
    loaded: api.Cluster, root: Path, *, causes: bool
) -> responses.AvailabilityResponse:
    """Summarize the downtime estimates, and on request their causes."""
    evaluation = loaded.evaluation
    target = evaluation.design.goals.availability_percent
    serving = evaluation.availability.serving
    outcome = serving.estimate.within(target / 100).outcome.value if serving.applies else None
    found = {
        name: _summarize_downtime(answer, causes=causes)
        for name, answer in get_downtime_estimates(evaluation).items()
    }
    return responses.AvailabilityResponse(
        **_describe_input(root, loaded),
        design=evaluation.design.name,
        as_of=evaluation.today.isoformat(),
        workload_downtime=format_headline(evaluation.availability),
        target_percent=target,
        target=outcome,
        api=found["api"],
        serving=found["serving"],
        state=found["state"],
    )


def build_compare_response(
    loaded: Sequence[api.Cluster], result: api.ComparisonResult, root: Path
) -> responses.CompareResponse:
    """List each figure with one value per design."""
    evaluations = result.comparison.evaluations
    verdict = choose_design(evaluations, result.names)
    cost_notes = describe_totals(result.names, [each.bill for each in evaluations])
    if combined := sum_siblings(evaluations):
        cost_notes.append(describe_combined_cost(combined))
    explanations = serialize_explanations(evaluations, result.names)
    return responses.CompareResponse(
        recommended=None if verdict.winner is None else result.names[verdict.winner],
        reason=verdict.reason,
        explanation=[text for each in explanations for text in each["text"]],
        scenarios=[
            {r.scenario.id.value: r.outcome.value for r in evaluation.scenarios if not r.survived}
            for evaluation in evaluations
        ],
        designs=[each.design.name for each in evaluations],
        as_of=loaded[0].context.today.isoformat(),
        usd_month=[f"{each.bill.total:f}" for each in evaluations],
        lower_bound=[each.bill.is_lower_bound for each in evaluations],
        cost_notes=cost_notes,
        workload_downtime=[format_headline(each.availability) for each in evaluations],
        api_minutes=[round(each.availability.api.own.base, 3) for each in evaluations],
        serving_minutes=[
            _get_design_dependent_minutes(each.availability.serving) for each in evaluations
        ],
        errors=list(result.error_counts),
        warnings=[each.findings.count(Severity.WARNING) for each in evaluations],
        **_describe_input(root, *loaded),
        differences=[
            responses.DecisionDifference(
                question=each.title,
                field=each.path,
                answers=list(each.answers),
                one_way=bool(each.one_way),
            )
            for each in result.differences
            if all(each.answers)
        ],
    )


def build_recommend_response(
    loaded: api.Cluster, result: api.RecommendationResult, question: str | None, root: Path
) -> responses.RecommendResponse:
    """List the recommended changes, and the options of ``question``."""
    changed = {(departure.decision, departure.pool) for departure in result.departures}
    changes = [a for a in result.advice if (a.decision, a.pool) in changed]
    confirmed = [a for a in result.advice if a.recommendation and a.recommendation.is_current]
    return responses.RecommendResponse(
        **_describe_input(root, loaded),
        design=loaded.name,
        as_of=loaded.context.today.isoformat(),
        changes=[_summarize_advice(advice) for advice in changes],
        confirmed=[_name_question(advice) for advice in confirmed],
        asked=_summarize_advice(result.advise_on(question), with_options=True)
        if question
        else None,
    )


def build_scenarios_response(
    loaded: api.Cluster, drains: dict[str, Any] | None, root: Path
) -> responses.WhatIfResponse:
    """Report the outcome of every failure scenario, and node drains if they were simulated."""
    return responses.WhatIfResponse(
        **_describe_input(root, loaded),
        design=loaded.name,
        as_of=loaded.context.today.isoformat(),
        lost=[],
        states=[],
        weakest_now=[],
        would_have_helped=[],
        scenarios=[
            responses.ScenarioSummary(
                id=result.scenario.id.value,
                outcome=result.outcome.value,
                cause=result.workloads.cause or result.api.cause,
            )
            for result in loaded.design_evaluation.scenarios
        ],
        drain=drains,
    )


def build_whatif_response(
    loaded: api.Cluster, result: FailureResult, drains: dict[str, Any] | None, root: Path
) -> responses.WhatIfResponse:
    """Report the effects of a failure, and what would have helped."""
    evaluation, found = loaded.design_evaluation, result.impact
    return responses.WhatIfResponse(
        **_describe_input(root, loaded),
        design=evaluation.design.name,
        as_of=evaluation.today.isoformat(),
        lost=[part.name for part in found.lost],
        states=[
            responses.ServiceState(what=each.name, works=each.works, why=each.said)
            for each in found.states
        ],
        assumptions=list(found.assessment.assumptions),
        weakest_now=[part.name for part in found.next_losses],
        scheduling=rescheduling_data(found.rescheduling) if found.rescheduling else None,
        drain=drains,
        would_have_helped=[
            responses.Mitigation(
                what=each.title,
                changes=dict(each.changes),
                usd=f"{each.usd:f}" if each.usd_known else "unknown",
                cautions=[loss.message for loss in each.losses],
            )
            for each in result.find_mitigations()
        ],
    )


def build_explain_response(
    definition: Rule, loaded: api.Cluster | None, context: api.Context, root: Path
) -> responses.ExplainResponse:
    """Describe a rule, with its result and fix if there is a cluster."""
    session, evaluation = None, None
    if loaded and definition.has_condition:
        session = Session(loaded.design, context.evaluate)
        evaluation = loaded.add_object_findings(session.evaluation)
    elif loaded:
        evaluation = loaded.evaluation
    on = explain(context.rules, definition, evaluation).on_design
    fix = (
        offer_fix(session, context.rules, on.finding, open_cluster_facts(loaded))
        if loaded and session and on and on.finding and on.finding.position is None
        else None
    )
    made = fix.manual_fix if isinstance(fix, UnfixedFinding) else fix
    not_fixed = explain_unwritable_fix(loaded, definition.id) if loaded and made else None
    if made and isinstance(fix, UnfixedFinding):
        not_fixed = not_fixed or fix.reason
    input_fields = _describe_input(root, loaded) if loaded else {}
    return responses.ExplainResponse(
        id=definition.id,
        title=definition.title,
        severity=definition.severity.value,
        why=" ".join(definition.why.split()),
        remedy=on.remedy
        if on
        else " ".join(capitalize_first(text) for _, text in list_remediations(definition)),
        sources=[format_source(each) for each in definition.sources],
        **input_fields,
        verdict=on.verdict.value if on else None,
        reason=on.reason if on else None,
        fix=dict(made.edits) if made else None,
        usd=_format_usd(made.effect.usd) if made else None,
        not_fixed=not_fixed,
    )


def build_search_response(rules: Sequence[Rule]) -> responses.SearchRulesResponse:
    """List the best matches, and count all of them."""
    matches = [
        responses.RuleMatch(id=rule.id, title=rule.title, severity=rule.severity.value)
        for rule in rules[:_MAX_SEARCH_RESULTS]
    ]
    return responses.SearchRulesResponse(rules=matches, total=len(rules))


def build_upgrade_response(
    loaded: api.Cluster, data: Mapping[str, Any], step: int | None, root: Path
) -> responses.UpgradeResponse:
    """Condense the JSON form of an upgrade plan. Only ``step`` keeps its commands."""
    if step is not None and not 1 <= step <= len(data["steps"]):
        raise NotFoundError(
            f"Invalid step {step}: the plan has {format_count(len(data['steps']), 'step')}."
        )
    effort = data["effort"]
    return responses.UpgradeResponse(
        **_describe_input(root, loaded),
        design=data["design"],
        as_of=data["today"],
        start=data["from"],
        end=data["to"],
        advice=effort["advice"],
        walk_hours=effort["walk_hours"],
        new_cluster_hours=effort["new_cluster_hours"],
        new_cluster_usd=f"{effort['new_cluster_usd']:.2f}",
        manual_steps=[
            responses.ManualUpgradeStep.model_validate(each) for each in data["manual_steps"]
        ],
        breaks=[responses.BreakingChange.model_validate(each) for each in data["before"]],
        removed_apis=_relate_files(data["manifests"], root),
        blocking_pdbs=_relate_files(data["blocking_pdbs"], root),
        unreadable_manifests=data["unreadable"],
        steps=[
            responses.UpgradeStep.model_validate(
                each
                if each["step"] == step
                else each | {"commands": [], "stages": [], "diff": None}
            )
            for each in data["steps"]
        ],
    )


def build_explore_response(
    loaded: api.Cluster, data: Mapping[str, Any], number: int | None, root: Path
) -> responses.ExploreResponse:
    """Condense the JSON form of a search. Only design ``number`` keeps its changes."""
    total, now = data["safe_total"], data["now"]
    points = [each | {"platform": f["platform"]} for f in data["fronts"] for each in f["points"]]
    return responses.ExploreResponse(
        **_describe_input(root, loaded),
        design=data["design"],
        as_of=data["as_of"],
        usd_month=now["monthly_usd"],
        **_build_cost_qualifiers(now),
        workload_downtime=_get_headline(now),
        minutes=now["own_minutes_per_year"],
        own_parts=now["own_work"],
        legend=responses.EXPLORE_LEGEND,
        given_away_usd=data["behind_the_front_usd"],
        savings=[_summarize_saving(each, whole=True) for each in data["savings"]],
        conditional_savings=[
            _summarize_saving(each, whole=each["number"] == number)
            for each in data["conditional_savings"]
        ],
        safe_total_usd=total["monthly_saving_usd"] if total else "0",
        front=[_summarize_variant(each, whole=each["number"] == number) for each in points],
    )


def build_propose_response(
    result: api.ProposalResult, data: Mapping[str, Any], take: str | None
) -> responses.ProposeResponse:
    """Condense the JSON form of the proposals. Only the one named ``take`` keeps its design."""
    wishes, guessed = result.requirements, result.estimated_pods
    titles = [title for each in data["proposals"] for title in each["best_in"]]
    if recommended := [each["best_in"][0] for each in data["proposals"] if each["recommended"]]:
        titles.append("recommended")
        take = recommended[0] if take == "recommended" else take
    if take is not None and take not in titles:
        raise NotFoundError(
            f'Unknown proposal "{printable(take)}".',
            hint=(f"Valid values for take: {', '.join(titles) or 'none, because no design fits'}."),
        )
    return responses.ProposeResponse(
        legend=responses.LEGEND,
        as_of=data["as_of"],
        region=wishes.region,
        vcpus=wishes.vcpus,
        memory_gib=wishes.memory_gib,
        guessed=[name for name, unsaid in guessed.items() if unsaid],
        open_needs=describe_open_needs(result.open_needs),
        assumptions=[each["text"] for each in data["assumptions"]],
        notes=data["notes"],
        proposals=[_summarize_proposal(each, take) for each in data["proposals"]],
        compromises=[_summarize_proposal(each, take) for each in data["compromises"]],
    )


def build_export_response(
    loaded: api.Cluster, result: api.ExportResult, file: str | None, root: Path, *, force: bool
) -> responses.ExportResponse:
    """Return the main file or ``file``. A rejected export has no text unless it is forced."""
    files = result.files
    if file is not None and file not in files:
        raise NotFoundError(
            f'The export has no file "{printable(file)}".',
            hint=f"Valid values for file: {', '.join(files)}.",
        )
    text = result.text if file is None else files[file]
    return responses.ExportResponse(
        **_describe_input(root, loaded),
        design=result.design.name,
        as_of=loaded.context.today.isoformat(),
        file=file or result.export.file,
        text=None if result.refused and not force else text,
        folder_files=list(files),
        rejected=[
            responses.FindingSummary(id=finding.rule, title=finding.title, do=finding.remedy)
            for finding in result.refused
        ],
        unsupported=result.unsupported,
        notes=[
            *filter(None, [result.warning, *result.version_warnings, result.guessed_capacity]),
            *result.risks,
        ],
    )


def _make_relative(name: str, root: Path) -> str:
    path = Path(name)
    return path.relative_to(root).as_posix() if path.is_relative_to(root) else name


def _relate_files(rows: Sequence[Mapping[str, Any]], root: Path) -> list[dict[str, Any]]:
    return [{**row, "file": _make_relative(row["file"], root)} for row in rows]


def _describe_input(root: Path, *clusters: api.Cluster) -> dict[str, Any]:
    """Return the fields of ``InputSummary``."""
    roles = {file["path"]: file["role"] for each in clusters for file in each.files}
    warnings = dict.fromkeys(warning for each in clusters for warning in each.warnings)
    gaps = dict.fromkeys(
        replace(gap, file=gap.file and _make_relative(gap.file, root))
        for cluster in clusters
        for gap in cluster.gaps
    )
    return {
        "files": [
            {"path": _make_relative(path, root), "role": role} for path, role in roles.items()
        ],
        "input_warnings": [*warnings, *describe_gaps(gaps)],
        "gaps": [
            responses.InputGap(kind=gap.kind, subject=gap.subject, omits_cost=gap.omits_cost)
            for gap in gaps
        ],
    }


def _summarize_findings(
    result: api.CheckResult, root: Path
) -> Iterator[tuple[Severity, responses.FindingSummary]]:
    cluster = result.cluster
    session = Session(cluster.design, cluster.context.evaluate)
    has_several_files = cluster.input.is_folder or len(cluster.files) > 1
    inspect = open_cluster_facts(cluster)
    for finding in result.findings:
        offered = offer_fix(session, cluster.context.rules, finding, inspect)
        fix = offered if isinstance(offered, Repair) else None
        remedy = printable(finding.remedy, 200)
        if fix and (losses := [loss for loss in fix.losses if loss.needs_consent]):
            # A client applies the values without asking, so it gets the warning instead.
            fix, remedy = None, f"{describe_loss(losses[0])} {remedy}"
        elif isinstance(offered, UnfixedFinding) and offered.reason == NEEDS_UPGRADE_PLAN:
            remedy = "Plan the upgrade with the upgrade tool."
        elif isinstance(offered, UnfixedFinding) and offered.manual_fix:
            remedy = f"{remedy} {capitalize_first(offered.reason)}."
        location = result.locate(finding) if cluster.imported else None
        summarized = responses.FindingSummary(
            id=finding.rule,
            title=printable(finding.title, 200),
            fix=dict(fix.edits) if fix else None,
            do=None if fix else remedy,
            usd=_format_usd(fix.effect.usd) if fix else None,
            line=location.line if location else None,
            file=_make_relative(location.file, root) if location and has_several_files else None,
            cluster=cluster.address or None,
        )
        yield finding.severity, summarized


def _name_question(advice: Advice) -> str:
    """Return the question as ``ID`` or ``ID:GROUP``."""
    return f"{advice.decision.id}:{advice.pool}" if advice.pool else advice.decision.id


def _summarize_advice(advice: Advice, *, with_options: bool = False) -> responses.RecommendedAnswer:
    """Return the recommendation, and on request every option."""
    summary = responses.RecommendedAnswer(
        question=_name_question(advice),
        current=advice.current_row.option.value if advice.current_row else None,
        note=advice.note,
        options=[_summarize_option(row) for row in advice.rows] if with_options else [],
    )
    if (recommendation := advice.recommendation) is None:
        return summary
    details = {
        "recommended": recommendation.value,
        "reason": recommendation.full_reason,
        "runner_up": recommendation.runner_up,
        "source": recommendation.source,
        "needs_new_cluster": recommendation.needs_new_cluster,
    }
    return summary.model_copy(update=details)


def _summarize_option(row: OptionRow) -> responses.ComparedOption:
    return responses.ComparedOption(
        value=row.option.value,
        usd_month=None if row.monthly_usd is None else f"{row.monthly_usd:f}",
        change=row.change_text,
        scenarios=[describe_change(change) for change in row.scenario_changes],
        problems=[f"{f.severity} {f.rule}: {f.title}" for f in row.new_problems],
        refused=row.refused,
        setup=row.setup.kind.value if row.setup else "",
        setup_note=row.setup.note if row.setup else "",
    )


def _build_cost_qualifiers(total: Mapping[str, Any]) -> dict[str, Any]:
    """Map the keys of `total_data` to the fields of `responses.Priced`."""
    uncommitted, estimated = total["monthly_usd_without_commitment"], total["monthly_usd_estimated"]
    return {
        "lower_bound": total["lower_bound"],
        "total_excludes": total["total_excludes"] or None,
        "usd_month_without_commitment": uncommitted if total["commitments"] else None,
        "usd_month_estimated": estimated if float(estimated) else None,
    }


def _get_headline(design: Mapping[str, Any]) -> str:
    """Return the downtime headline from the JSON form of a search result."""
    headline = design["workload_downtime"]
    return headline["text"] if headline else NO_WORKERS


def _summarize_variant(point: Mapping[str, Any], *, whole: bool) -> responses.DesignVariant:
    return responses.DesignVariant(
        number=point["number"],
        platform=point.get("platform", ""),
        usd_month=point["monthly_usd"],
        **_build_cost_qualifiers(point),
        workload_downtime=_get_headline(point),
        minutes=point["own_minutes_per_year"],
        own_parts=point["own_work"],
        cautions=point["cautions"],
        changes=point["changes"] if whole else {},
    )


def _summarize_saving(row: Mapping[str, Any], *, whole: bool) -> responses.SavingRow:
    variant = _summarize_variant(row, whole=whole).model_dump()
    own = {name: row[name] for name in responses.SavingRow.model_fields.keys() - variant.keys()}
    return responses.SavingRow.model_validate(variant | own)


def _summarize_proposal(each: Mapping[str, Any], wanted: str | None) -> responses.ProposedDesign:
    return responses.ProposedDesign(
        best_in=each["best_in"],
        recommended=each["recommended"],
        reason=each["reason"],
        scenarios={s["id"]: s["outcome"] for s in each["scenarios"] if not s["survived"]},
        platform=each["platform"],
        usd_month=each["monthly_usd"],
        **_build_cost_qualifiers(each),
        workload_downtime=_get_headline(each),
        minutes=each["own_minutes_per_year"],
        own_parts=each["own_work"],
        node_groups={
            group["name"]: f"{group['desired']} x {group['instance_types'][0]}, "
            f"{group['spot_nodes']} Spot"
            for group in each["node_groups"]
        },
        without=each.get("without"),
        design=each["design"] if wanted in each["best_in"] else None,
    )


def _format_usd(amount: Decimal | None) -> str | None:
    return None if amount is None else f"{amount:f}"


def _get_design_dependent_minutes(answer: DowntimeBreakdown) -> float | None:
    return round(answer.own.base, 3) if answer.applies else None


def _summarize_downtime(answer: DowntimeBreakdown, *, causes: bool) -> responses.Downtime | None:
    if not answer.applies:
        return None
    terms: Sequence[responses.DowntimeCause] = [
        responses.DowntimeCause(
            what=term.title,
            minutes=round(term.minutes.base, 3),
            kind=term.kind.value,
            any_layout=term.beyond_layout,
        )
        for term in sorted(answer.terms, key=lambda term: -term.minutes.base)
    ]
    return responses.Downtime(
        by_this_layout=round(answer.own.base, 3),
        range=(round(answer.own.optimistic, 3), round(answer.own.pessimistic, 3)),
        with_any_layout=round(answer.estimate.base, 3),
        causes=list(terms) if causes else [],
    )


def _describe_scheduling(cluster: api.Cluster) -> dict[str, Any] | None:
    return verdict_data(cluster.scheduling) if cluster.scheduling else None
