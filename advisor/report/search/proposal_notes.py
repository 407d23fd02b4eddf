"""Word the assumptions behind proposals, and what the scheduling check found."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from advisor.addons.autoscaler import evicts_local_storage
from advisor.addons.capacity import has_karpenter_node_repair
from advisor.decisions.patches.geographies import describe_backup_location
from advisor.decisions.wording.eviction_wording import describe_spot_interruption
from advisor.formats.workloads import WorkloadTotals
from advisor.model.derived_fields import has_addon_allowance
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.model.text import printable
from advisor.model.vocabulary import (
    Architecture,
    Environment,
    InstanceStore,
    OperatingSystem,
    PoolKind,
    Tool,
)
from advisor.plan.capacity.required_sizes import must_keep_spare_nodes
from advisor.plan.nodes.type_labels import follows_from_type
from advisor.plan.nodes.zone_capacity import LEVEL_DESCRIPTIONS, get_zone_loss_capacity
from advisor.plan.placement.simulation import Method, list_size_checks
from advisor.plan.pods.estimate_allowance import can_absorb_ingress
from advisor.recommend.layouts import uses_spot
from advisor.recommend.needs import PodRequests
from advisor.recommend.proposals.proposing import DesignRequirements, Proposal, Proposals
from advisor.recommend.proposals.shortlist import list_omitted_platforms
from advisor.recommend.ranking.platform_names import label_platform
from advisor.scheduling import PendingCause, PodSet
from advisor.scheduling.bounds import find_limit_per_node, needs_own_node
from advisor.scheduling.eligibility import iter_label_requirements
from advisor.text import format_count, format_remainder, format_whole_dollars, join_words

BACKUP_OPTION: Final = "ask --answer backup-regions"
REPAIR_OPTION: Final = "ask --answer karpenter-node-repair"
EVICTION_OPTION: Final = "--runs"
RISK_OPTIONS: Final = (EVICTION_OPTION, BACKUP_OPTION, REPAIR_OPTION)
"""The options whose assumptions can rule a design out, whatever they cost."""
_MAX_NAMES: Final = 3


class Assumption(NamedTuple):
    """Something that the proposals take for granted, and the option that changes it."""

    text: str
    option: str


def list_assumptions(wishes: DesignRequirements, found: Proposals) -> list[Assumption]:
    """List the environment, peak, running hours, pod size, Spot use and CPU architecture."""
    nat = ", with one NAT gateway" if _has_one_nat_gateway(found) else ""
    design = found.first.design  # its budget may have lowered the level
    level = f"After an AZ outage, {LEVEL_DESCRIPTIONS[get_zone_loss_capacity(design)]}"
    hours = f"Pods run {wishes.hours_per_week} hours per week; nodes then scale to zero"
    rows = [
        (f"{wishes.environment.value.capitalize()} cluster{nat}", "--environment"),
        (_describe_peak(wishes), "--peak-factor"),
        (level if wishes.survive_zone else "", "--zone-capacity"),
        _describe_zone_goal(wishes),
        (hours if wishes.part_time else "Pods run all week", "--hours-per-week"),
        (_describe_largest_pod(wishes, found), "--largest-pod"),
        (_describe_spot(wishes, found), "--no-spot" if wishes.spot else "--spot"),
        (_describe_availability_filter(wishes), "--availability"),
        (_describe_architecture(wishes, found), "--graviton"),
        (describe_backup_location(design), BACKUP_OPTION),
        (_describe_node_repair(design), REPAIR_OPTION),
        (_describe_eviction(design), EVICTION_OPTION),
    ]
    return [Assumption(text, option) for text, option in rows if text]


def describe_pod_size_totals(found: Proposals, workload: WorkloadTotals) -> str:
    """Give the totals for other pod sizes, as in ``$977 at 100m and 128Mi``; empty if none."""
    totals = [
        f"{format_whole_dollars(usd)} at {format_guessed_requests(pod, workload)}"
        for pod, usd in found.pod_size_totals
    ]
    has_concessions = totals and found.first.design.origin.conceded
    return ", or ".join(totals) + (", with the same concessions" if has_concessions else "")


def format_guessed_requests(pod: PodRequests, workload: WorkloadTotals) -> str:
    """Format those requests of ``pod`` that the workload does not set, as ``100m and 128Mi``."""
    requests = [f"{pod.millicores}m"] if workload.without_cpu else []
    if workload.without_memory:
        requests.append(f"{pod.memory_mib}Mi" if pod.memory_gib < 1 else f"{pod.memory_gib:g}Gi")
    return " and ".join(requests)


def includes_ingress(found: Proposals) -> bool:
    """Return whether the estimated requests include those of an ingress controller."""
    return has_addon_allowance(found.first.design) and can_absorb_ingress(found.first.design)


def describe_omitted_platforms(found: Proposals) -> str:
    """Name the platforms that the budget keeps off the list; empty if there are none."""
    names = [label_platform(each.design) for each in list_omitted_platforms(found)]
    if not names:
        return ""
    return (
        f"Not listed, because only the first design is fitted to the budget: {join_words(names)}."
    )


def _describe_peak(wishes: DesignRequirements) -> str:
    factor = wishes.effective_peak_factor
    if factor == 1:
        return "Only pods with an HPA scale out" if wishes.shapes else "No peak above the requests"
    if wishes.shapes:
        return f"Peak: the HPA maximum, or {factor:g} times the stateless replicas"
    return f"Peak: {factor:g} times the requests"


def _describe_zone_goal(wishes: DesignRequirements) -> tuple[str, str]:
    """Name the default of the AZ goal where a user may expect the opposite."""
    is_stated = not wishes.stated.isdisjoint(("goals.survive_zone_loss", CAPACITY_FIELD))
    if is_stated or wishes.environment is Environment.DEVELOPMENT:
        return "", ""
    if wishes.environment is Environment.STAGING and wishes.survive_zone:
        return "Staging has the AZs and NAT gateways of production", "--no-survive-zone"
    return "", ""


def _describe_node_repair(design: Design) -> str:
    is_eks_karpenter = design.control_plane.managed and uses_karpenter(design)
    if not is_eks_karpenter or has_karpenter_node_repair(design):
        return ""
    return "Unhealthy nodes are not replaced: Karpenter's node repair is alpha and skips draining"


def _describe_eviction(design: Design) -> str:
    if not evicts_local_storage(design, on_kops=design.provisioner.tool == Tool.KOPS):
        return ""
    return "Pods can lose their emptyDir and hostPath data when the cluster scales in"


def _describe_availability_filter(wishes: DesignRequirements) -> str:
    if not wishes.has_availability_target:
        return ""
    percent = f"{wishes.availability_percent:g}%"
    return f"Designs are left out if {percent} is out of reach at assumed failure rates"


def _describe_largest_pod(wishes: DesignRequirements, found: Proposals) -> str:
    if pod := wishes.largest_pod:
        return f"The largest pod requests {pod.vcpus:g} vCPUs and {pod.memory_gib:g} GiB"
    if wishes.shapes or found.max_pod is None:
        return ""
    vcpus, gib = (math.floor(each * 10) / 10 for each in found.max_pod)
    return f"No pod requests more than {vcpus:g} vCPUs or {gib:g} GiB"


def _has_one_nat_gateway(found: Proposals) -> bool:
    counts = {proposal.evaluation.plan.facts.get("nat_gateways") for proposal in found.fitting}
    return counts == {1}


def _describe_spot(wishes: DesignRequirements, found: Proposals) -> str:
    if not wishes.spot:
        return "No Spot Instances"
    if not any(pool.spot_percent for each in found.fitting for pool in each.design.nodes.pools):
        return ""
    if describe_spot_interruption(found.fitting[0].design):
        return "Spot Instances are allowed"
    if wishes.shapes:
        return "Stateless pods tolerate Spot interruptions"
    return "All pods are stateless and tolerate Spot interruptions"


def _describe_architecture(wishes: DesignRequirements, found: Proposals) -> str:
    if wishes.graviton:
        return "Container images support arm64 unless a pod selects amd64"
    saving = found.graviton_saving_usd
    if saving is None or found.recommended is None:
        return "Container images need amd64"
    share = saving / found.recommended.evaluation.bill.total
    usd = format_whole_dollars(saving)
    return f"Images need amd64; Graviton would save {usd}/month ({share:.0%})"


def list_scheduling_notes(wishes: DesignRequirements, found: Proposals) -> list[str]:
    """Say how the nodes were checked against the pods, and what the manifests should change."""
    if not found.fitting:
        return []
    shown = next((each for each in found.fitting if each.has_fixed_nodes), found.fitting[0])
    notes = [_describe_verdict(wishes, shown)]
    if unmodeled := shown.scheduling.unmodeled:
        notes.append(f"Not modeled: {_join_some(unmodeled, '; ')}.")
    if not all(proposal.has_fixed_nodes for proposal in found.fitting):
        notes.append("Karpenter and Auto Mode choose their nodes, so those are estimates.")
    return [*notes, *list_manifest_changes(wishes, found)]


def list_manifest_changes(wishes: DesignRequirements, found: Proposals) -> list[str]:
    """Say what the manifests should change for the proposed nodes."""
    shown = next((each for each in found.fitting if each.has_fixed_nodes), found.fitting[0])
    notes = []
    stateful = [s.name for s in wishes.shapes if s.stateful and not s.local_volumes]
    has_spot = any(uses_spot(other.design) for other in found.fitting)
    if stateful and wishes.spot and not has_spot and not _has_own_nodes(wishes, shown):
        note = f"No Spot nodes, because stateful pods could run on them: {_join_some(stateful)}."
        # Other nodes lack this label, so the pods would stay Pending.
        if any(pool.kind is PoolKind.MANAGED_NODE_GROUP for pool in shown.design.nodes.pools):
            selector = "eks.amazonaws.com/capacityType: ON_DEMAND"
            note += f" To allow Spot, give these the node selector {selector}."
        notes.append(note)
    return [*notes, *_iter_spread_notes(shown), *_iter_node_group_notes(wishes, shown)]


def _iter_spread_notes(proposal: Proposal) -> Iterator[str]:
    """Name the workloads whose spread needs more than one node in each AZ that remains."""
    design = proposal.design
    names = [
        shape.name
        for shape in design.workload.shapes
        if shape.node_max_skew
        and not needs_own_node(PodSet.of(shape))
        and find_limit_per_node(PodSet.of(shape), nodes_failed=True)
        and shape.replicas > shape.node_max_skew * (len(design.placement.zones) - 1)
    ]
    if names and must_keep_spare_nodes(design):
        yield (
            f"The spread of {_join_some(names)} across nodes counts failed nodes too, so each node "
            "may hold only maxSkew of these pods after an AZ outage. The price includes those "
            "nodes. To lift the limit, set nodeTaintsPolicy: Honor."
        )


def _has_own_nodes(wishes: DesignRequirements, proposal: Proposal) -> bool:
    """Return whether every stateful workload selects a label that only some node groups have."""
    keys = {key for pool in proposal.design.nodes.pools for key in pool.labels}
    stateful = (shape for shape in wishes.shapes if shape.stateful)
    return all(any(term.key in keys for term in shape.node_selector) for shape in stateful)


def _describe_verdict(wishes: DesignRequirements, proposal: Proposal) -> str:
    verdict = proposal.scheduling
    _, at_peak, lose_zone = list_size_checks(proposal.design)[0 if proposal.has_fixed_nodes else -1]
    when = "at peak" if at_peak else "at the normal load"
    when += " with any one AZ down" if lose_zone else ""
    if verdict.method == Method.NOT_EVALUATED:
        return "The nodes hold the total requests. Single pods were not simulated."
    if verdict.method == Method.BOUND:
        if not proposal.has_fixed_nodes:
            when = "and scale out for the peak"
        pods = "the requests of the pods" if wishes.shapes else "pods of average size"
        return f"The nodes hold {pods} {when}. Single pods were not simulated."
    tied = (PendingCause.VOLUME, PendingCause.ZONE_SELECTOR)
    exceptions = []
    if any(each.cause in tied for each in verdict.pending):
        exceptions.append("pods that a volume or selector binds to that AZ")
    if ruled := [each.name for each in verdict.pending if each.cause not in tied]:
        exceptions.append(f"pods whose spread rules need that AZ ({_join_some(ruled)})")
    if verdict.unconfirmed:
        exceptions.append(f"pods that no node is known to suit ({_join_some(verdict.unconfirmed)})")
    but = f", except {' and '.join(exceptions)}" if exceptions else ""
    note = f"Scheduling (simulated): every pod runs {when}{but}."
    if verdict.random_orders:
        note += f" Confirmed in {format_count(verdict.random_orders, 'random arrival order')}."
    return note


def _iter_node_group_notes(wishes: DesignRequirements, proposal: Proposal) -> Iterator[str]:
    """Yield what the scheduler cannot know: the platforms of images and the GPU that pods need."""
    for pool in proposal.design.nodes.pools:
        windows = pool.os == OperatingSystem.WINDOWS
        arm = pool.architecture == Architecture.ARM64 and not wishes.graviton
        if (windows or arm) and not pool.taints:
            label = "kubernetes.io/os: linux" if windows else "kubernetes.io/arch: amd64"
            yield (
                f'Node group "{pool.name}" has no taint, because its pods tolerate none. Give all '
                f"other pods the node selector {label}."
            )
        if pool.instance_store is InstanceStore.VOLUMES:
            yield (
                f'Replacing a node of group "{pool.name}" erases its local volumes, so the pods '
                "must replicate their data. Each claim takes a whole NVMe disk. Install their "
                "provisioner, and give them a PriorityClass that preempts other pods."
            )
    for shape in wishes.shapes:
        if shape.local_volumes > 1:
            yield (
                f"Each pod of {printable(shape.name, 200)} has {shape.local_volumes} local "
                "volumes, so it needs an instance type with that many disks. With fewer claims, a "
                "smaller type may do."
            )
    exposed = (s for s in wishes.shapes if s.local_volumes and s.replicas > 1 and not s.budgets)
    if first := next(exposed, None):
        yield (
            f"{printable(first.name)} has local volumes and no PDB, so a node update can erase "
            "the data of all its replicas at once."
        )
    open_choice = (
        shape
        for shape in wishes.shapes
        if not shape.gpu_memory_mib
        and not any(follows_from_type(each.key) for each in iter_label_requirements(shape))
    )
    if gpu_pods := [shape.name for shape in open_choice if shape.gpus]:
        yield (
            f"The GPU nodes have the cheapest NVIDIA GPU. If {_join_some(gpu_pods)} needs more GPU "
            "memory, require it with node affinity on nvidia.com/gpu.memory: operator Gt and a "
            'value in MiB, such as "40000".'
        )


def _join_some(texts: Iterable[str], separator: str = ", ") -> str:
    unique = list(dict.fromkeys(texts))
    more = format_remainder(len(unique) - _MAX_NAMES)
    return separator.join(printable(each, 200) for each in unique[:_MAX_NAMES]) + more
