"""Terragrunt projects, each with the value that its unit passes for the variable ``x``.

The unit is ``live/prod/app``, and ``TOP`` in a value stands for the top of the repository.
``tests/conformance/test_terragrunt.py`` confirms every value with Terragrunt itself.
"""

# ruff: noqa: E501 - a Terragrunt expression stays on one line

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NamedTuple

UNIT_FOLDER = "live/prod/app"
UNIT = f"{UNIT_FOLDER}/terragrunt.hcl"
ROOT = "live/root.hcl"
INCLUDE = 'include "root" {\n  path = find_in_parent_folders("root.hcl")\n%s\n}\n'
SHALLOW, DEEP = INCLUDE % "", INCLUDE % 'merge_strategy = "deep"'
EXPOSED = INCLUDE % 'expose = true\nmerge_strategy = "no_merge"'
SOURCE = 'terraform { source = "../../../modules//app" }\n'
# Dependencies are followed only for a unit whose text has a cluster. A real one needs a provider.
MODULE = """
# resource "aws_eks_cluster"
variable "x" {
  type    = any
  default = "default"
}
output "x" { value = var.x }
"""
STRING_MODULE = {"modules/app/main.tf": MODULE.replace("any", "string")}
UNTYPED_MODULE = {"modules/app/main.tf": MODULE.replace("type    = any", "")}
WORKSPACE_MODULE = {"modules/app/main.tf": MODULE.replace("var.x", "terraform.workspace")}


class Case(NamedTuple):
    files: Mapping[str, str]
    expected: Any
    environment: Mapping[str, str] = {}

    def write(self, top: Path) -> None:
        """Write the project. The unit gets the usual source unless a file sets one."""
        files = {"modules/app/main.tf": MODULE, **self.files}
        if not any("terraform {" in text for text in files.values()):
            files[UNIT] += f"\n{SOURCE}"
        write_files(top, files)

    def expect_at(self, top: Path) -> Any:
        return json.loads(json.dumps(self.expected).replace("TOP", str(top)))


def write_files(top: Path, files: Mapping[str, str]) -> None:
    for name, text in files.items():
        (top / name).parent.mkdir(parents=True, exist_ok=True)
        (top / name).write_text(text)


def set_x(expression: str) -> str:
    return f"inputs = {{ x = {expression} }}\n"


def pass_arguments(*blocks: tuple[str, str], source: str = "") -> str:
    body = "".join(
        f'extra_arguments "{name}" {{\ncommands = get_terraform_commands_that_need_vars()\n{text}\n}}\n'
        for name, text in blocks
    )
    return f'terraform {{\nsource = "../../../modules//app"\n{source}{body}}}\n'


PARENT = set_x('{ map = { a = 1, b = 1 }, list = [1], zero = 5, off = true, text = "t", gone = 1 }')
CHILD = set_x('{ map = { b = 2 }, list = [2], zero = 0, off = false, text = "", gone = null }')
PATHS = """[
  get_terragrunt_dir(), get_parent_terragrunt_dir(), get_original_terragrunt_dir(),
  path_relative_to_include(), path_relative_from_include(),
]"""
NETWORK = {
    "live/prod/network/terragrunt.hcl": "inputs = { size = 3 }\n",
    "live/prod/network/main.tf": 'variable "size" { type = number }\n'
    'output "zones" { value = range(var.size) }\n',
}

