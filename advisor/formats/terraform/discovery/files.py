"""Find the files of a Terraform root module and assign their roles."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from advisor.debug import log_debug
from advisor.errors import AdvisorError, DocumentError
from advisor.formats.importing.terraform_detection import (
    BINARY_PLAN_MAGIC,
    JSON_SUFFIXES,
    MODULES_MANIFEST,
    SUFFIXES,
    is_plan_or_state,
)
from advisor.formats.input_files import FileAccess, FileSet, InputFile, Role, Variables
from advisor.formats.terraform.evaluation.variable_files import (
    collect_variables,
    find_automatic_files,
)
from advisor.model.text import MAX_BYTES, MAX_PLAN_BYTES, printable, raise_file_too_large

_MAX_MODULES: Final = 1_000
_MAX_MATCHES: Final = 200
"""How many files a path with an interpolation may stand for."""
_CLUSTER_MARKERS: Final = (
    b'"aws_eks_cluster"',
    b"terraform-aws-modules/eks/aws",
    b"terraform-aws-eks",
)
_DATA_SUFFIXES: Final = (".yaml", ".yml", ".json")
_LOCAL_SOURCE: Final = re.compile(rb'\bsource\s*=\s*"\.{1,2}/')
_FILE_CALL: Final = re.compile(
    rb'\b(?:template)?file\(\s*"(?:\$\{path\.(module|root|cwd)\}/|(?![/~]))'
    rb'((?:[^"$\r\n\0]|\$\{[^{}"\r\n]*\})+)"'
)
_JSON_BLOCK: Final = re.compile(rb'"(?:variable|module)"\s*:')
_INTERPOLATION: Final = re.compile(r"\$\{[^{}]*\}")
_TEMPLATE_PATH: Final = re.compile(
    rb'"\$\{path\.(module|root)\}/([^"$\r\n\0]+\.(?:tpl|tftpl|tmpl))"'
)
"""Modules select templates from a map of paths before they call ``templatefile``."""


def collect_file(file: InputFile, access: FileAccess, variables: Variables) -> FileSet:
    """Return a plan or state alone, or one configuration file with the user's variables."""
    if file.data.removeprefix(b"\xef\xbb\xbf").lstrip().startswith((b"{", BINARY_PLAN_MAGIC)):
        return FileSet((replace(file, role=Role.PLAN),))
    path = Path(file.name)
    values = collect_variables([file], path.parent, [], access, variables)
    warnings = list(values.warnings)
    if path.suffix in SUFFIXES:
        siblings = access.list_files(path.parent)
        used = {Path(each.name).name for each in (file, *values.files)}
        related = (*select_configuration(siblings), *find_automatic_files(siblings))
        if unread := [each.name for each in related if each.name not in used]:
            warnings.append(
                f"{file.name} is read without {', '.join(unread)}. "
                f"Specify the folder {path.parent}/ to read the whole root module."
            )
    return FileSet((file, *values.files), tuple(warnings))


def collect_root_module(folder: Path, access: FileAccess, variables: Variables) -> FileSet | None:
    """Return the root module's files, then modules, included text, variables and a current plan.

    Returns None if the folder holds no Terraform configuration.

    Raises:
        AdvisorError: a file is unreadable, invalid, too large or outside the allowed root.
    """
    folder = Path(os.path.normpath(folder))
    listed = access.list_files(folder)
    visible = [each for each in listed if not each.name.startswith(".")]
    in_json = [each for each in visible if each.name.endswith(JSON_SUFFIXES)]
    if not select_configuration(listed):
        # Only a plan describes these projects. The reader's error says how to create one.
        return FileSet((access.read(in_json[0]),)) if in_json else None

    files = list(read_modules(folder, access))
    root_files = [each for each in files if Path(each.name).parent == folder]
    values = collect_variables(root_files, folder, find_automatic_files(listed), access, variables)
    included = read_included([*files, *values.files], folder, access)
    files += [*included.files, *values.files]
    files += _read_json_declarations(files, access)
    plan = find_plan([each for each in visible if each not in in_json], files, access)
    files += plan.files
    if (size := sum(len(each.data) for each in files)) > MAX_PLAN_BYTES:
        raise_file_too_large(str(folder), size, MAX_PLAN_BYTES)
    warnings = [
        f"{each} is not read: JSON configuration needs a plan."
        for each in in_json
        if not plan.files
    ]
    return FileSet(tuple(files), (*warnings, *values.warnings, *included.warnings, *plan.warnings))


def _read_json_declarations(files: Sequence[InputFile], access: FileAccess) -> list[InputFile]:
    """Return the JSON configuration that may declare a variable or override a module call."""
    folders = dict.fromkeys(Path(e.name).parent for e in files if e.role is Role.CONFIGURATION)
    listed = (path for folder in folders for path in access.list_files(folder))
    in_json = (access.read(e, Role.INCLUDED) for e in listed if e.name.endswith(JSON_SUFFIXES))
    return [each for each in in_json if each not in files and _JSON_BLOCK.search(each.data)]


def mentions_cluster(files: Sequence[InputFile]) -> bool:
    """Return whether the text has the resource type or the public module of a cluster."""
    return any(marker in file.data for file in files for marker in _CLUSTER_MARKERS)


def list_clusters(files: Sequence[InputFile]) -> Sequence[str]:
    """Return the addresses of the clusters. Files that mention none are not evaluated."""
    if not mentions_cluster(files):
        return ()
    from advisor.formats.terraform.reading.documents import list_cluster_addresses

    return list_cluster_addresses(files)


def select_configuration(paths: list[Path]) -> list[Path]:
    """Skip hidden files as Terraform does, and prefer ``x.tofu`` to ``x.tf`` as OpenTofu does."""
    found = [each for each in paths if each.suffix in SUFFIXES and not each.name.startswith(".")]
    return [
        each for each in found if each.suffix == ".tofu" or each.with_suffix(".tofu") not in found
    ]


