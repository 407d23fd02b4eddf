"""The pods, endpoints and version ranges of a design's add-ons, without expanding their values."""

from __future__ import annotations

from typing import NamedTuple

from advisor.addons.entries import load_entries
from advisor.addons.target import Target, infer_target
from advisor.addons.variables import Reads, build_variables, has_same_values
from advisor.model.design import Design


class AddonPods(NamedTuple):
    """A DaemonSet, Deployment or StatefulSet of an add-on, with the requests of one pod."""

    addon: str
    name: str
    cpu_millicores: int = 0
    memory_mib: int = 0
    """Zero if the pod requests none, which is the default of many charts."""
    replicas: int = 1
    daemonset: bool = False
    host_network: bool = False
    on_control_plane: bool = False
    """Whether the pods run on the control plane nodes and so use no worker capacity."""


_last_result: dict[bool, tuple[Reads, tuple[AddonPods, ...]]] = {}
"""Successive designs of a search or an editing session rarely differ in their add-ons."""


def list_addon_pods(design: Design, *, daemonsets_only: bool = False) -> tuple[AddonPods, ...]:
    """Return the pods of the add-ons that the design's own provisioning tool would install.

    ``daemonsets_only`` also reads fewer fields of the design.
    """
    target, last = infer_target(design), _last_result.get(daemonsets_only)
    if last and has_same_values(design, target, last[0]):
        return last[1]
    reads: Reads = []
    entries, variables = load_entries(), build_variables(design, target, reads)
    candidates = entries.names_with_daemonsets if daemonsets_only else entries.names_with_pods
    found = tuple(
        AddonPods(name, **pods)
        for name in candidates
        if entries.is_selected(name, variables)
        for pods in entries.expand_key(name, "pods", variables) or ()
        if pods.get("daemonset") or not daemonsets_only
    )
    _last_result[daemonsets_only] = reads, found
    return found


def list_addon_endpoints(design: Design, target: Target) -> list[tuple[str, str]]:
    """Return each AWS service that an add-on calls, with the design field that makes it do so."""
    entries, variables = load_entries(), build_variables(design, target)
    return [
        pair
        for name in entries.list_selected(variables)
        for pair in (entries.expand_key(name, "endpoints", variables) or {}).items()
    ]


def list_chart_ranges(design: Design) -> list[list[tuple[str, str]]]:
    """Return for each add-on the oldest and newest Kubernetes version of each of its releases."""
    entries, variables = load_entries(), build_variables(design, infer_target(design))
    return [
        [tuple(release["kubernetes"]) for release in releases]
        for name in entries.list_selected(variables)
        if (releases := entries.expand_key(name, "releases", variables))
    ]
