"""Checks pods against the Pod Security level that their namespace enforces."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.formats.objects.fields import as_mapping, as_text, has_unknown, is_unknown
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.kept_fields import WORKLOAD_KINDS
from advisor.in_cluster.checks.pod_standards import BASELINE, RESTRICTED, list_violations
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.exported_objects import IN_EXPORT
from advisor.in_cluster.problems import Problem, quote, report
from advisor.in_cluster.software import get_pod_spec, list_containers
from advisor.plan.pods.namespaces import ENFORCE_LABEL

POD_SECURITY_RULE: Final = "WL-007"
_KINDS: Final = (*WORKLOAD_KINDS, "Rollout")
_PRIVILEGED: Final = "privileged"
_LATEST: Final = 1_000


class _Policy(NamedTuple):
    level: str
    minor: int = _LATEST
    is_only_for_new: bool = False
    """Whether it is the export's level, which a namespace that already exists does not get."""


def check_pod_security(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the workloads whose pods the API server does not admit."""
    for workload, namespace in _iter_workloads(cluster):
        policy = _find_policy(cluster, namespace)
        if policy is None or policy.level == _PRIVILEGED:
            continue
        template = as_mapping(workload.get("spec", "template"))
        if violations := list_violations(template, policy.level, policy.minor):
            settings = ", ".join(dict.fromkeys(each.text for each in violations))
            owner = "that the export sets on a new" if policy.is_only_for_new else "of the"
            fault = (
                f"violates the {policy.level} Pod Security Standard {owner} namespace "
                f"{quote(namespace)} ({settings}), so its pods are rejected."
            )
            remedy = _describe_remedy(list_violations(template, BASELINE, policy.minor) == [])
            field = ("spec", "template", "spec", *violations[0].field)
            yield report(POD_SECURITY_RULE, workload, field, fault, remedy)


def _describe_remedy(meets_baseline: bool) -> str:
    change = "Remove these settings if the pods work without them"
    if meets_baseline:
        change = "Change the pods to meet the standard"
    level = BASELINE if meets_baseline else _PRIVILEGED
    return (
        f"{change}. Otherwise, run them in a dedicated Namespace with the label "
        f"`{ENFORCE_LABEL}: {level}`, which applies to all of its pods."
    )


def list_unchecked_workloads(cluster: JoinedCluster) -> list[str]:
    """Return the loaded workloads whose pod spec, or the level of whose namespace, is unknown."""
    read = {
        f"{namespace}/{workload.name}"
        for workload, namespace in _iter_workloads(cluster)
        if not _has_unknown_settings(workload)
    }
    moved = {each.name for each in cluster.list_all(*_KINDS) if is_unknown(each.namespace)}
    unchecked = []
    for shape in cluster.design.workload.shapes:
        namespace, separator, name = shape.name.partition("/")
        policy = _find_policy(cluster, namespace) if separator else _Policy(_PRIVILEGED)
        # Merged workloads go by the name of the first.
        first = name.partition(" ")[0]
        is_read = f"{namespace}/{first}" in read
        if policy is None or (not is_read and (policy.level != _PRIVILEGED or first in moved)):
            unchecked.append(shape.name)
    return unchecked


def _has_unknown_settings(workload: KubernetesObject) -> bool:
    owners = (get_pod_spec(workload), *list_containers(workload))
    keys = ("securityContext", "hostNetwork", "hostPID", "hostIPC")
    return any(has_unknown(as_mapping(owner).get(key)) for owner in owners for key in keys)


def _iter_workloads(cluster: JoinedCluster) -> Iterator[tuple[KubernetesObject, str]]:
    """Yield the workloads with a pod template, and their namespaces. A chart often omits those."""
    loaded: dict[str, set[str]] = defaultdict(set)
    for shape in cluster.design.workload.shapes:
        namespace, _, name = shape.name.partition("/")
        loaded[name].add(namespace)
    for workload in cluster.list_exact(*_KINDS):
        namespaces = {workload.namespace} if workload.namespace else loaded[workload.name]
        if len(namespaces) == 1 and list_containers(workload) and not workload.is_patched:
            yield workload, next(iter(namespaces))


def _find_policy(cluster: JoinedCluster, name: str) -> _Policy | None:
    """Return what a namespace enforces, or None if that is unknown."""
    namespace = cluster.find("Namespace", name)
    if namespace is None:
        # An export sets no default for the whole cluster.
        is_unlabeled = cluster.export and not (
            is_unknown(name) or cluster.may_have("Namespace", name)
        )
        return _Policy(_PRIVILEGED) if is_unlabeled else None
    if namespace.is_patched:
        return None
    labels = namespace.get("metadata", "labels")
    level, version = (
        as_text(as_mapping(labels).get(key)) for key in (ENFORCE_LABEL, f"{ENFORCE_LABEL}-version")
    )
    if not level and cluster.export and not has_unknown(labels):
        level = _PRIVILEGED
    if level not in (_PRIVILEGED, BASELINE, RESTRICTED) or is_unknown(version):
        return None
    minor = cluster.version[1] if cluster.version else _LATEST
    pinned = re.fullmatch(r"v1\.([0-9]{1,3})", version)
    is_only_for_new = namespace.start == IN_EXPORT and name != "default"
    return _Policy(level, min(minor, int(pinned[1])) if pinned else minor, is_only_for_new)
