"""Explain a rule: its inputs, its result for a design, and the reason for that result."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any, Final

from advisor.decisions import find_decision_by_path
from advisor.evaluate import Evaluation, compute_fix_changes, get_rule_facts
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.report.layout.screen import DEFAULT_SCREEN, Cell, Screen, Style
from advisor.report.wording.findings import format_design_header, waiver_text
from advisor.report.wording.rules import (
    condition_lines,
    describe_applicable_platforms,
    describe_rejection,
    format_source,
    list_remediations,
    source_data,
)
from advisor.rules import Finding, Rule, RuleBook, determine_platform
from advisor.rules.architecture import ENVIRONMENT_PATH
from advisor.rules.executable import UNREAD_VALUES, UNSEEN_RESOURCES
from advisor.rules.explain import ConditionClause, evaluate_clauses
from advisor.rules.needs import describe_unmet_need
from advisor.rules.schema import find_field_type
from advisor.text import format_count

_DESIGN: Final = "design."


class RuleVerdict(StrEnum):
    """The result of one rule for one design."""

    FIRES = "fires"
    PASSES = "passes"
    WAIVED = "waived"
    """The rule reports a finding, but the design waives it."""
    NOT_EVALUATED = "not-evaluated"
    LEFT_OUT = "left-out"
    """The rule profile or the settings exclude the rule."""
    NOT_APPLICABLE = "not-applicable"
    """The rule applies to a different kind of cluster."""
    NOT_REPORTED = "not-reported"
    """A file check or object check has no finding. It may not have run on this input."""
    FAILED = "failed"
    """The rule is broken: it returns no result although all its inputs are set."""


@dataclass(frozen=True, slots=True)
class RuleInput:
    """An input of a rule condition. ``stated`` is false if the design does not set it.

    For a path through a list, ``value`` holds the values of all elements.
    """

    path: str
    about: str
    stated: bool = False
    value: Any = None


@dataclass(frozen=True, slots=True)
class RuleResultDetails:
    """The details of a rule's result for one design.

    ``fix`` holds the changes that resolve the finding, or None if there is no automatic fix.
    ``remedy`` is worded for the design's tool.
    """

    verdict: RuleVerdict
    reason: str
    clauses: tuple[ConditionClause, ...]
    finding: Finding | None
    remedy: str
    fix: Mapping[str, Any] | None


@dataclass(frozen=True, slots=True)
class RuleExplanation:
    """A rule with its inputs and, if a design was given, its result."""

    rule: Rule
    reads: tuple[RuleInput, ...]
    on_design: RuleResultDetails | None = None


def explain(book: RuleBook, rule: Rule, evaluation: Evaluation | None = None) -> RuleExplanation:
    """Explain ``rule``, including its result for ``evaluation`` if given."""
    if not rule.has_condition:
        return RuleExplanation(
            rule, (), _find_check_result(rule, evaluation) if evaluation else None
        )
    abouts = {path: _describe_input_path(path, book) for path in book.reads(rule.id)}
    if evaluation is None:
        return RuleExplanation(rule, tuple(RuleInput(*each) for each in abouts.items()))
    variables = get_rule_facts(evaluation).variables()
    reads = tuple(_read_rule_input(path, about, variables) for path, about in abouts.items())
    return RuleExplanation(rule, reads, _evaluate_rule_on_design(book, rule, evaluation))


def _find_check_result(check: Rule, evaluation: Evaluation) -> RuleResultDetails:
    """Return the result of a file check or object check, which can report several places."""
    findings = evaluation.findings
    for verdict, listed in (
        (RuleVerdict.FIRES, findings.fired),
        (RuleVerdict.WAIVED, findings.waived),
    ):
        if matching := [finding for finding in listed if finding.rule == check.id]:
            first, *others = matching
            more = f" `check` lists {format_count(len(others), 'more finding')}." if others else ""
            reason = _ensure_final_period(first.message) + more
            return RuleResultDetails(verdict, reason, (), first, first.remedy, None)
    reason = "The input does not show the problem, or the check did not run on it."
    remedy = " ".join(check.remedy.values())
    return RuleResultDetails(RuleVerdict.NOT_REPORTED, reason, (), None, remedy, None)


def _evaluate_rule_on_design(
    book: RuleBook, rule: Rule, evaluation: Evaluation
) -> RuleResultDetails:
    design = evaluation.design
    tool = design.provisioner.tool.value
    platform = determine_platform(tool, design.control_plane.managed)
    remedy = rule.remedy_for(tool, platform)
    if not rule.applies(platform):
        reason = f"The rule does not cover this type of control plane ({platform.value})."
        return RuleResultDetails(RuleVerdict.NOT_APPLICABLE, reason, (), None, remedy, None)
    if book.about_change(rule.id):
        reason = (
            "The rule checks changes between two designs. Run: k8s-advisor compare BEFORE AFTER"
        )
        return RuleResultDetails(RuleVerdict.NOT_APPLICABLE, reason, (), None, remedy, None)
    facts = get_rule_facts(evaluation)
    if reason := describe_unmet_need(rule.id, facts):
        return RuleResultDetails(RuleVerdict.NOT_APPLICABLE, reason, (), None, remedy, None)
    clauses = evaluate_clauses(rule, book.environment, facts)
    verdict, reason, finding = _determine_verdict(rule, evaluation, clauses)
    fires = verdict in (RuleVerdict.FIRES, RuleVerdict.WAIVED)
    if finding is not None and finding.position is not None:  # no command edits manifests
        return RuleResultDetails(verdict, reason, clauses, finding, finding.remedy, None)
    fix = compute_fix_changes(evaluation, book, rule.id) if fires else None
    return RuleResultDetails(
        verdict, reason, clauses, finding, finding.remedy if finding and fires else remedy, fix
    )


def _determine_verdict(
    rule: Rule, evaluation: Evaluation, clauses: tuple[ConditionClause, ...]
) -> tuple[RuleVerdict, str, Finding | None]:
    """Return the rule's result, the reason for it, and the finding if there is one."""
    findings, design = evaluation.findings, evaluation.design
    if finding := _find_finding_for_rule(rule, findings.fired):
        return RuleVerdict.FIRES, finding.message, finding
    if finding := _find_finding_for_rule(rule, findings.waived):
        return RuleVerdict.WAIVED, f"{finding.message.rstrip('.')}. {waiver_text(finding)}", finding
    if finding := _find_finding_for_rule(rule, findings.not_evaluated):
        return RuleVerdict.NOT_EVALUATED, _describe_missing_input(finding, design), finding
    if rule.id in findings.passed:
        return RuleVerdict.PASSES, _describe_false_clause(clauses), None
    if rule.id in findings.left_out:
        return RuleVerdict.LEFT_OUT, "The rule profile or your settings exclude it.", None
    broken = next((each for each in findings.fired if rule.file in each.message), None)
    return (
        RuleVerdict.FAILED,
        broken.message if broken else "The condition returned no result.",
        broken,
    )


