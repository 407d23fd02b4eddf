"""Find the Terraform root modules below a folder, with one deployment for each environment."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.formats.deployments import Deployment, SearchScope, describe_unreadable
from advisor.formats.importing.terraform_detection import is_downloaded_file
from advisor.formats.input_files import FileSet, InputFile, Role, Variables
from advisor.formats.terraform.discovery.environments import Environment, list_environments
from advisor.formats.terraform.discovery.files import (
    collect_root_module,
    list_clusters,
    mentions_cluster,
)
from advisor.formats.terraform.discovery.module_outline import ModuleOutline, outline_modules
from advisor.formats.terraform.discovery.script_variables import ScriptVariables
from advisor.formats.terraform.discovery.variable_owners import (
    VariablesFile,
    assign_variables_files,
)
from advisor.formats.terraform.discovery.workspaces import selects_by_workspace
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word

_FORMAT: Final = "terraform"
_CLUSTER_WORD: Final = re.compile(r"(?<![a-z])(?:eks|kubernetes|k8s)(?![a-z])")
_OTHER_PURPOSE: Final = re.compile(
    r"iam|irsa|role|addon|add-on|identity|auth|helm|karpenter|node.?group|controller|autoscal|"
    r"monitor|logging|namespace|vpc|dns|csi|secret|ingress|argo|flux|azure|google|gke|aks|ocean"
)
_NODE_GROUP: Final = re.compile(
    rb'(?m)^resource\s+"aws_eks_node_group"|^\s*source\s*=.*//modules/\w+-managed-node-group'
)
CLUSTER_ARGUMENTS: Final = frozenset(
    {"cluster_version", "kubernetes_version", "eks_version", "k8s_version", "eks_cluster_version"}
)


def find_root_modules(scope: SearchScope) -> Iterator[Deployment | Gap]:
    """Yield the deployments of each root module, and a gap for what may hide a cluster."""
    outlines, gaps = outline_modules(scope.tree, scope.access)
    yield from gaps
    units = set(scope.tree.list_folders_with("terragrunt.hcl"))
    called = {
        os.path.realpath(folder)
        for outline in outlines.values()
        for folder in outline.local_modules
    }
    roots = [
        outline
        for folder, outline in outlines.items()
        if folder not in units and os.path.realpath(folder) not in called
    ]
    files_by_root, gaps = assign_variables_files(roots, outlines, scope)
    yield from gaps
    assigned = {file.path.resolve() for files in files_by_root.values() for file in files}
    uncalled: list[Deployment] = []
    has_cluster = False
    for root in roots:
        scope.report_progress(root.folder)
        own_files = files_by_root.get(root.folder, ())
        is_module = not own_files and root.folder != scope.tree.top and root.looks_reusable
        foreign_files = assigned - {file.path.resolve() for file in own_files}
        for result in _read_root(root, own_files, scope, foreign_files=foreign_files):
            if isinstance(result, Deployment) and is_module:
                uncalled.append(result)
                continue
            has_cluster |= isinstance(result, Deployment) and bool(result.clusters)
            yield _add_callers(result, root, scope) if isinstance(result, Deployment) else result
    for module in uncalled:
        if module.clusters and (has_cluster or units):
            yield _describe_uncalled_module(module.path)
        elif module.clusters:
            warning = f"{module.path} is a module, so the result is for its defaults."
            files = module.files._replace(warnings=(*module.files.warnings, warning))
            yield _add_callers(replace(module, files=files), outlines[module.path], scope)


def find_outside_values(deployments: Sequence[Deployment], scope: SearchScope) -> Iterator[Gap]:
    """Yield the values of root modules that only a script or the backend has."""
    scripts = ScriptVariables(scope)
    for deployment in deployments:
        role = deployment.files.files[0].role
        if deployment.format == _FORMAT and role in (Role.CONFIGURATION, Role.TERRAGRUNT):
            yield from scripts.describe_overrides(deployment)
            if deployment.workspace and not deployment.var_files:
                yield _describe_inferred_workspaces(deployment.folder)
            elif _lacks_workspace(deployment):
                yield _describe_unknown_workspaces(deployment.folder)


def _lacks_workspace(deployment: Deployment) -> bool:
    files = deployment.files.files
    is_known = any(file.role in (Role.WORKSPACE, Role.PLAN) for file in files)
    # A Terragrunt unit can run a module in another folder as its root.
    sources = deployment.module_folders if files[0].role is Role.TERRAGRUNT else ()
    folders = (deployment.folder, *sources)
    return not is_known and any(selects_by_workspace(folder, files) for folder in folders)


def _add_callers(deployment: Deployment, root: ModuleOutline, scope: SearchScope) -> Deployment:
    """Name the projects outside the searched folder that use this one as a module."""
    if root.is_configured or not (root.variables and deployment.clusters):
        return deployment
    outlines, _ = outline_modules(scope.surroundings, scope.access)
    own = os.path.abspath(root.folder)  # noqa: PTH100 - keeps links
    callers = [
        folder
        for folder, outline in outlines.items()
        if own in map(os.path.abspath, outline.local_modules)
    ]
    ending = "/+".join(map(re.escape, Path(own).parts[-2:]))
    source = re.compile(rf'source\s*=\s*"[^\n]*{ending}/*["?]'.encode(errors="replace"))
    for path in scope.surroundings.list_files(".hcl"):
        with suppress(AdvisorError):  # the user did not ask for this file
            callers += [path.parent] if source.search(scope.access.read(path).data) else []
    reason = "only the defaults of the module that it uses were checked"
    remedy = f"Run: k8s-advisor check {quote_shell_word(str(scope.top))}"
    gaps = (Gap(GapKind.FILE, str(path), reason, remedy, file=str(path)) for path in callers)
    return replace(
        deployment, files=deployment.files._replace(gaps=(*deployment.files.gaps, *gaps))
    )


def _read_root(
    root: ModuleOutline,
    own_files: Sequence[VariablesFile],
    scope: SearchScope,
    *,
    foreign_files: Collection[Path],
) -> Iterator[Deployment | Gap]:
    try:
        variables = scope.variables
        if variables.files and not _accepts_var_files(root, own_files, foreign_files, scope):
            variables = replace(variables, files=())
        base = collect_root_module(root.folder, scope.access, variables)
    except AdvisorError as error:
        # The user has asked for this folder, or for a variables file that it lacks.
        is_requested = root.folder == scope.tree.top or bool(scope.variables.files)
        yield (
            _create_failure(root.folder, error)
            if is_requested
            else describe_unreadable(root.folder, error)
        )
        return
    if base is None:
        return
    has_cluster = False
    for environment in list_environments(root, base.files, own_files, variables):
        try:
            deployment = _read_environment(root.folder, base, environment, variables, scope)
        except AdvisorError as error:
            deployment = replace(_create_failure(root.folder, error), environment=environment.name)
        has_cluster |= bool(deployment.clusters)
        yield deployment
        if not (deployment.clusters or (root.looks_reusable and not own_files)):
            yield from list_disabled_clusters(deployment)
    if not has_cluster:
        init = f"terraform -chdir={quote_shell_word(str(root.folder))} init -backend=false"
        yield from find_hidden_cluster(root.folder, base.files, init)
        if not root.looks_reusable:
            yield from _find_node_groups(root.folder, base.files)


def _create_failure(folder: Path, error: AdvisorError) -> Deployment:
    placeholder = FileSet((InputFile(str(folder / "*.tf"), b""),))
    return Deployment(folder, _FORMAT, placeholder, clusters=("",), error=error)


def _accepts_var_files(
    root: ModuleOutline,
    own_files: Sequence[VariablesFile],
    foreign_files: Collection[Path],
    scope: SearchScope,
) -> bool:
    """Whether ``--var-file`` applies: a root module keeps its own files if it names another's."""
    try:
        files = collect_root_module(root.folder, scope.access, scope.variables)
    except AdvisorError:
        # Only a root module with a cluster needs the file, and its error says that it is missing.
        files = collect_root_module(root.folder, scope.access, Variables())
        return files is not None and bool(list_clusters(files.files))
    if not own_files or files is None:
        return True
    loaded = [Path(file.name).resolve() for file in files.files if file.role is Role.VARIABLES]
    return not all(path in foreign_files for path in loaded[-len(scope.variables.files) :])


