"""Decides whether kustomizations can change which pods run, their number, requests or placement.

Whatever is not known to be harmless counts as a change, because nothing is rendered.
"""

from __future__ import annotations

import posixpath
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import product
from typing import Any, Final, NamedTuple

from advisor.formats.objects.fields import (
    Object,
    as_mapping,
    as_text,
    get_labels,
    get_mapping,
    get_mappings,
)
from advisor.formats.objects.file_names import is_kustomization
from advisor.formats.objects.kustomizations import ANY, Kustomization, Patch, list_included
from advisor.formats.objects.repository_files import InclusionGraph, ManifestFile

_HARMLESS_KEYS: Final = frozenset(
    {"apiVersion", "buildMetadata", "commonAnnotations", "configMapGenerator", "crds",
     "generatorOptions", "helmGlobals", "imageTags", "images", "kind", "metadata", "openapi",
     "secretGenerator", "sortOptions", "validators", "vars"}
)  # fmt: skip
_EXAMINED_KEYS: Final = frozenset(
    {"bases", "commonLabels", "components", "labels", "namePrefix", "nameSuffix", "namespace",
     "patches", "patchesJson6902", "patchesStrategicMerge", "replacements", "resources"}
)  # fmt: skip
"""The keys whose values decide whether they are harmless."""
_ADDING_KEYS: Final = ("generators", "helmChartInflationGenerator", "helmCharts")
_GITOPS_KEYS: Final = ("components", "replicas")
_HARMLESS_FIELD: Final = re.compile(
    r"(?:/metadata/(?:annotations|labels)"
    r"|/spec/(?:minReadySeconds|progressDeadlineSeconds|revisionHistoryLimit|schedule|strategy"
    r"|updateStrategy)"
    r"|(?:/spec/jobTemplate)?/spec/template/(?:metadata/annotations"
    r"|spec/(?:automountServiceAccountToken|imagePullSecrets|securityContext|serviceAccountName"
    r"|terminationGracePeriodSeconds"
    r"|(?:containers|initContainers)/[^/]+/(?:args|command|env|envFrom|image|imagePullPolicy"
    r"|lifecycle|name|securityContext|volumeMounts|\w+Probe))))(?:/|$)"
)
"""The start of the JSON pointers that a patch may set without an effect on scheduling."""


class WorkloadPart(NamedTuple):
    """An object that the workload is computed from."""

    kind: str
    name: str
    namespace: str
    subject: str | None
    """The name of the workload that it defines or scales; None for all of its namespace."""
    containers: frozenset[str]
    placement_labels: Mapping[str, str | None]
    """The label keys that its placement rules select by, with the values that its pods have."""


class RenderingNeed(NamedTuple):
    """Why the pods of a folder are unknown, and what renders them."""

    reason: str
    """A clause without a period; empty if the kustomizations are harmless."""
    commands: Mapping[str, str]
    """The command for each folder or file that can be rendered, those with a reason first."""


def describe_workload_part(whole: Object) -> WorkloadPart:
    """Return what a kustomization has to leave alone in an object."""
    kind, spec = as_text(whole.get("kind")), as_mapping(whole.get("spec"))
    metadata = as_mapping(whole.get("metadata"))
    name = as_text(metadata.get("name"))
    job = get_mapping(spec, "jobTemplate", "spec") or spec
    template = whole if kind == "Pod" else get_mapping(job, "template")
    pod, labels = get_mapping(template, "spec"), get_labels(get_mapping(template, "metadata"))
    containers = (*get_mappings(pod, "containers"), *get_mappings(pod, "initContainers"))
    keys = _iter_selected_keys([pod.get("affinity"), pod.get("topologySpreadConstraints")])
    target = as_text(get_mapping(spec, "scaleTargetRef").get("name"))
    return WorkloadPart(
        kind,
        name,
        as_text(metadata.get("namespace")) or "default",
        subject=None if kind == "LimitRange" else target or name,
        containers=frozenset(as_text(each.get("name")) for each in containers),
        placement_labels={key: labels.get(key) for key in keys},
    )


def _iter_selected_keys(value: Any) -> Iterator[str]:
    selector = get_mapping(value, "labelSelector")
    yield from get_mapping(selector, "matchLabels")
    yield from (as_text(each.get("key")) for each in get_mappings(selector, "matchExpressions"))
    children = value if isinstance(value, list) else as_mapping(value).values()
    for each in children:
        yield from _iter_selected_keys(each)


