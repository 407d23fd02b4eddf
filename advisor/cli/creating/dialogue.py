"""A line-by-line question and answer dialogue that edits a design."""

from __future__ import annotations

import sys
from collections.abc import Iterator, Sequence
from dataclasses import replace
from enum import StrEnum
from typing import Any, Final

import click

from advisor import decisions
from advisor.catalog import Catalog
from advisor.changes.update_behavior import is_irreversible
from advisor.cli.output import detect_screen
from advisor.decisions import Decision, Input, Option, Step
from advisor.decisions.lookup.typed_values import format_answer, is_number, parse_typed_value
from advisor.decisions.questions import company
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.validation_errors import InvalidDesign
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.api_access import describe_allowlist_fault
from advisor.model.text import printable
from advisor.recommend import Difference, OptionRow, Recommendation, list_requirements
from advisor.recommend.options.setup import is_platform_question
from advisor.report.changes.difference import format_difference
from advisor.report.layout.screen import Style
from advisor.report.wording.effects import describe_option
from advisor.report.wording.findings import summarize_finding_counts
from advisor.report.wording.recommendations import (
    describe_irreversible_changes,
)
from advisor.report.wording.scenarios import describe_requirement
from advisor.report.wording.setup import explain_setup
from advisor.report.wording.totals import append_exclusions, format_monthly_total
from advisor.session import Session

_HELP: Final = (
    "Type an option number or a value. Press Enter to keep the value in brackets. Commands: ? "
    "(explain), b (back), s (save and quit), q (quit without saving)."
)
_MAX_LISTED_OPTIONS: Final = 20
"""Longer option lists (Regions, instance types) are not printed, but any value can be typed."""
_BUCKETS: Final = frozenset({"state-store", "discovery-store"})
"""Always asked, because only the wizard has an Export tab that prompts for them later."""
_WIZARD_ONLY: Final = frozenset({"east-west-traffic", "zone-aware-routing", "peer-ranges"})
"""Asked only with --all, because one more question would shift the answers of a script."""
_BUDGET_STATES: Final = {True: "met", False: "missed", None: "unknown"}
_FORMATS: Final = {
    Input.LABELS: "Type key=value labels, separated by commas.",
    Input.TAINTS: "Type key=value:Effect taints, separated by commas.",
    Input.TAGS: "Type key=value tags, separated by commas.",
    Input.ROLES: (
        "Type admin, edit or view, the ARN and any namespaces of each role, separated by "
        "semicolons. Example: admin ARN; edit ARN shop,billing."
    ),
    Input.SUBNETS: (
        "Type the AZ, role (private or public), ID and CIDR of each subnet, separated by commas. "
        "Example: us-east-1a private subnet-0abc123 10.0.32.0/19."
    ),
}
_MAX_INVALID_ANSWERS: Final = 20
"""Limit on consecutive invalid answers, so that bad piped input cannot loop forever."""


class DialogueOutcome(StrEnum):
    """How a dialogue ended."""

    DONE = "done"
    GIVEN_UP = "given up"
    """The user quit without saving."""
    INPUT_ENDED = "input ended"
    """Piped input ended before the last question."""
    INTERRUPTED = "interrupted"
    LOST = "lost"
    """Too many consecutive answers were invalid."""