def _read_environment(
    folder: Path, base: FileSet, environment: Environment, variables: Variables, scope: SearchScope
) -> Deployment:
    files = base
    if environment.var_files or environment.workspace:
        variables = replace(
            variables,
            files=(*environment.var_files, *variables.files),
            workspace=environment.workspace or variables.workspace,
        )
        files = collect_root_module(folder, scope.access, variables) or base
    return Deployment(
        folder,
        _FORMAT,
        files,
        environment=environment.name,
        var_files=variables.files,
        workspace=environment.workspace,
        clusters=tuple(list_clusters(files.files)),
    )


def list_disabled_clusters(deployment: Deployment) -> Iterator[Gap]:
    """Yield a gap for each cluster that is turned off in a deployment that has no other."""
    files = [file for file in deployment.files.files if file.role is not Role.PLAN]
    if not mentions_cluster(files):
        return
    from advisor.formats.terraform.reading.static_plan import build_static_plan

    folder = str(deployment.folder)
    subject = f"{folder}@{deployment.environment}" if deployment.environment else folder
    with suppress(AdvisorError):  # with a plan, the configuration need not be readable
        for gap in build_static_plan(files)[0]["disabled_clusters"]:
            yield replace(gap, subject=subject, file=folder, line=None)


def find_hidden_cluster(folder: Path, files: Sequence[InputFile], init: str) -> Iterator[Gap]:
    """Yield gaps if a root module only seems to have no cluster. ``init`` downloads its modules."""
    yield from _find_broken_cluster(folder, files)
    yield from _find_remote_cluster(folder, files, init)


