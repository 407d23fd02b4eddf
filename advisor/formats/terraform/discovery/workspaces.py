"""Find the names of a root module's workspaces in the expressions that use them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor.errors import AdvisorError
from advisor.formats.importing.terraform_detection import is_downloaded_file, is_json
from advisor.formats.input_files import InputFile, Role

if TYPE_CHECKING:
    from advisor.formats.terraform.evaluation.module_definition import Argument

_WORKSPACE: Final = re.compile(rb"\b(?:terraform|tofu)\.workspace\b")
_WORKSPACE_TEXT: Final = r"(?:terraform|tofu)\.workspace"
_ALIAS: Final = re.compile(r'(?:"\$\{)?(?:lower\()?(?:terraform|tofu)\.workspace\)?(?:\}")?')
_WITHOUT_PREFIX: Final = re.compile(
    r'(?:trimprefix|replace)\(\s*(?:terraform|tofu)\.workspace\s*,\s*(.+?)(?:,\s*"")?\s*\)'
)
_NAME: Final = re.compile(r"[A-Za-z0-9][\w.-]{0,89}")
_MAP: Final = r"((?:local|var)\.[\w-]+)"


def uses_workspace(files: Sequence[InputFile]) -> bool:
    """Return whether the user's configuration refers to ``terraform.workspace``."""
    return any(
        _WORKSPACE.search(file.data)
        for file in files
        if file.role is Role.CONFIGURATION and not is_downloaded_file(file.name)
    )


def selects_by_workspace(folder: Path, files: Sequence[InputFile]) -> bool:
    """Return whether the workspace chooses between values, instead of only naming resources."""
    own = _list_own_files(folder, files)
    if not uses_workspace(own):
        return False
    from advisor.formats.terraform.evaluation.module_definition import read_module_definition

    local_values = read_module_definition(own).locals
    derived = [
        re.escape(f"local.{name}")
        for name, value in local_values.items()
        if re.search(_WORKSPACE_TEXT, value.text) and not value.text.startswith(("{", "merge("))
    ]
    name = "(?:{})(?![\\w-])".format("|".join([_WORKSPACE_TEXT, *derived]))
    return re.search(rf"[\w\])]\[{name}\]|lookup\([^,\n]*,\s*{name}", _join_code(own)) is not None


def list_workspaces(folder: Path, files: Sequence[InputFile]) -> list[str]:
    """Return the keys of the maps, and the names of the files, that the workspace selects.

    A comparison such as ``terraform.workspace == "prod"`` names one workspace and implies others,
    for which ``default`` stands.
    """
    own = _list_own_files(folder, files)
    if not uses_workspace(own):
        return []
    from advisor.formats.terraform.evaluation.module_definition import (
        parse_file,
        read_module_definition,
    )

    module = read_module_definition(own)
    values = {f"local.{name}": argument for name, argument in module.locals.items()}
    aliases = [re.escape(name) for name, value in values.items() if _ALIAS.fullmatch(value.text)]
    for block in module.list_blocks("variable"):
        if "default" in block.arguments:
            values[f"var.{block.labels[0]}"] = block.arguments["default"]
    for file in files:
        if file.role is Role.VARIABLES and not is_json(file.data, file.name):
            values |= {f"var.{name}": value for name, value in parse_file(file).arguments.items()}

    text = _join_code(own)
    names = _list_names("(?:{})".format("|".join([_WORKSPACE_TEXT, *aliases])), text, values, files)
    # A name such as shop-prod often selects the entry prod.
    for name, value in module.locals.items():
        if match := _WITHOUT_PREFIX.fullmatch(value.text):
            endings = _list_names(re.escape(f"local.{name}"), text, values, files)
            if endings and (prefix := _evaluate_text(match[1], files)):
                names += [prefix + ending for ending in endings if ending != "default"]
                if "default" in endings:
                    names.append("default")
    return [name for name in dict.fromkeys(names) if _NAME.fullmatch(name)]


def _list_own_files(folder: Path, files: Sequence[InputFile]) -> list[InputFile]:
    return [f for f in files if f.role is Role.CONFIGURATION and Path(f.name).parent == folder]


def _join_code(files: Sequence[InputFile]) -> str:
    return re.sub(r"(?m)^[ \t]*(?:#|//).*", "", "\n".join(file.text for file in files))


def _evaluate_text(expression: str, files: Sequence[InputFile]) -> str:
    """Return the value of an expression in the root module; empty if it is no known string."""
    from advisor.formats.terraform.evaluation.expressions import evaluate_argument
    from advisor.formats.terraform.evaluation.module_definition import parse_file
    from advisor.formats.terraform.evaluation.module_instance import ModuleInstance, RootEvaluation
    from advisor.formats.terraform.evaluation.module_sources import ModuleSources
    from advisor.formats.terraform.evaluation.variable_values import read_variable_values
    from advisor.formats.terraform.hcl.values import LimitError

    source = InputFile("expression", f"value = {expression}\n".encode(errors="replace"))
    if (argument := parse_file(source).arguments.get("value")) is None:
        return ""
    try:
        root = RootEvaluation(ModuleSources(files), read_variable_values(files), "default")
        value = evaluate_argument(argument.expression, ModuleInstance(root).scope).value
    except (AdvisorError, LimitError):  # reading the root module reports it
        return ""
    return value if isinstance(value, str) else ""


def _list_names(
    workspace: str, text: str, values: Mapping[str, Argument], files: Sequence[InputFile]
) -> list[str]:
    """Return the values that ``text`` expects of the expression that ``workspace`` matches."""
    key = rf'(?:"\$\{{)?{workspace}(?:\}}")?'
    indexed = re.findall(rf"{_MAP}\[{key}\]", text)
    looked_up = re.findall(rf"lookup\(\s*{_MAP},\s*{key}\s*[,)]", text)
    keys = {path: _list_keys(values[path]) for path in (*indexed, *looked_up) if path in values}
    # With `lookup`, the entry `default` is the fallback for workspaces that have none.
    names = [name for path in keys for name in keys[path] if name != "default" or path in indexed]
    names += _list_file_names(text, workspace, files)
    compared = re.findall(rf'{workspace}\s*[=!]=\s*"([^"]*)"', text)
    if not names and set(compared) - {"default"}:
        return [*compared, "default"]
    return names


def _list_keys(argument: Argument) -> list[str]:
    from advisor.formats.terraform.hcl.parser import get_source_text, parse_source

    node = parse_source(f"map = {argument.text}\n".encode(errors="replace"))
    while node.type != "object" and node.named_children:
        node = node.named_children[-1]
    entries = (child for child in node.named_children if child.type == "object_elem")
    return [get_source_text(entry.named_children[0]).strip('"') for entry in entries]


def _list_file_names(text: str, workspace: str, files: Sequence[InputFile]) -> Iterator[str]:
    """Yield what stands for the workspace in the paths of included files."""
    for before, after in re.findall(
        rf'file\(\s*"[^"]*?([\w./-]*)\$\{{{workspace}\}}([\w./-]*)"', text
    ):
        pattern = re.compile(rf"(?:^|/){re.escape(before.lstrip('./'))}([^/]+){re.escape(after)}$")
        for file in files:
            if file.role is Role.INCLUDED and (match := pattern.search(file.name)):
                yield match[1]
