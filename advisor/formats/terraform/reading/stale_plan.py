"""Decide whether a plan or state in a root module's folder still matches the configuration.

Content is compared, because a checkout or a CI artifact resets file times. Messages name arguments
but never values, which may be secret.
"""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.errors import DocumentError
from advisor.formats.input_files import FileSet, InputFile, Role
from advisor.formats.terraform import redact_unexpected_errors
from advisor.formats.terraform.reading.plan_json import list_instances, parse_plan_json
from advisor.formats.terraform.reading.static_plan import build_static_plan
from advisor.formats.terraform.references import TerraformResourceInstance, Tree
from advisor.model.values.lists import wrap_in_list

_COMPARED_TYPES: Final = re.compile(
    r"aws_(?:eks_\w+|autoscaling_group|launch_template|vpc|subnet|nat_gateway)"
)
_REWRITTEN_ARGUMENTS: Final = frozenset({"configuration_values", "tag", "tags", "user_data"})
"""The provider normalizes or extends these, so a current plan can differ from the files."""
_COMPARED_IN_MODULES: Final = re.compile(
    r"version|instance_types?|(?:ami|capacity)_type|(?:min|max|volume)_size|cidr_block"
    r"|endpoint_(?:public|private)_access|public_access_cidrs|enabled_cluster_log_types|http_tokens"
)
"""Public modules pass these on unchanged. They add suffixes to names and ignore desired sizes."""
_IGNORE_CHANGES: Final = re.compile(r"ignore_changes\s*=\s*\[((?:[^\[\]]|\[[^\[\]]*\])*)\]")
_INDEX: Final = re.compile(r'\[(?:\d+|("(?:[^"\\]|\\.)*"))\]')


def select_current_plan(candidates: Sequence[InputFile], files: Sequence[InputFile]) -> FileSet:
    """Return the first candidate that matches ``files``, and say what became of each one."""
    selected: tuple[InputFile, ...] = ()
    warnings = []
    plans_first = sorted(candidates, key=lambda each: b'"planned_values"' not in each.data)
    for candidate in plans_first:
        reason = f"{selected[0].name} is used" if selected else _find_mismatch(candidate, files)
        if reason:
            warnings.append(
                f"Ignoring {candidate.name}: {reason}. "
                f"To check it anyway: k8s-advisor check {shlex.quote(candidate.name)}"
            )
        else:
            selected = (candidate,)
            warnings.append(
                f"Values come from {candidate.name}, not from the .tf files next to it. "
                "Regenerate or remove it after changing them."
            )
    return FileSet(selected, tuple(warnings))


def _find_mismatch(candidate: InputFile, files: Sequence[InputFile]) -> str:
    try:
        plan = parse_plan_json(candidate)
    except DocumentError as error:
        return error.message.rpartition(f"{candidate.name}: ")[2].rstrip(".")
    with redact_unexpected_errors():
        difference = next(_find_differences(plan or {}, files), "")
    return difference and f"it does not match the configuration at {difference}"


def _find_differences(plan: Tree, files: Sequence[InputFile]) -> Iterator[str]:
    """Yield the addresses at which the files are known to differ from the plan."""
    tree, lines = build_static_plan([files[0], _plan_variables(plan), *files[1:]])
    configured, recorded = _compared_instances(tree), _compared_instances(plan)
    ignored = _REWRITTEN_ARGUMENTS | _ignored_arguments(files)
    for address in sorted(configured.keys() & recorded.keys()):
        for path in _compare_values(configured[address].values, recorded[address].values, ignored):
            if address.startswith("module.") and not _COMPARED_IN_MODULES.fullmatch(path[-1]):
                continue
            # A value without its own line is a module default, which varies between releases.
            if lines.get((address, *path)) not in (None, lines.get((address,))):
                yield ".".join((address, *path))
    declared = _root_blocks(tree)
    yield from (each for each in recorded if _root_block(each) not in declared)
    if plan.get("complete") is False:
        return  # Such a plan omits resources, and the reader reports that.
    changed = (each["address"] for each in plan.get("resource_changes") or ())
    in_plan = _root_blocks(plan) | {_root_block(each) for each in (*recorded, *changed)}
    yield from (each for each in configured if _root_block(each) not in in_plan)
    ours, theirs = _for_each_keys(configured), _for_each_keys(recorded)
    yield from (each for each in ours if each in theirs and ours[each] != theirs[each])


def _plan_variables(plan: Tree) -> InputFile:
    """Return the non-default values that the plan was made with, for example with ``-var``."""
    declared = _root_module(plan).get("variables") or {}
    values = {
        name: variable.get("value")
        for name, variable in (plan.get("variables") or {}).items()
        if variable.get("value") != declared.get(name, {}).get("default")
    }
    return InputFile("plan.tfvars.json", json.dumps(values).encode(), Role.VARIABLES)


def _compared_instances(tree: Tree) -> dict[str, TerraformResourceInstance]:
    return {
        address: each
        for address, each in list_instances(tree).items()
        if each.managed and not each.count_depends_on and _COMPARED_TYPES.fullmatch(each.kind)
    }


def _ignored_arguments(files: Sequence[InputFile]) -> set[str]:
    """Return the innermost argument of every ``ignore_changes`` entry."""
    lists = (found for file in files for found in _IGNORE_CHANGES.findall(file.text))
    entries = (entry for each in lists for entry in re.findall(r"[\w.]+", _INDEX.sub("", each)))
    return {entry.rpartition(".")[2] for entry in entries}


def _compare_values(ours: Any, theirs: Any, skipped: Collection[str]) -> Iterator[tuple[str, ...]]:
    """Yield the paths of arguments that both sides know and that differ."""
    ours, theirs = _unwrap_block(ours), _unwrap_block(theirs)
    if isinstance(ours, dict) and isinstance(theirs, dict):
        for name, value in ours.items():
            if name not in skipped:
                for path in _compare_values(value, theirs.get(name), skipped):
                    yield (name, *path)
    elif (left := _normalize(ours)) and (right := _normalize(theirs)) and left != right:
        yield ()


def _unwrap_block(value: Any) -> Any:
    single = isinstance(value, list) and len(value) == 1 and isinstance(value[0], dict)
    return value[0] if single else value


def _normalize(value: Any) -> set[str]:
    """Return a scalar or list without its type and order; empty if any part is unknown."""
    items = wrap_in_list(value)
    if not all(isinstance(each, str | int | float) and each != "" for each in items):
        return set()
    return {str(each).lower() for each in items}


def _root_module(tree: Tree) -> Tree:
    return (tree.get("configuration") or {}).get("root_module") or {}


def _root_blocks(tree: Tree) -> set[str]:
    """Return the addresses of the root module's ``resource`` and ``module`` blocks."""
    root = _root_module(tree)
    modules = {f"module.{name}" for name in root.get("module_calls") or ()}
    return modules | {each["address"] for each in root.get("resources") or ()}


def _root_block(address: str) -> str:
    return ".".join(_INDEX.sub("", address).split(".")[:2])


def _for_each_keys(instances: Mapping[str, TerraformResourceInstance]) -> dict[str, set[str]]:
    """Return the ``for_each`` keys of each node group resource that has any."""
    keys: dict[str, set[str]] = {}
    for address, instance in instances.items():
        if instance.kind in ("aws_eks_node_group", "aws_autoscaling_group"):
            for key in filter(None, _INDEX.findall(address)):
                keys.setdefault(_INDEX.sub("", address), set()).add(key)
    return keys