def _describe_missing_input(finding: Finding, design: Design) -> str:
    if finding.missing in (UNSEEN_RESOURCES, UNREAD_VALUES):
        return f"The rule checks {finding.missing}."
    if finding.assumed and finding.missing == ENVIRONMENT_PATH:
        return "The input does not say whether this is production. Add --environment production."
    if not finding.assumed:
        return f"The design does not set {finding.missing}."
    reason = f"The imported configuration does not set {finding.missing}"
    if "[]" in finding.missing or paths.get_plain(design, finding.missing) is None:
        return f"{reason}."
    value = json.dumps(paths.get_plain(design, finding.missing))
    return f"{reason}. The design assumes {value}, but rules ignore assumed values."


def _find_finding_for_rule(rule: Rule, findings: Iterable[Finding]) -> Finding | None:
    return next((finding for finding in findings if finding.rule == rule.id), None)


def _describe_false_clause(clauses: tuple[ConditionClause, ...]) -> str:
    failing = [clause.text for clause in clauses if clause.holds is False]
    if len(clauses) == 1 or not failing:
        return "Its condition is false."
    more = f" (and {len(failing) - 1} more)" if len(failing) > 1 else ""
    return f"This required clause is false: {failing[0]}{more}."


def _describe_input_path(path: str, book: RuleBook) -> str:
    """Describe a condition input, using its decision label or its fact documentation."""
    if path.startswith(_DESIGN):
        decision = find_decision_by_path(path.removeprefix(_DESIGN))
        return decision.title if decision else ""
    declared = find_field_type(book.environment.schema, path)
    if declared is None or not declared.doc:
        return "the evaluation date" if path == "today" else ""
    return declared.doc


