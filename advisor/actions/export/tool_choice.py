"""Find out which export targets can build a design, and recommend one of them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final, Literal, NamedTuple

from advisor import decisions
from advisor.actions.export.design import ExportResult, export_and_check_design
from advisor.decisions import Decision, Option
from advisor.decisions.conditions import EKS_ONLY_TOOLS, SELF_MANAGED_ONLY_TOOLS, STACK_GAPS
from advisor.decisions.offers import is_option_possible
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.model.design import Design, is_imported
from advisor.model.vocabulary import NatMode, Tool
from advisor.plan.provisioning import vpc_exists
from advisor.plan.resources import ResourceKind
from advisor.recommend import OptionRow
from advisor.recommend.answers.applying import get_question
from advisor.recommend.ranking.ordering import Candidate, choose
from advisor.recommend.ranking.reasons import explain_choice
from advisor.recommend.recommender import list_architecture_questions
from advisor.rules import Finding, Severity
from advisor.rules.rule import PLACEHOLDER_RULES
from advisor.session import Session
from advisor.text import lower_first_word

TOOL_QUESTION: Final = get_question("tool")

_MERITS: Final = {
    Tool.KOPS: "kops creates the instances, replaces failed ones and backs up etcd.",
    Tool.CLOUDFORMATION: "CloudFormation creates {resources} with one stack, and needs no state "
    "file.",
    Tool.EKSCTL: "eksctl creates {resources} from one short config file.",
    Tool.TERRAFORM: "Terraform creates {resources} from plain resources.",
    Tool.CAPA: "Cluster API creates the instances and replaces failed ones.",
    Tool.KUBEADM: "kubeadm sets up this control plane on instances that you create. It does not "
    "back up etcd.",
}
"""Why to use each tool. Among equivalent tools, the first has the least to set up and operate."""
_NOT_BUILT: Final = {"ETCD-020": "uses stacked etcd"}
"""Warnings that a tool accepts part of the architecture, but does not create it, with a summary."""


class Obstacle(NamedTuple):
    """Why a target cannot build a design."""

    summary: str
    """A few words for a row, such as "needs EKS"."""
    explanation: str
    """Whole sentences that say what would have to change."""


@dataclass(frozen=True, slots=True)
class ToolOption:
    """An export target, measured against one design."""

    target: str
    option: Option
    row: OptionRow | None = None
    """The switch to the target. None if the design stays as it is, or cannot switch.

    A switch to another type of control plane has no design, which is derived when it is chosen."""
    result: ExportResult | Literal["deferred"] | None = None
    """The files, even if the target rejects them. Deferred for a target that was ruled out."""
    obstacle: Obstacle | None = None


class ToolRecommendation(NamedTuple):
    """The target to export for, and why."""

    target: str
    reason: str


def sort_targets(targets: Sequence[str]) -> list[str]:
    """Return the bundled targets in order of preference, and then those of plug-ins."""
    return [*(tool.value for tool in _MERITS if tool in targets)] + [
        target for target in targets if target not in _MERITS
    ]


def describe_target(target: str) -> Option:
    """Return the label and the trade-off of a target."""
    unknown = Option(target, target, "A plug-in provides this target.")
    return next((option for option in TOOL_QUESTION.options if option.value == target), unknown)


def assess_target(session: Session, target: str) -> ToolOption:
    """Export the session's design for ``target``, or say what would have to change.

    A new design switches to the tool first. An existing cluster keeps the tool that created it.
    """
    design, tool = session.design, ToolOption(target, describe_target(target))
    if target not in _MERITS or target == design.provisioner.tool:
        return _export(tool, design, session)
    if is_imported(design) and (unchanged := _export(tool, design, session)).result:
        return unchanged
    is_eks = design.control_plane.managed
    if target in (SELF_MANAGED_ONLY_TOOLS if is_eks else EKS_ONLY_TOOLS):
        row = OptionRow(tool.option, TOOL_QUESTION.path, False, session.evaluation, None, None)
        needed = _explain_needed_control_plane(tool.option.label, is_eks=not is_eks)
        return replace(tool, row=row, result="deferred", obstacle=needed)
    row = session.preview(TOOL_QUESTION, target)
    if row.design is None:
        return replace(tool, obstacle=Obstacle("not possible", row.refused))
    errors = (f for f in row.new_problems if f.severity is Severity.ERROR or f.rule in _NOT_BUILT)
    obstacle = (
        _find_architecture_change(tool.option.label, design, row.design)
        or _explain_errors([*errors])
        or _find_added_nat_gateways(tool.option.label, row)
    )
    if obstacle:
        return replace(tool, row=row, result="deferred", obstacle=obstacle)
    return _export(replace(tool, row=row), row.design, session)


def _export(tool: ToolOption, design: Design, session: Session) -> ToolOption:
    try:
        result = export_and_check_design(tool.target, design, session.catalog, session.evaluate)
    except AdvisorError as error:
        explanation = f"{error.message} {error.hint}".rstrip()
        return replace(tool, obstacle=Obstacle("cannot build it", explanation))
    # What AWS rejects says nothing about the tool.
    own = [f for f in result.refused if any(r.tool == tool.target for r in f.refused_by)]
    return replace(tool, result=result, obstacle=_explain_errors(own))


def _explain_errors(errors: Sequence[Finding]) -> Obstacle | None:
    first = next((error for error in errors if error.rule not in PLACEHOLDER_RULES), None)
    if first is None:
        return None
    if first.rule in _NOT_BUILT:  # its remedy is to choose another tool, as the user is doing
        return Obstacle(_NOT_BUILT[first.rule], first.message)
    return Obstacle("cannot build it", f"{first.message} {first.remedy}")


def _explain_needed_control_plane(label: str, *, is_eks: bool) -> Obstacle:
    needed = "Amazon EKS" if is_eks else "self-managed"
    return Obstacle(
        "needs EKS" if is_eks else "self-managed only",
        f"To use {label}, the control plane would have to be {needed}.",
    )


def _find_architecture_change(label: str, before: Design, after: Design) -> Obstacle | None:
    if before.control_plane.managed != after.control_plane.managed:
        return _explain_needed_control_plane(label, is_eks=after.control_plane.managed)
    for decision, pool in list_architecture_questions(before):
        if pool is not None or decision is TOOL_QUESTION:
            continue
        old, new = (decisions.get_answer(decision, design) for design in (before, after))
        is_lost = is_option_possible(decision, old, before) > is_option_possible(
            decision, old, after
        )
        if old != new or is_lost:
            title = lower_first_word(decision.title)
            answer = decisions.label(decision.path, old)
            if old != new and _is_displaced_by_tool(before, decision.path):
                restored = decisions.label(decision.path, new)
                explanation = f'Choosing {label} restores your earlier {title}, "{restored}".'
                return Obstacle(_name_change(decision, new), explanation)
            wanted = f'"{decisions.label(decision.path, new)}"' if old != new else "another one"
            return Obstacle(
                _name_change(decision, new if old != new else None),
                f'To use {label}, the {title} would have to change from "{answer}" to {wanted}.',
            )
    return None


def _find_added_nat_gateways(label: str, row: OptionRow) -> Obstacle | None:
    """Cluster API accepts the answer of a single NAT gateway, but builds one in each AZ."""
    if row.evaluation is None or row.baseline.design.network.nat.mode is not NatMode.SINGLE:
        return None
    built = row.evaluation.plan.resources.count(ResourceKind.NAT_GATEWAY)
    explanation = f"{label} would create {built} NAT gateways, but you chose a single one."
    return Obstacle("adds NAT gateways", explanation) if built > 1 else None


def _name_change(decision: Decision, new: object) -> str:
    """Most labels, such as "None", mean nothing without their question, so that is named."""
    if decision.path == "etcd.topology" and new is not None:
        return f"uses {decisions.label(decision.path, new).lower()} etcd"
    return f"changes the {lower_first_word(decision.title)}"


def _is_displaced_by_tool(design: Design, path: str) -> bool:
    entry = design.origin.set_aside.get(TOOL_QUESTION.path)
    return entry is not None and path in entry.values


def describe_merit(tool: Tool, design: Design) -> str:
    """Say why to build ``design`` with ``tool``."""
    if tool is Tool.CLOUDFORMATION and not design.control_plane.managed:
        merit = "CloudFormation creates the instances, replaces failed ones and backs up etcd."
        return f"{merit} {STACK_GAPS}"
    resources = "the cluster in your VPC" if vpc_exists(design) else "the network and the cluster"
    return _MERITS[tool].format(resources=resources)


def recommend_tool(tools: Sequence[ToolOption], current: Evaluation) -> ToolRecommendation | None:
    """Recommend one of ``tools``, which are in order of preference; None if none builds it.

    Cost does not decide, because a tool costs less only by leaving out part of the design.
    """
    candidates = {
        Candidate(tool.option.label, (tool.row and tool.row.evaluation) or current): tool.target
        for tool in tools
        if tool.obstacle is None and tool.target in _MERITS
    }
    own = current.design.provisioner.tool
    if is_imported(current.design) and own in candidates.values():
        reason = (
            "This tool created the cluster, so your changes can go into the files that you have."
        )
        return ToolRecommendation(own.value, reason)
    if not candidates:
        return None
    ranked = [*candidates]
    best, failed = choose(ranked, by_cost=False)
    first, winner = ranked[0], best[0]
    reason = describe_merit(Tool(candidates[winner]), winner.evaluation.design)
    if first is not winner:
        reason += f" {explain_choice(winner, first, failed[first], 'It')}"
    return ToolRecommendation(candidates[winner], reason)
