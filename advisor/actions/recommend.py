"""Recommend an answer to each architecture question, around the answers that the user fixed."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, Final, NamedTuple

from advisor import decisions
from advisor.actions.loading.cluster import Cluster
from advisor.catalog import Catalog
from advisor.decisions import Decision, Input
from advisor.decisions.lookup import answer_hints
from advisor.decisions.lookup.question_names import find_question
from advisor.decisions.lookup.typed_values import (
    format_answer,
    parse_flow_yaml,
    parse_typed_value,
)
from advisor.decisions.lookup.unmodeled_topics import reject_unmodeled_topic
from advisor.decisions.offers import requires_self_managed
from advisor.decisions.questions.company import ROLES, TAGS
from advisor.errors import AdvisorError, NotFoundError
from advisor.inputs import InputKind
from advisor.model import paths
from advisor.model.amounts import InvalidValueError
from advisor.model.changes import apply_changes
from advisor.model.derived_fields import (
    has_derived_architecture,
    list_given_fields,
    record_given_fields,
)
from advisor.model.design import Design
from advisor.model.documents.validation_errors import InvalidDesign
from advisor.model.gaps import Gap
from advisor.model.text import printable
from advisor.model.vocabulary import Tool
from advisor.recommend import Accepted, Advice, Departure
from advisor.recommend.answers.applying import get_question
from advisor.recommend.answers.given import BUDGET, follows_from_answers
from advisor.session import Session
from advisor.sizing.pod_groups import GENERAL_GROUP

_GROUP_FIELD: Final = re.compile(r"nodes\.pools\[([^\]]+)\]\.")


@dataclass(frozen=True)
class RecommendationResult:
    """The recommendations for one cluster. Each attribute is calculated on first use."""

    cluster: Cluster
    _session: Session = field(repr=False)
    _keeps_answers: bool = field(default=False, repr=False)

    @cached_property
    def advice(self) -> tuple[Advice, ...]:
        """For each architecture question, its options and the recommended one, with the reason."""
        return tuple(self._session.recommender.iter_advice(self._session.design))

    @cached_property
    def departures(self) -> tuple[Departure, ...]:
        """The questions whose answer is not the recommended one."""
        return self._session.list_departures()

    @cached_property
    def accepted(self) -> Accepted:
        """The outcome of accepting every recommendation, with the changes applied and skipped."""
        return self._session.find_best_design(keep_answers=self._keeps_answers)

    @property
    def gaps(self) -> tuple[Gap, ...]:
        """What could not be read or priced."""
        return self.cluster.gaps

    @property
    def design(self) -> Design:
        """The design with the fixed answers and every recommendation that needs no new cluster."""
        return self.accepted.design

    def advise_on(self, question: str) -> Advice:
        """Return the advice on any one question, given as ``ID`` or ``ID:GROUP``."""
        design = self._session.design
        answer = _parse_key(question, "", design)
        decision, pool = _resolve_question(answer, design)
        return self._session.advise(decision, pool)


def recommend(
    cluster: Cluster, *, answers: Mapping[str, Any] | None = None, keep_answers: bool = False
) -> RecommendationResult:
    """Recommend an answer to each architecture question of the cluster.

    Args:
        cluster: The result of ``load``.
        answers: Answers to set first and hold fixed, by question ID or ``ID:GROUP``, with values as
            in the design file. The wizard's titles and labels and the declared synonyms also work.
            The error for an unknown question lists the closest ones.
        keep_answers: Whether the answers that the design already has stay, as in the wizard.
    """
    cluster.require_known_pods()
    session = start_session(cluster, cluster.design, keeps_answers=keep_answers, recommends=True)
    pairs = ((key, _format_value(value)) for key, value in (answers or {}).items())
    fix_answers(session, pairs, cluster.context.catalog)
    is_preset = cluster.input.kind is InputKind.PRESET  # its values are not the user's answers
    return RecommendationResult(cluster, session, keep_answers and not is_preset)


def start_session(
    cluster: Cluster, design: Design, *, keeps_answers: bool = False, recommends: bool = False
) -> Session:
    """Start editing ``design``, which is the cluster's or a copy of it."""
    context, is_stored = cluster.context, cluster.input.kind is not InputKind.PRESET
    folder = cluster.folder_design
    return Session(
        design,
        context.evaluate,
        catalog=context.catalog,
        stored=is_stored,
        rules=context.rules,
        keeps_answers=keeps_answers,
        is_preset=not is_stored,
        recommends=recommends,
        exported=folder.exported if folder else None,
    )


