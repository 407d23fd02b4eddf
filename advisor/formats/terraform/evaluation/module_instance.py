"""Evaluate one instance of a module on demand: its variables, locals, resources and outputs."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final

from advisor.formats.input_files import InputFile
from advisor.formats.terraform.evaluation.block_expansion import (
    META_ARGUMENTS,
    InstanceKey,
    collect_instances,
    evaluate_block,
    list_instance_keys,
    stand_in_for_instances,
)
from advisor.formats.terraform.evaluation.cache import EvaluationCache
from advisor.formats.terraform.evaluation.call_arguments import ArgumentErrors, find_argument_errors
from advisor.formats.terraform.evaluation.data_sources import compute_data_attributes
from advisor.formats.terraform.evaluation.expressions import (
    HclScope,
    Namespace,
    StepBudget,
    describe_error,
    evaluate_argument,
)
from advisor.formats.terraform.evaluation.module_definition import Argument, Block
from advisor.formats.terraform.evaluation.module_sources import ModuleSources, join_paths
from advisor.formats.terraform.evaluation.variable_types import read_type_constraint
from advisor.formats.terraform.hcl import syntax
from advisor.formats.terraform.hcl.type_system import convert
from advisor.formats.terraform.hcl.values import (
    EvaluationError,
    HclValue,
    LimitError,
    NotEvaluatedError,
    ResourceAttribute,
    SourceRange,
    to_hcl_value,
    unknown,
    unknown_from,
)
from advisor.formats.terraform.known_modules import find_module_model
from advisor.formats.terraform.module_model import ExpandedModule, ModuleCall, parse_module_source
from advisor.formats.terraform.resource_types import EXISTING_ENTRIES
from advisor.formats.terraform.unit_addresses import UnitLocation
from advisor.model.gaps import INVALID_CALL

_DEFAULT_PROVIDER: Final = "aws"
_MAX_MODULE_DEPTH: Final = 20
_STEPS_PER_MODELED_RESOURCE: Final = 20


@dataclass(frozen=True, slots=True)
class GeneratedText:
    """The expression from which Terragrunt generates a file."""

    spot: SourceRange
    is_line_by_line: bool
    """Whether it is a heredoc in which each line yields one line of the file."""

    def locate(self, generated: SourceRange) -> SourceRange:
        """Return the line that yields a part of the file. It has no bytes, so none are edited."""
        line = self.spot.line + (generated.line if self.is_line_by_line else 0)
        return self.spot._replace(line=line, start=0, end=0)


@dataclass(slots=True)
class RootEvaluation:
    """What all modules of one root module share."""

    sources: ModuleSources
    variables: Mapping[str, HclValue]
    workspace: str
    budget: StepBudget = field(default_factory=StepBudget)
    cache: EvaluationCache = field(default_factory=EvaluationCache)
    prefix: str = ""
    """What precedes all addresses, if the root module is evaluated together with another."""
    unit: UnitLocation | None = None
    """The Terragrunt unit that runs the root module, if any."""
    names: Mapping[str, HclValue] = field(default_factory=dict)
    """The unknown values that generated files refer to."""
    generated_files: Mapping[str, GeneratedText] = field(default_factory=dict)
    """The text from which each generated file is made, by the file's name."""
    arguments: Mapping[tuple[str, str], HclValue] = field(default_factory=dict)
    """Values to try instead of the arguments of module calls, by address and name."""
    uses_workspace: bool = False
    used_defaults: set[str] = field(default_factory=set)
    """The root module's variables whose default was needed."""
    assumed_zones: set[str] = field(default_factory=set)
    """The AZ names that were assumed for ``aws_availability_zones``."""


