"""Fills one node with the pods of a workload, in the proportions in which they occur."""

from __future__ import annotations

from collections.abc import Sequence
from operator import mul
from typing import NamedTuple

from advisor.scheduling import NodeTemplate, PodSet, Resources, count_pods_per_node


class NodeFill(NamedTuple):
    """The pods on a full node, without DaemonSets."""

    requests: Resources
    scarcest: str | None
    """The field of ``Resources`` that runs out; None if the pods must not share a node."""


def sum_requests(pod_sets: Sequence[PodSet]) -> Resources:
    """Return what all the pods request together."""
    replicas = [pods.replicas for pods in pod_sets]
    by_resource = zip(*(pods.requests for pods in pod_sets), strict=True)
    return Resources(*(sum(map(mul, amounts, replicas)) for amounts in by_resource))


def fill_node(pod_sets: Sequence[PodSet], template: NodeTemplate) -> NodeFill | None:
    """Return a node full of average pods among those that it can run; None if there are none."""
    held = [pods for pods in pod_sets if pods.replicas and count_pods_per_node(pods, template)]
    if not held:
        return None
    total = sum_requests(held)
    fitting = {
        resource: free * total.pods / requested
        for resource, free, requested in zip(Resources._fields, template.free, total, strict=True)
        if requested
    }
    scarcest = min(fitting, key=fitting.__getitem__)
    by_requests = int(fitting[scarcest])
    count = min(by_requests, sum(count_pods_per_node(pods, template) for pods in held))
    requests = Resources(*(amount * count // total.pods for amount in total))
    return NodeFill(requests, scarcest if count == by_requests else None)
