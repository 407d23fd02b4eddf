"""Find the variables files that a unit is given with ``-var-file`` on the command line."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from advisor.errors import AdvisorError
from advisor.formats.deployments import SearchScope, describe_unreadable
from advisor.formats.importing.terraform_detection import SUFFIXES, TERRAGRUNT_FILE
from advisor.formats.input_files import FileSet, Role
from advisor.formats.terraform.discovery.environments import Environment, group_files
from advisor.formats.terraform.discovery.variable_owners import VariablesFile, list_candidates
from advisor.formats.terraform.evaluation.variable_files import (
    describe_undecodable,
    read_assignments,
)
from advisor.formats.terraform.terragrunt.project import Project, to_absolute
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word


class UnitEnvironments:
    """The variables files in and below the folders of units."""

    def __init__(self, scope: SearchScope) -> None:
        self._scope = scope
        self._paths: dict[Path, list[Path]] = {}
        if scope.variables.files:
            return
        for path in list_candidates(scope.tree):
            if (owner := next(filter(self._is_project, path.parents), None)) is not None:
                self._paths.setdefault(owner, []).append(path)

    def _is_project(self, folder: Path) -> bool:
        names = self._scope.tree.folders.get(folder, ())
        return any(name == TERRAGRUNT_FILE or name.endswith(SUFFIXES) for name in names)

    def find(self, folder: Path, files: FileSet) -> tuple[list[Environment], list[Gap]]:
        """Return the environments of a unit, and gaps for the files that are not used."""
        if folder not in self._paths or any(file.role is Role.PLAN for file in files.files):
            return [], []
        project = Project(files.files)
        results = list(self._read_unused(folder, project))
        unused = [result for result in results if isinstance(result, VariablesFile)]
        gaps = [result for result in results if isinstance(result, Gap)]
        if _complement_unit(unused, project):
            return group_files(folder, unused), gaps
        return [], [*gaps, *(_describe_unused(file.path, folder) for file in unused)]

    def _read_unused(self, folder: Path, project: Project) -> Iterator[VariablesFile | Gap]:
        declared = project.facts.get("declared-variables")  # unknown for a remote source
        for path in self._paths[folder]:
            is_test = self._scope.is_sample(path) and not self._scope.is_sample(folder)
            if is_test or to_absolute(str(path)) in project.files:
                continue
            try:
                assignments = read_assignments(self._scope.access.read(path))
            except AdvisorError as error:
                yield describe_unreadable(path, error)
                continue
            if assignments is None:
                yield describe_undecodable(path)
            elif assignments and (declared is None or assignments.keys() & declared.split()):
                yield VariablesFile(path, frozenset(assignments))


def _complement_unit(files: Sequence[VariablesFile], project: Project) -> bool:
    """A file that would override the unit's own values may be a leftover, so it is only named."""
    given = project.facts.get("given-variables", "").split()
    return all(file.variables.isdisjoint(given) for file in files)


def _describe_unused(path: Path, folder: Path) -> Gap:
    return Gap(
        GapKind.FILE,
        str(path),
        f"{folder / TERRAGRUNT_FILE} does not load it",
        f"If you pass it to Terragrunt, add --var-file {quote_shell_word(str(path))}.",
        file=str(path),
    )
