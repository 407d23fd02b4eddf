"""A design as a root module: what it makes, in which files, and that its texts stay texts."""

from __future__ import annotations

from typing import Any

import pytest
import tree_sitter
import tree_sitter_hcl
from hypothesis import given
from hypothesis import strategies as st

from advisor.catalog import bundled
from advisor.errors import ExportError
from advisor.formats.coverage import State
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    HclFunctionCall,
    NestedBlock,
    TopLevelBlock,
    interpolated_string,
    quote_string,
    render_file,
)
from advisor.formats.writing import Export, coverage_of, export
from advisor.model.paths import replace
from advisor.presets import load, names

CATALOG = bundled()
PARSER = tree_sitter.Parser(tree_sitter.Language(tree_sitter_hcl.language()))
EKS = [name for name in names() if load(name).control_plane.managed]


def blocks(text: str) -> list[str]:
    """The heads of all blocks of a file, which must be HCL."""
    root = PARSER.parse(text.encode()).root_node
    assert not root.has_error, text
    return [
        " ".join(part.text.decode() for part in each.children if part.type != "body")[:-4]
        for body in root.children
        if body.type == "body"
        for each in body.children
        if each.type == "block"
    ]


def exported(preset: str, **changes: Any) -> Export:
    design = replace(load(preset), {key.replace("__", "."): each for key, each in changes.items()})
    return export("terraform", design, CATALOG)


@pytest.mark.long
def test_one_file_holds_what_the_folder_holds() -> None:
    for preset in EKS:
        found = exported(preset)
        apart = [
            head for file in found.apart if file.name.endswith(".tf") for head in blocks(file.text)
        ]
        assert blocks(found.text) == apart
        assert 'resource "aws_eks_cluster" "this"' in apart


def test_files_are_by_subject() -> None:
    listed = [file.name for file in exported("spot-saver").apart]
    assert listed[:8] == [
        "terraform.tf",
        "variables.tf",
        "network.tf",
        "cluster.tf",
        "nodes.tf",
        "addons.tf",
        "controllers.tf",
        "outputs.tf",
    ]
    assert [name for name in listed[8:] if not name.startswith("policies/")] == [
        "backend.tf",
        "terraform.tfvars",
        "unprotect_override.tf.off",
    ]


@pytest.mark.slow
def test_zones_are_the_keys() -> None:
    text = exported("eks-standard").text
    assert '"${var.aws_region}a" = "10.0.32.0/19"' in text
    assert "for_each = aws_subnet.private" in text
    assert "[0].id" not in text


def test_sizes_that_zones_do_not_share_evenly_are_a_map() -> None:
    uneven = {"nodes.pools[workers].max": 10}
    text = export("terraform", replace(load("eks-standard"), uneven), CATALOG).text
    assert "max_size     = var.workers[each.key].max" in text
    assert "eu-central-1a = { min = 2, desired = 2, max = 4 }" in text
    assert "eu-central-1c = { min = 2, desired = 2, max = 3 }" in text


@pytest.mark.slow
def test_a_cluster_that_is_protected_is_never_replaced() -> None:
    assert "prevent_destroy = true" in exported("eks-standard").text
    open_one = exported("eks-standard", control_plane__deletion_protection=False)
    assert "prevent_destroy" not in open_one.text


@pytest.mark.slow
def test_the_autoscaler_alone_decides_how_many_nodes_run() -> None:
    ignored = "ignore_changes = [scaling_config[0].desired_size]"
    assert ignored in exported("eks-standard").text
    assert ignored not in exported("eks-standard", autoscaling__engine="none").text


def test_a_self_managed_control_plane_is_left_to_kops() -> None:
    with pytest.raises(ExportError, match="Generate Terraform with kops instead") as problem:
        exported("ha-kops")
    assert "--target terraform" in (problem.value.hint or "")


def test_verdicts_name_addresses() -> None:
    found = {each.path: each for each in coverage_of("terraform", load("eks-standard"), CATALOG)}
    assert found["kubernetes.version"].target_path == "var.kubernetes_version"
    where = found["nodes.pools[workers].root.size_gib"].target_path
    assert where == "aws_launch_template.workers.block_device_mappings[].ebs.volume_size"
    said = [each.note + each.target_path for each in found.values()]
    assert not [text for text in said if "CloudFormation" in text or "the stack" in text]


def test_a_label_that_only_cloudformation_reserves_is_exported() -> None:
    design = replace(load("eks-standard"), {"nodes.pools[workers].labels": {"Ref": "blue"}})
    assert '"blue"' in export("terraform", design, catalog=CATALOG).text
    states = {field.path: field.state for field in coverage_of("terraform", design, CATALOG)}
    assert states["nodes.pools[workers].labels"] is State.EXPRESSED


def test_a_pool_without_a_word_for_it_is_told() -> None:
    design = replace(load("eks-standard"), {"nodes.pools[workers].warm_pool": 2})
    found = {each.path: each.state for each in coverage_of("terraform", design, CATALOG)}
    assert found["nodes.pools[workers].warm_pool"] is State.NOT_EXPRESSIBLE


@pytest.mark.slow
def test_no_key_pair_is_asked_for_that_no_machine_gets() -> None:
    design = replace(load("spot-saver"), {"nodes.pools[workers].ssh": True})
    assert "key_name" not in export("terraform", design, CATALOG).text


# The language


def value_of(text: str) -> str:
    """What a string without expressions evaluates to."""
    known = {"n": "\n", "r": "\r", "t": "\t", '"': '"', "\\": "\\"}
    found, at, inner = "", 0, text[1:-1]
    while at < len(inner):
        if inner[at] == "\\":
            size = {"u": 4, "U": 8}.get(inner[at + 1], 0)
            code = inner[at + 2 : at + 2 + size]
            found += chr(int(code, 16)) if size else known[inner[at + 1]]
            at += 2 + size
        elif inner[at : at + 3] in ("$${", "%%{"):
            found, at = found + inner[at + 1 : at + 3], at + 3
        else:
            assert inner[at : at + 2] not in ("${", "%{")
            found, at = found + inner[at], at + 1
    return found


@given(st.text('a${}%"\\\n\r\t\x00\u2028é😀#/*', max_size=30))
def test_any_text_stays_the_text_it_is(text: str) -> None:
    assert value_of(quote_string(text)) == text
    remark = text.replace("\\", "/")  # this parser, not HCL, has a comment go on behind one
    assert blocks(
        render_file([TopLevelBlock("locals", (), {"a": text, "b": {text: [text]}})], [remark])
    )


def test_lines_stand_as_the_formatter_puts_them() -> None:
    body = {
        "for_each": HclExpression("var.zones"),
        "id": 1,
        "longer_name": interpolated_string("a-", HclExpression("each.key")),
        "policy": HclFunctionCall(
            "jsonencode", {"Version": "1", "Statement": [{"Effect": "Allow", "A": 1}]}
        ),
        "inner": [NestedBlock(a=1), NestedBlock(a=2)],
    }
    assert (
        render_file([TopLevelBlock("resource", ("x", "y"), body, "Why.")])
        == """\
# Why.
resource "x" "y" {
  for_each = var.zones

  id          = 1
  longer_name = "a-${each.key}"
  policy = jsonencode({
    Version   = "1"
    Statement = [{ Effect = "Allow", A = 1 }]
  })

  inner {
    a = 1
  }

  inner {
    a = 2
  }
}
"""
    )
