"""Build an approximate plan from a root module's files, without running Terraform.

The result has the form of ``terraform show -json``. An ID that exists only after apply is a
``ResourceReference`` in it, and any other unknown value is an ``UnknownArgument``.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import lru_cache
from pathlib import Path
from typing import Any, Final

from advisor.formats.aws.network_record import RECORD_ADDRESS
from advisor.formats.aws.values import ResourceReference
from advisor.formats.import_result import Diagnostic, FilePosition
from advisor.formats.importing.billable_resources import BILLABLE_TYPES
from advisor.formats.importing.terraform_detection import (
    GIT_CRYPT_MAGIC,
    is_downloaded_file,
    is_json,
)
from advisor.formats.input_files import InputFile, Role
from advisor.formats.reader_context import get_nested
from advisor.formats.terraform.evaluation.block_expansion import evaluate_block
from advisor.formats.terraform.evaluation.disabled_clusters import find_disabled_clusters
from advisor.formats.terraform.evaluation.module_definition import Block
from advisor.formats.terraform.evaluation.module_instance import (
    CallInstance,
    ModuleInstance,
    RootEvaluation,
)
from advisor.formats.terraform.evaluation.module_sources import ModuleSources
from advisor.formats.terraform.evaluation.variable_values import read_variable_values
from advisor.formats.terraform.hcl.parser import find_syntax_error
from advisor.formats.terraform.hcl.values import (
    HclValue,
    LimitError,
    SourceRange,
    SourceRanges,
    to_hcl_value,
    unknown_from,
)
from advisor.formats.terraform.module_model import ModuleCall
from advisor.formats.terraform.module_models.input_checks import (
    check_module_inputs,
    has_unsupported_version,
)
from advisor.formats.terraform.module_models.root_checks import check_root_module
from advisor.formats.terraform.reading.account import PROVIDER_SETTINGS
from advisor.formats.terraform.reading.call_checks import report_invalid_call
from advisor.formats.terraform.reading.disabled_cluster_gaps import describe_disabled_cluster
from advisor.formats.terraform.reading.folded_resources import ATTACHMENT_TYPES
from advisor.formats.terraform.reading.kubernetes_objects import (
    OBJECT_TYPE_PREFIXES,
    creates_checked_object,
)
from advisor.formats.terraform.reading.network_connections import CONNECTION_TYPES
from advisor.formats.terraform.reading.provider_checks import (
    KUBERNETES_PROVIDERS,
    check_provider_identities,
)
from advisor.formats.terraform.reading.provider_targets import (
    ProviderTarget,
    find_provider_target,
    follow_data_source,
)
from advisor.formats.terraform.reading.to_resources import MAIN_ROUTE_TABLE_TYPES, RELEVANT_TYPES
from advisor.formats.terraform.references import Tree, UnknownArgument, split_address
from advisor.model.parse import raise_document_error
from advisor.model.text import printable

_LOOKUP_TYPES: Final = frozenset({"aws_ami", "aws_ssm_parameter"})
"""Data sources that select an AMI."""
_DEPENDENCY: Final = re.compile(
    r"(?m)(?:^|[\[,])\s*((?:aws_eks_\w+|module|helm_release)\.[\w-]+(?:\[[^\]]+\])?)"
)
"""An EKS resource, Helm release or module in a ``depends_on`` list, unless it is commented out."""
_CLUSTER_NAME: Final = re.compile(
    r"\b(aws_eks_cluster\.[\w-]+|module\.[\w-]+(?=\.cluster_(?:name|id)\b))"
)
"""The cluster, or its module, in an expression that uses the cluster's name."""
_PARTLY_KNOWN_ARGUMENTS: Final = frozenset({"tags", "tag", "labels"})
"""Arguments whose known entries are read even if there may be others."""


def build_static_plan(files: Sequence[InputFile]) -> tuple[Tree, SourceRanges]:
    """Return the approximate plan of a root module and the position of each value.

    The first configuration file must belong to the root module. Later variables files override
    earlier ones. The plan is shared between callers and must not be changed.

    Raises:
        DocumentError: modules form a cycle, or the configuration expands beyond a limit.
    """
    tree, lines = _evaluate_files(tuple(files), Path.cwd())
    return tree, dict(lines)