def _read_rule_input(path: str, about: str, variables: Mapping[str, Any]) -> RuleInput:
    values = _collect_values_at_path(variables, path.replace("[]", ".[]").split("."))
    if "[]" in path:
        return RuleInput(path, about, bool(values), values)
    return RuleInput(path, about, True, values[0]) if values else RuleInput(path, about)


def _collect_values_at_path(value: Any, steps: list[str]) -> list[Any]:
    """Collect the values at the path ``steps``; empty if the design does not set it."""
    if not steps:
        return [value]
    step, *rest = steps
    if step == "[]":
        elements = value if isinstance(value, list) else []
        return [found for each in elements for found in _collect_values_at_path(each, rest)]
    if not isinstance(value, Mapping):
        return []
    if step == "*":
        return [found for each in value.values() for found in _collect_values_at_path(each, rest)]
    return _collect_values_at_path(value[step], rest) if step in value else []


_MARGIN: Final = "  "
_LONGEST_VALUE: Final = 160
_CLAUSE_RESULT_LABELS: Final = {
    True: Cell("yes  ", Style.WARNING),
    False: Cell("no   ", Style.GOOD),
    None: Cell("?    ", Style.DIM),
}
_VERDICT_STYLES: Final = {RuleVerdict.FIRES: Style.WARNING, RuleVerdict.PASSES: Style.GOOD}
_VERDICTS: Final = {
    RuleVerdict.FIRES: "The rule reports a finding for this design.",
    RuleVerdict.PASSES: "This design passes the rule.",
    RuleVerdict.WAIVED: "The rule reports a finding for this design, but the finding is waived.",
    RuleVerdict.LEFT_OUT: "The rule is not run for this design.",
    RuleVerdict.NOT_EVALUATED: "The rule cannot be evaluated for this design.",
    RuleVerdict.NOT_REPORTED: "The check reports no finding for this input.",
    RuleVerdict.FAILED: "The rule is broken and could not be run on this design.",
    RuleVerdict.NOT_APPLICABLE: "The rule does not apply to this design.",
}


def explanation_text(
    explanation: RuleExplanation,
    evaluation: Evaluation | None = None,
    reference: str = "",
    screen: Screen = DEFAULT_SCREEN,
) -> str:
    """Render a rule and its result for the design that the user named as ``reference``."""
    rule, result = explanation.rule, explanation.on_design
    lines = screen.wrap(f"{rule.id}  {rule.title}", Style.BOLD)
    lines += screen.wrap(_format_rule_metadata(rule), Style.DIM)
    if result and evaluation:
        verdict = f"{_VERDICTS[result.verdict]} {_ensure_final_period(result.reason)}"
        lines += ["", *format_design_header(evaluation, reference, screen), ""]
        lines += screen.wrap(verdict, _VERDICT_STYLES.get(result.verdict, Style.PLAIN))
    inputs = _list_rule_inputs(explanation.reads, with_values=bool(result))
    sections = {
        "Why it matters": screen.wrap(rule.why, indent=_MARGIN),
        "Remediation": _format_remediation(rule, result, screen),
        **_format_condition(rule, result, screen),
        "Inputs": _format_items(inputs, screen),
        "Automatic fix": _format_items(_list_automatic_changes(rule, result), screen),
        "Rejected by": _format_items(map(describe_rejection, rule.refused_by), screen),
        "Also reported as": _format_items(rule.aliases, screen),
        "Related incident": screen.wrap(rule.incident, indent=_MARGIN),
        "Sources": _format_items(map(format_source, rule.sources), screen),
    }
    for title, body in sections.items():
        lines += ["", *screen.wrap(title, Style.BOLD), *body] if body else []
    return "\n".join(lines) + "\n"


def explanation_data(
    explanation: RuleExplanation, evaluation: Evaluation | None = None, reference: str = ""
) -> dict[str, Any]:
    """Return a rule explanation for JSON."""
    rule = explanation.rule
    found = explanation.on_design
    document = {
        "rule": rule.id,
        "title": rule.title,
        "severity": rule.severity.value,
        "area": rule.area,
        "applies_to": list(rule.applies_to),
        "status": rule.status.value,
        "since": rule.since,
        "decision": rule.decision,
        "condition": rule.when,
        "message": rule.message,
        "why": rule.why,
        "remedy": dict(rule.remedy),
        "fix": dict(rule.fix),
        "incident": rule.incident,
        "refused_by": [
            {"tool": each.tool, "since": each.since, "note": each.note} for each in rule.refused_by
        ],
        "sources": [source_data(each) for each in rule.sources],
        "reads": [
            _serialize_rule_input(each, with_value=bool(found)) for each in explanation.reads
        ],
    }
    if found is None or evaluation is None:
        return document
    return document | {
        "design": evaluation.design.name,
        "source": reference or evaluation.design.name,
        "as_of": evaluation.today.isoformat(),
        "verdict": found.verdict.value,
        "reason": found.reason,
        "clauses": [_clause_data(each) for each in found.clauses],
        "changes": dict(found.fix) if found.fix else None,
    }