class ModuleInstance(Namespace):
    """A module whose source is available, with the inputs of one call."""

    def __init__(
        self, root: RootEvaluation, folder: str = ".", call: CallInstance | None = None
    ) -> None:
        self.root, self.folder, self.call = root, folder, call
        self.definition = root.sources.get_definition(folder)
        self.prefix = f"{call.address}." if call else root.prefix
        self.scope = HclScope(self, root.budget, root.names)

    def _remember(self, name: str, compute: Callable[[], HclValue]) -> HclValue:
        cycle = partial(unknown, f"a reference cycle at {self.prefix}{name}")
        return self.root.cache.get((self.prefix, name), compute, cycle)

    def _evaluate(self, argument: Argument | None) -> HclValue:
        return evaluate_argument(argument.expression, self.scope) if argument else HclValue(None)

    # References

    def resolve(self, root: str, steps: Sequence[syntax.Step]) -> tuple[HclValue, int]:
        taken = 2 if root in ("data", "ephemeral") else 1
        labels = [each for each in steps[:taken] if isinstance(each, str)]
        if len(labels) < taken:
            raise EvaluationError(f'"{root}" is not defined')
        name = ".".join((root, *labels))
        match root, *labels:
            case "var", variable if block := self.definition.blocks.get(("variable", variable)):
                found = self._remember(name, partial(self._evaluate_variable, block))
            case "local", local if argument := self.definition.locals.get(local):
                found = self._remember(name, partial(self._evaluate, argument))
            case "path", "module" | "root" as which:
                found = HclValue(self.folder if which == "module" else ".")
            case "path", "cwd":
                found = HclValue(self.to_absolute_path("."))
            case "terraform" | "tofu", "workspace":
                self.root.uses_workspace = True
                found = HclValue(self.root.workspace)
            case "module", module if block := self.definition.blocks.get(("module", module)):
                found = self._read_module_outputs(block, _find_output_name(steps[1:]))
            case _:
                key = (root, *labels) if root == "data" else ("resource", root, *labels)
                block = self.definition.blocks.get(key)
                # It may be declared in a file that was not read, so this is not an error.
                found = self._read_resource(block) if block else unknown(self.prefix + name)
        return found, taken

    def read_file(self, path: str) -> InputFile | None:
        return self.root.sources.read_file(path)

    def to_absolute_path(self, path: str) -> str:
        return join_paths(os.path.abspath(self.root.sources.root).replace("\\", "/"), path)  # noqa: PTH100 - keeps links

    def _evaluate_variable(self, block: Block) -> HclValue:
        """Return a variable's given or default value, converted to its declared type.

        Sensitive variables stay unknown, so that nothing derived from them is printed or stored.
        """
        (name,) = block.labels
        address = f"{self.prefix}var.{name}"
        if block.get_keyword("sensitive") not in ("", "false"):
            return unknown(f"the sensitive {address}", block.spot)
        value = self.call.read_input(name) if self.call else self.root.variables.get(name)
        if value is None or (value.value is None and block.get_keyword("nullable") == "false"):
            if self.call and self.call.argument_errors:
                # Correcting the call may set this variable.
                return unknown(INVALID_CALL + self.call.address, self.call.block.spot)
            default = block.arguments.get("default")
            value = self._evaluate(default) if default else unknown(address)
            if default and self.call is None:
                self.root.used_defaults.add(name)
        if "type" not in block.arguments:
            return value
        constraint = self.root.cache.get(
            (self.folder, "type", name),
            partial(read_type_constraint, block.arguments["type"].expression, self.scope),
            in_cycle=partial(read_type_constraint, syntax.Name(block.spot, "any"), self.scope),
        )
        try:
            self.root.budget.spend(value.size // 4)
            return convert(value, constraint)
        except EvaluationError as error:
            return describe_error(error, value.spot or block.spot)
        except NotEvaluatedError:
            return unknown(f"the value of {address}", value.spot)

    # Resources

    def list_instance_keys(self, block: Block) -> list[InstanceKey]:
        """Return the instances of a resource or module call."""
        name = ".".join((block.kind, *block.labels))
        return self.root.cache.get(
            (self.prefix, "keys", name),
            partial(list_instance_keys, block, self.scope),
            in_cycle=lambda: [
                stand_in_for_instances(block, unknown(f"a reference cycle at {name}"))
            ],
        )

    def format_address(self, block: Block, instance: InstanceKey | None = None) -> str:
        """Return the address of a resource or module call, or of one of its instances."""
        parts = block.labels if block.kind == "resource" else (block.kind, *block.labels)
        return self.prefix + ".".join(parts) + (instance.suffix if instance else "")

    def evaluate_resource(self, block: Block, instance: InstanceKey) -> HclValue:
        """Return a resource instance as an object. Attributes that it lacks are unknown."""
        address = self.format_address(block, instance)

        def compute() -> HclValue:
            value = evaluate_block(block, self.scope.with_names(instance.names), address)
            if tuple(block.labels) == EXISTING_ENTRIES:
                # These roles have their entries and policies too, only not from Terraform.
                return replace(value, value={"input": HclValue([], value.spot)})
            if block.kind != "data":
                return value
            region = self.find_resource_region(block, value)
            computed = compute_data_attributes(block.labels[0], value, region)
            if "names" in computed:
                self.root.assumed_zones.update(each.value for each in computed["names"].items())
            return replace(value, value=value.value | computed)

        return self._remember(address.removeprefix(self.prefix), compute)

    def _read_resource(self, block: Block) -> HclValue:
        def compute() -> HclValue:
            keys = self.list_instance_keys(block)
            if keys and keys[0].depends_on_unknown:
                return keys[0].depends_on_unknown
            values = [self.evaluate_resource(block, each) for each in keys]
            return collect_instances(block, keys, values)

        return self._remember(f"{self.format_address(block).removeprefix(self.prefix)}[*]", compute)

    def find_resource_region(self, block: Block, resource: HclValue) -> HclValue:
        """Return the region that a resource sets, or else that of its provider."""
        stated = resource.value.get("region") if resource.known else None
        if isinstance(stated, HclValue) and stated.value is not None:
            return stated
        return self.find_provider_region(block.get_keyword("provider") or _DEFAULT_PROVIDER)

    def find_provider_region(self, provider: str) -> HclValue:
        """Return the region of a provider configuration such as ``aws.replica``."""
        block = self.definition.blocks.get(("provider", *provider.split(".")))
        if block is not None and "region" in block.arguments:
            region = partial(self._evaluate, block.arguments["region"])
            return self._remember(f"provider.{provider}", region)
        return self.call.find_provider_region(provider) if self.call else unknown("the AWS Region")

    def find_provider_block(self, provider: str) -> tuple[ModuleInstance, Block] | None:
        """Return the block that configures a provider such as ``helm.prod``, and its module."""
        block = self.definition.blocks.get(("provider", *provider.split(".")))
        if block is not None:
            return self, block
        return self.call.find_provider_block(provider) if self.call else None

    # Modules

    def list_calls(self, block: Block) -> list[CallInstance]:
        """Return the instances of a module call."""
        return [CallInstance(self, block, each) for each in self.list_instance_keys(block)]

    def preview_call(self, block: Block) -> CallInstance:
        """Return a call that stands for all instances of a block, even if it has none."""
        return CallInstance(self, block, stand_in_for_instances(block, unknown("an instance")))

    def _read_module_outputs(self, block: Block, output: str | None) -> HclValue:
        def compute() -> HclValue:
            calls = self.list_calls(block)
            if calls and calls[0].key.depends_on_unknown:
                return calls[0].key.depends_on_unknown
            values = [each.read_outputs(output) for each in calls]
            return collect_instances(block, [each.key for each in calls], values)

        return self._remember(f"module.{block.labels[0]}[*].{output or '*'}", compute)

    def read_outputs(self, only: str | None) -> HclValue:
        """Return an object with all outputs, or with ``only`` that one.

        Two modules may use each other's outputs, so outputs are evaluated separately.
        """
        selected = self.definition.blocks.get(("output", only or ""))
        blocks = [selected] if selected else self.definition.list_blocks("output")
        return HclValue({block.labels[0]: self._read_output(block) for block in blocks})

    def _read_output(self, block: Block) -> HclValue:
        name = f"output.{block.labels[0]}"
        if block.get_keyword("sensitive") not in ("", "false"):
            return unknown(f"the sensitive {self.prefix}{name}")
        return self._remember(name, partial(self._evaluate, block.arguments.get("value")))


def _find_output_name(steps: Sequence[syntax.Step]) -> str | None:
    """Return the output in what follows ``module.NAME``: ``.id``, ``[0].id`` or ``[*].id``."""
    match steps:
        case (str(name), *_) | (syntax.Splat(steps=(str(name), *_)), *_):
            return name
        case (syntax.Expression(), str(name), *_):
            return name
    return None


class CallInstance:
    """One instance of a ``module`` block. It is read from source, modeled, or unread."""

    def __init__(self, caller: ModuleInstance, block: Block, key: InstanceKey) -> None:
        self.caller, self.block, self.key = caller, block, key
        self.address = caller.format_address(block, key)
        self.chain: tuple[CallInstance, ...] = (
            (*caller.call.chain, self) if caller.call else (self,)
        )
        """The calls that lead from the root module to this one."""
        self._scope = caller.scope.with_names(key.names)
        self.source, self.version = (self._read_text(name) for name in ("source", "version"))
        self.module = self._load_source()
        """The called module, if its files were read."""

    def _read_text(self, name: str) -> str:
        value = self._evaluate(name)
        return value.value if value and isinstance(value.value, str) else ""

    def _evaluate(self, name: str) -> HclValue | None:
        argument = self.block.arguments.get(name)
        return evaluate_argument(argument.expression, self._scope) if argument else None

    def _load_source(self) -> ModuleInstance | None:
        root = self.caller.root
        key = ".".join(each.block.labels[0] for each in self.chain)
        folder = root.sources.find_folder(key, self.source, self.version, self.caller.folder)
        if folder is None:
            return None
        if any(each.caller.folder == folder for each in self.chain):
            cycle = " -> ".join([*(each.caller.folder for each in self.chain), folder])
            raise LimitError(f"{self.address} is part of a module cycle ({cycle})", self.block.spot)
        if len(self.chain) > _MAX_MODULE_DEPTH:
            raise LimitError(f"modules are nested over {_MAX_MODULE_DEPTH} deep", self.block.spot)
        return ModuleInstance(root, folder, self)

    @property
    def argument_errors(self) -> ArgumentErrors | None:
        """Why Terraform rejects the call; None if it does not, or if the module was not read."""
        if self.module is None:
            return None
        root, folder = self.caller.root, self.module.folder
        return root.cache.get(
            (self.block.spot, "arguments", folder),
            partial(find_argument_errors, self.block, root.sources, self.caller.folder, folder),
            in_cycle=lambda: None,
        )

    def read_input(self, name: str) -> HclValue | None:
        """Return an argument of the call, or None if it is not set."""
        if (trial := self.caller.root.arguments.get((self.address, name))) is not None:
            return trial
        if name in META_ARGUMENTS or name in ("source", "version"):
            return None
        return self.caller.root.cache.get(
            (self.address, "input", name),
            partial(self._evaluate, name),
            in_cycle=partial(unknown, f"a reference cycle at {self.address}"),
        )

    def read_inputs(self) -> dict[str, HclValue]:
        """Return the arguments of the call that are not null."""
        inputs = {name: self.read_input(name) for name in self.block.arguments}
        return {name: each for name, each in inputs.items() if each and each.value is not None}

    def find_provider_region(self, provider: str) -> HclValue:
        """Return the region of the provider that the call passes as ``provider``."""
        return self.caller.find_provider_region(self._name_outer_provider(provider))

    def find_provider_block(self, provider: str) -> tuple[ModuleInstance, Block] | None:
        """Return the block of the provider that the call passes as ``provider``."""
        return self.caller.find_provider_block(self._name_outer_provider(provider))

    def _name_outer_provider(self, provider: str) -> str:
        argument = self.block.arguments.get("providers")
        passed = argument.expression if argument else None
        entries = passed.entries if isinstance(passed, syntax.ObjectConstructor) else ()
        names = {_format_provider(inner): _format_provider(outer) for inner, outer in entries}
        return names.get(provider, provider)

    def describe_public_call(self) -> ModuleCall | None:
        """Return the source and inputs, if this is a call of a public AWS module."""
        source = parse_module_source(self.source, self.version)
        if source is None:
            return None
        inputs, region = self.read_inputs(), self.find_provider_region(_DEFAULT_PROVIDER)
        nulls = {name for name in self.block.arguments if self.read_input(name)} - inputs.keys()
        return ModuleCall(source, inputs, f"{self.address}.", region, frozenset(nulls))

    def expand_model(self) -> ExpandedModule | None:
        """Return the result of the built-in model, if the source was not read and there is one."""
        source = None if self.module else parse_module_source(self.source, self.version)
        model = find_module_model(source) if source else None
        if model is None:
            return None

        def compute() -> ExpandedModule:
            call = self.describe_public_call()
            expanded = model(call) if call else ExpandedModule()
            self._scope.budget.spend(len(expanded.resources) * _STEPS_PER_MODELED_RESOURCE)
            return expanded

        return self.caller.root.cache.get((self.address, "model"), compute, ExpandedModule)

    def read_outputs(self, only: str | None) -> HclValue:
        """Return the outputs as an object, in which ``only`` may be the only one."""
        if self.module is not None:
            return self.module.read_outputs(only)
        expanded = self.expand_model()
        if expanded is None:
            return unknown(self.address)
        outputs = {name: each for name, each in expanded.outputs.items() if each is not None}
        return replace(to_hcl_value(outputs), resource=ResourceAttribute(self.address))

    @property
    def depends_on_unknown(self) -> HclValue | None:
        """The unknown ``count`` or ``for_each`` of this call or of one around it."""
        causes = [cause for each in self.chain if (cause := each.key.depends_on_unknown)]
        return unknown_from(causes, causes[0].spot) if causes else None


def _format_provider(expression: syntax.Expression) -> str:
    match expression:
        case syntax.Constant(value=HclValue(value=str(name))) | syntax.Name(name=name):
            return name
        case syntax.Traversal(source=syntax.Name(name=name), steps=(str(alias),)):
            return f"{name}.{alias}"
    return ""