@lru_cache(maxsize=4)  # listing the clusters and reading each of them need the same plan
def _evaluate_files(files: tuple[InputFile, ...], _cwd: Path) -> tuple[Tree, SourceRanges]:
    plan = _StaticPlan()
    try:
        modules = list_root_modules(files)
        for module in modules:
            plan.add_root_module(module)
    except LimitError as error:
        spot = error.spot or plan.current or SourceRange(files[0].name, 1, 1, 0, 0)
        raise_document_error(
            spot.file,
            f"cannot evaluate the configuration: {printable(str(error), 300)}",
            "Correct it. If Terraform accepts it, check a plan instead (terraform show -json).",
            FilePosition(spot.line, spot.column, spot.file),
        )
    if not plan.unread_modules:
        own = [each.text for each in files if not is_downloaded_file(each.name)]
        plan.module_findings += check_root_module(plan.public_calls, plan.resources, own)
        plan.module_findings += check_provider_identities(plan.providers, own)
    module, root = modules[0], modules[0].root
    blocks = module.definition.list_blocks
    declared = {
        "resources": [{"address": module.format_address(e)} for e in blocks("resource", "data")],
        "module_calls": {each.labels[0]: {} for each in blocks("module")},
    }
    tree = {
        "files": True,
        "program": "terragrunt" if root.unit else "terraform",
        "used_defaults": root.used_defaults,
        "units": [other.root.unit for other in modules if other.root.unit],
        "workspace": root.workspace if root.uses_workspace else "",
        "assumed_zones": sorted({zone for other in modules for zone in other.root.assumed_zones}),
        "unread_modules": plan.unread_modules,
        "approximated_modules": plan.approximated_modules,
        "forked_modules": plan.forked_modules,
        "provider_targets": plan.list_provider_targets(),
        "cluster_providers": plan.cluster_providers,
        "billable_resources": plan.billable_resources,
        "module_calls": plan.module_calls,
        "module_findings": plan.module_findings,
        "invalid_calls": list(plan.invalid_calls.values()),
        "disabled_clusters": [
            describe_disabled_cluster(cluster, is_unit=root.unit is not None)
            for cluster in find_disabled_clusters(root)
        ],
        "planned_values": {"root_module": {"resources": plan.resources}},
        "resource_changes": plan.changes,
        "configuration": {"root_module": declared},
    }
    return tree, plan.lines


def list_root_modules(files: Sequence[InputFile]) -> list[ModuleInstance]:
    """Return the root module. A Terragrunt unit is followed by the units that belong to it."""
    if files and files[0].role is Role.TERRAGRUNT:
        from advisor.formats.terraform.terragrunt.units import build_root_modules  # slow to import

        return build_root_modules(files)
    workspace = next((file.text for file in files if file.role is Role.WORKSPACE), "default")
    root = RootEvaluation(ModuleSources(files), read_variable_values(files), workspace)
    return [ModuleInstance(root)]


