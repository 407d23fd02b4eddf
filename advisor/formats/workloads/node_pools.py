"""Reads Karpenter and EKS Auto Mode NodePools, with their EC2NodeClasses."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Sequence
from math import inf
from typing import Any, Final, NamedTuple

from advisor.catalog.limits import InstanceType
from advisor.errors import DocumentError
from advisor.formats.objects.fields import (
    GIB,
    MAX_REPLICAS,
    Object,
    as_mapping,
    as_text,
    get_count,
    get_labels,
    get_list,
    get_mapping,
    get_mappings,
    has_unknown,
    is_unknown,
    parse_quantity,
)
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.workloads.selectors import parse_expressions
from advisor.model.base import NODE_POOL_DURATION
from advisor.model.sections.shapes import LabelRequirement
from advisor.model.vocabulary import ConsolidationPolicy, ImageFamily, InstanceStore, PoolKind
from advisor.plan.capacity.node_labels import WELL_KNOWN_DOMAINS
from advisor.plan.nodes.gpu_labels import GPU_LABEL_PREFIXES
from advisor.plan.nodes.type_labels import type_meets
from advisor.scheduling.cluster import ZONE_LABELS
from advisor.scheduling.eligibility import value_meets

CAPACITY_TYPE_LABEL: Final = "karpenter.sh/capacity-type"
NODE_CLASS_NAME: Final = ("spec", "template", "spec", "nodeClassRef", "name")

_DEFAULT_VOLUME_GIB: Final = 20
_AMI_FAMILIES: Final = (
    ImageFamily.AL2023,
    ImageFamily.AL2,
    ImageFamily.BOTTLEROCKET,
    ImageFamily.WINDOWS,
)
_LIMITED_RESOURCES: Final = ("nodes", "cpu", "memory", "nvidia.com/gpu")


class NodePoolSpec(NamedTuple):
    """What a NodePool may launch."""

    name: str
    weight: int
    requirements: tuple[LabelRequirement, ...]
    limits: Object
    fields: dict[str, Any]
    """The fields of a design's node group that do not depend on the pods."""
    has_node_class: bool

    def allows_value(self, key: str, value: str) -> bool:
        """Return whether the NodePool may launch a node with this label."""
        return all(value_meets(each, value) for each in self.requirements if each.key == key)

    def allows_zone(self, zone: str) -> bool:
        """Return whether the NodePool may launch in an AZ."""
        return all(self.allows_value(key, zone) for key in ZONE_LABELS)

    def allows_type(self, kind: InstanceType) -> bool:
        """Return whether the NodePool may launch an instance type. Unknown attributes match."""
        on_types = (r for r in self.requirements if not r.key.startswith(GPU_LABEL_PREFIXES))
        return all(type_meets(each, kind) is not False for each in on_types)

    def iter_custom_requirements(self) -> Iterator[LabelRequirement]:
        """Yield the requirements on labels that Karpenter sets to whatever a pod selects."""
        for each in self.requirements:
            if not each.key.rpartition("/")[0].endswith(WELL_KNOWN_DOMAINS):
                yield each

    def count_max_nodes(
        self, kind: InstanceType, others: Sequence[tuple[InstanceType, int]] = ()
    ) -> int | None:
        """Return how many nodes of one type the limits allow, or None if there is no limit.

        ``others`` has the types and counts of the NodePool's other nodes.
        """
        counts = []
        for at, (limit, amount) in enumerate(
            zip(self.list_limits(), measure_node(kind), strict=True)
        ):
            if amount and limit < inf:
                used = sum(count * measure_node(other)[at] for other, count in others)
                counts.append(max(0, int((limit - used) / amount)))
        return min(*counts, MAX_REPLICAS) if counts else None

    def list_limits(self) -> tuple[float, ...]:
        """Return the limits in the order of ``measure_node``. One that is not set is infinite."""
        values = map(self.limits.get, _LIMITED_RESOURCES)
        return tuple(inf if value is None else float(parse_quantity(value)) for value in values)


def measure_node(kind: InstanceType) -> tuple[float, ...]:
    """Return what one node counts against each limit of a NodePool."""
    gpus = kind.accelerator_count if kind.gpu else 0
    return 1, kind.vcpus, float(kind.memory_gib * GIB), gpus


