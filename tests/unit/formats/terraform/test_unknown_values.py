"""An unknown value never turns into a fact, an error or an exact total."""

import re
from collections.abc import Iterator
from functools import cache

import pytest

from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.formats.import_result import with_file_findings
from advisor.formats.terraform.hcl.parser import parse_source
from advisor.formats.terraform.reading.unknown_fields import FIELDS_BY_ARGUMENT
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.rules import RuleBook, Severity
from tests.support.dates import TODAY
from tests.support.terraform_roots import EXISTING_VPC, LOCAL_MODULES, PUBLIC_MODULES, import_root

ROOTS = {"public": PUBLIC_MODULES, "local": LOCAL_MODULES, "existing": EXISTING_VPC}
STATIC_ARGUMENTS = (b"source", b"alias", b"type", b"providers", b"nullable", b"aws")
"""Terraform allows no variable in these."""
UNSET = b"var.unset"


@cache
def rules():
    return RuleBook.bundled(bundled())


def evaluate_root(files):
    imported = import_root(files)
    evaluation = evaluate(imported.design, bundled(), rules(), TODAY)
    return with_file_findings(evaluation, imported)


def list_literals(node) -> Iterator:
    if node.type == "attribute" and node.children[0].text in STATIC_ARGUMENTS:
        return
    is_key = node.parent and node.parent.type == "object_elem" and node.next_sibling
    if node.type in ("literal_value", "tuple", "object"):
        yield node
    for child in () if is_key else node.named_children:
        yield from list_literals(child)


def replace_each_literal(files) -> Iterator[tuple[str, dict[str, str]]]:
    for name, text in files.items():
        data = text.encode()
        for node in list_literals(parse_source(data)):
            changed = data[: node.start_byte] + UNSET + data[node.end_byte :]
            label = f"{name}:{node.start_point[0] + 1} {node.text.decode()[:40]}"
            yield label, declare_unset_variable(files | {name: changed.decode()}, name)


def declare_unset_variable(files, name):
    """Terraform requires the call of a module to pass the variable on."""
    declaration = '\nvariable "unset" {}\n'
    files = files | {name: files[name] + declaration}
    if folder := name.rpartition("/")[0]:
        source = f'"./{folder}"\n'
        caller = next(each for each, text in files.items() if source in text)
        files[caller] = files[caller].replace(source, f"{source}unset = var.unset\n") + declaration
    return files


def list_facts(tree, path="") -> Iterator[tuple[str, object]]:
    if isinstance(tree, dict) and not path.endswith(".labels"):
        for key, each in tree.items():
            yield from list_facts(each, f"{path}.{key}".lstrip("."))
    elif path == "nodes.pools":
        for each in tree:
            yield from list_facts(each, f"{path}[{each['name']}]")
    else:
        yield path, tree


def list_unmarked_changes(before, after) -> list[str]:
    """List the fields that differ although they are not marked. Names only identify."""
    old, new = (
        dict(list_facts(each.model_dump(mode="json", exclude={"origin", "name"})))
        for each in (before, after)
    )
    marked = after.origin.assumed
    if len(before.nodes.pools) == len(after.nodes.pools):
        old = {path: value for path, value in old.items() if path in new}
    if is_assumed(marked, "network.subnets[].cidr"):
        for subnet in (*old["network.subnets"], *new["network.subnets"]):
            del subnet["cidr"]
    if is_assumed(marked, "network.subnets[].zone"):
        for subnet in (*old["network.subnets"], *new["network.subnets"]):
            del subnet["zone"]
    return [path for path in old if old[path] != new.get(path) and not is_assumed(marked, path)]


def list_errors(evaluation):
    return {each.rule for each in evaluation.findings.fired if each.severity is Severity.ERROR}


@pytest.mark.long
@pytest.mark.parametrize("name", ROOTS)
def test_unset_variable_adds_no_error_and_changes_no_unmarked_fact(name):
    before = evaluate_root(ROOTS[name])
    problems = {}
    for label, files in replace_each_literal(ROOTS[name]):
        after = evaluate_root(files)
        found = [
            *(list_errors(after) - list_errors(before)),
            *list_unmarked_changes(before.design, after.design),
        ]
        if found:
            problems[label] = found
    assert not problems, "\n".join(f"{label}: {found}" for label, found in problems.items())


