"""Everything that the wizard's search finds: questions, findings, rules, costs and commands."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Final

from textual.app import SystemCommand
from textual.content import Content

from advisor import decisions
from advisor.decisions import Decision
from advisor.decisions.lookup.question_names import list_questions
from advisor.decisions.lookup.question_search import index_question
from advisor.decisions.lookup.unmodeled_topics import UNMODELED_TOPICS, UnmodeledTopic
from advisor.recommend.answers.applying import get_question
from advisor.rules import State
from advisor.rules.search import build_search_entry
from advisor.search import SearchEntry, SearchIndex
from advisor.tui.questions.answer_status import fill_in_empty_answer
from advisor.tui.questions.field_lookup import find_node_group
from advisor.tui.questions.question import WizardQuestion, build_question
from advisor.tui.questions.step_questions import STEP_TITLES
from advisor.tui.widgets.cost_rows import iter_cost_rows
from advisor.tui.widgets.detail_list import pad_or_truncate

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.evaluate import Evaluation
    from advisor.model.design import Design
    from advisor.rules import Rule, RuleBook

_COST_WEIGHT: Final = 0.7
"""Cost rows are short, so without this a single word in them would outrank everything."""
_ACTIONS: Final = "Actions"
_QUESTIONS: Final = "Questions"
_NOT_MODELED: Final = "Not modeled"
_PROBLEMS: Final = "Problems"
_STATES: Final = {State.WAIVED: "waived", State.NOT_EVALUATED: "not evaluated"}


@dataclass(frozen=True, slots=True)
class SearchItem:
    """A search result, and what selecting it opens."""

    section: str
    draw: Callable[[int], Content]
    question: WizardQuestion | None = None
    path: str = ""
    """The field whose question this result opens."""
    view: str = ""
    row: str = ""
    run: Callable[[], object] | None = None
    detail: str = ""
    """Shown below the list while the result is highlighted."""
    needed_text: str = ""
    """What must be typed for the result to be listed, in capitals."""


def put_actionable_first(items: Iterable[SearchItem]) -> list[SearchItem]:
    """Order by what the user can act on: actions and questions, then problems, then the rest."""
    ranks = {_ACTIONS: 0, _QUESTIONS: 0, _NOT_MODELED: 0, _PROBLEMS: 1}
    return sorted(items, key=lambda item: ranks.get(item.section, len(ranks)))


def build_search_index(
    evaluation: Evaluation,
    catalog: Catalog,
    rules: RuleBook | None,
    commands: Iterable[SystemCommand],
    selected_pool: str | None = None,
) -> SearchIndex[SearchItem]:
    """Index every question and rule. A rule without a finding is found only by its ID."""
    questions = [
        _index_question(each, evaluation.design, catalog, selected_pool)
        for each in list_questions()
    ]
    rules_by_id = {rule.id: rule for rule in rules.rules} if rules else {}
    return SearchIndex(
        (
            *(entry for entry in questions if entry.item.question),
            *_index_findings(evaluation, rules_by_id),
            *(
                SearchEntry(
                    SearchItem(
                        "Cost",
                        partial(_draw_row, row.title, row.value.plain),
                        view="bill",
                        row=row.id,
                    ),
                    title=f"{row.title} {row.note}",
                    weight=_COST_WEIGHT,
                )
                for row in iter_cost_rows(evaluation)
                if row.id
            ),
            *_index_other_rules(evaluation, rules_by_id.values()),
            *(entry for entry in questions if not entry.item.question),
            *map(_index_unmodeled_topic, UNMODELED_TOPICS),
            *map(_index_command, commands),
        )
    )


def _index_question(
    decision: Decision, design: Design, catalog: Catalog, selected_pool: str | None
) -> SearchEntry[SearchItem]:
    step = STEP_TITLES[decision.wizard_step]
    if not decisions.is_offered(decision, design):
        draw = partial(_draw_row, decision.title, f"does not apply · {step}")
        why = decisions.explain(decision.describe_for(design), design, catalog)
        detail = f"This question does not apply to the current design. {why}"
        item = SearchItem("Questions that do not apply", draw, path=decision.path, detail=detail)
    else:
        pool = find_node_group(decision, design, selected_pool)
        asked = build_question(decision, design, catalog, pool)
        asked = fill_in_empty_answer(asked, design, catalog)
        title = f"{asked.title} ({pool})" if pool and design.nodes.pools[1:] else asked.title
        draw = partial(_draw_row, title, f"{asked.answer} · {step}")
        item = SearchItem(_QUESTIONS, draw, question=asked, path=decision.path)
    options = item.question.choices if item.question else decision.options
    return index_question(item, decision, design, [option.label for option in options])


def _index_unmodeled_topic(topic: UnmodeledTopic) -> SearchEntry[SearchItem]:
    detail = f"No design or estimate accounts for this. {topic.advice}"
    item = SearchItem(
        _NOT_MODELED,
        partial(_draw_row, topic.title, "not modeled"),
        path=get_question(topic.related[0]).path,
        detail=detail,
    )
    return SearchEntry(item, topic.title, " ".join(topic.names))


def _index_findings(
    evaluation: Evaluation, rules: dict[str, Rule]
) -> Iterator[SearchEntry[SearchItem]]:
    findings = evaluation.findings
    by_rule = {f.rule: f for f in (*findings.fired, *findings.waived, *findings.not_evaluated)}
    for finding in by_rule.values():
        state = _STATES.get(finding.state, finding.severity.value)
        is_listed = finding.state is not State.NOT_EVALUATED
        item = SearchItem(
            _PROBLEMS if is_listed else "Rules that were not evaluated",
            partial(_draw_row, finding.title, f"{state} · {finding.rule}"),
            view="problems",
            row=finding.rule,
            detail=finding.message if is_listed else finding.why,
        )
        rule = rules.get(finding.rule)
        yield _index_rule(rule, item) if rule else SearchEntry(item, finding.title, finding.rule)


def _index_other_rules(
    evaluation: Evaluation, rules: Iterable[Rule]
) -> Iterator[SearchEntry[SearchItem]]:
    findings = evaluation.findings
    listed = {each.rule for each in (*findings.fired, *findings.waived, *findings.not_evaluated)}
    for rule in sorted(rules, key=lambda each: each.id not in findings.passed):
        if rule.id not in listed:
            passed = rule.id in findings.passed
            note = f"{'not found' if passed else 'does not apply'} · {rule.id}"
            item = SearchItem(
                section="Problems that this design does not have"
                if passed
                else "Rules that do not apply",
                draw=partial(_draw_row, rule.title, note),
                path=rule.decision,
                detail=rule.why,
                needed_text=rule.id.upper(),
            )
            yield SearchEntry(item, rule.id)


def _index_rule(rule: Rule, item: SearchItem) -> SearchEntry[SearchItem]:
    entry = build_search_entry(rule)
    return SearchEntry(item, entry.title, entry.keywords, entry.body)


def _index_command(command: SystemCommand) -> SearchEntry[SearchItem]:
    draw = partial(_draw_row, command.title, command.help)
    item = SearchItem(_ACTIONS, draw, run=command.callback)
    return SearchEntry(item, title=command.title, keywords=command.help)


def _draw_row(label: str, note: str, width: int) -> Content:
    right = pad_or_truncate(note, min(len(note), width // 2))
    left = pad_or_truncate(label, width - len(right) - 2)
    return Content.assemble(f"{left}  ", (right, "$foreground-muted"))
