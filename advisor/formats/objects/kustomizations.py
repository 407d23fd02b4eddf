"""Reads what a kustomization includes, and which fields its patches set. Nothing is rendered.

The keys are those of kubernetes-sigs/kustomize, api/types/kustomization.go (2026-12-31).
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from typing import Any, Final, NamedTuple

from advisor.errors import DocumentError
from advisor.formats.objects.documents import iter_document_objects
from advisor.formats.objects.fields import (
    Object,
    as_mapping,
    as_text,
    get_list,
    get_mapping,
    get_mappings,
)
from advisor.model.shell import quote_shell_word

ANY: Final = ""
_WHOLE_OBJECT: Final = ("",)
"""The JSON pointer for a patch whose fields are unknown."""
_PATCH_KEYS: Final = ("patches", "patchesJson6902", "patchesStrategicMerge")
_PLUGIN_KEYS: Final = ("generators", "transformers", "validators")
_IDENTITY: Final = ("/apiVersion", "/kind", "/metadata/name", "/metadata/namespace")


class PatchTarget(NamedTuple):
    """The objects that a patch may change. An empty field matches all."""

    kind: str
    name: str


class Patch(NamedTuple):
    """A patch or a replacement."""

    target: PatchTarget | None
    """None if it is only in a file that was not read."""
    fields: tuple[str, ...] = _WHOLE_OBJECT
    """The JSON pointer of each field that it sets or removes."""
    containers: frozenset[str] = frozenset()
    """The containers that it adds, unless they exist."""


class Kustomization(NamedTuple):
    """A kustomization file, or what a Flux Kustomization or an Argo CD Application adds to one."""

    options: Object
    included: tuple[str, ...]
    """The files and folders that it applies."""
    patches: tuple[Patch, ...]
    command: str
    """The shell command that prints the rendered objects."""
    inputs: tuple[str, ...] = ()
    """Its patches and other files that look like objects, but are not applied."""


def read_kustomization(name: str, options: Object, files: Mapping[str, bytes]) -> Kustomization:
    """Return the kustomization in the file ``name``. Its patches are among ``files``."""
    folder = posixpath.dirname(name)
    command = f"kubectl kustomize {quote_folder(folder)}"
    if options.get("helmCharts") or options.get("helmChartInflationGenerator"):
        command += " --enable-helm"
    return Kustomization(
        options,
        included=tuple(_join(folder, each) for each in list_included(options)),
        patches=tuple(_iter_patches(options, folder, files)),
        command=command,
        inputs=tuple(_join(folder, each) for each in _iter_input_paths(options)),
    )


def list_included(options: Object) -> list[str]:
    """Return the paths and URLs that a kustomization applies, as they are written."""
    listed = (e for key in ("resources", "bases", "components") for e in get_list(options, key))
    return [as_text(each) for each in listed if each]


def quote_folder(folder: str) -> str:
    """Quote a folder so that no tool takes it for an option or a repository."""
    is_explicit = folder.partition("/")[0] in ("", ".", "..")
    return quote_shell_word((folder or ".") if is_explicit else f"./{folder}")


def iter_gitops_kustomizations(whole: Object, file: str) -> Iterator[Kustomization]:
    """Yield one for each folder that a Flux Kustomization or an Argo CD Application applies."""
    spec, name = as_mapping(whole.get("spec")), quote_shell_word(identify_object(whole).name)
    if whole.get("kind") == "Kustomization":
        path = as_text(spec.get("path"))
        command = (
            f"flux build kustomization {name} --path {quote_folder(path.lstrip('/'))} "
            f"--kustomization-file {quote_shell_word(file)} --dry-run"
        )
        yield _build_gitops_kustomization(spec, path, file, command)
    elif whole.get("kind") == "Application":
        for source in get_mappings(spec, "sources") or [get_mapping(spec, "source")]:
            options, path = get_mapping(source, "kustomize"), as_text(source.get("path"))
            yield _build_gitops_kustomization(options, path, file, f"argocd app manifests {name}")


def identify_object(whole: Object) -> PatchTarget:
    """Return the kind and the name of an object."""
    name = get_mapping(whole, "metadata").get("name")
    return PatchTarget(as_text(whole.get("kind")), as_text(name))


def iter_patch_targets(kustomization: Kustomization) -> Iterator[PatchTarget]:
    """Yield the objects whose checked fields a kustomization may change."""
    options = kustomization.options
    if options.get("commonAnnotations") or options.get("transformers"):
        yield from (PatchTarget(kind, ANY) for kind in ("Ingress", "Service", "ServiceAccount"))
    yield from (each.target for each in kustomization.patches if each.target)


def _build_gitops_kustomization(
    options: Object, path: str, file: str, command: str
) -> Kustomization:
    # The path starts at the top of the repository, which can be any folder above the file.
    parts = file.split("/")[:-1]
    tops = ["/".join(parts[:length]) for length in range(len(parts) + 1)]
    is_named = posixpath.normpath(path) != "."
    included = tuple(_join(top, path.lstrip("/")) for top in tops if is_named)
    return Kustomization(options, included, tuple(_iter_patches(options, "", {})), command)


def _join(folder: str, path: str) -> str:
    return posixpath.normpath(posixpath.join(folder, path))


def _list_patch_entries(options: Object) -> list[Object]:
    """Return the patches in the form of ``patches``. The oldest key has a path or a patch."""
    entries = []
    for entry in (each for key in _PATCH_KEYS for each in get_list(options, key)):
        if not isinstance(entry, str):
            entries.append(as_mapping(entry))
        elif "\n" in entry or entry.startswith("{"):
            entries.append({"patch": entry})
        else:
            entries.append({"path": entry})
    return entries


def _iter_input_paths(options: Object) -> Iterator[str]:
    entries = (*_list_patch_entries(options), *get_mappings(options, "replacements"))
    yield from (as_text(each["path"]) for each in entries if each.get("path"))
    yield from (as_text(each) for key in _PLUGIN_KEYS for each in get_list(options, key))
    for key in ("configMapGenerator", "secretGenerator"):
        for generator in get_mappings(options, key):
            yield from (as_text(each).rpartition("=")[2] for each in get_list(generator, "files"))


def _iter_patches(options: Object, folder: str, files: Mapping[str, bytes]) -> Iterator[Patch]:
    for entry in _list_patch_entries(options):
        target = _read_selector(entry["target"]) if entry.get("target") else None
        if isinstance(entry.get("patch"), str):
            text: bytes | None = entry["patch"].encode(errors="replace")
        else:
            text = files.get(_join(folder, as_text(entry.get("path"))))
        if text is None:
            yield Patch(target)
            continue
        for parsed in iter_document_objects(text, ""):
            if isinstance(parsed, DocumentError):
                yield Patch(target)
            else:
                yield _read_patch(parsed.body, target)
    for replacement in get_mappings(options, "replacements"):
        if replacement.get("path"):
            yield Patch(None)
        for each in get_mappings(replacement, "targets"):
            paths = map(as_text, get_list(each, "fieldPaths"))
            fields = tuple("/" + path.replace(".", "/") for path in paths)
            yield Patch(_read_selector(each.get("select")), fields or _WHOLE_OBJECT)


def _read_selector(selector: Any) -> PatchTarget:
    kind, name = (as_text(as_mapping(selector).get(key)) for key in ("kind", "name"))
    # Both can be regular expressions.
    return PatchTarget(*(e if re.fullmatch(r"[\w-]+", e) else ANY for e in (kind, name)))


def _read_patch(body: Object, target: PatchTarget | None) -> Patch:
    """Read one operation of a JSON patch, or one document of a strategic merge patch."""
    if "op" in body:
        return Patch(target, tuple(as_text(body[key]) for key in ("path", "from") if key in body))
    if target is None and body.get("kind"):
        target = identify_object(body)
    values = [(path, value) for path, value in _iter_values(body, "") if path not in _IDENTITY]
    containers = (
        as_text(value)
        for path, value in values
        if path.endswith(("/containers/-/name", "/initContainers/-/name"))
    )
    return Patch(target, tuple(path for path, _ in values), frozenset(containers))


def _iter_values(value: Any, path: str) -> Iterator[tuple[str, Any]]:
    """Yield each innermost value with its JSON pointer, in which "-" stands for any index."""
    if value and isinstance(value, dict):
        for key, each in value.items():
            yield from _iter_values(each, f"{path}/{key}")
    elif value and isinstance(value, list):
        for each in value:
            yield from _iter_values(each, f"{path}/-")
    else:
        yield path, value
