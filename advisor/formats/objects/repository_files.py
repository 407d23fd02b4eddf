"""Reads the manifests of a folder, where a file is not always applied as it is written.

Helm templates are not rendered, and Kustomize patches are not applied. Both are left out.
"""

from __future__ import annotations

import posixpath
import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from io import BytesIO
from typing import Final, NamedTuple

from advisor.formats.objects.builder import InventoryBuilder, forget_values
from advisor.formats.objects.documents import (
    ManifestError,
    ParsedObject,
    iter_document_objects,
    iter_objects,
    split_documents,
)
from advisor.formats.objects.fields import UNKNOWN, Object, as_text, get_mapping, get_mappings
from advisor.formats.objects.file_names import CHART_NAME, KUSTOMIZATION_NAMES, is_kustomization
from advisor.formats.objects.gitops import (
    RELEASE_KINDS,
    is_inactive_hook,
    iter_chart_dependencies,
    iter_declared_releases,
)
from advisor.formats.objects.inventory import Inventory, KubernetesObject, Unread
from advisor.formats.objects.kept_fields import is_kept
from advisor.formats.objects.kustomizations import (
    ANY,
    Kustomization,
    PatchTarget,
    identify_object,
    iter_gitops_kustomizations,
    iter_patch_targets,
    read_kustomization,
)
from advisor.model.text import printable
from advisor.model.values.position import Position

CHART_REASON: Final = "Helm charts are not rendered"
TEMPLATE_REASON: Final = "templates are not rendered"
PASTED_REASON: Final = "a no-break space (U+00A0) stands where YAML needs a space"

_PASTED_SPACE: Final = re.compile(
    rb"(?m)^(?:apiVersion: *|kind: *|[ -]*[\w./-]+:|[ -]{0,4})\xc2\xa0"
)
"""Text in a block scalar may start with one, so deep indentation does not count."""
_KIND: Final = re.compile(rb"""(?m)^kind:[ \t]*["']?(\w+)""")
_API_GROUP: Final = re.compile(rb"""(?m)^apiVersion:[ \t]*["']?(?:([\w.-]+)/)?v\d""")
_TOOL_GROUP: Final = re.compile(
    r"eksctl\.io|kops\.k8s\.io|(?:^|(?<!addons)\.)cluster\.x-k8s\.io|kubeadm\.k8s\.io"
    r"|(?:kubelet|kubeproxy)\.config\.k8s\.io|kind\.x-k8s\.io|backstage\.io|^skaffold"
)
"""The API groups of the files that configure a tool instead of running in a cluster."""
_FLUX_KUSTOMIZATION: Final = ("kustomize.toolkit.fluxcd.io", "Kustomization")
_NAMESPACE_KEYS: Final = ("namespace", "targetNamespace")
_RENAMING_KEYS: Final = ("namespace", "namePrefix", "nameSuffix")

PodReader = Callable[[ParsedObject, str], None]
"""Takes each whole object with the name of its file, which an inventory does not keep."""


class ManifestFile(NamedTuple):
    """What one file contributes."""

    inventory: Inventory
    kustomizations: tuple[Kustomization, ...] = ()
    identities: tuple[PatchTarget, ...] = ()
    """The kind and name of each of its objects."""
    destinations: frozenset[str] = frozenset()
    """The clusters that its Argo CD Applications name."""
    renames_objects: bool = False


def read_repository_files(
    files: Mapping[str, bytes], read_pods: PodReader | None = None
) -> dict[str, ManifestFile]:
    """Return what each file contributes, by its path with forward slashes."""
    charts = {posixpath.dirname(name) for name in files if posixpath.basename(name) == CHART_NAME}
    names = [name for name in files if not _is_in_chart(name, charts)]
    read = {name: _read_kustomization_file(name, files) for name in filter(is_kustomization, names)}
    inputs = {path for file in read.values() for one in file.kustomizations for path in one.inputs}
    for name in names:
        if posixpath.basename(name) == CHART_NAME:
            read[name] = _read_chart(name, files)
        elif name not in read and name not in inputs:
            read[name] = _read_file(name, files[name], read_pods)
    return {name: read[name] for name in names if name in read}


