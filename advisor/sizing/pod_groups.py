"""Groups pods by the kind of node that they need. Each group becomes a node group."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final, NamedTuple, TypeVar

from advisor.model.queries.workload_kinds import allows_only_spot
from advisor.model.sections.infrastructure import Taint
from advisor.model.sections.shapes import LabelRequirement, PodShape
from advisor.model.values.labels import is_subdomain_of, is_valid_label_key, is_valid_label_value
from advisor.model.vocabulary import Architecture, InstanceStore, OperatingSystem, TaintEffect
from advisor.plan.nodes.gpu_labels import GPU_LABEL_PREFIXES
from advisor.plan.nodes.type_labels import (
    ARCHITECTURE_LABELS,
    follows_from_type,
    get_instance_attribute,
)
from advisor.plan.pods.addon_pods import ADDON_PREFIX
from advisor.scheduling import PodSet, tolerates
from advisor.scheduling.bounds import needs_own_node
from advisor.scheduling.cluster import ZONE_LABELS
from advisor.scheduling.eligibility import value_meets
from advisor.scheduling.spread import has_spread_limits

GENERAL_GROUP: Final = "workers"

T = TypeVar("T", bound=str)

_OS_LABELS: Final = ("kubernetes.io/os", "beta.kubernetes.io/os")
_GROUP_NAME_LABELS: Final = (
    "eks.amazonaws.com/nodegroup",
    "karpenter.sh/nodepool",
    "kops.k8s.io/instancegroup",
)
_PROVIDER_DOMAINS: Final = (
    "eks.amazonaws.com",
    "eksctl.io",
    "k8s.amazonaws.com",
    "k8s.aws",
    "k8s.io",
    "karpenter.sh",
    "kubernetes.io",
    "nvidia.com",
    "vpc.amazonaws.com",
)
"""Kubernetes, AWS or an operator sets the labels of these domains; a node group cannot."""
_NEURON_LABEL_PREFIX: Final = "neuron.amazonaws.com/"
"""By convention, node groups with Neuron devices declare these labels."""
_INSTANCE_STORE_WORDS: Final = {
    InstanceStore.RAID0: ["nvme"],
    InstanceStore.VOLUMES: ["local-volumes"],
}
_LARGE_POD: Final = (1_900, 6 * 1024)
"""The millicores and MiB above which a pod does not fit on an m6a.large."""
_LARGE_POD_FACTOR: Final = 4
"""How many times the requests of a typical pod a large pod has at least."""


class NodeNeeds(NamedTuple):
    """What pods require of their nodes, apart from the size."""

    architecture: Architecture
    os: OperatingSystem = OperatingSystem.LINUX
    accelerator: str = ""
    """``gpu``, ``neuron`` or empty."""
    efa: bool = False
    spot: bool = False
    labels: tuple[tuple[str, str], ...] = ()
    zones: tuple[str, ...] = ()
    """Empty if the pods may use every AZ."""
    group_name: str = ""
    """The node group that the pods select by name."""
    instance_requirements: tuple[LabelRequirement, ...] = ()
    """Conditions on the labels that follow from the instance type."""
    gpu_memory_mib: int = 0
    instance_store: InstanceStore = InstanceStore.UNUSED

    @property
    def selects_hardware(self) -> bool:
        """Whether only some instance types of a size will do."""
        has_disks = self.instance_store is not InstanceStore.UNUSED
        return bool(self.instance_requirements or self.gpu_memory_mib or has_disks)


@dataclass(frozen=True)
class PodGroup:
    """The pods that share a node group, at their current and their peak replica counts."""

    name: str
    needs: NodeNeeds
    now: tuple[PodSet, ...] = ()
    peak: tuple[PodSet, ...] = ()
    taints: tuple[Taint, ...] = ()
    one_pod_per_node: bool = False
    """Whether to prefer the instance types that hold only one of the pods."""

    @cached_property
    def merged(self) -> PodGroup:
        """The group with one pod set for all pods that have equal requests and no constraints.

        It has the same lower bounds, and they are faster to compute.
        """
        return replace(self, now=_merge_plain_pods(self.now), peak=_merge_plain_pods(self.peak))


def group_pods(
    pods: Iterable[tuple[PodSet, PodSet]],
    zones: Sequence[str],
    architecture: Architecture,
    taken: Collection[str] = (),
    can_provide: Callable[[NodeNeeds], bool] = lambda _: True,
) -> list[PodGroup]:
    """Group pairs of current and peak pods, avoiding the names in ``taken``.

    The first group, which may be empty, holds the pods that can run on any Linux node of
    ``architecture``. Pods with several node affinity terms get one that ``can_provide`` accepts.
    """
    general = NodeNeeds(architecture)
    members: dict[NodeNeeds, list[tuple[PodSet, PodSet]]] = {general: []}
    for now, peak in pods:
        if peak.replicas:
            needs = _derive_needs(peak.shape, zones, architecture, can_provide)
            members.setdefault(needs, []).append((now, peak))
    names = {*taken, *(needs.group_name for needs in members)}
    groups: list[PodGroup] = []
    for needs, pairs in members.items():
        name = needs.group_name or find_unused_name(_suggest_name(needs, general), names)
        if any(group.name == name for group in groups):
            name = find_unused_name(name, names)
        names.add(name)
        taints = () if needs == general else _list_shared_taints(needs, [p.shape for p, _ in pairs])
        has_disks = needs.instance_store is not InstanceStore.UNUSED
        if not taints and (needs.accelerator or needs.efa or has_disks):
            taints = (_build_soft_taint(name),)
        now_sets, peak_sets = (tuple(pair[index] for pair in pairs) for index in (0, 1))
        groups.append(PodGroup(name, needs, now_sets, peak_sets, taints))
    return groups


def drop_addons(group: PodGroup) -> PodGroup:
    """Return ``group`` with only the pods of the workload."""
    now, peak = (
        tuple(pods for pods in pod_sets if not pods.shape.name.startswith(ADDON_PREFIX))
        for pod_sets in (group.now, group.peak)
    )
    return replace(group, now=now, peak=peak)


def split_off_large_pods(group: PodGroup, name: str) -> tuple[PodGroup, PodGroup] | None:
    """Return ``group`` without its large pods and a group for them, or None if it has none."""
    remaining = sum(pods.replicas for pods in group.peak) / 2
    typical = 0
    for pods in sorted(group.peak, key=_measure_pod):
        typical, remaining = _measure_pod(pods), remaining - pods.replicas
        if remaining <= 0:
            break
    least = typical * _LARGE_POD_FACTOR
    return _split(group, [_is_large(p) and _measure_pod(p) >= least for p in group.peak], name)


def split_off_stateful_pods(group: PodGroup, name: str) -> tuple[PodGroup, PodGroup] | None:
    """Return ``group`` without its largest stateful pods and a group with a node for each of them.

    Returns None if it has no large stateful pod.
    """
    sizes = [_measure_pod(p) if p.shape.stateful and _is_large(p) else 0 for p in group.peak]
    # Pods of at least half the largest size fill most of the same node.
    parts = _split(group, [2 * size > max(sizes) for size in sizes], name)
    return parts and (parts[0], replace(parts[1], one_pod_per_node=True))


def _split(group: PodGroup, moves: Sequence[bool], name: str) -> tuple[PodGroup, PodGroup] | None:
    if all(moves) or not any(moves):
        return None

    def select(moved: bool) -> PodGroup:
        indexes = [index for index, each in enumerate(moves) if each == moved]
        now, peak = (tuple(sets[index] for index in indexes) for sets in (group.now, group.peak))
        return replace(group, now=now, peak=peak)

    taints = (*group.taints, _build_soft_taint(name))
    return select(False), replace(select(True), name=name, taints=taints)


def _build_soft_taint(name: str) -> Taint:
    """Return a taint that steers other pods to other nodes, and needs no toleration."""
    return Taint(key="dedicated", value=name, effect=TaintEffect.PREFER_NO_SCHEDULE)


def _is_large(pods: PodSet) -> bool:
    return pods.requests.cpu > _LARGE_POD[0] or pods.requests.memory > _LARGE_POD[1]


def find_unused_name(wanted: str, taken: Collection[str]) -> str:
    """Return ``wanted``, numbered if it is taken."""
    names = (wanted, *(f"{wanted}-{number}" for number in range(2, len(taken) + 2)))
    return next(name for name in names if name not in taken)


def _merge_plain_pods(pod_sets: Iterable[PodSet]) -> tuple[PodSet, ...]:
    merged: dict[object, PodSet] = {}
    for index, pods in enumerate(pod_sets):
        shape = pods.shape
        selective = shape.node_selector or shape.node_affinity or shape.tolerations
        plain = not (selective or needs_own_node(pods) or shape.volumes or has_spread_limits(shape))
        key = pods.requests if plain else index
        earlier = merged[key].replicas if key in merged else 0
        merged[key] = pods._replace(replicas=earlier + pods.replicas)
    return tuple(merged.values())


def _measure_pod(pods: PodSet) -> int:
    """Return a pod's size in MiB, with a vCPU counted as about 4 GiB."""
    return max(pods.requests.cpu * 4, pods.requests.memory)


