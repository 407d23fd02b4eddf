"""Decide which root modules a variables file in the repository is meant for."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.formats.deployments import FolderTree, SearchScope, describe_unreadable
from advisor.formats.importing.terraform_detection import SUFFIXES, VARIABLE_FILE_SUFFIXES
from advisor.formats.terraform.discovery.module_outline import ModuleOutline, outline_modules
from advisor.formats.terraform.evaluation.variable_files import (
    describe_undecodable,
    find_automatic_files,
    read_assignments,
)
from advisor.model.gaps import Gap

SHARED_NAME: Final = re.compile(r"_?(?:common|globals?|shared|base|defaults?|all|secrets?|tags)")
"""The names of files that hold values for several environments or root modules."""

_NOT_VALUES: Final = re.compile(r"(?:^|[-_.])(?:backend|example|sample|template)s?(?:[-_.]|$)")


@dataclass(frozen=True, slots=True)
class VariablesFile:
    """A variables file that Terraform loads only with ``-var-file``."""

    path: Path
    variables: frozenset[str]


def assign_variables_files(
    roots: Sequence[ModuleOutline], outlines: Mapping[Path, ModuleOutline], scope: SearchScope
) -> tuple[dict[Path, list[VariablesFile]], list[Gap]]:
    """Return the variables files of each root module's folder, and gaps for unreadable files.

    A file belongs to the nearest root modules that declare its variables. It can be anywhere in
    the repository.
    """
    if not any(root.variables for root in roots):
        return {}, []
    inside = list(list_candidates(scope.tree))
    outside = list(list_candidates(scope.surroundings))
    rivals = list(outlines.values())
    if outside:
        rivals += outline_modules(scope.surroundings, scope.access)[0].values()
    called = {folder for outline in rivals for folder in outline.local_modules}
    rivals = [
        outline for outline in rivals if outline.has_resources and outline.folder not in called
    ]
    root_folders = {root.folder for root in roots}
    files_by_root: dict[Path, list[VariablesFile]] = {}
    gaps = []
    for path in (*inside, *outside):
        try:
            assignments = read_assignments(scope.access.read(path))
        except AdvisorError as error:
            gaps += [describe_unreadable(path, error)] if path in inside else []
            continue
        if assignments is None:
            home = next((outlines[folder] for folder in path.parents if folder in outlines), None)
            is_for_other_cloud = home is not None and home.has_resources and not home.mentions_aws
            gaps += (
                [describe_undecodable(path)] if path in inside and not is_for_other_cloud else []
            )
            continue
        file = VariablesFile(path, frozenset(assignments))
        for owner in _find_owners(file, rivals):
            if owner.folder in root_folders and not _is_foreign_sample(path, owner, scope):
                files_by_root.setdefault(owner.folder, []).append(file)
    return files_by_root, gaps


def list_candidates(tree: FolderTree) -> Iterator[Path]:
    """Yield the variables files that may hold an environment's values."""
    for path in tree.list_files(*VARIABLE_FILE_SUFFIXES):
        is_in_module = any(name.endswith(SUFFIXES) for name in tree.folders[path.parent])
        is_loaded = is_in_module and bool(find_automatic_files([path]))
        if not (is_loaded or path.name.startswith(".") or _NOT_VALUES.search(path.name)):
            yield path


def _find_owners(file: VariablesFile, roots: Sequence[ModuleOutline]) -> list[ModuleOutline]:
    place = _split_path(file.path.parent)
    words = {*place, *file.path.name.split(".")}

    def rank(root: ModuleOutline) -> tuple[int, bool, bool]:
        folder = _split_path(root.folder)
        shared = len(Path(os.path.commonpath([Path(*place), Path(*folder)])).parts)
        return shared, shared == len(folder), root.folder.name in words

    ranks = {root.folder: rank(root) for root in roots}
    # A root module owns a file in its folder or with its name, whatever the others declare.
    enclosing = max((ranks[root.folder] for root in roots if ranks[root.folder][1]), default=None)
    candidates = [root for root in roots if root.variables & file.variables]
    best = max((ranks[root.folder] for root in candidates), default=None)
    named = max((ranks[root.folder] for root in roots if ranks[root.folder][2]), default=None)
    if best is None or any(rank and rank > best for rank in (enclosing, named)):
        return []
    nearest = [root for root in candidates if ranks[root.folder] == best]
    complete = [root for root in nearest if root.variables >= file.variables]
    declared = file.variables & frozenset().union(*(root.variables for root in nearest))
    if SHARED_NAME.fullmatch(file.path.name.partition(".")[0]):
        return nearest
    if not best[1] and 2 * len(declared) < len(file.variables):
        return []  # It only shares a few common names, such as `region`.
    return complete or nearest


def _is_foreign_sample(path: Path, owner: ModuleOutline, scope: SearchScope) -> bool:
    """Whether the file holds test values for a root module that is not itself a test."""
    return scope.is_sample(path) and not scope.is_sample(owner.folder)


def _split_path(path: Path) -> tuple[str, ...]:
    return Path(os.path.abspath(path)).parts  # noqa: PTH100 - keeps links
