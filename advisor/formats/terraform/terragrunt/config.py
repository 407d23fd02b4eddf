"""Evaluate one Terragrunt configuration: a file, merged with the files that it includes."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Final, NamedTuple, NoReturn

from advisor.errors import DocumentError
from advisor.formats.importing.terraform_detection import TERRAGRUNT_FILE
from advisor.formats.input_files import InputFile, Role
from advisor.formats.terraform.evaluation.cache import EvaluationCache
from advisor.formats.terraform.evaluation.expressions import (
    HclScope,
    Namespace,
    StepBudget,
    evaluate_argument,
)
from advisor.formats.terraform.evaluation.module_definition import Argument, Block, parse_file
from advisor.formats.terraform.evaluation.module_sources import join_paths
from advisor.formats.terraform.hcl import syntax
from advisor.formats.terraform.hcl.parser import find_syntax_error
from advisor.formats.terraform.hcl.values import (
    EvaluationError,
    HclValue,
    SourceRange,
    unknown,
    unknown_from,
)
from advisor.formats.terraform.terragrunt.functions import (
    Caller,
    call_terragrunt_function,
    read_all_values,
)
from advisor.formats.terraform.terragrunt.merging import merge_deeply, merge_shallowly
from advisor.formats.terraform.terragrunt.project import Project
from advisor.model.text import printable

PLAN_COMMAND: Final = "terragrunt plan -out=plan && terragrunt show -json plan > plan.json"
VALUES_FILE: Final = "terragrunt.values.hcl"
_AUTOINCLUDE_FILE: Final = "terragrunt.autoinclude.hcl"
_FEATURE_VARIABLES: Final = ("TG_FEATURE", "TERRAGRUNT_FEATURE")
_GO_BOOLEANS: Final = {
    **dict.fromkeys(("1", "t", "T", "true", "True", "TRUE"), True),
    **dict.fromkeys(("0", "f", "F", "false", "False", "FALSE"), False),
}
_UNSET_VARIABLE: Final = re.compile(r"the environment variable (\w+)", re.ASCII)
_MERGE_STRATEGIES: Final = ("shallow", "deep", "no_merge")
_MAX_READ_DEPTH: Final = 20
_STEPS_PER_FILE: Final = 100
_APPLY_ACTIONS: Final = ("apply", "all", "all_except_output")


class CycleError(DocumentError):
    """Terragrunt files include, read or depend on each other."""


class UnsetVariableError(DocumentError):
    """A unit cannot be evaluated without environment variables."""

    def __init__(self, message: str, names: tuple[str, ...]) -> None:
        super().__init__(message, hint=f"Set {' and '.join(names)}, as you do for Terragrunt.")
        self.names = names


def raise_config_error(spot: SourceRange, problem: str, hint: str) -> NoReturn:
    """Raise a ``DocumentError`` about a line of a Terragrunt file."""
    raise DocumentError(printable(f"{spot.file}, line {spot.line}: {problem}", 1_000), hint=hint)


def raise_cycle_error(project: Project, kind: str, paths: Sequence[str]) -> NoReturn:
    """Raise the error for a cycle. The last of ``paths`` repeats an earlier one."""
    cycle = " -> ".join(map(project.format_path, paths[paths.index(paths[-1]) :]))
    raise CycleError(
        f"Terragrunt files form {kind} cycle: {printable(cycle, 1_000)}",
        hint="Remove one of these references. Terragrunt rejects them too.",
    )


def require_text(value: HclValue, subject: str, spot: SourceRange) -> str:
    """Return a string without which nothing else can be evaluated."""
    if isinstance(value.value, str):
        return value.value
    if value.known:
        raise_config_error(spot, f"{subject} is not a string", "Correct it.")
    problem = f"{subject} depends on {' and '.join(value.names[:3])}"
    if unset := [match[1] for match in map(_UNSET_VARIABLE.fullmatch, value.names) if match]:
        message = printable(f"{spot.file}, line {spot.line}: {problem}", 1_000)
        raise UnsetVariableError(message, tuple(unset))
    hint = f"If Terragrunt accepts it, create a plan and specify plan.json: {PLAN_COMMAND}"
    raise_config_error(spot, problem, hint)


@dataclass(frozen=True, slots=True)
class ConfigContext:
    """What all configurations of one evaluation share."""

    project: Project
    read_outputs: Callable[[str, str | None], HclValue]
    """Returns the outputs of the unit with this ``terragrunt.hcl``, or only the named one."""
    budget: StepBudget = field(default_factory=StepBudget)


class ConfigFile(Namespace):
    """One file, evaluated for the configuration that includes it or that it starts."""

    def __init__(self, config: Config, path: str, source: InputFile) -> None:
        self.config, self.path, self.name = config, path, source.name
        self.project = config.context.project
        if (spot := find_syntax_error(source.data, source.name)) is not None:
            raise_config_error(
                spot, "invalid HCL syntax", "Run terragrunt hcl validate for details."
            )
        self.body = parse_file(source)
        self._scope = HclScope(self, config.context.budget)
        self._scope.budget.spend(_STEPS_PER_FILE)
        self._cache = EvaluationCache()
        self._locals = {
            name: argument
            for block in self.list_blocks("locals")
            for name, argument in block.arguments.items()
        }

    def list_blocks(self, kind: str) -> list[Block]:
        """Return the top-level blocks of one kind."""
        return [block for block in self.body.blocks if block.kind == kind]

    def evaluate(self, argument: Argument | None) -> HclValue:
        """Return the value of an argument in this file; null if it is not set."""
        if argument is None:
            return HclValue(None)
        spot = argument.expression.spot
        cycle = partial(unknown, f"a reference cycle at {spot.file}:{spot.line}", spot)
        return self._cache.get(spot, partial(self._evaluate, argument.expression), cycle)

    def _evaluate(self, expression: syntax.Expression) -> HclValue:
        if isinstance(expression, syntax.ObjectConstructor):
            # One invalid input must not make all the others unknown.
            values = [evaluate_argument(value, self._scope) for _, value in expression.entries]
            entries = (
                (key, syntax.Constant(expression.spot, value))
                for (key, _), value in zip(expression.entries, values, strict=True)
            )
            expression = replace(expression, entries=tuple(entries))
        return evaluate_argument(expression, self._scope)

    def evaluate_block(self, block: Block) -> HclValue:
        """Return the arguments of a block in this file as an object."""
        values = {name: self.evaluate(argument) for name, argument in block.arguments.items()}
        return HclValue(values, block.spot)

    def read_locals(self) -> HclValue:
        """Return all locals as an object."""
        values = {name: self.evaluate(argument) for name, argument in self._locals.items()}
        return HclValue(values, self.body.spot)

    def resolve(self, root: str, steps: Sequence[syntax.Step]) -> tuple[HclValue, int]:
        match root, *steps:
            case "local", str(name), *_ if name in self._locals:
                return self.evaluate(self._locals[name]), 1
            case ("local",):
                return self.read_locals(), 0
            case "include", *_ if self is self.config.own:
                return self._resolve_include(steps)
            case "dependency", str(name), "outputs", str(output), *_:
                return self.config.read_dependency_output(name, output), 3
            case "dependency", str(name), "outputs", *_:
                return self.config.read_dependency_outputs(name), 2
            case "dependency", *_:
                return self.config.read_attribute("dependency"), 0
            case "feature", str(name), "value", *_:
                return self.config.read_feature(name), 2
            case "values", *_:
                return self.config.values, 0
        name = ".".join((root, *(step for step in steps[:1] if isinstance(step, str))))
        raise EvaluationError(f'"{name}" is not defined')

    def _resolve_include(self, steps: Sequence[syntax.Step]) -> tuple[HclValue, int]:
        includes = self.config.includes
        taken = 0 if list(includes) == [""] else 1  # a sole block without a label needs none
        label = steps[0] if taken and steps else ""
        include = includes.get(label) if isinstance(label, str) else None
        if include is None or not include.is_exposed:
            raise EvaluationError("no include block with this name sets expose = true")
        match steps[taken:]:
            case "locals", str(name), *_:
                return include.file.resolve("local", (name,))[0], taken + 2
            case str(name), *_:
                return self.config.read_attribute(name, [include.file]), taken + 1
        return self.config.to_value([include.file]), taken

    def read_file(self, path: str) -> InputFile | None:
        target = join_paths(posixpath.dirname(self.path), path)
        file = self.project.read(target)
        if file is None and not self.project.is_refused(target):
            raise EvaluationError(f"{printable(posixpath.basename(target), 100)} does not exist")
        return file

    def to_absolute_path(self, path: str) -> str:
        return join_paths(self.config.folder, path)

    def call_function(
        self, name: str, arguments: Sequence[HclValue], spot: SourceRange
    ) -> HclValue | None:
        config = self.config
        includes = {label: include.file.path for label, include in config.includes.items()}
        caller = Caller(
            self.project,
            self.path,
            config.folder,
            config.original_folder,
            includes if self is config.own else {"": self.path},
            config.read_other,
        )
        return call_terragrunt_function(caller, name, arguments, spot)


class Include(NamedTuple):
    """An ``include`` block."""

    file: ConfigFile
    strategy: str
    is_exposed: bool


class Config:
    """A configuration. Everything is evaluated on first use."""

    def __init__(
        self, context: ConfigContext, path: str, source: InputFile, reader: Config | None = None
    ) -> None:
        """``reader`` is the configuration that calls ``read_terragrunt_config`` for this one."""
        self.context, self.folder = context, posixpath.dirname(path)
        self.original_folder: str = reader.original_folder if reader else self.folder
        self._readers: tuple[str, ...] = (*reader._readers, path) if reader else (path,)
        self._others: dict[str, HclValue] = {}
        self.own = ConfigFile(self, path, source)
        self.includes: dict[str, Include] = {}
        """By label. The paths of the blocks are evaluated while this is still empty."""
        self._autoinclude: Config | None = None
        self.includes = dict(map(self._read_include, self.own.list_blocks("include")))
        self._autoinclude = self._open_autoinclude()

    def _open_autoinclude(self) -> Config | None:
        """Return what ``terragrunt stack generate`` wrote beside the file. Its settings win."""
        if any(posixpath.basename(path) == _AUTOINCLUDE_FILE for path in self._readers):
            return None
        path = posixpath.join(self.folder, _AUTOINCLUDE_FILE)
        source = self.context.project.read(path)  # not as a Terragrunt file, which edits change
        return Config(self.context, path, source, self) if source else None

    def _read_include(self, block: Block) -> tuple[str, Include]:
        file = self._open_included_file(self.own, block)
        self._reject_nested_includes([self.own, file])
        value = self.own.evaluate(block.arguments.get("merge_strategy"))
        strategy = require_text(value, "merge_strategy", block.spot) if value.value else "shallow"
        if strategy not in _MERGE_STRATEGIES:
            hint = f"Use one of: {', '.join(_MERGE_STRATEGIES)}."
            raise_config_error(block.spot, "invalid merge_strategy", hint)
        is_exposed = self.own.evaluate(block.arguments.get("expose")).value in (True, "true")
        return "".join(block.labels), Include(file, strategy, is_exposed)

    def _open_included_file(self, file: ConfigFile, block: Block) -> ConfigFile:
        value = file.evaluate(block.arguments.get("path"))
        name = require_text(value, "the path of the include", block.spot)
        path, project = join_paths(self.folder, name), self.context.project
        if (source := project.read(path, Role.TERRAGRUNT)) is None:
            reason = "is outside the project" if project.is_refused(path) else "does not exist"
            problem = f"the included file {project.format_path(path)} {reason}"
            raise_config_error(block.spot, problem, "Correct the path.")
        return ConfigFile(self, path, source)

    def _reject_nested_includes(self, chain: list[ConfigFile]) -> None:
        """Terragrunt allows one level. Further levels are followed only to name a cycle."""
        paths = [file.path for file in chain]
        if paths[-1] in paths[:-1]:
            raise_cycle_error(self.context.project, "an include", paths)
        for block in chain[-1].list_blocks("include")[:1]:
            if len(chain) < _MAX_READ_DEPTH:
                self._reject_nested_includes([*chain, self._open_included_file(chain[-1], block)])
            raise_config_error(
                block.spot,
                f"this file is included by {chain[-2].name}, so it cannot include another",
                "Move the include block to the unit. Terragrunt allows only one level.",
            )

    def read_other(self, path: str) -> HclValue | None:
        """Return the configuration for ``read_terragrunt_config``, or None if there is no file."""
        if path in self._readers:
            raise_cycle_error(
                self.context.project, "a read_terragrunt_config", [*self._readers, path]
            )
        if len(self._readers) > _MAX_READ_DEPTH:
            raise EvaluationError("read_terragrunt_config is nested too deeply")
        if path not in self._others:
            if (source := self.context.project.read(path, Role.TERRAGRUNT)) is None:
                return None
            self._others[path] = Config(self.context, path, source, self).to_value()
        return self._others[path]

    @property
    def _merged_files(self) -> list[ConfigFile]:
        """The files whose settings apply, lowest precedence first."""
        includes = self.includes.values()
        generated = self._autoinclude._merged_files if self._autoinclude else ()
        return [*(i.file for i in includes if i.strategy != "no_merge"), self.own, *generated]

    def _list_blocks(
        self, kind: str, files: Sequence[ConfigFile] = ()
    ) -> Iterator[tuple[ConfigFile, Block]]:
        for file in files or self._merged_files:
            yield from ((file, block) for block in file.list_blocks(kind))

    # Settings

    @cached_property
    def inputs(self) -> HclValue:
        """The merged inputs, at the position of the unit's own ``inputs`` if it has any."""
        merged = _read_inputs(self.own)
        spot = self.inputs_spot
        if self._autoinclude:
            merged = merge_shallowly(merged, self._autoinclude.inputs, spot)
        for include in reversed(self.includes.values()):
            if include.strategy == "no_merge" or "inputs" not in include.file.body.arguments:
                continue
            parent = _read_inputs(include.file)
            if include.strategy == "deep":
                merged = merge_deeply(parent, merged)
            else:
                merged = merge_shallowly(parent, merged, spot)
        return replace(merged, spot=spot)

    @property
    def inputs_spot(self) -> SourceRange:
        """Where an input for only this unit is added."""
        argument = self.own.body.arguments.get("inputs")
        return argument.expression.spot if argument else self.own.body.spot._replace(start=0, end=0)

    def read_terraform_setting(self, name: str, files: Sequence[ConfigFile] = ()) -> HclValue:
        """Return an argument of the ``terraform`` block, such as ``source``."""
        for file, block in reversed(list(self._list_blocks("terraform", files))):
            if (value := file.evaluate(block.arguments.get(name))).value is not None:
                return value if value.spot else replace(value, spot=block.spot)
        return HclValue(None)

    def find_exclusion(self) -> str:
        """Return the setting that is known to keep ``run --all apply`` from the unit, if any."""
        # A file that units include sets `skip` so that it is not run itself.
        if self.own.evaluate(self.own.body.arguments.get("skip")).value in (True, "true"):
            return "skip"
        for file, block in list(self._list_blocks("exclude"))[-1:]:
            condition, actions = (
                file.evaluate(block.arguments.get(name)).value for name in ("if", "actions")
            )
            if condition in (True, "true") and isinstance(actions, list | tuple):
                return "exclude" if any(a.value in _APPLY_ACTIONS for a in actions) else ""
        return ""

    def list_excluded_dependencies(self) -> set[str]:
        """Return the direct dependencies that ``exclude_dependencies`` excludes with the unit."""
        for file, block in list(self._list_blocks("exclude"))[-1:]:
            setting = file.evaluate(block.arguments.get("exclude_dependencies"))
            if setting.value in (True, "true") and self.find_exclusion() == "exclude":
                return self.list_dependencies()
        return set()

    def list_extra_arguments(self) -> list[HclValue]:
        """Return the ``extra_arguments`` blocks. Of two with one name, the later applies."""
        blocks = {
            nested.labels: (file, nested)
            for file, block in self._list_blocks("terraform")
            for nested in block.blocks
            if nested.kind == "extra_arguments"
        }
        return [file.evaluate_block(block) for file, block in blocks.values()]

    def read_generate_blocks(self, files: Sequence[ConfigFile] = ()) -> dict[str, HclValue]:
        """Return the ``generate`` blocks, and the entries of a ``generate`` argument, by name."""
        blocks: dict[str, HclValue] = {}
        for file in files or self._merged_files:
            attribute = file.evaluate(file.body.arguments.get("generate"))
            blocks |= attribute.value if isinstance(attribute.value, dict) else {}
            for block in file.list_blocks("generate"):
                blocks["".join(block.labels)] = file.evaluate_block(block)
        return blocks

    def list_generated_texts(self) -> list[bytes]:
        """Return the ``contents`` of the ``generate`` blocks as they are written."""
        blocks = (block for _, block in self._list_blocks("generate"))
        return [b.arguments["contents"].text.encode() for b in blocks if "contents" in b.arguments]

    def read_feature(self, name: str) -> HclValue:
        """Return a feature flag: its value in ``TG_FEATURE``, or else its default."""
        defaults = (
            file.evaluate(block.arguments["default"])
            for file, block in reversed(list(self._list_blocks("feature")))
            if block.labels == (name,) and "default" in block.arguments
        )
        default = next(defaults, None)
        text = _read_feature_overrides(self.context.project).get(name)
        if text is None:
            if default is None:
                raise EvaluationError(f'"feature.{name}" is not defined')
            return default
        if default is None or (default.known and not isinstance(default.value, bool)):
            return HclValue(text)
        if not default.known:
            return default  # its type decides how the text is converted
        if text not in _GO_BOOLEANS:
            raise EvaluationError(f'TG_FEATURE sets "{name}" to neither true nor false')
        return HclValue(_GO_BOOLEANS[text])

    @cached_property
    def values(self) -> HclValue:
        """The values that ``terragrunt stack generate`` wrote next to the unit."""
        path = posixpath.join(self.original_folder, VALUES_FILE)
        if (source := self.context.project.read(path)) is None:
            return unknown(f"{VALUES_FILE} (run terragrunt stack generate)")
        return read_all_values(source)

    # Dependencies

    def list_dependency_names(self, files: Sequence[ConfigFile] = ()) -> list[str]:
        """Return the labels of the ``dependency`` blocks."""
        blocks = self._list_blocks("dependency", files)
        return list(dict.fromkeys("".join(block.labels) for _, block in blocks))

    def _read_dependency_setting(self, name: str, setting: str) -> HclValue:
        deep = [include.file for include in self.includes.values() if include.strategy == "deep"]
        blocks = [pair for pair in self._list_blocks("dependency") if pair[1].labels == (name,)]
        if not blocks:
            # An exposed file can use its own blocks without being merged.
            files = [include.file for include in self.includes.values()]
            blocks = [p for p in self._list_blocks("dependency", files) if p[1].labels == (name,)]
        if not blocks:
            raise EvaluationError(f'"dependency.{name}" is not defined')
        for file, block in reversed(blocks):
            if setting in block.arguments and (block is blocks[-1][1] or file in deep):
                return file.evaluate(block.arguments[setting])
        return HclValue(None)

    def find_dependency(self, name: str) -> str | None:
        """Return the ``terragrunt.hcl`` of a dependency; None if it is unknown or disabled."""
        path = self._read_dependency_setting(name, "config_path").value
        is_enabled = self._read_dependency_setting(name, "enabled").value in (None, True, "true")
        if not isinstance(path, str) or not is_enabled:
            return None
        path = join_paths(self.folder, path)
        return path if path.endswith(".hcl") else posixpath.join(path, TERRAGRUNT_FILE)

    def list_dependencies(self) -> set[str]:
        """Return the ``terragrunt.hcl`` of each unit that must be applied before this one."""
        paths = set(filter(None, map(self.find_dependency, self.list_dependency_names())))
        for file, block in self._list_blocks("dependencies"):
            folders = (path.value for path in file.evaluate(block.arguments.get("paths")).items())
            names = (f"{folder}/{TERRAGRUNT_FILE}" for folder in folders if isinstance(folder, str))
            paths.update(join_paths(self.folder, name) for name in names)
        return paths

    def read_dependency_outputs(self, name: str, only: str | None = None) -> HclValue:
        """Return the outputs of a dependency. ``mock_outputs`` are never used: they are made up."""
        path = self.find_dependency(name)
        is_skipped = self._read_dependency_setting(name, "skip_outputs").value not in (None, False)
        if path is None or is_skipped:
            return unknown(f"the outputs of dependency.{name}")
        return self.context.read_outputs(path, only)

    def read_dependency_output(self, name: str, output: str) -> HclValue:
        """Return one output of a dependency."""
        value = self.read_dependency_outputs(name, output).get(output)
        return value or unknown(f"dependency.{name}.outputs.{output}")

    # The configuration as a value

    def read_attribute(self, name: str, files: Sequence[ConfigFile] = ()) -> HclValue:
        """Return a part of the configuration, or of only one included file."""
        file = files[0] if files else self.own
        match name:
            case "locals":
                return file.read_locals()
            case "inputs":
                return _read_inputs(file) if files else self.inputs
            case "generate":
                return HclValue(self.read_generate_blocks(files))
            case "terraform":
                return HclValue({"source": self.read_terraform_setting("source", files)})
            case "dependency":
                labels = self.list_dependency_names(files)
                outputs = {label: self.read_dependency_outputs(label) for label in labels}
                return HclValue({k: HclValue({"outputs": value}) for k, value in outputs.items()})
        for each in reversed(files or self._merged_files):
            if name in each.body.arguments:
                return each.evaluate(each.body.arguments[name])
        return unknown(f"{name} in {file.name}")

    def to_value(self, files: Sequence[ConfigFile] = ()) -> HclValue:
        """Return what ``read_terragrunt_config`` or an exposed include provides."""
        names = {"locals", "inputs", "generate", "terraform", "dependency", "remote_state"}
        # If a setting were missing, `try` would take its fallback for the value.
        for file in files or self._merged_files:
            names.update(file.body.arguments, (block.kind for block in file.body.blocks))
        parts = {name: self.read_attribute(name, files) for name in sorted(names)}
        return HclValue(parts, (files[0] if files else self.own).body.spot)


def _read_feature_overrides(project: Project) -> dict[str, str]:
    text = next(filter(None, map(project.get_variable, _FEATURE_VARIABLES)), "")
    assignments = (assignment.partition("=") for assignment in text.split(","))
    return {name.strip(): value.strip() for name, has_value, value in assignments if has_value}


def _read_inputs(file: ConfigFile) -> HclValue:
    inputs = file.evaluate(file.body.arguments.get("inputs"))
    if inputs.value is None:
        return HclValue({}, file.body.spot)
    if inputs.known and not isinstance(inputs.value, dict):
        raise_config_error(inputs.spot or file.body.spot, "inputs is not a map", "Correct it.")
    return unknown_from([inputs], inputs.spot) if inputs.resource else inputs
