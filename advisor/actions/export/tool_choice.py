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
    """The preview of a switch to the target. None if the design stays as it is, or cannot switch.

    For another type of control plane, the row's design is derived only once it is chosen."""
    result: ExportResult | Literal["deferred"] | None = None
    """The files, even if the target rejects them. Deferred for a target that was ruled out."""
    obstacle: Obstacle | None = None


class ToolRecommendation(NamedTuple):
    """The target to export for, and why."""

    target: str
    reason: str


def sort_targets(targets: Sequence[str]) -> list[str]:
    """Return the bundled targets in order of preference, and then those of plug-ins."""
    bundled = [tool.value for tool in _MERITS if tool in targets]
    from_plugins = [target for target in targets if target not in _MERITS]
    return bundled + from_plugins


def describe_target(target: str) -> Option:
    """Return the label and the trade-off of a target."""
    unknown = Option(target, target, "A plug-in provides this target.")
    return next((option for option in TOOL_QUESTION.options if option.value == target), unknown)


def assess_target(session: Session, target: str) -> ToolOption:
    """Export the session's design for ``target``, or say what would have to change.

    A new design switches to the tool first. An existing cluster keeps the tool that created it.
    """
    design = session.design
    tool = ToolOption(target, describe_target(target))
    if target not in _MERITS or target == design.provisioner.tool:
        return _try_export(tool, design, session)
    if is_imported(design) and (unchanged := _try_export(tool, design, session)).result:
        return unchanged
    is_eks = design.control_plane.managed
    if target in (SELF_MANAGED_ONLY_TOOLS if is_eks else EKS_ONLY_TOOLS):
        row = OptionRow(tool.option, TOOL_QUESTION.path, False, session.evaluation, None, None)
        needed = _explain_needed_control_plane(tool.option.label, is_eks=not is_eks)
        return replace(tool, row=row, result="deferred", obstacle=needed)
    row = session.preview(TOOL_QUESTION, target)
    if row.design is None:
        return replace(tool, obstacle=Obstacle("not possible", row.refused))
    errors = (
        finding
        for finding in row.new_problems
        if finding.severity is Severity.ERROR or finding.rule in _NOT_BUILT
    )
    obstacle = (
        _find_architecture_change(tool.option.label, design, row.design)
        or _explain_errors([*errors])
        or _find_added_nat_gateways(tool.option.label, row)
    )
    if obstacle:
        return replace(tool, row=row, result="deferred", obstacle=obstacle)
    return _try_export(replace(tool, row=row), row.design, session)


def _try_export(tool: ToolOption, design: Design, session: Session) -> ToolOption:
    """Return ``tool`` with its export of ``design``, and any error as its obstacle."""
    try:
        result = export_and_check_design(tool.target, design, session.catalog, session.evaluate)
    except AdvisorError as error:
        explanation = f"{error.message} {error.hint}".rstrip()
        return replace(tool, obstacle=Obstacle("cannot build it", explanation))
    # What AWS rejects says nothing about the tool.
    tool_errors = [
        finding
        for finding in result.refused
        if any(refusal.tool == tool.target for refusal in finding.refused_by)
    ]
    return replace(tool, result=result, obstacle=_explain_errors(tool_errors))


def _explain_errors(errors: Sequence[Finding]) -> Obstacle | None:
    """Return the first error as an obstacle. A value that is yet to be filled in is none."""
    first = next((error for error in errors if error.rule not in PLACEHOLDER_RULES), None)
    if first is None:
        return None
    if first.rule in _NOT_BUILT:  # its remedy is to choose another tool, as the user is doing
        return Obstacle(_NOT_BUILT[first.rule], first.message)
    return Obstacle("cannot build it", f"{first.message} {first.remedy}")


def _explain_needed_control_plane(label: str, *, is_eks: bool) -> Obstacle:
    """Return the obstacle of a tool that needs EKS if ``is_eks``, or else a self-managed setup."""
    needed = "Amazon EKS" if is_eks else "self-managed"
    return Obstacle(
        "needs EKS" if is_eks else "self-managed only",
        f"To use {label}, the control plane would have to be {needed}.",
    )


