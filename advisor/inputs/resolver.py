"""Decide whether a reference is a path, a saved design or a preset, and read it."""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor import presets
from advisor.debug import log_debug
from advisor.errors import AdvisorError, NotFoundError, did_you_mean
from advisor.formats.input_files import DESIGN_FILE, InputFile, Role
from advisor.inputs.access import DiskAccess, size_limit
from advisor.inputs.clusters import select_clusters, split_clusters
from advisor.inputs.options import InputOptions
from advisor.inputs.resolved import STDIN, InputKind, LoadedDesign, ResolvedInput
from advisor.model.text import MAX_PLAN_BYTES, convert_to_utf8, detect_bom_encoding, printable
from advisor.store.designs import DesignStore, SavedDesignFile
from advisor.store.files import compute_digest, format_path, is_spelled_as_path, iter_nearby_files
from advisor.store.folder_transaction import check_write_is_finished

if TYPE_CHECKING:
    from advisor.inputs.exported_folder import ExportedFolder

_DEFAULTS: Final = InputOptions()


def resolve(
    reference: str,
    options: InputOptions = _DEFAULTS,
    *,
    store: DesignStore | None = None,
    for_writing: bool = False,
    one_cluster: bool = False,
) -> ResolvedInput:
    """Read the files that ``reference`` stands for.

    A bare name is tried as a file, a saved design in ``store``, a folder with cluster files and a
    preset, in that order. If it matches more than one, the result has a warning. If it matches
    none, it stands for the saved design ``NAME-recommended``, which becomes the result's reference.

    ``one_cluster`` is for a command that takes one cluster per argument. ``options.cluster`` must
    then match only one, and a folder is narrowed as ``advisor.inputs.folders`` describes.

    Raises:
        NotFoundError: nothing has that name.
        AdvisorError: the input is unreadable or outside ``options.root``, or ``for_writing`` is
            set and the name is both a path and a saved design.
    """
    if proposal := find_abbreviated_proposal(reference, store, options):
        kind, warnings = (
            InputKind.SAVED,
            [f'Using the saved design "{proposal}" for "{reference}".'],
        )
        reference = proposal
    else:
        kind = classify_reference(reference, store, options)
        warnings = _check_ambiguity(reference, kind, store, options, for_writing=for_writing)
    if kind is InputKind.PRESET:
        file = InputFile(reference, presets.text(reference).encode(), Role.DESIGN)
        resolved = ResolvedInput(kind, reference, reference, (file,))
    elif kind is InputKind.SAVED and store is not None:
        resolved = _read_saved(reference, store)
    else:
        from advisor.inputs.exported_inputs import add_exported_folders  # only a path needs it

        resolved = _read_path(
            reference, store, options, one_cluster=one_cluster, for_writing=for_writing
        )
        resolved = add_exported_folders(resolved, options)
    warnings += resolved.warnings
    if options.var_files and not any(each.role is Role.VARIABLES for each in resolved.files):
        warnings.append(f"--var-file is ignored: {resolved.name} has no variables to set.")
    if options.workspace and not resolved.workspace:
        warnings.append(f"--workspace is ignored: {resolved.name} is not a Terraform root module.")
    resolved = replace(
        resolved,
        format=options.format or resolved.format,
        warnings=tuple(printable(each, 1_000) for each in warnings),
    )
    log_debug(__name__, "Resolved %r as %s", reference, "folder" if resolved.is_folder else kind)
    for file in resolved.files:
        log_debug(__name__, "Using %s as %s (%d bytes)", file.name, file.role, len(file.data))
    if not options.cluster:
        return resolved
    return select_clusters(resolved, options.cluster, one_cluster=one_cluster)


def resolve_together(
    references: Sequence[str], options: InputOptions, *, store: DesignStore | None
) -> list[tuple[str, ResolvedInput | AdvisorError]]:
    """Return each reference with its input or its error. The files of one cluster are one input.

    A stack of node groups that is named beside its cluster's stack therefore has no entry.
    """
    outcomes: list[tuple[str, ResolvedInput | AdvisorError]] = []
    single: dict[InputFile, int] = {}
    for reference in references:
        try:
            resolved = resolve(reference, options, store=store)
        except AdvisorError as error:
            outcomes.append((reference, error))
            continue
        if resolved.saved and resolved.foreign and not (resolved.format or resolved.cluster):
            single[resolved.files[0]] = len(outcomes)
        outcomes.append((reference, resolved))
    if len(single) < 2:
        return outcomes
    from advisor.inputs.cluster_files import group_named_files  # not needed for one file

    parts: set[int] = set()
    for files in group_named_files(list(single)):
        reference, main = outcomes[single[files[0]]]
        assert isinstance(main, ResolvedInput), "only inputs that were read are grouped"
        outcomes[single[files[0]]] = reference, replace(main, files=files, saved=None)
        parts.update(single[file] for file in files[1:])
    return [outcome for position, outcome in enumerate(outcomes) if position not in parts]


