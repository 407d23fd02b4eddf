"""The plain-text wording of recommendations."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterable, Sequence
from decimal import Decimal

from advisor.catalog import bundled
from advisor.changes.transition import Transition
from advisor.changes.update_behavior import UpdateBehavior
from advisor.decisions.conditions import STACK_GAPS
from advisor.decisions.offers import name_tool
from advisor.decisions.patches.autoscaler_switch import can_export_karpenter
from advisor.decisions.wording.field_titles import generalize_path, name_field
from advisor.evaluate import Evaluation
from advisor.model.derived_fields import (
    NODE_GROUPS,
    has_addon_allowance,
    has_derived_architecture,
    is_derived,
    list_given_fields,
    remove_record,
)
from advisor.model.design import Design, is_imported
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.vocabulary import EtcdTopology, NodeAutoscaler
from advisor.plan.capacity.required_sizes import compute_size_increases
from advisor.plan.pods.addon_pods import list_addon_shapes
from advisor.recommend import Departure, OptionRow
from advisor.recommend.answers.estimates import CPU_REQUESTS, MEMORY_REQUESTS
from advisor.recommend.answers.given import AUTOSCALER, MANAGED, TOOL
from advisor.recommend.answers.given_counts import UndersizedGroup
from advisor.recommend.answers.provisioners import CONTROL_PLANE_FIELDS
from advisor.recommend.difference import NODE_COUNT
from advisor.recommend.ranking.platform_names import get_platform_name
from advisor.text import format_whole_dollars, join_sentences, join_words


def describe_departure(departure: Departure) -> str:
    """Return ``NAT gateways: Single NAT gateway -> One NAT gateway per AZ.`` and the reason."""
    group = f" (node group {departure.pool})" if departure.pool else ""
    recommendation = departure.recommendation
    reason = recommendation.reason_to_change or recommendation.full_reason
    return (
        f"{departure.decision.title}{group}: {departure.current_label} -> "
        f"{recommendation.label}. {reason} {recommendation.caution}"
    ).rstrip()


def explain_recommendations(applied: Iterable[Departure]) -> dict[str, str]:
    """Return the reason for each recommendation, by its field."""
    reasons = {}
    for departure in applied:
        path, advice = departure.decision.path, departure.recommendation
        field = NODE_COUNT if path == NODE_GROUPS else generalize_path(path)
        reasons[field] = join_sentences(
            advice.reason_to_change or advice.full_reason, advice.caution
        )
    return reasons


def mark_replaced_answers(reasons: dict[str, str], before: Design, after: Design) -> dict[str, str]:
    """Return ``reasons`` with a note on each field that the user had set in an earlier run."""
    if not has_derived_architecture(before):
        return reasons
    released = list_given_fields(before) - list_given_fields(after)
    fields = {NODE_COUNT if path.startswith(NODE_GROUPS) else path for path in released}
    note = " This replaces your earlier answer; --keep-answers would hold it."
    return {field: text + note if field in fields else text for field, text in reasons.items()}


def describe_changes_for_running_cluster(
    before: Design, after: Design, answered: Collection[str]
) -> str:
    """Name the changes that a deployed cluster could not take in place; empty if there are none."""
    if is_imported(before):
        return ""
    transition = Transition(before, after, bundled(), is_running=True)
    fields = [
        update.path
        for update in transition.updates
        if update.behavior is UpdateBehavior.NEW_CLUSTER
        or update.replaces_workers
        or update.path == "autoscaling.engine"
    ]
    titles = list(dict.fromkeys(name_field(path) for path in fields if path not in answered))
    types = {pool.name: pool.instance_types[0] for pool in before.nodes.pools}
    if "nodes.pools[].instance_types" not in answered and any(
        types.get(pool.name, pool.instance_types[0]) != pool.instance_types[0]
        for pool in after.nodes.pools
    ):
        titles.append(name_field("nodes.pools[].instance_types"))
    if not titles:
        return ""
    if before.origin.exists or after.origin.exists:
        return (
            "Warning: your answers also change what the existing cluster cannot take in place, so "
            f"this design needs new nodes or a new cluster: {', '.join(titles)}."
        )
    return (
        f"On a running cluster, these changes replace the nodes or the cluster: "
        f"{', '.join(titles)}. If the cluster exists, start from the earlier design and add "
        "--answer cluster-exists=true."
    )


def describe_irreversible_changes(
    running: Design | None, after: Design, fields: Collection[str]
) -> str:
    """Say why ``after`` needs a new cluster, from the irreversible ``fields``; empty if none."""
    if running is None or not fields:
        return ""
    old, new = _name_control_plane(running), _name_control_plane(after)
    if old != new and not set(fields).isdisjoint(CONTROL_PLANE_FIELDS):
        return f"This needs a new cluster. One that runs {old} cannot change to {new}."
    titles = join_words([f'"{title}"' for title in dict.fromkeys(map(name_field, fields))])
    return f"This needs a new cluster. A running one cannot change {titles} in this way."


def _name_control_plane(design: Design) -> str:
    if design.control_plane.managed:
        return "EKS"
    etcd = "external" if design.etcd.topology is EtcdTopology.DEDICATED else "stacked"
    return f"{name_tool(design.provisioner.tool)} with {etcd} etcd"


def explain_side_effects(
    before: Design, after: Design, answered: Collection[str]
) -> dict[str, str]:
    """Return why the answers have changed the platform or the requests, by the changed field."""
    reasons = {}
    tool = name_tool(after.provisioner.tool)
    has_left_eks = before.control_plane.managed and not after.control_plane.managed
    if has_left_eks and TOOL not in answered and MANAGED not in answered:
        reasons[MANAGED] = _explain_leaving_eks(before, after, answered)
    if is_self_managed_stack(after) and not is_self_managed_stack(before) and TOOL not in answered:
        reasons[TOOL] = f"That answer needs the self-managed CloudFormation stack. {STACK_GAPS}"
    engines = (before.autoscaling.engine, after.autoscaling.engine)
    has_left_karpenter = engines == (NodeAutoscaler.KARPENTER, NodeAutoscaler.CLUSTER_AUTOSCALER)
    if has_left_karpenter and AUTOSCALER not in answered and not can_export_karpenter(after):
        reasons[AUTOSCALER] = f"The export for {tool} has no NodePool without EKS."
    ends_allowance = has_addon_allowance(before) and not has_addon_allowance(after)
    if ends_allowance and list_addon_shapes(before) != list_addon_shapes(remove_record(before)):
        reasons[CPU_REQUESTS if CPU_REQUESTS in answered else MEMORY_REQUESTS] = (
            "The estimate included the CNI and the ingress controller. Their requests now count "
            "on top of yours."
        )
    return reasons


def _explain_leaving_eks(before: Design, after: Design, answered: Collection[str]) -> str:
    if any(path in CONTROL_PLANE_FIELDS for path in answered):
        return "EKS has no such setting. To stay on EKS, leave out that answer."
    if is_derived(after, MANAGED):
        return "This is for the budget. To stay on EKS, add --answer control-plane=true."
    return (
        f"k8s-advisor cannot export that answer for {get_platform_name(before)}. To stay, choose "
        "another option. With --keep-answers, ask never leaves EKS for it."
    )


def describe_stale_requests(before: Design, after: Design, reference: str) -> str:
    """Warn that the pods changed and their requests did not; empty if they did."""
    old, new = before.workload, after.workload
    is_same = (old.cpu_requests_vcpus, old.memory_requests_gib) == (
        new.cpu_requests_vcpus,
        new.memory_requests_gib,
    )
    if old.pods == new.pods or not old.pods or not is_same:
        return ""
    scale = new.pods / old.pods
    return (
        f"Warning: the {new.pods:,} pods still request {new.cpu_requests_vcpus:,g} vCPUs and "
        f"{new.memory_requests_gib:,g} GiB in all. For the same requests per pod, run: "
        f"k8s-advisor ask {shlex.quote(reference)} "
        f"--answer cpu-requests={round(old.cpu_requests_vcpus * scale, 1):.10g} "
        f"--answer memory-requests={round(old.memory_requests_gib * scale, 1):.10g} --recommended"
    )


def describe_resize_offer(offer: OptionRow) -> str:
    """Return a sentence with the node counts that a changed workload needs."""
    changes = "; ".join(change.describe() for change in offer.dependent_changes)
    cost = offer.cost_change.describe("/month") or "same cost"
    return f"The node counts were kept. For the new workload, set {changes} ({cost})."


def describe_undersized_group(group: UndersizedGroup, reference: str) -> str:
    """Name the given counts that keep a node group too small, and the command that raises them."""
    given, needed = (
        ", ".join(f"{field} {count}" for field, count in counts.items())
        for counts in (group.given, group.needed)
    )
    answers = " ".join(f"--answer pool-{f}:{group.name}={n}" for f, n in group.needed.items())
    return (
        f'Node group "{group.name}" is not resized, because you set {given}. Your workload and '
        f"goals need {needed}. To resize it, run: k8s-advisor ask {shlex.quote(reference)} "
        f"{answers} --no-input"
    )


def describe_newer_choice(changes: Sequence[Departure], total: str, reference: str) -> str:
    """Name what today's rules would choose for a stored design, and the command that takes it."""
    listed = "; ".join(f"{c.decision.title}: {c.recommendation.label}" for c in changes)
    return (
        f"The design keeps what an earlier version chose. Today's rules would give it {listed}, "
        f"for {total}. That can replace the nodes or the load balancers of a running cluster. To "
        f"take it, run: k8s-advisor ask {shlex.quote(reference)} --recommended"
    )