def _derive_needs(
    shape: PodShape,
    zones: Sequence[str],
    architecture: Architecture,
    can_provide: Callable[[NodeNeeds], bool],
) -> NodeNeeds:
    """Return the needs of the node affinity term that asks the least of a node group."""
    general = NodeNeeds(architecture)

    def rank(requirements: Sequence[LabelRequirement]) -> tuple[bool, int, int]:
        needs = _combine_requirements(requirements, shape, zones, architecture)
        unsettable = sum(is_positive(r) and _is_unsettable(r.key) for r in requirements)
        differences = sum(a != b for a, b in zip(needs, general, strict=True))
        return not can_provide(needs), unsettable, differences

    terms = [(*shape.node_selector, *term.requirements) for term in shape.node_affinity]
    best = min(terms, key=rank) if terms else shape.node_selector
    return _combine_requirements(best, shape, zones, architecture)


def _combine_requirements(
    requirements: Sequence[LabelRequirement],
    shape: PodShape,
    zones: Sequence[str],
    architecture: Architecture,
) -> NodeNeeds:
    def allow(keys: Collection[str], values: Iterable[T]) -> list[T]:
        conditions = [each for each in requirements if each.key in keys]
        return [value for value in values if all(value_meets(each, value) for each in conditions)]

    positive = [each for each in requirements if is_positive(each)]
    os = next(iter(allow(_OS_LABELS, OperatingSystem)), OperatingSystem.LINUX)
    gpus = shape.gpus > 0 or any(_is_gpu_label(each.key) for each in positive)
    neuron = shape.accelerated or any(r.key.startswith(_NEURON_LABEL_PREFIX) for r in positive)
    if gpus:
        accelerator = "gpu"
    else:
        accelerator = "neuron" if neuron else ""
    needs_x86 = accelerator or os == OperatingSystem.WINDOWS
    preferred = Architecture.AMD64 if needs_x86 else architecture
    allowed_zones = allow(ZONE_LABELS, zones)
    if _belongs_in_one_zone(shape):
        allowed_zones = allowed_zones[:1]
    names = [v for r in positive if r.key in _GROUP_NAME_LABELS for v in r.values if _is_slug(v)]
    labels = {
        each.key: value
        for each in positive
        if not _is_provider_label(each.key)
        for value in allow((each.key,), _suggest_values(each))[:1]
    }
    return NodeNeeds(
        architecture=next(iter(allow(ARCHITECTURE_LABELS, (preferred, *Architecture))), preferred),
        os=os,
        accelerator=accelerator,
        efa=shape.efa_interfaces > 0,
        spot=any(allows_only_spot(each) for each in requirements),
        labels=tuple(sorted(labels.items())),
        zones=tuple(allowed_zones) if len(allowed_zones) < len(zones) else (),
        group_name=names[0] if names else "",
        instance_requirements=_list_instance_requirements(requirements),
        gpu_memory_mib=shape.gpu_memory_mib,
        instance_store=_choose_instance_store(shape, positive, os),
    )


