"""Explains why pods are Pending, by naming the constraint that keeps them off the nodes."""

from __future__ import annotations

from collections.abc import Sequence

from advisor.model.sections.shapes import LabelRequirement, PodShape
from advisor.scheduling import NodeTemplate, PendingCause, PodSet, is_eligible, tolerates
from advisor.scheduling.cluster import OTHER_RESOURCES, RESOURCE_NAMES
from advisor.scheduling.eligibility import has_large_devices, is_reserved, meets, selects
from advisor.text import join_words, pluralize


def explain_pending(pods: PodSet, cause: PendingCause, templates: Sequence[NodeTemplate]) -> str:
    """Return the constraint behind ``cause`` as a clause, such as "no node has enough free ..."."""
    shape = pods.shape
    match cause:
        case PendingCause.NO_NODE_GROUP:
            return _explain_ineligible(shape, templates)
        case PendingCause.TOO_LARGE:
            return _explain_too_large(pods, [t for t in templates if is_eligible(shape, t)])
        case PendingCause.NODE_ANTI_AFFINITY:
            if shape.host_ports:
                return f"host port {shape.host_ports[0]} is in use on every node with space"
            return "pod anti-affinity excludes every node with space"
        case PendingCause.VOLUME:
            return "the volume is in an AZ without usable nodes"
        case PendingCause.ZONE_SELECTOR:
            return "the pods can use only nodes in the failed AZ"
        case PendingCause.ZONE_ANTI_AFFINITY:
            return "pod anti-affinity allows only one pod per AZ"
        case PendingCause.SPREAD:
            setting = f"maxSkew {shape.zone_max_skew}"
            if shape.zone_min_domains > 1:
                setting += f", minDomains {shape.zone_min_domains}"
            return f"the topology spread constraint ({setting}) allows no more pods in any AZ"
    return _explain_lack_of_space(pods)


def _explain_lack_of_space(pods: PodSet) -> str:
    skew = pods.shape.node_max_skew
    nodes = f"no node that the hostname spread (maxSkew {skew}) allows" if skew else "no node"
    return f"{nodes} has space for a pod that requests {describe_requests(pods)}"


def explain_unplaceable(pods: PodSet, templates: Sequence[NodeTemplate]) -> str:
    """Return why pods fit on no empty node."""
    eligible = any(is_eligible(pods.shape, template) for template in templates)
    cause = PendingCause.TOO_LARGE if eligible else PendingCause.NO_NODE_GROUP
    return explain_pending(pods, cause, templates)


def describe_requests(pods: PodSet) -> str:
    """Return a pod's requests, such as "2 vCPUs and 4 GiB of memory"."""
    amounts = zip(RESOURCE_NAMES, pods.requests, strict=True)
    unnamed = ("pods", OTHER_RESOURCES)
    parts = [_format_amount(name, n) for name, n in amounts if n and name not in unnamed]
    return join_words(parts) or "only a pod slot"


def _explain_ineligible(shape: PodShape, templates: Sequence[NodeTemplate]) -> str:
    selected = [t for t in templates if any(selects(shape, t, zone) for zone in t.zones)]
    for template in selected:
        if is_reserved(template, shape):
            return f'node group "{template.group}" is reserved for pods with local volumes'
        if has_large_devices(shape, template):
            taint = next(each for each in template.taints if not tolerates(shape, [each]))
            text = f"{taint.key}={taint.value}" if taint.value else taint.key
            return f'the pods do not tolerate taint {text} of node group "{template.group}"'
    if selected:
        return f"no usable node has {_describe_devices(shape)}"
    unmet = [
        each
        for each in shape.node_selector
        if not any(meets(each, t, zone) for t in templates for zone in t.zones)
    ]
    if not unmet and shape.node_affinity:
        return "no node group matches the required node affinity"
    wanted = ", ".join(map(format_requirement, unmet or shape.node_selector))
    return f"no node group matches {wanted}" if wanted else "the cluster has no node group"


def _describe_devices(shape: PodShape) -> str:
    devices = []
    if shape.gpu_memory_mib:
        devices.append(f"a GPU with {_format_amount('memory', shape.gpu_memory_mib)}")
    if shape.local_volume_gib:
        devices.append(f"an NVMe disk for a local volume of {shape.local_volume_gib:,} GiB")
    return " and ".join(devices)


def _explain_too_large(pods: PodSet, eligible: Sequence[NodeTemplate]) -> str:
    if pods.requests.others and not any(template.free.others for template in eligible):
        return f"each pod requests {', '.join(pods.shape.other_resources)}, which no node provides"
    for index, name in enumerate(RESOURCE_NAMES):
        best = max(eligible, key=lambda template: template.free[index])
        if (need := pods.requests[index]) > (have := best.free[index]):
            if not have and best.allocatable[index]:
                return f"DaemonSets request all the {name} of the nodes ({best.instance_type})"
            if not have:
                return f"each pod needs {_format_amount(name, need)}, but no usable node has any"
            return (
                f"each pod requests {_format_amount(name, need)}, but the largest usable node "
                f"({best.instance_type}) has {_format_amount(name, have)} free"
            )
    if taken := eligible[0].host_ports.intersection(pods.shape.host_ports):
        return f"a DaemonSet uses host port {min(taken)} on every node"
    return f"no usable node has {describe_requests(pods)} together"


def _format_amount(resource: str, amount: int) -> str:
    if resource in ("memory", "ephemeral storage"):
        size = f"{amount} MiB" if amount < 1024 else f"{round(amount / 1024, 2):g} GiB"
        return f"{size} of {resource}"
    if resource == "CPU":
        return f"{amount / 1000:g} {pluralize('vCPU', amount / 1000)}"
    return f"{amount} {resource.removesuffix('s') if amount == 1 else resource}"


def format_requirement(requirement: LabelRequirement) -> str:
    """Return a requirement in the syntax of ``kubectl --selector``."""
    key, values = requirement.key, ",".join(requirement.values[:5])
    if requirement.operator == "In" and len(requirement.values) == 1:
        return f"{key}={values}"
    forms = {
        "Exists": key,
        "DoesNotExist": f"!{key}",
        "Gt": f"{key}>{values}",
        "Lt": f"{key}<{values}",
    }
    return forms.get(requirement.operator, f"{key} {requirement.operator.lower()} ({values})")