def resolve_fleet(
    reference: str, options: InputOptions = _DEFAULTS, *, store: DesignStore | None = None
) -> tuple[ResolvedInput, ...]:
    """Return one input per cluster. A folder may hold unrelated clusters from different tools."""
    return split_clusters(resolve(reference, options, store=store))


def find_exported_folder(
    reference: str, options: InputOptions, store: DesignStore | None
) -> ExportedFolder | None:
    """Return the export in the folder that ``reference`` stands for, without searching it."""
    if reference == STDIN or not _is_folder(reference, options):
        return None
    from advisor.inputs.exported_folder import read_exported_folder  # only a folder needs it

    access = DiskAccess(options.root, options.extract)
    path = access.locate(reference)
    check_write_is_finished(path)
    exported = read_exported_folder(path, access)
    if exported is None or classify_reference(reference, store, options) is not InputKind.FILE:
        return None
    return exported


def open_design(reference: str, store: DesignStore) -> LoadedDesign:
    """Resolve and parse a design; raises ``AdvisorError`` for any other input."""
    resolved = resolve(reference, store=store)
    return LoadedDesign(resolved.kind, resolved.design(), resolved.saved)


def classify_reference(
    reference: str, store: DesignStore | None, options: InputOptions = _DEFAULTS
) -> InputKind:
    """Return what ``resolve`` takes ``reference`` for.

    Raises:
        NotFoundError: nothing has that name. The hint suggests similar names.
    """
    if kind := _find_kind(reference, store, options):
        return kind
    if store is not None and store.find_recommended_proposal(reference):
        return InputKind.SAVED
    kinds = "file, saved design or preset" if options.allow_paths else "saved design or preset"
    raise NotFoundError(
        f'Cannot find a {kinds} named "{printable(reference)}".',
        hint=_suggest_folders(reference, options) or _suggest_similar_names(reference, store),
    )


def find_abbreviated_proposal(
    reference: str, store: DesignStore | None, options: InputOptions = _DEFAULTS
) -> str | None:
    """Return the recommended proposal that ``reference`` stands for, if nothing has that name."""
    proposal = store.find_recommended_proposal(reference) if store is not None else None
    return proposal if proposal and _find_kind(reference, store, options) is None else None


def describe_short_name(name: str, store: DesignStore) -> str:
    """Say whether ``name`` stands for its recommended proposal; empty if it has none."""
    proposal = store.find_recommended_proposal(name)
    if proposal is None:
        return ""
    kind = _find_kind(name, store, _DEFAULTS)
    if kind is None:
        return f"The name {name} stands for {proposal}."
    other = {InputKind.PRESET: "a preset", InputKind.SAVED: "another saved design"}.get(kind)
    return f"The name {name} means {other or f'./{name}'}. For the proposal, use {proposal}."


def _find_kind(
    reference: str, store: DesignStore | None, options: InputOptions
) -> InputKind | None:
    """Return the kind of input that has exactly this name."""
    if reference == STDIN or is_spelled_as_path(reference):
        if not options.allow_paths:
            raise NotFoundError(
                "Cannot open files from a browser session.",
                hint="Specify the file when you start the server: k8s-advisor serve FILE",
            )
        return InputKind.FILE
    access = DiskAccess(options.root, options.extract)
    path = access.locate(reference)
    may_be_path = options.allow_paths and bool(reference)
    if may_be_path and access.is_file(path):
        return InputKind.FILE
    if store is not None and reference in store.names():
        return InputKind.SAVED
    if reference in presets.names():
        return InputKind.FILE if _is_cluster_folder(reference, options) else InputKind.PRESET
    if may_be_path and access.is_folder(path):
        return InputKind.FILE
    return None


def _is_folder(reference: str, options: InputOptions) -> bool:
    access = DiskAccess(options.root, options.extract)
    return options.allow_paths and access.is_folder(access.locate(reference))


def _is_cluster_folder(reference: str, options: InputOptions, *, is_direct: bool = False) -> bool:
    """Whether a folder has cluster files, even broken ones. ``is_direct`` leaves out subfolders."""
    if not _is_folder(reference, options):
        return False
    from advisor.inputs.repository import search_repository  # not needed for a cached file result

    access = DiskAccess(options.root, options.extract)
    repository = search_repository(access.locate(reference), access, _DEFAULTS)
    top = repository.tree.top
    projects = (*repository.deployments, *repository.other_roots, *repository.fragments)
    unread = (Path(gap.file) for gap in repository.gaps if gap.file)
    return (
        (bool(repository.deployments) and not is_direct)
        or any(project.folder == top for project in projects)
        or any(
            path == top or (path.parent == top and path.name in repository.tree.top_files)
            for path in unread
        )
    )


