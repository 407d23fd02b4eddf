"""Parse the JSON of a plan or a state, and list its resource instances."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any, Final

from advisor.formats.importing import terraform_detection
from advisor.formats.input_files import InputFile
from advisor.formats.terraform.reading.plan_checks import PLAN_COMMAND
from advisor.formats.terraform.references import (
    TerraformResourceInstance,
    Tree,
    split_address,
    strip_instance_key,
)
from advisor.model.parse import raise_document_error
from advisor.model.text import MAX_PLAN_BYTES, printable, raise_file_too_large

_SHOW: Final = "terraform show -json {} > plan.json (or tofu show -json)"

# The parts of the format that are read. A list describes its elements, "*" any key of an object,
# and "!" marks a required key.
_VALUES_MODULE: Final[Tree] = {"resources": [{"!address": str, "!type": str, "values": dict}]}
_VALUES_MODULE["child_modules"] = [_VALUES_MODULE]
_CONFIGURED_MODULE: Final[Tree] = {
    "resources": [{"!address": str, "expressions": dict, "provider_config_key": str}],
    "outputs": {"*": dict},
    "variables": {"*": dict},
}
_CONFIGURED_MODULE["module_calls"] = {"*": {"expressions": dict, "module": _CONFIGURED_MODULE}}
_CHANGE: Final = {"actions": [str], "before": dict, "after": dict, "replace_paths": [list]}
_STATE_INSTANCE: Final = {"attributes": dict, "sensitive_attributes": list}
_STRUCTURE: Final = {
    "planned_values": {"root_module": _VALUES_MODULE},
    "values": {"root_module": _VALUES_MODULE},
    "prior_state": {"values": {"root_module": _VALUES_MODULE}},
    "resource_changes": [{"!address": str, "type": str, "change": _CHANGE}],
    "variables": {"*": dict},
    "configuration": {
        "provider_config": {"*": {"expressions": {"region": {"references": [str]}}}},
        "root_module": _CONFIGURED_MODULE,
    },
    "resources": [{"!type": str, "!name": str, "module": str, "instances": [_STATE_INSTANCE]}],
}


def parse_plan_json(file: InputFile) -> Tree | None:
    """Parse a plan or a state, or return None if the file is not JSON.

    Raises:
        DocumentError: the file is another Terraform artifact, such as a binary plan or a log.
    """
    data, name = file.data, printable(file.name, 200)
    if len(data) > MAX_PLAN_BYTES:
        raise_file_too_large(name, len(data), MAX_PLAN_BYTES)
    if data.startswith(terraform_detection.BINARY_PLAN_MAGIC):
        raise_document_error(
            name,
            "cannot read a binary Terraform plan; convert it to JSON",
            f"Run: {_SHOW.format('PLAN')}",
        )
    if not data.removeprefix(b"\xef\xbb\xbf").lstrip().startswith(b"{"):
        return None
    try:
        tree = json.loads(data.decode("utf-8-sig"))
    except UnicodeDecodeError:
        raise_document_error(name, "not UTF-8 text", "Save the file as UTF-8.")
    except (ValueError, RecursionError):
        if b'"@level"' in data[:200]:
            raise_document_error(
                name,
                "this is the `plan -json` event log, which does not contain the planned resources",
                f"Run: terraform plan -out=plan && {_SHOW.format('plan')}",
            )
        raise_document_error(
            name, "invalid or truncated JSON", f"Regenerate it: {_SHOW.format('plan')}"
        )
    _require_plan_or_state(tree, name)
    if (path := _find_invalid_part(tree, _STRUCTURE)) is not None:
        raise_document_error(
            name,
            f"not valid Terraform or OpenTofu plan or state JSON: unexpected {printable(path[1:])}",
            f"Regenerate it: {_SHOW.format('plan')}",
        )
    if tree.get("errored"):
        raise_document_error(
            name,
            "planning failed, so this plan lacks the resources after the first error",
            f"Correct the errors that the plan reports, then run: {PLAN_COMMAND}",
        )
    plan: Tree = tree
    return plan


def _find_invalid_part(value: Any, structure: Any) -> str | None:
    """Return the path of the first part that does not have the expected structure, if any."""
    expected = structure if isinstance(structure, type) else type(structure)
    if not issubclass(type(value), expected):
        return ""
    parts: list[tuple[str, Any, Any]] = []
    if isinstance(structure, list):
        parts = [(f"[{i}]", each, structure[0]) for i, each in enumerate(value)]
    if isinstance(structure, dict):
        for key, inner in structure.items():
            if key == "*":
                parts += [(f".{name}", each, inner) for name, each in value.items()]
            elif key.startswith("!") or value.get(key) is not None:
                parts.append((f".{key.lstrip('!')}", value.get(key.lstrip("!")), inner))
    for step, each, inner in parts:
        if (path := _find_invalid_part(each, inner)) is not None:
            return step + path
    return None


def _require_plan_or_state(tree: Any, name: str) -> None:
    if "encrypted_data" in tree:
        raise_document_error(name, "the state is encrypted", "Run: tofu show -json > state.json")
    if "@level" in tree:
        raise_document_error(
            name, "this is the `plan -json` event log, not a plan", f"Run: {_SHOW.format('plan')}"
        )
    if any(key in tree for key in ("planned_values", "values", "resources")):
        return
    if "resource" in tree or "module" in tree:
        raise_document_error(
            name,
            "JSON configuration, such as CDK for Terraform output, can be read only from a plan",
            f"In its folder, run: terraform plan -out=plan && {_SHOW.format('plan')}",
        )
    raise_document_error(
        name,
        "the state is empty because nothing has been applied yet",
        f"Use a plan instead: terraform plan -out=plan && {_SHOW.format('plan')}",
    )


# The resources


def list_instances(tree: Tree) -> dict[str, TerraformResourceInstance]:
    """Return the resource instances of a state, or those that exist after applying a plan."""
    if "resources" in tree:
        return {each.address: each for each in _list_raw_state_instances(tree["resources"])}
    changes = {e["address"]: e.get("change") or {} for e in tree.get("resource_changes") or ()}
    listed = _walk_module_resources(tree.get("planned_values") or tree.get("values"))
    found = {}
    for each in (*listed, *_list_untargeted_resources(tree)):
        change = changes.get(each["address"], {})
        found[each["address"]] = TerraformResourceInstance(
            each["address"],
            each["type"],
            each.get("mode") != "data",
            each.get("values") or {},
            change.get("after_unknown"),
            change.get("after_sensitive") or each.get("sensitive_values"),
            each.get("count_depends_on", ()) if "files" in tree else (),
            tuple(each.get("depends_on", ())) if "files" in tree else (),
        )
    return found


def list_prior_instances(tree: Tree) -> dict[str, TerraformResourceInstance]:
    """Return the managed resource instances that exist before a plan is applied."""
    changed = (
        each | {"values": change["before"], "sensitive_values": change.get("before_sensitive")}
        for each in tree.get("resource_changes") or ()
        if (change := each.get("change") or {}).get("before") and each.get("mode") != "data"
    )
    return {
        each["address"]: TerraformResourceInstance(
            each["address"],
            str(each.get("type")),
            managed=True,
            values=each.get("values") or {},
            sensitive=each.get("sensitive_values"),
        )
        for each in (*changed, *_list_untargeted_resources(tree))
    }


def _list_untargeted_resources(tree: Tree) -> list[Tree]:
    """Return the existing resources that a plan made with ``-target`` or ``-exclude`` omits."""
    if not tree.get("prior_state"):
        return []
    planned = (
        *(tree.get("resource_changes") or ()),
        *_walk_module_resources(tree.get("planned_values")),
    )
    addresses = {each["address"] for each in planned}
    existing = _walk_module_resources(tree["prior_state"].get("values"))
    return [e for e in existing if e["address"] not in addresses and e.get("mode") != "data"]


def is_partial_plan(tree: Tree) -> bool:
    """Return whether a plan leaves out resources. Only Terraform says so explicitly."""
    if tree.get("complete") is False or _list_untargeted_resources(tree):
        return True
    return "terraform_version" in tree and any(
        not each.keys() & {"count_expression", "for_each_expression"}
        for each in list_unplanned_blocks(tree)
        if not each["in_repeated_module"]
    )


def list_unplanned_blocks(tree: Tree) -> list[Tree]:
    """Return the ``resource`` blocks of a plan's configuration that have no instance in it."""
    if "planned_values" not in tree or "files" in tree:
        return []
    changed = (each["address"] for each in tree.get("resource_changes") or ())
    planned = set()
    for address in (*list_instances(tree), *changed):
        steps, rest = split_address(address)
        planned.add("".join(f"module.{name}." for name, _ in steps) + strip_instance_key(rest))
    found = []
    modules = [("", False, (tree.get("configuration") or {}).get("root_module") or {})]
    for prefix, repeated, module in modules:
        found += [
            each | {"address": prefix + each["address"], "in_repeated_module": repeated}
            for each in module.get("resources") or ()
            if each.get("mode") == "managed" and prefix + each["address"] not in planned
        ]
        for name, call in (module.get("module_calls") or {}).items():
            repeats = bool(call.keys() & {"count_expression", "for_each_expression"})
            modules.append(
                (f"{prefix}module.{name}.", repeated or repeats, call.get("module") or {})
            )
    return found


