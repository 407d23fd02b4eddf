"""Finds the ways in which an option departs from what the user asked for or already runs."""

from __future__ import annotations

from typing import Final

from advisor import decisions
from advisor.catalog import Catalog
from advisor.changes import Loss, LossKind, list_losses
from advisor.decisions import Decision
from advisor.decisions.offers import name_tool
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.team_addons import list_team_addons
from advisor.recommend.answers.applying import Answer, AnswerContext
from advisor.recommend.layouts import SPOT_TOLERANCE, compute_spot_share
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.capabilities import find_outside_need, list_removed_capabilities
from advisor.recommend.ranking.cost_change import is_sized_by_placeholder
from advisor.recommend.ranking.ordering import Objection
from advisor.scenarios import ScenarioId

_NEVER_RECOMMENDED: Final = frozenset({LossKind.DATA, LossKind.RESERVATION})
_NOT_FOR_A_SAVING: Final = frozenset(
    {LossKind.NEW_CLUSTER, LossKind.API_DOWNTIME, LossKind.ADDRESS, LossKind.INTERRUPTION,
     LossKind.ARCHITECTURE, LossKind.PERFORMANCE}
)  # fmt: skip
"""Losses that are accepted only to meet a goal or to resolve an error or a warning."""
_MAY_CHANGE_TOOL: Final = frozenset({"control-plane", "tool", "etcd-topology"})


def find_objection(
    decision: Decision, before: Design, after: Design, catalog: Catalog, context: AnswerContext
) -> Objection | None:
    """Return why the answer that leads to ``after`` is not what the user asked for, if it is not.

    This needs no evaluation, so a search can skip the option early.
    """
    if removed := list_removed_capabilities(before, after):
        return _object_to_removal(removed)
    if sentence := _explain_other_purpose(decision, before, after):
        return Objection(sentence)
    if decision.id == "pool-types" and (
        compute_spot_share(after, catalog) > compute_spot_share(before, catalog) + SPOT_TOLERANCE
    ):
        return Objection("{name} would {cost}, but moves more of the workload to Spot Instances.")
    losses = list_losses(before, after, catalog)
    if loss := _find_loss(losses, _NEVER_RECOMMENDED):
        return Objection(f"{{name}} would {{cost}}, but {loss.message}.")
    if loss := _find_loss(losses, _NOT_FOR_A_SAVING):
        return Objection(f"{{name}} would {{cost}}, but {loss.message}.", is_final=False)
    tool = after.provisioner.tool
    if tool != before.provisioner.tool and decision.id not in _MAY_CHANGE_TOOL:
        sentence = f"{{name}} would {{cost}}, and is available only with {name_tool(tool)}."
        return Objection(sentence, is_final=False)
    if undone := _find_undone_answer(decision, before, after, context):
        label = decisions.label(undone.decision.path, undone.value)
        sentence = f'{{name}} would {{cost}}, but undo your answer "{label}".'
        return Objection(sentence, is_final=False)
    return None


def find_unknown_risk(row: OptionRow) -> Objection | None:
    """Object to weakening an imported cluster whose AZ requirement is not known."""
    before, after = row.baseline.design, row.design or row.baseline.design
    if not is_assumed(before.origin.assumed, "goals.survive_zone_loss"):
        return None
    if len(after.placement.zones) < len(before.placement.zones) or any(
        change.worse and change.scenario.id is ScenarioId.ZONE for change in row.scenario_changes
    ):
        return Objection(
            "{name} would {cost}, but does worse in an AZ outage, which you may need to survive."
        )
    return None


def object_to_setup(row: OptionRow) -> Objection | None:
    """Object to an option that does nothing, or that only looks cheaper, also within a budget."""
    if row.has_no_effect:
        return Objection("The provisioning tool would ignore the choice of {name}.")
    if row.withholds_saving:
        return Objection("{name} is a manual step, whose cost is unknown.")
    return None


def _object_to_removal(capabilities: tuple[str, ...]) -> Objection:
    if capabilities == ("privacy",):
        return Objection(
            "It keeps the cluster private. {name} would connect it to the internet and {cost}.",
            states_merit=True,
        )
    removed = " or ".join(capabilities)
    return Objection(f"{{name}} would {{cost}}, but leave the cluster without {removed}.")


def _explain_other_purpose(decision: Decision, before: Design, after: Design) -> str:
    """Say how ``after`` serves another purpose than ``before``; empty if it does not."""
    if left := [name for name in list_team_addons(after) if name not in list_team_addons(before)]:
        return f"{{name}} would {{cost}}, but leave {' and '.join(left)} to your team."
    if needed := find_outside_need(before, after):
        return f"{{name}} would {{cost}}, and needs {needed}."
    if (
        before.control_plane.managed != after.control_plane.managed
        and decision.id != "control-plane"
    ):
        plane = "EKS" if after.control_plane.managed else "a self-managed control plane"
        return f"{{name}} needs {plane}, and would {{cost}}."
    if is_sized_by_placeholder(after) and not is_sized_by_placeholder(before):
        return "What {name} would launch is unknown until you set the workload size."
    return ""


def _find_loss(losses: tuple[Loss, ...], kinds: frozenset[LossKind]) -> Loss | None:
    return next((loss for loss in losses if loss.kind in kinds), None)


def _find_undone_answer(
    decision: Decision, before: Design, after: Design, context: AnswerContext
) -> Answer | None:
    """Return an answer of this run that the option changes. Node counts follow other answers."""
    if decision.id == "control-plane":  # every answer about one type is void on the other
        return None
    for answer in context.answers.values():
        is_other = answer.decision.path != decision.path and not answer.decision.pool
        if is_other and answer.is_set_in(before) and not answer.is_set_in(after):
            return answer
    return None