def _check_ambiguity(
    reference: str,
    kind: InputKind,
    store: DesignStore | None,
    options: InputOptions,
    *,
    for_writing: bool,
) -> list[str]:
    """Return a warning if a bare name has a second meaning; raise if a write could go astray."""
    if reference == STDIN or is_spelled_as_path(reference):
        return []
    local = f"./{reference}"
    if store is not None and reference in store.names():
        if kind is InputKind.SAVED and not _is_cluster_folder(reference, options, is_direct=True):
            return []
        what = "file" if kind is InputKind.FILE else "folder"
        saved = shlex.quote(str(store.folder / f"{reference}.yaml"))
        both = f'"{reference}" is both a {what} and a saved design'
        spellings = f"Use {local} for the {what}, or {saved} for the saved design."
        if for_writing:
            raise AdvisorError(f"Cannot tell what to change: {both}.", hint=spellings)
        return [
            f"{both}; using the {'file' if kind is InputKind.FILE else 'saved design'}. {spellings}"
        ]
    if kind is InputKind.FILE and reference in presets.names():
        return [f'Using {local}, not the preset "{reference}".']
    if kind is InputKind.PRESET and store and (other := store.find_recommended_proposal(reference)):
        return [f'Using the preset "{reference}". For your proposal, use {other}.']
    if kind is InputKind.PRESET and _is_folder(reference, options):
        return [f'Using the preset "{reference}": the folder {local} contains no cluster files.']
    return []


def _read_saved(name: str, store: DesignStore) -> ResolvedInput:
    # By path, because the store would prefer a file of that name in the working directory.
    path = store.folder / f"{name}.yaml"
    data = DiskAccess().read_bytes(path)
    file = InputFile(str(path), convert_to_utf8(data), Role.DESIGN)
    saved = SavedDesignFile(name, path, compute_digest(data))
    return ResolvedInput(
        InputKind.SAVED, name, file.name, (file,), saved, encoding=detect_bom_encoding(data)
    )


def _read_path(
    reference: str,
    store: DesignStore | None,
    options: InputOptions,
    *,
    one_cluster: bool,
    for_writing: bool,
) -> ResolvedInput:
    access = DiskAccess(options.root, options.extract)
    path = access.locate(reference)
    saved = None
    if reference == STDIN:
        if options.stdin is None:
            raise NotFoundError(
                "Cannot read this file from standard input.", hint="Specify a file."
            )
        data = options.stdin.read(MAX_PLAN_BYTES + 1)
    elif access.is_folder(path):
        from advisor.inputs.folders import read_folder  # not needed for a cached file result

        check_write_is_finished(path)
        return read_folder(
            reference, path, access, options, one_cluster=one_cluster, for_writing=for_writing
        )
    elif store is not None and options.root is None:
        # The store recognizes the path of a saved design, which keeps its history in one place.
        saved, data = store.read(reference, size_limit(reference))
    else:
        data = access.read_bytes(path)
        saved = SavedDesignFile(reference, path, compute_digest(data))
    name = str(saved.path) if saved else options.stdin_name
    from advisor.inputs.discovery import discover_file  # not needed for a preset or a saved design

    detected, found = discover_file(InputFile(name, convert_to_utf8(data)), access, options)
    resolved = ResolvedInput(
        InputKind.FILE,
        reference,
        name,
        found.files,
        saved,
        encoding=detect_bom_encoding(data),
        format=detected,
        warnings=found.warnings,
        gaps=found.gaps,
    )
    if resolved.path is None or not name.endswith(".tf"):
        return resolved
    from advisor.inputs.manifest_files import read_manifests_beside  # only Terraform needs it

    return replace(resolved, manifests=read_manifests_beside(resolved.path, access))


def _suggest_folders(name: str, options: InputOptions) -> str:
    """Name the exported folders nearby whose cluster is called ``name``; empty if none is."""
    from advisor.model.documents.document import read_design  # not needed for a cached result

    if not options.allow_paths:
        return ""
    access, folders = DiskAccess(options.root, options.extract), []
    top = access.locate(".")
    for file in sorted(iter_nearby_files(top, DESIGN_FILE)):
        with suppress(AdvisorError):  # opening that folder reports it
            if read_design(access.read_bytes(file), DESIGN_FILE).name == name:
                folders.append(shlex.quote(f"{format_path(file.parent.relative_to(top))}/"))
    if not folders:
        return ""
    return f"For the exported cluster of that name, use its folder: {' or '.join(folders)}"


def _suggest_similar_names(reference: str, store: DesignStore | None) -> str:
    if store is not None and reference in store.list_deleted_names():
        return (
            f"This design was deleted. To restore it, run: k8s-advisor designs restore {reference}"
        )
    saved = store.names() if store is not None else ()
    names = [*saved, *presets.names()]
    return did_you_mean(reference, names, otherwise=f"Presets: {', '.join(presets.names())}.")