def suggests_cluster(words: str, *, has_version: bool) -> bool:
    """Return whether a module's names, or a Kubernetes version for it, suggest a cluster."""
    return bool(_CLUSTER_WORD.search(words) or has_version) and not _OTHER_PURPOSE.search(words)


def _find_broken_cluster(folder: Path, files: Sequence[InputFile]) -> Iterator[Gap]:
    """Yield a gap if a syntax error may be why the root module has no cluster."""
    if not mentions_cluster(files):
        return
    from advisor.formats.terraform.reading.static_plan import find_first_syntax_error

    if spot := find_first_syntax_error(files):
        reason = f"{spot.file} is not valid HCL at line {spot.line}"
        remedy = "Run terraform validate, and correct the syntax error."
        yield Gap(GapKind.FILE, str(folder), reason, remedy, file=str(folder))


def _find_remote_cluster(folder: Path, files: Sequence[InputFile], init: str) -> Iterator[Gap]:
    """Yield a gap if a module that is not downloaded seems to create a cluster."""
    if any(file.role is Role.PLAN or is_downloaded_file(file.name) for file in files):
        return
    configuration = [file for file in files if file.role is Role.CONFIGURATION]
    candidates = [file for file in configuration if re.search(rb"eks|kubernetes|k8s", file.data)]
    if not candidates:
        return
    from advisor.formats.terraform.evaluation.module_definition import read_module_definition
    from advisor.formats.terraform.module_model import EKS_MODULE, parse_module_source

    for file in candidates:
        for block in read_module_definition([file]).list_blocks("module"):
            source = block.get_keyword("source")
            public = parse_module_source(source, "")
            if source.startswith(".") or (public and public.package == EKS_MODULE):
                continue
            # What a public module does is in its name. A private one may only have a telling label.
            label = "" if public or "eks" not in block.labels[0] else block.labels[0]
            words = f"{label} {source.partition('?')[0]}".lower()
            has_version = not CLUSTER_ARGUMENTS.isdisjoint(block.arguments)
            if suggests_cluster(words, has_version=has_version):
                yield Gap(
                    GapKind.FILE,
                    str(folder),
                    f"module.{block.labels[0]} may create a cluster but is not downloaded",
                    f"Run: {init}",
                    file=str(folder),
                )
                return


def _find_node_groups(folder: Path, files: Sequence[InputFile]) -> Iterator[Gap]:
    """Yield a gap if a root module adds node groups to the cluster of another."""
    if any(file.role is Role.CONFIGURATION and _NODE_GROUP.search(file.data) for file in files):
        yield Gap(
            GapKind.NODES,
            str(folder),
            "node groups are not joined with the cluster of another root module",
            "Read the running cluster: k8s-advisor import --live eks:NAME --region REGION",
            file=str(folder),
            omits_cost=True,
        )


def _describe_inferred_workspaces(folder: Path) -> Gap:
    return Gap(
        GapKind.VARIABLE,
        f"the list of workspaces of {folder}",
        "only the backend has it, so the names in the configuration are shown",
        "Compare them with terraform workspace list, and select one with --workspace.",
    )


def _describe_unknown_workspaces(folder: Path) -> Gap:
    return Gap(
        GapKind.VARIABLE,
        f"the list of workspaces of {folder}",
        "only the backend has it, so the result is for the workspace default",
        "Run terraform workspace list, and select one with --workspace.",
    )


def _describe_uncalled_module(folder: Path) -> Gap:
    return Gap(
        GapKind.FILE,
        str(folder),
        "it is a module that no root module calls by a local path",
        f"To check it with its defaults, run: k8s-advisor check {quote_shell_word(f'{folder}/')}",
        file=str(folder),
    )
