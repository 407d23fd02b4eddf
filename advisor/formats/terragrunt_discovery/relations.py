"""Apply what only the search of a whole folder can know: how its units affect each other."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from advisor.formats.deployments import Deployment
from advisor.formats.terraform.terragrunt.project import Project
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word


def relate_units(units: Sequence[Deployment], top: Path) -> Iterator[Deployment | Gap]:
    """Yield the units that Terragrunt applies, and a gap for each cluster that it excludes."""
    projects = [Project(unit.files.files) for unit in units]
    exclusions = {
        path: f"exclude_dependencies in {unit.path}"
        for unit, project in zip(units, projects, strict=True)
        for path in project.list_paths("excludes")
    }
    exclusions |= {
        project.unit_file: f"its {setting} setting"
        for project in projects
        if (setting := project.facts.get("excluded-by"))
    }
    additions: dict[str, dict[str, Path]] = {}
    for unit, project in zip(units, projects, strict=True):
        if project.unit_file in exclusions:
            continue
        for path in project.list_paths("adds-to"):
            additions.setdefault(path, {})[project.unit_file] = unit.path
    for unit, project in zip(units, projects, strict=True):
        if (cause := exclusions.get(project.unit_file)) and unit.path != top:
            if unit.clusters:
                yield describe_excluded_unit(unit.path, cause)
            continue
        missed = additions.get(project.unit_file, {}) if unit.clusters else {}
        gaps = (_describe_unjoined(missed[path]) for path in missed if path not in project.files)
        yield replace(unit, files=unit.files._replace(gaps=(*unit.files.gaps, *gaps)))


def describe_excluded_unit(folder: Path, cause: str) -> Gap:
    """Return the gap for a unit that ``run --all apply`` leaves out."""
    return Gap(
        GapKind.FILE,
        str(folder),
        f"{cause} keeps Terragrunt from applying it with the other units",
        f"To check it anyway, run: k8s-advisor check {quote_shell_word(f'{folder}/')}",
        file=str(folder),
    )


def _describe_unjoined(folder: Path) -> Gap:
    return Gap(
        GapKind.FILE,
        str(folder),
        "it may add to the cluster, but is not near its unit or also depends on another cluster",
        "Read the running cluster: k8s-advisor import --live eks:NAME --region REGION",
        file=str(folder),
    )
