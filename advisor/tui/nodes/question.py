"""The view model of the Nodes screen. Its rows are the groups, one to add a group, and types."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, fields
from typing import TYPE_CHECKING

from advisor.decisions import Option
from advisor.errors import AdvisorError
from advisor.model.derived_fields import format_group_path, list_given_fields
from advisor.model.vocabulary import PoolKind
from advisor.recommend.answers.given import follows_from_answers
from advisor.recommend.context import DerivationContext
from advisor.recommend.group_edits import can_remove_node_group, choose_type_option
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.type_comparison import (
    Drawback,
    TypeOption,
    compare_instance_types,
    find_drawback,
)
from advisor.sizing.group_roles import list_workers_first
from advisor.sizing.node_split import PodBasis
from advisor.tui.decision.state import Previews
from advisor.tui.nodes.wording import list_caveats
from advisor.tui.questions.question import AnswerStatus, QuestionChoice, WizardQuestion

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.model.design import Design
    from advisor.model.sections.infrastructure import NodePool
    from advisor.session import Session


@dataclass(frozen=True, slots=True, kw_only=True)
class NodesQuestion(WizardQuestion):
    """The node groups of a design, with the instance types for the one named by ``pool``."""

    groups: tuple[NodePool, ...]
    """Workers first, with the nodes that a NodePool would launch."""
    basis: PodBasis
    evaluation: Evaluation = field(compare=False)

    @property
    def options(self) -> dict[int, TypeOption]:
        """The instance types, by the position of their row."""
        return {at: c.value for at, c in enumerate(self.choices) if at > len(self.groups)}


@dataclass(frozen=True, slots=True, eq=False)
class TypePreviews(Previews):
    """The evaluated instance types, and why they lose against the recommended or current one."""

    drawbacks: dict[int, Drawback] = field(default_factory=dict)


def build_nodes_question(outline: WizardQuestion, session: Session) -> NodesQuestion:
    """Return ``outline`` with its rows and the edits that its node group allows."""
    design, catalog, evaluation = session.design, session.catalog, session.evaluation
    groups = tuple(list_workers_first(evaluation.design, catalog))
    shown = next((pool for pool in design.nodes.pools if pool.name == outline.pool), None)
    basis, edits = PodBasis.UNKNOWN_SHARE, []
    options: tuple[TypeOption, ...] = ()
    if shown is not None:
        basis, options = compare_instance_types(design, shown, catalog)
        edits += ["edit", "duplicate"]
        edits += ["types"] if shown.kind != PoolKind.FARGATE else []
        edits += ["remove"] if can_remove_node_group(design, shown, catalog) else []
    choices = (
        *(
            QuestionChoice(g.name, g.name, chosen=g.name == outline.pool and not options)
            for g in groups
        ),
        QuestionChoice(None, "Add a node group", chosen=not groups),
        *(QuestionChoice(o, o.node.instance.name, chosen=o.is_current) for o in options),
    )
    values = {each.name: getattr(outline, each.name) for each in fields(WizardQuestion)}
    values |= {"choices": choices, "group_actions": tuple(edits)}
    for option in (each for each in options if each.is_current):
        caveats = list_caveats(option.group, option.node, basis, evaluation.design)
        values["why"] = " ".join((*caveats, outline.why))
    if shown is not None and follows_from_answers(design):
        is_given = any(
            p.startswith(format_group_path(shown.name)) for p in list_given_fields(design)
        )
        values["status"] = AnswerStatus.GIVEN if is_given else AnswerStatus.DERIVED
    return NodesQuestion(**values, groups=groups, basis=basis, evaluation=evaluation)


def build_derivation_context(session: Session) -> DerivationContext:
    """Return what derives a design with the session's prices and rules."""
    return DerivationContext(session.evaluate, session.catalog, session.rules)


def derive_with_type(option: TypeOption, session: Session) -> Design:
    """Return the session's design with another instance type for one node group."""
    context = build_derivation_context(session)
    return choose_type_option(session.design, option, session.recommender, context)


def iter_type_previews(session: Session, question: WizardQuestion) -> Iterator[Previews]:
    """Yield the previews so far after each instance type, and at last with the drawbacks."""
    options = question.options if isinstance(question, NodesQuestion) else {}
    rows, drawbacks = {}, {}
    for position, option in options.items():
        yield Previews()
        rows[position] = _preview_type(session, option)
    recommended = next((at for at, option in options.items() if option.is_recommended), None)
    best = recommended or next((at for at, option in options.items() if option.is_current), 0)
    for at, option in options.items():
        is_comparable = at != best and (option.node.fill or option.node.too_large)
        if is_comparable and (
            found := find_drawback(option, rows[at], options[best], rows[best], session.catalog)
        ):
            drawbacks[at] = found
    yield TypePreviews(rows, recommended=recommended, is_complete=True, drawbacks=drawbacks)


def _preview_type(session: Session, option: TypeOption) -> OptionRow:
    name, current = option.node.instance.name, session.evaluation
    label = Option(name, name, "")
    if option.is_current:
        return OptionRow(label, "", True, current, current, session.design)
    try:
        edit = session.prepare_replacement(derive_with_type(option, session))
        return OptionRow(label, "", False, current, edit.evaluation, edit.design, edit=edit)
    except AdvisorError as error:
        return OptionRow(label, "", False, current, None, None, error.message)
