"""Find Terragrunt units, and collect the files of each by evaluating it."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError, DocumentError
from advisor.formats.deployments import Deployment, SearchScope, describe_unreadable
from advisor.formats.importing.terraform_detection import TERRAGRUNT_FILE
from advisor.formats.input_files import FileAccess, FileSet, InputFile, Role, Variables
from advisor.formats.terraform.discovery.environments import Environment
from advisor.formats.terraform.discovery.files import find_plan, list_clusters, select_configuration
from advisor.formats.terraform.discovery.root_modules import (
    CLUSTER_ARGUMENTS,
    find_hidden_cluster,
    list_disabled_clusters,
    suggests_cluster,
)
from advisor.formats.terraform.evaluation.module_definition import parse_file
from advisor.formats.terraform.evaluation.module_instance import ModuleInstance
from advisor.formats.terraform.evaluation.variable_files import collect_variables
from advisor.formats.terraform.hcl.values import LimitError, SourceRange
from advisor.formats.terraform.terragrunt.config import (
    PLAN_COMMAND,
    VALUES_FILE,
    UnsetVariableError,
    raise_config_error,
)
from advisor.formats.terraform.terragrunt.project import Project, to_absolute
from advisor.formats.terraform.terragrunt.units import Unit, UnitGraph
from advisor.formats.terragrunt_discovery.dependents import DependentFinder
from advisor.formats.terragrunt_discovery.disk_project import DiskProject, is_setting_name
from advisor.formats.terragrunt_discovery.environments import UnitEnvironments
from advisor.formats.terragrunt_discovery.relations import relate_units
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word
from advisor.model.text import printable
from advisor.text import format_count

_STACK_VALUE: Final = re.compile(rb"(?ms)\A(?!.*\bvalues\s+in\b).*?^[^#\n]*[=(,{?:] *values\.\w")
_PARENT_REFERENCE: Final = re.compile(
    rb'(?m)^[^#\n]*(?:find_in_parent_folders\(\s*\)|[/"]terragrunt\.hcl")'
)
_VERSION_INPUT: Final = re.compile(rf"(?m)^[^#\n]*\b(?:{'|'.join(CLUSTER_ARGUMENTS)})\s*=")
_GENERATED_RESOURCE: Final = re.compile(rb'\b(?:resource|module)\s+\\?"')
_SUGGESTS_CLUSTER: Final = re.compile(
    r"(?:^|[/_-])(?:eks|kubernetes|k8s)(?:[_-]cluster)?(?:\.git|/aws)?/*(?:$|\?)", re.IGNORECASE
)


def find_units(scope: SearchScope) -> Iterator[Deployment | Gap]:
    """Yield a deployment for each unit, and gaps for those that may hide a cluster."""
    results = list(_read_units(scope))
    gaps = (result for result in results if isinstance(result, Gap))
    # Long lists are cut, so the units that are named like a cluster come first.
    yield from sorted(gaps, key=lambda gap: not _SUGGESTS_CLUSTER.search(gap.subject))
    units = [result for result in results if isinstance(result, Deployment)]
    yield from relate_units(units, scope.tree.top)


def _read_units(scope: SearchScope) -> Iterator[Deployment | Gap]:
    folders = scope.tree.list_folders_with(TERRAGRUNT_FILE)
    below = _group_by_ancestor(folders)
    environments = UnitEnvironments(scope)
    dependents = DependentFinder(scope.access, scope.variables)
    waiting_for_variables: dict[tuple[str, ...], list[Path]] = {}
    for folder in folders:
        scope.report_progress(folder)
        try:
            unit_file = scope.access.read(folder / TERRAGRUNT_FILE, Role.TERRAGRUNT)
            if folder in below and _is_only_included(unit_file, below[folder], scope):
                continue
            if (
                _STACK_VALUE.search(unit_file.data)
                and VALUES_FILE not in scope.tree.folders[folder]
            ):
                yield from _describe_stack_template(folder, unit_file)
                continue
            yield from _read_unit(folder, unit_file, scope, environments, dependents)
        except MissingSourceError as error:
            yield error.gap
        except UnsetVariableError as error:
            waiting_for_variables.setdefault(error.names, []).append(folder)
        except AdvisorError as error:
            yield describe_unreadable(folder, error)
        except LimitError as error:
            yield describe_unreadable(folder, AdvisorError(str(error)))
    for names, units in waiting_for_variables.items():
        yield _describe_unset_variables(names, units)


def _group_by_ancestor(folders: Sequence[Path]) -> dict[Path, list[Path]]:
    below: dict[Path, list[Path]] = {}
    for folder in folders:
        for parent in folder.parents:
            below.setdefault(parent, []).append(folder)
    return below


def _read_unit(
    folder: Path,
    file: InputFile,
    scope: SearchScope,
    finder: UnitEnvironments,
    dependents: DependentFinder,
) -> Iterator[Deployment | Gap]:
    if (files := collect_unit(file, scope.access, scope.variables, dependents)) is None:
        return
    facts = Project(files.files).facts
    # The files are searched before the clusters are counted, because one may turn the cluster on.
    environments, gaps = finder.find(folder, files) if "creates" in facts else ([], [])
    yield from gaps
    for name, var_files, _ in environments or [Environment(var_files=scope.variables.files)]:
        own = files
        if name:
            variables = replace(scope.variables, files=var_files)
            own = collect_unit(file, scope.access, variables, dependents) or files
        clusters = tuple(list_clusters(own.files))
        if not clusters and "excluded-by" not in facts:
            yield from (gap for gap in own.gaps if gap.file == gap.subject == str(folder))
        used = var_files if clusters else ()
        unit = Deployment(
            folder, "terraform", own, environment=name, var_files=used, clusters=clusters
        )
        yield unit
        if not clusters and "excluded-by" not in facts:
            yield from list_disabled_clusters(unit)


def _describe_unset_variables(names: Sequence[str], units: Sequence[Path]) -> Gap:
    """One variable can stop hundreds of units. Those that seem to be clusters are named."""
    named = [unit for unit in units if _SUGGESTS_CLUSTER.search(unit.name)][:5] or units[:1]
    subject = ", ".join(map(str, named))
    if (others := len(units) - len(named)) > 0:
        subject += f" and {format_count(others, 'more Terragrunt unit')}"
    assignments = " ".join(f"{name}=VALUE" for name in names)
    return Gap(
        GapKind.VARIABLE,
        subject,
        f"the environment does not set {' and '.join(names)}",
        f"Run: {assignments} k8s-advisor check {quote_shell_word(f'{named[0]}/')}",
        file=str(named[0]),
    )


def _describe_stack_template(folder: Path, file: InputFile) -> Iterator[Gap]:
    if _SUGGESTS_CLUSTER.search(folder.name) or b"terraform-aws-modules/eks/" in file.data:
        remedy = (
            "Run terragrunt stack generate for a stack, and check its .terragrunt-stack folder."
        )
        reason = "its values come from the Terragrunt stacks that use it"
        yield Gap(GapKind.FILE, str(folder), reason, remedy, file=str(folder))


def _is_only_included(file: InputFile, below: Sequence[Path], scope: SearchScope) -> bool:
    """Whether a file above other units is meant for them. It may not be valid by itself."""
    own = parse_file(file).blocks
    if any(block.kind == "include" for block in own):
        return False
    if any(block.kind == "terraform" and "source" in block.arguments for block in own):
        return any(_refers_to_parent(folder, scope) for folder in below)
    # Variables and providers next to it are shared with the units, but resources make it a unit.
    paths = select_configuration(scope.access.list_files(Path(file.name).parent))
    blocks = (block for path in paths for block in parse_file(scope.access.read(path)).blocks)
    return not any(block.kind in ("resource", "module") for block in blocks)


def _refers_to_parent(folder: Path, scope: SearchScope) -> bool:
    try:
        data = scope.access.read(folder / TERRAGRUNT_FILE).data
    except AdvisorError:
        return False  # It gets its own gap.
    return _PARENT_REFERENCE.search(data) is not None


class MissingSourceError(DocumentError):
    """The source of a unit that seems to create a cluster is not downloaded."""

    def __init__(self, gap: Gap) -> None:
        super().__init__(
            printable(f"Cannot read {gap.subject}: {gap.reason}.", 1_000), hint=gap.remedy
        )
        self.gap = gap


def collect_unit(
    file: InputFile,
    access: FileAccess,
    variables: Variables,
    dependents: DependentFinder | None = None,
) -> FileSet | None:
    """Return a unit's ``terragrunt.hcl``, followed by every file that its cluster depends on.

    Returns None if the file has no module to run, because it is meant for units to include.
    The units of one search share ``dependents``.

    Raises:
        AdvisorError: a file is invalid, files form a cycle, or the source cannot be read.
    """
    unit_file = replace(file, name=os.path.normpath(file.name), role=Role.TERRAGRUNT)
    folder = Path(unit_file.name).parent
    project = DiskProject(unit_file, access, variables)
    try:
        graph = UnitGraph(project)
        if not _require_module(graph.main, project):
            return None
        if setting := graph.main.config.find_exclusion():
            project.facts["excluded-by"] = setting
        if graph.main.creates_cluster:
            # The source may be computed, so that no other file mentions a cluster.
            project.facts["creates"] = "aws_eks_cluster"
            (dependents or DependentFinder(access, variables)).record_dependents(project)
        _record_unit(graph.main, graph.build_modules({})[0], project)
        suspicions = _find_hidden_cluster(graph.main, project)
    except LimitError as error:
        spot = error.spot or SourceRange(unit_file.name, 1, 1, 0, 0)
        hint = f"Correct it. If Terragrunt accepts it, check a plan instead: {PLAN_COMMAND}"
        raise_config_error(spot, f"cannot evaluate the configuration: {error}", hint)
    given = FileSet(())
    if graph.main.creates_cluster:
        given = collect_variables([], folder, [], access, variables)
    overrides = {to_absolute(f.name): f for f in given.files if f.role is Role.VARIABLES}
    project.files |= overrides
    project.facts["var-files"] = "\n".join(overrides)
    files = [*project.files.values(), project.record_facts()]
    if workspace := graph.main.workspace:
        files.append(InputFile("TF_WORKSPACE", workspace.encode(errors="replace"), Role.WORKSPACE))
    # The addresses in a plan of a remote source lack the module call that stands for it here.
    has_plan = graph.main.remote is None and (graph.main.creates_cluster or suspicions)
    plan = find_plan(access.list_files(folder) if has_plan else [], files, access)
    if suspicions and list_clusters([*files, *plan.files]):
        suspicions = []
    warnings = (*project.list_warnings(), *given.warnings, *plan.warnings)
    return FileSet((*files, *plan.files), warnings, (*project.gaps, *suspicions))


def _record_unit(unit: Unit, module: ModuleInstance, project: Project) -> None:
    """Record what the search of a folder needs to relate the unit to other units and files."""
    facts = project.facts
    facts["excludes"] = "\n".join(sorted(unit.config.list_excluded_dependencies()))
    if not unit.creates_cluster:
        if unit.may_add_to_cluster:
            facts["adds-to"] = "\n".join(sorted(unit.config.list_dependencies()))
        return
    facts["given-variables"] = " ".join(sorted(module.root.variables))
    if unit.remote is None:
        declared = module.definition.list_blocks("variable")
        facts["declared-variables"] = " ".join(block.labels[0] for block in declared)


def _find_hidden_cluster(unit: Unit, project: Project) -> list[Gap]:
    """Return the parts that could not be read, and that matter if the unit shows no cluster."""
    folder = Path(project.format_path(unit.config.folder))
    if unit.missing_files and _SUGGESTS_CLUSTER.search(unit.name):
        gap = unit.missing_files[-1]  # the unit's own, if it has one
        unset = " and ".join(filter(is_setting_name, project.defaulted_variables))
        remedy = (
            f"Set {unset}, as you do for Terragrunt."
            if unset
            else f"Create a plan and specify plan.json: {PLAN_COMMAND}"
        )
        reason = f"{gap.subject} cannot be evaluated: {gap.reason}"
        return [Gap(GapKind.FILE, str(folder), reason, remedy, file=str(folder))]
    init = f"terragrunt init --working-dir {quote_shell_word(str(folder))}"
    files = [file for file in project.files.values() if file.role is Role.CONFIGURATION]
    files += unit.generated_files
    return list(find_hidden_cluster(folder, files, init))


def require_unit(file: InputFile, access: FileAccess, variables: Variables) -> FileSet:
    """Like ``collect_unit``, but raise ``DocumentError`` if the file is no unit."""
    if (files := collect_unit(file, access, variables)) is None:
        raise DocumentError(
            f"{printable(file.name, 300)} has no module to run: it sets no terraform.source, "
            "and its folder has no .tf files.",
            hint="Specify the folder of a unit, or a folder above the units.",
        )
    return files


def _require_module(unit: Unit, project: Project) -> bool:
    """Return whether the unit has a module to run, or raise if its source is missing."""
    if unit.remote is not None:
        suggestions = map(_SUGGESTS_CLUSTER.search, (unit.remote.address, unit.name))
        # Only its own file counts: an included one may pass the version to every unit.
        has_version = _VERSION_INPUT.search(project.files[project.unit_file].text) is not None
        words = f"{unit.remote.address.partition('?')[0]} {unit.name}".lower()
        is_given_version = has_version and suggests_cluster(words, has_version=True)
        if unit.public is None and (any(suggestions) or is_given_version):
            raise MissingSourceError(unit.describe_missing_source(unit.remote))
        return True
    if any(file.role is Role.CONFIGURATION for file in unit.own_files.values()):
        return True
    if any(map(_GENERATED_RESOURCE.search, unit.config.list_generated_texts())):
        return True
    if unit.source.value:
        is_refused = project.is_refused(unit.module_folder)
        reason = "is outside the project" if is_refused else "has no .tf files"
        problem = f"the source {project.format_path(unit.module_folder)} {reason}"
        spot = unit.source.spot or unit.config.inputs_spot
        raise_config_error(spot, problem, "Correct terraform.source.")
    return False