class _FixedAnswer(NamedTuple):
    key: str
    decision: Decision
    group: str | None
    text: str


class _InapplicableError(AdvisorError):
    """The design does not raise the question, but another answer may."""

    def __init__(self, decision: Decision, group: str | None) -> None:
        super().__init__(f'The question "{decision.title}" does not apply to this design.')
        self.group = group


def fix_answers(session: Session, answers: Iterable[tuple[str, str]], catalog: Catalog) -> set[str]:
    """Set each ``(ID[:GROUP], VALUE)``, hold it fixed, and return the fields. Any order will do.

    Raises ``AdvisorError`` for an unknown ID, group or value, and for answers that conflict.
    """
    # Whether the cluster exists goes first, because it protects the design from the other answers.
    order = [get_question("cluster-exists"), decisions.ZONE_COUNT, *decisions.registry()]
    pairs = list(answers)
    settings = {key: text for key, text in pairs if _is_field_without_question(key)}
    questions = [(key, text) for key, text in pairs if key not in settings]
    pending = _join_lists([_parse_key(key, text, session.design) for key, text in questions])
    groups = {answer.group for answer in pending if answer.decision.pool}
    if follows_from_answers(session.design) and groups == {GENERAL_GROUP}:
        # An answer about a group holds all groups, so it waits for the platform to plan them.
        # Any other group may exist only on the present platform.
        order.sort(key=lambda decision: decision.pool)
    pending.sort(key=lambda answer: order.index(answer.decision))
    if _asks_for_self_managed_stack(pending, session.design, catalog):
        session.answer(get_question("control-plane"), False, fix=True)
    budgets = [answer for answer in pending if answer.decision.path == BUDGET]
    _fix_all(session, [answer for answer in pending if answer not in budgets], catalog)
    for path, text in settings.items():
        _set_field(session, path, text)
    _fix_all(session, budgets, catalog)  # it selects around all the other answers
    answered = (_choose_question(answer, session.design) for answer in pending)
    return {*settings, *(decision.path for decision in answered)}


def _fix_all(session: Session, pending: Sequence[_FixedAnswer], catalog: Catalog) -> None:
    while pending:
        # A later answer can raise an earlier question, as external etcd does the node count.
        failed = []
        for answer in pending:
            try:
                _fix_answer(session, answer, catalog)
            except AdvisorError as error:
                failed.append((answer, error))
        if len(failed) == len(pending):
            answer, cause = failed[0]
            raise AdvisorError(
                f"Cannot set {printable(answer.key)}={printable(answer.text)}. {_explain(cause)}",
                hint=_build_hint(answer, cause, session.design, catalog),
            )
        pending = [answer for answer, _ in failed]


def _build_hint(answer: _FixedAnswer, cause: AdvisorError, design: Design, catalog: Catalog) -> str:
    """Name the answer that was probably meant, or the one that has to come with it."""
    decision = _choose_question(answer, design)
    is_invalid_text = isinstance(cause, InvalidDesign) and decision.input is Input.TEXT
    name, advice = answer.key.partition(":")[0], ""
    if isinstance(cause, _InapplicableError):
        advice = answer_hints.suggest_prerequisite(decision, design, cause.group)
    elif isinstance(cause, InvalidValueError) or is_invalid_text:
        advice = answer_hints.suggest_other_question(decision, name, answer.text, design, catalog)
    if isinstance(cause, InvalidValueError):
        return "\n".join(answer_hints.wrap_hint(text) for text in (advice, cause.hint) if text)
    return answer_hints.wrap_hint(advice) or cause.hint