@dataclass(slots=True)
class _StaticPlan:
    """Collects the resources that can describe a cluster. Others are evaluated only on demand."""

    resources: list[Tree] = field(default_factory=list)
    changes: list[Tree] = field(default_factory=list)
    module_calls: dict[str, Tree] = field(default_factory=dict)
    """The source, version and arguments of each module call outside downloaded modules."""
    billable_resources: list[str] = field(default_factory=list)
    unread_modules: list[str] = field(default_factory=list)
    """Addresses of the modules that are neither downloaded nor built in."""
    approximated_modules: list[str] = field(default_factory=list)
    """Addresses of the modules that are not downloaded, and are modeled as another version."""
    forked_modules: list[str] = field(default_factory=list)
    """Addresses of the forks that are not downloaded, and are modeled as their public module."""
    targets: dict[str, ProviderTarget] = field(default_factory=dict)
    """The cluster of each Kubernetes object's provider, by the object's address."""
    _targets_by_provider: dict[tuple[int, SourceRange], ProviderTarget] = field(
        default_factory=dict
    )
    cluster_providers: dict[str, Tree] = field(default_factory=dict)
    """The default tags and allowed accounts of each cluster's provider, by its address."""
    public_calls: list[ModuleCall] = field(default_factory=list)
    module_findings: list[Diagnostic] = field(default_factory=list)
    invalid_calls: dict[SourceRange, Diagnostic] = field(default_factory=dict)
    """The finding about each module block whose arguments Terraform rejects."""
    providers: dict[str, HclValue] = field(default_factory=dict)
    """The arguments of the default providers that reach AWS or the cluster, by name."""
    lines: SourceRanges = field(default_factory=dict)
    current: SourceRange | None = None
    """The block that is being added."""

    def add_root_module(self, module: ModuleInstance) -> None:
        self.add_module(module)
        if not self.providers:
            self._add_providers(module)
        if generated := module.root.generated_files:
            for place, spot in self.lines.items():
                if origin := generated.get(spot.file):
                    self.lines[place] = origin.locate(spot)

    def _add_providers(self, module: ModuleInstance) -> None:
        used_defaults = set(module.root.used_defaults)
        for name in ("aws", *KUBERNETES_PROVIDERS):
            if block := module.definition.blocks.get(("provider", name)):
                self.current = self.lines[f"provider.{name}",] = block.spot
                self.providers[name] = evaluate_block(block, module.scope, f"provider.{name}")
        # The variables for credentials do not describe the cluster.
        module.root.used_defaults.intersection_update(used_defaults)

    def _add_target(self, caller: ModuleInstance | CallInstance, provider: str = "") -> None:
        """Record what the provider of the last resource says of a cluster or an object in one."""
        address, kind = self.resources[-1]["address"], self.resources[-1]["type"]
        if kind == "aws_eks_cluster" and (found := caller.find_provider_block(provider or "aws")):
            settings = _to_plan_value(_evaluate_provider(*found))
            self.cluster_providers[address] = {
                name: get_nested(settings, name) for name in PROVIDER_SETTINGS
            }
        if not kind.startswith(OBJECT_TYPE_PREFIXES):
            return
        if configured := caller.find_provider_block(provider or kind.partition("_")[0]):
            module, block = configured
            if (key := (id(module), block.spot)) not in self._targets_by_provider:
                self._targets_by_provider[key] = find_provider_target(
                    _evaluate_provider(module, block)
                )
            self.targets[address] = self._targets_by_provider[key]

    def list_provider_targets(self) -> dict[str, ProviderTarget]:
        clusters = (each for each in self.resources if each["type"] == "aws_eks_cluster")
        names = {cluster["address"]: cluster["values"].get("name") for cluster in clusters}
        return {key: follow_data_source(target, names) for key, target in self.targets.items()}

    def add_module(self, module: ModuleInstance) -> None:
        for block in module.definition.list_blocks("resource", "data"):
            kind, is_record = block.labels[0], ".".join(block.labels) == RECORD_ADDRESS
            if _describes_cluster(kind) or creates_checked_object(kind) or is_record:
                self.current = block.spot
                self._add_resource_block(module, block)
            elif block.kind == "resource" and block.labels[0] in BILLABLE_TYPES:
                self.current = block.spot
                if module.list_instance_keys(block):
                    self.billable_resources.append(module.format_address(block))
            elif block.labels[0].startswith(OBJECT_TYPE_PREFIXES):
                # Only its kind is reported, so the data of a Secret is never evaluated.
                self._add_resource(
                    module.format_address(block), HclValue({}, block.spot), module.call, None
                )
                self._add_target(module, block.get_keyword("provider"))
        for block in module.definition.list_blocks("module"):
            self.current = block.spot
            for call in module.list_calls(block):
                self._add_call(call)
            with suppress(LimitError):  # a cycle of calls that have no instances
                self._check_arguments(module.preview_call(block))

    def _check_arguments(self, call: CallInstance) -> None:
        if call.block.spot in self.invalid_calls or not (found := report_invalid_call(call)):
            return
        finding, spot = found
        if not any(o.check == "TF-013" and o.place == finding.place for o in self.module_findings):
            self.invalid_calls[call.block.spot] = finding
            self.lines[finding.place[1:]] = spot

    def _add_resource_block(self, module: ModuleInstance, block: Block) -> None:
        for key in module.list_instance_keys(block):
            value = module.evaluate_resource(block, key)
            arguments = value.value if value.known else {}
            if block.labels[0] == "aws_eks_cluster":
                arguments = arguments | {"region": module.find_resource_region(block, value)}
                if "compute_config" in arguments:  # the provider's default conflicts with it
                    arguments.setdefault("bootstrap_self_managed_addons", HclValue(True))
            address = module.format_address(block, key)
            resource = HclValue(arguments, block.spot)
            self._add_resource(address, resource, module.call, key.depends_on_unknown)
            self._add_dependencies(_list_dependencies(block), module.call)
            self._add_target(module, block.get_keyword("provider"))

    def _add_call(self, call: CallInstance) -> None:
        if not _is_downloaded(call.block.spot):
            inputs = HclValue(call.read_inputs(), call.block.spot)
            self.module_calls[call.address] = {
                "source": call.source,
                "version": call.version,
                "values": _to_plan_value(inputs),
                "unknown": _mark_unknown(inputs),
            }
            self._add_positions(call.address, inputs, call)
            if public := call.describe_public_call():
                self._add_public_call(call, public)
        if call.module is not None:
            self.add_module(call.module)
        elif (expanded := call.expand_model()) is None:
            self.unread_modules.append(call.address)
        else:
            for each in expanded.resources:
                arguments = {name: e for name, e in each.values.items() if e is not None}
                if _get_resource_type(each.address) == "aws_eks_cluster":
                    arguments.setdefault("region", call.find_provider_region("aws"))
                resource = replace(to_hcl_value(arguments), spot=call.block.spot)
                address = f"{call.address}.{each.address}"
                self._add_resource(address, resource, call, each.depends_on_unknown)
                self._add_dependencies(each.depends_on, call)
                self._add_target(call)

    def _add_public_call(self, call: CallInstance, public: ModuleCall) -> None:
        if public.source.is_fork:  # it may accept other inputs, so they are not checked
            self.forked_modules += [] if call.module else [call.address]
            return
        self.public_calls.append(public)
        self.module_findings += check_module_inputs(public, is_modeled=not call.module)
        if call.module is None and has_unsupported_version(public):
            self.approximated_modules.append(call.address)

    def _add_dependencies(self, own: Iterable[str], call: CallInstance | None) -> None:
        """Record what the last resource waits for, including through the calls around it."""
        resource = self.resources[-1]
        resource["depends_on"] = [_get_module_prefix(resource["address"]) + name for name in own]
        if not call:
            return
        for each in call.chain:
            prefix = each.caller.prefix
            resource["depends_on"] += [prefix + name for name in _list_dependencies(each.block)]

    def _add_resource(
        self, address: str, value: HclValue, call: CallInstance | None, count: HclValue | None
    ) -> None:
        kind = _get_resource_type(address)
        causes = filter(None, (count, call.depends_on_unknown if call else None))
        self.resources.append(
            {
                "address": address,
                "type": kind,
                "mode": "data" if split_address(address)[1].startswith("data.") else "managed",
                "values": _to_plan_value(value),
                "count_depends_on": unknown_from(causes).names,
            }
        )
        change = {"actions": [], "after_unknown": _mark_unknown(value)}
        self.changes.append({"address": address, "type": kind, "change": change})
        self._add_positions(address, value, call)

    def _add_positions(self, address: str, value: HclValue, call: CallInstance | None) -> None:
        """Record positions. Those in downloaded modules are replaced by that of the call."""
        calls = [each.block.spot for each in reversed(call.chain)] if call else []
        outside = next((each for each in calls if not _is_downloaded(each)), None)
        for place, spot in _list_positions(value, (address,)):
            self.lines[place] = outside if outside and _is_downloaded(spot) else spot


