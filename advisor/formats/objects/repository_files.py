"""Reads the manifests of a repository, where a file is not always applied as it is written.

Helm templates are not rendered. Kustomize patches are not applied: they are left out, and so is
every conclusion from the fields of the objects that they may change.
"""

from __future__ import annotations

import posixpath
import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.errors import DocumentError
from advisor.formats.objects.builder import InventoryBuilder, forget_values
from advisor.formats.objects.documents import (
    iter_document_objects,
    parse_embedded_yaml,
    split_documents,
)
from advisor.formats.objects.fields import (
    UNKNOWN,
    Object,
    as_mapping,
    as_text,
    get_list,
    get_mapping,
    get_mappings,
)
from advisor.formats.objects.gitops import (
    RELEASE_KINDS,
    iter_chart_dependencies,
    iter_declared_releases,
)
from advisor.formats.objects.inventory import Inventory, KubernetesObject, Unread
from advisor.formats.objects.kept_fields import is_kept
from advisor.model.position import Position
from advisor.patterns import LazyPattern

CHART_REASON: Final = "Helm charts are not rendered"
TEMPLATE_REASON: Final = "templates are not rendered"
INVALID_REASON: Final = "the YAML is invalid"
PASTED_REASON: Final = "a no-break space (U+00A0) stands where YAML needs a space"

_PASTED_SPACE: Final = re.compile(
    rb"(?m)^(?:apiVersion: *|kind: *|[ -]*[\w./-]+:|[ -]{0,4})\xc2\xa0"
)
"""Text in a block scalar may start with one, so deep indentation does not count."""
_KIND: Final = re.compile(rb"""(?m)^kind:[ \t]*["']?(\w+)""")
_API_GROUP: Final = re.compile(rb"""(?m)^apiVersion:[ \t]*["']?(?:([\w.-]+)/)?v\d""")
_TOOL_GROUP: Final = LazyPattern(
    r"eksctl\.io|kops\.k8s\.io|(?:^|(?<!addons)\.)cluster\.x-k8s\.io|kubeadm\.k8s\.io"
    r"|(?:kubelet|kubeproxy)\.config\.k8s\.io|kind\.x-k8s\.io|backstage\.io|^skaffold"
)
"""The API groups of the files that configure a tool instead of running in a cluster."""
_KUSTOMIZATION_NAMES: Final = ("kustomization.yaml", "kustomization.yml")
_FLUX_KUSTOMIZATION: Final = ("kustomize.toolkit.fluxcd.io", "Kustomization")
_ANY: Final = ""


class PatchTarget(NamedTuple):
    """The objects that a patch may change. An empty field matches all."""

    kind: str
    name: str


class ManifestFile(NamedTuple):
    """What one file contributes."""

    inventory: Inventory
    patch_files: tuple[str, ...] = ()
    patch_targets: tuple[PatchTarget, ...] = ()
    identities: tuple[PatchTarget, ...] = ()
    """The kind and name of each of its objects, which it patches if it is a patch."""
    included: tuple[str, ...] = ()
    """The files and folders that it applies, if it is a kustomization."""
    sets_namespace: bool = False
    destinations: frozenset[str] = frozenset()
    """The clusters that its Argo CD Applications name."""


def read_repository_files(files: Mapping[str, bytes]) -> dict[str, ManifestFile]:
    """Return what each file contributes, by its path with forward slashes."""
    charts = {posixpath.dirname(name) for name in files if posixpath.basename(name) == "Chart.yaml"}
    read = {
        name: _read_file(name, data)
        for name, data in files.items()
        if not _is_in_chart(name, charts)
    }
    patch_files = {each for file in read.values() for each in file.patch_files}

    def add_patch_files(file: ManifestFile) -> ManifestFile:
        named = (
            each for name in file.patch_files if name in read for each in read[name].identities
        )
        return file._replace(patch_targets=(*file.patch_targets, *named))

    return {name: add_patch_files(file) for name, file in read.items() if name not in patch_files}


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
                pending += (
                    e for target in self._files[name].included for e in self._resolve(target)
                )
        return seen

    def index_patchers(self) -> dict[str, list[str]]:
        """Return, for each file, those that apply it with patches or in another namespace."""
        index = defaultdict(list)
        for name, file in self._files.items():
            if file.patch_targets or file.sets_namespace:
                for included in self.find_included([name]) - {name}:
                    index[included].append(name)
        return index

    def _resolve(self, target: str) -> list[str]:
        entries = [posixpath.join(target, each) for each in _KUSTOMIZATION_NAMES]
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