def _is_gpu_label(key: str) -> bool:
    attribute = get_instance_attribute(key) or ""
    return key.startswith(GPU_LABEL_PREFIXES) or attribute.startswith("gpu-")


def _list_instance_requirements(
    requirements: Sequence[LabelRequirement],
) -> tuple[LabelRequirement, ...]:
    """Return the conditions that the catalog can evaluate, so that no other one selects a type."""
    found = [each for each in requirements if follows_from_type(each.key)]
    # Pods that only stay off GPU nodes can use the general ones.
    if all(_is_gpu_label(each.key) and each.operator == "DoesNotExist" for each in found):
        return ()
    return *found, *(each for each in requirements if each.key in ARCHITECTURE_LABELS)


def _choose_instance_store(
    shape: PodShape, positive: Sequence[LabelRequirement], os: OperatingSystem
) -> InstanceStore:
    if shape.local_volumes:
        return InstanceStore.VOLUMES
    selects_disks = any(get_instance_attribute(each.key) == "local-nvme" for each in positive)
    is_scratch = (selects_disks or shape.scratch_disk) and os is OperatingSystem.LINUX
    return InstanceStore.RAID0 if is_scratch else InstanceStore.UNUSED


def _belongs_in_one_zone(shape: PodShape) -> bool:
    """EFA traffic cannot cross AZs, and a training job restarts instead of using a spare node."""
    spreads = shape.one_per_zone or shape.zone_min_domains > 1
    return bool(shape.efa_interfaces) or (shape.is_training and not spreads)


