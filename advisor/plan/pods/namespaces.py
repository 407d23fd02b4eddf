"""The namespaces that an export creates or labels, and their Pod Security levels."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Final

from advisor.addons.addon import Addon
from advisor.addons.entries import load_entries
from advisor.addons.target import infer_target
from advisor.addons.variables import build_variables
from advisor.model.base import NAMESPACE_PATTERN
from advisor.model.design import Design, is_imported
from advisor.model.sections.company import list_role_namespaces
from advisor.model.vocabulary import PodSecurity

ENFORCE_LABEL: Final = "pod-security.kubernetes.io/enforce"
BUILT_IN_NAMESPACES: Final = frozenset({"default", "kube-node-lease", "kube-public", "kube-system"})

_LABELS_DEFAULT: Final = "pod-security"
"""The add-on that labels the namespace default."""


def list_namespace_levels(design: Design, addons: Iterable[Addon] = ()) -> dict[str, str | None]:
    """Return the Pod Security level of each namespace that the export sets up in a new cluster.

    The level is None for a namespace without the label. The resolved ``addons`` of a target add
    their own namespaces, which get the level that their pods need, whoever else uses them.
    """
    level = get_enforced_level(design)
    levels: dict[str, str | None] = dict.fromkeys(list_application_namespaces(design), level)
    if load_entries().is_selected(_LABELS_DEFAULT, build_variables(design, infer_target(design))):
        levels["default"] = level
    for addon in addons:
        for manifest in addon.before:
            if manifest["kind"] == "Namespace":
                metadata = manifest["metadata"]
                levels[metadata["name"]] = metadata.get("labels", {}).get(ENFORCE_LABEL)
    return levels


def get_enforced_level(design: Design) -> str | None:
    """Return the level that a new namespace of an application gets, if any."""
    level = design.security.pod_security
    return None if level is PodSecurity.NONE else level.value


def list_application_namespaces(design: Design) -> list[str]:
    """Return the namespaces of the roles and of the loaded manifests, to create if missing."""
    names = {
        *list_role_namespaces(design.identity.roles),
        *design.workload.exposed_namespaces,
        *_list_pod_namespaces(design),
    }
    return sorted(names - BUILT_IN_NAMESPACES)


def _list_pod_namespaces(design: Design) -> Iterator[str]:
    if is_imported(design):  # its pods include the controllers of the cluster that was read
        return
    for shape in design.workload.shapes:
        namespace, separator, _ = shape.name.partition("/")
        if separator and re.fullmatch(NAMESPACE_PATTERN, namespace):
            yield namespace