def describe_derivation_offer(changes: Sequence[Departure], total: str, reference: str) -> str:
    """Name what would follow from the answers, and the command that applies it."""
    listed = "; ".join(f"{c.decision.title}: {c.recommendation.label}" for c in changes)
    listed += ". " if listed else ""
    cautions = "".join(f"{c.recommendation.caution} " for c in changes if c.recommendation.caution)
    return (
        f"With these answers, the recommendation changes too. {listed}{cautions}"
        f"The design then costs {total}. To follow it, run: "
        f"k8s-advisor ask {shlex.quote(reference)} --recommended --keep-answers"
    )


def describe_underived_faults(kept: Evaluation, derived: Evaluation) -> str:
    """Say what is wrong with a design only because the rest of it did not follow an answer."""
    faults = [
        fault
        for fault, applies in (
            ("has too few nodes for its workload", _lacks_nodes),
            ("cannot be exported", _is_rejected),
        )
        if applies(kept) and not applies(derived)
    ]
    return f"As saved, the design {' and '.join(faults)}." if faults else ""


def _lacks_nodes(evaluation: Evaluation) -> bool:
    return bool(compute_size_increases(evaluation.design, evaluation.scenarios.catalog))


def _is_rejected(evaluation: Evaluation) -> bool:
    findings = evaluation.findings
    return bool(findings.refused) or any(each.blocks_startup for each in findings.fired)


def describe_fitting_again(
    concessions: Sequence[str], total: Decimal, budget: int, reference: str
) -> str:
    """Name the concessions that meet a missed budget, and the command that makes them."""
    design = f"A design that {join_words(concessions)}" if concessions else "Another design"
    return (
        f"{design} meets the budget, at {format_whole_dollars(total)}/month. To fit it again, run: "
        f"k8s-advisor ask {shlex.quote(reference)} --answer budget={budget} --recommended "
        "--keep-answers"
    )