def read_modules(root: Path, access: FileAccess) -> Iterator[InputFile]:
    """Yield the files of the root module, of installed modules and of local modules."""
    manifest = (
        access.read(root / MODULES_MANIFEST, Role.INCLUDED)
        if access.is_file(root / MODULES_MANIFEST)
        else None
    )
    waiting = [root]
    if manifest:
        waiting += _installed_modules(manifest, root)
    seen: set[Path] = set()
    while waiting:
        folder = Path(os.path.normpath(waiting.pop(0)))
        if folder in seen:
            continue
        seen.add(folder)
        if len(seen) > _MAX_MODULES:
            raise DocumentError(
                f"Cannot read {printable(str(root), 300)}: it has over {_MAX_MODULES:,} modules.",
                hint=(
                    "Pass a Terraform plan in JSON format instead (terraform show -json PLANFILE)."
                ),
            )
        log_debug(__name__, "Reading module %s", folder)
        for path in select_configuration(access.list_files(folder)):
            file = access.read(path)
            waiting += [folder / source for source in list_local_sources(file)]
            yield file
    if manifest:
        yield manifest


def _installed_modules(manifest: InputFile, root: Path) -> list[Path]:
    """Return the module folders that ``terraform init`` recorded."""
    try:
        return [root / each["Dir"] for each in json.loads(manifest.data)["Modules"]]
    except (ValueError, LookupError, TypeError, RecursionError):
        log_debug(__name__, "Ignoring %s: unknown layout", manifest.name)
        return []


def list_local_sources(file: InputFile) -> Iterator[str]:
    """Yield the local paths in ``module`` blocks. Other blocks have a ``source`` argument too."""
    if not _LOCAL_SOURCE.search(file.data):
        return
    from advisor.formats.terraform.hcl.parser import (
        get_source_text,
        list_arguments,
        list_blocks,
        parse_source,
    )

    for body in parse_source(file.data).named_children:
        for block in list_blocks(body, file.name):
            node = (
                dict(list_arguments(block.body)).get("source") if block.kind == "module" else None
            )
            if node is not None and (source := get_source_text(node).strip('"')).startswith(
                ("./", "../")
            ):
                yield source


def read_included(files: list[InputFile], root: Path, access: FileAccess) -> FileSet:
    """Read the targets of ``file()`` and ``templatefile()``.

    Their text can end up in a report, so they must be in the git repository, or else below the
    folder that contains all modules.
    """
    configuration = [file for file in files if file.role is Role.CONFIGURATION]
    modules = os.path.commonpath([Path(file.name).parent.resolve() for file in configuration])
    project = os.path.realpath(access.find_repository_top(root) or modules)
    seen = {Path(file.name) for file in files}
    included, warnings = [], []

    def is_allowed(path: Path) -> bool:
        target = Path(os.path.realpath(path))
        is_inside = target.is_relative_to(project) or target.is_relative_to(modules)
        return is_inside and access.allows(path) and ".git" not in target.parts

    for file in configuration:
        for base, name in (*_FILE_CALL.findall(file.data), *_TEMPLATE_PATH.findall(file.data)):
            folder = Path(file.name).parent if base == b"module" else root
            text = name.decode("utf-8", errors="replace")
            for path in _expand_path(folder, text, access, is_allowed):
                if path in seen:
                    continue
                seen.add(path)
                if not is_allowed(path):
                    warnings.append(f"{path} is outside the project, so its content is unknown.")
                elif access.is_file(path) and path.stat().st_size <= MAX_BYTES:
                    included.append(access.read(path, Role.INCLUDED))
    return FileSet(tuple(included), tuple(warnings))


def _expand_path(
    folder: Path, text: str, access: FileAccess, is_allowed: Callable[[Path], bool]
) -> list[Path]:
    """Return the files that a path such as ``config/${var.env}.yaml`` can stand for."""
    if not _INTERPOLATION.search(text):
        return [Path(os.path.normpath(folder / text))]
    steps = _INTERPOLATION.sub("\0", text).split("/")
    if not steps[-1].endswith(_DATA_SUFFIXES):
        return []  # The path could be anything, such as a private key.
    paths = [folder]
    for position, step in enumerate(steps, 1):
        if "\0" not in step:
            paths = [Path(os.path.normpath(path / step)) for path in paths]
            continue
        pattern = re.compile(r"(?!\.)" + ".+".join(map(re.escape, step.split("\0")[:4])))
        list_paths = access.list_files if position == len(steps) else access.list_folders
        entries = (entry for path in filter(is_allowed, paths) for entry in list_paths(path))
        paths = [entry for entry in entries if pattern.fullmatch(entry.name)][:_MAX_MATCHES]
    return list(filter(is_allowed, paths))


def _read_json_files(paths: Iterable[Path], access: FileAccess) -> Iterator[InputFile]:
    for path in paths:
        try:
            yield access.read(path, Role.PLAN)
        except AdvisorError:
            # Terraform does not read the file either, and the search of the folder names it.
            if not access.allows(path):
                raise


def find_plan(paths: list[Path], files: list[InputFile], access: FileAccess) -> FileSet:
    """Return the plan or state in the root module's folder, if it matches the configuration."""
    used = {Path(each.name) for each in files}
    unused = (each for each in paths if each.suffix == ".json" and each not in used)
    candidates = [file for file in _read_json_files(unused, access) if is_plan_or_state(file.data)]
    if not candidates:
        return FileSet(())
    from advisor.formats.terraform.reading.stale_plan import select_current_plan

    return select_current_plan(candidates, files)