def find_rendering_need(
    files: Mapping[str, ManifestFile], parts: Mapping[str, Sequence[WorkloadPart]]
) -> RenderingNeed:
    """Check the kustomizations among ``files``. ``parts`` lists the files that have any."""
    folder = _KustomizedFolder(files, parts)
    roots = folder.list_roots()
    reasons = {root: next(folder.iter_changes(root), "") for root in roots}
    commands = {name: files[name].kustomizations[0].command for name in roots}
    for name, kustomization, reason in folder.iter_gitops_changes():
        reasons[name], commands[name] = reason, kustomization.command
    ordered = sorted(reasons, key=lambda name: not reasons[name])
    reason = next(filter(None, reasons.values()), "") or next(folder.iter_clashes(roots), "")
    return RenderingNeed(reason, {_name_source(name): commands[name] for name in ordered})


def _name_source(file: str) -> str:
    return (posixpath.dirname(file) or ".") if is_kustomization(file) else file


_Layers = tuple[str, ...]
"""The kustomizations that apply to a file, the outermost first."""


class _Build(NamedTuple):
    """The files that one kustomization reaches."""

    layers: dict[str, _Layers]
    repeated: list[str]


class _KustomizedFolder:
    """The kustomizations of some folders, with the parts of the workload that they reach."""

    def __init__(
        self, files: Mapping[str, ManifestFile], parts: Mapping[str, Sequence[WorkloadPart]]
    ) -> None:
        self._files, self._parts, self._graph = files, parts, InclusionGraph(files)
        self._kustomizations = {
            name: file.kustomizations[0] for name, file in files.items() if is_kustomization(name)
        }
        self._children = {
            name: [child for path in each.included for child in self._graph.resolve(path)]
            for name, each in self._kustomizations.items()
        }
        self._builds: dict[str, _Build] = {}

    def list_roots(self) -> list[str]:
        """Return the kustomizations that no other includes, the shallowest first."""
        included = {child for children in self._children.values() for child in children}
        roots = [name for name in self._kustomizations if name not in included]
        applications = [name for name in roots if not self._graph.is_component(name)]
        return sorted(applications or roots, key=lambda name: name.count("/"))

    def iter_changes(self, root: str) -> Iterator[str]:
        """Yield how the output of ``root`` can differ from the files in its folders."""
        build = self._build(root)
        used = [name for name in build.layers if name in self._kustomizations]
        for name in used:
            yield from self._iter_additions(name)
            # A component changes the objects of the kustomization that uses it.
            reached = self._build(root if self._graph.is_component(name) else name).layers
            yield from _iter_edits(name, self._kustomizations[name], self._list_parts(reached))
        folders = tuple(posixpath.join(posixpath.dirname(name), "") for name in used)
        for name in self._parts:
            if name not in build.layers and name.startswith(folders):
                yield f"{root} leaves out {name}"
        for name in build.repeated:
            if self._list_parts(self._build(name).layers):
                yield f"{root} includes {_name_source(name)} more than once"
        yield from self._iter_moves(build.layers)

    def iter_gitops_changes(self) -> Iterator[tuple[str, Kustomization, str]]:
        """Yield the files in which Flux or Argo CD changes the pods, with how they do."""
        for name, file in self._files.items():
            if name in self._kustomizations:
                continue
            for each in file.kustomizations:
                starts = (start for path in each.included for start in self._graph.resolve(path))
                parts = self._list_parts(e for s in starts for e in self._build(s).layers)
                keys = [key for key in _GITOPS_KEYS if each.options.get(key)]
                if keys and parts:
                    yield name, each, f"{name} sets {keys[0]}"
                elif reason := next(_iter_patched(name, each.patches, parts), ""):
                    yield name, each, reason

    def iter_clashes(self, roots: Sequence[str]) -> Iterator[str]:
        """Yield why the roots and the other files are not one set of pods."""
        layers: dict[str, _Layers] = {}
        first_roots: dict[str, str] = {}
        for root in roots:
            own = self._select_part_files(root)
            # Roots that share a file are variants of one application, which is counted once.
            for other in dict.fromkeys(first_roots.setdefault(name, root) for name in sorted(own)):
                if self._select_part_files(other) != own:
                    yield f"{other} and {root} include different workloads"
            layers = self._build(root).layers | layers
        for name in filter(self._graph.is_component, self._kustomizations):
            if name not in layers and self._select_part_files(name) - layers.keys():
                yield f"no kustomization uses the component {_name_source(name)}"
        yield from self._iter_moves(dict.fromkeys(self._parts, ()) | layers)

    def _build(self, start: str) -> _Build:
        if start not in self._builds:
            build = self._builds[start] = _Build({}, [])
            pending: list[tuple[str, _Layers]] = [(start, ())]
            for name, outer in pending:
                if name in build.layers:
                    build.repeated.append(name)
                    continue
                build.layers[name] = outer
                children = self._children.get(name, [])
                inner = (*outer, name, *filter(self._graph.is_component, children))
                pending += ((child, inner) for child in children)
        return self._builds[start]

    def _select_part_files(self, start: str) -> set[str]:
        return self._build(start).layers.keys() & self._parts.keys()

    def _list_parts(self, names: Iterable[str]) -> list[WorkloadPart]:
        return [part for name in names for part in self._parts.get(name, ())]

    def _iter_additions(self, name: str) -> Iterator[str]:
        """Yield how a kustomization can add pods that are in no file that was read."""
        kustomization = self._kustomizations[name]
        for place, reason in self._files[name].inventory.unread:
            yield f"{reason} at {place}"
        written = list_included(kustomization.options)
        for text, path in zip(written, kustomization.included, strict=True):
            if not self._graph.resolve(path):
                source = text.rpartition("@")[2]  # a URL can include credentials
                yield f"{name} includes {source}, which is not among the loaded files"
        yield from (f"{name} sets {key}" for key in _ADDING_KEYS if kustomization.options.get(key))

    def _iter_moves(self, layers: Mapping[str, _Layers]) -> Iterator[str]:
        """Yield the objects that a new namespace or name joins with others, or parts from them."""
        moved = [
            _move_part(part, file, [self._kustomizations[name].options for name in names])
            for file, names in layers.items()
            for part in self._parts.get(file, ())
        ]
        nearby: dict[tuple[str | None, str], list[_MovedPart]] = defaultdict(list)
        for one in moved:
            for namespace in one.namespaces:
                nearby[one.part.subject, namespace].append(one)
        for one in moved:
            places = product((one.part.subject, None), one.namespaces)
            for other in (each for place in places for each in nearby[place]):
                if _are_related(one.part, other.part) and _is_regrouped(one, other):
                    yield f"a kustomization moves or renames {one.label} or {other.label}"