def _walk_module_resources(values: Tree | None) -> Iterator[Tree]:
    open_modules = [(values or {}).get("root_module") or {}]
    while open_modules:
        found = open_modules.pop(0)
        yield from found.get("resources") or ()
        open_modules += found.get("child_modules") or ()


def _list_raw_state_instances(resources: Any) -> Iterator[TerraformResourceInstance]:
    """Yield the resource instances of a raw ``terraform.tfstate`` file."""
    if not isinstance(resources, list):
        return
    for each in resources:
        module = f"{each['module']}." if each.get("module") else ""
        data = "data." if each.get("mode") == "data" else ""
        base = f"{module}{data}{each.get('type')}.{each.get('name')}"
        for instance in each.get("instances") or ():
            key = instance.get("index_key")
            address = base if key is None else f"{base}[{json.dumps(key, ensure_ascii=False)}]"
            values = instance.get("attributes") or {}
            paths = instance.get("sensitive_attributes") or ()
            secret = _mark_sensitive(values, [list(_list_steps(path)) for path in paths])
            yield TerraformResourceInstance(
                address, str(each.get("type")), not data, values, None, secret
            )


def _list_steps(path: Any) -> Iterator[Any]:
    """Yield the attribute names, keys and indexes of a path in ``sensitive_attributes``."""
    if not isinstance(path, list):
        return
    for step in path:
        key = step.get("value") if isinstance(step, dict) else None
        yield key.get("value") if isinstance(key, dict) else key


def _mark_sensitive(value: Any, paths: list[list[Any]]) -> Any:
    """Mirror ``value`` with ``true`` at each path, as a plan does."""
    if not paths or [] in paths or not isinstance(value, dict | list):
        return bool(paths)
    keys: list[Any] = list(value if isinstance(value, dict) else range(len(value)))
    if isinstance(value, list) and any(path[0] not in keys for path in paths):
        return True  # an element of a set is named by its value
    marks = [
        _mark_sensitive(value[key], [path[1:] for path in paths if path[0] == key]) for key in keys
    ]
    return dict(zip(keys, marks, strict=True)) if isinstance(value, dict) else marks
