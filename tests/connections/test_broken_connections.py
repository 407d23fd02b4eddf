"""``check`` reports each broken connection, or says that it could not evaluate the rule."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.connections import edits
from tests.connections.bases import check_edited, check_unbroken
from tests.connections.cases import CASES, Case

RECORDED = json.loads(Path(__file__).with_name("unbroken.json").read_text("utf-8"))
"""By ``TARGET/DESIGN``: the findings and unevaluated rules that an unbroken export may have."""
ONE_CASE_PER_RULE = list({case.rule: case for case in CASES}.values())


@pytest.mark.slow
@pytest.mark.long(except_for={"case": ONE_CASE_PER_RULE})
@pytest.mark.parametrize("case", CASES, ids=lambda case: case.name)
def test_broken_connection_does_not_pass(case: Case) -> None:
    unbroken, broken = check_unbroken(case.base), check_edited(case.base, case.edits)
    if case.is_finding:
        assert case.rule in broken.findings - unbroken.findings
    else:
        assert case.rule in broken.not_evaluated - unbroken.not_evaluated


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("base", list(dict.fromkeys(case.base for case in CASES)))
def test_unbroken_export_gains_no_finding_and_no_unevaluated_rule(base: str) -> None:
    outcome, recorded = check_unbroken(base), RECORDED["/".join(base.split("/")[:2])]
    assert outcome.findings - set(recorded["findings"].split()) == set()
    gained = outcome.not_evaluated - set(recorded["not_evaluated"].split())
    assert gained == set()


def test_cases_cover_enough_kinds_and_every_format() -> None:
    names = [case.name for case in CASES]
    weaker = {case.kind for case in CASES if not case.is_finding}
    kinds = {case.kind for case in CASES}
    assert len(set(names)) == len(names)
    assert len(kinds) >= 30
    assert len(kinds - weaker) >= 25
    targets = {case.base.partition("/")[0] for case in CASES}
    assert targets == {"terraform", "cloudformation", "eksctl", "kops", "capa"}


@pytest.mark.parametrize(
    "edit",
    [
        edits.replace_text("main.tf", "absent"),
        edits.replace_text("absent.tf", "aws_vpc"),
        edits.remove_files("absent.tf"),
        edits.edit_block("aws_vpc.main", "absent"),
        edits.edit_block("aws_vpc.absent", "cidr_block"),
        edits.remove_blocks("aws_vpc.main"),
        edits.set_field("Cluster", "spec absent", None),
        edits.set_field("Cluster", "spec size", 1),
        edits.set_field("Absent", "spec size", 2),
        edits.set_property("Absent", "CidrBlock", "10.0.0.0/8"),
        edits.remove_resources("Absent"),
        edits.remove_resources("Vpc"),
    ],
)
def test_edit_fails_if_it_changes_nothing_or_leaves_a_reference(edit: edits.Edit) -> None:
    files = {
        "main.tf": 'resource "aws_vpc" "main" {\n  cidr_block = ""\n}\nid = aws_vpc.main.id\n',
        "cluster.yaml": "kind: Cluster\nspec: {size: 1}\n",
        "stack.yaml": "Resources:\n  Vpc: {}\n  Subnet: {Properties: {VpcId: {Ref: Vpc}}}\n",
    }
    with pytest.raises(edits.EditError):
        edit(files)