def _evaluate_provider(module: ModuleInstance, block: Block) -> HclValue:
    """The variables for credentials do not describe the cluster, so they do not count as used."""
    used_defaults = set(module.root.used_defaults)
    settings = evaluate_block(block, module.scope, f"provider.{block.labels[0]}")
    module.root.used_defaults.intersection_update(used_defaults)
    return settings


def _describes_cluster(kind: str) -> bool:
    known = (RELEVANT_TYPES, _LOOKUP_TYPES, ATTACHMENT_TYPES, MAIN_ROUTE_TABLE_TYPES)
    return any(kind in each for each in (*known, CONNECTION_TYPES)) or kind.startswith("aws_eks_")


def _get_resource_type(address: str) -> str:
    return split_address(address)[1].removeprefix("data.").partition(".")[0]


def _list_dependencies(block: Block) -> list[str]:
    dependencies: list[str] = _DEPENDENCY.findall(block.get_keyword("depends_on"))
    if block.labels[0] == "aws_cloudwatch_log_group":
        dependencies += _CLUSTER_NAME.findall(block.get_keyword("name"))
    return dependencies


def _get_module_prefix(address: str) -> str:
    return address.removesuffix(split_address(address)[1])


def _is_downloaded(spot: SourceRange) -> bool:
    return is_downloaded_file(spot.file)