class InclusionGraph:
    """Which files each kustomization, Flux Kustomization and Argo CD Application applies."""

    def __init__(self, files: Mapping[str, ManifestFile]) -> None:
        self._files, self._sorted = files, sorted(files)

    def find_included(self, starts: Iterable[str]) -> set[str]:
        """Return ``starts`` and the files that they apply, at any depth."""
        pending, seen = list(starts), set()
        for name in pending:
            if name in self._files and name not in seen:
                seen.add(name)
                for kustomization in self._files[name].kustomizations:
                    pending += (e for path in kustomization.included for e in self.resolve(path))
        return seen

    def index_patchers(self) -> dict[str, list[str]]:
        """Return, for each file, those that apply it with patches or in another namespace."""
        index: dict[str, list[str]] = defaultdict(list)
        for name, file in self._files.items():
            # A component changes the objects of the kustomization that uses it.
            paths = (path for each in file.kustomizations for path in each.included)
            components = [e for path in paths for e in self.resolve(path) if self.is_component(e)]
            if patchers := [e for e in (name, *components) if _changes_objects(self._files[e])]:
                for included in self.find_included([name]) - {name}:
                    index[included] += patchers
        return index

    def is_component(self, name: str) -> bool:
        """Return whether a file is a Kustomize component."""
        return any(e.options.get("kind") == "Component" for e in self._files[name].kustomizations)

    def resolve(self, target: str) -> list[str]:
        """Return the files that a path stands for; none if it was not read."""
        entries = [posixpath.normpath(posixpath.join(target, e)) for e in KUSTOMIZATION_NAMES]
        named = [each for each in (target, *entries) if each in self._files]
        # Flux and Argo CD apply every manifest of a folder that has no kustomization.
        start, end = (bisect_left(self._sorted, target + each) for each in "/0")  # "0" follows "/"
        return named or self._sorted[start:end]


def _is_in_chart(name: str, charts: set[str]) -> bool:
    """Return whether a file is a template, a CRD or a subchart of a local chart."""
    parts = name.split("/")
    return any(
        part in ("templates", "charts", "crds") and "/".join(parts[:i]) in charts
        for i, part in enumerate(parts[:-1])
    )


def _read_file(name: str, data: bytes, read_pods: PodReader | None) -> ManifestFile:
    builder = InventoryBuilder(has_workload=read_pods is not None)
    kustomizations: list[Kustomization] = []
    identities, destinations = [], set()
    for parsed, is_exact in _iter_file_objects(name, data, builder, parses_all=bool(read_pods)):
        whole = parsed.body
        key = as_text(whole.get("apiVersion")).rpartition("/")[0], as_text(whole.get("kind"))
        if _configures_tool(*key) or is_inactive_hook(whole):
            continue
        if read_pods:
            read_pods(parsed, name)
        if key in RELEASE_KINDS or key == _FLUX_KUSTOMIZATION:
            identities.append(identify_object(whole))
            kustomizations += iter_gitops_kustomizations(whole, name)
            destinations.add(as_text(get_mapping(whole, "spec", "destination").get("name")))
        if key != _FLUX_KUSTOMIZATION:
            builder.add_parsed(parsed, printable(name, 300), is_exact=is_exact)
    builder.is_partial |= bool(kustomizations)
    return ManifestFile(
        builder.build(),
        tuple(kustomizations),
        tuple(identities),
        frozenset(filter(None, destinations)),
    )


def _iter_file_objects(
    name: str, data: bytes, builder: InventoryBuilder, *, parses_all: bool
) -> Iterator[tuple[ParsedObject, bool]]:
    """Yield each object with whether it is applied as it is, and record what is left out."""
    data = data.decode("utf-8-sig", errors="replace").encode()
    is_json = name.lower().endswith(".json") or data.lstrip().startswith(b'{"')
    is_template = False
    documents = [(0, data)] if is_json else split_documents(data)
    for line, document in documents:
        if b"\xc2\xa0" in document and b"apiVersion" in document and _PASTED_SPACE.search(document):
            builder.add_unread(name, PASTED_REASON)  # it would silently change a key
            continue
        if not (parses_all or is_json) and _skip_unchecked_document(document, builder):
            continue
        if is_json:
            results = iter_objects(BytesIO(document), name)
        else:
            results = iter_document_objects(document, name, line)
        is_exact = b"{%" not in document
        for parsed in results:
            if not isinstance(parsed, ManifestError):
                yield parsed, is_exact
            elif not any(mark in document for mark in (b"{{", b"${", b"%{")):
                builder.add_unread(parsed.place, parsed.reason)
            elif not is_template:  # its other documents would only repeat this
                is_template = True
                builder.add_unread(parsed.place, TEMPLATE_REASON)


def _skip_unchecked_document(document: bytes, builder: InventoryBuilder) -> bool:
    """Return whether no check reads a document. CRDs and dashboards are most of a repository."""
    kind, group = _KIND.search(document), _API_GROUP.search(document)
    if kind is None or group is None:
        return b"kind" not in document or b"apiVersion" not in document
    key = (group[1] or b"").decode(), kind[1].decode()
    if _configures_tool(*key):
        return True
    is_checked = is_kept(*key, "aws-auth" if b"aws-auth" in document else "")
    if is_checked or key in RELEASE_KINDS or key == _FLUX_KUSTOMIZATION or key[1].endswith("List"):
        return False
    builder.add_unchecked_kind(key[1], key[0])
    return True