def read_node_pool(pool: KubernetesObject, node_class: KubernetesObject | None) -> NodePoolSpec:
    """Read a NodePool, and its EC2NodeClass if that is known.

    Raises:
        DocumentError: a value is invalid, or one that decides the nodes is unknown.
    """
    spec = pool.spec
    template = get_mapping(spec, "template", "spec")
    auto_mode = get_mapping(template, "nodeClassRef").get("group") == "eks.amazonaws.com"
    # Terraform often passes the cluster's own AZs, which restrict nothing.
    stated = [
        each
        for each in _iter_requirements(template)
        if not (as_text(each.get("key")) in ZONE_LABELS and has_unknown(each))
    ]
    outer = is_unknown(pool.get("spec", "template", "spec", "requirements"))
    if outer or has_unknown([stated, spec.get("limits"), template.get("taints")]):
        raise DocumentError("its requirements, taints or limits depend on unknown values")
    settings = None if node_class is None or auto_mode else _select_node_settings(node_class)
    requirements = tuple(
        LabelRequirement.model_validate(each._asdict())
        for each in parse_expressions({"matchExpressions": stated})
    )
    fields: dict[str, Any] = {
        "kind": PoolKind.AUTO_MODE if auto_mode else PoolKind.KARPENTER,
        "image_family": ImageFamily.BOTTLEROCKET if auto_mode else ImageFamily.AL2023,
        "group_per_zone": False,
        "labels": {
            key: value
            for key, value in get_labels(get_mapping(spec, "template", "metadata")).items()
            if not has_unknown([key, value])
        },
        "taints": [
            {key: as_text(taint.get(key)) for key in ("key", "value", "effect")}
            for taint in get_mappings(template, "taints")
        ],
    }
    fields |= _read_disruption(pool)
    if settings is not None:
        fields |= _read_node_class(settings)
    return NodePoolSpec(
        name="nodepool" if is_unknown(pool.name) else pool.name,
        weight=0 if is_unknown(spec.get("weight")) else get_count(spec, "weight") or 0,
        requirements=requirements,
        limits=get_mapping(spec, "limits"),
        fields=fields,
        has_node_class=auto_mode or settings is not None,
    )


def _read_disruption(pool: KubernetesObject) -> dict[str, Any]:
    """Leave out what is unknown or invalid. The policy Balanced evicts pods as the default does."""
    fields: dict[str, Any] = {}
    policy = pool.get_text("spec", "disruption", "consolidationPolicy")
    if policy == ConsolidationPolicy.WHEN_EMPTY:
        fields["consolidation_policy"] = ConsolidationPolicy.WHEN_EMPTY
    elif not is_unknown(policy):
        fields["consolidation_policy"] = ConsolidationPolicy.WHEN_EMPTY_OR_UNDERUTILIZED
    period = pool.get_text("spec", "template", "spec", "terminationGracePeriod")
    if not period or re.fullmatch(NODE_POOL_DURATION, period):
        fields["termination_grace_period"] = period or None
    return fields


def _iter_requirements(template: Object) -> Iterator[Object]:
    """Yield the requirements, with Karpenter's inclusive comparisons as exclusive ones."""
    for each in get_mappings(template, "requirements"):
        values = [as_text(value) for value in get_list(each, "values")]
        step = {"Gte": -1, "Lte": 1}.get(as_text(each.get("operator")))
        if step and values and values[0].isdecimal():
            bound = str(max(0, int(values[0]) + step))
            yield {**each, "operator": "Gt" if step < 0 else "Lt", "values": [bound]}
        else:
            yield each


def _select_node_settings(node_class: KubernetesObject) -> Object | None:
    """Return the spec of an EC2NodeClass, unless a setting that a design has is unknown."""
    spec = node_class.spec
    families = [
        as_text(e.get("alias")).partition("@")[0] for e in get_mappings(spec, "amiSelectorTerms")
    ]
    volumes = [
        {key: value for key, value in get_mapping(each, "ebs").items() if key != "kmsKeyID"}
        for each in get_mappings(spec, "blockDeviceMappings")
    ]
    sections = [spec.get(key) for key in ("amiSelectorTerms", "blockDeviceMappings", "kubelet")]
    used = [
        spec.get("amiFamily"),
        spec.get("metadataOptions"),
        node_class.get("spec", "kubelet", "maxPods"),
    ]
    return (
        None if any(map(is_unknown, sections)) or has_unknown([families, volumes, used]) else spec
    )


def _read_node_class(spec: Object) -> dict[str, Any]:
    aliases = [as_text(term.get("alias")) for term in get_mappings(spec, "amiSelectorTerms")]
    named = (as_text(spec.get("amiFamily")) or "".join(aliases)).lower()
    family = next((each for each in _AMI_FAMILIES if named.startswith(each)), ImageFamily.AL2023)
    options = get_mapping(spec, "metadataOptions")
    is_raid0 = spec.get("instanceStorePolicy") == "RAID0"
    return {
        "instance_store": InstanceStore.RAID0 if is_raid0 else InstanceStore.UNUSED,
        "image_family": family,
        "os": "windows" if family == ImageFamily.WINDOWS else "linux",
        "max_pods": get_count(get_mapping(spec, "kubelet"), "maxPods"),
        "root": _read_root_volume(spec),
        "imds": {
            "tokens": options.get("httpTokens") or "required",
            "hops": get_count(options, "httpPutResponseHopLimit") or 1,
        },
    }


def _read_root_volume(spec: Object) -> dict[str, Any]:
    """Return the volume that holds container data: the marked one, or else the largest."""
    mappings = get_mappings(spec, "blockDeviceMappings")
    marked = [each for each in mappings if each.get("rootVolume") is True]
    volumes = [as_mapping(each.get("ebs")) for each in marked or mappings]
    if not volumes:
        return {"size_gib": _DEFAULT_VOLUME_GIB}
    ebs = max(volumes, key=lambda each: parse_quantity(each.get("volumeSize") or 0))
    return {
        "size_gib": math.ceil(parse_quantity(ebs.get("volumeSize") or 0) / GIB)
        or _DEFAULT_VOLUME_GIB,
        "type": ebs.get("volumeType") or "gp3",
        "iops": get_count(ebs, "iops"),
        "throughput_mibps": get_count(ebs, "throughput"),
        "encrypted": ebs.get("encrypted") is not False,
    }
