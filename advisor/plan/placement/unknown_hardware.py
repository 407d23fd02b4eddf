"""Finds the workloads that ask for hardware which no node is known to have or to lack."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.model.design import Design
from advisor.plan.capacity.node_templates import has_unknown_local_disks
from advisor.plan.nodes.gpu_labels import GPU_LABEL_PREFIXES
from advisor.plan.nodes.type_labels import UNKNOWN, find_label_owner
from advisor.scheduling import NodeTemplate, PodSet, count_pods_per_node
from advisor.scheduling.eligibility import iter_label_requirements

_HARDWARE_PREFIXES: Final = (*GPU_LABEL_PREFIXES, "feature.node.kubernetes.io/")


class UnknownHardware(NamedTuple):
    """Something that a workload needs, and that was assumed to be there."""

    workload: str
    label: str = ""
    """The node label that it selects; empty for the disks of its local volumes."""

    @property
    def subject(self) -> str:
        """What is unknown, as a noun phrase."""
        return f"node label {self.label}" if self.label else "the disks for its local volumes"


def list_unknown_hardware(
    pod_sets: Iterable[PodSet], templates: Sequence[NodeTemplate], design: Design
) -> list[UnknownHardware]:
    """Return what is assumed for the pods that no node is known to suit."""
    return [each for pods in pod_sets for each in _iter_assumptions(pods, templates, design)]


def _iter_assumptions(
    pods: PodSet, templates: Sequence[NodeTemplate], design: Design
) -> Iterator[UnknownHardware]:
    shape = pods.shape
    selected = dict.fromkeys(each.key for each in iter_label_requirements(shape))
    keys = [key for key in selected if key.startswith(_HARDWARE_PREFIXES) or find_label_owner(key)]
    if not (keys or shape.local_volumes):
        return
    usable = [node for node in templates if count_pods_per_node(pods, node)]
    if not any(count_pods_per_node(pods, _drop_unknown_labels(node, keys)) for node in usable):
        unknown = (key for key in keys if any(node.labels.get(key) == UNKNOWN for node in usable))
        yield from (UnknownHardware(shape.name, key) for key in unknown)
    groups = {node.group for node in usable}
    hosts = [pool for pool in design.nodes.pools if pool.name in groups]
    if shape.local_volumes and hosts and all(has_unknown_local_disks(p, design) for p in hosts):
        yield UnknownHardware(shape.name)


def _drop_unknown_labels(node: NodeTemplate, keys: Sequence[str]) -> NodeTemplate:
    known = {key: values for key, values in node.labels.items() if values or key not in keys}
    return replace(node, labels=known)