def _find_architecture_change(label: str, before: Design, after: Design) -> Obstacle | None:
    """Return the first architecture answer that a switch of tools changes, as an obstacle."""
    if before.control_plane.managed != after.control_plane.managed:
        return _explain_needed_control_plane(label, is_eks=after.control_plane.managed)
    for decision, pool in list_architecture_questions(before):
        if pool is not None or decision is TOOL_QUESTION:
            continue
        if obstacle := _find_answer_change(label, decision, before, after):
            return obstacle
    return None


def _find_answer_change(
    label: str, decision: Decision, before: Design, after: Design
) -> Obstacle | None:
    """Return the obstacle if the tool called ``label`` changes or rules out one answer."""
    old = decisions.get_answer(decision, before)
    new = decisions.get_answer(decision, after)
    if old == new and not _is_ruled_out(decision, old, before, after):
        return None
    title = lower_first_word(decision.title)
    old_label = decisions.label(decision.path, old)
    needed = f'To use {label}, the {title} would have to change from "{old_label}"'
    if old == new:
        return Obstacle(_name_change(decision, None), f"{needed} to another one.")
    summary = _name_change(decision, new)
    new_label = decisions.label(decision.path, new)
    if _is_displaced_by_tool(before, decision.path):
        return Obstacle(summary, f'Choosing {label} restores your earlier {title}, "{new_label}".')
    return Obstacle(summary, f'{needed} to "{new_label}".')


def _is_ruled_out(decision: Decision, answer: object, before: Design, after: Design) -> bool:
    """Return whether an answer is possible ``before`` the switch of tools, but not ``after``."""
    was_possible = is_option_possible(decision, answer, before)
    return was_possible and not is_option_possible(decision, answer, after)


def _find_added_nat_gateways(label: str, row: OptionRow) -> Obstacle | None:
    """Return the obstacle if the tool builds more NAT gateways than the design has.

    Cluster API accepts the answer of a single NAT gateway, but builds one in each AZ.
    """
    if row.evaluation is None or row.baseline.design.network.nat.mode is not NatMode.SINGLE:
        return None
    built = row.evaluation.plan.resources.count(ResourceKind.NAT_GATEWAY)
    explanation = f"{label} would create {built} NAT gateways, but the design has a single one."
    return Obstacle("adds NAT gateways", explanation) if built > 1 else None


def _name_change(decision: Decision, new: object) -> str:
    """Summarize a changed answer by its question, since a label such as "None" says too little."""
    if decision.path == "etcd.topology" and new is not None:
        return f"uses {decisions.label(decision.path, new).lower()} etcd"
    return f"changes the {lower_first_word(decision.title)}"


def _is_displaced_by_tool(design: Design, path: str) -> bool:
    """Return whether choosing the current tool replaced the user's earlier answer at ``path``."""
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
    target_by_candidate: dict[Candidate, str] = {}
    for tool in tools:
        if tool.obstacle is None and tool.target in _MERITS:
            switched = tool.row.evaluation if tool.row else None
            target_by_candidate[Candidate(tool.option.label, switched or current)] = tool.target
    current_tool = current.design.provisioner.tool
    if is_imported(current.design) and current_tool in target_by_candidate.values():
        reason = (
            "This tool created the cluster, so your changes can go into the files that you have."
        )
        return ToolRecommendation(current_tool.value, reason)
    if not target_by_candidate:
        return None
    ranked = [*target_by_candidate]
    best, failed_criteria = choose(ranked, by_cost=False)
    preferred, winner = ranked[0], best[0]
    reason = describe_merit(Tool(target_by_candidate[winner]), winner.evaluation.design)
    if preferred is not winner:
        reason += f" {explain_choice(winner, preferred, failed_criteria[preferred], 'It')}"
    return ToolRecommendation(target_by_candidate[winner], reason)
