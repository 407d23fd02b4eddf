"""Module calls that Terraform rejects, and clusters that a configuration turns off."""

from __future__ import annotations

import pytest

from advisor import api
from advisor.cost.omissions import list_gaps
from advisor.formats.importing.terraform_detection import GIT_CRYPT_MAGIC
from advisor.formats.input_files import InputFile, Role
from advisor.formats.terraform.reading.static_plan import build_static_plan
from advisor.rules import Severity
from tests.support.terraform_roots import import_root

MODULE = """\
variable "cluster_name" {}
variable "cluster_version" { default = "1.30" }
resource "aws_eks_cluster" "this" {
  name    = var.cluster_name
  version = var.cluster_version
}
"""
VALID = 'cluster_name = "shop"'
EKS = "terraform-aws-modules/eks/aws"


def call(*arguments: str, source: str = "./eks") -> str:
    return "\n".join(('module "c" {', f'source = "{source}"', *arguments, "}\n"))


def evaluate(main: str, module: str = MODULE) -> dict:
    files = [InputFile("main.tf", main.encode()), InputFile("eks/main.tf", module.encode())]
    return build_static_plan(files)[0]


# OpenTofu 1.11.5 gives the same verdicts on undeclared, missing and null arguments, and with count.
@pytest.mark.parametrize(
    ("arguments", "problem", "remedy"),
    [
        ((VALID, "zzz = 1"), "sets zzz (line 4), which", "Remove or declare `zzz`."),
        ((VALID, "zzz = null"), "sets zzz (line 4), which", "Remove or declare `zzz`."),
        ((VALID, "zzz = 1", "count = 0"), "sets zzz (line 4)", "Remove or declare `zzz`."),
        ((VALID, "zzz = 1", "count = 2"), "module.c sets zzz", "Remove or declare `zzz`."),
        ((VALID, "provider = aws"), "sets provider", "Remove or declare `provider`."),
        ((), "lacks the required argument cluster_name.", "Set `cluster_name`."),
        (
            ('name = "shop"',),
            "not declare, and lacks",
            "Rename `name` to `cluster_name`, if that is what you meant.",
        ),
    ],
)
def test_an_invalid_call_is_one_error(arguments, problem, remedy):
    (finding,) = evaluate(call(*arguments))["invalid_calls"]
    assert problem in finding.message
    assert (finding.severity, finding.remedy) == (Severity.ERROR, remedy)


@pytest.mark.parametrize(
    ("main", "module"),
    [
        pytest.param(call("cluster_name = null"), MODULE, id="null for a required variable"),
        pytest.param(call(VALID, "depends_on = []", "providers = {}"), MODULE, id="meta-arguments"),
        pytest.param(call(VALID, "for_each = {}"), MODULE, id="for_each"),
        pytest.param(call(VALID, "count = 1"), MODULE, id="count"),
        pytest.param(call(VALID, 'version = "1.0.0"'), MODULE, id="version"),
        pytest.param(call(VALID, "x = 1"), MODULE + "locals { x = var.x }", id="declared in JSON"),
        pytest.param(call(VALID, "x = 1"), MODULE + "variable = = {", id="broken module"),
        pytest.param(call() + "locals = = {", MODULE, id="broken caller"),
    ],
)
def test_a_call_that_may_be_valid_is_not_reported(main, module):
    assert evaluate(main, module)["invalid_calls"] == []


@pytest.fixture(scope="module")
def context():
    return api.Context.create()


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("name", "text", "is_reported"),
    [
        ("override.tf.json", '{"module": {"c": {"cluster_name": "shop"}}}', False),
        ("eks/override.tf.json", '{"variable": {"cluster_name": {"default": "shop"}}}', False),
        ("backend.tf.json", '{"terraform": {"backend": {"s3": {}}}}', True),
        ("eks/data.json", '{"variable": {}}', True),
    ],
)
def test_json_configuration_may_complete_a_call(name, text, is_reported, tmp_path, context):
    (tmp_path / "eks").mkdir()
    for path, content in {"main.tf": call(), "eks/main.tf": MODULE, name: text}.items():
        (tmp_path / path).write_text(content, "utf-8")
    findings = api.check(api.load(tmp_path, context)).findings
    assert any(each.rule == "TF-033" for each in findings) is is_reported


def test_a_comment_declares_no_variable():
    assert evaluate(call(VALID, "x = 1"), MODULE + "# x = var.x\n")["invalid_calls"]


def test_an_encrypted_file_may_declare_a_variable():
    files = [
        InputFile("main.tf", call(VALID, "x = 1").encode()),
        InputFile("eks/main.tf", MODULE.encode()),
        InputFile("eks/secrets.tf", GIT_CRYPT_MAGIC),
    ]
    assert build_static_plan(files)[0]["invalid_calls"] == []


def test_a_download_may_be_outdated():
    manifest = '{"Modules": [{"Key": "c", "Source": "a/b/aws", "Dir": ".terraform/modules/c"}]}'
    files = [
        InputFile("main.tf", call(VALID, "zzz = 1", source="a/b/aws").encode()),
        InputFile(".terraform/modules/c/main.tf", MODULE.encode()),
        InputFile(".terraform/modules/modules.json", manifest.encode(), Role.INCLUDED),
    ]
    (finding,) = build_static_plan(files)[0]["invalid_calls"]
    assert finding.severity is Severity.WARNING
    assert finding.remedy.startswith("Run terraform init -upgrade")


