"""Assemble the root modules that describe a unit's cluster.

These are the unit itself, the units whose outputs it uses, such as its VPC, and the units that add
node groups or software to it. Addresses in the other units start with ``module.NAME_unit``.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Final

from advisor.errors import DocumentError
from advisor.formats.deployments import describe_unreadable
from advisor.formats.input_files import InputFile, Role
from advisor.formats.terraform.evaluation.expressions import HclScope, StepBudget
from advisor.formats.terraform.evaluation.module_definition import Block, GivenArgument
from advisor.formats.terraform.evaluation.module_instance import (
    CallInstance,
    ModuleInstance,
    RootEvaluation,
)
from advisor.formats.terraform.evaluation.module_sources import ModuleSources, join_paths
from advisor.formats.terraform.evaluation.variable_values import read_variables_file
from advisor.formats.terraform.hcl.values import HclValue, SourceRange, unknown
from advisor.formats.terraform.known_modules import find_module_model
from advisor.formats.terraform.module_model import EKS_MODULE, ModuleSource, parse_module_source
from advisor.formats.terraform.module_models.eks_call import (
    EKS_VERSIONS,
    INPUT_VERSIONS,
    RENAMED_IN_21,
)
from advisor.formats.terraform.terragrunt.config import (
    Config,
    ConfigContext,
    CycleError,
    raise_cycle_error,
    require_text,
)
from advisor.formats.terraform.terragrunt.generated_files import generate_files
from advisor.formats.terraform.terragrunt.project import Project, to_absolute
from advisor.formats.terraform.terragrunt.sources import RemoteSource, parse_source_url
from advisor.formats.terraform.terragrunt.variables import UnitVariables
from advisor.formats.terraform.unit_addresses import UnitLocation
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word

_CREATES_CLUSTER: Final = re.compile(
    rb'resource\s+"aws_eks_cluster"|source\s*=\s*"[^"\n]*'
    rb'(?:terraform-aws-modules/eks/aws|/terraform-aws-eks(?:\.git)?)/*[?"]'
)
_ADDS_TO_CLUSTER: Final = re.compile(
    rb'resource\s+"(?:aws_eks_|helm_release|kubectl_manifest|kubernetes_)'
    rb'|source\s*=\s*"[^"\n]*(?:eks|karpenter)'
)
_ADDS_TO_NETWORK: Final = re.compile(
    rb'resource\s+"aws_(?:vpc_endpoint|nat_gateway|flow_log|route)"|//modules/vpc-endpoints'
)
_CREATES_VPC: Final = re.compile(rb'resource\s+"aws_vpc"|"terraform-aws-modules/vpc/aws"')
_CLUSTER_WORD: Final = re.compile(r"eks|kubernetes|k8s|karpenter|helm|addon", re.IGNORECASE)
_MAX_DEPENDENCY_DEPTH: Final = 10
_OTHER_NAMES: Final = RENAMED_IN_21 | {new: old for old, new in RENAMED_IN_21.items()}


class Unit:
    """A folder with ``terragrunt.hcl``, and the module that it runs."""

    def __init__(self, config: Config) -> None:
        self.config, self._project = config, config.context.project
        self.name = re.sub(r"[^A-Za-z0-9_-]", "_", posixpath.basename(config.folder)) or "unit"
        self.remote: RemoteSource | None = None
        """The source, if it is neither local nor downloaded."""
        self.public: ModuleSource | None = None
        """The source, if a built-in model stands in for it."""
        self.source = config.read_terraform_setting("source")
        self._working_folder: str | None = None
        """The copy of a local source, to which ``terragrunt init`` has downloaded modules."""
        self.generated_files: list[InputFile] = []
        self.missing_files: list[Gap] = []
        """The files that it generates from unknown values."""
        self.workspace = ""
        """The selected workspace, if any. ``build_module`` sets this and the two lists above."""
        self.module_folder = self._locate_module()
        for folder in dict.fromkeys((self.module_folder, config.folder)):
            self._project.load_module(folder)

    def _locate_module(self) -> str:
        folder, spot = self.config.folder, self.source.spot or self.config.inputs_spot
        version = self.config.read_terraform_setting("version").value
        url = (
            "" if self.source.value is None else require_text(self.source, "terraform.source", spot)
        )
        source = parse_source_url(url, folder, version if isinstance(version, str) else "")
        if isinstance(source, str):
            subfolder = url.removeprefix("file://").partition("//")[2].strip("/")
            self._working_folder = self._project.find_working_folder(folder, subfolder)
            return source
        public = parse_module_source(source.address, source.version)
        is_modeled = public is not None and find_module_model(public) is not None
        # A fork can differ from the model, so its download is preferred.
        if (not is_modeled or (public and public.is_fork)) and (
            download := self._project.find_download(folder, source.download_version)
        ):
            return join_paths(download, source.subfolder.lstrip("/"))
        self.public = public if is_modeled else None
        self.remote = source
        return folder

    @cached_property
    def own_files(self) -> dict[str, InputFile]:
        """The root module's files by name. Terragrunt copies the unit's files over the source."""
        folders = (self.module_folder, self.config.folder)
        return {
            posixpath.basename(to_absolute(file.name)): file
            for folder in folders
            for file in self._project.list_folder(folder)
            if file.role in (Role.CONFIGURATION, Role.VARIABLES)
        }

    def _matches(self, pattern: re.Pattern[bytes]) -> bool:
        sources = self._open_sources(list(self.own_files.values()))
        texts = (file.data for file in sources.list_used_files())
        return any(map(pattern.search, (*texts, *self.config.list_generated_texts())))

    def _open_sources(self, root_files: Sequence[InputFile]) -> ModuleSources:
        folders, working = (self.config.folder, self.module_folder), self._working_folder
        return ModuleSources(
            list(self._project.files.values()),
            root_folders=[self._project.format_path(folder) for folder in folders],
            working_folder=self._project.format_path(working) if working else "",
            root_files=[file for file in root_files if file.role is Role.CONFIGURATION],
        )

    @cached_property
    def creates_cluster(self) -> bool:
        """Whether the module's text has a cluster. It may still be turned off."""
        if self.public is not None:
            return (self.public.package, self.public.submodule) == (EKS_MODULE, "")
        return self._matches(_CREATES_CLUSTER)

    @property
    def may_add_to_cluster(self) -> bool:
        """Whether the module may create node groups, add-ons or Kubernetes objects."""
        if self.remote is not None:
            return _CLUSTER_WORD.search(f"{self.remote.address} {self.name}") is not None
        return self._matches(_ADDS_TO_CLUSTER)

    @property
    def adds_to_network(self) -> bool:
        """Whether the module creates endpoints, routes or flow logs for another unit's VPC."""
        if self.public is not None:
            return self.public.submodule == "modules/vpc-endpoints"
        return self._matches(_ADDS_TO_NETWORK) and not self._matches(_CREATES_VPC)

    def describe_missing_source(self, source: RemoteSource) -> Gap:
        """Return the gap for a source that is neither downloaded nor built in."""
        folder = self._project.format_path(self.config.folder)
        spot = self.source.spot or self.config.inputs_spot
        return Gap(
            GapKind.MODULE,
            folder,
            f"its source {source.address} is not downloaded",
            f"Run: terragrunt init --working-dir {quote_shell_word(folder)}",
            file=spot.file,
            line=spot.line,
        )

    def build_module(self, alias: str, overrides: Mapping[str, HclValue]) -> ModuleInstance:
        """Evaluate the inputs and generated files, and return the root module that uses them.

        With an ``alias``, the addresses of its resources start with ``module.ALIAS``.
        """
        self.name = alias or self.name
        unknowns: dict[str, HclValue] = {}
        results = list(generate_files(self.config, self.own_files, unknowns))
        generated = [result for result in results if not isinstance(result, Gap)]
        self.missing_files = [result for result in results if isinstance(result, Gap)]
        for gap in self.missing_files:
            self._project.add_gap(gap)
        files = self.own_files | {posixpath.basename(file.name): file for file, _ in generated}
        sources = self._open_sources(list(files.values()))
        definition = sources.get_definition(".")
        declared = definition.list_blocks("variable")
        budget = self.config.context.budget
        scope = HclScope(names=unknowns)
        variables = UnitVariables(self.config, self.module_folder, declared, scope)
        variables.collect(list(files.values()))
        self.generated_files = [file for file, _ in generated]
        self.workspace = (
            self._project.facts.get("workspace")
            or variables.workspace
            or self._project.get_variable("TF_WORKSPACE")
            or ""
        )
        values = variables.values | dict(overrides)
        if self.remote is not None:
            if variables.others is not None and self.public is not None:
                # A model would take every input that it is not given for the module's default.
                require_text(variables.others, "the set of inputs", self.config.inputs_spot)
            definition.blocks["module", self.name] = self._build_call(self.remote, values)
        if variables.others is not None:
            values = {block.labels[0]: variables.others for block in declared} | values
        prefix = f"module.{self.name}." if alias or self.remote else ""
        is_dependency = (
            bool(alias) and self.config.own.path not in self._project.list_nearby_units()
        )
        root = RootEvaluation(
            sources,
            values,
            self.workspace or "default",
            budget,
            prefix="" if self.remote else prefix,
            unit=UnitLocation(self._project.format_path(self.config.folder), prefix, is_dependency),
            names=unknowns,
            generated_files={file.name: origin for file, origin in generated},
        )
        return ModuleInstance(root)

    def _build_call(self, source: RemoteSource, values: Mapping[str, HclValue]) -> Block:
        """Return the module call that is equivalent to running a remote source as the root."""
        spot = self.config.inputs_spot
        reserved = ("count", "for_each", "providers", "depends_on")
        arguments = {
            name: value
            for name, value in values.items()
            if name not in reserved and not self._is_ignored_input(name, values)
        }
        arguments["source"] = HclValue(source.address, self.source.spot)
        arguments["version"] = HclValue(source.version, self.source.spot)
        given = {name: GivenArgument(value, spot) for name, value in arguments.items()}
        return Block("module", (self.name,), spot, given, ())

    def _is_ignored_input(self, name: str, values: Mapping[str, HclValue]) -> bool:
        """Unlike a module call, Terragrunt silently ignores the inputs of other versions."""
        if self.public is None or not self.creates_cluster or name not in INPUT_VERSIONS:
            return False
        if self.public.major is None and self.public.has_other_ref:
            return False
        first, last = INPUT_VERSIONS[name]
        major = self.public.major or EKS_VERSIONS[-1]
        if first <= major <= last:
            return False
        if (other := _OTHER_NAMES.get(name)) not in values:
            spot: SourceRange = values[name].spot or self.config.inputs_spot
            self._project.warn(
                f"{spot.file}, line {spot.line}: Terragrunt ignores the input {name}, because "
                f"version {major} of {EKS_MODULE} has no such variable."
                + (f" Rename it to {other}." if other else "")
            )
        return True

    def read_outputs(self, module: ModuleInstance, only: str | None) -> HclValue:
        """Return the outputs of the module from ``build_module``."""
        if self.remote is None:
            return module.read_outputs(only)
        block = module.definition.blocks["module", self.name]
        call: CallInstance = module.list_calls(block)[0]
        return call.read_outputs(only)