class Dialogue:
    """Asks the applicable questions in order, and lets the user go back."""

    def __init__(
        self, session: Session, catalog: Catalog, *, every: bool, only: Sequence[Decision] = ()
    ) -> None:
        """``only`` replaces the usual questions."""
        self._only = only
        self._session = session
        self._catalog = catalog
        self._every = every
        self._wrong = 0
        self.answered: set[str] = set()
        """The fields that the user has typed an answer for."""

    def run(self, greeting: str) -> DialogueOutcome:
        """Ask questions until the last one, a quit command, Ctrl+C or the end of input."""
        _print_wrapped(f"{greeting} {_HELP}")
        click.echo()
        try:
            return self._ask_all_questions()
        except EOFError:
            click.echo()
            return DialogueOutcome.INPUT_ENDED
        except (KeyboardInterrupt, click.Abort):
            click.echo()
            return DialogueOutcome.INTERRUPTED

    def _ask_all_questions(self) -> DialogueOutcome:
        position = 0
        step: Step | None = None
        while position < len(questions := self._list_questions()):
            decision, pool = questions[position]
            if decision.step != step and not self._only:
                step = decision.step
                self._print_step_header(step)
            answer = self._ask(decision, pool, f"{position + 1} of {len(questions)}")
            if answer == "b":
                position = max(0, position - 1)
            elif answer == "s":
                return DialogueOutcome.DONE
            elif answer == "q":
                return DialogueOutcome.GIVEN_UP
            elif self._wrong >= _MAX_INVALID_ANSWERS:
                _print_wrapped(f"Stopping after {self._wrong} invalid answers in a row.")
                return DialogueOutcome.LOST
            else:
                position += 1
        return DialogueOutcome.DONE

    def _list_questions(self) -> list[tuple[Decision, str | None]]:
        session = self._session
        if not self._only:
            return list(
                list_applicable_questions(
                    session, every=self._every, on_terminal=sys.stdin.isatty()
                )
            )
        applicable = (each for each in self._only if each.applies(session.design))
        return [(each, None) for each in applicable if not session.is_fixed(each)]

    def _print_step_header(self, step: Step) -> None:
        info = next(info for info in decisions.STEPS if info.step == step)
        _print_wrapped(f"== {info.title} ==", style=Style.INFO)
        _print_wrapped(info.intro)
        _print_wrapped(f"Current design: {summarize_design_status(self._session)}")
        click.echo()

    def _ask(self, decision: Decision, pool: str | None, count: str) -> str:
        """Prompt until the input is valid. Return the command letter, or an empty string."""
        design = self._session.design
        path = decision.path.replace("[]", f"[{pool}]") if pool else decision.path
        current = decisions.label(decision.path, paths.get(design, path))
        if is_assumed(design.origin.assumed, path):
            current += ", assumed"
        about = f" (node group {pool})" if pool else ""
        _print_wrapped(f"Question {count}{about}: {decision.title}", style=Style.BOLD)
        options = decisions.list_offered_options(decision, design, self._catalog, pool)
        self._show_options(decision, options, pool)
        self._show_recommendation(decision, options, pool)
        if decision.input in _FORMATS:
            _print_wrapped(f"{_FORMATS[decision.input]} Type - for none.", "  ")
        while self._wrong < _MAX_INVALID_ANSWERS:
            line = _read_input_line(f"  [{current}] > ").strip()
            if line in ("", "b", "s", "q"):
                self._wrong = 0
                click.echo()
                return line
            if line == "?":
                _print_question_help(
                    decision,
                    options,
                    decisions.explain(decision.describe_for(design), design, self._catalog),
                    design,
                )
            elif self._try_apply_answer(decision, options, pool, line):
                self._wrong = 0
                return ""
            else:
                self._wrong += 1
        return ""

    def _show_options(
        self, decision: Decision, options: Sequence[Option], pool: str | None
    ) -> None:
        if len(options) > _MAX_LISTED_OPTIONS:
            click.echo(f"  Type one of {len(options)} possible values, such as {options[0].value}.")
            return
        for number, option in enumerate(options, 1):
            text = option.label
            if decision.input is not Input.MANY:
                text = _describe_row(self._session.preview(decision, option.value, pool))
            mark = f"{number}." if _has_numbers(options) else "-"
            _print_wrapped(f"{mark} {text}", "  ", "   ")
            if option.written:
                _print_wrapped(" ".join(option.written.sentences.values()), "     ")

    def _show_recommendation(
        self, decision: Decision, options: Sequence[Option], pool: str | None
    ) -> None:
        advice = self._session.advise(decision, pool)
        if recommendation := advice.recommendation:
            answer = _spell_answer(recommendation, options)
            text = f"Recommended: {answer}. {recommendation.full_reason} {recommendation.runner_up}"
            _print_wrapped(f"{text.strip()} {advice.note}".strip(), "  ", style=Style.GOOD)
        elif advice.rows and decision.step is not Step.WHAT_FOR:
            _print_wrapped(advice.note, "  ")

    def _read_value(
        self, decision: Decision, options: Sequence[Option], pool: str | None, line: str
    ) -> Any:
        on_terminal = sys.stdin.isatty()
        if not on_terminal:  # scripts rely on these two differences from --answer
            if decision.optional and line == "none":
                return None
            if not decision.pool:
                decision = replace(decision, maximum=None)  # only the design limits a number
        design, numbered = self._session.design, options if _has_numbers(options) else ()
        return parse_typed_value(
            decision,
            line,
            design,
            self._catalog,
            pool,
            numbered=numbered,
            is_interactive=on_terminal,
        )

    def _try_apply_answer(
        self, decision: Decision, options: Sequence[Option], pool: str | None, line: str
    ) -> bool:
        before = self._session.design
        try:
            value = self._read_value(decision, options, pool, line)
            row = self._session.preview(decision, value, pool)
            self._session.answer(decision, value, pool)
        except AdvisorError as problem:
            for text in _list_error_messages(problem):
                _print_wrapped(text, "  ")
            return False
        fields = () if row.is_current else row.irreversible_fields
        if new_cluster := describe_irreversible_changes(row.running, self._session.design, fields):
            _print_wrapped(new_cluster, "  ", style=Style.WARNING)
        fault = describe_allowlist_fault(self._session.design)
        if fault and fault != describe_allowlist_fault(before):
            _print_wrapped(fault, "  ", style=Style.WARNING)
        for note in decisions.describe_region_change(before, self._session.design.placement.region):
            _print_wrapped(note, "  ")
        self.answered.add(decision.path)
        if decision.id != "pool-name":
            screen = detect_screen()
            screen = screen._replace(width=screen.width - 2)
            difference = Difference(row.baseline, self._session.evaluation)
            for text in format_difference(difference, screen, {decision.path}):
                click.echo(f"  {text}")
        if step := explain_setup(row):
            _print_wrapped(f"{step}.", "  ")
        _print_wrapped(f"Current design: {summarize_design_status(self._session)}", "  ")
        click.echo()
        return True


