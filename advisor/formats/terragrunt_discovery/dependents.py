"""Find the units that add to another unit's cluster or VPC."""

from __future__ import annotations

import posixpath
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import Final, NamedTuple

from advisor.errors import AdvisorError
from advisor.formats.deployments import describe_unreadable
from advisor.formats.input_files import FileAccess, InputFile, Variables
from advisor.formats.terraform.hcl.values import LimitError
from advisor.formats.terraform.terragrunt.units import Unit, UnitGraph
from advisor.formats.terragrunt_discovery.disk_project import DiskProject
from advisor.formats.terragrunt_discovery.relations import describe_excluded_unit
from advisor.model.gaps import Gap, GapKind

_STEPS_PER_UNIT: Final = 50_000
_MAX_FOLDERS: Final = 300


@dataclass
class _NearbyUnit:
    """A unit near a cluster. Its module is opened only if its dependencies make that worthwhile."""

    path: str
    open: Callable[[str], Unit]
    dependencies: frozenset[str] = frozenset()
    excluded_dependencies: frozenset[str] = frozenset()
    error: AdvisorError | None = None

    @cached_property
    def unit(self) -> Unit:
        return self.open(self.path)

    @cached_property
    def adds_to_network(self) -> bool:
        return self.unit.adds_to_network

    def adds_to(self, cluster: str, cluster_dependencies: set[str]) -> bool:
        if cluster not in self.dependencies:
            return not self.dependencies.isdisjoint(cluster_dependencies) and self.adds_to_network
        # With two clusters, its resources could belong to either.
        return self.unit.may_add_to_cluster and not any(
            self.open(path).creates_cluster for path in self.dependencies - {cluster}
        )


class _Neighborhood(NamedTuple):
    """The units in and below one folder."""

    units: list[_NearbyUnit]
    scratch: DiskProject
    """Holds their files, which are not inputs of any cluster."""
    is_complete: bool


class DependentFinder:
    """Reads the dependencies of each unit once, however many clusters are its siblings."""

    def __init__(self, access: FileAccess, variables: Variables) -> None:
        self._access, self._variables = access, variables
        self._neighborhoods: dict[tuple[str, str | None], _Neighborhood] = {}

    def record_dependents(self, project: DiskProject) -> None:
        """Record the units that add to the cluster of ``project``, and those that may."""
        unit_file = project.files[project.unit_file]
        main = UnitGraph(DiskProject(unit_file, self._access, self._variables)).main
        dependencies = main.config.list_dependencies()
        neighborhood = self._find_neighborhood(project, unit_file)
        others = [unit for unit in neighborhood.units if unit.path != project.unit_file]
        exclusions = {
            path: f"exclude_dependencies in {_name_folder(project, unit.path)}"
            for unit in reversed(others)
            for path in unit.excluded_dependencies
        }
        for unit in others:
            error = unit.error
            try:
                if not error and unit.adds_to(project.unit_file, dependencies):
                    _record_dependent(project, unit, exclusions.get(unit.path, ""))
            except (AdvisorError, LimitError) as failure:
                error = _to_advisor_error(failure)
            file = neighborhood.scratch.files.get(unit.path) if error else None
            if error and file and f'/{main.name}"' in file.text:
                project.add_gap(describe_unreadable(Path(file.name).parent, error))
        if not neighborhood.is_complete:
            start = project.format_path(project.find_nearby_top())
            reason = f"the search stops after {_MAX_FOLDERS} folders"
            subject = f"the units in {start} that add to the cluster"
            project.add_gap(Gap(GapKind.FILE, subject, reason))

    def _find_neighborhood(self, project: DiskProject, unit_file: InputFile) -> _Neighborhood:
        key = project.find_nearby_top(), project.get_repository_top()
        if key not in self._neighborhoods:
            scratch = DiskProject(unit_file, self._access, self._variables)
            graph = UnitGraph(scratch)
            paths, is_complete = scratch.list_units_below(key[0], _MAX_FOLDERS)
            units = [self._read_nearby_unit(path, graph) for path in paths]
            self._neighborhoods[key] = _Neighborhood(units, scratch, is_complete)
        return self._neighborhoods[key]

    def _read_nearby_unit(self, path: str, graph: UnitGraph) -> _NearbyUnit:
        def open_unit(unit_file: str) -> Unit:
            # A project that held the files of all units would be searched for each of them.
            file = graph.read_unit_file(unit_file)
            return UnitGraph(DiskProject(file, self._access, self._variables)).main

        graph.main.config.context.budget.left = _STEPS_PER_UNIT
        try:
            config = graph.open_config(path)
            dependencies, excluded = config.list_dependencies(), config.list_excluded_dependencies()
        except (AdvisorError, LimitError) as error:
            return _NearbyUnit(path, open_unit, error=_to_advisor_error(error))
        return _NearbyUnit(path, open_unit, frozenset(dependencies), frozenset(excluded))


def _record_dependent(project: DiskProject, dependent: _NearbyUnit, exclusion: str) -> None:
    if setting := dependent.unit.config.find_exclusion():
        exclusion = f"its {setting} setting"
    if exclusion:
        gap = describe_excluded_unit(_name_folder(project, dependent.path), exclusion)
        project.add_gap(replace(gap, remedy="To include it, turn that setting off."))
    else:
        project.facts[f"dependent:{posixpath.dirname(dependent.path)}"] = ""


def _name_folder(project: DiskProject, unit_file: str) -> Path:
    return Path(project.format_path(unit_file)).parent


def _to_advisor_error(error: AdvisorError | LimitError) -> AdvisorError:
    return error if isinstance(error, AdvisorError) else AdvisorError(str(error))
