"""Edits set variables instead of branches, and keep the order and comments of lists."""

from __future__ import annotations

import pytest

from advisor.catalog import bundled
from advisor.formats.input_files import InputFile, Role
from advisor.formats.terraform.editing.hcl_edits import HclSource, NotEditableError, append_variable
from advisor.formats.terraform.editing.patch import can_patch_files, patch_files
from advisor.formats.terraform.editing.version_pins import Configuration
from tests.support.terraform_roots import import_root

FALLBACK = "var.logs == null ? [] : var.logs"
VARIABLE = 'variable "logs" { default = null }\n'


def cluster(logs: str = FALLBACK) -> str:
    return (
        f'{VARIABLE}resource "aws_eks_cluster" "this" {{\n  name = "shop"\n'
        f"  enabled_cluster_log_types = {logs}\n}}\n"
        'resource "aws_cloudwatch_log_group" "this" { name = "/aws/eks/shop/cluster" }\n'
    )


def call(argument: str = "") -> str:
    return f'module "c" {{\n  source = "./m"\n{argument}}}\n'


def edit(files: dict[str, str], logs=("api",)) -> tuple[dict[str, str], str]:
    listed = [
        InputFile(name, text.encode(), Role.VARIABLES if "tfvars" in name else Role.CONFIGURATION)
        for name, text in files.items()
    ]
    texts, (result,) = patch_files(listed, ".", {"control_plane.logs": list(logs)}, bundled())
    return {name: text for name, text in texts.items() if text != files[name]}, result.obstacle


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("files", "name", "old", "new"),
    [
        ({"main.tf": cluster()}, "main.tf", "default = null", 'default = ["api"]'),
        (
            {"main.tf": cluster("var.logs != null ? var.logs : null")},
            "main.tf", "default = null", 'default = ["api"]',
        ),
        ({"main.tf": cluster(), "a.tfvars": "logs = null\n"}, "a.tfvars", "null", '["api"]'),
        ({"main.tf": cluster(), "a.tfvars": "x = 1\n"}, "a.tfvars", "1\n", '1\n\nlogs = ["api"]\n'),
        (
            {"main.tf": cluster(), "a.tfvars.json": "{}"},
            "main.tf", "default = null", 'default = ["api"]',
        ),
        (
            {"main.tf": cluster(), "a.tfvars": "y = 1\n", "b.tfvars": "x = 1\n"},
            "b.tfvars", "1\n", '1\n\nlogs = ["api"]\n',
        ),
        ({"main.tf": call(), "m/main.tf": cluster()}, "main.tf", "}", '\n  logs = ["api"]\n}'),
        ({"main.tf": call("logs = null\n"), "m/main.tf": cluster()}, "main.tf", "null", '["api"]'),
        (
            {"main.tf": VARIABLE + call("logs = var.logs\n"), "m/main.tf": cluster("var.logs")},
            "main.tf", "null", '["api"]',
        ),
        (
            {"main.tf": call("logs = local.a\n") + "locals { a = null }", "m/main.tf": cluster()},
            "main.tf", "null", '["api"]',
        ),
        (
            {
                "main.tf": call("types = null\n"),
                "m/main.tf": 'variable "types" {}\n' + call("logs = var.types\n"),
                "m/m/main.tf": cluster(),
            },
            "main.tf", "null", '["api"]',
        ),
    ],
)  # fmt: skip
def test_the_variable_is_set_where_it_gets_its_value(files, name, old, new):
    assert edit(files) == ({name: files[name].replace(old, new)}, "")


@pytest.mark.parametrize(
    "logs",
    [
        'var.logs == null ? [] : ["audit"]',
        'var.logs != null ? ["api"] : ["audit"]',
        'var.logs == null ? null : ["audit"]',
        "var.logs == null && var.on ? [] : var.logs",
        '(var.logs == null ? { a = [] } : { a = ["audit"] }).a',
    ],
)
def test_a_branch_is_left_to_the_user(logs):
    changed, obstacle = edit({"main.tf": cluster(logs) + 'variable "on" { default = true }\n'})
    assert changed == {}
    assert obstacle.startswith("a condition on var.logs")


@pytest.mark.parametrize(
    "logs",
    [
        "(true ? { a = [] } : null).a",
        "(false ? null : { a = [] }).a",
        "(true ? [{ a = [] }] : [])[0].a",
    ],
)
def test_an_object_that_is_only_optional_is_edited(logs):
    assert edit({"main.tf": cluster(logs)})[0] == {
        "main.tf": cluster(logs.replace("[]", '["api"]', 1))
    }