def _join_lists(answers: Sequence[_FixedAnswer]) -> list[_FixedAnswer]:
    """Tags and roles add up if their question is repeated, so that none is lost."""
    joined = [answer for answer in answers if answer.decision not in (TAGS, ROLES)]
    for question in (TAGS, ROLES):
        parts = [answer for answer in answers if answer.decision is question]
        if parts:
            text = "\n".join(part.text for part in parts)
            joined.append(parts[0]._replace(text=text))
    return joined


def _is_field_without_question(key: str) -> bool:
    is_path = "." in key and ":" not in key and not key.startswith("origin.")
    return is_path and decisions.find_decision_by_path(key) is None


def _set_field(session: Session, path: str, text: str) -> None:
    try:
        is_list = isinstance(paths.get(session.design, path), tuple)
        value = parse_flow_yaml(f"[{text}]" if is_list and not text.startswith("[") else text)
        design = apply_changes(session.design, {path: value})
    except AdvisorError as error:
        if isinstance(error, NotFoundError):
            reject_unmodeled_topic(path)
        raise AdvisorError(
            f"Cannot set {printable(path)}={printable(text)}. {_explain(error)}", hint=error.hint
        ) from None
    if has_derived_architecture(design):
        design = record_given_fields(design, list_given_fields(design) | {path})
    session.replace(design, path)


def _asks_for_self_managed_stack(
    answers: Sequence[_FixedAnswer], design: Design, catalog: Catalog
) -> bool:
    """The tool is set before most answers that rule out EKS, so it must know about them."""
    values = []
    for answer in answers:
        with suppress(AdvisorError):  # setting the answer reports it
            value = parse_typed_value(answer.decision, answer.text, design, catalog, answer.group)
            values.append((answer.decision, value))
    return (get_question("tool"), Tool.CLOUDFORMATION) in values and any(
        requires_self_managed(decision, value, design) for decision, value in values
    )


def _fix_answer(session: Session, answer: _FixedAnswer, catalog: Catalog) -> None:
    decision, pool = _resolve_question(answer, session.design)
    value = parse_typed_value(decision, answer.text, session.design, catalog, pool)
    session.answer(decision, value, pool, fix=True)


def _parse_key(key: str, text: str, design: Design) -> _FixedAnswer:
    name, _, group = key.partition(":")
    if match := _GROUP_FIELD.match(key):
        group = match[1]
    decision = find_question(name, design)
    if decision is None:
        reject_unmodeled_topic(name)
        raise NotFoundError(
            f'Unknown question "{printable(name)}".',
            hint=answer_hints.suggest_questions(name, text, design),
        )
    return _FixedAnswer(key, decision, group.strip() or None, text)


def _choose_question(answer: _FixedAnswer, design: Design) -> Decision:
    """The question behind a name such as "API access" changes with the platform."""
    return find_question(answer.key.partition(":")[0], design) or answer.decision


def _resolve_question(answer: _FixedAnswer, design: Design) -> tuple[Decision, str | None]:
    decision, group = _choose_question(answer, design), answer.group
    names = [pool.name for pool in design.nodes.pools]
    if group is not None and not decision.pool:
        raise AdvisorError(f"Question {decision.id} is not about a node group.")
    if decision.pool and group is None and len(names) == 1:
        group = names[0]
    if decision.pool and group not in names:
        raise NotFoundError(
            f'There is no node group "{printable(group)}".'
            if group
            else f"Name the node group, as in {decision.id}:GROUP.",
            hint=f"Node groups in this design: {', '.join(names) or 'none'}.",
        )
    if group is not None and group.isdecimal():  # a field path reads a number as a position
        group = str(names.index(group))
    has_one_option = not decision.pool and decision.applies(design)
    if not (has_one_option or decisions.is_offered(decision, design, group)):
        raise _InapplicableError(decision, group)
    return decision, group


def _format_value(value: Any) -> str:
    is_plain_list = isinstance(value, list | tuple) and all(isinstance(v, str) for v in value)
    if is_plain_list or not isinstance(value, list | tuple):
        return format_answer(list(value) if is_plain_list else value)
    return f"[{format_answer(list(value))}]"


def _explain(error: AdvisorError) -> str:
    if isinstance(error, InvalidDesign):
        return " ".join(problem.text() for problem in error.problems)
    return error.message