def is_positive(requirement: LabelRequirement) -> bool:
    """Return whether a node needs the label to meet the requirement."""
    return requirement.operator not in ("NotIn", "DoesNotExist")


def _is_provider_label(key: str) -> bool:
    domain, _, name = key.rpartition("/")
    if domain == "node.kubernetes.io":
        return name in ("instance-type", "windows-build")
    return is_subdomain_of(domain, _PROVIDER_DOMAINS) or not is_valid_label_key(key)


def _is_unsettable(key: str) -> bool:
    standard = (*_OS_LABELS, *ARCHITECTURE_LABELS, *ZONE_LABELS)
    return _is_provider_label(key) and key not in standard


def _suggest_values(requirement: LabelRequirement) -> list[str]:
    if requirement.operator == "Exists":
        return ["true"]
    if requirement.operator == "In":
        return [value for value in requirement.values if is_valid_label_value(value)]
    step = 1 if requirement.operator == "Gt" else -1
    return [str(int(value) + step) for value in requirement.values if value.isdecimal()]


def _is_slug(text: str) -> bool:
    return re.fullmatch(r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?", text) is not None


def _suggest_name(needs: NodeNeeds, general: NodeNeeds) -> str:
    words = [
        key.rpartition("/")[2] if value in ("", "true") else value for key, value in needs.labels
    ]
    if needs.accelerator:
        words.append(needs.accelerator)
    if needs.efa:
        words.append("efa")
    if needs.spot:
        words.append("spot")
    words += _INSTANCE_STORE_WORDS.get(needs.instance_store, ())
    if needs.os != general.os:
        words.append(needs.os.value)
    elif needs.architecture != general.architecture and not needs.accelerator:
        words.append(needs.architecture.value)
    words += needs.zones if len(needs.zones) == 1 and not (needs.accelerator or needs.efa) else ()
    name = re.sub("[^a-z0-9]+", "-", "-".join(dict.fromkeys(words)).lower())[:24].strip("-")
    return name if name[:1].isalpha() else f"{GENERAL_GROUP}-{name}".strip("-")


def _list_shared_taints(needs: NodeNeeds, shapes: Sequence[PodShape]) -> tuple[Taint, ...]:
    """Return a taint for each key that all of ``shapes`` tolerate by name."""
    labels = dict(needs.labels)
    candidates = {
        each.key: Taint(
            key=each.key,
            value=labels.get(each.key, "true") if each.value is None else each.value,
        )
        for each in shapes[0].tolerations
        if each.key
        and each.effect in (None, TaintEffect.NO_SCHEDULE)
        and is_valid_label_key(each.key)
        and is_valid_label_value(each.value or "")
        # Kubernetes sets these on unhealthy and control plane nodes.
        and not each.key.startswith(("node.kubernetes.io/", "node-role.kubernetes.io/"))
    }
    return tuple(
        taint for taint in candidates.values() if all(tolerates(shape, [taint]) for shape in shapes)
    )