class UnitGraph:
    """A unit, and the units that its evaluation has reached."""

    def __init__(self, project: Project) -> None:
        self._project = project
        self._context = ConfigContext(project, self._read_outputs, StepBudget())
        self._modules: dict[str, tuple[Unit, ModuleInstance] | HclValue] = {}
        """By ``terragrunt.hcl``. A unit that is not evaluated has the value of its outputs."""
        self._loading: list[str] = []
        self._follows_dependencies = True
        self.main = Unit(self.open_config(project.unit_file))

    def open_config(self, path: str) -> Config:
        """Return the configuration of a unit, or raise ``DocumentError``."""
        return Config(self._context, path, self.read_unit_file(path))

    def read_unit_file(self, path: str) -> InputFile:
        """Return the ``terragrunt.hcl`` of a unit, or raise ``DocumentError``."""
        if (source := self._project.read(path, Role.TERRAGRUNT)) is None:
            raise DocumentError(f"{self._project.format_path(path)} cannot be read")
        return source

    def build_modules(self, overrides: Mapping[str, HclValue]) -> list[ModuleInstance]:
        """Return the root modules, starting with that of the main unit."""
        self._follows_dependencies = self.main.creates_cluster
        main = self._build(self._project.unit_file, self.main, "", overrides)
        # What the other units need beyond this, such as a database, says nothing about the cluster.
        self._follows_dependencies = False
        if self.main.creates_cluster:
            for path in self._project.list_nearby_units():
                try:
                    self._load(path)
                except CycleError as error:  # Terragrunt can still apply the cluster's own unit
                    folder = self._project.format_path(posixpath.dirname(path))
                    self._project.add_gap(describe_unreadable(folder, error))
        others = (entry[1] for entry in self._modules.values() if not isinstance(entry, HclValue))
        return [main, *(module for module in others if module is not main)]

    def _build(
        self, path: str, unit: Unit, alias: str, overrides: Mapping[str, HclValue]
    ) -> ModuleInstance:
        self._loading.append(path)
        try:
            module = unit.build_module(alias, overrides)
        finally:
            self._loading.pop()
        self._modules[path] = unit, module
        return module

    def _load(self, path: str) -> None:
        if path in self._modules:
            return
        name = self._project.format_path(posixpath.dirname(path))
        self._modules[path] = unknown(f"the outputs of {name}")
        try:
            unit = Unit(self.open_config(path))
            if not unit.creates_cluster:  # another cluster is a separate deployment
                self._build(path, unit, self._choose_alias(unit), {})
        except CycleError:
            raise
        except DocumentError as error:
            self._project.add_gap(describe_unreadable(name, error))

    def _choose_alias(self, unit: Unit) -> str:
        folders = [posixpath.basename(posixpath.dirname(path)) for path in self._modules]
        count = folders.count(posixpath.basename(unit.config.folder))
        return f"{unit.name}_unit{count if count > 1 else ''}"

    def _read_outputs(self, path: str, only: str | None) -> HclValue:
        if path in self._loading:
            raise_cycle_error(self._project, "a dependency", [*self._loading, path])
        if self._follows_dependencies and len(self._loading) <= _MAX_DEPENDENCY_DEPTH:
            self._load(path)
        name = self._project.format_path(posixpath.dirname(path))
        entry = self._modules.get(path, unknown(f"the outputs of {name}"))
        return entry if isinstance(entry, HclValue) else entry[0].read_outputs(entry[1], only)


def build_root_modules(files: Sequence[InputFile]) -> list[ModuleInstance]:
    """Return the root modules for the input files that discovery collected for a unit."""
    project = Project(files)
    overrides: dict[str, HclValue] = {}
    for path in project.list_paths("var-files"):
        overrides |= read_variables_file(project.files[path])
    return UnitGraph(project).build_modules(overrides)