def _serialize_rule_input(reading: RuleInput, *, with_value: bool) -> dict[str, Any]:
    found: dict[str, Any] = {"path": reading.path, "about": reading.about}
    return found | {"stated": reading.stated, "value": reading.value} if with_value else found


def _clause_data(clause: ConditionClause) -> dict[str, Any]:
    left, operator, right = clause.compared or (None, None, None)
    compared = {"left": left, "operator": operator, "right": right} if operator else None
    return {
        "text": clause.text,
        "holds": clause.holds,
        "missing": clause.missing,
        "compared": compared,
    }


def _format_rule_metadata(rule: Rule) -> str:
    if not rule.has_condition:
        return f"Highest severity: {rule.severity.value}. This check applies to input files."
    preview = " Preview rule." if rule.status.value == "preview" else ""
    return (
        f"Severity: {rule.severity.value}. Applies to {describe_applicable_platforms(rule)}. "
        f"Added in "
        f"{rule.since}.{preview}"
    )


def _format_items(texts: Iterable[str], screen: Screen) -> list[str]:
    return [line for text in texts for line in screen.wrap(text, indent=_MARGIN, hanging=_MARGIN)]


def _ensure_final_period(text: str) -> str:
    return printable(text if text.endswith(".") else f"{text}.", 2_000)


def _format_condition(
    rule: Rule, result: RuleResultDetails | None, screen: Screen
) -> dict[str, list[str]]:
    """Return the section about the condition by its title, or nothing if there is none."""
    if result and result.clauses:
        lines = [line for clause in result.clauses for line in _format_clause(clause, screen)]
        return {"Condition (a finding is reported if all clauses are true)": lines}
    clauses = condition_lines(rule, screen.width - len(_MARGIN)) if rule.has_condition else ()
    return {"Condition": [_MARGIN + line for line in clauses]}


def _format_clause(clause: ConditionClause, screen: Screen) -> list[str]:
    label, values = _CLAUSE_RESULT_LABELS[clause.holds], ""
    if clause.compared and (compared := _format_compared_values(clause)) != clause.text:
        values = f"= {compared}"
    elif clause.missing:
        values = f"not set: {printable(clause.missing)}"
    return [
        *screen.wrap_after(label, clause.text, indent=_MARGIN),
        *screen.wrap(values, Style.DIM, _MARGIN + " " * len(label.text)),
    ]


def _format_compared_values(clause: ConditionClause) -> str:
    assert clause.compared is not None
    left, operator, right = clause.compared
    return f"{_format_json_value(left)} {operator} {_format_json_value(right)}"


def _list_rule_inputs(reads: tuple[RuleInput, ...], *, with_values: bool) -> list[str]:
    lines = []
    for reading in reads:
        path = reading.path.removeprefix("design.")
        text = path
        if with_values:
            text = f"{path}: {_format_json_value(reading.value) if reading.stated else 'not set'}"
        elif reading.about:
            text = f"{path}: {reading.about}"
        lines.append(text)
    return lines


def _format_json_value(value: Any) -> str:
    return printable(json.dumps(value, ensure_ascii=False, default=str), _LONGEST_VALUE)


def _format_remediation(rule: Rule, result: RuleResultDetails | None, screen: Screen) -> list[str]:
    if result and result.verdict is not RuleVerdict.NOT_APPLICABLE:
        return screen.wrap(result.remedy, indent=_MARGIN)
    texts = (f"{tool}: {text}" if tool else text for tool, text in list_remediations(rule))
    return _format_items(texts, screen)


def _list_automatic_changes(rule: Rule, result: RuleResultDetails | None) -> list[str]:
    changes = result.fix or {} if result else rule.fix
    return [f"{path}: {_format_json_value(value)}" for path, value in changes.items()]