def _read_file(name: str, data: bytes) -> ManifestFile:
    builder, base = InventoryBuilder(), posixpath.basename(name)
    if base == "Chart.yaml" or base in _KUSTOMIZATION_NAMES:
        return _read_build_file(name, data)
    targets: list[PatchTarget] = []
    identities, destinations, included = [], set(), []
    for line, document in _skip_pasted_documents(name, data, builder):
        kind, group = _KIND.search(document), _API_GROUP.search(document)
        if kind is None or group is None:
            continue
        key = (group[1] or b"").decode(), kind[1].decode()
        if _TOOL_GROUP.search(key[0]) or key == ("", "Config"):
            continue
        # CRDs and dashboards are most of the bytes of a repository, so they are not parsed.
        is_checked = is_kept(*key, "aws-auth" if b"aws-auth" in document else "")
        if not (is_checked or key in RELEASE_KINDS or key == _FLUX_KUSTOMIZATION):
            builder.add_unchecked_kind(key[1], key[0])
            continue
        for parsed in iter_document_objects(document, name, line):
            if isinstance(parsed, DocumentError):
                is_template = b"{{" in document or b"${" in document or b"%{" in document
                builder.add_unread(name, TEMPLATE_REASON if is_template else INVALID_REASON)
                continue
            identities.append(_identify(parsed.body))
            for options, path in _iter_applied_folders(parsed.body):
                builder.is_partial = True
                targets += _iter_patch_targets(options)
                included.append(path)
            destinations.add(as_text(get_mapping(parsed.body, "spec", "destination").get("name")))
            if key != _FLUX_KUSTOMIZATION:
                builder.add_parsed(parsed, name, is_exact=b"{%" not in document)
    return ManifestFile(
        builder.build(),
        patch_targets=tuple(targets),
        identities=tuple(identities),
        included=tuple(_iter_repository_paths(name, filter(None, included))),
        destinations=frozenset(filter(None, destinations)),
    )


def _skip_pasted_documents(
    name: str, data: bytes, builder: InventoryBuilder
) -> Iterator[tuple[int, bytes]]:
    """Yield the documents, except objects whose keys a no-break space would silently change."""
    for line, document in split_documents(data):
        if b"\xc2\xa0" in document and b"apiVersion" in document and _PASTED_SPACE.search(document):
            builder.add_unread(name, PASTED_REASON)
        else:
            yield line, document


def _iter_applied_folders(whole: Object) -> Iterator[tuple[Object, str]]:
    """Yield the Kustomize options and the path of each folder that Flux or Argo CD applies."""
    spec = as_mapping(whole.get("spec"))
    if whole.get("kind") == "Kustomization":
        yield spec, as_text(spec.get("path"))
    elif whole.get("kind") == "Application":
        for source in get_mappings(spec, "sources") or [get_mapping(spec, "source")]:
            yield get_mapping(source, "kustomize"), as_text(source.get("path"))


def _iter_repository_paths(name: str, paths: Iterable[str]) -> Iterator[str]:
    """Yield what each path from the top of the repository can mean: any folder above ``name``."""
    parts = name.split("/")[:-1]
    for path in paths:
        if posixpath.normpath(path) != ".":
            for length in range(len(parts) + 1):
                yield posixpath.normpath(posixpath.join("/".join(parts[:length]), path.lstrip("/")))