def test_table_names_only_design_fields():
    design = import_root(PUBLIC_MODULES).design
    listed = (fields for table in FIELDS_BY_ARGUMENT.values() for fields in table.values())
    for field in {field for fields in listed for field in fields.split()}:
        paths.get(design, field.format(pool="web").replace("[]", "[0]"))


def unset(pattern):
    text = re.sub(rf"({pattern}\s*= ).*", r"\1var.unset", PUBLIC_MODULES["main.tf"])
    return {"main.tf": text + 'variable "unset" {}\n'}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "argument", ["desired_size", "instance_types", "enable_nat_gateway", "kubernetes_version"]
)
def test_total_is_a_lower_bound(argument):
    known, bill = evaluate_root(PUBLIC_MODULES).bill, evaluate_root(unset(argument)).bill
    assert not known.is_lower_bound
    assert {line.reason for line in bill.unpriced} == {"the amount depends on var.unset"}
    assert bill.total <= known.total


def test_unknown_node_groups_stay_unknown_in_a_saved_design():
    main = EXISTING_VPC["main.tf"].replace('"false"', "var.gpu") + 'variable "gpu" {}\n'
    design = import_root(EXISTING_VPC | {"main.tf": main}).design
    assert [pool.name for pool in design.nodes.pools] == ["jobs"]
    saved = read_design(write_design(design).encode(), "design.yaml")
    assert saved.origin.unknown["nodes.pools"] == ("var.gpu",)
    assert "nodes.pools" in saved.origin.assumed


def test_log_group_is_found_despite_a_random_name_suffix():
    text = LOCAL_MODULES["main.tf"].replace("terraform.workspace", "random_id.suffix.hex")
    text += 'resource "random_id" "suffix" { byte_length = 4 }\n'
    design = import_root(LOCAL_MODULES | {"main.tf": text}).design
    assert design.observability.log_retention_days == 30


def import_groups(groups):
    root = f"""
provider "aws" {{ region = "eu-west-1" }}
variable "unset" {{}}
locals {{
  small = {{ instance_types = ["m6i.large"], min_size = 1, desired_size = 2, max_size = 4 }}
  large = {{ instance_types = ["r6i.xlarge"], min_size = 1, desired_size = 3, max_size = 4 }}
}}
module "eks" {{
  source                  = "terraform-aws-modules/eks/aws"
  version                 = "20.31.0"
  cluster_name            = "shop"
  cluster_version         = "1.35"
  subnet_ids              = ["subnet-0a1b2c3d", "subnet-1a1b2c3d"]
  eks_managed_node_groups = {groups}
}}
"""
    design = import_root({"main.tf": root}).design
    return sorted(
        (group.instance_types[0], group.desired)
        for group in design.nodes.pools
        if not is_assumed(design.origin.assumed, f"nodes.pools[{group.name}].desired")
    )


@pytest.mark.parametrize(
    "groups",
    [
        '{ "web-${var.unset}" = local.small, "db-${var.unset}" = local.large }',
        '{ "web-${var.unset}" = local.small, db = local.large }',
        'merge({ "web-${var.unset}" = local.small }, true ? { db = local.large } : {})',
    ],
)
def test_node_group_is_read_although_its_key_is_unknown(groups):
    assert import_groups(groups) == [("m6i.large", 2), ("r6i.xlarge", 3)]


@pytest.mark.parametrize(
    "groups",
    [
        'merge({ "web-${var.unset}" = local.small }, var.unset)',
        'merge(var.unset, { "web-${var.unset}" = local.small })',
        '{ "ng-${var.unset[0]}" = local.small, "ng-${var.unset[1]}" = local.large }',
        'merge({ "ng-${var.unset[0]}" = local.small }, { "ng-${var.unset[1]}" = local.large })',
    ],
)
def test_node_groups_stay_unknown_if_their_number_is(groups):
    assert import_groups(groups) == []
