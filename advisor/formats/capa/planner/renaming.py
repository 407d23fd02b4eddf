"""Give a new name to each exported object that cannot be updated.

The webhooks of CAPA 2.13 reject changes to a machine template, a Fargate profile and some fields of
a managed node group. Cluster API also replaces machines only when a template's name changes. Such
objects therefore get a new name when their settings change.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from advisor.formats.capa.planner.worker_groups import Documents, identify
from advisor.formats.editing.node_group_replacement import CAPA_IMMUTABLE_FIELDS
from advisor.formats.exporting.history import History
from advisor.formats.import_result import Place
from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.merge import DocumentEdit, EditOperation

_MANAGED_POOL: Final = "AWSManagedMachinePool"
_IMMUTABLE_KINDS: Final = (
    "AWSMachineTemplate", "KubeadmConfigTemplate", "EKSConfigTemplate", "NodeadmConfigTemplate",
    "AWSFargateProfile",
)  # fmt: skip
REMOVABLE_KINDS: Final = (
    "MachineHealthCheck", "MachineDeployment", "MachinePool", "AWSMachinePool", _MANAGED_POOL,
    "KubeadmConfig", "EKSConfig", "NodeadmConfig", *_IMMUTABLE_KINDS,
)  # fmt: skip
"""Owners come first."""
_NAMES_IN_AWS: Final = ("eksNodegroupName", "profileName")


def _choose_names(documents: Documents, history: History) -> dict[tuple[str, str], str]:
    names = {identify(document): identify(document)[1] for document in documents}
    for document in documents:
        kind, name = identify(document)
        spec = {k: v for k, v in (document.get("spec") or {}).items() if k not in _NAMES_IN_AWS}
        if kind in _IMMUTABLE_KINDS:
            names[kind, name] = history.choose_name(kind, name, spec)
        elif kind == _MANAGED_POOL:
            fixed = {key: spec.get(key) for key in (*CAPA_IMMUTABLE_FIELDS, "instanceType")}
            new = history.choose_name(kind, name, [fixed, "awsLaunchTemplate" in spec])
            # The export gives one name to the node group, its MachinePool and their bootstrap data.
            for related in (kind, "MachinePool", "NodeadmConfig", "EKSConfig"):
                if (related, name) in names:
                    names[related, name] = new
    for (kind, _), name in names.items():
        if kind in REMOVABLE_KINDS and kind not in (*_IMMUTABLE_KINDS, _MANAGED_POOL):
            history.track(kind, name)
    return names


def rename_immutable_objects(documents: Documents, history: History) -> Iterator[DocumentEdit]:
    """Record the objects in ``history``, and yield the edits of their names and references."""
    names = _choose_names(documents, history)
    for index, document in enumerate(documents):
        kind, name = identify(document)
        if (new := names[kind, name]) != name:
            yield DocumentEdit(EditOperation.SET, (index, "metadata", "name"), new)
            for keys in (*((key,) for key in _NAMES_IN_AWS), ("awsLaunchTemplate", "name")):
                if old := get_nested(document, "spec", *keys):
                    value = f"{old}-{new.rpartition('-')[2]}" if old != name else new
                    yield DocumentEdit(EditOperation.SET, (index, "spec", *keys), value)
        for place, target in _find_references(document.get("spec"), (index, "spec")):
            if names.get(target, target[1]) != target[1]:
                yield DocumentEdit(EditOperation.SET, (*place, "name"), names[target])


def _find_references(value: Any, place: Place) -> Iterator[tuple[Place, tuple[str, str]]]:
    if isinstance(value, Mapping):
        if "kind" in value and "name" in value:
            yield place, (str(value["kind"]), str(value["name"]))
        for key, child in value.items():
            yield from _find_references(child, (*place, key))
