"""Advice on a VPC that the files do not manage changes the VPC, and never only the files."""

import re

import pytest

from advisor import api
from advisor.actions.problems import Problem, ProblemKind
from advisor.decisions.registry import build_answer_patch
from advisor.evaluate import get_rule_facts
from advisor.model import paths
from advisor.plan.provisioning import has_unmanaged_routes
from advisor.recommend.answers.applying import get_question
from advisor.recommend.ranking.cost_change import compute_cost_change
from advisor.tui.problems.remedies import use_design_remedies
from tests.support.growing_clusters import EKSCTL_PLACEHOLDERS, KOPS_SHARED_NAT
from tests.support.tables import named_cases
from tests.unit.formats.aws.test_worker_subnets import (
    RULES,
    SINGLE,
    check,
    in_existing_subnets,
    read,
)
from tests.unit.scenarios.designs import change

ELSEWHERE = "These files do not manage the VPC."
SHARED = {"egress": "nat-gateway", "target": "nat-1"}
PRODUCTION = {"goals.environment": "production"}
ONE_GATEWAY = {"network.nat.mode": "single", "network.node_subnets": "private"}
EKSCTL_EXISTING = re.sub(r"REPLACE_\w*(\w)", lambda id_: f"0{id_[1].lower()}", EKSCTL_PLACEHOLDERS)
KOPS_NEW_SUBNETS = re.sub(r", id: subnet-\w+", "", KOPS_SHARED_NAT)


def load(text, tmp_path, changes=()):
    (tmp_path / "cluster.yaml").write_text(text)
    return paths.replace(api.load(tmp_path / "cluster.yaml").design, PRODUCTION | dict(changes))


def find_advice(design):
    evaluation = check(design)
    (finding,) = (each for each in evaluation.findings.fired if each.rule == "NET-021")
    return finding, RULES.fix("NET-021", get_rule_facts(evaluation))


@named_cases(
    "changes, is_unmanaged",
    {
        "a new VPC": ({}, False),
        "new subnets in an existing VPC": ({"network.vpc_id": "vpc-0a"}, False),
        "a tool that creates all or nothing": (
            {"network.vpc_id": "vpc-0a", "provisioner.tool": "capa"},
            True,
        ),
        "gateways of the files": (
            {"network.vpc_id": "vpc-0a", "provisioner.tool": "capa"}
            | {"network.nat.imported_gateways": 1},
            False,
        ),
        "kubeadm": ({"provisioner.tool": "kubeadm"}, True),
    },
)
def test_who_manages_the_routes(changes, is_unmanaged):
    assert has_unmanaged_routes(change("ha-kops", changes)) is is_unmanaged


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("tool", ["kops", "eksctl", "cloudformation", "terraform", "capa"])
def test_every_tool_is_sent_to_the_vpc(tool):
    design = in_existing_subnets("ha-kops" if tool == "kops" else "eks-standard", "single", SHARED)
    design = paths.replace(design, {"provisioner.tool": tool})
    finding, fix = find_advice(design)
    assert ELSEWHERE in finding.remedy
    assert ("`egress`" in finding.remedy) is (tool == "kops")
    assert not fix
    problem = Problem("NET-021", ProblemKind.WARNING, findings=(finding,))
    assert use_design_remedies([problem], design, RULES) == [problem]


@pytest.mark.slow
@named_cases(
    "text, changes, is_unmanaged",
    {
        "kops with existing subnets": (KOPS_SHARED_NAT, {}, True),
        "kops creates the subnets": (KOPS_NEW_SUBNETS, {}, False),
        "eksctl with existing subnets": (EKSCTL_EXISTING, ONE_GATEWAY, True),
    },
)
def test_only_files_that_manage_the_routes_get_a_fix(text, changes, is_unmanaged, tmp_path):
    finding, fix = find_advice(load(text, tmp_path, changes))
    assert (ELSEWHERE in finding.remedy, not fix) == (is_unmanaged, is_unmanaged)


@pytest.mark.slow
def test_terraform_that_defines_the_routes_keeps_its_remedy():
    assert "aws_nat_gateway" in find_advice(read(SINGLE))[0].remedy


@pytest.mark.parametrize("mode", ["per-zone", "regional"])
def test_more_existing_gateways_never_cost_the_same(mode):
    one = in_existing_subnets("ha-kops", "single", None)
    one = paths.replace(one, {"network.nat.gateway_id": "nat-1"})
    more = paths.replace(one, build_answer_patch(get_question("nat"), mode, one))
    assert more.network.nat.gateway_id is None
    before, after = check(one), check(more)
    assert compute_cost_change(before, after).describe_in_sentence() == "cost unknown"
    assert compute_cost_change(after, after).usd == 0
