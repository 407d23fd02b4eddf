"""Assemble a decision record: a short main part for reviewers, then an appendix."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final

from advisor.actions.problem_order import rank_problems
from advisor.decisions import Step
from advisor.evaluate import Evaluation
from advisor.plan.addresses import table
from advisor.report.architecture import build_architecture
from advisor.report.document import (
    Block,
    DecisionRecord,
    DiagramBlock,
    Paragraph,
    Section,
)
from advisor.report.record.address_section import build_address_plan
from advisor.report.record.availability_sections import (
    build_downtime_causes,
    build_scenario_table,
    build_zone_failures,
)
from advisor.report.record.comparison_section import build_comparison
from advisor.report.record.context import RecordContext
from advisor.report.record.control_section import build_controls
from advisor.report.record.cost_sections import build_cost_lines, build_cost_summary
from advisor.report.record.decision_sections import (
    build_alternatives,
    build_decisions,
    build_irreversible_decisions,
    build_manual_steps,
    build_settings_table,
)
from advisor.report.record.finding_sections import build_findings, build_review_questions
from advisor.report.record.overflow import split_section
from advisor.report.record.recommendation_section import build_recommendations
from advisor.report.record.summary import (
    build_assumed_values,
    build_author_description,
    build_summary,
)
from advisor.session import Session

__all__ = ["DecisionRecord", "RecordContext", "build_decision_record"]

STAND_IN_NOTE: Final = "These results use assumed values for what the input does not show."
_MAX_NODE_GROUPS: Final = 5
"""More rows would make the diagram too small to read on one page."""


def build_decision_record(
    evaluation: Evaluation,
    bench: RecordContext,
    against: Evaluation | None = None,
    names: tuple[str, str] | None = None,
    *,
    is_baseline: bool = False,
) -> DecisionRecord:
    """Build the decision record for ``evaluation``, optionally compared with ``against``.

    ``names`` replaces the names of ``against`` and ``evaluation``, in that order. The
    differences count from ``against``, or with ``is_baseline`` from ``evaluation``.
    """
    session = Session(
        evaluation.design, bench.judge, catalog=bench.catalog, rules=bench.rules, keeps_answers=True
    )
    main = list(_iter_main_sections(evaluation, bench, session))
    title, about = names[1] if names else evaluation.design.name, "Decision record"
    if against is not None:
        names = names or (against.design.name, evaluation.design.name)
        if names[0] == names[1]:
            roles = ("after", "before") if is_baseline else ("before", "after")
            names = (f"{names[0]} ({roles[0]})", f"{names[1]} ({roles[1]})")
        title = f"{names[1]} compared with {names[0]}"
        about = f"A comparison, followed by the decision record of {names[1]}"
        comparison = build_comparison(
            against, evaluation, bench.rules, names, is_baseline=is_baseline
        )
        main.insert(0, ("Comparison", comparison, 40))
    split = [split_section(Section(title, tuple(blocks)), limit) for title, blocks, limit in main]
    appendix = [
        *(continued for _, continued in split),
        *(
            Section(title, tuple(blocks))
            for title, blocks in _iter_appendix_sections(evaluation, bench, session)
        ),
    ]
    return DecisionRecord(
        title=title,
        about=f"{about}, evaluated as of {evaluation.today.isoformat()}.",
        sections=tuple(section for section, _ in split),
        appendix=tuple(section for section in appendix if section.blocks),
    )


def _iter_main_sections(
    evaluation: Evaluation, context: RecordContext, session: Session
) -> Iterator[tuple[str, Iterable[Block], int]]:
    """Yield each section's title, its blocks and the printed lines that its tables may fill."""
    architecture = build_architecture(evaluation, max_node_groups=_MAX_NODE_GROUPS)
    problems = [p for p in rank_problems(evaluation, evaluation.findings) if p.is_open]
    warnings = (Paragraph(f"Warning: {text}") for text in context.input_warnings)
    departures = session.list_departures()
    summary = build_summary(evaluation, problems, architecture, departures, context.scheduling)
    yield "Summary", (*warnings, *summary), 40
    yield "Architecture", [DiagramBlock(architecture)], 0
    yield "Findings", build_findings(evaluation, problems, session, context.rules), 50
    if evaluation.frameworks:
        yield "Controls", build_controls(evaluation), 80
    yield "Cost", build_cost_summary(evaluation), 20
    yield "Availability", _note_stand_ins(evaluation, build_scenario_table(evaluation)), 40
    yield "Recommendations", _note_stand_ins(evaluation, build_recommendations(session)), 40
    yield "Decisions", build_decisions(evaluation.design, context.catalog), 36


def _iter_appendix_sections(
    evaluation: Evaluation, context: RecordContext, session: Session
) -> Iterator[tuple[str, Iterable[Block]]]:
    design = evaluation.design
    yield "Questions for the cluster owner", build_review_questions(evaluation)
    yield "Assumed values", build_assumed_values(design)
    yield "Requirements", build_settings_table(design, Step.WHAT_FOR)
    yield "Alternatives", _note_stand_ins(evaluation, build_alternatives(session, context.catalog))
    yield "Irreversible decisions", build_irreversible_decisions(design)
    yield table.TITLE, build_address_plan(design, context.catalog)
    yield "Cost line items", build_cost_lines(evaluation)
    yield (
        "AZ failure in detail",
        _note_stand_ins(evaluation, build_zone_failures(evaluation, context)),
    )
    yield (
        "Downtime by cause",
        _note_stand_ins(evaluation, build_downtime_causes(evaluation, context.parameters)),
    )
    yield "Manual steps", _note_stand_ins(evaluation, build_manual_steps(design, context.catalog))
    yield "Other settings", build_settings_table(design)
    yield "Author's description", build_author_description(design)


def _note_stand_ins(evaluation: Evaluation, blocks: Iterable[Block]) -> Iterator[Block]:
    """Mark a section whose figures come from a model of the whole cluster, not from one field."""
    if evaluation.design.origin.assumed:
        yield Paragraph(STAND_IN_NOTE)
    yield from blocks