class _MovedPart(NamedTuple):
    """A part with the namespace and the name affixes that its kustomizations give it."""

    part: WorkloadPart
    label: str
    namespace: str
    affixes: tuple[str, ...]

    @property
    def namespaces(self) -> list[str]:
        """Its namespace as it is written, and as it is rendered if that differs."""
        return sorted({self.part.namespace, self.namespace})


def _move_part(part: WorkloadPart, file: str, layers: Sequence[Object]) -> _MovedPart:
    namespaces = (as_text(options.get("namespace")) for options in layers)
    affixes = (
        "".join(as_text(options.get(key)) for options in layers)
        for key in ("namePrefix", "nameSuffix")
    )
    label = f'{part.kind} "{part.name}" in {file}'
    return _MovedPart(part, label, next(filter(None, namespaces), part.namespace), tuple(affixes))


def _are_related(one: WorkloadPart, other: WorkloadPart) -> bool:
    """Return whether ``other`` can be the same object as ``one``, or can set its pods."""
    return other.kind in (one.kind, "HorizontalPodAutoscaler", "LimitRange", "ScaledObject")


def _is_regrouped(one: _MovedPart, other: _MovedPart) -> bool:
    """Return whether two related parts belong together either as written or as rendered only."""
    is_joined = one.namespace == other.namespace
    if other.part.subject is not None:
        is_joined = is_joined and one.affixes == other.affixes
    return is_joined != (one.part.namespace == other.part.namespace)


def _iter_edits(
    name: str, kustomization: Kustomization, parts: Sequence[WorkloadPart]
) -> Iterator[str]:
    """Yield how a kustomization can change ``parts``."""
    if not parts:
        return
    options = kustomization.options
    for key, value in options.items():
        if value and key not in _HARMLESS_KEYS and key not in _EXAMINED_KEYS:
            yield f"{name} sets {key}"
    yield from _iter_patched(name, kustomization.patches, parts)
    labels = get_labels(options, "commonLabels")
    for entry in get_mappings(options, "labels"):
        if entry.get("fields"):
            yield f"{name} writes labels to fields of its choice"
        if entry.get("includeSelectors") or entry.get("includeTemplates"):
            labels |= get_labels(entry, "pairs")
    for part in parts:
        for key, own in part.placement_labels.items():
            if labels.get(key, own) != own:
                yield f'{name} sets the label "{key}", which places {part.kind} "{part.name}"'


def _iter_patched(
    name: str, patches: Iterable[Patch], parts: Sequence[WorkloadPart]
) -> Iterator[str]:
    for patch in patches:
        kind, target = patch.target or (ANY, ANY)
        candidates = [part for part in parts if kind in (ANY, part.kind)]
        # An inner kustomization may have renamed the target.
        targets = [part for part in candidates if part.name == target] or candidates
        is_harmless = all(map(_HARMLESS_FIELD.match, patch.fields))
        for part in targets:
            if not is_harmless or not patch.containers <= part.containers:
                yield f'{name} patches {part.kind} "{part.name}"'