@pytest.mark.parametrize(
    ("version", "is_editable"),
    [
        ('"1.34" # why?', True),
        ('var.logs == null ? "1.34" : "1.33"', False),
        ('var.logs != null ? var.logs : "1.34"', False),
        ("true ? local.version : null", True),
    ],
)
def test_an_upgrade_edits_no_branch(version, is_editable):
    text = cluster("[]").replace('name = "shop"', f"version = {version}")
    text += 'locals { version = "1.34" }\n'
    configuration = Configuration([InputFile("main.tf", text.encode())])
    pin = configuration.find_pin("aws_eks_cluster.this", "version")
    assert pin.text == "1.34"
    assert configuration.is_editable(pin) is is_editable


def test_the_variable_is_set_in_the_call_that_creates_the_cluster():
    other = call("on = 0\n").replace('"c"', '"b"')
    module = 'variable "on" { default = 1 }\n' + cluster().replace(
        "name =", "count = var.on\nname =", 1
    )
    changed, _ = edit({"main.tf": other + call(), "m/main.tf": module})
    assert changed == {"main.tf": other + call('\n  logs = ["api"]\n')}


@pytest.mark.parametrize(
    ("logs", "has_place"), [({"control_plane.logs": ["api"]}, True), ({}, False)]
)
def test_retention_has_a_place_in_the_log_group_that_new_logs_get(logs, has_place):
    text = 'resource "aws_eks_cluster" "this" {\n  name = "shop"\n}\n'
    changes = logs | {"observability.log_retention_days": 7}
    files, imported = [InputFile("main.tf", text.encode())], import_root({"main.tf": text})
    assert can_patch_files(files, changes, imported) is has_place


def test_a_variables_file_that_cannot_be_edited_is_passed_over():
    files = [
        InputFile("main.tf", cluster().encode()),
        InputFile("a.tfvars", b"x = 1\n", Role.VARIABLES, is_stream=True),
    ]
    texts, _ = patch_files(files, ".", {"control_plane.logs": ["api"]}, bundled())
    assert texts["main.tf"] == cluster().replace("default = null", 'default = ["api"]')


def test_log_types_keep_their_order():
    changed, _ = edit({"main.tf": cluster('["scheduler", "api"]')}, ["api", "audit", "scheduler"])
    assert changed == {"main.tf": cluster('["scheduler", "api", "audit"]')}


def replace_list(text: str, old: str, new: str) -> str:
    block = HclSource.find_block("a.tf", f"x {{\na = {text}\n}}\n".encode(), rb"x \{")
    return block.get("a").replace(list(old), list(new)).text


@pytest.mark.parametrize(
    ("text", "old", "new", "expected"),
    [
        ('["a", "b"]', "ab", "ba", '["b", "a"]'),
        ('[ "a" /* x */ ]', "a", "ab", '[ "a", "b" /* x */ ]'),
        ('[\n "a", # é\n # "x",\n "b"\n]', "ab", "abc", '[\n "a", # é\n # "x",\n "b",\n "c",\n]'),
        ('[\n "a",\n # "x",\n "b", # b\n]', "ab", "b", '[\n # "x",\n "b", # b\n]'),
        ('[\n "a",\n # "x",\n]', "a", "b", '[\n "b",\n # "x",\n]'),
        ('[\n  # "x",\n]', "", "a", '[\n  # "x",\n  "a",\n]'),
        ('[\r\n "a",\r\n]', "a", "ab", '[\r\n "a",\r\n "b",\r\n]'),
        ('[\n "a", # a\n "b",\n]', "ab", "ba", '[\n "b",\n "a", # a\n]'),
        ('[\n "a",\n # "x",\n "b",\n]', "ab", "cb", '[\n "c",\n # "x",\n "b",\n]'),
        ('[\n "a",\n # "x",\n "b",\n]', "ab", "a", '[\n "a",\n # "x",\n]'),
        ('[\n "a",\n "b",\n "c",\n]', "abc", "d", '[\n "d",\n]'),
        ('[\n "a"]', "a", "ab", '[\n "a", "b"]'),
        ("[]", "", "a", '["a"]'),
        ('["#", "b"]', "#b", "b", '["b"]'),
        ('[\n "a", "b",\n]', "ab", "abc", '[\n "a", "b", "c",\n]'),
    ],
)
def test_a_list_keeps_its_layout(text, old, new, expected):
    assert replace_list(text, old, new) == expected


@pytest.mark.parametrize(
    "text",
    ['["a", # why\n "b"]', '[/* why */ "a", "b"]', '["a", "b" // why\n]'],
    ids=["between", "first", "last"],
)
def test_a_comment_is_not_dropped(text):
    with pytest.raises(NotEditableError, match="comments"):
        replace_list(text, "ab", "b")


@pytest.mark.parametrize(
    ("data", "text"), [(b"", "n = 1\n"), (b"x = 1", "\n\nn = 1\n"), (b"x = 1\r\n", "\r\nn = 1\r\n")]
)
def test_a_variable_is_appended_on_a_new_line(data, text):
    assert append_variable("a.tfvars", data, "n", 1).text == text


def test_a_repeated_element_is_removed():
    assert replace_list('[\n "a",\n "a",\n]', "aa", "a") == '[\n "a",\n]'
