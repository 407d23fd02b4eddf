"""The add-on releases that an export installs when the design names none."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Any, Final

from advisor.addons.entries import load_entries
from advisor.addons.target import Distribution, infer_target
from advisor.addons.variables import build_variables
from advisor.model.design import Design, is_imported
from advisor.versions import is_minor_in_range, minor_version

ADDONS_BY_COMPONENT: Final = {
    "calico": "calico",
    "cilium": "cilium",
    "istio": "istiod",
    "karpenter": "karpenter",
}
"""The add-on for each component of the support calendar that an export can install."""

_BUNDLED_WITH_KOPS: Final = frozenset({"calico", "cilium", "karpenter"})


def select_release(releases: Iterable[Mapping[str, Any]], kubernetes: str) -> Mapping[str, Any]:
    """Return the first of an add-on's releases for a Kubernetes minor version; empty if none."""
    return next((r for r in releases if is_minor_in_range(kubernetes, *r["kubernetes"])), {})


@cache
def list_component_releases(component: str) -> Sequence[Mapping[str, Any]]:
    """Return the pinned releases of a component, which depend only on the Kubernetes version."""
    return list(load_entries().expand_key(ADDONS_BY_COMPONENT[component], "releases", {}))


def find_pinned_version(component: str, kubernetes: str) -> str | None:
    """Return the version of a component that is pinned for a Kubernetes version."""
    release = select_release(list_component_releases(component), minor_version(kubernetes))
    return str(release["version"]).removeprefix("v") if release else None


def list_pinned_versions(design: Design) -> dict[str, str]:
    """Return the pinned version of each component that the design's export installs.

    An imported cluster runs the releases that its owner installed, so it has none.
    """
    if is_imported(design):
        return {}
    target = infer_target(design)
    entries, variables = load_entries(), build_variables(design, target)
    stated = {"karpenter": design.autoscaling.karpenter.version}  # no export reads mesh.version
    found = {}
    for component, addon in ADDONS_BY_COMPONENT.items():
        if target.distribution == Distribution.KOPS and component in _BUNDLED_WITH_KOPS:
            continue
        if stated.get(component) or not entries.is_selected(addon, variables):
            continue
        if version := find_pinned_version(component, design.kubernetes.version):
            found[component] = version
    return found