def _configures_tool(group: str, kind: str) -> bool:
    return _TOOL_GROUP.search(group) is not None or (group, kind) == ("", "Config")


def _parse_build_file(name: str, data: bytes) -> Object | Unread:
    """Return the content of a ``Chart.yaml`` or a kustomization."""
    parsed = next(iter_objects(BytesIO(data), name), ParsedObject({}, []))
    if isinstance(parsed, ManifestError):
        return Unread(printable(parsed.place, 300), parsed.reason)
    return parsed.body


def _read_chart(name: str, files: Mapping[str, bytes]) -> ManifestFile:
    whole, folder = _parse_build_file(name, files[name]), posixpath.dirname(name)
    if isinstance(whole, Unread):
        return ManifestFile(Inventory(unread=(whole,)))
    dependencies = tuple(iter_chart_dependencies(whole, Position(name)))
    templates = posixpath.join(folder, "templates/")
    is_umbrella = dependencies and not any(each.startswith(templates) for each in files)
    if is_umbrella or whole.get("type") == "library":
        return ManifestFile(Inventory(releases=dependencies))
    unread = Unread(printable(folder or ".", 300), CHART_REASON)
    return ManifestFile(Inventory(releases=dependencies, unread=(unread,)))


def _read_kustomization_file(name: str, files: Mapping[str, bytes]) -> ManifestFile:
    whole = _parse_build_file(name, files[name])
    if isinstance(whole, Unread):
        return ManifestFile(Inventory(unread=(whole,)), (read_kustomization(name, {}, files),))
    releases = iter_declared_releases(whole | {"kind": "Kustomization"}, Position(name))
    return ManifestFile(
        Inventory(releases=tuple(releases)),
        (read_kustomization(name, whole, files),),
        renames_objects=any(map(whole.get, _RENAMING_KEYS)),
    )


def _changes_objects(file: ManifestFile) -> bool:
    is_moving = file.renames_objects or _list_namespaces([file])
    return bool(is_moving or _list_patched([file]) or _list_scaled([file]))


def _list_namespaces(patchers: Sequence[ManifestFile]) -> set[str]:
    options = (each.options for file in patchers for each in file.kustomizations)
    return {as_text(each[key]) for each in options for key in _NAMESPACE_KEYS if each.get(key)}


def _list_patched(patchers: Sequence[ManifestFile]) -> set[PatchTarget]:
    kustomizations = (each for file in patchers for each in file.kustomizations)
    return {target for each in kustomizations for target in iter_patch_targets(each)}


def _list_scaled(patchers: Sequence[ManifestFile]) -> set[PatchTarget]:
    return {
        PatchTarget(kind, as_text(entry.get("name")))
        for file in patchers
        for each in file.kustomizations
        for entry in get_mappings(each.options, "replicas")
        for kind in ("Deployment", "StatefulSet")
    }


def _is_targeted(kind: str, name: str, targets: set[PatchTarget]) -> bool:
    return any((k, n) in targets for k in (kind, ANY) for n in (name, ANY))


def apply_kustomizations(
    file: ManifestFile, patchers: Sequence[ManifestFile], *, is_loaded: bool = False
) -> Inventory:
    """Return the objects of a file, without what the kustomizations that apply it may change.

    The user named a loaded file, so its patched or renamed objects are still checked as written.
    """
    patched, namespaces = _list_patched(patchers), _list_namespaces(patchers)
    targets = patched | _list_scaled(patchers)
    is_renamed = not is_loaded and any(each.renames_objects for each in patchers)

    def is_moved(namespace: str) -> bool:
        return is_renamed or bool(namespaces - {namespace or "default"})

    def adjust(one: KubernetesObject) -> KubernetesObject:
        is_left_out = not is_loaded and _is_targeted(one.kind, one.name, patched)
        return replace(
            one,
            namespace=UNKNOWN if is_moved(one.namespace) else one.namespace,
            is_exact=one.is_exact and not is_left_out,
            is_patched=_is_targeted(one.kind, one.name, targets),
        )

    inventory = file.inventory
    releases = tuple(
        replace(each, namespace="") if is_moved(each.namespace) else each
        for each in inventory.releases
    )
    if not is_loaded and any(_is_targeted(*each, patched) for each in file.identities):
        releases = tuple(map(forget_values, releases))
    return replace(inventory, objects=tuple(map(adjust, inventory.objects)), releases=releases)