CASES = {
    "no input": Case({UNIT: ""}, "default"),
    "null input": Case(
        {UNIT: SHALLOW + set_x("null"), ROOT: set_x("1"), "modules/app/terraform.tfvars": "x = 2\n"}, None
    ),
    "inherited input": Case({UNIT: SHALLOW, ROOT: set_x("1")}, 1),
    "shallow merge": Case(
        {UNIT: SHALLOW + set_x("{ b = 2 }"), ROOT: set_x("{ a = 1 }")}, {"b": 2}
    ),
    "deep merge": Case(
        {UNIT: DEEP + CHILD, ROOT: PARENT},
        {"map": {"a": 1, "b": 2}, "list": [1, 2], "zero": 0, "off": False, "text": "", "gone": None},
    ),
    "deep merge with empty values": Case(
        {UNIT: DEEP + set_x("{ map = {}, list = [] }"), ROOT: set_x("{ map = { a = 1 }, list = [1] }")},
        {"map": {"a": 1}, "list": [1]},
    ),
    "no merge": Case({UNIT: EXPOSED, ROOT: set_x("1")}, "default"),
    "includes in order": Case(
        {
            UNIT: DEEP + 'include "env" {\npath = "../env.hcl"\nmerge_strategy = "deep"\n}\n' + set_x("[3]"),
            ROOT: set_x("[1]"),
            "live/prod/env.hcl": set_x("[2]"),
        },
        [1, 2, 3],
    ),
    "shallow include after a deep one": Case(
        {
            UNIT: DEEP + 'include "env" { path = "../env.hcl" }\n' + set_x("[3]"),
            ROOT: set_x("[1]"),
            "live/prod/env.hcl": set_x("[2]"),
        },
        [1, 3],
    ),
    "exposed include": Case(
        {
            UNIT: EXPOSED + "locals { a = include.root.locals.a + 1 }\n" + set_x("[local.a, include.root.inputs.x]"),
            ROOT: "locals { a = 1 }\n" + set_x("local.a"),
        },
        [2, 1],
    ),
    "include without a label": Case(
        {
            UNIT: "include {\npath = find_in_parent_folders()\nexpose = true\n}\n" + set_x("include.locals.a"),
            "live/terragrunt.hcl": "locals { a = 7 }\n",
        },
        7,
    ),
    "paths in an included file": Case(
        {UNIT: SHALLOW, ROOT: set_x(PATHS)},
        ["TOP/live/prod/app", "TOP/live", "TOP/live/prod/app", "prod/app", "../.."],
    ),
    "paths in a unit": Case(
        {UNIT: SHALLOW + set_x(PATHS), ROOT: ""},
        ["TOP/live/prod/app", "TOP/live", "TOP/live/prod/app", "prod/app", "../.."],
    ),
    "paths in a file that is read": Case(
        {
            UNIT: set_x('read_terragrunt_config("../env.hcl").locals.paths'),
            "live/prod/env.hcl": f"locals {{\npaths = {PATHS}\n}}\n",
        },
        ["TOP/live/prod", "TOP/live/prod", "TOP/live/prod/app", ".", "."],
    ),
    "repository paths": Case(
        {UNIT: set_x("[get_repo_root(), get_path_from_repo_root(), get_path_to_repo_root()]")},
        ["TOP", "live/prod/app", "../../.."],
    ),
    "search starts above the unit": Case(
        {
            UNIT: SHALLOW,
            ROOT: set_x('[find_in_parent_folders("a.hcl"), find_in_parent_folders("modules"), find_in_parent_folders("none.hcl", "no")]'),
            **dict.fromkeys(("live/a.hcl", "live/prod/a.hcl", "live/prod/app/a.hcl"), ""),
        },
        ["TOP/live/prod/a.hcl", "TOP/modules", "no"],
    ),
    "relative names in an included file": Case(
        {
            UNIT: SHALLOW,
            ROOT: set_x('[file("a.txt"), read_terragrunt_config("a.hcl").inputs.x, jsondecode(read_tfvars_file("a.tfvars")).x]'),
            **{f"{folder}/a.txt": folder for folder in ("live", UNIT_FOLDER)},
            **{f"{folder}/a.hcl": set_x(f'"{folder}"') for folder in ("live", UNIT_FOLDER)},
            **{f"{folder}/a.tfvars": f'x = "{folder}"\n' for folder in ("live", UNIT_FOLDER)},
        },
        ["live", UNIT_FOLDER, UNIT_FOLDER],
    ),
    "optional files": Case(
        {
            UNIT: set_x('[try(file("none"), 1), read_terragrunt_config("none.hcl", { a = 2 }).a, fileexists("none"), fileexists("../a.yaml"), yamldecode(file("../a.yaml")).a]'),
            "live/prod/a.yaml": "a: 3\n",
        },
        [1, 2, False, True, 3],
    ),
    "YAML merge keys": Case(
        {
            UNIT: set_x('yamldecode(file("../a.yaml")).b'),
            "live/prod/a.yaml": "a: &a {early: 1, late: 1, only: 1}\nb:\n  early: 2\n  <<: *a\n  late: 2\n",
        },
        {"early": 1, "late": 2, "only": 1},
    ),
    "environment": Case(
        {UNIT: set_x('[get_env("STAGE"), get_env("STAGE", "dev"), get_env("NO_SUCH_STAGE", 3)]')},
        ["prod", "prod", "3"],
        {"STAGE": "prod"},
    ),
    "feature flag and stack values": Case(
        {
            UNIT: 'feature "large" { default = true }\n' + set_x("[feature.large.value, values.size]"),
            f"{UNIT_FOLDER}/terragrunt.values.hcl": "size = 4\n",
        },
        [True, 4],
    ),
    "feature flags from the environment": Case(
        {
            UNIT: 'feature "large" { default = false }\nfeature "tier" { default = "a" }\nfeature "kept" { default = "c" }\n'
            + set_x("[feature.large.value, feature.tier.value, feature.kept.value]")
        },
        [True, "b", "c"],
        {"TG_FEATURE": "large=true,tier=b"},
    ),
    "a numeric feature flag": Case({UNIT: 'feature "size" { default = 1 }\n' + set_x("[feature.size.value]")}, [1]),
    "source in an included file": Case({UNIT: SHALLOW + set_x("1"), ROOT: SOURCE}, 1),
    "a variable without a type gets text": Case({**UNTYPED_MODULE, UNIT: set_x("false")}, "false"),
    "a string variable gets JSON": Case({**STRING_MODULE, UNIT: set_x("{ a = [1] }")}, '{"a":[1]}'),
    "text for a collection is parsed": Case({UNIT: set_x("jsonencode({ a = [1] })")}, {"a": [1]}),
    "TF_VAR for a string is not parsed": Case({**STRING_MODULE, UNIT: ""}, "[2]", {"TF_VAR_x": "[2]"}),
    "TF_VAR for any type is parsed": Case({UNIT: ""}, 2, {"TF_VAR_x": "2"}),
    "workspace in env_vars": Case(
        {**WORKSPACE_MODULE, UNIT: pass_arguments(("a", 'env_vars = { TF_WORKSPACE = "prod" }')).replace("get_terraform_commands_that_need_vars()", '["apply", "output"]')},
        "prod",
    ),
    "includes with and without a label": Case(
        {
            UNIT: 'include { path = "../env.hcl" }\n' + EXPOSED + set_x("try(include.root.locals.a, 0)"),
            ROOT: "locals { a = 7 }\n",
            "live/prod/env.hcl": "",
        },
        7,
    ),
    "settings of a file that is read": Case(
        {
            UNIT: set_x('[try(read_terragrunt_config("../a.hcl").terraform_version_constraint, "")]'),
            "live/prod/a.hcl": 'terraform_version_constraint = ">= 1"\n',
        },
        [">= 1"],
    ),
    "deep merge of null and a list": Case({UNIT: DEEP + set_x("{ a = [] }"), ROOT: set_x("{ a = null }")}, {"a": []}),
    "TF_VAR overrides inputs": Case({UNIT: set_x("[1]")}, [2], {"TF_VAR_x": "[2]"}),
    "env_vars override inputs": Case(
        {UNIT: set_x("[1]") + pass_arguments(("a", 'env_vars = { TF_VAR_x = "[2]" }'))}, [2]
    ),
    "the unit's tfvars replace the source's": Case(
        {
            UNIT: set_x("1"),
            "modules/app/terraform.tfvars": "x = 2\n",
            f"{UNIT_FOLDER}/terraform.tfvars": "\n",
        },
        1,
    ),
    "automatic files override inputs": Case({UNIT: set_x("1"), "modules/app/a.auto.tfvars": "x = 2\n"}, 2),
    "files override -var": Case(
        {
            UNIT: pass_arguments(("a", 'required_var_files = ["${get_terragrunt_dir()}/../a.tfvars"]\narguments = ["-var", "x=[1]"]')),
            "live/prod/a.tfvars": "x = [2]\n",
        },
        [2],
    ),
    "optional files override required ones": Case(
        {
            UNIT: pass_arguments(("a", 'optional_var_files = ["${get_terragrunt_dir()}/b.tfvars", "/none.tfvars"]\nrequired_var_files = ["a.tfvars"]')),
            f"{UNIT_FOLDER}/a.tfvars": "x = 1\n",
            f"{UNIT_FOLDER}/b.tfvars": "x = 2\n",
        },
        2,
    ),
    "extra_arguments keep the parent's order": Case(
        {
            **STRING_MODULE,
            UNIT: SHALLOW + pass_arguments(("a", 'arguments = ["-var=x=child"]')),
            ROOT: pass_arguments(("a", 'arguments = ["-var=x=a"]'), ("b", 'arguments = ["-var=x=b"]')),
        },
        "b",
    ),
    "arguments of another command": Case(
        {UNIT: 'terraform {\nsource = "../../../modules/app"\nextra_arguments "a" {\ncommands = ["import"]\narguments = ["-var=x=1"]\n}\n}\n'},
        "default",
    ),
    "generated variables file": Case(
        {UNIT: SHALLOW + set_x("1"), ROOT: 'generate "a" {\npath = "a.auto.tfvars"\nif_exists = "overwrite"\ncontents = "x = ${1 + 1}"\n}\n'},
        2,
    ),
    "generate skips an existing file": Case(
        {UNIT: set_x("1") + 'generate "a" {\npath = "main.tf"\nif_exists = "skip"\ncontents = ""\n}\n'}, 1
    ),
    "generate from another file": Case(
        {
            UNIT: 'generate = read_terragrunt_config("../a.hcl").generate\n',
            "live/prod/a.hcl": 'generate "a" {\npath = "a_override.tf"\nif_exists = "overwrite"\ncontents = "output \\"x\\" { value = 5 }"\n}\n',
        },
        5,
    ),
    "the unit's files replace the source's": Case(
        {UNIT: "", f"{UNIT_FOLDER}/main.tf": MODULE.replace('"default"', '"own"')}, "own"
    ),
    "dependency": Case(
        {
            **NETWORK,
            UNIT: 'dependency "net" {\nconfig_path = "../network"\nmock_outputs = { zones = [9] }\n}\n' + set_x("dependency.net.outputs.zones"),
        },
        [0, 1, 2],
    ),
    "dependency of an included file": Case(
        {
            **NETWORK,
            UNIT: SHALLOW + set_x("dependency.net.outputs.zones"),
            ROOT: 'dependency "net" { config_path = "../network" }\n',
        },
        [0, 1, 2],
    ),
}  # fmt: skip