def _read_build_file(name: str, data: bytes) -> ManifestFile:
    """Read a ``Chart.yaml`` or a kustomization."""
    try:
        whole = as_mapping(parse_embedded_yaml(data.decode(errors="replace")))
    except DocumentError:
        return ManifestFile(Inventory(unread=(Unread(name, INVALID_REASON),)))
    if posixpath.basename(name) == "Chart.yaml":
        dependencies = tuple(iter_chart_dependencies(whole, Position(name)))
        has_templates = not dependencies and whole.get("type") != "library"
        unread = (Unread(posixpath.dirname(name) or ".", CHART_REASON),) if has_templates else ()
        return ManifestFile(Inventory(releases=dependencies, unread=unread))

    def resolve(paths: Iterable[object]) -> tuple[str, ...]:
        joined = (posixpath.join(posixpath.dirname(name), as_text(each)) for each in paths if each)
        return tuple(map(posixpath.normpath, joined))

    patches = [*get_list(whole, "patchesStrategicMerge"), *get_list(whole, "patches")]
    releases = iter_declared_releases(whole | {"kind": "Kustomization"}, Position(name))
    return ManifestFile(
        Inventory(releases=tuple(releases)),
        patch_files=resolve(e.get("path") if isinstance(e, dict) else e for e in patches),
        patch_targets=tuple(_iter_patch_targets(whole)),
        included=resolve(
            each for key in ("resources", "bases", "components") for each in get_list(whole, key)
        ),
        sets_namespace=any(map(whole.get, ("namespace", "namePrefix", "nameSuffix"))),
    )


def _identify(whole: Object) -> PatchTarget:
    return PatchTarget(
        as_text(whole.get("kind")), as_text(get_mapping(whole, "metadata").get("name"))
    )


def _iter_patch_targets(kustomization: Object) -> Iterator[PatchTarget]:
    """Yield the targets that a kustomization names itself, as opposed to in a patch file."""
    if kustomization.get("commonAnnotations") or kustomization.get("transformers"):
        yield from (PatchTarget(kind, _ANY) for kind in ("Ingress", "Service", "ServiceAccount"))
    patches = [
        e for key in ("patches", "patchesJson6902") for e in get_mappings(kustomization, key)
    ]
    selectors = [each["target"] for each in patches if each.get("target")]
    for replacement in get_mappings(kustomization, "replacements"):
        selectors += [each.get("select") for each in get_mappings(replacement, "targets")]
    for selector in map(as_mapping, selectors):
        kind, name = (as_text(selector.get(key)) for key in ("kind", "name"))
        # Both can be regular expressions.
        yield PatchTarget(*(e if re.fullmatch(r"[\w-]+", e) else _ANY for e in (kind, name)))
    inline = [each.get("patch") for each in patches if not each.get("target")]
    for text in (*inline, *get_list(kustomization, "patchesStrategicMerge")):
        if isinstance(text, str) and "\n" in text:
            for parsed in iter_document_objects(text.encode(errors="replace"), ""):
                if not isinstance(parsed, DocumentError) and parsed.body.get("kind"):
                    yield _identify(parsed.body)


def apply_kustomizations(file: ManifestFile, patchers: Sequence[ManifestFile]) -> Inventory:
    """Return the objects of a file, without what the kustomizations that apply it may change."""
    targets = {target for each in patchers for target in each.patch_targets}
    is_moved = any(each.sets_namespace for each in patchers)

    def is_patched(kind: str, name: str) -> bool:
        return any((k, n) in targets for k in (kind, _ANY) for n in (name, _ANY))

    def adjust(one: KubernetesObject) -> KubernetesObject:
        moved = replace(one, namespace=UNKNOWN) if is_moved else one
        return (
            replace(moved, is_exact=False, is_patched=True)
            if is_patched(one.kind, one.name)
            else moved
        )

    inventory = file.inventory
    if not targets and not is_moved:
        return inventory
    releases = inventory.releases
    if any(is_patched(*each) for each in file.identities):
        releases = tuple(map(forget_values, releases))
    if is_moved:
        releases = tuple(replace(each, namespace="") for each in releases)
    return replace(inventory, objects=tuple(map(adjust, inventory.objects)), releases=releases)