def list_applicable_questions(
    session: Session, *, every: bool, on_terminal: bool = False
) -> Iterator[tuple[Decision, str | None]]:
    """Yield each applicable question, once per node group for node group questions.

    Only a terminal gets the company's questions, because they would shift the answers of a script.
    """
    for decision in decisions.list_offered_decisions(session.design):
        if not (decision.in_dialogue or (on_terminal and decision in company.DECISIONS)):
            continue
        is_main = decisions.is_main_question(decision, session.design)
        is_main |= decision in company.OIDC_PROVIDER
        if not (every or (is_main and decision.id not in _WIZARD_ONLY) or decision.id in _BUCKETS):
            continue
        groups = [pool.name for pool in session.design.nodes.pools] if decision.pool else [None]
        for group in groups:
            applies = group is None or decisions.applies_to(decision, session.design, group)
            if applies and not session.is_fixed(decision, group):
                yield decision, group


def print_manual_answers(session: Session, opened: Design) -> None:
    """Print each changed answer to a platform question that the export does not fully set up."""
    design = session.design
    for decision in decisions.list_offered_decisions(design):
        if not (session.is_fixed(decision) and is_platform_question(decision, design)):
            continue
        value = decisions.get_answer(decision, design)
        if value == decisions.get_answer(decision, opened):
            continue
        row = session.preview(decision, value)
        if step := explain_setup(row):
            _print_wrapped(f"{decision.title}: {row.name}. {step}.", hanging="  ")


def _describe_row(row: OptionRow) -> str:
    return f"{row.option.full_label}: {describe_option(row, name_problems=True)}"


def _spell_answer(recommendation: Recommendation, options: Sequence[Option]) -> str:
    """Return the recommended answer with what to type for it."""
    if isinstance(recommendation.value, list):
        return ", ".join(recommendation.value)
    values = [option.value for option in options]
    if recommendation.value not in values:
        return recommendation.label
    if _has_numbers(options):
        return f"{recommendation.label} (option {values.index(recommendation.value) + 1})"
    return f"{recommendation.label} (type {format_answer(recommendation.value)})"


def _has_numbers(options: Sequence[Option]) -> bool:
    """Return whether the prompt numbers ``options``.

    A person who types 3 at "3 nodes" means that value, while a script means the third option.
    """
    if sys.stdin.isatty() and any(map(is_number, options)):
        return False
    return len(options) <= _MAX_LISTED_OPTIONS


def summarize_design_status(session: Session) -> str:
    """Summarize the current design's cost, requirements and findings in one line."""
    evaluation = session.evaluation
    parts = [append_exclusions(format_monthly_total(evaluation.bill), evaluation.bill)]
    parts += (
        f"{budget.title}: {_BUDGET_STATES[budget.met]} ({budget.detail})"
        for budget in list_requirements(evaluation)
        if budget.id == "budget"
    )
    parts += map(describe_requirement, evaluation.scenarios.required)
    scenarios = {result.scenario.id for result in evaluation.scenarios.required}
    parts += (
        f"{goal.title}: missed ({goal.detail})"
        for goal in list_requirements(evaluation)
        if goal.met is False and goal.id not in ("budget", *scenarios)
    )
    return f"{'; '.join(parts)}; {summarize_finding_counts(evaluation.findings)}."


def _list_error_messages(problem: AdvisorError) -> list[str]:
    """List the errors in an answer, without the design name."""
    if isinstance(problem, InvalidDesign):
        return [each.text() for each in problem.problems]
    return [text for text in (problem.message, problem.hint) if text]


def _print_question_help(
    decision: Decision, options: Sequence[Option], why: str, design: Design
) -> None:
    _print_wrapped(why, "  ")
    for option in options[:_MAX_LISTED_OPTIONS]:
        if option.full_tradeoff:
            _print_wrapped(f"- {option.full_label}: {option.full_tradeoff}", "  ", "  ")
        if option.written:
            _print_wrapped(f"Source: {option.written.source}", "    ")
    if is_irreversible(design, decision.path):
        _print_wrapped(f"Irreversible: {decision.one_way}", "  ")
    if decision.optional:
        _print_wrapped("This setting is optional. Type - to leave it unset.", "  ")
    _print_wrapped(f"Source: {decision.source}", "  ")
    _print_wrapped(f"ID for --answer: {decision.id}", "  ")


def _print_wrapped(
    text: str, indent: str = "", hanging: str = "", style: Style = Style.PLAIN
) -> None:
    for line in detect_screen().wrap(text, style, indent, hanging):
        click.echo(line)


def _read_input_line(prompt: str) -> str:
    """Read one line, and raise EOFError at the end of input.

    ``click.prompt`` is not used, because it treats the end of a pipe as Ctrl+C.
    """
    click.echo(prompt, nl=False)
    sys.stdout.flush()
    line = sys.stdin.readline()
    if not line:
        raise EOFError
    if not sys.stdin.isatty():
        click.echo(printable(line.strip()))  # echo piped input, as a terminal would
    return line
