"""Build the sections of a decision record about decisions, settings and manual steps."""

from __future__ import annotations

from collections.abc import Iterator

from advisor import decisions
from advisor.catalog import Catalog
from advisor.changes.update_behavior import FOUNDATION_FIELDS, is_irreversible
from advisor.compare import format_decision_value, list_irreversible_answers
from advisor.decisions import Decision, Input, Step
from advisor.formats.coverage import State, merge_shared_steps
from advisor.formats.writing import coverage_of, targets
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.report.document import (
    Block,
    Paragraph,
    TableBlock,
)
from advisor.report.wording.effects import describe_option
from advisor.report.wording.rules import TOOL_LABELS
from advisor.session import Session


def build_decisions(design: Design, catalog: Catalog) -> Iterator[Block]:
    """Yield a table of the main decisions, each with the trade-off of the selected option."""
    main = list(filter(_needs_alternatives, decisions.list_applicable_decisions(design)))
    rows = tuple(
        (
            f"{each.title} (irreversible)" if is_irreversible(design, each.path) else each.title,
            format_decision_value(each, design),
            _describe_selected_option(each, design, catalog),
        )
        for each in main
        if not is_stand_in(design, each.path)
    )
    yield Paragraph(
        "Changing an irreversible decision requires a new cluster. The appendix lists the "
        "alternatives and all other settings."
    )
    yield TableBlock(("Decision", "Selected", "Trade-off"), rows)
    if unknown := [each.title for each in main if is_stand_in(design, each.path)]:
        yield Paragraph(f"Not found in the input, and so unknown: {', '.join(unknown)}.")


def _describe_selected_option(decision: Decision, design: Design, catalog: Catalog) -> str:
    selected = paths.get(design, decision.path)
    options = decisions.options(decision, design, catalog)
    return next(
        (each.full_tradeoff for each in options if each.value == selected), ""
    ) or decisions.explain(decision.describe_for(design), design, catalog)


def build_alternatives(session: Session, catalog: Catalog) -> Iterator[Block]:
    """Yield the options of the main decisions that were not selected, each with its effect."""
    design = session.design
    rows = tuple(
        (
            decision.title,
            option.label,
            option.full_tradeoff,
            describe_option(session.preview(decision, option.value)),
        )
        for decision in decisions.list_applicable_decisions(design)
        # An import's placeholder was never selected, so there is nothing to compare with.
        if _needs_alternatives(decision) and not is_stand_in(design, decision.path)
        for option in decisions.options(decision, design, catalog)
        if option.value != paths.get(design, decision.path)
    )
    yield Paragraph(
        "The effect is the change in monthly cost, failure scenarios and findings, with the "
        "changes that follow from the alternative."
    )
    yield TableBlock(("Decision", "Alternative", "Trade-off", "Effect"), rows)


def _needs_alternatives(decision: Decision) -> bool:
    """Return whether to evaluate a decision's alternatives: it is major and has few options."""
    return (
        decision.step is not Step.WHAT_FOR
        and (decision.essential or decision.path in FOUNDATION_FIELDS)
        and not (decision.pool or decision.options_from)
        and decision.input in (Input.CHOICE, Input.SWITCH)
    )


def build_irreversible_decisions(design: Design) -> Iterator[Block]:
    """Yield the decisions that cannot be changed later, with the reason for each."""
    answers = list_irreversible_answers(design)
    rows = [(decision.title, answer, decision.one_way) for decision, answer in answers.items()]
    yield Paragraph(
        "On a running cluster, these decisions are fixed or can change in one direction only."
    )
    yield TableBlock(("Decision", "Selected", "Why it is irreversible"), tuple(rows))


def build_settings_table(design: Design, step: Step | None = None) -> Iterator[Block]:
    """Tabulate the settings of ``step``, or all settings that no other section covers."""
    told = (Step.WHAT_FOR, Step.REVIEW)
    rows = [
        (each.title, format_decision_value(each, design))
        for each in decisions.list_applicable_decisions(design)
        if each.id != "name"  # already in the header
        and (each.step is step if step else each.step not in told and not _needs_alternatives(each))
    ]
    yield TableBlock(("Setting", "Value"), tuple(rows))


def build_manual_steps(design: Design, catalog: Catalog) -> Iterator[Block]:
    """List the settings that the export for the design's tool omits or approximates."""
    tool = design.provisioner.tool.value
    if tool not in targets():
        yield Paragraph(
            f"k8s-advisor has no export for {TOOL_LABELS.get(tool, tool)}. Apply all settings "
            f"manually."
        )
        return
    name = TOOL_LABELS.get(tool, tool)
    coverage = [e for e in coverage_of(tool, design, catalog) if not is_stand_in(design, e.path)]
    left = merge_shared_steps(each for each in coverage if each.state is State.NOT_EXPRESSIBLE)
    near = [each for each in coverage if each.state is State.APPROXIMATED]
    if left:
        yield Paragraph(f"The {name} export does not cover these settings. Apply them separately:")
        yield TableBlock(("Field", "Manual step"), tuple((each.path, each.note) for each in left))
    else:
        yield Paragraph(f"The {name} export covers every decision.")
    if near:
        yield Paragraph(f"The {name} export approximates these settings:")
        yield TableBlock(("Field", "Details"), tuple((each.path, each.note) for each in near))
    yield Paragraph(
        f"To generate the files and a README with the deployment commands, run: k8s-advisor "
        f"export {tool} DESIGN -o DIR"
    )