def _list_positions(
    value: HclValue, place: tuple[str | int, ...]
) -> Iterator[tuple[tuple[str | int, ...], SourceRange]]:
    """Yield the source position of each value, keyed by resource address and argument path."""
    spot, elements = value.spot, value.items()
    if spot is not None and _is_downloaded(spot) and len(elements) == 1:
        spot = elements[0].spot  # a module has wrapped one input in a list
    if spot is not None:
        yield place, spot
    if isinstance(value.value, dict):
        for name, each in value.value.items():
            if each.value is not None:
                yield from _list_positions(each, (*place, name))
    for i, each in enumerate(elements):
        yield from _list_positions(each, (*place, i))
    if len(elements) == 1 and isinstance(elements[0].value, dict):
        yield from _list_positions(elements[0], place)  # a single block needs no index


def _to_plan_value(value: HclValue, argument: str = "") -> Any:
    content = value.value
    if not value.known and argument in _PARTLY_KNOWN_ARGUMENTS and value.partial:
        content = value.partial if isinstance(value.partial, list | dict) else content
    if isinstance(content, dict):
        return {name: _to_plan_value(each, name) for name, each in content.items()}
    if isinstance(content, list):
        return list(map(_to_plan_value, content))
    if value.known:
        return float(content) if isinstance(content, Fraction) and abs(content) < 1e300 else content
    target = value.resource
    if target and value.is_identifier:
        managed = not split_address(target.address)[1].startswith("data.")
        if managed and _get_resource_type(target.address) in RELEVANT_TYPES:
            return ResourceReference(0, target.address)
    return UnknownArgument.describe("the value", value.names, value.placeholder)


def _mark_unknown(value: HclValue) -> Any:
    """Return a plan's ``after_unknown`` for a value."""
    if isinstance(value.value, dict):
        return {name: mark for name, each in value.value.items() if (mark := _mark_unknown(each))}
    return list(map(_mark_unknown, value.items())) or not value.known


def find_first_syntax_error(files: Iterable[InputFile]) -> SourceRange | None:
    """Return the position of the first HCL syntax error, if any."""
    for each in files:
        if each.role in (Role.INCLUDED, Role.WORKSPACE, Role.CONTEXT) or is_json(
            each.data, each.name
        ):
            continue
        if each.data.startswith(GIT_CRYPT_MAGIC):
            continue
        if (spot := find_syntax_error(each.data, each.name)) is not None:
            return spot
    return None