@pytest.mark.parametrize(
    ("extra", "is_valid"), [("", True), ('kubernetes_version = "1.35"', False)]
)
def test_defaults_count_only_in_a_valid_call(extra, is_valid):
    result = import_root({"main.tf": call(VALID, extra), "eks/main.tf": MODULE})
    lines = [f.mark.line for f in result.findings if f.finding.rule == "TF-033"]
    gaps = [gap for gap in list_gaps(result.design) if "kubernetes.version" in gap.fields]
    assert lines == ([] if is_valid else [4])
    assert (result.design.kubernetes.version == "1.30") is is_valid
    assert ["Correct the arguments" in gap.remedy for gap in gaps] == ([] if is_valid else [True])


def variable(default: str, name: str = "on") -> str:
    return f'variable "{name}" {{ default = {default} }}\n'


COUNT = "count = var.on ? 1 : 0"
OPTIONAL = MODULE.replace("  name ", f"  {COUNT}\n  name ") + variable("false")
IN_TFVARS = "in terraform.tfvars or a --var-file"


@pytest.mark.parametrize(
    ("main", "module", "cause", "step"),
    [
        (
            variable("false") + call(VALID, COUNT),
            MODULE,
            "var.on turns",
            f"set on = true {IN_TFVARS}",
        ),
        (variable("0") + call(VALID, "count = var.on"), MODULE, "var.on", "set on = 1 in"),
        (variable("{}") + call(VALID, "for_each = var.on"), MODULE, "var.on", "set on in"),
        (
            variable('"dev"') + call(VALID, 'count = var.on == "prod" ? 1 : 0'),
            MODULE,
            "var.on",
            'set on = "prod" in',
        ),
        (
            variable("true") + "locals { n = var.on ? 0 : 1 }\n" + call(VALID, "count = local.n"),
            MODULE,
            "var.on",
            "set on = false in",
        ),
        (
            variable("true", "b")
            + variable("false")
            + call(VALID, "count = var.b && var.on ? 1 : 0"),
            MODULE,
            "var.on turns",
            "set on = true in",
        ),
        (
            variable("false", "b")
            + variable("false")
            + call(VALID, "count = var.b && var.on ? 1 : 0"),
            MODULE,
            "var.b and var.on turn off",
            f"set b = true {IN_TFVARS}, and set on = true",
        ),
        (
            call(VALID, 'count = terraform.workspace == "prod" ? 1 : 0'),
            MODULE,
            "the workspace",
            "add --workspace prod",
        ),
        (
            "".join(variable("false", name) for name in "abc")
            + call(VALID, "count = var.a && var.b && var.c ? 1 : 0"),
            MODULE,
            "var.a",
            f"set a = true {IN_TFVARS}",
        ),
        (call(VALID, "for_each = {}"), MODULE, "its for_each", "change its for_each"),
        (call(VALID, "count = 0"), MODULE, "its count", "change its count"),
        (call(VALID), OPTIONAL, "the input on", "set on = true in module.c"),
        (variable("false", "b") + call(VALID, "on = var.b"), OPTIONAL, "var.b", "set b = true in"),
        (variable("false") + call("create = var.on", source=EKS), "", "var.on", "set on = true in"),
        (
            call("create = false", source=EKS),
            "",
            "the input create",
            "set create = true in module.c",
        ),
        (variable("false") + call(COUNT), call(source=EKS), "var.on", "set on = true in"),
        (
            variable("false") + call(VALID, "for_each = var.on ? { a = 1 } : {}"),
            MODULE,
            "var.on",
            "set on = true in",
        ),
        (
            variable('"dev"') + call(VALID, 'count = var.on == "dev" ? 0 : 1'),
            MODULE,
            "var.on",
            "set on in",
        ),
        (
            variable("2") + call(VALID, 'count = var.on == "5" ? 1 : 0'),
            MODULE,
            "var.on",
            "set on in",
        ),
        (
            variable("false")
            + "locals {\na = local.b\nb = var.on\n}\n"
            + call(VALID, "count = local.a && local.b ? 1 : 0"),
            MODULE,
            "var.on",
            "set on = true in",
        ),
        (
            variable("true", "b") + "locals { on = 1 }\n" + variable("false") + call(VALID, COUNT),
            MODULE,
            "var.on turns",
            "set on = true in",
        ),
        (
            "".join(variable("false", name) for name in "abcd")
            + call(VALID, "count = var.a && var.b && var.c && var.d ? 1 : 0"),
            MODULE,
            "its count",
            "change its count",
        ),
        (call(VALID, "on = false"), OPTIONAL, "the input on", "set on = true in module.c"),
    ],
)
def test_a_cluster_that_is_off_names_what_turns_it_on(main, module, cause, step):
    (gap,) = evaluate(main, module)["disabled_clusters"]
    assert gap.reason.startswith(cause)
    assert gap.remedy.startswith(f"To check it, {step}")


@pytest.mark.parametrize(
    ("main", "module"),
    [
        pytest.param(variable("true") + call(VALID, COUNT), MODULE, id="on"),
        pytest.param('variable "on" {}\n' + call(VALID, COUNT), MODULE, id="unknown"),
        pytest.param(call("count = 0"), 'resource "aws_vpc" "a" {}', id="no cluster"),
        pytest.param(call("count = 0", source="./missing"), "", id="unread"),
        pytest.param(call("count = 0", source=f"{EKS}//modules/karpenter"), "", id="submodule"),
        pytest.param(call(VALID), OPTIONAL + 'resource "aws_eks_cluster" "b" {}', id="variant"),
        pytest.param(
            call("count = 0", source="terraform-aws-modules/vpc/aws"), "", id="VPC module"
        ),
        pytest.param(call(source=EKS), "", id="eks module that is on"),
        pytest.param(
            'variable "on" {}\n' + call("create = var.on", source=EKS), "", id="unknown input"
        ),
        pytest.param(call("count = 0"), call(source="./"), id="cycle"),
    ],
)
def test_other_blocks_are_no_disabled_cluster(main, module):
    assert evaluate(main, module)["disabled_clusters"] == []
